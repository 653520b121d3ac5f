"""Rules for paying fees and royalties. The ledger only records a payment: it holds no money and converts no currency.

A payment to an office settles one instalment, and must cover it with any surcharge. Paying the renewal fee renews the
right. A payment that states no amount pays whatever is due.
"""

from datetime import date

from msgspec.structs import replace

from ipchain.rights.actions import Pay
from ipchain.rights.dealings.royalties import compute_royalty_balance, map_paying_offices
from ipchain.rights.maintenance import maintenance
from ipchain.rights.maintenance.duties import (
    CURRENCY,
    DutySchedule,
    Instalment,
    find_next_instalment,
    find_tracked_duty,
)
from ipchain.rights.office_law import clauses
from ipchain.rights.office_law.calendar import day_before
from ipchain.rights.records.items import (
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
from ipchain.rights.records.right import Right
from ipchain.rights.records.ruling import Entered, Refused, RuleContext, Ruling


def pay(act: Pay, case: RuleContext, right: Right) -> Ruling:
    """Record a payment. Anybody may pay a fee, but only an owner files a declaration, and a licensee pays a royalty."""
    if not 0 <= act.amount <= LARGEST_AMOUNT or bool(act.amount) != bool(act.currency):
        return Refused("amount-impossible")
    if act.duty == ROYALTY:
        return _pay_royalty(act, case, right)
    if act.duty not in FEES:
        return Refused("no-such-duty")
    if act.currency and case.law.value(CURRENCY) not in {None, act.currency}:
        return Refused("other-currency", case.law.build_grounds(clauses.DUTIES, right.kind, CURRENCY))
    if act.duty == RENEWAL_FEE:
        return _pay_renewal_fee(act, case, right)
    return _pay_fee(act, case, right)


def renew(case: RuleContext, right: Right) -> Ruling:
    """Renew the right. The renewal fee counts as paid, and the payment is recorded if the register tracks that fee."""
    if find_tracked_duty(right, case.office, RENEWAL_FEE) is None:
        return maintenance.renew(case, right)
    return _pay_renewal_fee(Pay(right.id, RENEWAL_FEE), case, right)


def _pay_renewal_fee(act: Pay, case: RuleContext, right: Right) -> Ruling:
    renewal = maintenance.renew(case, right)
    part = right.find_part(case.office, case.today)
    if isinstance(renewal, Refused) or part is None:
        return renewal

    schedule = DutySchedule(RENEWAL_FEE, right, part, case.law)
    # If the part is unchanged, only the international registration was renewed.
    is_part_renewed = renewal.right.find_part(case.office, case.today) != part
    instalment = next(schedule.list_unpaid(date.min), None) if is_part_renewed else None
    ruling = _record_fee(act, case, renewal.right, schedule, instalment)
    return replace(ruling, grounds=renewal.grounds) if isinstance(ruling, Entered) else ruling


def _pay_fee(act: Pay, case: RuleContext, right: Right) -> Ruling:
    """Pay a fee other than the renewal fee, or file a declaration of use."""
    part = right.find_part(case.office, case.today)
    if part is None:
        return Refused("no-part-here")
    schedule = DutySchedule(act.duty, right, replace(part, lapse=None), case.law)
    if part.lapse is not None and part.has_lapsed and part.lapse.duty == act.duty:
        return Refused("life-cycle", schedule.build_grounds("due", "grace", last_day=day_before(part.lapse.day)))
    if not part.is_live:
        return Refused("life-cycle")

    duty = find_tracked_duty(right, case.office, act.duty)
    if not schedule.is_imposed or (act.duty == EXTENSION_FEE and schedule.is_known and duty is None):
        return Refused("no-such-duty", schedule.build_grounds("due"))
    if act.duty == DECLARATION and act.by and not right.title.share_of(act.by):
        return Refused("not-owner")
    if not schedule.is_known or schedule.is_fee_of_grant(case.today):
        return _record_fee(act, case, right, schedule, None)

    instalment = find_next_instalment(duty, schedule) if duty else _find_untracked_instalment(act, schedule, case.today)
    if instalment is None:
        return Refused("nothing-owed", schedule.build_grounds("due"))
    if instalment.opens_on is not None and case.today < instalment.opens_on:
        return Refused("too-early", schedule.build_grounds("due", "opens", first_day=instalment.opens_on))
    return _record_fee(act, case, right, schedule, instalment)


def _find_untracked_instalment(act: Pay, schedule: DutySchedule, today: date) -> Instalment | None:
    """Find the instalment that a payment of an untracked duty settles, or None if none is left.

    It settles an overdue instalment if the amount suffices, so that next year's payment still finds its own. Otherwise
    that one is presumed paid, unless the next one is not payable yet.
    """
    if schedule.law.has(clauses.SINGLE_PAYMENT):
        unpaid = schedule.list_after_payments(date.max)
    else:
        unpaid = schedule.list_unpaid(date.min)
    payable = (instalment for instalment in unpaid if instalment.last_day >= today)
    first = next(payable, None)
    if first is None or today <= first.surcharge_free_until:
        return first
    if schedule.law.has(clauses.SINGLE_PAYMENT) and first.is_covered_by(act.amount, today):
        return first
    second = next(payable, None)
    if second is None or (second.opens_on is not None and today < second.opens_on):
        return first
    return second


def _is_sufficient(act: Pay, instalment: Instalment, today: date) -> bool:
    return today <= instalment.last_day and instalment.is_covered_by(act.amount, today)


def _record_fee(
    act: Pay, case: RuleContext, right: Right, schedule: DutySchedule, instalment: Instalment | None
) -> Ruling:
    """Record the payment of a fee, and note each fact that the office's file lacks to judge it."""
    today = case.today
    currency = act.currency or case.law.value(CURRENCY) or ""
    payment = Payment(case.office, case.reference, act.duty, act.by, today, act.amount or None, currency)
    is_fact_missing = {"due": not schedule.is_known, "amount": schedule.is_known and bool(act.amount)}

    if instalment is not None and instalment.missing_fact and not _is_sufficient(act, instalment, today):
        # The law may allow more time than the earliest dates do.
        payment = replace(payment, due_on=instalment.due_on)
        is_fact_missing = {instalment.missing_fact: True}
    elif instalment is not None:
        price = instalment.compute_price(today)
        if not instalment.is_covered_by(act.amount, today):
            if today > instalment.surcharge_free_until:
                return Refused(
                    "amount-short",
                    schedule.build_grounds("amount", "surcharge", last_day=instalment.surcharge_free_until),
                )
            return Refused("amount-short", schedule.build_grounds("amount", last_day=None))
        payment = replace(payment, amount=act.amount or price, due_on=instalment.due_on)
        is_fact_missing["amount"] &= price is None
        is_fact_missing["opens"] = act.duty != RENEWAL_FEE and instalment.opens_on is None and today < instalment.due_on

    items = right.items
    duties = items.duties
    if not act.others_paid and find_tracked_duty(right, case.office, act.duty) is None:
        duties = (*duties, Duty(case.office, case.reference, act.duty, payment.due_on or today))
    new_missing_facts = (
        MissingFact(case.office, case.reference, schedule.get_fact_path(key))
        for key, is_missing in is_fact_missing.items()
        if is_missing
    )
    missing_facts = (*items.missing_facts, *new_missing_facts)
    return Entered(right.with_items(duties=duties, payments=(*items.payments, payment), missing_facts=missing_facts))


def _pay_royalty(act: Pay, case: RuleContext, right: Right) -> Ruling:
    """Pay a royalty: of several that match, the first with arrears. One that still runs can be paid in advance."""
    has_matching_royalty = False
    candidates = []
    family = case.ledger.build_account_rights(right.id)
    find_right = family.get if family else case.ledger.right
    account_right = family.get(right.id, right)
    for duty in account_right.items.duties:
        if duty.royalty is None or case.office not in map_paying_offices(duty, account_right):
            continue
        account = compute_royalty_balance(duty, account_right, case.today, case.law.profile, find_right)
        if not account or act.by not in {"", account.licence.licensee} or act.to not in {"", account.licence.licensor}:
            continue
        has_matching_royalty = True
        if act.currency in {"", duty.royalty.currency}:
            preference = (not account.owed, account.stopped_on is not None)
            candidates.append((preference, duty, duty.royalty.currency, account))
    if not candidates:
        return Refused("other-currency" if has_matching_royalty else "no-such-duty")

    _, duty, currency, account = min(candidates, key=lambda candidate: candidate[0])
    if not account.owed and (account.stopped_on is not None or not act.amount):
        return Refused("nothing-owed")

    payer = account.licence.licensee
    amount = act.amount or account.owed
    reference = map_paying_offices(duty, account_right)[case.office]
    payment = Payment(
        case.office, case.reference, ROYALTY, payer, case.today, amount, currency, licence_reference=reference
    )
    return Entered(right.with_items(payments=(*right.items.payments, payment)))
