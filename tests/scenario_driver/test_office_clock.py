"""A wrong clock, as an office reads it."""

from ipchain.names import SECOND
from ipchain.scenario_driver.office_clock import ClockError, OfficeClock


def test_a_clock_that_is_ahead_is_never_set_back_but_goes_at_half_its_speed_until_it_is_right():
    clock = OfficeClock(0)
    clock.set(10 * SECOND, [ClockError(10 * SECOND, 4 * SECOND, 0)])
    assert clock.read(12 * SECOND) == 16 * SECOND
    clock.set(12 * SECOND, [])
    assert [clock.read(now * SECOND) for now in (12, 14, 20, 21)] == [
        16 * SECOND,
        17 * SECOND,
        20 * SECOND,
        21 * SECOND,
    ]


def test_a_clock_that_is_behind_gets_there_slowly_and_comes_back_at_once():
    clock = OfficeClock(10 * SECOND)
    clock.set(10 * SECOND, [ClockError(10 * SECOND, -4 * SECOND, 0)])
    assert [clock.read(now * SECOND) for now in (10, 14, 18, 20)] == [
        10 * SECOND,
        12 * SECOND,
        14 * SECOND,
        16 * SECOND,
    ]
    clock.set(20 * SECOND, [])
    assert clock.read(20 * SECOND) == 20 * SECOND


def test_a_clock_that_goes_too_fast_is_the_further_off_the_longer_it_goes():
    clock = OfficeClock(0, [ClockError(0, 0, 1000)])
    assert clock.read(100 * SECOND) == 100 * SECOND + SECOND // 10


def test_an_office_that_starts_reads_its_clock_anew():
    assert OfficeClock(10 * SECOND, [ClockError(0, -4 * SECOND, 0)]).read(10 * SECOND) == 6 * SECOND
    assert OfficeClock(SECOND, [ClockError(0, -4 * SECOND, 0)]).read(SECOND) == 0


def test_a_clock_is_right_once_it_has_no_errors_and_has_slewed():
    clock = OfficeClock(0, [ClockError(0, 0, 1000)])
    assert clock.read(0) == 0
    assert not clock.is_correct_from(0)
    clock.set(0, [ClockError(0, 4 * SECOND, 0)])
    clock.set(2 * SECOND, [])
    assert [clock.is_correct_from(now * SECOND) for now in (2, 9, 10, 11)] == [False, False, True, True]
