"""Show how a key is written, with an example that is derived from its shape: `disk: {office: OFFICE, what: full}`.

Capitals stand for a name that only the author knows.
"""

import re
from collections.abc import Mapping
from typing import Final, assert_never

from ipchain.foundation.suggestions import format_short_list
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
from ipchain.scenario.reading.scalars import SCALARS, ScalarName

_MAX_LISTED_WORDS: Final = 16

_EXAMPLE_IN_DESCRIPTION: Final = re.compile(r"(?:such as|:) (.+?)(?: or |[,;]|$)")
_EXAMPLES: Final[Mapping[ScalarName, str]] = {
    **dict.fromkeys(("office", "home-office", "concerned-office", "selection"), "OFFICE"),
    "office-or-all": "all",
    "office-or-any": "any",
    "party-or-office": "PARTY",
    "new-right": "RIGHT",
    "name": "NAME",
    "axis-cell": "raft",
    "yes-no": "yes",
    "whole": "3",
    "duration": "10 s",
    "nice-class": "9",
    "format-version": "1",
    "wanted-offices": "at least 3 offices",
    "how-often": "all",
}
"""For the kinds of scalar whose description has no example, or one that would mislead."""


def describe_key(key: Key) -> list[str]:
    """Describe a key of the group named `scope`: its example and meaning, and then what else it accepts."""
    return [f"'{format_key_example(key)}': {key.meaning}.", *describe_options(key)]


def format_key_example(key: Key) -> str:
    """Format a key with an example value."""
    return f"{key.name}: {key.example or format_example(key.shape)}"


def format_example(shape: Shape) -> str:
    """Format an example value in its simplest form."""
    match shape:
        case Scalar(kind=kind):
            example = _EXAMPLE_IN_DESCRIPTION.search(SCALARS[kind].description)
            return _EXAMPLES.get(kind, example[1] if example else kind.upper())
        case OneOf():
            return next(iter(shape.keywords))
        case ListOf():
            return f"[{', '.join([format_example(shape.item_shape)] * max(1, shape.min_length))}]"
        case RangeOf():
            return "[10 s, 60 s]"
        case MappingOf():
            return f"{{{format_example(shape.key)}: {format_example(shape.value)}}}"
        case ShapeByYamlForm():
            return format_example(_get_simplest_form(shape))
        case KeyGroup():
            return f"{{{', '.join(format_key_example(key) for key in _list_example_keys(shape))}}}"
        case TaggedGroup() | Variants():
            return "{...}"
        case _:
            assert_never(shape)


def describe_options(key: Key) -> list[str]:
    """Describe what the example of a key leaves out."""
    return describe_shape_options(key.shape, key.name)


def describe_shape_options(shape: Shape, label: str) -> list[str]:
    """Describe what the example of the key `label` leaves out: other allowed words, and optional subkeys."""
    match shape:
        case ShapeByYamlForm():
            return describe_shape_options(_get_simplest_form(shape), label)
        case OneOf():
            names = list(shape.keywords)
            word_list = format_short_list(names, _MAX_LISTED_WORDS)
            sentences = [f"'{label}' is one of {word_list}."]
            if not word_list.endswith(names[-1]):
                sentences.append(f"All of them: ipchain explain '{shape.noun}'.")
            return sentences
        case KeyGroup():
            example_keys = _list_example_keys(shape)
            sentences = [sentence for key in example_keys for sentence in describe_options(key)]
            if other_names := [key.name for key in shape.fields if key not in example_keys]:
                sentences.append(f"'{label}' also takes {', '.join(other_names)}.")
            return sentences
        case _:
            return []


def _list_example_keys(group: KeyGroup) -> list[Key]:
    return [key for key in group.fields if key.is_required] or list(group.fields[:1])


def _get_simplest_form(shape: ShapeByYamlForm) -> Shape:
    form = shape.scalar_shape or shape.list_shape or shape.mapping_shape
    assert form is not None, shape
    return form
