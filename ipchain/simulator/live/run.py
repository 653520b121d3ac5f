"""The base class of live runs: the schedule, clock and lateness meter that the worlds of all ledgers share."""

import asyncio
from collections.abc import Mapping
from fractions import Fraction
from typing import Final

from ipchain.foundation.names import SECOND, Micros
from ipchain.node.clock import RunClock
from ipchain.scenario.driver.host import Action, RecurringAction, StepTimeout
from ipchain.scenario.driver.progress import ReportProgress, watch_progress
from ipchain.scenario.driver.topology import build_topology
from ipchain.scenario.model import Scenario
from ipchain.scenario.parts import split_by_ledger
from ipchain.simulator.live.lateness import LatenessMeter, compute_allowed_lateness_us
from ipchain.simulator.live.schedule import RunSchedule, schedule_end
from ipchain.simulator.live.settling import SettlingMonitor


class RealTimeRun:
    """One live run, of one ledger or of several. `speed` is seconds of the run per real second."""

    def __init__(self, scenario: Scenario, speed: Fraction) -> None:
        self.scenario: Final = scenario
        self.speed: Final = speed
        self.lateness_meter: Final = LatenessMeter(_choose_allowance_us(scenario))
        self.schedule: Final = RunSchedule(self.lateness_meter)
        self.at: Final = self.schedule.add
        self.clock = RunClock.starting_now(speed)
        """Replaced by a new clock when all offices are ready."""
        self.settling: Final = SettlingMonitor(scenario)
        self.has_settled = False

    def plan(self, moment: Micros, action: Action) -> None:
        """Schedule an action of the scenario. Unlike the traffic and upkeep that use `at`, the run waits for it."""
        if not isinstance(action, RecurringAction | StepTimeout):
            self.settling.note_activity(moment)
        self.at(moment, action)

    def end(self, why: str) -> None:
        """End the run. `why` is the reason that `RunEnded` reports."""
        if not self._end_reason.done():
            self._end_reason.set_result(why)

    def fail(self, error: BaseException) -> None:
        """End the run with an exception."""
        if not self._end_reason.done():
            self._end_reason.set_exception(error)

    def _prepare(self, progress: ReportProgress | None) -> None:
        """Schedule the end and the progress reports. Call it on the event loop of the run."""
        loop = asyncio.get_running_loop()
        self._end_reason: asyncio.Future[str] = loop.create_future()
        loop.set_exception_handler(lambda _loop, context: self.fail(_extract_error(context)))
        schedule_end(self.scenario, self.schedule, self.lateness_meter, self.end)
        watch_progress(self, progress, events=lambda: self.schedule.added_count, stop=self.end)
        if self.settling.is_enabled:
            self.at(0, self._end_if_settled)

    def _end_if_settled(self, now: Micros) -> None:
        """End the run after its quiet time, which the worst lateness extends. Until then, look again later."""
        quiet_until = self.settling.busy_until + self.settling.quiet_us + self.lateness_meter.worst_us
        if now < quiet_until or not self.settling.is_at_rest():
            self.at(max(quiet_until, now + SECOND), self._end_if_settled)
        elif not self._end_reason.done():
            self.has_settled = True
            self.end("completed")

    async def _run_until_end(self) -> str:
        """Run the schedule until the end, an interrupt or a failure, and return why it ended."""
        self.schedule.begin(self.clock)
        try:
            return await self._end_reason
        except asyncio.CancelledError:
            return "interrupted"
        finally:
            self.schedule.close()


def _choose_allowance_us(scenario: Scenario) -> Micros:
    """Return the scenario's own allowance for lateness, or else that of the ledger with the shortest links."""
    if scenario.budget.lateness_us is not None:
        return scenario.budget.lateness_us
    topologies = map(build_topology, split_by_ledger(scenario))
    return min(compute_allowed_lateness_us(topology.build_all_links()) for topology in topologies)


def _extract_error(context: Mapping[str, object]) -> BaseException:
    """Return the exception behind a call of the loop's exception handler."""
    error = context.get("exception")
    return error if isinstance(error, BaseException) else RuntimeError(str(context.get("message")))
