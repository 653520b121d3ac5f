"""Gather what the rows and tables of a register say about each number.

The main table is the one with the status and the dates; tables with the same fields continue it, and the others are
joined by number. In a table, a further row of one number may add an owner, a class or a licence. If it says anything
else, it is another record with a number that is taken.

Not here: the meaning of the values (`reading`).
"""

import re
from collections.abc import Callable, Collection, Iterator, Sequence
from datetime import date
from functools import lru_cache
from itertools import pairwise
from typing import Final

from msgspec import Struct

from ipchain.register_files.cells import country_in, is_blank, is_lost, number_groups, number_in, number_key
from ipchain.register_files.columns import normalise_words
from ipchain.register_files.owner_points import owners_of
from ipchain.register_files.parties import is_whole
from ipchain.register_files.publications import code_of
from ipchain.register_files.records import MOST_PARTIES, Fields, InvalidField, Repeat, Row, Sheet, UnreadableRegister
from ipchain.register_files.statuses import kind_of
from ipchain.rights.legal_profile import Kind

_NUMBERS: Final = ("number", "registration_number")
_OF_THE_RIGHT: Final = ("status", "filed", "registered", "expires", "published", "ended")
_SAME_RECORD: Final = (*_OF_THE_RIGHT, "words")
_OF_PARTIES: Final = frozenset(("role", "owner_rank", "current", "until"))
_JOINED: Final = frozenset({*_SAME_RECORD, "owner", "classes", "territory", "licensee"})

Key = tuple[str, str]
"""The kind and the number of a right, as they are compared."""


class Gathered(Struct, gc=False):
    """One record: its first row in the main table, and all rows that speak of it. `fault` refuses it."""

    first: Row
    number: str
    rows: list[Row]
    fault: InvalidField | None = None
    notices: "tuple[Gathered, ...]" = ()
    """Further records on this right, where nothing shows which is the newest."""


class Joiner:
    """Joins the sheets of one register. One of them must have numbers. `stateless` statuses change no state."""

    def __init__(
        self, sheets: Sequence[Sheet], office: str = "", kind: str = "", stateless: Collection[str] = ()
    ) -> None:
        numbered = [sheet for sheet in sheets if not _fields(sheet).isdisjoint(_NUMBERS)]
        best = max(
            numbered, key=lambda sheet: (len(_fields(sheet).intersection(_OF_THE_RIGHT)), "owner" in _fields(sheet))
        )
        self.main = [
            sheet for sheet in numbered if _fields(sheet) == _fields(best) or (_is_whole(sheet) and _is_whole(best))
        ]
        main = set(map(id, self.main))
        self.joined = [sheet for sheet in numbered if id(sheet) not in main and _fields(sheet) & _JOINED]
        self.notes = [
            f"{sheet.name} is not read: it has no number, or nothing to add"
            for sheet in sheets
            if id(sheet) not in main and not any(sheet is one for one in self.joined)
        ]
        self.repeated: list[Repeat] = []
        self._has_check_digits = any(
            _CHECK_DIGIT.fullmatch(row.fields.get("number", "")) for sheet in self.main for row in sheet.rows[:200]
        )
        self._numbers: dict[str, str] = {}
        self._documents: dict[tuple[str, str], str] = {}
        self._office, self._usual_kind = office, kind
        self._stateless = set(map(normalise_words, stateless))
        self._spellings: dict[str, tuple[str, ...]] = {}

    def records(self, published: Callable[[Row], date | None] | None = None) -> Iterator[Gathered]:
        """Each record in the order of the main table, but for repeated ones and those `published` again later."""
        records: list[Gathered] = []
        by_key: dict[Key, list[Gathered]] = {}
        for sheet in self.main:
            shared = self._of_several_designs(sheet)
            further = _rows_of_further_owners(sheet) if published else set()
            above: Gathered | None = None
            for row in sheet.rows:
                if above and id(row) in further and len(above.first.more) <= MOST_PARTIES:
                    above.first.more += ({"owner": owners_of(row), "is_below": ""},)
                    if "words" not in row.fields:
                        continue
                text = row.fields.get("number", "")
                if text in shared and (design := _design(row)):
                    text = design if len(design) > _LONGEST_ORDINAL else f"{text}-{design}"
                if not text.strip("0") or is_blank(text):  # a placeholder
                    text = registration_number(row.fields) or text
                try:
                    is_name = "is_name" in row.fields and len(text) <= _LONGEST_NAME and number_key(text)
                    number = text if is_name else number_in(text, has_check_digits=self._has_check_digits)
                except InvalidField as fault:
                    records.append(Gathered(row, "", [row], row.fault or fault))
                    above = None if text else above
                    continue
                records.append(above := Gathered(row, number, [row], row.fault))
                number = self._of_first_document(number, row) if published else number
                by_key.setdefault((self._kind(row), self._compared(number, row)), []).append(records[-1])
        for sheet in self.joined:
            self._join(sheet, by_key)
        xml = {id(row) for sheet in self.main if not sheet.is_table for row in sheet.rows}
        by_path = xml & {id(row) for sheet in self.main if sheet.records for row in sheet.rows}
        groups = [
            (same, id(same[0].first) in by_path and self._are_of_one_right(same))
            for same in by_key.values()
            if same[1:]
        ]
        if published and groups:
            for same, are_notices in groups:
                self._keep_newest(same, published, are_notices=are_notices)
            _refuse_changed_owners([same for same, _ in groups if id(same[0].first) not in xml], records)
        for same, are_notices in groups:
            self._merge(same, adds_up=id(same[0].first) not in xml, are_notices=are_notices)
        self.repeated.sort(key=lambda one: (one.file, one.row))
        return (record for record in records if record.rows)

    def _of_first_document(self, number: str, row: Row) -> str:
        """One number for the documents of a right: they differ only in the kind code, and have one filing date."""
        kind = _kind_of(row.fields.get("kind", self._usual_kind))
        number = _US_PUBLICATION.sub(r"US\g<1>0\2\3", number)
        if kind is Kind.PATENT and (found := _KEEPS_NUMBER.match(number)):
            return found[1]
        if kind in {Kind.PATENT, Kind.UTILITY_MODEL} and "filed" in row.fields and (found := _DOCUMENT.match(number)):
            return self._documents.setdefault((found[1], row.fields["filed"]), number)
        return number

    def _are_of_one_right(self, same: Sequence[Gathered]) -> bool:
        """A title can change, if kind codes or a filing date show that it is one right; a mark cannot."""
        is_mark = _kind_of(same[0].first.fields.get("kind", self._usual_kind)) in {None, Kind.TRADE_MARK}
        filed, words = ({one.first.fields.get(name) for one in same} for name in ("filed", "words"))
        filed.discard(None)
        if all(owners_of(one.first) for one in same):  # a notice with neither mark nor owner replaces nothing
            words.discard(None)
        may_change = not is_mark and bool(filed or all(code_of(one.first.fields) for one in same))
        return len(filed) < 2 and (may_change or len(words) < 2)

    def _keep_newest(self, same: list[Gathered], published: Callable[[Row], date | None], *, are_notices: bool) -> None:
        """Rows are publications of one right if they have kind codes, or one filing date."""
        codes, days = [code_of(one.first.fields) for one in same], [published(one.first) for one in same]
        are_ordered = all(codes) or (all(days) and (are_notices or any("filed" in one.first.fields for one in same)))
        if not (are_ordered and self._are_of_one_right(same)) or any(one.fault for one in same):
            return
        is_dated = all(days)
        order = [(str(day) * is_dated, code) for day, code in zip(days, codes, strict=True)]
        last = max(order)
        newest = [one for one, place in zip(same, order, strict=True) if place == last]
        first = newest[0].first
        earlier = [same[at] for at in sorted(range(len(same)), key=order.__getitem__) if order[at] != last]
        self._carry_over([one.first for one in earlier], [one.first for one in newest])
        for one in earlier:
            self.notes.append("of several publications of one right, the newest counts")
            self.repeated.append(Repeat(one.first.file, one.first.row, first.row))
            one.rows = []
        if max(codes) != last[1]:  # a search report can appear after the grant
            first.fields["publication"] = max(codes)
        same[:] = newest

    def _carry_over(self, earlier: Sequence[Row], newest: Sequence[Row]) -> None:
        """A notice does not repeat what stays the same. `earlier` is in the order of time."""
        lasting = {name: row.fields[name] for row in earlier for name in _LASTING if _has(row, name)}
        status = next(filter(None, map(self._status, reversed(earlier))), "")
        classes = next(filter(None, map(_classes, reversed(earlier))), ())
        for row in newest:
            is_grant = code_of(row.fields) or (_has(row, "registered") and "registered" not in lasting)
            outdated = {"expires"} if _RENEWAL.match(normalise_words(self._status(row))) else set()
            if status and not self._status(row) and not is_grant:
                row.fields["status"] = status
            row.fields |= {name: text for name, text in lasting.items() if not _has(row, name) and name not in outdated}
            row.more += () if _classes(row) else classes

    def _status(self, row: Row) -> str:
        """Empty if it says nothing of the state."""
        word = row.fields.get("status", "")
        return word if self._stateless.isdisjoint(map(normalise_words, (word, _WITH_DECIMALS.sub(r"\1", word)))) else ""

    def _of_several_designs(self, sheet: Sheet) -> set[str]:
        """The numbers of applications with several designs. Each design is a right, and goes by its own number."""
        designs: dict[str, set[str]] = {}
        for row in sheet.rows:
            if _kind_of(row.fields.get("kind") or self._usual_kind) is Kind.DESIGN and (design := _design(row)):
                designs.setdefault(row.fields.get("number", ""), set()).add(design)
        return {number for number, found in designs.items() if number and len(found) > 1}

    def _compared(self, number: str, row: Row) -> str:
        """The same text for all spellings of a number. `16/123456` is `16123456`, but not `161/23456`."""
        if number.isdecimal() or "is_name" in row.fields:
            return number_key(number)
        groups = number_groups(number, country_in(row.fields.get("office", "")) or self._office)
        whole = "".join(groups)
        first = self._spellings.setdefault(whole, groups)
        # Short numbers meet by chance: `101/2` is not `1012`.
        is_other = len(whole) < 7 or (len(groups) == len(first) and groups != first)
        return " ".join(groups) if is_other else whole

    def _kind(self, row: Row) -> str:
        word = row.fields.get("kind", "")
        kind = _kind_of(word or "trade mark")
        # The same number in the register of another office is another right.
        return (kind.value if kind else word) + row.fields.get("office", "").upper()

    def _join(self, sheet: Sheet, by_key: dict[Key, list[Gathered]]) -> None:
        """Add the rows of a further table to their records."""
        of_main = set().union(*map(_fields, self.main))
        shared = next((name for name in _NUMBERS if name in _fields(sheet) and name in of_main), None)
        if shared is None:
            said = f"{sheet.name} and {self.main[0].name} have no number in common"
            raise UnreadableRegister(said, "name the columns with 'columns: {number: NAME}'")
        by_kind = "kind" in _fields(sheet) and "kind" in of_main
        keys: dict[Key, list[Key]] = {}
        for key, same in by_key.items():
            if wanted := self._key(same[0].first, shared, by_kind=by_kind):
                keys.setdefault(wanted, []).append(key)
        # The main table has the last word on the status and the dates.
        hidden = of_main & {*_OF_THE_RIGHT, "words", "office"}
        blocks: dict[Key, list[list[Row]]] = {}
        lost: list[Row] = []
        last = None
        for row in sheet.rows:
            for name in hidden:
                row.fields.pop(name, None)
            wanted = self._key(row, shared, by_kind=by_kind)
            if wanted not in keys:
                lost.append(row)
            elif wanted == last:
                blocks[wanted][-1].append(row)
            else:
                blocks.setdefault(wanted, []).append([row])
            last = wanted
        # A table in the order of the main one has one block of rows for each time that a number stands there.
        in_step = all(len(found) <= len(by_key[keys[wanted][0]]) for wanted, found in blocks.items())
        for wanted, found in blocks.items():
            for key in keys[wanted]:
                _add(by_key[key], found, in_step=in_step, is_shared=len(keys[wanted]) > 1)
        if lost:
            self.notes.append(
                f"{sheet.name}: {len(lost):,} of {len(sheet.rows):,} rows have no number of {self.main[0].name}, "
                f"first row {lost[0].row}"
            )

    def _key(self, row: Row, name: str, *, by_kind: bool) -> Key | None:
        text = row.fields.get(name, "")
        if text not in self._numbers:
            try:
                self._numbers[text] = self._compared(number_in(text, has_check_digits=self._has_check_digits), row)
            except InvalidField:
                self._numbers[text] = ""
        return (self._kind(row) if by_kind else "", number) if (number := self._numbers[text]) else None

    def _merge(self, same: list[Gathered], *, adds_up: bool, are_notices: bool) -> None:
        """Leave the first record of a number, with what later rows add; mark the others as repeated or refused."""
        first, notices = same[0], []
        seen = {_contents(first): first.first.row}
        joined = _contents(first)[1 + len(first.first.more) :]
        for later in same[1:]:
            contents = _contents(later)
            if contents in seen and not later.fault:
                self.repeated.append(Repeat(later.first.file, later.first.row, seen[contents]))
                later.rows = []
            elif later.fault or (
                adds_up and contents[1 + len(later.first.more) :] == joined and _continues(first.first, later.first)
            ):
                # A broken row may name a co-owner, so the right is not taken without it.
                if later.fault and not first.fault:
                    first.fault = later.fault.at(f"row {later.first.row}")
                seen[contents] = later.first.row
                first.rows.append(later.first)
                later.rows = []
            elif are_notices:
                notices.append(Gathered(later.first, later.number, later.rows))
                later.rows = []
            else:
                where = f" of {first.first.file}" if later.first.file != first.first.file else ""
                why = f"number taken in row {first.first.row}{where}"
                remedy = "correct one of the two numbers, or if both are one right, keep only the row that counts"
                later.fault = InvalidField("number", later.number, why, remedy)
        first.notices = tuple(notices)


def _rows_of_further_owners(sheet: Sheet) -> set[int]:
    """The `id` of each row without number, status and dates that may name a co-owner of the right above it."""
    is_bare = [row.fields.keys().isdisjoint((*_NUMBERS, *_OF_THE_RIGHT, "publication")) for row in sheet.rows]
    if sheet.is_xml or not any(is_bare) or is_bare[0]:  # the first would be a heading
        return set()
    names = {owners_of(row) for row, bare in zip(sheet.rows, is_bare, strict=True) if not bare}
    found, has_parties, above = set(), False, ""
    for row, bare, below in zip(sheet.rows, is_bare, [*map(owners_of, sheet.rows[1:]), ""], strict=True):
        owner = owners_of(row)
        if not bare:
            above = owner
        elif owner not in {"", above} and _OF_PARTIES.isdisjoint(row.fields):
            found.add(id(row))
            # Addresses, remarks, headings and marks without a number stand in such rows too.
            is_alone = "words" not in row.fields and owner != below
            has_parties |= is_alone and is_whole(owner, names) and not re.search(r"\d|^c/o | by ", owner)
    return found if has_parties else set()


def _refuse_changed_owners(groups: Sequence[Sequence[Gathered]], records: Sequence[Gathered]) -> None:
    """Where exports overlap, records come again further down. One with another owner may then show a sale."""
    place = {id(record): at for at, record in enumerate(records)}
    repeats, changed = 0, []
    for same in groups:
        known, seen = set(), set()
        for before, later in pairwise(same):
            known.add(owners_of(before.first))
            seen.add(_contents(before))
            if place[id(later)] - place[id(before)] == 1 or not _continues(same[0].first, later.first):
                continue
            repeats += _contents(later) in seen
            owners = owners_of(later.first)
            is_new = owners and owners not in known and "" not in known
            if is_new and _OF_PARTIES.isdisjoint(later.first.fields):
                changed.append((same[0], later.first))
    for first, row in changed if repeats > max(2, len(changed)) else ():
        why = f"row {row.row} has another owner, in a file that repeats its records"
        remedy = "keep only the row that counts, or put the rows of co-owners next to each other"
        first.fault = first.fault or InvalidField("number", first.number, why, remedy)


def registration_number(fields: Fields) -> str:
    """Empty where the file has only zeros or a placeholder."""
    text = fields.get("registration_number", "")
    is_number = any(map(str.isdecimal, text.strip("0.,")))
    return _WITH_DECIMALS.sub(r"\1", text) if is_number or is_lost(text) else ""


def _has(row: Row, name: str) -> bool:
    return name in row.fields and (name == "words" or not is_blank(row.fields[name]))


def _classes(row: Row) -> tuple[Fields, ...]:
    return tuple(part for part in row.more if "classes" in part)


def _design(row: Row) -> str:
    return row.fields.get("design") or registration_number(row.fields)


_kind_of: Final = lru_cache(maxsize=256)(kind_of)
_LASTING: Final = ("words", "filed", "registered", "registration_number", "expires", "classes")
_RENEWAL: Final = re.compile(
    r"(?!.*(?:\b(?:not|no(?= ren)|non|nicht|falta|sin|не)\b|未))"
    r".*(?:renew|renouv|renov|rinnov|verlang|prorrog|продл|续展|延展|^更新$)"
)
_DOCUMENT: Final = re.compile(r"([A-Z]{2}\W?\d{6,12})\W?[ABCUY]\d?$")
_US_PUBLICATION: Final = re.compile(r"^US\W?(20\d\d)/?0?(\d{6})\W?(A\d)$")
"""Search tools leave out the zero after the year."""
_KEEPS_NUMBER: Final = re.compile(r"^((?:AU|CA|DE|ES|GB)\W?\d{6,12}|CN\W?\d{9})\W?[A-DT][1-9]?$")
"""At these offices, the documents with one number and any kind code are those of one patent.

Shorter numbers of CN are from years in which a grant got a new number.
"""
_LONGEST_ORDINAL: Final = 4
"""A shorter number counts the designs of one application."""
_WITH_DECIMALS: Final = re.compile(r"^(\d{1,8})[.,]0$")
"""Longer numbers can end in a check digit."""
_LONGEST_NAME: Final = 200
"""An export gives a right without a number its name instead."""
_CHECK_DIGIT: Final = re.compile(r"[\d ]{5,}\.[1-9]")


def _fields(sheet: Sheet) -> set[str]:
    return set(sheet.columns.values())


def _is_whole(sheet: Sheet) -> bool:
    """True for a table that needs no other."""
    return sheet.is_xml or ("owner" in _fields(sheet) and len(_fields(sheet).intersection(_OF_THE_RIGHT)) > 1)


def _add(records: list[Gathered], blocks: list[list[Row]], *, in_step: bool, is_shared: bool) -> None:
    """Give each record of one number its block of rows, or all blocks to each."""
    own = in_step and len(blocks) == len(records)
    rows = [] if own or is_shared else [row for block in blocks for row in block]
    for at, record in enumerate(records):
        if len(records) * len(rows) > _MOST_PAIRS or is_shared:
            why = f"{blocks[0][0].file} does not show which right of this number it means"
            record.fault = InvalidField("number", record.number, why, "give each right a number of its own")
        else:
            record.rows += blocks[at] if own else rows


_MOST_PAIRS: Final = 10_000


def _continues(first: Row, later: Row) -> bool:
    """True if the later row says the same of the right itself."""
    return all(later.fields.get(name) == first.fields.get(name) for name in _SAME_RECORD)


def _contents(record: Gathered) -> tuple[frozenset[tuple[str, str]], ...]:
    """What a record says, apart from the spelling of its number; the main row comes first."""
    parts: list[Fields] = [part for row in record.rows for part in (row.fields, *row.more)]
    return tuple(frozenset(item for item in part.items() if item[0] != "number") for part in parts)
