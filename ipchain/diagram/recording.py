"""Notes what a trace leaves out: the contents of messages, who read which, and which input caused which.

Only a run that is played again for its diagram has a recording. A long one keeps what came last before each `moment`.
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

MOST_KEPT: Final = 60_000
"""Copies of messages, and events, before each moment."""


@dataclass(slots=True, eq=False)
class Step:
    """An office handles one input: the message `cause`, or something else. `place` orders all that is recorded.

    `has_changed` is True if it wrote a record, voted or began to lead; `committed` are the heights that it decided.
    """

    place: int
    at_us: Micros
    cause: "Copy | None" = None
    has_changed: bool = False
    committed: tuple[Height, ...] = ()


@dataclass(slots=True, eq=False)
class Copy:
    """A message on its way to one office. `refusal` is the reason that the receiver gave."""

    send: "Send"
    receiver: OfficeId
    arrival_us: Micros
    is_lost: bool = False
    read: Step | None = None
    refusal: str = ""


@dataclass(slots=True, eq=False)
class Send:
    """A message that left its office, or that a liar kept back."""

    place: int
    at_us: Micros
    office: OfficeId
    message: Message
    step: Step
    lie: Lie | None = None
    copies: list[Copy] = field(default_factory=list)


@dataclass(slots=True, eq=False)
class DiagramEvent:
    """An event of the trace, or a sentence. `office` is None for an event of the whole run."""

    place: int
    at_us: Micros
    office: OfficeId | None
    what: Event | str
    step: Step


_NO_STEP: Final = Step(0, 0)


def body_of(message: Message) -> Struct:
    """A plugin's own message, without the struct that carries it; any other message as it is."""
    body = getattr(message, "body", None)
    return body if message.__struct_fields__ == ("body",) and isinstance(body, Struct) else message


class Recording:
    """The hosts of one ledger report to it. `lies` is the list that `recorded_lies` fills."""

    def __init__(self, lies: list[Lie] | None = None, moments: Iterable[Micros] = ()) -> None:
        self.copies_sent = 0
        self.is_whole = True
        """False once it has dropped old entries."""
        self._lies = [] if lies is None else lies
        self._told: dict[tuple[OfficeId, OfficeId, int], Lie] = {}
        self._moments = sorted(moments, reverse=True)
        self._kept: list[Send | DiagramEvent] = []
        self._older: dict[tuple[type, str | None], DiagramEvent] = {}
        """Of the events that were dropped, the last of each kind for each office or fault."""
        self._latest: deque[Send | DiagramEvent] = deque()
        self._size = self._place = 0
        self._steps: dict[OfficeId, Step] = {}
        self._under_way: dict[tuple[OfficeId, OfficeId, int], list[Copy]] = {}

    @property
    def entries(self) -> list[Send | DiagramEvent]:
        """All that it has kept, in order."""
        return sorted((*self._kept, *self._older.values(), *self._latest), key=lambda entry: entry.place)

    def begins(self, now: Micros, office: OfficeId) -> Step:
        """The office takes its next input."""
        self._take_lies(now)
        self._place += 1
        step = self._steps[office] = Step(self._place, now)
        return step

    def reads(self, now: Micros, sender: OfficeId, receiver: OfficeId, message: Message) -> None:
        """The receiver takes a message as its input."""
        step = self.begins(now, receiver)
        if copy := self._arrived(sender, receiver, message):
            copy.read, step.cause = step, copy

    def loses(self, sender: OfficeId, receiver: OfficeId, message: Message) -> None:
        """A message under way is dropped."""
        if copy := self._arrived(sender, receiver, message):
            copy.is_lost = True

    def changes(self, office: OfficeId) -> None:
        """The office writes a record."""
        if step := self._steps.get(office):
            step.has_changed = True

    def sends(
        self, now: Micros, sender: OfficeId, message: Message, receivers: Sequence[OfficeId], arrivals: Sequence[Micros]
    ) -> None:
        """The office sends a message. An arrival of NEVER means that this copy is lost at once."""
        self._take_lies(now)
        if not receivers:
            return
        send = self._send(now, sender, message, self._told.pop((sender, receivers[0], id(message)), None))
        for receiver, arrival in zip(receivers, arrivals, strict=True):
            send.copies.append(Copy(send, receiver, arrival, is_lost=arrival == NEVER))
            if arrival != NEVER:
                self._under_way.setdefault((sender, receiver, id(message)), []).append(send.copies[-1])
        self.copies_sent += len(receivers)
        self._add(send)

    def observe(self, now: Micros, what: Event | str, office: OfficeId | None = None) -> None:
        """An event of the trace, or a sentence on this office."""
        office = getattr(what, "office", office)
        if isinstance(what, OfficeStarted):
            self.begins(now, what.office)
        step = self._steps.get(office, _NO_STEP) if office else _NO_STEP
        if step is not _NO_STEP:
            if isinstance(what, BlockCommitted | QuorumReached):
                step.committed += (what.height,)
            elif isinstance(what, VoteCast | LeaderChosen):
                step.has_changed = True
            elif isinstance(what, Rejected) and (cause := step.cause) is not None:
                # One input may also make the office refuse messages that it had put aside.
                is_it = (what.sender, what.kind) == (cause.send.office, type(cause.send.message).__name__)
                cause.refusal = what.reason if is_it else cause.refusal
        self._place += 1
        self._add(DiagramEvent(self._place, now, office, what, step))

    def ends_with(self, error: str) -> DiagramEvent:
        """The latest input raised an error."""
        office, step = max(self._steps.items(), key=lambda item: item[1].place)
        self._place += 1
        self._add(fact := DiagramEvent(self._place, step.at_us, office, OfficeHalted(office, error), step))
        return fact

    def _send(self, now: Micros, sender: OfficeId, message: Message, lie: Lie | None) -> Send:
        self._place += 1
        return Send(self._place, now, sender, message, self._steps.get(sender, _NO_STEP), lie)

    def _take_lies(self, now: Micros) -> None:
        for lie in self._lies:
            if lie.told is not None:
                self._told[lie.office, lie.to, id(lie.told)] = lie
            elif lie.truth is not None:
                send = self._send(now, lie.office, lie.truth, lie)
                send.copies.append(Copy(send, lie.to, NEVER, is_lost=True))
                self._add(send)
        self._lies.clear()

    def _arrived(self, sender: OfficeId, receiver: OfficeId, message: Message) -> Copy | None:
        """The same object may be under way twice; then this is the copy that was due first."""
        key = (sender, receiver, id(message))
        copies = self._under_way.get(key)
        if not copies:
            return None
        first = min(copies, key=lambda copy: copy.arrival_us)
        copies.remove(first)
        if not copies:
            del self._under_way[key]
        return first

    def _add(self, entry: Send | DiagramEvent) -> None:
        while self._moments and self._moments[-1] < entry.at_us:
            self._moments.pop()
            self._kept += self._latest
            self._latest.clear()
            self._size = 0
        self._latest.append(entry)
        self._size += len(entry.copies) if isinstance(entry, Send) else 1
        while self._size > MOST_KEPT:
            self.is_whole = False
            old = self._latest.popleft()
            self._size -= len(old.copies) if isinstance(old, Send) else 1
            if isinstance(old, Send):
                old.step, old.copies = _NO_STEP, []  # or later messages would keep all their causes in memory
            else:
                self._older[type(old.what), getattr(old.what, "fault", old.office)] = old
