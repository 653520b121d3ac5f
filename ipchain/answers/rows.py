"""A story as rows: the settings that differ from their default, then steps, faults and loads in order of time.

Each row has a switch (`ipchain.scenario.switches`). One that is off keeps its place.
"""

import re
from collections.abc import Iterator, Mapping
from datetime import date
from functools import partial
from typing import Final, Literal

from msgspec import Struct
from msgspec.structs import replace

from ipchain.answers.following import registry_lines
from ipchain.answers.model import Tone
from ipchain.answers.replays import days_handed_in
from ipchain.answers.short import heading
from ipchain.answers.steps import line_of
from ipchain.answers.suspects import steps_on_subject
from ipchain.experiment.facts.run_facts import RunFacts
from ipchain.names import SECOND, Micros
from ipchain.scenario.changes import with_dependants
from ipchain.scenario.completing.captions import fault_caption, step_caption
from ipchain.scenario.completing.change_names import row_names
from ipchain.scenario.completing.questions import questions_of
from ipchain.scenario.completing.run_names import RunNames
from ipchain.scenario.completing.setting_names import settings_of
from ipchain.scenario.model import Scenario
from ipchain.scenario.sections.faults import Fault
from ipchain.scenario.sections.steps import Step
from ipchain.scenario.settings import Path
from ipchain.scenario.switches import row_ids, row_paths, written_faults
from ipchain.sentences.catalogue import Language
from ipchain.sentences.clauses import as_sentence, format_date, join_clauses, make_literal_clause, reason
from ipchain.sentences.localized import LocalizedText, in_every_language, with_translations
from ipchain.sentences.moments import format_run_time
from ipchain.sentences.sentence import Section, Sentence

_say: Final = Section("rows")
_REASON_CODE: Final = re.compile(r"(?:(?<=: )|(?<=\uff1a))[a-z]+(?:-[a-z]+)*")
_OF_EVERY_STORY: Final = ("law", "dated_by", "model")
"""The settings that bear on any question."""
_OF_THE_RULE: Final = frozenset({"rule", "first-day", "last-day", "right-last-day"})
"""A row says what happened; the rule stands under "Because"."""
_PLAIN: Final = frozenset({"final", "jumped", "issued", "accepted", "upgraded", "restarted"})

Kind = Literal["setting", "step", "fault", "load"]


class Row(Struct, frozen=True, kw_only=True, rename="camel"):
    """One setting, step, fault or load."""

    switch: str
    kind: Kind
    path: Path = ()
    """Where the file has it; empty if that is the file which it extends."""
    number: int = 0
    said: LocalizedText
    name: LocalizedText
    state: Literal["on", "off", "with"] = "on"
    off_with: str = ""
    """The switch that took it off."""
    day: LocalizedText | None = None
    """The clock, in a story within one day."""
    date: str = ""
    at_s: float | None = None
    outcome: LocalizedText | None = None
    """None for plain success."""
    tone: Tone = "done"
    touches: bool = False
    """True if it concerns what the first question asks about."""


def written_rows(story: Scenario) -> tuple[Row, ...]:
    """The rows without a run, as a comparison has them."""
    paths = row_paths(story)
    return (*_settings(story, paths), *_in_order(story, _events(story, paths), {}))


def rows_of(run: RunFacts, story: Scenario | None = None, *, with_paths: bool = True) -> tuple[Row, ...]:
    """`story` is the scenario before its random faults were drawn. Paths cost another reading of the file."""
    story = story or run.scenario
    paths = row_paths(story) if with_paths else {}
    spans = [span for one in (run, *run.parts.values()) for span in one.faults]
    moments = {name: one.due_us for name, one in run.results.items() if one.due_us is not None}
    moments |= {span.fault.id: span.from_us for span in spans} | {one.id: one.from_us for one in story.load}
    days = {name: run.calendar.on(moment) for name, moment in moments.items()} | days_handed_in(run)
    is_one_day, of_registry = run.day == story.calendar, dict(registry_lines(run) if run.parts else ())
    question = questions_of(run.scenario)[0]
    near = {step.id for step in steps_on_subject(run, question)}
    rows, year = [], story.calendar.year if run.day.year == story.calendar.year else 0
    for row in _in_order(story, _events(story, paths), moments):
        name, step = row.switch, run.steps.get(row.switch) if row.kind == "step" else None
        shown = replace(row, touches=row.touches or name in near or (step is not None and not near))
        if name in moments:
            shown = replace(shown, at_s=moments[name] / SECOND)
        if name in moments and not (step and step.verb == "jump"):
            on = days[name]
            when = make_literal_clause(format_run_time(moments[name])) if is_one_day else _short_day(on, year)
            shown, year = replace(shown, day=when.stored(), date=on.isoformat()), on.year
        if step is not None:
            line, tone = of_registry.get(name) or line_of(run, step)
            outcome = _outcome(run, step, line, days.get(name), is_done=tone == "done")
            shown = replace(shown, outcome=outcome, tone=tone)
        rows.append(shown)
    return (*_settings(story, paths), *rows)


def with_reasons(became: LocalizedText) -> LocalizedText:
    """The line of a step with the sentence of each reason in place of its code."""

    def written(language: Language) -> str:
        return _REASON_CODE.sub(lambda code: reason(code[0]).text(language), became.in_language(language))

    return in_every_language(written)


def _short_day(on: date, year: int) -> Sentence:
    return _say("day" if on.year == year else "day-of-year", day=on.day, month=on.month, year=on.year)


def _outcome(
    run: RunFacts, step: Step, line: Sentence, handed_in: date | None, *, is_done: bool
) -> LocalizedText | None:
    result, clauses = run.results[step.id], list(_clauses(line))
    if result.decided_on and handed_in and result.decided_on > handed_in and step.verb != "jump":
        late = _say(
            "entered-on" if clauses[0].key == "line-entered" else "decided-on", day=format_date(result.decided_on)
        )
        clauses = [late, *clauses[1:]] if late.key == "entered-on" else [*clauses, late]
    elif is_done and result.outcome in _PLAIN and [one.key for one in clauses] in (["line-entered"], ["line-ended"]):
        return None
    return heading(make_literal_clause(with_reasons(join_clauses(clauses).stored())))


def _clauses(line: Sentence) -> Iterator[Sentence]:
    if line.key == "clauses" and isinstance(parts := line.facts["clauses"], tuple):
        yield from (one for part in parts for one in _clauses(part))
    elif line.key not in _OF_THE_RULE:
        yield line


def _settings(story: Scenario, paths: Mapping[str, Path]) -> Iterator[Row]:
    question = questions_of(story)[0]
    listed = {text.partition("=")[0].strip() for text in question.but_for}
    for setting, said, noun in settings_of(story):
        name, needs = setting.name, setting.needs if setting.needs in story.switched_off else ""
        is_asked = bool(question.proposal) and "governance" in setting.path
        yield Row(
            switch=name,
            kind="setting",
            path=paths.get(name, ()),
            said=as_sentence(said),
            name=noun.stored(),
            state="off" if name in story.switched_off else "with" if needs else "on",
            off_with=needs,
            touches=is_asked or setting.key.key in _OF_EVERY_STORY or name in listed or name in story.switched_off,
        )


def _events(story: Scenario, paths: Mapping[str, Path]) -> Iterator[Row]:
    written = story.written or story
    names, played = RunNames(written), set(row_ids(story))
    noun_of = row_names(written, names)
    causes = {one: name for name in reversed(story.switched_off) for one in with_dependants(written, [name])}

    def row(name: str, kind: Kind, said: LocalizedText | None, number: int = 0) -> Row:
        noun, is_named = noun_of(name), name in story.switched_off
        return Row(
            switch=name,
            kind=kind,
            path=paths.get(name, ()),
            number=number,
            said=said or heading(noun),
            name=noun.stored(),
            state="on" if name in played else "off" if is_named else "with",
            off_with="" if name in played or is_named else causes.get(name, story.switched_off[0]),
            touches=kind == "fault" or name not in played,
        )

    def caption(own: str, generated: LocalizedText) -> LocalizedText:
        return generated if generated.en == own else with_translations(own)

    axes = story.compare.axes if story.compare else ()
    varied = {key for axis in axes for key in (axis.key, *axis.sets)}
    for number, step in enumerate(() if "steps" in varied else written.steps, 1):
        said = names.written(partial(step_caption, step.verb, step.act, readers=step.readers))
        yield row(step.id, "step", caption(step.say, said), number)
    if "faults" not in varied:
        for fault in written_faults(written):
            yield row(fault.id, "fault", caption(fault.say, names.written(partial(fault_caption, fault))))
        yield from (row(one.id, "fault", None) for one in written.chaos)
    for load in () if "load" in varied else written.load:
        offices = names.offices(load.at_offices)
        yield row(load.id, "load", heading(_say("load", kind=load.kind.value, offices=offices)))


def _in_order(story: Scenario, rows: Iterator[Row], moments: Mapping[str, Micros]) -> list[Row]:
    """By moment. One that was never due stands behind the step that it waits for."""
    written = story.written or story
    places = {step.id: place for place, step in enumerate(written.steps)}
    events: dict[str, Step | Fault] = {one.id: one for group in (written.steps, written.faults) for one in group}
    starts = {one.id: one.from_us for one in written.load}

    def moment(name: str) -> Micros:
        while name not in moments and name in events and (after := events[name].after):
            name = after
        event = events.get(name)
        own = starts.get(name) if event is None else event.at_us if isinstance(event, Step) else event.from_us
        return moments.get(name, own or 0)

    def order(row: Row) -> tuple[Micros, int, bool]:
        after = events[row.switch].after if row.switch in events else None
        return moment(row.switch), places.get(row.switch, places.get(after or "", -1)), row.kind != "step"

    return sorted(rows, key=order)
