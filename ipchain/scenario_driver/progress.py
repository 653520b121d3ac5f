"""Reports the progress of a run at regular intervals, and ends a run that exceeds its budget of events."""

from collections.abc import Callable
from typing import Final, Protocol

from ipchain.names import Micros
from ipchain.scenario.model import Scenario
from ipchain.scenario_driver.host import Action, Routine, StopRun

REPORTS_PER_RUN: Final = 200

ReportProgress = Callable[[Micros], None]
"""Called with the time of the run. It may raise StopRun."""


class Clocked(Protocol):
    """A run with a clock: of one ledger, or of several."""

    @property
    def scenario(self) -> Scenario:
        """The scenario of this run."""

    def at(self, moment: Micros, action: Action) -> None:
        """Schedule an action."""


def watch_progress(
    world: Clocked, progress: ReportProgress | None, *, events: Callable[[], int], stop: Callable[[str], None]
) -> None:
    """Schedule the reports. `events` counts what was scheduled so far; `stop` gets the reason for `RunEnded`."""
    interval = max(1, world.scenario.duration_us // REPORTS_PER_RUN)
    budget = world.scenario.budget.events

    def report(now: Micros) -> None:
        if budget is not None and events() > budget:
            stop("budget")
            return
        try:
            if progress is not None:
                progress(now)
        except StopRun as early:
            stop(early.why)
        except KeyboardInterrupt:
            stop("interrupted")
        else:
            world.at(now + interval, Routine(report, keeps_time=True))

    world.at(0, report)
