"""A sample of the campaign `resubmissions.py`."""

from collections import Counter

import pytest

from tests.campaigns.resubmissions import check_seed
from tests.support.mutants.contract_mutants import DOUBLE_PAYMENT, DOUBLE_ROYALTY, DOUBLE_SHARE

pytestmark = pytest.mark.slow


@pytest.mark.sampled_in_ci(11)
@pytest.mark.parametrize(
    "seed",
    [
        pytest.param(70017, id="sale recorded by a split"),
        pytest.param(70128, id="ended licence and an older division"),
        *range(1, 11),  # the last one has a whole run too
    ],
)
def test_resubmissions_change_no_share_debt_or_end(seed):
    assert check_seed(seed, Counter()) == []


@pytest.mark.parametrize(
    ("mutant", "subject"), [(DOUBLE_SHARE, "shares"), (DOUBLE_ROYALTY, "debts"), (DOUBLE_PAYMENT, "debts")]
)
def test_the_twins_differ_under_a_planted_double_effect(mutant, subject, monkeypatch):
    mutant.plant(monkeypatch)
    failures = (failure for seed in range(1, 10) for failure in check_seed(seed, Counter()))
    assert any(failure.startswith(f"{subject} differ") for failure in failures)
