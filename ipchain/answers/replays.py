"""The lawyer's test of causation: play the story again with one change, and compare the answers.

A different answer is not yet a cause:

- Without a fault, a jump of the calendar may come sooner and give a later step another day. Such jumps are held at
  their moment. If a day still moves, the replay shows nothing.
- Any change shifts all later timings, and so may turn a race. A difference must hold under other seeds.
- Of two faults that each suffice, neither decides alone. Those that change nothing are left out together.

A replay writes no file, and runs only the check that its answer needs.
Not here: which changes are worth a try (`suspects`), and the sentences (`ipchain.answers.causes`).
"""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from datetime import date
from itertools import combinations
from typing import Any, Final, Generic, Literal, NamedTuple, Protocol, TypeVar

from msgspec import structs

from ipchain.answers.suspects import steps_on_subject
from ipchain.checkers.guarantees import when_of
from ipchain.experiment.facts.run_facts import RunFacts
from ipchain.experiment.runner import compute_deadline, compute_time_left, run
from ipchain.metrics.legal_calendar import LegalCalendar
from ipchain.names import DAY, SECOND, Micros
from ipchain.plugins.mistakes import CodeNotAllowed
from ipchain.scenario.changes import Change, Unplayable, change_of, changed, steps_named_by
from ipchain.scenario.completing.guarantees import byzantine_offices
from ipchain.scenario.loader import reread
from ipchain.scenario.model import Scenario
from ipchain.scenario.sections.expectations import Always, Expectation
from ipchain.scenario.sections.law_expectations import ReadBy
from ipchain.scenario.sections.metric_words import ANY_METRIC
from ipchain.scenario.sections.questions import SLOTS, Question
from ipchain.scenario.sections.steps import ENTERS_NOTHING
from ipchain.scenario_driver.random_faults import with_chaos
from ipchain.trace import CalendarJumped, Requested

SEEDS: Final = 3
SEEDS_OF_A_RACE: Final = 10
"""Where two steps on the right overlap, three seeds agree too often by luck."""

_APART: Final = 0.9
"""Two ranges of a figure differ if one ends below this share of where the other begins."""
_CALM_US: Final[Micros] = 3 * SECOND
_SETTLED_BY_STEPS: Final = frozenset({"owner", "status", "ranks_from", "settles", "legal_effect", "owed", "outcome"})

Finding = Literal["decides", "same", "chance", "no-subject", "not-known", "days-move", "out-of-time", "no-code"]


class HasValue(Protocol):
    """An answer. Its `value` is None if the run lacks the subject, and "unknown" if the run cannot tell."""

    @property
    def value(self) -> Any:
        """What two answers are compared by."""


A = TypeVar("A", bound=HasValue)


class Tried(NamedTuple, Generic[A]):
    """What one change showed. `answer` is that under the run's own seed; None if there is none to tell."""

    change: Change
    finding: Finding
    answer: A | None = None


class _Played(NamedTuple, Generic[A]):
    """What stays of a run. `moments` says when each step and fault began, and `calm_us` when the last was over."""

    answer: A
    day: date
    moments: Mapping[str, Micros]
    handed_in: Mapping[str, date]
    decided: Mapping[str, date]
    calm_us: Micros | None
    has_race: bool


class _Inconclusive(Exception):
    def __init__(self, finding: Finding) -> None:
        self.finding = finding


def can_replay(facts: RunFacts) -> bool:
    """True for a whole simulated run that stands by itself and reached its end."""
    result, scenario = facts.result, facts.scenario
    return result.complete and bool(result.digest) and not scenario.cell and scenario.part_of is None


def deadline_of(facts: RunFacts) -> int | None:
    """When the run's budget is used up, on the monotonic clock. A stored run has its whole budget again."""
    left_us = facts.scenario.budget.wall_time_us if facts.result.left_us is None else facts.result.left_us
    return compute_deadline(left_us)


class Replays(Generic[A]):
    """The replays for one question on one run. `read` answers it. Ctrl-C raises KeyboardInterrupt."""

    def __init__(
        self,
        facts: RunFacts,
        question: Question,
        answer: A,
        read: Callable[[RunFacts, Question], A],
        until_ns: int | None,
    ) -> None:
        self._question = structs.replace(question, but_for=())
        self._read = read
        self.until_ns = until_ns
        self._measures = question.kind == "metric" and bool(facts.scenario.warm_up_us and facts.result.measurements)
        """Only a measurement leaves the warm-up out."""
        self.story: Final = with_chaos(facts.scenario)
        self._unchanged = {0: self._kept(facts, answer)}
        """By the distance of its seed from that of the run."""

    def change(self, text: str) -> Change:
        """The change that a text means. Raises Unplayable."""
        return change_of(text, self.story, self._question, reread)

    def test(self, change: Change) -> Tried[A]:
        """One replay; more, with other seeds, only if the answer differs."""
        try:
            played = self._with(change, 0)
            return Tried(change, self._finding(change, played), played.answer)
        except _Inconclusive as stopped:
            return Tried(change, stopped.finding)

    def together(self, tried: Sequence[Tried[A]]) -> Tried[A] | None:
        """Of the steps and faults that decide nothing alone, the fewest that do when all of them are left out."""
        idle = [one.change.text for one in tried if (one.finding, one.change.kind) == ("same", "without")]
        faults = [name for name in idle if name not in {step.id for step in self.story.steps}]
        for names in (faults, idle) if faults != idle else (idle,):
            if self._matter(names):
                needed = names
                for name in names if names[2:] else ():
                    if self._matter(fewer := [one for one in needed if one != name]):
                        needed = fewer
                found = self.test(self.change("+".join(needed)))
                return found if found.finding == "decides" else None
        return None

    def _matter(self, names: Sequence[str]) -> bool:
        try:
            value = self._with(self.change("+".join(names)), 0).answer.value if names[1:] else None
        except (Unplayable, _Inconclusive):
            return False
        return value not in (None, "unknown") and differ([self._unchanged[0].answer.value], [value])

    def _finding(self, change: Change, first: _Played[A]) -> Finding:
        before, after = [self._unchanged[0]], [first]

        def are_apart() -> bool:
            return differ([one.answer.value for one in before], [one.answer.value for one in after])

        if not are_apart():
            return "same"
        if first.answer.value in (None, "unknown"):
            return "no-subject" if first.answer.value is None else "not-known"
        while len(after) < (SEEDS_OF_A_RACE if any(one.has_race for one in (*before, *after)) else SEEDS):
            before.append(self._without_change(len(after)))
            if are_apart():
                after.append(self._with(change, len(after)))
            if not are_apart():
                return "chance"
        return "decides"

    def _without_change(self, seed: int) -> _Played[A]:
        if seed not in self._unchanged:
            self._unchanged[seed] = self._play(self.story, seed, self._unchanged[0], keeps_day=True)
        return self._unchanged[seed]

    def _with(self, change: Change, seed: int) -> _Played[A]:
        like = self._without_change(seed)
        story = changed(self.story, change, like.moments)
        played = self._play(story, seed, like, keeps_day=not change.moves_steps)
        if change.moves_steps:
            return played
        later = any(on > like.decided.get(step, on) for step, on in played.decided.items())
        jumps = (step.id for step in story.steps if step.verb == "jump")
        early = {name for name in jumps if played.moments.get(name, story.duration_us) < like.moments.get(name, 0)}
        if early and (later or _days_move(like, played)):
            held = (
                structs.replace(one, after=None, at_us=like.moments[one.id]) if one.id in early else one
                for one in story.steps
            )
            played = self._play(replace(story, steps=tuple(held)), seed, like, keeps_day=True)
        if _days_move(like, played):
            raise _Inconclusive("days-move")
        return played

    def _play(self, story: Scenario, seed: int, like: _Played[A], *, keeps_day: bool) -> _Played[A]:
        """A story whose answer is settled by its steps is played only until these and its faults are over."""
        question = self._question
        story = replace(story, seed=story.seed + seed, ask=(question,), expect=self._checks(), built_in=False)
        facts = None
        if like.calm_us is not None and _is_settled_by_steps(story, question):
            enough_us = like.calm_us + 2 * _CALM_US
            if enough_us < story.duration_us * 3 // 4:
                short = self._run(replace(story, duration_us=enough_us))
                facts = short if (_calm_us(short) or enough_us) + _CALM_US <= enough_us else None
        facts = facts or self._run(story)
        if keeps_day and question.as_of is None and "as_of" in SLOTS[question.kind] and facts.day != like.day:
            question = structs.replace(question, as_of=like.day)
        return self._kept(facts, self._read(facts, question), question.as_of)

    def _run(self, story: Scenario) -> RunFacts:
        left_us = compute_time_left(self.until_ns)
        if left_us == 0:
            raise _Inconclusive("out-of-time")
        try:
            keeps = _needs_messages(story, self._question)
            result = run(story, keep_messages=keeps, measured=self._measures, wall_time_us=left_us)
        except CodeNotAllowed:
            raise _Inconclusive("no-code") from None
        if result.interrupted:
            raise KeyboardInterrupt
        if not result.complete:
            raise _Inconclusive("out-of-time")
        return RunFacts(result)

    def _checks(self) -> tuple[Expectation, ...]:
        """The guarantee that is asked for; or the check that makes the offices of all ledgers try a text."""
        question, written = self._question, self.story.expect
        if question.kind == "always":
            check = Always(question.guarantee)
            own = (one for one in written if (one.kind, one.check, one.ledger) == ("always", check, ""))
            plain = Expectation("asked", "always", check, "should", "", "", "", 0)
            return (next((one for one in own if when_of(one).is_always), plain),)
        if question.kind == "confidential":
            return tuple(one for one in written if isinstance(one.check, ReadBy) and one.check.step == question.of)
        return ()

    def _kept(self, facts: RunFacts, answer: A, day: date | None = None) -> _Played[A]:
        results, question = facts.results, self._question
        moments = {name: one.due_us for name, one in results.items() if one.due_us is not None}
        moments |= {span.fault.id: span.from_us for one in (facts, *facts.parts.values()) for span in one.faults}
        asked = {question.step, *(steps_named_by(facts.steps[question.step]) if question.step else ())}
        counts = {name for name, step in facts.steps.items() if step.verb not in ENTERS_NOTHING or name in asked}
        spans = [
            (due_us, facts.end_us if one.decided_us is None else one.decided_us)
            for step in steps_on_subject(facts, question)
            if step.id in counts and (due_us := (one := results[step.id]).due_us) is not None
        ]
        return _Played(
            answer,
            day or facts.day,
            moments,
            {name: on for name, on in days_handed_in(facts).items() if name in counts},
            {name: one.decided_on for name, one in results.items() if one.decided_on and name in counts},
            _calm_us(facts),
            any(one[0] < other[1] and other[0] < one[1] for one, other in combinations(spans, 2)),
        )


def differ(before: Sequence[Any], after: Sequence[Any]) -> bool:
    """True if no value with a change is one without it. Figures must lie a tenth apart."""
    if all(isinstance(one, float) for one in (*before, *after)):
        return bool(max(after) < _APART * min(before) or max(before) < _APART * min(after))
    return not any(one in before for one in after)


def _days_move(like: _Played[A], played: _Played[A]) -> bool:
    return any(on != like.handed_in.get(step, on) for step, on in played.handed_in.items())


def days_handed_in(facts: RunFacts) -> dict[str, date]:
    """The legal day of each request. A jump and the steps around it share one moment, so the trace's order counts."""
    days: dict[str, date] = {}
    marks = iter(facts.calendar.marks)
    calendar = LegalCalendar((next(marks),))
    for at, event in facts.trace.only(CalendarJumped, Requested):
        if type(event) is CalendarJumped:
            calendar = LegalCalendar((next(marks),))
        elif type(event) is Requested and event.step:
            days.setdefault(event.request, calendar.on(at))
    return days


def _calm_us(facts: RunFacts) -> Micros | None:
    """When the last step was decided and the last fault was over; None if one is not."""
    ends = [*(one.decided_us for one in facts.results.values()), *(span.ended_us for span in facts.faults)]
    known = [one for one in ends if one is not None]
    return max(known, default=0) if len(known) == len(facts.steps) + len(facts.scenario.faults) else None


def _is_settled_by_steps(story: Scenario, question: Question) -> bool:
    """True if only steps enter anything on the rights that the story names, and only jumps move the calendar."""
    has_more = any((story.ledgers, story.holdings, story.voting, story.plugins, byzantine_offices(story)))
    has_more = has_more or any(load.acts for load in story.load) or any(one.kind == "disk" for one in story.faults)
    has_motions = any(step.verb in {"propose", "refound"} for step in story.steps)
    return question.kind in _SETTLED_BY_STEPS and story.duration_us < DAY and not has_more and not has_motions


def _needs_messages(story: Scenario, question: Question) -> bool:
    if story.plugin(question.name or question.guarantee) is not None:
        return True
    return question.kind == "metric" and (ANY_METRIC[question.name].unit == "bytes" or "messages" in question.name)
