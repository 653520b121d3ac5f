"""The rule by which offices exclude one whose clock is wrong, deployed or in a scenario.

Ledger time never goes back, so one block from a clock that is far ahead would move it for good.
"""

from bisect import bisect_left, bisect_right
from collections.abc import Mapping
from typing import Final

from ipchain.foundation.names import MINUTE, Micros, OfficeId

CLOCK_BOUND_US: Final[Micros] = MINUTE


def find_wrong_clocks(offsets_us: Mapping[OfficeId, Micros]) -> set[OfficeId]:
    """Find the offices whose clock is more than `CLOCK_BOUND_US` away from most of the other clocks."""
    clocks = sorted(offsets_us.values())
    wrong_clocks = set()
    for office, offset_us in offsets_us.items():
        first_agreeing = bisect_left(clocks, offset_us - CLOCK_BOUND_US)
        agreeing_count = bisect_right(clocks, offset_us + CLOCK_BOUND_US) - first_agreeing
        if 2 * (len(clocks) - agreeing_count) > len(clocks) - 1:
            wrong_clocks.add(office)
    return wrong_clocks
