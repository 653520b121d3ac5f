"""Checks that an entry was judged on the division that it concerns.

The event says which right the register chose. The other rules then judge the entry on that right. An entry that was
judged on several is checked in `coverage`.
"""

from typing import Final

from ipchain.analysis.checkers.second_reading.contract_history import list_descendants
from ipchain.analysis.checkers.second_reading.dealing_refusals import is_discharged_by, is_in_register
from ipchain.analysis.checkers.second_reading.owner_changes import is_within
from ipchain.analysis.checkers.second_reading.record import WIPO, EntryContext, RightState
from ipchain.analysis.checkers.second_reading.scope_table import get_grantor
from ipchain.rights import actions as acts

_REASONS_OF_SCOPE: Final = frozenset(("no-part-here", "goods-outside-right", "territory-outside-right", "not-owner"))
_ACTS_ON_SCOPE: Final = (
    acts.Assign, acts.License, acts.Pledge, acts.Surrender, acts.Oppose, acts.Challenge, acts.Refuse, acts.Use,
    acts.Freeze, acts.Seize, acts.Grant, acts.Advertise, acts.Restore,
)  # fmt: skip
"""The acts for which classes and offices alone decide the division."""


def list_family(act: acts.Action, case: EntryContext) -> list[RightState]:
    """List the right that the act names, then all that were split off it. Empty if there is no such right."""
    named_record = case.book.records.get(act.right)
    if named_record is None:
        return []
    return list_descendants(named_record, case.book)


def is_misdirected(act: acts.Action, case: EntryContext) -> bool:
    """Return whether the entry left a right that it fits, or was refused although one other division fits it."""
    if case.slice:
        return False
    if not case.book.has_one_title:
        return _is_misdirected_in_own_register(act, case)
    if isinstance(act, acts.Pay) and act.duty == "royalty":
        # A licence of several divisions has its account in one, which need not lie below the named right.
        return act.right.partition("/")[0] != case.original_record.name
    is_redirected = case.event.right != act.right
    if is_redirected and not case.event.right.startswith(f"{act.right}/"):
        return True
    family = list_family(act, case)
    if any(member.contents_untracked_reason for member in family):
        return False
    claims_several = case.event.reason == "several-divisions"
    if len(family) < 2:
        return claims_several

    if isinstance(act, acts.Discharge) and not act.part_of and case.event.reason == "no-such-interest":
        interests = (interest for member in family if case.office in member.parts for interest in member.interests)
        return any(is_discharged_by(act, interest, case) for interest in interests)
    # A deposited proof of use is read as a use, but stays on the right that it names.
    if not isinstance(act, _ACTS_ON_SCOPE) or case.event.verb in acts.DEPOSIT_VERBS:
        return False

    needs_part_at_wipo = case.office == WIPO and not isinstance(act, acts.Assign | acts.License)
    if needs_part_at_wipo and not is_redirected and not case.state_before and is_in_register(case):
        return False  # WIPO keeps its designations, although only a division may have a part there

    fitting = [member for member in family if _has_scope(act, member, case)]
    if fitting and fitting[0] is family[0]:
        return is_redirected
    if len(fitting) != 1:
        return False
    if not claims_several and (fitting[0] is case.record or case.event.reason not in _REASONS_OF_SCOPE):
        return False
    grantor = get_grantor(act)
    return not grantor or grantor in fitting[0].owner_names


def _is_misdirected_in_own_register(act: acts.Action, case: EntryContext) -> bool:
    """Return whether an office with its own title passed over the one right in which it has the act's classes."""
    family = list_descendants(case.original_record, case.book)
    if act.right.partition("/")[0] != case.original_record.name:
        return True
    if not isinstance(act, _ACTS_ON_SCOPE) or case.event.verb in acts.DEPOSIT_VERBS or case.office == WIPO:
        return False
    if any(member.contents_untracked_reason for member in family):
        return False

    classes = set(getattr(act, "part_of", ()))
    fitting = [
        member
        for member in family
        if is_within(member.name, act.right)
        and case.office in member.titles
        and (classes <= member.nice_classes - member.find_sold_classes(case.office))
    ]
    if fitting and fitting[0].name == act.right:
        return case.event.right != act.right
    if len(fitting) != 1 or fitting[0] is case.record:
        return False
    grantor = get_grantor(act)
    return case.event.reason in _REASONS_OF_SCOPE and (
        not grantor or grantor in fitting[0].get_owner_names_at(case.office)
    )


def _has_scope(act: acts.Action, record: RightState, case: EntryContext) -> bool:
    """Return whether the right has, and has not assigned, the act's classes at each of the act's offices."""
    classes = set(getattr(act, "part_of", ()))
    first_office, _ = case.first_request
    is_copy_of_sale = isinstance(act, acts.Assign) and first_office != case.event.signer
    default_office = first_office if is_copy_of_sale else case.office
    for office in getattr(act, "territory", ()) or (default_office,):
        part = record.parts.get(office)
        if part is None and office not in record.pending_designations:
            return False
        if part and not part.sold_classes.isdisjoint(classes):
            return False
    return classes <= record.nice_classes or not record.nice_classes
