"""A `record` in a divided right enters a sale where a request for that sale would."""

import pytest

from tests.support.rights.divided_stories import Story, name, step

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
