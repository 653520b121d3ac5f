"""The fields of an act as a person or a program gives them: a share is one value, and a field may be left out."""

from collections.abc import Mapping
from fractions import Fraction
from functools import cache
from types import NoneType
from typing import Any, Final, get_args, get_origin, get_type_hints

from ipchain.rights.actions import VERBS, Action

_OF_SHARE: Final = ("share_numerator", "share_denominator")


def fields_of(verb: str) -> dict[str, Any]:
    """The type of each field, by its name."""
    named = (("share", Fraction) if name in _OF_SHARE else (name, kind) for name, kind in _types(verb).items())
    return dict(named)


def action_with(verb: str, given: Mapping[str, Any]) -> Action:
    """The action with these fields. An absent share is the whole, and any other absent field is empty."""
    values = {**given, **dict(zip(_OF_SHARE, given.get("share", 1).as_integer_ratio(), strict=True))}
    return VERBS[verb](**{name: values.get(name, _empty(kind)) for name, kind in _types(verb).items()})


@cache
def _types(verb: str) -> Mapping[str, Any]:
    return get_type_hints(VERBS[verb])


@cache
def _empty(kind: Any) -> Any:
    if NoneType in get_args(kind):
        return None
    return () if get_origin(kind) is tuple else kind() if kind in {int, bool} else ""
