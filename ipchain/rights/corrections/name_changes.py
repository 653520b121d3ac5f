"""The rule for a change of a holder's name, and the name under which a holder stands in each register.

The holder stays the same party, so its shares, licences and rank stay too. Each office enters the change in its own
register. WIPO enters it once for all designations of an international registration, and notifies their offices (Madrid
Regulations Rule 25(1)(a)(iv) and 27(1)(a); Hague Regulations Rule 21(1)(a)(ii)). That leaves the basic mark and the
national rights as they are. A register that the right reaches later has the newest name from the start,
except that a validated European patent has the names of its grant.
"""

from datetime import date
from typing import Final

from msgspec.structs import replace

from ipchain.foundation.names import OfficeId, PartyId
from ipchain.rights.actions import Record
from ipchain.rights.legal_effects.legal_effect import INTERNATIONAL_BUREAU
from ipchain.rights.office_law import clauses
from ipchain.rights.office_law.grounds import Grounds
from ipchain.rights.prosecution.validation import list_later_states
from ipchain.rights.records.parts import RegisterPart
from ipchain.rights.records.right import NameChange, Right
from ipchain.rights.records.ruling import Entered, Refused, RuleContext, Ruling

_CENTRAL_ROUTES: Final = frozenset({"madrid", "hague"})


def change_name(act: Record, case: RuleContext, right: Right) -> Ruling:
    """Enter a holder's new name in this office's register. No freezing order or interest stands in its way."""
    if not act.new_name.strip():
        return Refused("name-missing")
    parts = right.list_parts_on(case.today)
    own_part = right.find_part(case.office, case.today)
    is_central = is_kept_at_wipo(right) and case.office == INTERNATIONAL_BUREAU
    if own_part is None and not is_central:
        return Refused("no-part-here")

    covered_parts = [part for part in parts if part.office == case.office or (is_central and is_designation(part))]
    awaits_answer = is_central and any(pending.route in _CENTRAL_ROUTES for pending in right.pending_designations)
    if not awaits_answer and not any(part.is_live for part in covered_parts):
        return Refused("life-cycle")
    is_own_designation = own_part is not None and is_designation(own_part)
    if is_own_designation and is_kept_at_wipo(right) and not is_central:
        return Refused("renamed-centrally", Grounds(clauses.CENTRAL_CHANGE_OF_NAME, case.office, right.kind))

    owners = [PartyId(party) for party, _, _ in right.title.list_owners()]
    if not act.holder and len(owners) > 1:
        return Refused("owner-not-named")
    holder = act.holder or owners[0]
    if holder not in owners:
        return Refused("not-owner")
    present_change = _find_name_change(right, holder, case.office, is_designated=is_central or is_own_designation)
    if present_change is not None and present_change.name == act.new_name:
        return Refused("name-unchanged")

    registers = {part.office for part in parts} | {pending.office for pending in right.pending_designations}
    if right.international is not None:
        registers.add(INTERNATIONAL_BUREAU)
    registers.update(list_later_states(right, case))
    other_registers = tuple(sorted(registers - {case.office}))
    change = NameChange(case.office, case.reference, holder, act.new_name, case.today, other_registers)
    return Entered(replace(right, name_changes=(*right.name_changes, change)))


def is_kept_at_wipo(right: Right) -> bool:
    """Return whether the right has an international registration, and WIPO takes part and keeps it."""
    return right.international is not None and right.international.renewing_office == INTERNATIONAL_BUREAU


def is_designation(part: RegisterPart) -> bool:
    """Return whether the part belongs to an international registration, and so has the names of that register."""
    return part.route in _CENTRAL_ROUTES


def find_name_change(right: Right, party: str, part: RegisterPart) -> NameChange | None:
    """Find the change that gave a party its present name in this part's register. None if it has its first name."""
    return _find_name_change(right, party, part.office, is_designated=is_designation(part))


def list_changed_names(right: Right, on: date) -> tuple[tuple[OfficeId, str, str], ...]:
    """List (register, owner, name) wherever a present owner stands under a new name."""
    if not right.name_changes:
        return ()
    return tuple(
        (part.office, party, change.name)
        for part in right.list_parts_on(on)
        for party, _, _ in right.get_title_at(part.office).list_owners()
        if (change := find_name_change(right, party, part))
    )


def _find_name_change(right: Right, party: str, office: OfficeId, *, is_designated: bool) -> NameChange | None:
    register = INTERNATIONAL_BUREAU if is_designated else office
    for change in reversed(right.name_changes):
        if change.party == party and (change.office == office or register not in change.other_registers):
            return change
    return None
