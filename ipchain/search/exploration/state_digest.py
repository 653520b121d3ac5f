"""A digest of all state that decides the future behaviour of an office.

The digest traverses the objects themselves, so no protocol has to declare its state, and none can forget a part. Keys
and random streams are left out. Times count relative to now, because no protocol depends on absolute time.

It runs for every new transition, so it is one loop over a stack, and the encoder does the rest.

Not here: which offices are compared (`transitions`).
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
from ipchain.encoding import encode
from ipchain.identity.keys import IdealSignatures, IdealSigner
from ipchain.names import SECOND, Micros
from ipchain.random_streams import RandomStream

START_US: Final[Micros] = 10**15
"""The start time. No other number in an office is as large, so a larger number is a time."""

LONG_AGO_US: Final[Micros] = 600 * SECOND
"""All times older than this count as equal: no timer of any protocol is as long."""

Inside = Callable[[Any], tuple[Any, ...]]
"""Lists the parts of an object in a fixed order."""

_PLAIN: Final = frozenset((str, bytes, bool, float, type(None)))
_CANNOT_CHANGE: Final = frozenset((tuple, frozenset, Fraction))
_SAYS_NOTHING: Final = (RandomStream, IdealSignatures, IdealSigner, FunctionType, BuiltinMethodType, type)


def state_digest(now: Micros, *parts: Any) -> bytes:
    """16 bytes that are equal for equivalent states, each relative to its own `now`."""
    words: list[Any] = []
    seen: dict[int, int] = {}
    left = list(parts)
    while left:
        thing = left.pop()
        kind = type(thing)
        if kind is int:
            words.append(thing if thing < START_US else ("ago", min(LONG_AGO_US, now - thing)))
            continue
        if kind in _PLAIN:
            words.append(thing)
            continue
        if kind is MethodType:
            words.append(thing.__name__)
            thing = thing.__self__
            kind = type(thing)
        inside = _INSIDE[kind] if kind in _INSIDE else _learnt(kind)
        if inside is None:
            words.append(thing)
            continue
        if inside is _nothing:
            continue
        if kind not in _CANNOT_CHANGE:
            # One object in two places behaves differently from two equal objects when it is changed.
            place = seen.get(id(thing))
            if place is not None:
                words.append(("again", place))
                continue
            seen[id(thing)] = len(seen)
        within = inside(thing)
        words.append((kind.__name__, len(within)))
        left += within
    return blake2b(encode(words), digest_size=16).digest()


_INSIDE: Final[dict[type, Inside | None]] = {}
"""A cache by type; None for types that the encoder handles itself."""


def _learnt(kind: type) -> Inside | None:
    _INSIDE[kind] = found = _inside(kind)
    return found


def _inside(kind: type) -> Inside | None:
    if issubclass(kind, Struct):
        return None
    if issubclass(kind, _SAYS_NOTHING):
        return _nothing
    if issubclass(kind, Enum | Fraction):
        return lambda value: (str(value),)
    if issubclass(kind, tuple | list | deque):
        return tuple
    if issubclass(kind, Mapping):
        return lambda mapping: (*mapping, *mapping.values())
    if issubclass(kind, AbstractSet):
        return lambda members: tuple(sorted(map(repr, members)))
    if issubclass(kind, CoreContext):
        return lambda seat: (seat.pending,)  # the rest never changes, or is compared as the disk and the ledger
    if kind is PluginCore:
        return lambda core: core.state
    return _fields(kind)


def _nothing(_thing: Any) -> tuple[Any, ...]:
    """No parts, for objects that do not affect behaviour."""
    return ()


def _fields(kind: type) -> Inside:
    """Lists the attributes of an instance; None for one that was never set."""
    slots = [name for one in kind.__mro__ for name in getattr(one, "__slots__", ())]
    names = tuple(sorted(name for name in slots if not name.startswith("__")))
    all_of = attrgetter(*names) if len(names) > 1 else None

    def fields(thing: Any) -> tuple[Any, ...]:
        try:
            held: tuple[Any, ...] = all_of(thing) if all_of else tuple(getattr(thing, name) for name in names)
        except AttributeError:
            held = tuple(getattr(thing, name, None) for name in names)
        return (*held, vars(thing)) if hasattr(thing, "__dict__") else held

    return fields
