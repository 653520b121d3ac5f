"""The three tiers of tests. A case's markers give its tier, and a row of `moved.tsv` moves it one tier down."""

import csv
from collections import Counter
from pathlib import Path
from typing import NamedTuple

TIERS = ("fast", "slow", "broad")
SAMPLE_MARKERS = {"fast": "sampled", "slow": "sampled_in_ci"}
MOVES_FILE = Path(__file__).with_name("moved.tsv")


class CaseCost(NamedTuple):
    """A case in a profile."""

    node_id: str
    position: int
    """Its place in the order of collection, by which samples are drawn."""
    own_s: float
    fixtures_s: dict[str, float]
    """The shared fixtures that it uses, each with the CPU time of its setup, or 0 if it was set up already."""


class Move(NamedTuple):
    """A test function that left a tier because of its cost."""

    test: str
    from_tier: str
    sample_step: int
    """The first case and every nth after it stay in the tier. With 0, none does."""
    cpu_s: float
    """The CPU time of the cases that moved."""


def read_moves(file=MOVES_FILE):
    """Return the moves by test and by the tier that it left."""
    _, *rows = csv.reader(file.read_text(encoding="utf-8").splitlines(), delimiter="\t")
    return {(test, tier): Move(test, tier, int(step), float(cpu_s)) for test, tier, step, cpu_s in rows}


def write_moves(moves, file=MOVES_FILE):
    with file.open("w", encoding="utf-8", newline="") as stream:
        writer = csv.writer(stream, delimiter="\t", lineterminator="\n")
        writer.writerow(Move._fields)
        writer.writerows(move._replace(cpu_s=round(move.cpu_s, 2)) for move in sorted(moves.values()))


def strip_parameters(node_id):
    """Return the id of a case's test function."""
    return node_id.partition("[")[0]


def is_in_sample(index, step):
    return step != 0 and index % step == 0


class TierMarker:
    """A pytest plugin that marks each case below the fast tier as `slow`, and the lowest tier as `broad` too."""

    def __init__(self, moves):
        self._moves = moves
        self._case_counts = Counter()

    def pytest_itemcollected(self, item):
        markers = {marker.name: marker for marker in reversed(list(item.iter_markers()))}
        test = strip_parameters(item.nodeid)

        if not self._leaves_tier(test, "fast", markers):
            return
        item.add_marker("slow")
        if self._leaves_tier(test, "slow", markers):
            item.add_marker("broad")

    def _leaves_tier(self, test, tier, markers):
        """Apply the markers first, so that a row samples exactly the cases that were profiled."""
        sample = markers.get(SAMPLE_MARKERS[tier])
        if sample and not is_in_sample(self._count_case(test, tier, "marker"), *sample.args):
            return True

        lower_tiers = TIERS[TIERS.index(tier) + 1 :]
        if any(lower_tier in markers for lower_tier in lower_tiers):
            return True

        move = self._moves.get((test, tier))
        return move is not None and not is_in_sample(self._count_case(test, tier, "row"), move.sample_step)

    def _count_case(self, *key):
        """Return how many cases came before this one."""
        self._case_counts[key] += 1
        return self._case_counts[key] - 1
