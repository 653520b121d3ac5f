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
from ipchain.node.control_server import NAME as WINDOW
from ipchain.scenario_driver.faults import LEADING
from ipchain.scenario_driver.office_clock import ClockError
from ipchain.trace import BlockCommitted, Event, LeaderChosen, OfficeStarted, OfficeStopped, RoundEntered, SteppedDown

_PATIENCE_S: Final = 120
"""For a new process to open its window, on a computer that is busy with everything else."""

_ASK_AGAIN_S: Final = 0.01
_LAST_WORDS: Final = 5

_UNCOUNTED: Final = -1
"""Nobody can say how many records a killed process had not yet on its disk."""

_STOPPED_BY_ITS_DISK: Final = 4
"""How the process of an office ends whose store failed (`nursery`)."""

Happens = Callable[[Micros, Event], None]


class OfficeFailed(ComputerError):
    """The process of an office ended by itself. `born_at` is the loop's time of its birth."""

    def __init__(self, office: OfficeId, code: int, log: Path, born_at: float) -> None:
        said = log.read_text("utf-8", "replace").splitlines() if log.exists() else []
        last = "\n".join(said[-_LAST_WORDS:]) or "it said nothing"
        super().__init__(f"the process of {office} ended by itself with code {code}; its last words:\n{last}")
        self.born_at = born_at


class RemoteOffice:
    """The place of one office. `happens` is told its events, `failed` when a process ends that nobody killed."""

    def __init__(
        self,
        office: OfficeId,
        household: RunLayout,
        begetter: ForkClient,
        relay: BrokerProxy,
        *,
        now: Callable[[], Micros],
        happens: Happens,
        failed: Callable[[OfficeFailed], None],
    ) -> None:
        self.office: Final = office
        self.data: Final = household.data_of(office)
        self.known: set[str] = set()
        """References of requests that it took in, for good."""
        self.status: CoreStatus | None = None
        """What it last told of its core; None while it is down."""
        self.goes = asyncio.Event()
        """Set while it is not frozen."""
        self.goes.set()
        self._household = household
        self._begetter = begetter
        self._relay = relay
        self._now = now
        self._happens = happens
        self._failed = failed
        self._process: OfficeProcess | None = None
        self._killed: OfficeProcess | None = None
        self._killed_at: Micros | None = None
        self._is_over = False
        self._is_full = False
        self._errors: Sequence[ClockError] = ()
        self._beginnings = 0
        self._blows = 0
        """How often it was killed or frozen."""
        self._asked: list[tuple[Micros, int]] = []
        """Questions it has not answered yet: when, and after how many blows."""
        self._told: list[Event] = []
        """What it said since its last block, that block first."""
        self._height: Height = 0
        self._window: asyncio.Future[ControlClient] = asyncio.get_running_loop().create_future()

    # ---- its lives -------------------------------------------------------------------------------

    async def live(self) -> None:
        """One process after the other, until the run ends."""
        port = await self._relay.open()
        birth = SpawnRequest(self.office, LOOPBACK, port)
        while not self._is_over:
            (self.data / WINDOW).unlink(missing_ok=True)  # the one before did not live to do it
            self._process = process = await self._begetter.spawn(birth)
            process.ended.add_done_callback(partial(self._ended, process))
            while not (process.ended.done() or (self.data / WINDOW).exists()):  # noqa: ASYNC110 - done by another process
                await asyncio.sleep(_ASK_AGAIN_S)
            if process.ended.done():
                continue
            async with connect(self.data, self._hear, patience_s=_PATIENCE_S) as window:
                await window.follow()
                self._tell_untold()
                self._window.set_result(window)
                await window.gone.wait()
            await process.ended
            birth = SpawnRequest(self.office, LOOPBACK, port, start=birth.start + 1, told=self._height)

    async def window(self) -> ControlClient:
        """The window of its present life, or of the next one while it is down."""
        return await asyncio.shield(self._window)

    async def begin(self, clock: RunClock) -> None:
        """Let the present life begin, unless a crash comes first."""
        self._beginnings = mine = self._beginnings + 1
        window = await self.window()
        await self.goes.wait()
        if mine != self._beginnings:
            return
        self._killed_at = None
        self.status = CoreStatus("follower", 0, None, self._height)
        self._relay.is_awake = True
        with suppress(OfficeGone):
            await window.begin(clock)
            if self._errors:
                await window.misread(self._errors)

    async def answers(self, now: Micros) -> bool:
        """Ask it something and wait; False when it is down or frozen, or was meanwhile."""
        blows = self._blows
        if self.status is None or not self.goes.is_set():
            return False
        question = (now, blows)
        self._asked.append(question)
        with suppress(OfficeGone):
            await (await self.window()).standing()
        self._asked.remove(question)
        return blows == self._blows

    @property
    def owes_since(self) -> Micros | None:
        """When it was asked what it has not answered yet; None where it owes nothing, is down or is frozen."""
        return next((at for at, blows in self._asked if blows == self._blows), None)

    def kill(self, now: Micros) -> None:
        """A crash."""
        self._beginnings += 1
        self._blows += 1
        if self._process is None or self.status is None:
            return
        self._killed, self._killed_at, self.status = self._process, now, None
        self._relay.is_awake = False
        self._window = asyncio.get_running_loop().create_future()
        self._process.kill()
        self._happens(now, OfficeStopped(self.office, _UNCOUNTED))

    def freeze(self) -> None:
        """Let it stand still."""
        self._blows += 1
        self.goes.clear()
        if self._process is not None and self.status is not None:
            self._process.freeze()

    def thaw(self) -> None:
        """Let it go on."""
        if self._process is not None:
            self._process.thaw()
        self.goes.set()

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
                await (await self.window()).misread(errors)

    async def show_end(self, on: date) -> tuple[Event, ...]:
        """What it holds, where it is up; from then on it is not listened to any more."""
        if self.status is None:
            return ()
        self.thaw()
        shown = await (await self.window()).show_end(on)
        self._happens = _unheard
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
            log = self._household.log_of(self.office)
            self._failed(OfficeFailed(self.office, ended.result(), log, process.born_at))

    # ---- what it tells ---------------------------------------------------------------------------

    def _hear(self, word: Happened | Spoke | Heard) -> None:
        if isinstance(word, Happened):
            self._take(word.at, unpacked(word.event))

    def _take(self, at: Micros, event: Event) -> None:
        if self._killed_at is not None:
            # It was still at it when the crash was decided; what is dead says nothing.
            at = min(at, self._killed_at - 1)
        match event:
            case BlockCommitted():
                self._height = event.height
                self._told.clear()
            case OfficeStarted():
                self._height = event.height
            case LeaderChosen() | RoundEntered() | SteppedDown() if self.status is not None:
                self.status = _after(self.status, event)
        self._told.append(event)
        self._happens(at, event)

    def _tell_untold(self) -> None:
        """What the process before this one could not say any more."""
        left = self._household.untold_of(self.office)
        if left.exists():
            told = tuple(self._told)
            for event in map(unpacked, msgpack.decode(left.read_bytes())):
                if event not in told:
                    self._take(0 if self._killed_at is None else self._killed_at, event)
            left.unlink()


def _unheard(_at: Micros, _event: Event) -> None:
    pass


def _after(status: CoreStatus, event: LeaderChosen | RoundEntered | SteppedDown) -> CoreStatus:
    match event:
        case LeaderChosen():
            return CoreStatus(LEADING[0], event.round, event.office, status.committed)
        case RoundEntered():
            return CoreStatus("follower", event.round, event.leader, status.committed)
        case SteppedDown():
            return CoreStatus("follower", event.round, None, status.committed)
