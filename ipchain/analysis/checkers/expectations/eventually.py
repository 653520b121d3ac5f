"""`eventually`: checks that a condition becomes true between the start of the check and `within`.

The check starts at `after`. Without it, `entry` starts when its step is due, `leader` with the run, and `converged`
when the last fault ended, or with the run. If a permanent fault begins later, both start with that fault.

- `converged`: all named offices reach the greatest height that any of them had at the start (at least 1), with equal
  blocks.
- `entry`: the step's entry took effect, and all named offices hold its block.
- `evidence`: enough offices hold evidence of the offence against the accused office.
- `leader`: one of the offices leads. An office that already leads at the start must continue until `within` or its turn
  ends, because a fault may just have cut off its followers. A target of the fault in `after ... starts` does not count.

The condition must last until the next fault begins or the run ends. Blocks that an office loses in a restart count only
from when it has them again. Under `converged`, no office may by then lag by more than `within` (60 s without it). A
new leader must stay until `within` is over or its turn ends. Without `after` and `within`, a permanent fault does not
excuse a condition that ceases to be true.

A condition that seems true is not tested if the window has no observation of it: a named office was down throughout,
the entry or evidence predates the fault or step of `after`, or the run ends while an office is unusually far behind.
"""

from collections.abc import Collection, Sequence
from typing import Final

from ipchain.analysis.checkers.entries import EFFECTIVE_OUTCOMES
from ipchain.analysis.checkers.guarantees import build_window
from ipchain.analysis.checkers.ledger.ledgers import AgreementGuarantee
from ipchain.analysis.checkers.ledger.liveness import RECOVERY_BOUND_US
from ipchain.analysis.checkers.timeline import HeightTracker, Timeline
from ipchain.analysis.checkers.verdict import (
    CheckResult,
    Finding,
    FirstViolation,
    Handlers,
    TimedEvent,
    Verdict,
    build_untested_result,
    build_verdict,
    observation_sentence,
)
from ipchain.analysis.metrics.leadership import Leadership
from ipchain.analysis.metrics.metric import BulkFold, Folds
from ipchain.analysis.metrics.waits import WaitClassifier
from ipchain.foundation.names import Micros, OfficeId
from ipchain.foundation.run_clock import CONTINUOUS, RunClock
from ipchain.foundation.trace import (
    BlockCommitted,
    EntryExecuted,
    Event,
    FaultBegan,
    FaultEnded,
    OfficeStarted,
    OfficeStopped,
    StoreOpened,
)
from ipchain.foundation.trace.events import NEW_STORE, EvidenceHeld
from ipchain.scenario.sections.expectations import Eventually, Expectation
from ipchain.sentences.sentence import Sentence

Attainment = tuple[Micros | None, tuple[OfficeId, ...]]
"""When the condition became true (None: never), and the offices that met it last or that still do not meet it."""


class DisturbanceTimeline(Timeline):
    """A timeline that also records when faults began and ended, and when offices stopped or got a new store."""

    __slots__ = ("disturbance_times_us", "down_since_us", "fault_end_times_us", "targets_by_fault")
    watches = (*Timeline.watches, OfficeStarted, OfficeStopped, StoreOpened)

    def __init__(self) -> None:
        super().__init__()
        self.disturbance_times_us: list[Micros] = []
        self.down_since_us: dict[OfficeId, Micros] = {}
        """The offices that are down, and when each stopped."""
        self.fault_end_times_us: list[Micros] = []
        self.targets_by_fault: dict[str | None, tuple[OfficeId, ...]] = {}
        """The offices that each fault targets."""

    def observe(self, now: Micros, event: Event) -> None:
        """Record the start or end of a fault or step, an office's start or stop, or a new store."""
        super().observe(now, event)
        if type(event) is FaultBegan:
            self.disturbance_times_us.append(now)
            self.targets_by_fault[event.fault] = event.targets
        elif type(event) is FaultEnded:
            self.fault_end_times_us.append(now)
        elif type(event) is StoreOpened and event.row == NEW_STORE:
            self.disturbance_times_us.append(now)
        elif type(event) is OfficeStopped:
            self.down_since_us.setdefault(event.office, now)
        elif type(event) is OfficeStarted:
            self.down_since_us.pop(event.office, None)


class LedgerHistory(BulkFold):
    """The heights and blocks of all offices."""

    __slots__ = ("_forks", "_records", "heights")
    watches: Final = HeightTracker.watches

    def __init__(self) -> None:
        self.heights = HeightTracker()
        self._records: list[TimedEvent] = []
        self._forks: dict[frozenset[OfficeId], FirstViolation | None] = {}

    def read(self, records: Sequence[TimedEvent]) -> None:
        """Record a batch of committed blocks and office starts."""
        self._records += records
        self._forks.clear()
        for now, event in records:
            assert type(event) is BlockCommitted or type(event) is OfficeStarted
            self.heights.observe(now, event)

    def find_fork(self, offices: Collection[OfficeId]) -> FirstViolation | None:
        """Find the first two blocks of these offices that differ at one height. Return None if there is no fork."""
        office_set = frozenset(offices)
        if office_set not in self._forks:
            agreement = AgreementGuarantee()
            for now, event in self._records:
                if type(event) is BlockCommitted and event.office in office_set:
                    agreement.observe(now, event)
            self._forks[office_set] = agreement.tally.first_violation
        return self._forks[office_set]


class EventuallyChecker:
    """Finds the time from which the condition stays true.

    It reads the run from shared `folds` (accumulators of events) if they are given, and otherwise feeds its own.
    """

    __slots__ = (
        "_check", "_classifier", "_clock", "_entry", "_evidence_since", "_expectation", "_heights", "_leadership",
        "_ledgers", "_refusal", "_timeline", "_window", "handlers", "id", "watches",
    )  # fmt: skip

    def __init__(self, expectation: Expectation, folds: Folds | None = None, clock: RunClock = CONTINUOUS) -> None:
        assert isinstance(expectation.check, Eventually)
        self.id = expectation.id
        self._expectation = expectation
        self._check = expectation.check
        self._clock = clock
        self._window = build_window(expectation)

        condition = self._check.what
        private_folds = Folds()
        folds = folds or private_folds
        self._classifier = WaitClassifier(folds.scenario)
        self._timeline = folds.get_or_create(DisturbanceTimeline)
        self._ledgers = folds.get_or_create(LedgerHistory) if condition in {"converged", "entry"} else LedgerHistory()
        self._heights = self._ledgers.heights
        self._leadership = folds.get_or_create(Leadership) if condition == "leader" else Leadership()
        self._evidence_since: dict[OfficeId, Micros] = {}
        self._entry: TimedEvent | None = None
        self._refusal: TimedEvent | None = None

        handlers_by_condition: dict[str, Handlers] = {
            "entry": {EntryExecuted: self._on_entry},
            "evidence": {EvidenceHeld: self._on_evidence},
        }
        self.handlers: Handlers = {
            **{event_type: fold.observe for fold in private_folds for event_type in fold.watches},
            **handlers_by_condition.get(condition, {}),
        }
        self.watches: tuple[type[Event], ...] = tuple(self.handlers)

    def observe(self, now: Micros, event: Event) -> None:
        """Record the events that the condition depends on."""
        self.handlers[type(event)](now, event)

    def _on_evidence(self, now: Micros, event: EvidenceHeld) -> None:
        if event.against == self._check.against and self._check.offence in {"equivocation", event.offence}:
            self._evidence_since.setdefault(event.office, now)

    def _on_entry(self, now: Micros, event: EntryExecuted) -> None:
        if event.reference == self._check.entry and self._entry is None:
            if event.outcome in EFFECTIVE_OUTCOMES:
                self._entry = (now, event)
            elif self._refusal is None and event.outcome != "repeated":
                self._refusal = (now, event)

    def evaluate(self, end: Micros) -> Verdict:
        """Compare the time at which the condition became true with the deadline."""
        return build_verdict(self._expectation, self._evaluate(end))

    def _evaluate(self, end: Micros) -> CheckResult:
        check = self._check
        if missing_window := self._timeline.explain_missing_window(self._window):
            return build_untested_result(missing_window)
        if not check.offices:  # evidence against the only office
            return build_untested_result(observation_sentence("nothing-observed"))
        start = self._find_start()
        if start is None:
            return build_untested_result(observation_sentence("never-happened", name=check.entry))
        if fork := self._ledgers.find_fork(check.offices):
            return CheckResult(Finding.DOES_NOT_HOLD, fork.observed, 1, fork.at, fork.offices, fork.evidence)
        if check.what == "entry" and self._entry is None and self._refusal is not None:
            refused_at, refusal = self._refusal
            assert isinstance(refusal, EntryExecuted)
            observed = observation_sentence("observed:eventually.refused", reason=refusal.reason, at=refused_at)
            return CheckResult(Finding.DOES_NOT_HOLD, observed, 1, refused_at, (refusal.office,), (self._refusal,))
        if check.what == "converged" and not self._heights.find_max_height(end):
            return build_untested_result(observation_sentence("never-committed"))

        reached_at, offices = self._find_when_true(start, end)
        within = self._expectation.within_us
        deadline = None if within is None else start + within
        if reached_at is not None and (deadline is None or reached_at <= deadline):
            success = CheckResult(Finding.HOLDS, self._describe_attainment(reached_at, start), len(check.offices))
            return (
                self._check_keeps_up(start, reached_at, end)
                or self._check_offices_ran(start)
                or self._check_is_recent(start, reached_at, end)
                or self._check_final_lag(start, reached_at, end)
                or success
            )
        if deadline is not None and end < deadline:
            return build_untested_result(observation_sentence("too-early", end=end))
        if deadline is None and not self._timeline.is_run_completed:
            reason = self._timeline.end_reason or "interrupted"
            return build_untested_result(observation_sentence("run.cut-short", why=reason, end=end))

        if reached_at is not None:
            observed = self._describe_attainment(reached_at, start)
        elif check.what == "leader":
            observed = observation_sentence("observed:eventually.nobody-leads", end=end)
        else:
            observed = observation_sentence("observed:eventually.never", offices=offices, what=check.what, end=end)
        failed_at = end if deadline is None else deadline
        return CheckResult(Finding.DOES_NOT_HOLD, observed, len(check.offices), failed_at, offices)

    def _find_start(self) -> Micros | None:
        """Return when the check starts, or None if it never does."""
        anchor = self._timeline.find_anchor_time(self._window)
        if anchor is not None:
            return anchor
        if self._check.what == "entry":
            return self._timeline.get_start_time(self._check.entry)
        if self._check.what == "evidence":
            return 0

        permanent_fault_start = self._timeline.find_last_permanent_fault() or 0
        if self._check.what == "converged":
            return max(permanent_fault_start, self._timeline.find_last_fault_end() or 0)
        return permanent_fault_start

    def _find_when_true(self, start: Micros, end: Micros) -> Attainment:
        """Find the first time from `start` on at which the condition was true and stayed so."""
        if self._check.what == "leader":
            return self._find_when_led(start, end)
        if self._check.what == "evidence":
            return self._find_when_proven(start)

        if self._check.what == "converged":
            height = max(1, *(self._heights.find_office_height(office, start) for office in self._check.offices))
        elif self._entry is not None:
            height = self._get_entry_height()
        else:
            return None, self._check.offices

        first_reached_at, offices = self._find_when_all_reach(height, start, start)
        if first_reached_at is None:
            return None, offices
        calm_end = self._find_calm_end(start, first_reached_at, end)
        return self._find_when_all_reach(height, start, calm_end)

    def _find_calm_end(self, start: Micros, reached_at: Micros, end: Micros) -> Micros:
        """Return the last moment before the next disturbance, until which the condition must last.

        After the deadline, the end of a fault counts as a disturbance too, because it may restart an office.
        """
        has_window = self._window.after is not None or self._window.within_us is not None
        if not has_window and self._timeline.find_last_permanent_fault() is not None:
            return end

        deadline = max(reached_at, start + (self._expectation.within_us or 0))
        disturbances = [time for time in self._timeline.disturbance_times_us if time > reached_at]
        disturbances += [time for time in self._timeline.fault_end_times_us if time > deadline]
        return min(disturbances, default=end + 1) - 1

    def _check_keeps_up(self, start: Micros, reached_at: Micros, end: Micros) -> CheckResult | None:
        """Return a failure of `converged` if an office agreed at first but then fell behind; otherwise None."""
        calm_end = self._find_calm_end(start, reached_at, end)
        reference_time = calm_end - (self._expectation.within_us or RECOVERY_BOUND_US)
        if self._check.what != "converged" or reference_time < reached_at:
            return None

        offices = self._check.offices
        height = max(self._heights.find_office_height(office, reference_time) for office in offices)
        lagging = tuple(
            sorted(office for office in offices if self._heights.find_office_height(office, calm_end) < height)
        )
        if not lagging:
            return None
        observed = observation_sentence(
            "observed:eventually.did-not-last",
            took=self._clock.measure(start, reached_at),
            offices=lagging,
            height=height,
        )
        return CheckResult(Finding.DOES_NOT_HOLD, observed, len(offices), calm_end, lagging)

    def _check_offices_ran(self, start: Micros) -> CheckResult | None:
        """Return a not-tested result if an office whose ledger is checked was down from `start` on; otherwise None."""
        if self._check.what not in {"converged", "entry"}:
            return None
        down_since_us = self._timeline.down_since_us
        stopped = tuple(
            office for office in self._check.offices if office in down_since_us and down_since_us[office] <= start
        )
        if not stopped:
            return None
        return build_untested_result(observation_sentence("eventually.down", offices=stopped, since=start))

    def _check_is_recent(self, start: Micros, reached_at: Micros, end: Micros) -> CheckResult | None:
        """Return a not-tested result if the entry or evidence was there before the fault or step of `after` began."""
        if self._window.after is None or self._check.what not in {"entry", "evidence"}:
            return None
        if self._check.what == "evidence":
            true_since, _ = self._find_when_proven(0)
        else:
            true_since, _ = self._find_when_all_reach(
                self._get_entry_height(), 0, self._find_calm_end(start, reached_at, end)
            )

        began_at = self._timeline.get_start_time(self._window.after)
        assert true_since is not None, self._check
        assert began_at is not None, self._window
        if true_since >= began_at:
            return None
        return build_untested_result(observation_sentence("before-window", at=true_since, since=start))

    def _check_final_lag(self, start: Micros, reached_at: Micros, end: Micros) -> CheckResult | None:
        """Return a not-tested result if `converged` must last to the end, and an office is behind then.

        Under load some block is always in transit. It may take `within` (or else ordinary latency), or twice as long as
        the slowest since `start`. Under a permanent fault it is excused only if another block has reached all offices
        since `start`.
        """
        if self._check.what != "converged" or self._find_calm_end(start, reached_at, end) < end:
            return None
        final_heights = {office: self._heights.find_office_height(office, end) for office in self._check.offices}
        common_height = min(final_heights.values())
        # An office can restart with a block that it wrote but never reported.
        if common_height >= min(max(final_heights.values()), self._heights.find_max_height(end)):
            return None

        missing_height = common_height + 1
        lag_us = end - self._heights.find_first_commit_time(missing_height)
        heights_since_start = range(self._heights.find_max_height(start) + 1, missing_height)
        is_connected = bool(heights_since_start) or self._timeline.find_last_permanent_fault() is None
        if is_connected and lag_us <= (self._expectation.within_us or self._classifier.find_ordinary_latency(())):
            return None
        if any(lag_us <= 2 * self._measure_spread(height) for height in reversed(heights_since_start)):
            return None

        lagging = tuple(sorted(office for office, height in final_heights.items() if height == common_height))
        return build_untested_result(observation_sentence("eventually.behind", offices=lagging, height=missing_height))

    def _measure_spread(self, height: int) -> Micros:
        """Measure how long a block that all named offices hold took from its first commit to the last of them."""
        committed_at = self._heights.find_first_commit_time(height)
        reached_at, _ = self._find_when_all_reach(height, committed_at, committed_at)
        assert reached_at is not None, height
        return reached_at - committed_at

    def _get_entry_height(self) -> int:
        assert self._entry is not None, self._check
        _, entry = self._entry
        assert isinstance(entry, EntryExecuted)
        return entry.height

    def _find_when_all_reach(self, height: int, start: Micros, until: Micros) -> Attainment:
        """Find when all offices reached this height without losing it again by `until`."""
        times = {office: self._heights.find_time_reached(office, height, until) for office in self._check.offices}
        lagging = tuple(sorted(office for office, time in times.items() if time is None))
        if lagging:
            return None, lagging

        last_time = max(time for time in times.values() if time is not None)
        last_offices = tuple(sorted(office for office, time in times.items() if time == last_time))
        return max(last_time, start), last_offices

    def _find_when_proven(self, start: Micros) -> Attainment:
        """Find when the required number of offices held the evidence."""
        check = self._check
        holders = sorted((time, office) for office, time in self._evidence_since.items() if office in check.offices)
        if len(holders) < check.least:
            return None, tuple(office for office in check.offices if office not in self._evidence_since)
        proven_at, last_office = holders[check.least - 1]
        return max(proven_at, start), (last_office,)

    def _find_when_led(self, start: Micros, end: Micros) -> Attainment:
        """Find when one of the offices became a leader that lasted, as the module's docstring defines it."""
        deadline = start + (self._expectation.within_us or 0)
        fault_targets: tuple[OfficeId, ...] = ()
        if self._window.after_edge == "starts":
            fault_targets = self._timeline.targets_by_fault.get(self._window.after, ())

        for reign in self._leadership.tenures:
            if reign.until is not None and reign.until <= start:
                continue
            lasts_long_enough = reign.until is None or reign.until > deadline or reign.ended_by_rotation
            led_since = max(reign.since, start)
            outlasts_calm = reign.until is None or reign.until > self._find_calm_end(start, led_since, end)
            if reign.since > start:
                qualifies = outlasts_calm or reign.ended_by_rotation or (lasts_long_enough and deadline > start)
            elif self._window.after is not None:
                qualifies = lasts_long_enough and reign.office not in fault_targets
            else:
                qualifies = (outlasts_calm or reign.ended_by_rotation) and reign.office not in fault_targets
            if qualifies and reign.office in self._check.offices:
                return led_since, (reign.office,)
        return None, ()

    def _describe_attainment(self, reached_at: Micros, start: Micros) -> Sentence:
        within = self._expectation.within_us
        return observation_sentence(
            f"observed:eventually.{self._check.what}",
            took=self._clock.measure(start, reached_at),
            at=reached_at,
            allowed="" if within is None else observation_sentence("allowed", within=within),
        )
