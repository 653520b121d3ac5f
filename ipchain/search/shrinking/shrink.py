"""Shrink a failing scenario to a small scenario file.

    small = shrink(load("found/drawn-pbft-7.ipchain.yaml"))
    small.text(small.name)

The file is named after its outline: participants, steps and faults, without times and seed. The same failure therefore
always gets the same name.
"""

import hashlib
import json
import shlex
import sys
from dataclasses import dataclass, replace
from math import ceil
from typing import Final

from ipchain.errors import InvariantViolation
from ipchain.experiment.comparisons.workers import WorkerPool
from ipchain.experiment.runner import Signatures
from ipchain.names import MILLISECOND, SECOND
from ipchain.problems import InvalidValue
from ipchain.scenario.completing.captions import fault_caption, step_caption
from ipchain.scenario.completing.display_names import Names
from ipchain.scenario.describing.writer import dump_resolved_yaml, files_beside
from ipchain.scenario.files import SUFFIX
from ipchain.scenario.loader import text_of as source_of
from ipchain.scenario.model import Scenario
from ipchain.scenario.yaml.values import duration
from ipchain.scenario_driver.random_faults import with_chaos
from ipchain.search.shrinking.plain_data import ScenarioData, YamlValue, file_of, items, named, text_of
from ipchain.search.shrinking.reductions import ended, without
from ipchain.search.shrinking.reproduction import (
    CRASH,
    PLUGIN_CRASH,
    Broken,
    Goal,
    breaks,
    failure,
    is_fair,
    is_timed,
    read,
)
from ipchain.search.shrinking.search import Search, TimeLeft, endless
from ipchain.version import VERSION

EVERYWHERE: Final = WorkerPool()


@dataclass(frozen=True, slots=True)
class Size:
    """The size of a scenario. `filings` counts those of the load only."""

    offices: int
    steps: int
    faults: int
    filings: int

    @property
    def total(self) -> int:
        """The sum of all four counts."""
        return self.offices + self.steps + self.faults + self.filings


@dataclass(frozen=True, slots=True)
class Shrunk:
    """The smallest scenario found that breaks `check`, with the message `observed`.

    `body` is the file without its header, and `outline` its digest without times and seed. `played` counts the
    candidates that were run. `is_whole` is False when the time budget ended the search. `most_bytes` is the limit on
    the file's size.
    """

    check: str
    observed: str
    body: str
    outline: str
    before: Size
    after: Size
    origin: str
    played: int
    is_whole: bool
    most_bytes: int
    inputs: tuple[tuple[str, bytes], ...]
    """The files that the scenario names, which belong beside it."""

    @property
    def name(self) -> str:
        """The name of its file, which is the same for the same failure."""
        return f"{self.check}-{self.outline[:8]}{SUFFIX}"

    @property
    def longer_name(self) -> str:
        """The name with a further digest of the whole body, including times and seed."""
        return f"{self.check}-{self.outline[:8]}-{hashlib.sha256(self.body.encode()).hexdigest()[:8]}{SUFFIX}"

    @property
    def changes(self) -> str:
        """How much smaller it is: `Offices 5 -> 4, steps 8 -> 1, ...`."""
        fields = ("offices", "steps", "faults", "filings")
        pairs = (f"{field} {getattr(self.before, field)} -> {getattr(self.after, field)}" for field in fields)
        return ", ".join(pairs).capitalize()

    def text(self, path: str) -> str:
        """Format the whole file, to be written at `path`. Shorten or drop the header to stay within `most_bytes`."""
        timeout_note = "" if self.is_whole else " The time ran out."
        has_code = any(name.endswith(".py") for name, _ in self.inputs)
        flag = " --allow-code" if has_code else ""
        full_header = (
            f"# Written by ipchain shrink. Smallest known scenario that breaks '{self.check}'.{timeout_note}\n"
            f"# From {self.origin}, ipchain {VERSION}. {self.changes}.\n"
            f"# Reproduce: ipchain run {shlex.quote(path)}{flag}\n"
        )
        short_header = f"# Written by ipchain shrink.\n# From {self.origin}.\n"

        for header in (full_header, short_header):
            if len((header + self.body).encode()) <= self.most_bytes:
                return header + self.body
        return self.body


def shrink(
    scenario: Scenario,
    check: str = "",
    *,
    left: TimeLeft = endless,
    where: WorkerPool = EVERYWHERE,
    signatures: Signatures = "ideal",
) -> Shrunk | None:
    """Shrink the scenario for this check, or for the earliest failing `must`. Return None if nothing fails.

    When no time is `left`, return the smallest scenario so far. The candidates run in the worker pool `where`.
    """
    original = scenario
    scenario = with_chaos(scenario)
    first_failure = failure(scenario, check, signatures)
    if first_failure is None:
        return None

    may_choose_check = not check
    check = first_failure.check
    text = replace(source_of(scenario, allow_large=True), overrides=())
    goal = Goal(check, first_failure.kind, text, signatures, is_fair(scenario, check), is_timed(scenario, check))
    file = file_of(dump_resolved_yaml(_without_generated_captions(scenario)))
    for key in ("ask", "answers"):  # they belong to the title
        file.pop(key, None)

    if may_choose_check and check in {CRASH, PLUGIN_CRASH}:
        earlier_failure = _find_failure_before_crash(goal, file, scenario, left)
        if earlier_failure is not None:
            file, first_failure = earlier_failure
            check = first_failure.check
            goal = Goal(check, first_failure.kind, text, signatures, is_fair(scenario, check), is_timed=False)
            original = replace(original, source=b"")  # the original file would end with the exception
    file["title"] = json.dumps(f"Breaks {check}")

    search = Search(goal, file, first_failure, left, where)
    source = _get_self_contained_source(original, goal)
    max_bytes = len(source.encode()) or sys.maxsize
    with search.workers:
        is_complete = search.shrink()
        bodies = map(text_of, search.results())
        body = next((candidate for candidate in bodies if len(candidate.encode()) <= max_bytes), source)

    # The result must fail twice, with the same trace.
    first_run = breaks(goal, body)
    second_run = breaks(goal, body)
    small_scenario = read(goal, body)
    if small_scenario is None or first_run is None or second_run is None or first_run.digest != second_run.digest:
        raise InvariantViolation("shrinking.breaks-again", first=first_run, second=second_run, scenario=body)
    return Shrunk(
        check=check,
        observed=first_run.observed,
        body=body,
        outline=outline(check, file_of(body)),
        before=size_of(scenario),
        after=size_of(with_chaos(small_scenario)),
        origin=f"{scenario.name}{SUFFIX}, seed {scenario.seed}",
        played=search.played,
        is_whole=is_complete,
        most_bytes=max_bytes,
        inputs=files_beside(small_scenario) if small_scenario.plugins else small_scenario.beside,
    )


def _find_failure_before_crash(
    goal: Goal, file: ScenarioData, scenario: Scenario, time_left: TimeLeft
) -> tuple[ScenarioData, Broken] | None:
    """Find by bisection a shorter run in which a guarantee breaks before the exception, which hides all verdicts.

    Return its file and failure, or None if there is none.
    """
    file = {**file, "expect": [entry for entry in items(file, "expect") if "always" in entry and "within" not in entry]}
    passes_us = 0
    crashes_us = scenario.duration_us
    while crashes_us - passes_us > MILLISECOND and time_left() != 0:
        end_us = (passes_us + crashes_us) // 2
        truncated = ended(file, end_us)
        # Also remove whatever refers to a step or fault that was cut off.
        for section in sorted(file.keys() & {"steps", "faults"}):
            truncated = without(truncated, section, {*named(file, section)} - {*named(truncated, section)})

        candidate = read(goal, text_of(truncated))
        new_failure = None if candidate is None else failure(candidate, "", goal.signatures)
        if new_failure is None:
            passes_us = end_us
        elif new_failure.check == goal.check:
            crashes_us = end_us
        elif (new_failure.at_us or end_us) < end_us and not is_timed(scenario, new_failure.check):
            return truncated, new_failure
        else:
            passes_us = end_us
    return None


def _get_self_contained_source(scenario: Scenario, goal: Goal) -> str:
    """Return the original file if it alone describes this run, else an empty string.

    The shrunk file is never longer than this one.
    """
    source = scenario.source.decode(errors="replace")
    reloaded = read(goal, source)
    if reloaded is None or reloaded.compare is not None or "extends" in file_of(source):
        return ""
    if file_of(dump_resolved_yaml(replace(reloaded, seed=scenario.seed))) != file_of(dump_resolved_yaml(scenario)):
        return ""
    if reloaded.seed == scenario.seed:
        return source
    return text_of({**file_of(source), "seed": str(scenario.seed)})


def size_of(scenario: Scenario) -> Size:
    """Count offices, steps, faults and filings."""
    filings = sum(
        load.rate * (1 if load.shared else len(load.at_offices)) * (load.until_us - load.from_us) / SECOND
        for load in scenario.load
    )
    return Size(len(scenario.offices), len(scenario.steps), len(scenario.faults), ceil(filings))


def _without_generated_captions(scenario: Scenario) -> Scenario:
    """Drop generated captions, which may name offices that are removed later."""
    names = Names(
        {office.code: office.name for office in scenario.offices}, {party.id: party.name for party in scenario.parties}
    )
    steps = tuple(
        replace(step, say="") if step.say == step_caption(step.verb, step.act, names, step.readers) else step
        for step in scenario.steps
    )
    faults = tuple(
        replace(fault, say="") if fault.say == fault_caption(fault, names) else fault for fault in scenario.faults
    )
    return replace(scenario, steps=steps, faults=faults)


def outline(check: str, file: ScenarioData) -> str:
    """Hash the check and the file, ignoring its title, seed, times and durations."""
    content = {key: _without_times(value) for key, value in file.items() if key not in {"seed", "duration", "title"}}
    return hashlib.sha256(json.dumps([check, content], sort_keys=True).encode()).hexdigest()


def _without_times(value: YamlValue) -> YamlValue:
    """Replace every duration in the value by the same placeholder."""
    if isinstance(value, list):
        return [_without_times(child) for child in value]
    if isinstance(value, dict):
        return {key: _without_times(child) for key, child in value.items()}
    is_duration = not value.startswith('"') and not isinstance(duration(value), InvalidValue)
    return "a while" if is_duration else value
