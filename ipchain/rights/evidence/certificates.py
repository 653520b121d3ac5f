"""Rules for certificates for goods, the choice of the entry to certify, and whether a certificate is still true.

A certificate for goods is an entry that names a batch and its holder. A further such entry hands the batch on.
Whether a certificate is genuine is checked in `ipchain.interop.certificate`.
"""

from collections.abc import Iterator, Sequence
from datetime import date
from typing import Final

from msgspec.structs import replace

from ipchain.foundation.names import Digest, OfficeId
from ipchain.rights.actions import Action, Assign, HandOver, Holding, License
from ipchain.rights.dealings.divisions import ACTS_ON_NAMED_RIGHT
from ipchain.rights.legal_effects.legal_effect import INTERNATIONAL_BUREAU
from ipchain.rights.office_law import clauses
from ipchain.rights.records.family import RightLookup, has_designations_kept_by, list_family, walk_family
from ipchain.rights.records.holdings import list_holdings
from ipchain.rights.records.parts import RegisterPart
from ipchain.rights.records.recorded_act import RecordedAct
from ipchain.rights.records.right import GoodsBatch, Right
from ipchain.rights.records.ruling import Entered, Refused, RuleContext, Ruling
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

    family = list_rights_sharing_goods(right, case.ledger.right, spans_divisions=case.law.has(clauses.RESOLVED_SCOPE))
    batch = find_newest_hand_over(act.goods, right, family)
    if batch is None:
        if act.by and not right.title.share_of(act.by):
            return Refused("not-owner")
    elif act.by and act.by != batch.holder:
        return Refused("not-holder")
    elif act.to == batch.holder:
        return Refused("same-party")

    # The heights of two ledgers give no order, so the right also lists the hand-overs that this one follows.
    predecessors: list[GoodsBatch] = []
    if any(member.cross_ledger is not None for member in family):
        predecessors = [earlier for earlier in _list_open_hand_overs(act.goods, family) if earlier not in right.goods]
    return Entered(replace(right, goods=(*right.goods, *predecessors, GoodsBatch(act.goods, act.to, case.at))))


def list_rights_sharing_goods(right: Right, find_right: RightLookup, *, spans_divisions: bool) -> list[Right]:
    """List the rights on which this right's batches are handed over: under `resolved-scope`, its whole family."""
    return list_family(right, find_right) if spans_divisions else [right]


def find_newest_hand_over(name: str, right: Right, family: Sequence[Right]) -> GoodsBatch | None:
    """Find the newest hand-over of a batch on the right, or on another member of its family."""
    open_hand_overs = _list_open_hand_overs(name, family)
    return open_hand_overs[-1] if open_hand_overs else right.find_goods_batch(name)


def _list_open_hand_overs(name: str, family: Sequence[Right]) -> list[GoodsBatch]:
    """List the hand-overs of a batch after which no member has another, by height.

    Of those from two ledgers, neither knew of the other. Their order is arbitrary, but the same on both.
    """
    last_hand_overs: set[GoodsBatch] = set()
    followed_hand_overs: set[GoodsBatch] = set()
    for member in family:
        batches = [batch for batch in member.goods if batch.name == name]
        last_hand_overs.update(batches[-1:])
        followed_hand_overs.update(batch for batch in batches if batch != batches[-1])
    open_hand_overs = last_hand_overs - followed_hand_overs or last_hand_overs
    return sorted(open_hand_overs, key=lambda batch: (batch.at.height, batch.at.index, batch.at.entry))


def find_division_to_certify(right: Right, issuer: OfficeId, goods: str, on: date, find_right: RightLookup) -> Right:
    """Find the division with the newest hand-over of these goods, or else the first that has the issuer's part.

    It is the right itself if that qualifies, or if no division does.
    """
    if goods:
        family = list_family(right, find_right)
        batch = find_newest_hand_over(goods, right, family)
        if batch is None:
            return right
        candidates = [member for member in family if batch.at in member.history]
        candidates = [member for member in candidates if member.find_goods_batch(goods) == batch]
    else:
        holdings = list_holdings(walk_family(right.id, find_right), on)
        candidates = [holding.right for holding in holdings if holding.office == issuer]
    if not candidates or any(candidate.id == right.id for candidate in candidates):
        return right
    return candidates[0]


def find_entry_to_certify(right: Right) -> EntryAt:
    """Find the right's newest entry that is not a further recordal of an assignment or pledge.

    A verifier compares the owners with the parties of such an entry, but they may have sold since the first recordal.
    """
    further_entries = _find_further_entries(right)
    return next(position for position in reversed(right.history) if position.entry not in further_entries)


def list_own_entries_to_certify(
    right: Right, issuer: OfficeId, acts: Sequence[RecordedAct], on: date, find_right: RightLookup
) -> Iterator[EntryAt]:
    """Yield the entries that can stand for the issuer's own title, newest first. `acts` are the family's dealings.

    A division's history has entries that were made on its parent. So it is not enough that an entry is in it.
    """
    owners = right.get_title_at(_find_attested_register(right, issuer)).list_owners()
    own_transfers = collect_own_transfers(right, issuer, acts)
    other_entries = _find_further_entries(right).union(act.entry for act in acts if act.transfers)
    for position in reversed(right.history):
        if position.entry in own_transfers:
            yield position
        elif position.entry not in other_entries:
            has_same_owners = right.get_title_at(position.office).list_owners() == owners
            if has_same_owners and not _find_division_at(position.office, right, on, find_right):
                yield position


def collect_own_transfers(right: Right, issuer: OfficeId, acts: Sequence[RecordedAct]) -> set[Digest]:
    """Collect the entries that changed this right's owners or goods in the register that the issuer attests."""
    office = _find_attested_register(right, issuer)
    return {
        act.entry
        for act in acts
        for transfer in act.transfers
        if office in transfer.offices and right.id in {transfer.right, transfer.division}
    }


def _find_attested_register(right: Right, issuer: OfficeId) -> OfficeId:
    """Find the register whose owners the issuer's extract shows: its own, or else the one that has `Right.title`."""
    if issuer == INTERNATIONAL_BUREAU:
        has_own_title = has_designations_kept_by(issuer, right)
    else:
        has_own_title = any(part.office == issuer for part in right.parts)
    if has_own_title:
        return issuer
    registers = right.list_registers()
    return right.origin if right.origin in registers else registers[0]


def find_other_division(right: Right, office: OfficeId, act: Action | None, on: date, find_right: RightLookup) -> str:
    """Find the relative through which an act at this office reached the right. Empty if it needs no explaining.

    That is the one with a part at the office. Or it is the one that the act names: with a title for each register, an
    office judges a request for a division that it has not split off on the right that has these classes there.
    """
    if act is None or isinstance(act, ACTS_ON_NAMED_RIGHT):
        return ""
    if not f"{right.id}/".startswith(f"{act.right}/"):
        return act.right
    return _find_division_at(office, right, on, find_right) if may_reach_other_offices(act) else ""


def may_reach_other_offices(act: Action | Holding) -> bool:
    """Return whether a verifier expects a status at the act's office, but the act can reach divisions without one."""
    match act:
        case Assign():
            return not act.ordered and not act.territory
        case License():
            return not act.ordered
        case _:
            return False


def _find_division_at(office: OfficeId, right: Right, on: date, find_right: RightLookup) -> str:
    """Find a right of the same family with a part at this office. Empty if there is none, or this right has one."""
    if right.find_part(office, on):
        return ""
    return next((member.id for member in list_family(right, find_right) if member.find_part(office, on)), "")


def _find_further_entries(right: Right) -> set[Digest]:
    first_entries = {recordal.contract: recordal.entry for recordal in reversed(right.recordals)}
    further_entries = {recordal.entry for recordal in right.recordals}.difference(first_entries.values())
    return further_entries - {licence.entry for licence in right.licences}


def find_outdated_reason(
    right: Right,
    issuer: OfficeId,
    entry: Digest,
    act: Action | None,
    *,
    entered_on: date,
    retitled: int,
    on: date,
    family: Sequence[Right] = (),
) -> str:
    """Return why a certificate of this entry is no longer true, or "" if it is true or the right lacks the entry.

    `retitled` is the length of the right's history when its owners or goods last changed. A certificate of the entry
    that ended the right stays true, and goods stay genuine when the right is assigned. They may have been handed on
    under any right in `family`.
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
        batch = find_newest_hand_over(act.goods, right, family)
        is_latest_hand_over = batch is not None and batch.at.entry == entry
        return "" if is_latest_hand_over else "goods-handed-on"
    return "owner-changed" if retitled > position else ""
