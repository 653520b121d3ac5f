"""Which runs and comparisons a command asks for: files, seeds, selection.

Every file that may be asked for is read before the first run: a mistake in one of them stops the command, and
nothing is run.
"""

import os
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from pathlib import Path
from typing import TYPE_CHECKING, Final

from msgspec import Struct

from ipchain.errors import NothingToRun, UsageError
from ipchain.problems import IGNORED, SPELLING, InvalidValue, Problem, ScenarioError, has_errors
from ipchain.scenario.checking.ignored import asks_for_changes, ignored_override, keys_of
from ipchain.scenario.files import EXCLUSIONS, SUFFIX, names_a_folder, short_name
from ipchain.scenario.loader import examine
from ipchain.scenario.model import Scenario
from ipchain.scenario.reading.binding import ALIASES
from ipchain.scenario.reading.scalars import seeds
from ipchain.scenario.sections.comparison import Cell, ComparisonPlan, applies
from ipchain.suggestions import did_you_mean

if TYPE_CHECKING:  # `check` plans without loading the metrics
    from ipchain.experiment.advice.advice import Advice

MOST_SEEDS: Final = 10_000
MOST_RUNS: Final = 10_000


class PlannedRun(Struct, frozen=True):
    """One run: where its scenario is found, with which seed and overrides. `allow_large` lifts the caps on size."""

    scenario: str
    seed: int
    overrides: tuple[str, ...] = ()
    allow_large: bool = False


class Selection(Struct, frozen=True):
    """The flags that select among the named files."""

    seeds: tuple[int, ...] = ()
    overrides: tuple[str, ...] = ()
    only: tuple[str, ...] = ()
    tags: tuple[str, ...] = ()
    allow_large: bool = False
    where: tuple[str, ...] = ()


class PlannedComparison(Struct, frozen=True):
    """One comparison: the file as it was named, the scenario of its baseline, the cells and seeds to be played."""

    named: str
    scenario: Scenario
    comparing: ComparisonPlan
    cells: tuple[Cell, ...]
    seeds: tuple[int, ...]
    selection: Selection
    command: str = ""
    """For a repeated comparison: the command that first made it."""
    advice: Mapping[str, "Advice"] = {}
    """For repeated advice: what it said, by the hash of its runs and by the verdicts of its cells."""

    @property
    def runs(self) -> int:
        """How many there are, with the further seeds of single cells."""
        return sum(len(self.comparing.seeds_of(cell.name, self.seeds)) for cell in self.cells)


Plan = tuple[tuple[PlannedRun, Scenario], ...]
"""Runs in order, each with its scenario as loaded; several seeds share one scenario."""


def plan(
    named: Sequence[str],
    selection: Selection,
    *,
    strict: bool = False,
    is_live: bool = False,
    on_corrections: Callable[[Sequence[Problem]], None] | None = None,
) -> tuple[Plan, tuple[PlannedComparison, ...]]:
    """Every run and every comparison asked for, in order.

    `on_corrections` gets the advice on spellings, on the budget, and on what has no effect.
    Raises ScenarioError with the problems of all files (under `strict`, also when there is only advice),
    NothingToRun when nothing is left.
    """
    scenarios, advice = _loaded(found(named), selection, strict=strict)
    if on_corrections is not None:
        advice += _find_overruled(selection, is_live=is_live)
        on_corrections([problem for problem in dict.fromkeys(advice) if problem.code in {SPELLING, "W660", IGNORED}])
    chosen = [(where, scenario) for where, scenario in scenarios if _is_chosen(scenario, selection)]
    if not chosen:
        raise NothingToRun(_nothing(named, selection))
    runs = tuple(
        (PlannedRun(where, seed, selection.overrides, selection.allow_large), scenario)
        for where, scenario in chosen
        if scenario.compare is None
        for seed in selection.seeds or (scenario.seed,)
    )
    comparisons = tuple(
        PlannedComparison(
            where,
            scenario,
            scenario.compare,
            cells_where(scenario.compare, selection.where),
            selection.seeds or scenario.compare.seeds,
            selection,
        )
        for where, scenario in chosen
        if scenario.compare is not None
    )
    if selection.where and not comparisons:
        raise UsageError(f"--where {selection.where[0]} chooses cells of a comparison, and no comparison was named")
    count = len(runs) + sum(len(one.cells) * len(one.seeds) for one in comparisons)
    if count > MOST_RUNS and not selection.allow_large:
        raise UsageError(f"{count} runs are too many for one command; at most {MOST_RUNS}. Split the seeds.")
    return runs, comparisons


def _find_overruled(selection: Selection, *, is_live: bool) -> Iterator[Problem]:
    """Find the overrides that another option of the command leaves without effect."""
    for override in selection.overrides:
        if selection.seeds and keys_of(override) in (["seed"], ["compare", "seeds"]):
            yield ignored_override(override, "--seed or --seeds takes precedence")
        elif is_live and asks_for_changes(override):
            yield ignored_override(override, "a live run is not repeated with a change or a central database")


def cells_where(comparing: ComparisonPlan, where: Sequence[str]) -> tuple[Cell, ...]:
    """The cells that `--where axis=variant` leaves; several of one axis mean any of them.

    Raises UsageError for an axis or variant that there is not, NothingToRun when no cell is left.
    """
    wanted: dict[str, tuple[str, ...]] = {}
    known = {axis.key: tuple(dict(cell.choice)[axis.key] for cell in comparing.cells) for axis in comparing.axes}
    for text in where:
        axis, equals, variant = (part.strip() for part in text.partition("="))
        axis = ALIASES.get(axis, axis)
        if "," in variant:
            apart = " ".join(f"--where {part.strip()}" for part in text.split(","))
            raise UsageError(f"--where {text}: one choice each; repeat the option: {apart}")
        if not equals or axis not in known:
            hint = did_you_mean(axis, known) or f"axes: {', '.join(known)}"
            raise UsageError(f"--where {text}: write it like 'axis=variant'; {hint}")
        if variant not in known[axis]:
            known_here = f"variants: {', '.join(dict.fromkeys(known[axis]))}"
            hint = did_you_mean(variant, known[axis]) or known_here
            raise UsageError(f"--where {text}: no cell of this comparison has '{variant}'; {hint}")
        wanted[axis] = (*wanted.get(axis, ()), variant)
    cells = tuple(cell for cell in comparing.cells if applies(wanted, cell.choice))
    if not cells:
        raise NothingToRun(f"no cell matched --where {' --where '.join(where)}")
    return cells


def seeds_of(text: str) -> tuple[int, ...]:
    """`7`, `1-30` or `1-10,42`: whole numbers and inclusive ranges, in the order written, without repeats."""
    chosen: dict[int, None] = {}
    for part in text.split(","):
        these = seeds(part)
        if isinstance(these, InvalidValue):
            raise UsageError(f"--seeds {text}: {these.message}; {these.note}")
        if len(chosen) + len(these) > MOST_SEEDS:
            raise UsageError(f"--seeds {text} are too many for one command; at most {MOST_SEEDS}")
        chosen |= dict.fromkeys(these)
    return tuple(chosen)


def found(named: Sequence[str], suffixes: Sequence[str] = (SUFFIX,)) -> Iterator[str]:
    """Names and files as they are; for a folder every scenario file below it, sorted. No file comes twice."""
    if not named:
        raise UsageError(
            f"say which scenario to run: a file (*{SUFFIX}), a folder, or a name of 'ipchain list examples'\n"
            "More: ipchain list examples"
        )
    files: dict[tuple[str, str], str] = {}
    for name in named:
        if "\0" in name:
            raise UsageError("a path holds no zero byte")
        paths = [name]
        if names_a_folder(Path(name)):
            below = sorted(path for suffix in suffixes for path in Path(name).rglob(f"*{suffix}"))
            wanted = (path for path in below if path.parent == Path(name) or not _is_exclusion(path))
            paths = [str(path) for path in wanted if path.is_file() and not is_stored_input(path)]
        for path in paths:
            files.setdefault((os.path.realpath(Path(path).parent), Path(path).name), path)
    yield from files.values()


def is_stored_run(folder: Path) -> bool:
    """True for the folder of a run or comparison, even if one of its files is missing."""
    return sum((folder / name).is_file() for name in ("provenance.json", "scenario.resolved.yaml", "summary.json")) > 1


def is_archive(file: Path) -> bool:
    """True for a ZIP file, under any name, and for a file that is named like one."""
    if not file.is_file():
        return False
    try:
        with file.open("rb") as opened:
            return file.suffix.lower() == ".zip" or opened.read(4) == b"PK\x03\x04"
    except OSError:
        return False


def is_stored_input(file: Path) -> bool:
    """True for a run folder's copy of a file that its scenario named. It is not collected as a scenario."""
    return any(folder.name == "beside" and is_stored_run(folder.parent) for folder in file.parents)


def _is_exclusion(file: Path) -> bool:
    """True for a scenario of stored advice. It is meant to fail, and is collected only from its own folder."""
    return file.parent.name == EXCLUSIONS and is_stored_run(file.parent.parent)


_ANSWERED_BY_STRICT: Final = frozenset({"W601", "W660", IGNORED, SPELLING})
"""Advice that stops no run under `strict`.

Guarantees are then enforced, the run shows whether its budget holds, and neither an accepted spelling nor
what has no effect changes a verdict.
"""


def _loaded(
    wanted: Iterable[str], selection: Selection, *, strict: bool
) -> tuple[list[tuple[str, Scenario]], list[Problem]]:
    scenarios: list[tuple[str, Scenario]] = []
    problems: list[Problem] = []
    for where in wanted:
        # Files that `--only` excludes are not parsed, so their errors do not matter.
        if selection.only and Path(where).is_file() and short_name(Path(where).name) not in selection.only:
            continue
        scenario, told = examine(where, overrides=selection.overrides, allow_large=selection.allow_large)
        problems += told
        if scenario is not None:
            scenarios.append((where, scenario))
    if has_errors(problems) or (strict and any(problem.code not in _ANSWERED_BY_STRICT for problem in problems)):
        raise ScenarioError(problems)
    return scenarios, problems


def _is_chosen(scenario: Scenario, selection: Selection) -> bool:
    named = not selection.only or scenario.name in selection.only
    tagged = not selection.tags or any(tag in scenario.tags for tag in selection.tags)
    return named and tagged


def _nothing(named: Sequence[str], selection: Selection) -> str:
    limits = [f"--only {name}" for name in selection.only] + [f"--tag {tag}" for tag in selection.tags]
    chosen = f" with {' '.join(limits)}" if limits else ""
    return f"no scenario matched {' '.join(named)}{chosen}"
