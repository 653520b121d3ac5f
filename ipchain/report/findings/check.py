"""Checks the published findings: runs the scenarios that they cite, and compares each stated value with the result.

A run that several values cite is executed only once, and nothing is written to disk.
"""

from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from fractions import Fraction
from functools import cache
from typing import Any, Final, NamedTuple

import msgspec
from msgspec import Struct
from msgspec.structs import replace

from ipchain.answers.causes import find_listed_causes
from ipchain.answers.replies import reply_to
from ipchain.errors import UsageError
from ipchain.experiment.facts.run_facts import RunFacts
from ipchain.experiment.plan import parse_seeds
from ipchain.experiment.runner import run
from ipchain.report.findings.file import (
    ALL_SCENARIOS,
    FILE_NAME,
    Finding,
    FindingRuns,
    StatedValue,
    ValueSource,
    parse_number,
)
from ipchain.scenario.completing.questions import list_questions
from ipchain.scenario.files import list_shipped_scenarios
from ipchain.scenario.loader import build_question, load, load_all_cells
from ipchain.scenario.model import Scenario
from ipchain.scenario.sections.cells import CellCoordinates
from ipchain.scenario.sections.questions import Question
from ipchain.scenario_driver.gc_pause import gc_paused
from ipchain.sentences.amounts import Amount
from ipchain.sentences.sentence import Sentence

MISSING_VALUE: Final = "nothing"
"""The result if a run lacks the data that a value reads. It never matches a stated value."""

_ValueKey = tuple[str, str]
"""The id of a finding, and the name of one of its values."""


class CheckedValue(Struct, frozen=True, kw_only=True):
    """One value of a finding: as `stated` in the file, and as `found` in the runs. `holds` means that they match."""

    finding: str
    name: str
    stated: str
    found: str
    holds: bool
    command: str
    """The command that reproduces its runs; empty for a ratio."""


class _RunKey(NamedTuple):
    """What identifies one run. `cell` is its variant in the scenario's comparison."""

    name: str
    overrides: tuple[str, ...]
    cell: CellCoordinates
    seed: int


def check_findings(
    findings: Sequence[Finding], announce: Callable[[int], None] = lambda _runs: None
) -> list[CheckedValue]:
    """Check every value, in the order of the file. `announce` is called first, with the number of runs needed.

    Raises UsageError or ScenarioError if a scenario, cell or question does not exist.
    """
    values_by_run: dict[_RunKey, list[tuple[_ValueKey, StatedValue]]] = defaultdict(list)
    scenarios: dict[_RunKey, Scenario] = {}
    for finding in findings:
        for runs in finding.runs:
            for run_key, scenario in _list_runs(runs):
                scenarios.setdefault(run_key, scenario)
                values_by_run[run_key] += (((finding.id, name), value) for name, value in runs.values.items())
    announce(len(values_by_run))

    readings: dict[_ValueKey, list[Any]] = defaultdict(list)
    for run_key, values in values_by_run.items():
        run_readings = _run_and_read(scenarios[run_key], run_key.seed, [value for _, value in values])
        for (value_key, _), reading in zip(values, run_readings, strict=True):
            readings[value_key].append(reading)
    return [result for finding in findings for result in _compare_finding(finding, readings)]


def format_run_command(runs: FindingRuns) -> str:
    """Format the command that reproduces these runs."""
    return runs.format_command(_list_scenario_names(runs))


def _list_scenario_names(runs: FindingRuns) -> tuple[str, ...]:
    if runs.run != ALL_SCENARIOS:
        return tuple(runs.run.split())
    return _list_scenarios_varying(frozenset(value.but_for for value in runs.values.values() if value.but_for))


@cache
def _list_scenarios_varying(keys: frozenset[str]) -> tuple[str, ...]:
    """List the shipped scenarios that have a but-for question on each of these keys."""
    names = []
    for full_name, _ in list_shipped_scenarios():
        scenario = _load_shipped(full_name.rpartition("/")[2])
        if all(_find_but_for_question(scenario, key) for key in keys):
            names.append(scenario.name)
    return tuple(names)


def _load_shipped(name: str, overrides: Sequence[str] = ()) -> Scenario:
    """Load a shipped scenario by its full name, because a file in the working folder could shadow the short one."""
    for full_name, _ in list_shipped_scenarios():
        if full_name.rpartition("/")[2] == name:
            return load(full_name, overrides=overrides)
    raise UsageError(f"{FILE_NAME}: no shipped scenario is named '{name}'; 'ipchain list examples' has them")


def _find_but_for_question(scenario: Scenario, key: str) -> Question | None:
    """Find the first question whose `but_for` changes this key, and reduce it to that change. A comparison has none."""
    if scenario.compare:
        return None
    for question in list_questions(scenario):
        for change in question.but_for:
            if change.partition("=")[0] == key:
                return replace(question, but_for=(change,))
    return None


def _list_runs(runs: FindingRuns) -> Iterator[tuple[_RunKey, Scenario]]:
    """Yield one run for each scenario, selected cell and seed."""
    for name in _list_scenario_names(runs):
        scenario = _load_shipped(name, runs.overrides)
        cells = [cell for cell in load_all_cells(scenario) if runs.where.items() <= set(cell.cell)]
        if not cells:
            raise UsageError(f"{FILE_NAME}: 'where' names no cell of '{name}'; 'ipchain explain {name}' has them")
        seeds = _list_seeds(runs, scenario)
        for cell in cells:
            for seed in seeds:
                yield _RunKey(name, runs.overrides, cell.cell, seed), cell


def _list_seeds(runs: FindingRuns, scenario: Scenario) -> Sequence[int]:
    if runs.seeds:
        return parse_seeds(runs.seeds)
    return scenario.compare.seeds if scenario.compare else (scenario.seed,)


# ---- reading one run -------------------------------------------------------------------------------


def _run_and_read(scenario: Scenario, seed: int, values: Sequence[StatedValue]) -> list[Any]:
    """Run the scenario, and read each value from the result. Every reading of an incomplete run is None."""
    needs_metrics = any("metric" in (value.ask or ()) for value in values)
    sources = {msgspec.json.encode(value.source): value.source for value in values}
    with gc_paused():
        result = run(scenario, seed=seed, keep_messages=needs_metrics, measured=needs_metrics or "later")
        if result.is_interrupted:
            raise KeyboardInterrupt
        facts = RunFacts(result)
        records = {key: _read_source(facts, source) if result.is_complete else None for key, source in sources.items()}
    return [_follow_path(records[msgspec.json.encode(value.source)], value.pick or "value") for value in values]


def _read_source(facts: RunFacts, source: ValueSource) -> object:
    """Read a source as a record with a `value` and the other fields that `pick` can name. None if the run lacks it."""
    if source.ask:
        question = build_question(source.ask, facts.scenario)
        reply = reply_to(facts, question)
        sentence_facts = _collect_sentence_facts((*reply.grounds, reply.answer))
        counterfactual = next(iter(find_listed_causes(facts, question, reply)), None)
        return {"value": reply.value, "said": sentence_facts, "but_for": counterfactual}

    if source.but_for:
        but_for_question = _find_but_for_question(facts.scenario, source.but_for)
        if but_for_question is None:
            return None
        return next(iter(find_listed_causes(facts, but_for_question, reply_to(facts, but_for_question))), None)

    if source.expect:
        verdict = _follow_path(facts.result.verdicts, source.expect)
        return verdict and {"value": verdict.finding.value, "said": _collect_sentence_facts((verdict.observed,))}

    if " " in source.step:  # several steps
        outcomes = {step_id: facts.get_step_outcome(step_id) for step_id in source.step.split()}
        return {"value": outcomes} if all(outcomes.values()) else None

    if source.step:
        step = facts.step_results.get(source.step)
        if step is None or step.due_us is None or step.decided_us is None:
            return None
        times = {"due": step.due_us, "decided": step.decided_us, "waited": step.decided_us - step.due_us}
        return {"value": step.outcome, **times}

    if source.fault:
        for span in facts.faults:
            if span.fault.id == source.fault:
                return {"value": span.from_us, "ended": span.ended_us, "offices": span.targets}
        return None

    return {"value": _follow_path(facts.scenario, source.story)}


def _collect_sentence_facts(parts: Iterable[object]) -> dict[str, Mapping[str, object]]:
    """Map the key of each sentence, nested ones included, to its facts. If a key occurs twice, the first wins."""
    facts_by_key: dict[str, Mapping[str, object]] = {}
    for part in parts:
        if isinstance(part, Sentence):
            facts_by_key = {**_collect_sentence_facts(part.arguments.values()), part.key: part.arguments} | facts_by_key
        elif isinstance(part, tuple):
            facts_by_key = _collect_sentence_facts(part) | facts_by_key
    return facts_by_key


def _follow_path(root: Any, path: str) -> Any:
    """Follow a dotted path of keys, fields, indices and ids. None if it leads nowhere."""
    node = root
    for name in path.split("."):
        if isinstance(node, Mapping):
            node = node.get(name)
        elif isinstance(node, list | tuple):
            node = _find_by_index_or_id(node, name)
        else:
            node = getattr(node, name, None)
    return node.value if isinstance(node, Amount) else node


def _find_by_index_or_id(elements: Sequence[Any], name: str) -> Any:
    for index, element in enumerate(elements):
        if name in {str(index), getattr(element, "id", "")}:
            return element
    return None


# ---- comparing -------------------------------------------------------------------------------------


def _compare_finding(finding: Finding, readings: Mapping[_ValueKey, Sequence[Any]]) -> Iterator[CheckedValue]:
    """Compare each value of a finding with its readings, and then each ratio of these values."""
    results: dict[str, list[Any]] = {}

    def compare(name: str, stated: str, command: str) -> CheckedValue:
        texts = list(dict.fromkeys(_format_like_stated(result, stated) for result in results[name])) or [MISSING_VALUE]
        holds = texts == [stated] and stated != MISSING_VALUE
        return CheckedValue(
            finding=finding.id, name=name, stated=stated, found=" or ".join(texts), holds=holds, command=command
        )

    for runs in finding.runs:
        command = format_run_command(runs)
        for name, value in runs.values.items():
            results[name] = _aggregate(value, readings[finding.id, name])
            yield compare(name, value.stated, command)

    for name, ratio in finding.ratios.items():
        numerator, denominator = _compute_mean(results[ratio.of]), _compute_mean(results[ratio.to])
        results[name] = [numerator / denominator if numerator is not None and denominator else None]
        yield compare(name, ratio.stated, "")


def _aggregate(value: StatedValue, readings: Sequence[Any]) -> list[Any]:
    """Reduce the readings to a count of runs or a mean, if the value asks for one. Otherwise keep one for each run.

    If any run lacks its reading, the result is missing too, even for a count.
    """
    results = [_filter_reading(value, reading) for reading in readings]
    if any(result is None for result in results):
        return [None]
    if value.runs:
        return [sum(value.runs in {"all", str(result)} for result in results)]
    return [_compute_mean(results)] if value.mean else results


def _filter_reading(value: StatedValue, reading: Any) -> Any:
    """Count the elements of a reading that equal `value.count`, or list the keys of those that equal `value.names`.

    The word "all" matches every element. Without either field, return the reading unchanged.
    """
    word = value.count or value.names
    if not word:
        return reading
    if not isinstance(reading, Mapping | list | tuple):
        return None
    elements = reading.items() if isinstance(reading, Mapping) else enumerate(reading)
    keys = [key for key, element in elements if word == "all" or (isinstance(element, str) and element == word)]
    return len(keys) if value.count else keys


def _compute_mean(readings: Sequence[Any]) -> Fraction | None:
    """Compute the exact mean. None if there are no readings, or if any is not a number."""
    if not readings or not all(isinstance(reading, int | float | Fraction) for reading in readings):
        return None
    return sum(map(Fraction, readings), Fraction()) / len(readings)


def _format_like_stated(reading: Any, stated: str) -> str:
    """Format a reading for comparison with the stated value.

    A number gets the stated unit and precision. A mapping, such as the owners of a right, is reduced to its keys.
    """
    stated_number = parse_number(stated)
    amount = _compute_mean([reading])
    if amount is not None:
        return stated_number.format_in_same_unit(amount) if stated_number else str(reading)
    if reading is None:
        return MISSING_VALUE
    return " ".join(map(str, reading)) if isinstance(reading, Mapping | list | tuple) else str(reading)
