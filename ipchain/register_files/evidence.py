"""Decide whether a column that the import does not read is important enough to stop it.

An unused column, or path in XML or JSON, stops the import only if both its name (matched as whole words) and its values
show that it holds a status, a kind of right or an owner. A date or a yes/no flag for the grant or the end of a right
counts as a status. Anything weaker becomes a note.

`places`, `doubts` and `owner_places` find the suspect columns. For them, part of a word or the values alone are enough.
"""

import re
from collections.abc import Callable, Sequence
from typing import Final

from ipchain.register_files.cells import parse_yes_or_no
from ipchain.register_files.columns import normalise_words
from ipchain.register_files.guessing import UNRELATED_SUBJECT, normalise_column_name
from ipchain.register_files.owner_points import ASSIGNMENT_DATE_SUFFIX
from ipchain.register_files.places import DATE_PATTERN, DOCUMENT_TYPES, ColumnOverview, guess_column_field
from ipchain.register_files.publications import holds_kind_codes
from ipchain.register_files.records import ImportIssue
from ipchain.register_files.statuses import is_dead_status, is_live_status

# Chinese, Japanese and Korean have no spaces between words, so their terms match anywhere.
_NAME_PATTERNS: Final = {
    "status": r"\b(?:statu[st]s?|statuses|state|stato|estado|situa[ct]\w+|etat|stand|stage|phase|disposition|статус)\b"
    r"|状态|despacho",
    "kind": r"\b(?:kinds?|types?|typ|tipo|categor(?:y|ia|ie)|natur(?:e|eza)?|art)\b|类型|種別",
    "publication": r"\b(?:kind|codes?|kd|type)\b",
    "owner": r"\b(?:co|joint|mit)?(?:(?:owner|holder|proprietor|patentee|assignee|applicant|deposant|requerente)s?"
    r"|depositantes?|titula\w+|inhaber|anmelder|владел\w+)\b|权.{0,2}人|申请人|所有人|출원인|권리자|出願人|権利者|共有|共同",
    "role": r"\b(?:role|type|kind|category)$",
    "current": r"\b(?:current|active)$",
    "until": r"^(?:end|until|to|valid (?:to|until))(?: date)?$|\buntil\b|^date to$|^(?:owner|holder|owned|held) to$",
    "first_name": r"^(?:first|given|fore) ?names?$",
    "owner_rank": r"^(?:recorded|assignment|transfer|execution) date$",
    "published": r"\b(?:publi\w+|gazette|journal|bulletin|notice|status|updated?|changed?|as of)\b|^dat[aeum]+$",
}
_EVENT_PATTERNS: Final = {
    "registered": r"grant(?:ed)?|regist(?:ered|ration|ro)|issued?|conce[sd]\w+|erteil\w+|eintrag\w+|delivr\w+"
    r"|授权\w*|登録\w*",
    "ended": r"withdr\w+|abandon\w*|cancel\w*|laps\w+|revo[ck]\w+|surrender\w*|terminat\w+|ceas\w+",
    "restored": r"restor\w+|reinstat\w+|reviv\w+",
}
_FLAG_PATTERN: Final = f"{_EVENT_PATTERNS['registered']}|{_EVENT_PATTERNS['ended']}|expired|(?:in)?active|(?:in)?valid"
_FILLER_WORDS: Final = re.compile(
    r"\b(?:is|was|has|been|now|currently|still|flag|indicator|in|y|n|yes|no|dates?|dt|data|datum|fecha|day|on|at|of|de|"
    r"the|effective|right|trade|(?:trade)?mark|patent|design|application|case)\b"
)
"""Words that a column's name may have beside an event. Any other (`Active ingredient`) changes its meaning."""


def evidently_holds_field(source: ColumnOverview, field: str, column: str) -> bool:
    """Return whether both the name and the values of an unused column show that it holds this field."""
    return _name_matches_field(field, column, source.unused_columns[column]) and values_match_field(
        source, field, column
    )


def downgrade_unless_evident(
    issue: ImportIssue, source: ColumnOverview, field: str, columns: Sequence[str]
) -> ImportIssue:
    """Turn an issue about these columns into a note, unless one of them evidently holds the field."""
    stops = issue.is_blocking and any(evidently_holds_field(source, field, column) for column in columns)
    return issue._replace(is_blocking=stops)


def values_match_field(source: ColumnOverview, field: str, column: str) -> bool:
    """Return whether the values of an unused column look like values of this field."""
    values = source.unused_columns[column]
    match field:
        case "status":
            if _names_only_event(_FLAG_PATTERN, column) and _at_least_half_match(_is_flag, values):
                return True
            statuses = [text for text in values if _is_status(source, text)]
            return DOCUMENT_TYPES.issubset(map(normalise_words, values)) or len(statuses) * 3 >= len(values)
        case "kind":
            kinds = [text for text in values if source.resolve_kind(text)]
            return len(kinds) * 3 >= len(values) or holds_kind_codes(column, values)
        case "publication":
            return all(re.fullmatch(r"[A-Z]\d?", text) for text in values)
        case "owner" | "first_name":
            return _at_least_half_match(lambda text: _is_name(source, text), values)
        case "role":
            return any(
                guess_column_field(text) == "owner" or UNRELATED_SUBJECT.search(normalise_words(text))
                for text in values
            )
        case "current":
            return _at_least_half_match(_is_flag, values)
        case _:
            return _at_least_half_match(DATE_PATTERN.match, values)


def _name_matches_field(field: str, column: str, values: Sequence[str]) -> bool:
    if field in _EVENT_PATTERNS:
        return guess_column_field(column) == field or _names_only_event(_EVENT_PATTERNS[field], column)
    if field not in _NAME_PATTERNS:
        return False
    if field == "status" and _names_only_event(_FLAG_PATTERN, column):
        return True
    if field == "status" and DOCUMENT_TYPES.issubset(map(normalise_words, values)):
        field = "kind"  # `Document type` tells applications from grants

    is_party_detail = field in {"role", "current", "until", "first_name", "owner_rank"}
    words = normalise_column_name(column.rpartition("/")[2] if is_party_detail else column)
    return guess_column_field(column) == field or re.search(_NAME_PATTERNS[field], words) is not None


def _names_only_event(pattern: str, column: str) -> bool:
    """Return whether every word of a column's name, apart from filler words, matches the pattern.

    Of a path, only the last step that has more than filler words counts.
    """
    for step in reversed(column.split("/")):
        if words := _FILLER_WORDS.sub("", normalise_column_name(step)).split():
            return all(re.fullmatch(pattern, word) for word in words)
    return False


def _at_least_half_match(predicate: Callable[[str], object], values: Sequence[str]) -> bool:
    return sum(bool(predicate(text)) for text in values) * 2 >= len(values)


def _is_flag(text: str) -> bool:
    return parse_yes_or_no(text) is not None


def _is_status(source: ColumnOverview, text: str) -> bool:
    is_mapped = normalise_words(text) in {normalise_words(word) for word, _ in source.hints.statuses}
    has_letters = any(map(str.isalpha, text))
    return is_mapped or (
        has_letters and bool(source.resolve_state(text) or is_dead_status(text) or is_live_status(text))
    )


def _is_name(source: ColumnOverview, text: str) -> bool:
    text = ASSIGNMENT_DATE_SUFFIX.sub("", text)
    is_mostly_letters = sum(map(str.isalpha, text)) >= max(1, sum(map(str.isdigit, text)))
    return is_mostly_letters and not (_is_flag(text) or DATE_PATTERN.match(text) or _is_status(source, text))
