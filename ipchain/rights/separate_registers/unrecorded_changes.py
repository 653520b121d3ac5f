"""Finds the changes of owner that other registers have entered, and one office has not (`own_register`).

A change is an assignment, or a decision that awards the title. A `record` enters them, and under
`registers: cross-checked` they bar a grantor who has given up its title elsewhere.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from datetime import date
from fractions import Fraction

from msgspec.structs import replace

from ipchain.foundation.names import Digest, OfficeId, PartyId, RightId
from ipchain.rights.actions import Assign, Challenge, Correct, Extend, License
from ipchain.rights.evidence.certificates import collect_own_transfers
from ipchain.rights.legal_effects.legal_effect import INTERNATIONAL_BUREAU
from ipchain.rights.legal_effects.title_awards import is_award_of_designation
from ipchain.rights.prosecution.validation import is_validation_in
from ipchain.rights.records.family import has_designations_kept_by
from ipchain.rights.records.licences import goods_overlap
from ipchain.rights.records.recorded_act import RecordedAct
from ipchain.rights.records.right import Right
from ipchain.rights.records.title import Title, give_whole_title, transfer_share


def find_coverage(
    act: RecordedAct, family: Sequence[Right], acts: Sequence[RecordedAct], today: date
) -> tuple[tuple[OfficeId, str], ...]:
    """Find `RecordedAct.coverage`: the offices that had the right, or its application, on the day of the request."""
    action = act.action
    if not isinstance(action, Assign | License | Challenge):
        return ()
    if isinstance(action, Challenge):
        territory = find_sold_territory(action.right, acts)
    else:
        territory = act.licensed_offices or action.territory
    requested_on = act.all_days.received_on

    bars: dict[OfficeId, str] = {}
    for right in family:
        filing_days = {part.office: part.filed_on for part in right.list_parts_on(today) if part.is_live}
        filing_days |= {designation.office: designation.asked_on for designation in right.pending_designations}
        for office, filed_on in filing_days.items():
            if office == INTERNATIONAL_BUREAU or filed_on > requested_on or office not in (territory or (office,)):
                continue
            is_concerned = goods_overlap(action.part_of, right.nice_classes)
            own_right = right.seen_from(office) if act.spans_divisions else right
            bars[office] = bars.get(office) or (find_bar(action, own_right, office, today) if is_concerned else "")
            if not right.is_national_at(office) and has_designations_kept_by(INTERNATIONAL_BUREAU, right):
                bars[INTERNATIONAL_BUREAU] = ""
    if act.spans_divisions and any(is_award_of_designation(act, right) for right in family):
        bars.pop(INTERNATIONAL_BUREAU, None)  # its entry would count for every designation
    return tuple(sorted(bars.items()))


def find_sold_territory(division: RightId, acts: Sequence[RecordedAct]) -> tuple[OfficeId, ...]:
    """Find the offices for which a division was sold. Empty if it was for all, or the right is no division."""
    sources = (transfer.source for act in acts for transfer in act.transfers if transfer.division == division)
    source = next(sources, None)
    sale = next((act.action for act in acts if act.entry == source), None)
    return sale.territory if isinstance(sale, Assign) else ()


def find_bar(action: Assign | License | Challenge, right: Right, office: OfficeId, today: date) -> str:
    """Return the reason code of an order in this register that forbids the dealing, or ""."""
    if isinstance(action, Challenge):
        return ""
    part = right.find_part(office, today)
    if part is not None and part.frozen_by:
        return "frozen"

    parties = (action.assignor, action.assignee) if isinstance(action, Assign) else (action.licensor, action.licensee)
    for interest in right.list_active_interests(today):
        if interest.office != office or interest.holder in (*parties, *action.consent):
            continue
        if interest.sort == "seizure":
            return "seized"
        if interest.sort == "insolvency" and interest.debtor == parties[0]:
            return "insolvent"
    return ""


def list_recorded_contracts(acts: Sequence[RecordedAct], office: OfficeId) -> set[str]:
    """List the keys of the contracts and awards that have changed the title in this office's register."""
    keys = {act.entry: act.contract_key for act in acts}
    return {keys[transfer.source] for act in acts for transfer in act.transfers if office in transfer.offices}


def find_last_transfer(right: Right, office: OfficeId, acts: Sequence[RecordedAct]) -> int:
    """Find the length of the right's history when its owners or goods last changed in a register. 0 if never."""
    entries = collect_own_transfers(right, office, acts)
    return max((length for length, position in enumerate(right.history, 1) if position.entry in entries), default=0)


def list_unrecorded_changes(acts: Sequence[RecordedAct], office: OfficeId) -> list[RecordedAct]:
    """List the first entry of each change that this register lacks. `acts` are the family's, in ledger order.

    From the edition 2027-06, a contract keeps the place of its first entry, even if only a later one covers the office.
    """
    entered_acts = [act for act in acts if not act.refusal and not act.pending_on]
    closed_keys = list_recorded_contracts(entered_acts, office)
    changes: dict[str, RecordedAct] = {}
    for place, act in enumerate(entered_acts):
        action = act.action
        if settles_title(act, office):
            closed_keys.update(earlier_act.contract_key for earlier_act in entered_acts[:place])
            changes.clear()
        elif isinstance(action, Assign | Challenge) and office in dict(act.coverage):
            changes.setdefault(act.contract_key, act)
    if any(change.spans_divisions for change in changes.values()):
        changes = {act.contract_key: changes[act.contract_key] for act in entered_acts if act.contract_key in changes}
    assignees = map_corrected_assignees(entered_acts)
    return [correct_assignee(change, assignees) for key, change in changes.items() if key not in closed_keys]


def settles_title(act: RecordedAct, office: OfficeId) -> bool:
    """Return whether an accepted entry leaves earlier contracts no claim here: a new filing, an award or an order."""
    action = act.action
    if isinstance(action, Extend):
        return office in action.to and office != INTERNATIONAL_BUREAU and not is_validation_in(action, office)
    is_decision = act.is_award or (isinstance(action, Assign) and action.ordered)
    return is_decision and any(office in transfer.offices and not transfer.division for transfer in act.transfers)


def map_corrected_assignees(acts: Sequence[RecordedAct]) -> dict[Digest, PartyId]:
    """Map the entries of each corrected contract to its true assignee.

    A correction names a contract's first entry, but another may be the first to cover an office. Up to the edition
    2027-05, it reaches only the entry that it names.
    """
    corrections = [(act, act.action) for act in acts if isinstance(act.action, Correct)]
    if not corrections:
        return {}
    keys = {act.entry.hex(): act.contract_key for act in acts}
    entries_by_key: dict[str, list[Digest]] = {}
    for act in acts:
        entries_by_key.setdefault(act.contract_key, []).append(act.entry)

    assignees: dict[Digest, PartyId] = {}
    for act, correction in corrections:
        for entry in entries_by_key.get(keys.get(correction.entry, ""), ()):
            if act.spans_divisions or entry.hex() == correction.entry:
                assignees[entry] = PartyId(correction.value)
    return assignees


def correct_assignee(sale: RecordedAct, assignees: Mapping[Digest, PartyId]) -> RecordedAct:
    """Return an assignment with the party that its contract names. `assignees` are the corrected ones, by entry."""
    if not isinstance(sale.action, Assign) or sale.entry not in assignees:
        return sale
    return replace(sale, action=replace(sale.action, assignee=assignees[sale.entry]))


def apply_changes(title: Title, changes: Iterable[RecordedAct]) -> Title:
    """Return the title after those of the changes that continue its chain."""
    for change in changes:
        action = change.action
        if isinstance(action, Assign):
            share = Fraction(action.share_numerator, action.share_denominator)
            title = transfer_share(title, action.assignor, action.assignee, share) or title
        elif isinstance(action, Challenge):
            title = give_whole_title(title, action.by)
    return title


def find_title_on_ledger(right: Right, office: OfficeId, acts: Sequence[RecordedAct]) -> Title:
    """Find the title that a register would have if it followed the other offices' changes of all its goods."""
    changes = (
        change for change in list_unrecorded_changes(acts, office) if not _is_award_elsewhere(change, office, acts)
    )
    scope = set(right.nice_classes)
    whole_changes = (change for change in changes if scope <= set(get_changed_goods(change) or scope))
    return apply_changes(right.get_title_at(office), whole_changes)


def _is_award_elsewhere(change: RecordedAct, office: OfficeId, acts: Sequence[RecordedAct]) -> bool:
    """Return whether a change awards a division that was sold only for other offices."""
    if not change.is_award:
        return False
    sources = {
        transfer.source
        for act in acts
        for transfer in act.transfers
        if transfer.division and f"{change.action.right}/".startswith(f"{transfer.division}/")
    }
    sales = (act for act in acts if act.entry in sources and isinstance(act.action, Assign) and act.action.territory)
    covered_offices = [dict(sale.coverage) for sale in sales]
    return bool(covered_offices) and all(office not in offices for offices in covered_offices)


def get_changed_goods(change: RecordedAct) -> tuple[int, ...]:
    """Return the classes of a change. Empty if it is for all."""
    assert isinstance(change.action, Assign | Challenge), change
    return change.action.part_of


def list_divisions_made_by(contract_key: str, acts: Sequence[RecordedAct]) -> Iterator[RightId]:
    """Yield the divisions that any register has split off for this contract or award."""
    sources = {act.entry for act in acts if act.contract_key == contract_key}
    for act in acts:
        for transfer in act.transfers:
            if transfer.division and transfer.source in sources:
                yield RightId(transfer.division)
