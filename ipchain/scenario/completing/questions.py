"""The questions of a scenario: those under `ask`, else that of the check under `answers`, else of its last step."""

from typing import Final

from msgspec.structs import replace

from ipchain.scenario.model import Scenario
from ipchain.scenario.sections.expectations import Always, AtEnd, Decision, Expectation, Limit, Outcome
from ipchain.scenario.sections.law_expectations import DealEnds, LegalEffect, Owed, RanksFrom, ReadBy, Settles
from ipchain.scenario.sections.questions import Question
from ipchain.scenario.sections.steps import Challenge, Recognise, Register, Step, Vote

_ON_TITLE: Final = frozenset({"assign", "record", "seize", "insolvency", "discharge"})
_ON_STATUS: Final = frozenset(
    {"register", "extend", "renew", "restore", "pay", "surrender", "oppose", "challenge", "decide", "advertise"}
    | {"grant", "refuse", "use", "death"}
)


def questions_of(scenario: Scenario) -> tuple[Question, ...]:
    """At least one. One of several ledgers is asked whether it stayed one."""
    if scenario.part_of is not None:
        return (Question("always", guarantee="same-ledger"),)
    if scenario.ask:
        return scenario.ask
    named = next((one for one in scenario.expect if one.answers), None)
    question = (named and question_of_check(named, scenario)) or _of_story(scenario)
    return (replace(question, but_for=(f"central={named.central}",)) if named and named.central else question,)


def question_of_check(expectation: Expectation, scenario: Scenario) -> Question | None:
    """Derive the question that an expectation answers; None for a kind of check that has none."""
    question = None
    match check := expectation.check:
        case Always():
            question = Question("always", guarantee=check.guarantee)
        case Outcome():
            question = Question("outcome", step=check.step)
        case AtEnd(right=str()):
            question = _of_record(check, scenario)
        case Limit():
            office = check.at_office or ""
            question = Question("metric", name=check.metric, stat=check.stat, at_office=office, like=expectation)
        case Decision():
            question = Question("decision", proposal=check.proposal)
        case LegalEffect():
            question = Question("legal_effect", of=check.step)
        case DealEnds():
            question = Question("outcome", deal=check.deal)
        case Settles():
            question = Question("settles", right=check.right)
        case RanksFrom():
            question = Question("ranks_from", right=check.right, at_office=check.at_office or "")
        case ReadBy():
            question = Question("confidential", of=check.step)
        case Owed():
            question = Question("owed", by=check.by, right=check.right or "")
        case _ if expectation.kind == "power" and (motions := [s.id for s in scenario.steps if s.verb == "propose"]):
            question = Question("power", proposal=motions[-1])
        case _:
            pass
    return question


def _of_record(check: AtEnd, scenario: Scenario) -> Question:
    right = check.right or ""
    if (check.owner, check.owner_in_law, check.pledgees) != (None, None, None):
        return Question("owner", right=right)
    licences = [step.id for step in scenario.steps if (step.verb, step.right) == ("license", right)]
    if licences and check.licensees is not None and check.status is None:
        return Question("legal_effect", of=licences[-1])
    return Question("status", right=right)


def _of_story(scenario: Scenario) -> Question:
    steps = [step for step in scenario.steps if step.verb != "jump"]
    if steps:
        return _of_step(steps[-1], scenario)
    if scenario.voting:
        return Question("metric", name="deadlock_rate")
    if scenario.holdings and not scenario.load:
        return Question("metric", name="catch_up_time")
    return Question("always", guarantee="nothing-lost" if scenario.faults else "same-ledger")


def _of_step(step: Step, scenario: Scenario) -> Question:
    """A sale asks for the owner, a licence for its effect, a renewal for the status; most others, how they ended."""
    act, right = step.act, step.right
    if isinstance(act, Vote) or step.verb == "propose":
        return Question("decision", proposal=act.proposal if isinstance(act, Vote) else step.id)
    if step.verb in {"license", "pledge"} or (isinstance(act, Recognise) and act.entry_of):
        return Question("legal_effect", of=act.entry_of if isinstance(act, Recognise) else step.id)
    if isinstance(act, Register) and (act.priority_of or act.transforms):
        return Question("ranks_from", right=right)
    claims = (one.act for one in scenario.steps if one.right == right and step.verb in {"challenge", "decide"})
    if step.verb in _ON_TITLE or any(isinstance(one, Challenge) and one.ground == "title" for one in claims):
        return Question("owner", right=right)
    return Question("status", right=right) if step.verb in _ON_STATUS else Question("outcome", step=step.id)
