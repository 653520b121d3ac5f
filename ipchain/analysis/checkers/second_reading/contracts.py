"""Reads which contract an entry is about, and what a further request for it may do (docs/reference/dealings.md).

A further request is restated before the other rules see it: an assignment as the recordal of that sale, and a licence
or pledge with the contract's day and no royalty. `contract_history` notes the outcome.
"""

from collections.abc import Sequence

from msgspec.structs import replace

from ipchain.analysis.checkers.second_reading import owner_changes, refused_licences
from ipchain.analysis.checkers.second_reading.contract_history import (
    get_family_contracts,
    get_history,
    list_contracts,
    list_descendants,
    list_named_family,
    list_refused_requests,
    list_scoped_terms,
)
from ipchain.analysis.checkers.second_reading.contract_records import (
    Contract,
    ContractReading,
    Dealing,
    OwnerChange,
    RefusedGrant,
    Sale,
    TrackedRecordal,
    list_terms,
)
from ipchain.analysis.checkers.second_reading.legal_days import add_term
from ipchain.analysis.checkers.second_reading.licences import classes_overlap
from ipchain.analysis.checkers.second_reading.record import WIPO, EntryContext, Reasons, RightState
from ipchain.analysis.checkers.second_reading.scope_table import (
    build_table,
    get_grantor,
    is_table_known,
    select_cells,
    select_own_cells,
)
from ipchain.analysis.checkers.second_reading.shares import Owners, are_same_owners
from ipchain.analysis.checkers.second_reading.territory import find_covered_offices, find_unsold_classes
from ipchain.foundation.names import OfficeId, RightId
from ipchain.rights.actions import Assign, Discharge, EndLicence, License, Pay, Pledge, Record
from ipchain.rights.office_law.legal_profile import Term
from ipchain.rights.records.contract_terms import digest_terms


def prepare_entry(case: EntryContext) -> None:
    """Give the entry and its variants their `reading`, and restate the action of a further request."""
    act = case.act
    main_case = case.variants[0] if case.variants else case
    has_one_title = case.book.has_one_title
    if isinstance(act, Assign) and not has_one_title:
        reading = _read_own_assignment(act, main_case)
    elif isinstance(act, Dealing):
        act, reading = _read_dealing(act, main_case, case.variants)
    elif isinstance(act, EndLicence | Discharge):
        reading = ContractReading(ending_contracts=_find_ending_contracts(act, main_case))
    elif isinstance(act, Record) and has_one_title:
        reading = _read_forwarded_recordal(main_case)
    else:
        return
    for context in (case, *case.variants):
        context.act = act
        context.reading = reading


def _read_own_assignment(act: Assign, case: EntryContext) -> ContractReading:
    """Read an assignment at an office with its own title, which judges it anew unless it has the contract."""
    if case.first_slice:
        return replace(case.first_slice.reading, barring_owners=())
    contract = _find_contract(act, case)
    if contract is not None and case.identity.contract and _has_other_terms(act, contract, case):
        return ContractReading(act, reasons=(("contract-differs", True),), change=OwnerChange("", act))

    change = owner_changes.find_requested_change(act, contract, case)
    change = change or OwnerChange(case.event.entry, act, case.identity.contract)
    contract = next((contract for contract in list_contracts(case) if contract.key in change.entries), None)
    is_recorded = True if case.office in change.recorded_at else (None if change.is_uncertain else False)
    return ContractReading(act, contract, (("already-recorded", is_recorded),), change=change)


def _read_dealing(
    act: Dealing, case: EntryContext, variants: list[EntryContext]
) -> tuple[Dealing | Record, ContractReading]:
    contract = case.first_slice.reading.contract if case.first_slice else _find_contract(act, case)
    contract = contract or _find_refiled_licence(act, case)
    if contract is None:
        return act, ContractReading(act, refiled_grant=_find_refiled_grant(act, case))
    if _differs(act, contract, case):
        return act, ContractReading(act, reasons=(("contract-differs", True),))
    if isinstance(act, Pay):
        return act, ContractReading(act, contract, (("already-recorded", True),))
    if isinstance(act, Assign):
        reasons = tuple(_check_further_assignment(act, contract, case))
        return Record(RightId(case.record.name)), ContractReading(act, contract, reasons, frozenset({contract.key}))

    reasons = tuple(_check_further_grant(act, contract, case, variants))
    reading = ContractReading(act, contract, reasons, former_owners=find_former_owners(act, contract, case))
    if not case.stated_signing_day and contract.concluded_day < case.day:
        act = replace(act, signed_on=contract.concluded_day)
    if isinstance(act, License) and contract.whole_recordals:
        act = replace(act, royalty=None)
    return act, reading


# ---- matching -----------------------------------------------------------------------------------


def _find_contract(act: Dealing, case: EntryContext) -> Contract | None:
    """Find the recorded contract of a request: by its name, by another copy of it, or else by its terms."""
    family = get_family_contracts(case.record, case.book)
    if name := case.identity.contract:
        return family.by_name.get(name)
    if case.identity.first_reference:
        requested_contracts = family.list_newest_first(family.by_request.get(case.first_request, ()))
        if copied_contracts := _select_with_terms(act, requested_contracts, case):
            return copied_contracts[0]
    if isinstance(act, Pay) or not family.contracts:
        return None

    day = case.stated_signing_day
    keys = (list_terms(act), digest_terms(act), case.identity.extract_of)
    groups = [family.by_terms[key] for key in keys if key in family.by_terms]
    is_day_known = any(day and day in group.numbers_by_day for group in groups)
    if not is_day_known and all(group.asked_offices == {case.first_request[0]} for group in groups):
        return None  # a sale needs its day to match, and `_is_new_grant` holds for each licence or pledge

    if day:  # a contract of another day cannot match
        number_sets = [group.numbers_by_day.get(stated_day, set()) for group in groups for stated_day in (day, 0)]
    else:
        number_sets = [group.numbers for group in groups]
    contracts = family.list_newest_first(set().union(*number_sets))
    equal_contracts = _select_with_terms(act, contracts, case)
    candidates = [contract for contract in equal_contracts if _has_same_object(act, contract, case)]
    candidates = [contract for contract in candidates if not _is_for_less(act, contract, case)]
    if isinstance(act, License):
        candidates.sort(key=lambda contract: case.first_request[0] in contract.asked_offices)
    same_day = [contract for contract in candidates if day and contract.stated_day == day]
    if isinstance(act, Assign):
        return next((contract for contract in same_day if not _was_sold_back(act, contract, case)), None)
    if isinstance(act, License) and same_day:
        return same_day[0]

    candidates = same_day + [contract for contract in candidates if not (day and contract.stated_day)]
    candidates = [contract for contract in candidates if day <= contract.concluded_day]
    if not all(_is_end_visible(act, contract, case) for contract in candidates):
        return None
    for contract in candidates:
        if _is_new_grant(act, contract, case) or case.first_request[0] in _map_refiled_offices(contract, case.record):
            continue
        request_day = max(case.day, contract.concluded_day)
        is_over = has_ended(act, contract, case, request_day) or _has_ended_with_right(contract, case, request_day)
        if not is_over:
            return contract
    return None


def _find_refiled_licence(act: Dealing, case: EntryContext) -> Contract | None:
    """Find the licence that was refused with this request's terms and day, and that was then entered without a day."""
    day = case.stated_signing_day
    if not isinstance(act, License) or not day or case.identity.contract or case.first_slice:
        return None
    if case.record.name.partition("/")[0] not in case.book.refused_grant_requests:
        return None
    for contract in list_contracts(case):
        grant = contract.refused_request
        if grant and grant.stated_day == day and not contract.stated_day and _has_refused_terms(act, grant, case):
            return contract
    return None


def _has_refused_terms(act: Dealing, grant: RefusedGrant, case: EntryContext) -> bool:
    if not isinstance(act, License | Pledge):
        return False
    return grant.terms == list_terms(act) or grant.scoped_terms == list_scoped_terms(act, case)


def _find_refiled_grant(act: Dealing, case: EntryContext) -> RefusedGrant | None:
    """Find the oldest licence or pledge with these terms that this office has refused, and that none has entered."""
    if case.first_slice:
        return case.first_slice.reading.refiled_grant
    if case.identity.contract or case.identity.first_reference or case.stated_signing_day:
        return None

    for grant in case.book.refused_grant_requests.get(case.record.name.partition("/")[0], ()):
        if grant.office != case.office or not _has_refused_terms(act, grant, case):
            continue
        is_entered = any(_is_request_for(grant, contract) for contract in list_contracts(case))
        if not is_entered and not _has_bought_since(get_grantor(act), grant, case):
            return grant
    return None


def _is_request_for(grant: RefusedGrant, contract: Contract) -> bool:
    if grant.name:
        return grant.name == contract.name
    if not contract.requests.isdisjoint({grant.first_request, (grant.office, grant.reference)}):
        return True
    return not contract.name and grant.terms == contract.terms and 0 < grant.stated_day == contract.stated_day


def _has_bought_since(grantor: str, grant: RefusedGrant, case: EntryContext) -> bool:
    """Return whether an assignment to the grantor was requested after the first request for this contract."""
    first, *_ = list_refused_requests(grant.name, {grant.first_request}, case.record, case.book)
    later_changes = owner_changes.list_changes(case)[first.change_count :]
    return any(change.act.assignee == grantor and not change.is_award for change in later_changes)


def _select_with_terms(act: Dealing, contracts: Sequence[Contract], case: EntryContext) -> list[Contract]:
    """Compare the terms themselves. A digest counts only where an entry or a packet states nothing else."""
    if not contracts:
        return []
    if isinstance(act, License) and case.identity.extract_of:
        return [contract for contract in contracts if contract.digest == case.identity.extract_of]
    terms = list_terms(act)
    digest = digest_terms(act)
    return [contract for contract in contracts if (contract.terms or contract.digest) in (terms, digest)]


def _names_its_object(act: Assign | License | Pledge) -> bool:
    return bool(act.part_of or (isinstance(act, Assign) and act.territory))


def _has_same_object(act: Assign | License | Pledge, contract: Contract, case: EntryContext) -> bool:
    """Return whether both can concern the same thing. The whole of one division is not the whole of another."""
    if _names_its_object(act) or (case.resolves_scope and contract.right == act.right):
        return True
    return any(contract.key in get_history(record).keys for record in _list_meant(act, case))


def _is_for_less(act: Assign | License | Pledge, contract: Contract, case: EntryContext) -> bool:
    """Return whether the contract named only a division, and the grantor has more than that at this office."""
    if _names_its_object(act) or not contract.right or not case.resolves_scope:
        return False
    if owner_changes.is_within(act.right, contract.right):
        return False
    family = list_named_family(act.right, case)
    others = [member for member in family if not owner_changes.is_within(member.name, contract.right)]
    cells = select_own_cells(build_table(others, case), case.office)
    return any(get_grantor(act) in cell.record.get_owner_names_at(case.office) for cell in cells)


def _list_meant(act: Assign | License | Pledge, case: EntryContext) -> list[RightState]:
    """List the rights that a request without classes or offices can mean."""
    return list_named_family(act.right, case) if case.resolves_scope else [case.record]


def _has_other_terms(act: Dealing, contract: Contract, case: EntryContext) -> bool:
    stated_days = {contract.stated_day, case.stated_signing_day} - {0}
    return len(stated_days) > 1 or not _select_with_terms(act, [contract], case)


def _differs(act: Dealing, contract: Contract, case: EntryContext) -> bool:
    if _has_other_terms(act, contract, case):
        return True
    return isinstance(act, Assign) and not _has_same_object(act, contract, case)


def _was_sold_back(act: Assign, contract: Contract, case: EntryContext) -> bool:
    """Return whether a chain of later assignments leads from the buyer to the seller.

    It must end with one that was signed on the contract's day: after a later one, that day is past.
    """
    if not case.book.has_one_title:
        return owner_changes.was_sold_back(act, contract.key, contract.stated_day, case)
    records = list_descendants(case.original_record, case.book) if _names_its_object(act) else _list_meant(act, case)
    for record in records:
        acquirers: set[str] = set()
        for sale in get_history(record).sales:
            is_too_late = sale.contract_day != contract.stated_day
            if sale.is_split_off or (is_too_late and sale.assignee == act.assignor):
                continue
            if sale.entry == contract.key or sale.assignor in acquirers:
                acquirers.add(sale.assignee)
        if act.assignor in acquirers:
            return True
    return False


def _is_new_grant(act: License | Pledge, contract: Contract, case: EntryContext) -> bool:
    """Return whether equal terms are a second contract, because this office was asked to record the first."""
    asked_offices = contract.asked_offices
    if case.first_request[0] not in asked_offices:
        return False
    if isinstance(act, Pledge) or len(asked_offices) == 1:
        return True
    return _get_term(act) != Term() and case.day > contract.concluded_day


def _get_term(act: License) -> Term:
    return Term(act.term_years, act.term_months, act.term_days)


# ---- ends ---------------------------------------------------------------------------------------


def _is_end_visible(act: License | Pledge, contract: Contract, case: EntryContext) -> bool:
    """Return whether enough is tracked for `has_ended` to know every end of this contract."""
    record = case.record
    if isinstance(act, Pledge):
        return not record.contents_untracked_reason
    return record.is_tracked_in_detail or (act.licensor in record.owner_names and not contract.may_have_lost_right)


def has_ended(act: License | Pledge, contract: Contract, case: EntryContext, day: int) -> bool:
    """Return whether a contract has certainly ended at an office that recorded all of it."""
    # An earlier slice of this entry has already added its own recordal.
    recordals = [recordal for recordal in contract.whole_recordals if recordal.entry != case.event.entry]
    if isinstance(act, Pledge):
        standing = _find_standing_interests(case)
        if not case.record.contents_untracked_reason:
            recordals = [recordal for recordal in recordals if (recordal.office, recordal.reference) not in standing]
        return any(_is_discharged(recordal, case) for recordal in recordals)

    # A licence lasts while any division has it.
    family = list_descendants(case.original_record, case.book) if case.resolves_scope else [case.record]
    records = [record for record in family if contract.key in get_history(record).keys]
    if not recordals or not records:
        return False
    if _get_term(act) != Term() and add_term(contract.concluded_day, _get_term(act)) <= day:
        return True
    for recordal in recordals:
        holders = [record for record in records if recordal.entry in get_history(record).recordals] or records
        if all(_is_licence_over(recordal, record, day) or _has_lost_territory(recordal, record) for record in holders):
            return True
    return False


def _has_ended_with_right(contract: Contract, case: EntryContext, day: int) -> bool:
    """Return whether the right has certainly ended, by this day, for all that one recordal of a licence covers."""
    family = list_descendants(case.original_record, case.book)
    if len(family) > 1 and not case.resolves_scope:
        return False
    if any(record.contents_untracked_reason for record in family):
        return False

    table = build_table(family, replace(case, day=day), includes_wipo=True)
    for recordal in contract.whole_recordals:
        cells_by_division = [
            select_cells(table, licence.offices, licence.act.part_of or record.nice_classes)
            for record in family
            for licence in record.index_licences().by_entry.get(recordal.entry, ())
        ]
        if cells_by_division and not any(cells_by_division):
            return True
    return False


def _find_standing_interests(case: EntryContext) -> set[tuple[OfficeId, str]]:
    """Find the office and reference of each interest. One lasts while any division has it."""
    if not is_table_known(case):
        return {(interest.office, interest.reference) for interest in case.record.interests}
    return {
        (interest.office, interest.reference)
        for record in list_descendants(case.original_record, case.book)
        for interest in record.interests
        if not record.nice_classes
        or find_unsold_classes(interest.goods, (interest.office,), replace(case, record=record))
    }


def _has_lost_territory(recordal: TrackedRecordal, record: RightState) -> bool:
    return any(not licence.offices for licence in record.index_licences().by_entry.get(recordal.entry, ()))


def _map_refiled_offices(contract: Contract, record: RightState) -> dict[OfficeId, int | None]:
    """Map the offices of a licence at which the right has ended and was filed again to the day of that end."""
    licences = record.index_licences().by_contract.get(contract.key, ())
    return dict(loss for licence in licences for loss in licence.lost_offices)


def _is_licence_over(recordal: TrackedRecordal, record: RightState, day: int) -> bool:
    if not record.is_tracked_in_detail:
        return recordal.entry in get_history(record).ended_recordals
    return any(licence.end_day <= day for licence in record.index_licences().by_entry.get(recordal.entry, ()))


def _is_discharged(recordal: TrackedRecordal, case: EntryContext) -> bool:
    request = (recordal.office, recordal.reference)
    family = list_descendants(case.original_record, case.book)
    if any(get_history(member).ended_recordals & {recordal.entry, request} for member in family):
        return True
    if any(member.contents_untracked_reason for member in family):
        return False
    return all((interest.office, interest.reference) != request for member in family for interest in member.interests)


def _find_ending_contracts(act: EndLicence | Discharge, case: EntryContext) -> frozenset[str] | None:
    """Find the contracts that an end can reach: the named one, and for a copy those ended at its first office."""
    name = case.identity.contract
    first_office, first_reference = case.first_request
    if first_office == case.event.signer and not name:
        return None
    contracts = [contract for contract in list_contracts(case) if name in {"", contract.name}]
    if first_office == case.event.signer:
        return frozenset(contract.key for contract in contracts)

    family = list_descendants(case.original_record, case.book)

    def is_over(recordal: TrackedRecordal) -> bool:
        if isinstance(act, Discharge):
            return _is_discharged(recordal, case)
        return any(_is_licence_over(recordal, member, case.book.ledger_day) for member in family)

    # A licence that the first office refused cannot end there, but the holder's own requests end its extracts.
    refused_requests = case.book.refused_licences if first_reference != case.event.reference else set()

    def was_refused(contract: Contract) -> bool:
        refusing_offices = {office for office, _ in contract.requests & refused_requests}
        if refused_requests:  # a copy may have been refused before any office recorded the contract
            refused = refused_licences.list_refused(case.record, case.book)
            refusing_offices |= {licence.office for licence, _ in refused if licence.request in contract.requests}
        return first_office in refusing_offices - {recordal.office for recordal in contract.recordals}

    return frozenset(
        contract.key
        for contract in contracts
        if was_refused(contract)
        or any(recordal.office == first_office and is_over(recordal) for recordal in contract.recordals)
    )


# ---- further requests ---------------------------------------------------------------------------


def _check_further_assignment(act: Assign, contract: Contract, case: EntryContext) -> Reasons:
    yield "not-a-court", act.ordered and not case.is_signed_by_court
    yield "office-not-concerned", bool(act.territory) and case.office not in {*act.territory, WIPO}
    yield "already-recorded", _is_recorded_here(contract, case)
    yield "already-recorded", all(sale.entry != contract.key for sale in _list_unrecorded_sales(case))


def _is_recorded_here(contract: Contract, case: EntryContext) -> bool:
    """Return whether an earlier entry has recorded the contract in this register."""
    return any(recordal.office == case.office and recordal.entry != case.event.entry for recordal in contract.recordals)


def _list_unrecorded_sales(case: EntryContext) -> list[Sale]:
    return [sale for sale in get_history(case.record).sales if case.office not in sale.recorded_at]


def _read_forwarded_recordal(case: EntryContext) -> ContractReading:
    """Limit a forwarded recordal to the changes of owner up to the assignment that it follows."""
    history = get_history(case.record)
    sale_count = history.sale_counts.get(case.first_request)
    if sale_count is None or all(case.office in sale.recorded_at for sale in history.sales[sale_count:]):
        return ContractReading()
    entries = frozenset(sale.entry for sale in history.sales[:sale_count] if case.office not in sale.recorded_at)
    return ContractReading(reasons=(("already-recorded", not entries),), recorded_sales=entries)


def _check_further_grant(
    act: License | Pledge, contract: Contract, case: EntryContext, variants: list[EntryContext]
) -> Reasons:
    yield "already-recorded", _is_recorded_here(contract, case)
    yield "contract-ended", has_ended(act, contract, case, case.book.ledger_day)
    if isinstance(act, Pledge) or not variants:
        return

    for office, end_day in _map_refiled_offices(contract, case.record).items():
        if office == case.office:
            yield "territory-outside-right", True
        elif end_day is None or end_day <= contract.concluded_day:
            yield "territory-outside-right", None

    # A licence also ends with the right. The ordinary rules then refuse it too.
    record = case.record
    for member in list_descendants(case.original_record, case.book) if case.resolves_scope else (record,):
        for licence in member.index_licences().by_contract.get(contract.key, ()):
            offices = [code for code in licence.offices if case.book.is_live_on(member, code, case.book.ledger_day)]
            class_sets = [member.find_remaining_classes(office) for office in offices]
            class_sets = [classes for classes in class_sets if classes or not member.nice_classes]
            if not any(classes_overlap(licence.act.part_of, tuple(classes)) for classes in class_sets):
                yield "contract-ended", None

    if case.first_request[0] != case.event.signer:
        answers = {case.office not in find_covered_offices(act, case, variant.live_offices) for variant in variants}
        yield "office-not-concerned", answers.pop() if len(answers) == 1 else None
        for licence in record.index_licences().by_entry.get(contract.key, ()):
            if not licence.is_extract:
                yield "office-not-concerned", case.office not in licence.offices


def find_former_owners(act: License | Pledge, contract: Contract, case: EntryContext) -> Owners:
    """Find the owners at the time of the contract. Empty if this office has recorded a change of owner since."""
    record = case.record
    history = get_history(record)
    owners, sale_count = history.owners_at_grant.get(contract.key, (contract.owners, contract.sale_count))
    if not case.book.has_one_title or are_same_owners(owners, record.owners):
        return ()
    if record.contents_untracked_reason:
        # What this office has recorded is unknown, so either outcome is lawful.
        grantor = act.by if isinstance(act, Pledge) else act.licensor
        holders = record.owner_names | {licence.act.licensee for licence in case.licences_in_force}
        return () if grantor in holders or case.event.reason == "not-owner" else ((grantor, 1, 1),)

    is_covered = contract.key in history.keys or contract.key in history.owners_at_grant
    if not is_covered or record.has_upheld_title_claim:
        return ()
    if record.pending_recordals.get(case.office, False) is False:
        return ()
    later_sales = history.sales[sale_count:]
    has_recorded_sale = any(case.office in sale.recorded_at and not sale.is_split_off for sale in later_sales)
    return () if has_recorded_sale else owners
