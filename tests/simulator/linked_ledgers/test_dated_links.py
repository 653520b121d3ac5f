"""A slice of the campaign that compares two ledgers with dates to continuous time."""

import pytest

from tests.campaigns.dated_links import compare, draw_story

pytestmark = pytest.mark.slow


@pytest.mark.sampled_in_ci(3)
@pytest.mark.parametrize("number", [8, 1, 6])
def test_two_ledgers_with_dates_have_the_outcomes_and_days_of_continuous_time(number):
    assert compare(draw_story(number)) == ("same", [])
