"""Checks in one pass that a payload is safe to decode.

A decoder trusts the counts it reads, so a few bytes can demand billions of elements or thousands of nested arrays. This
scan counts the announced values that are still missing, which may never exceed the remaining bytes. It neither recurses
nor allocates by what it reads.

The formats are those of the MessagePack specification. Floats, extensions, maps and non-minimal encodings are rejected;
messages are arrays with fixed positions.

Not here: UTF-8 and the types of a message, which the decoder checks.
"""

from typing import Final

from ipchain.node.wire.limits import MAX_DEPTH, MAX_ITEMS, MAX_STRING_BYTES
from ipchain.node.wire.reasons import Reason


def count_payload_values(payload: bytes) -> int | Reason:
    """Count the values in a payload, or return why it must not be decoded. It takes at most MAX_ITEMS steps.

    1 <= result <= MOST_ITEMS; arrays are values too.
    """
    formats = _FORMATS
    end = len(payload)
    position = 0
    items = pending = 1  # all values announced so far; those not yet read
    closing: list[int] = []  # for every open array, the value of `pending` at which it closes
    while pending:
        if position >= end:
            return Reason.TRUNCATED
        category, argument, width, minimum, maximum = formats[payload[position]]
        position += 1
        pending -= 1
        if width:
            argument_end = position + width
            if argument_end > end:
                return Reason.TRUNCATED
            argument = int.from_bytes(payload[position:argument_end])
            if not minimum <= argument <= maximum:
                return Reason.NOT_MINIMAL
            position = argument_end
        if category == _STRING:
            if argument > MAX_STRING_BYTES:
                return Reason.STRING_LENGTH
            position += argument
        elif category == _ARRAY:
            while closing and closing[-1] > pending:
                closing.pop()
            closing.append(pending)
            pending += argument
            items += argument
            if len(closing) > MAX_DEPTH:
                return Reason.DEPTH
            if items > MAX_ITEMS:
                return Reason.ITEMS
            if pending > end - position:
                return Reason.TRUNCATED
        elif category == _REFUSED:
            return _REFUSALS[argument]
    if position > end:
        return Reason.TRUNCATED
    return items if position == end else Reason.TRAILING


_NUMBER: Final = 0
_STRING: Final = 1
_ARRAY: Final = 2
_REFUSED: Final = 3

_Format = tuple[int, int, int, int, int]
"""For one first byte: its category, its argument, and the width, minimum and maximum of an argument that follows.

The argument is a length, or a number's unsigned bits. If the width is not 0, the argument is in the next bytes and must
lie within the bounds, or a shorter format would have done. For a refused format it is the index in `_REFUSALS`.
"""

_REFUSALS: Final = (Reason.MAP, Reason.RESERVED, Reason.EXTENSION, Reason.FLOAT)


def _build_formats() -> tuple[_Format, ...]:
    """Build one entry for each first byte; the default covers small numbers, nil and booleans."""
    table: list[_Format] = [(_NUMBER, 0, 0, 0, 0)] * 256
    for first_byte in range(0x90, 0xA0):
        table[first_byte] = (_ARRAY, first_byte & 0x0F, 0, 0, 0)
    for first_byte in range(0xA0, 0xC0):
        table[first_byte] = (_STRING, first_byte & 0x1F, 0, 0, 0)
    for first_byte, category, width, minimum, maximum in _LONG_FORMS:
        table[first_byte] = (category, 0, width, minimum, maximum)
    for reason, refused_bytes in _REFUSED_BYTES.items():
        for first_byte in refused_bytes:
            table[first_byte] = (_REFUSED, _REFUSALS.index(reason), 0, 0, 0)
    return tuple(table)


_REFUSED_BYTES: Final = {
    Reason.MAP: (*range(0x80, 0x90), 0xDE, 0xDF),
    Reason.RESERVED: (0xC1,),
    Reason.EXTENSION: (0xC7, 0xC8, 0xC9, *range(0xD4, 0xD9)),
    Reason.FLOAT: (0xCA, 0xCB),
}

_LONG_FORMS: Final = (
    (0xC4, _STRING, 1, 0, 0xFF),  # binaries have no shorter form than this one
    (0xC5, _STRING, 2, 0x100, 0xFFFF),
    (0xC6, _STRING, 4, 0x1_0000, 0xFFFF_FFFF),
    (0xCC, _NUMBER, 1, 0x80, 0xFF),
    (0xCD, _NUMBER, 2, 0x100, 0xFFFF),
    (0xCE, _NUMBER, 4, 0x1_0000, 0xFFFF_FFFF),
    (0xCF, _NUMBER, 8, 0x1_0000_0000, 0xFFFF_FFFF_FFFF_FFFF),
    # Signed forms are for negative numbers alone: as unsigned bits, those from the lowest to the last that the
    # next shorter form cannot hold (-33, -129, -2**15 - 1, -2**31 - 1).
    (0xD0, _NUMBER, 1, 0x80, 0x100 - 33),
    (0xD1, _NUMBER, 2, 0x8000, 0x1_0000 - 129),
    (0xD2, _NUMBER, 4, 0x8000_0000, 0x1_0000_0000 - 0x8001),
    (0xD3, _NUMBER, 8, 1 << 63, (1 << 64) - 0x8000_0001),
    (0xD9, _STRING, 1, 32, 0xFF),
    (0xDA, _STRING, 2, 0x100, 0xFFFF),
    (0xDB, _STRING, 4, 0x1_0000, 0xFFFF_FFFF),
    (0xDC, _ARRAY, 2, 16, 0xFFFF),
    (0xDD, _ARRAY, 4, 0x1_0000, 0xFFFF_FFFF),
)
"""First byte, category, width of the argument, and the range of arguments that no shorter form could hold."""

_FORMATS: Final = _build_formats()
