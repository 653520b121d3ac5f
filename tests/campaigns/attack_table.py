"""How many Byzantine offices fork or stall each protocol, at five sizes.

    python -m tests.campaigns.attack_table [--first-seed 1] [--seeds 20] [--sizes 4,5,6,7,10]

Each number of the table must fork, or stall, on at least 95 % of the seeds. Under the three BFT protocols, one office
fewer must work on every seed. Forks and stalls are read from the blocks that honest offices committed, and the
invariant `agreement` must say the same. Exit code 1 if a cell fails.
"""

import argparse
import sys
from collections import Counter, defaultdict
from typing import NamedTuple

from ipchain.analysis.checkers.verdict import Finding
from ipchain.foundation.trace.events import BlockCommitted
from tests.support.office.liars import play

SIZES = (4, 5, 6, 7, 10)
BFT_PROTOCOLS = ("pbft", "hotstuff", "tendermint")
FORKING_COUNTS = {
    "pbft": (2, 3, 2, 3, 4),
    "hotstuff": (2, 3, 2, 3, 4),
    "tendermint": (2, 3, 4, 3, 4),
    "raft": (2, 1, 2, 1, 2),
    "authority": (2, 1, 2, 1, 2),
}
"""2q - n, for each of `SIZES`."""
STALLING_COUNTS = {
    "pbft": (2, 2, 3, 3, 4),
    "hotstuff": (2, 2, 3, 3, 4),
    "tendermint": (2, 2, 2, 3, 4),
    "raft": (2, 3, 3, 4, 5),
    "authority": (2, 3, 3, 4, 5),
}
"""n - q + 1, for each of `SIZES`."""
ATTACKS = {
    "split-brain": ("for: 15 s, ", "forks", FORKING_COUNTS),
    "silent": ("", "stalls", STALLING_COUNTS),
}

SCENARIO = """\
ipchain: 1
title: An attack
offices: {size}
consensus: {{protocol: {protocol}, first_leader: QM}}
duration: 40 s
load: {{rate: 1/s, until: 8 s}}  # a fork needs a request on each side, and a side may be one office
faults: [{{at: 0 s, {length}byzantine: {{offices: {count}, behaviour: {behaviour}}}}}]
expect: [{{id: one-ledger, always: agreement}}]
"""


class Cell(NamedTuple):
    protocol: str
    size: int
    behaviour: str
    count: int
    expected: str


def list_cells(size):
    """The table's numbers at one size, and one office fewer where the protocol promises that it works."""
    for behaviour, (_, outcome, table) in ATTACKS.items():
        for protocol, counts in table.items():
            count = counts[SIZES.index(size)]
            yield Cell(protocol, size, behaviour, count, outcome)
            if protocol in BFT_PROTOCOLS:
                yield Cell(protocol, size, behaviour, count - 1, "works")


def observe_outcome(cell, seed):
    length = ATTACKS[cell.behaviour][0]
    result = play(SCENARIO.format(length=length, **cell._asdict()), seed, keep_messages=False)
    byzantine = result.scenario.faults[0].target
    commits = [event for _, event in result.trace.only(BlockCommitted) if event.office not in byzantine]

    blocks = defaultdict(set)
    for commit in commits:
        blocks[commit.height].add(commit.block)
    is_forked = any(len(hashes) > 1 for hashes in blocks.values())

    agreement = next(verdict.finding for verdict in result.verdicts if verdict.id == "one-ledger")
    if is_forked != (agreement is Finding.DOES_NOT_HOLD):
        return "wrong verdict"
    if is_forked:
        return "forks"
    return "works" if any(commit.entries for commit in commits) else "stalls"


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--first-seed", type=int, default=1)
    parser.add_argument("--seeds", type=int, default=20)
    parser.add_argument("--sizes", default=",".join(map(str, SIZES)))
    options = parser.parse_args()

    seeds = range(options.first_seed, options.first_seed + options.seeds)
    cells = [cell for size in options.sizes.split(",") for cell in list_cells(int(size))]
    passed = 0
    for cell in cells:
        outcomes = Counter(observe_outcome(cell, seed) for seed in seeds)
        allowed_misses = 0 if cell.expected == "works" else len(seeds) // 20
        is_right = outcomes[cell.expected] >= len(seeds) - allowed_misses and not outcomes["wrong verdict"]
        passed += is_right
        label = f"{cell.protocol}, {cell.count} of {cell.size} {cell.behaviour}"
        print(f"{'ok    ' if is_right else 'FAILED'} {label}: {dict(outcomes)}", flush=True)
    print(f"{passed} of {len(cells)} cells passed")
    return int(passed < len(cells))


if __name__ == "__main__":
    sys.exit(main())
