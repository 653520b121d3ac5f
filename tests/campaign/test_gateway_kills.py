"""A slice of `gateway_kills`, and planted faults for its check."""

import pytest
from gateway_kills import faults, play


@pytest.mark.slow
def test_no_acknowledged_filing_is_lost_or_doubled_and_no_block_is_missed(tmp_path):
    seen = play(tmp_path, filings=90, clients=4, kills=1)
    assert (len(seen.acknowledged), seen.doubts > 0, faults(seen)) == (90, True, [])

    lost = seen._replace(acknowledged={**seen.acknowledged, "order-lost": {"state": "pending"}})
    doubled = seen._replace(ledger=seen.ledger * 2, followed=seen.followed * 2)
    moved = seen._replace(acknowledged={"order-1": {**seen.acknowledged["order-1"], "state": "final", "block": 0}})
    assert all(map(faults, (lost, doubled, moved, seen._replace(followed=seen.followed[1:]))))
