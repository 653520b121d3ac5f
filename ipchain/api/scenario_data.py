"""Converts Python values to the YAML of a scenario file, in which every scalar is text."""

from collections.abc import Iterable, Mapping
from datetime import date, timedelta
from decimal import Decimal
from numbers import Number
from pathlib import PurePath
from typing import Final

from ipchain.api.arguments import to_python_value
from ipchain.errors import UsageError
from ipchain.scenario.describing.portable import make_portable
from ipchain.scenario.reading.figures import format_duration
from ipchain.scenario.yaml.guard import MAX_NESTING_DEPTH
from ipchain.scenario.yaml.writing import YamlData, format_yaml_document

_DEFAULTS: Final = {"ipchain": 1, "title": "A scenario written in Python"}


def to_yaml_data(value: object, depth: int = 0) -> YamlData:
    """Convert a value to nested lists, dicts and strings. A key whose value is None is left out. Raises UsageError."""
    if depth > MAX_NESTING_DEPTH:
        raise UsageError(f"this value is nested more than {MAX_NESTING_DEPTH} levels deep, or contains itself")

    value = to_python_value(value)
    match value:
        case bool():
            return "yes" if value else "no"
        case float():
            return str(int(value)) if value.is_integer() else format(Decimal(str(value)), "f")
        case timedelta():
            return format_duration(value // timedelta(microseconds=1))
        case PurePath():
            return value.as_posix()
        case str() | Number() | date():
            return str(value)
        case Mapping():
            return {str(key): to_yaml_data(child, depth + 1) for key, child in value.items() if child is not None}
        case set() | frozenset():
            return sorted((to_yaml_data(element, depth + 1) for element in value), key=str)
        case Iterable() if not isinstance(value, bytes):
            return [to_yaml_data(element, depth + 1) for element in value]
        case _:
            raise UsageError(f"{value!r} is no value of a scenario; write a number, a list, or text such as '30 s'")


def format_scenario_yaml(scenario: Mapping[str, object]) -> str:
    """Format a mapping as a scenario file. The keys `ipchain` and `title` have defaults. Raises UsageError."""
    defaults = {"ipchain": 1} if "extends" in scenario else _DEFAULTS
    data = to_yaml_data({**defaults, **scenario})
    assert isinstance(data, dict)
    return make_portable(format_yaml_document(data))
