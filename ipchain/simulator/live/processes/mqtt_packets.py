"""The part of MQTT that the broker proxy needs: packet boundaries and the contents of PUBLISH.

A control packet of MQTT 3.1.1 (OASIS 2014) has one byte of type and flags, the remaining length in one to four bytes
(section 2.2), and a body. Only PUBLISH (3.3) is parsed.
"""

from collections.abc import Iterator
from typing import Final, NamedTuple

from ipchain.errors import IpchainError

CONNECT: Final = 1
PUBLISH: Final = 3
SUBACK: Final = 9

_MAX_LENGTH_BYTES: Final = 4
_KEEP_ALIVE: Final = slice(8, 10)
"""The position of the keep-alive in the body of a CONNECT, after protocol name, level and flags (3.1.2)."""


class MalformedPacket(IpchainError):
    """The bytes are not a valid MQTT packet."""


class MqttPacket(NamedTuple):
    """An MQTT control packet: its fixed `header` and its `body`."""

    header: bytes
    body: bytes

    @property
    def type(self) -> int:
        """The control packet type."""
        return self.header[0] >> 4


class Publish(NamedTuple):
    """A PUBLISH. `packet_id` is the identifier to acknowledge, or 0."""

    topic: str
    payload: bytes
    packet_id: int


class PacketReader:
    """Splits the byte stream of one connection into packets."""

    __slots__ = ("_buffer",)

    def __init__(self) -> None:
        self._buffer = bytearray()

    def feed(self, data: bytes) -> Iterator[MqttPacket]:
        """Buffer these bytes, and yield the packets that they complete. Raises MalformedPacket."""
        buffer = self._buffer
        buffer += data
        start = 0
        try:
            while True:
                header = _decode_length(buffer, start)
                if header is None:
                    break
                body_start, length = header
                end = body_start + length
                if end > len(buffer):
                    break
                packet = MqttPacket(bytes(buffer[start:body_start]), bytes(buffer[body_start:end]))
                start = end
                yield packet
        finally:
            del buffer[:start]


def _decode_length(buffer: bytearray, start: int) -> tuple[int, int] | None:
    """Return the end of the fixed header and the remaining length; None if the header is incomplete."""
    length = 0
    for index in range(_MAX_LENGTH_BYTES):
        position = start + 1 + index
        if position >= len(buffer):
            return None
        length |= (buffer[position] & 0x7F) << (7 * index)
        if buffer[position] < 0x80:
            return position + 1, length
    raise MalformedPacket(f"a packet's length has at most {_MAX_LENGTH_BYTES} bytes, this one goes on")


def parse_publish(packet: MqttPacket) -> Publish:
    """Parse a PUBLISH. Raises MalformedPacket."""
    body = packet.body
    topic_end = 2 + int.from_bytes(body[:2], "big")
    has_identifier = bool(packet.header[0] & 0b0110)
    payload_start = topic_end + 2 * has_identifier
    if payload_start > len(body):
        raise MalformedPacket(f"a PUBLISH of {len(body)} bytes names a topic of {topic_end - 2}")
    identifier = int.from_bytes(body[topic_end:payload_start], "big")
    return Publish(body[2:topic_end].decode("utf-8", "replace"), body[payload_start:], identifier)


def encode_publish(topic: str, payload: bytes) -> bytes:
    """Encode a PUBLISH that asks for no acknowledgement."""
    encoded_topic = topic.encode()
    body = len(encoded_topic).to_bytes(2, "big") + encoded_topic + payload
    return bytes((PUBLISH << 4,)) + _encode_length(len(body)) + body


def encode_puback(number: int) -> bytes:
    """Encode the PUBACK for this packet identifier (3.4)."""
    return b"\x40\x02" + number.to_bytes(2, "big")


def disable_keep_alive(connect: MqttPacket) -> bytes:
    """Return the CONNECT with a keep-alive of 0, so that the broker never drops a silent client (3.1.2.10)."""
    body = bytearray(connect.body)
    body[_KEEP_ALIVE] = b"\0\0"
    return connect.header + body


def _encode_length(length: int) -> bytes:
    encoded = bytearray()
    while length > 0x7F:
        encoded.append(length & 0x7F | 0x80)
        length >>= 7
    encoded.append(length)
    return bytes(encoded)
