"""What each way of relaying entries costs an applicant and saves in messages (decision 26).

    python tests/campaign/relay_windows.py [--seeds 3]

Five offices on four continents under PBFT. Each cell has the median and the 95th percentile of the time until a filing
is final, in milliseconds, and the messages per filing. `leader only` is no setting; it is patched in here.
"""

import argparse
from contextlib import nullcontext
from statistics import quantiles
from unittest.mock import patch

from ipchain.consensus.core import Broadcast, Send
from ipchain.foundation.trace import EntryExecuted, Requested, Sent
from ipchain.office.messages import Relay
from ipchain.office.office import Office
from ipchain.scenario.loader import parse
from ipchain.simulator.virtual.world import SimulatedWorld

SCENARIO = """ipchain: 1
title: Relay windows
seed: {seed}
duration: {duration} s
offices: [EM, JP, US, AU, KR]
consensus: {{model: {model}, {blocks}, relay_window: {window}}}
load: [{{register: {{kind: trade-mark}}, rate: {rate} / s, at_offices: all, from: 5 s, until: {until} s}}]
faults: [{faults}]
"""

USUAL = "block_interval: 1 s"
CRASH = "{crash: leader, at: 8 s, for: 5 s}"
LOSS = "{lose: {share: 5%}, at: 5 s, for: 30 s}"
CASES = {
    "1 / s": {"rate": 1, "until": 45, "blocks": USUAL, "faults": ""},
    "50 / s": {"rate": 50, "until": 10, "blocks": USUAL, "faults": ""},
    "50 / s, no pause between blocks": {"rate": 50, "until": 8, "blocks": "block_interval: 0 s", "faults": ""},
    "5 / s, leader crashes": {"rate": 5, "until": 15, "blocks": USUAL, "faults": CRASH},
    "5 / s, queue, 5 % loss": {"rate": 5, "until": 12, "blocks": "block_size: 10", "faults": LOSS},
}
WAYS = {"each alone": "0 s", "same instant": "1 us", "10 ms": "10 ms", "50 ms": "50 ms", "200 ms": "200 ms"}
LEADER_ONLY = "leader only"


def to_the_leader():
    """Offices send a new entry to the leader they know. Reminders go to all, as from a client of PBFT."""
    submit = Office.submit

    def changed(office, *arguments):
        leader, effects = office.status.leader, []
        for effect in submit(office, *arguments):
            if leader is None or type(effect) is not Broadcast or type(effect.message) is not Relay:
                effects.append(effect)
            elif leader != effect.message.entries[0].content.office:
                effects.append(Send(leader, effect.message))
        return effects

    return patch.object(Office, "submit", changed)


def cell(model, case, window, seeds):
    waits_ms, messages = [], 0
    for seed in range(1, seeds + 1):
        text = SCENARIO.format(seed=seed, model=model, window=window, duration=case["until"] + 30, **case)
        scenario, problems = parse(text, "relay-windows")
        assert scenario is not None, problems
        world = SimulatedWorld(scenario, keep_messages=True)
        world.run()
        asked = {}
        for now, event in world.trace:
            if type(event) is Sent:
                messages += len(event.receivers)
            elif type(event) is Requested:
                asked[event.office, event.request] = now
            elif type(event) is EntryExecuted and (event.office, event.reference) in asked:
                waits_ms.append((now - asked.pop((event.office, event.reference))) / 1000)
        assert not asked, f"{len(asked)} filings are not final"
    shares = quantiles(waits_ms, n=20)
    return f"{shares[9]:,.0f}, {shares[18]:,.0f}; {messages / len(waits_ms):.1f}"


def main():
    read = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    read.add_argument("--seeds", type=int, default=3)
    read.add_argument("--model", default="pbft")
    asked = read.parse_args()
    print("| Filings at each office |", " | ".join(CASES), "|\n|" + " --- |" * (len(CASES) + 1))
    for way, window in (WAYS | {LEADER_ONLY: "0 s"}).items():
        with to_the_leader() if way == LEADER_ONLY else nullcontext():
            cells = [cell(asked.model, case, window, asked.seeds) for case in CASES.values()]
        print(f"| {way} |", " | ".join(cells), "|", flush=True)


if __name__ == "__main__":
    main()
