"""How long a network needs after a fault until work goes on.

One sample for each fault that ended: from its end until the last office that is not stopped holds the greatest
height committed by then, and the requests that waited at these offices are final; 0 if there was nothing to do. What
is still open when the run ends, or when the next fault begins, counts with the time until then, as a lower bound.
"""

from collections.abc import Callable, Mapping, Sequence
from typing import Final

from ipchain.metrics.metric import Folds, MakeRule, Sample, SampleFilter, ValueAndCount, chosen, of_samples
from ipchain.metrics.requests import Requests, samples_of, time_to_final
from ipchain.names import Height, Micros, OfficeId
from ipchain.trace import BlockCommitted, Event, FaultBegan, FaultEnded, OfficeStarted, OfficeStopped


class Recoveries:
    """One sample per fault that ended."""

    __slots__ = ("_away", "_begins", "_behind", "_greatest", "_heights", "_samples", "_since", "_stopped", "_target")
    watches: Final[tuple[type[Event], ...]] = (
        BlockCommitted,
        FaultBegan,
        FaultEnded,
        OfficeStarted,
        OfficeStopped,
    )

    def __init__(self) -> None:
        self._heights: dict[OfficeId, Height] = {}
        self._stopped: set[OfficeId] = set()
        self._greatest: Height = 0
        self._samples: list[Sample] = []
        self._since: Micros | None = None
        self._target: Height = 0
        self._behind: set[OfficeId] = set()
        self._begins: list[Micros] = []
        self._away: dict[Micros, set[OfficeId]] = {}
        """For the end of each fault, the offices that stay stopped."""

    def observe(self, now: Micros, event: Event) -> None:
        """A fault ended or began, or an office moved on."""
        if type(event) is BlockCommitted:
            self._heights[event.office] = event.height
            self._greatest = max(self._greatest, event.height)
            self._caught_up(now, event.office, event.height)
        elif type(event) is OfficeStarted:
            self._stopped.discard(event.office)
            self._away.get(now, set()).discard(event.office)
            self._heights[event.office] = event.height
            # The end of a crash restarts the office, which must then catch up.
            if self._since == now and event.height < self._target:
                self._behind.add(event.office)
            self._caught_up(now, event.office, event.height)
        elif type(event) is OfficeStopped:
            self._stopped.add(event.office)
            self._behind.discard(event.office)
        elif type(event) is FaultEnded:
            self._close(now)
            self._since, self._away[now] = now, set(self._stopped)
            self._target = self._greatest
            self._behind = {
                office
                for office, height in self._heights.items()
                if height < self._target and office not in self._stopped
            }
        elif type(event) is FaultBegan:
            self._close(now)
            self._begins.append(now)

    def until(self, end: Micros) -> list[Sample]:
        """The samples of a run that ended at `end`, in order."""
        if self._since is None:
            return list(self._samples)
        until = end if self._behind else self._since
        return [*self._samples, Sample(self._since, until, until - self._since)]

    def with_requests(self, sample: Sample, waits: Sequence[Sample], end: Micros) -> Sample:
        """A sample of `until`, prolonged until the requests that waited at its start are final."""
        since, away = sample.since, self._away[sample.since]
        served = max((one.until for one in waits if one.since < since and one.office not in away), default=since)
        until = max(sample.until, min(served, next((at for at in self._begins if at >= since), end)))
        return Sample(since, until, until - since)

    def _caught_up(self, now: Micros, office: OfficeId, height: Height) -> None:
        if office not in self._behind or height < self._target:
            return
        self._behind.discard(office)
        if not self._behind and self._since is not None:
            self._samples.append(Sample(self._since, now, now - self._since))
            self._since = None

    def _close(self, now: Micros) -> None:
        """End the open samples when the next fault begins."""
        self._samples = self.until(now)
        self._since = None
        self._behind = set()


def recovery_time(folds: Folds) -> Callable[[str, SampleFilter], ValueAndCount]:
    """The statistic over the faults that ended inside the windows."""
    recoveries, requests = folds.of(Recoveries), folds.of(Requests)

    def figure(stat: str, cut: SampleFilter) -> ValueAndCount:
        waits = samples_of(time_to_final, requests, cut.end)
        samples = [recoveries.with_requests(one, waits, cut.end) for one in recoveries.until(cut.end)]
        return of_samples(stat, chosen(samples, SampleFilter(cut.windows, cut.end)))

    return figure


RULES: Final[Mapping[str, MakeRule]] = {"recovery_time": recovery_time}
