"""Predicts when an office may restore a lapsed right or a missed priority, and what the restoration changes.

Sources: Paris Convention Art. 5bis(2); Patent Law Treaty Art. 12 and 13(2). The time limits come from the office's
legal profile. A *part* is a right as it stands in one register. Days are date ordinals.
"""

from ipchain.checkers.second_reading import periods, priority
from ipchain.checkers.second_reading.dates import PartDates
from ipchain.checkers.second_reading.duties import Instalment
from ipchain.checkers.second_reading.legal_days import (
    NEVER,
    add_term,
    find_day_after_period,
    find_day_after_term,
    get_priority_period,
)
from ipchain.checkers.second_reading.record import (
    LIVE_STATES,
    PENDING_STATES,
    EntryContext,
    PriorityClaim,
    Reasons,
    is_open_to_challenge,
)
from ipchain.rights.legal_profile import NO_LIMIT, NOT_OFFERED, Term


def check_restoration(case: EntryContext) -> Reasons:
    """Yield the reasons to refuse a restoration: with True if it must be refused, None if it may be, and False if not.

    For a live part, only its priority can be restored.
    """
    if case.state in LIVE_STATES:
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

    yield "nothing-to-restore", case.day >= dates.longest
    yield "renewed-centrally", dates.shares_term
    time_limit = case.fact("restoration.within")
    yield "restoration-not-offered", time_limit == NOT_OFFERED
    if not isinstance(time_limit, Term):
        return

    if start_day := missed_instalment.named(case.fact("restoration.runs_from")):
        last_day = (
            find_day_after_term(start_day, time_limit, ends=case.fact("restoration.falls_on") or "anniversary") - 1
        )
        yield "restoration-too-late", case.day >= find_day_after_period(last_day, Term(), case.closing)


def _find_missed_instalment(dates: PartDates, case: EntryContext) -> Instalment | None:
    """Find the missed renewal or instalment that ended the part, or None if it ended for another cause."""
    if dates.ended < NEVER or case.part.is_revoked or dates.find_fall_day(case.day) <= case.day:
        return None

    term_dates = dates.follows.term if dates.follows is not None and dates.shares_term else dates
    expired_before_lapse = dates.stage and term_dates.grace_ends < dates.lapses
    if not expired_before_lapse:
        return dates.missed if dates.lapses <= case.day else None
    if not dates.law.renewable:
        return None
    return Instalment(
        number=term_dates.terms,
        day=term_dates.renewal_day,
        opens=0,
        late=(),
        over=term_dates.grace_ends,
        anniversary=term_dates.renewal_day,
        grace_end=add_term(term_dates.renewal_day, term_dates.law.grace),
    )


def _check_priority_restoration(case: EntryContext) -> Reasons:
    """Check that both the filing and the request came within their time limits after the priority period."""
    claim = _find_late_claim(case)
    if claim is None:
        yield "nothing-to-restore", True
        return
    yield "nothing-to-restore", None if claim.is_sound is None else not claim.is_sound

    filing_limit = case.fact("restoration.priority")
    request_limit = case.fact("restoration.priority_request") or filing_limit
    yield "restoration-not-offered", filing_limit == NOT_OFFERED
    priority_period_end = add_term(claim.day, get_priority_period(case.record.kind.value))
    for day, time_limit in ((case.record.filed, filing_limit), (case.day, request_limit)):
        if time_limit not in {None, NO_LIMIT, NOT_OFFERED}:
            yield "restoration-too-late", day >= find_day_after_period(priority_period_end, time_limit, case.closing)


def _find_late_claim(case: EntryContext) -> PriorityClaim | None:
    """Return the right's claim of priority if it failed for lateness and the right was filed at this office."""
    claim = case.record.claim
    return claim if claim and claim.lost == "priority-too-late" and case.office == case.record.origin else None


def apply_restoration(case: EntryContext) -> None:
    """Apply an accepted restoration of a priority or of an ended part."""
    record = case.record
    if case.state in LIVE_STATES:
        if claim := _find_late_claim(case):
            record.claim = claim._replace(lost="")
            priority.apply_claim(case)
        return

    for challenge in record.attacks:
        is_pending_here = challenge.office == case.office and challenge.result == "pending"
        if is_pending_here and not is_open_to_challenge(challenge.ground, case.state, None):
            challenge.result = "lapsed"

    dates = case.dates
    if dates is None:
        record.leave("periods-unknown")
    else:
        _treat_as_paid(dates, case)


def _treat_as_paid(dates: PartDates, case: EntryContext) -> None:
    """Count every missed renewal and fee as paid, so that the term continues from the old expiry.

    The term of an international registration is not renewed.
    """
    part = case.part
    if not dates.stage and not dates.held:
        periods.end_opposition(dates, case)
    if dates.stage == "published" and (dates.lapses <= dates.window_ends or part.state == "opposed"):
        dates.window_ends = dates.protected = max(dates.window_ends, case.day)  # it was not registered meanwhile

    is_renewable = part.state == "published" or part.state not in PENDING_STATES
    while is_renewable and dates.expires <= case.day < dates.longest:
        periods.renew_part(dates, case)

    for fee in periods.list_fees(case.book, case.record, case.office):
        instalment = fee.next(part.life)
        while instalment and instalment.day < case.day:
            fee.paid = instalment.day
            instalment = fee.next(part.life)
