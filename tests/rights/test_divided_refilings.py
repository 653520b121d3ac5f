"""A refused contract keeps its terms and its day, even if a request without a date then enters it."""

from fractions import Fraction

import pytest

from tests.support.rights.divided_stories import LICENCE, OWN_REGISTERS, ROYALTY, TWO_CLASSES, Story, step

pytestmark = [
    pytest.mark.slow,
    pytest.mark.parametrize("mode", OWN_REGISTERS),
    pytest.mark.parametrize("division", [(), TWO_CLASSES], ids=["whole", "divided"]),
]

HALF = "from: ann, to: cy, share: 1/2"
DAY = "signed: 2029-01-02"
SCOPES = pytest.mark.parametrize("scope", ["", ", territory: [GB, JP]"], ids=["equal terms", "other terms"])


def refuse(verb, details, right="nova"):
    refusal = step(verb, "GB", details, right) + " => frozen"
    return step("freeze", "GB", right=right), refusal, step("unfreeze", "GB", right=right)


def list_shares(story, party, office):
    return {holding.title.share_of(party) for holding in story.list_holdings(office)}


@pytest.mark.sampled_in_ci(3)
@SCOPES
def test_a_refiled_sale_passes_its_share_once(scope, division, mode):
    sale = f"{HALF}, {DAY}{scope}"
    story = Story(
        *division,
        *refuse("assign", sale),
        step("assign", "GB", HALF),
        step("assign", "GB", sale) + " => already-recorded",
        step("assign", "JP", sale),
        step("record", "JP") + " => nothing-to-record",
        mode=mode,
    )
    assert list_shares(story, "cy", "GB") == list_shares(story, "cy", "JP") == {Fraction(1, 2)}


@pytest.mark.sampled_in_ci(3)
@SCOPES
@pytest.mark.parametrize("offices", [(), ("JP",)], ids=["one entry", "two entries"])
def test_a_sale_back_of_the_same_day_separates_a_refiled_sale_from_the_next(offices, scope, division, mode):
    sale = f"{HALF}, {DAY}{scope}"
    story = Story(
        *division,
        *refuse("assign", sale),
        step("assign", "GB", HALF),
        *(step("assign", office, sale) for office in offices),
        step("assign", "GB", f"from: cy, to: ann, share: 1/2, {DAY}"),
        step("assign", "GB", sale),
        step("assign", "GB", sale) + " => already-recorded",
        mode=mode,
    )
    assert list_shares(story, "cy", "GB") == {Fraction(1, 2)}


def test_a_refiled_licence_owes_one_royalty(division, mode):
    right = "nova/2" if division else "nova"
    undated = step("license", "GB", f"from: ann, to: lea, territory: [GB, JP], {ROYALTY}", right)
    steps = (*division, *refuse("license", LICENCE, right), undated)
    repeated = Story(*steps, step("license", "GB", LICENCE, right) + " => already-recorded", "jump: 2 years", mode=mode)
    assert repeated.sum_debts() == Story(*steps, "jump: 2 years", mode=mode).sum_debts() > 0


def test_a_sale_has_the_day_that_one_office_was_told_and_the_terms_that_another_was(division, mode):
    story = Story(
        *division,
        step("assign", "GB", f"{HALF}, {DAY}"),
        step("assign", "JP", f"{HALF}, territory: [GB, JP, EM]"),
        step("assign", "JP", f"{HALF}, territory: [GB, JP, EM], {DAY}") + " => already-recorded",
        mode=mode,
    )
    assert list_shares(story, "cy", "JP") == {Fraction(1, 2)}
