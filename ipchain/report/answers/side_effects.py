"""Clauses on the side effects of a step: a priority claim lost, Nice classes refused, designations ended.

`ipchain.report.answers.steps` appends them to the line that reports the step's outcome.

A designation is the protection that an international registration gives at one office; it can end with its basis,
the registration or mark on which it depends. A division is a right that was split off another.
"""

from collections.abc import Iterator
from datetime import timedelta
from itertools import takewhile
from typing import Final

from ipchain.foundation.names import OfficeId
from ipchain.report.answers.grounds import describe_rule, find_grounds_by_office
from ipchain.report.answers.legal_names import name_all, name_place
from ipchain.report.answers.states import describe_missing_consent, has_ended_with_basis
from ipchain.rights.legal_effects.legal_effect import INTERNATIONAL_BUREAU
from ipchain.rights.records.holdings import limit_holdings, list_holdings
from ipchain.scenario.sections.steps import Extend, Step
from ipchain.sentences.clauses import answer_clause, describe_reason_code, format_date, legal_clause
from ipchain.sentences.sentence import Sentence
from ipchain.simulator.facts.run_facts import RunFacts
from ipchain.simulator.facts.run_law import RightChange

_VERBS_ON_ONE_REGISTRATION: Final = frozenset({"renew", "oppose", "challenge", "use", "restore", "freeze", "seize"})
"""These acts apply to one registration. A division is a registration of its own, so they can leave it out."""
_SAME_OCCASION: Final = timedelta(days=366)
"""A division is not reported as left out if it has the same act, such as a renewal, at most this much earlier."""


def describe_side_effects(run: RunFacts, step: Step) -> Iterator[Sentence]:
    """Describe what a step's entry did besides what it asked for. For a refused step, say whose consent is missing."""
    if missing_consent := describe_missing_consent(run, step):
        yield missing_consent

    offices = list(run.all_profiles)
    for change in sorted(_find_changes(run, step), key=lambda change: offices.index(change.entry.register)):
        yield from _describe_lost_priority(run, step, change)
        yield from _describe_lost_classes(run, change)
        yield from _describe_ended_designations(run, change)


def _find_changes(run: RunFacts, step: Step) -> Iterator[RightChange]:
    """Find the change that the step's own entry made and, for an extension, those by the offices' answers."""
    if not run.law.state.is_known:
        return

    changes = run.law.get_step_changes(step.right, step.id)
    if changes and isinstance(step.act, Extend):
        changes = run.law.state.changes[step.right]

    awaited_offices: set[str] = set()
    for change in changes:
        entry = change.entry
        if entry.reference == step.id:
            awaited_offices = set(step.act.to) if isinstance(step.act, Extend) else set()
            yield change
        elif entry.verb in {"answer", "take"} and entry.changed and entry.register in awaited_offices:
            awaited_offices.remove(entry.register)
            yield change


def _describe_lost_priority(run: RunFacts, step: Step, change: RightChange) -> Iterator[Sentence]:
    """Say that a filing lost its priority claim, whether the claim was restored later, and under which rule."""
    right = change.after
    if change.entry.verb != "register" or right.basis is None or not right.basis.failure_reason:
        return
    reason = right.basis.failure_reason

    final_basis = run.law.state.rights.get(right.id, right).basis
    if final_basis is not None and not final_basis.failure_reason:
        yield answer_clause("line-priority-restored", code=reason)
    else:
        priority_date = right.find_rank_date(right.parts[0])
        yield legal_clause(
            "line-priority-lost", code=reason, reason=describe_reason_code(reason), day=format_date(priority_date)
        )

    for grounds in find_grounds_by_office(run, step).values():
        yield describe_rule(grounds, reason)


def _describe_lost_classes(run: RunFacts, change: RightChange) -> Iterator[Sentence]:
    """Name the classes that the right still covers, but that this entry removed from or refused in its register."""
    before, after = change.before, change.after
    office = change.entry.register
    part = after.find_part(office, change.day)
    if part is None or not part.is_live:
        return

    earlier_part = before.find_part(office, change.day) if before else None
    earlier_classes = (
        before.list_remaining_classes(earlier_part)
        if before and earlier_part and earlier_part.is_live
        else after.nice_classes
    )
    missing_classes = {
        nice_class
        for nice_class in set(after.nice_classes).difference(after.list_remaining_classes(part))
        if not after.has_assigned_goods((nice_class,), office, change.day)  # it lives on in a division
    }
    lost_classes = tuple(nice_class for nice_class in earlier_classes if nice_class in missing_classes)
    if lost_classes:
        yield legal_clause(
            "line-classes-lost", classes=lost_classes, count=len(lost_classes), office=run.names.office(office)
        )


def _describe_ended_designations(run: RunFacts, change: RightChange) -> Iterator[Sentence]:
    """Name the designations that this entry ended by ending their basis, even if they were assigned separately."""
    ended_offices = _find_offices_ended_with_basis(change)
    for dependant in run.law.state.list_dependants(change.after.id):
        for dependant_change in run.law.state.changes.get(dependant, ()):
            if dependant_change.entry.entry == change.entry.entry:
                ended_offices |= _find_offices_ended_with_basis(dependant_change)

    offices = [office for office in run.all_profiles if office in ended_offices]
    if offices:
        yield legal_clause("line-fall", places=name_all(run, name_place, offices), count=len(offices))


def _find_offices_ended_with_basis(change: RightChange) -> set[OfficeId]:
    before, after = change.before, change.after
    live_before = {part.office for part in before.list_live_parts(change.day)} if before else set()
    ended_after = {part.office for part in after.list_parts_on(change.day) if has_ended_with_basis(after, part)}
    return (live_before & ended_after) - {INTERNATIONAL_BUREAU}


def describe_omitted_divisions(run: RunFacts, step: Step) -> Iterator[Sentence]:
    """Name the divisions in the step's register that the step did not reach, although it named no classes.

    For example, the renewal of a mark does not renew its divisions. Divisions with their own such entry are skipped.
    """
    named_classes = getattr(step.act, "part_of", ())
    if not run.law.state.is_known or named_classes:
        return
    changes = run.law.get_step_changes(step.right, step.id)
    if not changes or changes[0].entry.verb not in _VERBS_ON_ONE_REGISTRATION:
        return

    entry = changes[0].entry
    earlier_changes = takewhile(lambda change: change is not changes[0], run.law.state.list_family_changes(step.right))
    family = {change.after.id: change.after for change in earlier_changes}
    for holding in limit_holdings(list_holdings(family.values(), changes[0].day), (entry.register,)):
        own_changes = run.law.state.changes[holding.right.id]
        has_own_entry = any(
            (change.entry.verb, change.entry.register) == (entry.verb, entry.register)
            and (change.entry.entry == entry.entry or change.entry.right == holding.right.id)
            and change.day >= changes[0].day - _SAME_OCCASION
            for change in own_changes
        )
        if not has_own_entry:
            classes = tuple(sorted(holding.classes))
            yield legal_clause("line-division-omitted", classes=classes, count=len(classes), division=holding.right.id)
