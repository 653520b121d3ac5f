"""Measures a run: every metric that `ipchain.scenario.sections.metric_words` declares, each by its rule.

Not here: what a good figure would be.
"""

from collections.abc import Collection, Iterable, Mapping
from fractions import Fraction
from functools import partial
from typing import Final

from ipchain.metrics import (
    decisions,
    duties,
    entries,
    imports,
    interop_metrics,
    leadership,
    motions,
    processors,
    recovery,
    requests,
    usage,
    witness,
)
from ipchain.metrics.decisions import FirstCommits, per_decision_by_kind
from ipchain.metrics.entries import Entries, Traffic, longest_lag_us
from ipchain.metrics.interoperability import Interoperability
from ipchain.metrics.metric import Folds, MakeRule, Measurement, MetricFold, SampleFilter, Window, measured, reader_of
from ipchain.metrics.plugin_metric import Recorded, metric_from
from ipchain.metrics.requests import Requests
from ipchain.names import Micros, OfficeId
from ipchain.scenario.model import Scenario
from ipchain.scenario.sections.metric_words import METRICS
from ipchain.trace import Event, FaultBegan, FaultEnded, RunEnded, RunStarted

RULES: Final[Mapping[str, MakeRule]] = {
    **requests.RULES,
    **entries.RULES,
    **decisions.RULES,
    **processors.RULES,
    **usage.RULES,
    **leadership.RULES,
    **recovery.RULES,
    **motions.RULES,
    **imports.RULES,
    **duties.RULES,
    **witness.RULES,
    **interop_metrics.RULES,
    **{name: lambda _folds: lambda _stat, _cut: (None, 0) for name, one in METRICS.items() if one.unavailable},
}
"""How each metric of one ledger is counted."""

DURING_FAULTS: Final = "during faults"
OUTSIDE_FAULTS: Final = "outside faults"


def gauge(name: str, folds: Folds | None = None, scenario: Scenario | None = None) -> MetricFold:
    """A metric over these folds. Without them it has its own, and must observe the run."""
    if folds is not None:
        return MetricFold(RULES[name](folds))
    own = Folds(scenario)
    return MetricFold(RULES[name](own), *own)


def every_fold(scenario: Scenario | None = None) -> Folds:
    """The folds that `measure` needs, to fill them in the pass that judges a run."""
    folds = Folds(scenario)
    folds.of(_Timeline)
    for make in RULES.values():
        make(folds)
    return folds


def measure(
    scenario: Scenario,
    records: Iterable[tuple[Micros, Event]],
    folds: Folds | None = None,
    *,
    in_detail: bool = True,
    skipped: Collection[str] = (),
) -> tuple[Measurement, ...]:
    """Every metric of one run but the `skipped`, from its whole trace, in the order of the list, without the warm-up.

    `detail` has the metric's own statistic for each office, where the metric can be taken there, and during
    and outside faults, when there were any; per decision, also each kind of message. Without `in_detail` it has only
    the kinds of message.
    Figures about messages need a trace that kept them. `folds` may have read the run already.
    """
    folds = folds or Folds(scenario)
    source = folds.of(interop_metrics.InteropSource)
    if source.measures is None and isinstance(scenario, Scenario):  # callers may pass less than a scenario
        records = list(records)
        source.measures = Interoperability(scenario, records)
    timeline = folds.of(_Timeline)
    metrics = {name: gauge(name, folds) for name in METRICS if name not in skipped}
    own = {plugin: Recorded(plugin) for plugin in scenario.plugins if plugin.kind == "metric"}
    metrics |= {plugin.name: metric_from(plugin, fold) for plugin, fold in own.items()}
    folds.show(records, *map(reader_of, own.values()))
    whole = SampleFilter(((scenario.warm_up_us, timeline.end + 1),), timeline.end)
    more = {
        name: per_decision_by_kind(folds.of(Traffic), folds.of(FirstCommits), whole, weight)
        for name, weight in decisions.WEIGHTS.items()
    }
    if in_detail:
        more["office_lag"] = {
            f"{office} longest us": Fraction(longest_lag_us(folds.of(Entries), office, timeline.end))
            for office in timeline.offices
        }
    measurements = []
    for name, metric in metrics.items():
        detail = _detail(name, metric, timeline, scenario.warm_up_us) if in_detail else {}
        figure = partial(metric.figure, windows=whole.windows, end=whole.end)
        measurements.append(measured(METRICS[name], figure, detail | more.get(name, {})))
        folds.of(Requests).taken.clear()  # no other metric needs these samples, and a long run has many
    return tuple(measurements)


def _detail(name: str, metric: MetricFold, timeline: "_Timeline", warm_up_us: Micros) -> dict[str, Fraction]:
    windows = ((warm_up_us, timeline.end + 1),)
    detail: dict[str, Fraction] = {}
    own = METRICS[name].stat
    if METRICS[name].by_office:
        for office in timeline.offices:
            value, _ = metric.figure(own, windows, end=timeline.end, office=office)
            if value is not None:
                detail[office] = value
    if timeline.faults and name != "recovery_time" and name in METRICS and not METRICS[name].is_whole_run:
        for word, parts, whole in (
            (DURING_FAULTS, timeline.during_faults(warm_up_us), False),
            (OUTSIDE_FAULTS, timeline.outside_faults(warm_up_us), True),
        ):
            value, _ = metric.figure(own, parts, end=timeline.end, whole=whole)
            if value is not None:
                detail[word] = value
    return detail


class _Timeline:
    """Offices, end and fault windows of the run."""

    __slots__ = ("_began", "_in_force", "end", "faults", "offices")
    watches: Final[tuple[type[Event], ...]] = (FaultBegan, FaultEnded, RunEnded, RunStarted)

    def __init__(self) -> None:
        self.offices: tuple[OfficeId, ...] = ()
        self.end: Micros = 0
        self.faults: list[Window] = []
        """Parts of the run with at least one fault in force; the last may still be open, and ends with the run."""
        self._in_force: set[str] = set()
        self._began: Micros = 0

    def observe(self, now: Micros, event: Event) -> None:
        """Note where the run is."""
        if type(event) is RunStarted:
            self.offices = event.offices
        elif type(event) is FaultBegan:
            if not self._in_force:
                self._began = now
            self._in_force.add(event.fault)
        elif type(event) is FaultEnded:
            self._in_force.discard(event.fault)
            if not self._in_force:
                self.faults.append((self._began, now))
        elif type(event) is RunEnded:
            self.end = now
            if self._in_force:
                self.faults.append((self._began, now + 1))

    def during_faults(self, since: Micros) -> list[Window]:
        """The fault windows, from this moment on."""
        return [(max(first, since), last) for first, last in self.faults if last > since]

    def outside_faults(self, since: Micros) -> list[Window]:
        """The windows between faults."""
        edges = [since, *(edge for window in self.during_faults(since) for edge in window), self.end + 1]
        return [(first, last) for first, last in zip(edges[::2], edges[1::2], strict=True) if first < last]
