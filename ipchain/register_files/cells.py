"""Parses the cells of a register (numbers of rights, texts, Nice classes, offices) and detects spreadsheet damage.

A parser returns the only possible meaning of a text. It raises InvalidField if the text has none, or several.
"""

# ruff: noqa: RUF001 - Russian words

import html
import re
from functools import lru_cache
from typing import Final
from unicodedata import normalize

from ipchain.register_files.columns import normalise_words
from ipchain.register_files.records import VALUE_SEPARATOR, InvalidField
from ipchain.rights.office_law.legal_profile import Kind

MAX_TEXT_LENGTH: Final = 2_000
UNSAVED_FORMULA: Final = "#FORMULA!"
"""The placeholder for a workbook cell whose formula has no saved value."""

PARTY_FIELDS: Final = ("owner", "first_name", "licensee", "pledgee")

_BLANK: Final = frozenset({"", "-", "--", "\u2013", "\u2014", "null", "n/a", "na", "nan", "nat", "none", "\\n"})
_SHORT_NAMES: Final = frozenset({"Na", "Nan", "Nat", "NAT"})
"""Programs spell their placeholders `NA`, `NaN` and `NaT`."""
_ONE_WORD: Final = re.compile(r"[^\W_]{1,6}")
_NOBODY: Final = re.compile(
    r"\(?(?:n[./] ?a|none|nil|not (?:applicable|licensed)|no licen[cs]ee?"
    r"|keine?r?|aucune?|n[ée]ant|ningun[oa]|nenhuma?|nessun[oa]|geen|无|無|なし|없음)\.?\)?|0[0.,]*"
)
_UNNAMED: Final = re.compile(r"tb[acd]|unknown|not (?:given|known)|\?")
_SPREADSHEET_ERROR: Final = re.compile(r"#(?:[A-ZА-Я/0]{2,10}[!?]|N/A|NV|Н/Д|#+)|Err:\d{3}")
_EXPONENT: Final = re.compile(r"\d(?:[.,]\d+)?[eE][+-]\d+|\d[.,]\d+[eE]\d+")
_SCIENTIFIC_NOTATION: Final = re.compile(r"([1-9])[.,](\d{1,14})[eE]\+(\d\d?)")
_MONTH: Final = "(?:Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec)"
_AUTOCONVERTED_DATE: Final = re.compile(rf"\d\d?-{_MONTH}(?:-\d\d)?|{_MONTH}-\d\d")
_DATE: Final = re.compile(r"\d\d?([/.])\d\d?\1\d{4}|\d{4}-\d\d-\d\d")
_NUMBER: Final = re.compile(r"(?=.*\d)(?!.*[^\W\d]{6})(?!.*[a-z]{2}\.? )[^\W_](?:[\w ./-]{0,38}[^\W_])?")
_GROUPED: Final = re.compile(r"\d{1,3}([ ,.'\u2019])\d{3}(?:\1\d{3})*")
_ZERO_DECIMALS: Final = re.compile(r"([\d ,.]+)[.,]0{1,2}")
_THOUSANDS: Final = re.compile(r"(?<![\d,])\d{1,3}(?:,\d{3})+(?![\d,])")
_NUMBER_LABEL: Final = re.compile(
    r"^(?:U\.?S\.? )?(?:(?:appl?|application|pat|patent|reg|registration|ser|serial)\.? )?"
    r"(?:n[or]\.|(?-i:No)(?= ?\d)|#) ?|^第 ?| ?号$",
    re.IGNORECASE,
)
_KIND_CODE_IN_BRACKETS: Final = re.compile(r" ?\(([A-Z]\d?)\)$")
_KIND_CODE: Final = re.compile(r"(?<=\d{5})[ -]?[ABCEPS]\d$")
"""The kind code of a patent document (WIPO ST.16). It needs a digit: a letter alone can denote a mark in a series."""
_US_KIND_LETTER: Final = re.compile(r"(?<=\d{5})[ -]?[AEPS]$")
_OTHER_PREFIX: Final = {"GB": "UK", "CN": "ZL", "EM": "EU"}
_DASHES: Final = dict.fromkeys(range(0x2010, 0x2016), "-")
_PLAIN_SPACE: Final = {0: None, 0xA0: " ", 0x202F: " "}
_ENTITY: Final = re.compile(r"&(?:amp|quot|apos|lt|gt|nbsp|[A-Za-z](?:acute|grave|uml)|#\d{1,5}|#x[\dA-Fa-f]{1,4});")
_EXPORT_AS_TEXT: Final = "a spreadsheet has changed it: export the table again, with this column as text"

PADDED_CLASSES: Final = re.compile(r"(?<!\d)0\d,\d")
_CLASS_WORD: Final = re.compile(
    r"(?:nice|ncl ?\(\d+\)|intl?|ic|class(?:es?|i)?|klassen?|kl|clases?|cl|классы?|and|et|und|y|第|类|類|제|류)\.?"
)
_CLASS_WITH_GOODS: Final = re.compile(
    r"(?:^|[;\n|]|[.,](?= ?class )) *(?:class |ic |第)?(\d{1,3})(?: *[-:\u2013\u2014] *|[类類][ :]+)(?!第)[^\W\d]"
)
_POSSIBLE_CLASS: Final = re.compile(
    rf"(?:^|[;\n|/&+(、。]|(?<!\d)[.,]|\d[.,](?= )|第|(?<!\w){_CLASS_WORD.pattern}) *"
    r"(\d{1,3})(?![\da-z%]|-[a-z]|[.,]\d{3})"
    r"|(?<!\w)(\d{1,3})(?= ?:| [-\u2013\u2014] |[类類류]|\.?$)"
)
"""A number among goods that stands where a class could: at the start of a phrase, before a colon, or at the end."""
_CLASS_REFERENCE: Final = re.compile(r"\b(?:in|of) class(?:es)? \d++(?:(?:,| and| or| to) \d++)*+(?! ?:)")
"""As in `retail of goods in class 25`."""
_SEPARATE_NUMBER: Final = re.compile(r"(?<!\S)\d\d?(?!\S)")
_YES: Final = frozenset(
    {"1", "1 0", "true", "t", "yes", "y", "x", "oui", "vrai", "ja", "wahr", "si", "да", "истина", "是"}
)
_NO: Final = frozenset(
    {"0", "0 0", "0 00", "false", "f", "no", "n", "non", "faux", "nein", "falsch", "falso", "нет", "ложь", "否"}
)
_EXCLUSIVE: Final = "exclusive|exclusiva|esclusiva|ausschliesslich|ausschliessliche|исключительная|独占|独占许可"
_NON_EXCLUSIVE: Final = (
    "non ?exclusive|no exclusiva|non esclusiva|simple|einfach|einfache|неисключительная|普通|普通许可"
)
_IN_FORCE: Final = "active|live|current|valid|in force|recorded|registered|en vigueur|vigente|aktiv|有效"
_ENDED: Final = "terminated|cancell?ed|expired|ended|lapsed|inactive|revoked|resiliee|terminada|beendet|终止|已终止"

_CODE_LIST: Final = re.compile(r"[A-Z]{2}(?: +[A-Z]{2})*")
_COUNTRY_NAMES: Final = (
    "AT Austria;AU Australia/IP Australia;BE Belgium;BR Brazil;CA Canada;CH Switzerland/Suisse/Schweiz/Suiza;"
    "CN China/Chine/中国;DE Germany/Deutschland/Allemagne/Alemania/DPMA;DK Denmark;EE Estonia;"
    "EM EU/European Union/EUIPO;EP EPO;ES Spain/España;FI Finland;FR France/Frankreich/Francia;"
    "GB UK/United Kingdom/Great Britain/Royaume-Uni/Reino Unido/UKIPO;HK Hong Kong;IB WO/WIPO/PCT;IE Ireland;"
    "IL Israel;IN India;IT Italy/Italia/Italie;JP Japan/日本/JPO;KR Republic of Korea/South Korea/KIPO;"
    "LT Lithuania;LU Luxembourg;MA Morocco;MT Malta;MX Mexico;NL Netherlands;NO Norway;NZ New Zealand;"
    "PL Poland;PT Portugal;RU Russia/Russian Federation/Россия/Rospatent;SE Sweden;SG Singapore;TW Taiwan;"
    "US USA/United States/United States of America/États-Unis/Estados Unidos/USPTO;ZA South Africa;"
    "AE United Arab Emirates;AR Argentina;BG Bulgaria;CL Chile;CO Colombia;CZ Czechia/Czech Republic;EG Egypt;"
    "GR Greece;HR Croatia;HU Hungary;LV Latvia;MY Malaysia;PH Philippines;RO Romania;SA Saudi Arabia;SK Slovakia;"
    "TH Thailand;TR Türkiye/Turkey;UA Ukraine;VN Viet Nam/Vietnam"
)


def _index_country_codes() -> dict[str, str]:
    code_by_name = {}
    for country in _COUNTRY_NAMES.split(";"):
        code, _, names = country.partition(" ")
        for name in names.split("/"):
            code_by_name[normalise_words(name)] = code
    return code_by_name


_CODE_BY_COUNTRY: Final = _index_country_codes()
OFFICE_CODES: Final = frozenset(_CODE_BY_COUNTRY.values())


def is_blank(text: str) -> bool:
    """Return whether the text is a placeholder for a missing value, such as `n/a`. A mark may have such words too."""
    return len(text) < 5 and text.casefold() in _BLANK


def is_placeholder(field: str, text: str) -> bool:
    """Return whether the text stands for a missing value of this field, and not for a mark, a name or Namibia."""
    if field == "words" or (text == "NA" and field.endswith("territory")):
        return False
    return is_blank(text) and not (field in PARTY_FIELDS and text in _SHORT_NAMES)


def is_no_party(field: str, text: str) -> bool:
    """Return whether a party's cell has a yes, a no, `N.A.`, `TBC`, or the 0 of a spreadsheet's lookup.

    An owner may be called `X`, or go by a key such as `1`.
    """
    if field not in PARTY_FIELDS or (field == "owner" and len(text) == 1 and text != "0"):
        return False
    is_answer = _ONE_WORD.fullmatch(text) and parse_yes_or_no(text) is not None
    return bool(
        is_answer or _NOBODY.fullmatch(text.casefold()) or (field != "owner" and _UNNAMED.fullmatch(text.casefold()))
    )


def is_unnamed_party(text: str) -> bool:
    """Return whether the text says that there is a licensee or pledgee, but not who it is."""
    return bool(_UNNAMED.fullmatch(text.casefold()) or parse_yes_or_no(text))


def is_spreadsheet_damage(text: str) -> bool:
    """Return whether a spreadsheet seems to have turned the text into an error, a rounded number or a date."""
    return bool(_SPREADSHEET_ERROR.fullmatch(text) or _EXPONENT.fullmatch(text) or _AUTOCONVERTED_DATE.fullmatch(text))


def unescape_entities(text: str) -> str:
    """Replace entities such as `&amp;`, which remain in tables made from XML or web pages, with their characters."""
    return _ENTITY.sub(lambda match: html.unescape(match[0]), text) if "&" in text else text


def parse_right_number(text: str, *, has_check_digits: bool = False) -> str:
    """Parse the application or registration number of a right, without labels and thousands separators.

    With `has_check_digits`, a final `.0` belongs to the number and was not added by a spreadsheet.
    """
    if text.isascii() and text.isdecimal() and len(text) <= 40:
        return text

    number = normalize("NFKC", text[:100]).removeprefix("'").translate(_DASHES)
    number = require_intact_number(" ".join(number.split()))
    number = _NUMBER_LABEL.sub("", number)
    number = _KIND_CODE_IN_BRACKETS.sub(r" \1", number)
    if not has_check_digits:
        decimal_match = _ZERO_DECIMALS.fullmatch(number)
        number = decimal_match[1] if decimal_match else number
    if grouped_match := _GROUPED.fullmatch(number):
        number = number.replace(grouped_match[1], "")
    number = _THOUSANDS.sub(lambda match: match[0].replace(",", ""), number)

    if not _NUMBER.fullmatch(number):
        reason = "the record has no number" if is_blank(text) else "this is not the number of a right"
        raise InvalidField("number", text, reason, "write the office's number, or remove the row")
    return number


def require_intact_number(text: str) -> str:
    """Return the number, or raise InvalidField if a spreadsheet has destroyed it.

    Scientific notation that has kept all digits, such as `4.0101E+04`, is converted back.
    """
    if match := _SCIENTIFIC_NOTATION.fullmatch(text):
        first_digit, decimals, exponent = match.groups()
        if len(decimals) == int(exponent):
            return f"{first_digit}{decimals}"
    if is_spreadsheet_damage(text) or _DATE.fullmatch(text):
        raise InvalidField("number", text, "the number is corrupted", _EXPORT_AS_TEXT)
    return text


def split_right_number(number: str, office: str) -> tuple[str, ...]:
    """Split a number into the groups of letters and digits that all its spellings share.

    At the USPTO, `US 02990001 B2` gives `2990001`: the office's prefix, leading zeros and the kind code are dropped.
    """
    text = number.upper().removeprefix(office).removeprefix(_OTHER_PREFIX.get(office, ""))
    if office == "US":
        text = _US_KIND_LETTER.sub("", text)
    text = _KIND_CODE.sub("", text)

    groups = " ".join(re.findall(r"\d+|[^\W\d_]+", text))
    without_leading_zeros = re.sub(r"^(\D*)0+(?=\d)", r"\1", groups)
    return tuple(without_leading_zeros.split())


def normalise_number_for_name(number: str) -> str:
    """Normalise a number for the name of a right: join its parts with hyphens, or strip zeros before plain digits."""
    if number.isdecimal():
        return number.lstrip("0") or "0"
    return "-".join(re.findall(r"[^\W_]+", number.upper()))


def name_right(kind: str, number: str) -> str:
    """Return the name of a right within its office. Records with one name cannot both be imported."""
    kind_prefix = "" if kind == Kind.TRADE_MARK.value else f"{kind}-"
    return kind_prefix + normalise_number_for_name(number)


def parse_text(field: str, text: str) -> str:
    """Parse the words of a mark or the name of a party."""
    if len(text) > MAX_TEXT_LENGTH:
        raise InvalidField(field, text, f"the text has more than {MAX_TEXT_LENGTH:,} characters", "shorten it")
    require_intact_encoding(field, text)
    return require_intact_text(field, text) if text.isprintable() else normalise_spaces(text)


def normalise_spaces(text: str) -> str:
    """Replace non-breaking spaces with plain ones, and remove NUL characters and the space at both ends."""
    return text.translate(_PLAIN_SPACE).strip()


def require_intact_encoding(field: str, text: str) -> None:
    """Raise InvalidField if the text has the replacement character of a failed decoding."""
    if "\ufffd" in text:
        raise InvalidField(
            field, text, "characters were lost in an encoding conversion", "export the register as UTF-8"
        )


def require_intact_text(field: str, text: str) -> str:
    """Return the text, or raise InvalidField if a spreadsheet has made an error, a number or a date of it."""
    if len(text) < 14 and is_spreadsheet_damage(text):
        raise InvalidField(field, text, "the text is corrupted", _EXPORT_AS_TEXT)
    return text


@lru_cache(maxsize=4096)
def parse_nice_classes(text: str, *, is_padded: bool = False) -> tuple[int, ...]:
    """Parse Nice classes, such as `09,35`, `9; 35`, `Class 9`, `28,0` or `09 - computers; 35 - advertising`.

    `is_padded` says that the register writes its lists as `03,04`, so that `3,4` has been through a spreadsheet.
    """
    classes: set[int] = set()
    for value in text.split(VALUE_SEPARATOR):
        normalised = normalize("NFKC", value).casefold()
        if is_blank(normalised):
            continue
        numbers = _find_classes_with_goods(value, normalised) or _split_class_list(
            value, normalised, is_padded=is_padded
        )
        if not all(len(number) < 4 and 1 <= int(number) <= 45 for number in numbers):
            raise InvalidField("classes", value, "Nice classes go from 1 to 45", "correct the class")
        classes.update(map(int, numbers))
    return tuple(sorted(classes))


@lru_cache(maxsize=4096)
def check_no_class_among_goods(text: str, classes: tuple[int, ...]) -> None:
    """Raise InvalidField if a cell that gave these classes may name another: `9: software 35 hosting`."""
    normalised = _CLASS_REFERENCE.sub("", normalize("NFKC", text).casefold())
    for number in map(int, _SEPARATE_NUMBER.findall(normalised)):
        if 1 <= number <= 45 and number not in classes:
            raise _build_further_class_fault(text, number)


def _build_further_class_fault(text: str, number: int) -> InvalidField:
    remedy = "write each class like '9: software; 35: advertising', or leave out the goods"
    return InvalidField("classes", text, f"{number} may be a further class, or part of the goods", remedy)


def _find_classes_with_goods(text: str, normalised: str) -> list[str]:
    """Find the classes that head a list of goods. Raises InvalidField if another number may be a class too."""
    numbers: list[str] = _CLASS_WITH_GOODS.findall(normalised)
    if not numbers:
        return []
    other_classes = set(range(1, 46)).difference(map(int, numbers))
    for match in _POSSIBLE_CLASS.finditer(_CLASS_REFERENCE.sub("", normalised)):
        number = int(match[1] or match[2])
        if number in other_classes:
            raise _build_further_class_fault(text, number)
    return numbers


def _split_class_list(text: str, normalised: str, *, is_padded: bool) -> list[str]:
    """Split a list of classes that names no goods into its numbers. Raises InvalidField if it is ambiguous."""
    remedy = "write each class, with ';' between them"
    if single_class := re.fullmatch(r"(\d+)[.,]00?", normalised):
        return [single_class[1]]

    # As a decimal number, `09,30` becomes `9,3`. Offices list classes in rising order, with commas.
    if decimal := re.fullmatch(r"([1-9]\d?)([.,])([1-4])", normalised):
        first, separator, second = decimal.groups()
        if is_padded or separator == "." or int(second) <= int(first):
            raise InvalidField("classes", text, f"the second class may be {second} or {second}0", remedy)
    if re.search(r"\d ?[-\u2013] ?\d", normalised) and not re.fullmatch(r"\d+(?:-\d+){2,}", normalised):
        raise InvalidField("classes", text, "this may be a range, or two classes", remedy)

    without_words = _CLASS_WORD.sub(" ", normalised)
    if not re.fullmatch(r"[\d\s,;./|+&、\[\]{}'\":-]*", without_words):
        raise InvalidField("classes", text, "these are not Nice classes", remedy)
    return re.findall(r"\d+", without_words)


@lru_cache(maxsize=256)
def parse_yes_or_no(text: str) -> bool | None:
    """Parse a yes or a no in one of several languages. Return None for any other word."""
    word = normalise_words(text)
    if word in _YES:
        return True
    if word in _NO:
        return False
    return None


def parse_exclusivity(text: str) -> bool | None:
    """Parse whether a licence is exclusive. Without a text, that is not known."""
    if not text:
        return None
    word = re.sub(r" ?\b(?:licen[cs]e|licencia|lizenz|лицензия)\b ?", "", normalise_words(text))
    if parse_yes_or_no(text) or re.fullmatch(_EXCLUSIVE, word):
        return True
    if parse_yes_or_no(text) is False or re.fullmatch(_NON_EXCLUSIVE, word):
        return False
    raise InvalidField("exclusive", text, "this does not say whether the licence is exclusive", "write yes or no")


def is_licence_in_force(status: str) -> bool:
    """Return whether a licence with this status is in force. A licence without a status is."""
    if is_blank(status) or parse_yes_or_no(status) or re.fullmatch(_IN_FORCE, normalise_words(status)):
        return True
    if parse_yes_or_no(status) is False or re.fullmatch(_ENDED, normalise_words(status)):
        return False
    raise InvalidField("licence_status", status, "this does not say whether the licence is in force", "write yes or no")


@lru_cache(maxsize=1024)
def parse_country(text: str) -> str:
    """Return the code of a country or office (WIPO ST.3), or the text itself if it is unknown."""
    if code := _CODE_BY_COUNTRY.get(normalise_words(text)):
        return code
    return text.upper() if len(text) == 2 else text


def parse_offices(name: str, text: str) -> tuple[str, ...]:
    """Parse a list of countries or offices into their codes, without duplicates. `name` is the field, for errors."""
    if is_placeholder("territory", text):
        return ()
    codes: list[str] = []
    for part in map(str.strip, re.split(rf"[,;/|\n{VALUE_SEPARATOR}]", text)):
        if is_placeholder("territory", part.upper()):
            continue
        # Spaces separate codes, but not the words of a country's name.
        countries = part.split() if _CODE_LIST.fullmatch(part) else [part]
        codes += map(parse_country, countries)

    if not all(map(_CODE_LIST.fullmatch, codes)):
        raise InvalidField(name, text, "these are not codes of offices", "write codes such as 'DE; FR'")
    return tuple(dict.fromkeys(codes))
