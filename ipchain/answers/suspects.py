"""The changes that may decide the answer to a question, as `but_for` writes them.

Only what the story has is taken away or altered. So no search finds an omission, such as a renewal that nobody filed.
"""

from collections.abc import Iterator
from typing import Final

from ipchain.experiment.facts.run_facts import RunFacts
from ipchain.names import Micros
from ipchain.rights.earlier_marks import normalise_mark
from ipchain.scenario.changes import steps_named_by
from ipchain.scenario.completing.guarantees import byzantine_offices
from ipchain.scenario.model import Scenario
from ipchain.scenario.parts import ledgers_of
from ipchain.scenario.sections.questions import Question
from ipchain.scenario.sections.steps import ENTERS_NOTHING, Query, Step, Vote

_ON_THE_LEDGER: Final = frozenset({"vote", "refound", "upgrade"})
"""These steps can decide the answer on any right."""
_EQUAL_VOTES: Final = "one-office-one-vote"


def suspects(facts: RunFacts, question: Question, story: Scenario) -> Iterator[str]:
    """Some cannot be played; `changes` tells. `story` is the run's scenario with its random faults drawn."""
    yield from (fault.id for fault in story.faults)
    near, until_us = {step.id for step in steps_on_subject(facts, question)}, _settled_us(facts, question)
    for step in story.steps:
        due_us = facts.results[step.id].due_us
        if due_us is None or due_us > until_us or not (step.id in near or step.verb in _ON_THE_LEDGER):
            continue
        is_its_vote = isinstance(step.act, Vote) and step.act.proposal == question.proposal
        if step.verb not in ENTERS_NOTHING | {"extend"} and not is_its_vote:
            yield step.id
        if step.received_on is not None:
            yield f"{step.id}.received_on"
    if asked := facts.steps.get(question.step or question.of):
        if isinstance(asked.act, Query) and not asked.act.latest:
            yield f"{asked.id}.latest=yes"
        if question.at_office not in {"", asked.office} and not story.ledgers:
            yield f"{asked.id}.at_office={question.at_office}"
    yield from _settings(question, story)


def steps_on_subject(facts: RunFacts, question: Question) -> list[Step]:
    """The steps on the right in question, on those it comes from and on a rival's identical mark; or on its text."""
    named = {question.step, question.of, question.proposal}
    named |= {step.id for step in facts.steps.values() if step.deal and step.deal == question.deal}
    named |= {name for one in named if one in facts.steps for name in steps_named_by(facts.steps[one])}
    rights = {question.right, *(facts.steps[name].right for name in named if name in facts.steps)}
    rights = {right.partition("/")[0] for right in rights} - {""}
    if question.kind == "owed" and not rights:
        rights = set(facts.names.filings)
    filings = [filing for name, filing in facts.names.filings.items() if name in rights]
    words = {(normalise_mark(one.words), one.kind) for one in filings if one.words}
    rights |= {name for name, one in facts.names.filings.items() if (normalise_mark(one.words), one.kind) in words}
    rights |= {basis for one in filings for basis in (one.priority_of, one.transforms) if basis}
    named |= {step.id for step in facts.steps.values() if step.right.partition("/")[0] in rights}
    return [step for step in facts.steps.values() if not named.isdisjoint((step.id, *steps_named_by(step)))]


def _settled_us(facts: RunFacts, question: Question) -> Micros:
    """What comes after this moment cannot change the answer."""
    moment = None
    if question.step:
        moment = facts.results[question.step].decided_us
    elif question.proposal and question.kind == "power":
        moment = facts.results[question.proposal].due_us
    elif question.proposal and (
        motion := facts.ledger_of(facts.steps[question.proposal]).motions.get(question.proposal)
    ):
        moment = motion.decided_us
    return facts.end_us if moment is None else moment


def _settings(question: Question, story: Scenario) -> Iterator[str]:
    has_days = any(step.verb == "jump" for step in story.steps) or any(load.renewals for load in story.load)
    if has_days and (story.faults or any(step.received_on for step in story.steps)):
        yield f"dated_by={'order' if story.offices[0].legal.dated_by.model == 'receipt' else 'receipt'}"
    if any(map(byzantine_offices, ledgers_of(story))):
        yield "consensus.model=pbft"
    if question.proposal and story.governance.constitution.default.present:
        yield "governance.present=0"
    if question.proposal and story.governance.model != _EQUAL_VOTES:
        yield f"governance.model={_EQUAL_VOTES}"
    elif question.proposal:
        yield from ("governance.quota=2/3", "governance.quota_of=all", "governance.quota_of=cast")
