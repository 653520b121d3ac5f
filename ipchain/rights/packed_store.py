"""Compact storage for large registers: recent rights as objects, older rights and dealings as bytes.

A packed right takes a third of the memory and is unpacked on access. Offices that share executions in a simulation
share their rights too, and do not pack them.
"""

from collections.abc import Iterator, MutableMapping, Sequence
from dataclasses import fields
from datetime import date
from fractions import Fraction
from itertools import islice
from types import GenericAlias
from typing import Any, Final, cast, get_type_hints, overload

from msgspec import Struct, defstruct, msgpack, structs
from msgspec.structs import astuple

from ipchain.encoding import decode, encode, without_empty
from ipchain.errors import EncodingError, InvariantViolation
from ipchain.names import Digest, OfficeId, RightId
from ipchain.rights.actions import Answer, Assign, Extend, License, Pledge, Record
from ipchain.rights.law import TABLES, table_for_imports
from ipchain.rights.legal_profile import Kind
from ipchain.rights.lifecycle import LifeCycle
from ipchain.rights.parts import RegisterPart
from ipchain.rights.recorded_dealings import Act
from ipchain.rights.right import Right
from ipchain.rights.title import WHOLE
from ipchain.rights.unknown_law import recording_table
from ipchain.rights.view import Owners

LATER_FIELDS: Final = frozenset({"awaits", "homes", "international_filing", "entered_stays"})
"""The fields that came after links first published records. Empty ones are left out: old records keep their bytes."""

NEWEST: Final = 64
"""Between this many recently written rights and twice as many stay unpacked."""

SEARCHED: Final = 2000
"""A search looks at so many rights at once, so that it does not keep an office from its peers."""


class PackedRights(MutableMapping[RightId, Right]):
    """Rights by name, in order of entry. Rights are never removed."""

    __slots__ = ("_names", "_rights", "_unpacked")

    def __init__(self) -> None:
        self._rights: dict[RightId, Right | bytes] = {}
        self._names: list[RightId] = []
        self._unpacked: dict[RightId, None] = {}
        """The names of unpacked rights, least recently written first."""

    def __getitem__(self, name: RightId) -> Right:
        held = self._rights[name]
        return unpacked(held) if isinstance(held, bytes) else held

    def get(self, name: RightId, default: Any = None) -> Any:
        """Faster than the inherited `get`; the register calls it several times per entry."""
        held = self._rights.get(name, default)
        return unpacked(held) if isinstance(held, bytes) else held

    def __contains__(self, name: object) -> bool:
        return name in self._rights

    def __iter__(self) -> Iterator[RightId]:
        return iter(self._rights)

    def __len__(self) -> int:
        return len(self._rights)

    def __setitem__(self, name: RightId, right: Right) -> None:
        if name not in self._rights:
            self._names.append(name)
        self._rights[name] = right
        self._unpacked.pop(name, None)
        self._unpacked[name] = None
        if len(self._unpacked) > 2 * NEWEST:
            self._pack()

    def __delitem__(self, name: RightId) -> None:
        raise InvariantViolation("shelf.rights-stay", right=name)

    def copy(self) -> "PackedRights":
        """The same rights in another mapping."""
        other = PackedRights()
        other._rights, other._names = self._rights.copy(), self._names.copy()
        return other

    def page(self, first: int, count: int, text: str) -> tuple[list[RightId], int | None]:
        """Up to `count` names from a position on, and the position to go on from; None at the end.

        With a `text`, only rights that have it in their name, words, owners or numbers, among the next `SEARCHED`.
        """
        text, end = text.casefold(), min(len(self._names), first + SEARCHED)
        places = list(islice((at for at in range(first, end) if not text or self._has(self._names[at], text)), count))
        after = places[-1] + 1 if places and len(places) == count else end
        return [self._names[at] for at in places], after if after < len(self._names) else None

    def _has(self, name: RightId, text: str) -> bool:
        held = self._rights[name]
        if isinstance(held, bytes) and text not in held.decode(errors="ignore").casefold():
            return False  # ten times as fast as unpacking
        right = self[name]
        texts = (name, right.words, *(one[0] for one in right.title.owners()), *(part.number for part in right.parts))
        return any(text in one.casefold() for one in texts)

    def _pack(self) -> None:
        for name in tuple(islice(self._unpacked, NEWEST)):
            self._rights[name] = packed(cast("Right", self._rights[name]))
            del self._unpacked[name]


class Dealings(Sequence[Act]):
    """Dealings on record, in the order of the ledger, all of them as bytes."""

    __slots__ = ("_acts",)

    def __init__(self) -> None:
        self._acts: list[bytes] = []

    def append(self, act: Act) -> None:
        """Append a dealing."""
        self._acts.append(_encoded(tuple(getattr(act, field.name) for field in fields(act))))

    def __len__(self) -> int:
        return len(self._acts)

    @overload
    def __getitem__(self, index: int) -> Act: ...

    @overload
    def __getitem__(self, index: slice) -> Sequence[Act]: ...

    def __getitem__(self, index: int | slice) -> Act | Sequence[Act]:
        if isinstance(index, slice):
            return [self[at] for at in range(*index.indices(len(self)))]
        return Act(*_ACT_DECODER.decode(self._acts[index]))


def packed(right: Right) -> bytes:
    """Encode a right. The format is private to this process."""
    whole = list(astuple(right))
    whole[_PARTS] = [_packed_part(part) for part in right.parts]
    if right.tacit:
        whole[_TACIT] = [_packed_part(part) for part in right.tacit]
    return _encoded(whole)


def _encoded(value: object) -> bytes:
    """A copy of the encoder's bytes, which keep up to half as much memory again as they use."""
    return memoryview(_ENCODER.encode(value)).tobytes()


def _packed_part(part: RegisterPart) -> list[object]:
    values = list(without_empty(part, LATER_FIELDS))
    values[_CYCLE] = part.cycle.name
    return values


def unpacked(right: bytes) -> Right:
    """The inverse of `packed`."""
    read = _DECODER.decode(right)
    return Right(*_with(read, parts=_unpacked_parts(read.parts), tacit=_unpacked_parts(read.tacit)))


def packed_part(part: RegisterPart) -> bytes:
    """Encode a part. Its life cycle goes by name."""
    return _ENCODER.encode(_packed_part(part))


def unpacked_part(raw: bytes) -> RegisterPart:
    """The inverse of `packed_part`. Raises EncodingError."""
    part: Any = decode(raw, _PackedPart, lambda one: encode(without_empty(one, LATER_FIELDS)))
    if _cycle_named(part.cycle) is None:
        raise EncodingError(f"no such life cycle: {part.cycle}")
    return _unpacked_parts((part,))[0]


def _unpacked_parts(parts: Sequence[Any]) -> tuple[RegisterPart, ...]:
    return tuple(RegisterPart(*_with(part, cycle=_cycle_named(part.cycle))) for part in parts)


def _with(struct: Struct, **changed: object) -> Iterator[Any]:
    """The fields in their order, one of them changed."""
    return (changed.get(name, value) for name, value in zip(struct.__struct_fields__, astuple(struct), strict=True))


def _like(kind: type[Struct], **changed: object) -> Any:
    """The same struct as an array, one of its fields of another type."""
    types = get_type_hints(kind) | changed
    empty = {one.name: (one.default,) for one in structs.fields(kind) if one.name in LATER_FIELDS}
    typed: list[Any] = [(name, types[name], *empty.get(name, ())) for name in kind.__struct_fields__]
    return defstruct(f"Packed{kind.__name__}", typed, array_like=True)


def _plain(value: object) -> object:
    assert isinstance(value, Fraction), value
    return value.numerator, value.denominator


def _fraction(_kind: type, value: Any) -> Fraction:
    return WHOLE if value == [1, 1] else Fraction(*value)


def _cycle_named(name: str) -> LifeCycle | None:
    """The tables for unknown law are built when the first is asked for."""
    return _CYCLES.get(name) or next((one for one in map(recording_table, Kind) if one.name == name), None)


_CYCLES: Final = {
    cycle.name: cycle
    for tables in TABLES.values()
    for filed in tables.values()
    for cycle in (filed, table_for_imports(filed))
}
_PackedPart: Final = _like(RegisterPart, cycle=str)
_PackedParts: Final = GenericAlias(tuple, (_PackedPart, ...))
_PackedRight: Final = _like(Right, parts=_PackedParts, tacit=_PackedParts)
_CYCLE: Final = RegisterPart.__struct_fields__.index("cycle")
_PARTS: Final = Right.__struct_fields__.index("parts")
_TACIT: Final = Right.__struct_fields__.index("tacit")
_ENCODER: Final = msgpack.Encoder(enc_hook=_plain)
_DECODER: Final = msgpack.Decoder(_PackedRight, dec_hook=_fraction)
_ACT_DECODER: Final = msgpack.Decoder(
    tuple[str, OfficeId, Digest, Assign | Record | License | Extend | Answer | Pledge, date, date, str, Owners, str]
)
