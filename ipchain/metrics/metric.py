"""The parts of a metric: folds, rules, statistics and time windows.

A fold collects events in constant time each. A rule is a pure function from a fold, a statistic and a part of the run
to a figure. Rules share folds, so one pass serves all metrics and limits. Values are integers and exact fractions,
so equal traces give equal figures on every machine. Each module ends with its `RULES`; `table` collects them.
"""

from abc import ABC, abstractmethod
from bisect import bisect_left
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from fractions import Fraction
from functools import partial
from itertools import accumulate, compress
from operator import mul
from typing import Final, Protocol, TypeVar

from msgspec import Struct

from ipchain.names import Micros, OfficeId
from ipchain.scenario.model import Scenario
from ipchain.scenario.sections.metric_words import Metric
from ipchain.structs import replaceable
from ipchain.trace import Event
from ipchain.trace.journal import Reader, one_by_one, show_in_turn

Window = tuple[Micros, Micros]
"""Half-open part of a run: from, until."""

ValueAndCount = tuple[Fraction | None, int]
"""A statistic and the number of samples it was taken from; None when there was none, or too few for it."""


@replaceable
class SampleFilter(Struct, frozen=True):
    """The part of a run that a figure is taken from, which ended at `end`.

    `windows` are in order and apart from each other. `verb` and `office` narrow it to requests with this verb and
    to one office. `whole`: samples must lie inside a window as a whole, not only begin there.
    """

    windows: Sequence[Window]
    end: Micros
    verb: str | None = None
    office: OfficeId | None = None
    whole: bool = False

    def covers(self, moment: Micros) -> bool:
        """True if the moment lies inside a window."""
        return any(first <= moment < last for first, last in self.windows)

    @property
    def spans(self) -> tuple[Window, ...]:
        """The windows clipped to the end of the run."""
        return tuple((first, min(last, self.end)) for first, last in self.windows if first < min(last, self.end))


PERCENTILES: Final[Mapping[str, int]] = {"median": 50, "p50": 50, "p90": 90, "p95": 95, "p99": 99}
"""Statistics that are percentiles, with their per cent."""

P99_NEEDS: Final = 1_000
"""The minimum number of samples for a 99th percentile. Source: docs/results.md."""


@dataclass(frozen=True, slots=True)
class Measurement:
    """One metric of one run.

    `stats` holds the statistics that could be taken, the metric's own first; it is empty when there was no
    sample. Values are in `unit` (`us` for times, a share of 1 for shares). `source` says where the definition
    comes from. `detail` are further figures, such as one per office, in the same unit unless the name says.
    """

    name: str
    unit: str
    definition: str
    source: str
    samples: int
    stats: Mapping[str, Fraction] = field(default_factory=dict)
    detail: Mapping[str, Fraction] = field(default_factory=dict)

    @property
    def value(self) -> Fraction | None:
        """The metric's own statistic; None when there was no sample."""
        return next(iter(self.stats.values()), None)


def measured(metric: Metric, figure: Callable[[str], ValueAndCount], detail: Mapping[str, Fraction]) -> Measurement:
    """Take every statistic of a metric."""
    figures = {stat: figure(stat) for stat in metric.stats}
    stats = {stat: value for stat, (value, _) in figures.items() if value is not None}
    samples = max(count for _, count in figures.values())
    return Measurement(metric.name, metric.stored_unit, metric.definition, metric.source, samples, stats, detail)


@replaceable
class Sample(Struct, frozen=True, gc=False):
    """One observation that began at `since` and was over at `until`; `value` is in the metric's unit."""

    since: Micros
    until: Micros
    value: int
    verb: str = ""
    office: OfficeId | None = None


def statistic(stat: str, values: Sequence[tuple[int, int]]) -> Fraction | None:
    """`of_weighted` for pairs of a value and its weight."""
    return of_weighted(stat, [value for value, _ in values], [weight for _, weight in values])


def of_weighted(stat: str, values: Sequence[int], weights: Sequence[int]) -> Fraction | None:
    """A statistic of values with weights, such as the microseconds that each lasted; None if the total weight is 0.

    Percentiles follow the nearest-rank rule: the smallest value such that values not above it weigh at least
    so many per cent of the whole. It is always a value that was seen, never one in between.
    Source: docs/results.md. Raises KeyError for a word that is no statistic.
    """
    whole = sum(weights)
    if not whole:
        return None
    if stat == "mean":
        return Fraction(sum(map(mul, values, weights)), whole)
    if stat == "total":
        return Fraction(sum(values))
    if stat in {"min", "max"}:
        return Fraction((min if stat == "min" else max)(compress(values, weights)))
    in_order = sorted(zip(values, weights, strict=True))
    wanted = -(-PERCENTILES[stat] * whole // 100)
    return Fraction(in_order[bisect_left(list(accumulate(weight for _, weight in in_order)), wanted)][0])


def of_samples(stat: str, values: Sequence[int]) -> ValueAndCount:
    """`statistic` of values of equal weight, and their number. A 99th percentile of fewer than 1,000 is left out."""
    count = len(values)
    if not count or (stat == "p99" and count < P99_NEEDS):
        return None, count
    if stat in {"mean", "total"}:
        return Fraction(sum(values), count if stat == "mean" else 1), count
    if stat in {"min", "max"}:
        return Fraction((min if stat == "min" else max)(values)), count
    return Fraction(sorted(values)[-(-PERCENTILES[stat] * count // 100) - 1]), count


def chosen(samples: Sequence[Sample], cut: SampleFilter) -> list[int]:
    """The values of the samples that began inside the windows and fit the rest of the cut."""
    if cut.verb is not None:
        samples = [sample for sample in samples if sample.verb == cut.verb]
    if cut.office is not None:
        samples = [sample for sample in samples if sample.office == cut.office]
    return [
        sample.value
        for first, last in cut.windows  # windows are disjoint, so no sample counts twice
        for sample in samples
        if first <= sample.since < last and (not cut.whole or sample.until <= last)
    ]


def length(windows: Sequence[Window]) -> Micros:
    """How long the windows are together."""
    return sum(last - first for first, last in windows)


def overlap(first: Micros, last: Micros, windows: Sequence[Window]) -> Micros:
    """How much of the span from `first` until `last` lies inside the windows."""
    return sum(max(0, min(last, end) - max(first, begin)) for begin, end in windows)


class Fold(Protocol):
    """Collects the events that one or more metrics need."""

    @property
    def watches(self) -> tuple[type[Event], ...]:
        """The kinds of event to observe."""
        ...

    def observe(self, now: Micros, event: Event) -> None:
        """Process one event in constant time."""
        ...


class BulkFold(ABC):
    """A fold of frequent events. It reads many in one call."""

    __slots__ = ()

    @abstractmethod
    def read(self, records: Sequence[tuple[Micros, Event]]) -> None:
        """Process the next records of the kinds that it watches."""

    def observe(self, now: Micros, event: Event) -> None:
        """Process one event."""
        self.read(((now, event),))


def reader_of(fold: Fold) -> Reader:
    """How the fold reads a finished run."""
    if isinstance(fold, BulkFold):
        return fold.watches, fold.read
    return one_by_one(dict.fromkeys(fold.watches, fold.observe))


Folded = TypeVar("Folded", bound=Fold)


class Folds:
    """The folds of one run, one of each kind. A fold is made when it is first asked for, and is empty until `show`.

    `scenario` is that of the run, for the rules that need the law.
    """

    __slots__ = ("_by_kind", "_empty", "scenario")

    def __init__(self, scenario: Scenario | None = None) -> None:
        self.scenario = scenario
        self._by_kind: dict[type[Fold], Fold] = {}
        self._empty: list[Fold] = []

    def __iter__(self) -> Iterator[Fold]:
        return iter(self._by_kind.values())

    def of(self, kind: type[Folded]) -> Folded:
        """The fold of this kind."""
        held = self._by_kind.get(kind)
        if isinstance(held, kind):
            return held
        fold = self._by_kind[kind] = kind()
        self._empty.append(fold)
        return fold

    def show(self, records: Iterable[tuple[Micros, Event]], *more: Reader) -> None:
        """Show the finished run to the folds that have not read it yet, and in the same pass to `more`."""
        empty, self._empty = self._empty, []
        show_in_turn(records, [*more, *map(reader_of, empty)])

    def filled(self, kind: type[Folded], records: Iterable[tuple[Micros, Event]]) -> Folded:
        """The fold of this kind, after it has read the finished run."""
        fold = self.of(kind)
        self.show(records)
        return fold


MakeRule = Callable[[Folds], Callable[[str, SampleFilter], ValueAndCount]]
"""Binds the rule of a metric to folds that other metrics may share."""


def bind_to_fold(kind: type[Folded], rule: Callable[[Folded, str, SampleFilter], ValueAndCount]) -> MakeRule:
    """A rule that reads the fold of this kind."""
    return lambda folds: partial(rule, folds.of(kind))


def _both(
    first: Callable[[Micros, Event], None], second: Callable[[Micros, Event], None], now: Micros, event: Event
) -> None:
    first(now, event)
    second(now, event)


class MetricFold:
    """One metric: a rule, and the folds that `observe` feeds.

    A metric over shared `Folds` has none of its own, and watches nothing.
    """

    __slots__ = ("_rule", "handlers", "watches")

    def __init__(self, rule: Callable[[str, SampleFilter], ValueAndCount], *folds: Fold) -> None:
        self._rule = rule
        self.handlers: dict[type[Event], Callable[[Micros, Event], None]] = {}
        for fold in folds:
            for kind in fold.watches:
                earlier = self.handlers.get(kind)
                self.handlers[kind] = partial(_both, earlier, fold.observe) if earlier else fold.observe
        self.watches = tuple(self.handlers)

    def observe(self, now: Micros, event: Event) -> None:
        """Pass an event to the folds that watch it."""
        if type(event) in self.handlers:
            self.handlers[type(event)](now, event)

    def figure(
        self,
        stat: str,
        windows: Sequence[Window],
        *,
        end: Micros,
        verb: str | None = None,
        office: OfficeId | None = None,
        whole: bool = False,
    ) -> ValueAndCount:
        """The statistic over these parts of the run, in the metric's unit, and from how many samples. See `SampleFilter`."""
        return self._rule(stat, SampleFilter(windows, end, verb, office, whole))
