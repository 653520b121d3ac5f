"""Changes the values at given paths of a JSON document. In a path, `*` is every item of a list or an object."""

from collections.abc import Callable, Sequence
from typing import Any

import msgspec

JsonObject = dict[str, Any]
Convert = Callable[[Any], Any]
Changes = Sequence[tuple[str, Convert]]
"""Dotted paths, each with the function that converts the value there. The empty path is the object itself."""


def nest(prefix: str, changes: Changes) -> Changes:
    """Move the paths below a prefix."""
    return [(f"{prefix}.{path}".rstrip("."), convert) for path, convert in changes]


def in_each_language(path: str, convert: Convert) -> Changes:
    """Convert each text of a `LocalizedText`."""
    return ((f"{path}.en", convert), (f"{path}.zh", convert))


def convert_keys(convert: Convert) -> Convert:
    """Return the conversion of an object's keys."""
    return lambda values: {convert(key): value for key, value in values.items()}


def rename_fields(value: JsonObject, **new_names: str) -> JsonObject:
    """Rename those fields that the object has."""
    return {new_names.get(name, name): field for name, field in value.items()}


def decode_raw(value: Any) -> Any:
    """Decode a part of the document that was left undecoded."""
    return msgspec.json.decode(value) if isinstance(value, msgspec.Raw) else value


def apply_changes(changes: Changes, value: JsonObject) -> JsonObject:
    """Apply the changes in order."""
    for path, convert in changes:
        value = _apply(convert, path.split(".") if path else [], value)
    return value


def _apply(convert: Convert, path: Sequence[str], value: Any) -> Any:
    """Convert the values at a path, in place. Skip one that is null or missing, as any may be in some release."""
    value = decode_raw(value)
    if value is None:
        return None
    if not path:
        return convert(value)

    step, *rest = path
    if isinstance(value, list):
        keys: Sequence[Any] = range(len(value)) if step == "*" else [int(step)]
    else:
        keys = [key for key in value if step in {"*", key}]
    for key in keys:
        value[key] = _apply(convert, rest, value[key])
    return value
