"""A service queue in front of an office: each message takes processing time, and later ones wait.

It models computers that are slower than their links. A message is delivered when its processing ends. Other inputs take
no time. With `costs`, a `processor` takes its place.
"""

from collections.abc import Callable, Sequence
from typing import Protocol

from ipchain.consensus.core import NOTHING, Effect, Message
from ipchain.foundation.names import Micros, OfficeId
from ipchain.scenario.model import Scenario
from ipchain.simulator.virtual.scheduler import Scheduler


def needs_service_queue(scenario: Scenario) -> bool:
    """True if messages take processing time, always or during a fault."""
    return bool(scenario.network.processing_us) or any(fault.component == "processor" for fault in scenario.faults)


class Receiver(Protocol):
    """Anything that the scheduler can deliver a message to."""

    def receive(self, now: Micros, sender: OfficeId, message: Message, /) -> Sequence[Effect]:
        """A message has arrived."""
        ...


class ServiceQueue:
    """Receives the messages for one office. `processing_us` is the time for each.

    `on_work` is called with the arrival and the processing time of each message that takes any. `on_abort` is called
    when the remaining work is dropped, to be priced again.
    """

    __slots__ = (
        "_extra_us",
        "_free_at",
        "_on_abort",
        "_on_work",
        "_processing_us",
        "_receiver",
        "_scheduler",
        "_slowed_count",
        "office_id",
    )

    def __init__(
        self,
        scheduler: Scheduler,
        office_id: OfficeId,
        inside: Receiver,
        processing_us: Micros,
        on_work: Callable[[Micros, Micros], None] | None = None,
        on_abort: Callable[[Micros], None] | None = None,
    ) -> None:
        self.office_id = office_id
        self._on_work = on_work
        self._on_abort = on_abort
        self._scheduler = scheduler
        self._receiver = inside
        self._processing_us = processing_us
        self._free_at: Micros = 0
        self._extra_us: Micros = 0
        self._slowed_count = 0

    def receive(self, now: Micros, sender: OfficeId, message: Message) -> Sequence[Effect]:
        """Deliver the message after those before it, and after its own processing time."""
        self._slowed_count += self._extra_us > 0
        self._enqueue(now, self._processing_us + self._extra_us, sender, message)
        return NOTHING

    def _enqueue(self, now: Micros, work_us: Micros, sender: OfficeId, message: Message) -> None:
        if self._free_at < now:  # noqa: PLR1730 - `max` is a slow call
            self._free_at = now
        self._free_at += work_us
        if work_us and self._on_work is not None:
            self._on_work(now, work_us)
        self._scheduler.put(self._free_at, self._receiver, sender, message)

    def slow_down(self, each_us: Micros) -> int:
        """Set the extra time per message, also for those that wait. Return how many were slowed since the last call.

        Only an action of the scheduler may change the time.
        """
        slowed_count = self._slowed_count
        self._slowed_count = 0
        if each_us != self._extra_us:
            self._extra_us = each_us
            self._reprice_backlog(self._scheduler.now)
        return slowed_count

    def _reprice_backlog(self, now: Micros) -> None:
        """Give the waiting messages the current time each. The one in progress takes no longer than that."""
        if self._free_at <= now:
            return
        self._free_at = now
        if self._on_abort is not None:
            self._on_abort(now)

        backlog = self._scheduler.remove(lambda entry: entry[1] is self._receiver)
        if not backlog:
            return  # a partition has dropped it
        (done_at, _, sender, message), *waiting = backlog
        self._enqueue(now, min(done_at - now, self._processing_us + self._extra_us), sender, message)
        for _, _, sender, message in waiting:
            self.receive(now, sender, message)
