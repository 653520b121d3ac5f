"""Finds the contract that a request is about, among those recorded in the right and its divisions.

A stated name decides. Without one, a resubmitted or forwarded request belongs to the contract of its other copies, and
any other request is matched by its terms and its date. All copies of a request match alike, whichever is executed
first, because the rules ask where it was first submitted.

Nothing simpler identifies a contract: a reference is unique only at its office, a hash of the terms would merge two
sales of a quarter, and a version of the title in each request would stop the recordal abroad.
"""

from collections.abc import Collection, Iterable, Iterator, Sequence
from datetime import date

from msgspec import Struct
from msgspec.structs import replace

from ipchain.foundation.encoding import digest_of
from ipchain.foundation.names import Digest, OfficeId, PartyId, RightId
from ipchain.rights.actions import NO_IDENTITY, Action, Assign, Discharge, EndLicence, License, Pay, Pledge, Record
from ipchain.rights.dealings.divisions import find_division, get_grantor
from ipchain.rights.office_law import clauses
from ipchain.rights.records.contract_terms import DERIVED_NAME_LENGTH, ContractAct, Recordal, digest_terms
from ipchain.rights.records.dealing_keys import DealingKey, get_signing_day
from ipchain.rights.records.family import (
    RightLookup,
    find_encumbered_classes,
    is_at,
    is_within,
    list_family,
    walk_family,
)
from ipchain.rights.records.holdings import Holding, limit_holdings, list_holdings, list_kept_holdings
from ipchain.rights.records.licences import Licence, clip_sublicences, goods_overlap
from ipchain.rights.records.recordal_index import EqualRecordals
from ipchain.rights.records.recorded_act import RecordedAct
from ipchain.rights.records.right import Right
from ipchain.rights.records.ruling import RuleContext
from ipchain.rights.separate_registers.unrecorded_changes import correct_assignee, map_corrected_assignees


class ContractRequest(Struct, frozen=True):
    """A request with what identifies its contract. The fields from `terms` on are as in `Recordal`."""

    act: ContractAct
    case: RuleContext
    right: Right
    family: Sequence[Right]
    terms: Digest
    signed_on: int
    first_office: OfficeId

    @property
    def names_scope(self) -> bool:
        """Whether its terms say what it covers. Otherwise that depends on the right that it names."""
        act = self.act
        return isinstance(act, Pay) or bool(act.part_of) or (isinstance(act, Assign) and bool(act.territory))

    @property
    def spans_divisions(self) -> bool:
        """Whether its contract can lie in several divisions of the right."""
        return len(self.family) > 1 and self.case.law.has(clauses.RESOLVED_SCOPE) and self.right.cross_ledger is None

    @property
    def named_right(self) -> RightId:
        """The right that it names, or the parent on which it is judged until this office has split that off."""
        name = self.case.named_right
        return name if name and is_within(self.right.id, name) else self.right.id

    @property
    def searched_rights(self) -> Sequence[Right]:
        """The rights whose contracts can be this one. Equal dealings in two whole divisions are two contracts."""
        if self.names_scope:
            return self.family
        if self.spans_divisions:
            return [right for right in self.family if is_within(right.id, self.named_right)]
        return (self.right,)

    def list_equal_recordals(self, rights: Iterable[Right]) -> list[EqualRecordals]:
        """List the recordals with its terms, for each of these rights that has any."""
        indexes = map(self.case.ledger.index_recordals, rights)
        return [index.by_terms[self.terms] for index in indexes if self.terms in index.by_terms]

    def list_recordals(self, contract: str) -> list[Recordal]:
        """List the recordals of a contract in the family, beginning with the one by which it took effect."""
        indexes = map(self.case.ledger.index_recordals, self.family)
        recordals = (recordal for index in indexes for recordal in index.by_contract.get(contract, ()))
        distinct_recordals = list(dict.fromkeys(recordals))
        if len(distinct_recordals) > 1 and self.spans_divisions:
            return _sort_by_entry(distinct_recordals, self.family)
        return distinct_recordals

    def list_licences(self, recordals: Iterable[Recordal]) -> list[Licence]:
        """List the right's licences that these recordals have entered, other than as extracts."""
        index = self.case.ledger.index_recordals(self.right).licences
        entries = (recordal.entry for recordal in recordals if not recordal.is_extract)
        return [index.licences[place] for entry in entries for place in index.find_places("entry", entry)]


def _sort_by_entry(recordals: Iterable[Recordal], family: Iterable[Right]) -> list[Recordal]:
    """Sort recordals in ledger order. Those that a division has brought from another ledger come first."""
    places = {at.entry: (at.height, at.index) for right in family for at in right.history}
    return sorted(recordals, key=lambda recordal: places.get(recordal.entry, (0, 0)))


def is_recorded_on_division(case: RuleContext, right: Right) -> bool:
    """Return whether other offices record a sale of some classes on what it splits off, and not on the parent."""
    return case.law.has(clauses.RESOLVED_SCOPE) and right.cross_ledger is None


def read_request(act: ContractAct, case: RuleContext, right: Right) -> ContractRequest:
    """Collect what identifies the contract of a request."""
    identity = case.identity
    is_extract = isinstance(act, License) and identity.extract_of
    terms = Digest(identity.extract_of) if is_extract else digest_terms(act)
    signed_on = 0 if isinstance(act, Pay) or identity.is_undated else act.signed_on
    first_office = identity.first_office or case.at.office
    return ContractRequest(act, case, right, list_family(right, case.ledger.right), terms, signed_on, first_office)


def identify_contract(request: ContractRequest) -> str:
    """Return the name of the request's contract, which may have no recordal yet."""
    identity = request.case.identity
    if identity.contract:
        return identity.contract

    equal_recordals = request.list_equal_recordals(request.family)
    contracts = [equals.by_contract for equals in equal_recordals]
    contract_count = len(contracts[0] if len(contracts) == 1 else set().union(*contracts))
    if contract_count and (contract := _find_contract_of_copy(request, equal_recordals) or _match_by_terms(request)):
        return contract
    if (
        contract := _find_refused_grant(request)
        or _find_refiled_licence(request)
        or _find_sale_dated_elsewhere(request)
    ):
        return contract

    # The name must not depend on the entry: two ledgers may each record one licence before they hear of the other.
    name = request.family[0].id if request.spans_divisions else request.right.id
    seed: tuple[object, ...] = (name, request.terms, request.signed_on, contract_count)
    if isinstance(request.act, Assign | Pay) and not request.signed_on:
        seed = (request.first_office, identity.first_reference)
    if not request.case.has_one_title and (identity.first_reference or not request.signed_on):
        # One office may refuse its copy, and another accept it.
        seed = (request.first_office, identity.first_reference or request.case.reference)
    contract = digest_of(seed).hex()[:DERIVED_NAME_LENGTH]
    # A refused sale with these terms may have been entered under others, and so keep its name without being counted.
    while contract in _map_refiled_requests(request):
        contract = digest_of(contract).hex()[:DERIVED_NAME_LENGTH]
    return contract


def _map_refiled_requests(request: ContractRequest) -> dict[str, RecordedAct]:
    """Map to its first request each contract that was refused with this date, and then entered without one."""
    case = request.case
    if not request.signed_on or case.has_one_title or not case.law.has(clauses.SIGNING_DAY):
        return {}
    refused_acts = case.ledger.select_family_dealings(request.right.id, [("refused-with-day", request.signed_on)])
    keys: list[DealingKey] = [("contract", act.contract) for act in refused_acts if act.contract]
    dealings = case.ledger.select_family_dealings(request.right.id, keys)
    first_requests = {act.contract: act for act in reversed(dealings)}
    refiled_requests = {}
    for entry in _list_first_entries(dealings):
        first = first_requests[entry.contract]
        if get_signing_day(first) == request.signed_on and not get_signing_day(entry):
            refiled_requests[entry.contract] = first
    return refiled_requests


def find_refiled_sale(request: ContractRequest, scoped_sale: Assign) -> str:
    """Find the sale that a dated request repeats, if it was refused and then entered without a date. Empty if none."""
    for contract, first in _map_refiled_requests(request).items():
        refused_sale = first.action
        if not isinstance(refused_sale, Assign):
            continue
        if not scoped_sale.territory and request.case.office in dict(first.coverage):
            refused_sale = replace(refused_sale, territory=())  # the ledger states it in a divided right
        has_terms = digest_terms(refused_sale) == digest_terms(scoped_sale)
        if has_terms and not _was_sold_back(scoped_sale, request.list_recordals(contract)[0], request):
            return contract
    return ""


def _find_refiled_licence(request: ContractRequest) -> str:
    """Find the licence that a dated request repeats, if it was refused and then entered without a date."""
    for contract, first in _map_refiled_requests(request).items():
        has_terms = isinstance(first.action, License) and _has_refused_terms(request, first.action)
        if has_terms and not find_stated_day(request.list_recordals(contract)):
            return contract
    return ""


def _find_sale_dated_elsewhere(request: ContractRequest) -> str:
    """Find the sale that one register has entered with this request's terms, and another with its date.

    In a divided right, `_match_by_terms` has seen all recordals of the contract already.
    """
    case = request.case
    if not isinstance(request.act, Assign) or not request.signed_on or request.spans_divisions:
        return ""
    if case.has_one_title or not case.law.has(clauses.SIGNING_DAY):
        return ""
    for recordal in reversed(request.right.recordals):
        is_undated_equal = recordal.terms == request.terms and not recordal.signed_on
        if is_undated_equal and _matches(request, request.list_recordals(recordal.contract)):
            return recordal.contract
    return ""


def _find_refused_grant(request: ContractRequest) -> str:
    """Find the licence or pledge that an undated request files again, after its office refused it. Empty if none.

    With own registers a refused contract counts in law, so it has to end when the entered one does.
    """
    case = request.case
    if case.has_one_title or not isinstance(request.act, License | Pledge):
        return ""
    if request.signed_on or case.identity.first_reference:
        return ""
    refused_acts = case.ledger.select_family_dealings(request.right.id, [("refused-at", case.office)])
    grants = [act for act in refused_acts if isinstance(act.action, License | Pledge) and act.contract]
    if not grants:
        return ""

    dealings = [act for act in case.ledger.list_family_dealings(request.right.id) if act.contract]
    closed_contracts = {act.contract for act in dealings if not act.refusal}
    closed_contracts |= list_premature_contracts(dealings, get_grantor(request.act))
    for act in grants:
        is_open = act.contract not in closed_contracts
        if is_open and isinstance(act.action, License | Pledge) and _has_refused_terms(request, act.action):
            return act.contract
    return ""


def _has_refused_terms(request: ContractRequest, refused_grant: License | Pledge) -> bool:
    """Compare a request with a refused grant, for which the ledger has stated the classes of a named division."""
    if digest_terms(refused_grant) == request.terms:
        return True
    act = request.act
    case = request.case
    division = case.ledger.right(case.named_right or act.right)
    if isinstance(act, Pay) or act.part_of or division is None or not case.law.has(clauses.RESOLVED_SCOPE):
        return False
    if division.nice_classes == request.family[0].nice_classes:
        return False
    classes = (
        number
        for number in division.nice_classes
        if not division.has_assigned_goods((number,), case.office, case.today)
    )
    return digest_terms(refused_grant) == digest_terms(replace(act, part_of=tuple(classes)))


def list_premature_contracts(requests: Sequence[RecordedAct], grantor: PartyId) -> set[str]:
    """List the contracts that no office has entered, and that precede a purchase by this grantor."""
    first_requests: dict[str, RecordedAct] = {}
    for act in requests:
        first_requests.setdefault(act.contract, act)
    contracts = list(first_requests)
    purchases = (
        place
        for place, act in enumerate(first_requests.values())
        if isinstance(act.action, Assign) and act.action.assignee == grantor
    )
    entered_contracts = {act.contract for act in requests if not act.refusal}
    return set(contracts[: max(purchases, default=0)]) - entered_contracts


def _find_contract_of_copy(request: ContractRequest, equal_recordals: Sequence[EqualRecordals]) -> str:
    """Find the recorded contract to which another copy of this request was matched. Empty if there is none."""
    first_reference = request.case.identity.first_reference
    if not first_reference:
        return ""
    first_request = (request.first_office, first_reference)
    for equals in equal_recordals:
        if first_request in equals.by_request:
            return equals.by_request[first_request]

    # A request that was itself a repetition has left no recordal.
    for act in request.case.ledger.list_request_dealings(request.right.id, first_request):
        if any(act.contract in equals.by_contract for equals in equal_recordals):
            return act.contract
    return ""


def _match_by_terms(request: ContractRequest) -> str:
    """Find the contract with equal terms that the request records again.

    Prefer one of its date, then one that its office was not yet asked to record, and then the newest.
    """
    equal_recordals = request.list_equal_recordals(request.searched_rights)
    if not request.spans_divisions and all(_is_new_to(request, equals) for equals in equal_recordals):
        return ""

    contracts: set[str] = set()
    for equals in equal_recordals:
        if request.signed_on and not request.spans_divisions:  # `_matches` rejects the contracts of other days
            contracts.update(equals.by_day.get(request.signed_on, ()), equals.by_day.get(0, ()))
        else:
            contracts.update(equals.by_contract)

    recordals_by_contract: dict[str, list[Recordal]] = {}
    for equals in equal_recordals:
        for contract in sorted(contracts & equals.places.keys(), key=equals.places.__getitem__):
            recordals_by_contract.setdefault(contract, []).extend(equals.by_contract[contract])
    if request.spans_divisions:
        recordals_by_contract = _complete_candidates(request, recordals_by_contract.keys())

    candidates = list(reversed(recordals_by_contract.values()))
    if isinstance(request.act, License):
        candidates.sort(key=lambda recordals: request.first_office in {item.first_office for item in recordals})
    if request.signed_on:
        candidates.sort(key=lambda recordals: find_stated_day(recordals) != request.signed_on)
    return next((recordals[0].contract for recordals in candidates if _matches(request, recordals)), "")


def _is_new_to(request: ContractRequest, equals: EqualRecordals) -> bool:
    """Return whether `_matches` rejects all these contracts: only this office was asked, and none has this date."""
    has_same_day = bool(request.signed_on) and request.signed_on in equals.by_day
    return equals.first_offices == {request.first_office} and not has_same_day


def _complete_candidates(request: ContractRequest, contracts: Collection[str]) -> dict[str, list[Recordal]]:
    """Map the contracts that a request can be about to their recordals in all divisions, the oldest first.

    It is not about one that named only a division, if its grantor has more than that at this office.
    """
    case = request.case
    recordals = {
        recordal: None
        for right in request.family
        for recordal in right.recordals
        # An office may have recorded a contract about this division before it split it off.
        if recordal.contract in contracts or (recordal.terms == request.terms and recordal.right == request.right.id)
    }
    recordals_by_contract: dict[str, list[Recordal]] = {}
    for recordal in _sort_by_entry(recordals, request.family):
        recordals_by_contract.setdefault(recordal.contract, []).append(recordal)
    if request.names_scope:
        return recordals_by_contract

    holdings = list_kept_holdings(list_holdings(request.searched_rights, case.today), case.office)
    own_names = {holding.right.id for holding in holdings if holding.title.share_of(get_grantor(request.act))}
    return {
        contract: recordals
        for contract, recordals in recordals_by_contract.items()
        if not _is_for_less(recordals[0].right, request, own_names)
    }


def _is_for_less(recorded_right: RightId, request: ContractRequest, own_names: Collection[RightId]) -> bool:
    is_division = not is_within(request.case.named_right or request.act.right, recorded_right)
    return is_division and not all(is_within(name, recorded_right) for name in own_names)


def find_stated_day(recordals: Sequence[Recordal]) -> int:
    """Find the day of signing that any recordal of a contract states, as an ordinal. 0 if none does."""
    return max(recordal.signed_on for recordal in recordals)


def _matches(request: ContractRequest, recordals: Sequence[Recordal]) -> bool:
    """Return whether a request without a name is about this contract, whose terms it has."""
    act = request.act
    stated_day = find_stated_day(recordals) if request.signed_on else 0
    if isinstance(act, Pay) or stated_day not in {0, request.signed_on}:
        return False
    if isinstance(act, Assign):
        return bool(stated_day) and not _was_sold_back(act, recordals[0], request)
    if isinstance(act, License) and stated_day:
        return True  # a second licence from that day would owe the same royalties again
    if request.signed_on > recordals[0].concluded_on.toordinal() and request.case.law.has(clauses.LATER_CONTRACT):
        return False

    first_offices = {recordal.first_office for recordal in recordals}
    if request.first_office in first_offices:
        is_further_grant = isinstance(act, Pledge) or len(first_offices) == 1
        if is_further_grant or _is_prolongation(act, request, recordals[0].concluded_on):
            return False
    first = recordals[0]
    today = request.case.today
    former_part = request.right.find_former_part(request.first_office, first.entry, first.concluded_on, today)
    if isinstance(act, License) and former_part and first.entry in former_part.licence_entries:
        return False  # it licenses this office's new filing
    # A new licence would run from its day of receipt, and so overlap one that has ended only since.
    return not has_ended(request, recordals, max(today, first.concluded_on))


def _is_prolongation(act: ContractAct, request: ContractRequest, concluded_on: date) -> bool:
    has_term = isinstance(act, License) and any((act.term_years, act.term_months, act.term_days))
    return has_term and request.case.today > concluded_on


def _was_sold_back(sale: Assign, recordal: Recordal, request: ContractRequest) -> bool:
    """Return whether the assignee, or a successor, has assigned to the assignor since this recordal's sale.

    Under the clause `sale-back`, only a sale back on the day of signing leaves room for a second contract.
    """
    case = request.case
    # With own registers, a sale of several divisions is one dealing, which states its own classes.
    is_as_written = case.law.has(clauses.RESOLVED_SCOPE) and not case.has_one_title
    list_dealings = case.ledger.list_family_dealings if is_as_written else case.ledger.list_lineage_dealings
    for right in request.family[:1] if is_as_written else request.searched_rights:
        successors = set()
        dealings = list_dealings(right.id)
        true_assignees = map_corrected_assignees(dealings) if is_as_written else {}
        if is_as_written:
            dealings = _list_first_entries(dealings)
        for act in dealings:
            resale = correct_assignee(act, true_assignees).action
            if act.entry == recordal.entry or (is_as_written and act.contract == recordal.contract):
                successors.add(sale.assignee)
            if act.refusal or not isinstance(resale, Assign) or resale.assignor not in successors:
                continue
            is_sale_back = resale.assignee == sale.assignor
            if is_sale_back and case.law.has(clauses.SALE_BACK) and act.contract_on.toordinal() != request.signed_on:
                continue
            is_elsewhere = sale.territory and resale.territory and set(sale.territory).isdisjoint(resale.territory)
            has_other_goods = request.spans_divisions and not goods_overlap(sale.part_of, resale.part_of)
            if not is_as_written:
                has_other_goods |= act.splits_off_other_than(right.id)
                has_other_goods |= not goods_overlap(sale.part_of, right.nice_classes)
            if is_elsewhere or has_other_goods:
                continue
            if is_sale_back:
                return True
            successors.add(resale.assignee)
    return False


def _list_first_entries(dealings: Iterable[RecordedAct]) -> list[RecordedAct]:
    """List the first entry of each contract. Its entry in a further register is no new dealing."""
    first_entries: dict[str, RecordedAct] = {}
    for act in dealings:
        if not act.refusal:
            first_entries.setdefault(act.contract_key, act)
    return list(first_entries.values())


def has_ended(request: ContractRequest, recordals: Sequence[Recordal], day: date) -> bool:
    """Return whether a licence or pledge has ended in the right, in any register that recorded all of it."""
    right = request.right
    whole_recordals = [recordal for recordal in recordals if not recordal.is_extract]
    if isinstance(request.act, License):
        if request.spans_divisions:
            return _has_licence_ended(request, {recordal.entry for recordal in whole_recordals}, day)
        return any(not right.is_in_force(licence, day) for licence in request.list_licences(recordals))

    keys = {(recordal.office, recordal.reference) for recordal in whole_recordals}
    if request.spans_divisions:
        return any(_is_discharged_everywhere(request, key) for key in keys)
    own_keys = {(interest.office, interest.reference) for interest in right.items.interests}
    for member in request.family:
        # Another division decides only for a register that went with it.
        member_keys = keys if member.id == right.id else keys - own_keys
        discharged = (interest for interest in member.items.interests if interest.ended_on)
        if any((interest.office, interest.reference) in member_keys for interest in discharged):
            return True
    return False


def _is_discharged_everywhere(request: ContractRequest, key: tuple[OfficeId, str]) -> bool:
    """Return whether the pledge with this office and reference was discharged in all divisions that it encumbers."""
    ends = [
        interest.ended_on
        for right in request.family
        for interest in right.items.interests
        if (interest.office, interest.reference) == key
        and (not right.nice_classes or find_encumbered_classes(interest.goods, key[:1], right, request.case.today))
    ]
    return bool(ends) and all(ends)


def drop_released_holdings(
    scope: Iterable[Holding], request: ContractRequest, recordals: Sequence[Recordal]
) -> list[Holding]:
    """Drop from a further recordal's scope what an office that recorded the whole contract has released since."""
    released_rights: set[RightId] = set()
    released_classes: set[int] = set()
    for right in request.family:
        for office, goods in _list_ended_grants(right, recordals, request.case.ledger.today):
            released_rights.add(right.id)
            released_classes |= find_encumbered_classes(goods, (office,), right, request.case.today)

    if isinstance(request.act, License) and request.case.has_one_title:
        return [holding for holding in scope if holding.right.id not in released_rights]
    # The entry concerned only that office's part, which may be divided differently from this one's.
    holdings = (holding._replace(classes=holding.classes - released_classes) for holding in scope)
    return [holding for holding in holdings if holding.classes]


def _list_ended_grants(
    right: Right, recordals: Sequence[Recordal], day: date
) -> Iterator[tuple[OfficeId, tuple[int, ...]]]:
    """Yield the office and goods of each whole recordal that has ended in this division."""
    entries = {recordal.entry for recordal in recordals if not recordal.is_extract}
    for licence in clip_sublicences(right.licences) if entries else ():
        if licence.entry in entries and licence.until is not None and licence.until <= day:
            yield licence.office, licence.goods
    keys = {(recordal.office, recordal.reference) for recordal in recordals}
    for interest in right.items.interests:
        if interest.ended_on and (interest.office, interest.reference) in keys:
            yield interest.office, interest.goods


def _has_licence_ended(request: ContractRequest, entries: Collection[Digest], day: date) -> bool:
    """Return whether a recordal of a licence has ended in all divisions that have it, or all that it covers has."""
    licences_by_entry: dict[Digest, list[Licence]] = {}
    for right in request.family:
        for licence in clip_sublicences(right.licences):
            if licence.entry in entries:
                own_licence = replace(licence, goods=licence.goods or right.nice_classes)
                licences_by_entry.setdefault(licence.entry, []).append(own_licence)

    holdings = list_holdings(request.family, day, includes_wipo=True)

    def is_in_force(licence: Licence) -> bool:
        return licence.is_running_on(day) and bool(limit_holdings(holdings, licence.territory, licence.goods))

    return any(not any(map(is_in_force, licences)) for licences in licences_by_entry.values())


def find_recordals_to_end(case: RuleContext, right: Right) -> set[Recordal] | None:
    """Find the recordals to which an end of licence or a discharge is limited. None if it is not limited.

    A forwarded or resubmitted end reaches only the contracts that have ended at its first office.
    A forwarded one, which has its own reference, also reaches the licences that its first office has refused.
    """
    identity = case.identity
    contracts = {identity.contract} if identity.contract else None
    if identity.first_office not in {"", case.at.office}:
        ended_contracts = set(_list_contracts_ended_at(identity.first_office, case, right))
        if identity.first_reference != case.reference:
            ended_contracts |= _find_licences_refused_at(identity.first_office, case, right)
        contracts = ended_contracts.intersection(contracts or ended_contracts)
    if contracts is None:
        return None
    by_contract = case.ledger.index_recordals(right).by_contract
    return {recordal for contract in contracts for recordal in by_contract.get(contract, ())}


def _find_licences_refused_at(office: OfficeId, case: RuleContext, right: Right) -> set[str]:
    """Find the contracts that this office has refused. Before 2027-06, others must have recorded only extracts."""
    if case.has_one_title:
        dealings = case.ledger.list_lineage_dealings(right.id)
    else:  # that office judged the request on its own division
        dealings = case.ledger.list_family_dealings(right.id)
    if case.law.has(clauses.ROYALTY_BY_CONTRACT):
        refused_contracts = {act.contract for act in dealings if act.refusal and act.register == office}
        return refused_contracts - {recordal.contract for recordal in right.recordals if recordal.office == office}
    requests = {(office, act.reference) for act in dealings if act.refusal and act.register == office}
    contracts = {item.contract for item in right.recordals if (item.first_office, item.first_reference) in requests}
    return contracts - {recordal.contract for recordal in right.recordals if not recordal.is_extract}


def _list_contracts_ended_at(office: OfficeId, case: RuleContext, right: Right) -> Iterator[str]:
    for member in list_family(right, case.ledger.right):
        entries = {licence.entry for licence in member.licences if not licence.is_running_on(case.ledger.today)}
        requests = {(interest.office, interest.reference) for interest in member.items.interests if interest.ended_on}
        for recordal in member.recordals:
            if recordal.office == office and (recordal.entry in entries or (office, recordal.reference) in requests):
                yield recordal.contract


def find_concerned_right(action: Action, case: RuleContext) -> RightId:
    """Find the division on which a request is judged. Its contract comes before its classes and office."""
    identity = case.identity
    first_request = (identity.first_office, identity.first_reference)
    for member in walk_family(action.right, case.ledger.right) if identity != NO_IDENTITY else ():
        if isinstance(action, Record) and case.office in member.unrecorded_at:
            requests = (
                (item.first_office, item.first_reference) for item in member.recordals if item.right == member.id
            )
            if first_request in requests:
                return member.id
        if isinstance(action, EndLicence | Discharge) and _has_contract_to_end(action, case, member):
            return member.id

    # A copy that overtakes its original must not assign the division that its own office happens to have.
    is_copy_of_sale = isinstance(action, Assign) and identity.first_office != case.at.office
    law = case.laws.get(identity.first_office, case.law) if is_copy_of_sale else case.law
    name = find_division(action, law.profile, choose_lookup(action, case), case.today)
    if not isinstance(action, License):
        return name
    # An older division of other classes may be the only one that still has the whole territory.
    if name != action.right and _has_terms(action.right, action, case) and not _has_terms(name, action, case):
        name = action.right
    return _follow_sold_part(action, name, case)


def choose_lookup(action: Action, case: RuleContext) -> RightLookup:
    """Choose the rights among which an action's division is found. A payment also sees the refused licences."""
    family = case.ledger.build_account_rights(action.right) if isinstance(action, Pay) else None
    return family.get if family else case.ledger.right


def _has_terms(name: RightId, act: License, case: RuleContext) -> bool:
    """Return whether a licence with these terms was recorded on the right, or before it was split off."""
    right = case.ledger.right(name)
    terms = digest_terms(act)
    return right is not None and any(recordal.terms == terms for recordal in right.recordals)


def _follow_sold_part(act: License, name: RightId, case: RuleContext) -> RightId:
    """Find the division that has taken this office's part since the licence was first recorded, or else `name`."""
    right = case.ledger.right(name)
    if right is None or case.office not in act.territory or is_at(case.office, right, case.today):
        return name
    terms = digest_terms(act)
    for member in walk_family(name, case.ledger.right):
        if member.find_part(case.office, case.today) and any(item.terms == terms for item in member.recordals):
            return member.id
    return name


def _has_contract_to_end(action: EndLicence | Discharge, case: RuleContext, right: Right) -> bool:
    recordals = [recordal for recordal in find_recordals_to_end(case, right) or () if recordal.office == case.office]
    part = right.find_part(case.office, case.today)
    if part is None or not part.is_live or right.has_assigned_goods(action.part_of, case.office, case.today):
        return False
    if isinstance(action, EndLicence):
        licences = right.list_running_licences(case.today)
        entries = {licence.entry for licence in licences if licence.licensee == action.licensee}
        return any(recordal.entry in entries for recordal in recordals)
    interests = (
        interest for interest in right.items.interests if interest.holder == action.by and not interest.ended_on
    )
    requests = {(interest.office, interest.reference) for interest in interests}
    return any((recordal.office, recordal.reference) in requests for recordal in recordals)
