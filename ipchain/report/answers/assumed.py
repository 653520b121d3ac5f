"""Marks the answers of a run whose scenario overrides an office's law with the key `assume`.

Each answer gets the words "under assumed law", and one ground for each assumed fact that can bear on it. A fact is
identified by its dotted path in the office's file, such as `transfer.effect`.
"""

import re
from collections.abc import Iterator, Mapping, Sequence
from typing import Final

from msgspec.structs import replace

from ipchain.report.answers.model import QuestionReply
from ipchain.report.answers.register_modes import is_without_effect
from ipchain.rights.records.right import Right
from ipchain.scenario.completing.assumption_names import assumed_clause, describe_assumed_facts, find_kind_in_path
from ipchain.scenario.data.assumed_law import AssumedFact
from ipchain.scenario.sections.questions import Question
from ipchain.scenario.sections.steps import Step
from ipchain.sentences.sentence import Sentence
from ipchain.simulator.facts.run_facts import RunFacts

_MAX_GROUNDS: Final = 5
_MAX_REMARKS: Final = 3

# Regular expressions that are searched for in the dotted path of a fact.
_LIFE_CYCLE: Final = r"opposition|protection|examination|refusal_months|member|calendar"
_RANK: Final = r"\.knowledge_counts|\.recordal_from"
_TITLE: Final = rf"^ledger|^transfer|{_RANK}|succession|consent\.assign|until\.assign|challenges\.title"
_LICENCE: Final = rf"^ledger|licen[cs]e\b|licence_|licensee_|{_RANK}|unrecordable"
_PATHS_BY_SUBJECT: Final[Mapping[str, str]] = {
    "owner": _TITLE,
    "assign": _TITLE,
    "license": _LICENCE,
    "licensees": _LICENCE,
    "pledge": rf"pledge\b|pledge_effect|{_RANK}",
    "extend": _LIFE_CYCLE,
    "settles": _LIFE_CYCLE,
    "status": rf"{_LIFE_CYCLE}|duties|challenges|restoration|surrender",
    "priority_date": r"priority|member|^pct|calendar",
    "owed": r"duties|^fees|royalties|sublicence_survives|calendar",
    # Any fact can bear on an outcome, except the ledger's settings and the rules on an act's effect and its date.
    "outcome": r"^(?!ledger)(?!.*(effect|recordal_from))",
}
"""The paths of the facts that can bear on a kind of question, or on the legal effect of a step with this verb."""


def mark_as_assumed(clause: Sentence) -> Sentence:
    """Add "under assumed law" to an answer or a step line."""
    return assumed_clause("marked", what=clause)


def find_unmarked_clause(clause: Sentence) -> Sentence | None:
    """Return the clause that `mark_as_assumed` has marked. None if this one has no mark."""
    inner_clause = clause.arguments.get("what")
    is_marked = (clause.section, clause.key) == (assumed_clause.name, "marked")
    return inner_clause if is_marked and isinstance(inner_clause, Sentence) else None


def add_assumptions(run: RunFacts, question: Question, reply: QuestionReply) -> QuestionReply:
    """Mark the answer, and add a ground for each assumed fact that bears on it."""
    grounds = describe_assumed_facts(select_relevant_facts(run, question), run.names, _MAX_GROUNDS)
    return replace(reply, answer=mark_as_assumed(reply.answer), grounds=(*reply.grounds, *grounds))


def summarise_assumptions(run: RunFacts, questions: Sequence[Question]) -> Iterator[Sentence]:
    """Describe the run's assumptions as remarks, first those that bear on its questions.

    They are also grounds of the answers, but come too late among them to be shown without `-v`.
    """
    facts = run.scenario.assumed_facts
    relevant_facts = (fact for question in questions if facts for fact in select_relevant_facts(run, question))
    return describe_assumed_facts(dict.fromkeys((*relevant_facts, *facts)), run.names, _MAX_REMARKS)


def select_relevant_facts(run: RunFacts, question: Question) -> list[AssumedFact]:
    """Select the facts on the question's subject, offices and kind of right. Those that an effect cites come first."""
    step = run.steps.get(question.of or question.step)
    right_id = step.right if step else question.right
    pattern = _PATHS_BY_SUBJECT.get(step.verb if step and question.kind == "legal_effect" else question.kind)
    if pattern is None or not right_id:
        return []

    right = run.law.state.rights.get(right_id)
    offices = _find_offices_concerned(run, question, step, right)

    cited_paths = set()
    if question.kind in {"legal_effect", "owner"}:
        dealings = [step] if step else [sale for sale in run.requests.list_steps_on(right_id) if sale.verb == "assign"]
        effects = (effect for dealing in dealings for effect in run.law.effects.get(dealing.id, ()))
        cited_paths = {(effect.office, path) for effect in effects for path, *_ in effect.grounds}

    facts = []
    for fact in run.scenario.assumed_facts:
        is_for_kind = right is None or find_kind_in_path(fact.path) in {"", right.kind.value}
        is_on_subject = (fact.office, fact.path) in cited_paths or re.search(pattern, fact.path)
        if fact.office in offices and is_for_kind and is_on_subject and not is_without_effect(fact, run.scenario):
            facts.append(fact)
    return sorted(facts, key=lambda fact: (fact.office, fact.path) not in cited_paths)


def _find_offices_concerned(run: RunFacts, question: Question, step: Step | None, right: Right | None) -> set[str]:
    """Find the offices whose law can bear on a question about this step or right."""
    if question.at_office:
        return {question.at_office}
    if step and question.kind == "legal_effect":
        return {effect.office for effect in run.law.effects.get(step.id, ())}

    offices: set[str] = set()
    if right:
        offices.update(part.office for part in right.parts)
    if step:
        offices.add(step.office)
    return offices
