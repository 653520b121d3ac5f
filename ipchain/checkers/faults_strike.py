"""Checks that every fault had an effect: a fault that hit nothing was not tested.

A fault that can miss reports its number of hits when it ends. A fault also misses if no office has its target role,
such as the minority of two offices, or if it affects only messages to an office that is down throughout.

The other kinds of fault nearly always hit, and report only a miss (`FaultMissed`). Random and overlapping faults are
often redundant, so such a miss leaves the run untested only if no fault hit anything, on any ledger.
"""

from typing import Final

from ipchain.checkers.verdict import CheckTally, observation_sentence
from ipchain.names import Micros, OfficeId
from ipchain.scenario.completing.guarantees import FAULTS_TAKE_EFFECT
from ipchain.scenario.model import Scenario
from ipchain.scenario.sections.expectations import Always
from ipchain.trace import Event, FaultBegan, FaultHit, FaultMissed, FaultRecounted, OfficeStarted, OfficeStopped

_MESSAGE_FAULT_KINDS: Final = frozenset({"busy", "clog", "garble"})
"""Faults that affect messages, and so miss an office that is down. A disk fault can hit such an office."""


def requests_fault_check(scenario: Scenario) -> bool:
    """Return whether an expectation of the scenario names this guarantee."""
    return any(expectation.check == Always(FAULTS_TAKE_EFFECT) for expectation in scenario.expect)


class FaultImpactGuarantee:
    """Checks that every injected fault that could miss has taken effect at least once.

    With `is_requested`, the scenario names this guarantee, and a fault that reports no miss counts as a check too.
    """

    __slots__ = (
        "_begun_faults",
        "_byzantine_by_fault",
        "_is_requested",
        "_missed_faults",
        "_stopped_offices",
        "_targets_down",
        "_uncounted_misses",
        "has_hit_elsewhere",
        "tally",
    )
    name: Final = "faults-strike"
    watches: Final[tuple[type[Event], ...]] = (
        FaultBegan,
        FaultHit,
        FaultMissed,
        FaultRecounted,
        OfficeStarted,
        OfficeStopped,
    )

    def __init__(self, *, is_requested: bool = False) -> None:
        self.tally = CheckTally()
        self.has_hit_elsewhere = False
        """Whether a fault hit on another ledger of the run, or between the ledgers. Set it before `close`."""
        self._is_requested = is_requested
        self._begun_faults: set[str] = set()
        self._uncounted_misses: set[str] = set()
        self._missed_faults: dict[str, None] = {}
        self._byzantine_by_fault: dict[str, OfficeId] = {}
        self._stopped_offices: set[OfficeId] = set()
        self._targets_down: dict[str, frozenset[OfficeId]] = {}
        """Faults whose targets have all been down since the fault began."""

    @property
    def has_hit(self) -> bool:
        """Whether any fault hit on this ledger. Valid once the run has ended."""
        return bool(self._begun_faults.difference(self._missed_faults))

    def observe(self, _now: Micros, event: Event) -> None:
        """Handle the start of a fault, its count of hits, or an office that stops or restarts."""
        if isinstance(event, OfficeStopped):
            self._stopped_offices.add(event.office)
            return
        if isinstance(event, OfficeStarted):
            self._stopped_offices.discard(event.office)
            self._targets_down = {
                fault: targets for fault, targets in self._targets_down.items() if event.office not in targets
            }
            return
        if isinstance(event, FaultMissed):
            self.tally.evaluation_count += 1
            self._missed_faults[event.fault] = None
            self._uncounted_misses.add(event.fault)
            return
        if isinstance(event, FaultBegan):
            self._begun_faults.add(event.fault)
            if event.kind == "byzantine":
                self._byzantine_by_fault[event.fault] = event.targets[0]
            if not event.targets:
                self.tally.evaluation_count += 1
                self._missed_faults[event.fault] = None
            elif event.kind in _MESSAGE_FAULT_KINDS and self._stopped_offices.issuperset(event.targets):
                self._targets_down[event.fault] = frozenset(event.targets)
            return
        assert isinstance(event, FaultHit | FaultRecounted)
        self.tally.evaluation_count += isinstance(event, FaultHit)
        if not event.times or event.fault in self._targets_down:
            self._missed_faults[event.fault] = None
        elif isinstance(event, FaultRecounted):
            self._missed_faults.pop(event.fault, None)

    def close(self, _end: Micros) -> None:
        """Report faults that missed as not tested, never as a violation."""
        if self._is_requested:
            self.tally.evaluation_count = max(self.tally.evaluation_count, len(self._begun_faults))
        if not self._missed_faults:
            return

        faults = tuple(self._missed_faults)
        has_any_hit = self.has_hit or self.has_hit_elsewhere
        self.tally.is_gap_excused = has_any_hit and self._uncounted_misses.issuperset(faults)
        if all(fault in self._byzantine_by_fault for fault in faults):
            offices = tuple(dict.fromkeys(self._byzantine_by_fault[fault] for fault in faults))
            self.tally.coverage_gap = observation_sentence("strikes.never-lied", faults=faults, offices=offices)
        else:
            self.tally.coverage_gap = observation_sentence("strikes.missed", faults=faults)
