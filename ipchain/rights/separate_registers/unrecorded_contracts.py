"""Prepares the contracts that an office has not recorded for its law's ranking (`own_reading`).

Each becomes a pending dealing. One whose grantor has already sold, on this register or by an earlier such contract, is
a claim, as if the office had refused it (`deal_history`).
"""

from collections.abc import Iterable, Mapping, Sequence
from fractions import Fraction
from itertools import chain
from typing import Final

from msgspec.structs import replace

from ipchain.foundation.names import PartyId, RightId
from ipchain.rights.actions import Assign, License, Pledge
from ipchain.rights.dealings.divisions import get_grantor
from ipchain.rights.legal_effects.deal_history import Shares, build_shares
from ipchain.rights.office_law.legal_profile import LegalProfile, collect_regions
from ipchain.rights.records.family import is_within
from ipchain.rights.records.licences import Licence, drop_related_licences, find_conflicting_licences, renumber_licences
from ipchain.rights.records.recorded_act import RecordedAct
from ipchain.rights.records.right import Right
from ipchain.rights.view import Owners

REFUSALS_OF_ONE_REGISTER: Final = frozenset(
    {
        *("not-owner", "frozen", "seized", "insolvent", "consent-missing", "must-move-together", "not-entitled"),
        *("no-part-here", "life-cycle", "office-not-concerned", "only-at-wipo", "recordal-too-late"),
        *("goods-outside-right", "territory-outside-right", "several-divisions", "whole-region-only"),
        *("partial-not-allowed", "not-transferable", "not-licensable", "term-beyond-right", "exclusive-conflict"),
        *("licence-not-recordable", "sublicence-not-recordable", "already-pledged"),
    }
)
"""The refusals that rest on the refusing office's register or law, and so say nothing of the contract elsewhere."""


def mark_as_unrecorded(act: RecordedAct, ledger_order: tuple[int, int], *, is_own: bool, bar: str = "") -> RecordedAct:
    """Turn a request into a pending dealing. `is_own` says that its register counts here, but has not entered it.

    `bar` is the reason code of an order in this register that forbids it.
    """
    action = act.action
    is_cross_checked = is_own and _has_share(act, build_shares(act.owners))
    if is_cross_checked and act.refusal:
        return replace(act, ledger_order=ledger_order)

    refusal = "" if act.refusal in REFUSALS_OF_ONE_REGISTER else act.refusal
    if isinstance(action, Assign):
        if not _get_share(act) or action.assignor == action.assignee:
            refusal = act.refusal
        action = replace(action, ordered=False)
    days = act.all_days.counted_from("entry" if is_own else "request")
    return replace(
        act,
        action=action,
        refusal=refusal or bar,
        days=days,
        executed_on=min(days.received_on, act.executed_on),
        divided_right="",
        pending_on=max(act.pending_on or act.executed_on, act.executed_on),
        ledger_order=ledger_order,
    )


def judge_unrecorded(
    contracts: Iterable[RecordedAct], entries: Sequence[RecordedAct], rights: Mapping[RightId, Right]
) -> list[RecordedAct]:
    """Follow the title through the unrecorded contracts, in order of request, after the office's `entries`."""
    shares = {
        (right.id, nice_class): build_shares(right.title.list_owners())
        for right in rights.values()
        for nice_class in right.nice_classes or (0,)
    }

    def list_shares(act: RecordedAct) -> list[Shares]:
        right = rights[act.action.right]
        classes = set(getattr(act.action, "part_of", ())).intersection(right.nice_classes)
        return [shares[right.id, nice_class] for nice_class in sorted(classes) or right.nice_classes or (0,)]

    owners = {PartyId(party) for act in entries for party, _, _ in act.owners}
    licensees = set()
    for act in entries:
        if isinstance(act.action, Assign) and act.refusal == "not-owner" and act.action.assignor in owners:
            owners.add(act.action.assignee)  # its claim may prevail
        elif isinstance(act.action, Assign) and act.pending_on and act.owners and not act.refusal:
            _move_share(list_shares(act), act.action, _get_share(act))
        elif isinstance(act.action, License) and act.action.sublicence and not act.refusal:
            licensees.add(act.action.licensee)

    judged_acts: list[RecordedAct] = []
    contracts = sorted(contracts, key=lambda act: (not act.pending_on, act.all_days.received_on, act.ledger_order))
    # The generator is lazy, so that each contract is resolved by the shares that the earlier ones have left.
    slices = (_cut_contract(contract, rights, shares, chain(entries, judged_acts)) for contract in contracts)
    for act in chain.from_iterable(slices):
        action = act.action
        grantor = get_grantor(action)
        act_shares = list_shares(act)
        has_title = all(_has_share(act, class_shares) for class_shares in act_shares)
        is_former_owner = grantor in owners or any(grantor in class_shares for class_shares in act_shares)
        act_owners = rights[action.right].title.list_owners()
        if has_title:
            act_owners = _list_owners(act_shares[0])

        refusal = act.refusal
        if isinstance(action, Assign) and not refusal:
            refusal = "" if has_title else "not-owner"
            if has_title:
                _move_share(act_shares, action, _get_share(act))
            elif is_former_owner:
                owners.add(action.assignee)
        elif not refusal and not has_title and not (isinstance(action, License) and grantor in licensees):
            refusal = "" if is_former_owner else "not-owner"
            act_owners = ((grantor, 1, 1),) if is_former_owner else act_owners
        if isinstance(action, License) and action.sublicence and not refusal:
            licensees.add(action.licensee)
        judged_acts.append(
            replace(act, refusal=refusal, owners=act_owners, pending_on=act.pending_on or act.executed_on)
        )
    return judged_acts


def _cut_contract(
    act: RecordedAct,
    rights: Mapping[RightId, Right],
    shares: Mapping[tuple[RightId, int], Shares],
    earlier_acts: Iterable[RecordedAct],
) -> list[RecordedAct]:
    """Cut a contract into a slice for each right that it covers.

    If its grantor has nothing left, it competes in each right that the grantor's last sale has passed.
    """
    if not act.spans_divisions:
        return [act]
    action = act.action
    assert isinstance(action, Assign | License | Pledge), act
    grantor = get_grantor(action)
    classes_by_right: dict[RightId, list[int]] = {}
    for (name, nice_class), class_shares in shares.items():
        is_covered = nice_class in action.part_of if action.part_of else class_shares.get(grantor)
        if is_covered:
            classes_by_right.setdefault(name, []).append(nice_class)

    slices = []
    for name, classes in classes_by_right.items():
        is_whole = not action.part_of and set(classes) >= set(rights[name].nice_classes)
        slices.append(replace(act, action=replace(action, right=name, part_of=() if is_whole else tuple(classes))))
    if slices:
        return slices
    sold_rights = _list_last_sold_rights(grantor, earlier_acts)
    return [replace(act, action=replace(action, right=name)) for name in sold_rights] if len(sold_rights) > 1 else [act]


def _list_last_sold_rights(seller: PartyId, acts: Iterable[RecordedAct]) -> list[RightId]:
    sales = [
        act for act in acts if isinstance(act.action, Assign) and act.action.assignor == seller and not act.refusal
    ]
    last_slices = (sale for sale in sales if sale.contract_key == sales[-1].contract_key)
    return list(dict.fromkeys(RightId(sale.divided_right or sale.action.right) for sale in last_slices))


def _get_share(act: RecordedAct) -> Fraction:
    """Return the share that an act assigns: 0 if it is no assignment, or states an impossible share."""
    sale = act.action
    if isinstance(sale, Assign) and 0 < sale.share_numerator <= sale.share_denominator:
        return Fraction(sale.share_numerator, sale.share_denominator)
    return Fraction(0)


def _has_share(act: RecordedAct, shares: Shares) -> bool:
    share = shares.get(get_grantor(act.action), 0)
    return share > 0 and share >= _get_share(act)


def _move_share(all_shares: Sequence[Shares], sale: Assign, share: Fraction) -> None:
    for shares in all_shares:
        shares[sale.assignor] -= share
        shares[sale.assignee] += share


def _list_owners(shares: Shares) -> Owners:
    return tuple((party, *share.as_integer_ratio()) for party, share in shares.items() if share > 0)


def add_unrecorded_licences(
    right: Right,
    acts: Sequence[RecordedAct],
    family_acts: Sequence[RecordedAct],
    family: Iterable[Right],
    profile: LegalProfile,
) -> Right:
    """Return the right with one licence for each contract among these acts: the register's own, then the unrecorded.

    Another register's licence shows whether the contract was ended early.
    """
    keys = {act.entry: act.contract_key for act in family_acts if isinstance(act.action, License)}
    if not keys:
        return right
    accepted_acts = [act for act in acts if isinstance(act.action, License) and not act.refusal]
    own_entries = {act.entry for act in accepted_acts if not act.pending_on}
    own_licences = [licence for licence in right.licences if licence.entry in own_entries or licence.entry not in keys]

    new_numbers = {licence.number: number for number, licence in enumerate(own_licences, 1)}
    licences = renumber_licences(own_licences, new_numbers)
    numbers_by_key = {keys.get(licence.entry): licence.number for licence in licences}
    sources = {licence.entry: (licence, member) for member in family for licence in member.licences}
    regions = collect_regions((profile,))
    exclusive_licences = [licence for licence in licences if licence.exclusive]
    for act in accepted_acts:
        is_in_lineage = is_within(right.id, act.action.right)
        if not act.pending_on or act.entry not in sources or not is_in_lineage:
            continue
        licence, member = sources[act.entry]
        head = member.licences[licence.parent_number - 1] if licence.parent_number else None
        parent_number = numbers_by_key.get(keys.get(head.entry), 0) if head else 0
        licence = replace(licence, number=len(licences) + 1, parent_number=parent_number)

        rivals: Sequence[Licence] = licences if licence.exclusive or parent_number else exclusive_licences
        if conflicts := find_conflicting_licences(licence, rivals, regions):
            conflicts = drop_related_licences(licence, conflicts, {other.number: other for other in licences})
        licences.append(replace(licence, conflicting_numbers=conflicts))
        numbers_by_key[act.contract_key] = licence.number
        if licence.exclusive:
            exclusive_licences.append(licences[-1])
    return replace(right, licences=tuple(licences))
