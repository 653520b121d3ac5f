"""One office of a live run, as its launcher sees it: a process, a window to talk through, a line to the broker.

A crash kills the process. Its successor is begotten at once and waits, store open and broker found, for the moment at
which the scenario lets it begin: so an office is down for as long as the scenario says, not for as long as a program
takes to start. What the dead process had made durable and could not tell any more is told by its disk (`untold`).

Not here: when all that happens (`staging.faults`), and what is asked of an office (`staged`).
"""

import asyncio
from collections.abc import Callable, Sequence
from contextlib import suppress
from datetime import date
from functools import partial
from pathlib import Path
from typing import Final

from msgspec import msgpack

from ipchain.consensus.core import CoreStatus
from ipchain.errors import ComputerError
from ipchain.live.processes.broker_proxy import LOOPBACK, BrokerProxy
from ipchain.live.processes.fork_client import ForkClient, OfficeProcess
from ipchain.live.processes.run_layout import RunLayout, SpawnRequest
from ipchain.names import Height, Micros, OfficeId
from ipchain.node.clock import RunClock
from ipchain.node.control_client import ControlClient, OfficeGone, RequestRefused, connect
from ipchain.node.control_messages import Happened, Heard, Spoke, unpacked
from ipchain.node.control_server import NAME as CONTROL_SOCKET
from ipchain.scenario_driver.faults import LEADING
from ipchain.scenario_driver.office_clock import ClockError
from ipchain.trace import BlockCommitted, Event, LeaderChosen, OfficeStarted, OfficeStopped, RoundEntered, SteppedDown

_START_TIMEOUT_S: Final = 120
"""For a new process to open its window, on a computer that is busy with everything else."""

_POLL_S: Final = 0.01
_LAST_LOG_LINES: Final = 5

_UNCOUNTED: Final = -1
"""Nobody can say how many records a killed process had not yet on its disk."""

_STOPPED_BY_ITS_DISK: Final = 4
"""How the process of an office ends whose store failed (`server`)."""

RecordEvent = Callable[[Micros, Event], None]


class OfficeFailed(ComputerError):
    """The process of an office ended by itself. `spawned_at` is the loop's time of its birth."""

    def __init__(self, office: OfficeId, code: int, log: Path, spawned_at: float) -> None:
        said = log.read_text("utf-8", "replace").splitlines() if log.exists() else []
        last = "\n".join(said[-_LAST_LOG_LINES:]) or "it said nothing"
        super().__init__(f"the process of {office} ended by itself with code {code}; its last words:\n{last}")
        self.spawned_at = spawned_at


class RemoteOffice:
    """The place of one office. `record` is told its events, `failed` when a process ends that nobody killed."""

    def __init__(
        self,
        office: OfficeId,
        layout: RunLayout,
        forks: ForkClient,
        proxy: BrokerProxy,
        *,
        now: Callable[[], Micros],
        record: RecordEvent,
        failed: Callable[[OfficeFailed], None],
    ) -> None:
        self.office: Final = office
        self.data: Final = layout.data_of(office)
        self.known: set[str] = set()
        """References of requests that it took in, for good."""
        self.status: CoreStatus | None = None
        """What it last told of its core; None while it is down."""
        self.unpaused = asyncio.Event()
        """Set while it is not frozen."""
        self.unpaused.set()
        self._layout = layout
        self._forks = forks
        self._proxy = proxy
        self._now = now
        self._record = record
        self._failed = failed
        self._process: OfficeProcess | None = None
        self._killed: OfficeProcess | None = None
        self._killed_at: Micros | None = None
        self._is_over = False
        self._is_full = False
        self._errors: Sequence[ClockError] = ()
        self._starts = 0
        self._interruptions = 0
        """How often it was killed or frozen."""
        self._asked: list[tuple[Micros, int]] = []
        """Questions it has not answered yet: when, and after how many blows."""
        self._reported: list[Event] = []
        """What it said since its last block, that block first."""
        self._height: Height = 0
        self._control: asyncio.Future[ControlClient] = asyncio.get_running_loop().create_future()

    # ---- its lives -------------------------------------------------------------------------------

    async def run(self) -> None:
        """One process after the other, until the run ends."""
        port = await self._proxy.open()
        request = SpawnRequest(self.office, LOOPBACK, port)
        while not self._is_over:
            (self.data / CONTROL_SOCKET).unlink(missing_ok=True)  # the one before did not live to do it
            self._process = process = await self._forks.spawn(request)
            process.ended.add_done_callback(partial(self._ended, process))
            while not (process.ended.done() or (self.data / CONTROL_SOCKET).exists()):  # noqa: ASYNC110 - done by another process
                await asyncio.sleep(_POLL_S)
            if process.ended.done():
                continue
            async with connect(self.data, self._receive, patience_s=_START_TIMEOUT_S) as control:
                await control.follow()
                self._report_missed_events()
                self._control.set_result(control)
                await control.gone.wait()
            await process.ended
            request = SpawnRequest(self.office, LOOPBACK, port, start=request.start + 1, told=self._height)

    async def control(self) -> ControlClient:
        """The window of its present life, or of the next one while it is down."""
        return await asyncio.shield(self._control)

    async def begin(self, clock: RunClock) -> None:
        """Let the present life begin, unless a crash comes first."""
        self._starts = mine = self._starts + 1
        control = await self.control()
        await self.unpaused.wait()
        if mine != self._starts:
            return
        self._killed_at = None
        self.status = CoreStatus("follower", 0, None, self._height)
        self._proxy.is_running = True
        with suppress(OfficeGone):
            await control.begin(clock)
            if self._errors:
                await control.misread(self._errors)

    async def answers(self, now: Micros) -> bool:
        """Ask it something and wait; False when it is down or frozen, or was meanwhile."""
        interruptions = self._interruptions
        if self.status is None or not self.unpaused.is_set():
            return False
        question = (now, interruptions)
        self._asked.append(question)
        with suppress(OfficeGone):
            await (await self.control()).standing()
        self._asked.remove(question)
        return interruptions == self._interruptions

    @property
    def unanswered_since(self) -> Micros | None:
        """When it was asked what it has not answered yet; None where it owes nothing, is down or is frozen."""
        return next((at for at, interruptions in self._asked if interruptions == self._interruptions), None)

    def kill(self, now: Micros) -> None:
        """A crash."""
        self._starts += 1
        self._interruptions += 1
        if self._process is None or self.status is None:
            return
        self._killed, self._killed_at, self.status = self._process, now, None
        self._proxy.is_running = False
        self._control = asyncio.get_running_loop().create_future()
        self._process.kill()
        self._record(now, OfficeStopped(self.office, _UNCOUNTED))

    def pause(self) -> None:
        """Let it stand still."""
        self._interruptions += 1
        self.unpaused.clear()
        if self._process is not None and self.status is not None:
            self._process.pause()

    def resume(self) -> None:
        """Let it go on."""
        if self._process is not None:
            self._process.resume()
        self.unpaused.set()

    def fill_disk(self) -> None:
        """Let it write nothing more. It ends by itself at its next record, as on a disk that is full."""
        self._is_full = True
        if self._process is not None and self.status is not None:
            self._process.allow_writes(may=False)

    def make_room(self) -> None:
        """Let it write again."""
        self._is_full = False
        if self._process is not None:
            self._process.allow_writes(may=True)

    async def set_clock(self, errors: Sequence[ClockError]) -> None:
        """Let it read the time off a clock with these errors, now and after a crash."""
        self._errors = errors
        if self.status is not None:
            with suppress(OfficeGone, RequestRefused):  # Declined: it has not begun yet, and is told when it does
                await (await self.control()).misread(errors)

    async def show_end(self, on: date) -> tuple[Event, ...]:
        """What it holds, where it is up; from then on it is not listened to any more."""
        if self.status is None:
            return ()
        self.resume()
        shown = await (await self.control()).show_end(on)
        self._record = _ignore
        return shown

    async def end(self) -> None:
        """Kill whatever process there is; returns when it is gone."""
        self._is_over = True
        process = self._killed = self._process
        if process is not None:
            process.kill()
            await process.ended

    def _ended(self, process: OfficeProcess, ended: "asyncio.Future[int]") -> None:
        if self._is_full and process is self._process and ended.result() == _STOPPED_BY_ITS_DISK:
            self.kill(self._now())
        elif process is not self._killed:
            log = self._layout.log_of(self.office)
            self._failed(OfficeFailed(self.office, ended.result(), log, process.spawned_at))

    # ---- what it tells ---------------------------------------------------------------------------

    def _receive(self, word: Happened | Spoke | Heard) -> None:
        if isinstance(word, Happened):
            self._take(word.at, unpacked(word.event))

    def _take(self, at: Micros, event: Event) -> None:
        if self._killed_at is not None:
            # It was still at it when the crash was decided; what is dead says nothing.
            at = min(at, self._killed_at - 1)
        match event:
            case BlockCommitted():
                self._height = event.height
                self._reported.clear()
            case OfficeStarted():
                self._height = event.height
            case LeaderChosen() | RoundEntered() | SteppedDown() if self.status is not None:
                self.status = _after(self.status, event)
        self._reported.append(event)
        self._record(at, event)

    def _report_missed_events(self) -> None:
        """What the process before this one could not say any more."""
        left = self._layout.missed_events_of(self.office)
        if left.exists():
            told = tuple(self._reported)
            for event in map(unpacked, msgpack.decode(left.read_bytes())):
                if event not in told:
                    self._take(0 if self._killed_at is None else self._killed_at, event)
            left.unlink()


def _ignore(_at: Micros, _event: Event) -> None:
    pass


def _after(status: CoreStatus, event: LeaderChosen | RoundEntered | SteppedDown) -> CoreStatus:
    match event:
        case LeaderChosen():
            return CoreStatus(LEADING[0], event.round, event.office, status.committed)
        case RoundEntered():
            return CoreStatus("follower", event.round, event.leader, status.committed)
        case SteppedDown():
            return CoreStatus("follower", event.round, None, status.committed)
