"""MSER-5: where a run has settled, and when it has not. White 1997."""

from fractions import Fraction

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from ipchain.analysis.metrics.statistics import scale_to_integers
from ipchain.analysis.metrics.warm_up import NoSteadyState, SteadyState, _find_best_cut
from ipchain.foundation.random_streams import RandomStream


def find_warm_up(observations):
    integers, _ = scale_to_integers(observations)
    return _find_best_cut(dict(enumerate(integers)), len(observations))


def noise(count, width=21):
    stream = RandomStream(1, "noise")
    return [stream.below(width) for _ in range(count)]


def test_a_start_that_differs_is_left_out_and_no_more():
    row = [500 - 10 * i for i in range(50)] + [0] * 350
    row = [one + other for one, other in zip(row, noise(400), strict=True)]
    found = find_warm_up(row)

    assert isinstance(found, SteadyState)
    assert 45 <= found.discarded_count <= 60


def test_a_run_that_is_steady_from_the_start_loses_little():
    found = find_warm_up(noise(400))

    assert isinstance(found, SteadyState)
    assert found.discarded_count <= 100


def test_a_run_that_always_says_the_same_loses_nothing():
    assert find_warm_up([7] * 60) == SteadyState(0, 60)


def test_a_run_that_grows_all_the_time_has_not_settled():
    assert find_warm_up(list(range(200))) == NoSteadyState(200, is_too_short=False)


def test_a_run_that_jumps_after_its_middle_has_not_settled():
    assert find_warm_up([0] * 150 + [100] * 50) == NoSteadyState(200, is_too_short=False)


def test_fewer_than_fifty_observations_are_too_few_to_tell():
    assert find_warm_up([1] * 49) == NoSteadyState(49, is_too_short=True)
    assert isinstance(find_warm_up([1] * 50), SteadyState)


def test_what_does_not_fill_a_five_is_not_looked_at():
    row = noise(100)

    assert find_warm_up([*row, 9999]).discarded_count == find_warm_up(row).discarded_count


def test_the_cut_is_the_smallest_of_all_standard_errors():
    row = [300 - 12 * i if i < 25 else 0 for i in range(200)]
    row = [one + other for one, other in zip(row, noise(200), strict=True)]
    fives = [Fraction(sum(row[i : i + 5]), 5) for i in range(0, 200, 5)]
    by_hand = []
    for cut in range(36):
        middle = sum(fives[cut:]) / len(fives[cut:])
        by_hand.append(sum((five - middle) ** 2 for five in fives[cut:]) / len(fives[cut:]) ** 2)

    assert find_warm_up(row).discarded_count == 5 * by_hand.index(min(by_hand))


@pytest.mark.slow
@settings(max_examples=30)
@given(st.dictionaries(st.integers(0, 299), st.integers(1, 50), max_size=20))
def test_leaving_out_the_empty_seconds_gives_the_same_cut(counts):
    assert _find_best_cut(counts, 300) == find_warm_up([counts.get(second, 0) for second in range(300)])
