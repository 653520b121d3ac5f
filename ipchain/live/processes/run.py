"""Plays the processes of one run: starts them, gives them one clock, merges their events, and removes them.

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

from ipchain.live.blocking import run_blocking
from ipchain.live.processes.event_merger import EventMerger
from ipchain.live.processes.fork_client import ForkClient, fork_server
from ipchain.live.processes.run_layout import RunLayout
from ipchain.live.run import RealTimeRun
from ipchain.names import SECOND, Micros
from ipchain.node.clock import RunClock
from ipchain.scenario.model import Scenario
from ipchain.scenario_driver.progress import ReportProgress
from ipchain.trace import Listeners, Trace

NETWORK: Final = "run"
"""The network's name at a broker, which serves only one ledger of this run."""

_MERGE_DELAY_US: Final = 2 * SECOND
"""Real time that an event may take from its process into the trace."""

_CLOSING_S: Final = 120


class Remote(Protocol):
    """What runs in other processes: the offices of one ledger, or a relayer. Methods are called in this order."""

    async def set_up(self, cleanup: AsyncExitStack, layout: RunLayout, forks: ForkClient) -> None:
        """Open what its processes connect to."""

    async def fork(self) -> None:
        """Start its processes, and wait until they are ready."""

    def start(self) -> None:
        """Give them the clock of the run."""

    async def close(self) -> None:
        """Fetch what they have left to report, and end them."""


class ProcessRun(RealTimeRun):
    """`secured` uses TLS. If `recordings` names a folder, the inputs of each office are recorded there."""

    def __init__(self, scenario: Scenario, speed: Fraction, *, secured: bool, recordings: Path | None = None) -> None:
        super().__init__(scenario, speed)
        self.merge_delay_us: Final = round(_MERGE_DELAY_US * speed)
        self._secured = secured
        self._recordings = recordings
        self._mergers: list[EventMerger] = []
        self._tasks: set[asyncio.Task[None]] = set()

    def now(self) -> Micros:
        """The time of the run."""
        return self.clock.now()

    def merger(self, trace: Trace, at_once: Listeners) -> EventMerger:
        """A merger for this trace. It is flushed after those made before it, so their traces may feed it."""
        self._mergers.append(EventMerger(trace, at_once, self.merge_delay_us))
        return self._mergers[-1]

    def play(
        self, groups: Sequence[Sequence[Remote]], begin: Callable[[], None], progress: ReportProgress | None
    ) -> tuple[Micros, str]:
        """Play the run, and return when and why it ended. `begin` schedules the steps and faults.

        The `groups` are closed one after another. Raises ComputerError if no broker is installed or a process fails.
        """
        why = run_blocking(lambda: self._play(groups, begin, progress))
        return max([merger.close() for merger in self._mergers]), why

    async def _play(
        self, groups: Sequence[Sequence[Remote]], begin: Callable[[], None], progress: ReportProgress | None
    ) -> str:
        remotes = [remote for group in groups for remote in group]
        self._plan(progress)
        self._flush_periodically(0)
        begin()
        try:
            async with AsyncExitStack() as cleanup:
                await self._set_up(cleanup, remotes)
                self.clock = RunClock.starting_now(self.speed)
                for remote in remotes:
                    remote.start()
                why = await self._until_over()
                async with asyncio.timeout(_CLOSING_S):
                    for group in groups:
                        await asyncio.gather(*(remote.close() for remote in group))
        except asyncio.CancelledError:
            return "interrupted"  # during set-up, or a second time during shutdown
        return why

    async def _set_up(self, cleanup: AsyncExitStack, remotes: Sequence[Remote]) -> None:
        folder = Path(mkdtemp(prefix="ipchain-run-"))
        cleanup.callback(shutil.rmtree, folder, ignore_errors=True)
        layout = RunLayout.of(self.scenario, NETWORK, folder, secured=self._secured, recordings=self._recordings)
        forks = await cleanup.enter_async_context(fork_server(layout))
        for remote in remotes:
            await remote.set_up(cleanup, layout, forks)
        cleanup.push_async_callback(self._cancel_tasks)
        cleanup.callback(self.schedule.close)
        await self._or_failure([self.spawn(remote.fork()) for remote in remotes])

    def _flush_periodically(self, now: Micros) -> None:
        for merger in self._mergers:
            merger.flush(now)
        self.at(now + self.merge_delay_us, self._flush_periodically)

    # ---- background tasks ------------------------------------------------------------------------

    def spawn(self, work: Coroutine[None, None, None]) -> asyncio.Task[None]:
        """Run a background task. If it fails, the run fails."""
        task = asyncio.get_running_loop().create_task(work)
        self._tasks.add(task)
        task.add_done_callback(self._done)
        return task

    def _done(self, task: asyncio.Task[None]) -> None:
        self._tasks.discard(task)
        error = None if task.cancelled() else task.exception()
        if error is not None:
            self.fail(error)

    async def _or_failure(self, tasks: Sequence[asyncio.Task[None]]) -> None:
        """Wait for these tasks, but raise at once if the run fails meanwhile."""
        for task in tasks:
            await asyncio.wait((task, asyncio.ensure_future(self._over)), return_when=asyncio.FIRST_COMPLETED)
            if self._over.done():
                await self._over

    async def _cancel_tasks(self) -> None:
        tasks = tuple(self._tasks)
        for task in tasks:
            task.cancel()
        await asyncio.gather(*tasks, return_exceptions=True)
