"""The messages that wait for a slow link to one peer, and the rule that keeps retransmissions from filling it.

Offices retransmit on timers that know nothing of the link. The queue drops such a retransmission while its content is
still queued or in transit, and for a timeout afterwards. That timeout is long if the peer acknowledged the content.
Otherwise it starts short and doubles with every loss, like TCP's retransmission timer (RFC 6298, section 5). Dropping
is safe, because every protocol tolerates lost messages.

Not here: when the link can take the next message (`node.mqtt.pacing`, `scenario.driver.flow_control`).
"""

from collections import deque
from collections.abc import Callable, Hashable, Sequence
from enum import Enum
from typing import Final, NamedTuple

from ipchain.consensus.core import Message
from ipchain.consensus.raft.messages import AppendEntries
from ipchain.foundation.encoding import digest_of, size_bytes
from ipchain.foundation.names import MILLISECOND, SECOND, Micros
from ipchain.ledger.transaction import SignedTransaction
from ipchain.office.messages import Relay, RelayProbe
from ipchain.office.relay import MAX_RELAYED_ENTRIES

SMALL_MESSAGE_BYTES: Final = 1024
"""Messages up to this size, such as heartbeats and votes, overtake larger ones."""

TARGET_DELAY_US: Final[Micros] = 250 * MILLISECOND
"""The longest that large messages may delay a small one: a quarter of Raft's default election timeout."""

FIRST_TIMEOUT_US: Final[Micros] = 2 * SECOND
MAX_TIMEOUT_US: Final[Micros] = 16 * SECOND
"""The bounds of the retransmission timeout after a loss. It counts from the end of the transmission."""

DELIVERED_TIMEOUT_US: Final[Micros] = 30 * SECOND
"""The timeout after an acknowledged transmission. It is finite, because the peer's protocol may have refused it."""

MAX_QUEUED_BYTES: Final = 16 * 1024 * 1024
"""Per peer: twice Raft's window. Relayed entries do not count, because the mempool bounds the uncommitted ones."""

PRUNE_ABOVE_ENTRIES: Final = 1024
"""If more relayed entries wait, the committed ones are removed: blocks may keep them from their turn for ever."""

_STILL_QUEUED: Final[Micros] = 1 << 62


class Traffic(Enum):
    """The priority class of a message; the first is served first."""

    CONSENSUS = "consensus"
    SYNC = "sync"
    CLIENT = "client"


_RETRANSMISSION_PRIORITY: Final = 0
"""A lost consensus message goes first, because the peer cannot use those after it."""

_PRIORITIES: Final = {Traffic.CONSENSUS: 1, Traffic.SYNC: 2, Traffic.CLIENT: 3}
_RELAY_PRIORITY: Final = 4


class Outgoing(NamedTuple):
    """A message for a slow link. `contents` identify what it carries, however a retransmission groups it."""

    message: Message
    traffic: Traffic
    size_bytes: int
    contents: tuple[Hashable, ...]


class _Attempt(NamedTuple):
    """The latest transmission of one content: when the next may be queued, and how many in a row were lost."""

    resend_at: Micros
    loss_count: int


def may_overtake(message: Message, message_bytes: int) -> bool:
    """Return whether a message bypasses the queue.

    Entries never do, because many small messages fill a link as a large one does. Nor does a probe, or it
    would report the queued entries as lost.
    """
    return message_bytes <= SMALL_MESSAGE_BYTES and type(message) not in {Relay, RelayProbe, AppendEntries}


def prepare_outgoing(message: Message, traffic: Traffic) -> Outgoing:
    """Measure a message and identify its contents, once for all its receivers."""
    contents: tuple[Hashable, ...]
    if type(message) is Relay:
        contents = tuple(entry.digest for entry in message.entries)
    elif type(message) is RelayProbe:
        contents = ()  # its repetition is a new question
    elif type(message) is AppendEntries:
        first_index = message.previous_index + 1
        contents = tuple((message.term, index) for index in range(first_index, first_index + len(message.entries)))
    else:
        contents = (digest_of(message),)
    return Outgoing(message, traffic, size_bytes(message), contents)


class SendQueue:
    """The queue for one peer. Call `start_timeout` or `forget` for every message that `take` returns.

    Relayed entries wait one by one, so that those which are committed meanwhile (`is_committed`) are never sent.
    """

    __slots__ = ("_attempts", "_entries", "_is_committed", "_lanes", "_prune_at_size", "_queued_bytes", "_settles_at")

    def __init__(self, is_committed: Callable[[SignedTransaction], bool]) -> None:
        self._is_committed = is_committed
        self._lanes: list[deque[Outgoing]] = [deque() for _ in range(_RELAY_PRIORITY)]
        """The messages of each priority."""
        self._entries: deque[SignedTransaction] = deque()
        self._queued_bytes = 0
        self._attempts: dict[Hashable, _Attempt] = {}
        self._prune_at_size = 0
        self._settles_at: Micros = 0
        """From this time on, no earlier transmission affects a new one."""

    @property
    def next_priority(self) -> int | None:
        """The priority of the next message, 0 being the highest; None if the queue is empty."""
        for priority, lane in enumerate(self._lanes):
            if lane:
                return priority
        return _RELAY_PRIORITY if self._entries else None

    @property
    def queued_count(self) -> int:
        """The number of waiting messages and relayed entries."""
        return sum(map(len, self._lanes)) + len(self._entries)

    def has_waiting(self, traffic: Traffic) -> bool:
        """Return whether a message of this class, or a more urgent one, waits. Relayed entries do not count."""
        return any(self._lanes[: _PRIORITIES[traffic] + 1])

    def is_idle(self, now: Micros) -> bool:
        """Return whether the queue is empty and its timeouts are long over, so that it can be discarded."""
        return now >= self._settles_at and self.next_priority is None

    def put(self, now: Micros, outgoing: Outgoing) -> bool:
        """Queue a message, unless it only repeats recent ones. Return False if it is dropped for lack of room."""
        self._prune(now)
        message = outgoing.message
        if type(message) is Relay:
            for entry in message.entries:
                if self._is_due(now, entry.digest):
                    self._mark_queued(entry.digest)
                    self._entries.append(entry)
            return True
        if type(message) is RelayProbe and (self._entries or self._lanes[_PRIORITIES[Traffic.CLIENT]]):
            return True  # the office probes again

        due_contents = [content for content in outgoing.contents if self._is_due(now, content)]
        if outgoing.contents and not due_contents:
            return True
        if self._queued_bytes + outgoing.size_bytes > MAX_QUEUED_BYTES:
            return False

        self._lanes[self._choose_priority(outgoing.traffic, due_contents)].append(outgoing)
        for content in due_contents:
            self._mark_queued(content)
        self._queued_bytes += outgoing.size_bytes
        return True

    def take(self, max_relay_bytes: int) -> Outgoing | None:
        """Remove and return the most urgent message; None if there is none. A relay has at least one entry."""
        for lane in self._lanes:
            if lane:
                self._queued_bytes -= lane[0].size_bytes
                return lane.popleft()

        entries: list[SignedTransaction] = []
        free_bytes = max_relay_bytes
        while self._entries and len(entries) < MAX_RELAYED_ENTRIES:
            if entries and len(self._entries[0].body) > free_bytes:
                break
            entry = self._entries.popleft()
            if self._is_committed(entry):
                self._attempts.pop(entry.digest, None)
            else:
                entries.append(entry)
                free_bytes -= len(entry.body)
        return prepare_outgoing(Relay(tuple(entries)), Traffic.CLIENT) if entries else None

    def start_timeout(self, outgoing: Outgoing, sent_at: Micros, *, is_acknowledged: bool) -> None:
        """Start the retransmission timeout of a message whose transmission ends at `sent_at`."""
        # Raft repeats an append that has arrived only if the follower refused it, which is as good as a loss.
        is_delivered = is_acknowledged and type(outgoing.message) is not AppendEntries
        for content in outgoing.contents:
            if is_delivered:
                self._attempts[content] = _Attempt(sent_at + DELIVERED_TIMEOUT_US, 0)
                continue
            loss_count = self._count_losses(content)
            timeout_us = min(FIRST_TIMEOUT_US << loss_count, MAX_TIMEOUT_US)
            self._attempts[content] = _Attempt(sent_at + timeout_us, loss_count + 1)
        self._settles_at = max(self._settles_at, sent_at + DELIVERED_TIMEOUT_US)

    def forget(self, outgoing: Outgoing) -> None:
        """Allow a retransmission at once, because this message did not burden the link."""
        for content in outgoing.contents:
            self._attempts.pop(content, None)

    def _is_due(self, now: Micros, content: Hashable) -> bool:
        attempt = self._attempts.get(content)
        return attempt is None or attempt.resend_at <= now

    def _count_losses(self, content: Hashable) -> int:
        attempt = self._attempts.get(content)
        return 0 if attempt is None else attempt.loss_count

    def _choose_priority(self, traffic: Traffic, contents: Sequence[Hashable]) -> int:
        if traffic is not Traffic.CONSENSUS:
            return _PRIORITIES[traffic]
        if any(map(self._count_losses, contents)):
            return _RETRANSMISSION_PRIORITY
        was_delivered = any(content in self._attempts for content in contents)
        return _PRIORITIES[Traffic.SYNC if was_delivered else traffic]

    def _mark_queued(self, content: Hashable) -> None:
        self._attempts[content] = _Attempt(_STILL_QUEUED, self._count_losses(content))

    def _prune(self, now: Micros) -> None:
        """Forget old attempts whenever their number has doubled, which keeps the cost per message constant."""
        if len(self._attempts) <= self._prune_at_size:
            return
        if len(self._entries) > PRUNE_ABOVE_ENTRIES:
            self._drop_committed_entries()
        self._attempts = {
            content: attempt for content, attempt in self._attempts.items() if now < attempt.resend_at + MAX_TIMEOUT_US
        }
        self._prune_at_size = 2 * len(self._attempts)

    def _drop_committed_entries(self) -> None:
        entries, self._entries = self._entries, deque()
        for entry in entries:
            if self._is_committed(entry):
                self._attempts.pop(entry.digest, None)
            else:
                self._entries.append(entry)
