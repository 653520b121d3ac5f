"""Follows the licences on one right, from the entries alone. Days are ordinals."""

from collections.abc import Sequence
from datetime import date
from typing import NamedTuple

from msgspec.structs import replace

from ipchain.checkers.second_reading.legal_days import NEVER, add_term
from ipchain.names import OfficeId, RightId
from ipchain.rights.actions import License
from ipchain.rights.crossing import LicenceTerms
from ipchain.rights.legal_profile import Term
from ipchain.rights.licences import Licence


class Granted(NamedTuple):
    """A licence on record."""

    office: OfficeId
    act: License
    begins: int
    until: int
    parent: int | None = None
    """For a sub-licence, the place of the one above it among the right's licences."""


def running(licences: Sequence[Granted], day: int) -> list[Granted]:
    """The licences that hold on this day."""
    return [held for held in licences if held.begins <= day < held.until]


def granted(licences: Sequence[Granted], act: License, office: OfficeId, day: int, *, by_owner: bool) -> Granted | None:
    """The licence as it would stand on record; None for a sub-licence that no running licence covers."""
    term = Term(act.term_years, act.term_months, act.term_days)
    is_valid = min(act.term_years, act.term_months, act.term_days) >= 0 and term != Term()
    asked = Granted(office, act, day, add_term(day, term) if is_valid else NEVER)
    if by_owner:
        return asked
    for place, parent in enumerate(licences):
        until = parent.until if asked.until == NEVER else asked.until
        if parent.begins <= day < parent.until and until <= parent.until and _covers(parent.act, act):
            return Granted(office, replace(act, part_of=act.part_of or parent.act.part_of), day, until, place)
    return None


def end(licences: list[Granted], licensee: str, office: OfficeId, day: int) -> None:
    """End the party's licences in this register, and each sub-licence that was taken from one of them."""
    ended: set[int] = set()
    for place, held in enumerate(licences):
        is_named = (held.office, held.act.licensee) == (office, licensee) and held.begins <= day < held.until
        if is_named or held.parent in ended:
            ended.add(place)
            licences[place] = held._replace(until=min(held.until, day))


def published(licences: list[Granted], one: Licence, parent: object) -> None:
    """Follow a licence of another ledger: a new one, or an earlier end of one and of those below it."""
    act, until = _as_act(one, one.territory), (one.until or date.max).toordinal()
    ended: set[int] = set()
    for place, held in enumerate(licences):
        if held.act == act or held.parent in ended:
            ended.add(place)
            licences[place] = held._replace(until=min(held.until, until))
    if not ended:
        begins = one.begins.toordinal()
        licences.append(Granted(one.office, act, begins, until, _above(licences, act, begins) if parent else None))


def recognised(licences: list[Granted], terms: LicenceTerms, office: OfficeId, day: int) -> None:
    """Follow a licence that an office here took over for its territory."""
    act = _as_act(terms, (office,))
    parent = _above(licences, act, day) if terms.is_sublicence else None
    licences.append(Granted(office, act, day, terms.until or NEVER, parent))


def _as_act(one: Licence | LicenceTerms, territory: tuple[OfficeId, ...]) -> License:
    """Its entry stands in the place of the right, so that two licences with the same terms differ."""
    name = RightId(one.entry.hex())
    return License(name, one.licensor, one.licensee, territory, one.exclusive, 0, 0, 0, one.may_sublicense, one.goods)


def _above(licences: Sequence[Granted], act: License, day: int) -> int | None:
    return next((place for place, held in enumerate(licences) if day < held.until and _covers(held.act, act)), None)


def overlap(goods: Sequence[int], others: Sequence[int]) -> bool:
    """True if two lists of classes share one. An empty list means all."""
    return not (goods and others and set(goods).isdisjoint(others))


def _covers(parent: License, act: License) -> bool:
    """True if the holder of `parent` may grant this licence, apart from its term."""
    return (
        parent.licensee == act.licensor
        and parent.sublicence
        and set(act.territory) <= set(parent.territory)
        and (not parent.part_of or set(act.part_of) <= set(parent.part_of))
        and (parent.exclusive or not act.exclusive)
    )
