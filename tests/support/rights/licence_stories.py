"""Steps of stories about licence contracts and their royalties."""

from ipchain.analysis.checkers.verdict import Finding
from ipchain.foundation.trace import StepDecided
from ipchain.scenario.loader import parse
from ipchain.simulator.runner import run
from tests.support.rights.rights_stories import act, filed

ROYALTY = "royalty: {amount: 1000 USD, every: 1 year}"
ONE_LEDGER = "consensus: hub"


def holds(steps, *expect, offices="EM, CH", ledgers=ONE_LEDGER):
    """Run a story in which only the steps that end in `=> reason` are refused, and every expectation holds."""
    invariant = "register-rules" if ledgers.startswith(ONE_LEDGER) else "one-title"
    lines = [
        f"ipchain: 1\ntitle: A story\ncalendar: 2026-01-13\noffices: [{offices}]\nparties: [a, b, c, d]",
        ledgers,
        "steps:",
        *(f"  - {{{step.partition(' => ')[0]}}}" for step in steps),
        "expect:",
        *(f"  - {{{check}}}" for check in (f"always: {invariant}", *expect)),
    ]
    scenario, problems = parse("\n".join(lines), "story")
    assert scenario is not None, [problem.message for problem in problems]
    result = run(scenario, measured=False)

    reasons = {event.step: event.reason for _, event in result.trace.only(StepDecided)}
    written_steps = [step for step in scenario.steps if not step.repeats]
    assert [reasons.get(step.id, "") for step in written_steps] == [step.partition(" => ")[2] for step in steps]
    assert [str(verdict.observed) for verdict in result.verdicts if verdict.finding is Finding.DOES_NOT_HOLD] == []
    expected_ids = {expectation.id for expectation in scenario.expect}
    assert {verdict.finding for verdict in result.verdicts if verdict.id in expected_ids} == {Finding.HOLDS}
    return result


def licence(parties, terms="", territory="CH", office="CH", right="m"):
    licensor, licensee = parties
    details = f"from: {licensor}, to: {licensee}, territory: [{territory}]{terms and ', '}{terms}"
    return act("license", details, office, right)


def sale(parties, terms=""):
    return act("assign", f"from: {parties[0]}, to: {parties[1]}{terms and ', '}{terms}", "CH")


def extension(route="direct", to="CH", right="m"):
    return act("extend", f"to: [{to}], route: {route}", "EM", right)


def owed(amount):
    return f"owed: {{by: b, to: a, exactly: {amount} USD}}"


MARK = [filed("EM"), extension(), "jump: 2028-06-01"]
SURRENDER = act("surrender", "consent: [b]", "CH")
