"""A slice of the campaign that compares the metrics of outcomes with the answers, and a bug that it must find."""

import pytest

from ipchain.analysis.metrics import targets
from tests.campaigns.effective_share import check_stories
from tests.support.mutants.mutant import edited

pytestmark = pytest.mark.slow


def test_the_shares_agree_with_the_answers_under_every_recordal():
    counts, differences = check_stories(range(3))

    assert differences == []
    assert counts["runs with one-office"] == counts["runs with each-office"] == counts["runs with forwarded"] == 1
    assert min(counts["assign effective"], counts["assign ineffective"], counts["assign unknown"]) > 0


@pytest.mark.sampled_in_ci(5)
@pytest.mark.parametrize(
    "seed",
    [
        pytest.param(4, id="a sale that is struck out after its part ended had no effect"),
        pytest.param(43, id="an unsent repetition of a licence gives no title"),
        pytest.param(131, id="an office that was split off counts only if the right was live there at the contract"),
        pytest.param(259, id="a priority filing that is challenged beyond its term is unknown"),
        pytest.param(768, id="a purchase that follows a refused sale gives it no title"),
    ],
)
def test_stories_that_differed(seed):
    assert check_stories([seed])[1] == []


def test_a_metric_that_takes_unknown_law_for_no_effect_is_found(monkeypatch):
    edited(targets._read_effect, '{"unknown", "contested"}', "()")(monkeypatch)

    _, differences = check_stories(range(2))

    assert any("unknown_effect_share is" in difference for difference in differences)
