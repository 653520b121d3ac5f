"""Encode texts as the cells of a plain table, so that they survive a spreadsheet, and decode them again.

Three conventions apply:

- A text that a spreadsheet would evaluate or convert gets a leading apostrophe (OWASP, "CSV Injection").
- ` | ` separates the names in a cell, and a bar within a name is doubled.
- A control character, a non-breaking space, or a space at either end is written as `_x000D_`, as workbooks do.
"""

import re
from collections.abc import Iterable
from typing import Final

from ipchain.register_files.cells import is_blank, is_no_party, is_spreadsheet_damage
from ipchain.register_files.columns import normalise_words
from ipchain.register_files.dates import parse_month_name

TEXT_MARK: Final = "'"
LIST_SEPARATOR: Final = " | "

_SPECIAL_STARTS: Final = tuple("=+-@#'\uff1d\uff0b\uff0d\uff20")
_SAFE_INTEGER: Final = re.compile(r"[1-9][0-9]{0,10}")
"""Spreadsheets save a longer one in scientific notation."""
_WORDS_IN_VALUES: Final = frozenset({"e", "t", "am", "pm", "年", "月", "日"})
_BOOLEANS: Final = frozenset(
    {"true", "false", "wahr", "falsch", "vrai", "faux", "verdadero", "vero", "falso", "истина", "ложь"}
)
_UNSAFE_CHARACTER: Final = re.compile(
    r"[\x00-\x09\x0b-\x1f\x7f-\xa0\u200b\u2028\u2029\u202f\ufeff]|\A\s|\s\Z|_(?=x[0-9A-F]{4})"
)
_ESCAPE: Final = re.compile(r"_x(?!D[89A-F])([0-9A-F]{4})_")
"""Surrogates are excluded, because they are not text."""
_NAME: Final = re.compile(r"(?:\|\||[^|])+")


def mark_as_text(text: str) -> str:
    """Put an apostrophe before a text that a spreadsheet would change."""
    return TEXT_MARK + text if _is_fragile(text) and not _SAFE_INTEGER.fullmatch(text) else text


def defuse_formula(cell: str) -> str:
    """Put an apostrophe before a cell that a spreadsheet would evaluate. Any other cell keeps its meaning."""
    is_formula = cell.startswith(_SPECIAL_STARTS) and not cell.startswith((TEXT_MARK, "#")) and not is_blank(cell)
    return TEXT_MARK + cell if is_formula else cell


def strip_text_mark(cell: str) -> str:
    """Undo `mark_as_text`. An apostrophe that protects nothing, as in `'t Hoekje`, belongs to the text."""
    text = cell.removeprefix(TEXT_MARK)
    return text if _is_fragile(text) else cell


def _is_fragile(text: str) -> bool:
    """Return whether a text may be taken for a formula, a number, a date, a truth value or a missing value."""
    if not text:
        return False
    if (
        text.startswith(_SPECIAL_STARTS)
        or text.casefold() in _BOOLEANS
        or is_blank(text)
        or is_no_party("owner", text)
        or is_spreadsheet_damage(text)
    ):
        return True
    if not re.search(r"\d", text):
        return False
    words = re.findall(r"[^\W\d]+", normalise_words(text))
    return all(word in _WORDS_IN_VALUES or parse_month_name(word) for word in words)


def escape_characters(text: str) -> str:
    """Escape the characters that a spreadsheet or a CSV reader would drop or change."""
    return _UNSAFE_CHARACTER.sub(escape_match, text)


def escape_match(match: re.Match[str]) -> str:
    """Escape the one character that a pattern has matched."""
    return f"_x{ord(match[0]):04X}_"


def unescape_characters(text: str) -> str:
    """Undo `escape_characters`."""
    return _ESCAPE.sub(lambda match: chr(int(match[1], 16)), text)


def join_names(names: Iterable[str]) -> str:
    """Join names for one cell."""
    return LIST_SEPARATOR.join(name.replace("|", "||") for name in names)


def split_names(text: str) -> list[str]:
    """Undo `join_names`. The spaces around a separator are optional."""
    names = (name.strip().replace("||", "|") for name in _NAME.findall(text))
    return [name for name in names if name]
