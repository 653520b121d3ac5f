"""Decides whether an unused place stops the import.

It does only if its name, as whole words, and its values both say that it is a status, a kind or an owner. A date or a
flag of the grant or of an end is a status too. Any weaker doubt is a note.

Not here: finding the doubts, which takes parts of words and either sign alone (`places`, `doubts`, `owner_places`).
"""

import re
from collections.abc import Callable, Sequence
from typing import Final

from ipchain.register_files.cells import yes_or_no
from ipchain.register_files.columns import normalise_words
from ipchain.register_files.guessing import OF_ANOTHER, words_of
from ipchain.register_files.owner_points import ASSIGNED_ON
from ipchain.register_files.places import DATE, DOCUMENTS, SourceFields, field_at
from ipchain.register_files.publications import holds_codes
from ipchain.register_files.records import ImportIssue
from ipchain.register_files.statuses import is_dead, is_live

# Chinese, Japanese and Korean have no spaces between words, so their terms match anywhere.
_NAMES: Final = {
    "status": r"\b(?:statu[st]s?|statuses|state|stato|estado|situa[ct]\w+|etat|stand|stage|phase|disposition|статус)\b"
    r"|状态|despacho",
    "kind": r"\b(?:kinds?|types?|typ|tipo|categor(?:y|ia|ie)|natur(?:e|eza)?|art)\b|类型|種別",
    "publication": r"\b(?:kind|codes?|kd|type)\b",
    "owner": r"\b(?:co|joint|mit)?(?:(?:owner|holder|proprietor|patentee|assignee|applicant|deposant|requerente)s?"
    r"|depositantes?|titula\w+|inhaber|anmelder|владел\w+)\b|权.{0,2}人|申请人|所有人|출원인|권리자|出願人|権利者|共有|共同",
    "patent": r"\b(?:inventors?|inventions?|locarno|ipc)\b|発明|发明|발명",
    "role": r"\b(?:role|type|kind|category)$",
    "current": r"\b(?:current|active)$",
    "until": r"^(?:end|until|to|valid (?:to|until))(?: date)?$|\buntil\b|^date to$|^(?:owner|holder|owned|held) to$",
    "first_name": r"^(?:first|given|fore) ?names?$",
    "owner_rank": r"^(?:recorded|assignment|transfer|execution) date$",
    "published": r"\b(?:publi\w+|gazette|journal|bulletin|notice|status|updated?|changed?|as of)\b|^dat[aeum]+$",
}
_EVENTS: Final = {
    "registered": r"grant(?:ed)?|regist(?:ered|ration|ro)|issued?|conce[sd]\w+|erteil\w+|eintrag\w+|delivr\w+"
    r"|授权\w*|登録\w*",
    "ended": r"withdr\w+|abandon\w*|cancel\w*|laps\w+|revo[ck]\w+|surrender\w*|terminat\w+|ceas\w+",
    "restored": r"restor\w+|reinstat\w+|reviv\w+",
}
_FLAGS: Final = f"{_EVENTS['registered']}|{_EVENTS['ended']}|expired|(?:in)?active|(?:in)?valid"
_FILLERS: Final = re.compile(
    r"\b(?:is|was|has|been|now|currently|still|flag|indicator|in|y|n|yes|no|dates?|dt|data|datum|fecha|day|on|at|of|de|"
    r"the|effective|right|trade|(?:trade)?mark|patent|design|application|case)\b"
)
"""The words that may stand beside an event in a name. Any other, as in `Active ingredient`, changes the subject."""


def is_evident(places: SourceFields, field: str, name: str) -> bool:
    """Tell whether both the name and the values of an unused place say that it holds this field."""
    return _name_says(field, name, places.unused[name]) and values_say(places, field, name)


def weigh(point: ImportIssue, places: SourceFields, field: str, names: Sequence[str]) -> ImportIssue:
    """Turn the doubt about these places into a note, unless one of them evidently holds the field."""
    return point._replace(stops=point.stops and any(is_evident(places, field, name) for name in names))


def values_say(places: SourceFields, field: str, name: str) -> bool:
    """Tell whether the values of an unused place are those of this field, whatever its name is."""
    values = places.unused[name]
    match field:
        case "status":
            is_flag = _is_named_only(_FLAGS, name) and _are_most(_is_flag, values)
            statuses = [text for text in values if _is_status(places, text)]
            return is_flag or DOCUMENTS.issubset(map(normalise_words, values)) or len(statuses) * 3 >= len(values)
        case "kind":
            kinds = [text for text in values if places.kind(text)]
            return len(kinds) * 3 >= len(values) or holds_codes(name, values)
        case "publication":
            return all(re.fullmatch(r"[A-Z]\d?", text) for text in values)
        case "owner" | "first_name":
            return _are_most(lambda text: _is_name(places, text), values)
        case "patent":  # inventors, titles or classes, which a register of marks does not have
            return not _are_most(_is_flag, values)
        case "role":
            return any(field_at(text) == "owner" or OF_ANOTHER.search(normalise_words(text)) for text in values)
        case "current":
            return _are_most(_is_flag, values)
        case _:
            return _are_most(DATE.match, values)


def _name_says(field: str, name: str, values: Sequence[str]) -> bool:
    if field in _EVENTS:
        return field_at(name) == field or _is_named_only(_EVENTS[field], name)
    if field not in _NAMES:
        return False
    if field == "status" and _is_named_only(_FLAGS, name):
        return True
    if field == "status" and DOCUMENTS.issubset(map(normalise_words, values)):
        field = "kind"  # `Document type` tells applications from grants
    is_of_party = field in {"role", "current", "until", "first_name", "owner_rank"}
    words = words_of(name.rpartition("/")[2] if is_of_party else name)
    return field_at(name) == field or re.search(_NAMES[field], words) is not None


def _is_named_only(pattern: str, name: str) -> bool:
    """Tell whether the last step of a path that is more than fillers names one of these events, and nothing else."""
    steps = (" ".join(_FILLERS.sub("", words_of(step)).split()) for step in reversed(name.split("/")))
    words = next(filter(None, steps), "").split()
    return bool(words) and all(re.fullmatch(pattern, word) for word in words)


def _are_most(test: Callable[[str], object], values: Sequence[str]) -> bool:
    return sum(bool(test(text)) for text in values) * 2 >= len(values)


def _is_flag(text: str) -> bool:
    return yes_or_no(text) is not None


def _is_status(places: SourceFields, text: str) -> bool:
    is_mapped = normalise_words(text) in {normalise_words(word) for word, _ in places.hints.statuses}
    is_word = any(map(str.isalpha, text))
    return is_mapped or (is_word and bool(places.state(text) or is_dead(text) or is_live(text)))


def _is_name(places: SourceFields, text: str) -> bool:
    text = ASSIGNED_ON.sub("", text)
    is_mostly_letters = sum(map(str.isalpha, text)) >= max(1, sum(map(str.isdigit, text)))
    return is_mostly_letters and not (_is_flag(text) or DATE.match(text) or _is_status(places, text))
