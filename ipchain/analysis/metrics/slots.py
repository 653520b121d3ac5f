"""Divides a run into slots of equal length, in which charts count its requests."""

from typing import Final

from ipchain.foundation.names import SECOND, Micros

MAX_SLOTS: Final = 120
_SLOT_LENGTHS_S: Final = (1, 2, 5, 10, 15, 20, 30, 60, 120, 300, 600, 900, 1800, 3600)


def choose_slot_length(end_us: Micros) -> Micros:
    """Choose the shortest listed length that gives at most 120 slots, or whole hours if none is long enough."""
    for seconds in _SLOT_LENGTHS_S:
        if end_us <= MAX_SLOTS * seconds * SECOND:
            return seconds * SECOND
    hour = 3600 * SECOND
    return hour * -(-end_us // (MAX_SLOTS * hour))  # rounded up
