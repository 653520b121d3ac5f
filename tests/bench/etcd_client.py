"""Just enough gRPC to ask etcd, without a client library that would cost more than etcd does.

HTTP/2 with prior knowledge (RFC 9113), header fields as plain literals (RFC 7541, 6.2.2), and messages in protocol
buffers encoded directly (etcd's `rpc.proto`). The connection's flow control is kept; no stream needs its own, because
no message comes near 64 KiB.
"""

import asyncio
from collections import deque

DATA, HEADERS, RESET, SETTINGS, PING, GO_AWAY, WINDOW = 0, 1, 3, 4, 6, 7, 8
END_STREAM, ACK, END_HEADERS = 1, 1, 4
PREFACE = b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"
MOST_WINDOW = 2**31 - 1 - 65_535

PUT = "/etcdserverpb.KV/Put"
STATUS = "/etcdserverpb.Maintenance/Status"


def frame(kind, flags, stream, payload=b""):
    """One frame (RFC 9113, 4.1)."""
    return len(payload).to_bytes(3, "big") + bytes((kind, flags)) + stream.to_bytes(4, "big") + payload


def varint(number):
    """A whole number as protocol buffers write it."""
    told = bytearray()
    while number > 0x7F:
        told.append(number & 0x7F | 0x80)
        number >>= 7
    told.append(number)
    return bytes(told)


def field(number, content):
    """A field of bytes."""
    return varint(number << 3 | 2) + varint(len(content)) + content


def fields(message):
    """The fields of a message by number; the last one counts."""
    found, at = {}, 0

    def number():
        nonlocal at
        value = shift = 0
        while True:
            byte = message[at]
            at += 1
            value |= (byte & 0x7F) << shift
            shift += 7
            if byte < 0x80:
                return value

    while at < len(message):
        key = number()
        if key & 7 == 0:
            found[key >> 3] = number()
        elif key & 7 == 2:
            length = number()
            found[key >> 3] = message[at : at + length]
            at += length
        else:
            raise ValueError(f"a field of wire type {key & 7}")
    return found


def put(key, value):
    """The request to store a value."""
    return field(1, key) + field(2, value)


def header_of(path, host):
    """A request's header fields, the same for every request."""
    literals = (
        (b"\x04", path.encode()),  # :path
        (b"\x01", host.encode()),  # :authority
        (b"\x0f\x10", b"application/grpc"),  # content-type
        (b"\x00\x02te", b"trailers"),
    )
    return b"\x83\x86" + b"".join(name + bytes((len(value),)) + value for name, value in literals)


class EtcdClient(asyncio.Protocol):
    """One connection. `ask` tells the answer's bytes, or None when etcd refused."""

    def __init__(self, host):
        self._host = host
        self._headers = {}
        self._read = bytearray()
        self._room = 65_535
        self._waiting = deque()
        self._next = 1
        self._told = {}
        self._answers = {}

    def connection_made(self, transport):
        self._transport = transport
        transport.write(PREFACE + frame(SETTINGS, 0, 0) + frame(WINDOW, 0, 0, MOST_WINDOW.to_bytes(4, "big")))

    def connection_lost(self, exc):
        for told in tuple(self._told.values()):
            told(None)

    def close(self):
        self._told.clear()
        self._transport.close()

    def ask(self, path, message, told):
        """One request. It leaves as soon as the flow control lets it."""
        self._waiting.append((path, b"\x00" + len(message).to_bytes(4, "big") + message, told))
        self._send()

    def _send(self):
        written = []
        while self._waiting and len(self._waiting[0][1]) <= self._room:
            path, body, told = self._waiting.popleft()
            if path not in self._headers:
                self._headers[path] = header_of(path, self._host)
            self._room -= len(body)
            stream, self._next = self._next, self._next + 2
            self._told[stream] = told
            written += (frame(HEADERS, END_HEADERS, stream, self._headers[path]), frame(DATA, END_STREAM, stream, body))
        if written:
            self._transport.write(b"".join(written))

    def data_received(self, data):
        read = self._read
        read += data
        at = 0
        while len(read) - at >= 9:
            end = at + 9 + int.from_bytes(read[at : at + 3], "big")
            if end > len(read):
                break
            stream = int.from_bytes(read[at + 5 : at + 9], "big")
            self._take(read[at + 3], read[at + 4], stream, bytes(read[at + 9 : end]))
            at = end
        del read[:at]

    def _take(self, kind, flags, stream, payload):
        if kind == DATA:
            self._answers[stream] = self._answers.get(stream, b"") + payload
        elif kind == WINDOW and not stream:
            self._room += int.from_bytes(payload, "big")
            self._send()
        elif kind in {SETTINGS, PING} and not flags & ACK:
            self._transport.write(frame(kind, ACK, 0, payload if kind == PING else b""))
        elif kind == GO_AWAY:
            self._transport.close()
        if (kind in {DATA, HEADERS} and flags & END_STREAM) or kind == RESET:
            told = self._told.pop(stream, None)
            # A refusal has no message, only header fields.
            answer = self._answers.pop(stream, None)
            if told is not None:
                told(None if answer is None else answer[5:])


async def connected(port):
    """A connection to the node that listens there."""
    host = "127.0.0.1"
    _, client = await asyncio.get_running_loop().create_connection(lambda: EtcdClient(host), host, port)
    return client


async def asked(client, path, message):
    """One answer; None when etcd refused."""
    answered = asyncio.get_running_loop().create_future()
    client.ask(path, message, lambda answer: answered.done() or answered.set_result(answer))
    return await answered
