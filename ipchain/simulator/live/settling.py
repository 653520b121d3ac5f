"""Decides when a live run without a written `duration` has settled, so that it need not wait out its idle tail.

Whatever could still change a verdict keeps the run going. In doubt it goes on to its default duration.
"""

from functools import partial
from typing import Final

from ipchain.analysis.checkers.entries import EFFECTIVE_OUTCOMES, try_decode_action
from ipchain.analysis.checkers.ledger.liveness import RECOVERY_BOUND_US
from ipchain.foundation.names import DAY, SECOND, Height, Micros, OfficeId
from ipchain.foundation.trace import Event, Listeners, events
from ipchain.rights.actions import Extend
from ipchain.scenario.commit_times import estimate_commit_time_with_failover
from ipchain.scenario.link_times import estimate_relaying_time
from ipchain.scenario.model import Scenario
from ipchain.scenario.parts import split_by_ledger
from ipchain.scenario.sections.expectations import Always, Eventually, Expectation, Limit, Outcome
from ipchain.scenario.sections.metric_words import ALL_METRICS

MIN_QUIET_US: Final = 10 * SECOND

_ACTIVITY: Final = (
    events.Requested, events.ImportBegan, events.EntryExecuted, events.StepDecided, events.BlockCommitted,
    events.MotionOpened, events.MotionDecided, events.DecisionScheduled, events.DecisionEnacted,
    events.PacketSent, events.PacketSettled, events.ProofCarried, events.EvidenceHeld,
    events.FaultBegan, events.FaultEnded, events.OfficeStarted, events.OfficeStopped, events.OfficeHalted,
)  # fmt: skip


def may_settle(scenario: Scenario) -> bool:
    """Return whether a live run may end before its duration. What a plugin waits for is unknown."""
    if scenario.counts_idle_tail or scenario.clock.is_dated or scenario.plugins:
        return False
    return not any(map(_needs_whole_run, scenario.expect))


def _needs_whole_run(expectation: Expectation) -> bool:
    """Return whether idle time can change the verdict, as it does for a rate or the number of leader changes."""
    check = expectation.check
    if isinstance(check, Limit):
        metric = ALL_METRICS[check.metric]
        return not (metric.has_verb_filter or metric.is_exact or metric.prerequisite in {"motions", "holdings"})
    return expectation.kind == "violates" or check == Always("steady-leader")


def _compute_quiet_time(scenario: Scenario) -> Micros:
    """Compute how long nothing must happen: long enough for what offices do unasked, and for every check's deadline."""
    ledgers = split_by_ledger(scenario)
    answer_us = max(office.review_us for ledger in ledgers for office in ledger.offices)
    answer_us += max(map(estimate_commit_time_with_failover, ledgers)) + estimate_relaying_time(scenario)
    waits_us = [MIN_QUIET_US, answer_us]
    if scenario.witness is not None:
        waits_us.append(scenario.witness.every_us + scenario.witness.settles_after_us)

    for expectation in scenario.expect:
        if isinstance(expectation.check, Eventually):
            waits_us.append(expectation.within_us or RECOVERY_BOUND_US)
        elif not isinstance(expectation.check, Outcome):  # an undecided step keeps the run going anyway
            waits_us.append(expectation.within_us or 0)
    return max(waits_us)


class SettlingMonitor:
    """Follows the events of all ledgers of a run. Those of different processes may arrive in any order."""

    def __init__(self, scenario: Scenario) -> None:
        self.is_enabled: Final = may_settle(scenario)
        self.quiet_us: Final = _compute_quiet_time(scenario)
        last_midnight = scenario.duration_us // DAY * DAY  # a legal deadline can pass then
        self.busy_until: Micros = max(last_midnight, scenario.warm_up_us)
        self._opened: set[tuple[str, ...]] = {("step", step.id) for step in scenario.steps}
        self._closed: set[tuple[str, ...]] = set()
        self._faults = {fault.id: fault for fault in scenario.faults}
        self._active_targets: dict[tuple[str, str], tuple[OfficeId, ...]] = {}
        """By ledger and fault."""
        self._heights: dict[tuple[str, OfficeId], Height | None] = {}
        """By ledger and office; None while it is down."""
        self._blocks: dict[str, dict[Height, tuple[str, str]]] = {}
        """By ledger and height: the hash and state root that were first reported."""
        self._has_fork = False

    def build_listeners(self, ledger: str) -> Listeners:
        """Build the listeners for one ledger. `ledger` is empty if there is only one, and for what lies between."""
        return dict.fromkeys(_ACTIVITY, (partial(self._observe, ledger),)) if self.is_enabled else {}

    def note_activity(self, moment: Micros) -> None:
        """Note that something has happened at this moment, or is scheduled for it."""
        self.busy_until = max(self.busy_until, moment)

    def is_at_rest(self) -> bool:
        """Return whether nothing is open, no fault can still act, and all running offices hold every block."""
        if self._has_fork or not self._opened <= self._closed:
            return False
        if any(self._faults[fault].effect != "stops" for _, fault in self._active_targets):
            return False
        for (ledger, office), height in self._heights.items():
            is_crashed = any(where == ledger and office in hit for (where, _), hit in self._active_targets.items())
            if height != (None if is_crashed else max(self._blocks.get(ledger, ()), default=0)):
                return False
        return True

    def _observe(self, ledger: str, now: Micros, event: Event) -> None:
        self.note_activity(now)
        match event:
            case events.Requested(step=False):
                self._opened.add(("entry", ledger, event.request))
            case events.ImportBegan():
                self._opened.update(("entry", ledger, reference) for reference, _ in event.entries)
            case events.EntryExecuted():
                self._note_entry(ledger, event)
            case events.StepDecided():
                self._closed.add(("step", event.step))
            case events.MotionOpened():
                self._opened.add(("motion", ledger, event.motion))
            case events.MotionDecided():
                self._closed.add(("motion", ledger, event.motion))
            case events.DecisionScheduled():
                self._opened.add(("decision", ledger, event.motion))
            case events.DecisionEnacted():
                self._closed.add(("decision", ledger, event.motion))
            case events.PacketSent():
                self._opened.add(("packet", event.packet))
            case events.PacketSettled():
                self._closed.add(("packet", event.packet))
            case events.FaultBegan():
                self._active_targets[ledger, event.fault] = event.targets
            case events.FaultEnded():
                self._active_targets.pop((ledger, event.fault), None)
            case events.OfficeStarted():
                self._heights[ledger, event.office] = event.height
            case events.OfficeStopped() | events.OfficeHalted():
                self._heights[ledger, event.office] = None
            case events.BlockCommitted():
                self._note_block(ledger, event)

    def _note_entry(self, ledger: str, event: events.EntryExecuted) -> None:
        """Close the entry's request. An extension of the load has no step that would wait for its answers."""
        request = ("entry", ledger, event.reference)
        self._closed.add(request)
        if event.verb == "answer":
            self._closed.add(("answer", ledger, event.right, event.signer))
        elif event.verb == "extend" and event.outcome in EFFECTIVE_OUTCOMES and request in self._opened:
            action = try_decode_action(event.body)
            if isinstance(action, Extend):
                self._opened.update(("answer", ledger, event.right, office) for office in action.to)

    def _note_block(self, ledger: str, event: events.BlockCommitted) -> None:
        if self._heights.get((ledger, event.office)) is not None:  # a killed process may still have been reporting
            self._heights[ledger, event.office] = event.height
        block = (event.block, event.state_root)
        if self._blocks.setdefault(ledger, {}).setdefault(event.height, block) != block:
            self._has_fork = True
