"""The records of an XML register, read in one pass.

An element counts by its path in the record (`xml_paths`), so the application number of a priority claim, or the name of
a representative, is never taken for that of the right. Only in a document that follows no standard do elements count by
their names, as columns do.

Not here: what the elements of a record say together (`xml_rows`).
"""

import re
from collections.abc import Sequence
from typing import Final

from ipchain.problems import truncate
from ipchain.register_files.columns import BY_CONTEXT, meaning_of
from ipchain.register_files.headings import XmlHeadings
from ipchain.register_files.nested import INLINE, Tree, outline_of, records_in, sheet_of_nested
from ipchain.register_files.parties import names_in
from ipchain.register_files.paths import MOST_PLACES, PathReader, Steps, fits
from ipchain.register_files.records import (
    AND,
    FIELDS,
    MOST_RECORDS,
    MOST_ROWS,
    Fields,
    File,
    Hints,
    InvalidField,
    Row,
    Sheet,
    UnreadableRegister,
)
from ipchain.register_files.safe_xml import DEEPEST, documents_in, parse_xml, too_deep
from ipchain.register_files.tables import NoHeader
from ipchain.register_files.xml_paths import (
    BESIDE,
    RECORDS,
    TABLE_OF,
    bears_on_the_right,
    is_container,
    target_of,
    word_of,
)
from ipchain.register_files.xml_rows import Node, Notes, RowMaker, name_of

_PLAIN_RECORDS: Final = {
    **dict.fromkeys(("mark", "marque", "marca", "marke", "record", "row"), ("right", "")),
    "patent": ("right", "patent"),
}
_PLAIN_LISTS: Final = frozenset(
    ("owners", "holders", "applicants", "classes", "classifications", "licences", "licenses", "trademark")
)
_PLAIN_SCOPES: Final = {"owner": "owner", "proprietor": "owner", "classification": "classes", "license": "recordal"}
"""For documents that follow no standard: further elements for a right, for a list in it, and for an item of a list."""

_STANDARD_PARENTS: Final = frozenset(("trademarkbag", "trademarkdetails", "designbag", "designdetails"))
_STANDARD_NAMESPACE: Final = re.compile(r"wipo\.int/standards|(?:oami|euipo)\.europa\.eu|tm-xml|tmview")
_ADDS_UP: Final = frozenset({"classes", "territory", "licence_territory", "licence_classes", "of"})
_ONCE: Final = frozenset({"number", "status", "filed", "registered", "expires"})
"""A record that gives one of these twice is refused."""
_NOTHING: Final = frozenset({"false", "f", "0", "no", "n"})
_SHOWN_AS: Final = {
    "design": "number", "state_code": "status", "category": "exclusive",
    **dict.fromkeys(("name", "last_name", "legal_name", "key"), "owner"),
}  # fmt: skip
_KEPT: Final = frozenset((*FIELDS, "state", "fee_due", "is_name"))
_RIGHTS: Final = frozenset(scope for scope, _ in RECORDS.values())

_GUESSED_RANK: Final = 20
_LONGEST_LIST: Final = 10_000
_MOST_SCOPES: Final = 2_000
_FREE_WORK: Final = 1_000_000
_WORK_PER_RECORD: Final = 20_000
"""In tags, attributes and runs of 32 bytes: how much may be parsed before any record, and then for each."""


def sheets_of_xml(files: Sequence[File], hints: Hints, office: str, others: list[NoHeader]) -> list[Sheet]:
    """The records of all XML files. They are read as JSON is, unless their element or that of their number is known."""
    if hints.records or not (hints.old_reading or any(_is_standard(raw) for _, raw in files)):
        outline = outline_of(files, hints)
        records = records_in(outline, hints)
        known = [one for one in outline.below()[1:] if word_of(one.steps[-1]) in RECORDS | _PLAIN_RECORDS]
        known = [one for one in known if "tgroup" not in one.steps]  # the rows of a table in running text
        known = [one for one in known if one.steps[-1] != "bibliographic-data"]  # in ST.36, only a part of a record
        own = [one for name, one in records.children.items() if not name.startswith("@") and one.values]
        number = dict(hints.columns).get("number", "")
        is_flat = any(fits(number, one.steps[-1:]) or _guessed(one.steps[-1], "")[0] == "number" for one in own)
        if is_flat or (known and records.is_list and any(_guessed(one.steps[-1], "")[0] == "status" for one in own)):
            # Inside such a record, `mark` is a field.
            is_own = records.is_list and bool(known) and set(known) <= set(records.below()[1:])
        else:
            is_own = len(records.below()) > 2 and all(len(one.below()) <= 2 for one in known)
        groups = (one for one in outline.below() if one.is_list and records in one.below()[1:])
        has_owner = hints.owner or any(
            word_of(name) in _PLAIN_LISTS or "owner" in _guessed(name, "")[0] for name in records.children
        )
        is_around = any("../" in path for _, path in hints.columns) or (
            is_flat and any(groups) and not (has_owner or hints.columns)
        )
        if hints.records or is_own or is_around:
            return [sheet_of_nested(files, hints, outline)]
    reader = XmlReader(hints, office)
    for name, raw in files:
        try:
            reader.read(name, raw)
        except NoHeader as error:
            others.append(error)
    return reader.sheets()


def _is_standard(raw: bytes) -> bool:
    return _STANDARD_NAMESPACE.search(raw[:8_000].replace(b"\0", b"").decode("latin-1")) is not None


class _RecordsFound(Exception):
    """A file has no known element for a right, but one with a number in it. It is read again."""


class _Place:
    """An element at one path. `scope` is empty outside records, and `-` where nothing is read.

    `path` counts from the element that opened the scope. `doubt` names an unknown element that bears on the right.
    """

    __slots__ = (
        "attributes",
        "children",
        "doubt",
        "field",
        "is_guessed",
        "is_inline",
        "opens",
        "path",
        "rank",
        "scope",
        "steps",
        "word",
    )  # fmt: skip

    def __init__(self, scope: str, word: str, path: tuple[str, ...] = (), *, is_guessed: bool = False) -> None:
        self.scope, self.word, self.path, self.is_guessed = scope, word, path, is_guessed
        self.field, self.rank, self.doubt = "", 0.0, ""
        self.opens = self.is_inline = False
        self.steps: Steps = ()
        """All names from the right down, as a user's path has them."""
        self.children: dict[str, _Place] = {}
        self.attributes: dict[str, str] = {}


class XmlReader:
    """Reads the XML files of one register into one sheet. `office` counts for records that name none."""

    def __init__(self, hints: Hints, office: str = "") -> None:
        self._mapped = {word_of(name): field for field, name in hints.columns}
        self._hints, self._is_old = hints, hints.old_reading
        self._known: set[Steps] = set()
        self._in_parts: set[Steps] = set()
        self._paths = PathReader(() if self._is_old else hints.columns, self._in_parts, hints.owner_separator)
        self._tree, self._wants_tree = Tree(""), not self._is_old
        """A record is also built as a tree, unless its standard leaves nothing open."""
        self._named = {word_of(step) for _, path in hints.columns for step in re.findall(r"([\w-]+)[/.\[]", path)}
        self._sheet = Sheet("", {}, [], [], is_xml=True)
        self._notes = Notes()
        self._maker = RowMaker(office, self._notes, old_reading=self._is_old)
        self._roots = {is_standard: _Place("", "", is_guessed=not is_standard) for is_standard in (False, True)}
        self._plain_records = dict(_PLAIN_RECORDS)
        self._with_number = ""
        """The first unknown element of the file that has a number in it."""
        self._below_skipped = [_Place("-", "") for _ in range(DEEPEST + 1)]
        self._path: list[_Place] = []
        self._text: list[str] = []
        self._open: list[Node] = []
        self._headings = XmlHeadings()
        self._language, self._has_states = 0.0, False
        self._places = self._parts = self._work = self._numbered = 0
        self._file, self._count = "", 0
        self._first_of_transaction = 0
        self._doubts: dict[str, None] = {}
        self._beside: list[Node] = []
        self._parties: dict[str, Node] = {}
        self._recordals: dict[str, list[Node]] = {}
        self._changes: dict[int, str] = {}
        """By the place of a row: `delete`, `update`, or the day of its last change."""

    def read(self, name: str, raw: bytes) -> None:
        """Add the records of a file. Raises UnreadableRegister."""
        self._file, self._count, self._notes.place = name, 0, (name, 1)
        known = len(self._parties) + len(self._recordals)
        try:
            self._parse(raw, self._roots[_is_standard(raw)])
        except _RecordsFound:
            self._plain_records[self._with_number] = ("right", "")
            self._roots[False].children.clear()
            self._parse(raw, self._roots[False], may_guess=False)
        if not self._count and known == len(self._parties) + len(self._recordals):
            said = f"{name} has no element for a right, such as Trademark or case-file"
            raise NoHeader(said, "export it as WIPO ST.96 or as 'CSV UTF-8', or say 'columns: {number: ELEMENT}'")
        sheet = self._sheet
        sheet.name = f"{sheet.name.partition(' and ')[0]} and others" if sheet.name else name

    def _parse(self, raw: bytes, root: _Place, *, may_guess: bool = True) -> None:
        def before(piece: bytes) -> None:
            if may_guess and self._with_number and not self._count and not self._open:
                raise _RecordsFound
            self._work += piece.count(b"<") + piece.count(b"=") + len(piece) // 32 + 20
            if self._work > _FREE_WORK + _WORK_PER_RECORD * self._numbered:
                said = f"with {self._file}, the XML has over a million elements and hardly a right among them"
                raise UnreadableRegister(said, "name only the files of the register, those with the rights first")

        self._with_number, self._beside, self._tree = "", [], Tree(self._file)
        for document, lines in documents_in(raw):
            self._path[:], self._headings = [root], XmlHeadings()
            parse_xml(self._file, document, self._start, self._end, self._text.append, before, lines_above=lines)
            before(b"")
            self._end_transaction()

    def sheets(self) -> list[Sheet]:
        """The records of all files as one sheet, with what they say of each other; none without records."""
        sheet = self._sheet
        if self._changes:
            sheet.rows = self._newest(sheet.rows)
        for row in sheet.rows:
            self._notes.place, habits = (row.file, row.row), self._maker.habits(row.fields)
            if self._recordals and (recordals := self._recordals.pop(row.fields.get("number", ""), None)):
                row.more += tuple(self._maker.interests(recordals, habits))
            for part in row.more:
                if "key" in part and part["key"] in self._parties:
                    for named in self._maker.owners([self._parties[part["key"]]], habits):
                        part.update(named, role=part["role"])
                elif "key" in part:
                    self._notes.add("an owner is named by the office's key; add the files of applicants for the names")
            self._maker.check_transfer(row.more)
        for number in self._recordals:
            self._notes.doubt(f"entries on '{truncate(number)}', which is not in the files")
        if self._has_states and "status" not in sheet.columns.values():
            sheet.columns["its dates and attributes"] = "status"
        if any("publication" in row.fields for row in sheet.rows):
            sheet.columns["publication-reference"] = "publication"
        self._paths.describe(sheet)
        sheet.unused += [path for path in sheet.values if tuple(path.split("/")) not in self._known]
        sheet.unused = [path for path in sheet.unused if path not in sheet.columns]
        sheet.notes = self._notes.lines()
        return [sheet] if self._numbered or sheet.rows else []

    # ---- for each element ---------------------------------------------------------------------------

    def _start(self, tag: str, attributes: dict[str, str]) -> None:
        parent = self._path[-1]
        place = parent.children.get(tag) or self._new_place(parent, tag)
        self._path.append(place)
        if place.is_inline:
            self._text.append(" " * (place.word == "br"))
            return
        if self._wants_tree and self._is_in_tree(place):
            self._tree.text("".join(self._text))
            self._tree.start(tag, attributes)
        self._text.clear()
        if not place.scope:
            self._headings.start(tag, attributes)
        if place.opens:
            self._open.append(Node(place.scope, place.word, {}, {}, []))
        self._language = 0.0
        if attributes and place.scope not in {"", "-"}:
            self._read_attributes(place, attributes)

    def _is_in_tree(self, place: _Place) -> bool:
        """What a standard skips is left out, unless a path of the user leads through it."""
        if place.scope == "-":
            return bool(self._tree.steps) and next(one.word for one in self._path if one.scope == "-") in self._named
        return bool(self._tree.steps) or place.scope in _RIGHTS

    def _read_attributes(self, place: _Place, attributes: dict[str, str]) -> None:
        for name, value in attributes.items():
            if name not in place.attributes:
                word = word_of(name)
                field = target_of(place.scope, (*place.path, f"@{word}"))[0]
                place.attributes[name] = field or ("language" if word in {"lang", "languagecode"} else "")
                if field or (place.scope not in _RIGHTS and not place.is_guessed):
                    self._known.add((*place.steps, f"@{name.rpartition(':')[2]}"))
            if place.attributes[name] == "language":
                self._language = 0.0 if value.lower() == "en" else 0.5  # of several titles, the English one
            elif place.attributes[name] and value.strip():
                self._store(place, place.attributes[name], 99, value.strip())

    def _end(self, _tag: str) -> None:
        record = None
        if self._wants_tree and not (last := self._path[-1]).is_inline and self._is_in_tree(last):
            self._tree.text("".join(self._text))
            record = self._tree.end(is_record=last.opens and last.scope in _RIGHTS)
        place = self._path.pop()
        if place.is_inline:
            return
        if not place.scope:
            self._headings.end("" if place.children else "".join(self._text))
        if self._text:
            if (place.field or place.doubt) and (text := "".join(self._text).strip()):
                if place.field:
                    self._store(place, place.field, place.rank + self._language, text)
                elif text.lower() not in _NOTHING:
                    self._doubts[place.doubt] = None
            self._text.clear()
        if place.opens:
            node = self._open.pop()
            if record is not None and place.scope in _RIGHTS:
                self._read_paths(node, record)
            self._close(node)
            if not self._open and not self._is_old and place.scope in _RIGHTS:
                hints, is_open = self._hints, place.is_guessed or "status" not in node.fields
                self._wants_tree = bool(is_open or hints.columns or hints.status or hints.owner)
        elif place.word == "transactiondata" and not place.scope:
            self._end_transaction()

    def _read_paths(self, right: Node, record: object) -> None:
        """What the user's paths find takes the place of what the standard finds."""
        row = self._paths.read(self._file, self._count + 1, record)
        found = {field for part in (row.fields, *row.more) for field in part}
        found |= {"applicant"} if "owner" in found else set()
        for node in (right, *right.of("version")):
            node.children = [one for one in node.children if one.scope not in found - {"publication"}]
        right.children += (Node("mapped", "", part) for part in row.more)
        right.fields = {field: text for field, text in right.fields.items() if field not in found} | row.fields
        faults = (node.fault for node in (right, *right.of("owner", "applicant")))
        right.fault = row.fault or next((fault for fault in faults if fault and fault.name not in found), None)

    def _store(self, place: _Place, field: str, rank: float, text: str) -> None:
        node = self._open[-1]
        fields, ranks = node.fields, node.ranks
        if field in {"owner", "name"} and not self._is_old:
            separator = self._hints.owner_separator if place.scope in {"owner", "applicant", *_RIGHTS} else ""
            if separator or (place.is_guessed and (field == "owner" or place.opens)):
                text = names_in(text, separator)
        if field not in fields or rank < ranks[field]:
            fields[field], ranks[field] = text, rank
        elif field in _ADDS_UP or (place.word == "freeformatnameline" and rank == ranks[field]):
            if len(fields[field]) > _LONGEST_LIST:
                self._open[0].fault = InvalidField(field, fields[field], "the list is too long", "shorten it")
            else:
                fields[field] += f"{AND if field in _ADDS_UP else ' '}{text}"
        elif rank > ranks[field] or text == fields[field]:
            return
        elif field == "owner" and not self._is_old and len(fields[field]) < _LONGEST_LIST:
            fields[field] += AND + text
        elif field == "name" and place.is_guessed:
            remedy = f"name the place of the owners, such as 'columns: {{owner: {'/'.join(place.steps)}}}'"
            node.fault = InvalidField("owner", f"{fields[field]} / {text}", "one party has two names", remedy)
        elif field == "published":
            fields[field] = min(fields[field], text)
        elif node.scope != "ST.36 patent" and (field in _ONCE or (rank >= _GUESSED_RANK and node.scope == "right")):
            why = "the record gives this field twice"
            node.fault = InvalidField(field, f"{fields[field]} / {text}", why, "take one of the two away")

    # ---- for each scope -----------------------------------------------------------------------------

    def _close(self, node: Node) -> None:
        if self._open:
            parent = self._open[-1]
            parent.children.append(node)
            if len(parent.children) > _MOST_SCOPES:
                said = f"{self._file}, record {self._count + 1} has more than {_MOST_SCOPES:,} parties and classes"
                raise UnreadableRegister(said, "export the register again")
        elif node.scope in BESIDE.values():
            self._beside.append(node)
        else:
            designs = node.of("right") if node.word == "designapplication" else []
            for place, design in enumerate(designs, 1):
                self._add_row(_with_application(design, node, place if len(designs) > 1 else 0))
            if not designs:
                self._add_row(node)

    def _add_row(self, right: Node) -> None:
        self._count += 1
        self._notes.place = (self._file, self._count)
        fields, rows = right.fields, self._sheet.rows
        if kind := (RECORDS.get(right.word) or self._plain_records[right.word])[1]:
            fields.setdefault("kind", kind)
        if "design" in fields:
            # An identifier is the whole number of a design, or only its place in the application.
            design, number = fields["design"], fields.get("number") or fields.get("registration_number")
            fields["number"] = design if len(design) > 4 or number in {None, design} else f"{number}-{design}"
        if "reference" in fields and fields["reference"] == fields.get("number"):
            fields["is_name"] = "yes"
        more = [*(one.fields for one in right.of("mapped")), *self._maker.parts(right)]
        for name in ("publication", "extension") if self._is_old else ():
            fields.pop(name, None)
        if "state" in fields:
            self._has_states = True
        self._note_doubts()
        if (change := fields.get("operation", "").lower()) in {"delete", "update"} or "changed" in fields:
            self._changes[len(rows)] = change or fields["changed"]
        kept = {name: text for name, text in fields.items() if name in _KEPT}
        headings = () if self._sheet.is_standard else self._headings.current()
        rows.append(Row(self._file, self._count, kept, tuple(more), right.fault, headings))
        self._numbered += "number" in fields or "registration_number" in fields
        self._parts += len(more)
        if len(rows) > MOST_RECORDS or self._parts > MOST_ROWS:
            said = f"{self._file} has more than {MOST_RECORDS:,} records, or {MOST_ROWS:,} parties and classes"
            raise UnreadableRegister(said, "take a part of it")

    def _note_doubts(self) -> None:
        for name in self._doubts:
            self._notes.doubt(name)
        self._doubts.clear()

    def _end_transaction(self) -> None:
        """Keep what stands beside the rights. If there is only one right, it all belongs to that."""
        self._note_doubts()
        rows = self._sheet.rows
        alone = rows[-1] if len(rows) == self._first_of_transaction + 1 else None
        parties = [node for node in self._beside if node.scope != "recordal"]
        habits = self._maker.habits(alone.fields if alone else {})
        self._parties |= {one.fields["key"]: one for one in parties if name_of(one, habits) and "key" in one.fields}
        if alone and not any("owner" in part for part in alone.more):
            alone.more = (*self._maker.owners(parties, habits), *alone.more)
        elif not alone and any("key" not in one.fields for one in parties):
            self._notes.doubt("a party beside the rights, without a key")
        for node in self._beside:
            if node.scope == "recordal":
                for number in (node.fields.get("of") or (alone.fields.get("number", "") if alone else "")).split(AND):
                    self._recordals.setdefault(number, []).append(node)
        self._beside, self._first_of_transaction = [], len(rows)

    def _newest(self, rows: list[Row]) -> list[Row]:
        """Without the records that a later one deletes or replaces."""
        places: dict[tuple[str | None, ...], int] = {}
        dropped = set()
        for at, row in enumerate(rows):
            self._notes.place = (row.file, row.row)
            key = tuple(map(row.fields.get, ("kind", "office", "number")))
            change, earlier = self._changes.get(at, ""), places.get(key)
            places[key] = at
            if change == "delete":
                self._notes.add("a record that is marked as deleted is left out")
                dropped |= {at, earlier}
            elif earlier is not None and (change == "update" or change != self._changes.get(earlier, change) != ""):
                self._notes.add("of two versions of a record, the newer one counts")
                older, places[key] = (at, earlier) if change < self._changes.get(earlier, "") < "a" else (earlier, at)
                dropped.add(older)
        return [row for at, row in enumerate(rows) if at not in dropped]

    # ---- once for each path -------------------------------------------------------------------------

    def _new_place(self, parent: _Place, tag: str) -> _Place:
        self._places += 1
        if len(self._path) > DEEPEST:
            raise too_deep(self._file)
        if self._places > MOST_PLACES:
            raise UnreadableRegister(f"{self._file} has too many kinds of element", "export the register again")
        name, word = tag.rpartition(":")[2], word_of(tag)
        place = parent.children[tag] = (self._inside if parent.scope else self._outside)(parent, name, word)
        self._sheet.is_standard |= place.scope in _RIGHTS and not place.is_guessed
        if parent.scope not in {"", "-"} and not (place.opens and place.scope in _RIGHTS):
            place.steps = (*parent.steps, name)
        if place.field or (place.scope not in _RIGHTS and not place.is_guessed):
            self._known.add(place.steps)
        if place.steps and place.scope in {*TABLE_OF, "priority", "basic", "recordal"}:
            self._in_parts.add(place.steps)
        shown = _SHOWN_AS.get(place.field, place.field)
        is_own = place.scope not in {*TABLE_OF, "recordal", "classes"}
        if place.scope in TABLE_OF and place.scope not in {"owner", "applicant"}:
            shown = place.scope if shown == "owner" else ""
        if shown in FIELDS:
            opener = next(one for one in reversed((*self._path, place)) if one.opens)
            column = name if is_own or opener is place else f"{opener.word}/{name}"
            is_taken = self._sheet.columns.get(column, shown) != shown and not self._is_old
            self._sheet.columns["/".join(place.steps) if is_taken else column] = shown
        elif is_own and parent.scope and len(place.path) == 1 and not place.field:
            self._sheet.unused.append(name)
        return place

    def _inside(self, parent: _Place, name: str, word: str) -> _Place:
        is_listing = is_container(word) or (parent.is_guessed and word in _PLAIN_LISTS)
        path = (*parent.path, word)
        place = _Place(parent.scope, word, parent.path if is_listing else path, is_guessed=parent.is_guessed)
        steps = (*parent.steps, name)
        if parent.scope == "-" or any(word == word_of(one) or fits(one, steps) for one in self._hints.ignore):
            return self._skipped(parent, path)
        is_text = parent.field == "words" and parent.word != "indicationproduct"
        is_text &= parent.word not in self._named or self._is_old
        if parent.is_inline or parent.rank < 0 or is_text or (parent.field and word in INLINE):
            place.is_inline = True
            return place
        target, place.rank = target_of(parent.scope, path)
        is_own = parent.scope not in {*TABLE_OF, "priority", "basic", "recordal"}
        if is_own and any(fits(one, steps) for _, _, one in self._paths.paths):
            return place
        if is_own and self._is_old and word in self._mapped:
            target, place.rank = self._mapped[word], -1
        elif not target and parent.is_guessed and parent.scope == "right" and not parent.path:
            target, place.rank = _guessed(name, word)
        if target == "-":
            return self._skipped(parent, path)
        if target.startswith(">"):
            return _opening(target[1:], word, is_guessed=parent.is_guessed)
        place.field = target.removeprefix("+")
        # The kind of an entry says whether it is understood, so its further details raise no doubt.
        is_unknown = not target and not is_listing and (parent.scope != "recordal" or len(path) == 1)
        place.doubt = parent.doubt or (name if is_unknown and bears_on_the_right(word) else "")
        return place

    def _skipped(self, parent: _Place, path: tuple[str, ...]) -> _Place:
        """Below a skipped element there is one place for each depth, because running text nests in many ways."""
        return self._below_skipped[len(self._path)] if parent.scope == "-" else _Place("-", path[-1], path)

    def _outside(self, parent: _Place, name: str, word: str) -> _Place:
        if word in RECORDS:
            scope = RECORDS[word][0]
            is_standard = scope != "right" or parent.word in _STANDARD_PARENTS or not parent.is_guessed
            return _opening(scope, word, is_guessed=not is_standard)
        is_text = not self._is_old and any(one.word in {"tgroup", "description"} for one in self._path)
        if word in self._plain_records and not is_text and (parent.is_guessed or word == "patent"):
            return _opening("right", word, is_guessed=True)
        if word in BESIDE:
            return _opening(BESIDE[word], word, is_guessed=False)
        if parent.is_guessed and (self._mapped.get(word) or _guessed(name, word)[0]) == "number":
            self._with_number = self._with_number or parent.word
        place = _Place("", word, is_guessed=parent.is_guessed)
        place.doubt = parent.doubt or (name if parent.word == "transactiondata" and bears_on_the_right(word) else "")
        return place


def _opening(scope: str, word: str, *, is_guessed: bool) -> _Place:
    place = _Place(scope, word, is_guessed=is_guessed)
    place.opens = True
    place.field, place.rank = target_of(scope, ())
    return place


def _guessed(name: str, word: str) -> tuple[str, int]:
    """What an element of this name would hold as a column. It ranks after the paths of the standards."""
    if word in _PLAIN_SCOPES:
        return f">{_PLAIN_SCOPES[word]}", 0
    meaning = meaning_of(name)
    return ("", 0) if meaning is None or meaning.field in BY_CONTEXT else (meaning.field, meaning.rank + _GUESSED_RANK)


def _with_application(design: Node, application: Node, place: int) -> Node:
    """A design with what it lacks of its application. `place` tells it from the others, if there are any."""
    fields: Fields = {**application.fields, **design.fields}
    if place:
        fields.setdefault("design", str(place))
    own = {child.scope for child in design.children} | {"right"}
    children = [*design.children, *(child for child in application.children if child.scope not in own)]
    return Node("right", design.word, fields, {}, children, design.fault or application.fault)
