"""Drawn legal stories in which one office has no file: every guarantee holds, and the legal model contradicts nothing.

python -m tests.campaigns.unknown_law FIRST_SEED LAST_SEED
"""

import json
import sys
from collections import Counter

from ipchain.analysis.checkers.verdict import Finding
from ipchain.simulator.facts.run_facts import RunFacts
from tests.support.answers.drawn_stories import played, story_of
from tests.support.answers.legal_properties import falsehoods_in

BY_LAW = {"window-closed", "window-open", "not-renewable", "too-early", "no-such-duty", "priority-too-late"}


def with_kenya(seed):
    """The story of a seed, with KE in the place of one of its offices."""
    story = story_of(seed, with_faults=False)
    offices = [code for code in story["offices"] if code != "IB" and not code.startswith("Q")]
    return json.loads(json.dumps(story, default=str).replace(f'"{offices[seed % len(offices)]}"', '"KE"'))


def misses(seed, seen):
    result = played(with_kenya(seed))
    run = RunFacts(result)
    yield from (
        repr(one) for _, one in run.expectation_verdicts if one.built_in and one.finding is Finding.DOES_NOT_HOLD
    )
    yield from falsehoods_in(result, seen)
    for step in run.steps.values():
        if getattr(step.act, "at_office", "") == "KE":
            seen["(steps at KE)"] += 1
            if run.requests.step_results[step.id].reason in BY_LAW and step.verb != "pay":
                yield f"{step.id} is refused by a law that nobody knows: {run.requests.step_results[step.id].reason}"


if __name__ == "__main__":
    counted = Counter()
    seeds = range(int(sys.argv[1]), int(sys.argv[2]) + 1)
    found = [f"seed {seed}: {miss}" for seed in seeds for miss in misses(seed, counted)]
    steps = counted.pop("(steps at KE)")
    print(*found, f"{len(seeds)} stories, {steps} steps at KE, {counted.total()} claims, {len(found)} misses", sep="\n")
    sys.exit(bool(found))
