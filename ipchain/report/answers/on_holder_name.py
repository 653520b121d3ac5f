"""Answers under which name the owner of a right stands in each register."""

from datetime import date

from ipchain.report.answers import (
    holder_names,
)
from ipchain.report.answers.division_labels import DivisionAnswer, label_answers
from ipchain.report.answers.forked_owners import describe_differing_copies, is_read_from_one_copy
from ipchain.report.answers.model import QuestionReply
from ipchain.report.answers.reply_parts import (
    explain_refusal,
    find_steps_that_changed,
    format_question,
    get_owners,
    reply_without_right,
)
from ipchain.report.answers.short_grounds import case_clause
from ipchain.rights.records.right import Right
from ipchain.scenario.sections.questions import Question
from ipchain.scenario.sections.steps import Simple
from ipchain.sentences.clauses import (
    join_clauses,
    question_clause,
)
from ipchain.sentences.sentence import Sentence
from ipchain.simulator.facts.run_facts import RunFacts


def answer_holder_name(run: RunFacts, question: Question) -> QuestionReply:
    """Answer under which name each owner stands at each office.

    The value maps the right and each of its divisions to its offices, and each office to the names by party.
    """
    question_text = format_question(run, question)
    if question.right not in run.law.state.rights:
        return reply_without_right(run, question, question_text)
    if copies := describe_differing_copies(run, question.right):
        return QuestionReply(question_text, "unknown", case_clause("copies-differ", copies=copies))

    family = run.law.list_with_divisions(question.right)
    value = {}
    answers: list[DivisionAnswer] = []
    grounds: list[Sentence] = []
    step_ids: list[str] = []
    for right in family:
        all_registers = holder_names.find_registers(right, run.end_date, question.at_office)
        registers = {
            office: part for office, part in all_registers.items() if not run.law.find_scope_limit(right.id, office)
        }
        if not registers:
            continue
        value[right.id] = {office: holder_names.list_names(run, right, part) for office, part in registers.items()}
        answers.append(DivisionAnswer(right, holder_names.describe_names(run, right, registers)))
        grounds += holder_names.explain_names(run, right, registers)
        step_ids += find_steps_that_changed(run, right.id, _get_owners_and_names)
    for step in run.requests.list_steps_on(question.right):
        if isinstance(step.act, Simple) and step.act.new_name:
            grounds += explain_refusal(run, step)

    clauses = label_answers(run, answers, family, question.at_office)
    if clauses and is_read_from_one_copy(run, question.right):
        clauses.append(question_clause("from-one-copy"))
    answer = join_clauses(clauses) if clauses else question_clause("name-nowhere")
    return QuestionReply(question_text, value, answer, tuple(grounds), tuple(dict.fromkeys(step_ids)))


def _get_owners_and_names(right: Right, day: date) -> object:
    return get_owners(right, day), right.name_changes
