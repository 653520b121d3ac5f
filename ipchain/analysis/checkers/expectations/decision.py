"""`decision`: checks that a motion is adopted, rejected or lapsed, optionally within a time.

The result is final once one office reports it; `reported_decisions` checks that all agree. `within` counts from
`after`, or else from the due time of the proposing step. A vote that is still open at the end is not tested. A vote
that ended without a result does not hold.
"""

from typing import Final

from ipchain.analysis.checkers.guarantees import build_window
from ipchain.analysis.checkers.timeline import Timeline
from ipchain.analysis.checkers.verdict import (
    CheckResult,
    Finding,
    TimedEvent,
    Verdict,
    build_untested_result,
    build_verdict,
    observation_sentence,
)
from ipchain.foundation.names import Micros
from ipchain.foundation.run_clock import CONTINUOUS, RunClock
from ipchain.foundation.trace import Event, MotionDecided, MotionOpened, StepDecided
from ipchain.scenario.sections.expectations import Decision, Expectation


class DecisionChecker:
    """Watches one motion, which is named after the step that proposes it."""

    __slots__ = (
        "_check",
        "_clock",
        "_closes_at",
        "_decided",
        "_expectation",
        "_is_in_window",
        "_refused",
        "_timeline",
        "_voting_period_us",
        "_window",
        "id",
    )  # fmt: skip
    watches: Final[tuple[type[Event], ...]] = (*Timeline.watches, MotionOpened, MotionDecided)

    def __init__(self, expectation: Expectation, voting_period_us: Micros = 0, clock: RunClock = CONTINUOUS) -> None:
        """Take `voting_period_us` as the voting period if no office accepts the motion before the run ends."""
        assert isinstance(expectation.check, Decision)
        self.id = expectation.id
        self._expectation = expectation
        self._check = expectation.check
        self._window = build_window(expectation)
        self._timeline = Timeline()
        self._decided: TimedEvent | None = None
        self._refused: TimedEvent | None = None
        self._is_in_window = True
        self._voting_period_us = voting_period_us
        self._clock = clock
        self._closes_at: Micros | None = None
        """The deadline, in ledger time."""

    def observe(self, now: Micros, event: Event) -> None:
        """Record the motion's progress and the timeline."""
        if type(event) is MotionDecided:
            if event.motion == self._check.proposal and self._decided is None:
                has_window = self._window.during is not None or self._window.outside_faults
                self._is_in_window = not has_window or self._timeline.is_check_active(self._window, now)
                self._decided = (now, event)
            return
        if type(event) is MotionOpened:
            if event.motion == self._check.proposal:
                self._closes_at = event.closes_at
            return
        if type(event) is StepDecided and event.step == self._check.proposal and event.outcome == "refused":
            self._refused = (now, event)
        self._timeline.observe(now, event)

    def evaluate(self, end: Micros) -> Verdict:
        """Compare the motion's result with the expected one."""
        return build_verdict(self._expectation, self._evaluate(end))

    def _evaluate(self, end: Micros) -> CheckResult:
        timeline = self._timeline
        proposal = self._check.proposal
        missing = timeline.find_missing_reference(self._window)
        due_at = timeline.get_start_time(proposal)
        if missing or due_at is None:
            return build_untested_result(observation_sentence("never-happened", name=missing or proposal))
        if self._refused is not None:
            refused_at, refusal = self._refused
            assert isinstance(refusal, StepDecided)
            observed = observation_sentence("observed:decision.refused", reason=refusal.reason, at=refused_at)
            return CheckResult(Finding.DOES_NOT_HOLD, observed, first_bad_at=refused_at, evidence=(self._refused,))

        anchor = timeline.find_anchor_time(self._window)
        start = due_at if anchor is None else anchor
        within = self._expectation.within_us
        deadline = None if within is None else start + within
        if self._decided is None:
            closes_at = self._closes_at or self._clock.to_ledger_time(due_at) + self._voting_period_us
            return self._evaluate_undecided(end, deadline, closes_at)

        decided_at, decision = self._decided
        assert isinstance(decision, MotionDecided)
        observed = observation_sentence(
            "observed:decision" if self._is_in_window else "observed:decision.elsewhere",
            word=decision.outcome,
            ended=observation_sentence(f"observed:decision.by.{decision.ended}"),
            took=max(self._clock.measure(start, decided_at), 0),
            allowed="" if within is None else observation_sentence("allowed", within=within),
        )
        is_late = deadline is not None and decided_at > deadline
        is_expected_outcome = decision.outcome == self._check.outcome
        if is_expected_outcome and not is_late and self._is_in_window:
            return CheckResult(Finding.HOLDS, observed, evidence=(self._decided,))
        failed_at = deadline if is_expected_outcome and is_late else decided_at
        return CheckResult(Finding.DOES_NOT_HOLD, observed, first_bad_at=failed_at, evidence=(self._decided,))

    def _evaluate_undecided(self, end: Micros, deadline: Micros | None, closes_at: Micros) -> CheckResult:
        if deadline is None and not self._timeline.is_run_completed:
            return build_untested_result(
                observation_sentence("run.cut-short", why=self._timeline.end_reason or "interrupted", end=end)
            )
        if deadline is not None and end < deadline:
            return build_untested_result(observation_sentence("too-early", end=end))
        if deadline is None and self._clock.to_ledger_time(end) <= closes_at:
            return build_untested_result(observation_sentence("observed:decision.open", end=end, closes_at=closes_at))
        failed_at = end if deadline is None else deadline
        return CheckResult(
            Finding.DOES_NOT_HOLD, observation_sentence("observed:decision.none", at=failed_at), first_bad_at=failed_at
        )
