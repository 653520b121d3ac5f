"""Interpret the kind code of a patent document (WIPO ST.16): the `B1` in `EP9908098B1` shows a grant.

Sources for each office's own usage: the tables of kind codes of CAS, PatSeer and the USPTO, and the EPO's pages on the
numbers of CN, RU, SG and TW.
"""

import re
from collections.abc import Sequence
from typing import Final

from ipchain.register_files.cells import parse_country, parse_yes_or_no
from ipchain.register_files.guessing import UNRELATED_SUBJECT, normalise_column_name
from ipchain.register_files.records import VALUE_SEPARATOR, Fields, RegisterSheet

_CODE: Final = re.compile(r"(?:([A-Z]{2})?[ -]?[A-Z]{0,2}[\d ,./-]{3,20})?\(?([ABCEPSTUY]\d?|D\d)\)?")
_LINK: Final = re.compile(r"^(?:https?://[\w.]+/)?patent/([A-Z]{2}[A-Z\d]{4,20})(?:/[a-z]{2})?/?$")
_US_DESIGN: Final = re.compile(r"US\W?D\d{6,7}")
_CHECK_LETTER: Final = re.compile(r"^(SG\W?\d{11})[P-Y]")
_ENDS_IN_CODE: Final = re.compile(
    r"(?:\d|[ -][B-Y]|^CN\W?1\d{8}\W?A|^(?:CN|JP|KR|US|(?!SG|ZL)[A-Z]{2}.?\d{5}).*[B-Y])\)?$"
)
_COLUMN_NAME: Final = re.compile(r"kind|publi|\bpub\b|document|display key|veroffentl|公开|文献|^id$|patent n")
_KIND_BY_LETTER: Final = {"U": "utility model", "Y": "utility model", "S": "design"}
_CN_YEAR: Final = r"(?:CN|ZL)(?:20\d\d(?=\d{8})|(?:8[5-9]|9\d|0[0-3])(?=\d{6}[\dX]?$))"
"""The year in a Chinese number, with two digits until September 2003. The next digit gives the kind of right."""
_NUMBER_SERIES: Final = {
    "utility model": re.compile(
        _CN_YEAR + r"[29]|BR2[012]20\d\d|(?:BR)?MU\d{7}|DE2020\d{8}|KR20\d{11}|(?:JP)?実願|ID20\d{2,7}S"
    ),
    "design": re.compile(_CN_YEAR + r"3|BR3[012]20\d\d|(?:BR)?DI\d{7}|KR30\d{11}|(?:JP)?意願|USD\d{6,7}"),
}
"""The number series that some offices use for utility models and designs."""
_UTILITY_MODEL_CODES: Final = frozenset(
    {"AR A4", "AR A5", "AR A6", "AU A4", "AU A5", "AU B3", "AU B4", "IE A2", "IE B2"}
)
"""Innovation patents, petty patents and short-term patents count as utility models too."""
_GRANT_CODES: Final = frozenset({"US A", "US P", "US P2", "US P3", "RU U1", "TW U"})
_OFFICES_WHERE_A_MAY_BE_GRANT: Final = frozenset({"AM", "BE", "IN", "SU"})
OFFICES_WHERE_B_IS_NO_GRANT: Final = frozenset({"AU"})
"""At these offices, `B` is an accepted application, which can still be opposed."""
GRANT: Final = "registered"
APPLICATION: Final = "published"
"""The states that a kind code can show."""


def holds_kind_codes(column: str, values: Sequence[str]) -> bool:
    """Return whether a column holds publication numbers or kind codes."""
    words = normalise_column_name(column)
    if not _COLUMN_NAME.search(words) or UNRELATED_SUBJECT.search(words):
        return False
    is_yes_no_column = "kind" not in words and all(parse_yes_or_no(text) is not None for text in values)  # `Y` or `T`
    if is_yes_no_column:
        return False
    code_count = sum(_CODE.fullmatch(text) is not None for text in values)
    return code_count * 2 > len(values)


def replace_links_with_numbers(sheet: RegisterSheet) -> None:
    """Replace Google Patents links, such as `patent/US12990001B2/en`, with the document numbers in them."""
    for column, field in sheet.field_by_column.items():
        samples = sheet.samples_by_column.get(column, ())
        if field in {"number", "publication"} and any(map(_LINK.fullmatch, samples)):
            sheet.samples_by_column[column] = [_LINK.sub(r"\1", text) for text in samples]
            for row in sheet.rows:
                _replace_links(row.fields)


def _replace_links(fields: Fields) -> None:
    for field in ("publication", "number"):
        if link := _LINK.fullmatch(fields.get(field, "")):
            fields[field] = link[1]
            fields.setdefault("publication", link[1])


def find_kind_code(fields: Fields) -> str:
    """Find the kind code of a record's latest publication stage. Return an empty string if it has none."""
    if _US_DESIGN.fullmatch(fields.get("publication", "")):
        return "S"

    if "publication" in fields:
        texts = re.split(rf"{VALUE_SEPARATOR}|[,;] |\s*\n", fields["publication"])
    else:
        texts = [fields.get("number", "")]
        if not _ENDS_IN_CODE.search(texts[0]):  # a letter after an application number may be a check letter
            return ""

    matches = (_CODE.fullmatch(_CHECK_LETTER.sub(r"\1", text)) for text in texts)
    codes = [match[2] for match in matches if match]
    patent_codes = [code for code in codes if code[0] not in _KIND_BY_LETTER]  # a patent family can include a design
    return max(patent_codes or codes, default="")


def find_publishing_office(fields: Fields) -> str:
    """Find the office in the prefix of a record's document number, or else in its `office` field. It may be empty."""
    for number in (fields.get("publication", "").partition(VALUE_SEPARATOR)[0], fields.get("number", "")):
        if prefix := re.match(r"(?!PP|RE|PI|MU|ZL)([A-Z]{2})\W?\w?\w?\d", number):
            return prefix[1]
    return parse_country(fields.get("office", ""))


def infer_state_from_code(code: str, office: str) -> str:
    """Return `GRANT` or `APPLICATION` for an office's kind code, or an empty string if the code does not tell.

    `A` and `U`, for example, are applications at some offices and grants at others.
    """
    if code.startswith("E") and office != "US":  # a reissue there, but an application for an addition in Brazil
        return ""
    if (office, code) == ("CL", "S1"):
        return APPLICATION
    if code.startswith(("B", "C", "E", "S", "Y")) or f"{office} {code}" in _GRANT_CODES:
        return GRANT
    if office in _OFFICES_WHERE_A_MAY_BE_GRANT or (code == "A" and office not in {"CN", "JP", "KR"}):
        return ""
    if code in {"A4", "A5", "A6", "A7"} and office not in {"EP", "WO"}:
        return ""
    return APPLICATION if code.startswith("A") or (office, code) == ("US", "P1") else ""


def may_be_undated_grant(code: str, office: str) -> bool:
    """Return whether the code is that of a translation or a registered utility model.

    Search tools often give no date of grant for these.
    """
    return code.startswith(("D1", "T", "U1")) and (office, code) != ("DE", "T5")  # T5 translates an application


def infer_document_kind(fields: Fields, office: str) -> str:
    """Return `utility model` or `design` if a patent record's number or kind code shows that, else an empty string."""
    number = re.sub(r"\W", "", fields.get("number", ""))
    if re.match(r"D?\d", number):
        number = fields.get("office", office) + number
    for kind, series in _NUMBER_SERIES.items():
        if series.match(number):
            return kind

    code = find_kind_code(fields) or find_kind_code({"number": fields.get("number", "")})
    if f"{find_publishing_office(fields) or office} {code}" in _UTILITY_MODEL_CODES:
        return "utility model"
    return _KIND_BY_LETTER.get(code[:1], "")
