"""Rules for restoring a lapsed part or a missed priority, within the time limit of the office's law.

The entry is the office's decision, so whether the excuse was good enough is not judged. A restored part counts as if it
had never ended, and the fees that fell due meanwhile count as paid. If the office's file states no time limit, the
entry is accepted and the missing fact is noted.

Not here: the intervening rights of third parties who began to use the subject matter meanwhile.
"""

from collections.abc import Iterator, Mapping
from datetime import date

from msgspec.structs import replace

from ipchain.foundation.names import PartyId
from ipchain.rights.life_cycles.lifecycle import Event, State
from ipchain.rights.maintenance.duties import CURRENCY, DutySchedule, find_next_instalment, find_tracked_duty
from ipchain.rights.office_law import clauses
from ipchain.rights.office_law.calendar import LAST_DAY, day_before
from ipchain.rights.office_law.grounds import Grounds
from ipchain.rights.office_law.legal_profile import NOT_OFFERED
from ipchain.rights.prosecution.priority import can_give_priority, find_first_filed_classes, get_priority_date
from ipchain.rights.records import periods
from ipchain.rights.records.items import RENEWAL_FEE, ROYALTY, MissingFact, Payment
from ipchain.rights.records.parts import RegisterPart, apply_event, renew_term, start_first_term
from ipchain.rights.records.right import EarlierRightClaim, Right
from ipchain.rights.records.ruling import Entered, Refused, RuleContext, Ruling


def judge_restoration(case: RuleContext, right: Right, part: RegisterPart) -> Ruling:
    """Restore a lapsed part. If the part is live, restore the priority that its filing missed."""
    if not case.law.knows(right.kind):
        return _restore_under_unknown_law(case, right, part)
    if part.is_live and case.office != right.origin:
        return _restore_priority_of_extension(case, right, part)
    if part.is_live:
        return _restore_priority(case, right)

    missed_dates = _find_missed_dates(case, right, part)
    if missed_dates is None or not part.allows(Event.RESTORE) or right.has_lost_last_class(part, case.today):
        return Refused("nothing-to-restore", periods.cite_end_of_part(right, part, case.law))
    if part.has_international_term:
        return Refused("renewed-centrally")
    period = periods.find_restoration_period(right.kind, missed_dates, case.law)
    if refusal := _check_time_limit(period, case.today):
        return refusal
    restored_part = _reinstate_part(case, right, part)
    if restored_part.ends_on is not None and restored_part.ends_on <= case.today:
        return Refused("nothing-to-restore", periods.cite_longest_term(right.kind, restored_part, case.law))

    # Challenges that lapsed with the part do not revive with it.
    challenges = []
    for challenge in right.items.challenges:
        is_pending_here = challenge.office == case.office and challenge.result == "pending"
        has_lapsed = is_pending_here and not part.is_challengeable_on(challenge.ground)
        challenges.append(replace(challenge, result="lapsed") if has_lapsed else challenge)

    payments = (*right.items.payments, *_pay_arrears(case, right, restored_part))
    restored_right = right.with_part(restored_part).with_items(challenges=tuple(challenges), payments=payments)
    return _enter_restoration(restored_right, period, case)


def _restore_under_unknown_law(case: RuleContext, right: Right, part: RegisterPart) -> Ruling:
    """Restore an expired part without a time limit. No term runs under unknown law, so it was imported as expired."""
    if part.is_live or not case.law.has(clauses.RESTORATION_UNDER_UNKNOWN_LAW):
        return Entered(right)
    has_expired = right.find_ending(part).cause is clauses.TERM
    if not has_expired or not part.allows(Event.RESTORE):
        return Refused("nothing-to-restore", periods.cite_end_of_part(right, part, case.law))
    return Entered(right.with_part(apply_event(part, case.law.kinds[right.kind], Event.RESTORE, case.today)))


def _find_missed_dates(case: RuleContext, right: Right, part: RegisterPart) -> Mapping[str, date] | None:
    """Find the dates of the missed fee or renewal that ended a part. Return None if it ended for another reason.

    The keys name the days from which an office's restoration period can run.
    """
    cause = right.find_ending(part).cause
    if cause is clauses.LAPSE and part.lapse:
        duty = find_tracked_duty(right, part.office, part.lapse.duty)
        if duty is None:
            return None
        instalment = find_next_instalment(duty, DutySchedule(duty.name, right, replace(part, lapse=None), case.law))
        if instalment is None:
            return None
        return {"due": instalment.due_on, "anniversary": instalment.anniversary, "last-day": instalment.last_day}

    law = case.law.kinds.get(right.kind)
    if cause is not clauses.TERM or law is None or not (law.renewable or part.has_international_term):
        return None
    if part.expires_on is None or part.expires_on == part.ends_on:
        return None
    due_on = day_before(part.expires_on)
    return {"due": due_on, "anniversary": due_on, "last-day": day_before(part.grace_until or part.expires_on)}


def _reinstate_part(case: RuleContext, right: Right, part: RegisterPart) -> RegisterPart:
    """Put the part back in force, and renew it for each term that has run out meanwhile."""
    law = case.law.kinds[right.kind]
    if part.term_from is None:  # it was imported after its end, or filed under an older edition
        part = replace(part, ends_on=part.ends_on or start_first_term(part, law, part.filed_on).ends_on)

    part = apply_event(replace(part, lapse=None), law, Event.RESTORE, case.today)
    while law.renewable and part.expires_on and part.expires_on <= case.today < (part.ends_on or LAST_DAY):
        part = renew_term(part, law)
    if part.state is State.PUBLISHED and part.opposable_until is not None:
        part = replace(part, opposable_until=max(part.opposable_until, case.today))
    return part


def _pay_arrears(case: RuleContext, right: Right, part: RegisterPart) -> Iterator[Payment]:
    """Yield a payment for each unpaid instalment that fell due before today."""
    for duty in right.items.duties:
        if duty.office != part.office or duty.name in {RENEWAL_FEE, ROYALTY}:
            continue
        schedule = DutySchedule(duty.name, right, part, case.law)
        for instalment in schedule.list_unpaid(max(duty.since, part.status_history[0].since)):
            if instalment.due_on >= case.today:
                break
            yield Payment(
                office=case.office,
                reference=case.reference,
                duty=duty.name,
                payer=PartyId(""),
                day=case.today,
                amount=None,
                currency=case.law.value(CURRENCY) or "",
                due_on=instalment.due_on,
            )


def _restore_priority(case: RuleContext, right: Right) -> Ruling:
    """Restore a priority claim that failed because the application was filed too late."""
    basis = right.basis
    if basis is None or basis.failure_reason != "priority-too-late":
        return Refused("nothing-to-restore")
    earlier_right = case.ledger.right(basis.right)
    if earlier_right is None:
        return Refused("nothing-to-restore")
    priority_period = periods.find_priority_period(earlier_right.kind, earlier_right.filed_on, right.kind, case.law)
    if priority_period is None:
        return Refused("nothing-to-restore")

    filing_period = _check_priority_restoration(priority_period, right.filed_on, case)
    if isinstance(filing_period, Refused):
        return filing_period

    common_classes = tuple(
        nice_class
        for nice_class in right.nice_classes
        if not earlier_right.nice_classes or nice_class in earlier_right.nice_classes
    )
    priority_classes = find_first_filed_classes(earlier_right, common_classes, case) or ()
    restored_basis = EarlierRightClaim("priority", earlier_right.id, earlier_right.filed_on, priority_classes)
    return _enter_restoration(replace(right, priority_of=earlier_right.id, basis=restored_basis), filing_period, case)


def _restore_priority_of_extension(case: RuleContext, right: Right, part: RegisterPart) -> Ruling:
    """Restore the priority of an extension that reached this office as a direct filing, after the priority period."""
    if part.route or part.priority_date or not case.law.has(clauses.PRIORITY_OF_DIRECT_FILING):
        return Refused("nothing-to-restore")
    priority_date = get_priority_date(right)
    priority_period = periods.find_priority_period(right.kind, priority_date, right.kind, case.law)
    if priority_period is None or not priority_period.is_over(part.filed_on) or not can_give_priority(right, "", case):
        return Refused("nothing-to-restore")

    filing_period = _check_priority_restoration(priority_period, part.filed_on, case)
    if isinstance(filing_period, Refused):
        return filing_period
    return _enter_restoration(right.with_part(replace(part, priority_date=priority_date)), filing_period, case)


def _check_priority_restoration(priority_period: Grounds, filed_on: date, case: RuleContext) -> Grounds | Refused:
    """Return the restoration period, within which the application must have been filed.

    So must the request, unless the law gives it a period of its own.
    """
    filing_period = periods.find_priority_restoration_period(priority_period, "priority", case.law)
    request_period = periods.find_priority_restoration_period(priority_period, "priority_request", case.law)
    if not request_period.stated_facts:
        request_period = filing_period
    return _check_time_limit(filing_period, filed_on) or _check_time_limit(request_period, case.today) or filing_period


def _check_time_limit(period: Grounds, day: date) -> Refused | None:
    """Refuse if the office offers no restoration, or if the period is over on this day."""
    if any(fact.value == NOT_OFFERED for fact in period.stated_facts):
        return Refused("restoration-not-offered", period)
    if period.is_over(day):
        return Refused("restoration-too-late", period)
    return None


def _enter_restoration(right: Right, period: Grounds, case: RuleContext) -> Entered:
    """Accept the entry, and note the facts about the period that the office's file lacks."""
    missing_facts = (MissingFact(case.office, case.reference, path) for path in period.missing_paths)
    return Entered(right.with_items(missing_facts=(*right.items.missing_facts, *missing_facts)), grounds=period)
