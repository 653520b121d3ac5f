"""What a check finds, and what a checker is.

A checker watches the events of a run as they happen and then judges. It sees nothing else: no clock, no
register, no private state of a protocol; so a stored trace gives the same verdicts as the run did.

Not here: which checkers a scenario gets (`judge`), and the words of the sentences (`sentences`).
"""

from collections.abc import Sequence
from dataclasses import dataclass
from enum import Enum
from typing import Protocol

from ipchain.names import Micros, OfficeId
from ipchain.scenario.expectations import Expectation
from ipchain.sentences.sentence import OBSERVED, Sentence, sentence
from ipchain.trace import Event

Record = tuple[Micros, Event]
"""One event with its moment."""


def say(key: str, **facts: object) -> Sentence:
    """Build a finding from the catalogue's section `observed`."""
    return sentence(OBSERVED, key, **facts)


class Finding(Enum):
    """The three words of a verdict. What was never put to the test does not hold by silence."""

    HOLDS = "HOLDS"
    DOES_NOT_HOLD = "DOES NOT HOLD"
    NOT_TESTED = "NOT TESTED"


@dataclass(frozen=True, slots=True)
class Verdict:
    """One check and what became of it.

    `required` and `observed` are sentences for people. `checks` counts how often the statement was evaluated.
    `first_bad_at` is the moment of the first break, None where there is none or where it has no single moment.
    `offices` are those the finding is about, in the order of their codes; empty means all of them.
    `line` is the line of the scenario file, 0 for a guarantee nobody wrote down. `evidence` is small: the few
    events that show the finding, in order.
    """

    id: str
    kind: str
    severity: str
    finding: Finding
    required: str
    observed: str
    checks: int
    first_bad_at: Micros | None = None
    offices: tuple[OfficeId, ...] = ()
    line: int = 0
    built_in: bool = False
    why: str = ""
    workstream: str = ""
    evidence: tuple[Record, ...] = ()


class Checker(Protocol):
    """Watches, then judges. `observe` takes constant time and is called only for the types in `watches`."""

    @property
    def id(self) -> str:
        """The name of the check in reports."""
        ...

    @property
    def watches(self) -> tuple[type[Event], ...]:
        """The events it wants to see; the very types, not their bases."""
        ...

    def observe(self, now: Micros, event: Event) -> None:
        """This happened now."""
        ...

    def verdict(self, end: Micros) -> Verdict:
        """The judgement over everything seen, for a run that ended at `end`. May be called more than once."""
        ...


# From what a checker found to the verdict on a written expectation.


@dataclass(frozen=True, slots=True)
class CheckResult:
    """What was found: see `Verdict` for the fields."""

    finding: Finding
    observed: str
    checks: int = 1
    first_bad_at: Micros | None = None
    offices: tuple[OfficeId, ...] = ()
    evidence: tuple[Record, ...] = ()


def verdict_on(expectation: Expectation, answer: CheckResult) -> Verdict:
    """The verdict: the expectation's own words, and what was found."""
    return Verdict(
        id=expectation.id,
        kind=expectation.kind,
        severity=expectation.severity,
        finding=answer.finding,
        required=expectation.required,
        observed=answer.observed,
        checks=answer.checks,
        first_bad_at=answer.first_bad_at,
        offices=answer.offices,
        line=expectation.line,
        why=expectation.why,
        workstream=expectation.workstream,
        evidence=answer.evidence,
    )


def untested(observed: str) -> CheckResult:
    """Nothing was found either way; `observed` says why."""
    return CheckResult(Finding.NOT_TESTED, observed, checks=0)


# How often a guarantee was checked, and its first break.


@dataclass(frozen=True, slots=True)
class FirstBreak:
    """The first time a statement did not hold: when, where, in one sentence, and the events that show it."""

    at: Micros
    offices: tuple[OfficeId, ...]
    observed: str
    evidence: tuple[Record, ...]


class CheckCount:
    """Counts evaluations and keeps the first breach; later ones only follow from it."""

    __slots__ = ("breach", "checks", "held", "missed", "untested")

    def __init__(self) -> None:
        self.checks = 0
        self.breach: FirstBreak | None = None
        self.untested = ""
        """Why the guarantee was not put to the test, when there is more to say than that no sample existed."""
        self.missed = ""
        """What part of the test never took place, although the rest did: then the guarantee is not tested either."""
        self.held = ""
        """How it held, when the guarantee has more than one way."""

    def break_(
        self, now: Micros, key: str, offices: Sequence[OfficeId], evidence: Sequence[Record], **facts: object
    ) -> None:
        """The statement did not hold at `now`. `key` and `facts` make the sentence (`sentences`)."""
        if self.breach is None:
            self.breach = FirstBreak(now, tuple(sorted(set(offices))), say(key, **facts), tuple(evidence))


class Guarantee(Protocol):
    """One named statement that holds at every moment of a run, as it is being watched."""

    @property
    def name(self) -> str:
        """Its name in scenario files."""
        ...

    @property
    def watches(self) -> tuple[type[Event], ...]:
        """The events it wants to see."""
        ...

    @property
    def tally(self) -> CheckCount:
        """What it found so far."""
        ...

    def observe(self, now: Micros, event: Event) -> None:
        """This happened now. Constant time."""
        ...

    def close(self, end: Micros) -> None:
        """The run is over: judge what only its end can show. Called once per verdict, and safe to repeat."""
        ...
