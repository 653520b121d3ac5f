"""An index of all words of the format and all reason codes, for `ipchain explain` and `ipchain list reasons`."""

from collections.abc import Iterator, Mapping
from dataclasses import replace
from functools import cache
from importlib.resources import files
from types import MappingProxyType
from typing import assert_never

from msgspec import Struct, toml

from ipchain.rights.legal_effect import EFFECT_REASONS
from ipchain.scenario.reading.binding import (
    MOST_LISTED,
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
from ipchain.scenario.sections.expectations import ANY_GUARANTEE, GUARANTEES
from ipchain.scenario.sections.top_level import TOP
from ipchain.sentences.reasons import OF_REGISTERS, OF_REQUESTS, OF_VOTES, UNREAD
from ipchain.sentences.sentence import Section
from ipchain.structs import replaceable


@replaceable
class Entry(Struct, frozen=True):
    """One place of one word. `parts` are the keys or words that may stand below it, with their meaning."""

    place: str
    meaning: str
    write: str = ""
    default: str = ""
    unavailable: bool = False
    parts: tuple[tuple[str, str], ...] = ()


def written_as(shape: Shape) -> str:
    """A short description of a shape; empty for groups, whose keys are listed instead."""
    match shape:
        case Scalar():
            return SCALARS[shape.kind].description
        case OneOf():
            words = (f"{word} (not available yet)" if word in shape.unavailable else word for word in shape.words)
            return f"one of: {', '.join(words)}" if len(shape.words) <= MOST_LISTED else f"a {shape.noun}"
        case ListOf():
            return f"a list of {written_as(shape.of)}" if written_as(shape.of) else "a list of groups"
        case Pair():
            return f"two values, the lower first, each {written_as(shape.of)}"
        case ByForm():
            forms = [written_as(one) for one in (shape.single, shape.items, shape.group) if one is not None]
            return "; or ".join(form or "a group of keys" for form in forms)
        case MappingOf():
            below = written_as(shape.value)
            return (
                f"{written_as(shape.key)}, each with {below}" if below else f"{written_as(shape.key)}, each with keys"
            )
        case Variants():
            return "a key of the scenario, then names with replacements"
        case Group() | Choice():
            return ""
        case _:
            assert_never(shape)


def is_later(field: Key) -> bool:
    """True for a key that cannot be used yet: its part does not exist, or none of the models it is a setting of."""
    return field.unavailable or (bool(field.models) and MODEL_WORDS.unavailable.issuperset(field.models))


def _entries(shape: Shape, place: str) -> Iterator[tuple[str, Entry]]:
    match shape:
        case Group():
            for field in shape.fields:
                yield from _of_field(field, place)
        case Choice():
            for field in shape.words:
                place = shape.noun if shape.noun == shape.name else f"{shape.noun} of {_article(shape.name)}"
                yield from _of_field(field, place)
            for field in shape.common:
                yield from _of_field(field, f"key of {_article(shape.name)}")
        case OneOf():
            if len(shape.words) > MOST_LISTED:
                yield (
                    shape.noun,
                    Entry(
                        "one of these words", f"What {_article(shape.noun)} can be", parts=tuple(shape.words.items())
                    ),
                )
            for word, meaning in shape.words.items():
                yield word, Entry(shape.noun, meaning, unavailable=word in shape.unavailable)
        case ListOf() | Pair():
            yield from _entries(shape.of, place)
        case MappingOf():
            yield from _entries(shape.key, place)
            yield from _entries(shape.value, place)
        case ByForm():
            for one in (shape.single, shape.items, shape.group):
                if one is not None:
                    yield from _entries(one, place)
        case Scalar() | Variants():
            return
        case _:
            assert_never(shape)


def _of_field(field: Key, place: str) -> Iterator[tuple[str, Entry]]:
    below = _fields_below(field.shape)
    parts = tuple((one.key, f"{one.meaning}{' (not available yet)' if is_later(one) else ''}") for one in below)
    yield field.key, Entry(place, field.meaning, written_as(field.shape), field.default, is_later(field), parts)
    yield from _entries(field.shape, f"key of '{field.key}'")


def _fields_below(shape: Shape) -> tuple[Key, ...]:
    match shape:
        case Group():
            return shape.fields
        case ListOf():
            return _fields_below(shape.of)
        case ByForm() if shape.group is not None:
            return _fields_below(shape.group)
        case MappingOf():
            return _fields_below(shape.value)
        case Choice():
            return (*shape.words, *shape.common)
        case _:
            return ()


def _article(noun: str) -> str:
    return f"an {noun}" if noun[0] in "aeiou" else f"a {noun}"


@cache
def lexicon() -> Mapping[str, tuple[Entry, ...]]:
    """Word to its places; places where it means the same are one entry."""
    found: dict[str, dict[Entry, list[str]]] = {}
    everything = (*_entries(TOP, "key at the top of a scenario"), *_guarantees())
    for word, entry in everything:
        places = found.setdefault(word, {}).setdefault(replace(entry, place=""), [])
        if entry.place not in places:
            places.append(entry.place)
    return MappingProxyType(
        {
            word: tuple(replace(entry, place=_together(places)) for entry, places in found[word].items())
            for word in sorted(found)
        }
    )


def _guarantees() -> Iterator[tuple[str, Entry]]:
    for word in GUARANTEES:
        meaning = ANY_GUARANTEE[word]
        yield word, Entry("guarantee", meaning)


def _together(places: list[str]) -> str:
    """`key of 'extend', 'assign' and 'license'`."""
    keys = [place.removeprefix("key of ") for place in places if place.startswith("key of '")]
    others = [place for place in places if not place.startswith("key of '")]
    listed = [f"key of {', '.join(keys[:-1])} and {keys[-1]}" if len(keys) > 1 else f"key of {keys[0]}"] if keys else []
    return "; ".join([*others, *listed])


@cache
def alarms() -> Mapping[str, Entry]:
    """The checks of a search, the rules of the audit and the refusals of invalid messages, as alarms name them."""
    source = files(__package__).joinpath("alarms.toml").read_bytes()
    tables = toml.decode(source, type=dict[str, dict[str, str]])
    checks, refusals, shared = map(tables.pop, ("checks", "refusals", "rules"))
    rules = shared | {f"{model}.{name}": said for model, own in tables.items() for name, said in (shared | own).items()}
    return {
        **{name: Entry("check of a search", said) for name, said in checks.items()},
        **{name: Entry("refusal of a message", said) for name, said in refusals.items()},
        **{name: Entry("rule of messages-keep-rules", said) for name, said in rules.items()},
    }


def reasons() -> Mapping[str, tuple[str, ...]]:
    """Each code with its sentences: some have one meaning for a register and another for a vote or a text."""
    found: dict[str, tuple[str, ...]] = {}
    for table in (OF_REGISTERS, OF_VOTES, UNREAD, OF_REQUESTS):
        for code, said in table.items():
            if said not in found.get(code, ()):
                found[code] = (*found.get(code, ()), said.text())
    for code in EFFECT_REASONS:
        found.setdefault(code, (Section("legal")(code, term="...", refusal="...", rival="...", on="...").text(),))
    return found
