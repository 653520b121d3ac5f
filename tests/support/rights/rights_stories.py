"""Short scenarios, with the facts that each needs stated by the test itself."""

import json

from ipchain.analysis.checkers.verdict import Finding
from ipchain.foundation.trace import ItemsShown, StepDecided
from ipchain.rights.office_law.clauses import NEWEST_EDITION
from ipchain.scenario.data.office_law import FACT_PATHS
from ipchain.scenario.loader import parse
from ipchain.simulator.runner import run

OFFICES = "{DE: {}, EM: {}, US: {}, QP: {name: Court, role: court, near: DE}}"
_OURS = [path for path in FACT_PATHS if path.split(".")[2:3] in (["challenges"], ["consent"], ["rank"])]


def text_of(steps, expect=(), facts=None, offices=OFFICES, law=None):
    """`facts` are by office and path below `registers.trade-mark`, or by whole path. All others of ours are unknown.

    With `law=NEWEST_EDITION`, the offices have their shipped facts instead.
    """
    corrections = {office: {path: [] for path in _OURS if "trade-mark" in path} for office in ("DE", "EM", "US")}
    for office, stated in (facts or {}).items():
        for path, value in stated.items():
            whole = path if path.startswith(("transfer", "licence")) else f"registers.trade-mark.{path}"
            corrections.setdefault(office, {})[whole] = [value, "made for a test", "2026-01-01", "unverified", ""]
    lines = [
        "ipchain: 1",
        "title: A story",
        f"law: '{law or NEWEST_EDITION + ' ' + json.dumps(corrections)}'",
        "calendar: 2026-01-13",
        "duration: 100 s",
        "consensus: hub",
        f"offices: {offices}",
        "parties:",
        *(f"  {party}: {{name: Firm {party.upper()}, home: DE}}" for party in "abcde"),
        "steps:",
        *(f"  - {{{step}}}" for step in steps),
        "expect:",
        *(f"  - {{{check}}}" for check in ("always: due-dates", *expect)),
    ]
    return "\n".join(lines) + "\n"


def played(steps, expect=(), facts=None, **other):
    """Run the story. A step may end in `=> outcome`, or `=> reason` for a refusal; otherwise it must not be refused."""
    asked = [step.partition(" => ") for step in steps]
    named = [step if step.startswith("id:") else f"id: s{number}, {step}" for number, (step, *_) in enumerate(asked)]
    scenario, problems = parse(text_of(named, expect, facts, **other), "story")
    assert scenario is not None, problems
    result = run(scenario, measured=False)
    decided = {event.step: event for _, event in result.trace.only(StepDecided)}
    for step, (_, _, wanted) in zip(scenario.steps, asked, strict=True):
        got = decided[step.id]
        assert wanted in {got.outcome, got.reason} if wanted else got.outcome != "refused", (step.label, got)
    return result


def holds(*story, **other):
    """Run the story; every expectation and every guarantee must hold. Returns what DPMA shows of the mark."""
    result = played(*story, **other)
    assert [(one.id, one.observed) for one in result.verdicts if one.finding is Finding.DOES_NOT_HOLD] == []
    expected = {one.id for one in result.scenario.expect}
    assert [one.finding for one in result.verdicts if one.id in expected] == [Finding.HOLDS] * len(expected)
    return next(event for _, event in result.trace.only(ItemsShown) if (event.office, event.right) == ("DE", "m"))


def filed(office="DE", right="m", owner="a", classes="[9, 25]", kind="trade-mark"):
    goods = f", nice_classes: {classes}" if kind == "trade-mark" else ""
    return f"register: {{right: {right}, kind: {kind}, at_office: {office}, owner: {owner}, words: ALPHA{goods}}}"


def act(verb, details="", office="DE", right="m"):
    return f"{verb}: {{right: {right}, at_office: {office}{', ' + details if details else ''}}}"


def named(name, step):
    return f"id: {name}, {step}"


def decided(challenge, upheld="yes", office="DE", more=""):
    return f"decide: {{challenge: {challenge}, at_office: {office}, upheld: {upheld}{more}}}"
