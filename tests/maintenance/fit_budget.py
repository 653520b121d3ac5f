"""Move the costliest tests of a tier down until it fits its budget. `make tiers` runs this.

    python -m tests.maintenance.fit_budget fast|slow PROFILE.json

All test functions get the same limit of CPU time, the highest that fits the budget in `budgets.toml`. A function above
it keeps a sample of its cases, or leaves the tier. The profile must have been made with the present `moved.tsv`.
"""

import sys
import tomllib
from collections import Counter, defaultdict
from fnmatch import fnmatchcase
from pathlib import Path
from typing import NamedTuple

import msgspec

from tests.support.paths import ROOT
from tests.support.tiers.assignment import CaseCost, Move, read_moves, strip_parameters, write_moves
from tests.support.wording.quoted_prose import find_quoting_tests

BUDGETS_FILE = ROOT / "tests/tiers/budgets.toml"

SAMPLE_STEPS = (1, 7, 11, 23, 47, 97, 199, 401, 997)
"""Primes, so that a sample of a product, such as six protocols by ten seeds, varies every factor."""

MIN_LIMIT_S = 0.01


class Budget(NamedTuple):
    cpu_s: float
    keep_all: tuple[str, ...] = ()
    """Patterns of the tests that never leave the tier."""
    keep_sample: tuple[str, ...] = ()
    """Patterns of the tests of which at least the first case stays."""


class BudgetTooSmallError(Exception):
    """The tests that must stay cost more than the budget."""


def read_budget(tier):
    return Budget(**tomllib.loads(BUDGETS_FILE.read_text(encoding="utf-8"))[tier])


class Profile:
    """The cases of a tier by test function. A shared fixture is paid once in each file that uses it."""

    def __init__(self, cases):
        self.cases_by_test = defaultdict(list)
        self._setups_s = defaultdict(float)
        self._user_counts = Counter()
        for case in sorted(cases, key=lambda case: case.position):
            self.cases_by_test[strip_parameters(case.node_id)].append(case)
            for fixture, setup_s in list_fixtures(case).items():
                self._setups_s[fixture] = max(self._setups_s[fixture], setup_s)
                self._user_counts[fixture] += 1

    def select_cases(self, test, step):
        return self.cases_by_test[test][::step] if step else []

    def measure_sample(self, test, step):
        """Return the CPU time of a test's sample, with its share of the fixtures."""
        total_s = 0.0
        for case in self.select_cases(test, step):
            total_s += case.own_s
            total_s += sum(self._setups_s[fixture] / self._user_counts[fixture] for fixture in list_fixtures(case))
        return total_s

    def measure_tier(self, steps):
        """Return the CPU time of the tier if each test keeps the sample with its step."""
        cases = [case for test, step in steps.items() for case in self.select_cases(test, step)]
        fixtures = {fixture for case in cases for fixture in list_fixtures(case)}
        return sum(case.own_s for case in cases) + sum(self._setups_s[fixture] for fixture in fixtures)


def list_fixtures(case):
    return {(get_file(case.node_id), name): setup_s for name, setup_s in case.fixtures_s.items()}


def get_file(node_id):
    return node_id.partition("::")[0]


def choose_steps(profile, budget):
    """Return the step of each test's sample: 1 keeps all its cases, and 0 none."""
    options = {test: measure_options(profile, test, budget) for test in profile.cases_by_test}

    limit_s = budget.cpu_s
    while limit_s >= MIN_LIMIT_S:
        steps = {test: choose_step(costs_s, limit_s) for test, costs_s in options.items()}
        if profile.measure_tier(steps) <= budget.cpu_s:
            return steps
        limit_s *= 0.95
    raise BudgetTooSmallError(f"the tests that must stay take more than {budget.cpu_s} s")


def measure_options(profile, test, budget):
    """Return the CPU time for each step that the test may get, from the largest sample to the smallest."""
    if matches(test, budget.keep_all):
        steps = (1,)
    elif matches(test, budget.keep_sample):
        steps = SAMPLE_STEPS
    else:
        steps = (*SAMPLE_STEPS, 0)
    return {step: profile.measure_sample(test, step) for step in steps}


def matches(test, patterns):
    exceptions = (pattern.removeprefix("!") for pattern in patterns if pattern.startswith("!"))
    if any(fnmatchcase(test, exception) for exception in exceptions):
        return False
    return any(fnmatchcase(test, pattern) for pattern in patterns)


def choose_step(costs_s, limit_s):
    """Return the step of the largest sample within the limit, or else of the cheapest."""
    for step, cost_s in costs_s.items():
        if cost_s <= limit_s:
            return step
    return min(costs_s, key=costs_s.get)


def add_moves(moves, tier, profile, steps):
    """Return the moves with these steps added. The step of a sample of a sample is the product of both."""
    moves = dict(moves)
    for test, step in steps.items():
        if step == 1:
            continue
        earlier = moves.get((test, tier), Move(test, tier, 1, 0.0))
        saved_s = profile.measure_sample(test, 1) - profile.measure_sample(test, step)
        moves[test, tier] = Move(test, tier, earlier.sample_step * step, earlier.cpu_s + saved_s)
    return moves


def main(tier, profile_file):
    profile = Profile(msgspec.json.decode(Path(profile_file).read_bytes(), type=list[CaseCost]))
    budget = read_budget(tier)
    if tier == "fast":
        # A rewording must not fail late.
        quoting_tests = find_quoting_tests(set(map(get_file, profile.cases_by_test)))
        budget = budget._replace(keep_all=(*budget.keep_all, *quoting_tests))
    try:
        steps = choose_steps(profile, budget)
    except BudgetTooSmallError as error:
        sys.exit(f"{BUDGETS_FILE.name}, [{tier}]: {error}")
    write_moves(add_moves(read_moves(), tier, profile, steps))

    print(f"budget of the {tier} tier: {budget.cpu_s:.0f} CPU seconds")
    print(f"before: {profile.measure_tier(dict.fromkeys(steps, 1)):.0f}")
    print(f"after: {profile.measure_tier(steps):.0f}")
    print(f"tests moved or sampled: {sum(step != 1 for step in steps.values())}")


if __name__ == "__main__":
    main(*sys.argv[1:])
