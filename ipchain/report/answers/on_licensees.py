"""Answers who holds a licence of a right."""

from collections.abc import Iterator, Sequence
from datetime import date
from itertools import chain

from ipchain.foundation.names import OfficeId
from ipchain.report.answers import (
    effects,
    licensees,
    states,
)
from ipchain.report.answers.division_labels import DivisionAnswer, label_answers
from ipchain.report.answers.forked_owners import is_read_from_one_copy
from ipchain.report.answers.legal_names import (
    add_licence_date,
)
from ipchain.report.answers.model import QuestionReply
from ipchain.report.answers.owned_parts import select_rights_at
from ipchain.report.answers.register_parts import list_territorial_parts
from ipchain.report.answers.reply_parts import (
    explain_refusal,
    filter_effects,
    find_steps_that_changed,
    format_question,
    reply_without_right,
)
from ipchain.rights.records.right import Right
from ipchain.scenario.sections.questions import Question
from ipchain.scenario.sections.steps import Step
from ipchain.sentences.clauses import (
    join_clauses,
    question_clause,
)
from ipchain.sentences.sentence import Sentence
from ipchain.simulator.facts.run_facts import RunFacts


def answer_licensees(run: RunFacts, question: Question) -> QuestionReply:
    """Answer who holds a recorded licence that is in force.

    The value maps the right and each of its divisions to its licensees.
    """
    question_text = format_question(run, question)
    if question.right not in run.law.state.rights:
        return reply_without_right(run, question, question_text)

    family = run.law.list_with_divisions(question.right)
    rights_at_office = select_rights_at(family, question.at_office, run.end_date)
    value = {}
    answers: list[DivisionAnswer] = []
    grounds: list[Sentence] = []
    step_ids: list[str] = []
    for right in family:
        licences = licensees.list_current_licences(run, right.id, question.at_office)
        value[right.id] = list(dict.fromkeys(licence.licensee for licence in licences))
        if len(family) > 1 and licences and not question.at_office:
            answers += _name_licensees_by_office(run, right)
        elif right in rights_at_office:
            clause = licensees.name_licensees(run, right, licences, question.at_office)
            answers.append(DivisionAnswer(right, clause))
        grounds += licensees.describe_terms(run, right, licences)
        step_ids += find_steps_that_changed(run, right.id, _get_licences)

    clauses = label_answers(run, answers, rights_at_office, question.at_office)
    clauses += states.list_licence_caveats(run, question.right, set(chain(*value.values())))
    if is_read_from_one_copy(run, question.right):
        clauses.append(question_clause("from-one-copy"))
    steps = [step for step in run.requests.list_steps_on_any(right.id for right in family) if not step.repeats]
    grounds += _explain_licence_steps(run, steps, question.at_office)
    if not grounds:
        grounds.append(question_clause("no-licence-recorded"))
    return QuestionReply(question_text, value, join_clauses(clauses), tuple(grounds), tuple(dict.fromkeys(step_ids)))


def _name_licensees_by_office(run: RunFacts, right: Right) -> Iterator[DivisionAnswer]:
    """Name the licensees of one division for each group of its offices, since a licence need not cover them all."""
    all_licences = licensees.list_current_licences(run, right.id, "")
    unnamed_parties = {licence.licensee for licence in all_licences}
    offices_by_clause: dict[Sentence, list[OfficeId]] = {}
    for part in list_territorial_parts(run, right):
        licences = licensees.list_current_licences(run, right.id, part.office)
        unnamed_parties -= {licence.licensee for licence in licences}
        offices_by_clause.setdefault(licensees.name_licensees(run, right, licences, ""), []).append(part.office)
    if unnamed_parties:
        # These parties are licensed only at offices that have yet to answer a designation, so do not group by office.
        offices_by_clause = {licensees.name_licensees(run, right, all_licences, ""): []}
    for clause, offices in offices_by_clause.items():
        yield DivisionAnswer(right, clause, offices)


def _explain_licence_steps(run: RunFacts, steps: Sequence[Step], at_office: str) -> Iterator[Sentence]:
    """Say which licences or terminations were refused or still wait, and which licences have ended, and why."""
    for step in steps:
        if step.verb not in {"license", "end-licence"} or run.requests.step_results[step.id].due_us is None:
            continue
        if not run.requests.get_step_or_entry_outcome(step.id):
            yield question_clause("subject-pending", act=run.names.act(step))
        yield from explain_refusal(run, step)
        if run.law.is_further_request(step.id):
            continue
        office_effects = filter_effects(run.law.effects.get(step.id, ()), at_office)
        ended_effects = [effect for effect in office_effects if effects.classify_effect(effect) == "ended"]
        for clause in effects.explain_effect(run, ended_effects, step):
            yield add_licence_date(run, clause, step.id)


def _get_licences(right: Right, _day: date) -> object:
    return right.licences
