"""The bounded queues of verified messages.

Consensus is served before sync, and sync before clients. Within a class peers take turns, and each peer's messages keep
their order. A full client queue drops its oldest message, because clients retry; the others drop the newest, to keep
the order. Every drop is counted.
"""

from collections import Counter, deque
from dataclasses import dataclass

from ipchain.consensus.core import Message
from ipchain.foundation.names import OfficeId
from ipchain.node.wire.limits import MAX_QUEUED, MAX_QUEUED_BYTES
from ipchain.office.send_queue import Traffic


@dataclass(frozen=True, slots=True)
class Envelope:
    """A message whose sender is known: signed by it, for this office, in this epoch, seen for the first time.

    `is_broadcast` is False when the message was meant for this office alone. `size_bytes` is the frame's.
    """

    sender: OfficeId
    is_broadcast: bool
    kind: str
    traffic: Traffic
    message: Message
    instance: int
    sequence: int
    size_bytes: int


class Inbox:
    """Envelopes by class and peer."""

    __slots__ = ("_queues_by_traffic", "drop_counts")

    def __init__(self) -> None:
        self._queues_by_traffic = {traffic: _RoundRobin() for traffic in Traffic}
        self.drop_counts: Counter[tuple[OfficeId, Traffic]] = Counter()
        """How many envelopes were lost to full queues, by sender and class."""

    def put(self, envelope: Envelope) -> bool:
        """Queue an envelope. False if it or an older one was dropped."""
        lost = self._queues_by_traffic[envelope.traffic].put(envelope)
        if lost:
            self.drop_counts[envelope.sender, envelope.traffic] += lost
        return not lost

    def take(self) -> Envelope | None:
        """Return the next envelope to handle; None if the inbox is empty."""
        for queues in self._queues_by_traffic.values():
            envelope = queues.take()
            if envelope is not None:
                return envelope
        return None

    def __len__(self) -> int:
        return sum(len(queues) for queues in self._queues_by_traffic.values())

    @property
    def is_half_full(self) -> bool:
        """True if any queue is more than half full."""
        return any(queues.is_half_full for queues in self._queues_by_traffic.values())

    def drop_all(self) -> int:
        """Drop all queued envelopes and return their number."""
        lost = 0
        while (envelope := self.take()) is not None:
            self.drop_counts[envelope.sender, envelope.traffic] += 1
            lost += 1
        return lost

    def measure_queue(self, peer: OfficeId, traffic: Traffic) -> tuple[int, int]:
        """Return the number and total size of the queued envelopes of this peer and class."""
        return self._queues_by_traffic[traffic].measure_queue(peer)


class _RoundRobin:
    """The queues of one class."""

    __slots__ = ("_queues", "_turn_order")

    def __init__(self) -> None:
        self._queues: dict[OfficeId, _Queue] = {}
        self._turn_order: deque[OfficeId] = deque()
        """The peers with queued messages, in round-robin order."""

    def put(self, envelope: Envelope) -> int:
        queue = self._queues.setdefault(envelope.sender, _Queue())
        was_empty = not queue.envelopes
        lost = queue.put(envelope)
        if was_empty:
            self._turn_order.append(envelope.sender)
        return lost

    def take(self) -> Envelope | None:
        if not self._turn_order:
            return None
        peer = self._turn_order.popleft()
        queue = self._queues[peer]
        envelope = queue.take()
        if queue.envelopes:
            self._turn_order.append(peer)
        return envelope

    def __len__(self) -> int:
        return sum(len(queue.envelopes) for queue in self._queues.values())

    @property
    def is_half_full(self) -> bool:
        return any(
            2 * len(queue.envelopes) > MAX_QUEUED or 2 * queue.size_bytes > MAX_QUEUED_BYTES
            for queue in self._queues.values()
        )

    def measure_queue(self, peer: OfficeId) -> tuple[int, int]:
        queue = self._queues.get(peer)
        return (len(queue.envelopes), queue.size_bytes) if queue else (0, 0)


class _Queue:
    """The queue of one peer in one class."""

    __slots__ = ("envelopes", "size_bytes")

    def __init__(self) -> None:
        self.envelopes: deque[Envelope] = deque()
        self.size_bytes = 0

    def put(self, envelope: Envelope) -> int:
        """Queue an envelope, and return how many envelopes were dropped."""
        lost = 0
        while self._is_full_for(envelope):
            lost += 1
            if envelope.traffic is not Traffic.CLIENT:
                return lost
            self.take()
        self.envelopes.append(envelope)
        self.size_bytes += envelope.size_bytes
        return lost

    def _is_full_for(self, envelope: Envelope) -> bool:
        return len(self.envelopes) >= MAX_QUEUED or self.size_bytes + envelope.size_bytes > MAX_QUEUED_BYTES

    def take(self) -> Envelope:
        envelope = self.envelopes.popleft()
        self.size_bytes -= envelope.size_bytes
        return envelope
