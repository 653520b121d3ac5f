"""The rows of "What happened": a run's steps at the time they were due, among the timeline's rows on the network."""

import re
from collections.abc import Collection, Iterator, Mapping
from datetime import date
from operator import attrgetter
from typing import Final

from msgspec import Struct
from msgspec.structs import replace

from ipchain.answers.model import Answer, Tone
from ipchain.names import Micros
from ipchain.report.charts.network import CALENDAR_FROM_US
from ipchain.report.charts.network_latency import format_latency
from ipchain.report.data.first_sheet import FirstSheet, FirstSheetRow
from ipchain.report.data.network import NetworkData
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
_END_OF_CLAUSE: Final = re.compile("[;:] |[\N{FULLWIDTH SEMICOLON}\N{FULLWIDTH COLON}]")


class EventRow(Struct, frozen=True, kw_only=True):
    """One row in one language. `subject` is the id of its step or fault, and `name` a noun phrase for that.

    `sign` is a step's number, or a symbol. `tone` is that of the `detail`.
    """

    at_us: Micros
    kind: RowKind
    time: str
    sign: str
    text: Content
    detail: str = ""
    tone: Tone = "done"
    subject: str = ""
    name: str = ""
    is_essential: bool = False


def list_event_rows(
    story: Story,
    network: NetworkData | None,
    sheet: FirstSheet | None,
    answer: Answer | None,
    end_us: Micros,
    say: SectionLocalizer,
) -> list[EventRow]:
    """List all rows in the order of time. A run that was stored without `network` has only its steps and faults."""
    sheet_rows = {(row.kind, row.id): row for row in (*sheet.rows, *sheet.others)} if sheet else {}
    asked_step = answer.step if answer else ""

    def format_time(at_us: Micros) -> str:
        if network and end_us >= CALENDAR_FROM_US and not say.clock.is_dated:
            return network.calendar.date_at(at_us).isoformat()
        return say.time(at_us)

    rows = []
    for number, step in enumerate((step for step in story.steps if not step.repeats), 1):
        sheet_row = sheet_rows.get(("step", step.id))
        new_date = network.jumps.get(step.id) if network else None
        detail, tone = _describe_step_result(step, sheet_row, new_date, say)
        row = EventRow(
            at_us=end_us if step.due_us is None else step.due_us,
            kind="step",
            time="" if step.due_us is None else format_time(step.due_us),
            sign=str(sheet_row.number if sheet_row else number),
            text=_drop_full_stop(step.say, say),
            detail=detail,
            tone=tone,
            subject=step.id,
            name=say.said(sheet_row.name if sheet_row else step.say),
            is_essential=step.id == asked_step,
        )
        rows.append(row)

    byzantine_faults = {fault.id for fault in story.faults if fault.kind == "byzantine"}
    for event in network.timeline.rows if network else _list_fault_rows(story):
        row = _convert_timeline_row(event, format_time(event.at_us), say)
        if event.kind == "fault" and (sheet_row := sheet_rows.get(("fault", event.subject))):
            row = replace(row, name=say.said(sheet_row.name))
        if event.kind == "fault" and event.subject in byzantine_faults:
            row = replace(row, sign="!")
        rows.append(row)
    return sorted(rows, key=attrgetter("at_us"))


def choose_listed_rows(rows: list[EventRow], preferred: Collection[int]) -> set[int]:
    """Choose the indices of the rows to show at first, by the timeline's own rule. `preferred` ones are always shown.

    The first leader and the first act of an attack add little to the chart, so they only fill free rows.
    """
    candidates = [
        TimelineRow(
            at_us=row.at_us,
            kind="recordal" if row.kind == "attack" else row.kind,
            states="",
            text=LocalizedText(en=""),
            tone=row.tone,
            subject=str(index),
            is_essential=row.is_essential or index in preferred,
        )
        for index, row in enumerate(rows)
    ]
    timeline = condense_timeline(Timeline(introduction=(), seats=(), rows=tuple(candidates)), MAX_LISTED_ROWS)
    return {int(row.subject) for row in timeline.rows}


def _describe_step_result(
    step: StepData, sheet_row: FirstSheetRow | None, new_date: str | None, say: SectionLocalizer
) -> tuple[str, Tone]:
    """Say how long a step took, and what became of it unless it simply succeeded."""
    if new_date:
        day = say.format_date(date.fromisoformat(new_date))
        return "" if day in say.said(step.say) else say("timeline.legal-date", day=day), "done"
    if step.due_us is None and not step.outcome:
        return say("story.never-due"), "open"

    outcome_key, outcome_tone = classify_outcome(step.final_outcome)
    tone = sheet_row.tone if sheet_row else _TONE_OF_OUTCOME[outcome_tone]
    if sheet_row and sheet_row.outcome:
        outcome = say.said(sheet_row.outcome)
    else:
        outcome = "" if step.final_outcome == "final" else say(outcome_key)
    if step.outcome != "final" or step.due_us is None or step.decided_us is None or step.requested_on:
        return outcome, tone

    latency_us = say.clock.measure(step.due_us, step.decided_us)
    committed = say("committed", latency=format_latency(latency_us, say))
    if tone == "done" and latency_us > NOTABLE_LATENCY_US:
        tone = "doubt"
    return say("committed-and", committed=committed, outcome=outcome) if outcome else committed, tone


def _list_fault_rows(story: Story) -> Iterator[TimelineRow]:
    for fault in story.faults:
        if fault.began_us is not None:
            yield TimelineRow(at_us=fault.began_us, kind="fault", states="", text=fault.say, subject=fault.id)


def _convert_timeline_row(event: TimelineRow, time: str, say: SectionLocalizer) -> EventRow:
    """Convert a row on the network. The explanation of a fault or recovery goes on a line of its own."""
    text = say.said(event.text).rstrip(".。")
    detail = ""
    if event.kind in ("fault", "agreement") and (clause_end := _END_OF_CLAUSE.search(text)):
        text, detail = text[: clause_end.start()], text[clause_end.end() :]
    return EventRow(
        at_us=event.at_us,
        kind=event.kind,
        time=time,
        sign=_SIGNS.get(event.kind, ""),
        text=TextWithCaveats(text),
        detail=detail,
        subject=event.subject if event.kind == "fault" else "",
        is_essential=event.is_essential,
    )


def _drop_full_stop(caption: LocalizedText, say: SectionLocalizer) -> Content:
    """Drop the full stop of a generated caption. An author's own text stays as it is, and marked as the author's."""
    return caption if caption.own else say.said(caption).rstrip(".。")
