"""Tracks a granted European patent in its states.

A validated part is a national patent with the European dates (EPC Art. 2(2), 63, 64, 66), so the national rules judge
it. Only opposition and revocation stay with the EPO (Art. 68, 99, 105a). A sale for some states moves their parts into
a division, so the EPO's part and the validated ones are looked up in the whole family. Days are date ordinals.
"""

from collections.abc import Collection
from typing import Final

from ipchain.analysis.checkers.second_reading import periods
from ipchain.analysis.checkers.second_reading.contract_history import get_history, list_descendants
from ipchain.analysis.checkers.second_reading.legal_days import NEVER, find_day_after_period
from ipchain.analysis.checkers.second_reading.owner_changes import list_entered_changes
from ipchain.analysis.checkers.second_reading.record import (
    LIVE_STATES,
    PENDING_STATES,
    VALIDATION_ROUTE,
    Asked,
    Deal,
    EntryContext,
    EuropeanGrant,
    RecordBook,
    RightState,
    TrackedPart,
)
from ipchain.foundation.names import OfficeId
from ipchain.rights import actions as acts
from ipchain.rights.office_law.legal_profile import Kind, Term
from ipchain.rights.office_law.treaty_states import EPO, EUROPEAN_PATENT_STATES

_GRANTED_STATES: Final = LIVE_STATES - PENDING_STATES


def list_validated_states(act: acts.Extend, case: EntryContext) -> list[OfficeId]:
    """List the states in which this extension validates a patent. Only one at the EPO after the grant does.

    Unless it names the route, it is still a national phase at an office that no European patent reaches.
    """
    is_granted = case.office == EPO and case.kind is Kind.PATENT and case.state_before in _GRANTED_STATES
    if not is_granted or act.route not in {"", VALIDATION_ROUTE}:
        return []
    return [state for state in act.to if act.route or state in EUROPEAN_PATENT_STATES]


def list_family(record: RightState, book: RecordBook) -> list[RightState]:
    """List the right as it was filed, and all its divisions."""
    return list_descendants(book.records.get(record.name.partition("/")[0], record), book)


def find_european_record(record: RightState, book: RecordBook) -> RightState | None:
    """Find the division that has the EPO's part. Return None if none does, or if its periods are unknown."""
    return next((member for member in list_family(record, book) if member.get_dates(EPO)), None)


def offers_validation(state: OfficeId, book: RecordBook) -> bool:
    """Return whether this state is on the ledger, and its file says how a patent is validated there."""
    return state in book.profiles and book.laws[state].value("validation.within") is not None


def find_validation_end(state: OfficeId, case: EntryContext) -> int:
    """Find the first day that is too late to validate in this state (Art. 65(1)). `NEVER` without a known limit."""
    law = case.book.laws[state]
    limit = law.value("validation.within")
    european = find_european_record(case.record, case.book)
    dates = european.get_dates(EPO) if european else None
    if dates is None or not isinstance(limit, Term):
        return NEVER
    return find_day_after_period(dates.registration_day, limit, law.closing_days)


def must_accept(designation: Asked, case: EntryContext) -> bool:
    """Return whether this is a timely validation in a state that offers it. No state examines the patent again."""
    is_offered = designation.route == VALIDATION_ROUTE and offers_validation(case.office, case.book)
    return is_offered and designation.designation_day < find_validation_end(case.office, case)


def note_entry(act: acts.Action, case: EntryContext) -> None:
    """Note what the EPO's accepted entry means for the states: a recordal, the grant, or a revocation."""
    record = case.record
    if case.office != EPO or case.kind is not Kind.PATENT or not record.is_tracked_in_detail:
        return
    record.has_european_recordal |= isinstance(act, acts.Assign | acts.Record | acts.License | acts.Pledge)
    if case.state_before in PENDING_STATES and case.event.status_after in _GRANTED_STATES:
        changes = list_entered_changes(case)
        sales = get_history(record).sales
        record.european_grant = EuropeanGrant(record.copy_title(), len(record.deals), len(sales), len(changes))
    elif _is_revocation(act, case):
        for member in list_family(record, case.book):
            for office, part in member.parts.items():
                if office == EPO or part.route == VALIDATION_ROUTE:
                    _make_void(part, case.day)


def reopen_sales(states: Collection[OfficeId], case: EntryContext) -> None:
    """Leave it to these newly named states to record the sales since the grant, as if they had been named then."""
    record = case.record
    grant = record.european_grant
    if grant is None:
        return
    if case.book.has_one_title:
        for sale in get_history(record).sales[grant.sale_count :]:
            sale.recorded_at.difference_update(states)
        if any(deal.is_recorded and not deal.territory for deal in list_sales_since_grant(record)):
            record.pending_recordals |= dict.fromkeys(states, True)
        return

    for change in list_entered_changes(case)[grant.change_count :]:
        if not change.act.territory:
            change.closed_at.difference_update(states)
            change.covering_acts |= dict.fromkeys(states, change.act)


def list_sales_since_grant(record: RightState) -> list[Deal]:
    """List the requests for an assignment since the European grant."""
    deals = record.deals[record.european_grant.deal_count :] if record.european_grant else ()
    return [deal for deal in deals if deal.is_assignment]


def list_recording_offices(deal: Deal, record: RightState, book: RecordBook) -> set[OfficeId]:
    """List the offices that have recorded the contract of this assignment or pledge."""
    requests = (request for request in record.deals if request.contract_key == deal.contract_key)
    offices = {request.office for request in requests if request.is_recorded}
    if book.has_one_title:
        return offices.union(
            *(sale.recorded_at for sale in get_history(record).sales if sale.entry == deal.contract_key)
        )
    changes = book.owner_changes.get(record.name.partition("/")[0], ())
    return offices.union(*(change.recorded_at for change in changes if change.key == deal.contract_key))


def rests_on_european_recordal(record: RightState, state: OfficeId, book: RecordBook) -> bool:
    """Return whether the EPO has recorded a sale of this validated part since the grant, and its state has not."""
    if record.parts[state].route != VALIDATION_ROUTE:
        return False
    if book.laws[state].value("ledger.counts_as_recordal") is True and book.has_one_title:
        return False
    registers = (list_recording_offices(sale, record, book) for sale in list_sales_since_grant(record))
    return any(EPO in offices and state not in offices for offices in registers)


def open_part(case: EntryContext) -> None:
    """Give a part that a state has just opened the European dates, and the European fate if that is a revocation."""
    record = case.record
    european = find_european_record(record, case.book)
    dates = european.get_dates(EPO) if european else None
    if european is None or dates is None:
        record.stop_tracking("periods-unknown")
        return

    case.part.awaited_verbs = frozenset()
    case.part.filing_day = dates.filing_day
    case.part.priority_day = european.find_rank_day(EPO)
    periods.begin_validated_periods(dates, case)
    periods.update_lapse_day(case.book, record, case.office)  # a fee may have been missed before the request
    if european.parts[EPO].is_void:
        _make_void(case.part, case.day)


def note_imported_part(record: RightState, case: EntryContext) -> None:
    """Note the grant of a patent that the EPO imports, and take the parts that states add to it as validated."""
    part = record.parts[case.office]
    if record.kind is not Kind.PATENT or part.state in PENDING_STATES:
        return
    if case.office == EPO == record.office_of_origin:
        record.european_grant = EuropeanGrant(record.copy_title(), 0, 0, 0)
    elif record.european_grant and case.office in EUROPEAN_PATENT_STATES:
        part.route = VALIDATION_ROUTE


def _is_revocation(act: acts.Action, case: EntryContext) -> bool:
    """Return whether the EPO's entry voids the patent in every state from the outset (Art. 68, 99(2), 105b(3))."""
    subject = case.decision_subject
    is_upheld = isinstance(act, acts.Decide) and act.upheld and subject is not None and subject.first.ground != "title"
    return is_upheld or is_revocation_request(act, case)


def is_revocation_request(act: acts.Action, case: EntryContext) -> bool:
    """Return whether the act is a surrender at the EPO after the grant (Art. 105a)."""
    return isinstance(act, acts.Surrender) and case.office == EPO and case.state_before in _GRANTED_STATES


def find_proprietors(case: EntryContext) -> set[str] | None:
    """Find the owners in all validated states (Rule 92(2)(c)). None if the EPO has recorded a sale before a state."""
    owners: set[str] = set()
    for member in list_family(case.record, case.book):
        for state in (state for state, part in member.parts.items() if part.route == VALIDATION_ROUTE):
            if not case.book.has_one_title and rests_on_european_recordal(member, state, case.book):
                return None
            owners |= member.get_owner_names_at(state)
    return owners or set(case.record.owner_names)


def _make_void(part: TrackedPart, day: int) -> None:
    part.state = "ceased"
    part.is_revoked = part.is_void = True
    if part.dates is not None:
        part.dates.stage = ""
        part.dates.termination_day = min(part.dates.termination_day, day)
