"""Confidence intervals over runs, and the number of further runs that would narrow them.

Runs are resampled with replacement. The interval is the percentile interval or, by default, the bias-corrected and
accelerated one (BCa). Sums are integers, so the bounds are exact fractions. Only the two levels are floats, from
portable arithmetic, so equal runs and an equal stream give equal results everywhere.

With too few runs for a bootstrap, a mean gets Student's t interval instead (`student_t`).

`estimate_means` resamples several metrics of the same runs together. That costs little more than one metric, and gives
the same intervals. docs/evidence/validation.md has the coverage for small samples.

Sources: Efron 1987, "Better Bootstrap Confidence Intervals", Journal of the American Statistical Association 82; ranks
of the resamples after Efron and Tibshirani 1993, section 12.5.
"""

from bisect import bisect_left, bisect_right
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, replace
from fractions import Fraction
from itertools import accumulate
from math import ceil, floor, sqrt
from operator import itemgetter
from typing import Final, Literal

from ipchain.analysis.metrics.statistics import NoAnswer, Number, Why, scale_to_integers
from ipchain.analysis.metrics.student_t import compute_margin, forecast_runs
from ipchain.errors import invariant
from ipchain.foundation.portable_math import normal_probability, normal_quantile
from ipchain.foundation.random_streams import RandomStream

Method = Literal["BCa", "percentile"]
STUDENT_T: Final = "student-t"
ORDER_STATISTICS: Final = "order-statistics"

CONFIDENCE: Final = Fraction(95, 100)
RESAMPLES: Final = 10_000
MIN_INTERVAL_RUNS: Final = 3
"""Two runs say too little about their spread, so no method gives them an interval."""

MIN_BOOTSTRAP_RUNS: Final = 6
"""Fewer runs have so few distinct resamples that Student's t is used at every confidence level."""

MAX_BOOTSTRAP_RUNS: Final = 65_536
"""Each run is picked by one 16-bit number of a random stream."""

TARGET_HALF_WIDTH: Final = Fraction(5, 100)
"""The default relative half-width that `Precision.more_runs` aims at."""

_RESAMPLES_PER_BATCH = 256
_WORD_RANGE = 1 << 16


@dataclass(frozen=True, slots=True)
class Statistic:
    """A statistic to estimate. `score` is an integer that orders samples of equal size as the statistic does.

    If `is_scaled_by_size` is set, the score is the statistic times the sample size.
    """

    name: str
    score: Callable[[Sequence[int]], int]
    is_scaled_by_size: bool


MEAN: Final = Statistic("mean", sum, is_scaled_by_size=True)


@dataclass(frozen=True, slots=True)
class Interval:
    """A confidence interval from `low` to `high`, both included, in the unit of the metric.

    Its `method` covers the true value in about `confidence` of all experiments. Student's t does so only for
    roughly normal values. Only the bootstrap has `resamples`.
    """

    low: Fraction
    high: Fraction
    confidence: Fraction
    method: Method | Literal["student-t", "order-statistics"]
    widened: bool
    resamples: int


@dataclass(frozen=True, slots=True)
class Estimate:
    """A statistic over the runs of one comparison cell; `value` is None without runs."""

    statistic: str
    samples: int
    value: Fraction | None
    interval: Interval | NoAnswer


def estimate_means(
    samples: Sequence[Sequence[Number]],
    stream: RandomStream,
    *,
    method: Method = "BCa",
    widened: bool = True,
    confidence: Fraction = CONFIDENCE,
    resamples: int = RESAMPLES,
) -> tuple[Estimate, ...]:
    """Estimate the means of several metrics of the same runs, with intervals. 0 < confidence < 1, resamples >= 1.

    `widened` corrects for small samples (`compute_percentile_levels`), so that thirty runs reach the nominal coverage
    (docs/project/decisions.md, 10). Below `count_bootstrap_runs`, a mean gets Student's t interval whatever the
    `method`. There is no interval for fewer than three runs, for runs with equal values, or for an estimate that the
    method cannot place among its resamples.
    Raises InvariantViolation if the samples differ in size, or have more than 65,536 runs.
    """
    sizes = {len(values) for values in samples}
    invariant(len(sizes) <= 1, "samples-of-the-same-runs", sizes=sorted(sizes))
    for size in sizes:
        _check_arguments(size, confidence, resamples)

    scaled_samples = [scale_to_integers(values) for values in samples]
    varying = [integers for integers, _ in scaled_samples if _can_resample(integers, confidence)]
    score_lists = _resample_together(varying, stream, resamples) if varying else iter(())

    means = []
    for integers, scale in scaled_samples:
        scores = next(score_lists) if _can_resample(integers, confidence) else ()
        means.append(_build_estimate(integers, scale, MEAN, scores, method, widened=widened, confidence=confidence))
    return tuple(means)


def _check_arguments(size: int, confidence: Fraction, resamples: int) -> None:
    invariant(0 < confidence < 1, "confidence-in-range", confidence=confidence)
    invariant(resamples >= 1 and size <= MAX_BOOTSTRAP_RUNS, "can-resample", resamples=resamples, runs=size)


def count_runs_needed(confidence: Fraction) -> int:
    """Count the fewest runs whose range covers the true value at this confidence: six for 95 %, eight for 99 %.

    A bootstrap interval never extends beyond the minimum and the maximum of the runs. Even for a symmetric
    distribution, all of n runs lie on one side of the true value with probability 2 / 2**n.
    """
    min_power_of_two = ceil(2 / (1 - confidence))
    return max(MIN_INTERVAL_RUNS, (min_power_of_two - 1).bit_length())


def count_bootstrap_runs(confidence: Fraction) -> int:
    """Count the fewest runs whose interval comes from the bootstrap."""
    return max(MIN_BOOTSTRAP_RUNS, count_runs_needed(confidence))


def _can_resample(values: Sequence[int], confidence: Fraction) -> bool:
    """Return whether there are enough runs for a bootstrap, and their values differ."""
    return len(values) >= count_bootstrap_runs(confidence) and len(set(values)) > 1


def _build_estimate(
    values: Sequence[int],
    scale: int,
    statistic: Statistic,
    scores: Sequence[int],
    method: Method,
    *,
    widened: bool,
    confidence: Fraction,
) -> Estimate:
    """Build the estimate from the scores of the resamples. The values have been multiplied by `scale`."""
    size = len(values)
    if not size:
        return Estimate(statistic.name, 0, None, NoAnswer(Why.TOO_FEW, 0))
    divisor = scale * size if statistic.is_scaled_by_size else scale
    value = Fraction(statistic.score(values), divisor)
    min_runs = MIN_INTERVAL_RUNS if statistic == MEAN else count_bootstrap_runs(confidence)
    if size < min_runs:
        return Estimate(statistic.name, size, value, NoAnswer(Why.TOO_FEW, size))
    if len(set(values)) == 1:
        return Estimate(statistic.name, size, value, NoAnswer(Why.ALL_EQUAL, size))
    if not _can_resample(values, confidence):
        margin = compute_margin(values, confidence) / scale
        interval = Interval(value - margin, value + margin, confidence, STUDENT_T, widened=False, resamples=0)
        return Estimate(statistic.name, size, value, interval)

    percentile_levels = compute_percentile_levels(confidence, size if widened else None)
    levels = (
        percentile_levels
        if method == "percentile"
        else compute_bca_levels(values, scores, statistic, percentile_levels)
    )
    if isinstance(levels, Why):
        return Estimate(statistic.name, size, value, NoAnswer(levels, size))
    low, high = (Fraction(score, divisor) for score in select_interval_scores(scores, levels))
    return Estimate(statistic.name, size, value, Interval(low, high, confidence, method, widened, len(scores)))


def clip_interval(estimate: Estimate, minimum: int | None, maximum: int | None) -> Estimate:
    """Cut Student's t interval off at the limits of the quantity; None is no limit.

    The true mean lies within the limits, so the coverage stays the same. A bootstrap interval never exceeds them.
    """
    interval = estimate.interval
    if isinstance(interval, NoAnswer) or interval.method != STUDENT_T or estimate.value is None:
        return estimate
    if minimum is not None and minimum <= estimate.value:
        interval = replace(interval, low=max(interval.low, Fraction(minimum)))
    if maximum is not None and estimate.value <= maximum:
        interval = replace(interval, high=min(interval.high, Fraction(maximum)))
    return replace(estimate, interval=interval)


def _draw_resamples(values: Sequence[int], stream: RandomStream, resamples: int) -> Iterator[list[int]]:
    """Draw resamples of the same size, uniformly and with replacement."""
    size = len(values)
    # Reject the highest numbers to avoid modulo bias.
    unbiased_limit = _WORD_RANGE - _WORD_RANGE % size
    drawn: list[int] = []
    resample_count = 0
    while resample_count < resamples:
        word_count = min(_RESAMPLES_PER_BATCH, resamples - resample_count) * size - len(drawn)
        drawn += [values[word % size] for word in stream.take16(word_count) if word < unbiased_limit]
        complete_length = len(drawn) // size * size
        yield from (drawn[start : start + size] for start in range(0, complete_length, size))
        resample_count += complete_length // size
        del drawn[:complete_length]


def _resample_together(samples: Sequence[Sequence[int]], stream: RandomStream, resamples: int) -> Iterator[list[int]]:
    """Yield for each sample the sums of its resamples in ascending order, using the same draws for all of them.

    The values of one run are packed into one long integer, each in a field wide enough for its total. So one addition
    adds all metrics.
    """
    size = len(samples[0])
    minima = [min(sample) for sample in samples]
    max_totals = [size * (max(sample) - min(sample)) for sample in samples]
    widths = [(total.bit_length() + 7) // 8 for total in max_totals]  # in bytes

    packed_runs = []
    for run_values in zip(*samples, strict=True):
        columns = zip(run_values, minima, widths, strict=True)
        packed = b"".join((value - minimum).to_bytes(width) for value, minimum, width in columns)
        packed_runs.append(int.from_bytes(packed))

    row_bytes = sum(widths)
    rows = [sum(resample).to_bytes(row_bytes) for resample in _draw_resamples(packed_runs, stream, resamples)]
    for minimum, width, end in zip(minima, widths, accumulate(widths), strict=True):
        extract_field = itemgetter(slice(end - width, end))
        totals = map(int.from_bytes, map(extract_field, rows))
        yield sorted(size * minimum + total for total in totals)


def compute_percentile_levels(confidence: Fraction, widened_for: int | None = None) -> tuple[float, float]:
    """Compute the two quantile levels of the percentile interval: 2.5 % and 97.5 % for a confidence of 95 %.

    `widened_for` is the number of runs, if the interval is to be corrected for a small sample. A resample varies less
    than a sample by the root of (n - 1) / n, and the spread itself is only estimated, which Student's t allows for
    (Hesterberg 2015, "What Teachers Should Know About the Bootstrap", American Statistician 69).
    """
    tail = float((1 - confidence) / 2)
    if widened_for is not None:
        degrees_of_freedom = widened_for - 1
        tail = normal_probability(
            sqrt(widened_for / degrees_of_freedom) * compute_student_quantile(tail, degrees_of_freedom)
        )
    return tail, 1.0 - tail


def compute_student_quantile(p: float, degrees_of_freedom: int) -> float:
    """Approximate a quantile of Student's t by the expansion of Fisher and Cornish 1960.

    At 95 % it is accurate to 1 part in 10**4 from 8 degrees of freedom on.
    """
    z = normal_quantile(p)
    square = z * z
    terms = (
        z,
        z * (square + 1) / 4,
        z * ((5 * square + 16) * square + 3) / 96,
        z * (((3 * square + 19) * square + 17) * square - 15) / 384,
        z * ((((79 * square + 776) * square + 1482) * square - 1920) * square - 945) / 92160,
    )
    total = 0.0
    for term in reversed(terms):
        total = total / degrees_of_freedom + term
    return total


def compute_bca_levels(
    values: Sequence[int], scores: Sequence[int], statistic: Statistic, percentile_levels: tuple[float, float]
) -> tuple[float, float] | Why:
    """Compute the bias-corrected and accelerated levels (Efron 1987), or return why there are none.

    `scores` are those of the resamples, ascending. The bias follows from the share of resamples below the estimate,
    with ties counting half. The acceleration is how fast the standard error grows with the true value, and follows
    from the skewness of the jackknife.
    """
    sample_score = statistic.score(values)
    twice_below = bisect_left(scores, sample_score) + bisect_right(scores, sample_score)
    if twice_below in {0, 2 * len(scores)}:
        return Why.BEYOND_RESAMPLES

    bias = normal_quantile(twice_below / (2 * len(scores)))
    acceleration_factor = compute_acceleration(values, statistic)
    levels = []
    for level in percentile_levels:
        shifted = bias + normal_quantile(level)
        if acceleration_factor * shifted >= 1.0:
            return Why.TOO_SKEWED
        levels.append(normal_probability(bias + shifted / (1.0 - acceleration_factor * shifted)))
    return levels[0], levels[1]


def compute_acceleration(values: Sequence[int], statistic: Statistic) -> float:
    """Compute one sixth of the skewness of the jackknife, which leaves out each run in turn.

    The result is exact but for one division and one root. It is 0 if leaving out a run never changes the estimate.
    """
    jackknife_scores = [statistic.score([*values[:i], *values[i + 1 :]]) for i in range(len(values))]
    # Deviations from the mean, scaled by the count to stay integers. The factor cancels below.
    total = sum(jackknife_scores)
    deviations = [total - len(jackknife_scores) * score for score in jackknife_scores]
    squares = sum(deviation * deviation for deviation in deviations)
    if not squares:
        return 0.0
    cubes = sum(deviation**3 for deviation in deviations)
    magnitude = sqrt(Fraction(cubes * cubes, squares**3)) / 6.0
    return magnitude if cubes > 0 else -magnitude


def select_interval_scores(scores: Sequence[int], levels: tuple[float, float]) -> tuple[int, int]:
    """Select the scores at these levels. Of B scores the rank is (B + 1) x level, rounded outwards."""
    count = len(scores)
    low_rank = min(max(floor((count + 1) * levels[0]), 1), count)
    high_rank = min(max(ceil((count + 1) * levels[1]), 1), count)
    return scores[low_rank - 1], scores[high_rank - 1]


@dataclass(frozen=True, slots=True)
class Precision:
    """The precision of an estimate: half the width of its interval, divided by its absolute value.

    `more_runs` is how many further runs would probably bring that down to `target`; 0 if the target is met.
    """

    relative_half_width: Fraction
    target: Fraction
    more_runs: int


def compute_precision(result: Estimate, target: Fraction = TARGET_HALF_WIDTH) -> Precision | NoAnswer:
    """Forecast how many more runs reach the target, given that the width falls with the root of their number.

    The forecast rests on the spread of the runs so far. There is no answer without an interval, or if the estimate is
    zero.
    """
    invariant(target > 0, "target-above-zero", target=target)
    if isinstance(result.interval, NoAnswer):
        return result.interval
    if not result.value:
        return NoAnswer(Why.AROUND_ZERO, result.samples)
    relative_half_width = (result.interval.high - result.interval.low) / 2 / abs(result.value)
    excess = relative_half_width / target
    if excess <= 1:
        return Precision(relative_half_width, target, more_runs=0)
    if result.interval.method == STUDENT_T:
        runs_needed = forecast_runs(result.samples, result.interval.confidence, excess)
    else:
        runs_needed = ceil(result.samples * excess**2)
    return Precision(relative_half_width, target, max(1, runs_needed - result.samples))
