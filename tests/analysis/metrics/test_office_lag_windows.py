"""The lag of an office inside windows, against a count of every microsecond."""

from fractions import Fraction
from random import Random

import pytest

from ipchain.analysis.metrics.entries import FinalEntries, measure_office_lag
from ipchain.analysis.metrics.metric import SampleFilter

END = 60


@pytest.mark.sampled(8)
@pytest.mark.sampled_in_ci(4)
@pytest.mark.parametrize("seed", range(50))
def test_the_lag_inside_windows_is_that_of_their_moments(seed):
    chance = Random(seed)
    entries = FinalEntries()
    entries.first_final_times = sorted(chance.choices(range(END), k=8))
    entries.final_times_by_office["EM"] = own = sorted(
        min(END, at + chance.randrange(20)) for at in entries.first_final_times
    )
    edges = sorted(chance.sample(range(END + 2), 6))
    windows = list(zip(edges[::2], edges[1::2], strict=True))
    lags = [
        sum(at <= now for at in entries.first_final_times) - sum(at <= now for at in own)
        for first, last in windows
        for now in range(first, last)
    ]

    assert measure_office_lag(entries, "mean", SampleFilter(windows, END))[0] == Fraction(sum(lags), len(lags))
    assert measure_office_lag(entries, "max", SampleFilter(windows, END))[0] == max(lags)
