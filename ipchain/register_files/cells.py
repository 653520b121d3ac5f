"""Numbers, words, classes and offices in the cells of a register, and the damage that spreadsheets do to them.

Each function returns the one meaning of a text, or raises InvalidField.
"""

# ruff: noqa: RUF001 - Russian words

import html
import re
from functools import lru_cache
from typing import Final
from unicodedata import normalize

from ipchain.register_files.columns import normalise_words
from ipchain.register_files.records import AND, InvalidField

LONGEST_TEXT: Final = 2_000
UNSAVED_FORMULA: Final = "#FORMULA!"
"""Stands in a cell of a workbook whose formula has no saved value."""

_BLANK: Final = frozenset({"", "-", "--", "\u2013", "\u2014", "null", "n/a", "na", "nan", "nat", "none", "\\n"})
_ERROR: Final = re.compile(r"#(?:[A-ZА-Я/0]{2,10}[!?]|N/A|NV|Н/Д|#+)|Err:\d{3}")
_EXPONENT: Final = re.compile(r"\d(?:[.,]\d+)?[eE][+-]\d+|\d[.,]\d+[eE]\d+")
_ALL_DIGITS: Final = re.compile(r"([1-9])[.,](\d{1,14})[eE]\+(\d\d?)")
_MONTH: Final = "(?:Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec)"
_MADE_DATE: Final = re.compile(rf"\d\d?-{_MONTH}(?:-\d\d)?|{_MONTH}-\d\d")
_DATE: Final = re.compile(r"\d\d?([/.])\d\d?\1\d{4}|\d{4}-\d\d-\d\d")
_NUMBER: Final = re.compile(r"(?=.*\d)(?!.*[^\W\d]{6})(?!.*[a-z]{2}\.? )[^\W_](?:[\w ./-]{0,38}[^\W_])?")
_GROUPED: Final = re.compile(r"\d{1,3}([ ,.'\u2019])\d{3}(?:\1\d{3})*")
_WHOLE: Final = re.compile(r"([\d ,.]+)[.,]0{1,2}")
_THOUSANDS: Final = re.compile(r"(?<![\d,])\d{1,3}(?:,\d{3})+(?![\d,])")
_LABEL: Final = re.compile(
    r"^(?:U\.?S\.? )?(?:(?:appl?|application|pat|patent|reg|registration|ser|serial)\.? )?"
    r"(?:n[or]\.|(?-i:No)(?= ?\d)|#) ?|^第 ?| ?号$",
    re.IGNORECASE,
)
_KIND_CODE_IN_BRACKETS: Final = re.compile(r" ?\(([A-Z]\d?)\)$")
_KIND_CODE: Final = re.compile(r"(?<=\d{5})[ -]?[ABCEPS]\d$")
"""Of a patent document (WIPO ST.16). A letter alone can be that of a mark in a series."""
_US_KIND_LETTER: Final = re.compile(r"(?<=\d{5})[ -]?[AEPS]$")
_OTHER_PREFIX: Final = {"GB": "UK", "CN": "ZL", "EM": "EU"}
_DASHES: Final = dict.fromkeys(range(0x2010, 0x2016), "-")
_PLAIN_SPACE: Final = {0: None, 0xA0: " ", 0x202F: " "}
_ENTITY: Final = re.compile(r"&(?:amp|quot|apos|lt|gt|nbsp|[A-Za-z](?:acute|grave|uml)|#\d{1,5}|#x[\dA-Fa-f]{1,4});")
_AS_TEXT: Final = "a spreadsheet has changed it: export the table again, with this column as text"

PADDED_CLASSES: Final = re.compile(r"(?<!\d)0\d,\d")
_CLASS_WORD: Final = re.compile(
    r"(?:nice|ncl ?\(\d+\)|intl?|ic|class(?:es?|i)?|klassen?|kl|clases?|cl|классы?|and|et|und|y|第|类|類|제|류)\.?"
)
_CLASS_WITH_GOODS: Final = re.compile(
    r"(?:^|[;\n|]) *(?:class |ic |第)?(\d{1,3})(?: *[-:\u2013\u2014] *|[类類][ :]+)(?!第)[^\W\d]"
)
_YES: Final = frozenset(
    {"1", "1 0", "true", "t", "yes", "y", "x", "oui", "vrai", "ja", "wahr", "si", "да", "истина", "是"}
)
_NO: Final = frozenset(
    {"0", "0 0", "false", "f", "no", "n", "non", "faux", "nein", "falsch", "falso", "нет", "ложь", "否"}
)
_EXCLUSIVE: Final = "exclusive|exclusiva|esclusiva|ausschliesslich|ausschliessliche|исключительная|独占|独占许可"
_SIMPLE: Final = "non ?exclusive|no exclusiva|non esclusiva|simple|einfach|einfache|неисключительная|普通|普通许可"
_IN_FORCE: Final = "active|live|current|valid|in force|recorded|registered|en vigueur|vigente|aktiv|有效"
_OVER: Final = "terminated|cancell?ed|expired|ended|lapsed|inactive|revoked|resiliee|terminada|beendet|终止|已终止"

_COUNTRIES: Final = {
    normalise_words(name): code
    for code, _, names in (
        country.partition(" ")
        for country in (  # noqa: SIM905 - a list would take five times the lines
            "AT Austria;AU Australia/IP Australia;BE Belgium;BR Brazil;CA Canada;CH Switzerland/Suisse/Schweiz/Suiza;"
            "CN China/Chine/中国;DE Germany/Deutschland/Allemagne/Alemania/DPMA;DK Denmark;EE Estonia;"
            "EM EU/European Union/EUIPO;ES Spain/España;FI Finland;FR France/Frankreich/Francia;"
            "GB UK/United Kingdom/Great Britain/Royaume-Uni/Reino Unido/UKIPO;HK Hong Kong;IB WO/WIPO;IE Ireland;"
            "IL Israel;IN India;IT Italy/Italia/Italie;JP Japan/日本/JPO;KR Republic of Korea/South Korea/KIPO;"
            "LT Lithuania;LU Luxembourg;MA Morocco;MT Malta;MX Mexico;NL Netherlands;NO Norway;NZ New Zealand;"
            "PL Poland;PT Portugal;RU Russia/Russian Federation/Россия/Rospatent;SE Sweden;SG Singapore;TW Taiwan;"
            "US USA/United States/United States of America/États-Unis/Estados Unidos/USPTO;ZA South Africa"
        ).split(";")
    )
    for name in names.split("/")
}


def is_blank(text: str) -> bool:
    """True for what databases write in place of nothing. A mark can have such words."""
    return len(text) < 5 and text.casefold() in _BLANK


def is_lost(text: str) -> bool:
    """True for an error, a rounded number or a date, as a spreadsheet makes them of a text."""
    return bool(_ERROR.fullmatch(text) or _EXPONENT.fullmatch(text) or _MADE_DATE.fullmatch(text))


def unescaped(text: str) -> str:
    """The text with the signs for `&amp;` and the like, which stay in tables made from XML or web pages."""
    return _ENTITY.sub(lambda found: html.unescape(found[0]), text) if "&" in text else text


def number_in(text: str, *, has_check_digits: bool = False) -> str:
    """The number of a right. `has_check_digits`: in this register `.0` belongs to the number."""
    if text.isascii() and text.isdecimal() and len(text) <= 40:
        return text
    plain = intact_number(" ".join(normalize("NFKC", text[:100]).removeprefix("'").translate(_DASHES).split()))
    plain = _KIND_CODE_IN_BRACKETS.sub(r" \1", _LABEL.sub("", plain))
    if not has_check_digits and (whole := _WHOLE.fullmatch(plain)):
        plain = whole[1]
    if grouped := _GROUPED.fullmatch(plain):
        plain = plain.replace(grouped[1], "")
    plain = _THOUSANDS.sub(lambda found: found[0].replace(",", ""), plain)
    if not _NUMBER.fullmatch(plain):
        why = "the record has no number" if is_blank(text) else "this is not the number of a right"
        raise InvalidField("number", text, why, "write the office's number, or take the row away")
    return plain


def intact_number(text: str) -> str:
    """The text, unless a spreadsheet has destroyed it. `4.0101E+04` has kept all its digits."""
    if (exact := _ALL_DIGITS.fullmatch(text)) and len(exact[2]) == int(exact[3]):
        return exact[1] + exact[2]
    if is_lost(text) or _DATE.fullmatch(text):
        raise InvalidField("number", text, "the number is lost", _AS_TEXT)
    return text


def number_groups(number: str, office: str) -> tuple[str, ...]:
    """The letters and digits that all spellings of a number share: `US 02,990,001 B2` is `2990001` at the USPTO."""
    text = number.upper().removeprefix(office).removeprefix(_OTHER_PREFIX.get(office, ""))
    text = _US_KIND_LETTER.sub("", text) if office == "US" else text
    groups = " ".join(re.findall(r"\d+|[^\W\d_]+", _KIND_CODE.sub("", text)))
    return tuple(re.sub(r"^(\D*)0+(?=\d)", r"\1", groups).split())


def number_key(number: str) -> str:
    """The form of a number in the name of a right: letters and digits, and no zeros before digits alone."""
    if number.isdecimal():
        return number.lstrip("0") or "0"
    return "-".join(re.findall(r"[^\W_]+", number.upper()))


def text_in(name: str, text: str) -> str:
    """The words of a mark, or the name of a party."""
    if len(text) > LONGEST_TEXT:
        raise InvalidField(name, text, f"the text has more than {LONGEST_TEXT:,} characters", "shorten it")
    if "\ufffd" in text:
        raise InvalidField(name, text, "letters were lost in a change of encoding", "export the register as UTF-8")
    return intact_text(name, text) if text.isprintable() else text.translate(_PLAIN_SPACE).strip()


def intact_text(name: str, text: str) -> str:
    """The text, unless a spreadsheet has made an error, a number or a date of it."""
    if len(text) < 14 and is_lost(text):
        raise InvalidField(name, text, "the text is lost", _AS_TEXT)
    return text


@lru_cache(maxsize=4096)
def classes_in(text: str, *, is_padded: bool = False) -> tuple[int, ...]:
    """Nice classes: `09,35`, `9; 35`, `Class 9`, `28,0`, `09 - computers; 35 - advertising`.

    `is_padded`: the register writes its lists as `03,04`, so that `3,4` has been through a spreadsheet.
    """
    found: set[int] = set()
    for part in text.split(AND):
        plain = normalize("NFKC", part).casefold()
        if is_blank(plain):
            continue
        numbers = _CLASS_WITH_GOODS.findall(plain) or _listed_classes(part, plain, is_padded=is_padded)
        if not all(len(one) < 4 and 1 <= int(one) <= 45 for one in numbers):
            raise InvalidField("classes", part, "Nice classes go from 1 to 45", "correct the class")
        found.update(map(int, numbers))
    return tuple(sorted(found))


def _listed_classes(text: str, plain: str, *, is_padded: bool) -> list[str]:
    remedy = "write each class, with ';' between them"
    if whole := re.fullmatch(r"(\d+)[.,]00?", plain):
        return [whole[1]]
    # As a decimal number, `09,30` becomes `9,3`. Offices list classes in rising order, with commas.
    decimal = re.fullmatch(r"([1-9]\d?)([.,])([1-4])", plain)
    if decimal and (is_padded or decimal[2] == "." or int(decimal[3]) <= int(decimal[1])):
        raise InvalidField("classes", text, f"the second class may be {decimal[3]} or {decimal[3]}0", remedy)
    if re.search(r"\d ?[-\u2013] ?\d", plain) and not re.fullmatch(r"\d+(?:-\d+){2,}", plain):
        raise InvalidField("classes", text, "this may be a range, or two classes", remedy)
    if not re.fullmatch(r"[\d\s,;./|+&、\[\]{}'\":-]*", _CLASS_WORD.sub(" ", plain)):
        raise InvalidField("classes", text, "these are not Nice classes", remedy)
    return re.findall(r"\d+", _CLASS_WORD.sub(" ", plain))


@lru_cache(maxsize=256)
def yes_or_no(text: str) -> bool | None:
    """None for any other word."""
    word = normalise_words(text)
    return True if word in _YES else False if word in _NO else None


def exclusive_in(text: str) -> bool:
    """Whether a licence is exclusive."""
    word = re.sub(r" ?\b(?:licen[cs]e|licencia|lizenz|лицензия)\b ?", "", normalise_words(text))
    if yes_or_no(text) or re.fullmatch(_EXCLUSIVE, word):
        return True
    if yes_or_no(text) is False or re.fullmatch(_SIMPLE, word):
        return False
    raise InvalidField("exclusive", text, "this does not say whether the licence is exclusive", "write yes or no")


def licence_in_force(status: str) -> bool:
    """Whether a licence of this status counts. One without a status does."""
    if is_blank(status) or yes_or_no(status) or re.fullmatch(_IN_FORCE, normalise_words(status)):
        return True
    if yes_or_no(status) is False or re.fullmatch(_OVER, normalise_words(status)):
        return False
    raise InvalidField("licence_status", status, "this does not say whether the licence is in force", "write yes or no")


@lru_cache(maxsize=1024)
def country_in(text: str) -> str:
    """The code of a country or office (WIPO ST.3); the text itself if it is not known."""
    return _COUNTRIES.get(normalise_words(text)) or (text.upper() if len(text) == 2 else text)


def office_before(number: str) -> str:
    """The office whose code a number begins with; empty if there is none."""
    code = country_in(number[:2]) if re.match(r"[A-Z]{2}\W?\d", number) else ""
    return code if code in _COUNTRIES.values() else ""


def offices_in(name: str, text: str) -> tuple[str, ...]:
    """The codes in a list of countries or offices."""
    parts = [part.strip() for part in re.split(rf"[,;/|\n{AND}]", text) if not is_blank(part.strip())]
    codes = [country_in(one) for part in parts for one in (part.split() if _CODES.fullmatch(part) else (part,))]
    if not all(map(_CODES.fullmatch, codes)):
        raise InvalidField(name, text, "these are not codes of offices", "write codes such as 'DE; FR'")
    return tuple(dict.fromkeys(codes))


_CODES: Final = re.compile(r"[A-Z]{2}(?: +[A-Z]{2})*")
