"""What happens between a contract's first request and its recordal at another office.

Each story runs under the law's invariants, so the rules and the second reading must agree on it.
"""

import pytest

from tests.rights.test_resolved_scope import OWN_REGISTERS, Story, step

pytestmark = pytest.mark.slow


@pytest.mark.parametrize("corrected_at", ["GB", "JP"])
@pytest.mark.parametrize("mode", OWN_REGISTERS)
def test_a_correction_reaches_a_register_that_only_a_later_entry_of_the_sale_covers(mode, corrected_at):
    correction = step("correct", corrected_at, "owner: cy, in_place_of: bob")
    recordal = step("assign", "JP", "from: ann, to: bob")
    story = Story(
        step("extend", "GB", "to: [IB], route: direct"),
        step("assign", "GB", "from: ann, to: bob"),
        step("extend", "GB", "to: [CH], route: madrid"),
        *((correction, recordal) if corrected_at == "GB" else (recordal, correction)),
        step("record", "IB"),
        mode=mode,
    )
    assert story.map_owners("CH") == {9: "cy", 25: "cy"}


@pytest.mark.parametrize(
    ("signed", "result"), [("2030-02-10", ""), ("2030-03-01", " => goods-outside-right")], ids=["before", "after"]
)
@pytest.mark.parametrize("classes", ["", ", part_of: [25]"], ids=["all", "one"])
def test_a_designation_without_classes_bars_only_a_licence_that_was_signed_after_the_loss(classes, signed, result):
    Story(
        "register: {right: luna, kind: trade-mark, at_office: GB, owner: ann, words: LUNA, nice_classes: [9, 25, 42]}",
        step("extend", "GB", "to: [CH, DE], route: madrid", "luna"),
        "jump: 400 days",
        step("surrender", "DE", "by: ann, part_of: [9]", "luna"),
        "jump: 10 days",
        step("surrender", "DE", "by: ann, part_of: [25]", "luna"),
        step("surrender", "GB", "by: ann, part_of: [42]", "luna"),
        "jump: 30 days",
        step("license", "CH", f"from: ann, to: lea, territory: [CH, DE], signed: {signed}{classes}", "luna") + result,
    )


def list_pledge_ranks(story, office):
    interests = story.registers.build_view("nova", story.today).interests
    return [(interest.holder, rank) for interest, rank in interests if interest.office == office]


@pytest.mark.parametrize(
    ("notice", "ranks"), [("", [("dan", 1), ("bank", 2)]), (", notice_of: s1", [("bank", 1), ("dan", 2)])]
)
@pytest.mark.parametrize("mode", OWN_REGISTERS)
def test_an_undated_pledge_ranks_from_its_first_request_although_another_office_refused_that(mode, notice, ranks):
    story = Story(
        step("pledge", "CH", "from: ann, to: bank, contract: loan") + " => no-part-here",
        "jump: 45 days",
        step("pledge", "EM", "from: ann, to: bank, contract: loan"),
        step("pledge", "EM", f"from: ann, to: dan, signed: 2029-02-01{notice}"),
        mode=mode,
    )
    assert list_pledge_ranks(story, "EM") == ranks
