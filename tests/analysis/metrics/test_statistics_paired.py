"""Two cells with the same seeds: pairs, sign-flip test, Holm's correction."""

from fractions import Fraction
from math import comb

import pytest

from ipchain.analysis.metrics.bootstrap import MEAN
from ipchain.analysis.metrics.paired_difference import adjust_by_holm, pair_by_seed, run_sign_flip_test
from ipchain.analysis.metrics.statistics import NoAnswer, Why
from ipchain.foundation.random_streams import RandomStream
from tests.support.metrics.oracle_statistics import DIFFERENCES, EVEN, SCIPY
from tests.support.metrics.single_estimate import compare_paired, compute_estimate


def dice(name="test"):
    return RandomStream(1, name)


def test_pairs_are_made_by_seed_whatever_the_order_and_strays_are_named():
    found = pair_by_seed({3: 10, 1: 7.5, 9: 1}, {1: 5, 3: 12, 4: 0})

    assert found.seeds == (1, 3)
    assert found.differences == (Fraction(5, 2), Fraction(-2))
    assert found.unpaired == (4, 9)


def test_the_interval_of_a_comparison_is_that_of_its_differences():
    cell, baseline = {seed: 100 * seed + d for seed, d in enumerate(DIFFERENCES)}, {s: 100 * s for s in range(12)}
    found = compare_paired(cell, baseline, dice(), resamples=500)

    assert found.difference == compute_estimate(DIFFERENCES, dice(), MEAN, resamples=500)
    assert found.test == run_sign_flip_test(DIFFERENCES, dice())


@pytest.mark.slow
def test_same_seeds_see_a_difference_that_separate_intervals_do_not():
    """What pairing is for: the seeds differ by far more than the cells."""
    baseline = {seed: (seed * 7919) % 997 for seed in range(30)}
    cell = {seed: value + 5 + seed % 3 for seed, value in baseline.items()}
    paired = compare_paired(cell, baseline, dice(), resamples=1000)
    alone = [compute_estimate(list(of.values()), dice(), resamples=1000).interval for of in (cell, baseline)]

    assert paired.difference.interval.low > 5
    assert alone[0].low < alone[1].high, "the separate intervals overlap"


@pytest.mark.parametrize("differ", [1, 2, 5])
def test_so_few_pairs_that_differ_give_no_interval(differ):
    """A bootstrap of 25 zeros and a few others leaves zero out, although the test finds nothing at all."""
    cell = {seed: 10 + (3 + seed if seed < differ else 0) for seed in range(30)}
    found = compare_paired(cell, dict.fromkeys(range(30), 10), dice(), resamples=500)

    assert found.difference.interval == NoAnswer(Why.FEW_DIFFER, differ)
    assert found.difference.value > 0
    assert found.test.p > Fraction(5, 100)


def test_too_few_pairs_are_called_that_when_all_of_them_differ():
    cell = {seed: 13 + seed for seed in range(2)}
    found = compare_paired(cell, dict.fromkeys(range(2), 10), dice(), resamples=500)

    assert found.difference.interval == NoAnswer(Why.TOO_FEW, 2)


def test_six_pairs_that_differ_are_enough():
    cell = {seed: 10 + (3 + seed if seed < 6 else 0) for seed in range(30)}
    found = compare_paired(cell, dict.fromkeys(range(30), 10), dice(), resamples=500)

    assert found.difference.interval.low > 0
    assert found.test.p < Fraction(5, 100)


def test_more_confidence_needs_more_pairs_that_differ():
    cell = {seed: 10 + (3 + seed if seed < 6 else 0) for seed in range(30)}
    found = compare_paired(cell, dict.fromkeys(range(30), 10), dice(), resamples=500, confidence=Fraction(99, 100))

    assert found.difference.interval == NoAnswer(Why.FEW_DIFFER, 6)


def test_cells_without_a_common_seed_are_not_compared():
    found = compare_paired({1: 1}, {2: 1}, dice())

    assert found.difference.interval == NoAnswer(Why.TOO_FEW, 0)
    assert found.test is None


@pytest.mark.parametrize(
    ("call", "values"),
    [
        ("flips(DIFFERENCES)", DIFFERENCES),
        ("flips((1, 2, 3, 4, 5, 6, 7, 8))", (1, 2, 3, 4, 5, 6, 7, 8)),
        ("flips(EVEN)", EVEN),
    ],
)
def test_the_exact_p_value_is_scipys(call, values):
    found = run_sign_flip_test(values, dice())

    assert not found.drawn
    assert float(found.p) == SCIPY[call]


@pytest.mark.slow
def test_the_default_thirty_seeds_are_counted_not_drawn():
    stream = dice()
    found = run_sign_flip_test([seed - 10 for seed in range(31)], stream)

    assert (found.drawn, found.patterns) == (False, 2**30)  # one difference is zero
    assert stream.take16(4) == dice().take16(4), "nothing was drawn"


@pytest.mark.slow
def test_drawn_p_values_come_near_the_exact_one_and_never_reach_zero():
    """Thirty-two counted differences; with two more that hardly matter they are drawn."""
    values = [1_000_000 * (2 * ((i * 37) % 11) - 7) for i in range(32)]
    counted, drawn = run_sign_flip_test(values, dice()), run_sign_flip_test([*values, 1, -1], dice())

    assert (counted.drawn, drawn.drawn) == (False, True)
    assert drawn.p == pytest.approx(counted.p, abs=0.015)
    assert run_sign_flip_test([1] * 40, dice()).p == Fraction(1, 10_001)


def test_a_drawn_sum_just_as_far_from_zero_counts_as_as_far():
    """Of 34 ones, 18 above zero: only the patterns of 17 and 17 are nearer."""
    found = run_sign_flip_test([1] * 18 + [-1] * 16, dice())

    assert found.p == pytest.approx(1 - Fraction(comb(34, 17), 2**34), abs=0.015)


def test_each_drawn_bit_turns_the_sign_of_one_difference():
    """The definition, for forty differences: sixteen signs to a drawn number, the lowest bit first."""
    values, stream, far = [3**i for i in range(40)], dice(), 0
    values[-1] = -sum(values[:-1]) // 2
    for _ in range(300):
        words = stream.take16(3)
        signs = [-1 if words[i // 16] >> (i % 16) & 1 else 1 for i in range(40)]
        far += abs(sum(sign * value for sign, value in zip(signs, values, strict=True))) >= abs(sum(values))

    assert 0 < far < 300
    assert run_sign_flip_test(values, dice(), draws=300).p == Fraction(1 + far, 301)


def test_zero_differences_are_not_significant():
    assert run_sign_flip_test([0] * 50, dice()).p == 1


# ---- Holm ---------------------------------------------------------------------------------------


def test_holms_steps_on_four_comparisons():
    p = {"a": Fraction(1, 100), "b": Fraction(4, 100), "c": Fraction(3, 100), "d": Fraction(5, 1000)}

    assert adjust_by_holm(p) == {
        "a": Fraction(3, 100),
        "b": Fraction(6, 100),
        "c": Fraction(6, 100),
        "d": Fraction(2, 100),
    }
    assert list(adjust_by_holm(p)) == list(p)


def test_one_comparison_needs_no_correction_and_none_gives_none():
    assert adjust_by_holm({"a": Fraction(3, 100)}) == {"a": Fraction(3, 100)}
    assert adjust_by_holm({}) == {}
