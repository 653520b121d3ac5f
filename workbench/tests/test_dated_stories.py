"""Editing a story with dates."""

from tests.support.workbench.checks import text_of
from tests.support.workbench.dated_stories import start
from tests.support.workbench.stories import TWO_LEDGERS
from tests.support.workbench.tasks import PRIORITY_OUTAGE, open_link

OVERLAPPING_DATES = """() => [...document.querySelectorAll(".event")].filter((row) => {
  const date = row.querySelector(".when .slot");
  const right = date.getBoundingClientRect().left + date.scrollWidth;
  return right + 4 > row.querySelector(".sentence").getBoundingClientRect().left || date.scrollWidth > date.clientWidth;
}).map((row) => row.id)"""

BALLOT_OFFICES = """(row) => [...document.querySelectorAll(`${row} .detail select`)].map((field) => field.ariaLabel)"""


def test_a_day_with_its_time_fits_the_column_of_dates_in_both_languages(without_python):
    user = without_python
    user.press(PRIORITY_OUTAGE)
    user.see("[data-brief='13 Jul, 03:00']")
    overlapping = user.run(OVERLAPPING_DATES)
    user.press("中文")
    overlapping += user.run(OVERLAPPING_DATES)

    assert overlapping == []


def test_the_cut_of_the_starter_on_priority_shows_its_days_and_can_end_on_a_day_or_never(user):
    assert "14 January 2026" in start(user, "ranks-from")
    user.press("Switch: fault 1")
    assert "20 July 2026" in user.answer()
    assert "13 to 20 July 2026" in user.read("#faults-0 .period")

    user.choose("duration", "until", "#faults-0")
    assert "14 January 2026" in user.answer()
    user.type("until", "17 July 2026", "#faults-0")
    assert "17 July 2026" in user.answer()
    user.choose("duration", "permanently", "#faults-0")
    user.answer()
    assert user.see("#steps-1 .outcome.open")


def test_a_step_takes_a_day_a_time_or_a_wait_and_can_be_moved_and_removed(user):
    start(user, "legal-effect")
    for typed, moment in (("3 March 2027", "2027-03-03 12:00"), ("14:30", "2027-03-03 14:30")):
        user.type("When: step 3", typed)
        user.answer()
        assert moment in text_of(user)
        user.press("Scenario")
    user.type("When: step 4", "2 years")
    user.press("+ Fault")
    user.press("Network partition")
    user.answer()
    assert "at: 2029-03-03\n    for: 1 day" in text_of(user)

    user.press("Scenario")
    for row, action in (("fault 1", "✕ Remove"), ("step 4", "↑ Move up"), ("step 3", "✕ Remove")):
        user.press(f"More for {row}")
        user.press(action)
    user.answer()
    assert user.read(".event .number").split() == ["1", "2", "3"]


def test_the_starter_on_latency_answers_for_an_outage_of_a_day(user):
    start(user, "metric")
    user.type("for", "1 day", "#faults-0")

    assert user.answer() == "1 day."


def test_a_story_with_dates_takes_a_motion_and_its_ballots(user):
    start(user, "owner")
    for name in ("Motion", "Vote"):
        user.press("+ Step")
        user.press(name)
        user.answer()

    assert "vote:" in text_of(user)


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


def test_a_notice_period_of_months_gives_the_story_dates_beside_a_named_rule(user):
    start(user, "decision")
    user.press("All settings")
    user.press("+ Setting")
    user.press("Voting: notice period")
    user.answer()
    user.type("Voting: notice period", "6 months")
    user.answer()
    user.press("+ Step")
    user.press("Withdrawal")
    assert "Yes, on 1 January 2026" in user.answer()

    user.type("Voting: required majority", "unanimity")
    assert user.answer().startswith("No")


def test_a_link_is_down_for_two_days_or_between_two_dates(user):
    open_link(user, TWO_LEDGERS)
    user.type("relayers", "2", "#faults-0")
    user.type("for", "2 days", "#faults-0")
    user.answer()
    assert "1 to 3 January 2026" in user.read("#faults-0 .period")

    user.press("Undo")
    user.type("When: fault 1", "13 July 2026")
    user.type("for", "15 July 2026", "#faults-0")
    user.answer()
    assert "13 to 15 July 2026" in user.read("#faults-0 .period")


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
