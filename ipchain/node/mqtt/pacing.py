"""Flow control for slow links, so that large frames do not hold up heartbeats and votes.

An office has one TCP connection. At 256 kbit/s a full frame blocks it for 8 s, and socket buffers and the broker queue
many more. So if either of two offices has a slow link, large messages between them wait in a `SendQueue` and travel in
pieces. One piece is in transit at a time, sized to take about `TARGET_DELAY_US`, and small frames overtake the rest.

An office with a slow link broadcasts SLOW periodically, and peers answer AGREED. All other pairs, including those with
a version that does not answer, exchange whole frames.

The packets are unsigned. Reassembled frames are verified like any other, so a forged packet can only delay or lose
messages, or hold a timeout for a limited time. Lost pieces are not repeated: protocols retransmit.

Not here: measuring the link (`echo`), the order of messages (`office.send_queue`).
"""

from collections import deque
from collections.abc import Callable
from dataclasses import dataclass, field
from struct import Struct
from typing import Final

from ipchain.consensus.core import Message
from ipchain.foundation.names import SECOND, Micros, OfficeId
from ipchain.ledger.transaction import SignedTransaction
from ipchain.node.wire.limits import KIB, MAX_FRAME_BYTES
from ipchain.node.wire.node_messages import NODE_MESSAGES
from ipchain.office.mempool import BATCH_BYTES
from ipchain.office.send_queue import TARGET_DELAY_US, Outgoing, SendQueue, Traffic
from ipchain.office.timer_holding import HOLD_AFTER_TRANSFER_US

MAGIC: Final = b"ipcp"
SLOW, AGREED, PIECE, ACK = range(4)
HEADER: Final = Struct(">4sBBII")
"""Magic, packet type, traffic class, the piece's offset, and the size of the frames that it is part of."""

SMALLEST_PIECE_BYTES: Final = KIB
LARGEST_PIECE_BYTES: Final = 128 * KIB

PIECES_PER_RELAY: Final = 4
"""A short relay wastes a round trip on its last piece; a long one carries entries that are committed meanwhile."""

ACK_TIMEOUT_US: Final[Micros] = 5 * SECOND
AGREEMENT_LASTS_US: Final[Micros] = 60 * SECOND

_CLASSES: Final = tuple(Traffic)
_LONG_AGO: Final[Micros] = -(1 << 62)


@dataclass(slots=True)
class _Transfer:
    """Messages that travel together. Their `frames` are acknowledged up to `offset`."""

    messages: list[Outgoing] = field(default_factory=list)
    frames: bytes = b""
    offset: int = 0


@dataclass(slots=True)
class _Peer:
    """Both directions to one peer. `awaited_ack` is empty while no piece is in transit.

    Each traffic class has its own `transfers` and reassembly buffer, so that it can interrupt a less urgent one.
    """

    office: OfficeId
    queue: SendQueue
    agreed_at: Micros
    transfers: list[deque[_Transfer]] = field(default_factory=lambda: [deque() for _ in _CLASSES])
    reassembly_buffers: list[bytearray] = field(default_factory=lambda: [bytearray() for _ in _CLASSES])
    piece_bytes: int = SMALLEST_PIECE_BYTES
    min_round_trip_us: Micros = ACK_TIMEOUT_US
    awaited_ack: bytes = b""
    sent_at: Micros = 0
    sent_bytes: int = 0
    acknowledged_at: Micros = _LONG_AGO
    large_piece_acknowledged_at: Micros = _LONG_AGO
    """When it last acknowledged a piece of a large protocol message."""

    def has_queued(self, traffic: Traffic) -> bool:
        """Return whether a message of this class, or a more urgent one, waits."""
        if traffic is Traffic.CLIENT:
            return self.queue.next_priority is not None
        return self.queue.has_waiting(traffic)

    def adjust_piece_size(self, round_trip_us: Micros) -> None:
        """Move the piece size towards the target delay beyond the shortest round trip, by a factor of two at most."""
        self.min_round_trip_us = min(self.min_round_trip_us, round_trip_us)
        factor = max(0.5, 2 * TARGET_DELAY_US / (TARGET_DELAY_US + round_trip_us - self.min_round_trip_us))
        # Growth starts from what was sent, which may be the short end of a frame.
        size = self.piece_bytes * factor if factor < 1 else max(self.piece_bytes, self.sent_bytes * factor)
        self.piece_bytes = min(max(int(size), SMALLEST_PIECE_BYTES), LARGEST_PIECE_BYTES)


class Pacer:
    """One office's flow control. It implements `timer_holding.Transfers`.

    `send` publishes a packet to a peer, or to all. `seal` signs a message when it leaves the queue, and returns an
    empty frame if it cannot be sent.
    """

    def __init__(
        self,
        peer_count: int,
        send: Callable[[OfficeId | None, bytes], None],
        seal: Callable[[Message, OfficeId], bytes],
        is_committed: Callable[[SignedTransaction], bool],
    ) -> None:
        self._peer_count = peer_count
        self._send = send
        self._seal = seal
        self._is_committed = is_committed
        self._peers: dict[OfficeId, _Peer] = {}
        self._large_piece_received_at = _LONG_AGO
        self._latest_transferred: Outgoing | None = None
        self.transfer_count = 0
        self.dropped_count = 0
        """Messages dropped from a full or stalled queue."""

    def is_paced(self, office: OfficeId) -> bool:
        """Return whether large messages for this peer go through `put`."""
        return office in self._peers

    def put(self, now: Micros, office: OfficeId, outgoing: Outgoing) -> None:
        """Queue a message for a paced peer."""
        peer = self._peers[office]
        if not peer.queue.put(now, outgoing):
            self.dropped_count += 1
        self._send_piece(now, peer)

    def has_backlog(self, now: Micros) -> bool:
        """Return whether consensus messages wait in the queues for most peers. Silent peers do not count."""
        answering_peers = (peer for peer in self._peers.values() if now < peer.acknowledged_at + ACK_TIMEOUT_US)
        return 2 * sum(peer.queue.has_waiting(Traffic.CONSENSUS) for peer in answering_peers) > self._peer_count

    def is_transferring(self, now: Micros) -> bool:
        """Return whether a large protocol message is arriving, or leaving for most peers, or was a moment ago."""
        since = now - HOLD_AFTER_TRANSFER_US
        receiver_count = sum(peer.large_piece_acknowledged_at > since for peer in self._peers.values())
        return self._large_piece_received_at > since or 2 * receiver_count > self._peer_count

    def tick(self, now: Micros, *, is_slow: bool) -> None:
        """Announce a slow link, and expire unacknowledged pieces and old agreements. Call it every few seconds."""
        if is_slow:
            self._send(None, HEADER.pack(MAGIC, SLOW, 0, 0, 0))
        for office, peer in tuple(self._peers.items()):
            if peer.awaited_ack and now - peer.sent_at > ACK_TIMEOUT_US:
                self.drop_queued(office)
            if not peer.awaited_ack and now - peer.agreed_at > AGREEMENT_LASTS_US:
                del self._peers[office]

    def drop_queued(self, office: OfficeId) -> None:
        """Drop the messages for a peer that has disconnected or does not answer, and forget what it acknowledged."""
        peer = self._peers.get(office)
        if peer is None:
            return
        self.dropped_count += peer.queue.queued_count
        peer.queue = SendQueue(self._is_committed)
        for transfers in peer.transfers:
            self.dropped_count += sum(len(transfer.messages) for transfer in transfers)
            transfers.clear()
        peer.awaited_ack = b""
        peer.piece_bytes = SMALLEST_PIECE_BYTES

    def receive(self, now: Micros, office: OfficeId, packet: bytes) -> bytes:
        """Handle a packet that begins with MAGIC. Return the frames that it completes, if any."""
        if len(packet) < HEADER.size:
            return b""
        _, kind, class_index, offset, total = HEADER.unpack_from(packet)
        if class_index >= len(_CLASSES) or total > MAX_FRAME_BYTES:
            return b""
        if office not in self._peers:
            self._peers[office] = _Peer(office, SendQueue(self._is_committed), now)
        peer = self._peers[office]

        if kind in {SLOW, AGREED}:
            peer.agreed_at = now
            if kind == SLOW:
                self._send(office, HEADER.pack(MAGIC, AGREED, 0, 0, 0))
        elif kind == PIECE:
            piece = packet[HEADER.size :]
            if _is_part_of_large_protocol_message(class_index, len(piece), total):
                self._large_piece_received_at = now
                self.transfer_count += offset == 0
            self._send(office, HEADER.pack(MAGIC, ACK, class_index, offset, total))
            return _reassemble(peer.reassembly_buffers[class_index], piece, offset, total)
        elif packet == peer.awaited_ack:
            self._handle_ack(now, peer, class_index)
            self._send_piece(now, peer)
        return b""

    def _handle_ack(self, now: Micros, peer: _Peer, class_index: int) -> None:
        peer.awaited_ack = b""
        peer.acknowledged_at = now
        peer.adjust_piece_size(now - peer.sent_at)

        transfer = peer.transfers[class_index][0]
        total = len(transfer.frames)
        if _is_part_of_large_protocol_message(class_index, peer.sent_bytes, total):
            peer.large_piece_acknowledged_at = now
            if transfer.offset == 0 and transfer.messages[0] is not self._latest_transferred:
                self._latest_transferred = transfer.messages[0]
                self.transfer_count += 1
        transfer.offset += peer.sent_bytes
        if transfer.offset < total:
            return

        peer.transfers[class_index].popleft()
        was_burden = peer.sent_bytes < total or any(peer.transfers) or peer.has_queued(Traffic.CLIENT)
        for outgoing in transfer.messages:
            # A node repeats its messages only while an answer is missing, and may give up before the timeout ends.
            if was_burden and not isinstance(outgoing.message, NODE_MESSAGES):
                peer.queue.start_timeout(outgoing, now, is_acknowledged=True)
            else:
                peer.queue.forget(outgoing)

    def _send_piece(self, now: Micros, peer: _Peer) -> None:
        """Send a piece of the most urgent class, unless one is in transit."""
        if peer.awaited_ack:
            return
        for class_index, transfers in enumerate(peer.transfers):
            if not transfers:
                transfers.extend(self._take_transfers(peer, _CLASSES[class_index]))
            if transfers:
                transfer = transfers[0]
                piece = transfer.frames[transfer.offset : transfer.offset + peer.piece_bytes]
                position = (class_index, transfer.offset, len(transfer.frames))
                peer.awaited_ack = HEADER.pack(MAGIC, ACK, *position)
                peer.sent_at = now
                peer.sent_bytes = len(piece)
                self._send(peer.office, HEADER.pack(MAGIC, PIECE, *position) + piece)
                return

    def _take_transfers(self, peer: _Peer, traffic: Traffic) -> list[_Transfer]:
        """Seal queued messages until they fill a piece. Frames that fit into the piece share a transfer."""
        transfers: list[_Transfer] = []
        free_bytes = peer.piece_bytes
        while free_bytes > 0 and peer.has_queued(traffic):
            outgoing = peer.queue.take(min(PIECES_PER_RELAY * peer.piece_bytes, BATCH_BYTES))
            if outgoing is None:
                break
            frame = self._seal(outgoing.message, peer.office)
            if not frame:
                peer.queue.forget(outgoing)
                continue
            if not transfers or len(frame) > free_bytes:
                transfers.append(_Transfer())
            transfers[-1].messages.append(outgoing)
            transfers[-1].frames += frame
            free_bytes -= len(frame)
        return transfers


def _is_part_of_large_protocol_message(class_index: int, piece_bytes: int, total: int) -> bool:
    return _CLASSES[class_index] is not Traffic.CLIENT and piece_bytes < total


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
