"""Turns the files, seeds and selection flags of a command into the runs and comparisons to execute.

All candidate files are loaded before the first run, so an error in any of them stops the command before anything runs.
"""

import os
from collections.abc import Callable, Iterable, Iterator, Sequence
from pathlib import Path
from typing import Final

from msgspec import Struct

from ipchain.errors import NothingToRun, UsageError
from ipchain.foundation.folder_search import find_files, has_suffix, is_foreign_folder, is_skipped_folder, is_stored_run
from ipchain.foundation.scenario_search import NEEDS_SUFFIXES, is_scenario_file, strip_scenario_suffix
from ipchain.foundation.suggestions import did_you_mean
from ipchain.foundation.user_files import note_lookup
from ipchain.problems import InvalidValue, Problem, ScenarioError, has_errors
from ipchain.scenario.checking.ignored import build_ignored_override_warning, split_override_path
from ipchain.scenario.checking.warning_codes import fails_strict, is_shown_with_run
from ipchain.scenario.files import EXCLUSIONS_FOLDER, SUFFIX, names_a_folder
from ipchain.scenario.loader import examine
from ipchain.scenario.loading.cells import load_all_cells
from ipchain.scenario.model import Scenario
from ipchain.scenario.modes.live import find_live_warnings
from ipchain.scenario.modes.table import build_flag_use, refuse
from ipchain.scenario.reading.scalars import parse_seed_option, parse_seed_range
from ipchain.scenario.reading.translation import translate_setting
from ipchain.scenario.sections.cells import applies_to_cell
from ipchain.scenario.sections.comparison import Cell, ComparisonPlan

MAX_SEEDS: Final = 10_000
MAX_RUNS: Final = 10_000


class PlannedRun(Struct, frozen=True):
    """One run: the path or name of its scenario, its seed and its overrides. `allow_large` lifts the size limits."""

    scenario: str
    seed: int
    overrides: tuple[str, ...] = ()
    allow_large: bool = False


class RunSelection(Struct, frozen=True):
    """The command-line flags that select and modify the named scenarios."""

    seeds: tuple[int, ...] = ()
    overrides: tuple[str, ...] = ()
    scenario_names: tuple[str, ...] = ()
    tags: tuple[str, ...] = ()
    allow_large: bool = False
    cell_filters: tuple[str, ...] = ()


class PlannedComparison(Struct, frozen=True):
    """One comparison, with the cells and seeds to run.

    `name_or_path` is the file as the user named it, `scenario` the baseline, and `plan` its `compare` section.
    """

    name_or_path: str
    scenario: Scenario
    plan: ComparisonPlan
    cells: tuple[Cell, ...]
    seeds: tuple[int, ...]
    selection: RunSelection
    command: str = ""
    """For a repeated comparison: the command that originally produced it."""

    @property
    def run_count(self) -> int:
        """The number of runs, including the extra seeds of individual cells."""
        return sum(len(self.plan.seeds_of(cell.name, self.seeds)) for cell in self.cells)

    def load_cells(self) -> list[Scenario]:
        """Load the scenario of each selected cell."""
        choices = {cell.choice for cell in self.cells}
        return [cell for cell in load_all_cells(self.scenario, allow_large=True) if cell.cell in choices]


Plan = tuple[tuple[PlannedRun, Scenario], ...]
"""Runs in order, each with its scenario as loaded; several seeds share one scenario."""


def plan_runs(
    named: Sequence[str],
    selection: RunSelection,
    *,
    strict: bool = False,
    is_live: bool = False,
    has_processes: bool = False,
    on_corrections: Callable[[Sequence[Problem]], None] | None = None,
) -> tuple[Plan, tuple[PlannedComparison, ...]]:
    """Load the named scenarios, and list the selected runs and comparisons in order.

    `has_processes` says whether the offices of a live run are separate processes.
    `on_corrections` receives the warnings of the selected scenarios that bear on the result, and those on spellings.
    Raises ScenarioError with the problems of all files (under `strict`, also for most warnings), and
    NothingToRun if a folder, name or tag selects no scenario.
    """
    selected, warnings = _load_scenarios(find_scenario_files(named), selection, strict=strict)
    if on_corrections is not None:
        warnings += _find_overruled(selection)
        for _, scenario in selected if is_live else ():
            warnings += find_live_warnings(scenario, has_processes=has_processes)
        on_corrections([warning for warning in dict.fromkeys(warnings) if is_shown_with_run(warning)])

    if unmatched := _list_unmatched_filters([scenario for _, scenario in selected], selection):
        raise NothingToRun(f"no scenario matched {' '.join(named)} with {' '.join(unmatched)}")

    runs = []
    comparisons = []
    for location, scenario in selected:
        if scenario.compare is None:
            for seed in selection.seeds or (scenario.seed,):
                run = PlannedRun(location, seed, selection.overrides, selection.allow_large)
                runs.append((run, scenario))
        else:
            from ipchain.simulator.comparisons.swept import resolve_cell_filter  # noqa: PLC0415 - only for comparisons

            cell_filters = [resolve_cell_filter(scenario, text) for text in selection.cell_filters]
            cells = select_cells(scenario.compare, cell_filters)
            cell_seeds = selection.seeds or scenario.compare.seeds
            comparisons.append(PlannedComparison(location, scenario, scenario.compare, cells, cell_seeds, selection))

    if selection.cell_filters and not comparisons:
        refuse([build_flag_use("--where", f"--where {selection.cell_filters[0]}")], "single run")
    run_count = len(runs) + sum(len(comparison.cells) * len(comparison.seeds) for comparison in comparisons)
    if run_count > MAX_RUNS and not selection.allow_large:
        raise UsageError(f"{run_count} runs are too many for one command; at most {MAX_RUNS}. Split the seeds.")
    return tuple(runs), tuple(comparisons)


def _find_overruled(selection: RunSelection) -> Iterator[Problem]:
    """Find the overrides that another option of the command leaves without effect. Printed commands have both."""
    for override in selection.overrides:
        if selection.seeds and split_override_path(override) in (["seed"], ["compare", "seeds"]):
            yield build_ignored_override_warning(override, "--seed or --seeds takes precedence")


def select_cells(comparing: ComparisonPlan, where: Sequence[str]) -> tuple[Cell, ...]:
    """Select the cells that match the `--where axis=variant` options. Options on the same axis are alternatives.

    Raises UsageError for an unknown axis or variant, and NothingToRun if an option matches no selected cell.
    """
    selected_variants: dict[str, tuple[str, ...]] = {}
    known_variants = {
        axis.key: tuple(dict(cell.choice)[axis.key] for cell in comparing.cells) for axis in comparing.axes
    }
    for text in where:
        axis, equals, variant = (part.strip() for part in text.partition("="))
        axis = translate_setting(axis)
        if "," in variant:
            separate_options = " ".join(f"--where {part.strip()}" for part in text.split(","))
            raise UsageError(f"--where {text}: one choice each; repeat the option: {separate_options}")
        if not equals or axis not in known_variants:
            hint = did_you_mean(axis, known_variants) or f"axes: {', '.join(known_variants)}"
            raise UsageError(f"--where {text}: write it like 'axis=variant'; {hint}")
        if variant not in known_variants[axis]:
            variant_list = f"variants: {', '.join(dict.fromkeys(known_variants[axis]))}"
            hint = did_you_mean(variant, known_variants[axis]) or variant_list
            raise UsageError(f"--where {text}: no cell of this comparison has '{variant}'; {hint}")
        selected_variants[axis] = (*selected_variants.get(axis, ()), variant)

    cells = tuple(cell for cell in comparing.cells if applies_to_cell(selected_variants, cell.choice))
    matched = {pair for cell in cells for pair in cell.choice}
    options = ((axis, variant) for axis, variants in selected_variants.items() for variant in variants)
    if unmatched := [f"--where {axis}={variant}" for axis, variant in options if (axis, variant) not in matched]:
        raise NothingToRun(f"no cell matched {' '.join(unmatched)}")
    return cells


def parse_seeds(text: str) -> tuple[int, ...]:
    """Parse seeds such as `7-7`, `1-30` or `1-10,42`. Ranges are inclusive, order is kept and repeats are dropped."""
    unique_seeds: dict[int, None] = {}
    for part in text.split(","):
        part_seeds = parse_seed_range(part) if "," in text else parse_seed_option(part)
        if isinstance(part_seeds, InvalidValue):
            raise UsageError(f"--seeds {text}: {part_seeds.message}; {part_seeds.note}")
        if len(unique_seeds) + len(part_seeds) > MAX_SEEDS:
            raise UsageError(f"--seeds {text} are too many for one command; at most {MAX_SEEDS}")
        unique_seeds |= dict.fromkeys(part_seeds)
    return tuple(unique_seeds)


def format_seeds(seeds: Sequence[int]) -> str:
    """Format seeds for `--seeds`, consecutive ones as ranges."""
    if len(seeds) == 1 and seeds[0] > 1:
        return f"{seeds[0]}-{seeds[0]}"
    ranges: list[tuple[int, int]] = []
    for seed in seeds:
        first = ranges.pop()[0] if ranges and ranges[-1][1] == seed - 1 else seed
        ranges.append((first, seed))
    return ",".join(str(first) if first == last else f"{first}-{last}" for first, last in ranges)


def find_scenario_files(named: Sequence[str], *, with_needs: bool = False) -> Iterator[str]:
    """Yield each name or file as given, and for a folder its scenario files, recursively and sorted.

    No file is yielded twice. `with_needs` adds the needs files. Raises NothingToRun for a folder without any.
    """
    if not named:
        raise UsageError(
            f"say which scenario to run: a file (*{SUFFIX}), a folder, or a name of 'ipchain list examples'\n"
            "More: ipchain list examples"
        )

    paths_by_location: dict[tuple[str, str], str] = {}
    for name in named:
        if "\0" in name:
            raise UsageError("a path holds no zero byte")
        paths = _list_scenarios_in(Path(name), with_needs=with_needs) if names_a_folder(Path(name)) else [name]
        if not paths:
            raise NothingToRun(f"no scenario matched {name}")
        for path in paths:
            location = (os.path.realpath(Path(path).parent), Path(path).name)
            paths_by_location.setdefault(location, path)
    yield from paths_by_location.values()


def find_skipped_scenarios(named: Sequence[str], *, with_needs: bool = False) -> list[str]:
    """Find the user's own scenarios that `find_scenario_files` leaves out, in environments and caches."""
    paths: dict[str, None] = {}
    selected_paths = set(map(os.path.realpath, named))
    for folder in filter(names_a_folder, map(Path, named)):
        paths |= dict.fromkeys(_list_scenarios_in(folder, is_foreign_folder, with_needs=with_needs))
        selected_paths.update(map(os.path.realpath, _list_scenarios_in(folder, with_needs=with_needs)))
    return [path for path in paths if os.path.realpath(path) not in selected_paths]


def _list_scenarios_in(
    folder: Path, is_skipped: Callable[[Path], bool] = is_skipped_folder, *, with_needs: bool
) -> list[str]:
    note_lookup(folder)
    paths = []
    for path in find_files(folder, is_skipped=is_skipped):
        if not is_scenario_file(path, folder) and not (with_needs and has_suffix(path.name, NEEDS_SUFFIXES)):
            continue
        if path.is_file() and not is_stored_input(path) and (path.parent == folder or not _is_exclusion(path)):
            paths.append(str(path))
    return paths


def is_stored_input(file: Path) -> bool:
    """Return whether this is a run folder's copy of a file that its scenario referred to, and so no scenario to run."""
    return any(folder.name == "beside" and is_stored_run(folder.parent) for folder in file.parents)


def _is_exclusion(file: Path) -> bool:
    """Return whether this is a scenario with which stored advice demonstrates an exclusion.

    Such a scenario is meant to fail, so it is collected only if its own folder is named.
    """
    return file.parent.name == EXCLUSIONS_FOLDER and is_stored_run(file.parent.parent)


def _load_scenarios(
    locations: Iterable[str], selection: RunSelection, *, strict: bool
) -> tuple[list[tuple[str, Scenario]], list[Problem]]:
    """Return the selected scenarios and their warnings. A problem in any other file can stop the command too."""
    scenarios: list[tuple[str, Scenario]] = []
    problems: list[Problem] = []
    selected_warnings: list[Problem] = []
    for location in locations:
        # Files that `--only` excludes are not parsed, so their errors do not matter.
        if (
            selection.scenario_names
            and Path(location).is_file()
            and strip_scenario_suffix(Path(location).name) not in selection.scenario_names
        ):
            continue
        scenario, file_problems = examine(location, overrides=selection.overrides, allow_large=selection.allow_large)
        problems += file_problems
        if scenario is not None and _is_selected(scenario, selection):
            scenarios.append((location, scenario))
            selected_warnings += file_problems

    if has_errors(problems) or (strict and fails_strict(problems, "run")):
        raise ScenarioError(problems)
    return scenarios, selected_warnings


def _is_selected(scenario: Scenario, selection: RunSelection) -> bool:
    matches_name = not selection.scenario_names or scenario.name in selection.scenario_names
    matches_tag = not selection.tags or any(tag in scenario.tags for tag in selection.tags)
    return matches_name and matches_tag


def _list_unmatched_filters(selected: Sequence[Scenario], selection: RunSelection) -> list[str]:
    """List each `--only` and `--tag` that none of the selected scenarios matches."""
    names = {scenario.name for scenario in selected}
    tags = {tag for scenario in selected for tag in scenario.tags}
    unmatched_names = [f"--only {name}" for name in selection.scenario_names if name not in names]
    return [*unmatched_names, *(f"--tag {tag}" for tag in selection.tags if tag not in tags)]
