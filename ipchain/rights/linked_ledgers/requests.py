"""Rules for requests between ledgers that share a right's record: to extend it, recognise a licence, or take the title.

Each request becomes an ordinary act of the receiving office: an extension its `answer`, and a recognition a `license`.
Moving the title changes only which ledger keeps it, and also extends the right if the receiving office has no part.

Not here: the editions before 2027-01, whose packets carry only a part of the record (`crossing`).
"""

from collections.abc import Collection
from typing import Final

from msgspec import Struct
from msgspec.structs import replace

from ipchain.foundation.names import OfficeId, RightId
from ipchain.rights.actions import Answer, Extend, License
from ipchain.rights.dealings.dealing import record_licence
from ipchain.rights.life_cycles.lifecycle import Event
from ipchain.rights.linked_ledgers import crossing
from ipchain.rights.linked_ledgers.crossing import Cargo, Dossier, LicenceTerms
from ipchain.rights.office_law import clauses
from ipchain.rights.prosecution import filing, routes
from ipchain.rights.records.right import Right, mark_as_shared
from ipchain.rights.records.ruling import Entered, Refused, RuleContext, Ruling
from ipchain.rights.records.title import Title
from ipchain.rights.register import Registers

_NO_OFFICE: Final = OfficeId("")


class OutgoingRequest(Struct, frozen=True):
    """A request that leaves this ledger: the right afterwards, and the dossier for the receiver.

    `licence` is the action by which the licence to be recognised was first entered.
    """

    ruling: Entered
    dossier: Dossier
    licence: License | None = None


class RequestDecision(Struct, frozen=True):
    """The receiver's ruling on a request, and the act that it amounts to. A declined extension still opens a part."""

    ruling: Ruling
    act: Answer | License | None = None


# ---- the sender ---------------------------------------------------------------------------------


def judge_send(
    cargo: Cargo,
    name: RightId,
    to: OfficeId,
    entry: str,
    case: RuleContext,
    registers: Registers,
    shares: Collection[str],
) -> OutgoingRequest | Refused:
    """Judge a `judge_send`, which asks the office `to` to recognise a licence or to take the title.

    `entry` is the licence's entry, in hexadecimal. An extension is not sent this way, but with its `extend` entry.
    """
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
        return _send_licence(mark_as_shared(right), to, entry, case, registers)

    if right.title_place != "here":
        return Refused("title-elsewhere")
    reason = check_title_departure(right, to, case)
    if not reason and "interests" not in shares:
        reason = crossing.check_title_unencumbered(right, case)
    if reason:
        return Refused(reason)

    abroad = crossing.get_cross_ledger_state(mark_as_shared(right))
    right = replace(
        right, cross_ledger=replace(abroad, title_place="moving", title_move_count=abroad.title_move_count + 1)
    )
    return OutgoingRequest(_add_history_note(right, case), crossing.build_dossier(right, case.today, None))


def check_title_departure(right: Right, to: OfficeId, case: RuleContext) -> str:
    """Return the reason code for which the title cannot move to the office `to`, or "" if it can.

    The title may leave an ended part for a live one.
    """
    own_part = right.find_part(case.office, case.today)
    if own_part is None:
        return "no-part-here"
    deciding_part = right.find_part(to, case.today) or own_part
    if not deciding_part.allows(Event.ASSIGN):
        return "life-cycle"
    return "frozen" if crossing.is_frozen_anywhere(right, case.today) else ""


def _send_licence(
    right: Right, to: OfficeId, entry: str, case: RuleContext, registers: Registers
) -> OutgoingRequest | Refused:
    licence = next((licence for licence in right.licences if licence.entry.hex() == entry), None)
    original_act = next((act for act in registers.list_dealings(right.id) if act.entry.hex() == entry), None)
    if licence is None or original_act is None or not isinstance(original_act.action, License):
        return Refused("entry-unknown")
    if to not in licence.territory:
        return Refused("outside-territory")

    # The receiver judges the licence by who owned the right when it was first entered.
    tokens = tuple((number, 1, *owner) for number, owner in enumerate(original_act.owners, 1))
    dossier = replace(crossing.build_dossier(right, case.today, crossing.build_licence_terms(licence)), tokens=tokens)
    return OutgoingRequest(Entered(right), dossier, original_act.action)


def withdraw_designation(right: Right, office: OfficeId, case: RuleContext, *, taken: bool) -> Entered:
    """End a designation whose part will not be published. If the office accepted it (`taken`), it counts as live."""
    abroad = crossing.get_cross_ledger_state(right)
    updated_right = replace(
        right,
        pending_designations=tuple(
            designation for designation in right.pending_designations if designation.office != office
        ),
        tacit=tuple(part for part in right.tacit if part.office != office),
    )
    if taken and right.find_designation(office):
        offices = tuple(sorted({*abroad.remote_offices, office}))
        updated_right = replace(updated_right, cross_ledger=replace(abroad, remote_offices=offices))
    return _add_history_note(updated_right, case)


# ---- the receiver -------------------------------------------------------------------------------


def judge_request(
    cargo: Cargo,
    right: Right,
    dossier: Dossier | None,
    licence: License | None,
    case: RuleContext,
    registers: Registers,
) -> RequestDecision:
    """Judge a request under the law of the receiving office."""
    if cargo == "extension":
        return _answer_designation(right, case, registers)

    title = crossing.parse_title(dossier.tokens) if dossier else None
    if dossier is None or title is None or not crossing.is_valid_dossier(dossier):
        return RequestDecision(Refused("unreadable"))
    abroad = crossing.get_cross_ledger_state(right)
    if dossier.filing != abroad.filing_entry:
        return RequestDecision(Refused("right-exists"))
    if cargo == "licence":
        if dossier.licence is None or licence is None:
            return RequestDecision(Refused("unreadable"))
        return judge_recognition(licence, dossier.licence, title, right, case)

    if abroad.title_place == "here" or dossier.moves <= abroad.title_move_count:
        return RequestDecision(Refused("right-exists"))
    decision = judge_title_arrival(right, case, registers)
    if isinstance(decision.ruling, Refused) or decision.ruling.reason:
        return decision

    right = decision.ruling.right
    offices_abroad = {
        office for office in (*abroad.remote_offices, *dossier.offices) if not right.find_part(office, case.today)
    }
    abroad = replace(
        abroad, title_place="here", title_move_count=dossier.moves, remote_offices=tuple(sorted(offices_abroad))
    )
    updated_right = replace(right, title=title, nice_classes=tuple(sorted({*dossier.scope})), cross_ledger=abroad)
    return RequestDecision(Entered(updated_right), decision.act)


def judge_title_arrival(right: Right, case: RuleContext, registers: Registers) -> RequestDecision:
    """Judge whether this office can take the title, and open its part if it has none."""
    part = right.find_part(case.office, case.today)
    if part is not None and not part.allows(Event.ASSIGN):
        return RequestDecision(Refused("life-cycle"))
    if crossing.is_frozen_anywhere(right, case.today):
        return RequestDecision(Refused("frozen"))
    if part is not None:
        return RequestDecision(_add_history_note(right, case))
    if right.find_designation(case.office):
        return _answer_designation(right, case, registers)

    origin_part = right.find_part(right.origin, case.today)
    if origin_part is not None and not origin_part.allows(Event.EXTEND):
        return RequestDecision(Refused("life-cycle"))
    designated_right = routes.designate(right, Extend(right.id, (case.office,)), case)
    if isinstance(designated_right, Refused):
        return RequestDecision(designated_right)
    return _answer_designation(designated_right, case, registers)


def _answer_designation(right: Right, case: RuleContext, registers: Registers) -> RequestDecision:
    """Enter the answer that this office's law requires to its designation."""
    act = registers.build_answer(case.office, right)
    ruling = filing.answer(act, case, right)
    if isinstance(ruling, Refused):
        return RequestDecision(ruling)
    updated_right = ruling.right.with_history_entry(replace(case.at, office=case.office))
    return RequestDecision(Entered(updated_right, reason=act.reason, grounds=ruling.grounds), act)


def judge_recognition(
    original: License, terms: LicenceTerms, owners: Title, right: Right, case: RuleContext
) -> RequestDecision:
    """Judge another ledger's licence for this office's territory. `owners` are those at its `original` entry."""
    today = case.today.toordinal()
    abroad = crossing.get_cross_ledger_state(right)
    act = replace(
        crossing.build_licence_request(right.id, terms, case, original.signed_on),
        signed_on=original.signed_on or (terms.begins_on if terms.begins_on < today else 0),
        consent=original.consent,
        notice_of=original.notice_of,
    )
    licensed_states = tuple(code for code in original.territory if code in case.law.profile.member_states)
    if licensed_states and case.office not in original.territory:
        act = replace(act, territory=licensed_states)
    if reason := crossing.check_licence_recognition(terms, case, right):
        return RequestDecision(Refused(reason), None if reason == "already-recognised" else act)

    part = right.find_part(case.office, case.today)
    assert part is not None, right.id
    ruling = record_licence(act, case, replace(right, title=owners), part)
    if isinstance(ruling, Refused):
        return RequestDecision(ruling, act)

    abroad = replace(abroad, recognised_licences=(*abroad.recognised_licences, (terms.entry, case.office)))
    own_recordals = (
        replace(recordal, office=case.office, reference=case.reference, entry=case.at.entry, is_extract=True)
        for recordal in right.recordals
        if recordal.entry == terms.entry and case.law.has(clauses.CONTRACT_ONCE)
    )
    recordals = (*right.recordals, *own_recordals)
    updated_right = replace(ruling.right, title=right.title, cross_ledger=abroad, recordals=recordals)
    return RequestDecision(Entered(updated_right.with_history_entry(replace(case.at, office=case.office))), act)


def _add_history_note(right: Right, case: RuleContext) -> Entered:
    """Add the entry to the right's history without attributing it to any office."""
    return Entered(right.with_history_entry(replace(case.at, office=_NO_OFFICE)))
