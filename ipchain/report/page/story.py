"""What became of each request: the steps, faults and ended keys in the order of time."""

from collections import Counter
from collections.abc import Iterator, Sequence
from typing import Final

from ipchain.answers.model import Answer, StepLine
from ipchain.names import Micros
from ipchain.report.data.localized import authors_text
from ipchain.report.data.run import RunData
from ipchain.report.data.story import Background, StepShown, Story
from ipchain.report.document.blocks import Block, Content, Finding, Paragraph, Span, Table, add_notes, badge
from ipchain.report.page.words import Localizer
from ipchain.report.page.writer import SectionLocalizer
from ipchain.sentences.catalogue import ENGLISH

MOST_CAPTIONS: Final = 240
"""Rows on a page; a longer story is in `scenario.yaml` and `data/events.jsonl`."""

OUTCOME_TONES: Final = {
    **dict.fromkeys(
        ("final", "accepted", "issued", "valid", "answered", "restarted", "upgraded", "jumped", "adopted"), "good"
    ),
    **dict.fromkeys(("pending", "partly", "lapsed", "repeated"), "wait"),
    **dict.fromkeys(("refused", "invalid", "outdated", "evidence", "rejected"), "stop"),
}
"""How a step can end. A refusal is no failure: the law may ask for it."""

ANSWERS: Final = {
    "accepted": "answer-accepted",
    "refused": "answer-refused",
    "taken": "ballot-taken",
    "valid": "valid",
    "invalid": "invalid",
}
"""The keys for an office's answer to an extension, a disclosure or a ballot. Other answers are refusal codes."""


def blocks(run: RunData, say: SectionLocalizer) -> Iterator[Block]:
    """Nothing without steps, faults and load."""
    rows = [cells for _, cells in sorted(_rows(run, say), key=lambda row: row[0])]
    if not rows and not run.story.background:
        return
    yield Finding(_finding(run.story, say))
    if shown := rows[:MOST_CAPTIONS]:
        head = say("rights.head-time"), say("rights.head-did"), say("rights.head-office"), say("rights.head-result")
        yield Table(head, shown, "story", say("title"), attributes=[{"class": "request"}] * len(shown))
    if more := len(rows) - len(shown):
        yield Paragraph(say("page.more-left-out", count=more, file="data/events.jsonl"), "note")
    for load in run.story.background:
        yield Paragraph(_background(load, say), "note")


def outcome_of(outcome: str) -> tuple[str, str]:
    """The key and the tone of an outcome."""
    return (f"story.{outcome}", OUTCOME_TONES[outcome]) if outcome in OUTCOME_TONES else ("story.undecided", "wait")


def doubted_steps(answer: Answer | None) -> frozenset[str]:
    """The steps whose refusal the answer marks as resting on an unverified rule."""
    mark = Localizer(ENGLISH).say("legal.with-doubt", fact="")
    lines = () if answer is None else answer.steps
    return frozenset(line.step for line in lines if line.tone == "refused" and mark in line.became.en)


def _finding(story: Story, say: SectionLocalizer) -> str:
    tones = [outcome_of(step.outcome)[1] for step in story.steps if step.verb != "jump"]
    load = sum(one.requests for one in story.background)
    is_mixed = any(one.acts for one in story.background)
    return say.sentences(
        say("went-through", count=tones.count("good"), total=len(tones)) if tones else "",
        say("did-not", count=tones.count("stop")) if "stop" in tones else "",
        say("unfinished", count=tones.count("wait")) if "wait" in tones else "",
        say("load-acts" if is_mixed else "load", count=load) if load else "",
    ) or say("no-requests")


def _background(load: Background, say: SectionLocalizer) -> str:
    offices = say.offices(load.offices)
    if not load.acts:
        return say("background", id=load.id, requests=load.requests, offices=offices)
    counts = Counter[str]()
    for verb, count in load.acts.items():
        counts[verb if say.has(f"acts-{verb}") else "other"] += count
    acts = say.list(say(f"acts-{verb}", count=count) for verb, count in counts.items())
    return say("background-acts", id=load.id, requests=load.requests, offices=offices, acts=acts)


def _rows(run: RunData, say: SectionLocalizer) -> Iterator[tuple[Micros, Sequence[Content]]]:
    """The cells of each row, with the moment that orders it."""
    lines, doubted = {line.step: line for line in (run.answer.steps if run.answer else ())}, doubted_steps(run.answer)
    is_calendar = any(step.outcome == "jumped" for step in run.story.steps)
    for step in run.story.steps:
        line = lines.get(step.id)
        at, time = (run.head.ended_at_us, "") if step.due_us is None else (step.due_us, say.time(step.due_us))
        when = Span(say.said(line.when) if line and is_calendar else time, "time")
        what = add_notes(step.say, step.why and (say("why"), " ", authors_text(step.why)))
        yield at, (when, what, say.office(step.office), _result(step, line, say, is_doubted=step.id in doubted))
    for fault in run.story.faults:
        if (began := fault.began_us) is not None:
            lasts = (
                say("fault-stays")
                if fault.ended_us is None
                else say("fault-lasts", length=say.length(fault.ended_us - began))
            )
            result = add_notes(badge("fault", lasts), None if fault.lies is None else say("lies", count=fault.lies))
            yield began, (Span(say.time(began), "time"), fault.say, say.offices(fault.offices), result)
    for key in run.story.keys:
        ended = badge("wait", say("key-contested")) if key.contested else badge("good", say("key-ended"))
        yield (
            key.at_us,
            (Span(say.time(key.at_us), "time"), key.say, say.office(key.office), add_notes(ended, *key.contested)),
        )


def _result(step: StepShown, line: StepLine | None, say: SectionLocalizer, *, is_doubted: bool) -> Content:
    """The outcome, and below it the reason, the answer's remark, and what single offices answered."""
    key, tone = outcome_of(step.outcome)
    result = say(key)
    if step.due_us is None:
        result = say("never-due")
    elif step.decided_us is not None and step.decided_us > step.due_us:
        result = say("after", result=result, length=say.length(step.decided_us - step.due_us))
    by_answer: dict[str, list[str]] = {}
    for office, answer in step.by_office:
        by_answer.setdefault(say(ANSWERS.get(answer, "ballot-refused")), []).append(office)
    return add_notes(
        (badge(tone, result), say.doubt("unverified" if is_doubted else "")),
        step.reason_said,
        *(map(say.said, line.rules) if line and line.tone == "refused" else ()),
        say.said(line.became) if line and line.tone == "doubt" else "",
        *(say("answer", office=say.offices(offices), answer=answer) for answer, offices in by_answer.items()),
    )
