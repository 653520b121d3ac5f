"""A slice of the campaign that compares scenarios with dates to continuous time."""

import pytest

from tests.campaigns.dated_stories import compare, draw_story

pytestmark = pytest.mark.slow


@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("number", [1, 0])
def test_a_story_with_dates_has_the_outcomes_and_days_of_continuous_time(number):
    assert compare(draw_story(number)) == ("same", [])
