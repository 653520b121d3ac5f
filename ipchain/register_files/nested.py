"""The records of JSON, JSON lines and XML that follows no standard: where they stand, and their rows."""

import json
import re
from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from functools import partial
from itertools import islice
from typing import Any, Final

from ipchain.problems import shortened
from ipchain.register_files.guessing import guessed_columns, is_ignored, meaning_at
from ipchain.register_files.paths import PathReader, Place, Steps, alternatives, children, fits
from ipchain.register_files.publications import holds_codes
from ipchain.register_files.records import MOST_CELLS, MOST_RECORDS, File, Hints, Sheet, UnreadableRegister
from ipchain.register_files.safe_xml import DEEPEST, documents_in, is_xml, parse_xml, too_deep
from ipchain.register_files.statuses import kind_of, state_of
from ipchain.suggestions import listed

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
        return named | {meaning.field for one in places if (meaning := meaning_at(one.steps[depth:]))}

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
    survey, beside, counts = PathReader(), PathReader(), [0]

    def learn(name: str, record: object) -> None:
        counts[0] += 1
        if counts[0] > MOST_RECORDS:
            raise UnreadableRegister(f"{name} has more than {MOST_RECORDS:,} records", "take a part of it")
        survey.read(name, 0, record)

    for name, raw in files:
        for rest in _split(name, raw, sheet.records, hints, partial(learn, name)):
            beside.read(name, 0, rest)
    lists = [one for one in beside.root.below()[1:] if one.children]
    if hints.records and not counts[0]:
        known = listed(["./", *(one.path for one in lists)])
        raise UnreadableRegister(f"{sheet.name} has no records at '{shortened(hints.records)}'", f"it has {known}")
    names = survey.root.children.keys()
    alike = [one.path for one in lists if len(one.children.keys() & names) > max(1, len(names) // 2)]
    if alike and not hints.records:
        said = f"{sheet.name} has records at {sheet.records}, and perhaps at {listed(alike)}"
        raise UnreadableRegister(
            said, f"name one, or both if they are of one kind: 'records: {sheet.records} | ./{alike[0]}'"
        )
    sheet.notes += [f"{sheet.name}: the records at {path} are not read" for path in alike[:5]]
    sheet.guessed = guessed_columns(survey.root, hints)
    coded = [one.path for one in survey.root.below() if holds_codes(one.path, list(one.values))]
    if "publication" not in dict(hints.columns):
        sheet.guessed += tuple(("publication", f"./{path}") for path in coded[:1] if not is_ignored(path, hints))
    reader = PathReader((*hints.columns, *sheet.guessed))

    def add(name: str, before: int, record: object) -> None:
        sheet.rows.append(reader.read(name, len(sheet.rows) - before + 1, record))

    for name, raw in files:
        list(_split(name, raw, sheet.records, hints, partial(add, name, len(sheet.rows))))
    reader.describe(sheet)
    for one in beside.root.below():  # a status or kind may stand above a whole list
        if any(state_of(text) or kind_of(text) for text in one.values) and not one.path.startswith(tuple(alike)):
            sheet.values[f"../{one.path}"] = list(one.values)
    sheet.unused = [path for path in sheet.values if path not in sheet.columns]
    return sheet


def _split(name: str, raw: bytes, records: str, hints: Hints, take: Callable[[object], None]) -> Iterator[object]:
    """Hand each record to `take`, and yield what is left of each document."""
    tree, known = Tree(name), dict[Steps, bool]()

    def is_record(steps: Steps) -> bool:
        if steps not in known:
            is_named = any(fits(path, steps) if path.strip("./") else not steps for path in alternatives(records))
            known[steps] = is_named and not any(is_record(steps[:at]) for at in range(len(steps)))
        return known[steps]

    def without_records(item: object, steps: Steps) -> object:
        if len(steps) > DEEPEST:
            raise too_deep(name)
        if is_record(steps):
            take(item)
            return None
        if not isinstance(item, dict):
            return item
        return {key: [without_records(one, (*steps, key)) for one in values] for key, values, _ in children(item)}

    def end(_tag: str) -> None:
        if is_record(tuple(tree.steps)):
            take(tree.end(is_record=True))
        else:
            _end_inner(tree, _tag)

    if is_xml(raw):
        for document in documents_in(raw):
            parse_xml(name, document, tree.start, end, tree.text)
            yield {tree.steps[0]: tree.end()} if tree.steps else {}
    else:
        yield from (without_records(one, ()) for one in _json_documents(name, raw, hints.encoding))
