"""Random disk faults within the model's bound: no final entry is lost, and no office votes twice.

    python -m tests.campaigns.random_disk_faults 0-199 --model pbft

Each seed picks a tolerated number of offices. Only they get disk faults and crashes. Any link may be slow or lossy for
a while. All guarantees are checked.

A disk that is rolled back as a whole (`lying`, `rolled-back`) is detected only by a peer that received the lost
messages (docs/reference/storage-states.md). Links are never cut here, and one office is down at a time, so that peer
can answer.
"""

import argparse
import sys
from typing import get_args

from ipchain.consensus.catalogue import MODELS
from ipchain.foundation.names import SECOND
from ipchain.foundation.random_streams import RandomStream
from ipchain.scenario.driver.random_faults import FAULT_DRAWERS
from ipchain.scenario.sections.faults import Crash, CrashBoundary, DiskFault, DiskFaultMode, Fault
from ipchain.simulator.generated_scenarios import generate_office_codes
from tests.support.simulator.judged_runs import broken, judged

HEALED_S = 45
MEMBERS = 5


def drawn(model, seed):
    """The faults of one seed."""
    chance = RandomStream(seed, f"sick-disks:{model}")
    offices = generate_office_codes(MEMBERS)
    may_fail = offices[1:] if model == "hub" else offices  # the first office is the hub, which is indispensable
    ill = chance.sample(may_fail, chance.between(1, max(1, MODELS[model].tolerated(MEMBERS))))
    faults = []
    for number, office in enumerate(ill):
        # One at a time: an office that is down cannot report what it received.
        begins, length = 5 + number * 40 // len(ill), 40 // len(ill)
        ends = begins + chance.between(length // 2, length - 1)
        faults.append(
            _fault("disk", DiskFault((office,), chance.choose(get_args(DiskFaultMode))), begins, ends, number)
        )
        if chance.happens(1, 2):
            crash = Crash((office,), chance.choose((None, *get_args(CrashBoundary))))
            faults.append(_fault("crash", crash, begins + 1, ends - 1, number))
    kinds = chance.sample(("latency", "loss", "duplicate", "reorder"), chance.between(0, 2))
    lines = [
        _fault(kind, FAULT_DRAWERS[kind](chance, offices, 1), 5, chance.between(10, HEALED_S), 0) for kind in kinds
    ]
    return (*faults, *lines)


def _fault(kind, what, from_s, until_s, number):
    return Fault(f"{kind}-{number}", kind, what, from_s * SECOND, None, (until_s - from_s) * SECOND, "", 0)


def play(model, seed):
    """The guarantees that broke."""
    _, verdicts = judged(model, *drawn(model, seed), seconds=HEALED_S + 75, seed=seed)
    return [(name, str(verdicts[name].observed)) for name in broken(verdicts)]


def main():
    reading = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    reading.add_argument("seeds", help="first-last, both included")
    reading.add_argument("--model", choices=tuple(MODELS), required=True)
    asked = reading.parse_args()
    first, _, last = asked.seeds.partition("-")
    bad = 0
    for seed in range(int(first), int(last or first) + 1):
        for name, observed in play(asked.model, seed):
            bad += 1
            print(f"{asked.model} {seed}: {name}: {observed}", flush=True)
    print(f"{asked.model}: {asked.seeds}, {bad} violations")
    return bad > 0


if __name__ == "__main__":
    sys.exit(main())
