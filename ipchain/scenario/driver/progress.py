"""Reports the progress of a run at regular intervals, and ends a run that exceeds its budget of events."""

from collections.abc import Callable, Iterable
from typing import Final, Protocol

from msgspec import Struct

from ipchain.foundation.names import SECOND, Micros
from ipchain.foundation.trace import Requested, Trace
from ipchain.scenario.driver.host import Action, RecurringAction, StopRun
from ipchain.scenario.model import Scenario

REPORTS_PER_RUN: Final = 200

ReportProgress = Callable[[Micros], None]
"""Called with the time of the run. It may raise StopRun."""


class BudgetWatchdog(Struct, frozen=True):
    """A `ReportProgress` that displays nothing and only enforces the budget of real time.

    The growing trace calls it often enough for that, so it is scheduled at most once in a simulated second.
    """

    check: ReportProgress

    def __call__(self, now: Micros) -> None:
        """Raise StopRun if the run is over its budget."""
        self.check(now)


class ClockedRun(Protocol):
    """A run with a clock: of one ledger, or of several."""

    @property
    def scenario(self) -> Scenario:
        """The scenario of this run."""

    def at(self, moment: Micros, action: Action) -> None:
        """Schedule an action."""


def watch_progress(
    world: ClockedRun,
    progress: ReportProgress | None,
    *,
    events: Callable[[], int],
    stop: Callable[[str], None],
    traces: Iterable[Trace] = (),
) -> None:
    """Schedule the reports. `events` counts what was scheduled so far; `stop` gets the reason for `RunEnded`.

    One interval can take hours of real time, so `progress` is also called as the `traces` grow. That schedules nothing
    unless it stops the run.
    """
    interval = max(1, world.scenario.duration_us // REPORTS_PER_RUN)
    budget = world.scenario.budget.events
    if isinstance(progress, BudgetWatchdog) and budget is None:
        interval = max(interval, SECOND)
    stop_reason = ""

    def call_progress(now: Micros, *_: object) -> None:
        nonlocal stop_reason
        if stop_reason or progress is None:
            return
        try:
            progress(now)
        except StopRun as stop_request:
            stop_reason = stop_request.reason
        except KeyboardInterrupt:
            stop_reason = "interrupted"
        if stop_reason:
            world.at(now, lambda _now: stop(stop_reason))  # an office may be in the middle of its effects

    def report(now: Micros) -> None:
        if budget is not None and events() > budget:
            stop("budget")
            return
        call_progress(now)
        if stop_reason:
            stop(stop_reason)
        else:
            world.at(now + interval, RecurringAction(report, is_observer=True))

    for trace in traces:
        trace.pulse = call_progress
        trace.listen({Requested: (call_progress,)})  # a single server sends no messages
    world.at(0, report)
