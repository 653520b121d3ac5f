"""The axis of the time line, in per cent of its width: the clock of the run, or the legal calendar.

Distances follow time, except that scenes keep a small distance. So the steps of one legal day can be told apart, and
the ticks move with them.
"""

from bisect import bisect_right
from collections.abc import Iterator, Sequence
from datetime import date, timedelta
from itertools import accumulate, pairwise
from typing import Final

from ipchain.names import Micros
from ipchain.report.charts.scale import time_ticks
from ipchain.report.data.tracks import When

_LEAST_GAP: Final = 0.014
_LAST_GAP: Final = 0.2
"""The last legal day has room to show how things stand."""

_MOST_TICKS: Final = 9


class Axis:
    """From `start` to the last of the moments, which are in order. `dots` are their positions."""

    def __init__(self, start: When, moments: Sequence[When], *, is_calendar: bool) -> None:
        self._is_calendar = is_calendar
        self._anchors = [start, *moments]
        whole = max(1, self._distance(start, moments[-1]))
        gaps = [max(_LEAST_GAP, self._distance(*pair) / whole) for pair in pairwise(self._anchors)]
        gaps[-1] = max(gaps[-1], _LAST_GAP) if is_calendar else gaps[-1]
        edges = list(accumulate(gaps, initial=0.0))
        self._xs = [100 * edge / edges[-1] for edge in edges]
        self.dots = [round(x, 2) for x in self._xs[1:]]

    def _distance(self, first: When, last: When) -> int:
        return (last[0] - first[0]).days if self._is_calendar else last[1] - first[1]

    def x(self, when: When) -> float:
        """The position of a moment. That of several scenes lies at the first of them."""
        if when in self._anchors:
            return round(self._xs[self._anchors.index(when)], 2)
        place = bisect_right(self._anchors, when)
        if place in {0, len(self._anchors)}:
            return 100.0 if place else 0.0
        first, last = self._anchors[place - 1], self._anchors[place]
        whole = self._distance(first, last)
        share = self._distance(first, when) / whole if whole else (when[1] - first[1]) / max(1, last[1] - first[1])
        return round(self._xs[place - 1] + share * (self._xs[place] - self._xs[place - 1]), 2)

    def times(self) -> Iterator[tuple[float, Micros]]:
        """Round times of the run, with their positions."""
        end = self._anchors[-1][1]
        for tick in time_ticks(0, max(1, end), _MOST_TICKS - 1):
            place = bisect_right(self._anchors, tick, key=lambda anchor: anchor[1])
            yield self.x((self._anchors[place - 1][0], tick)), tick

    def days(self) -> tuple[str, list[tuple[float, date]]]:
        """The unit of the ticks, `day`, `month` or `year`, and round dates with their positions."""
        first, last = self._anchors[0][0], self._anchors[-1][0]
        months = range(12 * first.year + first.month - (first.day == 1), 12 * last.year + last.month)
        if len(months) < 3:
            unit, days = "day", [first + timedelta(day) for day in range((last - first).days + 1)]
        else:
            unit = "year" if len(months) > 36 else "month"
            days = [date(month // 12, month % 12 + 1, 1) for month in months if unit == "month" or month % 12 == 0]
        return unit, [(self.x((day, 0)), day) for day in days[:: -(-len(days) // _MOST_TICKS)]]
