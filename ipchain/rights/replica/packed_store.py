"""Compact storage for large registers: recent rights as objects, older rights and dealings as bytes.

A packed right takes a third of the memory and is unpacked on access. Offices that share executions in a simulation
share their rights too, and do not pack them.
"""

import re
from collections.abc import Iterator, Mapping, MutableMapping, Sequence
from dataclasses import fields
from datetime import date
from fractions import Fraction
from functools import cache
from itertools import islice
from types import GenericAlias
from typing import Any, Final, cast, get_type_hints, overload
from unicodedata import normalize

from msgspec import Struct, defstruct, msgpack, structs
from msgspec.structs import astuple

from ipchain.errors import EncodingError, InvariantViolation
from ipchain.foundation.encoding import decode, encode, trim_empty_fields
from ipchain.foundation.names import Digest, OfficeId, RightId
from ipchain.identity.holder_names import transliterate
from ipchain.rights.actions import (
    LATER_ACTION_FIELDS,
    Answer,
    Assign,
    Challenge,
    Correct,
    Extend,
    License,
    Pledge,
    Record,
)
from ipchain.rights.life_cycles.lifecycle import LifeCycle
from ipchain.rights.office_law.law import LIFE_CYCLE_TABLES, get_import_table
from ipchain.rights.office_law.legal_profile import Kind
from ipchain.rights.office_law.unknown_law import build_unknown_law_cycle
from ipchain.rights.records.parts import RegisterPart
from ipchain.rights.records.recordal_days import RecordalDays
from ipchain.rights.records.recorded_act import RecordedAct, Transfer
from ipchain.rights.records.right import Right
from ipchain.rights.records.title import FULL_SHARE
from ipchain.rights.view import Owners

LATER_FIELDS: Final = LATER_ACTION_FIELDS | {
    "international_filing",
    "entered_stays",
    "opposable_from",
    "freezing_orders",
    "published_on",
    "provisionally_refused_on",
    "is_void",
    "tacit_grant_on",
    "objected_classes",
    "missing_dates",
    "contract_territory",
    "sublicences_survive_at",
    "entered_on",
    "licensed_offices",
    "days",
    "contract",
    "recorded_sales",
    "awards_designation",
}
"""Fields added after links first published records. Empty ones are left out, so that old records keep their bytes."""

MIN_UNPACKED_RIGHTS: Final = 64
"""Between this many recently written rights and twice as many stay unpacked."""

MAX_SEARCHED_RIGHTS: Final = 2000
"""The most rights that one search examines, so that it does not keep an office from serving its peers."""

_ACCENTS: Final = re.compile("[\u0300-\u036f]+")
_LATIN_LETTERS: Final = re.compile("[\u00e0-\u024f]+")
"""Letters such as ø and ł, which Unicode does not split. Other scripts stay, or names that sound alike would match."""


class PackedRights(MutableMapping[RightId, Right]):
    """Rights by name, in order of entry. Rights are never removed."""

    __slots__ = ("_names", "_rights", "_unpacked")

    def __init__(self) -> None:
        self._rights: dict[RightId, Right | bytes] = {}
        self._names: list[RightId] = []
        self._unpacked: dict[RightId, None] = {}
        """The names of unpacked rights, least recently written first."""

    def __getitem__(self, name: RightId) -> Right:
        stored = self._rights[name]
        return unpack_right(stored) if isinstance(stored, bytes) else stored

    def get(self, name: RightId, default: Any = None) -> Any:
        """Look up a right, faster than the inherited `get`. The registers call this several times per entry."""
        stored = self._rights.get(name, default)
        return unpack_right(stored) if isinstance(stored, bytes) else stored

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
        if len(self._unpacked) > 2 * MIN_UNPACKED_RIGHTS:
            self._pack()

    def __delitem__(self, name: RightId) -> None:
        raise InvariantViolation("shelf.rights-stay", right=name)

    def copy(self) -> PackedRights:
        """Return an independent mapping of the same rights."""
        duplicate = PackedRights()
        duplicate._rights = self._rights.copy()
        duplicate._names = self._names.copy()
        return duplicate

    def list_page(self, first: int, count: int, text: str) -> tuple[list[RightId], int | None]:
        """Return up to `count` names from the index `first` on, and the index to continue from, or None at the end.

        With a `text`, return only rights that contain it in their name, words, owners or numbers, whatever
        their case and accents. At most `MAX_SEARCHED_RIGHTS` rights are examined.
        """
        text = _fold(text)
        end = min(len(self._names), first + MAX_SEARCHED_RIGHTS)
        matches = (index for index in range(first, end) if not text or self._matches(self._names[index], text))
        indexes = list(islice(matches, count))
        names = [self._names[index] for index in indexes]

        next_index = indexes[-1] + 1 if indexes and len(indexes) == count else end
        return names, next_index if next_index < len(self._names) else None

    def _matches(self, name: RightId, text: str) -> bool:
        stored = self._rights[name]
        if isinstance(stored, bytes) and text not in _fold(stored.decode(errors="ignore")):
            return False  # ten times as fast as unpacking
        right = self[name]
        owners = (party for party, _, _ in right.title.list_owners())
        numbers = (part.number for part in right.parts)
        new_names = (change.name for change in right.name_changes)
        return any(text in _fold(value) for value in (name, right.words, *owners, *new_names, *numbers))

    def _pack(self) -> None:
        for name in tuple(islice(self._unpacked, MIN_UNPACKED_RIGHTS)):
            self._rights[name] = pack_right(cast("Right", self._rights[name]))
            del self._unpacked[name]


def _fold(text: str) -> str:
    """Remove case and accents. This runs on every packed right, where `strip_accents` takes twice as long."""
    text = _ACCENTS.sub("", normalize("NFKD", text)).casefold()
    return _LATIN_LETTERS.sub(lambda letters: transliterate(letters[0]).casefold(), text)


class PackedDealings(Sequence[RecordedAct]):
    """The dealings on record, in ledger order, all stored as bytes."""

    __slots__ = ("_acts",)

    def __init__(self) -> None:
        self._acts: list[bytes] = []

    def append(self, act: RecordedAct) -> None:
        """Append a dealing."""
        self._acts.append(_encode_compactly(tuple(getattr(act, field.name) for field in fields(act))))

    def __len__(self) -> int:
        return len(self._acts)

    @overload
    def __getitem__(self, index: int) -> RecordedAct: ...

    @overload
    def __getitem__(self, index: slice) -> Sequence[RecordedAct]: ...

    def __getitem__(self, index: int | slice) -> RecordedAct | Sequence[RecordedAct]:
        if isinstance(index, slice):
            return [self[position] for position in range(*index.indices(len(self)))]
        return RecordedAct(*_ACT_DECODER.decode(self._acts[index]))


def pack_right(right: Right) -> bytes:
    """Encode a right. The format is private to this process."""
    values = list(astuple(right))
    values[_PARTS_INDEX] = [_list_part_values(part) for part in right.parts]
    if right.tacit:
        values[_TACIT_INDEX] = [_list_part_values(part) for part in right.tacit]
    return _encode_compactly(values)


def _encode_compactly(value: object) -> bytes:
    """Encode a value and copy the result, because the encoder's bytes occupy up to half as much memory again."""
    return memoryview(_ENCODER.encode(value)).tobytes()


def _list_part_values(part: RegisterPart) -> list[object]:
    values = list(trim_empty_fields(part, LATER_FIELDS))
    values[_CYCLE_INDEX] = part.cycle.name
    return values


def unpack_right(raw: bytes) -> Right:
    """Decode a right that `pack_right` encoded."""
    decoded = _DECODER.decode(raw)
    return Right(*_replace_fields(decoded, parts=_restore_parts(decoded.parts), tacit=_restore_parts(decoded.tacit)))


def pack_part(part: RegisterPart) -> bytes:
    """Encode a part. Its life cycle is stored by name."""
    return _ENCODER.encode(_list_part_values(part))


def unpack_part(raw: bytes) -> RegisterPart:
    """Decode a part that `pack_part` encoded. Raise EncodingError if the bytes are invalid."""
    part: Any = decode(raw, _PackedPart, lambda decoded: encode(trim_empty_fields(decoded, LATER_FIELDS)))
    if _find_cycle(part.cycle) is None:
        raise EncodingError(f"no such life cycle: {part.cycle}")
    return _restore_parts((part,))[0]


def _restore_parts(parts: Sequence[Any]) -> tuple[RegisterPart, ...]:
    return tuple(RegisterPart(*_replace_fields(part, cycle=_find_cycle(part.cycle))) for part in parts)


def _replace_fields(struct: Struct, **replacements: object) -> Iterator[Any]:
    """Yield the values of the struct's fields in order, with the named ones replaced."""
    return (
        replacements.get(name, value) for name, value in zip(struct.__struct_fields__, astuple(struct), strict=True)
    )


def _define_packed_struct(struct_type: type[Struct], **changed_types: object) -> Any:
    """Define an array-like struct with the same fields, the named ones with other types."""
    types = get_type_hints(struct_type) | changed_types
    defaults = {field.name: (field.default,) for field in structs.fields(struct_type) if field.name in LATER_FIELDS}
    field_specs: list[Any] = [(name, types[name], *defaults.get(name, ())) for name in struct_type.__struct_fields__]
    return defstruct(f"Packed{struct_type.__name__}", field_specs, array_like=True)


def _encode_fraction(value: object) -> object:
    assert isinstance(value, Fraction), value
    return value.numerator, value.denominator


def _decode_fraction(_kind: type, value: Any) -> Fraction:
    return FULL_SHARE if value == [1, 1] else Fraction(*value)


def _find_cycle(name: str) -> LifeCycle | None:
    """Find a life-cycle table by name, or return None. The tables for unknown law are built on first use."""
    return _index_cycles().get(name) or next(
        (cycle for cycle in map(build_unknown_law_cycle, Kind) if cycle.name == name), None
    )


@cache
def _index_cycles() -> Mapping[str, LifeCycle]:
    """Index the life-cycle tables by name. The import tables are slow to build, and most runs never need them."""
    return {
        cycle.name: cycle
        for tables in LIFE_CYCLE_TABLES.values()
        for base_cycle in tables.values()
        for cycle in (base_cycle, get_import_table(base_cycle))
    }


_PackedPart: Final = _define_packed_struct(RegisterPart, cycle=str)
_PackedParts: Final = GenericAlias(tuple, (_PackedPart, ...))
_PackedRight: Final = _define_packed_struct(Right, parts=_PackedParts, tacit=_PackedParts)
_CYCLE_INDEX: Final = RegisterPart.__struct_fields__.index("cycle")
_PARTS_INDEX: Final = Right.__struct_fields__.index("parts")
_TACIT_INDEX: Final = Right.__struct_fields__.index("tacit")
_ENCODER: Final = msgpack.Encoder(enc_hook=_encode_fraction)
_DECODER: Final = msgpack.Decoder(_PackedRight, dec_hook=_decode_fraction)
_ACT_DECODER: Final = msgpack.Decoder(
    tuple[
        str,
        OfficeId,
        Digest,
        Assign | Record | License | Extend | Answer | Pledge | Correct | Challenge,
        date,
        date,
        str,
        Owners,
        str,
        tuple[OfficeId, ...],
        RecordalDays | None,
        date | None,
        str,
        tuple[Digest, ...],
        date | None,
        tuple[Transfer, ...],
        tuple[tuple[OfficeId, str], ...],
        str,
        tuple[int, int] | None,
        bool,
        bool,
    ]
)
