"""A queue before an office: every message keeps it busy for a while, and the next one waits.

This is how a protocol comes to its limit on computers that are slower than their lines. A message counts when the
office is through with it.

Not here: waiting for the disk, and inputs other than messages, which cost nothing (`host`).
"""

from collections.abc import Sequence
from typing import Protocol

from ipchain.consensus.core import NOTHING, Effect, Message
from ipchain.names import Micros, OfficeId
from ipchain.scenario.faults import Busy
from ipchain.scenario.model import Scenario
from ipchain.simulation.scheduler import Scheduler


def is_needed(scenario: Scenario) -> bool:
    """True where messages keep offices busy, always or for as long as a fault lasts."""
    return bool(scenario.network.processing_us) or any(isinstance(fault.what, Busy) for fault in scenario.faults)


class Receiver(Protocol):
    """Whoever the scheduler can give a message to."""

    def receive(self, now: Micros, sender: OfficeId, message: Message, /) -> Sequence[Effect]:
        """A message has arrived."""
        ...


class ServiceQueue:
    """Stands before one office in the scheduler's entries. `processing_us` is the time for each message."""

    __slots__ = ("_extra_us", "_free_at", "_held", "_inside", "_processing_us", "_scheduler", "office_id")

    def __init__(self, scheduler: Scheduler, office_id: OfficeId, inside: Receiver, processing_us: Micros) -> None:
        self.office_id = office_id
        self._scheduler = scheduler
        self._inside = inside
        self._processing_us = processing_us
        self._free_at: Micros = 0
        self._extra_us: Micros = 0
        self._held = 0

    def receive(self, now: Micros, sender: OfficeId, message: Message) -> Sequence[Effect]:
        """It gets its turn when those before it are done."""
        self._free_at = max(now, self._free_at) + self._processing_us + self._extra_us
        self._held += self._extra_us > 0
        self._scheduler.put(self._free_at, self._inside, sender, message)
        return NOTHING

    def slow_down(self, each_us: Micros) -> int:
        """From now on each message takes so much longer. Returns how many did since the last call."""
        held, self._held, self._extra_us = self._held, 0, each_us
        return held
