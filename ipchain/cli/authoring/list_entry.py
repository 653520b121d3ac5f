"""The form that all lists of `ipchain list` share."""

from collections.abc import Mapping
from dataclasses import dataclass

JsonValue = str | int | None | list[str] | dict[str, "JsonValue"]


@dataclass(frozen=True, slots=True)
class ListEntry:
    """One entry of a list: its name, a sentence for people, and the values for JSON."""

    name: str
    sentence: str
    values: Mapping[str, JsonValue]
