"""No function's work grows with the square of a scenario's size. Lines are counted, so the machine does not matter."""

import sys
from collections import Counter

import pytest

from ipchain.analysis.metrics.licence_conflicts import find_licence_conflicts
from ipchain.tools.search.fuzz.law import build_law_checkers, execute_story
from tests.bench.bench_growth import loaded, run_and_write

pytestmark = pytest.mark.slow

SIZE = 20
BOUNDED_SCANS = {"Retransmitter.end_period.<locals>.<genexpr>"}
"""An office that stays cut off retransmits its backlog, up to `MAX_RELAYED_ENTRIES`, which these sizes do not reach."""


def count_lines(case, size, folder, execute=run_and_write, only=()):
    """Count the lines that each function executes, from the loaded scenario to its written folder.

    Tracing is slow, so `only` can name the functions that matter.
    """
    scenario = loaded(case, size, folder)
    lines = Counter()

    def trace(frame, _event, _argument):
        lines[frame.f_code.co_qualname] += 1
        return trace

    def trace_own_code(frame, _event, _argument):
        if only and frame.f_code.co_qualname not in only:
            return None
        return trace if frame.f_globals.get("__name__", "").startswith("ipchain.") else None

    previous_trace = sys.gettrace()
    sys.settrace(trace_own_code)
    try:
        execute(case, scenario)
    finally:
        sys.settrace(previous_trace)
    return lines


def find_quadratic_functions(case, folder, execute):
    """Find the functions in which the second half of the added size costs far more than the first."""
    execute(case, loaded(case, 2, folder))  # imports and tables
    small, medium, large = (count_lines(case, factor * SIZE, folder, execute) for factor in (1, 2, 3))
    quadratic_functions = set()
    for function in large:
        first_increase = medium[function] - small[function]
        second_increase = large[function] - medium[function]
        is_costly = first_increase > SIZE**2
        if is_costly and second_increase > 1.5 * first_increase:  # a pure square gives 5 / 3
            quadratic_functions.add(function)
    return quadratic_functions - BOUNDED_SCANS


def judge_licences(_case, scenario):
    """Run the rules, the second reading and the metric of conflicts. Without consensus and reports, that is quick."""
    records = [(0, event) for event in execute_story(scenario)]
    checkers = build_law_checkers(scenario)
    for now, event in records:
        for checker in checkers:
            if type(event) in checker.watches:
                checker.observe(now, event)
    find_licence_conflicts(records)


@pytest.mark.sampled_in_ci(11)
@pytest.mark.parametrize(
    ("case", "execute"),
    [
        ("exclusive-licences", judge_licences),
        ("ended-licences", judge_licences),
        ("dated-licences", judge_licences),
        ("own-register-licences", judge_licences),
        ("refusals", run_and_write),
        ("refusals-among-changes", run_and_write),
        ("partitions", run_and_write),
        ("licence-steps", run_and_write),
        ("refused-exclusive-licences", run_and_write),
    ],
)
def test_no_function_is_quadratic(case, execute, tmp_path):
    assert find_quadratic_functions(case, tmp_path, execute) == set()


def test_a_motion_does_not_revisit_the_earlier_ones(tmp_path):
    """The charts change their method at these sizes, so only the functions that once scanned all motions are held."""
    functions = ("amend_constitution", "_remove_leavers", "find_voting_days")
    small, large = (count_lines("amendments", size, tmp_path, only=functions) for size in (4, 12))
    for function in functions:
        assert 0 < large[function] <= 3.5 * small[function], function
