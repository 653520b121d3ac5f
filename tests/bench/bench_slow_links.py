"""Measure how well each model uses slow links, in simulated time.

    python -m tests.bench.bench_slow_links
    python -m tests.bench.bench_slow_links --models raft pbft --kbits 250 --limit uplink

Burst: one of four offices files 200 entries of 20 KB within a second. The time until every office has committed them is
set against the least time that the busiest link needs. That least time comes from the same run without a bandwidth
limit and without retransmissions.

Overload: all four offices file at a steady rate. The sustainable rate is the one that fills the busiest link. The
throughput at twice that rate is set against the peak of all rates tried.

Links take 10 ms and blocks may follow each other after 20 ms, so that bandwidth is the only limit. With `--defaults`,
delays and the block interval are the defaults, which cap a ledger at one block of 160 KB a second.
"""

import argparse
from collections import Counter, defaultdict
from typing import NamedTuple

from ipchain.foundation.names import SECOND
from ipchain.foundation.trace import EntryExecuted, Sent
from ipchain.scenario.loader import parse
from ipchain.simulator.runner import run

MODELS = ("raft", "pbft", "hotstuff", "tendermint", "authority", "hub")
OFFICES = ("EM", "JP", "KR", "US")
BURST_SIZE = 200
START_S = 5
LOAD_FACTORS = (0.8, 1, 2)
FILINGS_PER_WINDOW = 200


class Setup(NamedTuple):
    """`limit` is the network's key that takes the bandwidth: `bandwidth` for each link, or `uplink`."""

    model: str
    kbits: int
    limit: str = "bandwidth"
    has_defaults: bool = False
    seed: int = 1


def write_scenario(setup, load, duration_s, *, is_limited):
    network = [] if setup.has_defaults else ["delay: 10 ms"]
    consensus = [f"model: {setup.model}", "first_leader: EM"]
    if not setup.has_defaults:
        consensus.append("block_interval: 20 ms")
    if is_limited:
        network.append(f"{setup.limit}: {setup.kbits} kbit/s")
    else:
        consensus.append("resend_timeout: 1 h")
    return f"""
ipchain: 1
title: Slow links
seed: {setup.seed}
offices: [{", ".join(OFFICES)}]
duration: {round(duration_s)} s
network: {{{", ".join(network)}}}
consensus: {{{", ".join(consensus)}}}
load:
  - {{register: {{kind: trade-mark}}, model: evenly-spaced, size: 20 KB, from: {START_S} s, {load}}}
"""


def run_scenario(text):
    scenario, problems = parse(text, "slow-links.ipchain.yaml")
    assert scenario, problems
    return run(scenario, measured=False)


def list_commit_times(result):
    """When each filing had been committed by every office, in order."""
    times_by_entry = defaultdict(dict)
    for now, event in result.trace:
        if type(event) is EntryExecuted and event.verb == "register":
            times_by_entry[event.entry].setdefault(event.office, now)
    return sorted(max(times.values()) for times in times_by_entry.values() if len(times) == len(OFFICES))


def count_busiest_bits(result, limit):
    """The bits that the busiest link or uplink carried from the first filing to the last commit."""
    last_commit_at = list_commit_times(result)[-1]
    bits = Counter()
    for now, event in result.trace:
        if type(event) is Sent and START_S * SECOND <= now <= last_commit_at:
            for receiver in event.receivers:
                bits[event.sender, receiver if limit == "bandwidth" else ""] += 8 * event.size_bytes
    return max(bits.values())


def measure_burst(setup):
    """The seconds until the burst is committed, or None if it never is, and the least that the busiest link needs."""
    load = f"rate: {BURST_SIZE} / s, at_offices: [US], until: {START_S + 1} s"
    reference = run_scenario(write_scenario(setup, load, 60, is_limited=False))
    least_s = count_busiest_bits(reference, setup.limit) / (1000 * setup.kbits)

    commit_times = list_commit_times(run_scenario(write_scenario(setup, load, 60 + 4 * least_s, is_limited=True)))
    return (commit_times[-1] / SECOND - START_S if len(commit_times) == BURST_SIZE else None), least_s


def measure_overload(setup):
    """The filings committed per second at each of `LOAD_FACTORS` times the sustainable rate."""
    reference = run_scenario(
        write_scenario(setup, f"rate: 10 / s, share: equal, until: {START_S + 10} s", 30, is_limited=False)
    )
    bits_per_filing = count_busiest_bits(reference, setup.limit) / len(list_commit_times(reference))
    sustainable_rate = 1000 * setup.kbits / bits_per_filing

    # The first quarter of the load fills the queues, and is not measured.
    window_s = max(10, round(FILINGS_PER_WINDOW / sustainable_rate))
    end_s = START_S + window_s * 4 // 3
    throughputs = []
    for factor in LOAD_FACTORS:
        load = f"rate: {round(3600 * factor * sustainable_rate)} / h, share: equal"
        commit_times = list_commit_times(run_scenario(write_scenario(setup, load, end_s, is_limited=True)))
        throughputs.append(sum(now >= (end_s - window_s) * SECOND for now in commit_times) / window_s)
    return throughputs


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--models", nargs="+", default=MODELS)
    parser.add_argument("--kbits", nargs="+", type=int, default=(250, 1000, 10_000))
    parser.add_argument("--limit", choices=("bandwidth", "uplink"), default="bandwidth")
    parser.add_argument("--defaults", action="store_true")
    parser.add_argument("--burst-only", action="store_true")
    options = parser.parse_args()

    print("| Model | kbit/s | Burst | Least | Ratio | Peak filings/s | At twice the load | Ratio |")
    print("| --- " * 8 + "|")
    for model in options.models:
        for kbits in options.kbits:
            setup = Setup(model, kbits, options.limit, options.defaults)
            burst_s, least_s = measure_burst(setup)
            cells = [model, f"{kbits:,}", "never", f"{least_s:.1f} s", "", "", "", ""]
            if burst_s is not None:
                cells[2] = f"{burst_s:.1f} s"
                cells[4] = f"{burst_s / least_s:.2f}"
            if not options.burst_only:
                throughputs = measure_overload(setup)
                peak = max(throughputs)
                cells[5:] = f"{peak:.2f}", f"{throughputs[-1]:.2f}", f"{throughputs[-1] / peak:.2f}" if peak else ""
            print(f"| {' | '.join(cells)} |", flush=True)


if __name__ == "__main__":
    main()
