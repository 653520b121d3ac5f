"""The restoration of a lapsed part or a missed priority, within the window of the office's law.

The entry is the office's decision: whether the excuse was good enough is not judged. A restored part counts as if it
had never ended, and what fell due meanwhile counts as paid. Where the file is silent, the entry is taken and the
missing fact is noted.

Not here: the rights of those who began to use the subject meanwhile.
"""

from collections.abc import Iterator, Mapping
from datetime import date
from itertools import takewhile

from msgspec.structs import replace

from ipchain.names import PartyId
from ipchain.rights import clauses, periods
from ipchain.rights.calendar import LAST_DAY, day_before
from ipchain.rights.duties import CURRENCY, Schedule, followed, next_due
from ipchain.rights.grounds import Grounds
from ipchain.rights.items import RENEWAL_FEE, ROYALTY, MissingFact, Payment
from ipchain.rights.legal_profile import NOT_OFFERED
from ipchain.rights.lifecycle import Event, State
from ipchain.rights.parts import RegisterPart, moved, renewed, with_term_from
from ipchain.rights.priority import first_classes
from ipchain.rights.right import Basis, Right
from ipchain.rights.ruling import Entered, Refused, RuleContext, Ruling


def restore(case: RuleContext, right: Right, part: RegisterPart) -> Ruling:
    """Restore a part that has lapsed, or else the priority that its filing missed."""
    if not case.law.is_known:
        return Entered(right)
    if part.is_live:
        return _restore_priority(case, right)
    missed = _missed_days(case, right, part)
    if missed is None or not part.allows(Event.RESTORE):
        return Refused("nothing-to-restore", periods.of_end(right, part, case.law))
    if part.shares_term:
        return Refused("renewed-centrally")
    window = periods.to_restore(right.kind, missed, case.law)
    if refusal := _refusal(window, case.today):
        return refusal
    back = _restored(case, right, part)
    if back.ends_on is not None and back.ends_on <= case.today:
        return Refused("nothing-to-restore", periods.of_longest_term(right.kind, back, case.law))
    challenges = tuple(
        replace(one, result="lapsed")
        if (one.office, one.result) == (case.office, "pending") and not part.is_open_to(one.ground)
        else one
        for one in right.items.challenges
    )
    payments = (*right.items.payments, *_arrears(case, right, back))
    return _entered(right.with_part(back).with_items(challenges=challenges, payments=payments), window, case)


def _missed_days(case: RuleContext, right: Right, part: RegisterPart) -> Mapping[str, date] | None:
    """The days of the fee or renewal for want of which a part has ended; None if it has ended otherwise."""
    cause, law = right.end(part).cause, case.law.kinds.get(right.kind)
    duty = followed(right, part.office, part.lapse.duty) if part.lapse and cause is clauses.LAPSE else None
    if duty and (one := next_due(duty, Schedule(duty.name, right, replace(part, lapse=None), case.law))):
        return {"due": one.due_on, "anniversary": one.anniversary, "last-day": one.last_day}
    if cause is clauses.TERM and law and law.renewable and part.expires_on and part.expires_on != part.ends_on:
        due = day_before(part.expires_on)
        return {"due": due, "anniversary": due, "last-day": day_before(part.grace_until or part.expires_on)}
    return None


def _restored(case: RuleContext, right: Right, part: RegisterPart) -> RegisterPart:
    """The part in force again, and renewed as often as its term has run out."""
    law = case.law.kinds[right.kind]
    if part.term_from is None:  # it was imported after its end, or filed under an older edition
        part = replace(part, ends_on=part.ends_on or with_term_from(part, law, part.filed_on).ends_on)
    part = moved(replace(part, lapse=None), law, Event.RESTORE, case.today)
    while law.renewable and part.expires_on and part.expires_on <= case.today < (part.ends_on or LAST_DAY):
        part = renewed(part, law)
    if part.state is State.PUBLISHED and part.opposable_until is not None:
        part = replace(part, opposable_until=max(part.opposable_until, case.today))
    return part


def _arrears(case: RuleContext, right: Right, part: RegisterPart) -> Iterator[Payment]:
    """A payment of each instalment that fell due before today."""
    for duty in right.items.duties:
        if duty.office == part.office and duty.name not in {RENEWAL_FEE, ROYALTY}:
            unpaid = Schedule(duty.name, right, part, case.law).unpaid(max(duty.since, part.stays[0].since))
            for one in takewhile(lambda one: one.due_on < case.today, unpaid):
                paid = case.today, None, case.law.value(CURRENCY) or "", one.due_on
                yield Payment(case.office, case.reference, duty.name, PartyId(""), *paid)


def _restore_priority(case: RuleContext, right: Right) -> Ruling:
    """The later application must lie in the window. So must the request, unless the law gives it one of its own."""
    basis = right.basis
    is_missed = basis is not None and basis.lost == "priority-too-late" and case.office == right.origin
    earlier = case.ledger.right(basis.right) if basis and is_missed else None
    missed = periods.to_claim_priority(earlier.kind, earlier.filed_on, right.kind, case.law) if earlier else None
    if earlier is None or missed is None:
        return Refused("nothing-to-restore")
    window = periods.to_restore_priority(missed, "priority", case.law)
    own = periods.to_restore_priority(missed, "priority_request", case.law)
    to_ask = own if own.stated else window
    if refusal := _refusal(window, right.filed_on) or _refusal(to_ask, case.today):
        return refusal
    shared = tuple(number for number in right.scope if not earlier.scope or number in earlier.scope)
    restored = Basis("priority", earlier.id, earlier.filed_on, first_classes(earlier, shared, case) or ())
    return _entered(replace(right, priority_of=earlier.id, basis=restored), window, case)


def _refusal(window: Grounds, day: date) -> Refused | None:
    if any(fact.value == NOT_OFFERED for fact in window.stated):
        return Refused("restoration-not-offered", window)
    return Refused("restoration-too-late", window) if window.is_over(day) else None


def _entered(right: Right, window: Grounds, case: RuleContext) -> Entered:
    missing = (MissingFact(case.office, case.reference, path) for path in window.missing)
    return Entered(right.with_items(missing_facts=(*right.items.missing_facts, *missing)), grounds=window)
