"""Run real offices for a long time with load and a fault every 30 s, and watch their memory. `make soak` runs it.

    python -m tests.campaigns.soak --minutes 60

The faults rotate: pause, isolation, slow link, message loss, kill. The same office is always killed, so the others run
throughout. Their memory is sampled, ignoring the first sixth of the run.

At the end all ledgers are equal and hold every acknowledged transaction once. The load is light, because ledgers grow
with every entry.
"""

import argparse
import sys
import time
from collections import defaultdict
from pathlib import Path
from statistics import median

from ipchain.scenario.loader import parse
from ipchain.simulator.live.processes.world import ProcessWorld
from tests.campaigns.kills import SECOND, Outcome
from tests.support.node.signed_votes import SignedVotes

OFFICES = ("AU", "EM", "JP", "RU")
KILLED = "RU"
EVERY_S = 30
MOST_GROWTH_PERCENT = 5
QUIET_S = 60

FAULTS = (
    "for: 3 s, pause: random 1",
    "for: 8 s, partition: {isolate: leader}",
    "for: 10 s, slow: {office: EM, delay: +100 ms}",
    "for: 10 s, lose: {share: 10 %}",
    f"for: 2 s, crash: {KILLED}",
)


def scenario_of(minutes, model, a_minute):
    """A quiet network with a fault every 30 s, and a minute of peace at the end."""
    length_s = max(QUIET_S + 2 * EVERY_S, round(minutes * 60))
    last_s = length_s - QUIET_S
    moments = range(EVERY_S, last_s, EVERY_S)
    faults = "".join(
        f"  - {{id: fault-{number}, at: {moment} s, {FAULTS[number % len(FAULTS)]}}}\n"
        for number, moment in enumerate(moments)
    )
    read, problems = parse(
        f"""\
ipchain: 1
title: Offices that run for long
seed: 1
offices: [{", ".join(OFFICES)}]
consensus: {{model: {model}, block_interval: 100 ms}}
duration: {length_s} s
network: {{profile: lan}}
load:
  - {{id: filings, register: {{kind: trade-mark}}, rate: {a_minute} / min, at_offices: all, until: {last_s} s}}
faults:
{faults}""",
        "soak",
    )
    assert read is not None, problems
    return read


def memory_kib(pid):
    """What the process holds in memory now; None when it is gone."""
    try:
        lines = Path(f"/proc/{pid}/status").read_text(encoding="ascii").splitlines()
    except OSError:
        return None
    return next((int(line.split()[1]) for line in lines if line.startswith("VmRSS:")), None)


def early_and_late(samples, length_us):
    """The medians of the sixth of the run after the first one and of its last sixth; None without samples there."""
    early = [figure for now, figure in samples if length_us <= 6 * now < 2 * length_us]
    late = [figure for now, figure in samples if 6 * now >= 5 * length_us]
    return (median(early), median(late)) if early and late else None


def growth_percent(samples, length_us):
    """By how much memory grew between the two, None where that was not measured."""
    seen = early_and_late(samples, length_us)
    return None if seen is None else 100 * (seen[1] / seen[0] - 1)


def growth_kib(samples, filed, length_us):
    """The same for 1,000 transactions. `filed` is how many there were, by moment."""
    memory, transactions = early_and_late(samples, length_us), early_and_late(filed, length_us)
    if memory is None or transactions is None or transactions[0] == transactions[1]:
        return None
    return 1000 * (memory[1] - memory[0]) / (transactions[1] - transactions[0])


def play(scenario):
    """The run, judged; by office the samples of its memory; and how many transactions there were by then."""
    votes, samples, filed = SignedVotes(), defaultdict(list), []

    def look(now):
        filed.append((now, sum(len(remote.accepted_references) for remote in world.remote_offices.values())))
        for office, remote in world.remote_offices.items():
            kib = memory_kib(remote._process.pid) if office != KILLED and remote._process else None
            if kib is not None:
                samples[office].append((now, kib))

    world = ProcessWorld(scenario, keep_messages=False, on_frame=votes.on_frame)
    world.run(look)
    return Outcome(world, votes), samples, filed


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--minutes", type=float, default=60)
    parser.add_argument("--model", choices=("raft", "pbft"), default="raft")
    parser.add_argument("--rate", type=int, default=12, help="filings a minute at each office")
    chosen = parser.parse_args()
    scenario = scenario_of(chosen.minutes, chosen.model, chosen.rate)
    began = time.monotonic()
    outcome, samples, filed = play(scenario)
    for fault in outcome.faults:
        print(fault)
    grown = {office: growth_percent(seen, scenario.duration_us) for office, seen in sorted(samples.items())}
    for office, percent in grown.items():
        kib, each = samples[office][-1][1], growth_kib(samples[office], filed, scenario.duration_us)
        told = "not measured" if percent is None or each is None else f"{percent:+.1f} %, {each:+.0f} KiB per 1,000"
        print(f"{office}: {kib / 1024:.0f} MiB, {told}")
    is_fine = not outcome.faults and all(one is not None and one < MOST_GROWTH_PERCENT for one in grown.values())
    print(
        f"{chosen.model}: {scenario.duration_us / SECOND / 60:.0f} minutes, {len(scenario.faults)} faults, "
        f"{outcome.taken_in} transactions, {time.monotonic() - began:.0f} s: {'fine' if is_fine else 'NOT fine'}"
    )
    return 0 if is_fine else 1


if __name__ == "__main__":
    sys.exit(main())
