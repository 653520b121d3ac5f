"""Let real offices of the previous release and of this checkout catch up from each other.

    python -m tests.campaigns.mixed_catch_up [--old COMMIT_OR_FOLDER] [--models pbft hub] [--blocks 200]

The old release creates the network on loopback. One office is killed, misses `--blocks` blocks, and returns with this
checkout among old peers. Then all but another office are upgraded, and that one misses as many and returns unchanged.
Each must reach the height of its peers while nothing more is filed, and have the same blocks.
"""

import argparse
import signal
import sys
import tempfile
from itertools import count
from pathlib import Path
from typing import NamedTuple

from tests.campaigns.rolling_upgrade import LAST_RELEASE, extract_commit, mark_named, start_old_network, wait_for
from tests.support.paths import ROOT

SETTINGS = {
    "raft": "kept_entries: 20",  # older blocks come from the ledger
    "pbft": "",
    "hotstuff": "pacemaker_timeout: 1 s, leader_window: 100",
    "tendermint": "propose_timeout: 500 ms, vote_timeout: 200 ms",
    "authority": "",
    "hub": "",
}
"""Where leaders rotate, the turns of the absent office are short or rare."""

MAX_PENDING_FILINGS = 20


class CatchUp(NamedTuple):
    """The heights between which an office was away, and its blocks and a peer's afterwards."""

    direction: str
    left_at: int
    returned_at: int
    blocks: list
    peer_blocks: list


def fetch_height(gateway):
    return gateway.fetch_status().get("height", -1)


def grow_ledger(gateway, height, prefix):
    """File until the ledger has this height, and wait for the last filing."""
    for number in count():
        key = f"{prefix}-{number}"
        wait_for(lambda key=key: gateway.file(key, "register", mark_named(key), 0).status in {200, 202}, key)
        if number % MAX_PENDING_FILINGS == 0:
            wait_for(lambda: gateway.fetch_status().get("waiting") == 0, "the filings")
            if fetch_height(gateway) >= height:
                return


def miss_blocks(network, office, checkout, block_count, direction):
    """Kill an office, let it miss blocks, and start it from this checkout."""
    peer_gateway, gateway = network.gateways["AU"], network.gateways[office]
    network.processes[office].kill()
    network.processes[office].wait()
    wait_for(lambda: fetch_height(peer_gateway) >= 0, "a peer's status")
    left_at = fetch_height(peer_gateway)
    grow_ledger(peer_gateway, left_at + block_count, office)
    returned_at = fetch_height(peer_gateway)

    network.restart_office(office, checkout)
    wait_for(lambda: fetch_height(gateway) >= returned_at, f"{office} to catch up, {direction}")
    blocks = gateway.fetch_blocks(returned_at)
    return CatchUp(direction, left_at, returned_at, blocks, peer_gateway.fetch_blocks(returned_at))


def run_catch_ups(folder, old, model, block_count):
    settings = ", ".join(filter(None, ("first_leader: AU, block_interval: 0 s, block_size: 1", SETTINGS[model])))
    with start_old_network(folder, old, model, settings) as network:
        new_from_old = miss_blocks(network, "RU", ROOT, block_count, "new from old")
        for office in sorted(network.gateways.keys() - {"RU", "EM"}):
            network.restart_office(office, ROOT)
            wait_for(network.is_healthy, "healthy offices")
        return new_from_old, miss_blocks(network, "EM", old, block_count, "old from new")


def find_catch_up_faults(catch_up, block_count):
    faults = []
    if catch_up.returned_at - catch_up.left_at < block_count:
        faults.append("it missed too few blocks")
    if len(catch_up.blocks) != catch_up.returned_at or catch_up.blocks != catch_up.peer_blocks:
        faults.append("the copies differ")
    return faults


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--old", default=LAST_RELEASE, help="a commit or checkout of the previous release")
    parser.add_argument("--models", nargs="+", default=list(SETTINGS), choices=list(SETTINGS))
    parser.add_argument("--blocks", type=int, default=200)
    arguments = parser.parse_args()

    signal.signal(signal.SIGTERM, signal.default_int_handler)  # so that the network is stopped too
    has_faults = False
    with tempfile.TemporaryDirectory() as scratch:
        old = Path(arguments.old).resolve()
        if not old.is_dir():
            old = extract_commit(arguments.old, Path(scratch, "old"))
        for model in arguments.models:
            folder = Path(scratch, model)
            folder.mkdir()
            for catch_up in run_catch_ups(folder, old, model, arguments.blocks):
                faults = find_catch_up_faults(catch_up, arguments.blocks)
                heights = f"blocks {catch_up.left_at + 1} to {catch_up.returned_at}"
                print(f"{model}, {catch_up.direction}: {heights}, {len(faults)} faults", *faults, sep="\n", flush=True)
                has_faults |= bool(faults)
    return has_faults


if __name__ == "__main__":
    sys.exit(main())
