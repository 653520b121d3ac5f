"""Builds the timeline of a finished run: the recorder's rows, with what only the end of the run shows."""

import heapq
from collections import deque
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from itertools import pairwise
from operator import attrgetter, itemgetter
from typing import Final

from msgspec import structs

from ipchain.foundation.names import SECOND, Micros
from ipchain.foundation.trace import Event
from ipchain.report.answers.circumstances import describe_fault_periods, find_waiting_days
from ipchain.report.answers.model import Tone
from ipchain.report.answers.recordal_requests import find_earlier_request_day, is_unsent
from ipchain.report.captions import caption_added_steps, caption_finished_step
from ipchain.report.timeline.added_steps import group_added_steps
from ipchain.report.timeline.condense import condense_timeline, merge_elections
from ipchain.report.timeline.model import RowKind, Timeline, TimelineRow
from ipchain.report.timeline.outcomes import describe_outcome, find_outcome_code, find_outcome_detail
from ipchain.report.timeline.recorder import TimelineEvent, TimelineRecorder
from ipchain.report.timeline.resubmissions import list_resubmissions
from ipchain.report.timeline.wording import describe_final_copies, describe_fork, describe_ledger, say
from ipchain.scenario.sections.steps import Jump, Step, Vote, Withdraw
from ipchain.sentences.clauses import as_clause, as_sentence, format_date, join_clauses, round_duration
from ipchain.sentences.sentence import Sentence
from ipchain.simulator.facts.missed_faults import find_faults_without_effect
from ipchain.simulator.facts.run_facts import RunFacts

MAX_STORED_ROWS: Final = 200

NOTABLE_LATENCY_US: Final = 3 * SECOND
"""A step that took longer says how long. If something happened meanwhile, its submission gets a row too."""

_SAME_ROW_US: Final = 5 * SECOND
"""Copies that agree so soon after a recovery share its row."""

StepLines = Mapping[str, tuple[Sentence, Tone]]


def build_timeline(run: RunFacts, step_lines: StepLines, asked_step: str = "") -> Timeline:
    """Build the timeline. `step_lines` gives each step's outcome; the row of `asked_step` is never left out."""
    recorder = _record(run)
    happenings = _add_waiting_steps(run, recorder)
    happenings = _merge_agreements(_drop_repeated_decisions(run, happenings))
    happenings = _put_votes_before_their_effects(run, happenings)
    happenings = _mark_missed_faults(run, happenings)
    happenings = _add_fault_periods(run, happenings)
    rows = [
        _make_row(run, happening, added_steps, step_lines, asked_step)
        for happening, added_steps in group_added_steps(run, happenings, step_lines.__getitem__)
    ]

    introduction = [
        recorder.prefix_ledger_name(name, describe_ledger(ledger, run.names))
        for name, ledger in recorder.ledgers.items()
    ]
    if run.clock.is_dated:
        introduction[-1] = join_clauses((introduction[-1], say("times-in-utc")))
        if any(row.requested_on for row in rows):
            introduction[-1] = join_clauses((introduction[-1], say("entry-days")))
    elif run.calendar.anchors[1:]:
        introduction[-1] = join_clauses(
            (introduction[-1], say("first-date", day=format_date(run.calendar.anchors[0][1])))
        )
    timeline = Timeline(
        introduction=tuple(map(as_sentence, introduction)),
        seats=recorder.ledger_offices,
        rows=tuple(merge_elections(rows, run.clock)),
        clock=run.clock,
        has_rotation=any(ledger.has_rotated for ledger in recorder.ledgers.values()),
    )
    return condense_timeline(timeline, MAX_STORED_ROWS)


def _record(run: RunFacts) -> TimelineRecorder:
    """Show the recorder all events, and add each fork, each resubmission and the end of the run."""
    recorder = TimelineRecorder(run.scenario, run.names)
    ledgers = run.ledgers or {run.scenario.ledger: run}
    additions = deque(sorted((*_list_forks(ledgers, recorder), *list_resubmissions(run)), key=attrgetter("at_us")))

    for now, event, ledger in _merge_traces(run):
        while additions and additions[0].at_us <= now:
            recorder.add(additions.popleft())
        recorder.observe(now, event, ledger)
    for addition in additions:
        recorder.add(addition)
    recorder.flush()

    copies = _describe_copies_at_end(ledgers, recorder)
    never_due = sum(
        run.requests.step_results[step.id].due_us is None and not is_unsent(run, step) for step in run.steps.values()
    )
    if never_due:
        copies.append(say("never-due", count=never_due))
    begun_faults = {happening.subject for happening in recorder.timeline_events if happening.kind == "fault"}
    if never_begun := sum(fault.id not in begun_faults for fault in run.scenario.faults):
        copies.append(say("never-begun", count=never_begun))
    clause = say("end" if run.result.is_complete else "early-end", copies=join_clauses(copies))
    recorder.add(TimelineEvent(run.end_us, "end", clause))
    recorder.flush()
    return recorder


def _describe_copies_at_end(ledgers: Mapping[str, RunFacts], recorder: TimelineRecorder) -> list[Sentence]:
    by_ledger = {}
    for name, facts in ledgers.items():
        is_forked = facts.history.fork is not None and len(facts.history.fork.branches) > 1
        by_ledger[name] = describe_final_copies(recorder.ledgers[name], recorder.names, is_forked=is_forked)
    if len(by_ledger) > 1 and all(clause.key == "agree" for clause in by_ledger.values()):
        return [say("each-ledger-agrees")]
    return [recorder.prefix_ledger_name(name, clause) for name, clause in by_ledger.items()]


def _merge_traces(run: RunFacts) -> Iterator[tuple[Micros, Event, str]]:
    """Yield the events of all ledgers in the order of time, each with its ledger."""

    def read(facts: RunFacts) -> Iterator[tuple[Micros, Event, str]]:
        for now, event in facts.trace.only(*TimelineRecorder.watches):
            yield now, event, facts.scenario.ledger

    return heapq.merge(read(run), *map(read, run.ledgers.values()), key=itemgetter(0))


def _list_forks(ledgers: Mapping[str, RunFacts], recorder: TimelineRecorder) -> Iterator[TimelineEvent]:
    for name, facts in ledgers.items():
        if (split := facts.history.fork) is not None:
            clause = describe_fork(split, facts.names)
            yield TimelineEvent(split.at_us, "fork", recorder.prefix_ledger_name(name, clause), "refused")


def _add_waiting_steps(run: RunFacts, recorder: TimelineRecorder) -> list[TimelineEvent]:
    """Add the submission of each step that was never decided, or that waited while other things happened."""
    previous_row_at = {
        later.subject: earlier.at_us for earlier, later in pairwise(recorder.timeline_events) if later.kind == "step"
    }
    waiting = []
    for step_id, submission in recorder.submissions.items():
        decided_us = run.requests.step_results[step_id].decided_us
        if decided_us is None:
            waiting.append(replace(submission, kind="step"))
        elif decided_us - submission.at_us > NOTABLE_LATENCY_US and previous_row_at.get(step_id, 0) > submission.at_us:
            waiting.append(submission)

    *events, end = recorder.timeline_events
    return [*heapq.merge(events, waiting, key=attrgetter("at_us")), end]


def _drop_repeated_decisions(run: RunFacts, happenings: list[TimelineEvent]) -> list[TimelineEvent]:
    """Drop the row of a motion where a step of ballots reports the same outcome."""
    reported = set()
    for step in run.steps.values():
        if isinstance(step.act, Vote) and run.requests.get_step_outcome(step.id) in ("adopted", "rejected", "lapsed"):
            reported.add(step.act.proposal)
    return [happening for happening in happenings if happening.kind != "motion" or happening.subject not in reported]


def _put_votes_before_their_effects(run: RunFacts, happenings: list[TimelineEvent]) -> list[TimelineEvent]:
    """Tell a vote before the changes of members and rules that it adopted, and a notice before its effect.

    The change is seen at the first office that commits it, but the step ends only when its own office has.
    A change that precedes the last ballots by a second or more keeps its place.
    """
    adopted_motions = {
        step.id: step.act.proposal
        for step in run.steps.values()
        if isinstance(step.act, Vote) and run.requests.get_step_outcome(step.id) == "adopted"
    }
    adopted_motions |= {name: name for name in run.steps if isinstance(run.steps[name].act, Withdraw)}
    ordered: dict[int, TimelineEvent] = {}
    changes: dict[str, list[int]] = {}
    for index, happening in enumerate(happenings):
        if happening.kind == "membership":
            changes.setdefault(happening.subject, []).append(index)
        motion = adopted_motions.get(happening.subject) if happening.kind == "step" else None
        ordered[index] = happening
        for change_index in changes.pop(motion, ()) if motion else ():
            if happening.at_us - ordered[change_index].at_us < SECOND:
                change = ordered.pop(change_index)
                ordered[change_index] = replace(change, at_us=happening.at_us, states=happening.states)
    return list(ordered.values())


def _merge_agreements(happenings: list[TimelineEvent]) -> list[TimelineEvent]:
    """Tell a recovery and the agreement that follows it at once in one row."""
    merged: list[TimelineEvent] = []
    for happening in happenings:
        previous = merged[-1] if merged else None
        if previous is None or (previous.kind, happening.kind) != ("recovery", "agreement"):
            merged.append(happening)
            continue
        delay_us = happening.at_us - previous.at_us
        if delay_us > _SAME_ROW_US:
            merged.append(happening)
            continue
        clause = say("then-agree", recovery=previous.clause, delay=round_duration(delay_us), agreement=happening.clause)
        is_on_one_of_several_ledgers = happening.clause.key == "on-ledger"
        merged[-1] = replace(
            previous,
            kind="agreement",
            clause=clause,
            event=previous.clause,
            outcome="caught-up",
            after_us=delay_us,
            detail=happening.clause if is_on_one_of_several_ledgers else None,
        )
    return merged


def _add_fault_periods(run: RunFacts, happenings: list[TimelineEvent]) -> list[TimelineEvent]:
    """Give the legal days of each fault that lasted into another day, since the times of the rows hide them."""
    periods = {} if run.clock.is_dated else describe_fault_periods(run)

    def add_period(happening: TimelineEvent) -> TimelineEvent:
        if happening.kind != "fault" or happening.subject not in periods:
            return happening
        clause = say("fault-with-period", fault=happening.clause, period=periods[happening.subject])
        period = periods[happening.subject]
        return replace(happening, clause=clause, event=happening.event or happening.clause, detail=period)

    return list(map(add_period, happenings))


def _mark_missed_faults(run: RunFacts, happenings: list[TimelineEvent]) -> list[TimelineEvent]:
    """Say which faults turned out to hit nothing, since their rows tell what they were meant to do."""
    missed_ids = find_faults_without_effect(run)

    def mark_if_missed(happening: TimelineEvent) -> TimelineEvent:
        is_missed = happening.kind == "fault" and happening.subject in missed_ids
        if not is_missed or happening.clause.key == "no-target":
            return happening
        clause = say("fault-missed", fault=happening.clause)
        return replace(happening, clause=clause, event=happening.clause, outcome="no-effect")

    return list(map(mark_if_missed, happenings))


def _make_row(
    run: RunFacts, happening: TimelineEvent, added_steps: Sequence[Step], step_lines: StepLines, asked_step: str
) -> TimelineRow:
    if happening.kind != "step":
        is_essential = happening.is_essential or happening.kind in ("fork", "end")
        return structs.replace(happening.to_row(), is_essential=is_essential)

    step = run.steps[happening.subject]
    if isinstance(step.act, Jump):
        return happening.to_row()

    line, tone = step_lines[step.id]
    result = run.requests.step_results[step.id]
    latency_us = 0
    if result.decided_us is not None and result.due_us is not None:
        latency_us = run.clock.measure(result.due_us, result.decided_us)
    outcome, notes = describe_outcome(run, step, line)
    caption = as_clause(caption_added_steps(run, added_steps) if added_steps else caption_finished_step(run, step))
    outcome_code = find_outcome_code(run, step, line)
    details = [find_outcome_detail(outcome, outcome_code)]
    requested_on = find_earlier_request_day(run, step)
    if requested_on:
        details.append(say("request-received", day=format_date(requested_on)))
        if latency_us > NOTABLE_LATENCY_US:
            outcome = say("after-latency", latency=round_duration(latency_us), outcome=outcome)
        clause = say("after-request", step=caption, day=format_date(requested_on), outcome=outcome)
    elif days := find_waiting_days(run, step.id):
        # The reason for a late refusal has the day, and a motion that lapsed was not decided.
        if tone != "refused" and outcome_code != "lapsed":
            details.append(say("decided-on", day=format_date(days[1])))
        clause = say("late-step", step=caption, day=format_date(days[1]), outcome=outcome)
    elif latency_us > NOTABLE_LATENCY_US:
        clause = say("slow-step", step=caption, latency=round_duration(latency_us), outcome=outcome)
    else:
        clause = say("step", step=caption, outcome=outcome)

    kind: RowKind = "recordal" if added_steps and tone != "refused" else "step"
    finished = replace(
        happening,
        kind=kind,
        clause=clause,
        tone=tone,
        event=caption,
        outcome=outcome_code,
        after_us=latency_us or None,
        detail=join_clauses(details) if any(details) else None,
    )
    return structs.replace(
        finished.to_row(),
        notes=tuple(map(as_sentence, notes)),
        is_essential=step.id == asked_step,
        requested_on=requested_on,
    )
