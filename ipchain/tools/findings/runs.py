"""Lists the runs behind a finding: those that give its stated values, and variations of its arbitrary choices."""

import hashlib
from collections.abc import Iterator, Mapping, Sequence
from functools import lru_cache
from itertools import product
from typing import Final

from msgspec.structs import replace

from ipchain.errors import UsageError
from ipchain.scenario.files import list_shipped_scenarios
from ipchain.scenario.loader import load
from ipchain.scenario.loading.cells import load_all_cells
from ipchain.scenario.model import Scenario
from ipchain.simulator.plan import format_seeds, parse_seeds
from ipchain.tools.advice.needs.model import MODELS_BY_PREFERENCE
from ipchain.tools.findings.file import FILE_NAME, LEADER, PROTOCOL, Choices, FindingRuns, load_shipped_findings

_FIRST_VARIED_SEED: Final = 1001
"""Above the seeds of all shipped scenarios, so that no variation repeats a stated run."""
_CONSENSUS_KEYS: Final = {LEADER: "first_leader", PROTOCOL: "protocol"}


def expand_stated_runs(runs: FindingRuns) -> list[FindingRuns]:
    """Return a copy of the runs for each combination of a case with the options under `each`."""
    expanded: list[FindingRuns] = []
    for case_runs in _expand_cases(runs):
        options = _resolve_options(case_runs, runs.each)
        choices = (dict(zip(options, combination, strict=True)) for combination in product(*options.values()))
        expanded += (_apply_choice(case_runs, choice) for choice in choices)
    return expanded


def expand_variations(runs: FindingRuns, count: int) -> list[FindingRuns]:
    """Return `count` variations, each with a new seed, a case, and one option for every key of `each` and `vary`.

    A mean gets at least as many variations as it has seeds. Every option of a key is used before any is repeated, and
    a larger count only appends variations.
    """
    if any(value.mean for value in runs.values.values()):
        count = max(count, len(list_seeds(runs)))

    cases = _expand_cases(runs)
    variations = []
    for index in range(count):
        case_runs = cases[index % len(cases)]
        options = _resolve_options(case_runs, runs.each | runs.vary)
        choice = {key: _select_option(options[key], index, f"{runs.format_command()} {key}") for key in options}
        variations.append(replace(_apply_choice(case_runs, choice), seeds=format_seeds([_FIRST_VARIED_SEED + index])))
    return variations


def list_commands(runs: FindingRuns) -> list[str]:
    """List the commands that reproduce the stated values of these runs."""
    return [expanded.format_command() for expanded in expand_stated_runs(runs)]


def list_cells(runs: FindingRuns) -> list[Scenario]:
    """Load the cells that `where` selects, or the scenario itself if it is no comparison."""
    _, all_cells = _load_shipped(runs.run, runs.overrides)
    cells = [cell for cell in all_cells if runs.where.items() <= set(cell.cell)]
    if not cells:
        raise UsageError(f"{FILE_NAME}: 'where' names no cell of '{runs.run}'; 'ipchain explain {runs.run}' has them")
    return cells


def list_seeds(runs: FindingRuns) -> Sequence[int]:
    """List the seeds that the runs name, or else those of their scenario."""
    if runs.seeds:
        return parse_seeds(runs.seeds)
    scenario, _ = _load_shipped(runs.run, runs.overrides)
    return scenario.compare.seeds if scenario.compare else (scenario.seed,)


def count_cited_seeds(name: str) -> int:
    """Count the seeds on which the findings that open this scenario rest. 0 if no finding opens it."""
    findings = [finding for finding in load_shipped_findings().findings if finding.scenarios[0] == name]
    return len({seed for finding in findings for runs in finding.runs if runs.run == name for seed in list_seeds(runs)})


@lru_cache(maxsize=64)
def _load_shipped(name: str, overrides: tuple[str, ...]) -> tuple[Scenario, tuple[Scenario, ...]]:
    """Load a scenario and its cells by the full name, because a file in the working folder could shadow a short one."""
    for full_name, _ in list_shipped_scenarios(with_large=True):
        if full_name.rpartition("/")[2] == name:
            scenario = load(full_name, overrides=overrides)
            return scenario, load_all_cells(scenario)
    raise UsageError(f"{FILE_NAME}: no shipped scenario is named '{name}'; 'ipchain list examples' has them")


def _expand_cases(runs: FindingRuns) -> list[FindingRuns]:
    """Return a copy of the runs for each of their cases, or the runs themselves if they have none."""
    if not runs.cases:
        return [runs]
    return [
        replace(runs, overrides=(*runs.overrides, *case.overrides), where=runs.where | case.where, cases=())
        for case in runs.cases
    ]


def _resolve_options(runs: FindingRuns, choices: Choices) -> dict[str, Sequence[str]]:
    """Replace `all` by the scenario's validators, or by the built-in protocols."""
    options: dict[str, Sequence[str]] = {}
    for key, listed_options in choices.items():
        if listed_options != "all":
            options[key] = listed_options
        elif key == LEADER:
            options[key] = list_cells(runs)[0].consensus.validators
        else:
            options[key] = [model for model in MODELS_BY_PREFERENCE if model != "standby"]
    return options


def _select_option(options: Sequence[str], index: int, salt: str) -> str:
    """Cycle through the options, in a new order each time, so that different keys do not move in step."""
    cycle, position = divmod(index, len(options))
    return sorted(options, key=lambda option: hashlib.sha256(f"{salt} {cycle} {option}".encode()).digest())[position]


def _apply_choice(runs: FindingRuns, choice: Mapping[str, str]) -> FindingRuns:
    overrides = (f"{path}={option}" for key, option in choice.items() for path in _iter_paths(runs, key))
    return replace(runs, overrides=(*runs.overrides, *overrides), each={}, vary={})


def _iter_paths(runs: FindingRuns, key: str) -> Iterator[str]:
    """Yield the paths that a key sets. A comparison of protocols has a leader in each of its variants."""
    if key not in _CONSENSUS_KEYS:
        yield key
        return
    for variant in dict.fromkeys(dict(cell.cell).get("consensus") for cell in list_cells(runs)):
        section = f"variants.consensus.{variant}" if variant else "consensus"
        yield f"{section}.{_CONSENSUS_KEYS[key]}"
