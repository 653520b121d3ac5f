"""Notes the recordals and ends of contracts, from this ledger's entries and from what linked ledgers publish."""

from collections.abc import Collection, Sequence
from copy import deepcopy
from typing import Final

from msgspec.structs import replace

from ipchain.analysis.checkers.second_reading.contract_records import (
    REASONS_WITHOUT_CONTRACT,
    Contract,
    ContractHistory,
    Dealing,
    FamilyContracts,
    RefusedGrant,
    RequestId,
    Sale,
    TrackedRecordal,
    list_terms,
)
from ipchain.analysis.checkers.second_reading.holders import is_name_change, is_owner_correction, list_divisions
from ipchain.analysis.checkers.second_reading.record import EntryContext, RecordBook, RightState
from ipchain.rights import actions as acts
from ipchain.rights.linked_ledgers.record_items import DealingItem, RecordItem
from ipchain.rights.records.contract_terms import Recordal, digest_terms

_NO_HISTORY: Final = ContractHistory()
_NO_CONTRACTS: Final = FamilyContracts()


def get_history(record: RightState) -> ContractHistory:
    """Return the right's contracts, only to be read."""
    return record.contracts or _NO_HISTORY


def _ensure_history(record: RightState) -> ContractHistory:
    record.contracts = record.contracts or ContractHistory()
    return record.contracts


def get_family_contracts(record: RightState, book: RecordBook) -> FamilyContracts:
    """Return the contracts in the right and all its relatives, only to be read."""
    return book.contracts.get(record.name.partition("/")[0], _NO_CONTRACTS)


def _ensure_family_contracts(record: RightState, book: RecordBook) -> FamilyContracts:
    return book.contracts.setdefault(record.name.partition("/")[0], FamilyContracts())


def list_contracts(case: EntryContext) -> Sequence[Contract]:
    """List the contracts in the entry's right and all its relatives, oldest first."""
    return get_family_contracts(case.record, case.book).contracts


def list_descendants(record: RightState, book: RecordBook) -> list[RightState]:
    """List a right and all that were split off it."""
    records = [record]
    for division in list_divisions(record, book):
        records += list_descendants(division, book)
    return records


def list_records_with_same_batches(record: RightState, book: RecordBook) -> list[RightState]:
    """List the rights in which a batch of goods has the same holder as in this one, which is among them."""
    relatives = list_descendants(book.records.get(record.name.partition("/")[0], record), book)
    return [record, *(relative for relative in relatives if relative is not record)]


def are_batches_tracked(record: RightState, book: RecordBook) -> bool:
    """Return whether every hand-over of this right's goods is known."""
    return not any(member.contents_untracked_reason for member in list_records_with_same_batches(record, book))


def list_named_family(name: str, case: EntryContext) -> list[RightState]:
    """List the right that a request names, and all that were split off it."""
    return list_descendants(case.book.records.get(name, case.record), case.book)


def note_entry(case: EntryContext, *, is_named: bool) -> None:
    """Note an entry before it is applied, so that a division inherits it. `is_named`: a step names its right."""
    act = case.act
    record = case.record
    request = case.reading.request
    if contract := case.reading.contract:
        _ensure_family_contracts(record, case.book).note_request(contract, (case.office, case.event.reference))

    if case.is_accepted:
        # The rights of a load stay compact, unless a later request can match.
        is_identifiable = case.identity != acts.NO_IDENTITY or case.stated_signing_day or get_contract_name(case)
        is_followed = is_named or is_identifiable or record.contracts or record.is_tracked_in_detail
        if request and is_followed and (is_identifiable or isinstance(request, acts.License | acts.Pledge)):
            _note_recordal(request, case)
        if isinstance(act, acts.Assign) and is_followed:
            day = act.signed_on or case.request_day or case.day
            sale = Sale(case.event.entry, act.assignor, act.assignee, {case.office}, contract_day=day)
            sale.request = (case.office, case.event.reference)
            _ensure_history(record).sales.append(sale)
        elif isinstance(act, acts.EndLicence | acts.Discharge):
            _note_end(act, case)
        elif record.contracts:
            _note_change_of_register(record.contracts, case)
    elif isinstance(request, acts.License | acts.Pledge):
        _note_refused_grant(request, case)

    if isinstance(request, acts.Assign) and record.contracts:
        record.contracts.sale_counts.setdefault((case.office, case.event.reference), len(record.contracts.sales))


def _note_refused_grant(act: acts.License | acts.Pledge, case: EntryContext) -> None:
    if isinstance(act, acts.License) and case.identity.first_reference:
        case.book.refused_licences.add((case.office, case.event.reference))
    if case.event.reason in REASONS_WITHOUT_CONTRACT:
        return
    if case.book.has_one_title:
        if case.reading.contract:
            case.reading.contract.known_rival_references.add(act.notice_of)
        return

    family_name = case.record.name.partition("/")[0]
    refiled_grant = case.reading.refiled_grant
    grant = RefusedGrant(
        office=case.office,
        reference=case.event.reference,
        name=get_contract_name(case),
        first_request=refiled_grant.first_request if refiled_grant else case.first_request,
        contract_day=act.signed_on if act.signed_on > 0 else case.request_day or case.day,
        known_rival_reference=act.notice_of,
        terms=list_terms(act),
        stated_day=case.stated_signing_day,
        change_count=len(case.book.owner_changes.get(family_name, ())),
        scoped_terms=list_scoped_terms(act, case),
    )
    case.book.refused_grant_requests.setdefault(family_name, []).append(grant)


def list_scoped_terms(act: acts.License | acts.Pledge, case: EntryContext) -> tuple[object, ...]:
    """List a grant's terms with the classes that it leaves implicit by naming a division."""
    record = case.book.records.get(act.right)
    if act.part_of or record is None or record.nice_classes == case.original_record.nice_classes:
        return list_terms(act)
    return list_terms(replace(act, part_of=tuple(record.nice_classes - record.find_sold_classes(case.office))))


def list_refused_requests(
    name: str, requests: Collection[RequestId], record: RightState, book: RecordBook
) -> list[RefusedGrant]:
    """List the refused requests for the contract that has this name, or these original requests, oldest first."""
    grants = book.refused_grant_requests.get(record.name.partition("/")[0], ())
    return [grant for grant in grants if (name and grant.name == name) or grant.first_request in requests]


def get_contract_name(case: EntryContext) -> str:
    """Return the name that the request states, or that an earlier request for the same contract has stated."""
    earlier = case.reading.change or case.reading.refiled_grant
    return earlier.name if earlier else case.identity.contract


def _note_recordal(act: Dealing, case: EntryContext) -> None:
    event = case.event
    identity = case.identity
    history = _ensure_history(case.record)
    contract = case.reading.contract
    if case.slice and contract is None:
        history.owners_at_grant[event.entry] = (case.record.owners, len(history.sales))
    if isinstance(act, acts.Pledge) and contract is None and case.resolves_scope and case.book.has_one_title:
        _note_pledgors_divisions(act, case)
    if case.first_slice:  # which has noted the contract and its recordal
        history.keys.add(contract.key if contract else event.entry)
        history.recordals.add(event.entry)
        return

    family = _ensure_family_contracts(case.record, case.book)
    if contract is None:
        digest = identity.extract_of or digest_terms(act)
        contract = Contract(event.entry, get_contract_name(case), (), digest, getattr(act, "signed_on", 0) or case.day)
        contract.right = act.right if case.slice or not isinstance(act, acts.Assign) else case.record.name
        contract.refused_request = _find_refused_request(case)
        contract.owners = case.record.owners
        contract.sale_count = len(history.sales)
        changes = case.book.owner_changes.get(case.original_record.name, ())
        contract.change_count = sum(bool(change.entries) for change in changes)
        family.add(contract)

    is_extract = bool(identity.extract_of)
    if not is_extract and not contract.terms:  # an own register may match a request that names other offices
        contract.terms = list_terms(act)
    contract.stated_day = contract.stated_day or case.stated_signing_day
    first_office, _ = case.first_request
    contract.recordals.append(
        TrackedRecordal(case.office, event.reference, event.entry, case.day, first_office, is_extract)
    )
    family.note_request(contract, case.first_request)
    if refiled_grant := case.reading.refiled_grant:
        family.note_request(contract, refiled_grant.first_request)
    history.keys.add(contract.key)
    history.recordals.add(event.entry)


def _find_refused_request(case: EntryContext) -> RefusedGrant | None:
    """Find `Contract.refused_request` at the contract's first entry."""
    if case.stated_signing_day:
        return None
    first_request = (case.reading.refiled_grant or case).first_request
    grants = list_refused_requests(get_contract_name(case), {first_request}, case.record, case.book)
    return grants[0] if grants else None


def _note_pledgors_divisions(act: acts.Pledge, case: EntryContext) -> None:
    """Note the owners of all that the pledgor has. Other offices may record the pledge after it has sold that."""
    for member in list_descendants(case.original_record, case.book):
        if act.by in member.owner_names:
            history = _ensure_history(member)
            history.owners_at_grant[case.event.entry] = (member.owners, len(history.sales))


def _note_end(act: acts.EndLicence | acts.Discharge, case: EntryContext) -> None:
    grant_type, grantee = (acts.License, act.licensee) if isinstance(act, acts.EndLicence) else (acts.Pledge, act.by)
    family = list_named_family(act.right, case)
    contracts = get_family_contracts(case.record, case.book)
    numbers_by_entry = contracts.by_grantee.get((grant_type, grantee), {})
    numbers: set[int] = set()
    for history in map(get_history, family):
        for entry in history.recordals.intersection(numbers_by_entry).difference(history.ended_recordals):
            numbers |= numbers_by_entry[entry]

    for contract in contracts.list_newest_first(numbers):
        if not case.reading.can_end(contract.key):
            continue
        _, _, _, classes, *_ = contract.terms
        recordals = [recordal for recordal in contract.recordals if recordal.office == case.office]
        entries = {recordal.entry for recordal in recordals if recordal.day <= case.day}
        assert isinstance(classes, frozenset), classes
        released_classes = classes.intersection(act.part_of) if classes else act.part_of
        for member in family:
            if member.contracts and (not act.part_of or member.nice_classes.intersection(released_classes)):
                member.contracts.ended_recordals |= entries & member.contracts.recordals


def _note_change_of_register(history: ContractHistory, case: EntryContext) -> None:
    """Note which assignments a register no longer has to record, and what makes earlier owners and ends uncertain."""
    act = case.act
    if isinstance(act, acts.Record) and not is_name_change(act):
        entries = case.reading.recorded_sales
        for sale in history.sales:
            if entries is None or sale.entry in entries:
                sale.recorded_at.add(case.office)
    elif isinstance(act, acts.Extend):
        for sale in history.sales:
            sale.recorded_at.update(act.to)
        for contract in list_contracts(case):
            contract.may_have_lost_right = True
    elif is_owner_correction(act):
        for contract in list_contracts(case):
            if contract.key in history.keys:
                contract.owners = ()
        history.owners_at_grant.clear()


def divide_history(case: EntryContext, division: RightState, *, is_territorial: bool) -> None:
    """Let a new division inherit the contracts. Across a link, a sale of classes is recorded on the parent."""
    history = case.record.contracts
    division.contracts = deepcopy(history)
    if history and history.sales and history.sales[-1].entry == case.event.entry:
        history.sales[-1].is_split_off = True
        if is_territorial or case.resolves_scope:
            history.sales.pop()


def is_recordal_outstanding(case: EntryContext) -> bool | None:
    """Return whether the office has yet to record a change of owner after this recordal. None if that is unknown."""
    if case.reading.recorded_sales is None:
        return False
    if any(case.office not in sale.recorded_at for sale in get_history(case.record).sales):
        return True
    return None if case.record.has_upheld_title_claim else False


# ---- linked ledgers -----------------------------------------------------------------------------


def note_published_item(item: RecordItem, record: RightState, case: EntryContext) -> None:
    """Note a recordal, an assignment or an end that another ledger has entered."""
    content = item.content
    match item.item_type:
        case "recordals":
            _note_published_recordal(content, record, case)
        case "dealing":
            _note_published_sale(content, record, case.book)
        case "licences" if content.licence.until and content.licence.until.toordinal() <= case.book.ledger_day:
            _ensure_history(record).ended_recordals.add(content.licence.entry.hex())
        case "interests" if content.ended_on:
            _ensure_history(record).ended_recordals.add((content.office, content.reference))
        case "former_parts":
            for contract in list_contracts(case):
                contract.may_have_lost_right = True
        case _:
            pass


def _note_published_recordal(item: Recordal, record: RightState, case: EntryContext) -> None:
    entry = item.entry.hex()
    day = item.concluded_on.toordinal()
    request = (item.first_office, item.first_reference)
    family = _ensure_family_contracts(record, case.book)
    contracts = family.contracts
    contract = next((contract for contract in contracts if contract.name == item.contract), None)
    contract = contract or next((contract for contract in reversed(contracts) if _is_recordal_of(item, contract)), None)
    if contract is None:
        contract = Contract(entry, "", (), item.terms, day)
        family.add(contract)
    contract.name = item.contract

    if all(recordal.entry != entry for recordal in contract.recordals):
        recordal = TrackedRecordal(item.office, item.reference, entry, day, item.first_office, item.is_extract)
        contract.recordals.append(recordal)
    contract.stated_day = contract.stated_day or item.signed_on
    family.note_request(contract, request)
    history = _ensure_history(record)
    history.keys.add(contract.key)
    history.recordals.add(entry)


def _is_recordal_of(item: Recordal, contract: Contract) -> bool:
    """Return whether a published recordal is of an unnamed contract of this ledger, for which it has a derived name."""
    if contract.name or contract.digest != item.terms:
        return False
    if (item.first_office, item.first_reference) in contract.requests:
        return True
    needs_date = contract.terms[:1] in {(acts.Assign,), (acts.Pay,)}
    if needs_date:
        return 0 < item.signed_on == contract.stated_day
    return item.concluded_on.toordinal() == contract.concluded_day


def _note_published_sale(item: DealingItem, record: RightState, book: RecordBook) -> None:
    act = item.action
    if item.refusal or not isinstance(act, acts.Assign):
        return
    sales = _ensure_history(book.get_or_create_record(item.divided_right) if item.divided_right else record).sales
    if all(sale.entry != item.entry.hex() for sale in sales):
        sales.append(Sale(item.entry.hex(), act.assignor, act.assignee, {item.register}, contract_day=act.signed_on))
