"""Flow control for slow links, so that large frames do not hold up heartbeats and votes.

An office has one TCP connection. At 256 kbit/s a full frame blocks it for 8 s, and socket buffers and the broker queue
many more. So if either of two offices has a slow link, large frames between them travel in pieces. One piece is in
transit at a time, sized to take about TARGET_DELAY_S, and small frames overtake the rest.

An office with a slow link broadcasts SLOW periodically, and peers answer AGREED. All other pairs, including those with
a version that does not answer, exchange whole frames.

The packets are unsigned. Reassembled frames are verified like any other, so a forged packet can only delay or lose
messages, which the broker can do anyway. Lost pieces are not repeated: protocols retransmit.

Not here: measuring the link (`echo`), which messages may overtake (`port`).
"""

from collections import deque
from collections.abc import Callable, Hashable
from dataclasses import dataclass, field
from math import inf
from struct import Struct
from typing import Final

from ipchain.names import OfficeId
from ipchain.node.wire.limits import KIB, MAX_FRAME_BYTES, MIB
from ipchain.office.send_queue import Traffic

MAGIC: Final = b"ipcp"
SLOW, AGREED, PIECE, ACK = range(4)
HEADER: Final = Struct(">4sBBII")
"""Magic, packet type, traffic class, the piece's offset, and the size of the frames that it is part of."""

SMALLEST_PIECE_BYTES: Final = KIB
LARGEST_PIECE_BYTES: Final = 128 * KIB
TARGET_DELAY_S: Final = 0.25
"""Beyond the shortest round trip. A quarter of Raft's default election timeout."""

ACK_TIMEOUT_S: Final = 5
AGREEMENT_LASTS_S: Final = 60
MAX_PACED_BYTES: Final = MIB
"""Per peer and traffic class. A full queue drops the newest frame, which keeps the rest in order."""

_CLASSES: Final = tuple(Traffic)


@dataclass(slots=True)
class _Queue:
    """Frames of one traffic class for one peer. Those `in_flight` are acknowledged up to `offset`."""

    frames: deque[tuple[bytes, set[Hashable]]] = field(default_factory=deque)
    size_bytes: int = 0
    contents: set[Hashable] = field(default_factory=set)
    in_flight: list[tuple[bytes, set[Hashable]]] = field(default_factory=list)
    offset: int = 0

    def next_piece(self, max_bytes: int) -> tuple[bytes, int]:
        """Return the next piece, and the total size of the frames that it is part of. Small frames share a piece."""
        if not self.in_flight:
            free_bytes = max_bytes
            while self.frames and (not self.in_flight or len(self.frames[0][0]) <= free_bytes):
                free_bytes -= len(self.frames[0][0])
                self.in_flight.append(self.frames.popleft())
        joined = b"".join(frame for frame, _ in self.in_flight)
        return joined[self.offset : self.offset + max_bytes], len(joined)

    def acknowledge(self, piece_bytes: int, total: int) -> None:
        self.offset += piece_bytes
        if self.offset == total:
            self.contents.difference_update(*(contents for _, contents in self.in_flight))
            self.size_bytes -= total
            self.in_flight, self.offset = [], 0


@dataclass(slots=True)
class _Peer:
    """Both directions to one peer. `awaited_ack` is empty while no piece is in transit."""

    agreed_at: float
    queues: list[_Queue] = field(default_factory=lambda: [_Queue() for _ in _CLASSES])
    reassembly_buffers: list[bytearray] = field(default_factory=lambda: [bytearray() for _ in _CLASSES])
    piece_bytes: int = SMALLEST_PIECE_BYTES
    min_round_trip_s: float = inf
    awaited_ack: bytes = b""
    sent_at: float = 0
    sent_bytes: int = 0

    def adjust_piece_size(self, round_s: float) -> None:
        """Move the piece size towards the target delay, by a factor of two at most."""
        self.min_round_trip_s = min(self.min_round_trip_s, round_s)
        factor = max(0.5, 2 * TARGET_DELAY_S / (TARGET_DELAY_S + round_s - self.min_round_trip_s))
        # Growth starts from what was sent, which may be the short end of a frame.
        size = self.piece_bytes * factor if factor < 1 else max(self.piece_bytes, self.sent_bytes * factor)
        self.piece_bytes = min(max(int(size), SMALLEST_PIECE_BYTES), LARGEST_PIECE_BYTES)


class Pacer:
    """One office's flow control. `send` publishes a packet to a peer, or to all; `now` is in monotonic seconds."""

    def __init__(self, send: Callable[[OfficeId | None, bytes], None]) -> None:
        self._send = send
        self._peers: dict[OfficeId, _Peer] = {}
        self.last_transfer_at = -inf
        """When a piece of a large frame last arrived or was acknowledged."""
        self.dropped_count = 0
        """Frames dropped from a full or stalled queue."""

    def is_paced(self, office: OfficeId) -> bool:
        """Whether large frames for this peer go through `put`."""
        return office in self._peers

    def is_sending(self, office: OfficeId, traffic: Traffic) -> bool:
        """Whether frames of this class are still on their way to this peer."""
        return office in self._peers and self._peers[office].queues[_CLASSES.index(traffic)].size_bytes > 0

    def put(self, office: OfficeId, traffic: Traffic, frame: bytes, contents: set[Hashable], now: float) -> None:
        """Queue a frame, unless all its `contents` are queued: retransmissions would otherwise fill the link."""
        queue = self._peers[office].queues[_CLASSES.index(traffic)]
        new_contents = contents - queue.contents
        if not new_contents:
            return
        if queue.size_bytes + len(frame) > MAX_PACED_BYTES:
            self.dropped_count += 1
            return
        queue.frames.append((frame, new_contents))
        queue.contents |= new_contents
        queue.size_bytes += len(frame)
        self._send_piece(office, now)

    def tick(self, now: float, *, is_slow: bool) -> None:
        """Announce a slow link, and expire unacknowledged pieces and old agreements. Call it every few seconds."""
        if is_slow:
            self._send(None, HEADER.pack(MAGIC, SLOW, 0, 0, 0))
        for office, peer in tuple(self._peers.items()):
            if peer.awaited_ack and now - peer.sent_at > ACK_TIMEOUT_S:
                self.drop_queued(office)
            if not peer.awaited_ack and now - peer.agreed_at > AGREEMENT_LASTS_S:
                del self._peers[office]

    def drop_queued(self, office: OfficeId) -> None:
        """Drop the frames for a peer that has disconnected or does not answer."""
        if peer := self._peers.get(office):
            self.dropped_count += sum(len(queue.frames) + len(queue.in_flight) for queue in peer.queues)
            peer.queues = [_Queue() for _ in _CLASSES]
            peer.awaited_ack, peer.piece_bytes = b"", SMALLEST_PIECE_BYTES

    def receive(self, office: OfficeId, packet: bytes, now: float) -> bytes:
        """Handle a packet that begins with MAGIC. Returns the frames that it completes, if any."""
        if len(packet) < HEADER.size:
            return b""
        _, kind, traffic, offset, total = HEADER.unpack_from(packet)
        if traffic >= len(_CLASSES) or total > MAX_FRAME_BYTES:
            return b""
        peer = self._peers[office] = self._peers.get(office) or _Peer(now)
        if kind in {SLOW, AGREED}:
            peer.agreed_at = now
            if kind == SLOW:
                self._send(office, HEADER.pack(MAGIC, AGREED, 0, 0, 0))
        elif kind == PIECE:
            if len(packet) - HEADER.size < total:
                self.last_transfer_at = now
            self._send(office, HEADER.pack(MAGIC, ACK, traffic, offset, total))
            return _reassemble(peer.reassembly_buffers[traffic], packet[HEADER.size :], offset, total)
        elif packet == peer.awaited_ack:
            if peer.sent_bytes < total:
                self.last_transfer_at = now
            peer.awaited_ack = b""
            peer.queues[traffic].acknowledge(peer.sent_bytes, total)
            peer.adjust_piece_size(now - peer.sent_at)
            self._send_piece(office, now)
        return b""

    def _send_piece(self, office: OfficeId, now: float) -> None:
        """Send a piece of the most urgent class, unless one is in transit."""
        peer = self._peers[office]
        for traffic, queue in enumerate(peer.queues):
            if queue.size_bytes and not peer.awaited_ack:
                piece, total = queue.next_piece(peer.piece_bytes)
                peer.awaited_ack = HEADER.pack(MAGIC, ACK, traffic, queue.offset, total)
                peer.sent_at, peer.sent_bytes = now, len(piece)
                self._send(office, HEADER.pack(MAGIC, PIECE, traffic, queue.offset, total) + piece)


def _reassemble(received: bytearray, piece: bytes, offset: int, total: int) -> bytes:
    if offset == 0:
        received.clear()
    if offset != len(received) or offset + len(piece) > total:
        return b""
    received += piece
    if len(received) < total:
        return b""
    frames = bytes(received)
    received.clear()
    return frames
