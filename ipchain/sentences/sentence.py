"""A sentence is a key with facts. It reads as English text, and can be written again in any language.

The head of `en.toml` lists the formats that a template can ask for.
"""

import re
from collections.abc import Mapping
from fractions import Fraction
from functools import lru_cache
from typing import Any, Final, Self

from ipchain.errors import InvariantViolation
from ipchain.sentences.amounts import Amount, readable, translate_units
from ipchain.sentences.catalogue import ENGLISH, Language, find, template, word

PLACEHOLDER: Final = re.compile(r"\{([a-z_]+)(?::([^{}]*))?\}")
"""`{fact}` or `{fact:format}`."""

OBSERVED: Final = "observed"
"""The section for the findings of checks. Finished runs store its keys and fact names: do not rename them."""

_LIST_FORMATS: Final = {"s": "semicolon", "comma": "comma", "and": "comma", "also": "clause-comma"}


class Sentence(str):
    """English text that keeps its section, key and facts.

    Facts are integers, words, amounts, other sentences, and tuples of these.
    """

    __slots__ = ("facts", "key", "section")
    section: str
    key: str
    facts: Mapping[str, object]

    def __new__(cls, english: str, section: str, key: str, facts: Mapping[str, object] | None = None) -> Self:
        """Call this directly only for English that a table in the code defines, such as a reason for refusal."""
        made = super().__new__(cls, english)
        made.section, made.key, made.facts = section, key, facts or {}
        return made

    def __reduce__(self) -> tuple[type["Sentence"], tuple[object, ...]]:
        return Sentence, (str(self), self.section, self.key, self.facts)


def sentence(section: str, key: str, /, **facts: object) -> Sentence:
    """Build the sentence for a key. A missing key or fact is a bug in ipchain."""
    return Sentence(_fill(template(ENGLISH, section, key), facts, ENGLISH), section, key, facts)


def terminal_text(key: str, /, **facts: object) -> str:
    """A sentence for the terminal or `summary.md`, which are always English."""
    return _fill(template(ENGLISH, "terminal", key), facts, ENGLISH)


def translate(value: object, language: Language) -> str:
    """A sentence or an amount as plain text in this language. Other values are printed unchanged."""
    if isinstance(value, Amount):
        return value.in_language(language)
    if isinstance(value, Sentence) and language != ENGLISH:
        found = find(language, value.section, value.key)
        if found is not None:
            return _fill(found, value.facts, language)
    return str(value)


def format_fact(value: object, spec: str, language: Language) -> str:
    """Write one fact in the format that its placeholder asks for."""
    match spec:
        case "":
            return translate(value, language)
        case "capital":
            text = translate(value, language)
            return text[:1].upper() + text[1:]
        case "t" if isinstance(value, int):
            return translate_units(readable(value), language)
        case "u" if isinstance(value, str):
            return translate_units(value, language)
        case "c" if isinstance(value, int):
            return translate(sentence("language", "checks", count=value), language)
        case "l" if isinstance(value, tuple):
            return _list(value, "comma", language) or template(language, "language", "empty-list")
        case "o" if isinstance(value, tuple):
            return format_fact(tuple(f"{party} {part}/{whole}" for party, part, whole in value), "l", language)
        case _ if spec in _LIST_FORMATS and isinstance(value, tuple):
            return _list(value, spec, language)
        case _ if "|" in spec and isinstance(value, int):
            singular, plural = spec.split("|")
            return singular if value == 1 else plural
        case _ if isinstance(value, str | int):
            return word(language, spec, str(value))
    raise InvariantViolation("sentences.format-fits", format=spec, fact=value)


def _fill(text: str, facts: Mapping[str, object], language: Language) -> str:
    filled, places = _split(text)
    for name, spec, after in places:
        filled += format_fact(facts[name], spec or "", language) + after
    return filled


@lru_cache(maxsize=4096)
def _split(text: str) -> tuple[str, tuple[tuple[str, str | None, str], ...]]:
    """The start of a template, then each placeholder's fact and format with the text after it."""
    start, *rest = PLACEHOLDER.split(text)
    return start, tuple(zip(rest[::3], rest[1::3], rest[2::3], strict=True))


def _list(values: tuple[object, ...], spec: str, language: Language) -> str:
    items = [translate(value, language) for value in values]
    if spec in {"and", "also"}:
        items[-2:] = [template(language, "language", spec).join(items[-2:])]
    return template(language, "language", _LIST_FORMATS[spec]).join(items)


def packed(finding: str) -> dict[str, Any] | None:
    """A check's finding as JSON values, for storage. None for text without a key."""
    if not isinstance(finding, Sentence):
        return None
    return {"say": finding.key, "facts": {name: _packed(value) for name, value in finding.facts.items()}}


def unpacked(stored: dict[str, Any]) -> Sentence:
    """The inverse of `packed`."""
    return sentence(OBSERVED, stored["say"], **{name: _unpacked(value) for name, value in stored["facts"].items()})


def _packed(value: object) -> Any:
    match value:
        case Sentence():
            return packed(value)
        case Amount():
            return {"amount": str(value.value), "unit": value.unit}
        case tuple():
            return [_packed(one) for one in value]
        case None | bool() | int() | str():
            return value
        case _:
            raise InvariantViolation("sentences.fact-is-plain", fact=value)


def _unpacked(value: Any) -> object:
    match value:
        case {"say": _, "facts": _}:
            return unpacked(value)
        case {"amount": text, "unit": unit}:
            return Amount(Fraction(text), unit)
        case list():
            return tuple(_unpacked(one) for one in value)
        case _:
            return value
