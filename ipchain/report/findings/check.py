"""Plays the runs that findings name, and compares each stated value with what they give.

A run that several values name is played once, and nothing is written.
"""

from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from fractions import Fraction
from functools import cache
from typing import Any, Final, NamedTuple

import msgspec
from msgspec import Struct
from msgspec.structs import replace

from ipchain.answers.causes import but_for
from ipchain.answers.replies import reply_to
from ipchain.errors import UsageError
from ipchain.experiment.facts.run_facts import RunFacts
from ipchain.experiment.plan import seeds_of
from ipchain.experiment.runner import run
from ipchain.report.findings.file import EVERY_STORY, FILE_NAME, Finding, Runs, Source, Value, number_in
from ipchain.scenario.completing.questions import questions_of
from ipchain.scenario.files import shipped_scenarios
from ipchain.scenario.loader import cells_of, load, question_of
from ipchain.scenario.model import Scenario
from ipchain.scenario.sections.comparison import CellCoordinates
from ipchain.scenario.sections.questions import Question
from ipchain.scenario_driver.gc_pause import gc_paused
from ipchain.sentences.amounts import Amount
from ipchain.sentences.sentence import Sentence

NOTHING: Final = "nothing"
"""What a run gives if it lacks what a value reads. It equals no stated value."""


class Checked(Struct, frozen=True, kw_only=True):
    """One value of a finding, as the file states it and as the runs give it."""

    finding: str
    name: str
    stated: str
    found: str
    holds: bool
    command: str
    """Plays its runs; empty for a ratio."""


class _Run(NamedTuple):
    name: str
    overrides: tuple[str, ...]
    cell: CellCoordinates
    seed: int


def check(findings: Sequence[Finding], announce: Callable[[int], None] = lambda _runs: None) -> list[Checked]:
    """Every value, in the order of the file. `announce` hears beforehand how many runs it takes.

    Raises UsageError or ScenarioError if a scenario, cell or question does not exist.
    """
    wanted: dict[_Run, list[tuple[tuple[str, str], Value]]] = defaultdict(list)
    stories: dict[_Run, Scenario] = {}
    for finding in findings:
        for runs in finding.runs:
            for one, story in _runs_of(runs):
                stories.setdefault(one, story)
                wanted[one] += (((finding.id, name), value) for name, value in runs.values.items())
    readings: dict[tuple[str, str], list[Any]] = defaultdict(list)
    announce(len(wanted))
    for one, values in wanted.items():
        read = _readings(stories[one], one.seed, [value for _, value in values])
        for (key, _), reading in zip(values, read, strict=True):
            readings[key].append(reading)
    return [one for finding in findings for one in _compared(finding, readings)]


def command_of(runs: Runs) -> str:
    """The command that plays these runs."""
    return runs.command(_names(runs))


def _names(runs: Runs) -> tuple[str, ...]:
    if runs.run != EVERY_STORY:
        return tuple(runs.run.split())
    return _stories_listing(frozenset(value.but_for for value in runs.values.values() if value.but_for))


@cache
def _stories_listing(keys: frozenset[str]) -> tuple[str, ...]:
    stories = (_shipped(name.rpartition("/")[2]) for name, _ in shipped_scenarios())
    return tuple(story.name for story in stories if all(_listing(story, key) for key in keys))


def _shipped(name: str, overrides: Sequence[str] = ()) -> Scenario:
    """By its full name: a file of the working folder that has the short one would win."""
    full = next((full for full, _ in shipped_scenarios() if full.rpartition("/")[2] == name), None)
    if full is None:
        raise UsageError(f"{FILE_NAME}: no shipped scenario is named '{name}'; 'ipchain list examples' has them")
    return load(full, overrides=overrides)


def _listing(scenario: Scenario, key: str) -> Question | None:
    """The first question of a story that lists a change of this key, with that change alone."""
    for question in () if scenario.compare else questions_of(scenario):
        for change in question.but_for:
            if change.partition("=")[0] == key:
                return replace(question, but_for=(change,))
    return None


def _runs_of(runs: Runs) -> Iterator[tuple[_Run, Scenario]]:
    for name in _names(runs):
        story = _shipped(name, runs.overrides)
        cells = [cell for cell in cells_of(story) if runs.where.items() <= set(cell.cell)]
        if not cells:
            raise UsageError(f"{FILE_NAME}: 'where' names no cell of '{name}'; 'ipchain explain {name}' has them")
        seeds = seeds_of(runs.seeds) if runs.seeds else story.compare.seeds if story.compare else (story.seed,)
        yield from ((_Run(name, runs.overrides, cell.cell, seed), cell) for cell in cells for seed in seeds)


# ---- reading one run -------------------------------------------------------------------------------


def _readings(story: Scenario, seed: int, values: Sequence[Value]) -> list[Any]:
    measures = any("metric" in (value.ask or ()) for value in values)
    sources = {msgspec.json.encode(value.source): value.source for value in values}
    with gc_paused():
        result = run(story, seed=seed, keep_messages=measures, measured=measures or "later")
        if result.interrupted:
            raise KeyboardInterrupt
        facts = RunFacts(result)
        told = {key: _told(facts, source) if result.complete else None for key, source in sources.items()}
    return [_picked(told[msgspec.json.encode(value.source)], value.pick or "value") for value in values]


def _told(facts: RunFacts, source: Source) -> object:
    """What a source gives: its `value`, and what else `pick` can name."""
    if source.ask:
        question = question_of(source.ask, facts.scenario)
        reply = reply_to(facts, question)
        said = _facts_by_sentence((*reply.because, reply.answer))
        return {"value": reply.value, "said": said, "but_for": next(iter(but_for(facts, question, reply)), None)}
    if source.but_for:
        listing = _listing(facts.scenario, source.but_for)
        return listing and next(iter(but_for(facts, listing, reply_to(facts, listing))), None)
    if source.expect:
        verdict = _picked(facts.result.verdicts, source.expect)
        return verdict and {"value": verdict.finding.value, "said": _facts_by_sentence((verdict.observed,))}
    if " " in source.step:
        outcomes = {step: facts.outcome(step) for step in source.step.split()}
        return {"value": outcomes} if all(outcomes.values()) else None
    if source.step:
        step = facts.results.get(source.step)
        if step is None or step.due_us is None or step.decided_us is None:
            return None
        times = {"due": step.due_us, "decided": step.decided_us, "waited": step.decided_us - step.due_us}
        return {"value": step.outcome, **times}
    if source.fault:
        span = next((one for one in facts.faults if one.fault.id == source.fault), None)
        return span and {"value": span.from_us, "ended": span.ended_us, "offices": span.targets}
    return {"value": _picked(facts.scenario, source.story)}


def _facts_by_sentence(parts: Iterable[object]) -> dict[str, Mapping[str, object]]:
    """The facts of these sentences and of those inside them. Of two with one key, the first counts."""
    found: dict[str, Mapping[str, object]] = {}
    for part in parts:
        if isinstance(part, Sentence):
            found = {**_facts_by_sentence(part.facts.values()), part.key: part.facts} | found
        elif isinstance(part, tuple):
            found = _facts_by_sentence(part) | found
    return found


def _picked(whole: Any, path: str) -> Any:
    """The part at a path of keys, fields and ids with dots between them; None if there is none."""
    for name in path.split("."):
        if isinstance(whole, Mapping):
            whole = whole.get(name)
        elif isinstance(whole, list | tuple):
            whole = next((one for place, one in enumerate(whole) if name in {str(place), getattr(one, "id", "")}), None)
        else:
            whole = getattr(whole, name, None)
    return whole.value if isinstance(whole, Amount) else whole


# ---- comparing -------------------------------------------------------------------------------------


def _compared(finding: Finding, readings: Mapping[tuple[str, str], Sequence[Any]]) -> Iterator[Checked]:
    found: dict[str, list[Any]] = {}

    def checked(name: str, stated: str, command: str) -> Checked:
        texts = list(dict.fromkeys(_written(one, stated) for one in found[name])) or [NOTHING]
        holds = texts == [stated] and stated != NOTHING
        return Checked(
            finding=finding.id, name=name, stated=stated, found=" or ".join(texts), holds=holds, command=command
        )

    for runs in finding.runs:
        command = command_of(runs)
        for name, value in runs.values.items():
            found[name] = _reduced(value, readings[finding.id, name])
            yield checked(name, value.stated, command)
    for name, ratio in finding.ratios.items():
        above, below = _mean(found[ratio.of]), _mean(found[ratio.to])
        found[name] = [above / below if above is not None and below else None]
        yield checked(name, ratio.stated, "")


def _reduced(value: Value, readings: Sequence[Any]) -> list[Any]:
    """One result for all runs, or one for each. A run that gives nothing spoils a count, too."""
    each = [_counted(value, one) for one in readings]
    if any(one is None for one in each):
        return [None]
    if value.runs:
        return [sum(value.runs in {"all", str(one)} for one in each)]
    return [_mean(each)] if value.mean else each


def _counted(value: Value, reading: Any) -> Any:
    """How many of a reading's parts have the word under `count`, or which have that under `names`."""
    if not (word := value.count or value.names):
        return reading
    if not isinstance(reading, Mapping | list | tuple):
        return None
    parts = reading.items() if isinstance(reading, Mapping) else enumerate(reading)
    keys = [key for key, part in parts if word in {"all", part if isinstance(part, str) else None}]
    return len(keys) if value.count else keys


def _mean(readings: Sequence[Any]) -> Fraction | None:
    if not readings or not all(isinstance(one, int | float | Fraction) for one in readings):
        return None
    return sum(map(Fraction, readings), Fraction()) / len(readings)


def _written(reading: Any, stated: str) -> str:
    """A number is written as the stated one is. Of a mapping, the keys count: the owners of a right."""
    number, size = number_in(stated), _mean([reading])
    if size is not None:
        return number.like_this(size) if number else str(reading)
    if reading is None:
        return NOTHING
    return " ".join(map(str, reading)) if isinstance(reading, Mapping | list | tuple) else str(reading)
