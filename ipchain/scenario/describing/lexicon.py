"""An index of all words of the scenario format and all reason codes, for `ipchain explain` and `list reasons`."""

from collections.abc import Iterator, Mapping
from dataclasses import replace
from functools import cache
from importlib.resources import files
from types import MappingProxyType
from typing import assert_never

from msgspec import Struct, toml

from ipchain.rights.legal_effect import EFFECT_REASONS
from ipchain.scenario.reading.binding import (
    MAX_LISTED_WORDS,
    ByForm,
    Choice,
    Group,
    Key,
    ListOf,
    MappingOf,
    OneOf,
    Pair,
    Scalar,
    Shape,
    Variants,
)
from ipchain.scenario.reading.scalars import SCALARS
from ipchain.scenario.sections.consensus import MODEL_WORDS
from ipchain.scenario.sections.guarantee_words import GUARANTEE_DESCRIPTIONS, GUARANTEES
from ipchain.scenario.sections.top_level import TOP
from ipchain.sentences.reasons import REGISTER_REASONS, REQUEST_REASONS, UNREAD_TEXT_REASONS, VOTE_REASONS
from ipchain.sentences.sentence import Section
from ipchain.structs import replaceable


@replaceable
class Entry(Struct, frozen=True):
    """One use of a word in the format.

    `place` says where it may be written, and `write` what form its value has. `parts` are the keys or words that may
    appear below it, each with its meaning.
    """

    place: str
    meaning: str
    write: str = ""
    default: str = ""
    unavailable: bool = False
    parts: tuple[tuple[str, str], ...] = ()


def describe_shape(shape: Shape) -> str:
    """Describe briefly how a value of this shape is written. Empty for a group, whose keys are listed instead."""
    match shape:
        case Scalar():
            return SCALARS[shape.kind].description
        case OneOf():
            words = (f"{word} (not available yet)" if word in shape.unavailable else word for word in shape.words)
            return f"one of: {', '.join(words)}" if len(shape.words) <= MAX_LISTED_WORDS else f"a {shape.noun}"
        case ListOf():
            return f"a list of {describe_shape(shape.of)}" if describe_shape(shape.of) else "a list of groups"
        case Pair():
            return f"two values, the lower first, each {describe_shape(shape.of)}"
        case ByForm():
            forms = [describe_shape(form) for form in (shape.single, shape.items, shape.group) if form is not None]
            return "; or ".join(form or "a group of keys" for form in forms)
        case MappingOf():
            value_description = describe_shape(shape.value) or "keys"
            return f"{describe_shape(shape.key)}, each with {value_description}"
        case Variants():
            return "a key of the scenario, then names with replacements"
        case Group() | Choice():
            return ""
        case _:
            assert_never(shape)


def is_unavailable(field: Key) -> bool:
    """Return whether a key cannot be used yet, because its feature or all of the models that have it are missing."""
    return field.unavailable or (bool(field.models) and MODEL_WORDS.unavailable.issuperset(field.models))


def _collect_entries(shape: Shape, place: str) -> Iterator[tuple[str, Entry]]:
    """Yield (word, entry) for every key and word in this shape and below it."""
    match shape:
        case Group():
            for field in shape.fields:
                yield from _collect_key_entries(field, place)
        case Choice():
            for field in shape.words:
                place = shape.noun if shape.noun == shape.name else f"{shape.noun} of {_add_article(shape.name)}"
                yield from _collect_key_entries(field, place)
            for field in shape.common:
                yield from _collect_key_entries(field, f"key of {_add_article(shape.name)}")
        case OneOf():
            if len(shape.words) > MAX_LISTED_WORDS:
                heading = f"What {_add_article(shape.noun)} can be"
                yield shape.noun, Entry("one of these words", heading, parts=tuple(shape.words.items()))
            for word, meaning in shape.words.items():
                yield word, Entry(shape.noun, meaning, unavailable=word in shape.unavailable)
        case ListOf() | Pair():
            yield from _collect_entries(shape.of, place)
        case MappingOf():
            yield from _collect_entries(shape.key, place)
            yield from _collect_entries(shape.value, place)
        case ByForm():
            for form in (shape.single, shape.items, shape.group):
                if form is not None:
                    yield from _collect_entries(form, place)
        case Scalar() | Variants():
            return
        case _:
            assert_never(shape)


def _collect_key_entries(field: Key, place: str) -> Iterator[tuple[str, Entry]]:
    parts = []
    for subkey in _list_subkeys(field.shape):
        suffix = " (not available yet)" if is_unavailable(subkey) else ""
        parts.append((subkey.key, f"{subkey.meaning}{suffix}"))

    yield (
        field.key,
        Entry(place, field.meaning, describe_shape(field.shape), field.default, is_unavailable(field), tuple(parts)),
    )
    yield from _collect_entries(field.shape, f"key of '{field.key}'")


def _list_subkeys(shape: Shape) -> tuple[Key, ...]:
    match shape:
        case Group():
            return shape.fields
        case ListOf():
            return _list_subkeys(shape.of)
        case ByForm() if shape.group is not None:
            return _list_subkeys(shape.group)
        case MappingOf():
            return _list_subkeys(shape.value)
        case Choice():
            return (*shape.words, *shape.common)
        case _:
            return ()


def _add_article(noun: str) -> str:
    return f"an {noun}" if noun[0] in "aeiou" else f"a {noun}"


@cache
def build_lexicon() -> Mapping[str, tuple[Entry, ...]]:
    """Map each word, in alphabetical order, to its uses. Places where it has the same meaning share one entry."""
    uses_by_word: dict[str, dict[Entry, list[str]]] = {}
    for word, entry in (*_collect_entries(TOP, "key at the top of a scenario"), *_collect_guarantee_entries()):
        places_by_entry = uses_by_word.setdefault(word, {})
        places = places_by_entry.setdefault(replace(entry, place=""), [])
        if entry.place not in places:
            places.append(entry.place)

    entries_by_word = {}
    for word in sorted(uses_by_word):
        uses = uses_by_word[word].items()
        entries_by_word[word] = tuple(replace(entry, place=_join_places(places)) for entry, places in uses)
    return MappingProxyType(entries_by_word)


def _collect_guarantee_entries() -> Iterator[tuple[str, Entry]]:
    for word in GUARANTEES:
        meaning = GUARANTEE_DESCRIPTIONS[word]
        yield word, Entry("guarantee", meaning)


def _join_places(places: list[str]) -> str:
    """Join places into one phrase, such as `key of 'extend', 'assign' and 'license'`."""
    parent_keys = [place.removeprefix("key of ") for place in places if place.startswith("key of '")]
    phrases = [place for place in places if not place.startswith("key of '")]
    if len(parent_keys) > 1:
        phrases.append(f"key of {', '.join(parent_keys[:-1])} and {parent_keys[-1]}")
    elif parent_keys:
        phrases.append(f"key of {parent_keys[0]}")
    return "; ".join(phrases)


@cache
def load_alarm_entries() -> Mapping[str, Entry]:
    """Load the names that an alarm can report: checks of a search, audit rules, and refusals of invalid messages."""
    source = files(__package__).joinpath("alarms.toml").read_bytes()
    tables = toml.decode(source, type=dict[str, dict[str, str]])
    checks = tables.pop("checks")
    refusals = tables.pop("refusals")
    shared_rules = tables.pop("rules")

    # Each remaining table holds the rules of one consensus model.
    rules = dict(shared_rules)
    for model, model_rules in tables.items():
        for name, meaning in (shared_rules | model_rules).items():
            rules[f"{model}.{name}"] = meaning

    entries = {name: Entry("check of a search", meaning) for name, meaning in checks.items()}
    entries |= {name: Entry("refusal of a message", meaning) for name, meaning in refusals.items()}
    entries |= {name: Entry("rule of messages-keep-rules", meaning) for name, meaning in rules.items()}
    return entries


def collect_reason_texts() -> Mapping[str, tuple[str, ...]]:
    """Map each reason code to its texts. A code can have one meaning for a register and another for a vote or text."""
    texts_by_code: dict[str, tuple[str, ...]] = {}
    for table in (REGISTER_REASONS, VOTE_REASONS, UNREAD_TEXT_REASONS, REQUEST_REASONS):
        for code, sentence in table.items():
            texts = texts_by_code.get(code, ())
            if sentence not in texts:
                texts_by_code[code] = (*texts, sentence.text())

    for code in EFFECT_REASONS:
        text = Section("legal")(code, term="...", refusal="...", rival="...", on="...").text()
        texts_by_code.setdefault(code, (text,))
    return texts_by_code
