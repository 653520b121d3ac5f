"""Format times and metrics for terminals and Markdown: `2:31`, `3 min 5 s`, `0.412 s`, `99.5 %`."""

from fractions import Fraction
from typing import Final

from ipchain.foundation.names import DAY, HOUR, MILLISECOND, MINUTE, SECOND, Micros
from ipchain.foundation.run_clock import CONTINUOUS, RunClock
from ipchain.sentences.amounts import SINGULAR_UNITS, format_metric_value, format_readable_time, translate_units
from ipchain.sentences.catalogue import ENGLISH, Language
from ipchain.sentences.clauses import format_date, format_period, round_duration

_TENTH_US: Final = SECOND // 10
_MAX_WAIT_IN_SECONDS_US: Final = 100 * SECOND


def format_run_time(time_us: Micros, clock: RunClock = CONTINUOUS) -> str:
    """Format a time in a run: `8:12` or `1:00:05` since its start, or `2026-07-13 09:30` in a scenario with dates."""
    if clock.is_dated:
        return clock.to_datetime(time_us).isoformat(" ", "minutes")
    seconds = time_us // SECOND
    minutes, seconds = divmod(seconds, 60)
    hours, minutes = divmod(minutes, 60)
    return f"{hours}:{minutes:02}:{seconds:02}" if hours else f"{minutes}:{seconds:02}"


def format_run_extent(ended_us: Micros, planned_us: Micros, clock: RunClock) -> str:
    """Say how far a run got: `2:10 of 6:00`, or `2026-07-13 09:29 to 2026-07-16 00:02` in a scenario with dates."""
    if clock.is_dated:
        return f"{format_run_time(0, clock)} to {format_run_time(ended_us, clock)}"
    return f"{format_run_time(ended_us)} of {format_run_time(planned_us)}"


def describe_run_length(ended_us: Micros, planned_us: Micros, clock: RunClock) -> str:
    """Say how much time a run covered: `6 min`, `2 min 10 s of 6 min`, or `3 days (from 13 to 16 July 2026)`."""
    length = format_readable_time(round_duration(clock.measure(0, ended_us)))
    if ended_us < planned_us:
        length = f"{length} of {format_readable_time(round_duration(clock.measure(0, planned_us)))}"
    if not clock.is_dated:
        return length

    first_day, last_day = clock.to_datetime(0).date(), clock.to_datetime(ended_us).date()
    return f"{length} ({format_period(first_day, last_day) if first_day < last_day else format_date(first_day)})"


def format_wall_time(duration_us: Micros) -> str:
    """Format a wall-clock duration, as exactly as is useful: `0.9 s`, `42 s`, `3 min 5 s`."""
    if duration_us < 10 * SECOND:
        return f"{duration_us / SECOND:.1f} s"
    if duration_us < MINUTE:
        return f"{duration_us // SECOND} s"
    return f"{duration_us // MINUTE} min {duration_us % MINUTE // SECOND} s"


def format_terminal_metric(value: float, unit: str) -> str:
    """Format a metric with its unit: times below an hour in seconds, and shares in per cent.

    Times are truncated to milliseconds, as in the message of a check, so that both show the same digits.
    """
    if unit == "us" and value >= HOUR:
        return format_metric_value(Fraction(value), "time")
    if unit == "us":
        return f"{value // MILLISECOND * MILLISECOND / SECOND:.3f} s"
    if unit == "share":
        return f"{100 * value:.1f} %"
    if value == 1 and unit in SINGULAR_UNITS:
        return f"1 {SINGULAR_UNITS[unit]}"
    # Fractions get four significant digits; counts are exact.
    text = f"{value:.4g}" if abs(value) < 1000 and value != int(value) else f"{value:.0f}"
    return f"{text} {unit}"


def format_wait(time_us: Micros, language: Language = ENGLISH, *, is_lower_bound: bool = False) -> str:
    """Format a wait for a table: `40 ms`, `0.2 s`, `26.9 s`, `3 min 5 s`. A lower bound is rounded down: `≥1.2 s`."""
    unit_us = _choose_wait_unit(time_us)
    offset_us = 0 if is_lower_bound else unit_us // 2
    rounded_us = (time_us + offset_us) // unit_us * unit_us
    if _TENTH_US <= rounded_us < _MAX_WAIT_IN_SECONDS_US:
        text = f"{rounded_us / SECOND:.1f} s"
    else:
        text = format_readable_time(rounded_us)
    return ("≥" if is_lower_bound else "") + translate_units(text, language)


def _choose_wait_unit(time_us: Micros) -> Micros:
    limits = {1: MILLISECOND, MILLISECOND: _TENTH_US, _TENTH_US: _MAX_WAIT_IN_SECONDS_US, SECOND: HOUR, MINUTE: DAY}
    return next((unit_us for unit_us, limit_us in limits.items() if time_us < limit_us), HOUR)
