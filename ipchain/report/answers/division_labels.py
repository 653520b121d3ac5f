"""Labels the answers on a right and its divisions (its family) with the classes and offices for which each is true."""

from collections.abc import Iterable, Mapping, Sequence
from typing import NamedTuple

from ipchain.foundation.names import OfficeId
from ipchain.report.answers.register_parts import list_territorial_parts, list_unsold_classes
from ipchain.report.answers.tags import Tag, collect_tags
from ipchain.rights.records.right import Right
from ipchain.sentences.clauses import (
    question_clause,
)
from ipchain.sentences.sentence import Sentence
from ipchain.simulator.facts.run_facts import RunFacts


class DivisionAnswer(NamedTuple):
    """A clause on one right or division. It is true at `offices`, or at all its offices if `offices` is empty."""

    right: Right
    clause: Sentence
    offices: Sequence[OfficeId] = ()


def label_answers(
    run: RunFacts, answers: Sequence[DivisionAnswer], family: Sequence[Right], at_office: str
) -> list[Sentence]:
    """Prefix each answer with the classes and offices for which it is true. Equal answers are given once."""
    answers_by_clause: dict[Sentence, list[DivisionAnswer]] = {}
    for answer in answers:
        answers_by_clause.setdefault(answer.clause, []).append(answer)
    whole_scope = _collect_scope(run, [(member, ()) for member in family], at_office)

    clauses = []
    for clause, equal_answers in answers_by_clause.items():
        scope = _collect_scope(run, [(answer.right, answer.offices) for answer in equal_answers], at_office)
        if len(equal_answers) > 1 and scope:
            clauses.append(_label_scope(run, clause, scope, whole_scope))
        else:
            clauses += (_label_division(run, right, family, clause, offices) for right, _, offices in equal_answers)
    return clauses


def _collect_scope(
    run: RunFacts, divisions: Iterable[tuple[Right, Sequence[OfficeId]]], at_office: str
) -> dict[OfficeId, set[int]]:
    """Map each office to the classes that these divisions have there.

    Each division comes with the offices to include. If that list is empty, all the division's offices are included.
    Where a division protects no class any more, its unsold classes are used.
    """
    scope: dict[OfficeId, set[int]] = {}
    for right, offices in divisions:
        for part in list_territorial_parts(run, right, at_office):
            classes = right.list_remaining_classes(part) or list_unsold_classes(right, part, run.end_date)
            if (classes or not right.nice_classes) and (not offices or part.office in offices):
                scope.setdefault(part.office, set()).update(classes)
    return scope


def _label_scope(
    run: RunFacts, clause: Sentence, scope: Mapping[OfficeId, set[int]], whole_scope: Mapping[OfficeId, set[int]]
) -> Sentence:
    """Prefix the clause with the classes and offices that distinguish this scope from the whole."""
    offices_by_classes: dict[tuple[int, ...], list[OfficeId]] = {}
    for office, classes in scope.items():
        offices_by_classes.setdefault(tuple(sorted(classes)), []).append(office)

    if any(classes != whole_scope[office] for office, classes in scope.items()):
        if len(offices_by_classes) > 1:
            return _label_classes_by_office(run, clause, offices_by_classes)
        (numbers,) = offices_by_classes
        clause = question_clause("for-classes", classes=numbers, count=len(numbers), what=clause)
    names_offices = Tag.AT_SOME_OFFICES in collect_tags(clause)
    if scope.keys() != whole_scope.keys() and not names_offices:
        clause = question_clause("at-offices", offices=run.names.offices(scope), what=clause)
    return clause


def _label_classes_by_office(
    run: RunFacts, clause: Sentence, offices_by_classes: Mapping[tuple[int, ...], Sequence[OfficeId]]
) -> Sentence:
    scopes = tuple(
        question_clause("classes-at", classes=classes, count=len(classes), offices=run.names.offices(offices))
        for classes, offices in offices_by_classes.items()
        if classes
    )
    return question_clause("for-scopes", scopes=scopes, what=clause)


def _label_division(
    run: RunFacts, right: Right, family: Sequence[Right], clause: Sentence, only_offices: Sequence[OfficeId] = ()
) -> Sentence:
    """Prefix the clause with the classes and offices that distinguish this right from the others of its family.

    With `only_offices`, the clause is true only at these of the right's offices.
    """
    parts = list_territorial_parts(run, right)
    parts = [part for part in parts if not only_offices or part.office in only_offices]
    offices_by_classes: dict[tuple[int, ...], list[OfficeId]] = {}
    for part in parts:
        offices_by_classes.setdefault(right.list_remaining_classes(part), []).append(part.office)
    lacks_some_classes = any(classes != right.nice_classes for classes in offices_by_classes)
    if len(family) > 1 and lacks_some_classes and any(offices_by_classes):
        return _label_classes_by_office(run, clause, offices_by_classes)

    if any(member.nice_classes != right.nice_classes for member in family):
        clause = question_clause("for-classes", classes=right.nice_classes, count=len(right.nice_classes), what=clause)

    offices_by_right = {member.id: [part.office for part in list_territorial_parts(run, member)] for member in family}
    own_offices = [part.office for part in parts]
    names_offices = Tag.AT_SOME_OFFICES in collect_tags(clause)
    if own_offices and not names_offices and any(offices != own_offices for offices in offices_by_right.values()):
        clause = question_clause("at-offices", offices=run.names.offices(own_offices), what=clause)
    return clause
