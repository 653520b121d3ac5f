"""Faults on clocks, and the exclusion of an office whose clock is far off (`ipchain.office.clock_check`).

Deployed offices learn each other's clocks from messages. Here the comparison needs none, and takes no time.
"""

from collections.abc import Callable, Collection, Sequence
from functools import partial
from itertools import permutations

from ipchain.foundation.names import MILLISECOND, Micros, OfficeId
from ipchain.foundation.trace.events import ClocksCompared
from ipchain.office.clock_check import CLOCK_BOUND_US, find_wrong_clocks
from ipchain.scenario.driver.host import FaultTarget
from ipchain.scenario.driver.office_clock import TRUE_RATE_PPM, ClockError, OfficeClock
from ipchain.scenario.sections.faults import ClockSkew

OnExcluded = Callable[[Micros, Collection[OfficeId]], None]
"""Called with all offices that are excluded from now on."""


class ClockFaults:
    """The active clock faults of one run."""

    def __init__(self, world: FaultTarget, offices: tuple[OfficeId, ...], on_excluded: OnExcluded) -> None:
        self._world = world
        self._on_excluded = on_excluded
        self._active: dict[str, tuple[ClockError, tuple[OfficeId, ...]]] = {}
        self._clocks = {office: OfficeClock(0) for office in offices}
        self._excluded: set[OfficeId] = set()
        self._change_count = 0

    def begin(self, now: Micros, fault: str, skew: ClockSkew, targets: tuple[OfficeId, ...]) -> None:
        """Apply a fault."""
        self._active[fault] = (ClockError(now, skew.offset_us, skew.drift_ppm, skew.is_frozen, skew.coarse_us), targets)
        self._set_clocks(now, targets)

    def end(self, now: Micros, fault: str) -> None:
        """Remove a fault."""
        _, targets = self._active.pop(fault)
        self._set_clocks(now, targets)

    def _set_clocks(self, now: Micros, offices: Sequence[OfficeId]) -> None:
        for office in offices:
            self._clocks[office].set(now, [error for error, targets in self._active.values() if office in targets])
        self._change_count += 1
        self._compare(self._change_count, offices, now)

    def _compare(self, change_count: int, changed_offices: Sequence[OfficeId], now: Micros) -> None:
        """Exclude the offices with wrong clocks, and compare again when drift may have changed the result."""
        if change_count != self._change_count:
            return
        errors_us = {office: clock.measure_error_us(now) for office, clock in self._clocks.items()}
        excluded = find_wrong_clocks(errors_us)
        for office in sorted({*changed_offices, *(excluded ^ self._excluded)}):
            errors = self._clocks[office].errors
            if office in excluded:
                # A deployed office dates no block by a clock that has jumped until its peers confirm it.
                errors = tuple(error._replace(since=now, offset_us=0) for error in errors)
            self._world.set_clock(now, office, errors)

        if excluded != self._excluded:
            self._excluded = excluded
            self._world.record(now, ClocksCompared(tuple(sorted(excluded))))
            self._on_excluded(now, excluded)

        courses = {(errors_us[office], clock.rate_ppm) for office, clock in self._clocks.items()}
        wait_us = _find_next_crossing_us(courses)
        if wait_us is not None:
            self._world.at(now + wait_us + MILLISECOND, partial(self._compare, change_count, ()))


def _find_next_crossing_us(courses: Collection[tuple[Micros, int]]) -> Micros | None:
    """Find how long until two clocks, each given as error and rate, differ by exactly the bound. None means never."""
    waits_us = []
    for (fast_error_us, fast_rate_ppm), (slow_error_us, slow_rate_ppm) in permutations(courses, 2):
        if fast_rate_ppm <= slow_rate_ppm:
            continue
        for bound_us in (-CLOCK_BOUND_US, CLOCK_BOUND_US):
            gap_us = bound_us - (fast_error_us - slow_error_us)
            if gap_us >= 0:
                waits_us.append((gap_us + 1) * TRUE_RATE_PPM // (fast_rate_ppm - slow_rate_ppm))
    return min(waits_us, default=None)
