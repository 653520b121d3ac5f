"""Healthy load gives no stale read and no 503, and after a cut the reads are marked within the documented time.

    python -m tests.campaigns.stale_reads --seconds 600
    python -m tests.campaigns.stale_reads --seconds 30 --models hub tendermint

Clients file at every office, and each office's gateway and `/health` are polled throughout. Then the link of a follower
is cut and healed, and then that of the leader.
"""

import argparse
import sys
import tempfile
import time
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from itertools import count
from pathlib import Path

from ipchain.node.freshness import MAX_AGE_S
from tests.support.node.gateway_harness import mark_named
from tests.support.node.linked_network import open_linked_network, wait_for

OFFICES = ("AU", "EM", "JP", "RU")
PAUSE_S = 0.1


def read_state(gateway):
    return gateway.get("/rights/first").headers["Ipchain-Freshness"]


def file_marks(linked, office, deadline):
    counts = Counter()
    for number in count():
        if time.monotonic() > deadline:
            break
        name = f"{office}-{number}"
        response = linked.gateways[office].file(name, "register", mark_named(name))
        counts["filings"] += 1
        if response.status == 503:
            counts.update(("503s", f"503s of filings ({response.json['detail']})"))
        time.sleep(PAUSE_S)
    return counts


def poll_office(linked, office, deadline):
    counts = Counter()
    gateway = linked.gateways[office]
    while time.monotonic() < deadline:
        counts["reads"] += 1
        counts["stale reads"] += read_state(gateway) != "current"
        response = gateway.get("/health")
        for status, reason in (linked.fetch_health(office), (response.status, response.json.get("detail"))):
            counts["health checks"] += 1
            if status != 200:
                counts.update(("503s", f"503s of /health ({reason})"))
        time.sleep(PAUSE_S)
    return counts


def run_healthy_load(linked, seconds):
    deadline = time.monotonic() + seconds
    with ThreadPoolExecutor(2 * len(OFFICES)) as pool:
        clients = [
            pool.submit(work, linked, office, deadline) for work in (file_marks, poll_office) for office in OFFICES
        ]
    totals = Counter({"503s": 0})
    for client in clients:
        totals.update(client.result())
    return totals


def measure_cut(linked, office):
    """Return the seconds from the cut until reads are marked, and from the heal until they are current again."""
    gateway = linked.gateways[office]
    linked.links[office].cut()
    cut_at = time.monotonic()
    wait_for(lambda: read_state(gateway) == "stale")
    marked_after_s = time.monotonic() - cut_at

    linked.links[office].heal()
    healed_at = time.monotonic()
    wait_for(lambda: read_state(gateway) == "current")
    return marked_after_s, time.monotonic() - healed_at


def check_model(folder, model, seconds):
    """Print the measurements, and return whether they meet the documented bounds."""
    with open_linked_network(folder, OFFICES, model) as linked:
        linked.gateways["EM"].file("first", "register", mark_named("first"))
        for gateway in linked.gateways.values():
            wait_for(lambda gateway=gateway: gateway.get("/rights/first").status == 200)

        totals = run_healthy_load(linked, seconds)
        print(f"{model}, {seconds} s of load: {', '.join(f'{number:,} {name}' for name, number in totals.items())}")
        is_within_bounds = not (totals["stale reads"] or totals["503s"])

        leader = wait_for(lambda: linked.gateways["EM"].get("/status").json["leader"])
        follower = next(office for office in OFFICES if office != leader)
        for role, office in (("follower", follower), ("leader", leader)):
            marked_after_s, current_after_s = measure_cut(linked, office)
            print(f"  {role} cut: marked after {marked_after_s:.1f} s, current {current_after_s:.1f} s after the heal")
            is_within_bounds &= marked_after_s <= MAX_AGE_S
    return is_within_bounds


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--seconds", type=int, default=600, help="the duration of the load for each protocol")
    parser.add_argument("--models", nargs="+", default=["raft", "pbft"])
    arguments = parser.parse_args()
    results = []
    for model_name in arguments.models:
        with tempfile.TemporaryDirectory() as scratch:
            results.append(check_model(Path(scratch), model_name, arguments.seconds))
    sys.exit(not all(results))
