"""Applies the scenario's delays, losses and partitions to the frames between office processes.

A local broker forwards a frame within a millisecond. The network model draws the arrival time when the frame is
published, and the emulator holds the forwarded frame until then. If the broker takes longer than the link, the run
counts as late.

A frame is identified by sender, instance and sequence number. A frame that was not registered with `published`, such as
an office's probe to itself, reaches no peer.

Not here: the send queues of limited links (`paced_frames`).
"""

from collections.abc import Callable, Mapping, Sequence
from functools import partial
from itertools import count
from typing import Final, Protocol

from ipchain.foundation.names import SECOND, Micros, OfficeId
from ipchain.foundation.trace import NEVER, Lost, Sent
from ipchain.node.wire.frame import unpack
from ipchain.scenario.driver.network import Network

BROKER_TIMEOUT_US: Final = 2 * SECOND
"""A frame counts as lost if the broker has not forwarded it this long after it was due."""

_FORGOTTEN_AFTER_US: Final = 60 * SECOND


class FrameReceiver(Protocol):
    """Delivers frames to one office."""

    @property
    def is_connected(self) -> bool:
        """False while the office is down, or not connected."""
        ...

    def receive(self, topic: str, frame: bytes) -> None:
        """Deliver a frame that has arrived under this topic."""
        ...


OnFrame = Callable[[OfficeId, OfficeId | None, bytes], None]
"""Called for every published frame with its sender and recipient (None for a broadcast)."""

TryQueue = Callable[[Micros, OfficeId, tuple[OfficeId, ...], bytes], bool]
"""Offers a frame, with its sender and receivers, to flow control. Returns whether that has taken it over."""

FrameKey = tuple[int, int, int, OfficeId] | int
"""The sender's index, instance and sequence number, and the receiver; a serial number for a queued message."""


class _InFlight:
    """One message for one office.

    `scheduled_count` counts its copies that are not due yet, and `overdue_count` those that await the broker.
    """

    __slots__ = (
        "deliver",
        "frame",
        "kind",
        "overdue_count",
        "receiver",
        "scheduled_count",
        "sender",
        "sent_at",
        "topic",
        "was_due_at",
    )

    def __init__(self, sender: OfficeId, receiver: OfficeId, kind: str, sent_at: Micros) -> None:
        self.sender = sender
        self.receiver = receiver
        self.kind = kind
        self.sent_at = sent_at
        self.scheduled_count = 0
        self.overdue_count = 0
        self.was_due_at: Micros = 0
        self.topic = ""
        self.frame = b""
        """Empty until the broker has passed it on."""
        self.deliver: Callable[[], object] | None = None
        """Delivers a message from a send queue, which needs no frame from the broker."""


class LinkEmulator:
    """The links of one run. The owner of the sockets fills in `receivers`, and `try_queue` if links are limited.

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
        self.try_queue: TryQueue | None = None
        self._queued_serials = count()
        self._peers = {office: tuple(peer for peer in offices if peer != office) for office in offices}
        self._kinds = kinds
        self._now = now
        self._schedule = at
        self._record = record
        self._note_lateness = was_late
        self._on_frame = on_frame
        self._is_over = False
        self._in_flight: dict[FrameKey, _InFlight] = {}
        """In order of sending."""

    def on_published(self, sender: OfficeId, to: OfficeId | None, frame: bytes) -> None:
        """Register a frame for one peer, or for all (None). Call it before the broker gets the frame."""
        header = unpack(frame)
        if header.recipient == header.sender or self._is_over:
            return  # an office probes the broker with frames to itself
        if self._on_frame is not None:
            self._on_frame(sender, to, frame)

        now = self._now()
        receivers = self._peers[sender] if to is None else (to,)
        if self.try_queue is not None and self.try_queue(now, sender, receivers, frame):
            return

        kind = self._kinds.get(header.kind, "?")
        size = header.payload_bytes
        arrivals = self.network.broadcast(now, sender, size) if to is None else None
        if arrivals is None:
            receivers, arrivals = self.network.draw_deliveries(now, sender, receivers, size)
        self._record(now, Sent(sender, kind, size, receivers, arrivals))

        for receiver, arrival in zip(receivers, arrivals, strict=True):
            key = (header.sender, header.instance, header.sequence, receiver)
            in_flight = self._in_flight.get(key)
            if in_flight is None:
                in_flight = self._in_flight[key] = _InFlight(sender, receiver, kind, now)
            if arrival != NEVER:
                in_flight.scheduled_count += 1
                self._schedule(arrival, partial(self._arrive, key=key, in_flight=in_flight))
        self._forget_old(now)

    def send_queued(
        self, now: Micros, sender: OfficeId, receiver: OfficeId, kind: str, size: int, deliver: Callable[[], object]
    ) -> bool:
        """Send a message that leaves a send queue, and return whether it will arrive intact."""
        if self._is_over:
            return False
        receivers, arrivals = self.network.draw_deliveries(now, sender, (receiver,), size)
        self._record(now, Sent(sender, kind, size, receivers, arrivals))
        intact_arrivals = [
            arrival for arrival in arrivals if arrival != NEVER and not self.network.draw_corruption(sender, receiver)
        ]
        if not intact_arrivals:
            return False

        key = next(self._queued_serials)
        in_flight = self._in_flight[key] = _InFlight(sender, receiver, kind, now)
        in_flight.deliver = deliver
        in_flight.scheduled_count = len(intact_arrivals)
        for arrival in intact_arrivals:
            self._schedule(arrival, partial(self._arrive, key=key, in_flight=in_flight))
        return self.receivers[receiver].is_connected

    def on_forwarded(self, receiver: OfficeId, topic: str, frame: bytes) -> None:
        """Take a frame from the broker and deliver it when it is due."""
        header = unpack(frame)
        key = (header.sender, header.instance, header.sequence, receiver)
        in_flight = self._in_flight.get(key)
        if in_flight is None or in_flight.frame:
            return

        in_flight.topic = topic
        in_flight.frame = frame
        if in_flight.overdue_count:
            self._note_lateness(in_flight.was_due_at, self._now())
            for _ in range(in_flight.overdue_count):
                self._deliver(self._now(), in_flight)
            in_flight.overdue_count = 0
        self._remove_if_done(key, in_flight)

    def drop_on_closed_links(self, now: Micros) -> None:
        """Drop the messages in flight on closed links."""
        link = self.network.get_link
        dropped = [
            (key, in_flight)
            for key, in_flight in self._in_flight.items()
            if in_flight.scheduled_count and not link(in_flight.sender, in_flight.receiver).is_open
        ]
        for key, in_flight in dropped:
            del self._in_flight[key]
            for _ in range(in_flight.scheduled_count):
                self._record_loss(now, in_flight, "partition")

    def close(self) -> None:
        """Drop all frames in flight and ignore new ones."""
        self._is_over = True
        self._in_flight.clear()

    # ---- delivery --------------------------------------------------------------------------------

    def _arrive(self, now: Micros, *, key: FrameKey, in_flight: _InFlight) -> None:
        if self._in_flight.get(key) is not in_flight:
            return  # dropped in flight
        in_flight.scheduled_count -= 1
        if in_flight.frame or in_flight.deliver is not None or not self.receivers[in_flight.receiver].is_connected:
            self._deliver(now, in_flight)
            self._remove_if_done(key, in_flight)
        else:
            in_flight.overdue_count += 1
            in_flight.was_due_at = now
            self._schedule(now + BROKER_TIMEOUT_US, partial(self._time_out, key=key, in_flight=in_flight, due=now))

    def _deliver(self, now: Micros, in_flight: _InFlight) -> None:
        endpoint = self.receivers[in_flight.receiver]
        if not endpoint.is_connected:
            self._record_loss(now, in_flight, "stopped")
        elif in_flight.deliver is not None:
            in_flight.deliver()
        else:
            frame = in_flight.frame
            if self.network.draw_corruption(in_flight.sender, in_flight.receiver):
                frame = frame[:-1] + bytes([frame[-1] ^ 1])  # any byte will do: the signature covers all
            endpoint.receive(in_flight.topic, frame)

    def _time_out(self, _now: Micros, *, key: FrameKey, in_flight: _InFlight, due: Micros) -> None:
        if self._in_flight.get(key) is in_flight and in_flight.overdue_count:
            in_flight.overdue_count -= 1
            # Date the loss at the due time, because later messages on this link have arrived since.
            self._record_loss(due, in_flight, "lost")
            self._remove_if_done(key, in_flight)

    def _record_loss(self, now: Micros, in_flight: _InFlight, reason: str) -> None:
        self._record(now, Lost(in_flight.sender, in_flight.receiver, in_flight.kind, reason))

    def _remove_if_done(self, key: FrameKey, in_flight: _InFlight) -> None:
        if not (in_flight.scheduled_count or in_flight.overdue_count):
            del self._in_flight[key]

    def _forget_old(self, now: Micros) -> None:
        """Forget old messages that the network model dropped and the broker never forwarded."""
        while self._in_flight:
            key, oldest = next(iter(self._in_flight.items()))
            if oldest.scheduled_count or oldest.overdue_count or now - oldest.sent_at < _FORGOTTEN_AFTER_US:
                return
            del self._in_flight[key]
