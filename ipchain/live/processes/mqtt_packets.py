"""The part of MQTT that the broker proxy needs: packet boundaries and the contents of PUBLISH.

A control packet of MQTT 3.1.1 (OASIS 2014) has one byte of type and flags, the remaining length in one to four bytes
(section 2.2), and a body. Only PUBLISH (3.3) is parsed.
"""

from collections.abc import Iterator
from typing import Final, NamedTuple

from ipchain.errors import IpchainError

CONNECT: Final = 1
PUBLISH: Final = 3

_MOST_LENGTH_BYTES: Final = 4
_KEEP_ALIVE: Final = slice(8, 10)
"""The position in the body of a CONNECT, after protocol name, level and flags (3.1.2)."""


class NoPacket(IpchainError):
    """The bytes are not a valid MQTT packet."""


class Packet(NamedTuple):
    """A packet: `head` is its fixed header."""

    head: bytes
    body: bytes

    @property
    def type(self) -> int:
        """The control packet type."""
        return self.head[0] >> 4


class Publish(NamedTuple):
    """A PUBLISH. `number` is the packet identifier to acknowledge, or 0."""

    topic: str
    payload: bytes
    number: int


class Packets:
    """Splits the byte stream of one connection into packets."""

    __slots__ = ("_read",)

    def __init__(self) -> None:
        self._read = bytearray()

    def feed(self, data: bytes) -> Iterator[Packet]:
        """The packets that are complete with these bytes. Raises NoPacket."""
        read = self._read
        read += data
        start = 0
        try:
            while (sized := _length(read, start)) is not None:
                behind_head, length = sized
                end = behind_head + length
                if end > len(read):
                    break
                packet = Packet(bytes(read[start:behind_head]), bytes(read[behind_head:end]))
                start = end
                yield packet
        finally:
            del read[:start]


def _length(read: bytearray, start: int) -> tuple[int, int] | None:
    """The end of the fixed header and the remaining length; None if the header is incomplete."""
    length = 0
    for place in range(_MOST_LENGTH_BYTES):
        at = start + 1 + place
        if at >= len(read):
            return None
        length |= (read[at] & 0x7F) << (7 * place)
        if read[at] < 0x80:
            return at + 1, length
    raise NoPacket(f"a packet's length has at most {_MOST_LENGTH_BYTES} bytes, this one goes on")


def parse_publish(packet: Packet) -> Publish:
    """Parse a PUBLISH. Raises NoPacket."""
    body = packet.body
    behind_topic = 2 + int.from_bytes(body[:2], "big")
    is_numbered = bool(packet.head[0] & 0b0110)
    behind_number = behind_topic + 2 * is_numbered
    if behind_number > len(body):
        raise NoPacket(f"a PUBLISH of {len(body)} bytes names a topic of {behind_topic - 2}")
    number = int.from_bytes(body[behind_topic:behind_number], "big")
    return Publish(body[2:behind_topic].decode("utf-8", "replace"), body[behind_number:], number)


def publish(topic: str, payload: bytes) -> bytes:
    """A PUBLISH that asks for no acknowledgement."""
    name = topic.encode()
    body = len(name).to_bytes(2, "big") + name + payload
    return bytes((PUBLISH << 4,)) + _encode_length(len(body)) + body


def acknowledgement(number: int) -> bytes:
    """The PUBACK of a numbered PUBLISH (3.4)."""
    return b"\x40\x02" + number.to_bytes(2, "big")


def without_keep_alive(connect: Packet) -> bytes:
    """The CONNECT with a keep-alive of 0: the broker waits for this client however long it is silent (3.1.2.10)."""
    body = bytearray(connect.body)
    body[_KEEP_ALIVE] = b"\0\0"
    return connect.head + body


def _encode_length(length: int) -> bytes:
    told = bytearray()
    while length > 0x7F:
        told.append(length & 0x7F | 0x80)
        length >>= 7
    told.append(length)
    return bytes(told)
