"""A slice of `office_costs.py`."""

import pytest

from ipchain.node.broker.program import PREFERENCE_VARIABLE
from tests.campaigns.office_costs import REAL_BOUNDS, REAL_LOADS, real_errors
from tests.support.requirements import require

pytestmark = pytest.mark.slow


def test_real_offices_send_and_store_what_simulated_ones_do(monkeypatch):
    require("mosquitto")  # the bounds were measured with it
    monkeypatch.setenv(PREFERENCE_VARIABLE, "mosquitto")
    errors = real_errors("pbft", 1, REAL_LOADS["filings of 2 KB"], seconds=15)

    assert all(abs(errors[name][1]) <= bound for name, bound in REAL_BOUNDS.items()), errors
