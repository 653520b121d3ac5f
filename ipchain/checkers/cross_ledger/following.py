"""`follows-by-its-test` and `fits`. They read the trace of the ecosystem.

The guarantee counts the ballots from the sender's own events and applies the test anew. It shares no code with
`ipchain.interop.following`.
"""

from fractions import Fraction
from typing import Final, cast

from ipchain.checkers.verdict import (
    CheckCount,
    CheckResult,
    Finding,
    Verdict,
    observation_sentence,
    untested,
    verdict_on,
)
from ipchain.governance.constitution import KINDS, DecisionKind
from ipchain.governance.errors import GameTooLarge
from ipchain.governance.fit import fit_of
from ipchain.metrics.following import Constitutions, tests_of
from ipchain.names import Micros, OfficeId
from ipchain.scenario.describing.fit_forecast import fit_text
from ipchain.scenario.model import Scenario
from ipchain.scenario.sections.expectations import Expectation
from ipchain.scenario.sections.following import DEFAULT_TEST, Fits
from ipchain.trace import (
    BallotTaken,
    DecisionEnacted,
    Event,
    MotionOpened,
    OnLedger,
    PacketSent,
    PacketTaken,
    RunEnded,
)

_ABOUT_A_SEAT: Final = frozenset({"admit-office", "expel-office", "suspend-office", "readmit-office"})


class FollowsByItsTest:
    """A ledger follows exactly the decisions that took effect at the sender and pass its test, once and in order."""

    name: Final = "follows-by-its-test"
    watches: Final[tuple[type[Event], ...]] = (OnLedger,)

    def __init__(self, scenario: Scenario) -> None:
        self.tally = CheckCount()
        self.tally.untested = observation_sentence("follows.none")
        self._scenario = scenario
        self._constitutions = Constitutions(scenario)
        self._opened: dict[str, tuple[str, MotionOpened, int]] = {}
        """By motion: its ledger, and how many members that had."""
        self._ballots: dict[str, dict[OfficeId, str]] = {}
        self._places: dict[str, int] = {}
        """The order in which motions took effect on their own ledgers."""
        self._sent: dict[str, list[str]] = {}
        """By packet: the ballots when it left."""
        self._newest: dict[tuple[str, ...], int] = {}
        self._due: dict[tuple[str, str], tuple[Micros, OnLedger]] = {}
        """By ledger and motion: followed, and not yet in force."""

    def observe(self, now: Micros, event: Event) -> None:
        """One event of a ledger."""
        assert type(event) is OnLedger
        seen, ledger = event.seen, event.ledger
        if type(seen) is MotionOpened:
            self._opened[seen.motion] = (ledger, seen, len(self._constitutions.of[ledger].members))
        elif type(seen) is BallotTaken:
            self._ballots.setdefault(seen.motion, {})[seen.voter] = seen.choice
        elif type(seen) is DecisionEnacted:
            self._enacted(now, event, seen)
        elif type(seen) is PacketSent and seen.kind == "decision" and seen.right in self._places:
            self._sent[seen.packet] = list(self._ballots[seen.right].values())
        elif type(seen) is PacketTaken and seen.kind == "decision":
            self._taken(now, event, seen)

    def close(self, end: Micros) -> None:
        """A followed decision is in force with the same block."""
        for (_, motion), (at, event) in self._due.items():
            self._break(at, "follows.no-effect", event, motion)

    def _enacted(self, now: Micros, event: OnLedger, seen: DecisionEnacted) -> None:
        self._constitutions.observe(now, event)
        if seen.motion in self._opened and self._opened[seen.motion][0] == event.ledger:
            if not seen.obstacle:
                self._places.setdefault(seen.motion, len(self._places))
        elif self._due.pop((event.ledger, seen.motion), None) is None:
            self.tally.checks += 1
            self._break(now, "follows.not-taken", event, seen.motion)

    def _taken(self, now: Micros, event: OnLedger, seen: PacketTaken) -> None:
        self.tally.checks += 1
        motion, ballots = seen.right, self._sent.get(seen.packet)
        if ballots is None:
            self._break(now, "follows.not-adopted", event, motion)
            return
        sender, opened, members = self._opened[motion]
        passes = self._passes(sender, event.ledger, opened, ballots, members)
        facts = {"yes": ballots.count("yes"), "members": members}
        if seen.reason in {"votes-not-enough-here", "not-followed-here"} and passes:
            self._break(now, "follows.refused", event, motion, **facts)
        if seen.reason:
            return
        self._due[event.ledger, motion] = (now, event)
        matter = (sender, event.ledger, "seat" if opened.kind in _ABOUT_A_SEAT else motion, opened.concerns)
        if not passes:
            self._break(now, "follows.too-few", event, motion, **facts)
        elif self._places[motion] <= self._newest.get(matter, -1):
            self._break(now, "follows.old", event, motion)
        self._newest[matter] = self._places[motion]

    def _passes(self, sender: str, receiver: str, opened: MotionOpened, ballots: list[str], members: int) -> bool:
        kind, yes = cast("DecisionKind", opened.kind), ballots.count("yes")
        test = tests_of(self._scenario, sender, receiver).get(kind)
        if test is None or (kind == "upgrade" and opened.concerns.startswith("link ")):
            return False
        if test != "own-quota":
            return test == "adopted" or yes == members
        rule = self._constitutions.of[receiver].rule_for(kind)
        voted = yes + ballots.count("no")
        if voted < rule.present * members:
            return False
        share = Fraction(yes, members if rule.quota_of == "all" else voted)
        return share > rule.quota if rule.more_than else share >= rule.quota

    def _break(self, now: Micros, key: str, event: OnLedger, motion: str, **facts: object) -> None:
        evidence = ((now, event),)
        self.tally.break_(now, key, (event.seen.office,), evidence, ledger=event.ledger, at=now, motion=motion, **facts)


class FitsChecker:
    """The fit under the constitutions in force when the run is over."""

    watches: Final[tuple[type[Event], ...]] = (OnLedger, RunEnded)

    def __init__(self, expectation: Expectation, scenario: Scenario) -> None:
        assert isinstance(expectation.check, Fits)
        self.id = expectation.id
        self._expectation = expectation
        self._check = check = expectation.check
        self._constitutions = Constitutions(scenario)
        self._tests = tests_of(scenario, check.decisions_of, check.at)
        self._ended = ""

    def observe(self, now: Micros, event: Event) -> None:
        """Follow the constitutions."""
        if type(event) is RunEnded:
            self._ended = event.why
        self._constitutions.observe(now, event)

    def verdict(self, end: Micros) -> Verdict:
        """Compare the fit of each kind with the bounds."""
        return verdict_on(self._expectation, self._result(end))

    def _result(self, end: Micros) -> CheckResult:
        if self._ended != "completed":
            return untested(observation_sentence("run.cut-short", why=self._ended or "interrupted", end=end))
        check, of = self._check, self._constitutions.of
        kinds = (check.decision,) if check.decision else tuple(self._tests or KINDS)
        try:
            fits = {
                kind: fit_of(of[check.decisions_of], of[check.at], kind, self._tests.get(kind, DEFAULT_TEST))
                for kind in kinds
            }
        except GameTooLarge:
            return untested(observation_sentence("power.too-large"))
        wrong = [kind for kind in kinds if not check.allows(fits[kind].share)]
        kind = min(wrong or kinds, key=lambda one: fits[one].share)
        fit = fits[kind]
        facts = {"fit": fit_text(fit.share), "needed": fit.needed, "members": fit.members, "fewest": fit.fewest}
        observed = observation_sentence("fits.found", kind=kind, **facts)
        return CheckResult(
            Finding.DOES_NOT_HOLD if wrong else Finding.HOLDS, observed, len(kinds), end if wrong else None
        )
