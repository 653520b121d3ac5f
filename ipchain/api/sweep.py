"""Translates a parameter sweep into overrides of a scenario's `variants` and `compare` sections.

Paths below one top-level key share one axis, whose variants are all combinations of their values.
"""

import re
from collections.abc import Iterable, Iterator, Mapping
from itertools import count, product
from math import prod

from ipchain.api.scenario_data import to_yaml_data
from ipchain.errors import UsageError
from ipchain.experiment.comparisons.swept import read_stated_settings
from ipchain.problems import ScenarioError, has_errors
from ipchain.scenario import model
from ipchain.scenario.reading.translation import translate_setting
from ipchain.scenario.sections.comparison import MAX_CELLS, MAX_COMBINATIONS
from ipchain.scenario.yaml.writing import YamlData, format_inline_yaml


def build_sweep_overrides(
    scenario: model.Scenario, values: Mapping[str, Iterable[object]], *, allow_large: bool
) -> Iterator[str]:
    """Yield the overrides that vary each path over its values. Raises UsageError and ScenarioError."""
    if not isinstance(values, Mapping):
        raise UsageError("sweep takes paths with their values: sweep({'network.loss': ['0 %', '1 %']})")
    values_by_path = {translate_setting(str(path)): _parse_values(path, choices) for path, choices in values.items()}

    cell_count = prod(map(len, values_by_path.values()))
    if cell_count > MAX_COMBINATIONS:
        raise UsageError(f"{cell_count:,} combinations are more than {MAX_COMBINATIONS:,}")
    if cell_count > MAX_CELLS and not allow_large:
        raise UsageError(f"{cell_count:,} cells are more than {MAX_CELLS}; sweep less, or load with allow_large=True")

    existing_axes = {axis.key for axis in scenario.compare.axes} if scenario.compare else set()
    for key in dict.fromkeys(path.partition(".")[0] for path in values_by_path):
        if key in existing_axes:
            raise UsageError(f"'{key}' varies already; name all its paths in one sweep")
        paths = [path for path in values_by_path if path.partition(".")[0] == key]
        variants: dict[str, YamlData] = {}
        for combination in product(*(values_by_path[path] for path in paths)):
            variant = _build_variant(scenario, key, dict(zip(paths, combination, strict=True)))
            variants[_name_variant(combination, variants)] = variant
        yield f"variants.{key}={format_inline_yaml(variants)}"
        yield f"compare.axes.{key}={format_inline_yaml([*variants])}"


def _parse_values(path: object, choices: object) -> list[YamlData]:
    """Validate a path and its values, and drop repeated values."""
    if not isinstance(path, str) or not re.fullmatch(r"[\w.-]+", path):
        raise UsageError(f"{path!r} is no path of keys, such as 'network.loss'")
    values = to_yaml_data(choices)
    if not isinstance(values, list) or not values:
        raise UsageError(f"'{path}' needs a list of values, such as [1, 2]")
    return list({format_inline_yaml(value): value for value in values}.values())


def _build_variant(scenario: model.Scenario, key: str, values_by_path: Mapping[str, YamlData]) -> YamlData:
    """Apply these values to the scenario, and return its resulting section `key`."""
    data, report = read_stated_settings(
        scenario, tuple(f"{path}={format_inline_yaml(value)}" for path, value in values_by_path.items())
    )
    if has_errors(report.problems):
        raise ScenarioError(report.problems)
    if key != "ledgers" and scenario.ledgers and data["ledgers"] != read_stated_settings(scenario)[0]["ledgers"]:
        raise UsageError(f"ledgers have their own '{key}' here; vary 'ledgers.NAME.{next(iter(values_by_path))}'")
    if key not in data:
        raise UsageError(f"a scenario has no key '{key}'; 'ipchain explain {key}' may know which is meant")
    if key == "steps" and any(step.confidential for step in scenario.steps):
        raise UsageError("steps with confidential texts cannot vary, because results record what varies")
    return data[key]


def _name_variant(combination: Iterable[YamlData], existing_variants: Mapping[str, YamlData]) -> str:
    """Derive an unused name from the values, such as `10ms` for `10 ms`. Use a number if they give no name."""
    words = (re.sub(r"(?<=\d) ", "", value) if isinstance(value, str) else "" for value in combination)
    slug = re.sub(r"[^a-z0-9]+", "-", "-".join(words).lower())
    slug = slug.strip("-")[:40].removeprefix("x-")
    if slug and slug not in existing_variants:
        return slug

    numbered_names = (f"{slug}-{number}".lstrip("-") for number in count(2 if slug else 1))
    return next(name for name in numbered_names if name not in existing_variants)
