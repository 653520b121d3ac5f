"""Translates a parameter sweep into overrides of a scenario's `variants` and `compare` sections.

The variants are those that the key `sweep` of a file gives (`ipchain.scenario.reading.sweeps`).
"""

import re
from collections.abc import Iterable, Mapping
from dataclasses import replace
from math import prod
from typing import NamedTuple

from ipchain.api.scenario_data import to_yaml_data
from ipchain.errors import UsageError
from ipchain.problems import (
    PYTHON_SWEEP_SOURCE,
    SPELLING_CODE,
    Position,
    Problem,
    ScenarioError,
    Source,
    has_errors,
    in_order,
)
from ipchain.scenario import model
from ipchain.scenario.loader import parse_written_tree
from ipchain.scenario.reading.sweeps import SWEEP_CONFLICT_CODE
from ipchain.scenario.reading.translation import VARIANTS, translate_setting
from ipchain.scenario.sections.comparison import MAX_CELLS, MAX_COMBINATIONS
from ipchain.scenario.yaml.tree import MapNode
from ipchain.scenario.yaml.writing import YamlData, format_inline_yaml
from ipchain.simulator.comparisons.swept import read_stated_settings


class ExpandedSweep(NamedTuple):
    """The overrides that add a sweep's finished variants, and the warnings that merging them gave."""

    overrides: tuple[str, ...] = ()
    warnings: tuple[Problem, ...] = ()


def expand_sweep(
    scenario: model.Scenario, values: Mapping[str, Iterable[object]], *, allow_large: bool
) -> ExpandedSweep:
    """Build the overrides that vary each path over its values. Raises UsageError and ScenarioError."""
    if not isinstance(values, Mapping):
        raise UsageError("sweep takes paths with their values: sweep({'network.loss': ['0 %', '1 %']})")
    values_by_path = {translate_setting(str(path)): _parse_values(path, choices) for path, choices in values.items()}

    cell_count = prod(map(len, values_by_path.values()))
    if cell_count > MAX_COMBINATIONS:
        raise UsageError(f"{cell_count:,} combinations are more than {MAX_COMBINATIONS:,}")
    if cell_count > MAX_CELLS and not allow_large:
        raise UsageError(f"{cell_count:,} cells are more than {MAX_CELLS}; sweep less, or load with allow_large=True")

    swept_keys = dict.fromkeys(path.partition(".")[0] for path in values_by_path)
    for axis in scenario.compare.axes if scenario.compare else ():
        if axis.key in swept_keys:
            raise UsageError(f"'{axis.key}' varies already; name all its paths in one sweep")
    for key in swept_keys:
        if VARIANTS.find_key(key) is None:
            raise UsageError(f"a scenario has no key '{key}'; 'ipchain explain {key}' may know which is meant")
    if not swept_keys:
        return ExpandedSweep()

    # The sweep replaces any unused variants of its keys.
    removals = {key: f"variants.{key}={{}}" for key in swept_keys}
    sweep = f"sweep={format_inline_yaml({**values_by_path})}"
    settings, report = read_stated_settings(scenario, (*removals.values(), "sweep={}", sweep))
    for problem in report.problems:
        if problem.code == SWEEP_CONFLICT_CODE:
            raise UsageError("; ".join(filter(None, (problem.message, problem.note))))
    if has_errors(report.problems):
        raise ScenarioError(in_order(report.problems))

    warnings = []
    for problem in in_order(report.problems):
        spot = problem.spot
        if problem.code != SPELLING_CODE and spot.source.lines == (sweep,):
            position = Position(Source(PYTHON_SWEEP_SOURCE, (sweep,)), spot.line, spot.column, spot.length)
            warnings.append(replace(problem, spot=position))

    unused_variants = read_stated_settings(scenario)[0].get("variants", {})
    variants_by_key = settings["variants"]
    assert isinstance(variants_by_key, dict), variants_by_key
    overrides = list_implied_axes(scenario)
    for key in swept_keys:
        if key in unused_variants:
            overrides.append(removals[key])
        overrides.append(f"variants.{key}={format_inline_yaml(variants_by_key[key])}")
        overrides.append(f"compare.axes.{key}={format_inline_yaml([*variants_by_key[key]])}")
    return ExpandedSweep(tuple(overrides), tuple(warnings))


def list_implied_axes(scenario: model.Scenario) -> list[str]:
    """List overrides that state the axes which the file leaves implied. Setting one axis would drop the others."""
    compare = parse_written_tree(scenario).get("compare") if scenario.compare else None
    if scenario.compare is None or not isinstance(compare, MapNode) or compare.get("axes") is not None:
        return []
    return [f"compare.axes.{axis.key}={format_inline_yaml([*axis.variants])}" for axis in scenario.compare.axes]


def _parse_values(path: object, choices: object) -> list[YamlData]:
    """Validate a path and its values, and drop repeated values."""
    if not isinstance(path, str) or not re.fullmatch(r"[\w.-]+", path):
        raise UsageError(f"{path!r} is no path of keys, such as 'network.loss'")
    values = to_yaml_data(choices)
    if not isinstance(values, list) or not values:
        raise UsageError(f"'{path}' needs a list of values, such as [1, 2]")
    return list({format_inline_yaml(value): value for value in values}.values())
