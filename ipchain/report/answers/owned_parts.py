"""Says whom an office shows as the owners of a right that may have been assigned for only some classes or offices.

For example: "Ann (class 9) and Dan (class 42)". Each partial assignment splits off a division, and a right with its
divisions is a "family". A `Holding` is what one member of the family has at one office.

An `OwnedPart` is the classes and offices that have the same owners. It is not the same as the register part that
`Right.find_part` returns, which is a right's record in one office's register.
"""

from collections.abc import Sequence
from datetime import date
from typing import Annotated

from msgspec import Meta, Struct
from msgspec.structs import replace

from ipchain.foundation.names import OfficeId
from ipchain.report.answers.owners import describe_owners
from ipchain.report.answers.register_modes import registers_clause
from ipchain.rights.legal_effects.legal_effect import INTERNATIONAL_BUREAU
from ipchain.rights.records.holdings import NO_CLASS, Holding, list_holdings
from ipchain.rights.records.right import Right
from ipchain.rights.view import Owners
from ipchain.sentences.clauses import join_with_and
from ipchain.sentences.sentence import Sentence
from ipchain.simulator.facts.run_facts import RunFacts


class OwnedPart(Struct, frozen=True, array_like=True):
    """The owners of record of some of a right, with what tells it from the parts that others own."""

    owners: Owners
    right: Annotated[str, Meta(description="the first division in which they have it")]
    classes: Annotated[tuple[int, ...], Meta(description="empty: all")] = ()
    offices: Annotated[tuple[str, ...], Meta(description="empty: the office that shows it")] = ()


def list_owned_parts(family: Sequence[Right], office: OfficeId, day: date) -> tuple[OwnedPart, ...]:
    """List the owners that an office shows on this day for a family, whose first member is the original right.

    For a right without divisions, they are the owners in the office's title. For a divided right:

    - An office with holdings shows its own.
    - WIPO shows the holdings of the international registration, or all holdings if there are only national ones.
    - An office at which the right has ended shows its title to the first division that it had.
    - An office that never had the right shows the holdings at the other offices.
    """
    holdings = list_holdings(family, day) if len(family) > 1 else []
    if own_holdings := [holding for holding in holdings if holding.office == office]:
        return _group_by_owners(own_holdings)

    rights_with_part = [right for right in family if right.find_part(office, day)]
    if office == INTERNATIONAL_BUREAU:
        holdings = [holding for holding in holdings if not holding.right.is_national_at(holding.office)] or holdings
    elif rights_with_part:
        holdings = []  # the right has ended at this office
    if holdings:
        return group_across_offices(holdings)

    right = next(iter(rights_with_part), family[0])
    return (OwnedPart(right.get_title_at(office).list_owners(), right.id),)


def select_rights_at(family: Sequence[Right], office: str, day: date) -> list[Right]:
    """Select the members of the family that are live at an office or have ended there.

    Return the whole family if there are none, as when `office` is empty.
    """
    held_rights = {holding.right.id for holding in list_holdings(family, day) if holding.office == office}
    rights = [right for right in family if right.id in held_rights or right.find_end_at(OfficeId(office), day)]
    return rights or list(family)


def _group_by_owners(holdings: Sequence[Holding]) -> tuple[OwnedPart, ...]:
    """Join the holdings with the same owners. Name the classes only if the owners differ."""
    parts: dict[frozenset[object], OwnedPart] = {}
    for holding in sorted(holdings, key=lambda holding: min(holding.classes)):
        owners = holding.title.list_owners()
        part = parts.get(frozenset(owners), OwnedPart(owners, holding.right.id))
        classes = holding.classes.union(part.classes) - {NO_CLASS}
        parts[frozenset(owners)] = replace(part, classes=tuple(sorted(classes)))
    if len(parts) == 1:
        return tuple(replace(part, classes=()) for part in parts.values())
    return tuple(parts.values())


def group_across_offices(holdings: Sequence[Holding]) -> tuple[OwnedPart, ...]:
    """Merge the holdings that have the same owners and classes at several offices.

    Each result lists its offices, unless it applies at all of them.
    """
    offices = sorted({holding.office for holding in holdings})
    parts: dict[object, OwnedPart] = {}
    for office in offices:
        for own_part in _group_by_owners([holding for holding in holdings if holding.office == office]):
            key = (frozenset(own_part.owners), own_part.classes)
            part = parts.get(key, own_part)
            parts[key] = replace(part, offices=(*part.offices, office))
    return tuple(replace(part, offices=()) if len(part.offices) == len(offices) else part for part in parts.values())


def list_all_owners(parts: Sequence[OwnedPart]) -> Owners:
    """List each party that owns any of these parts. A party's share is that in the first part that it owns."""
    owners: dict[str, tuple[str, int, int]] = {}
    for part in parts:
        for owner in part.owners:
            party, _, _ = owner
            owners.setdefault(party, owner)
    return tuple(owners.values())


def describe_owned_parts(
    run: RunFacts, parts: Sequence[OwnedPart], family: Sequence[Right], office: str, day: date | None = None
) -> Sentence:
    """Name the owners of each part, under the names that they have in this family of rights."""
    rights: dict[str, Right] = {right.id: right for right in family}
    clauses = []
    for part in parts:
        clause = describe_owners(run, part.owners, rights.get(part.right), office, day)
        offices = run.names.offices(part.offices)
        if part.offices and part.classes:
            arguments = {"classes": part.classes, "count": len(part.classes), "offices": offices}
            clause = registers_clause("owners-of-classes-at", owners=clause, **arguments)
        elif part.offices:
            clause = registers_clause("owners-at", owners=clause, offices=offices)
        else:
            clause = label_classes(clause, part.classes)
        clauses.append(clause)
    return clauses[0] if len(clauses) == 1 else join_with_and(clauses)


def label_classes(owners: Sentence, classes: tuple[int, ...]) -> Sentence:
    """Add to the owners' names which classes they own. An empty `classes` means all classes, and adds nothing."""
    return (
        registers_clause("owners-of-classes", owners=owners, classes=classes, count=len(classes)) if classes else owners
    )
