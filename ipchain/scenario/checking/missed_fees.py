"""Refuse a step that tells of a missed fee, in a scenario in which that fee counts as paid."""

from collections.abc import Iterator, Mapping, Sequence
from datetime import date
from typing import Final, NamedTuple

from ipchain.foundation.names import RightId
from ipchain.rights.maintenance.duties import DutySchedule, Instalment, find_tracked_duty
from ipchain.rights.office_law.law import OfficeLaw
from ipchain.rights.records.receipt import Receipt
from ipchain.rights.records.right import Right
from ipchain.scenario.checking.dry_run import execute_steps
from ipchain.scenario.model import Scenario
from ipchain.scenario.reading.parsed import ParsedMapping, ProblemReport
from ipchain.scenario.sections.expectations import Outcome
from ipchain.scenario.sections.steps import Pay, Step, assign_ids
from ipchain.scenario.sections.steps.completion import find_played_payments
from ipchain.scenario.sections.steps.duties import PERIODIC_DUTIES, PLAY_FEES_REMEDY

_NOT_PAYABLE: Final = ("too-early", "nothing-owed")
_FAULTY_PAYMENT: Final = ("amount-short", "other-currency", "not-owner")


class _Forecast(NamedTuple):
    """A step in a run without faults: the `day` on which it counts, the unpaid `fees`, and the story's last day."""

    step: Step
    receipt: Receipt
    right: Right
    day: date
    fees: Sequence[Instalment]
    end_date: date


def check_missed_fees(top: ParsedMapping, scenario: Scenario, report: ProblemReport) -> None:
    """Report a payment that comes too late or is never made good, and a restoration, if the fee is not played."""
    blocks = dict(assign_ids(top.blocks("steps"), "step"))
    steps = {step.id: step for step in _list_doubtful_steps(scenario) if step.id in blocks}
    for step, receipt, right, day, fees, end_date in _forecast_fees(scenario, steps):
        past_fees = [fee for fee in fees if fee.last_day < day]
        next_fee = next((fee for fee in fees if fee.last_day >= day), None)

        position = blocks[step.id].position
        if past_fees and receipt.reason in _NOT_PAYABLE:
            message = f"no fee can be paid on {day}: the time for the previous one ended on {past_fees[-1].last_day}"
            advice = [f"Otherwise change the date, or expect the step to be refused with 'because: {receipt.reason}'."]
            if next_fee is not None:
                advice.append(f"The next fee can be paid from {next_fee.opens_on}.")
            report.add("E209", position, message, PLAY_FEES_REMEDY, *advice)
        elif past_fees and receipt.reason == "nothing-to-restore":
            message = f"there is nothing to restore: the fees of '{step.right}' at {step.office} count as paid"
            report.add("E209", position, message, PLAY_FEES_REMEDY)
        elif next_fee and receipt.reason in _FAULTY_PAYMENT and _is_missed(next_fee, right, step, end_date):
            message = f"this payment is refused ({receipt.reason}), but its fee would still count as paid"
            report.add("E209", position, message, PLAY_FEES_REMEDY)


def find_payment_deadlines(scenario: Scenario) -> Iterator[tuple[Step, date]]:
    """Yield each payment of a fee that is not played and that would be accepted without faults, with its last day."""
    steps = {step.id: step for step in _list_doubtful_steps(scenario) if step.verb == "pay"}
    for forecast in _forecast_fees(scenario, steps):
        if not forecast.receipt.reason:
            yield from ((forecast.step, fee.last_day) for fee in forecast.fees if fee.last_day >= forecast.day)


def _forecast_fees(scenario: Scenario, steps: Mapping[str, Step]) -> Iterator[_Forecast]:
    """Execute the scenario without faults, and yield the unpaid fees that each of these steps would meet."""
    if not steps:
        return

    ledger = execute_steps(scenario)
    for entry, receipt in ledger.executed_entries:
        step = steps.get(receipt.reference)
        right = ledger.registers.right(RightId(receipt.right))
        if step is None or right is None:
            continue
        day = receipt.effective_on or date.fromordinal(entry.content.legal_date)
        if not receipt.reason:  # judge an accepted payment by what was unpaid without it
            right = right.with_items(payments=tuple(paid for paid in right.items.payments if paid.reference != step.id))
        duties = (step.act.duty,) if isinstance(step.act, Pay) else PERIODIC_DUTIES
        fees = [fee for duty in duties for fee in _list_unpaid_fees(right, duty, ledger.laws[step.office], day)]
        yield _Forecast(step, receipt, right, day, fees, ledger.today)


def _list_doubtful_steps(scenario: Scenario) -> Iterator[Step]:
    """Yield the payments of fees that are not played, and later restorations, unless their refusal is expected."""
    checks = (expectation.check for expectation in scenario.expect)
    refusals = {check.step: check for check in checks if isinstance(check, Outcome) and check.outcome == "refused"}
    played_ids = find_played_payments(scenario.steps)
    paid_parts = set()
    for step in scenario.steps:
        refusal = refusals.get(step.id)
        if isinstance(step.act, Pay) and step.act.duty in PERIODIC_DUTIES and step.id not in played_ids:
            if step.act.are_others_paid:
                paid_parts.add((step.right, step.office))
            if refusal is None or refusal.because not in _NOT_PAYABLE:
                yield step
        elif step.verb == "restore" and refusal is None and (step.right, step.office) in paid_parts:
            yield step


def _list_unpaid_fees(right: Right, duty: str, law: OfficeLaw, day: date) -> Iterator[Instalment]:
    """Yield the instalments since the last payment, up to the first whose time is not over, unless they are played."""
    part = right.find_part(law.office, day)
    tracked_duty = find_tracked_duty(right, law.office, duty)
    if part is None or not part.is_live:
        return
    for instalment in DutySchedule(duty, right, part, law).list_after_payments(day):
        if tracked_duty is not None and tracked_duty.since < instalment.due_on:
            return
        yield instalment
        if instalment.last_day >= day:
            return


def _is_missed(fee: Instalment, right: Right, step: Step, end_date: date) -> bool:
    """Return whether the story goes on past the fee's last day, and no step has paid it or ended the right."""
    part = right.find_part(step.office, fee.last_day)
    is_paid = any((payment.office, payment.due_on) == (step.office, fee.due_on) for payment in right.items.payments)
    return fee.last_day < end_date and part is not None and part.is_live and not is_paid
