"""Describes how every key and keyword of the format may be spelled, for the page's `spelling.ts`.

The page reads and edits YAML by itself. This joins `ipchain.foundation.vocabulary` with the shapes that give its rows
their scopes, so that the page needs no table of its own.
"""

from collections.abc import Collection, Mapping, Sequence
from typing import Final, assert_never

from ipchain.foundation.vocabulary import list_spellings
from ipchain.scenario.reading.abbreviations import find_main_key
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
from ipchain.scenario.reading.office_keys import list_twin_names
from ipchain.scenario.reading.reader import KEYS_WITHOUT_VARIANTS
from ipchain.scenario.reading.translation import VARIANTS
from ipchain.scenario.sections.metric_words import ALL_METRICS
from ipchain.scenario.sections.top_level import TOP_LEVEL_KEYS
from ipchain.tools.advice.needs.reading import NEEDS_FILE

Json = dict[str, object]

_KEYWORDS_BY_KIND: Final[Mapping[str, tuple[str, Collection[str]]]] = {
    "metric-name": ("metric", ALL_METRICS),
    "metric-or-setting": ("metric", ALL_METRICS),
    "yes-no": ("yes-no", ("yes", "no")),
    "selection": ("role", ("leader",)),
}
"""The kinds of scalar that may be a keyword, each with its scope in the vocabulary and those keywords."""
_KINDS_WITH_PATH: Final = frozenset({"switch", "change", "axis", "setting-path", "metric-or-setting"})


def describe_syntax() -> Json:
    """Describe a scenario and a needs file, each as a `Syntax` of `site.ts`."""
    return {"scenario": _describe_shape(TOP_LEVEL_KEYS), "needs": _describe_shape(NEEDS_FILE)}


def _describe_shape(shape: Shape) -> Json:
    match shape:
        case Scalar() | OneOf():
            return {"scalar": _describe_spellings(shape)}
        case ListOf() | RangeOf():
            return {"item": _describe_shape(shape.item_shape)}
        case MappingOf():
            return {"key": _describe_spellings(shape.key), "value": _describe_shape(shape.value)}
        case ShapeByYamlForm():
            forms = filter(None, (shape.scalar_shape, shape.list_shape, shape.mapping_shape))
            return {part: syntax for form in forms for part, syntax in _describe_shape(form).items()}
        case KeyGroup():
            return _describe_group(shape, shape.fields, find_main_key(shape))
        case TaggedGroup():
            return _describe_group(shape, (*shape.common_keys, *shape.keywords), find_main_key(shape))
        case Variants():
            variable_keys = [key for key in VARIANTS.fields if key.name not in KEYS_WITHOUT_VARIANTS]
            return _describe_group(VARIANTS, variable_keys)
        case _:
            assert_never(shape)


def _describe_group(shape: KeyGroup | TaggedGroup, keys: Sequence[Key], main_key: Key | None = None) -> Json:
    """Describe a group. A bare value in its place belongs to `main_key`."""
    fields = {key.name: _describe_shape(key.shape) for key in keys}
    twin_names = {key.name: list_twin_names(shape, key) for key in keys}
    group: Json = {"key": _describe_terms(shape.name, fields, twin_names), "fields": fields}
    if main_key is not None:
        group["impliedKey"] = main_key.name
    return group


def _describe_spellings(shape: Scalar | OneOf) -> Json:
    if isinstance(shape, OneOf):
        return _describe_terms(shape.noun, shape.keywords)
    spellings = _describe_terms(*_KEYWORDS_BY_KIND[shape.kind]) if shape.kind in _KEYWORDS_BY_KIND else {}
    if shape.kind in _KINDS_WITH_PATH:
        spellings["isPath"] = True
    return spellings


def _describe_terms(scope: str, names: Collection[str], twin_names: Mapping[str, list[str]] | None = None) -> Json:
    """List each of these words that has other spellings: its name, then whatever else is accepted."""
    terms = ([*list_spellings(scope, name), *(twin_names or {}).get(name, ())] for name in names)
    terms_with_synonyms = [term for term in terms if len(term) > 1]
    return {"terms": terms_with_synonyms} if terms_with_synonyms else {}
