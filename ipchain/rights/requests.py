"""What one ledger asks of another that has the whole record: an extension, a recognition, or to take the title.

Each is an ordinary act of the receiving office. An extension is its `answer`, and a recognition a `license`. A move
changes only the title's keeper, and is also an extension where that office has no part.

Not here: the editions before 2027-01, whose packets are partial pictures (`crossing`).
"""

from collections.abc import Collection
from typing import Final

from msgspec import Struct
from msgspec.structs import replace

from ipchain.names import OfficeId, RightId
from ipchain.rights import crossing, filing, routes
from ipchain.rights.actions import Answer, Extend, License
from ipchain.rights.crossing import Cargo, Dossier, LicenceTerms
from ipchain.rights.dealing import license_use
from ipchain.rights.lifecycle import Event
from ipchain.rights.register import Registers
from ipchain.rights.right import Right, shared
from ipchain.rights.ruling import Entered, Refused, RuleContext, Ruling
from ipchain.rights.title import Title

_NOBODY: Final = OfficeId("")


class Sent(Struct, frozen=True):
    """The right after a request left, and what the receiver is told. `licence` is as it was first entered."""

    ruling: Entered
    dossier: Dossier
    licence: License | None = None


class RequestDecision(Struct, frozen=True):
    """What the receiver made of a request, and the act that it amounts to. A declined extension leaves a part."""

    ruling: Ruling
    act: Answer | License | None = None


# ---- the sender ---------------------------------------------------------------------------------


def send(
    cargo: Cargo,
    name: RightId,
    to: OfficeId,
    entry: str,
    case: RuleContext,
    registers: Registers,
    shares: Collection[str],
) -> Sent | Refused:
    """Judge a `send`. `entry` names a licence, in hexadecimal. An extension leaves with its `extend` entry."""
    right = case.ledger.right(name)
    if cargo == "extension":
        return Refused("other-mechanism")
    if right is None:
        return Refused("unknown-right")
    if right.title_place == "moving":
        return Refused("title-in-transit")
    if not to:
        return Refused("nothing-asked")
    if cargo == "licence":
        return _show_licence(shared(right), to, entry, case, registers)
    if right.title_place != "here":
        return Refused("title-elsewhere")
    if reason := refusal_to_leave(right, to, case) or ("" if "interests" in shares else crossing.barred(right, case)):
        return Refused(reason)
    abroad = crossing.abroad_of(shared(right))
    right = replace(right, abroad=replace(abroad, title="moving", moves=abroad.moves + 1))
    return Sent(_noted(right, case), crossing.dossier_of(right, case.today, None))


def refusal_to_leave(right: Right, to: OfficeId, case: RuleContext) -> str:
    """Why the title cannot go from this office to that one. It may leave an ended part for a live one."""
    own = right.part(case.office, case.today)
    if own is None:
        return "no-part-here"
    if not (right.part(to, case.today) or own).allows(Event.ASSIGN):
        return "life-cycle"
    return "frozen" if crossing.is_frozen(right, case.today) else ""


def _show_licence(right: Right, to: OfficeId, entry: str, case: RuleContext, registers: Registers) -> Sent | Refused:
    licence = next((one for one in right.licences if one.entry.hex() == entry), None)
    first = next((act for act in registers.acts_on(right.id) if act.entry.hex() == entry), None)
    if licence is None or first is None or not isinstance(first.action, License):
        return Refused("entry-unknown")
    if to not in licence.territory:
        return Refused("outside-territory")
    # The receiver judges it by the owners at its first entry.
    tokens = tuple((number, 1, *owner) for number, owner in enumerate(first.owners, 1))
    dossier = replace(crossing.dossier_of(right, case.today, crossing.terms_of(licence)), tokens=tokens)
    return Sent(Entered(right), dossier, first.action)


def withdraw(right: Right, office: OfficeId, case: RuleContext, *, taken: bool) -> Entered:
    """End a designation whose part will not be published. If the office took it, the part counts as live."""
    abroad = crossing.abroad_of(right)
    rest = replace(
        right,
        awaiting=tuple(one for one in right.awaiting if one.office != office),
        tacit=tuple(one for one in right.tacit if one.office != office),
    )
    if taken and right.designation(office):
        rest = replace(rest, abroad=replace(abroad, offices=tuple(sorted({*abroad.offices, office}))))
    return _noted(rest, case)


# ---- the receiver -------------------------------------------------------------------------------


def take(
    cargo: Cargo,
    right: Right,
    dossier: Dossier | None,
    licence: License | None,
    case: RuleContext,
    registers: Registers,
) -> RequestDecision:
    """Judge a request under the law of the receiving office."""
    if cargo == "extension":
        return _answer(right, case, registers)
    title = crossing.title_of(dossier.tokens) if dossier else None
    if dossier is None or title is None or not crossing.is_readable(dossier):
        return RequestDecision(Refused("unreadable"))
    abroad = crossing.abroad_of(right)
    if dossier.filing != abroad.filing:
        return RequestDecision(Refused("right-exists"))
    if cargo == "licence":
        if dossier.licence is None or licence is None:
            return RequestDecision(Refused("unreadable"))
        return recognise(licence, dossier.licence, title, right, case)
    if abroad.title == "here" or dossier.moves <= abroad.moves:
        return RequestDecision(Refused("right-exists"))
    judged = arrive(right, case, registers)
    if isinstance(judged.ruling, Refused) or judged.ruling.reason:
        return judged
    right = judged.ruling.right
    unseen = {office for office in (*abroad.offices, *dossier.offices) if not right.part(office, case.today)}
    abroad = replace(abroad, title="here", moves=dossier.moves, offices=tuple(sorted(unseen)))
    return RequestDecision(
        Entered(replace(right, title=title, scope=tuple(sorted({*dossier.scope})), abroad=abroad)), judged.act
    )


def arrive(right: Right, case: RuleContext, registers: Registers) -> RequestDecision:
    """Judge whether this office can take the title, and open its part if it has none."""
    part = right.part(case.office, case.today)
    if part is not None and not part.allows(Event.ASSIGN):
        return RequestDecision(Refused("life-cycle"))
    if crossing.is_frozen(right, case.today):
        return RequestDecision(Refused("frozen"))
    if part is not None:
        return RequestDecision(_noted(right, case))
    origin = right.part(right.origin, case.today)
    if origin is not None and not origin.allows(Event.EXTEND) and not right.designation(case.office):
        return RequestDecision(Refused("life-cycle"))
    asked = right if right.designation(case.office) else routes.designate(right, Extend(right.id, (case.office,)), case)
    return RequestDecision(asked) if isinstance(asked, Refused) else _answer(asked, case, registers)


def _answer(right: Right, case: RuleContext, registers: Registers) -> RequestDecision:
    act = registers.answer_to(case.office, right)
    ruling = filing.answer(act, case, right)
    if isinstance(ruling, Refused):
        return RequestDecision(ruling)
    return RequestDecision(Entered(ruling.right.entered(replace(case.at, office=case.office)), reason=act.reason), act)


def recognise(first: License, terms: LicenceTerms, owners: Title, right: Right, case: RuleContext) -> RequestDecision:
    """Judge a licence of another ledger for this office's territory, by the owners at its `first` entry."""
    today, abroad = case.today.toordinal(), crossing.abroad_of(right)
    act = replace(
        crossing.licence_asked(right.id, terms, case.office, case.today),
        signed_on=first.signed_on or (terms.begins if terms.begins < today else 0),
        consent=first.consent,
        knew_of=first.knew_of,
    )
    if reason := crossing.refusal_to_recognise(terms, case, right):
        return RequestDecision(Refused(reason), None if reason == "already-recognised" else act)
    part = right.part(case.office, case.today)
    assert part is not None, right.id
    ruling = license_use(act, case, replace(right, title=owners), part)
    if isinstance(ruling, Refused):
        return RequestDecision(ruling, act)
    abroad = replace(abroad, recognised=(*abroad.recognised, (terms.entry, case.office)))
    entered = replace(ruling.right, title=right.title, abroad=abroad).entered(replace(case.at, office=case.office))
    return RequestDecision(Entered(entered), act)


def _noted(right: Right, case: RuleContext) -> Entered:
    """The right with an entry on its record that is no act of an office."""
    return Entered(right.entered(replace(case.at, office=_NOBODY)))
