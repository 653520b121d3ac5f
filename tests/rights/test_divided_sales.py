"""Registers with their own titles tell the sales of a mark apart, and follow them in order."""

import pytest

from tests.support.rights.divided_stories import Story, step

pytestmark = pytest.mark.slow


def test_a_sale_keeps_its_place_in_the_chain_if_only_a_later_entry_covers_the_office():
    story = Story(
        step("extend", "GB", "to: [CH], route: madrid"),
        "jump: 10 days",
        step("extend", "GB", "to: [CN], route: direct"),
        "received_on: 2029-01-10, " + step("assign", "IB", "from: ann, to: bob, signed: 2029-01-02"),
        step("assign", "IB", "from: bob, to: cy, signed: 2029-01-02"),
        step("assign", "GB", "from: ann, to: bob"),
        step("record", "CN"),
        mode="cross-checked",
        tail="dated_by: receipt\n",
    )
    assert story.map_owners("CN") == {9: "cy", 25: "cy"}


def test_a_repeated_sale_of_a_division_does_not_make_its_contract_one_for_all_classes():
    sale = "from: ann, to: cy, signed: 2028-10-02"
    story = Story(
        step("extend", "GB", "to: [CN], route: direct"),
        step("assign", "JP", "from: ann, to: bob"),
        step("assign", "JP", "from: bob, to: ann, part_of: [9]"),
        step("assign", "GB", sale, right="nova/2"),
        step("assign", "JP", sale, right="nova/2"),
        step("assign", "GB", sale, right="nova/2") + " => already-recorded",
        step("assign", "CN", "from: ann, to: cy") + " => not-owner",
        mode="cross-checked",
    )
    assert story.map_owners("CN") == {9: "ann", 25: "ann"}
