"""Adds to the record of a past day the dealings that were concluded by then, but entered only later.

The law does not wait for the ledger: a contract has its effect from the day of signing, and at some offices a recordal
counts from its request. Such a dealing is *pending*. It changes no register, and is judged like any unrecorded one.
"""

from collections.abc import Callable, Iterable, Iterator, Mapping
from datetime import date
from fractions import Fraction

from msgspec.structs import replace

from ipchain.foundation.names import OfficeId, PartyId, RightId
from ipchain.rights.actions import Assign, License, Pledge, Record
from ipchain.rights.legal_effects.deal_history import Shares, build_shares
from ipchain.rights.legal_effects.dealing_law import find_effect_rule
from ipchain.rights.office_law.legal_profile import Effect, LegalProfile
from ipchain.rights.records.recordal_days import find_missing_day_rule
from ipchain.rights.records.recorded_act import RecordedAct
from ipchain.rights.records.right import Right


def list_pending_dealings(
    later_acts: Iterable[RecordedAct],
    day: date,
    find_right: Callable[[RightId], Right | None],
    profiles: Mapping[OfficeId, LegalProfile],
) -> Iterator[RecordedAct]:
    """Yield those of the acts entered after `day` that bear on it. `find_right` gives a right as of that day."""
    shares_by_right: dict[tuple[RightId, str], Shares] = {}
    for act in later_acts:
        action = act.action
        right = find_right(action.right)
        if right is None or not act.owners or not isinstance(action, Assign | License | Pledge | Record):
            continue
        if act.contract_on > day:
            continue

        executed_on = min(act.executed_on, day)
        pending = replace(act, days=act.all_days, executed_on=executed_on, divided_right="", pending_on=day)
        transfers = tuple(replace(transfer, division="", moved_offices=()) for transfer in act.transfers)
        pending = replace(pending, transfers=transfers)
        if isinstance(action, Record):
            if pending.recorded_on is not None or _may_count_from_request(pending, right, profiles.get(act.register)):
                yield pending
            continue

        has_own_title = act.register in profiles and profiles[act.register].registers != "one-title"
        owners = right.get_title_at(act.register).list_owners()
        shares = shares_by_right.setdefault((right.id, act.register if has_own_title else ""), build_shares(owners))
        if act.refusal == "not-owner" and _has_title(action, shares):
            pending = _drop_refusal(pending, action, right, profiles.get(act.register))
        if (
            isinstance(action, Assign)
            and not pending.refusal
            and _sells_whole_scope(action, has_own_title=has_own_title)
        ):
            shares[action.assignor] -= Fraction(action.share_numerator, action.share_denominator)
            shares[action.assignee] += Fraction(action.share_numerator, action.share_denominator)
        yield pending


def _may_count_from_request(act: RecordedAct, right: Right, profile: LegalProfile | None) -> bool:
    """Return whether the office is processing the request, and its file does not say from which day that counts."""
    return act.was_processed and profile is not None and bool(find_missing_day_rule(profile, right.kind))


def _sells_whole_scope(sale: Assign, *, has_own_title: bool) -> bool:
    return not sale.part_of and (has_own_title or not sale.territory)


def _has_title(action: Assign | License | Pledge, shares: Mapping[PartyId, Fraction]) -> bool:
    if not isinstance(action, Assign):
        return shares[action.licensor if isinstance(action, License) else action.by] > 0
    if not 0 < action.share_numerator <= action.share_denominator:
        return False
    return shares[action.assignor] >= Fraction(action.share_numerator, action.share_denominator)


def _drop_refusal(
    act: RecordedAct, action: Assign | License | Pledge, right: Right, profile: LegalProfile | None
) -> RecordedAct:
    """Drop a refusal for a rival sale that was still to come. A request that fails creates no right, however."""
    if profile is None:
        return replace(act, refusal="")
    if isinstance(action, License):
        rule = find_effect_rule(profile, right.kind, "license", is_exclusive=action.exclusive)
    else:
        rule = find_effect_rule(profile, right.kind, "assign" if isinstance(action, Assign) else "pledge")
    days = replace(act.all_days, counts_from="entry") if rule.value is Effect.CONSTITUTIVE else act.days
    return replace(act, refusal="", days=days)
