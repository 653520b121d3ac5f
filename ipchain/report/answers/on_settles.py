"""Answers when a right became safe from opposition at each office."""

from datetime import date

from ipchain.foundation.names import OfficeId
from ipchain.foundation.trace import LifeShown
from ipchain.report.answers import (
    rights,
    scope,
)
from ipchain.report.answers.grounds import describe_grounds
from ipchain.report.answers.legal_names import (
    ground_clause,
    name_law,
)
from ipchain.report.answers.model import QuestionReply
from ipchain.report.answers.office_answers import OfficeAnswer, join_by_office
from ipchain.report.answers.register_parts import group_parts_by_office
from ipchain.report.answers.reply_parts import find_steps_that_changed, format_question, reply_without_right
from ipchain.report.answers.statements import state_unknown
from ipchain.rights.legal_effects.dealing_law import MissingFacts
from ipchain.rights.legal_effects.missing_law import find_missing_for_unknown_office
from ipchain.rights.office_law.law import build_office_law
from ipchain.rights.records import periods
from ipchain.rights.records.right import Right
from ipchain.scenario.sections.questions import Question
from ipchain.sentences.clauses import (
    question_clause,
)
from ipchain.sentences.sentence import Sentence
from ipchain.simulator.facts.run_facts import RunFacts

_AFTER_ANY_ISO_DAY = "9999"
"""A text that sorts after the ISO date of any day in a run."""


def answer_settles(run: RunFacts, question: Question) -> QuestionReply:
    """Answer when the right became safe from opposition.

    The value maps each office to the day since which nobody can oppose, or to open, ended or unknown.
    """
    question_text = format_question(run, question)
    right = run.law.state.rights.get(question.right)
    if right is None:
        return reply_without_right(run, question, question_text)

    parts_by_office = group_parts_by_office(run, right.id)
    life_cycles: list[LifeShown] = []
    offices_of_unknown_law = []
    offices_outside_scope = scope.find_limits(run, question)
    undated_offices = [office for office, parts in parts_by_office.items() if parts[0][1].is_undated]
    for office, parts in parts_by_office.items():
        if office in offices_outside_scope or office in undated_offices:
            continue
        if run.all_profiles[office].legal.knows(right.kind):
            all_cycles = (life_cycle for member, _ in parts for life_cycle in run.law.state.list_life_cycles(member.id))
            own_cycles = [life_cycle for life_cycle in all_cycles if life_cycle.office == office]
            # A divided right is safe only when all its divisions are.
            life_cycles += sorted(own_cycles, key=_get_settling_day, reverse=True)[:1]
        else:
            offices_of_unknown_law.append(office)
    life_cycles.sort(key=lambda life_cycle: (_get_settling_day(life_cycle), life_cycle.office))

    value: dict[OfficeId, str] = {}
    answers: dict[OfficeId, OfficeAnswer] = {}
    grounds = [rights.describe_opposition_modes(run, right.id)] if life_cycles else []
    for life_cycle in life_cycles:
        value[life_cycle.office], clause = _describe_opposition_period(life_cycle)
        answers[life_cycle.office] = (clause, life_cycle.confidence == "unverified")
        law = build_office_law(run.all_profiles[life_cycle.office].legal)
        if right.kind in law.kinds and life_cycle.mode != "none":
            _, part = parts_by_office[life_cycle.office][0]
            grounds.append(describe_grounds(run, periods.find_opposition_period(right.kind, part, law)))

    missing_facts: MissingFacts = ()
    for office in sorted(offices_of_unknown_law):
        missing_facts += find_missing_for_unknown_office(right, run.all_profiles[office].legal)
        value[office] = "unknown"
        answers[office] = (state_unknown(), False)
        grounds.append(ground_clause("law-unknown", laws=name_law(run, office)))
    for office in (*offices_outside_scope, *undated_offices):
        value[office] = "unknown"
        answers[office] = (state_unknown(), False)

    answer = join_by_office(run, answers)
    step_ids = find_steps_that_changed(run, right.id, _list_states)
    distinct_grounds = tuple(dict.fromkeys(grounds))
    return QuestionReply(question_text, value, answer, distinct_grounds, step_ids, missing_facts=missing_facts)


def _get_settling_day(life_cycle: LifeShown) -> str:
    """Return the ISO day on which the right became safe from opposition. A right that is not yet safe sorts last."""
    return life_cycle.settled_on or _AFTER_ANY_ISO_DAY


def _describe_opposition_period(life_cycle: LifeShown) -> tuple[str, Sentence]:
    """Describe, as data and as text, when the right became safe from opposition in one register."""
    last_state, last_state_since = life_cycle.stays[-1]
    if not life_cycle.settled_on:
        return "open", question_clause("still-open", yes_or_no="not-yet")
    if rights.has_ended(last_state) and last_state_since <= life_cycle.settled_on:
        days = max(0, _count_days(life_cycle.filed_on, last_state_since))
        return "ended", question_clause("never-safe", state=last_state, days=days)

    days = _count_days(life_cycle.filed_on, life_cycle.settled_on)
    return life_cycle.settled_on, question_clause("safe-after" if days else "safe-at-once", days=days)


def _count_days(first_day: str, last_day: str) -> int:
    return (date.fromisoformat(last_day) - date.fromisoformat(first_day)).days


def _list_states(right: Right, day: date) -> object:
    return [(part.office, part.state) for part in right.list_parts_on(day)]
