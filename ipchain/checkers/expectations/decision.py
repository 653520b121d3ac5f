"""`decision`: checks that a motion is adopted, rejected or lapsed, optionally within a time.

The result is final once one office shows it; `ballot_recount` checks that all agree. `within` counts from `after`, or
else from the due time of the proposing step. A vote that is still open at the end is not tested. A vote that ended
without a result does not hold.
"""

from typing import Final

from ipchain.checkers.guarantees import when_of
from ipchain.checkers.timeline import Timeline
from ipchain.checkers.verdict import (
    CheckResult,
    Finding,
    TimedEvent,
    Verdict,
    observation_sentence,
    untested,
    verdict_on,
)
from ipchain.names import Micros
from ipchain.scenario.sections.expectations import Decision, Expectation
from ipchain.trace import Event, MotionDecided, MotionOpened, StepDecided


class DecisionChecker:
    """Watches one motion, which is named after the step that proposes it."""

    __slots__ = (
        "_check", "_closes_at", "_decided", "_expectation", "_in_time_frame", "_open_for_us", "_refused", "_timeline",
        "_when", "id",
    )  # fmt: skip
    watches: Final[tuple[type[Event], ...]] = (*Timeline.watches, MotionOpened, MotionDecided)

    def __init__(self, expectation: Expectation, open_for_us: Micros = 0) -> None:
        """`open_for_us` is the voting period, used if no office accepts the motion before the run ends."""
        assert isinstance(expectation.check, Decision)
        self.id = expectation.id
        self._expectation = expectation
        self._check = expectation.check
        self._when = when_of(expectation)
        self._timeline = Timeline()
        self._decided: TimedEvent | None = None
        self._refused: TimedEvent | None = None
        self._in_time_frame = True
        self._open_for_us = open_for_us
        self._closes_at: Micros | None = None

    def observe(self, now: Micros, event: Event) -> None:
        """Record the motion's progress and the timeline."""
        if type(event) is MotionDecided:
            if event.motion == self._check.proposal and self._decided is None:
                frame = self._when.during is not None or self._when.outside_faults
                self._in_time_frame = not frame or self._timeline.is_open(self._when, now)
                self._decided = (now, event)
            return
        if type(event) is MotionOpened:
            if event.motion == self._check.proposal:
                self._closes_at = event.closes_at
            return
        if type(event) is StepDecided and event.step == self._check.proposal and event.outcome == "refused":
            self._refused = (now, event)
        self._timeline.observe(now, event)

    def verdict(self, end: Micros) -> Verdict:
        """Compare the motion's result with the expected one."""
        return verdict_on(self._expectation, self._result(end))

    def _result(self, end: Micros) -> CheckResult:
        timeline, proposal = self._timeline, self._check.proposal
        missing = timeline.missing(self._when)
        due = timeline.began(proposal)
        if missing or due is None:
            return untested(observation_sentence("never-happened", name=missing or proposal))
        if self._refused is not None:
            at, refused = self._refused
            assert isinstance(refused, StepDecided)
            observed = observation_sentence("observed:decision.refused", reason=refused.reason, at=at)
            return CheckResult(Finding.DOES_NOT_HOLD, observed, first_bad_at=at, evidence=(self._refused,))
        anchor = timeline.anchor(self._when)
        since = due if anchor is None else anchor
        within = self._expectation.within_us
        bound = None if within is None else since + within
        if self._decided is None:
            return self._undecided(end, bound, due + self._open_for_us if self._closes_at is None else self._closes_at)
        at, event = self._decided
        assert isinstance(event, MotionDecided)
        observed = observation_sentence(
            "observed:decision" if self._in_time_frame else "observed:decision.elsewhere",
            word=event.outcome,
            ended=observation_sentence(f"observed:decision.by.{event.ended}"),
            took=max(at - since, 0),
            allowed="" if within is None else observation_sentence("allowed", within=within),
        )
        late = bound is not None and at > bound
        as_asked = event.outcome == self._check.outcome
        if as_asked and not late and self._in_time_frame:
            return CheckResult(Finding.HOLDS, observed, evidence=(self._decided,))
        bad_at = bound if as_asked and late else at
        return CheckResult(Finding.DOES_NOT_HOLD, observed, first_bad_at=bad_at, evidence=(self._decided,))

    def _undecided(self, end: Micros, bound: Micros | None, closes_at: Micros) -> CheckResult:
        if bound is None and not self._timeline.completed:
            return untested(
                observation_sentence("run.cut-short", why=self._timeline.ended_why or "interrupted", end=end)
            )
        if bound is not None and end < bound:
            return untested(observation_sentence("too-early", end=end))
        if bound is None and end <= closes_at:
            return untested(observation_sentence("observed:decision.open", end=end, closes_at=closes_at))
        at = end if bound is None else bound
        return CheckResult(
            Finding.DOES_NOT_HOLD, observation_sentence("observed:decision.none", at=at), first_bad_at=at
        )
