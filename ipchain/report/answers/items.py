"""Describes what the registers hold on a right besides its owners of record and its licences: its "items".

These are owners in law who differ from the record, challenges, lost classes, partial assignments, interests such as
pledges, the claims of refused dealings, and evidence of use. For example: "at EUIPO, AURORA now covers only class 9".
The trace event `ItemsShown` has them as tuples, and documents their columns.
"""

from collections import Counter
from collections.abc import Iterator, Sequence
from datetime import date
from typing import Final

from msgspec.structs import replace

from ipchain.foundation.names import OfficeId
from ipchain.foundation.trace import ItemsShown
from ipchain.report.answers import scope
from ipchain.report.answers.holder_names import name_holder
from ipchain.report.answers.legal_names import (
    ground_clause,
    name_act,
    name_law,
    name_right_or_division,
    name_with_caveat,
)
from ipchain.report.answers.missing_law import name_point_of_law
from ipchain.report.answers.owners import describe_owners, group_offices_by_owners
from ipchain.report.answers.owners_in_law import add_missing_recordals, find_owners_in_law
from ipchain.report.answers.register_modes import registers_clause
from ipchain.report.answers.tags import Tag
from ipchain.report.answers.unverified import effect_is_unverified, fact_is_unverified, owner_is_unverified
from ipchain.rights.dealings.dealing import MOVE_TOGETHER
from ipchain.rights.office_law.legal_profile import Kind
from ipchain.rights.prosecution.earlier_marks import normalise_mark
from ipchain.rights.records.holdings import list_holdings
from ipchain.rights.records.right import Right
from ipchain.scenario.completing.questions import list_questions
from ipchain.scenario.sections.steps import Assign
from ipchain.sentences.clauses import (
    MAX_LISTED,
    answer_clause,
    format_date,
    join_with_and,
    legal_clause,
)
from ipchain.sentences.sentence import Sentence
from ipchain.simulator.facts.run_facts import RunFacts

_GROUND_COLUMN: Final = 2
"""The index of the legal ground, such as "non-use", in a row of `ItemsShown.challenges`."""

_Owners = tuple[tuple[str, int, int], ...]
"""Each owner with the numerator and denominator of its share."""


def describe_items(run: RunFacts, right_id: str) -> list[Sentence]:
    """Describe each item of a right in one clause, the most important first."""
    items = run.law.registered_items.get(right_id)
    if not items:
        return []
    return [
        *_describe_owners_in_law(run, items),
        *_describe_challenge_results(run, items),
        *_describe_lost_classes(run, items),
        *_describe_assigned_territories(run, items),
        *_describe_interests(run, items),
        *_describe_claims(run, items),
        *_describe_uses(run, items),
    ]


def describe_challenges(run: RunFacts, right_id: str, ground: str = "") -> Iterator[Sentence]:
    """Describe the challenges to a right on this ground. Without a ground, describe all but those to its title."""
    items = run.law.registered_items.get(right_id)
    if not items:
        return
    if ground:
        rows = tuple(row for row in items.challenges if row[_GROUND_COLUMN] == ground)
    else:
        rows = tuple(row for row in items.challenges if row[_GROUND_COLUMN] != "title")
    yield from _describe_challenge_results(run, replace(items, challenges=rows))


def describe_proof_of_use(run: RunFacts, right_id: str) -> Iterator[Sentence]:
    """Describe the recorded use of a right, if it was challenged for non-use."""
    right = run.law.state.rights[right_id]
    items = run.law.registered_items.get(right_id)
    if items and any(challenge.ground == "non-use" for challenge in right.items.challenges):
        yield from _describe_uses(run, items)


def list_item_remarks(run: RunFacts) -> Iterator[Sentence]:
    """Point out, for every right, an owner in law who is not on record, what the right lost, and gaps in the law."""
    rights_by_mark: dict[str, list[Right]] = {}
    for right in run.law.state.rights.values():
        rights_by_mark.setdefault(normalise_mark(right.words), []).append(right)

    # An answer on who owns a right everywhere on the last day has already named its owners in law.
    questions = (question for question in list_questions(run.scenario) if question.kind == "owner")
    answered_rights = {question.right for question in questions if not question.at_office and not question.as_of}

    earlier_gaps: set[Sentence] = set()  # a division inherits those of its parent
    for items in run.law.registered_items.values():
        mark = normalise_mark(run.law.state.rights[items.right].words)
        original_right_id = items.right.partition("/")[0]  # "mark/1" was split off from "mark"
        if original_right_id not in answered_rights:
            yield from _describe_owners_in_law(run, items)
        yield from _describe_lost_classes(run, items)
        yield from _describe_assigned_territories(run, items)
        yield from _describe_separate_assignments(run, items, rights_by_mark[mark])
        gaps = [gap for gap in _describe_missing_facts(run, items) if gap not in earlier_gaps]
        earlier_gaps.update(gaps)
        yield from gaps


def _describe_missing_facts(run: RunFacts, items: ItemsShown) -> Iterator[Sentence]:
    """Name the points of law that acts depended on, and on which the office's legal profile is silent."""
    steps_by_fact: dict[tuple[OfficeId, str], list[str]] = {}
    for office, step_id, fact_path in items.missing_facts:
        if run.all_profiles[office].legal.is_known:
            steps_by_fact.setdefault((office, fact_path), []).append(step_id)

    for (office, fact_path), step_ids in list(steps_by_fact.items())[:MAX_LISTED]:
        acts = dict.fromkeys(name_act(run, step_id) for step_id in step_ids)
        arguments = {"laws": name_law(run, office), "acts": join_with_and(acts)}
        is_effective_date = "challenges." in fact_path and fact_path.endswith(".counts_from")
        if is_effective_date:  # the missing fact only dates the decision on a challenge, and does not affect its result
            yield ground_clause(
                "effective-date-missing", count=len(acts), summarises="counts-from-unknown", **arguments
            )
        else:
            yield ground_clause("fact-missing", point=name_point_of_law(fact_path), **arguments)


def _describe_owners_in_law(run: RunFacts, items: ItemsShown) -> Iterator[Sentence]:
    """Name the registers under whose law someone other than the owner of record owns the right, or may own it."""
    right = run.law.state.rights[items.right]
    for owners, all_offices in _group_offices_by_owners_in_law(run, right, items).items():
        for owners_of_record, offices in group_offices_by_owners(right, all_offices).items():
            laws = [
                name_with_caveat(run, name_law, office, unverified=owner_is_unverified(run, office, items.right))
                for office in offices
            ]
            record = describe_owners(run, owners_of_record, right)
            if right.other_titles:
                record = registers_clause("owners-at", owners=record, offices=run.names.offices(offices))
            arguments = {
                "right": name_right_or_division(run, items.right),
                "record": record,
                "laws": join_with_and(laws),
            }
            if owners:
                names = describe_owners(run, owners, right)
                note = legal_clause("in-law", owners=names, tags=Tag.LEGAL_OWNER, **arguments)
                yield add_missing_recordals(run, note, right, offices)
            else:
                yield legal_clause("in-law-unknown", tags=Tag.LEGAL_OWNER, **arguments)


def _group_offices_by_owners_in_law(run: RunFacts, right: Right, items: ItemsShown) -> dict[_Owners, list[OfficeId]]:
    """Group the offices where the right is in force and its owners in law differ from the record.

    An empty key means that the owners are unknown, because of a rival deal or a flawed assignment.
    """
    live_offices = {part.office for part in right.list_live_parts(run.end_date)} & set(scope.list_offices(run, right))
    contested_offices = {office for office, *_ in items.rival_deals}

    differing_offices = []
    for office, ranked_owners in items.owners_in_law:
        may_differ = ranked_owners or office in contested_offices
        owners_of_record = right.get_title_at(office).list_owners()
        if office in live_offices and may_differ and sorted(ranked_owners) != sorted(owners_of_record):
            differing_offices.append(office)

    offices_by_owners: dict[_Owners, list[OfficeId]] = {}
    for office, owners in find_owners_in_law(run, right, differing_offices).items():
        known_owners = () if isinstance(owners, str) else owners
        offices_by_owners.setdefault(known_owners, []).append(office)
    return offices_by_owners


def _describe_challenge_results(run: RunFacts, items: ItemsShown) -> Iterator[Sentence]:
    """Give the result of each challenge, the last first, with the date from which it takes effect."""
    for office, _, ground, challenger, _, _, result, lost_classes, effective_on in reversed(items.challenges):
        challenge = answer_clause(
            f"challenge-of-{ground}",
            party=run.names.party(challenger),
            right=run.names.right(items.right),
            office=run.names.office(office),
        )
        clause = legal_clause(f"challenge-{result}", challenge=challenge, classes=lost_classes, count=len(lost_classes))

        if effective_on:
            clause = legal_clause("counts-from", clause=clause, day=format_date(date.fromisoformat(effective_on)))
            is_unverified = fact_is_unverified(run, office, items.right, f"challenges.{ground}.counts_from")
            yield answer_clause("unverified", what=clause) if is_unverified else clause
        elif challenger and result.endswith("upheld"):
            yield legal_clause("counts-from-unknown", clause=clause, reason_code="counts-from-unknown")
        elif challenger:
            yield clause


def _describe_lost_classes(run: RunFacts, items: ItemsShown) -> Iterator[Sentence]:
    """List the remaining Nice classes in each register where the right lost some, other than by assignment."""
    filing = run.names.filings.get(items.right)
    if filing is None:
        return
    holdings = list_holdings(run.law.list_with_divisions(items.right), run.end_date)
    assigned_classes = {
        nice_class
        for assignment in _find_recorded_assignments(run, items)
        if not assignment.territory
        for nice_class in assignment.part_of
    }

    for office, classes in items.classes:
        held_classes = {
            nice_class for holding in holdings if holding.office == office for nice_class in holding.classes
        }
        # A class is not lost if it remains here, was assigned, or is held by a right that was split off.
        surviving_classes = assigned_classes.union(classes, held_classes)
        if classes and not surviving_classes.issuperset(filing.nice_classes):
            arguments = {"right": run.names.right(items.right), "office": run.names.office(office)}
            yield legal_clause("keeps-classes", classes=classes, count=len(classes), answered_by="status", **arguments)


def _describe_assigned_territories(run: RunFacts, items: ItemsShown) -> Iterator[Sentence]:
    """Name the registers that the right has left through an assignment for part of its territory."""
    remaining_offices = {office for office, _ in items.classes}
    for change in run.law.state.changes[items.right]:
        step = run.steps.get(change.entry.reference)
        if change.before is None or step is None or not isinstance(step.act, Assign):
            continue
        lost_offices = {part.office for part in change.before.parts} - {part.office for part in change.after.parts}
        assigned_offices = [office for office in step.act.territory if office in lost_offices - remaining_offices]
        if assigned_offices:
            arguments = {"right": run.names.right(items.right), "to": run.names.party(step.act.assignee)}
            yield answer_clause("offices-sold", offices=run.names.offices(assigned_offices), **arguments)


def _describe_separate_assignments(
    run: RunFacts, items: ItemsShown, identical_marks: Sequence[Right]
) -> Iterator[Sentence]:
    """Point out that a mark was assigned without the assignor's identical mark, where the law on that is unknown."""
    right = run.law.state.rights[items.right]
    if right.kind is not Kind.TRADE_MARK or not right.words:
        return

    for assignment in _find_recorded_assignments(run, items):
        office = run.profiles.get(assignment.at_office)
        if office is None or not office.legal.is_known or office.legal.fact(MOVE_TOGETHER) is not None:
            continue
        if any(_is_kept_by_assignor(mark, right, assignment, run.end_date) for mark in identical_marks):
            act = answer_clause("act-sale", right=run.names.right(right.id), to=run.names.party(assignment.assignee))
            point = answer_clause("point-together")
            yield ground_clause("fact-missing", laws=name_law(run, assignment.at_office), point=point, acts=act)


def _is_kept_by_assignor(mark: Right, assigned_right: Right, assignment: Assign, day: date) -> bool:
    """Return whether `mark` is another mark of the assignor, in an assigned class and in force at the same office."""
    if mark.id == assigned_right.id or not mark.get_title_at(assignment.at_office).share_of(assignment.assignor):
        return False
    assigned_classes = assignment.part_of or assigned_right.nice_classes
    if set(mark.nice_classes).isdisjoint(assigned_classes):
        return False
    return any(part.office == assignment.at_office for part in mark.list_live_parts(day))


def _find_recorded_assignments(run: RunFacts, items: ItemsShown) -> Iterator[Assign]:
    for step in run.requests.list_steps_on(items.right):
        if run.requests.get_step_or_entry_outcome(step.id) == "committed" and isinstance(step.act, Assign):
            yield step.act


def _describe_interests(run: RunFacts, items: ItemsShown) -> Iterator[Sentence]:
    """Describe each interest in the right, with its rank if it competes with another in the same register."""
    ranked_per_office = Counter(office for office, _, kind, _, _ in items.interests if kind != "insolvency")
    for office, _, kind, holder, rank in items.interests:
        clause = legal_clause(
            f"interest-{kind}",
            party=name_holder(run, holder, run.law.state.rights.get(items.right), office),
            right=run.names.right(items.right),
            office=run.names.office(office),
        )
        has_rival = kind != "insolvency" and ranked_per_office[office] > 1
        if has_rival:
            yield legal_clause("with-rank" if rank else "with-rank-unknown", clause=clause, rank=rank)
        else:
            yield clause


def _describe_claims(run: RunFacts, items: ItemsShown) -> Iterator[Sentence]:
    """Describe the refused dealings that still compete for the right as claims, with the result of their ranking.

    A refused dealing remains a claim if it has no flaw and has not ended.
    """
    for office, step_id, _, _, contract_on, is_claim, result, _ in items.rival_deals:
        effect = next((row for row in run.law.effects.get(step_id, ()) if row.office == office), None)
        if not is_claim or effect is None or effect.reason != result:
            continue

        act = run.names.act(run.steps[step_id])
        claim = legal_clause("claim-of", act=act, day=format_date(date.fromisoformat(contract_on)))
        key = "claim-outranked" if result == "grantor-not-owner" else f"claim-{result}"
        law = name_with_caveat(run, name_law, office, unverified=effect_is_unverified(effect))
        yield legal_clause(key, claim=claim, laws=law)


def _describe_uses(run: RunFacts, items: ItemsShown) -> Iterator[Sentence]:
    """Describe each recorded use of the right, with its day and any classes to which it is limited."""
    for office, _, classes, used_on in items.uses:
        arguments = {
            "right": run.names.right(items.right),
            "office": run.names.office(office),
            "day": format_date(date.fromisoformat(used_on)),
        }
        if classes:
            yield answer_clause("used-for", classes=classes, count=len(classes), **arguments)
        else:
            yield answer_clause("used", **arguments)
