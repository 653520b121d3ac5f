"""Lets a contract take effect once, however often it is recorded (since the edition 2027-05).

Its first accepted request passes the share, or creates the royalty. A request at another office is that office's
recordal: the ordinary rules judge it as a `record`, or as a licence or pledge with the contract's day and no royalty.

Not here: which contract a request is about (`contract_matching`).
"""

from collections.abc import Callable, Sequence
from datetime import date
from itertools import dropwhile

from msgspec.structs import replace

from ipchain.foundation.names import Digest, RightId
from ipchain.rights.actions import NO_IDENTITY, Action, Assign, Correct, Extend, License, Pay, Pledge, Record
from ipchain.rights.dealings.contract_matching import (
    ContractRequest,
    find_stated_day,
    has_ended,
    identify_contract,
    is_recorded_on_division,
    read_request,
)
from ipchain.rights.dealings.regional_territory import find_licensed_offices
from ipchain.rights.legal_effects.corrected_dealings import list_title_claimants
from ipchain.rights.legal_effects.legal_effect import INTERNATIONAL_BUREAU
from ipchain.rights.linked_ledgers.crossing import build_title
from ipchain.rights.office_law.reasons import ALREADY_RECORDED
from ipchain.rights.prosecution.validation import is_validation_in, list_sales_since_grant
from ipchain.rights.records.contract_terms import ContractAct, Recordal
from ipchain.rights.records.recorded_act import RecordedAct
from ipchain.rights.records.right import Right
from ipchain.rights.records.ruling import Entered, JudgedRequest, Refused, RuleContext, Ruling

RightRule = Callable[[Action, RuleContext, Right], Ruling]
"""Judges an action on a right."""


def judge_contract(act: ContractAct, case: RuleContext, right: Right, apply_rule: RightRule) -> Ruling:
    """Judge a request as a new contract, or as a further recordal of a known one."""
    is_unidentifiable = isinstance(act, Pay) or (isinstance(act, Assign) and not act.signed_on)
    if is_unidentifiable and case.identity == NO_IDENTITY:
        return apply_rule(act, case, right)

    request = read_request(act, case, right)
    contract = identify_contract(request)
    recordals = request.list_recordals(contract)
    if not recordals:
        ruling = replace(apply_rule(act, case, right), judged_as=JudgedRequest(act, contract))
    elif has_other_terms(request, recordals):
        return Refused("contract-differs")
    elif isinstance(act, Pay):
        return Refused(ALREADY_RECORDED)
    elif isinstance(act, Assign):
        ruling = record_assignment_on(_find_assigned_right(request, recordals[0]), request, recordals, apply_rule)
    else:
        ruling = record_grant(act, request, recordals, apply_rule)
    return ruling if isinstance(ruling, Refused) else add_recordal(ruling, request, contract, recordals)


def has_other_terms(request: ContractRequest, recordals: Sequence[Recordal]) -> bool:
    """Return whether the request differs from the recorded contract in its terms, its day or its object."""
    first = recordals[0]
    if request.terms != first.terms:
        return True
    if has_other_day(request, recordals):
        return True
    is_same_object = any(first in right.recordals for right in request.searched_rights)
    return isinstance(request.act, Assign) and not is_same_object


def has_other_day(request: ContractRequest, recordals: Sequence[Recordal]) -> bool:
    """Return whether the request states another day of signing than the contract's recordals."""
    return bool(request.signed_on) and find_stated_day(recordals) not in {0, request.signed_on}


def add_recordal(ruling: Entered, request: ContractRequest, contract: str, earlier: Sequence[Recordal]) -> Entered:
    """Add the recordal to the right, and to the division that the entry split off."""
    act = request.act
    case = request.case
    division = ruling.divided_right
    signed_on = 0 if isinstance(act, Pay) else act.signed_on
    concluded_on = date.fromordinal(signed_on) if signed_on else case.today

    recordal = Recordal(
        office=case.office,
        reference=case.reference,
        entry=case.at.entry,
        contract=contract,
        terms=request.terms,
        signed_on=request.signed_on,
        concluded_on=earlier[0].concluded_on if earlier else concluded_on,
        right=_find_recorded_right(ruling, request),
        first_office=request.first_office,
        first_reference=case.identity.first_reference or case.reference,
        is_extract=bool(case.identity.extract_of),
    )
    if division is not None:
        division = replace(division, recordals=(*division.recordals, recordal))
    right = replace(ruling.right, recordals=(*ruling.right.recordals, recordal))
    return replace(ruling, right=right, divided_right=division)


def _find_recorded_right(ruling: Entered, request: ContractRequest) -> RightId:
    """Find `Recordal.right`."""
    is_scoped_sale = isinstance(request.act, Assign) and request.names_scope
    is_grant = isinstance(request.act, License | Pledge)
    if (is_grant and request.spans_divisions) or (request.case.is_slice and not is_scoped_sale):
        return request.case.named_right
    division = ruling.divided_right
    if division is None:
        return ruling.right.id
    is_split_by_offices = ruling.right.nice_classes == request.right.nice_classes
    return division.id if is_split_by_offices or is_recorded_on_division(request.case, division) else ruling.right.id


# ---- assignments --------------------------------------------------------------------------------


def record_assignment_on(
    right: Right, request: ContractRequest, recordals: Sequence[Recordal], apply_rule: RightRule
) -> Ruling:
    """Record an assignment that has passed the title already, on one right that it passed."""
    act = request.act
    assert isinstance(act, Assign), act
    case = request.case
    sale = recordals[0]
    judged_as = JudgedRequest(Record(right.id), sale.contract, (sale.entry,))
    dealings = case.ledger.list_lineage_dealings(right.id)
    unrecorded_sales = _list_unrecorded_sales(right, dealings, case)

    if any(recordal.office == case.office for recordal in recordals):
        return Refused(ALREADY_RECORDED, judged_as=judged_as)
    if act.territory and case.office not in {*act.territory, INTERNATIONAL_BUREAU}:
        return Refused("office-not-concerned", judged_as=judged_as)
    # A link may share the title without its dealings.
    if sale.entry not in unrecorded_sales and any(dealing.entry == sale.entry for dealing in dealings):
        return Refused(ALREADY_RECORDED, judged_as=judged_as)

    ruling = apply_rule(judged_as.action, case, right)
    if isinstance(ruling, Refused) and ruling.reason == "nothing-to-record":
        ruling = Refused(ALREADY_RECORDED)  # the office entered the new owners when its part was split off
    if set(unrecorded_sales) - {sale.entry} or list_title_claimants(right):
        ruling = _keep_unrecorded(ruling, right)
    return replace(ruling, judged_as=judged_as)


def judge_forwarded_recordal(act: Record, case: RuleContext, right: Right, apply_rule: RightRule) -> Ruling:
    """Record the changes of owner up to the assignment that this request follows. Later ones have their own."""
    first_request = (case.identity.first_office, case.identity.first_reference)
    dealings = case.ledger.list_lineage_dealings(right.id)
    requests = [(dealing.register, dealing.reference) for dealing in dealings]
    ruling = apply_rule(act, case, right)
    if isinstance(ruling, Refused) and ruling.reason == "nothing-to-record":
        return Refused(ALREADY_RECORDED)
    if first_request not in requests or isinstance(ruling, Refused):
        return ruling

    later_entries = {dealing.entry for dealing in dealings[requests.index(first_request) + 1 :]}
    unrecorded_sales = _list_unrecorded_sales(right, dealings, case)
    if later_entries.isdisjoint(unrecorded_sales):
        return ruling
    sales = tuple(entry for entry in unrecorded_sales if entry not in later_entries)
    if not sales:
        return Refused(ALREADY_RECORDED)
    return replace(_keep_unrecorded(ruling, right), judged_as=JudgedRequest(act, "", sales))


def _find_assigned_right(request: ContractRequest, sale: Recordal) -> Right:
    """Find the right on which this office records a sale. Its part may have been split off since."""
    case = request.case
    heirs = [
        right for right in request.family if f"{right.id}/".startswith(f"{sale.right}/") and sale in right.recordals
    ]
    with_part = [right for right in heirs if right.find_part(case.office, case.today)]
    return (*with_part, *heirs, request.right)[0]


def _list_unrecorded_sales(right: Right, dealings: Sequence[RecordedAct], case: RuleContext) -> list[Digest]:
    """List the sales that other offices entered since the right came here, and that this one has not recorded."""
    office = case.office
    records_on_parent = not case.is_slice  # see `is_recorded_on_division`
    sales: list[Digest] = []
    for dealing in dealings:
        action = dealing.action
        if dealing.refusal:
            continue
        if isinstance(action, Assign) and dealing.register != office:
            has_taken_classes = set(action.part_of) - set(right.nice_classes)
            if _is_in_lineage(dealing, right) or (records_on_parent and (not action.territory or has_taken_classes)):
                sales.append(dealing.entry)
        elif isinstance(action, Record) and dealing.register == office:
            sales = [entry for entry in sales if not dealing.covers(entry)]
        elif is_validation_in(action, office):
            later_entries = {sale.entry for sale in list_sales_since_grant(right, case)}
            sales = [entry for entry in sales if entry in later_entries]
        elif isinstance(action, Extend) and office in action.to:
            sales = []
    return sales


def _is_in_lineage(dealing: RecordedAct, right: Right) -> bool:
    """Return whether a dealing concerns this right's title, and not that of another division that it split off."""
    return not dealing.divided_right or f"{right.id}/".startswith(f"{dealing.divided_right}/")


def _keep_unrecorded(ruling: Ruling, right: Right) -> Ruling:
    """Leave the office among those that have yet to record a change of owner."""
    if isinstance(ruling, Refused):
        return ruling
    return replace(ruling, right=replace(ruling.right, unrecorded_at=right.unrecorded_at))


# ---- licences and pledges -----------------------------------------------------------------------


def record_grant(
    act: License | Pledge, request: ContractRequest, recordals: Sequence[Recordal], apply_rule: RightRule
) -> Ruling:
    """Record in this register a licence or pledge that another has recorded."""
    case = request.case
    right = request.right
    first = recordals[0]
    if not request.signed_on and first.concluded_on < case.today:
        act = replace(act, signed_on=first.concluded_on.toordinal())
    if isinstance(act, License) and not all(recordal.is_extract for recordal in recordals):
        act = replace(act, royalty=None)
    judged_as = JudgedRequest(act, first.contract)

    if any(recordal.office == case.office for recordal in recordals):
        return Refused(ALREADY_RECORDED, judged_as=judged_as)
    is_first_slice = case.slice is None or case.slice.is_first  # it speaks for all divisions
    if is_first_slice and has_ended(request, recordals, case.ledger.today):
        return Refused("contract-ended", judged_as=judged_as)
    if isinstance(act, License) and (reason := _check_licensed_parts(act, request, first)):
        return Refused(reason, judged_as=judged_as)

    if isinstance(act, Pledge) and case.is_slice and first not in right.recordals:
        granted_right = with_former_pledgor(act, right, first, case)
    else:
        granted_right = _with_owners_at_grant(right, first, case)
    ruling = apply_rule(act, case, granted_right)
    if isinstance(ruling, Entered):
        ruling = replace(ruling, right=replace(ruling.right, title=right.title))
    return replace(ruling, judged_as=judged_as)


def _check_licensed_parts(act: License, request: ContractRequest, first: Recordal) -> str:
    """Return the reason code if a further recordal would license a part that the contract does not cover, else ""."""
    case = request.case
    right = request.right
    offices = set(find_licensed_offices(act, case, right))
    for office in offices:
        # The contract's day keeps a recordal off a new filing, unless both fall on one day.
        is_refiled = right.find_former_part(office, first.entry, first.concluded_on, case.today)
        if is_refiled and not right.find_former_part(office, case.at.entry, first.concluded_on, case.today):
            return "territory-outside-right"

    if request.first_office == case.at.office:
        return ""
    # A regional office would read a licence of a national mark as one of its own mark too.
    for licence in request.list_licences((first,)):
        offices.intersection_update(licence.territory)
    return "" if case.office in offices else "office-not-concerned"


def _with_owners_at_grant(right: Right, grant: Recordal, case: RuleContext) -> Right:
    """Return the right with the owners at a contract's first recordal, unless this office has recorded others since."""
    if case.office not in right.unrecorded_at or list_title_claimants(right):
        return right
    dealings = case.ledger.list_lineage_dealings(right.id)
    unrecorded_sales = _list_unrecorded_sales(right, dealings, case)
    for dealing in reversed(dealings):
        if dealing.entry == grant.entry:
            return _with_owners_before(dealing, right)
        if _changes_owners(dealing, right) and dealing.entry not in unrecorded_sales:
            break
    return right


def with_former_pledgor(act: Pledge, right: Right, grant: Recordal, case: RuleContext) -> Right:
    """Do as `_with_owners_at_grant` for a division that the first recordal left out, if the pledgor had it then."""
    if not case.has_one_title or case.office not in right.unrecorded_at or list_title_claimants(right):
        return right
    entries = (dealing.entry for dealing in case.ledger.list_family_dealings(right.id))
    later_entries = set(dropwhile(lambda entry: entry != grant.entry, entries))
    dealings = case.ledger.list_lineage_dealings(right.id)
    changes = [dealing for dealing in dealings if dealing.entry in later_entries and _changes_owners(dealing, right)]
    unrecorded_sales = _list_unrecorded_sales(right, dealings, case)
    if not changes or any(change.entry not in unrecorded_sales for change in changes):
        return right
    former_right = _with_owners_before(changes[0], right)
    return former_right if former_right.title.share_of(act.by) else right


def _changes_owners(dealing: RecordedAct, right: Right) -> bool:
    return isinstance(dealing.action, Assign | Correct) and not dealing.refusal and _is_in_lineage(dealing, right)


def _with_owners_before(dealing: RecordedAct, right: Right) -> Right:
    return replace(right, title=build_title(dealing.owners) or right.title)
