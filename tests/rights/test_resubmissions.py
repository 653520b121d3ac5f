"""A sample of the campaign `resubmissions.py`."""

from collections import Counter

import pytest

from tests.campaigns.resubmissions import check_seed
from tests.support.mutants.contract_mutants import DOUBLE_PAYMENT, DOUBLE_ROYALTY, DOUBLE_SHARE

pytestmark = pytest.mark.slow


def test_resubmissions_change_no_share_debt_or_end():
    counts = Counter()
    assert [failure for seed in range(1, 11) for failure in check_seed(seed, counts)] == []
    assert all(counts[f"resubmitted {verb}: recorded"] for verb in ("assign", "license", "pledge", "end-licence"))
    assert counts["resubmitted pay: already-recorded"]
    assert counts["whole runs: copies recorded"]


@pytest.mark.parametrize(
    ("mutant", "subject"), [(DOUBLE_SHARE, "shares"), (DOUBLE_ROYALTY, "debts"), (DOUBLE_PAYMENT, "debts")]
)
def test_the_twins_differ_under_a_planted_double_effect(mutant, subject, monkeypatch):
    mutant.plant(monkeypatch)
    failures = (failure for seed in range(1, 10) for failure in check_seed(seed, Counter()))
    assert any(failure.startswith(f"{subject} differ") for failure in failures)


@pytest.mark.parametrize(
    "seed", [70017, 70128], ids=["sale recorded by a split", "ended licence and an older division"]
)
def test_a_copy_after_a_territorial_sale_changes_nothing(seed):
    assert check_seed(seed, Counter()) == []
