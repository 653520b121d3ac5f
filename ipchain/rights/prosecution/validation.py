"""Rules for a granted European patent in the states in which it is validated (since the edition 2027-07).

A validated part is a national patent with the European dates of filing and grant (EPC Art. 2(2), 63(1), 64(1), 66).
It differs in two ways only: opposition is central, and so is a revocation by the EPO (Art. 68, 99(2), 105b(3)).

Not here: the time limit (`routes.find_entry_period`), and the states that the ledger does not follow (`scope`).
"""

from collections.abc import Iterator, Sequence
from datetime import date

from msgspec.structs import replace

from ipchain.foundation.names import OfficeId
from ipchain.rights.actions import Action, Assign, Extend
from ipchain.rights.life_cycles.lifecycle import Phase, State
from ipchain.rights.office_law import clauses
from ipchain.rights.office_law.law import OfficeLaw
from ipchain.rights.office_law.legal_profile import Kind
from ipchain.rights.office_law.treaty_states import EPO, EUROPEAN_PATENT_STATES, TIME_TO_VALIDATE, VALIDATION
from ipchain.rights.records.family import list_family
from ipchain.rights.records.parts import (
    RegisterPart,
    StatusChange,
    advance_part,
    enter_state,
    open_part,
    start_first_term,
)
from ipchain.rights.records.recorded_act import RecordedAct
from ipchain.rights.records.right import Designation, Right
from ipchain.rights.records.ruling import Refused, RuleContext
from ipchain.rights.records.settling import find_first_protected_day


def list_validating_states(act: Extend, case: RuleContext, part: RegisterPart) -> tuple[OfficeId, ...]:
    """List the offices in which an extension validates the patent.

    The route need not be named at the EPO after the grant. Offices outside the EPC then keep their ordinary route.
    """
    if not case.law.has(clauses.VALIDATION):
        return ()
    if act.route == VALIDATION:
        return act.to
    if act.route or not is_granted_here(case, part):
        return ()
    return tuple(office for office in act.to if office in EUROPEAN_PATENT_STATES)


def check_validation(state: OfficeId, case: RuleContext, right: Right, part: RegisterPart) -> Refused | None:
    """Refuse unless the EPO has granted the patent, and this state of the same ledger can still receive it."""
    if not is_granted_here(case, part) or state not in EUROPEAN_PATENT_STATES or state in case.ledger.neighbours.laws:
        return Refused("route-not-offered", case.law.build_grounds(clauses.VALIDATION, Kind.PATENT))

    # A second validation would revive a patent that has ended there, or duplicate one that was sold.
    family = list_family(right, case.ledger.right)
    if any(member.find_route_to(state) == VALIDATION for member in family):
        return Refused("already-extended")
    law = case.laws[state]
    if state == right.origin or any(_has_live_filing(member, state, case.today) for member in family):
        return Refused("already-extended", law.build_grounds(clauses.VALIDATION, Kind.PATENT))
    if law.value(TIME_TO_VALIDATE) is None:
        return Refused("route-not-offered", law.build_grounds(clauses.VALIDATION, Kind.PATENT, TIME_TO_VALIDATE))
    return None


def is_granted_here(case: RuleContext, part: RegisterPart) -> bool:
    """Return whether the entry is the EPO's, on a patent that it has granted."""
    return case.office == EPO and part.phase is Phase.PROTECTED


def _has_live_filing(right: Right, state: OfficeId, today: date) -> bool:
    part = right.find_part(state, today)
    return bool(right.find_designation(state)) or (part is not None and part.is_live)


def is_validation_in(action: Action, state: OfficeId) -> bool:
    """Return whether a recorded act validated the patent in this state. The record always names that route."""
    is_validation = isinstance(action, Extend) and action.route == VALIDATION and state in action.to
    return is_validation and state in EUROPEAN_PATENT_STATES


def is_sale_since_grant(act: RecordedAct, family: Sequence[Right]) -> bool:
    """Return whether the act assigns the whole of a granted European patent. Each state must record that for itself."""
    if not isinstance(act.action, Assign) or act.action.territory:
        return False
    european_part = find_european_part(family)
    granted_on = find_first_protected_day(european_part) if european_part else None
    return granted_on is not None and granted_on <= act.executed_on


def list_sales_since_grant(right: Right, case: RuleContext) -> list[RecordedAct]:
    """List the entered assignments of the whole European patent since its grant, in ledger order."""
    family = list_family(right, case.ledger.right)
    acts = case.ledger.list_lineage_dealings(right.id)
    return [act for act in acts if not act.refusal and is_sale_since_grant(act, family)]


def list_later_states(right: Right, case: RuleContext) -> list[OfficeId]:
    """List the ledger's states in which a validation would date from before today. Empty until the European grant."""
    if not case.law.has(clauses.VALIDATION) or not _is_granted(list_family(right, case.ledger.right)):
        return []
    return [office for office in case.laws if office in EUROPEAN_PATENT_STATES]


def _is_granted(family: Sequence[Right]) -> bool:
    european_part = find_european_part(family)
    return european_part is not None and find_first_protected_day(european_part) is not None


def mark_imported_part(part: RegisterPart, right: Right, case: RuleContext) -> RegisterPart:
    """Mark a state's imported part as validated, if the EPO has imported the right as a granted patent."""
    if right.origin != EPO or part.phase is Phase.PENDING or part.office not in list_later_states(right, case):
        return part
    return replace(part, route=VALIDATION, opposable_until=part.registered_on, opposable_from=None)


def open_validated_part(family: Sequence[Right], designation: Designation, law: OfficeLaw) -> RegisterPart:
    """Build the part of a state: in force since the European grant, and closed to national opposition."""
    european_part = find_european_part(family)
    assert european_part is not None, designation
    kind_law = law.kinds[Kind.PATENT]
    filed_on = european_part.filing_date
    granted_on = european_part.registered_on
    part = replace(
        open_part(law.office, kind_law, "", filed_on, granted_on),
        state=State.IN_FORCE,
        status_history=(StatusChange(State.IN_FORCE, granted_on),),
        opposable_until=granted_on,
        opposable_from=None,
        route=VALIDATION,
        priority_date=designation.priority_date,
    )
    return start_first_term(part, kind_law, filed_on)


def find_opposable_part(right: Right, part: RegisterPart, case: RuleContext) -> RegisterPart:
    """Return the part against which an opposition lies: for a validated part, that at the EPO (EPC Art. 99(2))."""
    european_part = find_european_part(list_family(right, case.ledger.right)) if part.route == VALIDATION else None
    return advance_part(european_part, case.today) if european_part else part


def follow_revocation(family: Sequence[Right]) -> Iterator[Right]:
    """Yield each division with a part that the EPO's revocation has yet to reach, with that part void.

    After the grant, a surrender at the EPO is the owners' request for revocation (EPC Art. 105a).
    """
    european_part = find_european_part(family)
    if european_part is None or european_part.is_live or european_part.has_ended_as_application:
        return
    ended_on = european_part.status_history[-1].since
    has_run_out = european_part.expires_on is not None and european_part.expires_on <= ended_on
    if has_run_out and not european_part.is_revoked:
        return

    for right in family:
        parts = tuple(_make_void(part, ended_on) if _follows_revocation(part) else part for part in right.parts)
        if parts != right.parts:
            yield replace(right, parts=parts)


def _follows_revocation(part: RegisterPart) -> bool:
    is_surrendered_at_epo = part.office == EPO and not part.is_revoked
    return part.route == VALIDATION or is_surrendered_at_epo


def _make_void(part: RegisterPart, revoked_on: date) -> RegisterPart:
    if part.is_void:
        return part
    part = advance_part(part, revoked_on)
    if part.is_live:
        part = enter_state(part, State.CEASED, revoked_on)
    return replace(part, is_revoked=True, is_void=True, entered_stays=len(part.status_history))


def find_european_part(family: Sequence[Right]) -> RegisterPart | None:
    """Find the part at the EPO. A sale of some states leaves it in another division than theirs."""
    return next((part for right in family for part in right.parts if part.office == EPO), None)
