"""Describes what the workbench's page must know before Python has started: the format, the offices and the words.

The page builds its sentences and input fields from this alone, so a new act or fault needs no code there. A JSON Schema
would not do: it cannot tell a party from a right.
"""

from collections.abc import Iterable, Mapping
from typing import Final, assert_never, get_args

import msgspec
from msgspec.structs import replace

from ipchain.register_files.records import DATA_SUFFIXES
from ipchain.report.measures import Topic, get_topic_label
from ipchain.scenario.checking.references import VERBS_OF_NAMED_STEP
from ipchain.scenario.completing.country_names import find_country_name
from ipchain.scenario.data.offices import (
    INVENTED_CODES,
    index_office_names,
    list_offices_with_file,
    list_real_offices,
    load_profile,
)
from ipchain.scenario.reading.binding import (
    Key,
    KeyGroup,
    ListOf,
    MappingOf,
    OneOf,
    RangeOf,
    Scalar,
    Shape,
    ShapeByYamlForm,
    TaggedGroup,
    Variants,
)
from ipchain.scenario.reading.scalars import SCALARS
from ipchain.scenario.sections.governance import PROPOSE
from ipchain.scenario.sections.metric_words import ALL_METRICS
from ipchain.scenario.sections.steps.members import list_decisions_with_key
from ipchain.scenario.sections.top_level import OFFICE, TOP_LEVEL_KEYS
from ipchain.sentences.catalogue import ENGLISH, LANGUAGES, Language, load_section
from ipchain.sentences.translation import load_translations
from ipchain.tools.advice.needs.reading import NEEDS_FILE
from ipchain.tools.workbench.law import describe_law_points
from ipchain.tools.workbench.syntax import Json, describe_syntax

_KEYS_WITH_FIELDS: Final = (
    *("title", "calendar", "duration", "seed", "dated_by", "recordal", "registers"),
    *("consensus", "governance", "ledgers"),
    *("links", "network", "costs", "witness", "load", "motions", "voters", "steps", "faults", "holdings", "ask"),
)
"""The top-level keys for which the page has input fields. The others are edited as text."""
_OFFICE_KEYS_WITH_FIELDS: Final = ("recordal_time",)
_NARROWER_KINDS: Final[Mapping[tuple[str, str], Json]] = {("byzantine", "office"): {"kind": "office-or-leader"}}
"""The keys for which the loader refuses some values of their kind, so that a drop-down must offer fewer."""

_SECTIONS: Final = {
    "page": ("workbench", "workbench-front", "workbench-story"),
    "names": ("word-verb", "workbench-names"),
    "sentences": ("workbench-sentences",),
    "keys": ("word-slot",),
    "options": (
        *("word-figure", "guarantees"),
        *("word-state", "word-kind", "word-duty", "word-decision", "word-choice", "word-key", "word-ground"),
        "word-option",
    ),
    "explained": ("behaviours",),
    "settings": ("settings",),
    "units": ("units",),
}
"""The page's tables of words, and the sections that each is made of. A later section wins."""


def describe_format() -> Json:
    """Describe the format, the offices, and the words of every language."""
    scenario_keys = [key for key in TOP_LEVEL_KEYS.fields if key.name in _KEYS_WITH_FIELDS]
    needs_keys = [key for key in NEEDS_FILE.fields if key.name not in {"ipchain", "language", "seed"}]
    office_keys = [key for key in OFFICE.fields if key.name in _OFFICE_KEYS_WITH_FIELDS]

    offices = {code: _describe_office(code) for code in list_real_offices()}
    words = {language: _collect_words(language) for language in LANGUAGES}
    law_points = msgspec.to_builtins(describe_law_points())
    topics = {topic: msgspec.to_builtins(get_topic_label(topic).localize()) for topic in get_args(Topic)}
    metrics_without_dates = [name for name, metric in ALL_METRICS.items() if metric.needs_continuous_time]

    return {
        "scenario": _describe_keys(TOP_LEVEL_KEYS.name, scenario_keys),
        "needs": _describe_keys(NEEDS_FILE.name, needs_keys),
        "syntax": describe_syntax(),
        "officeKeys": _describe_keys(OFFICE.name, office_keys),
        "offices": offices,
        "lawPoints": law_points,
        "inventedCodes": INVENTED_CODES,
        "metricsWithoutDates": metrics_without_dates,
        "registerSuffixes": DATA_SUFFIXES,
        "topics": topics,
        "words": words,
    }


def _describe_office(code: str) -> Json:
    profile = load_profile(code)
    country = find_country_name(code)
    return {
        "name": {**profile.names, ENGLISH: profile.name},
        "fullName": dict(profile.names),
        "knownAs": [name for name, named_code in index_office_names().items() if named_code == code],
        "hasLaw": code in list_offices_with_file(),
        "isNamedAfterCountry": country is not None and country.removeprefix("the ") == profile.name,
    }


def _collect_words(language: Language) -> Json:
    tables = {
        table: {key: text for name in names for key, text in load_section(language, name).items()}
        for table, names in _SECTIONS.items()
    }
    return {**tables, "language": dict(load_section(language, "language"))}


def _describe_keys(scope: str, keys: Iterable[Key]) -> list[Json]:
    return [
        {
            "key": key.name,
            "meaning": _translate_meaning(key),
            "required": key.is_required,
            "default": key.default,
            "models": list_decisions_with_key(key.name) if scope == PROPOSE.name else key.models,
            "verbs": VERBS_OF_NAMED_STEP.get(key.name, ()),
            "shape": _describe_shape(key.shape) | _NARROWER_KINDS.get((scope, key.name), {}),
        }
        for key in keys
    ]


def _translate_meaning(key: Key) -> Json:
    meanings = {language: load_translations(language).get(key.meaning) for language in LANGUAGES} | {
        ENGLISH: key.meaning
    }
    return {language: text for language, text in meanings.items() if text is not None}


def _describe_shape(shape: Shape) -> Json:
    match shape:
        case Scalar():
            example = SCALARS[shape.kind].description.partition("such as ")[2].partition(" or ")[0]
            return {"is": "scalar", "kind": shape.kind, "example": example}
        case OneOf():
            return {"is": "word", "words": list(shape.keywords)}
        case ListOf():
            return {"is": "list", "of": _describe_shape(shape.item_shape), "least": shape.min_length}
        case RangeOf():
            return {"is": "list", "of": _describe_shape(shape.item_shape), "least": 2}
        case MappingOf():
            return {"is": "keyed", "key": _describe_shape(shape.key), "of": _describe_shape(shape.value)}
        case ShapeByYamlForm():
            return {
                "is": "either",
                "forms": [
                    _describe_shape(form)
                    for form in (shape.scalar_shape, shape.mapping_shape, shape.list_shape)
                    if form
                ],
            }
        case KeyGroup():
            # The page always shows a required key, which is wrong beside its substitute.
            fields = [
                replace(key, is_required=False) if shape.list_substitutes(key.name) else key for key in shape.fields
            ]
            return {
                "is": "group",
                "keys": _describe_keys(shape.name, fields),
                "exclusive": shape.mutually_exclusive,
            }
        case TaggedGroup():
            keys = _describe_keys(shape.name, shape.common_keys)
            verbs = _describe_keys(shape.name, shape.keywords)
            return {"is": "choice", "keys": keys, "words": verbs, "exclusive": shape.mutually_exclusive}
        case Variants():
            return {"is": "scalar", "kind": "text", "example": ""}
        case _:
            assert_never(shape)
