"""Predicts when an office may restore a lapsed right or a missed priority, and what the restoration changes.

Sources: Paris Convention Art. 5bis(2); Patent Law Treaty Art. 12 and 13(2). The time limits come from the office's
legal profile. A *part* is a right as it stands in one register. Days are date ordinals.
"""

from ipchain.analysis.checkers.second_reading import periods, priority
from ipchain.analysis.checkers.second_reading.dates import PartDates
from ipchain.analysis.checkers.second_reading.duties import Instalment
from ipchain.analysis.checkers.second_reading.legal_days import (
    NEVER,
    add_term,
    find_day_after_period,
    find_day_after_term,
    get_priority_period,
)
from ipchain.analysis.checkers.second_reading.record import (
    LIVE_STATES,
    PENDING_STATES,
    EntryContext,
    PriorityClaim,
    Reasons,
    is_open_to_challenge,
)
from ipchain.rights.office_law.legal_profile import NO_LIMIT, NOT_OFFERED, Term


def check_restoration(case: EntryContext) -> Reasons:
    """Yield the reasons to refuse a restoration: with True if it must be refused, None if it may be, and False if not.

    For a live part, only its priority can be restored; where the law is unknown, that is recorded without examination.
    """
    if case.state_before in LIVE_STATES:
        if case.is_law_known:
            yield from _check_priority_restoration(case)
        return

    dates = case.dates
    if dates is None:
        for reason in ("nothing-to-restore", "restoration-not-offered", "restoration-too-late"):
            yield reason, None
        return
    missed_instalment = _find_missed_instalment(dates, case)
    if missed_instalment is None:
        yield "nothing-to-restore", True
        return

    yield "nothing-to-restore", case.day >= dates.max_expiry_day
    yield "renewed-centrally", dates.has_international_term
    time_limit = case.get_fact("restoration.within")
    yield "restoration-not-offered", time_limit == NOT_OFFERED
    if not isinstance(time_limit, Term):
        return

    if start_day := missed_instalment.get_named_day(case.get_fact("restoration.runs_from")):
        last_day = (
            find_day_after_term(start_day, time_limit, ends=case.get_fact("restoration.falls_on") or "anniversary") - 1
        )
        yield "restoration-too-late", case.day >= find_day_after_period(last_day, Term(), case.closing_days)


def _find_missed_instalment(dates: PartDates, case: EntryContext) -> Instalment | None:
    """Find the missed renewal or instalment that ended the part, or None if it ended for another cause."""
    if dates.termination_day < NEVER or case.part.is_revoked or dates.find_dependent_end_day(case.day) <= case.day:
        return None

    term_dates = (
        dates.international_registration.term_dates
        if dates.international_registration is not None and dates.has_international_term
        else dates
    )
    expired_before_lapse = dates.stage and term_dates.grace_end_day < dates.lapse_day
    if not expired_before_lapse:
        return dates.missed_instalment if dates.lapse_day <= case.day else None
    if not term_dates.rules.renewable:
        return None
    return Instalment(
        number=term_dates.term_count,
        due_day=term_dates.renewal_day,
        payable_from_day=0,
        surcharge_days=(),
        too_late_day=term_dates.grace_end_day,
        anniversary_day=term_dates.renewal_day,
        last_grace_day=term_dates.last_grace_day,
    )


def _check_priority_restoration(case: EntryContext) -> Reasons:
    """Check that both the filing and the request came within their time limits after the priority period."""
    claim = _find_late_claim(case)
    if claim is None:
        yield "nothing-to-restore", True
        return
    yield "nothing-to-restore", None if claim.is_valid_if_timely is None else not claim.is_valid_if_timely

    filing_limit = case.get_fact("restoration.priority")
    request_limit = case.get_fact("restoration.priority_request") or filing_limit
    yield "restoration-not-offered", filing_limit == NOT_OFFERED
    priority_period_end = add_term(claim.priority_day, get_priority_period(case.record.kind.value))
    filing_day = case.record.filing_day if case.office == case.record.office_of_origin else case.part.filing_day
    for day, time_limit in ((filing_day, filing_limit), (case.day, request_limit)):
        if time_limit not in {None, NO_LIMIT, NOT_OFFERED}:
            yield (
                "restoration-too-late",
                day >= find_day_after_period(priority_period_end, time_limit, case.closing_days),
            )


def _find_late_claim(case: EntryContext) -> PriorityClaim | None:
    """Return the claim of priority of the filing at this office, if it failed for lateness."""
    if case.office != case.record.office_of_origin:
        return priority.find_late_claim_of_direct_filing(case)
    claim = case.record.priority_claim
    return claim if claim and claim.failure_reason == "priority-too-late" else None


def apply_restoration(case: EntryContext) -> None:
    """Apply an accepted restoration of a priority or of an ended part."""
    record = case.record
    if case.state_before in LIVE_STATES:
        claim = _find_late_claim(case)
        if claim and case.office != record.office_of_origin:
            case.part.priority_day = claim.priority_day
        elif claim:
            record.priority_claim = claim._replace(failure_reason="")
            priority.apply_claim(case)
        return

    for challenge in record.challenges:
        is_pending_here = challenge.office == case.office and challenge.result == "pending"
        if is_pending_here and not is_open_to_challenge(challenge.ground, case.state_before, None):
            challenge.result = "lapsed"

    dates = case.dates
    if dates is None:
        record.stop_tracking("periods-unknown")
    else:
        _treat_as_paid(dates, case)


def _treat_as_paid(dates: PartDates, case: EntryContext) -> None:
    """Count every missed renewal and fee as paid, so that the term continues from the old expiry.

    The term of an international registration is not renewed.
    """
    part = case.part
    if not dates.stage and not dates.waiting_state:
        periods.end_opposition(dates, case)
    if dates.stage == "published" and (dates.lapse_day <= dates.opposition_end_day or part.state == "opposed"):
        dates.opposition_end_day = dates.registration_day = max(
            dates.opposition_end_day, case.day
        )  # it was not registered meanwhile

    is_renewable = part.state == "published" or part.state not in PENDING_STATES
    while is_renewable and dates.expiry_day <= case.day < dates.max_expiry_day:
        periods.renew_part(dates, case)

    for fee in periods.list_fees(case.book, case.record, case.office):
        instalment = fee.find_next_instalment(part.fee_timeline)
        while instalment and instalment.due_day < case.day:
            fee.last_paid_due_day = instalment.due_day
            instalment = fee.find_next_instalment(part.fee_timeline)
