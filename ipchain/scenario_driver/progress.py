"""Reports the progress of a run at regular intervals, and ends a run that exceeds its budget of events."""

from collections.abc import Callable, Iterable
from typing import Final, Protocol

from ipchain.names import Micros
from ipchain.scenario.model import Scenario
from ipchain.scenario_driver.host import Action, Routine, StopRun
from ipchain.trace import Requested, Trace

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
    world: Clocked,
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
    why = ""

    def look(now: Micros, *_: object) -> None:
        nonlocal why
        if why or progress is None:
            return
        try:
            progress(now)
        except StopRun as early:
            why = early.why
        except KeyboardInterrupt:
            why = "interrupted"
        if why:
            world.at(now, lambda _now: stop(why))  # an office may be in the middle of its effects

    def report(now: Micros) -> None:
        if budget is not None and events() > budget:
            stop("budget")
            return
        look(now)
        if why:
            stop(why)
        else:
            world.at(now + interval, Routine(report, keeps_time=True))

    for trace in traces:
        trace.pulse = look
        trace.listen({Requested: (look,)})  # a lone server sends no messages
    world.at(0, report)
