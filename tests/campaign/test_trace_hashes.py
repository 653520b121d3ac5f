"""With the release's defaults, shipped scenarios give the release's traces. `trace_hashes.py` checks all of them."""

from pathlib import Path

import pytest
from trace_hashes import listed, trace_hash

RELEASED = listed(Path(__file__).parents[1] / "released" / "hashes.txt")


@pytest.mark.parametrize(
    "run",
    [
        "leader-crash raft 1",
        "members-change pbft 2",
        "stolen-key hotstuff 3",
        "forgetful-disk tendermint 4",
        "two-votes authority 5",
        "opposition-mix hub 1",
    ],
)
def test_a_run_has_its_released_hash(run):
    key = tuple(run.split())
    assert trace_hash(key) == RELEASED[key]
