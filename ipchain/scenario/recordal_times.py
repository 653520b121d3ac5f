"""Find when an office has processed a request for recordal. The windows of a run and its driver both ask here."""

from datetime import datetime, time

from ipchain.foundation.names import Micros
from ipchain.foundation.run_clock import MICROSECOND
from ipchain.rights.dealings.refused_licences import UNRECORDABLE
from ipchain.rights.office_law.calendar import add_term
from ipchain.rights.office_law.clauses import ROYALTY_BY_CONTRACT
from ipchain.scenario.model import Scenario
from ipchain.scenario.sections.steps import Step


def add_recordal_time(received_us: Micros, step: Step, scenario: Scenario) -> Micros:
    """Return the same time of day after the step's `wait`. Both are ledger times, since the first midnight."""
    if step.wait is None:
        return received_us
    origin = datetime.combine(scenario.calendar, time())
    received = origin + received_us * MICROSECOND
    processed = datetime.combine(add_term(received.date(), step.wait), received.time())
    return (processed - origin) // MICROSECOND


def follows_first_entry(step: Step) -> bool:
    """Return whether `recordal` added this step, and it is submitted only once the written step has been entered."""
    return bool(step.repeats) and step.after == step.repeats


def needs_first_entry(step: Step, scenario: Scenario) -> bool:
    """Return whether an added step is dropped if the written one fails. A licence filed at each office ends at each."""
    is_end_by_holder = step.verb == "end-licence" and scenario.recordal == "each-office"
    return follows_first_entry(step) and not is_end_by_holder


def is_forwarded_although_refused(step: Step, reason: str, scenario: Scenario) -> bool:
    """Return whether an office passes on a licence, or its end, that it refuses only because it keeps no record."""
    if not ROYALTY_BY_CONTRACT.is_in_version(scenario.law):
        return False
    return reason == "no-such-licence" if step.verb == "end-licence" else reason in UNRECORDABLE


def name_unsent_outcome(scenario: Scenario) -> str:
    """Return the outcome of an added step without a first entry. With `each-office`, its office has the request."""
    return "not-forwarded" if scenario.recordal == "forwarded" else "not-entered"


def is_requested_before_first_entry(step: Step, scenario: Scenario) -> bool:
    """Return whether the holder requests this step together with the written one, although it follows that entry."""
    return follows_first_entry(step) and scenario.recordal == "each-office"
