"""A wrong clock, as an office reads it."""

import pytest

from ipchain.foundation.names import SECOND
from ipchain.office.clock_check import find_wrong_clocks
from ipchain.scenario.driver.office_clock import ClockError, OfficeClock, to_true_duration


def read_both_s(clock, now_s):
    monotonic = clock.read(now_s * SECOND)
    return monotonic / SECOND, (monotonic + clock.wall_offset_us) / SECOND


@pytest.mark.parametrize("offset_s", [4, -4])
def test_an_offset_moves_only_the_wall_clock_and_ends_at_once(offset_s):
    clock = OfficeClock(0)
    clock.set(10 * SECOND, [ClockError(10 * SECOND, offset_s * SECOND, 0)])
    assert read_both_s(clock, 12) == (12, 12 + offset_s)
    assert not clock.is_correct_from(12 * SECOND)

    clock.set(12 * SECOND, [])
    assert read_both_s(clock, 12) == (12, 12)
    assert clock.is_correct_from(12 * SECOND)


def test_drift_moves_both_clocks_and_only_the_wall_clock_is_set_right():
    clock = OfficeClock(0, [ClockError(0, 0, 100_000)])
    assert read_both_s(clock, 100) == (110, 110)

    clock.set(100 * SECOND, [])
    assert read_both_s(clock, 101) == (111, 101)
    assert not clock.is_correct_from(101 * SECOND)


def test_a_frozen_clock_catches_up_when_the_fault_ends():
    clock = OfficeClock(0)
    clock.set(6 * SECOND, [ClockError(6 * SECOND, 0, 0, is_frozen=True)])
    assert read_both_s(clock, 9) == (6, 6)

    clock.set(10 * SECOND, [])
    assert read_both_s(clock, 11) == (11, 11)


def test_a_coarse_clock_never_goes_back():
    clock = OfficeClock(0)
    clock.set(1_500_000, [ClockError(1_500_000, 0, 0, resolution_us=SECOND)])
    assert [clock.read(now) for now in (1_700_000, 2_700_000)] == [1_500_000, 2 * SECOND]


def test_an_office_that_starts_has_the_error_of_its_wall_clock_so_far():
    assert read_both_s(OfficeClock(10 * SECOND, [ClockError(0, -4 * SECOND, 100_000)]), 10) == (10, 7)


def test_a_frozen_clock_lets_only_a_timer_of_length_zero_expire():
    assert [to_true_duration(length_us, 0) for length_us in (0, 1)] == [0, None]
    assert to_true_duration(SECOND, 500_000) == 2 * SECOND


@pytest.mark.parametrize(
    ("offsets_s", "wrong"),
    [((0, 0, 0, 60), ""), ((0, 0, 0, 61), "D"), ((0, 99, 99, 99), "A"), ((0, 0, 99, 99), "ABCD"), ((99,) * 4, "")],
)
def test_a_clock_is_wrong_if_it_is_over_a_minute_from_most_others(offsets_s, wrong):
    offsets_us = {office: offset_s * SECOND for office, offset_s in zip("ABCD", offsets_s, strict=True)}
    assert find_wrong_clocks(offsets_us) == set(wrong)
