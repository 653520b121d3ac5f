"""Parses the records of an XML register in one streaming pass.

An element is identified by its path in the record (see `xml_paths`), so the application number of a priority claim, or
the name of a representative, is never mistaken for that of the right. Only in a document that follows no standard are
elements identified by their names, like the columns of a table. `xml_rows` interprets each parsed record.
"""

import re
from bisect import bisect_left
from collections.abc import Sequence
from typing import Final, NamedTuple

from ipchain.problems import truncate
from ipchain.register_files.columns import CONTEXT_DEPENDENT_NAMES, find_column_meaning
from ipchain.register_files.headings import XmlHeadings
from ipchain.register_files.nested import (
    INLINE_ELEMENTS,
    XmlTreeBuilder,
    find_records_node,
    read_nested_sheet,
    read_outline,
)
from ipchain.register_files.parties import parse_party_names
from ipchain.register_files.paths import MAX_PATH_NODES, PathNode, PathReader, PathSteps, path_matches
from ipchain.register_files.records import (
    FIELDS,
    MAX_RECORDS,
    VALUE_SEPARATOR,
    Fields,
    File,
    Hints,
    InvalidField,
    RegisterRow,
    RegisterSheet,
    Skipped,
    UnreadableRegister,
    check_limit,
    check_record_count,
)
from ipchain.register_files.safe_xml import (
    MAX_NESTING_DEPTH,
    build_too_deep_error,
    parse_xml,
    split_xml_documents,
)
from ipchain.register_files.statuses import parse_right_kind
from ipchain.register_files.tables import MissingHeader
from ipchain.register_files.xml_paths import (
    ELEMENTS_SINCE_0_4,
    PARTY_SCOPES,
    RECORD_ELEMENTS,
    TRANSACTION_LEVEL_SCOPES,
    find_path_target,
    is_container,
    is_legally_relevant,
    normalise_xml_name,
)
from ipchain.register_files.xml_rows import ImportNotes, ScopeNode, XmlRowBuilder, read_party_name
from ipchain.rights.office_law.legal_profile import Kind

_PLAIN_RECORDS: Final = {
    **dict.fromkeys(("mark", "marque", "marca", "marke"), ("right", "trade-mark")),
    **dict.fromkeys(("record", "row"), ("right", "")),
    "patent": ("right", "patent"),
}
_PLAIN_LISTS: Final = frozenset(
    ("owners", "holders", "applicants", "classes", "classifications", "licences", "licenses", "trademark")
)
_PLAIN_SCOPES: Final = {"owner": "owner", "proprietor": "owner", "classification": "classes", "license": "recordal"}
"""For documents that follow no standard: the elements that hold a right, a list within it, and an item of a list."""

_STANDARD_PARENTS: Final = frozenset(("trademarkbag", "trademarkdetails", "designbag", "designdetails"))
_STANDARD_NAMESPACE: Final = re.compile(r"wipo\.int/standards|(?:oami|euipo)\.europa\.eu|tm-xml|tmview")
_LIST_FIELDS: Final = frozenset({"classes", "territory", "licence_territory", "licence_classes", "of"})
_UNIQUE_FIELDS: Final = frozenset({"number", "status", "filed", "registered", "expires"})
"""A record that gives one of these twice is refused."""
_FALSE_WORDS: Final = frozenset({"false", "f", "0", "no", "n"})
_DISPLAYED_FIELDS: Final = {
    "design": "number", "state_code": "status", "category": "exclusive",
    **dict.fromkeys(("name", "last_name", "legal_name", "key"), "owner"),
}  # fmt: skip
_ROW_FIELDS: Final = frozenset((*FIELDS, "state", "state_since", "fee_due", "is_name", "limitation"))
_RIGHT_SCOPES: Final = frozenset(scope for scope, _ in RECORD_ELEMENTS.values())

_GUESSED_RANK: Final = 20
_MAX_LIST_LENGTH: Final = 10_000
_MAX_NESTED_SCOPES: Final = 2_000
_FREE_WORK: Final = 1_000_000
_WORK_PER_RECORD: Final = 20_000
"""Limits on parsing, counted in tags, attributes and runs of 32 bytes: an initial budget, and more for each record."""


def read_xml_sheets(
    files: Sequence[File],
    hints: Hints,
    office: str,
    others: list[tuple[str, MissingHeader]],
) -> list[RegisterSheet]:
    """Read the records of all XML files, and add an error to `others` for each file that has none.

    Files that follow no standard are read like JSON, unless the element of a record, or of its number, is known.
    """
    if hints.records or not (hints.old_reading or any(_is_standard(raw) for _, raw in files)):
        outline = read_outline(files)
        if _needs_nested_reader(outline, hints):
            return [read_nested_sheet(files, hints, outline)]

    reader = XmlReader(hints, office)
    for name, raw in files:
        try:
            reader.read(name, raw)
        except MissingHeader as error:
            others.append((name, error))
    return reader.build_sheets()


def _needs_nested_reader(outline: PathNode, hints: Hints) -> bool:
    """Return whether files with this outline are to be read like JSON (see `nested`) rather than by `XmlReader`."""
    records = find_records_node(outline, hints)
    known_records = [
        place
        for place in outline.list_subtree()[1:]
        if normalise_xml_name(place.steps[-1]) in RECORD_ELEMENTS | _PLAIN_RECORDS
        and "tgroup" not in place.steps  # the rows of a table in running text
        and place.steps[-1] != "bibliographic-data"  # in ST.36, only a part of a record
    ]
    leaves = [child for name, child in records.children.items() if not name.startswith("@") and child.sample_values]
    leaf_names = [leaf.steps[-1] for leaf in leaves]
    number_path = dict(hints.columns).get("number", "")
    is_flat = any(path_matches(number_path, (name,)) or _guess_target(name, "")[0] == "number" for name in leaf_names)
    has_status = any(_guess_target(name, "")[0] == "status" for name in leaf_names)

    if is_flat or (known_records and records.is_list and has_status):
        # Inside such a record, an element like `mark` is a field and not a record.
        has_custom_records = (
            records.is_list and bool(known_records) and set(known_records) <= set(records.list_subtree()[1:])
        )
    else:
        has_custom_records = len(records.list_subtree()) > 2 and all(
            len(place.list_subtree()) <= 2 for place in known_records
        )

    enclosing_lists = (
        place for place in outline.list_subtree() if place.is_list and records in place.list_subtree()[1:]
    )
    has_owner = hints.owner or any(
        normalise_xml_name(name) in _PLAIN_LISTS or "owner" in _guess_target(name, "")[0] for name in records.children
    )
    has_parent_path = any("../" in path for _, path in hints.columns)
    needs_outer_fields = has_parent_path or (is_flat and any(enclosing_lists) and not (has_owner or hints.columns))
    return bool(hints.records or has_custom_records or needs_outer_fields)


def _is_standard(raw: bytes) -> bool:
    return _STANDARD_NAMESPACE.search(raw[:8_000].replace(b"\0", b"").decode("latin-1")) is not None


class _RecordsFound(Exception):
    """Restarts the parsing of a file without known record elements, once an element that contains a number is found."""


class _LooseRecordal(NamedTuple):
    """A recordal outside any right, the number of the right that it names, and its transaction's index in its file."""

    node: ScopeNode
    number: str
    file: str
    transaction: int


class _PathRule:
    """How to treat the elements at one path. It is worked out once, and cached in the parent's `children`.

    `scope` is empty outside records, and `-` for skipped elements. `element_name` is normalised, and `path` is relative
    to the element that opened the scope. The text goes into `field`, where the lowest `rank` wins. `is_inline`: the
    element is markup within a text. `is_guessed`: it follows no standard. `unknown_element` is the name of an element
    that is not understood and may affect the right.
    """

    __slots__ = (
        "attributes",
        "children",
        "element_name",
        "field",
        "is_guessed",
        "is_inline",
        "opens_scope",
        "path",
        "rank",
        "scope",
        "steps",
        "unknown_element",
    )  # fmt: skip

    def __init__(self, scope: str, element_name: str, path: tuple[str, ...] = (), *, is_guessed: bool = False) -> None:
        self.scope = scope
        self.element_name = element_name
        self.path = path
        self.is_guessed = is_guessed
        self.field = ""
        self.rank = 0.0
        self.unknown_element = ""
        self.opens_scope = False
        self.is_inline = False
        self.steps: PathSteps = ()
        """The names of all elements from the right down to this one, as a user writes them in a path."""
        self.children: dict[str, _PathRule] = {}
        self.attributes: dict[str, str] = {}


class XmlReader:
    """Reads the XML files of one register into one sheet. `office` is the default for records that name none."""

    def __init__(self, hints: Hints, office: str = "") -> None:
        self._user_fields = {normalise_xml_name(name): field for field, name in hints.columns}
        self._hints = hints
        self._office = office
        self._is_old_reading = hints.old_reading
        self._is_before_0_4 = hints.is_old_run
        self._known_paths: set[PathSteps] = set()
        self._paths_in_parts: set[PathSteps] = set()
        user_columns = () if self._is_old_reading else hints.columns
        self._user_paths = PathReader(user_columns, self._paths_in_parts, hints.owner_separator)
        self._user_path_steps = {
            normalise_xml_name(step) for _, path in hints.columns for step in re.findall(r"([\w-]+)[/.\[]", path)
        }
        self._tree = XmlTreeBuilder("")
        self._wants_tree = not self._is_old_reading
        """Each record is also built as a tree for the user's paths, unless its standard settles everything."""

        self._sheet = RegisterSheet("", {}, [], [], is_xml=True)
        self._notes = ImportNotes()
        self._row_builder = XmlRowBuilder(office, self._notes, old_reading=self._is_old_reading)
        self._has_states = False

        self._roots = {is_standard: _PathRule("", "", is_guessed=not is_standard) for is_standard in (False, True)}
        self._plain_records = dict(_PLAIN_RECORDS)
        self._guessed_record_element = ""
        """The first unknown element of the file that contains a number."""
        self._skip_rules = [_PathRule("-", "") for _ in range(MAX_NESTING_DEPTH + 1)]

        # The parser's position
        self._file = ""
        self._record_count = 0
        self._rule_stack: list[_PathRule] = []
        self._text: list[str] = []
        self._open_nodes: list[ScopeNode] = []
        self._headings = XmlHeadings()
        self._language_penalty = 0.0
        self._doubts: dict[str, None] = {}

        # Counters for the size limits
        self._rule_count = 0
        self._part_count = 0
        self._work = 0
        self._numbered_count = 0

        # Parties and recordals outside any right, and records that supersede others
        self._first_of_transaction = 0
        self._transaction_ends: dict[str, list[int]] = {}
        """For each file, the number of records up to the end of each transaction."""
        self._transaction_nodes: list[ScopeNode] = []
        self._parties: dict[str, dict[str, ScopeNode]] = {}
        """By key and file, because two offices may use one key."""
        self._recordals: list[_LooseRecordal] = []
        self._loose_count = 0
        self._changes: dict[int, str] = {}
        """By row index: `delete`, `update`, or the date of the record's last change."""

    def read(self, name: str, raw: bytes) -> None:
        """Add the records of a file. Raises UnreadableRegister."""
        self._file = name
        self._record_count = 0
        self._notes.current_record = (name, 1)
        count_before = self._loose_count
        try:
            self._parse(raw, self._roots[_is_standard(raw)])
        except _RecordsFound:
            self._plain_records[self._guessed_record_element] = ("right", "")
            self._roots[False].children.clear()
            self._parse(raw, self._roots[False], may_guess=False)
        if not self._record_count and count_before == self._loose_count:
            message = f"{name} has no element for a right, such as Trademark or case-file"
            raise MissingHeader(
                message, "export it as WIPO ST.96 or as 'CSV UTF-8', or set 'columns: {number: ELEMENT}'"
            )
        sheet = self._sheet
        sheet.name = f"{sheet.name.partition(' and ')[0]} and others" if sheet.name else name

    def _parse(self, raw: bytes, root: _PathRule, *, may_guess: bool = True) -> None:
        def check_progress(chunk: bytes) -> None:
            if may_guess and self._guessed_record_element and not self._record_count and not self._open_nodes:
                raise _RecordsFound
            self._work += chunk.count(b"<") + chunk.count(b"=") + len(chunk) // 32 + 20
            if self._work > _FREE_WORK + _WORK_PER_RECORD * self._numbered_count:
                message = f"with {self._file}, the XML has over a million elements and hardly a right among them"
                raise UnreadableRegister(message, "name only the files of the register, those with the rights first")

        self._guessed_record_element = ""
        self._transaction_nodes = []
        self._transaction_ends[self._file] = []
        self._tree = XmlTreeBuilder(self._file)
        for document, lines_above in split_xml_documents(raw):
            self._rule_stack[:] = [root]
            self._headings = XmlHeadings()
            parse_xml(
                self._file, document, self._start, self._end, self._text.append, check_progress, lines_above=lines_above
            )
            check_progress(b"")
            self._end_transaction()

    def build_sheets(self) -> list[RegisterSheet]:
        """Resolve references between the files, and return their records as one sheet, or no sheet if none."""
        sheet = self._sheet
        if self._changes:
            sheet.rows = self._drop_superseded(sheet.rows)

        recordals_by_row = self._match_recordals() if self._recordals else {}
        for index, row in enumerate(sheet.rows):
            self._notes.current_record = (row.file, row.row)
            habits = self._row_builder.get_conventions(row.fields)
            if index in recordals_by_row:
                row.subrecords += tuple(self._row_builder.list_interests(recordals_by_row[index], row.fields))
            for part in row.subrecords:
                if "key" in part and part["key"] in self._parties:
                    party_by_file = self._parties[part["key"]]
                    party = party_by_file.get(row.file) or next(reversed(party_by_file.values()))
                    for owner in self._row_builder.list_owners([party], habits):
                        part.update(owner, role=part["role"])
                elif "key" in part:
                    self._notes.add("an owner is named by the office's key; add the files of applicants for the names")
            self._row_builder.check_transfer(row.subrecords)

        if self._has_states and "status" not in sheet.field_by_column.values():
            sheet.field_by_column["its dates and attributes"] = "status"
        if any("publication" in row.fields for row in sheet.rows):
            sheet.field_by_column["publication-reference"] = "publication"
        self._user_paths.store_statistics(sheet)
        sheet.unused_columns += [
            path for path in sheet.samples_by_column if tuple(path.split("/")) not in self._known_paths
        ]
        sheet.unused_columns = [path for path in sheet.unused_columns if path not in sheet.field_by_column]
        sheet.notes = self._notes.format_lines()
        return [sheet] if self._numbered_count or sheet.rows else []

    def _match_recordals(self) -> dict[int, list[ScopeNode]]:
        """Give each recordal outside a right to the index of its row. Offices and kinds of right may share a number.

        Its right is in its own transaction, else in its own file, else in any file.
        """
        rows = self._sheet.rows
        indexes_by_key: dict[tuple[str, bool, str, int], list[int]] = {}
        for index, row in enumerate(rows):
            kind = parse_right_kind(row.fields.get("kind", ""))
            if kind in {Kind.PATENT, Kind.UTILITY_MODEL}:
                continue
            transaction = bisect_left(self._transaction_ends[row.file], row.row)
            for place in ((row.file, transaction), (row.file, -1), ("", -1)):
                indexes_by_key.setdefault((row.fields.get("number", ""), kind is Kind.DESIGN, *place), []).append(index)

        recordals_by_row: dict[int, list[ScopeNode]] = {}
        for node, number, file, transaction in self._recordals:
            places = ((file, transaction), (file, -1), ("", -1))
            keys = ((number, node.element_name == "designrecord", *place) for place in places)
            indexes = next(filter(None, map(indexes_by_key.get, keys)), [])
            if not indexes:
                self._notes.add_not_understood(f"entries on '{truncate(number)}', which is not in the files")
            elif len({rows[index].fields.get("office", self._office) for index in indexes}) > 1:
                self._notes.add_not_understood(f"entries on '{truncate(number)}', a number that several offices have")
            else:
                recordals_by_row.setdefault(indexes[0], []).append(node)
        return recordals_by_row

    # ---- for each element ---------------------------------------------------------------------------

    def _start(self, tag: str, attributes: dict[str, str]) -> None:
        parent = self._rule_stack[-1]
        rule = parent.children.get(tag) or self._add_rule(parent, tag)
        self._rule_stack.append(rule)
        if rule.is_inline:
            self._text.append(" " * (rule.element_name == "br"))
            return
        if self._wants_tree and self._is_in_tree(rule):
            self._tree.add_text("".join(self._text))
            self._tree.start(tag, attributes)
        self._text.clear()
        if not rule.scope:
            self._headings.start(tag, attributes)
        if rule.opens_scope:
            self._open_nodes.append(ScopeNode(rule.scope, rule.element_name, {}, {}, []))
        self._language_penalty = 0.0
        if attributes and rule.scope not in {"", "-"}:
            self._read_attributes(rule, attributes)

    def _is_in_tree(self, rule: _PathRule) -> bool:
        """Return whether the element goes into the record's tree. A skipped one does only if a user's path names it."""
        if rule.scope != "-":
            return bool(self._tree.steps) or rule.scope in _RIGHT_SCOPES
        if not self._tree.steps:
            return False
        outermost_skipped = next(ancestor.element_name for ancestor in self._rule_stack if ancestor.scope == "-")
        return outermost_skipped in self._user_path_steps

    def _read_attributes(self, rule: _PathRule, attributes: dict[str, str]) -> None:
        for name, value in attributes.items():
            if name not in rule.attributes:
                word = normalise_xml_name(name)
                field = find_path_target(rule.scope, (*rule.path, f"@{word}"))[0]
                is_language = not field and word in {"lang", "languagecode"}
                rule.attributes[name] = "language" if is_language else field
                if field or (rule.scope not in _RIGHT_SCOPES and not rule.is_guessed):
                    self._known_paths.add((*rule.steps, f"@{name.rpartition(':')[2]}"))
            if rule.attributes[name] == "language":
                self._language_penalty = 0.0 if value.lower() == "en" else 0.5  # of several titles, English wins
            elif rule.attributes[name] and value.strip():
                self._store(rule, rule.attributes[name], 99, value.strip())

    def _end(self, tag: str) -> None:
        rule = self._rule_stack[-1]
        record = None
        if self._wants_tree and not rule.is_inline and self._is_in_tree(rule):
            self._tree.add_text("".join(self._text))
            record = self._tree.end(is_record=rule.opens_scope and rule.scope in _RIGHT_SCOPES)
        self._rule_stack.pop()
        if rule.is_inline:
            return

        if not rule.scope:
            self._headings.end("" if rule.children else "".join(self._text))
        if self._text:
            text = "".join(self._text).strip() if rule.field or rule.unknown_element else ""
            if text and rule.field:
                self._store(rule, rule.field, rule.rank + self._language_penalty, text)
            elif text and text.lower() not in _FALSE_WORDS:
                self._doubts[rule.unknown_element] = None
            self._text.clear()

        if rule.opens_scope:
            node = self._open_nodes.pop()
            if record is not None and rule.scope in _RIGHT_SCOPES:
                self._apply_user_paths(node, record)
            self._close(node)
            if not self._open_nodes and not self._is_old_reading and rule.scope in _RIGHT_SCOPES:
                hints = self._hints
                is_unsettled = rule.is_guessed or "status" not in node.fields
                self._wants_tree = bool(is_unsettled or hints.columns or hints.status or hints.owner)
        elif rule.element_name == "transactiondata" and not rule.scope:
            self._end_transaction()

    def _apply_user_paths(self, right: ScopeNode, record: object) -> None:
        """Replace what the standard's paths found with what the user's paths find."""
        row = self._user_paths.read(self._file, self._record_count + 1, record)
        overridden = {field for part in (row.fields, *row.subrecords) for field in part}
        if "owner" in overridden:
            overridden.add("applicant")

        dropped_scopes = overridden - {"publication"}
        for node in (right, *right.list_children("version")):
            node.children = [child for child in node.children if child.scope not in dropped_scopes]
        right.children += (ScopeNode("mapped", "", part) for part in row.subrecords)
        right.fields = {field: text for field, text in right.fields.items() if field not in overridden} | row.fields

        errors = (node.error for node in (right, *right.list_children("owner", "applicant")))
        right.error = row.error or next((error for error in errors if error and error.field not in overridden), None)

    def _store(self, rule: _PathRule, field: str, rank: float, text: str) -> None:
        """Store a text in the innermost open node. If the field is already set: replace, append or record an error."""
        node = self._open_nodes[-1]
        fields = node.fields
        ranks = node.ranks
        if field in {"owner", "name"} and not self._is_old_reading:
            separator = self._hints.owner_separator if rule.scope in {"owner", "applicant", *_RIGHT_SCOPES} else ""
            if separator or (rule.is_guessed and (field == "owner" or rule.opens_scope)):
                text = parse_party_names(text, separator)

        if field not in fields or rank < ranks[field]:
            fields[field], ranks[field] = text, rank
        elif field in _LIST_FIELDS or (rule.element_name == "freeformatnameline" and rank == ranks[field]):
            if len(fields[field]) > _MAX_LIST_LENGTH:
                reason = f"the list has more than {_MAX_LIST_LENGTH:,} characters"
                self._open_nodes[0].error = InvalidField(field, fields[field], reason, "shorten it")
            else:
                fields[field] += f"{VALUE_SEPARATOR if field in _LIST_FIELDS else ' '}{text}"
        elif rank > ranks[field] or text == fields[field]:
            return
        elif field == "owner" and not self._is_old_reading and len(fields[field]) < _MAX_LIST_LENGTH:
            fields[field] += VALUE_SEPARATOR + text
        elif field == "name" and rule.is_guessed:
            remedy = f"name the path of the owners, such as 'columns: {{owner: {'/'.join(rule.steps)}}}'"
            node.error = InvalidField("owner", f"{fields[field]} / {text}", "one party has two names", remedy)
        elif field == "published":
            fields[field] = min(fields[field], text)
        elif node.scope != "ST.36 patent" and (
            field in _UNIQUE_FIELDS or (rank >= _GUESSED_RANK and node.scope == "right")
        ):
            reason = "the record gives this field twice"
            node.error = InvalidField(field, f"{fields[field]} / {text}", reason, "remove one of the two")

    # ---- for each scope -----------------------------------------------------------------------------

    def _close(self, node: ScopeNode) -> None:
        if self._open_nodes:
            parent = self._open_nodes[-1]
            parent.children.append(node)
            if len(parent.children) > _MAX_NESTED_SCOPES:
                location = f"{self._file}, record {self._record_count + 1}"
                message = f"{location} has more than {_MAX_NESTED_SCOPES:,} parties and classes"
                raise UnreadableRegister(message, "export the register again")
        elif node.scope in TRANSACTION_LEVEL_SCOPES.values():
            self._transaction_nodes.append(node)
        else:
            designs = node.list_children("right") if node.element_name == "designapplication" else []
            for number, design in enumerate(designs, 1):
                self._add_row(_inherit_from_application(design, node, number if len(designs) > 1 else 0))
            if not designs:
                self._add_row(node)

    def _add_row(self, right: ScopeNode) -> None:
        self._record_count += 1
        self._notes.current_record = (self._file, self._record_count)
        fields = right.fields
        rows = self._sheet.rows

        _, kind = RECORD_ELEMENTS.get(right.element_name) or self._plain_records[right.element_name]
        if kind and not (self._is_before_0_4 and kind == Kind.TRADE_MARK.value):
            fields.setdefault("kind", kind)
        if "design" in fields:
            # The identifier is either the design's full number, or only its position in the application.
            design = fields["design"]
            number = fields.get("number") or fields.get("registration_number")
            fields["number"] = design if len(design) > 4 or number in {None, design} else f"{number}-{design}"
        if "reference" in fields and fields["reference"] == fields.get("number"):
            fields["is_name"] = "yes"

        parts = [*(node.fields for node in right.list_children("mapped")), *self._row_builder.build_subrecords(right)]
        if self._is_old_reading:
            fields.pop("publication", None)
            fields.pop("extension", None)
        if "state" in fields:
            self._has_states = True
        self._note_doubts()

        operation = fields.get("operation", "").lower()
        if operation in {"delete", "update"} or "changed" in fields:
            self._changes[len(rows)] = operation or fields["changed"]
        row_fields = {name: text for name, text in fields.items() if name in _ROW_FIELDS}
        headings = () if self._sheet.is_standard else self._headings.list_current()
        rows.append(RegisterRow(self._file, self._record_count, row_fields, tuple(parts), right.error, headings))

        self._numbered_count += "number" in fields or "registration_number" in fields
        self._part_count += len(parts)
        check_record_count(len(rows))
        check_limit(self._file, self._part_count, 10 * MAX_RECORDS, "parties and classes")

    def _note_doubts(self) -> None:
        for name in self._doubts:
            self._notes.add_not_understood(name)
        self._doubts.clear()

    def _end_transaction(self) -> None:
        """Store the parties and recordals found outside any right. If there is only one right, they belong to it."""
        self._note_doubts()
        rows = self._sheet.rows
        only_row = rows[-1] if len(rows) == self._first_of_transaction + 1 else None
        habits = self._row_builder.get_conventions(only_row.fields if only_row else {})

        parties = [node for node in self._transaction_nodes if node.scope != "recordal"]
        for party in parties:
            if read_party_name(party, habits) and "key" in party.fields:
                self._parties.setdefault(party.fields["key"], {})[self._file] = party
                self._loose_count += 1
        if only_row and not any("owner" in part for part in only_row.subrecords):
            only_row.subrecords = (*self._row_builder.list_owners(parties, habits), *only_row.subrecords)
        elif not only_row and any("key" not in party.fields for party in parties):
            self._notes.add_not_understood("a party beside the rights, without a key")

        default_number = only_row.fields.get("number", "") if only_row else ""
        ends = self._transaction_ends[self._file]
        for node in self._transaction_nodes:
            if node.scope == "recordal":
                for number in (node.fields.get("of") or default_number).split(VALUE_SEPARATOR):
                    self._recordals.append(_LooseRecordal(node, number, self._file, len(ends)))
                    self._loose_count += 1

        ends.append(self._record_count)
        self._transaction_nodes = []
        self._first_of_transaction = len(rows)

    def _drop_superseded(self, rows: list[RegisterRow]) -> list[RegisterRow]:
        """Return the rows without those that are deleted, or replaced by a newer version."""
        current_index: dict[tuple[str | None, ...], int] = {}
        dropped = set()
        for index, row in enumerate(rows):
            key = tuple(map(row.fields.get, ("kind", "office", "number")))
            change = self._changes.get(index, "")
            earlier_index = current_index.get(key)
            current_index[key] = index
            if change == "delete":
                dropped |= {index, earlier_index}
                continue
            if earlier_index is None:
                continue

            earlier_change = self._changes.get(earlier_index, "")
            if change == "update" or earlier_change not in {"", change}:
                is_older = change < earlier_change < "a"  # dates sort before "a", and operations after it
                if is_older:
                    current_index[key] = earlier_index
                dropped.add(index if is_older else earlier_index)
        self._sheet.skipped += [
            Skipped(row.file, row.row, "deleted or superseded", may_hold_data=False)
            for index, row in enumerate(rows)
            if index in dropped
        ]
        return [row for index, row in enumerate(rows) if index not in dropped]

    # ---- once for each path -------------------------------------------------------------------------

    def _add_rule(self, parent: _PathRule, tag: str) -> _PathRule:
        """Work out and cache the rule for a path that is seen for the first time."""
        self._rule_count += 1
        if len(self._rule_stack) > MAX_NESTING_DEPTH:
            raise build_too_deep_error(self._file)
        check_limit(self._file, self._rule_count, MAX_PATH_NODES, "kinds of element")

        name = tag.rpartition(":")[2]
        build_rule = self._build_rule_in_record if parent.scope else self._build_rule_outside_records
        rule = build_rule(parent, name, normalise_xml_name(tag))
        parent.children[tag] = rule

        self._sheet.is_standard |= rule.scope in _RIGHT_SCOPES and not rule.is_guessed
        if parent.scope not in {"", "-"} and not (rule.opens_scope and rule.scope in _RIGHT_SCOPES):
            rule.steps = (*parent.steps, name)
        if rule.field or (rule.scope not in _RIGHT_SCOPES and not rule.is_guessed):
            self._known_paths.add(rule.steps)
        if rule.steps and rule.scope in {*PARTY_SCOPES, "priority", "basic", "recordal"}:
            self._paths_in_parts.add(rule.steps)
        self._list_as_column(parent, rule, name)
        return rule

    def _list_as_column(self, parent: _PathRule, rule: _PathRule, name: str) -> None:
        """Add the element to the sheet's used or unused columns."""
        field = _DISPLAYED_FIELDS.get(rule.field, rule.field)
        if rule.scope in PARTY_SCOPES and rule.scope not in {"owner", "applicant"}:
            field = rule.scope if field == "owner" else ""

        is_of_right = rule.scope not in {*PARTY_SCOPES, "recordal", "classes"}
        if field in FIELDS:
            opener = next(ancestor for ancestor in reversed((*self._rule_stack, rule)) if ancestor.opens_scope)
            column = name if is_of_right or opener is rule else f"{opener.element_name}/{name}"
            is_taken = self._sheet.field_by_column.get(column, field) != field and not self._is_old_reading
            if is_taken:
                column = "/".join(rule.steps)
            self._sheet.field_by_column[column] = field
        elif is_of_right and parent.scope and len(rule.path) == 1 and not rule.field:
            self._sheet.unused_columns.append(name)

    def _build_rule_in_record(self, parent: _PathRule, name: str, word: str) -> _PathRule:
        is_wrapper = is_container(word) or (parent.is_guessed and word in _PLAIN_LISTS)
        path = (*parent.path, word)
        rule = _PathRule(parent.scope, word, parent.path if is_wrapper else path, is_guessed=parent.is_guessed)
        steps = (*parent.steps, name)
        is_skipped = parent.scope == "-"
        if is_skipped or any(
            word == normalise_xml_name(ignored) or path_matches(ignored, steps) for ignored in self._hints.ignore
        ):
            return self._get_skip_rule(parent, path)

        is_text = parent.field == "words" and parent.element_name != "indicationproduct"
        is_text &= parent.element_name not in self._user_path_steps or self._is_old_reading
        if parent.is_inline or parent.rank < 0 or is_text or (parent.field and word in INLINE_ELEMENTS):
            rule.is_inline = True
            return rule

        is_too_new = self._is_before_0_4 and word in ELEMENTS_SINCE_0_4 and parent.scope == "recordal"
        target, rule.rank = ("", 0) if is_too_new else find_path_target(parent.scope, path)
        is_of_right = parent.scope not in {*PARTY_SCOPES, "priority", "basic", "recordal"}
        if is_of_right and any(path_matches(user_path, steps) for _, _, user_path in self._user_paths.paths):
            return rule
        if is_of_right and self._is_old_reading and word in self._user_fields:
            target, rule.rank = self._user_fields[word], -1
        elif not target and parent.is_guessed and parent.scope == "right" and not parent.path:
            target, rule.rank = _guess_target(name, word)
        if target == "-":
            return self._get_skip_rule(parent, path)
        if target.startswith(">"):
            return _build_opening_rule(target[1:], word, is_guessed=parent.is_guessed)

        rule.field = target.removeprefix("+")
        # A recordal's kind decides whether it is understood, so unknown elements deeper inside it raise no doubt.
        is_unknown = not target and not is_wrapper and (parent.scope != "recordal" or len(path) == 1)
        rule.unknown_element = parent.unknown_element or (name if is_unknown and is_legally_relevant(word) else "")
        return rule

    def _get_skip_rule(self, parent: _PathRule, path: tuple[str, ...]) -> _PathRule:
        """Return a skipped element's rule. Its descendants share one per depth, because prose nests in many ways."""
        return self._skip_rules[len(self._rule_stack)] if parent.scope == "-" else _PathRule("-", path[-1], path)

    def _build_rule_outside_records(self, parent: _PathRule, name: str, word: str) -> _PathRule:
        if word in RECORD_ELEMENTS:
            scope = RECORD_ELEMENTS[word][0]
            is_standard = scope != "right" or parent.element_name in _STANDARD_PARENTS or not parent.is_guessed
            return _build_opening_rule(scope, word, is_guessed=not is_standard)
        is_text = not self._is_old_reading and any(
            ancestor.element_name in {"tgroup", "description"} for ancestor in self._rule_stack
        )
        if word in self._plain_records and not is_text and (parent.is_guessed or word == "patent"):
            return _build_opening_rule("right", word, is_guessed=True)
        if word in TRANSACTION_LEVEL_SCOPES:
            return _build_opening_rule(TRANSACTION_LEVEL_SCOPES[word], word, is_guessed=False)
        if parent.is_guessed and (self._user_fields.get(word) or _guess_target(name, word)[0]) == "number":
            self._guessed_record_element = self._guessed_record_element or parent.element_name
        rule = _PathRule("", word, is_guessed=parent.is_guessed)
        rule.unknown_element = parent.unknown_element or (
            name if parent.element_name == "transactiondata" and is_legally_relevant(word) else ""
        )
        return rule


def _build_opening_rule(scope: str, word: str, *, is_guessed: bool) -> _PathRule:
    rule = _PathRule(scope, word, is_guessed=is_guessed)
    rule.opens_scope = True
    rule.field, rule.rank = find_path_target(scope, ())
    return rule


def _guess_target(name: str, word: str) -> tuple[str, int]:
    """Guess an element's field from its name, as for a column. The guess ranks after the paths of the standards."""
    if word in _PLAIN_SCOPES:
        return f">{_PLAIN_SCOPES[word]}", 0
    meaning = find_column_meaning(name)
    if meaning is None or meaning.field in CONTEXT_DEPENDENT_NAMES:
        return "", 0
    return meaning.field, meaning.rank + _GUESSED_RANK


def _inherit_from_application(design: ScopeNode, application: ScopeNode, position: int) -> ScopeNode:
    """Complete a design with its application's data. `position` counts from 1, and is 0 for an only design."""
    fields: Fields = {**application.fields, **design.fields}
    if position:
        fields.setdefault("design", str(position))
    own_scopes = {child.scope for child in design.children} | {"right"}
    children = [*design.children, *(child for child in application.children if child.scope not in own_scopes)]
    return ScopeNode("right", design.element_name, fields, {}, children, design.error or application.error)
