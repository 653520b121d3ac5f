"""The scenario format as a JSON Schema (draft 2020-12), for completion and hints in editors.

It is generated from the tables that the loader uses. References and times are checked only by `ipchain check`.
"""

import re
from collections.abc import Mapping
from itertools import combinations
from typing import Final, assert_never

from ipchain.scenario.reading.binding import (
    ALIASES,
    TRIAL,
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
from ipchain.scenario.reading.reader import NOT_VARIED, NOTE_PREFIX
from ipchain.scenario.reading.scalars import SCALARS
from ipchain.scenario.sections.top_level import PARTIES, PARTY, TOP

SCHEMA_ID: Final = "ipchain.scenario/1"
_NOTES: Final = {f"^{NOTE_PREFIX}": {"description": "a note of the author; the program ignores it"}}
# Editors parse unquoted values as numbers and booleans; the loader reads all values as text.
_UNQUOTED: Final = {"integer": "1", "number": "1.5", "boolean": "true"}
_NAMED_KINDS: Final = frozenset(
    {"office", "office-or-all", "office-or-any", "home-office", "concerned-office", "party", "party-or-office"}
)
"""An office or a party may be called by its name, which fits no pattern."""

Schema = dict[str, object]


def scenario_schema() -> Schema:
    """The whole schema, ready for `json.dumps`."""
    about = "What several intellectual-property offices do with one register, and what must hold."
    return file_schema(TOP, SCHEMA_ID, about)


def file_schema(top: Group, name: str, description: str) -> Schema:
    """The schema of a file with these keys."""
    return {
        "$schema": "https://json-schema.org/draft/2020-12/schema",
        "$id": name,
        "title": f"ipchain {top.name}",
        "description": description,
        **_group(top),
    }


def _schema(shape: Shape) -> Schema:
    match shape:
        case Scalar():
            return _scalar(shape)
        case OneOf():
            return _words(shape)
        case ListOf():
            return {"type": "array", "items": _schema(shape.of), "minItems": shape.least}
        case Pair():
            return {"type": "array", "items": _scalar(shape.of), "minItems": 2, "maxItems": 2}
        case MappingOf():
            if shape.value is PARTY:
                return {"type": "object", "additionalProperties": _optional_group(PARTY), "patternProperties": _NOTES}
            names = _schema(shape.key)
            return {
                "type": "object",
                "propertyNames": {"anyOf": [{"pattern": f"^{NOTE_PREFIX}"}, names]},
                "patternProperties": _NOTES,
                "additionalProperties": _optional_group(shape.value)
                if isinstance(shape.value, Group)
                else _schema(shape.value),
            }
        case ByForm() if shape is PARTIES and shape.group is not None:
            return {"anyOf": [{"type": "array", "items": {"type": ["string", "object"]}}, _schema(shape.group)]}
        case ByForm():
            forms = [one for one in (shape.single, shape.items, shape.group) if one is not None]
            return {"anyOf": [_schema(one) for one in forms]}
        case Variants():
            return _variants()
        case Group():
            return _group(shape)
        case Choice():
            return _choice(shape)
        case _:
            assert_never(shape)


def _scalar(shape: Scalar) -> Schema:
    kind = SCALARS[shape.kind]
    fits = re.compile(kind.pattern)
    unquoted = [name for name, example in _UNQUOTED.items() if fits.search(example)]
    made: Schema = {"type": ["string", *unquoted], "description": kind.description}
    if kind.pattern and shape.kind not in _NAMED_KINDS:
        made["pattern"] = kind.pattern
    return made


def _words(shape: OneOf) -> Schema:
    words = [{"const": word, "description": str(meaning)} for word, meaning in shape.words.items()]
    words += [
        {"const": alias, "description": f"the same as {word}"} for alias, word in ALIASES.items() if word in shape.words
    ]
    return {"anyOf": [*words, _scalar(Scalar("code"))] if shape.takes_plugins else words}


def _group(shape: Group) -> Schema:
    made: Schema = {
        "type": "object",
        "properties": _properties(shape.fields),
        "patternProperties": _NOTES,
        "additionalProperties": False,
    }
    required = [_names_of(field) for field in shape.fields if field.required]
    if with_one_name := [names[0] for names in required if len(names) == 1]:
        made["required"] = with_one_name
    limits = _exclusive(shape.exclusive)
    limits += [{"oneOf": [{"required": [name]} for name in names]} for names in required if len(names) > 1]
    if limits:
        made["allOf"] = limits
    return made


def _optional_group(shape: Group) -> Schema:
    """The details of a name, which may be left out: `Alice:`."""
    return {**_group(shape), "type": ["object", "null"]}


def _names_of(field: Key) -> list[str]:
    return [field.key, *(alias for alias, key in ALIASES.items() if key == field.key)]


def _choice(shape: Choice) -> Schema:
    made: Schema = {
        "type": "object",
        "description": shape.hint,
        "properties": _properties((*shape.common, *shape.words)),
        "patternProperties": _NOTES,
        "additionalProperties": False,
        "oneOf": [{"required": [name]} for word in shape.words for name in _names_of(word)],
    }
    if limits := _exclusive(shape.exclusive):
        made["allOf"] = limits
    return made


def _properties(fields: tuple[Key, ...]) -> Mapping[str, object]:
    return {
        name: {**_schema(field.shape), "description": _described(field)}
        for field in fields
        for name in _names_of(field)
    }


def _described(field: Key) -> str:
    default = f" Default: {field.default}." if field.default else ""
    unavailable = " Not available yet." if field.unavailable else ""
    models = f" Only for {' and '.join(field.models)}." if field.models else ""
    return f"{field.meaning[:1].upper()}{field.meaning[1:]}.{default}{models}{unavailable}"


def _exclusive(groups: tuple[tuple[str, ...], ...]) -> list[Schema]:
    return [{"not": {"required": list(pair)}} for group in groups for pair in combinations(group, 2)]


def _variants() -> Schema:
    """The schema of `variants`: each named variant of a key has the schema of that key."""
    varied = [name for field in TOP.fields if field.key not in NOT_VARIED for name in _names_of(field)]
    replacements = {
        key: {"type": "object", "additionalProperties": {"$ref": f"#/properties/{key}"}, "patternProperties": _NOTES}
        for key in varied
    }
    keys = {key: {"$ref": f"#/properties/{key}"} for key in varied}
    trial = {"type": "object", "properties": keys, "patternProperties": _NOTES, "additionalProperties": False}
    replacements[TRIAL] = {"type": "object", "additionalProperties": trial, "patternProperties": _NOTES}
    return {
        "type": "object",
        "properties": replacements,
        "patternProperties": _NOTES,
        "additionalProperties": False,
    }
