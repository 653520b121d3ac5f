"""The way between two offices that are processes: as long, as lossy and as often cut as the scenario says.

On one computer a broker passes on everything within a millisecond. So whatever an office says has its fate decided when
it leaves, by the same lanes and the same chance as in a simulation (`staging.network`), and its colleagues hear it at
the moment of its arrival. The broker's own time lies within that of the lane; only where it takes longer does a message
come late, and then the run says so.

A message is known by its frame: sender, life and number. What has no fate here, such as words to oneself meant for
nobody else, reaches no colleague.

Not here: sockets (`proxy`), and when lanes change (`staging.faults`).
"""

from collections.abc import Callable, Mapping, Sequence
from functools import partial
from typing import Final, Protocol

from ipchain.names import SECOND, Micros, OfficeId
from ipchain.node.wire.frame import unpack
from ipchain.scenario_driver.network import Network
from ipchain.trace import NEVER, Lost, Sent

BROKER_TIMEOUT_US: Final = 2 * SECOND
"""Beyond its arrival; what the broker has not passed on by then, it has lost."""

_FORGOTTEN_AFTER_US: Final = 60 * SECOND


class FrameReceiver(Protocol):
    """Where an office hears."""

    @property
    def is_connected(self) -> bool:
        """False while the office is down, or not connected."""
        ...

    def receive(self, topic: str, frame: bytes) -> None:
        """A frame has arrived, under this topic."""
        ...


OnFrame = Callable[[OfficeId, OfficeId | None, bytes], None]
"""Told every frame that leaves an office: who says it, to whom (None: to all), and the frame."""

Key = tuple[int, int, int, OfficeId]
"""Of a message on its way to one colleague: sender's seat, life and number, and the colleague."""


class _InFlight:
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
    """The links of one run. The owner of the sockets fills in `receivers`.

    `kinds` maps message codes to names. `now` reads the run's clock, `at` schedules an action, `record` adds a message
    to the trace, and `was_late` gets the due time and the actual time of a late frame.
    """

    def __init__(
        self,
        offices: Sequence[OfficeId],
        network: Network,
        kinds: Mapping[int, str],
        now: Callable[[], Micros],
        *,
        at: Callable[[Micros, Callable[[Micros], None]], None],
        record: Callable[[Micros, Sent | Lost], None],
        was_late: Callable[[Micros, Micros], None],
        on_frame: OnFrame | None = None,
    ) -> None:
        self.network: Final = network
        self.receivers: dict[OfficeId, FrameReceiver] = {}
        self._peers = {office: tuple(other for other in offices if other != office) for office in offices}
        self._kinds = kinds
        self._now = now
        self._at = at
        self._record = record
        self._was_late = was_late
        self._on_frame = on_frame
        self._is_over = False
        self._in_flight: dict[Key, _InFlight] = {}
        """In the order in which they left."""

    def published(self, sender: OfficeId, to: OfficeId | None, frame: bytes) -> None:
        """An office says this to one other, or to all (None). To be told before the broker hears it."""
        header = unpack(frame)
        if header.recipient == header.sender or self._is_over:
            return  # a word to itself, by which it tests the broker
        if self._on_frame is not None:
            self._on_frame(sender, to, frame)
        now = self._now()
        kind, size = self._kinds.get(header.kind, "?"), header.payload_bytes
        receivers: Sequence[OfficeId] = self._peers[sender] if to is None else (to,)
        arrivals = self.network.broadcast(now, sender, size) if to is None else None
        if arrivals is None:
            receivers, arrivals = self.network.copies(now, sender, receivers, size)
        self._record(now, Sent(sender, kind, size, tuple(receivers), arrivals))
        for receiver, arrival in zip(receivers, arrivals, strict=True):
            key = (header.sender, header.instance, header.sequence, receiver)
            in_flight = self._in_flight.get(key)
            if in_flight is None:
                in_flight = self._in_flight[key] = _InFlight(sender, receiver, kind, now)
            if arrival != NEVER:
                in_flight.copies += 1
                self._at(arrival, partial(self._arrive, key=key, in_flight=in_flight))
        self._forget(now)

    def forwarded(self, receiver: OfficeId, topic: str, frame: bytes) -> None:
        """The broker passes this on to an office: now, or when it arrives there."""
        header = unpack(frame)
        key = (header.sender, header.instance, header.sequence, receiver)
        in_flight = self._in_flight.get(key)
        if in_flight is None or in_flight.frame:
            return
        in_flight.topic, in_flight.frame = topic, frame
        if in_flight.due:
            self._was_late(in_flight.was_due_at, self._now())
            for _ in range(in_flight.due):
                self._deliver(self._now(), in_flight)
            in_flight.due = 0
        self._end(key, in_flight)

    def drop_on_closed_links(self, now: Micros) -> None:
        """Messages under way on lanes that are not open never arrive."""
        link = self.network.link
        cut = [
            (key, in_flight)
            for key, in_flight in self._in_flight.items()
            if in_flight.copies and not link(in_flight.sender, in_flight.receiver).is_open
        ]
        for key, in_flight in cut:
            del self._in_flight[key]
            for _ in range(in_flight.copies):
                self._lose(now, in_flight, "partition")

    def close(self) -> None:
        """The run is over: nothing leaves and nothing arrives any more."""
        self._is_over = True
        self._in_flight.clear()

    # ---- inside ----------------------------------------------------------------------------------

    def _arrive(self, now: Micros, *, key: Key, in_flight: _InFlight) -> None:
        if self._in_flight.get(key) is not in_flight:
            return  # cut off on the way
        in_flight.copies -= 1
        if in_flight.frame or not self.receivers[in_flight.receiver].is_connected:
            self._deliver(now, in_flight)
            self._end(key, in_flight)
        else:
            in_flight.due += 1
            in_flight.was_due_at = now
            self._at(now + BROKER_TIMEOUT_US, partial(self._give_up, key=key, in_flight=in_flight, due=now))

    def _deliver(self, now: Micros, in_flight: _InFlight) -> None:
        endpoint = self.receivers[in_flight.receiver]
        if endpoint.is_connected:
            frame = in_flight.frame
            if self.network.garbles(in_flight.sender, in_flight.receiver):
                frame = frame[:-1] + bytes([frame[-1] ^ 1])  # whichever byte it is: the signature stands over all
            endpoint.receive(in_flight.topic, frame)
        else:
            self._lose(now, in_flight, "stopped")

    def _give_up(self, _now: Micros, *, key: Key, in_flight: _InFlight, due: Micros) -> None:
        if self._in_flight.get(key) is in_flight and in_flight.due:
            in_flight.due -= 1
            # Lost when it should have arrived: by now others have arrived on the same line.
            self._lose(due, in_flight, "lost")
            self._end(key, in_flight)

    def _lose(self, now: Micros, in_flight: _InFlight, why: str) -> None:
        self._record(now, Lost(in_flight.sender, in_flight.receiver, in_flight.kind, why))

    def _end(self, key: Key, in_flight: _InFlight) -> None:
        if not (in_flight.copies or in_flight.due):
            del self._in_flight[key]

    def _forget(self, now: Micros) -> None:
        """Messages that were lost when they left, and that the broker never brought."""
        while self._in_flight:
            key, oldest = next(iter(self._in_flight.items()))
            if oldest.copies or oldest.due or now - oldest.left_at < _FORGOTTEN_AFTER_US:
                return
            del self._in_flight[key]
