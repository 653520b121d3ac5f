"""The columns and paths of a register: which are read, and what the others look like."""

import re
from collections.abc import Iterable, Sequence
from datetime import date
from typing import Final

from ipchain.problems import truncate
from ipchain.register_files.cells import is_blank, yes_or_no
from ipchain.register_files.columns import normalise_words
from ipchain.register_files.guessing import (
    OF_ANOTHER,
    is_ignored,
    may_hold,
    meaning_at,
    words_of,
)
from ipchain.register_files.publications import holds_codes
from ipchain.register_files.records import (
    Hints,
    ImportIssue,
    Sheet,
)
from ipchain.register_files.statuses import is_dead, kind_of, state_of
from ipchain.register_files.tables import quote_for_scenario
from ipchain.register_files.xml_codes import KINDS
from ipchain.rights.legal_profile import Kind
from ipchain.suggestions import format_short_list

OWNER: Final = (
    "owner|holder|proprietor|titul|inhaber|patentee|assignee|applicant|anmelder|deposant|权.{0,2}人|申请人|所有人|владел"
    "|requerente|depositante|출원인|권리자|出願人|権利者"
)
NAMES: Final = {
    "number": r"\b(?:n[or]|num\w*|id|serial)$|application number|nummer|号",
    "owner": OWNER,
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
NOUNS: Final = {"registered": "date of grant", "ended": "date of an end", "expires": "expiry date"}
_NO_NAME: Final = re.compile(
    r"add?r(?!ess ?book)|ender|street|city|state|countr|pais|post|zip|nation|mail|phone|type|code|ref|"
    r"kind|categor|role|residence|source|office|citizen|format|"
    r"\b(?:id\w*|uf|key|ur[il]|lang\w*)\b"
)
DATE: Final = re.compile(r"\d{1,4}[-/.年 ]\w{1,9}[-/.月 ]\d|(?:19|20)\d\d[01]\d[0-3]\d$|\w{3,9} \d\d?, \d{4}")
_NUMBER: Final = re.compile(r"[A-Z]{2,3}\W?\d{5,14}\W?(?:[A-Z]\d?)?")
DOCUMENTS: Final = frozenset({"granted patent", "patent application"})
_ANY_ID: Final = re.compile(r"\bid\b|(?:figure|claim|page|\bp) (?:num|number|no)$")


class SourceFields:
    """The first `values` of each place, the field of each `used` one, and the `unused` ones that have values."""

    def __init__(self, sheets: Sequence[Sheet], hints: Hints, office: str, today: date) -> None:
        self.sheets, self.hints, self.office, self.today = sheets, hints, office, today
        self.values = {name: values for sheet in sheets for name, values in sheet.values.items()}
        self.used = {name: field for sheet in sheets for name, field in sheet.columns.items()}
        self.gaps = {name for sheet in sheets for name in sheet.gaps}
        self.fields = set(self.used.values())
        self.kinds = {row.fields.get("kind") or hints.kind or "mark" for sheet in sheets for row in sheet.rows}
        self.unused = {
            name: values
            for sheet in sheets
            for name in sheet.unused
            if not is_ignored(name, hints) and (values := [v for v in sheet.values.get(name, ()) if not is_blank(v)])
        }
        self.choices: dict[str, Sequence[str]] = {}
        """The likely places of each field that is asked for."""

    def of(self, field: str) -> Sequence[str]:
        """The places that the user may choose for a field, or else the one that is read."""
        return self.choices.get(field) or [name for name, one in self.used.items() if one == field][:1]

    def unused_dates(self) -> list[str]:
        """The unused places with dates of the right itself."""
        dated = (name for name, values in self.unused.items() if all(map(DATE.match, values[:5])))
        return [name for name in dated if not OF_ANOTHER.search(words_of(name))]

    def likely(self, field: str) -> list[str]:
        """The unused places with a usual name of the field; else those whose name or values look like it."""
        names = [name for name in self.unused if not OF_ANOTHER.search(words_of(name)) or field == "licensee"]
        if field == "status" and not any(self._looks_like(field, name, self.unused[name]) for name in names):
            names += [name for name in self.unused if re.search("(?:event|histor).*status$", words_of(name))]
        names = [name for name in names if may_hold(field, name, self.unused[name])]
        usual = [name for name in names if field_at(name) == field and not _ANY_ID.search(words_of(name))]
        return usual or [name for name in names if self._looks_like(field, name, self.unused[name])]

    def _looks_like(self, field: str, name: str, values: Sequence[str]) -> bool:
        words, are_dates = words_of(name), sum(bool(DATE.match(text)) for text in values) * 2 > len(values)
        is_named = re.search(NAMES[field], words) is not None
        if field == "status":
            stands_for_date = field_at(name) in NOUNS and "expires" not in self.fields  # `Expired: yes`
            is_flag = stands_for_date or re.search(f"{NAMES['ended']}|granted|active|valid", words)
            says_end = is_flag and yes_or_no(values[0]) is not None
            known = sum(any(map(str.isalpha, text)) and bool(self.state(text) or is_dead(text)) for text in values)
            return not (are_dates or (holds_codes(name, values) and "publication" in self.fields)) and bool(
                is_named or DOCUMENTS.issubset(map(normalise_words, values)) or says_end or known * 3 >= len(values)
            )
        are_marks = set(map(self.kind, self.kinds)) == {Kind.TRADE_MARK}
        if field == "kind":
            kinds = [kind for text in values if (kind := self.kind(text))]
            if are_marks:  # `Design` is a mark with a picture
                return len(kinds) * 2 >= len(values) and set(kinds) not in ({Kind.DESIGN}, {Kind.TRADE_MARK})
            has_codes = "publication" in self.fields or holds_codes(name, values)
            return len(kinds) * 3 >= len(values) or (is_named and len(values) > 1 and not has_codes)
        if field == "number":
            has_digits = any(re.search(r"\d", text) for text in values)
            return not re.search(OWNER, words) and (
                (is_named and has_digits) or all(map(_NUMBER.fullmatch, values[:5]))
            )
        if field == "owner":
            return is_named and has_names(name, values)
        if field == "extension":  # the day on which it was filed or granted says nothing of its length
            return (
                is_named and not are_marks and not (are_dates and re.search(r"(?<!if )\b(?:fil|applicat|grant)", words))
            )
        return is_named and (field not in NOUNS or are_dates)

    def state(self, word: str) -> str:
        """What a word means as a status, if anything."""
        said = (state for one, state in self.hints.statuses if normalise_words(one) == normalise_words(word))
        return next(said, "") or state_of(word, self.office)

    def kind(self, word: str) -> Kind | None:
        """What a word means as a kind, if anything."""
        return kind_of(dict(self.hints.kinds).get(word) or KINDS.get(normalise_words(word), word))

    def ask_for(self, said: str, field: str, likely: Sequence[str], otherwise: str = "") -> ImportIssue:
        """The question for the place of a field. A single likely one is the guess."""
        self.choices[field] = likely
        name = self.exact(likely[0]) if len(likely) == 1 else ""
        remedy = f"name it with 'columns: {{{field}: {quote_for_scenario(name) if name else 'NAME'}}}'{otherwise}"
        return ImportIssue(said, remedy, ((field, name),) if name else (), field)

    def samples(self, names: Iterable[str], most: int = 12, values: int = 3) -> str:
        """Places with their first values, and how to choose among the items of a list."""

        def sample(name: str) -> str:
            texts = ", ".join(f"'{truncate(text, 30 + values)}'" for text in self.values.get(name, ())[:values])
            choice = next((f"; to choose, write {self.conditions(one)}" for one in self.selectors(name)), "")
            return f"{truncate(name, 200)} ({texts}{choice})"

        return format_short_list(map(sample, names), most)

    def selectors(self, name: str) -> list[str]:
        """The places that tell the items of the lists around this one apart."""
        found = (one for sheet in self.sheets for one in sheet.selectors[:100] if one != name)
        return [one for one in found if f"{name}/".startswith(one.rpartition("/")[0] + "/")]

    def conditions(self, selector: str) -> str:
        """The ways to choose items by a selector, such as `party[role=holder]`."""
        *_, parent, key = selector.split("/")
        return parent + " or ".join(f"[{key}={truncate(value)}]" for value in self.values[selector][:8])

    def exact(self, name: str) -> str:
        """A path that fits only this place."""
        return f"./{name}" if name[0] != "." and any(f"/{name}/" in f"{one}/" for one in self.values) else name


def field_at(name: str) -> str:
    """The field for which this is a usual name, if any."""
    return meaning.field if (meaning := meaning_at(tuple(name.split("/")))) else ""


def has_names(name: str, values: Iterable[str]) -> bool:
    """True if the place may hold the names of parties."""
    is_name = (re.search(r"[^\W\d]", text) and yes_or_no(text) is None for text in values)
    return not _NO_NAME.search(words_of(name)) and any(is_name)


def or_ignore(names: Sequence[str]) -> str:
    """The end of a remedy, for places that may be something else."""
    return f", or {say_ignore(names)} if it is not"


def say_ignore(names: Sequence[str]) -> str:
    """The remedy that leaves these places out."""
    return f"say 'ignore: [{', '.join(map(quote_for_scenario, names[:30]))}]'"
