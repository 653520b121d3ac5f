"""The rules for what crosses to another ledger before the edition 2027-01: an extension, a licence, or the title.

The sender describes the right in a `Dossier`. The receiver judges it under the law of its own office, and the sender
notes the answer. One ledger keeps the title; the others have parts without title, and the owners they were shown last.

A dossier is validated like any entry, because enough dishonest members can sign anything.

Not here: the edition 2027-01 (`requests`), packets, proofs and expiry (`ipchain.interop.border`).
"""

from datetime import date
from fractions import Fraction
from typing import Final, Literal

from msgspec import Struct
from msgspec.structs import replace

from ipchain.names import Digest, OfficeId, PartyId, RightId
from ipchain.rights.actions import License
from ipchain.rights.calendar import is_ordinal
from ipchain.rights.dealing import FINEST, license_use
from ipchain.rights.filing import without_clashes
from ipchain.rights.legal_profile import Kind
from ipchain.rights.licences import Licence
from ipchain.rights.lifecycle import Event
from ipchain.rights.parts import new_office_record
from ipchain.rights.right import Abroad, Right
from ipchain.rights.ruling import Entered, Refused, RuleContext, Ruling
from ipchain.rights.title import Title, Token, sole_title

Cargo = Literal["extension", "licence", "title"]

Tokens = tuple[tuple[int, int, str, int, int], ...]
"""A title: (number, version, owner, numerator, denominator) of each share."""

_EVENT_OF: Final = {"extension": Event.EXTEND, "licence": Event.LICENSE, "title": Event.ASSIGN}
_KINDS: Final = {kind.value: kind for kind in Kind}


class LicenceTerms(Struct, frozen=True, array_like=True):
    """A licence on the sender's record. Dates are ordinals; `until` 0: as long as the right."""

    entry: Digest
    licensor: PartyId
    licensee: PartyId
    exclusive: bool
    begins: int
    until: int
    may_sublicense: bool
    is_sublicence: bool
    goods: tuple[int, ...]


class Dossier(Struct, frozen=True, array_like=True):
    """A right as its sender has it on the day `sent_on`. Dates are ordinals.

    `offices` have a part, on any ledger.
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
    tokens: Tokens
    moves: int
    offices: tuple[OfficeId, ...]
    licence: LicenceTerms | None = None


# ---- the sender ---------------------------------------------------------------------------------


def send(cargo: Cargo, name: RightId, to: OfficeId, entry: str, case: RuleContext) -> tuple[Entered, Dossier] | Refused:
    """The right after it was sent, and what the receiver is told. `entry` names a licence, in hexadecimal."""
    right = case.ledger.right(name)
    if right is None:
        return Refused("unknown-right")
    if right.title_place == "moving":
        return Refused("title-in-transit")
    part = right.part(case.office, case.today)
    if part is None:
        return Refused("no-part-here")
    if not part.allows(_EVENT_OF[cargo]):
        return Refused("life-cycle")
    if not to:
        return Refused("nothing-asked")
    abroad, terms = abroad_of(right), None
    match cargo:
        case "extension":
            if right.origin != case.office and right.part(right.origin, case.today) is not None:
                return Refused("not-office-of-origin")
            if to in abroad.asked or to in abroad.offices or right.part(to, case.today) or right.designation(to):
                return Refused("already-extended")
            abroad = replace(abroad, asked=(*abroad.asked, to))
        case "licence":
            licence = next((one for one in right.licences if one.entry.hex() == entry), None)
            if licence is None:
                return Refused("entry-unknown")
            if to not in licence.territory:
                return Refused("outside-territory")
            terms = terms_of(licence)
        case "title":
            if abroad.title != "here":
                return Refused("title-elsewhere")
            if is_frozen(right, case.today):
                return Refused("frozen")
            if reason := barred(right, case):
                return Refused(reason)
            abroad = replace(abroad, title="moving", moves=abroad.moves + 1)
    right = replace(right, abroad=abroad)
    return Entered(right.entered(case.at)), dossier_of(right, case.today, terms)


def settle(cargo: Cargo, dossier: Dossier, to: OfficeId, case: RuleContext, *, taken: bool) -> Entered:
    """Note the answer to a dossier that this ledger sent. A title that was not taken is here again."""
    right = case.ledger.right(dossier.right)
    assert right is not None, dossier
    abroad = abroad_of(right)
    if cargo == "extension":
        abroad = replace(abroad, asked=tuple(office for office in abroad.asked if office != to))
    # The title may have come back, and even left again, before this answer arrived.
    if cargo == "title" and abroad.title == "moving" and abroad.moves == dossier.moves:
        abroad = replace(abroad, title="elsewhere" if taken else "here")
    if taken and right.part(to, case.today) is None:
        abroad = replace(abroad, offices=tuple(sorted({*abroad.offices, to})))
    return Entered(replace(right, abroad=abroad).entered(case.at))


def barred(right: Right, case: RuleContext) -> str:
    """Why the title cannot go to a ledger that would not know of the right's interests, and could sell."""
    sorts = {one.sort for one in right.standing_interests(case.today)}
    return "seized" if "seizure" in sorts else "insolvent" if "insolvency" in sorts else ""


def tokens_of(title: Title) -> Tokens:
    """A title as whole numbers."""
    return tuple((one.number, one.version, one.owner, *one.fraction.as_integer_ratio()) for one in title.tokens)


def terms_of(licence: Licence) -> LicenceTerms:
    """What the receiver is told of a licence."""
    return LicenceTerms(
        entry=licence.entry,
        licensor=licence.licensor,
        licensee=licence.licensee,
        exclusive=licence.exclusive,
        begins=licence.begins.toordinal(),
        until=0 if licence.until is None else licence.until.toordinal(),
        may_sublicense=licence.may_sublicense,
        is_sublicence=bool(licence.parent),
        goods=licence.goods,
    )


def dossier_of(right: Right, today: date, licence: LicenceTerms | None) -> Dossier:
    """What the receiver is told of a right."""
    abroad = abroad_of(right)
    return Dossier(
        right=right.id,
        filing=abroad.filing,
        kind=right.kind.value,
        origin=right.origin,
        filed_on=right.filed_on.toordinal(),
        sent_on=today.toordinal(),
        words=right.words,
        scope=right.scope,
        ipc=right.ipc,
        documents=right.documents,
        tokens=tokens_of(right.title),
        moves=abroad.moves,
        offices=tuple(sorted({*abroad.offices, *(part.office for part in right.live_parts(today))})),
        licence=licence,
    )


# ---- the receiver -------------------------------------------------------------------------------


def take(cargo: Cargo, dossier: Dossier, case: RuleContext) -> Ruling:
    """Judge a dossier under the law of the receiving office."""
    shown = _right_of(dossier)
    if shown is None or (cargo == "licence") != (dossier.licence is not None):
        return Refused("unreadable")
    right = case.ledger.right(dossier.right)
    if right is None:
        if cargo == "licence":
            return Refused("unknown-right")
        right = shown
    elif abroad_of(right).filing != dossier.filing or right.kind is not shown.kind:
        return Refused("right-exists")
    elif right.title_place == "elsewhere" and _transfers(shown.title) > _transfers(right.title):
        right = replace(right, title=shown.title)
    if dossier.licence is not None:
        ruling = _recognise(dossier.licence, case, right)
    elif cargo == "title":
        ruling = _take_title(dossier, shown, case, right)
    else:
        ruling = _open_part(dossier, case, right)
    return ruling if isinstance(ruling, Refused) else Entered(ruling.right.entered(case.at))


def licence_asked(name: RightId, terms: LicenceTerms, office: OfficeId, today: date) -> License:
    """The request that a licence of another ledger amounts to at this office: its own territory, the same last day."""
    return License(
        right=name,
        licensor=terms.licensor,
        licensee=terms.licensee,
        territory=(office,),
        exclusive=terms.exclusive,
        term_years=0,
        term_months=0,
        term_days=terms.until and terms.until - today.toordinal(),
        sublicence=terms.may_sublicense,
        part_of=terms.goods,
        signed_on=min(terms.begins, today.toordinal()),
    )


def _open_part(dossier: Dossier, case: RuleContext, right: Right) -> Ruling:
    if right.part(case.office, case.today) is not None or right.designation(case.office) is not None:
        return Refused("already-extended")
    if reason := case.law.refusal_of(right.kind):
        return Refused(reason)
    asked_on = min(date.fromordinal(dossier.sent_on), case.today)
    opened = new_office_record(case.office, case.law.kinds[right.kind], "", asked_on, case.today)
    part = without_clashes(opened, case, right.with_part(opened))
    return Refused("earlier-mark") if part is None else Entered(right.with_part(part))


def refusal_to_recognise(terms: LicenceTerms, case: RuleContext, right: Right) -> str:
    """Why this office does not judge a licence of another ledger at all."""
    part, abroad = right.part(case.office, case.today), abroad_of(right)
    if part is None:
        return "no-part-here"
    if abroad.title == "moving":
        return "title-in-transit"
    if (terms.entry, case.office) in abroad.recognised:
        return "already-recognised"
    if not part.allows(Event.LICENSE):
        return "life-cycle"
    return "licence-ended" if terms.until and terms.until <= case.today.toordinal() else ""


def _recognise(terms: LicenceTerms, case: RuleContext, right: Right) -> Ruling:
    if reason := refusal_to_recognise(terms, case, right):
        return Refused(reason)
    part, abroad = right.part(case.office, case.today), abroad_of(right)
    assert part is not None, right.id
    # The sender vouches that its licensor was an owner then, unless this ledger has the title and knows better.
    vouched = not terms.is_sublicence and abroad.title == "elsewhere"
    judged = replace(right, title=sole_title(terms.licensor)) if vouched else right
    ruling = license_use(licence_asked(right.id, terms, case.office, case.today), case, judged, part)
    if isinstance(ruling, Refused):
        return ruling
    abroad = replace(abroad, recognised=(*abroad.recognised, (terms.entry, case.office)))
    return Entered(replace(ruling.right, title=right.title, abroad=abroad))


def _take_title(dossier: Dossier, shown: Right, case: RuleContext, right: Right) -> Ruling:
    abroad = abroad_of(right)
    if abroad.title == "here" or dossier.moves <= abroad.moves:
        return Refused("right-exists")
    if is_frozen(right, case.today):
        return Refused("frozen")
    offices = {*abroad.offices, *dossier.offices} - {case.office, *(part.office for part in right.parts)}
    abroad = replace(abroad, title="here", moves=dossier.moves, offices=tuple(sorted(offices)))
    right = replace(right, title=shown.title, scope=shown.scope, abroad=abroad)
    part = right.part(case.office, case.today)
    if part is None:
        return _open_part(dossier, case, right)
    return Entered(right) if part.allows(Event.ASSIGN) else Refused("life-cycle")


def is_readable(dossier: Dossier) -> bool:
    """True if the name, days and numbers of a dossier are possible."""
    days = [dossier.filed_on, dossier.sent_on]
    if dossier.licence is not None:
        days += (dossier.licence.begins, dossier.licence.until or 1)
    has_numbers = 0 <= dossier.moves < FINEST and all(1 <= number <= 45 for number in dossier.scope)
    return bool(dossier.right) and all(map(is_ordinal, days)) and has_numbers


def _right_of(dossier: Dossier) -> Right | None:
    """The right of a dossier, without parts and with its title elsewhere; None if the dossier describes no right."""
    kind, title = _KINDS.get(dossier.kind), title_of(dossier.tokens)
    if kind is None or title is None or not is_readable(dossier):
        return None
    return Right(
        id=dossier.right,
        kind=kind,
        origin=dossier.origin,
        filed_on=date.fromordinal(dossier.filed_on),
        words=dossier.words,
        scope=tuple(sorted(set(dossier.scope))),
        ipc=dossier.ipc,
        documents=dossier.documents,
        priority_of=RightId(""),
        title=title,
        parts=(),
        history=(),
        abroad=Abroad(dossier.filing, "elsewhere"),
    )


def title_of(shown: Tokens) -> Title | None:
    """The inverse of `tokens_of`; None for numbers that are no title."""
    tokens = []
    for number, version, owner, numerator, denominator in shown:
        if not (owner and 0 < number < FINEST and 0 < version < FINEST and 0 < numerator <= denominator <= FINEST):
            return None
        tokens.append(Token(number, version, PartyId(owner), Fraction(numerator, denominator)))
    numbers = [token.number for token in tokens]
    if sum(token.fraction for token in tokens) != 1 or numbers != sorted(set(numbers)):
        return None
    title = Title(tuple(tokens), numbers[-1])
    return title if all(denominator <= FINEST for _, _, denominator in title.owners()) else None


def _transfers(title: Title) -> int:
    """A number that every transfer raises, so that a late packet does not bring back former owners."""
    return sum(token.version for token in title.tokens)


def abroad_of(right: Right) -> Abroad:
    """What this ledger knows of the right on others."""
    return right.abroad or Abroad(right.history[0].entry)


def is_frozen(right: Right, today: date) -> bool:
    """True if an order stands in any live part."""
    return any(part.frozen_by for part in right.live_parts(today))
