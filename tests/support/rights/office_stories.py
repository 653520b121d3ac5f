"""Legal stories under the law of real offices."""

import json

import ipchain
from ipchain.analysis.checkers.verdict import Finding
from ipchain.foundation.trace import EntryExecuted, StepDecided
from ipchain.rights.office_law.clauses import NEWEST_EDITION
from ipchain.scenario.loader import parse
from ipchain.simulator.runner import run
from tests.support.rights.rights_stories import act, filed

HOMES = {"a": "DE", "b": "DE", "v": "VE", "k": "AU"}


def text_of(offices, steps, expect=(), law=NEWEST_EDITION, more=""):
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
    return f"{NEWEST_EDITION} {json.dumps({office: {path: [] for path in paths}})}"


def claiming(first, office="EM", right="n", **other):
    return filed(office, right, **other).removesuffix("}") + f", priority_of: {first}}}"


def at_end(details, right="m"):
    return f"at_end: {{right: {right}, {details}}}"


PATENT = filed("GB", kind="patent").removesuffix("}") + ", fees: played}"


def answer_of(offices, steps, *questions, law=NEWEST_EDITION):
    more = f"\nask: [{', '.join(f'{{{question}}}' for question in questions)}]" if questions else ""
    return ipchain.run(ipchain.load_text(text_of(offices, steps, law=law, more=more)), keep_messages=False).answer


def grounds_of(question):
    return " ".join(ground.en for ground in question.because)


def law_with(office, path, value=None):
    fact = [] if value is None else [value, "Invented", "2026-01-01", "unverified", ""]
    return f"{NEWEST_EDITION} {json.dumps({office: {path: fact}})}"


def sale(office, more="", parties="from: a, to: b"):
    return act("assign", f"{parties}, {more}" if more else parties, office)


def licence(territory, more="", parties="from: a, to: b", office="EM"):
    return act("license", f"{parties}, territory: [{territory}]{more and ', '}{more}", office)


def international(to="IB, US", kind="trade-mark", origin="DE"):
    return [filed(origin, kind=kind), act("extend", f"to: [{to}]", origin), "jump: 2028-01-11"]


def list_alarms(offices, steps):
    """Return what the failed invariants observed, as one text."""
    scenario, problems = parse(text_of(offices, steps, ["id: due-dates, always: due-dates"]), "story")
    assert scenario is not None, problems
    verdicts = run(scenario, measured=False).verdicts
    return " ".join(verdict.observed for verdict in verdicts if verdict.finding is Finding.DOES_NOT_HOLD)
