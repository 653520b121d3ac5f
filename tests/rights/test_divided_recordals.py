"""A `record` in a divided right enters a sale where a request for that sale would."""

import pytest

from ipchain.rights.dealings.split_by_offices import find_basic_right
from ipchain.rights.life_cycles.lifecycle import State
from tests.support.rights.divided_stories import HEAD, Story, name, step

pytestmark = pytest.mark.slow

DESIGN_AT_WIPO = """\
ipchain: 1
title: A divided design
offices: {{FR: {{}}, IB: {{}}, IN: {{}}}}
parties: {{ann: {{home: FR}}, bob: {{home: KI}}, cy: {{home: FR}}, dan: {{home: FR}}}}
registers: {mode}
steps:
  - register: {{right: nova, kind: design, at_office: IB, owner: ann, words: NOVA}}
  - extend: {{right: nova, at_office: IB, to: [FR, IN]}}
"""


@pytest.mark.parametrize("buyer", ["bob", "cy"])
def test_wipo_records_a_sale_of_its_own_part_after_all_designations_were_sold(buyer):
    story = Story(
        step("assign", "IN", f"from: ann, to: {buyer}"),
        step("assign", "IB", "from: ann, to: dan, territory: [FR]"),
        step("record", "IB"),
        mode="separate",
        head=DESIGN_AT_WIPO,
    )
    assert name(story.registers.right("nova").get_title_at("IB").list_owners()) == buyer
    assert story.map_owners("FR") == {0: "dan"}


@pytest.mark.parametrize(("verb", "details"), [("surrender", "by: ann"), ("freeze", "")])
def test_a_record_passes_over_a_sale_of_lost_classes_whatever_befalls_the_sellers_rest(verb, details):
    Story(
        step("assign", "GB", "from: ann, to: bob, part_of: [25]"),
        step("assign", "JP", "from: ann, to: cy, part_of: [25]"),
        step(verb, "JP", details),
        step("record", "JP", right="nova/3") + " => nothing-to-record",
        mode="separate",
    )


@pytest.mark.parametrize("scope", ["part_of: [25]", "territory: [JP]"])
def test_wipo_passes_over_a_sale_of_a_lost_scope_after_the_seller_renounces_its_rest(scope):
    Story(
        step("assign", "GB", "from: ann, to: bob, territory: [GB, JP], part_of: [25]"),
        step("assign", "IB", f"from: ann, to: cy, {scope}"),
        step("surrender", "IB", "by: ann"),
        step("record", "IB", right="nova/3") + " => nothing-to-record",
        mode="separate",
        head=HEAD.replace("to: [JP, EM], route: direct", "to: [IB, JP, EM], route: madrid"),
    )


def test_a_basic_mark_joins_a_division_that_has_a_division_of_its_own():
    """While the three are written, the first two name each other as the holder of the basic mark."""
    half = "share: 1/2, territory: [GB, JP]"
    story = Story(
        step("assign", "JP", f"from: ann, to: bob, {half}, contract: first"),
        step("assign", "JP", f"from: bob, to: ann, {half}"),
        step("assign", "JP", f"from: ann, to: bob, {half}, part_of: [25]"),
        step("surrender", "GB", "by: ann, part_of: [25]"),
        step("assign", "GB", f"from: ann, to: bob, {half}, contract: first"),
        mode="separate",
        head=HEAD.replace("route: direct", "route: madrid").replace("IB: {{}}, ", ""),
    )
    rights = {name: story.registers.right(name) for name in ("nova", "nova/2", "nova/2/2")}
    assert {find_basic_right(right, story.registers.right).id for right in rights.values()} == {"nova/2"}
    assert rights["nova/2/2"].international.lost_classes == (25,)
    assert rights["nova/2/2"].international.cessation.state is State.CANCELLED
