"""Lets the royalty of a licence arise although an office has refused to record it (since the edition 2027-06).

A royalty is owed under the contract, and not under the register. A refused entry writes no right, so these licences
are added to copies of the right, which only accounts and payments read.
"""

from collections.abc import Collection, Mapping, Sequence
from datetime import date
from typing import Final

from msgspec import Struct
from msgspec.structs import replace

from ipchain.foundation.names import Digest, OfficeId, PartyId, RightId
from ipchain.rights.actions import ContractIdentity, EndLicence, License
from ipchain.rights.dealings.royalties import add_royalty, keeps_royalty
from ipchain.rights.office_law.calendar import add_term, is_term, spans_overlap
from ipchain.rights.office_law.law import OfficeLaw
from ipchain.rights.office_law.legal_profile import Term
from ipchain.rights.records.contract_terms import Recordal, digest_terms
from ipchain.rights.records.family import RightLookup, is_within, list_family
from ipchain.rights.records.licences import Licence, goods_overlap, lies_within, sort_head_licences
from ipchain.rights.records.recorded_act import RecordedAct
from ipchain.rights.records.right import Right
from ipchain.rights.records.ruling import Entered

UNRECORDABLE: Final = frozenset({"licence-not-recordable", "sublicence-not-recordable"})
"""The refusals that concern what an office records, and not the contract."""


class RefusedRequest(Struct, frozen=True):
    """A refused licence, or a refused end of one, in one division.

    `relatives` are the family's rights at that time, and `head` is the licence above a sub-licence as it was then.
    """

    act: RecordedAct
    identity: ContractIdentity
    relatives: tuple[RightId, ...]
    head: Licence | None = None

    def reaches(self, name: RightId) -> bool:
        """Return whether it concerns this right: the one on which it was judged, or one split off that since."""
        ancestors = (relative for relative in self.relatives if is_within(name, relative))
        return max(ancestors, key=len, default="") == self.act.action.right

    def ends(self, licence: Licence, contract: str, right: Right) -> bool:
        """Return whether it is an end of this licence, for all the goods that the licence has in this right."""
        end = self.act.action
        if not isinstance(end, EndLicence) or not is_within(right.id, end.right):
            return False
        is_named = (licence.office, licence.licensee) == (self.act.register, end.licensee)
        is_named &= self.identity.contract in {"", contract}
        goods = set(licence.goods or right.nice_classes).intersection(right.nice_classes)
        is_covered = goods_overlap(licence.goods, end.part_of) and (not end.part_of or goods <= set(end.part_of))
        return is_named and is_covered and self.act.executed_on < (licence.until or date.max)


class RefusedRequests(Struct):
    """The refused `requests` in a family of rights, in ledger order, with the places of each entry and of the ends."""

    requests: list[RefusedRequest] = []
    places_by_entry: dict[Digest, list[int]] = {}
    end_places: dict[tuple[OfficeId, PartyId], list[int]] = {}
    """By register and licensee."""

    def append(self, request: RefusedRequest) -> None:
        """Add the newest request."""
        act = request.act
        self.places_by_entry.setdefault(act.entry, []).append(len(self.requests))
        if isinstance(act.action, EndLicence):
            self.end_places.setdefault((act.register, act.action.licensee), []).append(len(self.requests))
        self.requests.append(request)

    def list_about(self, licence: Licence) -> list[RefusedRequest]:
        """List the requests of a licence's entry, and the ends for its licensee in its register."""
        end_places = self.end_places.get((licence.office, licence.licensee), ())
        return [self.requests[place] for place in sorted({*self.places_by_entry.get(licence.entry, ()), *end_places})]


def add_refused_licences(
    right: Right, requests: Sequence[RefusedRequest], find_right: RightLookup, laws: Mapping[OfficeId, OfficeLaw]
) -> dict[RightId, Right]:
    """Return the right's family as if the offices had recorded the valid licences among these requests."""
    family = {member.id: member for member in list_family(right, find_right)}
    refused_entries = {request.act.entry for request in requests}
    for request in requests:
        if isinstance(request.act.action, License):
            _add_licence(request, family, laws)
        else:
            _end_licences(request, family, refused_entries)
    return {name: _keep_own_royalties(member, family, find_right) for name, member in family.items()}


def _add_licence(request: RefusedRequest, family: dict[RightId, Right], laws: Mapping[OfficeId, OfficeLaw]) -> None:
    """Add a licence that its office cannot record, or that another office has recorded."""
    act = request.act
    action = act.action
    assert isinstance(action, License), act
    licence = _build_licence(action, act)
    if licence is None or (act.refusal == "sublicence-not-recordable" and request.head is None):
        return
    if head := request.head:
        licence = _place_under(licence, head)
    terms = Digest(request.identity.extract_of) or digest_terms(action)
    earlier = _find_recordals(request, licence, terms, family.values())
    if not earlier and act.refusal not in UNRECORDABLE:
        return
    if any(recordal.office == act.register and recordal.entry != act.entry for recordal in earlier):
        return

    # Whoever was asked first keeps the account. A request that was merely faulty is filed again, and counts then.
    whole_recordals = [recordal for recordal in earlier if not recordal.is_extract and recordal.entry != act.entry]
    is_first = all(act.refusal in UNRECORDABLE and licence.begins_on < item.concluded_on for item in whole_recordals)
    recordal = Recordal(
        office=act.register,
        reference=act.reference,
        entry=act.entry,
        contract=request.identity.contract or (earlier[0].contract if earlier else act.entry.hex()),
        terms=terms,
        signed_on=0 if request.identity.is_undated else action.signed_on,
        concluded_on=licence.begins_on,
        right=action.right,
        first_office=request.identity.first_office or act.register,
        first_reference=request.identity.first_reference or act.reference,
        is_extract=bool(request.identity.extract_of) or not is_first,
    )
    for name, member in family.items():
        # Unnamed recordals take the name that this request states, so that no second name claims them.
        recordals = tuple(
            replace(item, contract=recordal.contract) if item in earlier else item for item in member.recordals
        )
        if not request.reaches(name):
            family[name] = replace(member, recordals=recordals)
            continue
        licences = (*member.licences, replace(licence, number=len(member.licences) + 1))
        family[name] = replace(member, licences=licences, recordals=(recordal, *recordals))
        if action.royalty and not recordal.is_extract:
            ruling = add_royalty(action.royalty, family[name], act.reference, act.owners, laws)
            if isinstance(ruling, Entered):
                family[name] = ruling.right


def find_head_licence(act: RecordedAct, right: Right | None) -> Licence | None:
    """Find the licence under which a refused sub-licence is granted, preferring one that covers all of it."""
    licence = _build_licence(act.action, act) if isinstance(act.action, License) else None
    if right is None or licence is None or any(party == licence.licensor for party, _, _ in act.owners):
        return None
    running_licences = right.list_running_licences(act.executed_on)
    own_licences = (head for head in running_licences if head.licensee == licence.licensor and head.may_sublicense)
    heads = sort_head_licences(own_licences, licence)

    def is_covered_by(head: Licence) -> bool:
        return lies_within(replace(_place_under(licence, head), entered_on=act.executed_on), head)

    return max(heads, key=is_covered_by, default=None)


def _place_under(licence: Licence, head: Licence) -> Licence:
    """Make a licence a sub-licence, which inherits the term and the goods that it does not state."""
    until = licence.until or head.until
    return replace(licence, parent_number=head.number, until=until, goods=licence.goods or head.goods)


def _build_licence(action: License, act: RecordedAct) -> Licence | None:
    """Build the licence that a request states. None if its term is impossible."""
    if not is_term(action.term_years, action.term_months, action.term_days):
        return None
    begins_on = act.contract_on
    term = Term(action.term_years, action.term_months, action.term_days)
    return Licence(
        number=0,
        office=act.register,
        licensor=action.licensor,
        licensee=action.licensee,
        territory=act.licensed_offices or tuple(sorted(set(action.territory))),
        exclusive=action.exclusive,
        begins_on=begins_on,
        until=None if term == Term() else add_term(begins_on, term),
        may_sublicense=action.sublicence,
        parent_number=0,
        goods=tuple(sorted(set(action.part_of))),
        entry=act.entry,
    )


def _find_recordals(
    request: RefusedRequest, licence: Licence, terms: Digest, family: Collection[Right]
) -> list[Recordal]:
    """Find the recordals of a request's contract, before or after it.

    The ledger cannot have matched a later request to this one, so equal terms for the same time are one contract.
    """
    act = request.act
    identity = request.identity
    first_request = (identity.first_office or act.register, identity.first_reference or act.reference)
    signed_on = 0 if identity.is_undated else getattr(act.action, "signed_on", 0)
    licences = {other.entry: other for member in family for other in member.licences}
    recordals = list(dict.fromkeys(recordal for member in family for recordal in member.recordals))

    def is_same_contract(recordal: Recordal) -> bool:
        if (recordal.first_office, recordal.first_reference) == first_request:
            return True
        if identity.contract and recordal.is_named:
            return recordal.contract == identity.contract
        other = licences.get(recordal.entry)
        if other is None or (recordal.terms != terms and recordal.contract != act.contract):
            return False
        if signed_on and recordal.signed_on:
            return signed_on == recordal.signed_on
        is_comparable = act.refusal in UNRECORDABLE or recordal.contract == act.contract
        return is_comparable and spans_overlap(licence.begins_on, licence.until, other.begins_on, other.until)

    candidates = sorted(recordals, key=lambda recordal: recordal.contract != identity.contract)
    contract = next((recordal.contract for recordal in candidates if is_same_contract(recordal)), None)
    return [recordal for recordal in recordals if recordal.contract == contract]


def _end_licences(request: RefusedRequest, family: dict[RightId, Right], refused_entries: set[Digest]) -> None:
    """End the licences that this office has refused. It refuses their end too, because it has none on record."""
    for name, member in family.items():
        contracts = {recordal.entry: recordal.contract for recordal in member.recordals}
        licences = []
        for licence in member.licences:
            ends = licence.entry in refused_entries and request.ends(licence, contracts.get(licence.entry, ""), member)
            licences.append(replace(licence, until=request.act.executed_on) if ends else licence)
        family[name] = replace(member, licences=tuple(licences))


def apply_refused_ends(licence: Licence, right: Right, requests: RefusedRequests | None) -> Licence:
    """Return a refused licence with the first end of its contract: one refused here, or entered at another office."""
    contract: str | None = None
    for request in requests.list_about(licence) if requests else ():
        if request.act.entry == licence.entry:
            contract = request.identity.contract
            licence = _end_with_recordals(licence, request, right)
        elif contract is not None and request.ends(licence, contract, right):
            return replace(licence, until=request.act.executed_on)
    return licence


def _end_with_recordals(licence: Licence, request: RefusedRequest, right: Right) -> Licence:
    """End a refused licence when it ends at an office that has recorded all of it."""
    assert isinstance(request.act.action, License), request
    terms = Digest(request.identity.extract_of) or digest_terms(request.act.action)
    recordals = _find_recordals(request, licence, terms, (right,))
    entries = {recordal.entry for recordal in recordals if not recordal.is_extract}
    ends = (licence.until, *(other.until for other in right.licences if other.entry in entries))
    return replace(licence, until=min(filter(None, ends), default=None))


def _keep_own_royalties(member: Right, family: Mapping[RightId, Right], find_right: RightLookup) -> Right:
    """Remove the added royalties that a right before this one in the family keeps, so that none is owed twice."""
    stored_right = find_right(member.id) or member
    earlier_rights = list(family.values())[: list(family).index(member.id)]
    duties = (
        duty
        for duty in member.items.duties
        if duty in stored_right.items.duties or not any(keeps_royalty(duty, other) for other in earlier_rights)
    )
    return member.with_items(duties=tuple(duties))
