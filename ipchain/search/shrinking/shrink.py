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
        """All together."""
        return self.offices + self.steps + self.faults + self.filings


@dataclass(frozen=True, slots=True)
class Shrunk:
    """The smallest scenario found that breaks `check`. `body` is the file without its header.

    `is_whole` is False when the time budget ended the search.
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
        """The name of its file: the same for the same finding."""
        return f"{self.check}-{self.outline[:8]}{SUFFIX}"

    @property
    def longer_name(self) -> str:
        """The same with the digest of everything, moments and seed included."""
        return f"{self.check}-{self.outline[:8]}-{hashlib.sha256(self.body.encode()).hexdigest()[:8]}{SUFFIX}"

    @property
    def changes(self) -> str:
        """How much smaller it is: `Offices 5 -> 4, steps 8 -> 1, ...`."""
        words = ("offices", "steps", "faults", "filings")
        pairs = (f"{word} {getattr(self.before, word)} -> {getattr(self.after, word)}" for word in words)
        return ", ".join(pairs).capitalize()

    def text(self, path: str) -> str:
        """The whole file, to be written at `path`. The header is shortened to stay within `most_bytes`."""
        more = "" if self.is_whole else " The time ran out."
        flag = " --allow-code" * any(name.endswith(".py") for name, _ in self.inputs)
        full = (
            f"# Written by ipchain shrink. Smallest known scenario that breaks '{self.check}'.{more}\n"
            f"# From {self.origin}, ipchain {VERSION}. {self.changes}.\n"
            f"# Reproduce: ipchain run {shlex.quote(path)}{flag}\n"
        )
        texts = (header + self.body for header in (full, f"# Written by ipchain shrink.\n# From {self.origin}.\n"))
        return next((text for text in texts if len(text.encode()) <= self.most_bytes), self.body)


def shrink(
    scenario: Scenario,
    check: str = "",
    *,
    left: TimeLeft = endless,
    where: WorkerPool = EVERYWHERE,
    signatures: Signatures = "ideal",
) -> Shrunk | None:
    """Shrink for this check, or for the earliest failing `must`. None if nothing fails.

    When no time is `left`, the smallest scenario so far is returned.
    """
    original, scenario = scenario, with_chaos(scenario)
    first = failure(scenario, check, signatures)
    if first is None:
        return None
    is_free, check = not check, first.check
    text = replace(source_of(scenario, allow_large=True), overrides=())
    goal = Goal(check, first.kind, text, signatures, is_fair(scenario, check), is_timed(scenario, check))
    file = file_of(dump_resolved_yaml(_without_made_captions(scenario)))
    for key in ("ask", "answers"):  # they belong to the title
        file.pop(key, None)
    if is_free and check in {CRASH, PLUGIN_CRASH} and (earlier := _before_crash(goal, file, scenario, left)):
        file, first = earlier
        check = first.check
        goal = Goal(check, first.kind, text, signatures, is_fair(scenario, check), is_timed=False)
        original = replace(original, source=b"")  # its text ends with the exception
    file["title"] = json.dumps(f"Breaks {check}")
    search = Search(goal, file, first, left, where)
    source = _self_contained_source(original, goal)
    most_bytes = len(source.encode()) or sys.maxsize
    with search.workers:
        is_whole = search.shrink()
        body = next((one for one in map(text_of, search.results()) if len(one.encode()) <= most_bytes), source)
    broken, again, small = breaks(goal, body), breaks(goal, body), read(goal, body)
    if small is None or broken is None or again is None or broken.digest != again.digest:
        raise InvariantViolation("shrinking.breaks-again", first=broken, second=again, scenario=body)
    return Shrunk(
        check=check,
        observed=broken.observed,
        body=body,
        outline=outline(check, file_of(body)),
        before=size_of(scenario),
        after=size_of(with_chaos(small)),
        origin=f"{scenario.name}{SUFFIX}, seed {scenario.seed}",
        played=search.played,
        is_whole=is_whole,
        most_bytes=most_bytes,
        inputs=files_beside(small) if small.plugins else small.beside,
    )


def _before_crash(
    goal: Goal, file: ScenarioData, scenario: Scenario, left: TimeLeft
) -> tuple[ScenarioData, Broken] | None:
    """A shorter run in which a guarantee breaks before the exception, which hides all verdicts. Found by bisection."""
    file = {**file, "expect": [one for one in items(file, "expect") if "always" in one and "within" not in one]}
    holds_us, raises_us = 0, scenario.duration_us
    while raises_us - holds_us > MILLISECOND and left() != 0:
        end_us = (holds_us + raises_us) // 2
        short = ended(file, end_us)
        for section in sorted(file.keys() & {"steps", "faults"}):  # and whatever names one that is gone
            short = without(short, section, {*named(file, section)} - {*named(short, section)})
        candidate = read(goal, text_of(short))
        found = None if candidate is None else failure(candidate, "", goal.signatures)
        if found is not None and found.check == goal.check:
            raises_us = end_us
        elif found is not None and (found.at_us or end_us) < end_us and not is_timed(scenario, found.check):
            return short, found
        else:
            holds_us = end_us
    return None


def _self_contained_source(scenario: Scenario, goal: Goal) -> str:
    """The original file, if it alone describes this run; else empty. The result is never longer than this."""
    source = scenario.source.decode(errors="replace")
    found = read(goal, source)
    if found is None or found.compare is not None or "extends" in file_of(source):
        return ""
    if file_of(dump_resolved_yaml(replace(found, seed=scenario.seed))) != file_of(dump_resolved_yaml(scenario)):
        return ""
    return source if found.seed == scenario.seed else text_of({**file_of(source), "seed": str(scenario.seed)})


def size_of(scenario: Scenario) -> Size:
    """Count offices, steps, faults and filings."""
    filings = sum(
        load.rate * (1 if load.shared else len(load.at_offices)) * (load.until_us - load.from_us) / SECOND
        for load in scenario.load
    )
    return Size(len(scenario.offices), len(scenario.steps), len(scenario.faults), ceil(filings))


def _without_made_captions(scenario: Scenario) -> Scenario:
    """Drop generated captions, which may name offices that are removed later."""
    names = Names({one.code: one.name for one in scenario.offices}, {one.id: one.name for one in scenario.parties})
    return replace(
        scenario,
        steps=tuple(
            replace(one, say="") if one.say == step_caption(one.verb, one.act, names, one.readers) else one
            for one in scenario.steps
        ),
        faults=tuple(replace(one, say="") if one.say == fault_caption(one, names) else one for one in scenario.faults),
    )


def outline(check: str, file: ScenarioData) -> str:
    """The digest of a finding without its moments, lengths of time and seed."""
    said = {key: _without_times(value) for key, value in file.items() if key not in {"seed", "duration", "title"}}
    return hashlib.sha256(json.dumps([check, said], sort_keys=True).encode()).hexdigest()


def _without_times(value: YamlValue) -> YamlValue:
    if isinstance(value, list):
        return [_without_times(one) for one in value]
    if isinstance(value, dict):
        return {key: _without_times(one) for key, one in value.items()}
    return value if value[:1] == '"' or isinstance(duration(value), InvalidValue) else "a while"
