"""Restarts real offices under authority rotation, and checks that all are healthy after each restart.

    python -m tests.campaigns.restarts [--restarts 10] [--checkout FOLDER]

Four offices run over MQTT on loopback. One after another is killed, misses a lap change and some blocks, and returns
to an idle ledger. All must become healthy without a filing, and stay so. Then a filing at it must be final.
"""

import argparse
import signal
import sys
import tempfile
import time
from itertools import cycle, islice
from pathlib import Path

from tests.campaigns.mixed_catch_up import fetch_height, grow_ledger
from tests.campaigns.rolling_upgrade import start_old_network, wait_for
from tests.support.node.gateway_harness import mark_named
from tests.support.paths import ROOT

MISSED_BLOCKS = 30
MAX_FILING_S = 10
HEALTHY_FOR_S = 3
"""Longer than the turn timeout, after which an office could give up."""
MAX_RECOVERY_S = 40


def wait_until_healthy(network):
    """Wait until all offices have been healthy for a while. Return False if they are not."""
    started_s = last_unhealthy_s = time.monotonic()
    while time.monotonic() - last_unhealthy_s < HEALTHY_FOR_S:
        if not network.is_healthy():
            last_unhealthy_s = time.monotonic()
        if last_unhealthy_s - started_s > MAX_RECOVERY_S:
            return False
        time.sleep(0.2)
    return True


def check_restart(network, office, checkout, name):
    """Restart one office, and list what is wrong afterwards."""
    peer_gateway = next(gateway for code, gateway in network.gateways.items() if code != office)
    network.processes[office].kill()
    network.processes[office].wait()
    grow_ledger(peer_gateway, fetch_height(peer_gateway) + MISSED_BLOCKS, f"missed-{name}")
    returned_at = fetch_height(peer_gateway)

    network.restart_office(office, checkout)
    wait_for(lambda: fetch_height(network.gateways[office]) >= returned_at, f"{office} to catch up")
    if not wait_until_healthy(network):
        ailments = {code: gateway.fetch_status().get("ailment") for code, gateway in network.gateways.items()}
        return [f"{code}: {ailment}" for code, ailment in ailments.items() if ailment != ""] or ["health is unsteady"]

    key = f"later-{name}"
    state = network.gateways[office].file(key, "register", mark_named(key), MAX_FILING_S).json.get("state")
    return [] if state == "final" else [f"a later filing is {state}"]


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--restarts", type=int, default=10)
    parser.add_argument("--checkout", type=Path, default=ROOT, help="the ipchain that the offices run")
    arguments = parser.parse_args()

    signal.signal(signal.SIGTERM, signal.default_int_handler)  # so that the network is stopped too
    checkout = arguments.checkout.resolve()
    with (
        tempfile.TemporaryDirectory() as folder,
        start_old_network(Path(folder), checkout, "authority", "block_interval: 0 s, block_size: 1") as network,
    ):
        for number, office in enumerate(islice(cycle(network.gateways), arguments.restarts), 1):
            faults = check_restart(network, office, checkout, number)
            print(f"restart {number}, {office}: {'; '.join(faults) or 'all are healthy'}", flush=True)
            if faults:
                return 1
    return 0


if __name__ == "__main__":
    sys.exit(main())
