"""Kill real offices under load, and check that nothing is lost. `make kills` runs it.

    python -m tests.campaigns.kills 500 --model raft

Each round is a live run over a real broker. About once a second the leader or a random office gets SIGKILL. After a
quiet period:

- every acknowledged transaction is on every ledger exactly once;
- the ledgers are equal, read from disk after a final kill;
- no office has sent conflicting votes or proposals.

`--broker` also kills and restarts the broker. Recovery times are printed but not judged, because they depend on the
computer.
"""

import argparse
import sys
import time
from collections import Counter, defaultdict
from itertools import count

from ipchain.foundation.trace import BlockCommitted, EntryExecuted, OfficeStarted, OfficeStopped, RunEnded
from ipchain.office.recovery.replayed_events import replay_block_events
from ipchain.scenario.driver.host import StopRun
from ipchain.scenario.driver.office_setup import build_office_configs, build_signers_and_verifier
from ipchain.scenario.loader import parse
from ipchain.simulator.live.processes.world import ProcessWorld
from tests.support.node.signed_votes import SignedVotes

OFFICES = {"raft": ("EM", "RU", "AU"), "pbft": ("EM", "RU", "AU", "JP")}
SECOND = 1_000_000
MOST_KILLS = 20
"""In one run."""

EVERY_MS = 1500
BROKER_EVERY = 3
"""In progress callbacks, which come every second or two."""

DOWN_MS = 500
MOST_QUIET_S = 300
"""For offices to settle everything after the last kill. The run ends as soon as they have."""


def scenario_of(model, kills, seed, a_minute=600, every_ms=EVERY_MS):
    """A run with so many kills, `every_ms` apart, each office filing all the while."""
    last_ms = 3000 + kills * every_ms
    faults = "".join(
        f"  - {{id: kill-{number}, at: {3000 + number * every_ms} ms, for: {DOWN_MS} ms, "
        f"crash: {'leader' if number % 2 else 'random 1'}}}\n"
        for number in range(kills)
    )
    read, problems = parse(
        f"""\
ipchain: 1
title: Offices that are killed
seed: {seed}
offices: [{", ".join(OFFICES[model])}]
consensus: {{model: {model}, block_interval: 100 ms}}
duration: {last_ms + MOST_QUIET_S * 1000} ms
network: {{profile: lan}}
load:
  - {{id: filings, register: {{kind: trade-mark}}, rate: {a_minute} / min, at_offices: all, until: {last_ms} ms}}
faults:
{faults}""",
        "kills",
    )
    assert read is not None, problems
    return read


class Outcome:
    """One run, judged."""

    def __init__(self, world, votes):
        ledgers = world.get_ledgers()
        entered = {office: _entered(world, office, blocks) for office, blocks in ledgers.items()}
        taken_in = {
            (office, reference)
            for office, remote in world.remote_offices.items()
            for reference in remote.accepted_references
        }
        self.taken_in = len(taken_in)
        self.kills = sum(isinstance(event, OfficeStopped) for _, event in world.trace)
        self.completed = [event for _, event in world.trace if isinstance(event, RunEnded)] == [RunEnded("completed")]
        self.missing = sorted({(at, *one) for at, there in entered.items() for one in taken_in if one not in there})
        self.twice = sorted({(at, *one) for at, there in entered.items() for one, count in there.items() if count > 1})
        heads = sorted(([block.header.digest for block in blocks] for blocks in ledgers.values()), key=len)
        self.differ = any(heads[-1][: len(shorter)] != shorter for shorter in heads)
        self.contradictions = votes.contradictions
        self.frames = votes.frames
        self.back_us = list(_back(world.trace))

    @property
    def faults(self):
        """The violations, as text."""
        found = []
        if not self.completed:
            found.append("the run was cut short")
        if self.missing:
            found.append(f"lost: {self.missing[:5]} and {max(0, len(self.missing) - 5)} more")
        if self.twice:
            found.append(f"entered twice: {self.twice[:5]}")
        if self.differ:
            found.append("ledgers differ in a block")
        if self.contradictions:
            found.append(f"contradicting votes: {self.contradictions[:3]}")
        return found


def _entered(world, office, blocks):
    """How often each request was entered, by the ledger on this disk.

    A batch may come twice, from the primaries of two views; the second time nothing in it counts.
    """
    signers, verifier = build_signers_and_verifier(world.scenario, "ed25519")
    desk = build_office_configs(world.scenario, signers, verifier, None)[office]
    return Counter(
        (event.signer, event.reference)
        for event in replay_block_events(desk, blocks, 0)
        if isinstance(event, EntryExecuted) and event.outcome != "repeated"
    )


def _back(trace):
    """Time from each restart to the office's next block, unless it is killed again first."""
    waited, since = {}, {}
    for now, event in trace:
        if isinstance(event, OfficeStopped):
            waited[event.office] = waited.get(event.office, 0) + now - since.pop(event.office, now)
        elif isinstance(event, OfficeStarted) and event.office in waited:
            since[event.office] = now
        elif isinstance(event, BlockCommitted) and event.office in since:
            yield waited.pop(event.office) + now - since.pop(event.office)


def play(scenario, *, with_broker=False):
    """One run, ended when everything that was taken in is entered everywhere."""
    votes, entered, looks, lost = SignedVotes(), defaultdict(set), count(1), []
    last_us = scenario.load[0].until_us

    def see(_now, event):
        entered[event.office].add((event.signer, event.reference))

    def look(now):
        if lost:
            world.start_broker(now)
            lost.clear()
        elif with_broker and now < last_us and next(looks) % BROKER_EVERY == 0:
            world.stop_broker(now)
            lost.append(now)
        taken_in = {
            (office, reference)
            for office, remote in world.remote_offices.items()
            for reference in remote.accepted_references
        }
        if now > last_us and all(entered[office] >= taken_in for office in world.remote_offices):
            raise StopRun("completed")

    world = ProcessWorld(scenario, watchers=({EntryExecuted: (see,)},), on_frame=votes.on_frame)
    world.run(look)
    return world, votes


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("kills", type=int, nargs="?", default=500)
    parser.add_argument("--model", choices=OFFICES, required=True)
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--broker", action="store_true", help="kill the broker as well")
    chosen = parser.parse_args()
    began, kills, seed, failed, taken_in, frames = time.monotonic(), 0, chosen.seed, 0, 0, 0
    back_us = []
    while kills < chosen.kills:
        scenario = scenario_of(chosen.model, min(MOST_KILLS, chosen.kills - kills), seed)
        outcome = Outcome(*play(scenario, with_broker=chosen.broker))
        for fault in outcome.faults:
            print(f"seed {seed}: {fault}", flush=True)
        failed += bool(outcome.faults)
        kills += max(1, outcome.kills)
        taken_in += outcome.taken_in
        frames += outcome.frames
        back_us += outcome.back_us
        seed += 1
        print(f"{kills} kills, {taken_in} transactions taken in, {failed} runs with faults", flush=True)
    back_us.sort()
    middle, worst = (back_us[len(back_us) // 2], back_us[-1]) if back_us else (0, 0)
    print(
        f"{chosen.model}: {kills} kills in {time.monotonic() - began:.0f} s; {taken_in} transactions, {frames} frames; "
        f"first block after the restart: median {middle / SECOND:.2f} s, longest {worst / SECOND:.2f} s; "
        f"{failed} runs with faults"
    )
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
