"""A slice of the campaign that compares governance with its reference model."""

import pytest

from ipchain.governance import council
from tests.campaigns.governance_stories import list_differences

pytestmark = pytest.mark.slow

STORY_WITH_DATES = 36
"""It has two decisions that wait for their dates, a notice, and a rotating chair whose order changes."""

STORY_WITH_RECOUNTS = 93
"""It has an amendment that names a leaver, and a motion that a recount decides."""


@pytest.mark.sampled_in_ci(7)
@pytest.mark.parametrize(
    "seed",
    [STORY_WITH_DATES, STORY_WITH_RECOUNTS, *(pytest.param(seed, marks=pytest.mark.broad) for seed in range(37, 47))],
)
def test_a_story_ends_as_in_the_model(seed):
    assert list_differences(seed) == []


def test_a_vote_closes_on_time_after_its_proposer_has_withdrawn():
    assert list_differences(91) == []


def test_a_leaver_that_stays_in_open_votes_is_found(monkeypatch):
    monkeypatch.setattr(council, "_remove_leavers", lambda state, *_: (state, ()))

    differences = list_differences(STORY_WITH_RECOUNTS)

    assert any(": model " in difference for difference in differences)
    assert any(difference.startswith("decisions-follow-from-ballots") for difference in differences)
