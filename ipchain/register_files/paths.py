"""Extract the fields of an XML or JSON record by paths such as `parties/party[@role=holder]/name`.

A record is a tree of dicts and lists, as JSON gives it. A path matches any element whose full path ends with it, unless
it begins with `./` (the record) or `../` (an enclosing element).
"""

import re
from collections.abc import Collection, Iterator, Sequence
from functools import lru_cache
from typing import Any, Final, NamedTuple

from ipchain.foundation.suggestions import format_short_list
from ipchain.register_files.columns import LIST_FIELDS, normalise_words
from ipchain.register_files.parties import parse_party_names, takes_first_name
from ipchain.register_files.records import (
    MAX_SAMPLE_VALUES,
    VALUE_SEPARATOR,
    Fields,
    InvalidField,
    RegisterRow,
    RegisterSheet,
    check_limit,
)
from ipchain.register_files.safe_xml import MAX_NESTING_DEPTH, build_too_deep_error
from ipchain.register_files.xml_paths import normalise_xml_name

PathSteps = tuple[str, ...]
ElementChain = tuple[tuple[Any, int, list[Any]], ...]
"""The elements from a record down to a value, each with its position (from 1) and the list that it is in."""

MAX_PATH_NODES: Final = 20_000
SPELLING_KEY: Final = re.compile("lang|format|(?<!de)script|source")
"""Matches a key that distinguishes the spellings of one name, such as its language."""
_MAX_REPEATS: Final = 200
_LAST: Final = "last"
_TEXT_KEYS: Final = ("", "$", "#text")
_STEP: Final = re.compile(r"([^/.\[\]]+)(?:\[\*?\]|\[([^\]=]*)=?([^\]]*)\])?")
_SELECTOR: Final = re.compile(
    r"(?:type|format|lang|language|script|role|kind|category|source|current|inid)(?:code)?$|^@name$|^key$"
)
_DETAIL_FIELDS: Final = {
    "owner": ("role", "owner_rank", "country", "current", "until", "first_name"),
    "licensee": ("exclusive", "licence_start", "licence_end", "licence_territory", "licence_status"),
    "classes": ("class_system",),
}
"""The fields that a record can have many times, each with the fields that describe one occurrence."""


def split_alternatives(column: str) -> list[str]:
    """Split `name | identifier?` into paths, of which the first with a value counts. With `?`, all may be absent."""
    return column.removesuffix("?").split(" | ")


def list_path_conditions(path: str) -> list[str]:
    """List the conditions in a path's brackets, such as `@role=holder` or `2`."""
    return re.findall(r"\[(?!\*\])([^][]+)\]", path)


@lru_cache(maxsize=4096)
def _parse_path(path: str) -> tuple[tuple[str, str, str], ...]:
    """Return the normalised name of each step, with the key and the value of its condition."""
    return tuple(
        (_normalise_step(name), _normalise_step(key), normalise_words(value))
        for name, key, value in _STEP.findall(path.lstrip("$"))
    )


@lru_cache(maxsize=4096)
def _normalise_step(name: str) -> str:
    if name == "*":
        return name
    prefix = "@" if name.startswith("@") else ""
    return prefix + normalise_xml_name(name)


def path_matches(path: str, steps: PathSteps) -> bool:
    """Return whether a path matches the element at these steps. Its conditions are not checked here."""
    patterns = [name for name, _, _ in _parse_path(path)]
    if path.count("../") != steps.count(".."):
        return False

    names = [_normalise_step(part) for step in steps for part in step.split(".") if part]
    if not path.startswith(("./", "../")):
        names = names[-len(patterns) :]
    if not patterns or len(patterns) != len(names):
        return False
    return all(pattern in {"*", name} for pattern, name in zip(patterns, names, strict=True))


def iter_children(element: dict[str, Any] | list[Any]) -> Iterator[tuple[str, list[Any], bool]]:
    """Yield the name of each child, its values, and whether they are a list.

    Objects that are keyed by a number form a list named `*`. A list inside a list is a row, whose cells count from 1.
    """
    if isinstance(element, list):
        is_row = len(element) <= _MAX_REPEATS and not all(isinstance(cell, dict) for cell in element)
        element = {str(position): cell for position, cell in enumerate(element, 1)} if is_row else {"item": element}

    keyed_objects = []
    for name, value in element.items():
        if isinstance(value, list):
            yield name, value, True
        elif isinstance(value, dict) and re.search(r"\d{5}|^\d+$", name):
            keyed_objects.append({"@key": name, **value})
        else:
            yield name, [value], False
    if keyed_objects:
        yield "*", keyed_objects, True


def _format_scalar(value: object) -> str:
    """Return a JSON value as stripped text, with surrogates and the `VALUE_SEPARATOR` separator replaced."""
    if not isinstance(value, str):
        return "" if value is None else str(value).lower()
    return (
        value.strip() if value.isprintable() else re.sub(rf"[\ud800-\udfff{VALUE_SEPARATOR}]", "\ufffd", value.strip())
    )


class PathCondition(NamedTuple):
    """A path's `[key=value]` for the element at `depth`. Without a value, the key is a position or `last`."""

    depth: int
    key: str
    value: str

    def is_met_along(self, chain: ElementChain) -> bool:
        """Return whether the element at this condition's depth, on the way to a value, satisfies it."""
        element, position, siblings = chain[self.depth]
        is_at_position = self.key == str(position) or (self.key == _LAST and position == len(siblings))
        return (is_at_position and not self.value) or self.is_met_by(element)

    def is_met_by(self, element: object) -> bool:
        """Return whether the element has this key with this value."""
        if not isinstance(element, dict):
            return False
        return any(
            _normalise_step(name) == self.key and normalise_words(_format_scalar(value)) == self.value
            for name, value in element.items()
        )


def _resolve_conditions(path: str, steps: PathSteps) -> tuple[PathCondition, ...]:
    """Return the conditions of a path that matches these steps, each with its depth, the innermost first."""
    depths = [depth for depth, name in enumerate(steps) for part in name.split(".") if part]
    pairs = zip(reversed(depths), reversed(_parse_path(path)), strict=False)
    return tuple(PathCondition(depth, key, value) for depth, (_, key, value) in pairs if key)


class PathNode:
    """A node in the tree of all paths that occur in the records, with statistics on the values found there."""

    def __init__(self, steps: PathSteps) -> None:
        self.steps = steps
        self.path = "/".join(steps)
        self.children: dict[str, PathNode] = {}
        self.sample_values: dict[str, None] = {}
        """The first distinct values, as an ordered set."""
        self.is_list = False
        self.has_multiple_values = False
        """Whether a single record has different values here."""
        self.value_count = 0
        """The total number of values here."""
        self.record_count = 0
        """The number of records with a value here."""
        self.last_record_number = 0
        self.first_text = ""
        """The ordinal of the latest record with a value here, and its first value."""
        self.matching_mappings: list[tuple[str, int, str, tuple[PathCondition, ...]]] = []
        """The mapped paths that match here, as (field, rank among its alternatives, path, conditions)."""

    def list_subtree(self) -> list[PathNode]:
        """List this node and all its descendants, depth first."""
        return [self, *(node for child in self.children.values() for node in child.list_subtree())]


class PathMatch(NamedTuple):
    """A value that a path matched. `rank` is the index of that path among its alternatives."""

    rank: int
    text: str
    steps: PathSteps
    chain: ElementChain
    conditions: tuple[PathCondition, ...]


class PathReader:
    """Turns records into rows by the (field, path) pairs in `columns`, and collects all paths that occur in `root`.

    A path without a slash does not match the children of the elements in `parts`.
    """

    def __init__(
        self, columns: Sequence[tuple[str, str]] = (), parts: Collection[PathSteps] = (), separator: str = ""
    ) -> None:
        self.root = PathNode(())
        self.paths = [
            (field, rank, path) for field, column in columns for rank, path in enumerate(split_alternatives(column))
        ]
        self._nested_element_paths = parts
        self._owner_separator = separator
        self._matched_paths: set[str] = set()
        self._node_count = 0
        self._file = ""
        self._hits_by_field: dict[str, list[PathMatch]] = {}

    def read(self, file: str, number: int, record: object) -> RegisterRow:
        """Read one record into a row. Raises UnreadableRegister if it is too deep or has too many distinct paths."""
        self._file = file
        hits_by_field: dict[str, list[PathMatch]] = {}
        self._hits_by_field = hits_by_field
        self.root.record_count += 1
        self._walk(self.root, record, ())

        row = RegisterRow(file, number, {})
        for field, hits in hits_by_field.items():
            if len(hits) > _MAX_REPEATS:
                row.error = InvalidField(
                    field, hits[0].text, f"the list has more than {_MAX_REPEATS} items", "shorten it"
                )
                del hits[1:]
            hits[:] = [hit for hit in hits if hit.rank == 0 or not any(_supersedes(rival, hit) for rival in hits)]

        for field, detail_fields in _DETAIL_FIELDS.items():
            if field in hits_by_field:
                hits = hits_by_field.pop(field)
                details = {name: hits_by_field.pop(name) for name in detail_fields if name in hits_by_field}
                self._add_parts(row, field, hits, details)
        for field, hits in hits_by_field.items():
            _set_field(row, field, hits)
        return row

    def store_statistics(self, sheet: RegisterSheet) -> None:
        """Store in the sheet what was found at each path, and which field each path is read as."""
        sheet.matched_paths |= self._matched_paths
        for node in self.root.list_subtree()[1:]:
            if node.sample_values:
                sheet.samples_by_column[node.path] = list(node.sample_values)
                sheet.value_counts[node.path] = node.value_count
                if node.record_count < self.root.record_count and ".." not in node.steps:
                    sheet.columns_with_gaps.add(node.path)
                if node.has_multiple_values:
                    sheet.multi_valued_columns.add(node.path)
                if node.has_multiple_values and len(node.steps) > 1 and _is_selector(node.steps[-1]):
                    sheet.selectors.append(node.path)

            if node.children and not node.sample_values:
                continue
            number_first = sorted(node.matching_mappings, key=lambda mapping: mapping[0] != "number")
            for field, _, path, _ in number_first:
                sheet.field_by_column.setdefault(node.path, field)
                sheet.columns_by_path.setdefault(path, []).extend([node.path] if node.sample_values else [])

    def _add_parts(
        self, row: RegisterRow, field: str, hits: Sequence[PathMatch], details: dict[str, list[PathMatch]]
    ) -> None:
        """Add a part to `row.more` for each owner, licensee or class."""
        row.subrecords += tuple(self._build_part(field, hit, details, is_alone=len(hits) == 1) for hit in hits)
        if field == "owner" and _lacks_a_name(hits):
            remedy = "write it, or name both places: 'columns: {owner: NAME | OTHER}'"
            row.error = InvalidField(field, hits[0].text, "another party of this list has no name there", remedy)

    def _build_part(self, field: str, hit: PathMatch, details: dict[str, list[PathMatch]], *, is_alone: bool) -> Fields:
        """Combine one owner, licensee or class with the details from the same list item."""
        separator = self._owner_separator if field == "owner" else ""
        part = {field: hit.text if field == "classes" else parse_party_names(hit.text, separator, is_list=is_alone)}
        for name, detail_hits in details.items():
            if texts := [detail.text for detail in detail_hits if _are_in_same_item(hit, detail)]:
                part[name] = texts[0] if name == "country" else VALUE_SEPARATOR.join(dict.fromkeys(texts))

        last_steps = (path.rpartition("/")[2] for mapped_field, _, path in self.paths if mapped_field == field)
        if "first_name" in part and not takes_first_name(hit.steps[-1], last_steps):
            del part["first_name"]
        return part

    def _walk(self, node: PathNode, element: object, chain: ElementChain) -> None:
        """Visit an element and its descendants: update the statistics of their nodes, and collect the hits."""
        if len(chain) > MAX_NESTING_DEPTH:
            raise build_too_deep_error(self._file)

        if isinstance(element, list | dict):
            for name, values, is_list in iter_children(element):
                if name in _TEXT_KEYS and values and isinstance(values[0], str):
                    self._walk(node, values[0], chain)
                    continue
                child = node.children.get(name) or self._add_node(node, name)
                child.is_list |= is_list
                for position, value in enumerate(values, 1):
                    self._walk(child, value, (*chain, (value, position, values)))
            return

        text = _format_scalar(element)
        if not text:
            return
        if node.last_record_number != self.root.record_count:
            node.record_count += 1
            node.last_record_number = self.root.record_count
            node.first_text = text
        elif text != node.first_text:
            node.has_multiple_values = True
        node.value_count += 1
        if len(node.sample_values) < MAX_SAMPLE_VALUES:
            node.sample_values[text[:200]] = None

        for field, rank, path, conditions in node.matching_mappings:
            if not conditions or all(condition.is_met_along(chain) for condition in conditions):
                self._matched_paths.add(path)
                self._hits_by_field.setdefault(field, []).append(PathMatch(rank, text, node.steps, chain, conditions))

    def _add_node(self, parent: PathNode, name: str) -> PathNode:
        self._node_count += 1
        check_limit(self._file, self._node_count, MAX_PATH_NODES, "kinds of element")

        step = name
        if name != "..":
            step = re.sub(r"[/|\[\]]", " ", _format_scalar(name[:200])).strip(".$") or "_"
        node = parent.children[name] = PathNode((*parent.steps, step))

        # A path to an element also matches all its child elements, so it is right only if there is just one.
        if not name.startswith("@"):
            node.matching_mappings = [mapping for mapping in parent.matching_mappings if not mapping[2].startswith(".")]
        for field, rank, path in self.paths:
            if path_matches(path, node.steps) and ("/" in path or parent.steps not in self._nested_element_paths):
                node.matching_mappings.append((field, rank, path, _resolve_conditions(path, node.steps)))
        return node


def _set_field(row: RegisterRow, field: str, hits: Sequence[PathMatch]) -> None:
    """Set a field of the row. Different values for a field that can have only one refuse the record."""
    texts = list(dict.fromkeys(hit.text for hit in hits))
    if field in LIST_FIELDS or field == "publication":
        row.fields[field] = VALUE_SEPARATOR.join(texts)
        return

    row.fields[field] = texts[0]
    if len(texts) > 1 and field not in {"published", "words"}:
        remedy = f"name one path in 'columns'{_suggest_paths(hits)}, or other 'records'"
        row.error = InvalidField(field, " / ".join(texts), "the record gives this field twice", remedy)


def _is_selector(name: str) -> bool:
    """Return whether a key such as `role` or `lang` distinguishes the items of a list."""
    return _SELECTOR.search(_normalise_step(name)) is not None


def _suggest_paths(hits: Sequence[PathMatch]) -> str:
    """Return the part of a remedy that lists paths which would each select one of these values. It may be empty."""
    for format_condition in (_format_key_condition, _format_position_condition):
        paths = set()
        for hit in hits:
            steps = (name + format_condition(*link) for name, link in zip(hit.steps, hit.chain, strict=True))
            paths.add("/".join(steps))
        if len(paths) > 1:
            return f", such as {format_short_list(sorted(paths), 4)}"
    return ""


def _format_key_condition(element: object, _position: int, siblings: list[Any]) -> str:
    if len(siblings) > 1 and isinstance(element, dict):
        for key, value in element.items():
            if _is_selector(key):
                return f"[{key[:50]}={_format_scalar(value)[:50]}]"
    return ""


def _format_position_condition(_element: object, position: int, siblings: list[Any]) -> str:
    if len(siblings) < 2:
        return ""
    return f"[{_LAST}]" if position == len(siblings) else f"[{position}]"


def _are_in_same_item(first: PathMatch, second: PathMatch, max_depth: int = MAX_NESTING_DEPTH) -> bool:
    """Return False if two values lie in different items of the same list, within the first `max_depth` steps."""
    for depth, (first_step, second_step) in enumerate(zip(first.steps[:max_depth], second.steps, strict=False)):
        if first_step != second_step:
            return True
        if first.chain[depth][0] is not second.chain[depth][0]:
            return False
    return True


def _supersedes(preferred: PathMatch, fallback: PathMatch) -> bool:
    """Return whether a hit of an earlier alternative replaces a hit of a later one.

    Alternatives apply to each item of a list separately, unless they choose among the items: `name[@lang=en] | name`.
    """
    if preferred.rank >= fallback.rank:
        return False

    max_depth = MAX_NESTING_DEPTH
    if preferred.steps == fallback.steps:
        differing_conditions = set(preferred.conditions) ^ set(fallback.conditions)
        max_depth = min((condition.depth for condition in differing_conditions), default=MAX_NESTING_DEPTH)
    return _are_in_same_item(preferred, fallback, max_depth)


def _lacks_a_name(hits: Sequence[PathMatch]) -> bool:
    """Return whether a list has more parties than names. A party counts if it has the role that the path asks for."""
    for hit in hits:
        roles = [
            condition for condition in hit.conditions if condition.value and not SPELLING_KEY.search(condition.key)
        ]
        for depth, (element, _, siblings) in enumerate(hit.chain):
            conditions_here = [condition for condition in hit.conditions if condition.depth == depth]
            if len(siblings) <= len(hits) or not isinstance(element, dict) or conditions_here != roles:
                continue
            party_count = sum(all(role.is_met_by(party) for role in roles) for party in siblings)
            if party_count > len(hits):
                return True
    return False
