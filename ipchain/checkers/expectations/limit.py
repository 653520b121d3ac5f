"""`limit`: checks that a statistic of a metric is within bounds, over the run or a part of it.

`ipchain.metrics` defines the metrics. A sample with a duration belongs to the window in which it began. For
`outside_faults` it must lie wholly inside the window, so that requests delayed by a fault are excluded.
"""

from collections.abc import Sequence
from fractions import Fraction
from functools import partial

from ipchain.checkers.guarantees import when_of
from ipchain.checkers.timeline import Timeline, When, Window
from ipchain.checkers.verdict import CheckResult, Finding, Handlers, Verdict, observation_sentence, untested, verdict_on
from ipchain.metrics.metric import MetricFold
from ipchain.names import Micros, OfficeId
from ipchain.scenario.sections.expectations import Expectation, Limit
from ipchain.scenario.sections.metric_words import ANY_METRIC
from ipchain.sentences.amounts import Amount
from ipchain.trace import Event


class LimitChecker:
    """Feeds the gauge of the limit's metric and compares its figure with the bounds."""

    __slots__ = ("_check", "_expectation", "_gauge", "_payers", "_timeline", "_when", "handlers", "id", "watches")

    def __init__(self, expectation: Expectation, gauge: MetricFold, payers: Sequence[OfficeId] = ()) -> None:
        """`payers` are the offices that each give one sample. The verdict names those beyond the bounds."""
        assert isinstance(expectation.check, Limit)
        self.id = expectation.id
        self._expectation = expectation
        self._check = expectation.check
        self._when = when_of(expectation)
        self._timeline = Timeline()
        self._gauge = gauge
        self._payers = payers
        self.watches: tuple[type[Event], ...] = tuple(dict.fromkeys((*self._gauge.watches, *Timeline.watches)))
        self.handlers: Handlers = {
            kind: self.observe if kind in gauge.handlers else self._timeline.observe for kind in Timeline.watches
        } | {kind: one for kind, one in gauge.handlers.items() if kind not in Timeline.watches}

    def observe(self, now: Micros, event: Event) -> None:
        """Pass the event to the gauge."""
        if type(event) in Timeline.watches:
            self._timeline.observe(now, event)
        if type(event) in self._gauge.watches:
            self._gauge.observe(now, event)

    def verdict(self, end: Micros) -> Verdict:
        """Compare the figure with its bounds."""
        return verdict_on(self._expectation, self._result(end))

    def _result(self, end: Micros) -> CheckResult:
        check, timeline = self._check, self._timeline
        missing = timeline.missing(self._when)
        if missing:
            return untested(observation_sentence("never-happened", name=missing))
        if not timeline.completed:
            return untested(observation_sentence("run.cut-short", why=timeline.ended_why or "interrupted", end=end))
        windows = timeline.windows(self._when, end)
        if not windows:
            return untested(observation_sentence("limit.no-window"))
        value, samples = self._figure(windows, end)
        if value is None and samples:
            return untested(observation_sentence("limit.too-few", samples=samples, stat=check.stat))
        if value is None:
            return untested(observation_sentence(f"limit.{ANY_METRIC[check.metric].without_sample}"))
        low, high = check.low, check.high
        if check.of_before:
            before = self._before(end)
            if before is None:
                return untested(
                    observation_sentence("limit.no-before", name=self._when.during or self._when.after or "")
                )
            low = None if low is None else low * before
            high = None if high is None else high * before
        observed = observation_sentence(
            "observed:limit", value=self._worded(value), bound=self._bound(low, high), samples=samples
        )
        fits = partial(
            is_within, low=low, high=high, low_included=check.low_included, high_included=check.high_included
        )
        if fits(value):
            return CheckResult(Finding.HOLDS, observed, samples)
        offices: tuple[OfficeId, ...] = () if check.at_office is None else (check.at_office,)
        if not offices and check.stat in {"max", "min"}:
            paid = ((one, self._gauge.figure("max", windows, end=end, office=one)[0]) for one in self._payers)
            offices = tuple(one for one, amount in paid if amount is not None and not fits(amount))
        return CheckResult(Finding.DOES_NOT_HOLD, observed, samples, None, offices)

    def _figure(self, windows: Sequence[Window], end: Micros) -> tuple[Fraction | None, int]:
        check = self._check
        return self._gauge.figure(
            check.stat, windows, end=end, verb=check.of, office=check.at_office, whole=self._when.outside_faults
        )

    def _before(self, end: Micros) -> Fraction | None:
        """The same figure over the run up to the moment at which the window begins."""
        name = self._when.during
        began = self._timeline.anchor(self._when) if name is None else self._timeline.began(name)
        if not began:
            return None
        windows = [(first, min(last, began)) for first, last in self._outside_faults(end) if first < began]
        return self._figure(windows, end)[0]

    def _outside_faults(self, end: Micros) -> tuple[Window, ...]:
        return self._timeline.windows(When(outside_faults=self._when.outside_faults), end)

    def _bound(self, low: Fraction | None, high: Fraction | None) -> str:
        check = self._check
        if low is not None and high is not None:
            return observation_sentence(
                f"bound:{'exactly' if low == high else 'between'}", low=self._worded(low), high=self._worded(high)
            )
        if low is not None:
            return observation_sentence(
                "bound:at_least" if check.low_included else "bound:above", low=self._worded(low)
            )
        assert high is not None, check
        return observation_sentence("bound:at_most" if check.high_included else "bound:below", high=self._worded(high))

    def _worded(self, value: Fraction) -> Amount:
        return Amount(value, ANY_METRIC[self._check.metric].unit)


def is_within(
    value: Fraction, low: Fraction | None, high: Fraction | None, *, low_included: bool, high_included: bool
) -> bool:
    """True when the value lies between the bounds; a bound that is None does not bind. Exact."""
    if low is not None and (value < low or (value == low and not low_included)):
        return False
    return not (high is not None and (value > high or (value == high and not high_included)))
