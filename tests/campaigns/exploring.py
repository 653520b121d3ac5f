"""Does a search through every order of events find known mistakes? Each is planted, and must be found.

    python -m tests.campaigns.exploring                  # all of the table below
    python -m tests.campaigns.exploring --only m33

It prints after how many worlds each was found, how many surprises it takes, and the steps of the shortest story.

Not here: the mistakes (`tests/support/mutants`), and the search without any (`ipchain explore`).
"""

import argparse
import sys

import pytest

from ipchain.tools.search.exploration.explore import build_exploration
from ipchain.tools.search.exploration.global_state import ExplorationLimits
from ipchain.tools.search.exploration.search import SearchResult
from tests.support.mutants.registry import BY_ID

PLANTED = {"R04": 3, "R33": 4, "m07": 3, "m33": 4, "m40": 4, "m46": 4, "m47": 4, "R39": 3, "R17": 3}
"""By the ids of `tests/support/mutants`, among how many offices. Each shows without any lie, after a few seconds."""

WITH_READS = {"R39", "R17"}
"""Mistakes in answering reads; the search has one read and five timeouts."""

SURPRISES = 2
WORLDS = 150_000


def explored(mutant: str) -> SearchResult:
    """What a search finds while this mistake is planted."""
    with pytest.MonkeyPatch.context() as patches:
        BY_ID[mutant].plant(patches)
        allowed = ExplorationLimits(rings=5, reads=1) if mutant in WITH_READS else ExplorationLimits()
        return build_exploration(BY_ID[mutant].models[0], PLANTED[mutant], allowed).run(SURPRISES, WORLDS)


def main() -> int:
    """Returns 1 when a mistake is not found."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--only", default=",".join(PLANTED), help="mistakes, separated by commas")
    missed = 0
    for mutant in parser.parse_args().only.split(","):
        found = explored(mutant)
        missed += not found.violation
        model, progress = BY_ID[mutant].models[0], found.progress
        took = f"{progress.worlds:>6,} worlds, surprises: {progress.surprises}"
        what = (
            f"{found.violation.partition(':')[0]} in {len(found.counterexample)} steps"
            if found.violation
            else "NOT FOUND"
        )
        print(f"{mutant} {model}, {PLANTED[mutant]} offices  {took}: {what}; {BY_ID[mutant].says}", flush=True)
    return int(missed > 0)


if __name__ == "__main__":
    sys.exit(main())
