"""The answer of a run costs no more than in proportion to its steps."""

import sys

import pytest

from ipchain.report.answers.compose import build_answer
from ipchain.scenario.loader import parse
from ipchain.simulator.facts.run_facts import RunFacts
from ipchain.simulator.runner import run

HEAD = """
ipchain: 1
title: Many rights
duration: 12 s
offices: [DE, EM]
parties: {a: {name: A, home: DE}, b: {name: B, home: DE}}
consensus: hub
steps:
"""
FILING = "- {at: 1 s, register: {right: mN, kind: trade-mark, at_office: DE, owner: a, words: WN}}\n"
LATER = {
    "extension": "- {at: 4 s, extend: {right: mN, at_office: DE, to: [EM]}}\n",
    "sale": "- {at: 4 s, assign: {right: mN, at_office: DE, from: a, to: b}}\n",
    "licence": "- {at: 4 s, license: {right: mN, at_office: DE, from: a, to: b, territory: [DE]}}\n",
    "erasure": "- {id: dN, deposit: {at_office: DE, by: a, text: x}}\n- erase: {contents_of: dN, at_office: DE}\n",
}


def lines_run(later, rights):
    """The lines that the answer executes in `answers` and `metrics`."""
    steps = (one.replace("N", str(number)) for number in range(rights) for one in (FILING, later))
    scenario, problems = parse(HEAD + "".join(steps), "many.ipchain.yaml")
    assert scenario is not None, problems
    result, count, before = run(scenario), 0, sys.gettrace()

    def trace(frame, event, _argument):
        nonlocal count
        count += event == "line"
        return (
            trace
            if frame.f_globals["__name__"].startswith(("ipchain.report.answers", "ipchain.analysis.metrics"))
            else None
        )

    sys.settrace(trace)
    try:
        build_answer(RunFacts(result))
    finally:
        sys.settrace(before)
    return count


@pytest.mark.slow
@pytest.mark.sampled_in_ci(5)
@pytest.mark.parametrize("later", LATER.values(), ids=LATER)
def test_each_further_right_adds_as_much_work_as_the_one_before(later):
    few, more, most = (lines_run(later, rights) for rights in (10, 20, 30))
    assert most - more <= 1.02 * (more - few)
