"""Hash all state that decides the future behaviour of an office, so that the model checker can merge equal states.

The digest traverses the objects themselves, so no protocol has to declare its state, and none can forget a part. Keys
and random streams are left out. Times count relative to now, because no protocol depends on absolute time.

It runs for every new transition (see `transitions`), so it is one loop over a stack, and the encoder does the rest.
"""

from collections import deque
from collections.abc import Callable, Mapping
from collections.abc import Set as AbstractSet
from enum import Enum
from fractions import Fraction
from hashlib import blake2b
from operator import attrgetter
from types import BuiltinMethodType, FunctionType, MethodType
from typing import Any, Final

from msgspec import Struct

from ipchain.consensus.core import CoreContext
from ipchain.consensus.plugin_core import PluginCore
from ipchain.foundation.encoding import encode
from ipchain.foundation.names import SECOND, Micros
from ipchain.foundation.random_streams import RandomStream
from ipchain.identity.keys import IdealSignatures, IdealSigner

START_US: Final[Micros] = 10**15
"""The start time. No other number in an office is as large, so a larger number is a time."""

LONG_AGO_US: Final[Micros] = 600 * SECOND
"""All times older than this count as equal: no timer of any protocol is as long."""

ChildLister = Callable[[Any], tuple[Any, ...]]
"""Lists the parts of an object in a fixed order."""

_SCALAR_TYPES: Final = frozenset((str, bytes, bool, float, type(None)))
_IMMUTABLE_TYPES: Final = frozenset((tuple, frozenset, Fraction))
_IGNORED_TYPES: Final = (RandomStream, IdealSignatures, IdealSigner, FunctionType, BuiltinMethodType, type)


def compute_state_digest(now: Micros, *parts: Any) -> bytes:
    """Compute 16 bytes that are equal for equivalent states, each relative to its own `now`."""
    tokens: list[Any] = []
    visit_numbers: dict[int, int] = {}
    stack = list(parts)
    while stack:
        value = stack.pop()
        kind = type(value)
        if kind is int:
            tokens.append(value if value < START_US else ("ago", min(LONG_AGO_US, now - value)))
            continue
        if kind in _SCALAR_TYPES:
            tokens.append(value)
            continue

        if kind is MethodType:
            tokens.append(value.__name__)
            value = value.__self__
            kind = type(value)
        list_parts = _PART_LISTERS[kind] if kind in _PART_LISTERS else _cache_lister(kind)
        if list_parts is None:
            tokens.append(value)
            continue
        if list_parts is _list_no_parts:
            continue

        if kind not in _IMMUTABLE_TYPES:
            # One object in two places behaves differently from two equal objects when it is changed.
            visit_number = visit_numbers.get(id(value))
            if visit_number is not None:
                tokens.append(("again", visit_number))
                continue
            visit_numbers[id(value)] = len(visit_numbers)
        children = list_parts(value)
        tokens.append((kind.__name__, len(children)))
        stack += children
    return blake2b(encode(tokens), digest_size=16).digest()


_PART_LISTERS: Final[dict[type, ChildLister | None]] = {}
"""A cache by type; None for types that the encoder handles itself."""


def _cache_lister(kind: type) -> ChildLister | None:
    _PART_LISTERS[kind] = lister = _choose_lister(kind)
    return lister


def _choose_lister(kind: type) -> ChildLister | None:
    if issubclass(kind, Struct):
        return None
    if issubclass(kind, _IGNORED_TYPES):
        return _list_no_parts
    if issubclass(kind, Enum | Fraction):
        return lambda value: (str(value),)
    if issubclass(kind, tuple | list | deque):
        return tuple
    if issubclass(kind, Mapping):
        return lambda mapping: (*mapping, *mapping.values())
    if issubclass(kind, AbstractSet):
        return lambda members: tuple(sorted(map(repr, members)))
    if issubclass(kind, CoreContext):
        return lambda context: (context.pending,)  # the rest never changes, or is compared as the disk and the ledger
    if kind is PluginCore:
        return lambda core: core.state
    return _build_attribute_lister(kind)


def _list_no_parts(_value: Any) -> tuple[Any, ...]:
    """List no parts, for objects that do not affect behaviour."""
    return ()


def _build_attribute_lister(kind: type) -> ChildLister:
    """Build a function that lists the attributes of an instance, with None for a slot that was never set."""
    slots = [name for base in kind.__mro__ for name in getattr(base, "__slots__", ())]
    names = tuple(sorted(name for name in slots if not name.startswith("__")))
    get_slots = attrgetter(*names) if len(names) > 1 else None

    def list_attributes(instance: Any) -> tuple[Any, ...]:
        values: tuple[Any, ...]
        try:
            values = get_slots(instance) if get_slots else tuple(getattr(instance, name) for name in names)
        except AttributeError:
            values = tuple(getattr(instance, name, None) for name in names)
        return (*values, vars(instance)) if hasattr(instance, "__dict__") else values

    return list_attributes
