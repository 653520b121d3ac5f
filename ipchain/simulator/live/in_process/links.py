"""Carries messages between the offices of one process in real time.

The same network model as in a simulation decides when a message arrives, and the schedule holds it until then. Messages
are frozen values and senders are trusted, so nothing is copied, encoded or authenticated. Limited links have the
simulation's flow control.
"""

from collections import deque
from collections.abc import Callable, Sequence
from functools import partial
from typing import Final

from ipchain.consensus.core import Message
from ipchain.foundation.encoding import size_bytes
from ipchain.foundation.names import Micros, OfficeId
from ipchain.foundation.trace import NEVER, Lost, Sent, Trace
from ipchain.ledger.transaction import SignedTransaction
from ipchain.node.clock import RunClock
from ipchain.office.timer_holding import TimerHolder
from ipchain.scenario.driver.flow_control import FlowControl
from ipchain.scenario.driver.network import Network
from ipchain.simulator.live.schedule import Deliver, InFlight, RunSchedule

MAX_QUEUED_MESSAGES: Final = 1_000_000
"""The size of an office's receive queue. Further messages are lost."""


class InProcessLinks:
    """Takes messages from the ports and schedules their arrival. `flow_control` is None if no link is limited."""

    __slots__ = ("_clock", "_deliver", "_flow_control", "_peers", "_schedule", "_trace", "network")

    def __init__(
        self,
        offices: Sequence[OfficeId],
        network: Network,
        schedule: RunSchedule,
        clock: RunClock,
        trace: Trace,
        deliver: Deliver,
        flow_control: FlowControl | None,
    ) -> None:
        self._flow_control = flow_control
        self.network = network
        self._schedule = schedule
        self._clock = clock
        self._trace = trace
        self._deliver = deliver
        self._peers = {office: tuple(peer for peer in offices if peer != office) for office in offices}

    def connect(self, office: OfficeId, is_committed: Callable[[SignedTransaction], bool]) -> TimerHolder | None:
        """Give an office that starts its send queues, and return the holder of its timers; None if it needs neither."""
        if self._flow_control is None:
            return None
        sender = self._flow_control.add_sender(office, partial(self._send_now, office), is_committed)
        self.disconnect(office)
        return sender.timer_holder

    def disconnect(self, office: OfficeId) -> None:
        """Drop the queued messages from and to an office."""
        if self._flow_control is not None:
            self._flow_control.disconnect(office)

    def broadcast(self, sender: OfficeId, message: Message) -> None:
        """Send the message to every other office."""
        now = self._clock.now()
        if self._try_queue(now, sender, self._peers[sender], message):
            return
        size = size_bytes(message)
        arrivals = self.network.broadcast(now, sender, size)
        if arrivals is not None:
            self._transmit(now, sender, self._peers[sender], arrivals, message, size)
        else:
            self._transmit(
                now, sender, *self.network.draw_deliveries(now, sender, self._peers[sender], size), message, size
            )

    def send(self, sender: OfficeId, to: OfficeId, message: Message) -> None:
        """Send the message to one other office."""
        now = self._clock.now()
        if not self._try_queue(now, sender, (to,), message):
            self._send_now(sender, now, to, message)

    def drop_on_closed_links(self, now: Micros) -> None:
        """Drop the messages in flight on closed links."""

        def is_lost(in_flight: InFlight) -> bool:
            deliver, sender, receiver, _ = in_flight
            return deliver is self._deliver and not self.network.get_link(sender, receiver).is_open

        for _, sender, receiver, message in self._schedule.remove(is_lost):
            self._trace.record_message(now, Lost(sender, receiver, type(message).__name__, "partition"))
        if self._flow_control is not None:
            self._flow_control.drop_on_closed_links()

    def _try_queue(self, now: Micros, sender: OfficeId, receivers: Sequence[OfficeId], message: Message) -> bool:
        return self._flow_control is not None and self._flow_control.senders[sender].try_queue(now, receivers, message)

    def _send_now(self, sender: OfficeId, now: Micros, to: OfficeId, message: Message) -> bool:
        """Put a message on its link, and return whether it will arrive."""
        size = size_bytes(message)
        receivers, arrivals = self.network.draw_deliveries(now, sender, (to,), size)
        self._transmit(now, sender, receivers, arrivals, message, size)
        return arrivals[0] != NEVER

    def _transmit(
        self,
        now: Micros,
        sender: OfficeId,
        receivers: Sequence[OfficeId],
        arrivals: list[Micros],
        message: Message,
        size: int,
    ) -> None:
        self._trace.record_message(now, Sent(sender, type(message).__name__, size, tuple(receivers), arrivals))
        for receiver, arrival in zip(receivers, arrivals, strict=True):
            if arrival != NEVER:
                self._schedule.add(arrival, (self._deliver, sender, receiver, message))


class MemoryPort:
    """The `ipchain.node.host.Port` of one office until its next restart."""

    __slots__ = ("_links", "_office", "receive_queue")

    def __init__(self, office: OfficeId, links: InProcessLinks) -> None:
        self._office = office
        self._links = links
        self.receive_queue: deque[tuple[OfficeId, Message]] = deque()

    def send(self, to: OfficeId, message: Message) -> None:
        """Send the message to one other member."""
        self._links.send(self._office, to, message)

    def broadcast(self, message: Message) -> None:
        """Send the message to every other member."""
        self._links.broadcast(self._office, message)

    def take_message(self) -> tuple[OfficeId, Message] | None:
        """Remove and return the oldest received message with its sender; None if the queue is empty."""
        return self.receive_queue.popleft() if self.receive_queue else None
