"""A closed-loop client: it keeps a fixed number of commands in flight.

It has no dependencies, because PySyncObj's node imports it.
"""

import statistics
import time
from typing import NamedTuple

WARM_SHARE = 0.25
"""Warm-up time as a share of the measured time."""


FEWEST = 20
"""Answers, and never fewer than the window has: a slow system is measured for longer."""


class Measured(NamedTuple):
    """One measurement. `commands` counts all that were answered, also while it warmed up and ran out."""

    per_second: float
    median_ms: float
    p95_ms: float
    commands: int
    cpu_s: float = 0.0
    """Processor time of everybody who took part: client, offices, broker."""


class ClosedLoop:
    """Begin it; `over` is called when the last answer is there, then read `measured`.

    `submit(told)` gives one command to the system; `told()` must be called when it is entered for good.
    """

    def __init__(self, window, seconds, submit, over):
        self._window = window
        self._submit = submit
        self._over = over
        self._seconds = seconds
        self._under_way = 0
        self._answered = 0
        self._is_enough = False
        self._waits = []

    def begin(self):
        """Fill the window."""
        self._from = time.perf_counter() + self._seconds * WARM_SHARE
        self._until = None
        self._last = self._from
        for _ in range(self._window):
            self._ask()

    def _ask(self):
        self._under_way += 1
        begun = time.perf_counter()
        self._submit(lambda: self._told(begun))

    def _told(self, begun):
        now = time.perf_counter()
        self._under_way -= 1
        self._answered += 1
        if self._until is None and now >= self._from:
            # The first answer that counts only starts the watch: a batch that was late must not count as a quick one.
            self._from, self._until = now, now + self._seconds
        elif self._until is not None and not self._is_enough:
            self._waits.append(now - begun)
            self._last = now
            self._is_enough = now >= self._until and len(self._waits) >= max(FEWEST, self._window)
        if not self._is_enough:
            self._ask()
        elif not self._under_way:
            self._over()

    @property
    def measured(self):
        """The measurement."""
        cuts = statistics.quantiles(self._waits, n=20, method="inclusive")
        rate = len(self._waits) / (self._last - self._from)
        return Measured(rate, 1000 * statistics.median(self._waits), 1000 * cuts[18], self._answered)
