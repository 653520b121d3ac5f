"""Joins the answers of several offices into one, each with its caveat on unverified law."""

from collections.abc import Mapping

from ipchain.foundation.names import OfficeId
from ipchain.sentences.clauses import (
    answer_clause,
    join_with_and,
    question_clause,
)
from ipchain.sentences.sentence import Sentence
from ipchain.simulator.facts.run_facts import RunFacts

OfficeAnswer = tuple[Sentence, bool]
"""The answer for one office, and whether it rests on an unverified legal fact."""


def state_first_answer(answers: Mapping[OfficeId, OfficeAnswer]) -> Sentence:
    """Give the answer without its office, where there is only one office or all agree."""
    answer, is_unverified = next(iter(answers.values()))
    return answer_clause("unverified", what=answer) if is_unverified else answer


def join_by_office(run: RunFacts, answers: Mapping[OfficeId, OfficeAnswer]) -> Sentence:
    """Join the offices' answers, grouping those that are equal."""
    names_by_answer: dict[Sentence, list[Sentence]] = {}
    for office, (answer, is_unverified) in answers.items():
        is_unknown = bool(answer.arguments.get("is_unknown"))
        office_name = name_office(run, office, is_unknown=is_unknown, is_unverified=is_unverified)
        names_by_answer.setdefault(answer, []).append(office_name)
    clauses = tuple(
        question_clause("at-what", what=answer, offices=join_with_and(office_names))
        for answer, office_names in names_by_answer.items()
    )
    return question_clause("at-what-all", clauses=clauses)


def name_office(run: RunFacts, office: OfficeId, *, is_unknown: bool, is_unverified: bool) -> Sentence:
    """Name an office in an answer with its caveat. The answer "not known" needs no caveat that the law is unknown."""
    if is_unknown and not run.all_profiles[office].legal.is_known:
        return run.names.office(office)
    return run.names.office_with_caveat(office, unverified=is_unverified)
