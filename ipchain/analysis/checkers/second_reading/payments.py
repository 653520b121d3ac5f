"""Predicts when a payment of a fee or royalty is refused, and what an office must report as owed.

Not checked: the royalties of a right that was divided or has lost classes, and the fees of a *part* (the right in one
register) whose periods are unknown. Days are date ordinals.
"""

from collections.abc import Iterator

from msgspec.structs import replace

from ipchain.analysis.checkers.second_reading import refused_licences
from ipchain.analysis.checkers.second_reading.duties import Fee, Instalment
from ipchain.analysis.checkers.second_reading.legal_days import NEVER, add_term
from ipchain.analysis.checkers.second_reading.licences import GrantedLicence
from ipchain.analysis.checkers.second_reading.record import (
    LIVE_STATES,
    WIPO,
    EntryContext,
    Reasons,
    RecordBook,
    RightState,
    Royalty,
)
from ipchain.analysis.checkers.second_reading.shares import sum_shares_by_party
from ipchain.foundation.names import OfficeId
from ipchain.foundation.trace import DutyShown
from ipchain.rights.actions import EndLicence, License, Pay
from ipchain.rights.office_law.legal_profile import Kind, Term


def check_payment(act: Pay, case: EntryContext) -> Reasons:
    """Yield the reasons to refuse a payment: with True if it must be refused, None if it may be, and False if not.

    `refusals` adds the reasons that follow from the part's state, and those against a renewal.
    """
    yield "amount-impossible", not 0 <= act.amount <= 10**12 or (act.amount == 0) != (act.currency == "")
    if act.duty == "royalty":
        yield from _check_royalty_payment(act, case)
        return

    fee = case.book.get_or_create_fee(case.record, case.office, act.duty)
    is_renewal = act.duty == "renewal-fee"
    due_terms = fee.get_fact("due")
    if due_terms is None:  # the profile is silent, so the duty exists if it suits this kind of right
        kind = case.record.kind
        protection = case.law.protection.get(kind)
        suits_kind = {
            "annual-fee": protection is not None and not protection.renewable.value,
            "declaration-of-use": kind is Kind.TRADE_MARK,
            "extension-fee": kind is Kind.DESIGN,
        }
        duty_exists = suits_kind.get(act.duty, False)
    else:
        duty_exists = due_terms != ()
    yield "no-such-duty", not is_renewal and not duty_exists and case.is_law_known
    if (
        act.duty == "extension-fee" and fee.has_known_due_dates and fee.tracked_since_day == NEVER
    ):  # the design's publication was not deferred
        yield "no-such-duty", None if case.dates is None else True

    yield "other-currency", bool(act.currency) and fee.office_law.value("fees.currency") not in {None, act.currency}
    yield "not-owner", act.duty == "declaration-of-use" and act.by not in {"", *case.record.owner_names}
    yield "nothing-owed", None  # `due_dates` checks this reason

    dates = case.dates
    if dates is None or (is_renewal and case.record.treaty_route):
        yield "amount-short", None if act.amount else False
        return
    instalment = (
        dates.find_renewal_instalment(fee)
        if is_renewal
        else fee.find_payable_instalment(act, case.part.fee_timeline, len(case.remaining_classes), case.day)
    )
    if instalment and not instalment.may_be_later:
        yield "amount-short", 0 < act.amount < fee.compute_price(instalment, len(case.remaining_classes), case.day)[0]


def _check_royalty_payment(act: Pay, case: EntryContext) -> Reasons:
    if case.record.is_divided or _has_uncertain_royalty(case):
        for reason in ("no-such-duty", "other-currency", "nothing-owed"):
            yield reason, None
        return

    royalties_in_any_currency = _find_royalties(replace(act, currency=""), case)
    balances = [_compute_balance(royalty, case.record, case.book, case.day) for royalty in _find_royalties(act, case)]
    yield "no-such-duty", not royalties_in_any_currency
    yield "other-currency", bool(royalties_in_any_currency) and not balances
    if None in balances:
        yield "nothing-owed", None
        return

    # A stated amount can be paid in advance for as long as the royalty runs.
    is_settled = all(owed <= 0 and (has_stopped or not act.amount) for owed, has_stopped in filter(None, balances))
    yield "nothing-owed", is_settled


def _find_royalties(act: Pay, case: EntryContext) -> list[Royalty]:
    """List the royalties, of licences in this register, that match. An empty currency, payer or payee matches any."""
    royalties = []
    for royalty in case.record.royalties:
        licence = _get_licence(royalty, case.record, case.book)
        offices = {request.office for request in _list_requests(royalty, case.record, case.book) or ()}
        if case.office not in offices or act.currency not in {"", royalty.terms.currency}:
            continue
        if act.by in {"", licence.act.licensee} and act.to in {"", licence.act.licensor}:
            royalties.append(royalty)
    return royalties


def _get_licence(royalty: Royalty, record: RightState, book: RecordBook) -> GrantedLicence:
    if royalty.is_refused:
        licence, _reason = refused_licences.list_refused(record, book)[royalty.licence_index]
        return refused_licences.cut_to_heads(licence, record, book)
    return record.licences[royalty.licence_index]


def _list_requests(royalty: Royalty, record: RightState, book: RecordBook) -> list[GrantedLicence] | None:
    """List the requests for a royalty's licence. Empty if it is not owed under this one, and None if unknown."""
    licence = _get_licence(royalty, record, book)
    requests = refused_licences.list_requests(licence, record, book)
    if not requests or not royalty.is_refused:
        return requests
    whole_requests = [request for request in requests if not request.is_extract]
    return requests if whole_requests == [licence] else None


def _has_uncertain_royalty(case: EntryContext) -> bool:
    return any(_list_requests(royalty, case.record, case.book) is None for royalty in case.record.royalties)


def note_refusal(case: EntryContext) -> None:
    """Apply a refused licence, or a refused end of one."""
    act = case.act
    if isinstance(act, EndLicence):
        refused_licences.note_end(act, case)
    elif isinstance(act, License) and case.record.owners:
        index = refused_licences.note_licence(act, case)
        terms = act.royalty
        is_possible = terms and 0 < terms.amount <= 10**12 and terms.currency and any(terms.every)
        if index is not None and terms and is_possible and min(*terms.every, *terms.beyond) >= 0:
            note_royalty(act, case, index)


def note_royalty(act: License, case: EntryContext, licence_index: int) -> None:
    """Start tracking the royalty of the licence that was just recorded or refused, if it has one."""
    terms = act.royalty
    if terms is None:
        return

    record = case.record
    royalty = Royalty(case.event.reference, licence_index, terms, (), is_refused=not case.is_accepted)
    offices = set(_get_licence(royalty, record, case.book).offices) - {WIPO} or {case.office}
    offices &= case.book.profiles.keys()  # a separate register does not check the other codes
    is_shared_by_law = all(case.get_fact("royalties.shared", office) for office in offices)
    is_shared = is_shared_by_law if terms.shared is None else terms.shared
    creditors = record.owners if is_shared and act.licensor in record.owner_names else ((act.licensor, 1, 1),)

    may_outlast_right = all(case.get_fact("royalties.after_end", office) for office in offices)
    if not may_outlast_right:
        terms = replace(terms, beyond=(0, 0, 0))
    record.royalties.append(replace(royalty, terms=terms, creditors=creditors))


def note_payment(act: Pay, case: EntryContext) -> None:
    """Apply an accepted payment of a fee or royalty."""
    if act.duty != "royalty":
        # From its first fee on, the part may lapse before the end of its term.
        if case.office in case.record.parts:
            case.part.known_live_until_day = case.day
        return

    royalties = _find_royalties(act, case)
    candidates = []
    for royalty in royalties:
        balance = _compute_balance(royalty, case.record, case.book, case.day)
        if balance is not None:
            candidates.append((royalty, balance))
    is_uncertain = _has_uncertain_royalty(case)
    if is_uncertain or not candidates or len(candidates) < len(royalties):
        for royalty in case.record.royalties if is_uncertain else royalties:
            royalty.paid_amount = None  # it is unknown which of them was paid
        return

    royalty, (owed, _) = min(candidates, key=_rank_for_payment)
    royalty.paid_amount = (royalty.paid_amount or 0) + (act.amount or owed)


def _rank_for_payment(candidate: tuple[Royalty, tuple[int, bool]]) -> tuple[bool, bool]:
    """Sort royalties in arrears first, and then those that are still running."""
    _royalty, (owed, has_stopped) = candidate
    return owed <= 0, has_stopped


def compare_duty(report: DutyShown, record: RightState, book: RecordBook, day: int) -> Iterator[tuple[object, object]]:
    """Yield pairs of what an office reports about a duty on the run's last day, and what the entries imply."""
    if report.duty == "royalty":
        yield from _compare_royalty(report, record, book, day)
        return

    dates = record.get_dates(report.office)
    part = record.parts.get(report.office)
    if dates is None or part is None or report.office in record.pending_designations:
        return
    if part.state not in LIVE_STATES or not dates.is_live_on(day):
        return

    fee = book.get_or_create_fee(record, report.office, report.duty)
    if report.duty == "renewal-fee":
        instalment = dates.find_renewal_instalment(fee)
    elif fee.has_known_due_dates:
        instalment = fee.find_next_instalment(part.fee_timeline)
    else:
        return
    if instalment and instalment.due_day < dates.opening_day:
        instalment = None

    _creditor, reported_amount = report.owed[0]
    class_count = len(record.find_remaining_classes(report.office))
    yield (report.state, reported_amount), _find_fee_status(fee, instalment, class_count, day)


def _compare_royalty(
    report: DutyShown, record: RightState, book: RecordBook, day: int
) -> Iterator[tuple[object, object]]:
    """Compare a royalty's state and total arrears, the shares of the licensor's co-owners, and the creditors."""
    royalty = next((royalty for royalty in record.royalties if royalty.reference == report.reference), None)
    if royalty is None:
        return
    balance = _compute_balance(royalty, record, book, day)
    if balance is None:
        return

    owed, has_stopped = balance
    arrears = max(owed, 0)
    reported_amounts = dict(report.owed)
    reported_total = sum(filter(None, reported_amounts.values()))
    yield (report.state, reported_total), ("stopped" if has_stopped else "running", arrears)

    shares = sum_shares_by_party(royalty.creditors)
    licensor = _get_licence(royalty, record, book).act.licensor
    for party, share in shares.items():
        if party != licensor:
            yield reported_amounts.get(party), arrears * share.numerator // share.denominator
    yield sorted(reported_amounts), sorted(shares)


def _find_fee_status(fee: Fee, instalment: Instalment | None, class_count: int, day: int) -> tuple[str, int | None]:
    """Return the state of a fee on this day, and the amount owed or None if that is unknown."""
    if instalment is None:
        return "none", 0
    if day >= instalment.too_late_day or instalment.may_be_later:
        return "unknown", None
    if day < instalment.due_day:
        return "upcoming", 0

    state = "due" if day < instalment.surcharge_days[0] else "overdue"
    price, is_exact = fee.compute_price(instalment, class_count, day)
    return state, price if is_exact else None


def _compute_balance(royalty: Royalty, record: RightState, book: RecordBook, day: int) -> tuple[int, bool] | None:
    """Return the amount accrued less the amount paid, and whether the royalty has stopped. None if that is unknown.

    A royalty accrues at the end of each period, and pro rata for a last period that is cut short.
    """
    licence = _get_licence(royalty, record, book)
    requests = _list_requests(royalty, record, book)
    terms = royalty.terms
    protection_ends = [find_end_of_protection(record, office, day) for office in licence.offices]
    protection_ends += (ended_on for _, ended_on in licence.lost_offices)
    if royalty.paid_amount is None or record.is_divided or None in protection_ends or not requests:
        return None
    right_ends = max(filter(None, protection_ends))
    end_days = [refused_licences.find_end_day(request, record) for request in requests]
    if None in end_days:
        return None
    contract_ends = min(filter(None, end_days), default=licence.end_day)
    stops_on = min(add_term(right_ends, Term(*terms.beyond)), contract_ends)

    accrued = 0
    period_count = 0
    period_start = licence.start_day
    while period_start < min(stops_on, day):
        period_count += 1
        period_end = add_term(licence.start_day, Term(*(period_count * length for length in terms.every)))
        accrues_on = min(period_end, stops_on)
        if accrues_on <= day:
            accrued += terms.amount * (accrues_on - period_start) // (period_end - period_start)
        period_start = period_end
    return accrued - royalty.paid_amount, stops_on <= day


def find_end_of_protection(record: RightState, office: OfficeId, day: int) -> int | None:
    """Find the first day without the right at an office, as known on `day`: `NEVER` if it is live, None if unknown."""
    part = record.parts.get(office)
    dates = record.get_dates(office)
    if part is None or dates is None:
        return None
    if office in record.pending_designations or record.find_remaining_classes(office) != record.nice_classes:
        return None

    if part.state not in LIVE_STATES:
        was_ended_within_term = part.ending_entry_number and dates.last_change_day < dates.expiry_day
        return dates.last_change_day if was_ended_within_term and not part.route else None
    return NEVER if dates.is_live_on(day) else dates.find_effective_end()
