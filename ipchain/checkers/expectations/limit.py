"""`limit`: checks that a statistic of a metric is within bounds, over the run or a part of it.

`ipchain.metrics` defines the metrics. A sample with a duration belongs to the window in which it began. For
`outside_faults` it must lie wholly inside the window, so that requests delayed by a fault are excluded.
"""

from collections.abc import Sequence
from fractions import Fraction
from functools import partial

from ipchain.checkers.guarantees import build_window
from ipchain.checkers.timeline import CheckTiming, Timeline, Window
from ipchain.checkers.verdict import (
    CheckResult,
    Finding,
    Handlers,
    Verdict,
    build_untested_result,
    build_verdict,
    observation_sentence,
)
from ipchain.metrics.metric import MetricFold
from ipchain.names import Micros, OfficeId
from ipchain.scenario.sections.expectations import Expectation, Limit
from ipchain.scenario.sections.metric_words import ALL_METRICS
from ipchain.sentences.amounts import Amount
from ipchain.trace import Event


class LimitChecker:
    """Feeds events to the metric's accumulator (`gauge`), and compares the resulting statistic with the bounds."""

    __slots__ = ("_check", "_expectation", "_gauge", "_payers", "_timeline", "_window", "handlers", "id", "watches")

    def __init__(self, expectation: Expectation, gauge: MetricFold, payers: Sequence[OfficeId] = ()) -> None:
        """Take `payers` as the offices that each give one sample. A failed verdict names those outside the bounds."""
        assert isinstance(expectation.check, Limit)
        self.id = expectation.id
        self._expectation = expectation
        self._check = expectation.check
        self._window = build_window(expectation)
        self._timeline = Timeline()
        self._gauge = gauge
        self._payers = payers
        self.watches: tuple[type[Event], ...] = tuple(dict.fromkeys((*self._gauge.watches, *Timeline.watches)))

        timeline_handlers: Handlers = {
            event_type: self.observe if event_type in gauge.handlers else self._timeline.observe
            for event_type in Timeline.watches
        }
        gauge_only_handlers = {
            event_type: handler for event_type, handler in gauge.handlers.items() if event_type not in Timeline.watches
        }
        self.handlers: Handlers = {**timeline_handlers, **gauge_only_handlers}

    def observe(self, now: Micros, event: Event) -> None:
        """Pass the event to the timeline and to the gauge, if they watch it."""
        if type(event) in Timeline.watches:
            self._timeline.observe(now, event)
        if type(event) in self._gauge.watches:
            self._gauge.observe(now, event)

    def evaluate(self, end: Micros) -> Verdict:
        """Compare the statistic with its bounds."""
        return build_verdict(self._expectation, self._evaluate(end))

    def _evaluate(self, end: Micros) -> CheckResult:
        check, timeline = self._check, self._timeline
        missing = timeline.find_missing_reference(self._window)
        if missing:
            return build_untested_result(observation_sentence("never-happened", name=missing))
        if not timeline.is_run_completed:
            return build_untested_result(
                observation_sentence("run.cut-short", why=timeline.end_reason or "interrupted", end=end)
            )

        windows = timeline.list_check_periods(self._window, end)
        if not windows:
            return build_untested_result(observation_sentence("limit.no-window"))
        value, samples = self._measure(windows, end)
        if value is None and samples:
            return build_untested_result(observation_sentence("limit.too-few", samples=samples, stat=check.stat))
        if value is None:
            return build_untested_result(
                observation_sentence(f"limit.{ALL_METRICS[check.metric].no_sample_sentence_key}")
            )

        low, high = check.low, check.high
        if check.of_before:  # the bounds are multiples of the value before the window
            baseline = self._measure_baseline(end)
            if baseline is None:
                name = self._window.during or self._window.after or ""
                return build_untested_result(observation_sentence("limit.no-before", name=name))
            low = None if low is None else low * baseline
            high = None if high is None else high * baseline

        observed = observation_sentence(
            "observed:limit", value=self._with_unit(value), bound=self._describe_bounds(low, high), samples=samples
        )
        is_allowed = partial(
            is_within_bounds, low=low, high=high, low_included=check.low_included, high_included=check.high_included
        )
        if is_allowed(value):
            return CheckResult(Finding.HOLDS, observed, samples)

        failing_offices = []
        if check.at_office is not None:
            failing_offices.append(check.at_office)
        elif check.stat in {"max", "min"}:
            for payer in self._payers:
                amount, _ = self._gauge.compute_statistic("max", windows, end=end, office=payer)
                if amount is not None and not is_allowed(amount):
                    failing_offices.append(payer)
        return CheckResult(Finding.DOES_NOT_HOLD, observed, samples, None, tuple(failing_offices))

    def _measure(self, windows: Sequence[Window], end: Micros) -> tuple[Fraction | None, int]:
        """Return the statistic over these windows (None if there are too few samples), and the number of samples."""
        check = self._check
        return self._gauge.compute_statistic(
            check.stat,
            windows,
            end=end,
            verb=check.of,
            office=check.at_office,
            whole=self._window.outside_faults,
            except_hit_by=check.except_hit_by,
        )

    def _measure_baseline(self, end: Micros) -> Fraction | None:
        """Measure the same statistic from the start of the run until the window begins. Return None if impossible."""
        during = self._window.during
        window_start = (
            self._timeline.find_anchor_time(self._window) if during is None else self._timeline.get_start_time(during)
        )
        if not window_start:
            return None

        windows = [
            (first, min(last, window_start)) for first, last in self._list_baseline_windows(end) if first < window_start
        ]
        value, _ = self._measure(windows, end)
        return value

    def _list_baseline_windows(self, end: Micros) -> tuple[Window, ...]:
        """List the whole run as one window or, under `outside_faults`, its periods without a fault."""
        return self._timeline.list_check_periods(CheckTiming(outside_faults=self._window.outside_faults), end)

    def _describe_bounds(self, low: Fraction | None, high: Fraction | None) -> str:
        check = self._check
        if low is not None and high is not None:
            return observation_sentence(
                f"bound:{'exactly' if low == high else 'between'}", low=self._with_unit(low), high=self._with_unit(high)
            )
        if low is not None:
            return observation_sentence(
                "bound:at_least" if check.low_included else "bound:above", low=self._with_unit(low)
            )
        assert high is not None, check
        return observation_sentence(
            "bound:at_most" if check.high_included else "bound:below", high=self._with_unit(high)
        )

    def _with_unit(self, value: Fraction) -> Amount:
        return Amount(value, ALL_METRICS[self._check.metric].unit)


def is_within_bounds(
    value: Fraction, low: Fraction | None, high: Fraction | None, *, low_included: bool, high_included: bool
) -> bool:
    """Return whether the value lies between the bounds, compared exactly. None means unbounded."""
    is_too_low = low is not None and (value < low or (value == low and not low_included))
    is_too_high = high is not None and (value > high or (value == high and not high_included))
    return not is_too_low and not is_too_high
