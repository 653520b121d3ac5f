"""Rules for certificates for goods, and the test of whether a certificate is still true of its right.

A certificate for goods is an entry that names a batch and its holder. A further such entry hands the batch on.
Whether a certificate is genuine is checked in `ipchain.interop.certificate`.
"""

from collections.abc import Sequence
from datetime import date
from typing import Final

from msgspec.structs import replace

from ipchain.foundation.names import Digest, OfficeId
from ipchain.rights import clauses
from ipchain.rights.actions import Action, HandOver
from ipchain.rights.parts import RegisterPart
from ipchain.rights.recorded_act import RecordedAct
from ipchain.rights.right import GoodsBatch, Right
from ipchain.rights.ruling import Entered, Refused, RuleContext, Ruling
from ipchain.rights.view import EntryAt

OUTDATED_REASONS: Final = ("right-ended", "owner-changed", "goods-handed-on")
"""The reasons for which a genuine certificate is no longer true."""


def hand_over(act: HandOver, case: RuleContext, right: Right, part: RegisterPart) -> Ruling:
    """Let an owner certify a batch of goods under a live right, or its holder transfer it. `by` may be empty."""
    if not case.law.has(clauses.CERTIFICATES):
        return Refused("unreadable")
    if not part.is_live:
        return Refused("life-cycle")
    if not act.goods or not act.to:
        return Refused("name-missing")

    batch = right.find_goods_batch(act.goods)
    if batch is None:
        if act.by and not right.title.share_of(act.by):
            return Refused("not-owner")
    elif act.by and act.by != batch.holder:
        return Refused("not-holder")
    elif act.to == batch.holder:
        return Refused("same-party")
    return Entered(replace(right, goods=(*right.goods, GoodsBatch(act.goods, act.to, case.at))))


def find_entry_to_certify(right: Right) -> EntryAt:
    """Find the right's newest entry that is not a further recordal of an assignment or pledge.

    A verifier compares the owners with the parties of such an entry, but they may have sold since the first recordal.
    """
    further_entries = _find_further_entries(right)
    return next(position for position in reversed(right.history) if position.entry not in further_entries)


def find_own_entry_to_certify(right: Right, issuer: OfficeId, acts: Sequence[RecordedAct]) -> EntryAt:
    """Find the newest entry that agrees with the issuer's own title. `acts` are the dealings in the right's family.

    An entry in a register with other owners would contradict the issuer's extract.
    """
    registers = right.list_registers()
    office = issuer if issuer in registers else registers[0]
    owners = right.get_title_at(office).list_owners()
    transfers_by_entry = {act.entry: act.transfers for act in acts if act.transfers}
    further_entries = _find_further_entries(right)
    for position in reversed(right.history):
        if transfers := transfers_by_entry.get(position.entry):
            if any(office in transfer.offices for transfer in transfers):
                return position
        elif position.entry not in further_entries and right.get_title_at(position.office).list_owners() == owners:
            return position
    return right.history[0]


def _find_further_entries(right: Right) -> set[Digest]:
    first_entries = {recordal.contract: recordal.entry for recordal in reversed(right.recordals)}
    further_entries = {recordal.entry for recordal in right.recordals}.difference(first_entries.values())
    return further_entries - {licence.entry for licence in right.licences}


def find_outdated_reason(
    right: Right, issuer: OfficeId, entry: Digest, act: Action | None, *, entered_on: date, retitled: int, on: date
) -> str:
    """Return why a certificate of this entry is no longer true, or "" if it is true or the right lacks the entry.

    `retitled` is the length of the right's history when its owners or goods last changed. A certificate of the entry
    that ended the right stays true, and goods stay genuine when the right is assigned.
    """
    position = next((number for number, past in enumerate(right.history, 1) if past.entry == entry), None)
    if position is None:
        return ""

    issuers_part = right.find_part(issuer, on)
    corrections = {correction.at for correction in right.corrections}
    has_acted_since = any(later.office == issuer and later not in corrections for later in right.history[position:])
    if issuers_part is None:
        parts = right.list_parts_on(on)
    else:
        # If the issuer's part had ended and it certifies another register's entry, it speaks of the whole right.
        had_ended = (
            not issuers_part.is_live and issuers_part.status_history[-1].since <= entered_on and not has_acted_since
        )
        concerns_whole_right = had_ended and right.history[position - 1].office != issuer
        parts = right.list_parts_on(on) if concerns_whole_right else (issuers_part,)

    if parts and not any(part.is_live for part in parts):
        ended_on = max(part.status_history[-1].since for part in parts)
        if position < len(right.history) or ended_on > entered_on:
            return "right-ended"
    if isinstance(act, HandOver):
        batch = right.find_goods_batch(act.goods)
        is_latest_hand_over = batch is not None and batch.at.entry == entry
        return "" if is_latest_hand_over else "goods-handed-on"
    return "owner-changed" if retitled > position else ""
