"""A sweep as the `variants` and `compare` of a scenario.

Paths below one top-level key share one axis, whose variants are all their combinations.
"""

import re
from collections.abc import Iterable, Iterator, Mapping
from itertools import count, product
from math import prod

from ipchain.api.scenario_data import data_of
from ipchain.errors import UsageError
from ipchain.experiment.comparisons.swept import written
from ipchain.problems import ScenarioError, has_errors
from ipchain.scenario import model
from ipchain.scenario.reading.binding import ALIASES
from ipchain.scenario.sections.comparison import MOST_CELLS, MOST_COMBINATIONS
from ipchain.scenario.yaml.writing import Data, one_line


def sweep_overrides(
    scenario: model.Scenario, values: Mapping[str, Iterable[object]], *, allow_large: bool
) -> Iterator[str]:
    """The overrides that vary each path over its values. Raises UsageError and ScenarioError."""
    if not isinstance(values, Mapping):
        raise UsageError("sweep takes paths with their values: sweep({'network.loss': ['0 %', '1 %']})")
    listed = {_resolve_alias(str(path)): _values(path, several) for path, several in values.items()}
    if (cells := prod(map(len, listed.values()))) > MOST_COMBINATIONS:
        raise UsageError(f"{cells:,} combinations are more than {MOST_COMBINATIONS:,}")
    if cells > MOST_CELLS and not allow_large:
        raise UsageError(f"{cells:,} cells are more than {MOST_CELLS}; sweep less, or load with allow_large=True")
    varied = {axis.key for axis in scenario.compare.axes} if scenario.compare else set()
    for key in dict.fromkeys(path.partition(".")[0] for path in listed):
        if key in varied:
            raise UsageError(f"'{key}' varies already; name all its paths in one sweep")
        paths = [path for path in listed if path.partition(".")[0] == key]
        variants: dict[str, Data] = {}
        for chosen in product(*(listed[path] for path in paths)):
            variants[_name(chosen, variants)] = _variant(scenario, key, dict(zip(paths, chosen, strict=True)))
        yield f"variants.{key}={one_line(variants)}"
        yield f"compare.axes.{key}={one_line([*variants])}"


def _resolve_alias(path: str) -> str:
    key, dot, rest = path.partition(".")
    return f"{ALIASES.get(key, key)}{dot}{rest}"


def _values(path: object, several: object) -> list[Data]:
    if not isinstance(path, str) or not re.fullmatch(r"[\w.-]+", path):
        raise UsageError(f"{path!r} is no path of keys, such as 'network.loss'")
    values = data_of(several)
    if not isinstance(values, list) or not values:
        raise UsageError(f"'{path}' needs a list of values, such as [1, 2]")
    return list({one_line(value): value for value in values}.values())


def _variant(scenario: model.Scenario, key: str, chosen: Mapping[str, Data]) -> Data:
    data, report = written(scenario, tuple(f"{path}={one_line(value)}" for path, value in chosen.items()))
    if has_errors(report.problems):
        raise ScenarioError(report.problems)
    if key != "ledgers" and scenario.ledgers and data["ledgers"] != written(scenario)[0]["ledgers"]:
        raise UsageError(f"ledgers have their own '{key}' here; vary 'ledgers.NAME.{next(iter(chosen))}'")
    if key not in data:
        raise UsageError(f"a scenario has no key '{key}'; 'ipchain explain {key}' may know which is meant")
    if key == "steps" and any(step.confidential for step in scenario.steps):
        raise UsageError("steps with confidential texts cannot vary, because results record what varies")
    return data[key]


def _name(chosen: Iterable[Data], taken: Mapping[str, Data]) -> str:
    """`10ms` for `10 ms`; a number where the values give no short name."""
    words = (re.sub(r"(?<=\d) ", "", one) if isinstance(one, str) else "" for one in chosen)
    plain = re.sub(r"[^a-z0-9]+", "-", "-".join(words).lower()).strip("-")[:40].removeprefix("x-")
    numbered = (f"{plain}-{number}".lstrip("-") for number in count(2 if plain else 1))
    return plain if plain and plain not in taken else next(name for name in numbered if name not in taken)
