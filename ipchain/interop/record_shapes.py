"""Counts the records of registers by their shape, which decides what a record loses on a round trip."""

from collections import Counter
from collections.abc import Mapping, Sequence
from datetime import date
from typing import Final

from msgspec import Struct

from ipchain.interop.record import EXCLUSIVE, Key, Record, record_of
from ipchain.interop.record_form import STATUS
from ipchain.names import OfficeId
from ipchain.rights.legal_profile import Kind
from ipchain.rights.register import Registers

_VALUE_DEPENDENT: Final = frozenset({STATUS, EXCLUSIVE})
"""Fields whose loss depends on their value."""


class Shape(Struct, frozen=True):
    """What decides the loss of a record: its office and kind, and its fields as (name, licence, telling value)."""

    office: OfficeId
    kind: Kind
    fields: tuple[tuple[str, int, str], ...]

    def record(self) -> Record:
        """A record of this shape."""
        values = {Key(name, licence): value or f"a {name}" for name, licence, value in self.fields}
        return Record(self.office, self.kind, values)


def shape_of(record: Record) -> Shape:
    """The shape of a record."""
    fields = [
        (key.field, key.licence, value if key.field in _VALUE_DEPENDENT else "") for key, value in record.values.items()
    ]
    return Shape(record.office, record.kind, tuple(sorted(fields)))


def shapes(registers: Registers, offices: Sequence[OfficeId], on: date) -> Mapping[Shape, int]:
    """How many records of each shape the offices have on a legal date."""
    found: Counter[Shape] = Counter()
    here = set(offices)
    for name in registers.rights():
        right = registers.right(name)
        assert right is not None, name
        records = (record_of(right, part.office, on) for part in right.parts_on(on) if part.office in here)
        found.update(shape_of(record) for record in records if record is not None)
    return found
