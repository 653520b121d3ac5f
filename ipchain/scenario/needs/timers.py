"""The timers of a candidate: its model's defaults, changed by the remedies of a second chance."""

from typing import Final

from ipchain.consensus.catalogue import MODELS
from ipchain.names import Micros
from ipchain.scenario.needs.model import Remedy
from ipchain.scenario.reading.figures import format_duration

FACTOR: Final = 4
"""By how much a remedy changes a timer."""

_TIMEOUTS: Final = (
    "election_timeout", "view_change_timeout", "request_age_limit", "turn_timeout", "pacemaker_timeout",
    "propose_timeout", "vote_timeout", "timeout_step",
)  # fmt: skip
_WHEN_IDLE: Final = ("heartbeat", "status_interval")


def default_timers(model: str) -> dict[str, Micros]:
    """The timers that a remedy can change, by key. Of a range, the lower end."""
    settings = MODELS[model].settings()
    found = {key: getattr(settings, f"{key}_us", None) for key in ("block_interval", *_TIMEOUTS, *_WHEN_IDLE)}
    return {key: min(value) if isinstance(value, tuple) else value for key, value in found.items() if value}


def status_factor(offices: int) -> int:
    """Every office sends its status to all. The interval doubles above 16, 32 and 64 offices."""
    return 1 << ((offices - 1) // 16).bit_length()


def timers(model: str, remedies: frozenset[Remedy], offices: int = 1) -> dict[str, str | list[str]]:
    """The timers as a scenario writes them."""
    found = default_timers(model)
    if "status_interval" in found:
        found["status_interval"] *= status_factor(offices)
    if "quick" in remedies:
        found["block_interval"] //= FACTOR
    for key, value in found.items():
        if key in _WHEN_IDLE and "quiet" in remedies:
            found[key] = value * FACTOR
        elif key in _TIMEOUTS and "short" in remedies:
            # Less than two block intervals unseats honest leaders.
            found[key] = max(value // FACTOR, min(value, 2 * found["block_interval"]))
    written: dict[str, str | list[str]] = {key: format_duration(value) for key, value in found.items()}
    if "heartbeat" in found:
        least_us = max(found["election_timeout"], found["heartbeat"] * (2 if "short" in remedies else FACTOR))
        written["election_timeout"] = [format_duration(least_us), format_duration(2 * least_us)]
    return written
