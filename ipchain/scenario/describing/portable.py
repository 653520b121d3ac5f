"""Quote a generated scenario for other YAML readers, by the type of each key: `right: "no"`, but `upheld: no`."""

from functools import partial
from typing import Final

from ipchain.scenario.reading.binding import KeyGroup, ListOf, OneOf, Scalar, Shape, ShapeByYamlForm
from ipchain.scenario.reading.scalars import ScalarName
from ipchain.scenario.reading.translation import translate_path
from ipchain.scenario.sections.top_level import TOP_LEVEL_KEYS
from ipchain.scenario.yaml.parser import KeyPath
from ipchain.scenario.yaml.portable import ValueType, quote_ambiguous_scalars

_TEXT_KINDS: Final[frozenset[ScalarName]] = frozenset({
    "text", "name", "party", "party-or-office", "right", "new-right", "step", "fault", "ledger", "link", "axis-cell",
    "identifier", "path", "switch", "change",
})  # fmt: skip
"""The kinds that are text even if they look like a number or a date."""


def make_portable(text: str, top: KeyGroup = TOP_LEVEL_KEYS) -> str:
    """Quote what YAML 1.1 would misread in a scenario, or in another file with the keys `top`."""
    return quote_ambiguous_scalars(text, partial(_find_type, top))


def _find_type(top: KeyGroup, path: KeyPath) -> ValueType:
    if "assume" in path:  # legal facts are declared as text, but many are booleans
        return "any"
    _, shape = translate_path(path, top)
    return _classify_shape(shape)


def _classify_shape(shape: Shape | None) -> ValueType:
    match shape:
        case ShapeByYamlForm():
            return _classify_shape(shape.scalar_shape or shape.list_shape)
        case ListOf():
            return _classify_shape(shape.item_shape)
        case Scalar(kind="yes-no") | OneOf(noun="switch"):
            return "boolean"
        case Scalar(kind="setting-value"):
            return "any"
        case Scalar():
            return "text" if shape.kind in _TEXT_KINDS else "number-or-date"
        case OneOf():
            return "text"
    return "any"
