"""Parse YAML into a tree of nodes with positions, and explain syntax errors in plain words.

    tree = read_tree(raw, "cable-cut.ipchain.yaml")     # raises ScenarioError with all problems

Every scalar stays text until the format gives it a type, so `NO` is Norway and `12:30` is not 750. Mappings keep the
order of the file.

Not here: limits, encodings, anchors and tags (`guard`).
"""

import re
from collections.abc import Iterator
from dataclasses import dataclass, replace
from functools import lru_cache
from typing import Final

from msgspec import Struct

from ipchain.problems import Position, Problem, ScenarioError, Source, has_errors, in_order, truncate
from ipchain.scenario.yaml.guard import (
    DAMAGE,
    DATA_FILE,
    LARGE_SCENARIO,
    SCENARIO,
    Refused,
    TextLimits,
    checked_text,
    damage_in,
    guarded_events,
    name_of,
)
from ipchain.scenario.yaml.parser import Event, NeedsFullParser, NotYaml, fast_events, full_events
from ipchain.structs import replaceable

# (part of the parser's message, our message, suggestion)
_PLAIN_WORDS: Final = (
    ("mapping values are not allowed here", "a colon is not possible here", 'put the text in quotes: "..."'),
    ("while scanning a quoted scalar", "a quote is opened here and never closed", "close it with the same quote"),
    ("could not find expected ':'", "this line is no 'key: value'", "write a colon and a space after the key"),
    ("found ','", "a comma cannot stand here", "put the whole value in brackets: [..., ...]"),
    ("expected <block end>", "this line is not indented like the lines above it", "use the same number of spaces"),
    ("did not find expected <block end>", "this line is not indented like the lines above it", "use the same spaces"),
    ("while parsing a flow sequence", "the list is not closed, or a comma is missing", "write '[a, b]'"),
    ("while parsing a flow mapping", "the braces are not closed, or a comma is missing", "write '{a: 1, b: 2}'"),
    ("cannot start any token", "this character cannot begin a value", 'put the text in quotes: "..."'),
    ("unknown escape character", "this backslash means nothing inside double quotes", "write '\\\\' or single quotes"),
    ("expected the node content", "a value is missing here", ""),
    ("sequence entries are not allowed", "a list entry cannot begin here", "begin it on a line of its own"),
    ("did not find expected comment or line break", "nothing may follow the '>' or '|' here", "begin on the next line"),
    ("expected a comment or a line break", "nothing may follow the '>' or '|' here", "begin on the next line"),
    ("while scanning a directive", "a line beginning with '%' is not used here", "delete it"),
    ("undefined tag handle", "tags ('!') are not used here", 'put the text in quotes: "..."'),
    ("while scanning a tag", "tags ('!') are not used here", 'put the text in quotes: "..."'),
    ("while scanning an anchor", "'&' cannot begin a value", 'put the text in quotes: "..."'),
    ("while scanning an alias", "'*' cannot begin a value", 'put the text in quotes: "..."'),
)
# These errors are shown where the quote or bracket was opened.
_AT_THE_START: Final = (
    "while scanning a quoted scalar",
    "while parsing a flow sequence",
    "while parsing a flow mapping",
)
_LONG_ESCAPE: Final = re.compile(r"\\U[0-9A-Fa-f]{8}")
_KEY_FIRST: Final = re.compile(r"^(\s*(?:- +)?)[A-Za-z_][\w-]*:(?=\s|$)")
_ALONE: Final = re.compile(r"^\s*(?:- +)?([A-Za-z_][\w-]*)\s*$")
_NO_SPACE: Final = re.compile(r"^\s*(?:- +)?([A-Za-z_][\w-]*):(?=[^\s:/])")


def translated(error: NotYaml, source: Source) -> Problem:
    """A parser error as E101, or as E110 if a typographic character caused it."""
    message = f"{error.context} {error.problem}"
    early = error.context_mark is not None and message.startswith(_AT_THE_START)
    mark = error.context_mark if early else error.problem_mark or error.context_mark
    if mark is None:
        return unplaced(source)
    line = min(mark[0], max(0, len(source.lines) - 1))
    column = mark[1] if mark[0] == line else 0
    if source.lines and source.lines[line].startswith("```"):
        said = "three backticks mark a quotation in a chat or a web page, and are no part of the scenario"
        return Problem(
            "E101", Position(source, line + 1, 1, len(source.lines[line])), said, "delete this line", wide=True
        )
    if problem := _damaged_near(source, line):
        return problem
    if problem := _missing_space(source, line):
        return problem
    if problem := _too_deep(source, line, column):
        return problem
    if problem := _missing_colon(source, line):
        return problem
    for part, said, note in _PLAIN_WORDS:
        if part in message:
            return Problem("E101", Position(source, line + 1, column + 1), said, note, wide=True)
    said = f"this is not YAML: {truncate(str(error.problem or error.context or 'unreadable'))}"
    return Problem("E101", Position(source, line + 1, column + 1), said, wide=True)


def unplaced(source: Source) -> Problem:
    """For a failure of the parser that has no place: the first long escape, else the beginning of the file."""
    for number, line in enumerate(source.lines, 1):
        if found := _LONG_ESCAPE.search(line):
            spot = Position(source, number, found.start() + 1, len(found[0]))
            return Problem("E108", spot, "this escape stands for no character", "write the character itself", wide=True)
    return Problem("E101", Position(source, 1, 1), "this is not YAML, and the parser does not say where")


def _damaged_near(source: Source, line: int) -> Problem | None:
    """The first sign of a word processor on the line or the one before, where a line without colon begins."""
    for number in (line, line - 1):
        found = damage_in(source.lines[number].split(" #")[0]) if 0 <= number < len(source.lines) else None
        if found is not None:
            character = source.lines[number][found]
            said = f"{name_of(character)} stands where YAML expects a plain character"
            spot = Position(source, number + 1, found + 1)
            return Problem("E110", spot, said, f"write {DAMAGE[character].instead}", wide=True)
    return None


def _missing_space(source: Source, line: int) -> Problem | None:
    for number in (line, line - 1):
        if 0 <= number < len(source.lines) and (found := _NO_SPACE.match(source.lines[number])):
            spot = Position(source, number + 1, found.end(), 1)
            return Problem(
                "E101", spot, f"a space is missing after '{found[1]}:'", f"write '{found[1]}: ...'", wide=True
            )
    return None


def _missing_colon(source: Source, line: int) -> Problem | None:
    """Detect a key without a colon. The parser reports only the colon on the next line."""
    above = next((n for n in range(line - 1, -1, -1) if source.lines[n].strip()), None)
    alone = _ALONE.match(source.lines[above]) if above is not None else None
    if above is None or alone is None or _depth(source.lines[line]) < _depth(source.lines[above]):
        return None
    spot = Position(source, above + 1, alone.start(1) + 1, len(alone[1]))
    return Problem("E101", spot, f"a colon is missing after '{alone[1]}'", f"write '{alone[1]}:'", wide=True)


def _depth(line: str) -> int:
    return len(line) - len(line.lstrip())


def _too_deep(source: Source, line: int, column: int) -> Problem | None:
    """Detect a key indented below a key that has a value. The parser reads it as part of that value."""
    above = next((n for n in range(line - 1, -1, -1) if source.lines[n].strip()), None)
    if above is None:
        return None
    here, before = _KEY_FIRST.match(source.lines[line]), _KEY_FIRST.match(source.lines[above])
    if here is None or before is None or here.end() - 1 != column or len(here[1]) <= len(before[1]):
        return None
    said = f"this line is indented deeper than line {above + 1}, which has its value already"
    return Problem(
        "E101", Position(source, line + 1, len(here[1]) + 1), said, "begin both in the same column", wide=True
    )


KNOWN_FILES: Final = 8
"""The size of the parse cache. All cells of a comparison come from the same few files."""


@dataclass(frozen=True, slots=True)
class ScalarNode:
    """One value, as text. `quoted` is True for values in quotes and for block text (`>` and `|`)."""

    spot: Position
    text: str
    quoted: bool = False


@replaceable
class ListNode(Struct, frozen=True):
    """Values in a row, in block (`- a`) or flow (`[a]`) style."""

    spot: Position
    items: tuple["Node", ...]


class Entry(Struct, frozen=True):
    """One key of a mapping with its value."""

    key: ScalarNode
    value: "Node"


@replaceable
class MapNode(Struct, frozen=True):
    """Keys with values, in the order of the file; no key stands twice."""

    spot: Position
    entries: tuple[Entry, ...]

    def get(self, key: str) -> "Node | None":
        """The value under a key, or None if the key is not written."""
        entry = self.entry(key)
        return entry.value if entry else None

    def entry(self, key: str) -> Entry | None:
        """The key with its place and its value, or None."""
        for entry in self.entries:
            if entry.key.text == key:
                return entry
        return None

    def keys(self) -> tuple[str, ...]:
        """All keys, in order."""
        return tuple(entry.key.text for entry in self.entries)


Node = ScalarNode | ListNode | MapNode


def read_tree(raw: str | bytes, name: str, limits: TextLimits = DATA_FILE) -> Node:
    """The tree of one file. `name` is what messages call the file.

    Raises ScenarioError with every problem found (codes E101 and E104 to E113), and nothing else.
    """
    tree, problems = tree_and_problems(raw, name, limits)
    if tree is None or has_errors(problems):
        raise ScenarioError(problems)
    return tree


def scenario_tree(raw: bytes, name: str, *, allow_large: bool) -> tuple[Node | None, tuple[Problem, ...]]:
    """`tree_and_problems` with the limits of a scenario, and cached."""
    tree, problems = _cached(raw, name, SCENARIO)
    if allow_large and any(problem.code == "E107" for problem in problems):
        return _cached(raw, name, LARGE_SCENARIO)
    return tree, problems


def tree_and_problems(
    raw: str | bytes, name: str, limits: TextLimits = DATA_FILE
) -> tuple[Node | None, tuple[Problem, ...]]:
    """The tree as far as it could be read, and what is wrong with the file; both may be there."""
    problems: list[Problem] = []
    source = Source(name, ())
    tree: Node | None = None
    try:
        source, text = checked_text(raw, name, limits)
        found = len(problems)
        try:
            tree = _Builder(
                source, guarded_events(source, fast_events(source, text), problems, limits), problems
            ).document()
        except NeedsFullParser:
            del problems[found:]
            tree = _Builder(
                source, guarded_events(source, full_events(source, text), problems, limits), problems
            ).document()
    except Refused as refused:
        problems.append(refused.problem)
    except NotYaml as error:
        problems.append(translated(error, source))
    return tree, in_order(problems)


_cached: Final = lru_cache(maxsize=KNOWN_FILES)(tree_and_problems)


class _Builder:
    """Events in, nodes out. Depth is bounded by the guard, so recursion is too."""

    def __init__(self, source: Source, events: Iterator[Event], problems: list[Problem]) -> None:
        self._source = source
        self._events = events
        self._problems = problems

    def document(self) -> Node | None:
        tree: Node | None = None
        for event in self._events:
            if event.kind in {"scalar", "list", "map"}:
                tree = self._node(event)
        if tree is None and not self._problems:
            self._problems.append(Problem("E101", Position(self._source, 1, 1), "the file is empty"))
        return tree

    def _node(self, event: Event) -> Node:
        if event.kind == "list":
            return self._list(event)
        if event.kind == "map":
            return self._map(event)
        # An alias has been reported, and counts as an empty value.
        return ScalarNode(event.spot, self._text(event.text, event.spot), event.quoted)

    def _list(self, start: Event) -> ListNode:
        items = []
        for event in self._events:
            if event.kind == "end":
                break
            items.append(self._node(event))
        return ListNode(start.spot, tuple(items))

    def _map(self, start: Event) -> MapNode:
        entries: dict[str, Entry] = {}
        for event in self._events:
            if event.kind == "end":
                break
            key = self._node(event)
            value = self._node(next(self._events))
            if isinstance(value, ScalarNode) and value.spot.line > key.spot.line and not (value.text or value.quoted):
                # The parser places a missing value at the next token; show it at its key.
                value = ScalarNode(key.spot, "")
            if not isinstance(key, ScalarNode):
                said = "a key must be one word, not a list or a group of keys"
                self._problems.append(Problem("E113", key.spot, said, wide=True))
            elif (last := next(reversed(entries.values()), None)) and (number := _continued(last, key, value)):
                entries[last.key.text] = Entry(last.key, number)
            elif first := entries.get(key.text):
                self._problems.append(_duplicate(key, first.key))
            else:
                entries[key.text] = Entry(key, value)
        return MapNode(start.spot, tuple(entries.values()))

    def _text(self, text: str, spot: Position) -> str:
        try:
            text.encode()
        except UnicodeEncodeError:
            # JSON writes characters beyond the first plane as two escapes; alone, such a half is no character.
            whole = text.encode("utf-16-le", "surrogatepass").decode("utf-16-le", "replace")
            if "\ufffd" in whole:
                self._problems.append(Problem("E108", spot, "an escape here stands for half a character"))
            return whole
        return text


def _continued(last: Entry, key: ScalarNode, value: Node) -> ScalarNode | None:
    """The value of `{EM: 160,000}` as it is meant. YAML reads the value `160`, and a key `000` without one."""
    return one_number(last.value, key) if isinstance(value, ScalarNode) and not value.text else None


def one_number(first: Node, second: Node) -> ScalarNode | None:
    """Both as one value, if nothing but a comma stands between the digits that end one and begin the other."""
    if not isinstance(first, ScalarNode) or not isinstance(second, ScalarNode) or first.quoted or second.quoted:
        return None
    text, start = f"{first.text},{second.text}", first.spot
    is_written_so = start.source.lines[start.line - 1].startswith(text, start.column - 1)
    if not (is_written_so and first.text[-1:].isdigit() and second.text[:1].isdigit()):
        return None
    return ScalarNode(replace(start, length=len(text)), text)


def _duplicate(key: ScalarNode, first: ScalarNode) -> Problem:
    before = first.spot.source.lines[first.spot.line - 1].strip()
    return Problem(
        "E104",
        key.spot,
        f"the key '{truncate(key.text)}' stands twice in this group",
        "take one of the two away",
        (f"Line {first.spot.line} already says: {truncate(before)}",),
        wide=True,
    )
