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
