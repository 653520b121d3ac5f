"""One office of an in-process live run, across crashes and pauses.

Each start builds a new `AsyncOfficeHost` and `Office` from the durable records.
"""

from collections import deque
from collections.abc import Callable, Sequence
from dataclasses import replace
from typing import Final

from ipchain.consensus.core import Message
from ipchain.live.in_process.links import MOST_WAITING, Links, MemoryPort
from ipchain.names import Micros, OfficeId
from ipchain.node.clock import RunClock
from ipchain.node.host import AsyncOfficeHost, Submitted
from ipchain.node.record_writer import MemoryWriter
from ipchain.node.recording import Recorder
from ipchain.office.config import OfficeConfig
from ipchain.office.office import Office
from ipchain.scenario_driver.office_clock import ClockError, OfficeClock
from ipchain.trace import Event

Request = Callable[[Micros], tuple[Submitted, Callable[[Micros], None]]]
"""Builds a submission, dated when the office takes it, and the callback that acknowledges it."""


class LiveOffice:
    """The disk and the current host of one office. `start_number` counts its starts."""

    def __init__(
        self,
        office_id: OfficeId,
        links: Links,
        writer: MemoryWriter,
        clock: RunClock,
        *,
        leave: Callable[[Micros, Event], None],
        failed: Callable[[BaseException], None],
        rang: Callable[[Micros, Micros], None],
    ) -> None:
        self.office_id: Final = office_id
        self.writer: Final = writer
        self.start_number = 0
        self.is_paused = False
        self._errors: Sequence[ClockError] = ()
        self._links = links
        self._clock = clock
        self._record = leave
        self._failed = failed
        self._rang = rang
        self._port = MemoryPort(office_id, links)
        self._host: AsyncOfficeHost | None = None
        self._filed: deque[Request] = deque()
        """Requests submitted during a pause."""

    @property
    def office(self) -> Office | None:
        """The office; None while it is down."""
        return None if self._host is None else self._host.office

    @property
    def is_free(self) -> bool:
        """True if the office is up, not paused, and not waiting for its disk."""
        return self._host is not None and not self.is_paused and not self._host.unsynced

    @property
    def waiting(self) -> int:
        """The number of waiting inputs."""
        return len(self._port.heard) + len(self._filed) + (0 if self._host is None else self._host.waiting)

    def open(self, office_config: OfficeConfig, recorder: Recorder | None = None) -> Office:
        """Build the office and its host. `recorder` records their inputs for a replay."""
        if recorder is not None:
            ring, consensus_ring = (
                one and one.watched(recorder.signer) for one in (office_config.ring, office_config.consensus_ring)
            )
            signer, verifier = recorder.signer(office_config.signer), recorder.verifier(office_config.verifier)
            office_config = replace(
                office_config, signer=signer, verifier=verifier, ring=ring, consensus_ring=consensus_ring
            )
        office = Office(office_config)
        self._port = MemoryPort(self.office_id, self._links)
        self._host = AsyncOfficeHost(
            office,
            self._port,
            self.writer,
            self._clock,
            leave=self._record,
            failed=self._failed,
            recorder=recorder,
            rang=self._rang,
        )
        if self._errors:
            self._host.wrong_clock = OfficeClock(self._clock.now(), self._errors)
        if self.is_paused:
            self._host.pause()
        return office

    def start(self) -> None:
        """Start the office that `open` has built."""
        if self._host is not None:
            self._host.start()

    def crash(self) -> int:
        """Stop the office and return the number of unsynced records that it loses."""
        if self._host is None:
            return 0
        lost = self._host.unsynced
        self._host.stop()
        self._host = None
        self.writer.crash()
        self._filed.clear()
        return lost

    def set_clock(self, now: Micros, errors: Sequence[ClockError]) -> None:
        """Give the office's clock these errors. They survive a restart."""
        self._errors = errors
        if self._host is not None:
            self._host.set_clock(now, errors)

    def pause(self) -> None:
        """Pause the office and its disk."""
        self.is_paused = True
        self.writer.pause()
        if self._host is not None:
            self._host.pause()

    def resume(self, now: Micros) -> None:
        """Resume the office with the inputs that waited."""
        self.is_paused = False
        if self._host is not None:
            self._host.resume()
        self.writer.resume()
        while self._filed:
            self.submit(now, self._filed.popleft())

    def receive(self, sender: OfficeId, message: Message) -> bool:
        """Queue a message. False if the office is down or its queue is full."""
        if self._host is None or len(self._port.heard) >= MOST_WAITING:
            return False
        self._port.heard.append((sender, message))
        self._host.wake()
        return True

    def submit(self, now: Micros, request: Request) -> None:
        """Submit a request. A paused office takes and dates it when it resumes."""
        if self.is_paused:
            self._filed.append(request)
        elif self._host is not None:
            self._host.submit(*request(now))
