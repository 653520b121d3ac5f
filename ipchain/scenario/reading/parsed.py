"""Typed values with their positions, as `reader` returns them, and the report that collects problems."""

import re
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass
from typing import Final, TypeVar, assert_never

from msgspec import Struct

from ipchain.plugins.plugin import Plugin
from ipchain.problems import Edit, InvalidValue, Position, Problem
from ipchain.scenario.yaml.tree import ScalarNode
from ipchain.structs import replaceable

Wanted = TypeVar("Wanted")

_SUGGESTED_WORD: Final = re.compile(r"did you mean '([\w.-]+)'\?")
_SUGGESTED_VALUE: Final = re.compile(r"write '([\w+][\w ./%-]*)'")


@replaceable
class Leaf(Struct, frozen=True):
    """One value with its place. `kind` is the scalar kind, or `word` for a word of a closed list."""

    spot: Position
    text: str
    kind: str
    value: object
    plugin: Plugin | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class PluginNode(ScalarNode):
    """A value that names a plugin. The reader accepts it without comparing it with the built-in words."""

    plugin: Plugin


class ParsedList(Struct, frozen=True):
    """A list with its place. `unread` is how many items are wrong, and left out."""

    spot: Position
    items: tuple["Value", ...]
    unread: int = 0


@replaceable
class ParsedMapping(Struct, frozen=True):
    """A group of keys.

    `key_positions` has the position of every written key, and `fields` the valid values. `word` is the verb of a step,
    fault or check, and empty otherwise. Messages about the whole group point at `spot`.
    """

    spot: Position
    key_positions: Mapping[str, Position] = {}
    fields: Mapping[str, "Value"] = {}
    word: str = ""

    def get(self, key: str, kind: type[Wanted]) -> Wanted | None:
        """The single value under a key, if it is there and of this Python type."""
        found = self.fields.get(key)
        return found.value if isinstance(found, Leaf) and isinstance(found.value, kind) else None

    def leaf(self, key: str) -> Leaf | None:
        """The single value under a key, with its place."""
        found = self.fields.get(key)
        return found if isinstance(found, Leaf) else None

    def block(self, key: str) -> "ParsedMapping | None":
        """The group under a key."""
        found = self.fields.get(key)
        return found if isinstance(found, ParsedMapping) else None

    def items(self, key: str) -> tuple["Value", ...]:
        """The entries of the list under a key; a single value counts as a list of one."""
        found = self.fields.get(key)
        return found.items if isinstance(found, ParsedList) else (found,) if isinstance(found, Leaf) else ()

    def blocks(self, key: str) -> list["ParsedMapping"]:
        """The groups in the list under a key."""
        return [item for item in self.items(key) if isinstance(item, ParsedMapping)]

    def values(self, key: str, kind: type[Wanted]) -> tuple[Wanted, ...]:
        """The single values of this Python type in the list under a key."""
        return tuple(one.value for one in self.items(key) if isinstance(one, Leaf) and isinstance(one.value, kind))

    def is_whole(self) -> bool:
        """True when every key that is written could be read."""
        return set(self.key_positions) <= set(self.fields)

    def position_of(self, key: str) -> Position:
        """Where the key stands, or the group if it is not written."""
        return self.key_positions.get(key, self.spot)


Value = Leaf | ParsedList | ParsedMapping


def leaves(value: Value) -> Iterator[Leaf]:
    """All single values below, in the order of the file."""
    match value:
        case Leaf():
            yield value
        case ParsedList():
            for item in value.items:
                yield from leaves(item)
        case ParsedMapping():
            for one in value.fields.values():
                yield from leaves(one)
        case _:
            assert_never(value)


class ProblemReport(Struct):
    """The problems found so far."""

    problems: list[Problem] = []

    def add(
        self, code: str, spot: Position, message: str, note: str = "", *advice: str, edits: Iterable[Edit] = ()
    ) -> None:
        """Note one problem. Without a correction, words (E1 and E2) are shown with the lines around them."""
        edits = tuple(edits)
        # A suggested key may be in the group already, so whoever reports a key decides on its edit.
        if not edits and code.startswith("E") and code not in {"E201", "E202"}:
            edits = _derive_edits(spot, message, _SUGGESTED_WORD.fullmatch(note))
        wide = code.startswith(("E1", "E2")) and not edits
        self.problems.append(Problem(code, spot, message, note, advice, wide, edits))

    def add_invalid(self, invalid: InvalidValue, spot: Position) -> None:
        """Report an invalid value, or the part of it that the error marks."""
        if invalid.length:
            spot = Position(spot.source, spot.line, spot.column + invalid.start, invalid.length)
        suggestion = _SUGGESTED_WORD.fullmatch(invalid.note) or _SUGGESTED_VALUE.fullmatch(invalid.note)
        edits = _derive_edits(spot, invalid.message, suggestion)
        wide = invalid.code.startswith("E2") and not edits
        self.problems.append(Problem(invalid.code, spot, invalid.message, invalid.note, invalid.advice, wide, edits))


def _derive_edits(spot: Position, message: str, suggestion: re.Match[str] | None) -> tuple[Edit, ...]:
    """Turn a single suggestion into an edit, if the message is about exactly the marked text."""
    is_about_marked_text = f"'{spot.marked}'" in message
    return (Edit(spot, suggestion[1]),) if suggestion and is_about_marked_text else ()
