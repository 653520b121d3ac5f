"""The records of JSON, JSON lines and XML that follows no standard: where they stand, and their rows."""

import json
import re
from collections import Counter
from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from dataclasses import replace
from functools import partial
from itertools import islice
from typing import Any, Final, NamedTuple

from ipchain.problems import truncate
from ipchain.register_files.guessing import guessed_columns, is_ignored, meaning_at
from ipchain.register_files.headings import XmlHeadings, said_by
from ipchain.register_files.parties import NO_SEPARATOR, PartyColumn
from ipchain.register_files.paths import PathReader, Place, Steps, alternatives, children, fits
from ipchain.register_files.publications import holds_codes
from ipchain.register_files.records import (
    AND,
    MOST_CELLS,
    MOST_RECORDS,
    Fields,
    File,
    Hints,
    InvalidField,
    Sheet,
    UnreadableRegister,
)
from ipchain.register_files.safe_xml import DEEPEST, documents_in, is_xml, parse_xml, too_deep
from ipchain.register_files.statuses import kind_of, state_of
from ipchain.suggestions import format_short_list

INLINE: Final = frozenset(("b", "i", "u", "o", "sub", "sup", "smallcapital", "smallcaps", "ins", "br", "span", "em"))
_SAMPLE: Final = 200
_TOP_BYTES: Final = 256 << 10
_MOST_ELEMENTS: Final = 1_000_000
_NEXT: Final = re.compile(r"[^\s,\ufeff\x1a]")


def is_json(raw: bytes) -> bool:
    """True if the text begins as JSON does, also below a comment. A table may begin with `[210]`."""
    start = rb'[\xef\xbb\xbf\xff\xfe\s]*(?:(?:```|//|#|/\*).*\n\s*)?(?:\{\s*["}]|\[\s*[\[\]{])'
    return re.match(start, raw[:4000].replace(b"\0", b"")) is not None


def _object(pairs: list[tuple[str, Any]]) -> dict[str, Any]:
    """The values of a repeated name become a list."""
    if len(item := dict(pairs)) == len(pairs):
        return item
    lists: dict[str, list[Any]] = {}
    for name, value in pairs:
        lists.setdefault(name, []).extend(value if isinstance(value, list) else [value])
    return {name: values[0] if len(values) == 1 else values for name, values in lists.items()}


def _with_named_rows(document: object) -> object:
    """A table as a list of objects: rows below a header, rows beside `columns`, or one object for each column."""
    header, rows = None, None
    if isinstance(document, list) and document:
        header, rows = document[0], document[1:]
    elif isinstance(document, dict) and len(document) > 1:
        first = next(iter(document.values()))
        is_column = isinstance(first, dict) and first and all(map(str.isdecimal, first))
        if is_column and all(isinstance(one, dict) and one.keys() == first.keys() for one in document.values()):
            return [{name: column[row] for name, column in document.items()} for row in first]
        header, rows = document.get("columns"), document.get("data") or document.get("rows")
    if not isinstance(header, list) or not isinstance(rows, list):
        return document
    has_names = all(isinstance(name, str) and not re.search(r"\d{3}|^\d+$", name) for name in header)
    if has_names and all(isinstance(row, list) and len(row) == len(header) for row in rows):
        return [_object(list(zip(header, row, strict=True))) for row in rows]
    return document


def _json_documents(name: str, raw: bytes, encoding: str) -> Iterator[Any]:
    """Each line of JSON lines, or item of the outermost list. Numbers stay as they are written."""
    if raw.count(b",") + 2 * (raw.count(b"{") + raw.count(b"[")) > MOST_CELLS:
        raise UnreadableRegister(f"{name} has more than {MOST_CELLS:,} values and brackets", "take a part of it")
    decoder = json.JSONDecoder(
        object_pairs_hook=_object, parse_int=str, parse_float=str, parse_constant=lambda _: None, strict=False
    )
    try:
        shown = json.detect_encoding(raw)
        text, at = raw.decode(encoding if encoding and shown == "utf-8" else shown), 0
        while start := _NEXT.search(text, at):
            document, at = decoder.raw_decode(text, start.start())
            document = _with_named_rows(document)
            yield from document if isinstance(document, list) else [document]
    except UnicodeError:
        remedy = "save it as UTF-8, or name the encoding, such as 'encoding: windows-1252'"
        raise UnreadableRegister(f"{name} is not {encoding or 'Unicode'} text", remedy) from None
    except json.JSONDecodeError as error:
        said = f"{name}, line {error.lineno}, column {error.colno}: the JSON is damaged ({error.msg})"
        raise UnreadableRegister(said, "export it again; a file that was cut off lacks records") from None
    except RecursionError:
        raise too_deep(name) from None


class Tree:
    """Builds XML elements as JSON has them: an attribute is `@name`, and the element's own text has no name."""

    def __init__(self, file: str) -> None:
        self.steps: list[str] = []
        self._file, self._size = file, 0
        self._open: list[tuple[list[tuple[str, Any]], list[str]]] = [([], [])]

    def start(self, tag: str, attributes: dict[str, str]) -> None:
        """Open an element."""
        self._size += 1 + len(attributes)
        if len(self.steps) >= DEEPEST:
            raise too_deep(self._file)
        if self._size > _MOST_ELEMENTS:
            said = f"with {self._file}, the XML has over a million elements and hardly a right among them"
            raise UnreadableRegister(said, "name only the files of the register")
        self.steps.append(tag.rpartition(":")[2])
        self._open.append(([(f"@{name.rpartition(':')[2]}", value) for name, value in attributes.items()], []))

    def text(self, text: str) -> None:
        """Add to the text of the open element."""
        self._open[-1][1].append(text)

    def end(self, _tag: str = "", *, is_record: bool = False) -> object:
        """Close an element, and return it. A record is not kept."""
        name, (pairs, texts) = self.steps.pop(), self._open.pop()
        text = "".join(texts)
        item = _object([*pairs, ("", text)]) if pairs else text
        if is_record:
            self._size = 0
        elif name.lower() in INLINE and all(key.startswith("@") for key, _ in pairs):
            self.text(text or " ")
        else:
            self._open[-1][0].append((name, item))
        return item


def outline_of(files: Sequence[File], hints: Hints) -> Place:
    """The places at the top of the first files."""
    reader = PathReader()
    for name, raw in files[:20]:
        if is_xml(raw):
            tree = Tree(name)
            with suppress(UnreadableRegister):  # it is cut off; the whole is checked later
                parse_xml(name, raw[:_TOP_BYTES], tree.start, partial(_end_inner, tree), tree.text)
            while tree.steps[1:]:
                tree.end()
            reader.read(name, 0, {tree.steps[0]: tree.end()} if tree.steps else {})
            continue
        for at, document in enumerate(islice(_json_documents(name, raw, hints.encoding), _SAMPLE)):
            reader.read(name, 0, document)
            reader.root.is_list |= at > 0
    return reader.root


def _end_inner(tree: Tree, _tag: str) -> None:
    if tree.steps[1:]:
        tree.end()


def records_in(place: Place, hints: Hints, *, repeats: bool = False) -> Place:
    """The place of the records: the outermost one that is more than the wrapping of a list."""

    def fields(places: Sequence[Place], depth: int) -> set[str]:
        named = {f for f, column in hints.columns for one in places if fits(alternatives(column)[0], one.steps[depth:])}
        usual = {meaning.field for one in places if (meaning := meaning_at(one.steps[depth:]))}
        return {field.removeprefix("registration_") for field in named | usual}

    depth, repeats = len(place.steps), repeats or place.is_list
    holding = [one for one in place.children.values() if one.children]
    inner = max(holding, key=lambda one: (len(fields(one.below(), depth + 1)), len(one.below())), default=None)
    if inner is None:
        return place
    others = [one for child in place.children.values() if child is not inner for one in child.below() if one.values]
    own = [one for one in others if not place.children.get(one.steps[depth], place).is_list or repeats]
    inside, outside = fields(inner.below(), depth + 1), fields(own, depth)
    if repeats:
        is_wrapping = inner.is_list and "number" in inside and not outside
        is_mapped = any(f"{inner.steps[-1]}/" in column for _, column in hints.columns)  # from further out
        holds_rights = inner.is_list and bool(said_by(inner.steps[-1]).kind)
        is_wrapping |= holds_rights and "number" in inside - outside and not is_mapped
        has_list = inner.is_list or all(one.is_list for one in inner.children.values())
        is_wrapping |= has_list and inside >= {"number", "status"} and outside <= {"owner", "country"}  # by owner
    else:
        is_right = "number" in outside and (len(outside) > 2 or ("number" not in inside and "owner" in outside))
        is_right |= any(meaning_at(one.steps[depth:]) == ("number", 0) for one in own if one.steps[depth + 1 :] == ())
        items = (one for items in inner.below() if items.is_list for one in items.below()[1:])
        is_wrapping = not is_right and any(re.search(r"\d", text) for one in items for text in one.values)
        is_wrapping |= not outside and inside >= {"number", "owner", "status"}  # a list of one
    return records_in(inner, hints, repeats=repeats) if is_wrapping or not others else place


def sheet_of_nested(files: Sequence[File], hints: Hints, outline: Place) -> Sheet:
    """One pass learns the places, and another reads them. Raises UnreadableRegister."""
    sheet = Sheet(files[0][0] + " and others" * (len(files) > 1), {}, [], [], is_xml=True)
    sheet.records = hints.records or f"./{records_in(outline, hints).path}"
    survey, beside = PathReader(), PathReader()

    def learn(name: str, _headings: Steps, record: object) -> None:
        if survey.root.records >= MOST_RECORDS:
            raise UnreadableRegister(f"{name} has more than {MOST_RECORDS:,} records", "take a part of it")
        survey.read(name, 0, record)

    def learn_around(name: str, around: _Around) -> None:
        beside.read(name, 0, _below(around.steps, around.rest))

    for name, raw in files:
        _Splitter(name, sheet.records, partial(learn, name), partial(learn_around, name)).split(raw, hints.encoding)
    lists = [one for one in beside.root.below()[1:] if one.children]
    if hints.records and not survey.root.records:
        known = format_short_list(["./", *(one.path for one in lists)])
        raise UnreadableRegister(f"{sheet.name} has no records at '{truncate(hints.records)}'", f"it has {known}")
    names = survey.root.children.keys()
    alike = [one.path for one in lists if len(one.children.keys() & names) > max(1, len(names) // 2)]
    if alike and not hints.records:
        said = f"{sheet.name} has records at {sheet.records}, and perhaps at {format_short_list(alike)}"
        raise UnreadableRegister(said, f"name one, or both: 'records: {sheet.records} | ./{alike[0]}'")
    sheet.notes += [f"{sheet.name}: the records at {path} are not read" for path in alike[:5]]
    sheet.guessed = guessed_columns(survey.root, hints)
    coded = [one.path for one in survey.root.below() if holds_codes(one.path, list(one.values))]
    if "publication" not in dict(hints.columns):
        sheet.guessed += tuple(("publication", f"./{path}") for path in coded[:1] if not is_ignored(path, hints))
    fields = dict((*hints.columns, *sheet.guessed))
    if fields.keys().isdisjoint(("number", "registration_number")):
        numbers = (one for one in survey.root.children.values() if one.path in coded and min(map(len, one.values)) > 6)
        sheet.guessed += tuple(("number", f"./{one.path}") for one in numbers if not is_ignored(one.path, hints))[:1]
    owners = [path for field, one in (*hints.columns, *sheet.guessed) if field == "owner" for path in alternatives(one)]
    if any(place.repeats and fits(path, place.steps) for place in survey.root.below() for path in owners):
        hints = replace(hints, owner_separator=hints.owner_separator or NO_SEPARATOR)  # each owner has its own item
    _read_rows(sheet, files, hints)
    _trim_owners([part for row in sheet.rows for part in row.more if "owner" in part])
    return sheet


def _trim_owners(parts: Sequence[Fields]) -> None:
    """Cut off a last comma, and a country. Only all names together show whether `(CH)` is one."""
    column = PartyColumn("", [part["owner"] for part in parts], NO_SEPARATOR)
    for part in (part for part in parts if part["owner"].endswith((")", ","))):
        read = [column.read(name.rstrip(", ")) for name in part["owner"].split(AND)]
        part["owner"] = AND.join(name for names, _ in read for name in names)
        if country := read[0][1]:
            part.setdefault("country", country)


def _read_rows(sheet: Sheet, files: Sequence[File], hints: Hints) -> None:
    """A field that stands around several records counts for each of them."""
    new_reader = partial(PathReader, (*hints.columns, *sheet.guessed), (), hints.owner_separator)
    reader, outer, between_reader = new_reader(), new_reader(), new_reader()
    heights: Counter[tuple[str, int]] = Counter()
    second_choices = {field for field, rank, path in outer.paths if rank and path.startswith("../")}

    def add(name: str, before: int, headings: Steps, record: object) -> None:
        sheet.rows.append(reader.read(name, len(sheet.rows) - before + 1, record))
        sheet.rows[-1].headings = headings

    def add_around(name: str, around: _Around) -> None:
        if not around.records:
            return
        heights[name, around.height] += 1
        common = outer.read(name, 0, _below(("..",) * around.height, around.rest))
        between = between_reader.read(name, 0, _below(("..",) * around.height, around.between))
        if len(owners := dict.fromkeys(part["owner"] for part in between.more if "owner" in part)) > 1:
            why = "owners stand between the records, and it is unclear which records each has"
            common.fault = InvalidField(
                "owner", AND.join(owners), why, "put each owner and its records into one element"
            )
        for row in sheet.rows[-around.records :] if common.fields or common.more else ():
            own = {field for part in row.more for field in part} & second_choices
            row.fields, row.fault = common.fields | row.fields, row.fault or common.fault
            row.more = (*(part for part in common.more if own.isdisjoint(part)), *row.more)

    for name, raw in files:
        _Splitter(name, sheet.records, partial(add, name, len(sheet.rows)), partial(add_around, name)).split(
            raw, hints.encoding
        )
    reader.describe(sheet)
    # What stands once around all records usually describes the export.
    groups = {height for (_, height), count in heights.items() if count > 1}
    beside_used = {one.steps[:-1] for one in outer.root.below() if one.wanted}
    about_the_rights = [
        one.path
        for one in outer.root.below()
        if one.steps.count("..") in groups
        or one.steps[:-1] in beside_used
        or (one.values and (meaning_at(one.steps) or ("",))[0] == "owner")
        or (not one.repeats and any(state_of(text) or kind_of(text) for text in one.values))
    ]
    places = [*sheet.values, *about_the_rights]
    outer.describe(sheet)
    sheet.unused = [path for path in places if path in sheet.values and path not in sheet.columns]


def _below(steps: Steps, item: object) -> object:
    return {steps[0]: _below(steps[1:], item)} if steps else item


class _Around(NamedTuple):
    """An element that stands `height` steps above the last so many `records`. `rest` is what else it holds."""

    steps: Steps
    height: int
    records: int
    rest: object
    between: object
    """Those of the rest that come again after a record, as headings do."""


class _Splitter:
    """Hands each record with its headings to `take`, and then each element around it to `take_around`."""

    def __init__(
        self, name: str, path: str, take: Callable[[Steps, object], None], take_around: Callable[[_Around], None]
    ) -> None:
        self._name, self._paths, self._take, self._take_around = name, alternatives(path), take, take_around
        self._known: dict[Steps, bool] = {}
        self._holding: set[Steps] = set()
        self._count = self._depth = 0
        self._between: set[Steps] = set()

    def split(self, raw: bytes, encoding: str) -> None:
        """Raises UnreadableRegister."""
        if not is_xml(raw):
            for document in _json_documents(self._name, raw, encoding):
                self._walk((), document)
            return
        tree, headings, counts = Tree(self._name), XmlHeadings(), list[int]()
        last_seen: dict[Steps, tuple[int, int]] = {}
        """By path: the counts of records at the start of the parent, and at the end of the element."""

        def start(tag: str, attributes: dict[str, str]) -> None:
            tree.start(tag, attributes)
            headings.start(tag, attributes)
            counts.append(self._count)

        def end(_tag: str) -> None:
            steps, before = tuple(tree.steps), counts.pop()
            holds_records = self._is_record(steps) or self._count > before
            item = tree.end(is_record=holds_records)
            headings.end(item if isinstance(item, str) else "")
            if holds_records or not counts:
                self._hand_over(steps, item, before, (*headings.current(), steps[-1]))
            else:
                parent, count = last_seen.get(steps, (-1, 0))
                if parent == counts[-1] and count < self._count:
                    self._between.add(steps)
                last_seen[steps] = (counts[-1], self._count)

        for document, lines in documents_in(raw):
            parse_xml(self._name, document, start, end, tree.text, lines_above=lines)

    def _is_record(self, steps: Steps) -> bool:
        if steps not in self._known:
            is_named = any(fits(path, steps) if path.strip("./") else not steps for path in self._paths)
            self._known[steps] = is_named and not any(self._is_record(steps[:at]) for at in range(len(steps)))
        return self._known[steps]

    def _walk(self, steps: Steps, item: object) -> None:
        if len(steps) > DEEPEST:
            raise too_deep(self._name)
        before, is_record = self._count, self._is_record(steps)
        if isinstance(item, dict | list) and not is_record:
            for name, values, _ in children(item):
                for value in values:
                    self._walk((*steps, name), value)
        if is_record or self._count > before or not steps:
            self._hand_over(steps, item, before, steps)

    def _hand_over(self, steps: Steps, item: object, before: int, headings: Steps) -> None:
        self._holding.add(steps)
        if self._is_record(steps):
            self._count, self._depth = self._count + 1, len(steps)
            self._take(headings, item)
        elif isinstance(item, dict | list):
            rest = {
                name: values if is_list else values[0]
                for name, values, is_list in children(item)
                if (*steps, name) not in self._holding
            }
            between = {name: value for name, value in rest.items() if (*steps, name) in self._between}
            self._between -= {(*steps, name) for name in between}
            self._take_around(_Around(steps, self._depth - len(steps), self._count - before, rest, between))
