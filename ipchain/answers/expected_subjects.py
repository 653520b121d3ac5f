"""States what a run shows about the subjects of its expectations. Reports lead with that if the file has no `ask`.

Such a file's question is only guessed, and a reader would take its Yes or No for the answer to the title.
"""

from typing import Final

from msgspec.structs import replace

from ipchain.answers.model import Asked, QuestionReply
from ipchain.answers.replies import localize_reply, reply_to
from ipchain.answers.statements import split_by_place, state_without_question
from ipchain.experiment.facts.run_facts import RunFacts
from ipchain.scenario.completing.questions import derive_question, has_written_question, list_questions
from ipchain.scenario.sections.expectations import AtEnd, Expectation, Outcome
from ipchain.scenario.sections.questions import LEGAL_QUESTION_KINDS, Question
from ipchain.sentences.clauses import answer_clause, as_sentence, format_date
from ipchain.sentences.localized import with_translations

_MAX_SUBJECTS: Final = 4
_DATED_KINDS: Final = LEGAL_QUESTION_KINDS - {"outcome"}
"""Answers that hold as of a day. The first statement among them names it."""


def state_expected_subjects(run: RunFacts, guess: Asked, failure_text: str) -> tuple[Asked, ...]:
    """Make a statement on each subject, without repeating a ground. Empty if the scenario asks its own questions.

    `guess` answers the guessed question. It is stated too if it has causes, or if no expectation has a subject.
    """
    if has_written_question(run.scenario):
        return ()
    guessed_question = list_questions(run.scenario)[0]
    questions = _choose_questions(run, has_failed=bool(failure_text))
    if guessed_question not in questions and (guess.but_for or not questions):
        questions.append(guessed_question)

    statements: list[Asked] = []
    earlier_text = failure_text
    is_date_stated = False
    for question in questions:
        reply = reply_to(run, question)
        reply = replace(reply, grounds=tuple(ground for ground in reply.grounds if ground not in earlier_text))
        answered = localize_reply(question, reply, guess.but_for if question == guessed_question else ())
        needs_date = question.kind in _DATED_KINDS and not is_date_stated
        statement = _drop_question(run, answered, reply, needs_date=needs_date)
        if any(statement.answer == earlier.answer for earlier in statements):
            continue

        statements.append(statement)
        is_date_stated |= needs_date
        earlier_text = " ".join((earlier_text, *(reply.grounds[index] for index in answered.main_grounds)))
    return tuple(statements)


def _choose_questions(run: RunFacts, *, has_failed: bool) -> list[Question]:
    """Derive a question from each expectation. Of too many, drop first those that only expect a step to succeed."""
    if run.scenario.part_of is not None or any(expectation.answers for expectation in run.scenario.expect):
        return []

    is_routine_by_question: dict[Question, bool] = {}
    for expectation in run.scenario.expect:
        question = _derive_question(run, expectation)
        if question is None or (has_failed and question.kind == "always"):  # the failure has been stated
            continue
        check = expectation.check
        is_routine_by_question.setdefault(question, isinstance(check, Outcome) and check.outcome == "final")

    chosen = sorted(is_routine_by_question, key=is_routine_by_question.__getitem__)[:_MAX_SUBJECTS]
    return [question for question in is_routine_by_question if question in chosen]


def _derive_question(run: RunFacts, expectation: Expectation) -> Question | None:
    question = derive_question(expectation, run.scenario)
    if question is None or (question.step and run.steps[question.step].verb == "jump"):
        return None
    check = expectation.check
    if not isinstance(check, AtEnd) or not check.asks_for_own_register:
        return question
    names_one_of_several = len(check.at_offices) == 1 and len(run.scenario.offices) > 1
    return replace(question, at_office=check.at_offices[0]) if names_one_of_several else question


def _drop_question(run: RunFacts, answered: Asked, reply: QuestionReply, *, needs_date: bool) -> Asked:
    """Reword an answer so that it stands alone. One that cannot be understood without its question keeps it."""
    statement = state_without_question(reply)
    if statement is None:
        return answered

    clauses = [statement, *split_by_place(statement)]
    if needs_date:
        day = {"day": format_date(run.end_date), "iso": run.end_date.isoformat()}
        clauses[:2] = (answer_clause("as-of", clause=clause, **day) for clause in clauses[:2])
    answer, *parts = map(as_sentence, clauses)
    return replace(answered, question=with_translations(""), answer=answer, parts=tuple(parts))
