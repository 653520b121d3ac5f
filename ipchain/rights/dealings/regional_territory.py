"""Dealings for some member states of a regional office, such as the EUIPO (since the edition 2027-03).

A right at an office with `territory.states` reaches those states. It can be licensed for some of them, and the law of
the regional office governs that licence (EUTMR Art. 25(1), 27). A unitary right is assigned only for all of them.

The code of a state in a licence's territory means the right's national part there, if that is live, and otherwise the
regional part. In the regional office's own register it means both.
"""

from collections.abc import Collection

from ipchain.foundation.names import OfficeId
from ipchain.rights.actions import License
from ipchain.rights.office_law import clauses
from ipchain.rights.records.family import list_family
from ipchain.rights.records.items import MissingFact
from ipchain.rights.records.right import Right
from ipchain.rights.records.ruling import Refused, RuleContext

PARTIAL_TERRITORY = "licence.partial_territory"
_UNITARY = "registers.KIND.unitary"


def find_licensed_offices(act: License, case: RuleContext, right: Right) -> tuple[OfficeId, ...]:
    """Find the offices whose parts a licence covers, sorted. A code that the right does not reach stays as it is."""
    offices = {office for code in act.territory for office in _resolve_code(code, act, case, right)}
    return tuple(sorted(offices))


def _resolve_code(code: OfficeId, act: License, case: RuleContext, right: Right) -> set[OfficeId]:
    """Find the offices whose parts one code in a licence's territory stands for."""
    if not any(code in states for states in case.ledger.regions.values()):
        return {code}
    live_offices = _collect_live_offices(case, right)
    regional_offices = _find_regional_offices(code, live_offices, case)
    if not regional_offices:
        return {code} if code in live_offices else _resolve_in_other_divisions(code, case, right)
    if code not in live_offices:
        return regional_offices

    offices = {code} | (regional_offices & {case.office})
    if right.title.share_of(act.licensor):
        return offices
    # A sub-licence covers whichever of the two rights its licensor holds.
    held_offices = _collect_held_offices(act, case, right)
    return (offices & held_offices) or (regional_offices & held_offices) or offices


def _resolve_in_other_divisions(state: OfficeId, case: RuleContext, right: Right) -> set[OfficeId]:
    """Resolve a state that this division does not reach. In an own register, each slice has the whole territory."""
    if not case.is_slice or case.has_one_title:
        return {state}
    family = list_family(right, case.ledger.right)
    live_offices = {office for member in family for office in _collect_live_offices(case, member)}
    if state in live_offices:
        return {state}
    return _find_regional_offices(state, live_offices, case) or {state}


def check_partial_territory(
    act: License, offices: Collection[OfficeId], case: RuleContext, right: Right
) -> Right | Refused:
    """Check a licence for only some states of these offices. Return a refusal, or the right with any missing fact."""
    for office in offices:
        if office in act.territory:
            continue
        law = case.laws[office]
        is_allowed = law.value(PARTIAL_TERRITORY, right.kind)
        if is_allowed is False:
            return Refused("whole-region-only", law.build_grounds(clauses.LICENCE, right.kind, PARTIAL_TERRITORY))
        if is_allowed is None:
            missing_fact = MissingFact(office, case.reference, PARTIAL_TERRITORY)
            right = right.with_items(missing_facts=(*right.items.missing_facts, missing_fact))
    return right


def check_unitary_right(states: Collection[OfficeId], case: RuleContext, right: Right) -> Refused | None:
    """Refuse an assignment for states in which the right exists only as part of a unitary regional right."""
    live_offices = _collect_live_offices(case, right)
    for state in sorted(set(states) - live_offices):
        for office in sorted(_find_regional_offices(state, live_offices, case)):
            law = case.laws[office]
            if law.value(_UNITARY, right.kind):
                return Refused("whole-region-only", law.build_grounds(clauses.UNITARY_RIGHT, right.kind, _UNITARY))
    return None


def _collect_live_offices(case: RuleContext, right: Right) -> set[OfficeId]:
    return {*right.remote_offices, *(part.office for part in right.list_live_parts(case.today))}


def _find_regional_offices(state: OfficeId, offices: Collection[OfficeId], case: RuleContext) -> set[OfficeId]:
    """Find those of these offices whose rights reach the state."""
    return {office for office, states in case.ledger.regions.items() if state in states and office in offices}


def _collect_held_offices(act: License, case: RuleContext, right: Right) -> set[OfficeId]:
    """Collect the offices that the licensor's own licences cover."""
    licences = right.list_running_licences(case.today)
    return {office for licence in licences if licence.licensee == act.licensor for office in licence.territory}
