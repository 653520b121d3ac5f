"""Compute the consensus timers of a trial of `ipchain advise`: the model's defaults, tuned by the remedies."""

from typing import Final

from ipchain.consensus.catalogue import MODELS
from ipchain.names import Micros
from ipchain.scenario.needs.model import Remedy
from ipchain.scenario.reading.figures import format_duration

REMEDY_FACTOR: Final = 4
"""The factor by which a remedy lengthens or shortens a timer."""

_TIMEOUTS: Final = (
    "election_timeout", "view_change_timeout", "request_age_limit", "turn_timeout", "pacemaker_timeout",
    "propose_timeout", "vote_timeout", "timeout_step",
)  # fmt: skip
_IDLE_INTERVALS: Final = ("heartbeat", "status_interval")


def collect_default_timers(model: str) -> dict[str, Micros]:
    """Collect the model's defaults for the timers that a remedy can change. Of a range, take the lower end."""
    settings = MODELS[model].settings()
    defaults_us = {}
    for key in ("block_interval", *_TIMEOUTS, *_IDLE_INTERVALS):
        if default := getattr(settings, f"{key}_us", None):
            defaults_us[key] = min(default) if isinstance(default, tuple) else default
    return defaults_us


def compute_status_factor(office_count: int) -> int:
    """Compute the factor of the status interval. It doubles above 16, 32 and 64 offices, as each sends to all."""
    return 1 << ((office_count - 1) // 16).bit_length()


def build_timer_keys(model: str, remedies: frozenset[Remedy], offices: int = 1) -> dict[str, str | list[str]]:
    """Build the timer keys of a scenario's `consensus`, for this number of offices."""
    timers_us = collect_default_timers(model)
    if "status_interval" in timers_us:
        timers_us["status_interval"] *= compute_status_factor(offices)
    if "quick" in remedies:
        timers_us["block_interval"] //= REMEDY_FACTOR

    for key, duration_us in timers_us.items():
        if key in _IDLE_INTERVALS and "quiet" in remedies:
            timers_us[key] = duration_us * REMEDY_FACTOR
        elif key in _TIMEOUTS and "short" in remedies:
            # A timeout below two block intervals would depose correct leaders.
            floor_us = min(duration_us, 2 * timers_us["block_interval"])
            timers_us[key] = max(duration_us // REMEDY_FACTOR, floor_us)

    keys: dict[str, str | list[str]] = {key: format_duration(duration_us) for key, duration_us in timers_us.items()}
    if "heartbeat" in timers_us:
        min_heartbeats = 2 if "short" in remedies else REMEDY_FACTOR
        min_timeout_us = max(timers_us["election_timeout"], min_heartbeats * timers_us["heartbeat"])
        keys["election_timeout"] = [format_duration(min_timeout_us), format_duration(2 * min_timeout_us)]
    return keys
