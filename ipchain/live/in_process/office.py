"""One office's place in a live run of one process: its disk, its present life, and whether it is frozen.

A life is a `LiveHost` with an `Office`; a crash ends it, and the next one begins from what the disk holds.

Not here: when that happens (`staging.faults`), and what the trace is told of it (`world`).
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
"""What somebody files, dated when the office takes it; and who is told."""


class LiveOffice:
    """The surroundings of one office. `start_number` counts its starts."""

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
        """What was handed in while the office is frozen."""

    @property
    def office(self) -> Office | None:
        """The office; None while it is down."""
        return None if self._host is None else self._host.office

    @property
    def is_free(self) -> bool:
        """True when the office could answer at once: up, not frozen, and not waiting for its disk."""
        return self._host is not None and not self.is_paused and not self._host.unsynced

    @property
    def waiting(self) -> int:
        """Inputs that have piled up."""
        return len(self._port.heard) + len(self._filed) + (0 if self._host is None else self._host.waiting)

    def open(self, office_config: OfficeConfig, recorder: Recorder | None = None) -> Office:
        """A new life begins, and is written down by `recorder`; `start` lets it take its first breath."""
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
        """The office is up."""
        if self._host is not None:
            self._host.start()

    def crash(self) -> int:
        """Memory and unsynced records are gone. Returns how many records that were."""
        if self._host is None:
            return 0
        lost = self._host.unsynced
        self._host.stop()
        self._host = None
        self.writer.crash()
        self._filed.clear()
        return lost

    def set_clock(self, now: Micros, errors: Sequence[ClockError]) -> None:
        """From now on the office reads the time off a clock with these errors, also after a crash."""
        self._errors = errors
        if self._host is not None:
            self._host.set_clock(now, errors)

    def pause(self) -> None:
        """Everything of the office stands still, its disk as well."""
        self.is_paused = True
        self.writer.pause()
        if self._host is not None:
            self._host.pause()

    def resume(self, now: Micros) -> None:
        """It goes on with what waited."""
        self.is_paused = False
        if self._host is not None:
            self._host.resume()
        self.writer.resume()
        while self._filed:
            self.submit(now, self._filed.popleft())

    def receive(self, sender: OfficeId, message: Message) -> bool:
        """A message has arrived. False when nobody is there to hear it, or too many wait already."""
        if self._host is None or len(self._port.heard) >= MOST_WAITING:
            return False
        self._port.heard.append((sender, message))
        self._host.wake()
        return True

    def submit(self, now: Micros, request: Request) -> None:
        """Somebody files here; a frozen office takes it, and dates it, when it goes on."""
        if self.is_paused:
            self._filed.append(request)
        elif self._host is not None:
            self._host.hand_in(*request(now))
