"""Rules for sending an extension, a licence or the title of a right to another ledger, before the edition 2027-01.

The sender describes the right in a `Dossier`. The receiver judges it under the law of its own office, and the sender
records the response. One ledger keeps the title. The others hold parts without the title, and the owners of whom they
were last informed.

A dossier is validated like any entry, because enough Byzantine members can sign anything.

The rules since the edition 2027-01 are in `requests`. Packets, proofs and expiry are in `ipchain.interop.border`.
"""

from datetime import date
from fractions import Fraction
from typing import Final, Literal

from msgspec import Struct
from msgspec.structs import replace

from ipchain.foundation.names import Digest, OfficeId, PartyId, RightId
from ipchain.rights.actions import License
from ipchain.rights.dealings.dealing import MAX_SHARE_DENOMINATOR, record_licence
from ipchain.rights.life_cycles.lifecycle import Event
from ipchain.rights.office_law import clauses
from ipchain.rights.office_law.calendar import is_ordinal
from ipchain.rights.office_law.legal_profile import Kind
from ipchain.rights.prosecution.earlier_marks import EXAMINED
from ipchain.rights.prosecution.filing import remove_conflicting_classes
from ipchain.rights.records.licences import Licence
from ipchain.rights.records.parts import open_part
from ipchain.rights.records.right import CrossLedgerState, Right
from ipchain.rights.records.ruling import Entered, Refused, RuleContext, Ruling
from ipchain.rights.records.title import ShareToken, Title, build_sole_title
from ipchain.rights.view import Owners

Cargo = Literal["extension", "licence", "title"]

FlatTitle = tuple[tuple[int, int, str, int, int], ...]
"""A title: (number, version, owner, numerator, denominator) of each share."""

_EVENT_BY_CARGO: Final = {"extension": Event.EXTEND, "licence": Event.LICENSE, "title": Event.ASSIGN}
_KIND_BY_VALUE: Final = {kind.value: kind for kind in Kind}


class LicenceTerms(Struct, frozen=True, array_like=True):
    """A licence as the sender recorded it. Dates are ordinals; an `until` of 0 means as long as the right lasts."""

    entry: Digest
    licensor: PartyId
    licensee: PartyId
    exclusive: bool
    begins_on: int
    until: int
    may_sublicense: bool
    is_sublicence: bool
    goods: tuple[int, ...]


class Dossier(Struct, frozen=True, array_like=True):
    """A right as its sender records it on the day `sent_on`. Dates are ordinals.

    `offices` are those that hold a part, on any ledger. `moves` counts how often the title was sent to another ledger.
    """

    right: RightId
    filing: Digest
    kind: str
    origin: OfficeId
    filed_on: int
    sent_on: int
    words: str
    scope: tuple[int, ...]
    ipc: tuple[str, ...]
    documents: tuple[str, ...]
    tokens: FlatTitle
    moves: int
    offices: tuple[OfficeId, ...]
    licence: LicenceTerms | None = None


# ---- the sender ---------------------------------------------------------------------------------


def send(cargo: Cargo, name: RightId, to: OfficeId, entry: str, case: RuleContext) -> tuple[Entered, Dossier] | Refused:
    """Record that the cargo is sent to the office `to`. Return the ruling, and the dossier for the receiver.

    If the cargo is a licence, `entry` is the hexadecimal digest of the entry that recorded it.
    """
    right = case.ledger.right(name)
    if right is None:
        return Refused("unknown-right")
    if right.title_place == "moving":
        return Refused("title-in-transit")
    part = right.find_part(case.office, case.today)
    if part is None:
        return Refused("no-part-here")
    if not part.allows(_EVENT_BY_CARGO[cargo]):
        return Refused("life-cycle")
    if not to:
        return Refused("nothing-asked")

    abroad = get_cross_ledger_state(right)
    terms = None
    match cargo:
        case "extension":
            if right.origin != case.office and right.find_part(right.origin, case.today) is not None:
                return Refused("not-office-of-origin")
            if (
                to in abroad.awaited_offices
                or to in abroad.remote_offices
                or right.find_part(to, case.today)
                or right.find_designation(to)
            ):
                return Refused("already-extended")
            abroad = replace(abroad, awaited_offices=(*abroad.awaited_offices, to))
        case "licence":
            licence = next((candidate for candidate in right.licences if candidate.entry.hex() == entry), None)
            if licence is None:
                return Refused("entry-unknown")
            if to not in licence.territory:
                return Refused("outside-territory")
            terms = build_licence_terms(licence)
        case "title":
            if abroad.title_place != "here":
                return Refused("title-elsewhere")
            if is_frozen_anywhere(right, case.today):
                return Refused("frozen")
            if reason := check_title_unencumbered(right, case):
                return Refused(reason)
            abroad = replace(abroad, title_place="moving", title_move_count=abroad.title_move_count + 1)

    right = replace(right, cross_ledger=abroad)
    return Entered(right.with_history_entry(case.at)), build_dossier(right, case.today, terms)


def settle(cargo: Cargo, dossier: Dossier, to: OfficeId, case: RuleContext, *, taken: bool) -> Entered:
    """Record the response to a dossier that this ledger sent. A title that was not accepted (`taken`) returns here."""
    right = case.ledger.right(dossier.right)
    assert right is not None, dossier
    abroad = get_cross_ledger_state(right)
    if cargo == "extension":
        abroad = replace(abroad, awaited_offices=tuple(office for office in abroad.awaited_offices if office != to))
    # The title may have come back, and even left again, before this answer arrived.
    if cargo == "title" and abroad.title_place == "moving" and abroad.title_move_count == dossier.moves:
        abroad = replace(abroad, title_place="elsewhere" if taken else "here")
    if taken and right.find_part(to, case.today) is None:
        abroad = replace(abroad, remote_offices=tuple(sorted({*abroad.remote_offices, to})))
    return Entered(replace(right, cross_ledger=abroad).with_history_entry(case.at))


def check_title_unencumbered(right: Right, case: RuleContext) -> str:
    """Return the reason why the title cannot leave this ledger, or "" if it can.

    The other ledger would not know of a seizure or insolvency, and could record an assignment.
    """
    interest_sorts = {interest.sort for interest in right.list_active_interests(case.today)}
    if "seizure" in interest_sorts:
        return "seized"
    if "insolvency" in interest_sorts:
        return "insolvent"
    return ""


def flatten_title(title: Title) -> FlatTitle:
    """Flatten a title to integers and strings."""
    return tuple(
        (token.number, token.version, token.owner, *token.fraction.as_integer_ratio()) for token in title.tokens
    )


def build_licence_terms(licence: Licence) -> LicenceTerms:
    """Describe a licence for the receiver."""
    return LicenceTerms(
        entry=licence.entry,
        licensor=licence.licensor,
        licensee=licence.licensee,
        exclusive=bool(licence.exclusive),
        begins_on=licence.begins_on.toordinal(),
        until=0 if licence.until is None else licence.until.toordinal(),
        may_sublicense=licence.may_sublicense,
        is_sublicence=bool(licence.parent_number),
        goods=licence.goods,
    )


def build_dossier(right: Right, today: date, licence: LicenceTerms | None) -> Dossier:
    """Describe a right for the receiver."""
    abroad = get_cross_ledger_state(right)
    return Dossier(
        right=right.id,
        filing=abroad.filing_entry,
        kind=right.kind.value,
        origin=right.origin,
        filed_on=right.filed_on.toordinal(),
        sent_on=today.toordinal(),
        words=right.words,
        scope=right.nice_classes,
        ipc=right.ipc,
        documents=right.documents,
        tokens=flatten_title(right.title),
        moves=abroad.title_move_count,
        offices=tuple(sorted({*abroad.remote_offices, *(part.office for part in right.list_live_parts(today))})),
        licence=licence,
    )


# ---- the receiver -------------------------------------------------------------------------------


def judge_dossier(cargo: Cargo, dossier: Dossier, case: RuleContext) -> Ruling:
    """Judge a dossier under the law of the receiving office."""
    described_right = _parse_right(dossier)
    if described_right is None or (cargo == "licence") != (dossier.licence is not None):
        return Refused("unreadable")

    right = case.ledger.right(dossier.right)
    if right is None:
        if cargo == "licence":
            return Refused("unknown-right")
        right = described_right
    elif get_cross_ledger_state(right).filing_entry != dossier.filing or right.kind is not described_right.kind:
        return Refused("right-exists")
    elif right.title_place == "elsewhere":
        has_newer_title = _sum_token_versions(described_right.title) > _sum_token_versions(right.title)
        if has_newer_title:
            right = replace(right, title=described_right.title)

    if dossier.licence is not None:
        ruling = _recognise_licence(dossier.licence, case, right)
    elif cargo == "title":
        ruling = _take_title(dossier, described_right, case, right)
    else:
        ruling = _open_part(dossier, case, right)
    return ruling if isinstance(ruling, Refused) else Entered(ruling.right.with_history_entry(case.at))


def build_licence_request(name: RightId, terms: LicenceTerms, case: RuleContext, signed_on: int = 0) -> License:
    """Convert another ledger's licence to a request at this office, for its own territory and the same end date.

    `signed_on` is the contract date that the original request stated, if any.
    """
    today = case.today.toordinal()
    signed_on = signed_on or min(terms.begins_on, today)
    term_from = signed_on if case.law.has(clauses.LICENCE_TERM) else today
    return License(
        right=name,
        licensor=terms.licensor,
        licensee=terms.licensee,
        territory=(case.office,),
        exclusive=terms.exclusive,
        term_years=0,
        term_months=0,
        term_days=terms.until and terms.until - term_from,
        sublicence=terms.may_sublicense,
        part_of=terms.goods,
        signed_on=signed_on,
    )


def _open_part(dossier: Dossier, case: RuleContext, right: Right) -> Ruling:
    if right.find_part(case.office, case.today) is not None or right.find_designation(case.office) is not None:
        return Refused("already-extended")
    if reason := case.law.check_kind(right.kind):
        return Refused(reason)
    requested_on = min(date.fromordinal(dossier.sent_on), case.today)
    new_part = open_part(case.office, case.law.kinds[right.kind], "", requested_on, case.today)
    part = remove_conflicting_classes(new_part, case, right.with_part(new_part))
    if part is None:
        return Refused("earlier-mark", case.law.build_grounds(clauses.EARLIER_MARKS, right.kind, EXAMINED))
    return Entered(right.with_part(part))


def check_licence_recognition(terms: LicenceTerms, case: RuleContext, right: Right) -> str:
    """Return the reason why this office will not even examine another ledger's licence, or "" if it will."""
    part = right.find_part(case.office, case.today)
    abroad = get_cross_ledger_state(right)
    if part is None:
        return "no-part-here"
    if abroad.title_place == "moving":
        return "title-in-transit"
    if (terms.entry, case.office) in abroad.recognised_licences:
        return "already-recognised"
    if not part.allows(Event.LICENSE):
        return "life-cycle"
    if terms.until and terms.until <= case.today.toordinal():
        return "licence-ended"
    if right.find_former_part(case.office, terms.entry, date.fromordinal(terms.begins_on), case.today):
        return "licence-ended"
    return ""


def _recognise_licence(terms: LicenceTerms, case: RuleContext, right: Right) -> Ruling:
    if reason := check_licence_recognition(terms, case, right):
        return Refused(reason)
    part = right.find_part(case.office, case.today)
    assert part is not None, right.id
    abroad = get_cross_ledger_state(right)

    # The sender vouches that its licensor was an owner then, unless this ledger has the title and knows better.
    trusts_sender = not terms.is_sublicence and abroad.title_place == "elsewhere"
    assumed_right = replace(right, title=build_sole_title(terms.licensor)) if trusts_sender else right
    request = build_licence_request(right.id, terms, case)
    ruling = record_licence(request, case, assumed_right, part)
    if isinstance(ruling, Refused):
        return ruling
    abroad = replace(abroad, recognised_licences=(*abroad.recognised_licences, (terms.entry, case.office)))
    return Entered(replace(ruling.right, title=right.title, cross_ledger=abroad))


def _take_title(dossier: Dossier, described_right: Right, case: RuleContext, right: Right) -> Ruling:
    abroad = get_cross_ledger_state(right)
    if abroad.title_place == "here" or dossier.moves <= abroad.title_move_count:
        return Refused("right-exists")
    if is_frozen_anywhere(right, case.today):
        return Refused("frozen")

    offices = {*abroad.remote_offices, *dossier.offices} - {case.office, *(part.office for part in right.parts)}
    abroad = replace(abroad, title_place="here", title_move_count=dossier.moves, remote_offices=tuple(sorted(offices)))
    right = replace(right, title=described_right.title, nice_classes=described_right.nice_classes, cross_ledger=abroad)
    part = right.find_part(case.office, case.today)
    if part is None:
        return _open_part(dossier, case, right)
    return Entered(right) if part.allows(Event.ASSIGN) else Refused("life-cycle")


def is_valid_dossier(dossier: Dossier) -> bool:
    """Return whether the right's id, the dates and the numbers of a dossier are valid."""
    days = [dossier.filed_on, dossier.sent_on]
    if dossier.licence is not None:
        days += (dossier.licence.begins_on, dossier.licence.until or 1)
    has_valid_numbers = 0 <= dossier.moves < MAX_SHARE_DENOMINATOR and all(
        1 <= nice_class <= 45 for nice_class in dossier.scope
    )
    return bool(dossier.right) and all(map(is_ordinal, days)) and has_valid_numbers


def _parse_right(dossier: Dossier) -> Right | None:
    """Build the right that a dossier describes, without parts and with its title elsewhere; None if it is invalid."""
    kind = _KIND_BY_VALUE.get(dossier.kind)
    title = parse_title(dossier.tokens)
    if kind is None or title is None or not is_valid_dossier(dossier):
        return None
    return Right(
        id=dossier.right,
        kind=kind,
        origin=dossier.origin,
        filed_on=date.fromordinal(dossier.filed_on),
        words=dossier.words,
        nice_classes=tuple(sorted(set(dossier.scope))),
        ipc=dossier.ipc,
        documents=dossier.documents,
        priority_of=RightId(""),
        title=title,
        parts=(),
        history=(),
        cross_ledger=CrossLedgerState(dossier.filing, "elsewhere"),
    )


def build_title(owners: Owners) -> Title | None:
    """Build a title with one token for each of these owners. Return None if their shares make no whole."""
    return parse_title(tuple((number, 1, *owner) for number, owner in enumerate(owners, 1)))


def parse_title(flat_title: FlatTitle) -> Title | None:
    """Rebuild a flattened title. Return None if the values do not form a valid title."""
    tokens = []
    for number, version, owner, numerator, denominator in flat_title:
        if not (
            owner
            and 0 < number < MAX_SHARE_DENOMINATOR
            and 0 < version < MAX_SHARE_DENOMINATOR
            and 0 < numerator <= denominator <= MAX_SHARE_DENOMINATOR
        ):
            return None
        tokens.append(ShareToken(number, version, PartyId(owner), Fraction(numerator, denominator)))

    numbers = [token.number for token in tokens]
    if sum(token.fraction for token in tokens) != 1 or numbers != sorted(set(numbers)):
        return None
    title = Title(tuple(tokens), numbers[-1])
    return title if all(denominator <= MAX_SHARE_DENOMINATOR for _, _, denominator in title.list_owners()) else None


def _sum_token_versions(title: Title) -> int:
    """Sum the tokens' versions. Every transfer raises the sum, so a late packet cannot bring back former owners."""
    return sum(token.version for token in title.tokens)


def get_cross_ledger_state(right: Right) -> CrossLedgerState:
    """Return what this ledger knows about the right on other ledgers."""
    return right.cross_ledger or CrossLedgerState(right.history[0].entry)


def is_frozen_anywhere(right: Right, today: date) -> bool:
    """Return whether any live part of the right is under a freezing order."""
    return any(part.frozen_by for part in right.list_live_parts(today))
