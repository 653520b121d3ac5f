"""A slice of the campaign that compares the metrics of outcomes with the answers, and a bug that it must find."""

from dataclasses import replace

import pytest

from ipchain.analysis.metrics import targets
from tests.campaigns.effective_share import RECORDALS, compare, draw_scenario
from tests.support.mutants.mutant import edited

pytestmark = pytest.mark.slow

OPENING_STEPS = 40
"""The answers are asked again for each act that has ended, so a whole story takes about half a minute."""


def draw_opening(seed, step_count=OPENING_STEPS):
    """Draw a story up to this step, or whole for None."""
    scenario = draw_scenario(seed)
    return replace(scenario, steps=scenario.steps[:step_count])


@pytest.mark.parametrize(
    ("seed", "step_count"),
    [
        (7, OPENING_STEPS),
        *(pytest.param(seed, OPENING_STEPS, marks=pytest.mark.broad) for seed in (6, 38)),
        # These stories once differed.
        *(
            pytest.param(seed, None, marks=pytest.mark.broad)
            for seed in (
                4,  # a sale that is struck out after its part ended had no effect
                43,  # an unsent repetition of a licence gives no title
                131,  # an office that was split off counts only if the right was live there at the contract
                259,  # a priority filing that is challenged beyond its term is unknown
                768,  # a purchase that follows a refused sale gives it no title
            )
        ),
    ],
)
def test_the_shares_agree_with_the_answers_under_every_recordal(seed, step_count):
    scenario = draw_opening(seed, step_count)
    expected_targets, differences = compare(scenario)

    assert differences == []
    assert len({result for *_, result in expected_targets}) > 1
    assert step_count is None or scenario.recordal == RECORDALS[seed % len(RECORDALS)]


def test_a_metric_that_takes_unknown_law_for_no_effect_is_found(monkeypatch):
    edited(targets._read_effect, '{"unknown", "contested"}', "()")(monkeypatch)
    _, differences = compare(draw_opening(38))
    assert any("unknown_effect_share is" in difference for difference in differences)
