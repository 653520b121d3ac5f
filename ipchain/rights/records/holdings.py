"""Who owns a right at an office, and in which classes. Rules and pictures ask here, and not a single division."""

from collections.abc import Collection, Iterable
from datetime import date
from typing import Final, NamedTuple

from ipchain.foundation.names import OfficeId, PartyId
from ipchain.rights.legal_effects.legal_effect import INTERNATIONAL_BUREAU
from ipchain.rights.records.parts import RegisterPart
from ipchain.rights.records.right import Right
from ipchain.rights.records.title import Title

NO_CLASS: Final = 0
"""Stands for the whole of a right that has no classes."""


class Holding(NamedTuple):
    """The live classes that one division has at one office, with the title of record there.

    `part` is None while the office has yet to answer the designation.
    """

    right: Right
    office: OfficeId
    classes: frozenset[int]
    title: Title
    part: RegisterPart | None


def list_holdings(
    family: Iterable[Right], on: date, *, as_on_record: bool = False, includes_wipo: bool = False
) -> list[Holding]:
    """List the holdings of a right and its divisions. No pair of office and class is in two of them.

    With `as_on_record`, list instead all that the registers show: also ended parts and WIPO's, but no unanswered
    designation. With `includes_wipo`, add WIPO's live parts, which several divisions can have in one class.
    """
    holdings: list[Holding] = []
    for right in family:
        if as_on_record:
            holdings += (_build_holding(right, part.office, part) for part in right.list_parts_on(on))
            continue
        parts: dict[OfficeId, RegisterPart | None] = {part.office: part for part in right.list_live_parts(on)}
        for designation in right.pending_designations:
            parts.setdefault(designation.office, None)
        if not includes_wipo:
            parts.pop(INTERNATIONAL_BUREAU, None)
        own_holdings = (_build_holding(right, office, part) for office, part in parts.items())
        holdings += (holding for holding in own_holdings if holding.classes)
    return holdings


def _build_holding(right: Right, office: OfficeId, part: RegisterPart | None) -> Holding:
    classes = right.list_remaining_classes(part) if part else right.nice_classes
    held_classes = frozenset(classes if right.nice_classes else (NO_CLASS,))
    return Holding(right, office, held_classes, right.get_title_at(office), part)


def limit_holdings(
    holdings: Iterable[Holding], offices: Collection[OfficeId] = (), classes: Collection[int] = ()
) -> list[Holding]:
    """Limit holdings to these offices and classes. No offices, or no classes, stand for all."""
    limited_holdings = []
    for holding in holdings:
        common_classes = holding.classes.intersection(classes) if classes else holding.classes
        if common_classes and (not offices or holding.office in offices):
            limited_holdings.append(holding._replace(classes=common_classes))
    return limited_holdings


def list_kept_holdings(holdings: Iterable[Holding], office: OfficeId) -> list[Holding]:
    """List the holdings whose dealings this office records: its own, or at WIPO the designations."""
    if office == INTERNATIONAL_BUREAU:
        return [holding for holding in holdings if not holding.right.is_national_at(holding.office)]
    return [holding for holding in holdings if holding.office == office]


def collect_offices(holdings: Iterable[Holding]) -> set[OfficeId]:
    """Collect the offices of these holdings."""
    return {holding.office for holding in holdings}


def collect_classes(holdings: Iterable[Holding]) -> set[int]:
    """Collect the Nice classes of these holdings. There are none if the right has no classes."""
    return {nice_class for holding in holdings for nice_class in holding.classes} - {NO_CLASS}


def collect_owners(holdings: Iterable[Holding]) -> set[PartyId]:
    """Collect the parties that have a share in any of these holdings."""
    return {token.owner for holding in holdings for token in holding.title.tokens}
