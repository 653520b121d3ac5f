"""Describes an injected fault as the circumstance of an event, such as `while IP Australia was cut off`.

A run has two kinds of time: simulated microseconds (names that end in `_us`) and legal days (`_on`, `_day`). A scenario
can advance the legal day in two ways:

- A `jump` step moves the calendar forward at one instant. `run.calendar.anchors` has the times of the jumps.
- Steps have dates (`run.clock.is_dated`), and the simulation omits the idle time between them.
"""

from datetime import date

from ipchain.foundation.names import DAY, Micros, OfficeId
from ipchain.scenario.completing.change_names import name_fault
from ipchain.scenario.sections.faults import Broker, FullDisk, Latency, Partition
from ipchain.sentences.clauses import answer_clause, format_period
from ipchain.sentences.sentence import Sentence
from ipchain.simulator.facts.records import FaultSpan
from ipchain.simulator.facts.run_facts import RunFacts


def describe_active_fault(run: RunFacts, at_us: Micros, office: OfficeId | None) -> Sentence | None:
    """Describe the first fault that affected the office (any, if None) at this time. None if there was none."""
    for span in run.faults.spans:
        is_affected = office is None or office in span.affected_offices or isinstance(span.fault.what, Broker)
        if is_affected and span.from_us <= at_us < span.until_us:
            return describe_fault_span(run, span)
    return None


def find_waiting_days(run: RunFacts, step_id: str) -> tuple[date, date] | None:
    """Find the days of a step's submission and decision, if the calendar jumped while it waited. Otherwise None.

    The time that such a step waited in the simulation says nothing of the days that passed in law.
    """
    result = run.requests.step_results[step_id]
    if run.clock.is_dated or result.due_us is None or result.decided_us is None or result.decided_on is None:
        return None
    if not any(result.due_us < jump_us <= result.decided_us for jump_us, _ in run.calendar.anchors):
        return None
    submitted_on = run.calendar.date_at(result.due_us)
    return (submitted_on, result.decided_on) if submitted_on < result.decided_on else None


def find_jumped_days(run: RunFacts, from_us: Micros, until_us: Micros) -> tuple[date, date] | None:
    """Find the first and the last legal day of a period in which the calendar jumped. None if it did not."""
    if run.clock.is_dated or not any(from_us < jump_us <= until_us for jump_us, _ in run.calendar.anchors):
        return None
    first_day = run.calendar.date_at(from_us)
    last_day = run.calendar.date_at(until_us)
    return (first_day, last_day) if first_day < last_day else None


def measure_calendar_time(run: RunFacts, from_us: Micros, until_us: Micros) -> Micros:
    """Measure how long a period lasted on the calendar, including the days that the simulation skipped."""
    if days := find_jumped_days(run, from_us, until_us):
        first_day, last_day = days
        return (last_day - first_day).days * DAY
    return run.clock.measure(from_us, until_us)


def describe_fault_periods(run: RunFacts) -> dict[str, Sentence]:
    """Map each fault that began and ended on different legal days to those days."""
    spans = ((ledger, span) for ledger in (run, *run.ledgers.values()) for span in ledger.faults.spans)
    return {span.fault.id: period for ledger, span in spans if (period := describe_fault_period(ledger, span))}


def describe_fault_period(run: RunFacts, span: FaultSpan) -> Sentence | None:
    """Give the legal days on which a fault began and ended. Return None if it has no end, or both are the same."""
    if span.ended_us is None:
        return None
    # If a `jump` step coincides with the fault's end, the fault ends first: read the day one microsecond earlier.
    first_day = run.calendar.date_at(span.from_us)
    last_day = run.calendar.date_at(span.ended_us if run.clock.is_dated else span.ended_us - 1)
    return format_period(first_day, last_day) if first_day < last_day else None


def describe_fault_span(run: RunFacts, span: FaultSpan) -> Sentence:
    """Describe a fault by what it did to the offices, or by its kind if it has no simple description."""
    state = find_state_during(span)
    if state == "broker":
        return answer_clause("while-broker")
    if state:
        offices = run.names.offices(span.affected_offices)
        return answer_clause(f"while-{state}", offices=offices, count=len(span.affected_offices))
    return answer_clause("while-fault", fault=name_fault(span.fault, run.names))


def find_state_during(span: FaultSpan) -> str:
    """Name what was true throughout a fault: broker (down), crash, pause, partition, disk or slow. Empty if none."""
    fault = span.fault
    if isinstance(fault.what, Broker) and fault.what.state == "down":
        return "broker"
    if fault.can_miss or not span.affected_offices:
        return ""
    if fault.effect == "stops":
        return "crash"
    if fault.effect == "pauses":
        return "pause"

    match fault.what:
        case Partition(every_us=0) as partition if partition.groups or partition.isolate is not None:
            return "partition"
        case FullDisk():
            return "disk"
        case Latency():
            return "slow"
        case _:
            return ""
