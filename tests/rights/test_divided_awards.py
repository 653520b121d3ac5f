"""A decision on the title reaches the parts that a divided mark had then, and no others."""

import pytest

from tests.support.rights.divided_stories import MODES, Story, step

pytestmark = pytest.mark.slow


@pytest.mark.parametrize("was_sold", [False, True])
def test_a_new_filing_does_not_go_back_to_the_loser_of_a_foreign_decision(was_sold):
    story = Story(
        step("challenge", "JP", "by: bob, ground: title"),
        step("decide", "JP", "upheld: yes"),
        *([step("assign", "JP", "from: bob, to: cy, territory: [EM]")] if was_sold else ()),
        step("surrender", "EM"),
        step("extend", "GB", "to: [EM], route: direct"),
    )
    assert dict(story.registers.build_view("nova", story.today).owners_in_law)["EM"] == (("bob", 1, 1),)


@pytest.mark.parametrize(("mode", "office"), [*((mode, "IB") for mode in MODES), ("separate", "GB")])
def test_a_backdated_award_of_a_class_leaves_out_a_part_that_has_ended(mode, office):
    story = Story(
        step("extend", "GB", "to: [IB], route: direct"),
        step("extend", "GB", "to: [CH, CN], route: madrid"),
        "jump: 2 years",
        step("surrender", "CH"),
        step("challenge", office, "by: bob, ground: title, part_of: [25]"),
        "jump: 10 days",
        step("use", "GB"),
        "received_on: 2031-01-09, " + step("decide", office, "upheld: yes"),
        "received_on: 2031-01-09, " + step("record", "IB") + (" => nothing-to-record" if office == "IB" else ""),
        mode=mode,
        tail="dated_by: receipt\n",
    )
    assert story.map_owners("CH") == {}
    assert story.map_owners("CN") == {9: "ann", 25: "bob"}


@pytest.mark.parametrize("claim", ["", ", part_of: [9]"])
def test_an_award_of_all_that_is_left_at_its_office_needs_no_office_to_divide(claim):
    story = Story(
        step("extend", "GB", "to: [CN], route: direct"),
        step("surrender", "JP", "part_of: [25]"),
        step("challenge", "JP", f"by: bob, ground: title{claim}"),
        step("decide", "JP", "upheld: yes"),
    )
    assert story.registers.right("nova/2") is None
    assert story.map_owners("JP") == {9: "bob"}


def test_a_backdated_award_of_a_class_leaves_out_an_ended_part_if_only_wipo_has_one_left():
    story = Story(
        step("extend", "GB", "to: [IB], route: direct"),
        "jump: 2 years",
        *(step("surrender", office) for office in ("GB", "JP", "EM")),
        step("challenge", "IB", "by: bob, ground: title, part_of: [25]"),
        "jump: 10 days",
        step("record", "IB", "new_name: Ann Ltd, holder: ann"),
        "received_on: 2031-01-09, " + step("decide", "IB", "upheld: yes"),
        step("extend", "IB", "to: [JP]", right="nova/2"),
        tail="dated_by: receipt\n",
    )
    assert story.map_owners("JP") == {25: "bob"}
