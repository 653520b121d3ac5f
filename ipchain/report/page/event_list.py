"""Builds the list "What happened" on a run's page: its steps, faults and elections in order of time.

Steps come from the run's story, and all else from its timeline, which the terminal prints too. A reader can select a
row that has a message diagram, to see the messages of that step or election.
"""

from collections.abc import Iterator, Mapping, Sequence
from datetime import date
from typing import Final

from msgspec import Struct
from msgspec.structs import replace

from ipchain.foundation.names import Micros
from ipchain.report.answers.model import Tone
from ipchain.report.charts.formatting import format_latency
from ipchain.report.data.first_sheet import FirstSheetRow
from ipchain.report.data.network_source import NetworkSource
from ipchain.report.data.phase_model import PhaseDiagram
from ipchain.report.data.story import StepData, Story
from ipchain.report.document.blocks import Content, TextWithCaveats
from ipchain.report.page.story import classify_outcome
from ipchain.report.page.writer import SectionLocalizer
from ipchain.report.timeline.build import NOTABLE_LATENCY_US
from ipchain.report.timeline.condense import condense_timeline
from ipchain.report.timeline.model import RowKind, Timeline, TimelineRow
from ipchain.sentences.localized import LocalizedText

MAX_LISTED_ROWS: Final = 12

_SIGNS: Final[Mapping[RowKind, str]] = {
    "fault": "✕", "outage": "✕", "fork": "✕", "attack": "!", "evidence": "!",
    "recovery": "↻", "agreement": "↻", "election": "◇", "reelection": "◇",
}  # fmt: skip
_TONE_OF_OUTCOME: Final[Mapping[str, Tone]] = {"good": "done", "wait": "open", "stop": "refused"}


_SheetRows = Mapping[tuple[str, str], FirstSheetRow]
"""The rows of the run's first sheet (its short list of steps and faults), by their kind and id."""


class EventRow(Struct, frozen=True, kw_only=True):
    """One row of the list, in one language.

    Attributes:
        at_us: The simulated time by which rows are ordered.
        kind: The kind of event.
        sign: A step's number, or a symbol.
        text: The first line.
        detail: An optional second line.
        tone: Selects the colour of `detail`.
        subject: The id of the row's step or fault.
        name: A noun phrase for that step or fault.
        diagram_index: The index of the row's message diagram, if it has one.
        has_time: False for a step that the run ended before reaching.
        is_essential: The row takes priority when the list is shortened.
        is_minor: The row is listed only if there is room.
    """

    at_us: Micros
    kind: RowKind
    sign: str
    text: Content
    detail: str = ""
    tone: Tone = "done"
    subject: str = ""
    name: str = ""
    diagram_index: int | None = None
    has_time: bool = True
    is_essential: bool = False
    is_minor: bool = False


def list_event_rows(source: NetworkSource, say: SectionLocalizer) -> list[EventRow]:
    """List all rows in the order of time. Each message diagram belongs to exactly one row."""
    sheet = source.first_sheet
    sheet_rows: _SheetRows = {(row.kind, row.id): row for row in (*sheet.rows, *sheet.collapsed_rows)} if sheet else {}
    rows = [*_list_step_rows(source, sheet_rows, say), *_list_network_rows(source, sheet_rows, say)]

    indexes_with_row = {row.diagram_index for row in rows}
    for diagram_index, diagram in enumerate(source.diagrams):
        if diagram_index not in indexes_with_row:
            rows.append(_build_diagram_row(diagram, diagram_index, say))
    # The end of the run comes after other rows of the same time.
    return sorted(rows, key=lambda row: (row.at_us, row.kind == "end"))


def choose_listed_rows(rows: Sequence[EventRow]) -> set[int]:
    """Choose the indices of the rows that are visible before the reader expands the list.

    The rule is that of `condense_timeline`, so each row is wrapped in a `TimelineRow` that carries its index. The row
    of the first diagram is essential, because the page shows that diagram at first.
    """
    candidates = tuple(
        TimelineRow(
            at_us=row.at_us,
            kind="recordal" if row.is_minor else row.kind,  # recordals have the lowest priority
            states="",
            text=LocalizedText(en=""),
            tone=row.tone,
            subject=str(index),
            is_essential=row.is_essential or row.diagram_index == 0,
        )
        for index, row in enumerate(rows)
    )
    timeline = condense_timeline(Timeline(introduction=(), seats=(), rows=candidates), MAX_LISTED_ROWS)
    return {int(row.subject) for row in timeline.rows}


def _list_step_rows(source: NetworkSource, sheet_rows: _SheetRows, say: SectionLocalizer) -> Iterator[EventRow]:
    """Yield a row for each step that is written in the scenario file.

    The scenario key `recordal` adds steps that repeat a written one (`step.repeats` is the written step's id). An added
    step gets a row only if it has a diagram, and then bears the number of the written step.
    """
    diagram_indexes = {
        diagram.step: diagram_index
        for diagram_index, diagram in enumerate(source.diagrams)
        if diagram.subject == "step"
    }
    written_steps = (step for step in source.story.steps if not step.repeats)
    numbers = {step.id: step.number or position for position, step in enumerate(written_steps, 1)}
    numbers |= {row.id: row.number for row in sheet_rows.values() if row.kind == "step"}

    step_times = source.network.step_times if source.network else {}
    for step in source.story.steps:
        if step.repeats and step.id not in diagram_indexes:
            continue
        sheet_row = sheet_rows.get(("step", step.id))
        new_date = source.network.jumps.get(step.id) if source.network else None
        detail, tone = _describe_step_result(step, sheet_row, new_date, say)
        yield EventRow(
            at_us=source.end_us if step.due_us is None else step_times.get(step.id, step.due_us),
            kind="step",
            sign=str(numbers[step.repeats or step.id]),
            text=_drop_full_stop(step.caption, say),
            detail=detail,
            tone=tone,
            subject=step.id,
            name=say.localize(sheet_row.name if sheet_row else step.caption),
            diagram_index=diagram_indexes.get(step.id),
            has_time=step.due_us is not None,
            is_essential=step.id == source.question_step,
            is_minor=bool(step.repeats),
        )


def _list_network_rows(source: NetworkSource, sheet_rows: _SheetRows, say: SectionLocalizer) -> Iterator[EventRow]:
    """Yield the events of the network's timeline. A run that was stored without a timeline yields only its faults."""
    elections = {
        diagram.at_us: diagram_index
        for diagram_index, diagram in enumerate(source.diagrams)
        if diagram.subject == "election"
    }
    byzantine_faults = {fault.id for fault in source.story.faults if fault.kind == "byzantine"}
    has_chart = source.network is not None and source.network.chart is not None

    for event in source.network.timeline.rows if source.network else _list_fault_rows(source.story):
        is_byzantine = event.kind == "fault" and event.subject in byzantine_faults
        row = _convert_timeline_row(event, say, is_byzantine=is_byzantine)
        if event.kind in ("election", "reelection"):
            row = replace(row, diagram_index=elections.pop(event.at_us, None), is_minor=not event.count)
            if row.is_minor and row.diagram_index is None and has_chart:
                continue  # the chart shows the first leader
        elif event.kind == "fault":
            sheet_row = sheet_rows.get(("fault", event.subject))
            name = say.localize(sheet_row.name if sheet_row else event.text)
            row = replace(row, subject=event.subject, name=name)
        yield row


def _build_diagram_row(diagram: PhaseDiagram, diagram_index: int, say: SectionLocalizer) -> EventRow:
    """Build a row for the slowest request of the load, or for an election that the timeline merged with others."""
    office = say.get_office_name(diagram.office)
    if diagram.subject == "election":
        text = say("timeline.takes-over", office=office)
        return EventRow(
            at_us=diagram.at_us, kind="election", sign="◇", text=text, diagram_index=diagram_index, is_minor=True
        )
    return EventRow(
        at_us=diagram.at_us, kind="request", sign="●", text=say("slowest", office=office), diagram_index=diagram_index
    )


def _describe_step_result(
    step: StepData, sheet_row: FirstSheetRow | None, new_date: date | None, say: SectionLocalizer
) -> tuple[str, Tone]:
    """Return a step's second line, and its tone.

    A step that moves the legal date forward shows `new_date`, unless its caption does already. Other steps show their
    outcome unless it is plain success, and their commit latency if they have one.
    """
    if new_date:
        day = say.format_date(new_date)
        is_in_caption = day in say.localize(step.caption)
        return ("" if is_in_caption else say("timeline.legal-date", day=day)), "done"
    if step.due_us is None and not step.outcome:
        return say("story.never-due"), "open"

    outcome_key, outcome_tone = classify_outcome(step.final_outcome)
    tone = sheet_row.tone if sheet_row else _TONE_OF_OUTCOME[outcome_tone]
    if sheet_row and sheet_row.outcome:
        outcome = say.localize(sheet_row.outcome)
    elif step.reason_text:
        outcome = say("timeline.step", step=say(outcome_key), outcome=say.localize(step.reason_text))
    else:
        outcome = "" if step.final_outcome == "committed" else say(outcome_key)
    if step.outcome != "committed" or step.due_us is None or step.decided_us is None or step.requested_on:
        return outcome, tone

    latency_us = say.clock.measure(step.due_us, step.decided_us)
    if not latency_us:  # the step was no request, e.g. a refounding (a restart of the ledger)
        return outcome, tone
    if tone == "done" and latency_us > NOTABLE_LATENCY_US:
        tone = "doubt"

    committed = say("committed", latency=format_latency(latency_us, say))
    # "Committed" already says that the step is on the ledger. The row stores its outcome only as a sentence.
    remark = outcome.removeprefix(_capitalise(say("answer.line-entered")) + say("language.semicolon"))
    if not remark:
        return committed, tone
    return say("committed-and", committed=committed, outcome=_capitalise(remark)), tone


def _capitalise(text: str) -> str:
    return text[:1].upper() + text[1:]


def _list_fault_rows(story: Story) -> Iterator[TimelineRow]:
    for fault in story.faults:
        if fault.began_us is not None:
            yield TimelineRow(at_us=fault.began_us, kind="fault", states="", text=fault.caption, subject=fault.id)


def _convert_timeline_row(event: TimelineRow, say: SectionLocalizer, *, is_byzantine: bool) -> EventRow:
    """Convert a row on the network. Byzantine behaviour, and a remark on a fault or recovery, go on a second line."""
    text = say.localize(event.text).rstrip(".。")
    detail = ""
    # A stored timeline row has only its sentence, so the detail is cut from that.
    colon = say("timeline.step", step="", outcome="")
    if is_byzantine and colon in text:
        text, _, detail = text.rpartition(colon)
    elif event.kind in ("fault", "agreement"):
        text, _, detail = text.partition(say("language.semicolon"))
    return EventRow(
        at_us=event.at_us,
        kind=event.kind,
        sign="!" if is_byzantine else _SIGNS.get(event.kind, ""),
        text=TextWithCaveats(text),
        detail=detail,
        is_essential=event.is_essential,
        is_minor=event.kind == "attack",
    )


def _drop_full_stop(caption: LocalizedText, say: SectionLocalizer) -> Content:
    """Drop the full stop of a generated caption. An author's own text stays as it is, and marked as the author's."""
    return caption if caption.own else say.localize(caption).rstrip(".。")
