"""The settings in which the cells of a comparison differ, as the file writes them and as numbers."""

import re
from collections.abc import Iterator, Mapping
from fractions import Fraction
from math import prod
from typing import Final

from msgspec import Struct

from ipchain.scenario.model import Scenario
from ipchain.scenario.reading.corrections import corrected
from ipchain.scenario.reading.overrides import extended, overridden
from ipchain.scenario.reading.parsed import ProblemReport
from ipchain.scenario.reading.repair import repaired_tree
from ipchain.scenario.reading.scalars import SCALARS, ScalarName
from ipchain.scenario.yaml.tree import ListNode, MapNode, Node, ScalarNode
from ipchain.scenario.yaml.writing import Data

Settings = dict[str, dict[str, str]]
"""For each setting that varies, its value in each cell."""

_UNITS: Final[Mapping[ScalarName, str]] = {
    "duration": "us",
    "rate": "per_s",
    "share": "share",
    "size": "bytes",
    "speed": "bits_per_s",
    "cost": "ps",
}
"""The kinds of amounts, with the unit that their readers give."""


class Swept(Struct, frozen=True):
    """A setting below `axis` that is a number. A cell whose variant does not write it has none."""

    axis: str
    path: str
    unit: str
    values: Mapping[str, float]
    is_everywhere: bool

    @property
    def name(self) -> str:
        """`network.delay_us`, `offices_count`: never the name of an axis."""
        unit = self.unit or ("count" if self.path == self.axis else "")
        return f"{self.path}_{unit}" if unit else self.path


def settings_of(scenario: Scenario, cells: Mapping[str, Scenario]) -> Settings:
    """What varies: the paths of an axis if its variants are exactly their combinations, else the axis itself."""
    settings = Settings()
    for axis, paths in _varied(scenario, cells):
        names = {cell: dict(one.cell)[axis] for cell, one in cells.items()}
        is_grid = prod(len(set(values.values())) for values in paths.values()) == len(set(names.values()))
        is_whole = all(len(values) == len(cells) for values in paths.values())
        settings |= paths if paths and is_grid and is_whole else {axis: names}
    return settings


def numbers_of(scenario: Scenario, cells: Mapping[str, Scenario]) -> Iterator[Swept]:
    """The settings that are amounts of one kind, and not the same in all cells that write them."""
    for axis, paths in _varied(scenario, cells):
        for path, texts in paths.items():
            for unit, values in _readings(texts):
                if len(values) == len(texts):
                    if len(set(values.values())) > 1:
                        yield Swept(axis, path, unit, values, len(values) == len(cells))
                    break


def _readings(texts: Mapping[str, str]) -> Iterator[tuple[str, dict[str, float]]]:
    """For each unit, the texts that can be read in it."""
    yield "", {cell: float(text) for cell, text in texts.items() if re.fullmatch(r"-?\d+(\.\d+)?", text)}
    for kind, unit in _UNITS.items():
        read = {cell: SCALARS[kind].read(text) for cell, text in texts.items()}
        yield unit, {cell: float(value) for cell, value in read.items() if isinstance(value, int | Fraction)}


def _varied(scenario: Scenario, cells: Mapping[str, Scenario]) -> Iterator[tuple[str, Settings]]:
    """Each axis, with the paths below it that are not written alike in all cells."""
    variants = written(scenario)[0].get("variants")
    for axis in scenario.compare.axes if scenario.compare else ():
        group = variants.get(axis.key) if isinstance(variants, dict) else None
        paths = Settings()
        for cell, one in cells.items():
            variant = group.get(dict(one.cell)[axis.key], []) if isinstance(group, dict) else []
            for path, text in _leaves(axis.key, variant):
                paths.setdefault(path, {})[cell] = text
        yield (
            axis.key,
            {path: texts for path, texts in paths.items() if len(texts) < len(cells) or len(set(texts.values())) > 1},
        )


def _leaves(path: str, data: Data) -> Iterator[tuple[str, str]]:
    if isinstance(data, str):
        yield path, data
    elif isinstance(data, dict):
        for key, value in data.items():
            yield from _leaves(f"{path}.{key}", value)
    else:
        for number, value in enumerate(data):
            yield from _leaves(f"{path}.{value.get('id', number) if isinstance(value, dict) else number}", value)


def written(scenario: Scenario, more: tuple[str, ...] = ()) -> tuple[dict[str, Data], ProblemReport]:
    """What the scenario states, with its base, its overrides and `more` of them; and the problems of these."""
    report = ProblemReport()
    tree = repaired_tree(scenario.source, scenario.path, allow_large=True)[0]
    assert isinstance(tree, MapNode)
    if isinstance(named := tree.get("extends"), ScalarNode):
        base = repaired_tree(dict(scenario.beside)[named.text], named.text, allow_large=True)[0]
        assert isinstance(base, MapNode)
        tree = extended(base, tree)
    data = _data(corrected(overridden(tree, (*scenario.overrides, *more), report), report))
    assert isinstance(data, dict)
    return data, report


def _data(node: Node) -> Data:
    match node:
        case ScalarNode():
            return node.text
        case ListNode():
            return [_data(item) for item in node.items]
        case MapNode():
            return {entry.key.text: _data(entry.value) for entry in node.entries}
