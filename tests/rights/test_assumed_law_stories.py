"""A slice of the campaign on assumed law, and the faults that it must find."""

import pytest

from ipchain.rights.legal_effects.legal_effect import COUNTS_AS_RECORDAL
from ipchain.rights.replica import dealing_queries
from ipchain.scenario.data import assumed_law
from ipchain.scenario.data.assumed_law import Assumption
from ipchain.tools.search.fuzz.campaign import play_alone
from ipchain.tools.search.fuzz.schedule import draw_story_schedule
from tests.campaigns.assumed_law import assume, check_story

pytestmark = pytest.mark.slow


def find_first_failure(seeds):
    return next((failure for seed in seeds for failure in check_story(seed)[0]), "")


@pytest.mark.sampled_in_ci(7)
@pytest.mark.parametrize("seed", [3, 21, 24, 33, 171, 390])
def test_known_values_change_nothing_and_random_assumptions_raise_no_alarm(seed):
    assert find_first_failure([seed]) == ""


def test_an_assumption_that_loses_another_fact_is_found(monkeypatch):
    monkeypatch.setattr(assumed_law, "_merge_facts", drop_facts(assumed_law._merge_facts, ".protection.grace"))
    assumed_law.build_assumed_profile.cache_clear()
    try:
        assert find_first_failure(range(4)).startswith("known values change the result")
    finally:
        assumed_law.build_assumed_profile.cache_clear()


def drop_facts(merge_facts, fragment):
    return lambda *arguments: {path: fact for path, fact in merge_facts(*arguments).items() if fragment not in path}


def test_a_ranking_that_ignores_the_shared_entry_is_found(monkeypatch):
    monkeypatch.setattr(dealing_queries, "adopt_shared_recordals", lambda acts, *_: acts)

    reform = [Assumption("all", COUNTS_AS_RECORDAL, "yes"), Assumption("all", "transfer.effect", "constitutive")]
    stories = (assume(draw_story_schedule(seed), reform)[0] for seed in range(50, 70))

    breach = next(breach for story in stories for breach in play_alone(story).breaches)

    assert breach.check == "register-rules"
