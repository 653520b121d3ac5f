"""States the event that a but-for change removes, so that a report does not refer to something that it never said.

Before "had JPO stayed connected, ...", the reader needs "JPO was cut off from the other offices".
"""

from collections.abc import Sequence
from typing import Final

from ipchain.report.answers.circumstances import describe_fault_period, describe_fault_span, find_state_during
from ipchain.rights.acts import get_act_kind
from ipchain.scenario.changes import CounterfactualChange
from ipchain.scenario.completing.change_names import name_fault
from ipchain.scenario.sections.faults import KeyFault
from ipchain.scenario.sections.steps import Step
from ipchain.sentences.clauses import answer_clause, format_date, join_clauses, round_duration, round_moment
from ipchain.sentences.sentence import Sentence, iter_clauses
from ipchain.simulator.facts.records import FaultSpan
from ipchain.simulator.facts.run_facts import RunFacts

_OUTAGE_KEYS: Final = {"partition": "was-cut-off", "crash": "was-down", "pause": "was-paused"}


def describe_deciding_event(
    run: RunFacts, change: CounterfactualChange, visible_clauses: Sequence[Sentence]
) -> Sentence | None:
    """Describe the faults and dealings that the change removes or redirects. None if the clauses name them already."""
    first_step = run.steps.get(change.named_ids[0]) if change.named_ids else None
    if change.kind == "key" and change.key == "at_office" and first_step and first_step.right:
        offices = {"office": run.names.office(first_step.office), "other": run.names.office(change.value)}
        return answer_clause("submitted-elsewhere", act=run.names.act(first_step), **offices)
    if change.kind != "without":
        return None

    mentioned = {clause for visible_clause in visible_clauses for clause in iter_clauses(visible_clause)}
    spans = {span.fault.id: (ledger, span) for ledger in (run, *run.ledgers.values()) for span in ledger.faults.spans}
    events = []
    for name in change.named_ids:
        if name in spans:
            events.append(_describe_fault(*spans[name], mentioned))
        elif name in run.steps:
            events.append(_describe_dealing(run, run.steps[name], mentioned))
    return join_clauses(events) if any(events) else None


def _describe_dealing(run: RunFacts, step: Step, mentioned: set[Sentence]) -> Sentence | None:
    """Say when an office entered the dealing. None if the step is no entered dealing, or is `mentioned` already."""
    result = run.requests.step_results[step.id]
    act = run.names.act(step)
    if (
        not get_act_kind(step.verb).is_dealing
        or result.outcome != "committed"
        or not result.decided_on
        or act in mentioned
    ):
        return None
    return answer_clause(
        "confirmed-on", act=act, office=run.names.office(step.office), day=format_date(result.decided_on)
    )


def _describe_fault(run: RunFacts, span: FaultSpan, mentioned: set[Sentence]) -> Sentence | None:
    """Say what the fault did. None if it is among the clauses that the report has `mentioned` already."""
    circumstance = describe_fault_span(run, span)
    if circumstance in mentioned:
        return None

    details = span.fault.what
    began = round_moment(span.from_us, run.clock)
    if isinstance(details, KeyFault) and details.event == "stolen":
        return answer_clause("key-stolen", office=run.names.office(details.office), at=began)
    if span.fault.effect == "byzantine" and span.targets:
        return answer_clause("was-dishonest", offices=run.names.offices(span.targets))
    if key := _OUTAGE_KEYS.get(find_state_during(span)):
        return answer_clause(key, period=_describe_length(run, span), **circumstance.arguments)
    return answer_clause("fault-began", fault=name_fault(span.fault, run.names), at=began)


def _describe_length(run: RunFacts, span: FaultSpan) -> Sentence:
    if span.ended_us is None or span.ended_us >= run.end_us:
        return answer_clause("until-the-end")
    length_us = round_duration(run.clock.measure(span.from_us, span.ended_us))
    return describe_fault_period(run, span) or answer_clause("for-length", length=length_us)
