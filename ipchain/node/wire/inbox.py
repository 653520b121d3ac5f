"""The bounded queues of verified messages.

Consensus is served before sync, and sync before clients. Within a class peers take turns, and each peer's messages keep
their order. A full client queue drops its oldest message, because clients retry; the others drop the newest, to keep
the order. Every drop is counted.
"""

from collections import Counter, deque
from dataclasses import dataclass

from ipchain.consensus.core import Message
from ipchain.names import OfficeId
from ipchain.node.wire.kinds import Traffic
from ipchain.node.wire.limits import MAX_QUEUED, MAX_QUEUED_BYTES


@dataclass(frozen=True, slots=True)
class Envelope:
    """A message whose sender is known: signed by it, for this office, in this epoch, seen for the first time.

    `to_everyone` is False when the message was meant for this office alone. `size_bytes` is the frame's.
    """

    sender: OfficeId
    to_everyone: bool
    kind: str
    traffic: Traffic
    message: Message
    instance: int
    sequence: int
    size_bytes: int


class Inbox:
    """Envelopes by class and peer."""

    __slots__ = ("_classes", "dropped")

    def __init__(self) -> None:
        self._classes = {traffic: _RoundRobin() for traffic in Traffic}
        self.dropped: Counter[tuple[OfficeId, Traffic]] = Counter()
        """How many envelopes were lost to full queues, by sender and class."""

    def put(self, envelope: Envelope) -> bool:
        """Queue an envelope. False if it or an older one was dropped."""
        lost = self._classes[envelope.traffic].put(envelope)
        if lost:
            self.dropped[envelope.sender, envelope.traffic] += lost
        return not lost

    def take(self) -> Envelope | None:
        """Return the next envelope to handle; None if the inbox is empty."""
        for queues in self._classes.values():
            envelope = queues.take()
            if envelope is not None:
                return envelope
        return None

    def __len__(self) -> int:
        return sum(len(queues) for queues in self._classes.values())

    @property
    def is_half_full(self) -> bool:
        """True if any queue is more than half full."""
        return any(queues.is_half_full for queues in self._classes.values())

    def let_go(self) -> int:
        """Drop all queued envelopes and return their number."""
        lost = 0
        while (envelope := self.take()) is not None:
            self.dropped[envelope.sender, envelope.traffic] += 1
            lost += 1
        return lost

    def waiting(self, peer: OfficeId, traffic: Traffic) -> tuple[int, int]:
        """Return the number and total size of the queued envelopes of this peer and class."""
        return self._classes[traffic].waiting(peer)


class _RoundRobin:
    """The queues of one class."""

    __slots__ = ("_next", "_queues")

    def __init__(self) -> None:
        self._queues: dict[OfficeId, _Queue] = {}
        self._next: deque[OfficeId] = deque()
        """The peers with queued messages, in round-robin order."""

    def put(self, envelope: Envelope) -> int:
        queue = self._queues.setdefault(envelope.sender, _Queue())
        was_empty = not queue.envelopes
        lost = queue.put(envelope)
        if was_empty:
            self._next.append(envelope.sender)
        return lost

    def take(self) -> Envelope | None:
        if not self._next:
            return None
        peer = self._next.popleft()
        queue = self._queues[peer]
        envelope = queue.take()
        if queue.envelopes:
            self._next.append(peer)
        return envelope

    def __len__(self) -> int:
        return sum(len(queue.envelopes) for queue in self._queues.values())

    @property
    def is_half_full(self) -> bool:
        return any(
            2 * len(queue.envelopes) > MAX_QUEUED or 2 * queue.size_bytes > MAX_QUEUED_BYTES
            for queue in self._queues.values()
        )

    def waiting(self, peer: OfficeId) -> tuple[int, int]:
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
