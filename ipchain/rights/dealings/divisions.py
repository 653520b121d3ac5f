"""Finds the division of a right that an act concerns (since the edition 2027-05).

An assignment of some classes or offices splits off a division, such as `nova/2`. A later request may still name `nova`.
It goes to the division that has its subject, such as the challenge that it decides, or else its classes and offices.
Only the named right and what was split off it are searched; together they are called the *family* here.

Under the clause `resolved-scope`, a disposal comes here only if `across_divisions` cannot resolve it.
"""

from collections.abc import Sequence
from datetime import date
from typing import Final

from ipchain.foundation.names import OfficeId, PartyId, RightId
from ipchain.rights import actions
from ipchain.rights.actions import Action
from ipchain.rights.dealings.royalties import compute_royalty_balance, map_paying_offices
from ipchain.rights.legal_effects.legal_effect import INTERNATIONAL_BUREAU
from ipchain.rights.office_law import clauses
from ipchain.rights.office_law.legal_profile import LegalProfile
from ipchain.rights.records.contract_terms import list_recordals_of_entry
from ipchain.rights.records.family import (
    RightLookup,
    find_encumbered_classes,
    has_designations_kept_by,
    is_at,
    list_family,
    walk_family,
)
from ipchain.rights.records.items import RENEWAL_FEE, ROYALTY
from ipchain.rights.records.right import Right

ACTS_ON_NAMED_RIGHT: Final = (
    actions.Register,
    actions.Import,
    actions.Answer,
    actions.Correct,
    actions.Deposit,
    actions.HandOut,
    actions.Publish,
    actions.Erase,
)
"""The acts that never go to a division: they open a part, or concern an entry or a deposit."""

RELEASES: Final = (actions.Discharge, actions.EndLicence, actions.Unfreeze)
"""The acts that end an encumbrance. They reach every division, since each has its own copy of it."""

_Scope = Sequence[tuple[OfficeId, tuple[int, ...]]]
"""Pairs of an office and a single Nice class, or of an office and no class if the act names none."""


def find_division(action: Action, law: LegalProfile, find_right: RightLookup, today: date) -> RightId:
    """Find the right on which the office with this law judges an act: the named one, unless one division is meant."""
    office = law.office
    family = list(walk_family(action.right, find_right))
    if isinstance(action, actions.Pay) and action.duty == ROYALTY:
        return _find_royalty(action, law, family, find_right, today)
    if len(family) < 2 or isinstance(action, ACTS_ON_NAMED_RIGHT):
        return action.right
    if _concerns_international_registration(action, office, family[0]):
        registrations = _drop_descendants([member for member in family if has_designations_kept_by(office, member)])
        has_own_part = family[0].find_part(office, today) is not None
        return registrations[0].id if len(registrations) == 1 and not has_own_part else action.right
    if isinstance(action, actions.Extend):
        return action.right
    if isinstance(action, actions.Record) and not action.is_change_of_name:
        for member in family:
            if office in member.unrecorded_at:
                return member.id

    holders = _list_holders(_build_scope(action, office, family, today), family, today)
    if with_subject := [holder for holder in holders if _has_subject(action, office, holder, today)]:
        live_holders = (holder for holder in with_subject if holder.find_end_at(office, today) is None)
        return next(live_holders, with_subject[0]).id

    if holders and isinstance(action, (*RELEASES, actions.Record)):
        return holders[0].id  # there is nothing to end or record in any of them, which the refusal will say

    candidates = _drop_descendants(holders)
    if len(candidates) > 1:
        candidates = [candidate for candidate in candidates if _may_dispose(action, candidate, today)]
    if len(candidates) != 1:
        return action.right
    (division,) = candidates
    if _may_dispose(action, division, today):
        return division.id

    # A seller who deals again in what it has sold is refused on the right that it kept, where the first sale stands.
    for member in reversed(family):
        if _descends_from(division, member) and member.title.share_of(get_grantor(action)):
            return member.id
    return division.id


def spans_divisions(action: Action, office: OfficeId, find_right: RightLookup, today: date) -> bool:
    """Return whether the acting party has all that the act names, but not in a single right of the family."""
    if isinstance(action, (*ACTS_ON_NAMED_RIGHT, actions.Extend)):
        return False
    family = list(walk_family(action.right, find_right))
    scope = _build_scope(action, office, family, today)
    own_rights = [member for member in family if _may_dispose(action, member, today)]
    if len(_drop_descendants(_list_holders(scope, own_rights, today))) == 1:
        return False
    return all(_list_holders([pair], own_rights, today) for pair in scope)


def _build_scope(action: Action, office: OfficeId, family: Sequence[Right], today: date) -> _Scope:
    """Pair the act's classes with its territory, or else its office. A member state has no register of its own."""
    territory = set(getattr(action, "territory", ()))
    offices = [code for code in territory if any(is_at(code, member, today) for member in family)]
    # The classes of a release may lie in several divisions.
    named_classes = () if isinstance(action, RELEASES) else getattr(action, "part_of", ())
    classes = [(nice_class,) for nice_class in set(named_classes)]
    return [(code, goods) for code in offices or [office] for goods in classes or [()]]


def _list_holders(scope: _Scope, rights: Sequence[Right], today: date) -> list[Right]:
    """List the rights to which the whole scope belongs, whether or not it is still protected."""
    return [
        right
        for right in rights
        if all(is_at(code, right, today) and not right.has_assigned_goods(goods, code, today) for code, goods in scope)
    ]


def _descends_from(division: Right, right: Right) -> bool:
    return division.id.startswith(f"{right.id}/")


def _drop_descendants(rights: Sequence[Right]) -> list[Right]:
    """Drop the rights that were split off another of these. They must be in the order of `walk_family`."""
    ancestors: list[Right] = []
    for right in rights:
        if not ancestors or not _descends_from(right, ancestors[-1]):
            ancestors.append(right)
    return ancestors


def get_grantor(action: Action) -> PartyId:
    """Return the party that disposes of the right. Empty if the act names none."""
    match action:
        case actions.Assign():
            return action.assignor
        case actions.License():
            return action.licensor
        case actions.Pledge() | actions.Surrender():
            return action.by
        case _:
            return PartyId("")


def _may_dispose(action: Action, right: Right, today: date) -> bool:
    """Return whether the act's grantor, if it has one, is an owner of the right, or a licensee who sub-licenses."""
    grantor = get_grantor(action)
    if not grantor or right.title.share_of(grantor):
        return True
    licences = right.list_running_licences(today) if isinstance(action, actions.License) else ()
    return any(licence.licensee == grantor for licence in licences)


def _concerns_international_registration(action: Action, office: OfficeId, right: Right) -> bool:
    """Return whether the act renews or extends the international registration, for which no part is needed."""
    is_renewal = isinstance(action, actions.Renew) or (isinstance(action, actions.Pay) and action.duty == RENEWAL_FEE)
    if not is_renewal and not (isinstance(action, actions.Extend) and office == INTERNATIONAL_BUREAU):
        return False
    return right.international is not None and right.international.renewing_office == office


def _has_subject(action: Action, office: OfficeId, right: Right, today: date) -> bool:
    """Return whether the right has the challenge, encumbrance or owner that the act is about."""
    match action:
        case actions.Decide():
            pending = (challenge for challenge in right.items.challenges if challenge.result == "pending")
            return any(
                challenge.office == office and action.challenge in {"", challenge.reference} for challenge in pending
            )
        case actions.Discharge():
            standing = (interest for interest in right.items.interests if interest.ended_on is None)
            return any(
                _names_classes(action, interest.goods, (office,), right, today)
                for interest in standing
                if interest.office == office and interest.holder == action.by
            )
        case actions.EndLicence():
            running = right.list_running_licences(today)
            return any(
                _names_classes(action, licence.goods, licence.territory, right, today)
                for licence in running
                if licence.office == office and licence.licensee == action.licensee
            )
        case actions.Unfreeze():
            part = right.find_part(office, today)
            return part is not None and any(action.by in {"", order.authority} for order in part.list_orders())
        case actions.Insolvency():
            return bool(right.title.share_of(action.of))
        case actions.Record():
            return bool(right.title.share_of(action.holder))
        case _:
            return False


def _names_classes(
    release: actions.Discharge | actions.EndLicence,
    goods: tuple[int, ...],
    offices: Sequence[OfficeId],
    right: Right,
    today: date,
) -> bool:
    """Return whether a release is for all classes, or for some that an encumbrance has in this right."""
    return not release.part_of or not find_encumbered_classes(goods, offices, right, today).isdisjoint(release.part_of)


def _find_royalty(
    payment: actions.Pay, law: LegalProfile, family: Sequence[Right], find_right: RightLookup, today: date
) -> RightId:
    """Find the right whose royalty is paid: the first with arrears, else the first on which one still runs."""
    names = {member.id for member in family}
    entries = {recordal.entry for member in family for recordal in member.recordals}
    if family and law.has(clauses.RESOLVED_SCOPE):  # a licence of several divisions has its account in one
        family = list_family(family[0], find_right)

    candidates = []
    for member in family if len(family) > 1 else ():
        for duty in member.items.duties:
            if duty.royalty is None or law.office not in map_paying_offices(duty, member):
                continue
            recordals = list_recordals_of_entry(member.recordals, duty.royalty.licence)
            if member.id not in names and entries.isdisjoint(recordal.entry for recordal in recordals):
                continue
            account = compute_royalty_balance(duty, member, today, law, find_right)
            if account is None:
                continue
            if payment.by in {"", account.licence.licensee} and payment.to in {"", account.licence.licensor}:
                has_other_currency = payment.currency not in {"", duty.royalty.currency}
                candidates.append((has_other_currency, not account.owed, account.stopped_on is not None, member.id))
    return min(candidates)[-1] if candidates else payment.right
