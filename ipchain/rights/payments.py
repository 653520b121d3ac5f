"""The rule for a payment. The ledger records it; it holds no money and converts none.

A payment to an office settles one instalment, and must cover it with its surcharge. A payment of the renewal fee renews
the right. A payment without an amount is of what is due.
"""

from datetime import date

from msgspec.structs import replace

from ipchain.rights import clauses, maintenance
from ipchain.rights.actions import Pay
from ipchain.rights.calendar import day_before
from ipchain.rights.duties import CURRENCY, Instalment, Schedule, followed, next_due
from ipchain.rights.items import (
    DECLARATION,
    EXTENSION_FEE,
    FEES,
    LARGEST_AMOUNT,
    RENEWAL_FEE,
    ROYALTY,
    Duty,
    MissingFact,
    Payment,
)
from ipchain.rights.right import Right
from ipchain.rights.royalties import balance
from ipchain.rights.ruling import Entered, Refused, RuleContext, Ruling


def pay(act: Pay, case: RuleContext, right: Right) -> Ruling:
    """Anybody may pay a fee. An owner files a declaration, and a licensee pays its royalty."""
    if not 0 <= act.amount <= LARGEST_AMOUNT or bool(act.amount) != bool(act.currency):
        return Refused("amount-impossible")
    if act.duty == ROYALTY:
        return _royalty(act, case, right)
    if act.duty not in FEES:
        return Refused("no-such-duty")
    if act.currency and case.law.value(CURRENCY) not in {None, act.currency}:
        return Refused("other-currency", case.law.grounds(clauses.DUTIES, right.kind, CURRENCY))
    return _renewal(act, case, right) if act.duty == RENEWAL_FEE else _fee(act, case, right)


def renew(case: RuleContext, right: Right) -> Ruling:
    """A renewal. Its fee counts as paid, and is recorded where the register follows it."""
    if followed(right, case.office, RENEWAL_FEE) is None:
        return maintenance.renew(case, right)
    return _renewal(Pay(right.id, RENEWAL_FEE), case, right)


def _renewal(act: Pay, case: RuleContext, right: Right) -> Ruling:
    ruling, part = maintenance.renew(case, right), right.part(case.office, case.today)
    if isinstance(ruling, Refused) or part is None:
        return ruling
    schedule = Schedule(RENEWAL_FEE, right, part, case.law)
    is_own = ruling.right.part(case.office, case.today) != part  # else only an international registration was renewed
    paid = _recorded(act, case, ruling.right, schedule, next(schedule.unpaid(date.min), None) if is_own else None)
    return replace(paid, grounds=ruling.grounds) if isinstance(paid, Entered) else paid


def _fee(act: Pay, case: RuleContext, right: Right) -> Ruling:
    part = right.part(case.office, case.today)
    if part is None:
        return Refused("no-part-here")
    schedule = Schedule(act.duty, right, replace(part, lapse=None), case.law)
    if part.lapse is not None and part.has_lapsed and part.lapse.duty == act.duty:
        return Refused("life-cycle", schedule.grounds("due", "grace", last_day=day_before(part.lapse.day)))
    if not part.is_live:
        return Refused("life-cycle")
    duty = followed(right, case.office, act.duty)
    if not schedule.exists or (act.duty == EXTENSION_FEE and schedule.is_known and duty is None):
        return Refused("no-such-duty", schedule.grounds("due"))
    if act.duty == DECLARATION and act.by and not right.title.share_of(act.by):
        return Refused("not-owner")
    if not schedule.is_known:
        return _recorded(act, case, right, schedule, None)
    instalment = next_due(duty, schedule) if duty else _first_followed(schedule, case.today)
    if instalment is None:
        return Refused("nothing-owed", schedule.grounds("due"))
    if instalment.opens is not None and case.today < instalment.opens:
        return Refused("too-early", schedule.grounds("due", "opens", first_day=instalment.opens))
    return _recorded(act, case, right, schedule, instalment)


def _first_followed(schedule: Schedule, today: date) -> Instalment | None:
    """The instalment of a first payment. An overdue one counts as paid, unless the next cannot be paid yet."""
    payable = (one for one in schedule.unpaid(date.min) if one.last_day >= today)
    first = next(payable, None)
    second = next(payable, None) if first and first.plain_until < today else None
    return second if second and (second.opens or today) <= today else first


def _recorded(act: Pay, case: RuleContext, right: Right, schedule: Schedule, instalment: Instalment | None) -> Ruling:
    """Record the payment of a fee, and each fact that the office's file lacks to judge it."""
    today, items, currency = case.today, right.items, act.currency or case.law.value(CURRENCY) or ""
    payment = Payment(case.office, case.reference, act.duty, act.by, today, act.amount or None, currency)
    lacks = {"due": not schedule.is_known, "amount": schedule.is_known and bool(act.amount)}
    if instalment is not None:
        price, is_late = instalment.price(today), today > instalment.plain_until
        # A surcharge of unknown size is still more than nothing.
        if 0 < act.amount < (price or (instalment.amount or 0) + is_late):
            facts = ("amount", "surcharge") if is_late else ("amount",)
            return Refused(
                "amount-short", schedule.grounds(*facts, last_day=instalment.plain_until if is_late else None)
            )
        payment = replace(payment, amount=act.amount or price, due_on=instalment.due_on)
        lacks["amount"] &= price is None
        lacks["opens"] = act.duty != RENEWAL_FEE and instalment.opens is None and today < instalment.due_on
    missing = (MissingFact(case.office, case.reference, schedule.path(key)) for key, is_so in lacks.items() if is_so)
    duties = items.duties
    if followed(right, case.office, act.duty) is None:
        duties = (*duties, Duty(case.office, case.reference, act.duty, payment.due_on or today))
    payments = (*items.payments, payment)
    return Entered(right.with_items(duties=duties, payments=payments, missing_facts=(*items.missing_facts, *missing)))


def _royalty(act: Pay, case: RuleContext, right: Right) -> Ruling:
    """Of several royalties of one licensee, the first with arrears is paid. One that runs can be paid ahead."""
    found = [
        (duty, duty.royalty.currency, now)
        for duty in right.items.duties
        if duty.office == case.office and duty.royalty and (now := balance(duty, right, case.today, case.law.profile))
        if act.by in {"", now.licence.licensee} and act.to in {"", now.licence.licensor}
    ]
    payable = [one for one in found if act.currency in {"", one[1]}]
    if not payable:
        return Refused("other-currency" if found else "no-such-duty")
    duty, currency, now = min(payable, key=lambda one: (not one[2].owed, one[2].stopped_on is not None))
    if not now.owed and (now.stopped_on is not None or not act.amount):
        return Refused("nothing-owed")
    payer, amount = now.licence.licensee, act.amount or now.owed
    payment = Payment(case.office, case.reference, ROYALTY, payer, case.today, amount, currency, of=duty.reference)
    return Entered(right.with_items(payments=(*right.items.payments, payment)))
