"""An extract: what one office's register says of one right on one day, as plain values for export.

Not here: the formats (`register_files.st96`, `report.register_tables`).
"""

from collections.abc import Iterable, Iterator, Mapping
from datetime import date
from typing import Final

from msgspec import Struct
from msgspec.structs import replace

from ipchain.names import OfficeId, RightId
from ipchain.rights import clauses
from ipchain.rights.accounts import Account, accounts_of
from ipchain.rights.calendar import day_before
from ipchain.rights.items import Interest
from ipchain.rights.law import OfficeLaw
from ipchain.rights.legal_profile import Kind
from ipchain.rights.licences import Licence, with_ends
from ipchain.rights.lifecycle import OPPOSED, PHASE, Phase, State
from ipchain.rights.parts import RegisterPart
from ipchain.rights.right import Right
from ipchain.rights.view import Owners

UNKNOWN_OFFICE: Final = "XX"
"""The code of WIPO ST.3 for it."""


class Earlier(Struct, frozen=True, array_like=True, gc=False):
    """The filing whose priority a right has, or its basic mark. `number` is its name if it has no number."""

    office: str
    number: str
    filed_on: date | None


class Extract(Struct, frozen=True, array_like=True, gc=False):
    """One right in one register. `state` has held since `since`; `last_day` is that of the paid term.

    `licences` stand in this register or cover it, each with the day on which it ended here, if it has. `interests`
    stand in it. `remarks` are codes for what the other fields do not show (`register_files.st96.NOT_CARRIED`).
    `challenges` are pending, each as its ground and the day of its request; an imported one has neither.
    """

    office: OfficeId
    right: RightId
    kind: str
    number: str
    state: str
    since: date
    words: str
    classes: tuple[int, ...]
    owners: Owners
    filed_on: date
    published_on: date | None
    registered_on: date | None
    last_day: date | None
    is_last_term: bool
    origin: OfficeId
    route: str
    priority: Earlier | None
    basic_mark: Earlier | None
    licences: tuple[tuple[Licence, date | None], ...]
    interests: tuple[Interest, ...]
    remarks: tuple[str, ...]
    accounts: tuple[Account, ...] = ()
    challenges: tuple[tuple[str, date], ...] = ()

    @property
    def phase(self) -> Phase:
        """Pending, protected or ended."""
        return PHASE[State(self.state)]


def extracts_of(
    rights: Mapping[RightId, Right], laws: Mapping[OfficeId, OfficeLaw], on: date, only: Iterable[Right] | None = None
) -> Iterator[Extract]:
    """One for each part in the registers with these laws: of all rights in the order of entry, or `only` of these."""
    for right in rights.values() if only is None else only:
        for part in right.parts_on(on):
            if part.office in laws:
                extract = _extract(right, part, rights, on, laws[part.office])
                accounts = tuple(accounts_of(right, laws[part.office], on)) if right.items.duties else ()
                yield replace(extract, accounts=accounts) if accounts else extract


def _extract(right: Right, part: RegisterPart, rights: Mapping[RightId, Right], on: date, law: OfficeLaw) -> Extract:
    office, international, basis = part.office, right.international, right.basis
    registered_on = next((stay.since for stay in part.stays if PHASE[stay.state] is Phase.PROTECTED), None)
    has_term = part.phase is Phase.PROTECTED or part.state in {State.EXPIRED, State.CEASED}
    last_day = part.expires_on if has_term else None
    has_priority = basis is not None and basis.route == "priority" and (office == right.origin or part.route == "pct")
    priority = basic_mark = None
    if basis is not None and has_priority and basis.ranks_from:
        earlier = _earlier(basis.right, None, rights)
        priority = Earlier(earlier.office, earlier.number, basis.ranks_from)
    if international is not None and part.route == "madrid":
        basic_mark = _earlier(international.basis_in or right.id, international.basis, rights)
    challenges = [one for one in right.items.challenges if one.office == office and one.result == "pending"]
    grounds = tuple((one.ground, one.asked_on) for one in challenges if one.by)
    if not grounds and part.state in OPPOSED and part.stays[1:]:  # an earlier law keeps no record of an opposition
        grounds = (("opposition", part.stays[-1].since),)
    remarks = {
        "frozen": part.frozen_by,
        "unrecorded": office in right.unrecorded_at,
        "title-elsewhere": right.title_place != "here",
        "challenge": part.is_live and challenges,
        "partial-priority": right.kind is Kind.TRADE_MARK and priority and basis and basis.classes != right.scope,
        "transformation": basis and basis.route == "transformation" and office == right.origin,
    }
    return Extract(
        office=office,
        right=right.id,
        kind=right.kind.value,
        number=part.number,
        state=part.state.value,
        since=part.stays[-1].since,
        words=right.words,
        classes=right.classes_in(part),
        owners=right.title.owners(),
        # A national phase has the international filing date (PCT Art. 11(3)).
        filed_on=right.filed_on if part.route == "pct" else part.filed_on,
        published_on=next((stay.since for stay in part.stays if stay.state is State.PUBLISHED), None),
        registered_on=registered_on,
        last_day=day_before(last_day) if last_day and law.has(clauses.LAST_DAY_COUNTS) else last_day,
        is_last_term=last_day is not None and last_day == part.ends_on,
        origin=right.origin,
        route=part.route,
        priority=priority,
        basic_mark=basic_mark,
        licences=tuple(_licences(right, office, on)) if right.licences else (),
        interests=tuple(one for one in right.standing_interests(on) if one.office == office),
        remarks=tuple(code for code, applies in remarks.items() if applies),
        challenges=grounds,
    )


def _licences(right: Right, office: OfficeId, on: date) -> Iterator[tuple[Licence, date | None]]:
    held = right.for_part(part) if (part := right.part(office, on)) else right
    for licence in with_ends(right.licences):
        if office == licence.office or office in licence.territory:
            end = held.end_of(licence, office, on)
            yield licence, end.day if end else None


def _earlier(name: RightId, office: OfficeId | None, rights: Mapping[RightId, Right]) -> Earlier:
    """One that is not on the ledger came with an import, and is named after its office and number."""
    right = rights.get(name)
    part = right and next((one for one in right.parts if one.office == (office or right.origin)), None)
    if part:
        return Earlier(part.office, part.number or name, part.filed_on)
    prefix, _, number = name.partition("-")
    return Earlier(prefix, number, None) if len(prefix) == 2 else Earlier(office or UNKNOWN_OFFICE, name, None)
