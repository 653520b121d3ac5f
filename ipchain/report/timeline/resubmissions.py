"""Builds the timeline rows for the fault `retry_storm`, under which a client resubmits its request elsewhere.

The other offices then enter copies of a step on the ledger. Copies with the same result share one row.
"""

from collections.abc import Iterator

from ipchain.analysis.metrics.further_requests import is_resubmitted_copy
from ipchain.foundation.names import SECOND
from ipchain.report.timeline.recorder import TimelineEvent
from ipchain.report.timeline.wording import say
from ipchain.rights.records.receipt import name_outcome
from ipchain.sentences.clauses import describe_reason_code
from ipchain.simulator.facts.records import Executed
from ipchain.simulator.facts.run_facts import RunFacts


def list_resubmissions(run: RunFacts) -> Iterator[TimelineEvent]:
    """Yield one event for the copies of a step that had the same result on the same day, at the time of the first."""
    if not any(fault.kind == "retry_storm" for fault in run.scenario.faults):
        return
    groups: dict[tuple[object, ...], list[Executed]] = {}
    for at_us, entry in run.requests.entries.values():
        if is_resubmitted_copy(entry, run.steps.get(entry.reference)):
            is_further_recordal = entry.entry in run.law.further_entries
            key = (entry.reference, entry.reason, is_further_recordal, run.calendar.date_at(at_us))
            groups.setdefault(key, []).append((at_us, entry))

    for copies in groups.values():
        at_us, entry = copies[0]
        # The step's own office may execute the same block a moment later. Move this row to just after the step's row.
        decided_us = run.requests.step_results[entry.reference].decided_us or 0
        if 0 <= decided_us - at_us < SECOND:
            at_us = decided_us + 1

        offices = run.names.offices(sorted(copy.signer for _, copy in copies))
        caption = say("resubmitted", act=run.names.act(run.steps[entry.reference]), offices=offices)
        outcome = name_outcome(entry.outcome, entry.reason)
        detail = None
        if outcome == "refused":
            detail = describe_reason_code(entry.reason, entry.verb)
        elif outcome == "committed" and entry.entry in run.law.further_entries:
            detail = say("further-recordal")

        result = say("line-refused", outcome=outcome, code=detail) if detail else say("outcome", outcome=outcome)
        clause = say("step", step=caption, outcome=result)
        yield TimelineEvent(at_us, "recordal", clause, event=caption, outcome=outcome, detail=detail)
