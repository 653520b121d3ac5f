"""Legal stories under the law of real offices, with or without a clause of an edition."""

import json

from ipchain.analysis.checkers.verdict import Finding
from ipchain.foundation.trace import EntryExecuted, StepDecided
from ipchain.scenario.loader import parse
from ipchain.simulator.runner import run
from tests.support.rights.rights_stories import filed

HOMES = {"a": "DE", "b": "DE", "v": "VE", "k": "AU"}


def text_of(offices, steps, expect=(), law="2027-02", more=""):
    lines = [
        f"ipchain: 1\ntitle: A story\nlaw: '{law}'\ncalendar: 2026-01-13\nconsensus: hub\noffices: [{offices}]{more}",
        f"parties: {{{', '.join(f'{one}: {{name: Firm {one}, home: {home}}}' for one, home in HOMES.items())}}}",
        "steps:",
        *(f"  - {{{step.partition(' => ')[0]}}}" for step in steps),
        *(["expect:"] if expect else []),
        *(f"  - {{{check}}}" for check in expect),
    ]
    return "\n".join(lines) + "\n"


def holds(offices, steps, *expect, **other):
    """A step may end in `=> reason`; every other one must be taken whole. No check may fail or go untested."""
    scenario, problems = parse(text_of(offices, steps, expect, **other), "story")
    assert scenario is not None, problems
    result = run(scenario, measured=False)
    reasons = {one.reference: one.reason for _, one in result.trace.only(EntryExecuted) if one.reason}
    reasons |= {one.step: one.reason for _, one in result.trace.only(StepDecided) if one.reason}
    assert [reasons.get(step.id, "") for step in scenario.steps] == [step.partition(" => ")[2] for step in steps]
    assert [(one.id, str(one.observed)) for one in result.verdicts if one.finding is Finding.DOES_NOT_HOLD] == []
    asked = {one.id for one in scenario.expect}
    assert [one.finding for one in result.verdicts if one.id in asked] == [Finding.HOLDS] * len(asked)
    return result


def law_without(office, *paths):
    return f"2027-02 {json.dumps({office: {path: [] for path in paths}})}"


def claiming(first, office="EM", right="n", **other):
    return filed(office, right, **other).removesuffix("}") + f", priority_of: {first}}}"


def at_end(details, right="m"):
    return f"at_end: {{right: {right}, {details}}}"


PATENT = filed("GB", kind="patent").removesuffix("}") + ", fees: played}"
