"""Follows the licences that an office has refused, since their royalties can be owed all the same.

Not checked: a royalty whose terms were filed in several requests that are no copies, if one of them was refused.
"""

from typing import Final

from ipchain.analysis.checkers.second_reading.legal_days import NEVER, add_term
from ipchain.analysis.checkers.second_reading.licences import GrantedLicence, build_licence, cut_sublicence
from ipchain.analysis.checkers.second_reading.record import EntryContext, RecordBook, RightState
from ipchain.analysis.checkers.second_reading.territory import build_licence_scope, guess_covered_offices
from ipchain.rights.actions import EndLicence, License
from ipchain.rights.office_law.legal_profile import Term
from ipchain.rights.records.contract_terms import digest_terms

_FAULTS_OF_CONTRACT: Final = frozenset(
    {
        *("name-missing", "same-party", "nothing-asked", "term-impossible", "amount-impossible", "date-impossible"),
        *("already-recorded", "contract-differs", "contract-ended", "no-power-to-sublicense", "beyond-parent-licence"),
    }
)


def list_refused(record: RightState, book: RecordBook) -> list[tuple[GrantedLicence, str]]:
    """List the refused licences of the right and its relatives, each with its reason code."""
    return book.refused_grants.get(record.name.partition("/")[0], [])


def cut_to_heads(licence: GrantedLicence, record: RightState, book: RecordBook) -> GrantedLicence:
    """Return what the early end of a head licence has left of a refused sub-licence."""
    index = None if record.is_divided else licence.parent_index
    while index is not None:
        head = record.licences[index]
        licence = cut_sublicence(licence, head.end_day, book.find_offices_where_sublicences_survive(record))
        index = head.parent_index
    return licence


def identify(licence: GrantedLicence, case: EntryContext) -> GrantedLicence:
    """Give a licence what ties it to the other requests for its contract."""
    terms = case.identity.extract_of or digest_terms(case.reading.request or licence.act)
    is_extract = bool(case.identity.extract_of)
    return licence._replace(entry=case.event.entry, request=case.first_request, terms=terms, is_extract=is_extract)


def note_licence(act: License, case: EntryContext) -> int | None:
    """Note a refused licence, and return its index. None if it cannot bear on a royalty."""
    term = (act.term_years, act.term_months, act.term_days)
    if case.event.reason in _FAULTS_OF_CONTRACT or min(term) < 0:
        return None
    start_day = act.signed_on if 0 < act.signed_on <= case.day else case.request_day or case.day
    end_day = add_term(start_day, Term(*term)) if any(term) else NEVER
    offices = frozenset(guess_covered_offices(act, case))
    licence = identify(GrantedLicence(case.office, act, start_day, end_day, covered_offices=offices), case)
    if act.licensor not in case.owner_names:
        scope = build_licence_scope(offices, case)
        if sublicence := build_licence(case.record.licences, act, case.law, case.day, scope, by_owner=False):
            licence = licence._replace(end_day=min(end_day, sublicence.end_day), parent_index=sublicence.parent_index)
    refused = case.book.refused_grants.setdefault(case.record.name.partition("/")[0], [])
    if act.licensor not in case.owner_names:
        heads = (index for index, head in enumerate(case.record.licences) if _is_head(head, licence))
        licence = licence._replace(parent_index=next(heads, None))
        if any(_is_head(other, licence) for other, _ in refused):
            licence = licence._replace(request=("", ""))  # it may end with a licence that is on no record
    refused.append((licence, case.event.reason))
    return len(refused) - 1


def _is_head(head: GrantedLicence, licence: GrantedLicence) -> bool:
    is_running = head.start_day <= licence.start_day < head.end_day
    return is_running and head.act.sublicence and head.act.licensee == licence.act.licensor


def find_end_day(licence: GrantedLicence, record: RightState) -> int | None:
    """Find when a licence ends, by itself or with its head licence. None if it may survive that one's early end."""
    if licence.parent_index is None or licence in record.licences:
        return licence.end_day
    head = record.licences[licence.parent_index]
    term = Term(head.act.term_years, head.act.term_months, head.act.term_days)
    agreed_end_day = NEVER if term == Term() else add_term(head.start_day, term)
    if head.end_day < min(agreed_end_day, licence.end_day):
        return None
    return min(licence.end_day, head.end_day)


def note_end(act: EndLicence, case: EntryContext) -> None:
    """End the licences that this office refused, although it refuses their end too."""
    if case.event.reason not in {"no-such-licence", "life-cycle"}:
        return
    refused = list_refused(case.record, case.book)
    for index, (licence, reason) in enumerate(refused):
        if (licence.office, licence.act.licensee) != (case.office, act.licensee):
            continue
        if act.part_of or case.identity.contract:
            refused[index] = (licence._replace(request=("", "")), reason)  # it may have ended
        else:
            refused[index] = (licence._replace(end_day=min(licence.end_day, case.day)), reason)


def list_requests(licence: GrantedLicence, record: RightState, book: RecordBook) -> list[GrantedLicence] | None:
    """List all requests for a licence's contract, recorded or refused. None if they cannot be told from others."""
    recorded = [
        other
        for other in record.licences
        if (licence.contract and other.contract == licence.contract) or other.request == licence.request
    ]
    refused = [(other, reason) for other, reason in list_refused(record, book) if other.terms == licence.terms]
    if not refused:
        return recorded
    equal_licences = (
        *(other for other in record.licences if other.terms == licence.terms),
        *(other for other, _ in refused),
    )
    if any(other.request != licence.request for other in equal_licences) or not all(licence.request):
        return None
    if any(reason == "sublicence-not-recordable" for _, reason in refused):
        return None
    if not recorded and all(reason != "licence-not-recordable" for _, reason in refused):
        return []
    recording_offices = {other.office for other in recorded}
    unrecorded = (other for other, _ in refused if other.office not in recording_offices)
    return [*recorded, *(cut_to_heads(other, record, book) for other in unrecorded)]
