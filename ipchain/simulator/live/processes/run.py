"""Manages the processes of one live run: starts them, gives them one clock, merges their events, and removes them.

Processes, sockets and folders are removed however the run ends.
"""

import asyncio
import shutil
from collections.abc import Callable, Coroutine, Sequence
from contextlib import AsyncExitStack
from fractions import Fraction
from pathlib import Path
from tempfile import mkdtemp
from typing import Final, Protocol

from ipchain.errors import ComputerError
from ipchain.foundation.names import SECOND, Micros
from ipchain.foundation.trace import Listeners, Trace
from ipchain.node.clock import RunClock
from ipchain.node.listening import raise_open_file_limit
from ipchain.scenario.driver.progress import ReportProgress
from ipchain.scenario.model import Scenario
from ipchain.simulator.live.blocking import run_blocking
from ipchain.simulator.live.processes.event_merger import EventMerger
from ipchain.simulator.live.processes.fork_client import ForkClient, run_fork_server
from ipchain.simulator.live.processes.run_layout import RunLayout
from ipchain.simulator.live.run import RealTimeRun

NETWORK: Final = "run"
"""The network's name at a broker, which serves only one ledger of this run."""

_MERGE_DELAY_US: Final = 2 * SECOND
"""Real time that an event may take from its process into the trace."""

_SHUTDOWN_TIMEOUT_S: Final = 120


class RemoteParticipant(Protocol):
    """What runs in other processes: the offices of one ledger, or a relayer. Methods are called in this order."""

    async def set_up(self, cleanup: AsyncExitStack, layout: RunLayout, forks: ForkClient) -> None:
        """Open what its processes connect to."""

    async def fork(self) -> None:
        """Start its processes, and wait until they are ready."""

    def start(self) -> None:
        """Give them the clock of the run."""

    async def close(self) -> None:
        """Fetch what they have left to report, and end them."""


async def _close_in_turn(groups: Sequence[Sequence[RemoteParticipant]]) -> None:
    try:
        async with asyncio.timeout(_SHUTDOWN_TIMEOUT_S):
            for group in groups:
                await asyncio.gather(*(remote.close() for remote in group))
    except TimeoutError:
        raise ComputerError(f"a process did not report its final state within {_SHUTDOWN_TIMEOUT_S} s") from None


class ProcessRun(RealTimeRun):
    """A live run with one process for each office and relayer.

    `secured` uses TLS. If `recordings` names a folder, the inputs of each office are recorded there.
    """

    def __init__(self, scenario: Scenario, speed: Fraction, *, secured: bool, recordings: Path | None = None) -> None:
        super().__init__(scenario, speed)
        self.merge_delay_us: Final = round(_MERGE_DELAY_US * speed)
        self._secured = secured
        self._recordings = recordings
        self._mergers: list[EventMerger] = []
        self._tasks: set[asyncio.Task[None]] = set()

    def now(self) -> Micros:
        """Return the time of the run."""
        return self.clock.now()

    def create_merger(self, trace: Trace, immediate_listeners: Listeners) -> EventMerger:
        """Create a merger for this trace. It is flushed after those created before it, so their traces may feed it."""
        self._mergers.append(EventMerger(trace, immediate_listeners, self.merge_delay_us))
        return self._mergers[-1]

    def execute(
        self, groups: Sequence[Sequence[RemoteParticipant]], begin: Callable[[], None], progress: ReportProgress | None
    ) -> tuple[Micros, str]:
        """Execute the run, and return when and why it ended. `begin` schedules the steps and faults.

        The `groups` are closed one after another. Raises ComputerError if no broker is installed or a process fails.
        """
        end_reason = run_blocking(lambda: self._execute(groups, begin, progress))
        return max([merger.close() for merger in self._mergers]), end_reason

    async def _execute(
        self, groups: Sequence[Sequence[RemoteParticipant]], begin: Callable[[], None], progress: ReportProgress | None
    ) -> str:
        remotes = [remote for group in groups for remote in group]
        self._prepare(progress)
        self._flush_periodically(0)
        begin()

        try:
            async with AsyncExitStack() as cleanup:
                await self._set_up(cleanup, remotes)
                self.clock = RunClock.starting_now(self.speed)
                for remote in remotes:
                    remote.start()
                end_reason = await self._run_until_end()
                await _close_in_turn(groups)
        except asyncio.CancelledError:
            return "interrupted"  # during set-up, or a second time during shutdown
        return end_reason

    async def _set_up(self, cleanup: AsyncExitStack, remotes: Sequence[RemoteParticipant]) -> None:
        raise_open_file_limit()  # each office takes several sockets
        folder = Path(mkdtemp(prefix="ipchain-run-"))
        cleanup.callback(shutil.rmtree, folder, ignore_errors=True)
        layout = RunLayout.build(self.scenario, NETWORK, folder, secured=self._secured, recordings=self._recordings)
        forks = await cleanup.enter_async_context(run_fork_server(layout))
        for remote in remotes:
            await remote.set_up(cleanup, layout, forks)
        cleanup.push_async_callback(self._cancel_tasks)
        cleanup.callback(self.schedule.close)
        await self._wait_unless_failed([self.spawn(remote.fork()) for remote in remotes])

    def _flush_periodically(self, now: Micros) -> None:
        for merger in self._mergers:
            merger.flush(now)
        self.at(now + self.merge_delay_us, self._flush_periodically)

    # ---- background tasks ------------------------------------------------------------------------

    def spawn(self, work: Coroutine[None, None, None]) -> asyncio.Task[None]:
        """Run a background task. If it fails, the run fails."""
        task = asyncio.get_running_loop().create_task(work)
        self._tasks.add(task)
        task.add_done_callback(self._on_task_done)
        return task

    def _on_task_done(self, task: asyncio.Task[None]) -> None:
        self._tasks.discard(task)
        error = None if task.cancelled() else task.exception()
        if error is not None:
            self.fail(error)

    async def _wait_unless_failed(self, tasks: Sequence[asyncio.Task[None]]) -> None:
        """Wait for these tasks, but raise at once if the run fails meanwhile."""
        for task in tasks:
            await asyncio.wait((task, asyncio.ensure_future(self._end_reason)), return_when=asyncio.FIRST_COMPLETED)
            if self._end_reason.done():
                await self._end_reason

    async def _cancel_tasks(self) -> None:
        tasks = tuple(self._tasks)
        for task in tasks:
            task.cancel()
        await asyncio.gather(*tasks, return_exceptions=True)
