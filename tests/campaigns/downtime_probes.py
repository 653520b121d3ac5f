"""An oracle for `downtime`: rerun a scenario with one more filing, and see when its office commits it.

    python -m tests.campaigns.downtime_probes --seed 2 --offices 7

The probes use no metric, checker or tolerance rule. Each rerun equals the original until the probe is submitted;
afterwards they differ, since a probe can itself start a view change. The exit code is 1 if more than 3 % of the probes
disagree with their office's account, or more than 10 % fall into time that it declares unobserved.
"""

import argparse
import sys
from collections import Counter
from dataclasses import replace
from itertools import product
from typing import NamedTuple

from ipchain.analysis.metrics.downtime import find_downtime
from ipchain.foundation.names import SECOND
from ipchain.foundation.trace import BlockCommitted, EntryExecuted, FaultBegan
from ipchain.scenario.loader import parse
from ipchain.simulator.runner import run

OFFICES = ("EM", "GB", "JP", "US", "AU", "CN", "KR")
PROTOCOLS = ("raft", "pbft", "hotstuff", "tendermint", "authority", "hub")
LOADS = ("idle", "6/min", "1/s")
FAULTS = ("leader crash", "follower cut", "leader cut", "no quorum", "hub down")
"""Each lasts from 6 s to 26 s. Under `hub down` the first leader crashes, and receives all the load."""

PROBE_TIMES_US = (3_000_000, 6_050_000, 9_000_000, 14_000_000, 21_000_000, 26_050_000, 33_000_000)
TOLERANCE_US = 2 * SECOND
"""Two block intervals: what a request may take in a healthy run."""

MAX_DISAGREEING_SHARE = 0.03
MAX_UNOBSERVED_SHARE = 0.10


class Case(NamedTuple):
    protocol: str
    fault: str
    load: str
    seed: int = 1
    office_count: int = 4

    @property
    def offices(self):
        return OFFICES[: self.office_count]


class Probe(NamedTuple):
    office: str
    submitted_us: int
    committed_us: int
    """The end of the run, if the filing was never committed."""


def parse_scenario(offices, text):
    scenario, problems = parse(
        f"ipchain: 1\ntitle: Probe\noffices: [{', '.join(offices)}]\nparties: [Ann]\n{text}", "probe"
    )
    assert scenario, problems
    return scenario


def simulate(scenario, *, measured=False):
    return run(replace(scenario, built_in=False, expect=()), signatures="ideal", keep_messages=False, measured=measured)


def find_fault_targets(trace):
    return next(event.targets for _, event in trace.only(FaultBegan))


def write_fault(case):
    if case.fault == "follower cut":
        trial = replace(build_scenario(case._replace(fault="leader cut")), duration_us=7 * SECOND)
        (leader,) = find_fault_targets(simulate(trial).trace)
        return f"partition: {{isolate: {case.offices[case.offices.index(leader) - 2]}}}"
    all_but_one = ", ".join(office for office in case.offices if office != "JP")
    return {
        "leader crash": "crash: leader",
        "leader cut": "partition: {isolate: leader}",
        "no quorum": f"crash: [{all_but_one}]",
        "hub down": "crash: EM",
    }[case.fault]


def build_scenario(case):
    text = f"seed: {case.seed}\nconsensus: {{protocol: {case.protocol}, first_leader: EM}}\nduration: 40 s\n"
    text += f"measure: {{warm_up: 0 s}}\nfaults: [{{at: 6 s, for: 20 s, {write_fault(case)}}}]\n"
    if case.load != "idle":
        offices = ", at_offices: [EM]" if case.fault == "hub down" else ""
        text += f"load: {{rate: {case.load}{offices}}}\n"
    return parse_scenario(case.offices, text)


def send_probe(scenario, original_trace, office, at_us):
    """Rerun the scenario with a filing at this office and time: briefly at first, and to the end if it waits."""
    filing = f"{{right: probed, kind: trade-mark, at_office: {office}, owner: Ann}}"
    (step,) = parse_scenario([office], f"steps: [{{id: probe, at: {at_us} us, register: {filing}}}]").steps
    for end_us in (min(at_us + 6 * SECOND, scenario.duration_us), scenario.duration_us):
        trace = simulate(replace(scenario, steps=(step,), duration_us=end_us)).trace
        assert list_blocks(trace, at_us) == list_blocks(original_trace, at_us), "the probe changed the past"
        for now, event in trace.only(EntryExecuted):
            if event.reference == "probe" and event.office == office:
                return Probe(office, at_us, now)
    return Probe(office, at_us, scenario.duration_us)


def list_blocks(trace, until_us):
    return [record for record in trace.only(BlockCommitted) if record[0] < until_us]


def send_probes(case):
    """Probe a healthy office at every time, and a faulty one during and after the fault."""
    scenario = build_scenario(case)
    trace = simulate(scenario).trace
    targets = find_fault_targets(trace)
    healthy_office = next(office for office in reversed(case.offices) if office not in targets)
    points = [(healthy_office, at_us) for at_us in PROBE_TIMES_US]
    points += [(targets[0], at_us) for at_us in PROBE_TIMES_US[3::3]]
    return [send_probe(scenario, trace, office, at_us) for office, at_us in points]


def judge_probe(probe, account):
    """A probe must not commit deep inside the downtime that it met, nor wait long outside all downtime."""
    _, submitted_us, committed_us = probe
    if any(since <= submitted_us and committed_us < until - TOLERANCE_US for since, until in account.periods):
        return "false downtime"
    down_us = sum(max(0, min(until, committed_us) - max(since, submitted_us)) for since, until in account.periods)
    if committed_us - submitted_us - down_us <= TOLERANCE_US:
        return "agrees"
    is_unobserved = any(since <= submitted_us < until for since, until in account.unobserved)
    return "unobserved" if is_unobserved else "missed downtime"


def judge_probes(case, probes):
    result = simulate(build_scenario(case), measured="later")
    return [judge_probe(probe, find_downtime(result.folds, result.ended_at_us, probe.office)) for probe in probes]


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--offices", type=int, default=4, choices=range(4, len(OFFICES) + 1))
    options = parser.parse_args()

    counts = Counter()
    for protocol, fault, load in product(PROTOCOLS, FAULTS, LOADS):
        case = Case(protocol, fault, load, options.seed, options.offices)
        probes = send_probes(case)
        for probe, verdict in zip(probes, judge_probes(case, probes), strict=True):
            counts[verdict] += 1
            if verdict.endswith("downtime"):
                times = f"{probe.submitted_us / SECOND:.1f} s to {probe.committed_us / SECOND:.1f} s"
                print(f"{verdict}: {protocol}, {fault}, {load}, {probe.office}, {times}", flush=True)

    total = counts.total()
    disagreeing_share = (counts["false downtime"] + counts["missed downtime"]) / total
    unobserved_share = counts["unobserved"] / total
    print(f"{total} probes: {disagreeing_share:.1%} disagree, {unobserved_share:.1%} unobserved; {dict(counts)}")
    return int(disagreeing_share > MAX_DISAGREEING_SHARE or unobserved_share > MAX_UNOBSERVED_SHARE)


if __name__ == "__main__":
    sys.exit(main())
