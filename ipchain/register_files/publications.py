"""What the kind code of a patent document (WIPO ST.16) says about its right: `EP9908098B1` is a grant."""

import re
from collections.abc import Sequence
from typing import Final

from ipchain.register_files.guessing import OF_ANOTHER, words_of
from ipchain.register_files.records import AND, Fields

_CODE: Final = re.compile(r"(?:([A-Z]{2})?[ -]?[A-Z]{0,2}[\d ,./-]{5,20})?\(?([ABCEPSTUY]\d?)\)?")
_NAME: Final = re.compile(r"kind|publi|document|display key|veroffentl|公开|文献|^id$|patent n")
_KINDS: Final = {"U": "utility model", "Y": "utility model", "S": "design"}
_BY_NUMBER: Final = re.compile(r"BR ?2[012] ?20\d\d|MU ?\d{7}|(?:CN|ZL) ?20\d\d2\d{7}|DE ?20 ?20\d\d ?\d{3} ?\d{3}")
"""The series in which Brazil, China and Germany number utility models."""
GRANT, APPLICATION = "registered", "published"


def holds_codes(name: str, values: Sequence[str]) -> bool:
    """True for a column of publication numbers or kind codes."""
    is_named = _NAME.search(words_of(name)) and not OF_ANOTHER.search(words_of(name))
    return bool(is_named) and sum(_CODE.fullmatch(text) is not None for text in values) * 2 > len(values)


def code_of(fields: Fields) -> str:
    """The kind code of the latest stage; empty if there is none. After an application number, a letter is no code."""
    texts = fields["publication"].split(AND) if "publication" in fields else [fields.get("number", "")]
    codes = [found[2] for text in texts if (found := _CODE.fullmatch(text))]
    return max((code for code in codes if "publication" in fields or code != "A"), default="")


def state_shown(code: str, office: str) -> str:
    """Empty where offices differ: `U` is an application or a grant, and until 2001 `A` was a grant of the USPTO."""
    if code.startswith(("B", "C", "E", "S", "Y")) or (office == "US" and code in {"A", "P", "P2", "P3"}):
        return GRANT
    return APPLICATION if code.startswith("A") or (office, code) == ("US", "P1") else ""


def kind_shown(fields: Fields) -> str:
    """The kind of a right among patents, if its code or number shows another."""
    return "utility model" if _BY_NUMBER.match(fields.get("number", "")) else _KINDS.get(code_of(fields)[:1], "")
