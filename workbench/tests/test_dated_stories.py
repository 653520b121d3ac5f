"""Editing a story with dates."""

from tests.support.workbench.checks import text_of
from tests.support.workbench.tasks import PRIORITY_OUTAGE

OVERLAPPING_DATES = """() => [...document.querySelectorAll(".event")].filter((row) => {
  const date = row.querySelector(".when .slot");
  const right = date.getBoundingClientRect().left + date.scrollWidth;
  return right + 4 > row.querySelector(".sentence").getBoundingClientRect().left || date.scrollWidth > date.clientWidth;
}).map((row) => row.id)"""

BALLOT_OFFICES = """(row) => [...document.querySelectorAll(`${row} .detail select`)].map((field) => field.ariaLabel)"""


def start(user, question):
    user.go(f"/start/{question}")
    user.see(".form")
    user.page.get_by_role("combobox").fill("Japan")
    user.page.keyboard.press("Enter")
    user.see(".question")
    return user.answer()


def test_a_day_with_its_time_fits_the_column_of_dates_in_both_languages(without_python):
    user = without_python
    user.press(PRIORITY_OUTAGE)
    user.see("[data-brief='13 Jul, 03:00']")
    overlapping = user.run(OVERLAPPING_DATES)
    user.press("中文")
    overlapping += user.run(OVERLAPPING_DATES)

    assert overlapping == []


def test_the_cut_of_the_starter_on_priority_shows_its_days_and_can_end_on_a_day(user):
    assert "14 January 2026" in start(user, "ranks-from")
    user.press("Switch: fault 1")
    assert "20 July 2026" in user.answer()
    assert "13 to 20 July 2026" in user.read("#faults-0 .period")

    user.choose("duration", "until", "#faults-0")
    assert "14 January 2026" in user.answer()
    user.type("until", "17 July 2026", "#faults-0")
    assert "17 July 2026" in user.answer()


def leave_out_ballots(user, row, keep):
    """Remove the ballots of a vote, except those at the positions to keep."""
    offices = user.run(BALLOT_OFFICES, row)
    for position, office in enumerate(offices):
        if position not in keep:
            user.choose(office, "(omit)", row)


def test_one_late_ballot_lets_an_admission_with_a_vote_of_thirty_days_lapse(user):
    start(user, "decision")
    user.press("More for step 1")
    assert "uses voting time" not in user.read("dialog")
    user.press("voting period")
    user.type("voting period", "30 days", "#steps-0")
    user.type("When: step 2", "20 January 2026")
    assert "Yes, on 20 January 2026" in user.answer()

    leave_out_ballots(user, "#steps-1", keep={0, 2})
    user.press("+ Step")
    user.press("Vote")
    leave_out_ballots(user, "#steps-2", keep={1})
    user.type("When: step 3", "15 February 2026")
    user.answer()
    assert "lapsed on 31 January 2026" in user.read("#answer")

    user.type("voting period", "3 months", "#steps-0")
    assert "Yes, on 15 February 2026" in user.answer()


def test_another_decision_drops_the_slots_that_no_longer_apply_and_offers_only_its_own(user):
    start(user, "power")
    user.choose("decision", "suspend office")
    user.answer()
    user.press("More for step 1")
    offered = user.see("dialog .choices b")
    user.press("Close")

    assert "voting period" in offered.lower()
    assert "votes" not in offered.lower()
    assert "weight: 30" not in text_of(user)


def test_a_wrong_processing_time_is_reported_once_at_its_slot(user):
    start(user, "global-assignment")
    user.type("Processing time: UKIPO", "10")

    assert "has no unit" in user.see(".setting:has([aria-invalid]) .problem")
    assert user.run("() => document.querySelectorAll('.problem').length") == 1
