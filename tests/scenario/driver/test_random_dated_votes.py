"""A slice of the campaign that compares votes in scenarios with dates to continuous time."""

import pytest

from tests.campaigns.dated_votes import MODELS, draw_story, list_differences

pytestmark = pytest.mark.slow

STORY_WITH_LATE_BALLOT = 15
STORY_WITH_POSTPONED_PROPOSAL = 150


@pytest.mark.sampled_in_ci(11)
@pytest.mark.parametrize("number", [STORY_WITH_POSTPONED_PROPOSAL, STORY_WITH_LATE_BALLOT, *range(len(MODELS))])
def test_votes_with_dates_have_the_outcomes_and_days_of_continuous_time(number):
    assert list_differences(draw_story(number)) == []
