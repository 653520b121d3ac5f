"""An overview of a register's columns: which are read as which field, and which field an unused one resembles.

"Column" includes the path of a value in XML or JSON. The checks that run before an import (`doubts`, `owner_places`,
`open_points`) work on this overview.
"""

import re
from collections.abc import Iterable, Sequence
from datetime import date
from typing import Final

from ipchain.foundation.suggestions import format_short_list
from ipchain.problems import truncate
from ipchain.register_files.cells import is_blank, parse_yes_or_no
from ipchain.register_files.columns import normalise_words
from ipchain.register_files.guessing import (
    UNRELATED_SUBJECT,
    guess_path_meaning,
    is_ignored,
    may_hold_field,
    normalise_column_name,
)
from ipchain.register_files.publications import holds_kind_codes
from ipchain.register_files.records import (
    Hints,
    ImportIssue,
    RegisterSheet,
)
from ipchain.register_files.statuses import is_dead_status, parse_right_kind, parse_status
from ipchain.register_files.tables import quote_for_scenario
from ipchain.register_files.xml_codes import KIND_SYNONYMS
from ipchain.rights.office_law.legal_profile import Kind

MAX_LISTED_COLUMNS: Final = 5
"""How many unread columns a message lists."""
OWNER_PATTERN: Final = (
    "owner|holder|proprietor|titul|inhaber|patentee|assignee|applicant|anmelder|deposant|权.{0,2}人|申请人|所有人|владел"
    "|requerente|depositante|출원인|권리자|出願人|権利者"
)
FIELD_NAME_PATTERNS: Final = {
    "number": r"\b(?:n[or]|num\w*|id|serial)$|application number|nummer|号",
    "owner": OWNER_PATTERN,
    "status": r"statu[st]|\bstato|estado|situa[ct]|\betat|stand\b|stage|phase|disposition|статус|状态"
    r"|^codigo$|despacho codigo|codigo despacho",
    "kind": r"(?:^|(?:right|ip|patent|application|document) )(?:kind|typ|tipo|categor|natur|art$)|类型|種別",
    "registered": r"(?<!without )grant|regist|issue|conce[sd]|erteil|eintrag|delivr|授权|登録",
    "ended": r"withdr|abandon|cancel|laps|revo[ck]|surrender|terminat|ceas",
    "expires": r"expir",
    "extension": r"term (?:ext|adj)|(?:extension|adjustment) (?:days|total|of term)|^extension$|\b(?:pt[ae]|spc)\b"
    "|(?:extended|adjusted) (?:expir|term|until|to)",
    "licensee": r"licensees?(?: name)?$",
}
DATE_FIELD_LABELS: Final = {"registered": "date of grant", "ended": "date of an end", "expires": "expiry date"}
_NOT_A_NAME_COLUMN: Final = re.compile(
    r"add?r(?!ess ?book)|ender|street|city|state|countr|pais|post|zip|nation|mail|phone|type|code|ref|"
    r"kind|categor|role|residence|source|office|citizen|format|"
    r"\b(?:id\w*|uf|key|ur[il]|lang\w*)\b"
)
DATE_PATTERN: Final = re.compile(r"\d{1,4}[-/.年 ]\w{1,9}[-/.月 ]\d|(?:19|20)\d\d[01]\d[0-3]\d$|\w{3,9} \d\d?, \d{4}")
_NUMBER: Final = re.compile(r"[A-Z]{2,3}\W?\d{5,14}\W?(?:[A-Z]\d?)?")
DOCUMENT_TYPES: Final = frozenset({"granted patent", "patent application"})
_ANY_ID: Final = re.compile(r"\bid\b|(?:figure|claim|page|\bp) (?:num|number|no)$")


class ColumnOverview:
    """The columns of all sheets of a register.

    `samples_by_column` covers every column, and `field_by_column` those that are read. `unused_columns` has the
    non-blank samples of the columns that are neither read nor ignored. `columns_with_gaps` are empty in some records.
    """

    def __init__(self, sheets: Sequence[RegisterSheet], hints: Hints, office: str, today: date) -> None:
        self.sheets = sheets
        self.hints = hints
        self.office = office
        self.today = today
        self.samples_by_column = {
            column: values for sheet in sheets for column, values in sheet.samples_by_column.items()
        }
        self.field_by_column = {column: field for sheet in sheets for column, field in sheet.field_by_column.items()}
        self.columns_with_gaps = {column for sheet in sheets for column in sheet.columns_with_gaps}
        self.mapped_fields = set(self.field_by_column.values())
        self.kinds = {row.fields.get("kind") or hints.kind for sheet in sheets for row in sheet.rows}
        self.candidates_by_field: dict[str, Sequence[str]] = {}
        """The candidate columns of each field that the user is asked to map."""

        self.unused_columns: dict[str, list[str]] = {}
        for sheet in sheets:
            for column in sheet.unused_columns:
                samples = [text for text in sheet.samples_by_column.get(column, ()) if not is_blank(text)]
                if samples and not is_ignored(column, hints):
                    self.unused_columns[column] = samples

    def list_columns_for(self, field: str) -> Sequence[str]:
        """List the candidate columns of a field, or else the first column that is read as that field."""
        return (
            self.candidates_by_field.get(field)
            or [column for column in self.field_by_column if self.field_by_column[column] == field][:1]
        )

    def list_unused_date_columns(self) -> list[str]:
        """List the unused columns that hold dates of the right itself."""
        date_columns = (
            column for column, values in self.unused_columns.items() if all(map(DATE_PATTERN.match, values[:5]))
        )
        return [column for column in date_columns if not UNRELATED_SUBJECT.search(normalise_column_name(column))]

    def list_likely_columns(self, field: str) -> list[str]:
        """List the unused columns with a usual name of the field, or else those whose name or values resemble it."""
        columns = [
            column
            for column in self.unused_columns
            if not UNRELATED_SUBJECT.search(normalise_column_name(column)) or field == "licensee"
        ]
        if field == "status" and not any(self._looks_like(field, column) for column in columns):
            columns += [
                column
                for column in self.unused_columns
                if re.search("(?:event|histor).*status$", normalise_column_name(column))
            ]
        columns = [column for column in columns if may_hold_field(field, column, self.unused_columns[column])]

        by_name = [
            column
            for column in columns
            if guess_column_field(column) == field and not _ANY_ID.search(normalise_column_name(column))
        ]
        return by_name or [column for column in columns if self._looks_like(field, column)]

    def _looks_like(self, field: str, column: str) -> bool:
        values = self.unused_columns[column]
        words = normalise_column_name(column)
        name_matches = re.search(FIELD_NAME_PATTERNS[field], words) is not None
        are_dates = sum(bool(DATE_PATTERN.match(text)) for text in values) * 2 > len(values)

        match field:
            case "status":
                return not are_dates and self._looks_like_status(column, name_matches=name_matches)
            case "kind":
                return self._looks_like_kind(column, name_matches=name_matches)
            case "number":
                if re.search(OWNER_PATTERN, words):
                    return False
                has_digits = any(re.search(r"\d", text) for text in values)
                return (name_matches and has_digits) or all(map(_NUMBER.fullmatch, values[:5]))
            case "owner":
                return name_matches and may_hold_party_names(column, values)
            case "extension":
                # The day on which an extension was filed or granted says nothing about its length.
                is_procedural_date = are_dates and re.search(r"(?<!if )\b(?:fil|applicat|grant)", words)
                return name_matches and not self._has_only_marks() and not is_procedural_date
            case _:
                return name_matches and (field not in DATE_FIELD_LABELS or are_dates)

    def _looks_like_status(self, column: str, *, name_matches: bool) -> bool:
        values = self.unused_columns[column]
        if "publication" in self.mapped_fields and holds_kind_codes(column, values):
            return False
        if name_matches or DOCUMENT_TYPES.issubset(map(normalise_words, values)):
            return True

        stands_for_date = (
            guess_column_field(column) in DATE_FIELD_LABELS and "expires" not in self.mapped_fields
        )  # `Expired: yes`
        has_flag_name = stands_for_date or re.search(
            f"{FIELD_NAME_PATTERNS['ended']}|granted|active|valid", normalise_column_name(column)
        )
        if has_flag_name and parse_yes_or_no(values[0]) is not None:
            return True

        statuses = [
            text
            for text in values
            if any(map(str.isalpha, text)) and (self.resolve_state(text) or is_dead_status(text))
        ]
        return len(statuses) * 3 >= len(values)

    def _looks_like_kind(self, column: str, *, name_matches: bool) -> bool:
        values = self.unused_columns[column]
        kinds = [kind for kind in map(self.resolve_kind, values) if kind]
        if self._has_only_marks():  # there, `Design` is a figurative mark
            return len(kinds) * 2 >= len(values) and set(kinds) not in ({Kind.DESIGN}, {Kind.TRADE_MARK})

        has_kind_codes = "publication" in self.mapped_fields or holds_kind_codes(column, values)
        return len(kinds) * 3 >= len(values) or (name_matches and len(values) > 1 and not has_kind_codes)

    def _has_only_marks(self) -> bool:
        return set(map(self.resolve_kind, self.kinds)) == {Kind.TRADE_MARK}

    def resolve_state(self, word: str) -> str:
        """Return the state that a status word means, by the user's `statuses` or by usage. Empty if it is unknown."""
        mapped_states = (
            state for status, state in self.hints.statuses if normalise_words(status) == normalise_words(word)
        )
        return next(mapped_states, "") or parse_status(word, self.office)

    def resolve_kind(self, word: str) -> Kind | None:
        """Return the kind of right that a word means, by the user's `kinds` or by usage. None if it is unknown."""
        return parse_right_kind(dict(self.hints.kinds).get(word) or KIND_SYNONYMS.get(normalise_words(word), word))

    def ask_for_column(
        self, message: str, field: str, candidates: Sequence[str], remedy_suffix: str = ""
    ) -> ImportIssue:
        """Build the issue that asks for a field's column, and keep the candidates. A single one becomes the guess."""
        self.candidates_by_field[field] = candidates
        path = self.build_exact_path(candidates[0]) if len(candidates) == 1 else ""
        example = quote_for_scenario(path) if path else "NAME"
        guess = ((field, path),) if path else ()
        return ImportIssue(message, f"name it with 'columns: {{{field}: {example}}}'{remedy_suffix}", guess, field)

    def format_samples(self, columns: Iterable[str], max_columns: int = MAX_LISTED_COLUMNS, values: int = 3) -> str:
        """Format the columns with their first `values` values, and once with how to choose among a list's items."""
        explained_selectors = set()

        def format_sample(column: str) -> str:
            texts = ", ".join(
                f"'{truncate(text, 30 + values)}'" for text in self.samples_by_column.get(column, ())[:values]
            )
            selectors = self.list_selectors(column)
            advice = ""
            if selectors and selectors[0] not in explained_selectors:
                explained_selectors.add(selectors[0])
                advice = f"; to choose, write {self.format_conditions(selectors[0])}"
            return f"{truncate(column, 200)} ({texts}{advice})"

        return format_short_list(map(format_sample, columns), max_columns)

    def list_selectors(self, column: str) -> list[str]:
        """List the paths, such as `party/role`, that distinguish the items of the lists around this column."""
        selectors = (selector for sheet in self.sheets for selector in sheet.selectors[:100] if selector != column)
        return [selector for selector in selectors if f"{column}/".startswith(selector.rpartition("/")[0] + "/")]

    def format_conditions(self, selector: str) -> str:
        """Format the ways to choose list items by a selector, such as `party[role=holder]`."""
        *_, parent, key = selector.split("/")
        return parent + " or ".join(f"[{key}={truncate(value)}]" for value in self.samples_by_column[selector][:8])

    def build_exact_path(self, column: str) -> str:
        """Return a path that matches only this column, anchored with `./` if it also occurs deeper in a record."""
        if column[0] == ".":
            return column
        occurs_deeper = any(f"/{column}/" in f"{path}/" for path in self.samples_by_column)
        return f"./{column}" if occurs_deeper else column


def guess_column_field(column: str) -> str:
    """Return the field for which this is a usual column name, or an empty string."""
    meaning = guess_path_meaning(tuple(column.split("/")))
    return meaning.field if meaning else ""


def may_hold_party_names(column: str, values: Iterable[str]) -> bool:
    """Return whether a column may hold the names of parties."""
    if _NOT_A_NAME_COLUMN.search(normalise_column_name(column)):
        return False
    return any(re.search(r"[^\W\d]", text) and parse_yes_or_no(text) is None for text in values)


def format_ignore_alternative(columns: Sequence[str]) -> str:
    """Format the end of a remedy, for columns that may hold something other than the suspected field."""
    return f", or {format_ignore_remedy(columns)} if it is not"


def format_ignore_remedy(columns: Sequence[str]) -> str:
    """Format the remedy that tells the user to ignore these columns."""
    return f"set 'ignore: [{', '.join(map(quote_for_scenario, columns[:30]))}]'"
