"""The three tiers of tests. A case's markers give its tier, and a row of `moved.tsv` moves it one tier down."""

import csv
from collections import Counter
from itertools import pairwise
from typing import NamedTuple

from tests.support.paths import ROOT

TIERS = ("fast", "slow", "broad")
MOVES_FILE = ROOT / "tests/tiers/moved.tsv"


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
        test = strip_parameters(item.nodeid)
        tier = self._read_markers(test, item)
        for from_tier, to_tier in pairwise(TIERS):
            move = self._moves.get((test, from_tier))
            if move and tier == from_tier and not is_in_sample(self._count_case(test, tier), move.sample_step):
                tier = to_tier

        if tier != "fast":
            item.add_marker("slow")
        if tier == "broad":
            item.add_marker("broad")

    def _read_markers(self, test, item):
        """Return the tier that the source gives this case."""
        is_slow = self._is_outside_sample(test, item, "sampled") or item.get_closest_marker("slow")
        if is_slow and self._is_outside_sample(test, item, "sampled_in_ci"):
            return "broad"
        if item.get_closest_marker("broad"):
            return "broad"
        return "slow" if is_slow else "fast"

    def _is_outside_sample(self, test, item, marker_name):
        marker = item.get_closest_marker(marker_name)
        return marker is not None and not is_in_sample(self._count_case(test, marker_name), *marker.args)

    def _count_case(self, *key):
        """Return how many cases came before this one."""
        self._case_counts[key] += 1
        return self._case_counts[key] - 1
