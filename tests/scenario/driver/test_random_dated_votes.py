"""A slice of the campaign that compares votes in scenarios with dates to continuous time."""

import pytest

from ipchain.foundation.run_clock import RunClock
from ipchain.scenario import deadlines
from tests.campaigns.dated_votes import MODELS, draw_story, list_differences

pytestmark = pytest.mark.slow

STORY_WITH_LATE_BALLOT = 15
STORY_WITH_POSTPONED_PROPOSAL = 150


@pytest.mark.sampled_in_ci(5)
@pytest.mark.parametrize("number", range(len(MODELS)))
def test_votes_with_dates_have_the_outcomes_and_days_of_continuous_time(number):
    assert list_differences(draw_story(number)) == []


def test_a_ledger_that_does_not_count_the_omitted_time_is_found(monkeypatch):
    monkeypatch.setattr(RunClock, "to_ledger_time", lambda _, time_us: time_us)
    monkeypatch.setattr(RunClock, "from_ledger_time", lambda _, ledger_us: ledger_us)

    differences = list_differences(draw_story(STORY_WITH_LATE_BALLOT))

    assert any("too-late" in difference for difference in differences)


def test_a_missing_window_for_the_deadline_of_a_postponed_proposal_is_found(monkeypatch):
    story = draw_story(STORY_WITH_POSTPONED_PROPOSAL)
    assert list_differences(story) == []

    monkeypatch.setattr(deadlines, "add_postponements", lambda moments, *_: set(moments))

    assert list_differences(story)
