"""The two reasons for which a core may stand still. Each counts only if it lasts for most of the wait."""

from collections.abc import Sequence
from typing import Final, NamedTuple

from ipchain.analysis.metrics.core import Offices
from ipchain.analysis.metrics.leadership import Leadership
from ipchain.analysis.metrics.metric import Window, intersect_windows, measure_overlap, merge_windows
from ipchain.analysis.metrics.quorum import Conditions, Phase, list_faulty_leaderships
from ipchain.consensus.catalogue import MODELS
from ipchain.foundation.names import Micros
from ipchain.foundation.trace import Event, Saturated
from ipchain.scenario.model import Scenario


class Excuses(NamedTuple):
    """When a standstill does not fail liveness, and when the run may even pass. Overload beside a crash is no pass."""

    from_failing: list[Window]
    for_passing: list[Window]


class ExcuseLog:
    """Records who led, and which resources were saturated."""

    watches: Final[tuple[type[Event], ...]] = (*Leadership.watches, Saturated)

    def __init__(self, scenario: Scenario) -> None:
        self._elects_when_idle = MODELS[scenario.consensus.protocol].elects_when_idle
        self._leadership = Leadership()
        self._saturations: list[Saturated] = []

    def observe(self, now: Micros, event: Event) -> None:
        """Note the event."""
        if isinstance(event, Saturated):
            self._saturations.append(event)
        else:
            self._leadership.observe(now, event)

    def find_excuses(self, core: Offices, phases: Sequence[Phase]) -> Excuses:
        """Find when this core was excused. Without an active fault, overload is no excuse."""
        events = (event for event in self._saturations if core.issuperset((event.office, event.peer or event.office)))
        saturated = merge_windows(window for event in events for window in event.periods)
        faulted = [(since, until) for since, until, conditions in phases if conditions.faults]
        degraded = [(since, until) for since, until, conditions in phases if _is_only_degraded(conditions)]
        terms = self._leadership.list_terms(phases[-1].until, elects_when_idle=self._elects_when_idle)
        faulty_leaderships = list_faulty_leaderships(terms, phases)
        return Excuses(
            from_failing=merge_windows((*faulty_leaderships, *intersect_windows(saturated, faulted))),
            for_passing=merge_windows((*faulty_leaderships, *intersect_windows(saturated, degraded))),
        )


def _is_only_degraded(conditions: Conditions) -> bool:
    """Return whether faults slow down offices or links, which can cause overload, but remove no validator."""
    return bool(conditions.faults) and not conditions.is_clean and conditions.missing_count <= len(conditions.heard)


def is_excused(since: Micros, until: Micros, excuses: Sequence[Window]) -> bool:
    """Return whether the excuses cover most of the wait."""
    return 2 * measure_overlap(since, until, excuses) > until - since


def find_unexcused_wait(since: Micros, until: Micros, bound_us: Micros, excuses: Sequence[Window]) -> Micros | None:
    """Find the start of a whole bound in this window that is not excused. The bound begins anew after an excuse."""
    latest_start = until - bound_us
    if since > latest_start:
        return None
    for start in (since, *(end for _, end in excuses if since < end <= latest_start)):
        if not is_excused(start, start + bound_us, excuses):
            return start
    return None
