"""Compare the printed timelines of random fault schedules with their traces: `python tests/campaign/timelines.py 200`.

The schedules take turns among the consensus models and several ledgers; every third round has Byzantine offices.
"""

import sys
from pathlib import Path

sys.path.insert(0, str(Path(__file__).parents[1] / "report"))

from timeline_oracle import find_disagreements

from ipchain.consensus.catalogue import MODELS
from ipchain.foundation.trace import FaultBegan
from ipchain.simulator.runner import run
from ipchain.tools.search.fuzz.campaign import LEDGERS_TARGET, schedule_of

TARGETS = (*MODELS, LEDGERS_TARGET)


def main(count, first=0):
    failed = faults = 0
    for number in range(first, first + count):
        seed, turn = divmod(number, len(TARGETS))
        target = TARGETS[turn]
        has_byzantine = seed % 3 == 2 and target != LEDGERS_TARGET
        result = run(schedule_of(target, seed, liars=has_byzantine), keep_messages=False, measured=False)
        faults += len(result.trace.only(FaultBegan))
        if disagreements := find_disagreements(result):
            failed += 1
            print(f"{number}: {target}, seed {seed}: {disagreements[0]}", flush=True)
    print(f"{count - failed} of {count} timelines agree with their traces; {faults} faults began")
    return bool(failed)


if __name__ == "__main__":
    sys.exit(main(*map(int, sys.argv[1:])))
