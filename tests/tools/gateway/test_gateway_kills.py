"""A slice of `gateway_kills`, and planted faults for its check."""

from collections import Counter

import pytest

from tests.campaigns.gateway_kills import faults, play
from tests.support.requirements import require

pytestmark = pytest.mark.slow


@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("has_proxy", [False, True], ids=["directly", "through nginx with a generated client"])
def test_no_acknowledged_filing_is_lost_or_doubled_and_no_block_is_missed(tmp_path, has_proxy):
    if has_proxy:
        require("nginx")
        require("openapi-python-client")

    seen = play(tmp_path, filings=30, clients=4, kills=1, proxy=has_proxy)
    assert (len(seen.acknowledged), seen.retries > 0, faults(seen)) == (30, True, [])
    assert seen.anonymous_statuses.keys() == ({401, 503} if has_proxy else set())

    lost = seen._replace(acknowledged={**seen.acknowledged, "order-lost": {"state": "pending"}})
    doubled = seen._replace(ledger=seen.ledger * 2, followed=seen.followed * 2)
    moved = seen._replace(acknowledged={"order-1": {**seen.acknowledged["order-1"], "state": "final", "block": 0}})
    assert all(map(faults, (lost, doubled, moved, seen._replace(followed=seen.followed[1:]))))
    assert faults(seen._replace(stream_statuses=Counter([200, 502])))
    assert faults(seen._replace(anonymous_statuses=Counter([401, 200])))
