"""Refuse a run in which faults have made a payment late, while its fee counts as paid all the same."""

from datetime import date
from itertools import chain

from ipchain.errors import UsageError
from ipchain.ledger.transaction import SignedTransaction
from ipchain.scenario.checking.missed_fees import find_payment_deadlines
from ipchain.scenario.sections.steps import Step
from ipchain.scenario.sections.steps.duties import PLAY_FEES_REMEDY
from ipchain.simulator.facts.run_facts import RunFacts


def check_late_payments(run: RunFacts) -> None:
    """Raise UsageError if a fee that is not played was still unpaid after its last day, although a step pays it."""
    scenario = run.scenario
    if scenario.code.is_of_earlier_run or not (scenario.faults or scenario.chaos):
        return
    for step, last_day in find_payment_deadlines(scenario):
        if run.law.list_with_divisions(step.right) and _find_payment_day(run, step) > last_day:
            raise UsageError(
                f"in '{scenario.name}' with seed {scenario.seed}, a fault delays the payment in line {step.line} past "
                f"{last_day}, but its fee would still count as paid; {PLAY_FEES_REMEDY}"
            )


def _find_payment_day(run: RunFacts, step: Step) -> date:
    """Find the day on which the payment counts in law. Return the run's last day if it has no entry."""
    for entry, receipt in chain.from_iterable(run.law.state.receipts.values()):
        if receipt.reference == step.id:
            transaction = SignedTransaction(entry.body, entry.signature).content
            return receipt.effective_on or date.fromordinal(transaction.legal_date)
    return run.end_date
