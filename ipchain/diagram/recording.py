"""Records what a trace omits: the contents of messages, who read which, and which input caused which.

Only a run that is repeated for its diagram has a recording. For a long run it keeps only the latest entries before
each of the given `moments`, the times of the violations.
"""

from collections import deque
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field
from typing import Final

from msgspec import Struct

from ipchain.adversary.lies import Lie
from ipchain.consensus.core import Message
from ipchain.names import Height, Micros, OfficeId
from ipchain.trace import (
    NEVER,
    BlockCommitted,
    Event,
    LeaderChosen,
    OfficeHalted,
    OfficeStarted,
    QuorumReached,
    Rejected,
    VoteCast,
)

MAX_RECORDED: Final = 60_000
"""The most deliveries and events that are kept before each moment."""


@dataclass(slots=True, eq=False)
class Step:
    """One input that an office handles: the message `cause`, or another input such as a timer.

    `place` is its position in the order of all that is recorded. `has_changed` is True if the office wrote a record,
    voted or became leader; `committed` are the heights that it committed.
    """

    place: int
    at_us: Micros
    cause: "Copy | None" = None
    has_changed: bool = False
    committed: tuple[Height, ...] = ()


@dataclass(slots=True, eq=False)
class Copy:
    """The delivery of a message to one office. `read` is the step that handled it; `refusal` is why it was refused."""

    send: "Send"
    receiver: OfficeId
    arrival_us: Micros
    is_lost: bool = False
    read: Step | None = None
    refusal: str = ""


@dataclass(slots=True, eq=False)
class Send:
    """A message that an office sent, or that a Byzantine office withheld."""

    place: int
    at_us: Micros
    office: OfficeId
    message: Message
    step: Step
    lie: Lie | None = None
    copies: list[Copy] = field(default_factory=list)


@dataclass(slots=True, eq=False)
class DiagramEvent:
    """An event of the trace or a sentence (`what`). `office` is None for an event of the whole run."""

    place: int
    at_us: Micros
    office: OfficeId | None
    what: Event | str
    step: Step


_NO_STEP: Final = Step(0, 0)


def unwrap_message(message: Message) -> Struct:
    """Return a plugin's own message without the struct that carries it; any other message as it is."""
    body = getattr(message, "body", None)
    return body if message.__struct_fields__ == ("body",) and isinstance(body, Struct) else message


class Recording:
    """The record of one ledger, to which its hosts report. `lies` is the list that `record_lies` fills."""

    def __init__(self, lies: list[Lie] | None = None, moments: Iterable[Micros] = ()) -> None:
        self.copies_sent = 0
        self.is_whole = True
        """False once it has dropped old entries."""
        self._lies = [] if lies is None else lies
        self._pending_lies: dict[tuple[OfficeId, OfficeId, int], Lie] = {}
        self._moments = sorted(moments, reverse=True)
        self._before_moments: list[Send | DiagramEvent] = []
        self._last_dropped: dict[tuple[type, str | None], DiagramEvent] = {}
        """Of the events that were dropped, the last of each kind for each office or fault."""
        self._latest: deque[Send | DiagramEvent] = deque()
        self._size = self._position = 0
        self._steps: dict[OfficeId, Step] = {}
        self._in_flight: dict[tuple[OfficeId, OfficeId, int], list[Copy]] = {}

    @property
    def entries(self) -> list[Send | DiagramEvent]:
        """All entries that were kept, in order."""
        return sorted(
            (*self._before_moments, *self._last_dropped.values(), *self._latest), key=lambda entry: entry.place
        )

    def begins(self, now: Micros, office: OfficeId) -> Step:
        """Record that the office takes its next input."""
        self._record_lies(now)
        self._position += 1
        step = self._steps[office] = Step(self._position, now)
        return step

    def reads(self, now: Micros, sender: OfficeId, receiver: OfficeId, message: Message) -> None:
        """Record that the receiver takes a message as its input."""
        step = self.begins(now, receiver)
        if copy := self._take_in_flight(sender, receiver, message):
            copy.read, step.cause = step, copy

    def record_loss(self, sender: OfficeId, receiver: OfficeId, message: Message) -> None:
        """Record that a message in flight is dropped."""
        if copy := self._take_in_flight(sender, receiver, message):
            copy.is_lost = True

    def changes(self, office: OfficeId) -> None:
        """Record that the office writes to its log."""
        if step := self._steps.get(office):
            step.has_changed = True

    def sends(
        self, now: Micros, sender: OfficeId, message: Message, receivers: Sequence[OfficeId], arrivals: Sequence[Micros]
    ) -> None:
        """Record that the office sends a message. An arrival of NEVER means that this copy is lost at once."""
        self._record_lies(now)
        if not receivers:
            return
        send = self._send(now, sender, message, self._pending_lies.pop((sender, receivers[0], id(message)), None))
        for receiver, arrival in zip(receivers, arrivals, strict=True):
            send.copies.append(Copy(send, receiver, arrival, is_lost=arrival == NEVER))
            if arrival != NEVER:
                self._in_flight.setdefault((sender, receiver, id(message)), []).append(send.copies[-1])
        self.copies_sent += len(receivers)
        self._add(send)

    def observe(self, now: Micros, event: Event | str, office: OfficeId | None = None) -> None:
        """Record an event of the trace, or a sentence about this office."""
        office = getattr(event, "office", office)
        if isinstance(event, OfficeStarted):
            self.begins(now, event.office)
        step = self._steps.get(office, _NO_STEP) if office else _NO_STEP
        if step is not _NO_STEP:
            if isinstance(event, BlockCommitted | QuorumReached):
                step.committed += (event.height,)
            elif isinstance(event, VoteCast | LeaderChosen):
                step.has_changed = True
            elif isinstance(event, Rejected) and (cause := step.cause) is not None:
                # One input may also make the office refuse messages that it had put aside.
                is_about_cause = (event.sender, event.kind) == (cause.send.office, type(cause.send.message).__name__)
                if is_about_cause:
                    cause.refusal = event.reason
        self._position += 1
        self._add(DiagramEvent(self._position, now, office, event, step))

    def record_error(self, error: str) -> DiagramEvent:
        """Record that the latest input raised an error."""
        office, step = max(self._steps.items(), key=lambda item: item[1].place)
        self._position += 1
        event = DiagramEvent(self._position, step.at_us, office, OfficeHalted(office, error), step)
        self._add(event)
        return event

    def _send(self, now: Micros, sender: OfficeId, message: Message, lie: Lie | None) -> Send:
        self._position += 1
        return Send(self._position, now, sender, message, self._steps.get(sender, _NO_STEP), lie)

    def _record_lies(self, now: Micros) -> None:
        for lie in self._lies:
            if lie.told is not None:
                self._pending_lies[lie.office, lie.to, id(lie.told)] = lie
            elif lie.truth is not None:
                send = self._send(now, lie.office, lie.truth, lie)
                send.copies.append(Copy(send, lie.to, NEVER, is_lost=True))
                self._add(send)
        self._lies.clear()

    def _take_in_flight(self, sender: OfficeId, receiver: OfficeId, message: Message) -> Copy | None:
        """Remove a copy from those in flight. If the same object is in flight twice, take the one due first."""
        key = (sender, receiver, id(message))
        copies = self._in_flight.get(key)
        if not copies:
            return None
        first = min(copies, key=lambda copy: copy.arrival_us)
        copies.remove(first)
        if not copies:
            del self._in_flight[key]
        return first

    def _add(self, entry: Send | DiagramEvent) -> None:
        while self._moments and self._moments[-1] < entry.at_us:
            self._moments.pop()
            self._before_moments += self._latest
            self._latest.clear()
            self._size = 0
        self._latest.append(entry)
        self._size += len(entry.copies) if isinstance(entry, Send) else 1
        while self._size > MAX_RECORDED:
            self.is_whole = False
            dropped = self._latest.popleft()
            self._size -= len(dropped.copies) if isinstance(dropped, Send) else 1
            if isinstance(dropped, Send):
                dropped.step, dropped.copies = _NO_STEP, []  # or later messages would keep all their causes in memory
            else:
                self._last_dropped[type(dropped.what), getattr(dropped.what, "fault", dropped.office)] = dropped
