"""When an office may restore a lapsed right or a missed priority, and what that changes. Days are ordinals.

Paris Convention Art. 5bis(2); Patent Law Treaty Art. 12 and 13(2). The windows are those of the office's file.
"""

from collections.abc import Iterator

from ipchain.checkers.second_reading import periods, priority
from ipchain.checkers.second_reading.dates import Dates
from ipchain.checkers.second_reading.duties import Due
from ipchain.checkers.second_reading.legal_days import NEVER, add_term, after_period, after_term, priority_period
from ipchain.checkers.second_reading.record import LIVE, PENDING, Claim, EntryContext, is_open_to
from ipchain.rights.legal_profile import NO_LIMIT, NOT_OFFERED, Term

Reasons = Iterator[tuple[str, bool | None]]


def reasons_against(case: EntryContext) -> Reasons:
    """A part that lives can only get its priority back."""
    if case.state in LIVE:
        yield from _against_priority(case)
    elif (dates := case.dates) is None:
        yield from (
            (reason, None) for reason in ("nothing-to-restore", "restoration-not-offered", "restoration-too-late")
        )
    elif (missed := _missed(dates, case)) is None:
        yield "nothing-to-restore", True
    else:
        yield "nothing-to-restore", case.day >= dates.longest
        yield "renewed-centrally", dates.shares_term
        within = case.fact("restoration.within")
        yield "restoration-not-offered", within == NOT_OFFERED
        if isinstance(within, Term) and (start := missed.named(case.fact("restoration.runs_from"))):
            last = after_term(start, within, ends=case.fact("restoration.falls_on") or "anniversary") - 1
            yield "restoration-too-late", case.day >= after_period(last, Term(), case.closing)


def _missed(dates: Dates, case: EntryContext) -> Due | None:
    """The renewal or instalment for want of which the part has ended; None if it has ended for another cause."""
    if dates.ended < NEVER or case.part.is_revoked or dates.fell(case.day) <= case.day:
        return None
    term = dates.follows.term if dates.follows is not None and dates.shares_term else dates
    if dates.stage and term.grace_ends < dates.lapses:
        due = Due(
            term.terms,
            term.renewal_day,
            0,
            (),
            term.grace_ends,
            term.renewal_day,
            add_term(term.renewal_day, term.law.grace),
        )
        return due if dates.law.renewable else None
    return dates.missed if dates.lapses <= case.day else None


def _against_priority(case: EntryContext) -> Reasons:
    """Both the filing and the request must come within their time after the priority period."""
    if (claim := _late_claim(case)) is None:
        yield "nothing-to-restore", True
        return
    yield "nothing-to-restore", None if claim.is_sound is None else not claim.is_sound
    to_file = case.fact("restoration.priority")
    to_ask = case.fact("restoration.priority_request") or to_file
    yield "restoration-not-offered", to_file == NOT_OFFERED
    period_ends = add_term(claim.day, priority_period(case.record.kind.value))
    for day, window in ((case.record.filed, to_file), (case.day, to_ask)):
        if window not in {None, NO_LIMIT, NOT_OFFERED}:
            yield "restoration-too-late", day >= after_period(period_ends, window, case.closing)


def _late_claim(case: EntryContext) -> Claim | None:
    claim = case.record.claim
    return claim if claim and claim.lost == "priority-too-late" and case.office == case.record.origin else None


def follow(case: EntryContext) -> None:
    """Apply an accepted restoration."""
    record, dates = case.record, case.dates
    if case.state not in LIVE:
        for one in record.attacks:
            if (one.office, one.result) == (case.office, "pending") and not is_open_to(one.ground, case.state, None):
                one.result = "lapsed"
        if dates is None:
            record.leave("periods-unknown")
        else:
            _as_if_paid(dates, case)
    elif claim := _late_claim(case):
        record.claim = claim._replace(lost="")
        priority.take(case)


def _as_if_paid(dates: Dates, case: EntryContext) -> None:
    """What was missed counts as made, so the term goes on from the old expiry. An international term does not."""
    part = case.part
    if not dates.stage and not dates.held:
        periods.end_opposition(dates, case)
    if dates.stage == "published" and (dates.lapses <= dates.window_ends or part.state == "opposed"):
        dates.window_ends = dates.protected = max(dates.window_ends, case.day)  # it was not registered meanwhile
    while part.state not in PENDING - {"published"} and dates.expires <= case.day < dates.longest:
        periods.renew(dates, case)
    for fee in periods.fees_at(case.book, case.record, case.office):
        while (due := fee.next(part.life)) and due.day < case.day:
            fee.paid = due.day
