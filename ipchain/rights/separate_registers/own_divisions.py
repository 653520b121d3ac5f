"""Finds the division that an act concerns in one office's own register (`own_register`).

The registers divide a right at different times, or not at all. So an office looks only at its own parts, and a request
may name a division that another has split off.
"""

from msgspec.structs import replace

from ipchain.foundation.names import OfficeId, RightId
from ipchain.rights.actions import Action, Assign, Challenge, Discharge, EndLicence, Extend, License, Pledge
from ipchain.rights.dealings.contract_matching import choose_lookup, find_concerned_right
from ipchain.rights.dealings.divisions import ACTS_ON_NAMED_RIGHT, find_division
from ipchain.rights.legal_effects.legal_effect import INTERNATIONAL_BUREAU
from ipchain.rights.records.family import has_designations_kept_by, is_at, is_within, list_family, walk_family
from ipchain.rights.records.right import Right
from ipchain.rights.records.ruling import RuleContext
from ipchain.rights.separate_registers.unrecorded_changes import find_sold_territory

Dealing = Assign | License | Pledge


def find_own_division(action: Action, case: RuleContext) -> RightId:
    """Find the right on which this office judges an action."""
    named_right = case.ledger.right(action.right)
    if named_right is None or isinstance(action, ACTS_ON_NAMED_RIGHT):
        return action.right
    family = list_family(named_right, case.ledger.right)
    if len(family) == 1:
        return action.right

    if not isinstance(action, Extend) and awaits_division(named_right, family, case):
        action = replace(action, right=family[0].id)
        if named_right.nice_classes != family[0].nice_classes and isinstance(action, Dealing | Challenge):
            action = replace(action, part_of=action.part_of or named_right.nice_classes)
    if isinstance(action, EndLicence | Discharge):
        return find_concerned_right(action, case)
    return find_division(limit_to_own_scope(action, case), case.law.profile, choose_lookup(action, case), case.today)


def limit_to_own_scope(action: Action, case: RuleContext) -> Action:
    """Return an action with only the territory that this office keeps: none stands for the office itself."""
    right = case.ledger.right(action.right)
    if right is None or not isinstance(action, Assign | License):
        return action
    if case.office != INTERNATIONAL_BUREAU or not (action.territory or action.part_of):
        return replace(action, territory=())
    designations = _list_designations(list_family(right, case.ledger.right))
    return replace(action, territory=tuple(sorted(designations.intersection(action.territory or designations))))


def state_scope[DealingT: Dealing](dealing: DealingT, named_right: RightId, case: RuleContext) -> DealingT:
    """State the classes and offices that a dealing in a division leaves implicit, for other registers to read."""
    is_in_named_right = is_within(dealing.right, named_right)
    right = case.ledger.right(dealing.right if is_in_named_right else named_right)
    if right is None or not right.divided_from:
        return dealing

    filed_right = list_family(right, case.ledger.right)[0]
    if not dealing.part_of and right.nice_classes != filed_right.nice_classes:
        classes = (
            number for number in right.nice_classes if not right.has_assigned_goods((number,), case.office, case.today)
        )
        dealing = replace(dealing, part_of=tuple(classes))
    if isinstance(dealing, Assign) and not dealing.territory:
        return replace(dealing, territory=_find_territory(right, case))
    return dealing


def awaits_division(division: Right, family: list[Right], case: RuleContext) -> bool:
    """Return whether the right was split off for this office too, but only other registers have done so."""
    if not division.divided_from:
        return False
    members = list(walk_family(division.id, case.ledger.right))
    if case.office == INTERNATIONAL_BUREAU:
        offices = _list_designations(family)
        has_divided = any(has_designations_kept_by(case.office, member) for member in members)
    else:
        offices = {case.office}
        has_divided = any(is_at(case.office, member, case.today) for member in members)
    return not has_divided and not offices.isdisjoint(_find_territory(division, case) or offices)


def _list_designations(family: list[Right]) -> set[OfficeId]:
    offices = {office for right in family for office in right.list_registers() if not right.is_national_at(office)}
    return offices - {INTERNATIONAL_BUREAU}


def _find_territory(division: Right, case: RuleContext) -> tuple[OfficeId, ...]:
    return find_sold_territory(division.id, case.ledger.list_family_dealings(division.id))
