"""A slice of the campaign that compares two ledgers with dates to continuous time."""

import pytest

from ipchain.scenario.deadlines import StepMoments
from tests.campaigns.dated_links import compare, draw_story

pytestmark = pytest.mark.slow


@pytest.mark.sampled_in_ci(3)
@pytest.mark.parametrize("number", [8, 1, 6])
def test_two_ledgers_with_dates_have_the_outcomes_and_days_of_continuous_time(number):
    assert compare(draw_story(number)) == ("same", [])


def test_a_hash_lock_without_a_window_for_its_lapse_is_found(monkeypatch):
    monkeypatch.setattr(StepMoments, "list_lock_deadlines", lambda _: set())
    monkeypatch.setattr("tests.campaigns.dated_stories.RACE_SEEDS", 2)

    finding, _ = compare(draw_story(8))

    assert finding == "differs"
