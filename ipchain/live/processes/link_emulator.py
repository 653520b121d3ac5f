"""The way between two offices that are processes: as long, as lossy and as often cut as the scenario says.

On one computer a broker passes on everything within a millisecond. So whatever an office says has its fate decided when
it leaves, by the same lanes and the same chance as in a simulation (`staging.network`), and its colleagues hear it at
the moment of its arrival. The broker's own time lies within that of the lane; only where it takes longer does a message
come late, and then the run says so.

A message is known by its frame: sender, life and number. What has no fate here, such as words to oneself meant for
nobody else, reaches no colleague.

Not here: sockets (`relay`), and when lanes change (`staging.faults`).
"""

from collections.abc import Callable, Mapping, Sequence
from functools import partial
from typing import Final, Protocol

from ipchain.names import SECOND, Micros, OfficeId
from ipchain.node.wire.frame import unpack
from ipchain.scenario_driver.network import Network
from ipchain.trace import NEVER, Lost, Sent

BROKER_PATIENCE_US: Final = 2 * SECOND
"""Beyond its arrival; what the broker has not passed on by then, it has lost."""

_FORGOTTEN_AFTER_US: Final = 60 * SECOND


class FrameReceiver(Protocol):
    """Where an office hears."""

    @property
    def is_there(self) -> bool:
        """False while the office is down, or not connected."""
        ...

    def hear(self, topic: str, frame: bytes) -> None:
        """A frame has arrived, under this topic."""
        ...


Overheard = Callable[[OfficeId, OfficeId | None, bytes], None]
"""Told every frame that leaves an office: who says it, to whom (None: to all), and the frame."""

Key = tuple[int, int, int, OfficeId]
"""Of a message on its way to one colleague: sender's seat, life and number, and the colleague."""


class _Parcel:
    """One message on its way to one office. `copies` are still to arrive; `due` should have, but for the broker."""

    __slots__ = ("copies", "due", "frame", "kind", "left_at", "receiver", "sender", "topic", "was_due_at")

    def __init__(self, sender: OfficeId, receiver: OfficeId, kind: str, left_at: Micros) -> None:
        self.sender = sender
        self.receiver = receiver
        self.kind = kind
        self.left_at = left_at
        self.copies = 0
        self.due = 0
        self.was_due_at: Micros = 0
        self.topic = ""
        self.frame = b""
        """Empty until the broker has passed it on."""


class LinkEmulator:
    """All ways of one run.

    `kinds` names messages by the number of their kind, `now` is the moment of the run. `at` plans a deed, `leave` takes
    messages into the trace, `was_late` is told what was due when, and came now. Whoever holds the sockets puts `ears`
    there.
    """

    def __init__(
        self,
        offices: Sequence[OfficeId],
        network: Network,
        kinds: Mapping[int, str],
        now: Callable[[], Micros],
        *,
        at: Callable[[Micros, Callable[[Micros], None]], None],
        leave: Callable[[Micros, Sent | Lost], None],
        was_late: Callable[[Micros, Micros], None],
        overheard: Overheard | None = None,
    ) -> None:
        self.network: Final = network
        self.ears: dict[OfficeId, FrameReceiver] = {}
        self._peers = {office: tuple(other for other in offices if other != office) for office in offices}
        self._kinds = kinds
        self._now = now
        self._at = at
        self._leave = leave
        self._was_late = was_late
        self._overheard = overheard
        self._is_over = False
        self._under_way: dict[Key, _Parcel] = {}
        """In the order in which they left."""

    def left(self, sender: OfficeId, to: OfficeId | None, frame: bytes) -> None:
        """An office says this to one other, or to all (None). To be told before the broker hears it."""
        header = unpack(frame)
        if header.recipient == header.sender or self._is_over:
            return  # a word to itself, by which it tests the broker
        if self._overheard is not None:
            self._overheard(sender, to, frame)
        now = self._now()
        kind, size = self._kinds.get(header.kind, "?"), header.payload_bytes
        receivers: Sequence[OfficeId] = self._peers[sender] if to is None else (to,)
        arrivals = self.network.broadcast(now, sender, size) if to is None else None
        if arrivals is None:
            receivers, arrivals = self.network.copies(now, sender, receivers, size)
        self._leave(now, Sent(sender, kind, size, tuple(receivers), arrivals))
        for receiver, arrival in zip(receivers, arrivals, strict=True):
            key = (header.sender, header.instance, header.sequence, receiver)
            parcel = self._under_way.get(key)
            if parcel is None:
                parcel = self._under_way[key] = _Parcel(sender, receiver, kind, now)
            if arrival != NEVER:
                parcel.copies += 1
                self._at(arrival, partial(self._arrive, key=key, parcel=parcel))
        self._forget(now)

    def came(self, receiver: OfficeId, topic: str, frame: bytes) -> None:
        """The broker passes this on to an office: now, or when it arrives there."""
        header = unpack(frame)
        key = (header.sender, header.instance, header.sequence, receiver)
        parcel = self._under_way.get(key)
        if parcel is None or parcel.frame:
            return
        parcel.topic, parcel.frame = topic, frame
        if parcel.due:
            self._was_late(parcel.was_due_at, self._now())
            for _ in range(parcel.due):
                self._hand_over(self._now(), parcel)
            parcel.due = 0
        self._end(key, parcel)

    def drop_on_closed_links(self, now: Micros) -> None:
        """Messages under way on lanes that are not open never arrive."""
        link = self.network.link
        cut = [
            (key, parcel)
            for key, parcel in self._under_way.items()
            if parcel.copies and not link(parcel.sender, parcel.receiver).is_open
        ]
        for key, parcel in cut:
            del self._under_way[key]
            for _ in range(parcel.copies):
                self._lose(now, parcel, "partition")

    def close(self) -> None:
        """The run is over: nothing leaves and nothing arrives any more."""
        self._is_over = True
        self._under_way.clear()

    # ---- inside ----------------------------------------------------------------------------------

    def _arrive(self, now: Micros, *, key: Key, parcel: _Parcel) -> None:
        if self._under_way.get(key) is not parcel:
            return  # cut off on the way
        parcel.copies -= 1
        if parcel.frame or not self.ears[parcel.receiver].is_there:
            self._hand_over(now, parcel)
            self._end(key, parcel)
        else:
            parcel.due += 1
            parcel.was_due_at = now
            self._at(now + BROKER_PATIENCE_US, partial(self._give_up, key=key, parcel=parcel, due=now))

    def _hand_over(self, now: Micros, parcel: _Parcel) -> None:
        ear = self.ears[parcel.receiver]
        if ear.is_there:
            frame = parcel.frame
            if self.network.garbles(parcel.sender, parcel.receiver):
                frame = frame[:-1] + bytes([frame[-1] ^ 1])  # whichever byte it is: the signature stands over all
            ear.hear(parcel.topic, frame)
        else:
            self._lose(now, parcel, "stopped")

    def _give_up(self, _now: Micros, *, key: Key, parcel: _Parcel, due: Micros) -> None:
        if self._under_way.get(key) is parcel and parcel.due:
            parcel.due -= 1
            # Lost when it should have arrived: by now others have arrived on the same line.
            self._lose(due, parcel, "lost")
            self._end(key, parcel)

    def _lose(self, now: Micros, parcel: _Parcel, why: str) -> None:
        self._leave(now, Lost(parcel.sender, parcel.receiver, parcel.kind, why))

    def _end(self, key: Key, parcel: _Parcel) -> None:
        if not (parcel.copies or parcel.due):
            del self._under_way[key]

    def _forget(self, now: Micros) -> None:
        """Messages that were lost when they left, and that the broker never brought."""
        while self._under_way:
            key, oldest = next(iter(self._under_way.items()))
            if oldest.copies or oldest.due or now - oldest.left_at < _FORGOTTEN_AFTER_US:
                return
            del self._under_way[key]
