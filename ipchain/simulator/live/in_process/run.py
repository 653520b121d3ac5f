"""Runs the worlds (one per ledger) of a live run on one event loop, which is also their clock."""

import asyncio
from collections.abc import Callable, Collection
from fractions import Fraction
from typing import Protocol

from ipchain.foundation.names import Micros
from ipchain.node.clock import RunClock
from ipchain.scenario.driver.progress import ReportProgress
from ipchain.scenario.model import Scenario
from ipchain.simulator.live.blocking import run_blocking
from ipchain.simulator.live.in_process.event_loop import RunTimeLoop
from ipchain.simulator.live.run import RealTimeRun


class HostedWorld(Protocol):
    """What the run needs from the world of one ledger."""

    def start(self, clock: RunClock) -> None:
        """Start its offices."""

    def end(self, now: Micros, why: str) -> None:
        """Record the final state of its offices, and stop them."""


class InProcessRun(RealTimeRun):
    """A live run with all offices in this process. `new_loop` creates the event loop."""

    def __init__(self, scenario: Scenario, speed: Fraction, new_loop: Callable[[], RunTimeLoop]) -> None:
        super().__init__(scenario, speed)
        self._new_loop = new_loop

    def execute(
        self, worlds: Collection[HostedWorld], begin: Callable[[], None], progress: ReportProgress | None
    ) -> tuple[Micros, str]:
        """Execute the run, and return when and why it ended. `begin` schedules the steps and faults.

        The call blocks. If an event loop is already running, as in a notebook, the run gets its own thread.
        """
        return run_blocking(lambda: self._execute(worlds, begin, progress), self._new_loop)

    async def _execute(
        self, worlds: Collection[HostedWorld], begin: Callable[[], None], progress: ReportProgress | None
    ) -> tuple[Micros, str]:
        loop = asyncio.get_running_loop()
        assert isinstance(loop, RunTimeLoop)
        self._prepare(progress)
        begin()

        # Start the clock as late as possible: all further work counts as time of the run.
        self.clock = RunClock.starting_now(self.speed, loop.now_ns)
        for world in worlds:
            world.start(self.clock)
        end_reason = await self._run_until_end()

        now = self.clock.now()
        for world in worlds:
            world.end(now, end_reason)
        return now, end_reason
