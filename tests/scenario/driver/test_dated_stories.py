"""A slice of the campaign that compares scenarios with dates to continuous time."""

import pytest

from ipchain.foundation.run_clock import RunClock
from tests.campaigns.dated_stories import compare, draw_story

pytestmark = pytest.mark.slow


@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("number", [1, 0])
def test_a_story_with_dates_has_the_outcomes_and_days_of_continuous_time(number):
    assert compare(draw_story(number)) == ("same", [])


def test_a_calendar_that_misses_its_new_days_is_found(monkeypatch):
    monkeypatch.setattr(RunClock, "iter_new_days", lambda *_: iter(()))
    monkeypatch.setattr("tests.campaigns.dated_stories.RACE_SEEDS", 2)

    finding, differences = compare(draw_story(1))

    assert finding == "differs"
    assert "2026-07-14" in differences[0]
