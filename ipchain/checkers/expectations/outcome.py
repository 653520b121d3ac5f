"""`outcome`: checks how a step ends, optionally within a time."""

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
from ipchain.scenario.sections.expectations import Expectation, Outcome
from ipchain.trace import Event, Requested, StepDecided


class OutcomeChecker:
    """Watches one step. `within` counts from `after`, or else from the moment the step was due."""

    __slots__ = ("_check", "_decided", "_expectation", "_in_time_frame", "_timeline", "_when", "id")
    watches: Final[tuple[type[Event], ...]] = Timeline.watches

    def __init__(self, expectation: Expectation) -> None:
        assert isinstance(expectation.check, Outcome)
        self.id = expectation.id
        self._expectation = expectation
        self._check = expectation.check
        self._when = when_of(expectation)
        self._timeline = Timeline()
        self._decided: TimedEvent | None = None
        self._in_time_frame = True

    def observe(self, now: Micros, event: Event) -> None:
        """Record the step's decision and the timeline."""
        # Skip unrelated steps: with one checker per step, memory would grow with the square of their number.
        step = event.step if type(event) is StepDecided else event.request if type(event) is Requested else None
        if step is not None and step not in (self._check.step, self._when.during, self._when.after):
            return
        if type(event) is StepDecided and event.step == self._check.step and self._decided is None:
            # Ask before updating the timeline: a step is still in progress at the moment of its decision.
            frame = self._when.during is not None or self._when.outside_faults
            self._in_time_frame = not frame or self._timeline.is_open(self._when, now)
            self._decided = (now, event)
        self._timeline.observe(now, event)

    def verdict(self, end: Micros) -> Verdict:
        """Compare the step's outcome with the expected one."""
        return verdict_on(self._expectation, self._result(end))

    def _result(self, end: Micros) -> CheckResult:
        check, timeline = self._check, self._timeline
        missing = timeline.missing(self._when)
        due = timeline.began(check.step)
        if missing or due is None:
            return untested(observation_sentence("never-happened", name=missing or check.step))
        anchor = timeline.anchor(self._when)
        since = due if anchor is None else anchor
        within = self._expectation.within_us
        bound = None if within is None else since + within
        if self._decided is None:
            return self._undecided(end, bound)
        at, event = self._decided
        assert isinstance(event, StepDecided)
        facts = {
            "word": event.outcome,
            "reason": observation_sentence("because", reason=event.reason) if event.reason else "",
            "took": max(at - since, 0),
            "allowed": "" if within is None else observation_sentence("allowed", within=within),
        }
        as_asked = event.outcome == check.outcome and check.because in {"", event.reason}
        late = bound is not None and at > bound
        if as_asked and not late and self._in_time_frame:
            return CheckResult(
                Finding.HOLDS, observation_sentence("observed:outcome", **facts), evidence=(self._decided,)
            )
        return CheckResult(
            Finding.DOES_NOT_HOLD,
            observation_sentence("observed:outcome" if self._in_time_frame else "observed:outcome.elsewhere", **facts),
            first_bad_at=bound if as_asked and late else at,
            evidence=(self._decided,),
        )

    def _undecided(self, end: Micros, bound: Micros | None) -> CheckResult:
        if bound is None:
            if not self._timeline.completed:
                return untested(
                    observation_sentence("run.cut-short", why=self._timeline.ended_why or "interrupted", end=end)
                )
            return CheckResult(
                Finding.DOES_NOT_HOLD, observation_sentence("observed:outcome.undecided", at=end), first_bad_at=end
            )
        if end < bound:
            return untested(observation_sentence("too-early", end=end))
        return CheckResult(
            Finding.DOES_NOT_HOLD, observation_sentence("observed:outcome.undecided", at=bound), first_bad_at=bound
        )
