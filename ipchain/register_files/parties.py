"""Split the text of a cell into the names of parties, and separate a name from its country and address.

The separator is decided once for a whole column. A separator inside brackets or quotes is part of a name, and so is one
before a legal form (`Aurora; Inc.`) or before given names (`KELVOR; ANN M.`).
"""

import re
from ast import literal_eval
from collections.abc import Collection, Iterable, Sequence
from contextlib import suppress
from typing import Final, NamedTuple
from unicodedata import normalize

from ipchain.register_files.cells import is_blank, is_placeholder, unescape_entities
from ipchain.register_files.records import VALUE_SEPARATOR

_ENCLOSED: Final = r'\([^()\n]{0,200}\)|\[[^][\n]{0,200}\]|"[^"\n]{0,200}"|«[^«»\n]{0,200}»'
_COUNTRY: Final = re.compile(r"(?:\[([A-Z]{2})\]|\(([A-Z]{2})\))$")
_COUNTRY_AND_STATE: Final = re.compile(r"(?:\[([A-Z]{2})\]|\(([A-Z]{2})(?:(?<=BR)/[A-Z]{2})?\))$")
"""Also matches `(BR/SP)`, which version 0.2 left in the name."""
_COUNTRY_FIRST: Final = re.compile(r"\(([A-Z]{2})\) +(?=\S)")
_US_ROLES: Final = ("(APPLICANT) ", "(REGISTRANT) ", "(LAST LISTED OWNER) ")
"""The USPTO's search lists past and present owners in one cell, each after one of these. The last role owns."""
_US_FORM_AND_PLACE: Final = re.compile(r" \([A-Z][A-Z ,.-]{3,60}; [A-Z][A-Za-z ,.-]{1,60}\)$")
_US_FORM_INSIDE: Final = re.compile(r"[a-z].* (?:INDIVIDUAL|CORPORATION|PARTNERSHIP|LIABILITY COMPANY) [A-Z ]{4,30} \d")
"""The USPTO's older search puts no separator between the name, the legal form and the address."""
_LEGAL_FORMS: Final = (
    r"(?:inc|incorporated|corp|corporation|co|company|ltd|limited|co\W{1,2}ltd|pty\.? ltd|l\.?l\.?[cp]|plc|gmbh|ag|kg"
    r"|s\.?[al]|s\.?a\.?s|s\.?a?\.?r\.?l|s\.?p\.?a|[bn]\.?v|ab|a/?s|oy|k\.?k|jr|sr)\.?"
)
_LEGAL_FORM: Final = re.compile(_LEGAL_FORMS, re.IGNORECASE)
_ENDS_A_NAME: Final = re.compile(rf"(?:\b{_LEGAL_FORMS}|公司|会社)$", re.IGNORECASE)
_GIVEN_NAMES: Final = re.compile(r"[^\W\d]+(?: [A-Z]\.)+")
_SURNAME: Final = re.compile("(?i)last.?name|last$|family|surname|nachname|apellido")
_PLURAL: Final = re.compile(r"(?:ers|ants|ees|ors|aires|ares)\b|\(s\)", re.IGNORECASE)
_ALL_FORMS: Final = (
    rf"(?:{_LEGAL_FORMS}|(?:l\.?p|n\.?a|p\.?l?\.?l?\.?c|lt?da|s\.?[al]\.?u|s/a|se|kgaa|oyj|aps|s\.?r\.?o|d\.?o\.?o"
    r"|(?:pte|pvt|sdn)\.? (?:ltd|bhd)|sp\. z o\.? ?o|e\.? ?v|s[.apibrl ]{1,8}(?:de r\.? ?l\.?)? de c\.? ?v"
    r"|s\.? de r\.? ?l|the|iii?|iv|pbc|[as]\.c|a\.r|et al"
    r"|인크|인코포레이티드|엘엘씨|리미티드|インク|エルエルシー|(?:インコーポレ[イー]|リミ)テ[ィッ]+ド)[.\uff0e]?)"
)
"""A superset of `_LEGAL_FORMS`, which must not grow, so that runs of version 0.2 stay reproducible."""
_ADDITION: Final = (
    r"(?:d/b/a|t/a|c/o|(?:also )?trading as|as (?:trustee|agent|represented)|division of|succ?ursale?"
    r"|zweigniederlassung) .*"
)
"""A phrase that never begins a name, whichever separator precedes it."""
_NAME_CONTINUATION: Final = re.compile(
    rf"(?:& )?(?:{_ALL_FORMS}[ ,]*){{1,3}}(?:[(\[].*)?|an? .*\b(?:corporat\w+|company|partnership|of .*)"
    rf"|(?:co\.|cie\.?|d/?b/?a) .*|{_ADDITION}",
    re.IGNORECASE,
)
"""Text that continues the name before a comma, instead of starting a new one."""
_COMPLETE_NAME: Final = re.compile(
    rf"(?i:\S,? {_ALL_FORMS})$|[(\[][A-Z]{{2}}(?:/[A-Z]{{2}})?[)\]]$"
    r"|..(?:公司|会社|大学|研究[所院])$|^株式会社.|주식회사.|.주식회사"
)
_BARE_COMMA: Final = "comma without space"
BARE_SEMICOLON: Final = "semicolon without space"
_SEPARATORS: Final = (";", "|", ",", "\uff0c", "\u3001", "/", "newline", "<br>")
_RARE_SEPARATORS: Final = ("spaces", "#", "+", "and", "&")
_SEPARATOR_PATTERNS: Final = {
    "newline": r"\n",
    r"\n": r"\n",
    "tab": r"\t",
    "spaces": "  +",
    "&": " & ",
    "+": r" \+ ",
    "-": " - ",
    _BARE_COMMA: ",(?! )",
    BARE_SEMICOLON: ";;|;(?! )",
}
"""The patterns of separators with white space. They have names, because a scenario strips white space from a text."""
_POSTCODE: Final = re.compile(r"(?:^|, ?|\n)\d{4,6}\b")
_STREET: Final = re.compile(r"\n| /(?=[A-Z]?\d|G?PO B)")
_TOWN_IN_BRACKETS: Final = re.compile(r" ?\([^()]{1,60}, [A-Z]{2}\)$")
_ADDRESS_IN_BRACKETS: Final = re.compile(r" ?\((?:(?:[^()]|\([^()]{0,99}\)){1,400},\s*)?[A-Z]{2}\)$")
_ADDRESS: Final = re.compile(r"[,\n].{0,200}(?:\b(?!(?:19|20)\d\d\b)\d{4,6}\b|, [A-Z]{2}$)|, [A-Z]{2}\)$", re.DOTALL)
SHARE_SUFFIX: Final = re.compile(r" (?:- )?\(?(?:\d{1,3}(?:[.,]\d+)? ?)?%\)?$")
_QUOTED: Final = r"""(?:"(?:[^"\\]|\\.)*"|u?'(?:[^'\\]|\\.)*')"""
_QUOTED_LIST: Final = re.compile(rf"\[\s*(?:{_QUOTED}[,\s]*)*\]")
NO_SEPARATOR: Final = "none"


class PartyColumnReader:
    """Splits the cells of one column into names, by the conventions that its `heading` and `cells` show.

    A cell holds one name, unless `is_list` is set or the user gave a `separator`.
    """

    def __init__(
        self,
        heading: str,
        cells: Sequence[str],
        separator: str = "",
        *,
        is_list: bool = True,
        old_reading: bool = False,
    ) -> None:
        if not old_reading:
            cells = [text for text in cells if not is_blank(text)]
        self._name_suffix = _LEGAL_FORM if old_reading else re.compile(f"{_LEGAL_FORMS}|{_ADDITION}", re.IGNORECASE)
        self._country = _COUNTRY if old_reading else _COUNTRY_AND_STATE
        self._separator = _BARE_COMMA if separator == "," and _uses_bare_commas(cells) else separator

        # A file puts `;;` between names because a name can contain a semicolon.
        is_doubled = [";;" in text for text in cells if ";" in text]
        separators = r"\||;;|;(?! )" if 0 < len(is_doubled) <= 2 * sum(is_doubled) else r"[|;\uff1b]"
        self._default_separators = re.compile(rf"{_ENCLOSED}|({separators})") if is_list else None

        self._has_countries = sum(self._country.search(text[-7:]) is not None for text in cells) * 2 > len(cells)
        self._has_countries_first = sum(_COUNTRY_FIRST.match(text) is not None for text in cells) * 2 > len(cells)
        self._has_name_per_line = is_list and (self._has_countries or _PLURAL.search(heading) is not None)

    def read(self, text: str) -> tuple[list[str], str]:
        """Return the names in a cell, and the country of the first, as in `Aurora AG [CH]`."""
        lines = self._split_lines(unescape_entities(text))
        entries = [entry for line in lines for entry in self._split_line(line)]

        names = []
        countries = []
        for entry in _select_current_us_owners(entries):
            name, country = self._split_off_country(entry)
            names.append(name)
            countries.append(country)
        return names, countries[0] if countries else ""

    def _split_lines(self, text: str) -> list[str]:
        """Split a cell at its line breaks, if they separate names."""
        if "\n" not in text or self._separator:
            return [text]
        lines = [line.strip() for line in text.split("\n") if line.strip()]
        if self._has_name_per_line or all(_ENDS_A_NAME.search(line[-20:]) for line in lines):
            return lines
        return [text]

    def _split_off_country(self, entry: str) -> tuple[str, str]:
        if self._has_countries_first and (prefix := _COUNTRY_FIRST.match(entry)):
            return entry[prefix.end() :], prefix[1]

        # A code in square brackets is always a country; one in round brackets only if most cells have a country.
        suffix = self._country.search(entry, max(1, len(entry) - 7))
        if suffix and (suffix[1] or self._has_countries):
            return entry[: suffix.start()].rstrip(), suffix[1] or suffix[2]
        return entry, ""

    def _split_line(self, line: str) -> list[str]:
        """Split a line at the user's separator, and then at the default ones, except after a lone surname."""
        if self._separator == NO_SEPARATOR:
            return [line]
        if not self._separator:
            return self._split_at_default_separators(line)
        if self._separator == BARE_SEMICOLON:
            return split_names(BARE_SEMICOLON, line)

        names = []
        for part in dict.fromkeys(split_names(self._separator, line)):
            pieces = self._split_at_default_separators(part)
            names += [part] if may_be_one_person(pieces) else pieces
        return names

    def _split_at_default_separators(self, line: str) -> list[str]:
        if self._default_separators is None or not any(sign in line for sign in ";|\uff1b") or len(line) > 10_000:
            return [line]

        marked_line = self._default_separators.sub(lambda match: VALUE_SEPARATOR if match[1] else match[0], line)
        names: list[str] = []
        for piece in filter(None, map(str.strip, marked_line.split(VALUE_SEPARATOR))):
            is_suffix = self._name_suffix.fullmatch(piece) or not any(map(str.isalnum, piece))
            if names and is_placeholder("owner", piece):
                continue
            if names and (is_suffix or (" " not in names[-1] and _GIVEN_NAMES.fullmatch(piece))):
                names[-1] += f"; {piece}"
            else:
                names.append(piece)
        return names


def _uses_bare_commas(cells: Sequence[str]) -> bool:
    """Return whether many cells have a comma without a space after it. Only such a comma then separates names."""
    has_bare_comma = [re.search(r",[^\s.]{5}", text) is not None for text in cells if "," in text]
    return sum(has_bare_comma) > max(2, len(has_bare_comma) // 8)


def _build_separator_pattern(separator: str) -> str:
    is_word = separator.isascii() and separator.isalpha()
    return _SEPARATOR_PATTERNS.get(separator) or (f" {separator} " if is_word else re.escape(separator))


def split_names(separator: str, text: str) -> list[str]:
    """Split a text into names at `separator`. If each name is followed by its country, only that ends a name."""
    if len(text) > 10_000:
        return [text]

    pattern = _build_separator_pattern(separator)
    if separator == "," and re.search(r",(?!limited)[^\s.]{5}", text, re.IGNORECASE):
        pattern = _build_separator_pattern(_BARE_COMMA)  # `KELVOR, ANN,DRUMIL, BO`
    if separator == ")," or (separator == "," and _COUNTRY.search(text[-4:]) and re.search(r"[)\]] ?,", text)):
        pattern = r"(?<=[)\]]) ?,"
    marked_text = re.sub(
        rf"{_ENCLOSED}|\b\w/\w(?:/\w)?\b|({pattern})",
        lambda match: f"{VALUE_SEPARATOR}{match[1]}{VALUE_SEPARATOR}" if match[1] else match[0],
        text,
        flags=re.IGNORECASE,
    )

    first, *rest = marked_text.split(VALUE_SEPARATOR)
    names = [first]
    for delimiter, part in zip(rest[::2], rest[1::2], strict=False):
        is_given_name = is_one_word(names[-1].strip()) and _GIVEN_NAMES.fullmatch(part.strip())
        if is_given_name or _NAME_CONTINUATION.fullmatch(part.strip()):
            names[-1] += delimiter + part
        else:
            names.append(part)
    return [name.strip() for name in names if name.strip()]


def parse_party_names(text: str, separator: str = "", *, is_list: bool = True) -> str:
    """Return the names in one element of an XML or JSON file, joined by `VALUE_SEPARATOR`."""
    return VALUE_SEPARATOR.join(PartyColumnReader("", (), separator, is_list=is_list).read(text)[0])


def split_owner_text(text: str) -> list[str]:
    """Split the special list formats of owners, and remove a bracketed date of assignment or document number.

    The JPO's search puts a half-width comma between owners, and a full-width one inside names.
    """
    if _QUOTED_LIST.fullmatch(text):  # a list as Python or JSON writes it
        with suppress(SyntaxError, ValueError):
            return [parse_party_names(_unquote(literal).strip(), NO_SEPARATOR) for literal in re.findall(_QUOTED, text)]

    text = re.sub(r" \(\d{4}-\d\d-\d\d\)$|^\([A-Z]{2,3}[\d/-]{6,20}[A-Z]?\d?\)\s*", "", text)
    may_be_list = re.search("会社|公司|法人|大学|[\uff0c\u3000\u3001\u30fb]", text)
    return re.split(r"(?<=[\u3000-\uffef]),(?=[\u3000-\uffef])", text) if may_be_list else [text]


def _unquote(literal: str) -> str:
    """Evaluate a Python or JSON string literal. Unknown escapes lose their backslash; surrogate pairs are joined."""
    text: str = literal_eval(re.sub(r"\\(?![\\'\"ntux])", "", literal))
    return text.encode("utf-16", "surrogatepass").decode("utf-16")


def has_address(text: str) -> bool:
    """Return whether a postcode or a country seems to follow the name."""
    return _ADDRESS.search(text[:400]) is not None


def strip_address(text: str) -> str:
    """Return the name without the address after it.

    The name ends before brackets with a country, after its legal form, before a number, or before a town and country.
    """
    if (name := _strip_bracketed_address(text)) is not None:
        return name

    before_street = _STREET.split(text, 1)[0]
    parts = split_names(", ", _TOWN_IN_BRACKETS.sub("", before_street)) or [text]
    if len(parts) > 1 and re.fullmatch("[A-Z]{2}", parts[0]):
        del parts[0]

    for index in range(1, len(parts)):
        if _COMPLETE_NAME.search(parts[index - 1]) or re.search(r"\d", parts[index]):
            return ", ".join(parts[:index])
    ends_with_country = re.fullmatch("[A-Z]{2}", parts[-1])
    if ends_with_country:
        parts = parts[: max(1, len(parts) - 2)]
    return ", ".join(parts)


def _strip_bracketed_address(text: str) -> str | None:
    """Return the name if the whole address is in brackets, as in `VU, Ann (1 Mill Lane, Leeds, GB)`, else None."""
    address = _ADDRESS_IN_BRACKETS.search(text) if len(text) < 1_000 else None
    if address is None:
        return None

    name = text[: address.start()]
    if not name or has_address(name) or re.search(r", [A-Z]{2}\)|,.*\d|\)\s*/|\n", name):
        return None
    has_only_country = "," not in text[len(name) :]
    if has_only_country and len(split_names(",", name)) > 1:
        return None
    return name


def strip_address_checked(text: str) -> str | None:
    """Return the name without its address, or None if the rest is no name or the address may hide another party."""
    if re.search(r",[A-Z]{2}(?:,|$)", text):
        text = re.sub(",(?! )", ", ", text)
    name = strip_address(text)
    if not name or name == _strip_bracketed_address(text):
        return name

    address = text.partition(name)[2]
    if _has_address_remnant(name) or _US_FORM_INSIDE.search(text[:400]) or _may_hide_party(address, text):
        return None
    return name


def _has_address_remnant(name: str) -> bool:
    if _POSTCODE.match(name) or has_address(name):
        return True
    if name.count("(") != name.count(")"):
        return True
    return bool(re.search(r"\(.* \d{5} ", name[:400]) or re.search(r" /\w\w", name))


def _may_hide_party(address: str, text: str) -> bool:
    """Return whether the address, which was cut from `text`, may contain a company or a second party."""
    if any(_ENDS_A_NAME.search(part[-20:]) and len(part) > 4 for part in re.split(r"[,\n]| \(", address)):
        return True
    if re.match(rf"(?i), {_LEGAL_FORMS}[^,]* /", address):
        return True
    has_two_postcodes = len(_POSTCODE.findall(address)) > 1
    continues_after_country = re.search(r", [A-Z]{2}\)?(?:,| /) \w+ \w", text) is not None
    return has_two_postcodes or continues_after_country


class SeparatorEvidence(NamedTuple):
    """The names that `separator` may divide into several parties.

    Each of the `certain_splits` has at least two complete names.
    """

    separator: str
    certain_splits: list[str]
    possible_splits: list[str]


def takes_first_name(column: str, owner_columns: Iterable[str]) -> bool:
    """Return whether a first name belongs before this column's value: to `Last name`, but not to `Company`."""
    return bool(_SURNAME.search(column)) or not any(map(_SURNAME.search, owner_columns))


def has_legal_form(name: str) -> bool:
    """Return whether any word of the name is a legal form, such as `Ltd`."""
    return any(map(_LEGAL_FORM.fullmatch, name.split()))


def is_complete_name(part: str, names: Collection[str] = ()) -> bool:
    """Return whether a text is a complete name: it has a legal form or a country, or is one of the known `names`."""
    return (part in names and not is_one_word(part)) or _COMPLETE_NAME.search(part) is not None


def rank_separators(names: Collection[str]) -> list[SeparatorEvidence]:
    """Collect the evidence for each possible separator in these names, the most likely separator first."""
    listings = [_collect_evidence(separator, names) for separator in (*_SEPARATORS, *_RARE_SEPARATORS)]

    def rank(listing: SeparatorEvidence) -> tuple[int, bool, int]:
        is_weak = (
            not listing.certain_splits or listing.separator == ","
        )  # a comma is the most likely to be part of a name
        return -len(listing.certain_splits), is_weak, -len(listing.possible_splits)

    return sorted(listings, key=rank)


def _collect_evidence(separator: str, names: Collection[str]) -> SeparatorEvidence:
    listing = SeparatorEvidence(separator, [], [])
    pattern = re.compile(_build_separator_pattern(separator), re.IGNORECASE)
    for name in filter(pattern.search, names):
        parts = split_names(separator, name)
        complete_count = sum(is_complete_name(part, names) for part in parts)
        is_bilingual = separator == "/" and len({part[:5] for part in parts}) == 1
        is_phrase = separator in {"and", "&"} and re.search(r"(?i)\bco(?:mpany|\.)? (?:and|&) ", name)
        if complete_count > 1 and not (is_bilingual or is_phrase):
            listing.certain_splits.append(name)
        elif separator in _SEPARATORS and sum(not is_one_word(part) for part in parts) > 1:
            listing.possible_splits.append(name)
    return listing


def may_be_one_person(names: Sequence[str]) -> bool:
    """Return whether the first two names may be the surname and the given names of one person."""
    if len(names) < 2 or not is_one_word(names[0]):
        return False
    given_names = _TOWN_IN_BRACKETS.sub("", names[1])
    return bool(given_names) and given_names.count(" ") < 2 and not _COMPLETE_NAME.search(given_names)


def normalise_party_name(name: str) -> str:
    """Return the same text for names that differ only in case, spaces, full stops and commas."""
    return re.sub(r"[\s.,]", "", normalize("NFKC", name).casefold())


def is_one_word(name: str) -> bool:
    """Return whether a text may be only a surname. In scripts without capitals, a full name needs no space."""
    return " " not in name and (name.isascii() or name.lower() != name.upper())


def _select_current_us_owners(names: list[str]) -> list[str]:
    """Remove the former owners that the USPTO's search lists, and the legal form and location that it appends."""
    if names and names[0].startswith(_US_ROLES):
        for role in reversed(_US_ROLES):
            if names_in_role := [name.removeprefix(role) for name in names if name.startswith(role)]:
                names = names_in_role
                break
    return [_US_FORM_AND_PLACE.sub("", name) if name.endswith(")") else name for name in names]
