"""Read JSON, JSON Lines and non-standard XML: find the element that holds each record, and turn the records into rows.

XML is first converted to the dicts and lists that JSON would give, so that `paths` can read both alike.
"""

import json
import re
from collections import Counter
from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from dataclasses import replace
from functools import partial
from itertools import islice
from typing import Any, Final, NamedTuple

from ipchain.foundation.suggestions import format_short_list
from ipchain.foundation.text_files import decode_text
from ipchain.problems import truncate
from ipchain.register_files.guessing import guess_column_mapping, guess_path_meaning, is_ignored
from ipchain.register_files.headings import XmlHeadings, parse_heading
from ipchain.register_files.parties import NO_SEPARATOR, PartyColumnReader
from ipchain.register_files.paths import (
    PathNode,
    PathReader,
    PathSteps,
    iter_children,
    path_matches,
    split_alternatives,
)
from ipchain.register_files.publications import holds_kind_codes
from ipchain.register_files.records import (
    MAX_TOTAL_CELLS,
    VALUE_SEPARATOR,
    Fields,
    File,
    Hints,
    InvalidField,
    RegisterSheet,
    Skipped,
    UnreadableRegister,
    check_limit,
    check_record_count,
)
from ipchain.register_files.safe_xml import (
    MAX_NESTING_DEPTH,
    build_too_deep_error,
    is_xml,
    parse_xml,
    split_xml_documents,
)
from ipchain.register_files.statuses import parse_right_kind, parse_status

INLINE_ELEMENTS: Final = frozenset(
    ("b", "i", "u", "o", "sub", "sup", "smallcapital", "smallcaps", "ins", "br", "span", "em")
)
_OUTLINE_DOCUMENTS: Final = 200
_OUTLINE_BYTES: Final = 256 << 10
_MAX_ELEMENTS: Final = 1_000_000
_JSON_STRING: Final = re.compile(r'"(?:[^"\\]++|\\.)*+"?', re.DOTALL)
_DOCUMENT_START: Final = re.compile(r"[^\s,\ufeff\x1a]")


def is_json(raw: bytes) -> bool:
    """Return whether the text begins like JSON, possibly below a comment. A table may begin with `[210]`."""
    pattern = rb'[\xef\xbb\xbf\xff\xfe\s]*(?:(?:```|//|#|/\*).*\n\s*)?(?:\{\s*["}]|\[\s*[\[\]{])'
    return re.match(pattern, raw[:4000].replace(b"\0", b"")) is not None


def _build_object(pairs: list[tuple[str, Any]]) -> dict[str, Any]:
    """Build a dict from name-value pairs. The values of a repeated name become a list."""
    json_object = dict(pairs)
    if len(json_object) == len(pairs):
        return json_object

    lists: dict[str, list[Any]] = {}
    for name, value in pairs:
        lists.setdefault(name, []).extend(value if isinstance(value, list) else [value])
    return {name: values[0] if len(values) == 1 else values for name, values in lists.items()}


def _convert_table_to_objects(document: object) -> object:
    """Convert a table into a list of objects, and return any other document unchanged.

    A table is a list of rows below a header row, an object with `columns` and rows, or one object for each column.
    """
    header = rows = None
    if isinstance(document, list) and document:
        header = document[0]
        rows = document[1:]
    elif isinstance(document, dict) and len(document) > 1:
        columns = document.values()
        first_column = next(iter(columns))
        is_column = isinstance(first_column, dict) and first_column and all(map(str.isdecimal, first_column))
        if is_column and all(isinstance(column, dict) and column.keys() == first_column.keys() for column in columns):
            return [{name: column[row] for name, column in document.items()} for row in first_column]
        header = document.get("columns")
        rows = document.get("data") or document.get("rows")

    if not isinstance(header, list) or not isinstance(rows, list):
        return document
    has_names = all(isinstance(name, str) and not re.search(r"\d{3}|^\d+$", name) for name in header)
    if has_names and all(isinstance(row, list) and len(row) == len(header) for row in rows):
        return [_build_object(list(zip(header, row, strict=True))) for row in rows]
    return document


def _count_values(text: str) -> int:
    return text.count(",") + 2 * (text.count("{") + text.count("["))


def _parse_json_documents(name: str, raw: bytes) -> Iterator[Any]:
    """Yield each line of JSON Lines, or each item of the outermost list. Numbers stay strings, as written."""
    decoder = json.JSONDecoder(
        object_pairs_hook=_build_object, parse_int=str, parse_float=str, parse_constant=lambda _: None, strict=False
    )
    try:
        text = decode_text(raw)
        if _count_values(text) > MAX_TOTAL_CELLS:  # commas and brackets in strings do not count
            outline = _JSON_STRING.sub("", text, 2 * MAX_TOTAL_CELLS)  # a name and a string for each value
            check_limit(name, _count_values(outline), MAX_TOTAL_CELLS, "values and brackets in one file")
        offset = 0
        while start := _DOCUMENT_START.search(text, offset):
            document, offset = decoder.raw_decode(text, start.start())
            document = _convert_table_to_objects(document)
            yield from document if isinstance(document, list) else [document]
    except json.JSONDecodeError as error:
        message = f"{name}, line {error.lineno}, column {error.colno}: the JSON is damaged ({error.msg})"
        raise UnreadableRegister(message, "export it again; a file that was cut off lacks records") from None
    except RecursionError:
        raise build_too_deep_error(name) from None


class XmlTreeBuilder:
    """Converts XML parser events to JSON-like values: an attribute becomes `@name`, and text gets the empty key."""

    def __init__(self, file: str) -> None:
        self.steps: list[str] = []
        self._file = file
        self._size = 0
        self._open_elements: list[tuple[list[tuple[str, Any]], list[str]]] = [([], [])]
        """For each open element: its attributes and children as name-value pairs, and its pieces of text."""

    def start(self, tag: str, attributes: dict[str, str]) -> None:
        """Open an element."""
        self._size += 1 + len(attributes)
        if len(self.steps) >= MAX_NESTING_DEPTH:
            raise build_too_deep_error(self._file)
        if self._size > _MAX_ELEMENTS:
            message = f"with {self._file}, the XML has over a million elements and hardly a right among them"
            raise UnreadableRegister(message, "name only the files of the register")
        self.steps.append(tag.rpartition(":")[2])
        pairs = [(f"@{name.rpartition(':')[2]}", value) for name, value in attributes.items()]
        self._open_elements.append((pairs, []))

    def add_text(self, text: str) -> None:
        """Add to the text of the open element."""
        self._open_elements[-1][1].append(text)

    def end(self, _tag: str = "", *, is_record: bool = False) -> object:
        """Close an element and return its value. A record is not added to its parent, which keeps the tree small."""
        name = self.steps.pop()
        pairs, texts = self._open_elements.pop()
        text = "".join(texts)
        element = _build_object([*pairs, ("", text)]) if pairs else text
        if is_record:
            self._size = 0
        elif name.lower() in INLINE_ELEMENTS and all(key.startswith("@") for key, _ in pairs):
            self.add_text(text or " ")
        else:
            self._open_elements[-1][0].append((name, element))
        return element


def read_outline(files: Sequence[File]) -> PathNode:
    """Return the tree of the paths that occur at the beginning of the first files."""
    reader = PathReader()
    for name, raw in files[:20]:
        if is_xml(raw):
            tree = XmlTreeBuilder(name)
            with suppress(UnreadableRegister):  # the sample is truncated; the whole file is checked later
                parse_xml(name, raw[:_OUTLINE_BYTES], tree.start, partial(_end_unless_root, tree), tree.add_text)
            while tree.steps[1:]:
                tree.end()
            reader.read(name, 0, {tree.steps[0]: tree.end()} if tree.steps else {})
            continue
        for index, document in enumerate(islice(_parse_json_documents(name, raw), _OUTLINE_DOCUMENTS)):
            reader.read(name, 0, document)
            reader.root.is_list |= index > 0
    return reader.root


def _end_unless_root(tree: XmlTreeBuilder, _tag: str) -> None:
    if tree.steps[1:]:
        tree.end()


def find_records_node(node: PathNode, hints: Hints, *, repeats: bool = False) -> PathNode:
    """Find the element that holds one record: the outermost one that does more than wrap a list.

    `repeats` says that `node` lies inside a list.
    """
    depth = len(node.steps)
    repeats = repeats or node.is_list
    containers = [child for child in node.children.values() if child.children]
    if not containers:
        return node

    def rank_container(container: PathNode) -> tuple[int, int]:
        descendants = container.list_subtree()
        return len(_find_fields(descendants, depth + 1, hints)), len(descendants)

    inner = max(containers, key=rank_container)
    siblings = [child for child in node.children.values() if child is not inner]
    other_leaves = [leaf for sibling in siblings for leaf in sibling.list_subtree() if leaf.sample_values]
    own_leaves = [leaf for leaf in other_leaves if repeats or not node.children.get(leaf.steps[depth], node).is_list]
    inner_fields = _find_fields(inner.list_subtree(), depth + 1, hints)
    own_fields = _find_fields(own_leaves, depth, hints)

    if repeats:
        is_wrapper = _is_group_of_records(inner, inner_fields, own_fields, hints)
    else:
        is_right = _is_single_right(own_leaves, depth, inner_fields, own_fields)
        is_list_of_one = not own_fields and inner_fields >= {"number", "owner", "status"}
        is_wrapper = is_list_of_one or (not is_right and _has_digits_in_lists(inner))
    if is_wrapper or not other_leaves:
        return find_records_node(inner, hints, repeats=repeats)
    return node


def _find_fields(nodes: Sequence[PathNode], depth: int, hints: Hints) -> set[str]:
    """Find the fields that these nodes would hold, if a record began `depth` steps below the root."""
    fields: set[str] = set()
    for node in nodes:
        steps = node.steps[depth:]
        fields.update(field for field, column in hints.columns if path_matches(split_alternatives(column)[0], steps))
        if meaning := guess_path_meaning(steps):
            fields.add(meaning.field)
    return {field.removeprefix("registration_") for field in fields}


def _is_group_of_records(inner: PathNode, inner_fields: set[str], own_fields: set[str], hints: Hints) -> bool:
    """Return whether a repeated element only groups the records in its child `inner`."""
    if inner.is_list and "number" in inner_fields and not own_fields:
        return True

    inner_name = inner.steps[-1]
    is_mapped_from_outside = any(f"{inner_name}/" in column for _, column in hints.columns)
    is_list_of_rights = inner.is_list and bool(parse_heading(inner_name).kind)
    if is_list_of_rights and "number" in inner_fields - own_fields and not is_mapped_from_outside:
        return True

    has_list = inner.is_list or all(child.is_list for child in inner.children.values())
    return has_list and inner_fields >= {"number", "status"} and own_fields <= {"owner", "country"}  # grouped by owner


def _is_single_right(own_leaves: Sequence[PathNode], depth: int, inner_fields: set[str], own_fields: set[str]) -> bool:
    """Return whether an element that is in no list describes a right itself."""
    if "number" in own_fields:
        if len(own_fields) > 2:
            return True
        if "number" not in inner_fields and "owner" in own_fields:
            return True
    direct_leaves = (leaf for leaf in own_leaves if len(leaf.steps) <= depth + 1)
    return any(guess_path_meaning(leaf.steps[depth:]) == ("number", 0) for leaf in direct_leaves)


def _has_digits_in_lists(node: PathNode) -> bool:
    lists = (descendant for descendant in node.list_subtree() if descendant.is_list)
    members = (member for list_node in lists for member in list_node.list_subtree()[1:])
    return any(re.search(r"\d", text) for member in members for text in member.sample_values)


def read_nested_sheet(files: Sequence[File], hints: Hints, outline: PathNode) -> RegisterSheet:
    """Read JSON or XML files as one sheet. Raises UnreadableRegister.

    A first pass learns which paths occur, so that their fields can be guessed. A second pass reads the rows.
    """
    sheet = RegisterSheet(files[0][0] + " and others" * (len(files) > 1), {}, [], [], is_xml=True)
    sheet.records_path = hints.records or f"./{find_records_node(outline, hints).path}"
    record_survey = PathReader()
    outside_survey = PathReader()

    def survey_record(name: str, _headings: PathSteps, record: object) -> None:
        check_record_count(record_survey.root.record_count + 1)
        record_survey.read(name, 0, record)

    def survey_enclosure(name: str, enclosure: _Enclosure) -> None:
        outside_survey.read(name, 0, _wrap_in_steps(enclosure.steps, enclosure.other_content))

    for name, raw in files:
        splitter = _RecordSplitter(
            name, sheet.records_path, partial(survey_record, name), partial(survey_enclosure, name)
        )
        splitter.split(raw)
    _check_records_path(sheet, record_survey.root, outside_survey.root, hints)
    sheet.guessed_paths = _guess_columns(record_survey.root, hints)

    owner_columns = [column for field, column in (*hints.columns, *sheet.guessed_paths) if field == "owner"]
    owner_paths = [path for column in owner_columns for path in split_alternatives(column)]
    if any(
        node.has_multiple_values and path_matches(path, node.steps)
        for node in record_survey.root.list_subtree()
        for path in owner_paths
    ):
        hints = replace(hints, owner_separator=hints.owner_separator or NO_SEPARATOR)  # each owner has its own item

    _read_rows(sheet, files, hints)
    files_with_rows = {row.file for row in sheet.rows}
    sheet.skipped += [Skipped(name, 0, "no record") for name, _ in files if name not in files_with_rows]
    _trim_owners([part for row in sheet.rows for part in row.subrecords if "owner" in part])
    return sheet


def _check_records_path(sheet: RegisterSheet, record_root: PathNode, outside_root: PathNode, hints: Hints) -> None:
    """Refuse a path of records that matches nothing, or a guessed one that is ambiguous. Note records it misses."""
    containers = [node for node in outside_root.list_subtree()[1:] if node.children]
    if hints.records and not record_root.record_count:
        choices = format_short_list(["./", *(node.path for node in containers)])
        raise UnreadableRegister(f"{sheet.name} has no records at '{truncate(hints.records)}'", f"it has {choices}")

    names = record_root.children.keys()
    similar_paths = [node.path for node in containers if len(node.children.keys() & names) > max(1, len(names) // 2)]
    if similar_paths and not hints.records:
        message = f"{sheet.name} has records at {sheet.records_path}, and perhaps at {format_short_list(similar_paths)}"
        raise UnreadableRegister(message, f"name one, or both: 'records: {sheet.records_path} | ./{similar_paths[0]}'")

    for node in containers:
        is_mapped = any(node.steps[-1] in column for _, column in hints.columns if "../" in column)
        has_numbers = node.is_list and "number" in _find_fields(node.list_subtree(), len(node.steps), hints)
        if node.path in similar_paths or (has_numbers and not is_mapped):
            sheet.skipped.append(Skipped(sheet.name, 0, "outside the path of records", node.path))


def _guess_columns(root: PathNode, hints: Hints) -> tuple[tuple[str, str], ...]:
    """Guess the (field, path) pairs by name. If none gives a number, a publication number serves as the number."""
    guesses = guess_column_mapping(root, hints)
    code_paths = [node.path for node in root.list_subtree() if holds_kind_codes(node.path, list(node.sample_values))]
    if "publication" not in dict(hints.columns) and code_paths and not is_ignored(code_paths[0], hints):
        guesses += (("publication", f"./{code_paths[0]}"),)

    fields = dict((*hints.columns, *guesses))
    if fields.keys().isdisjoint(("number", "registration_number")):
        for node in root.children.values():
            if node.path in code_paths and min(map(len, node.sample_values)) > 6 and not is_ignored(node.path, hints):
                return (*guesses, ("number", f"./{node.path}"))
    return guesses


def _trim_owners(parts: Sequence[Fields]) -> None:
    """Remove a trailing comma or country from each owner. Only all names together show whether `(CH)` is a country."""
    column = PartyColumnReader("", [part["owner"] for part in parts], NO_SEPARATOR)
    for part in parts:
        if not part["owner"].endswith((")", ",")):
            continue
        names_and_countries = [column.read(name.rstrip(", ")) for name in part["owner"].split(VALUE_SEPARATOR)]
        part["owner"] = VALUE_SEPARATOR.join(name for names, _ in names_and_countries for name in names)
        if country := names_and_countries[0][1]:
            part.setdefault("country", country)


def _read_rows(sheet: RegisterSheet, files: Sequence[File], hints: Hints) -> None:
    """Read the rows into the sheet. A field of an element that encloses several records applies to each of them."""
    build_reader = partial(PathReader, (*hints.columns, *sheet.guessed_paths), (), hints.owner_separator)
    record_reader = build_reader()
    outer_reader = build_reader()
    between_reader = build_reader()
    enclosure_counts: Counter[tuple[str, int]] = Counter()  # by file and height
    fallback_fields = {field for field, rank, path in outer_reader.paths if rank and path.startswith("../")}

    def add_record(name: str, rows_before: int, headings: PathSteps, record: object) -> None:
        row = record_reader.read(name, len(sheet.rows) - rows_before + 1, record)
        row.headings = headings
        sheet.rows.append(row)

    def add_enclosure(name: str, enclosure: _Enclosure) -> None:
        if not enclosure.record_count:
            return
        enclosure_counts[name, enclosure.height] += 1
        steps_up = ("..",) * enclosure.height
        common = outer_reader.read(name, 0, _wrap_in_steps(steps_up, enclosure.other_content))
        between = between_reader.read(name, 0, _wrap_in_steps(steps_up, enclosure.content_between_records))

        owners = dict.fromkeys(part["owner"] for part in between.subrecords if "owner" in part)
        if len(owners) > 1:
            reason = "owners appear between the records, and it is unclear which records each has"
            remedy = "put each owner and its records into one element"
            common.error = InvalidField("owner", VALUE_SEPARATOR.join(owners), reason, remedy)

        if not common.fields and not common.subrecords:
            return
        for row in sheet.rows[-enclosure.record_count :]:
            own_fields = {field for part in row.subrecords for field in part} & fallback_fields
            row.fields = common.fields | row.fields
            row.error = row.error or common.error
            row.subrecords = (*(part for part in common.subrecords if own_fields.isdisjoint(part)), *row.subrecords)

    for name, raw in files:
        on_record = partial(add_record, name, len(sheet.rows))
        _RecordSplitter(name, sheet.records_path, on_record, partial(add_enclosure, name)).split(raw)
    record_reader.store_statistics(sheet)

    group_heights = {height for (_, height), count in enclosure_counts.items() if count > 1}
    paths = [*sheet.samples_by_column, *_list_relevant_outer_paths(outer_reader.root, group_heights)]
    outer_reader.store_statistics(sheet)
    sheet.unused_columns = [
        path for path in paths if path in sheet.samples_by_column and path not in sheet.field_by_column
    ]


def _list_relevant_outer_paths(root: PathNode, group_heights: set[int]) -> list[str]:
    """List the paths outside the records that may describe the rights.

    `group_heights` are the levels above the records at which a file has several elements. An element that occurs once
    around all records usually describes only the export.
    """
    parents_of_used = {node.steps[:-1] for node in root.list_subtree() if node.matching_mappings}

    def is_relevant(node: PathNode) -> bool:
        if node.steps.count("..") in group_heights or node.steps[:-1] in parents_of_used:
            return True
        meaning = guess_path_meaning(node.steps) if node.sample_values else None
        if meaning and meaning.field == "owner":
            return True
        return not node.has_multiple_values and any(
            parse_status(text) or parse_right_kind(text) for text in node.sample_values
        )

    return [node.path for node in root.list_subtree() if is_relevant(node)]


def _wrap_in_steps(steps: PathSteps, element: object) -> object:
    return {steps[0]: _wrap_in_steps(steps[1:], element)} if steps else element


class _Enclosure(NamedTuple):
    """An element that encloses the most recent `record_count` records, and lies `height` levels above them."""

    steps: PathSteps
    height: int
    record_count: int
    other_content: object
    """Its content apart from the records."""
    content_between_records: object
    """The part of `other_content` that occurs again after a record, as headings do."""


class _RecordSplitter:
    """Passes each record with its headings to `on_record`, and then each enclosing element to `on_enclosure`."""

    def __init__(
        self,
        name: str,
        records_path: str,
        on_record: Callable[[PathSteps, object], None],
        on_enclosure: Callable[[_Enclosure], None],
    ) -> None:
        self._name = name
        self._record_paths = split_alternatives(records_path)
        self._on_record = on_record
        self._on_enclosure = on_enclosure
        self._is_record_cache: dict[PathSteps, bool] = {}
        self._emitted_paths: set[PathSteps] = set()
        self._paths_between_records: set[PathSteps] = set()
        self._record_count = 0
        self._record_depth = 0

    def split(self, raw: bytes) -> None:
        """Parse one JSON or XML file and call the two callbacks. Raises UnreadableRegister."""
        if not is_xml(raw):
            for document in _parse_json_documents(self._name, raw):
                self._walk((), document)
            return

        tree = XmlTreeBuilder(self._name)
        headings = XmlHeadings()
        counts_at_start: list[int] = []  # the record count at the start of each open element
        last_seen: dict[PathSteps, tuple[int, int]] = {}
        """By path: the record counts at the start of the parent, and at the end of the element."""

        def start(tag: str, attributes: dict[str, str]) -> None:
            tree.start(tag, attributes)
            headings.start(tag, attributes)
            counts_at_start.append(self._record_count)

        def end(_tag: str) -> None:
            steps = tuple(tree.steps)
            count_before = counts_at_start.pop()
            holds_records = self._is_record(steps) or self._record_count > count_before
            element = tree.end(is_record=holds_records)
            headings.end(element if isinstance(element, str) else "")
            if holds_records or not counts_at_start:
                self._emit(steps, element, count_before, (*headings.list_current(), steps[-1]))
                return

            count_at_parent_start, count_when_seen = last_seen.get(steps, (-1, 0))
            if count_at_parent_start == counts_at_start[-1] and count_when_seen < self._record_count:
                self._paths_between_records.add(steps)
            last_seen[steps] = (counts_at_start[-1], self._record_count)

        for document, lines in split_xml_documents(raw):
            parse_xml(self._name, document, start, end, tree.add_text, lines_above=lines)

    def _is_record(self, steps: PathSteps) -> bool:
        """Return whether the path of records matches this element, and none of the elements around it."""
        if steps not in self._is_record_cache:
            matches = any(path_matches(path, steps) if path.strip("./") else not steps for path in self._record_paths)
            is_outermost_match = matches and not any(self._is_record(steps[:depth]) for depth in range(len(steps)))
            self._is_record_cache[steps] = is_outermost_match
        return self._is_record_cache[steps]

    def _walk(self, steps: PathSteps, element: object) -> None:
        if len(steps) > MAX_NESTING_DEPTH:
            raise build_too_deep_error(self._name)

        count_before = self._record_count
        is_record = self._is_record(steps)
        if isinstance(element, dict | list) and not is_record:
            for name, values, _ in iter_children(element):
                for value in values:
                    self._walk((*steps, name), value)
        if is_record or self._record_count > count_before or not steps:
            self._emit(steps, element, count_before, steps)

    def _emit(self, steps: PathSteps, element: object, count_before: int, headings: PathSteps) -> None:
        """Pass a finished record or enclosing element to its callback."""
        self._emitted_paths.add(steps)
        if self._is_record(steps):
            self._record_count += 1
            self._record_depth = len(steps)
            self._on_record(headings, element)
        elif isinstance(element, dict | list):
            rest = {
                name: values if is_list else values[0]
                for name, values, is_list in iter_children(element)
                if (*steps, name) not in self._emitted_paths
            }
            between = {name: value for name, value in rest.items() if (*steps, name) in self._paths_between_records}
            self._paths_between_records -= {(*steps, name) for name in between}
            height = self._record_depth - len(steps)
            self._on_enclosure(_Enclosure(steps, height, self._record_count - count_before, rest, between))
