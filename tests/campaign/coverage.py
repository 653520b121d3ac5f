"""Measure the coverage of confidence intervals on distributions with a known mean.

    python tests/campaign/coverage.py                       2,000 experiments each, some minutes
    python tests/campaign/coverage.py --shapes exponential --trials 500

For each distribution and method it prints the share of 95 % intervals that contain the mean. The last column gives the
uncertainty of that share: 1 percentage point with 2,000 experiments.
"""

import argparse
import math
import sys
import time
from concurrent.futures import ProcessPoolExecutor
from fractions import Fraction
from multiprocessing import get_context

from ipchain.analysis.metrics.binomial import BinomialCount, compute_bounds
from ipchain.analysis.metrics.bootstrap import (
    CONFIDENCE,
    MEAN,
    compute_bca_levels,
    compute_percentile_levels,
    score_resamples,
    select_interval_scores,
)
from ipchain.analysis.metrics.statistics import Why
from ipchain.foundation.portable_math import normal_quantile
from ipchain.foundation.random_streams import RandomStream

WORDS = 1 << 16
SCALE = 1_000_000
WAYS = tuple((method, widened) for widened in (False, True) for method in ("percentile", "BCa"))
PROMISED = (Fraction(935, 1000), Fraction(965, 1000))
"""95 % +- 1.5 points: what the usual way promises for the first three shapes."""

SHAPES = {
    "normal": normal_quantile,
    "uniform": lambda p: p,
    "exponential": lambda p: -math.log1p(-p),
    "log-normal": lambda p: math.exp(normal_quantile(p)),
}


def table_of(shape):
    """The values of 65,536 equal shares, in millionths: whole numbers, so that the truth is exact."""
    return [round(SCALE * SHAPES[shape]((word + 0.5) / WORDS)) for word in range(WORDS)]


def covered(task):
    """For each method, how many intervals contained the true mean."""
    shape, runs, draws, first, last = task
    table = table_of(shape)
    truth = Fraction(runs * sum(table), WORDS)
    counts = dict.fromkeys(WAYS, 0)
    for trial in range(first, last):
        values = [table[word] for word in RandomStream(trial, f"coverage:{shape}:{runs}").take16(runs)]
        scores = score_resamples(values, RandomStream(trial, f"draws:{shape}:{runs}"), MEAN, draws)
        for method, widened in WAYS:
            plain = compute_percentile_levels(CONFIDENCE, runs if widened else None)
            levels = plain if method == "percentile" else compute_bca_levels(values, scores, MEAN, plain)
            if isinstance(levels, Why):
                continue
            low, high = select_interval_scores(scores, levels)
            counts[method, widened] += low <= truth <= high
    return counts


def campaign(shape, runs, trials, draws, jobs):
    """The counts over all experiments of one shape, over several processes."""
    step = -(-trials // (4 * jobs))
    tasks = [(shape, runs, draws, first, min(trials, first + step)) for first in range(0, trials, step)]
    with ProcessPoolExecutor(jobs, mp_context=get_context("spawn")) as pool:
        found = list(pool.map(covered, tasks))
    return {way: sum(counts[way] for counts in found) for way in WAYS}


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--shapes", nargs="*", choices=tuple(SHAPES), default=tuple(SHAPES))
    parser.add_argument("--trials", type=int, default=2_000)
    parser.add_argument("--runs", type=int, default=30)
    parser.add_argument("--draws", type=int, default=2_000)
    parser.add_argument("--jobs", type=int, default=2)
    chosen = parser.parse_args()
    names = [f"{method}{', widened' if widened else ''}" for method, widened in WAYS]
    print(f"{chosen.trials} experiments, {chosen.runs} runs each, {chosen.draws} draws per interval")
    print(f"{'runs are':<12}" + "".join(f"{name:>22}" for name in names) + "   widened BCa, 95 % bounds")
    kept = True
    for shape in chosen.shapes:
        begun = time.monotonic()
        counts = campaign(shape, chosen.runs, chosen.trials, chosen.draws, chosen.jobs)
        shares = {way: Fraction(count, chosen.trials) for way, count in counts.items()}
        usual = compute_bounds(BinomialCount(counts["BCa", True], chosen.trials), "both")
        told = "".join(f"{100 * float(shares[way]):>20.2f} %" for way in WAYS)
        print(
            f"{shape:<12}{told}   {100 * float(usual.low):.1f} to {100 * float(usual.high):.1f} %"
            f"   {time.monotonic() - begun:.0f} s",
            flush=True,
        )
        if shape != "log-normal":
            # The share is an estimate too, so fail only if its own interval excludes the target.
            kept = kept and usual.low <= PROMISED[1] and usual.high >= PROMISED[0]
    print(f"95 % +- 1.5 points: {'kept by' if kept else 'NOT kept by'} widened BCa, as far as so many experiments tell")
    return 0 if kept else 1


if __name__ == "__main__":
    sys.exit(main())
