"""Checks how one ledger follows the governance decisions of another: `follows-by-its-test` and `fits`.

The receiving ledger has a test for each kind of decision, such as adoption at the sender, unanimity, or its own quota.
The guarantee recounts the ballots from the sender's events and applies the test again. It shares no code with
`ipchain.interop.following`. Both checks read the combined trace of all ledgers.
"""

from fractions import Fraction
from typing import Final, cast

from ipchain.analysis.checkers.governance.rules_in_force import RulesInForce
from ipchain.analysis.checkers.governance.severability import find_remainder
from ipchain.analysis.checkers.verdict import (
    CheckResult,
    CheckTally,
    Finding,
    Verdict,
    build_untested_result,
    build_verdict,
    observation_sentence,
)
from ipchain.analysis.metrics.following import ConstitutionTracker, find_following_tests
from ipchain.foundation.names import Micros, OfficeId
from ipchain.foundation.trace import (
    BallotTaken,
    DecisionEnacted,
    Event,
    MotionOpened,
    MotionRecounted,
    OnLedger,
    PacketSent,
    PacketTaken,
    RunEnded,
)
from ipchain.governance.constitution import KINDS, DecisionKind
from ipchain.governance.errors import GameTooLarge
from ipchain.governance.fit import compute_fit
from ipchain.scenario.describing.fit_forecast import format_fit
from ipchain.scenario.model import Scenario
from ipchain.scenario.sections.expectations import Expectation
from ipchain.scenario.sections.following import DEFAULT_TEST, Fits
from ipchain.scenario.sections.steps import Withdraw

_MEMBERSHIP_KINDS: Final = frozenset({"admit-office", "expel-office", "suspend-office", "readmit-office"})


class FollowedDecisionsGuarantee:
    """A ledger follows exactly the decisions that took effect at the sender and pass its test, once and in order."""

    name: Final = "follows-by-its-test"
    watches: Final[tuple[type[Event], ...]] = (OnLedger,)

    def __init__(self, scenario: Scenario) -> None:
        self.tally = CheckTally()
        self.tally.untested_reason = observation_sentence("follows.none")
        self._scenario = scenario
        self._rules = {
            ledger.name: RulesInForce.from_constitution(ledger.governance.constitution) for ledger in scenario.ledgers
        }
        self._contents = {step.id: step.decision for step in scenario.steps if step.decision}
        self._applied_decisions: set[tuple[str, str]] = set()
        self._opened: dict[str, tuple[str, MotionOpened, int]] = {}
        """By motion: its ledger, the opening event, and the number of members at that time."""
        self._ballots: dict[str, dict[OfficeId, str]] = {}
        self._enactment_order: dict[str, int] = {}
        """The order in which motions took effect on their own ledgers."""
        self._sent: dict[str, list[str]] = {}
        """The ballots on the motion at the time when the packet was sent."""
        self._last_followed: dict[tuple[str, ...], int] = {}
        """By sender, receiver and subject: the place in `_enactment_order` of the last decision followed."""
        self._notices = {step.id: step.ledger for step in scenario.steps if isinstance(step.act, Withdraw)}
        self._awaiting_effect: dict[tuple[str, str], tuple[Micros, OnLedger]] = {}
        """By ledger and motion: the decisions that were accepted and are not yet in force."""

    def observe(self, now: Micros, event: Event) -> None:
        """Handle a motion, a ballot or a decision, or a packet that carries a decision."""
        assert type(event) is OnLedger
        ledger_event = event.seen
        ledger = event.ledger
        if type(ledger_event) is MotionOpened:
            self._opened[ledger_event.motion] = (ledger, ledger_event, len(self._rules[ledger].members))
        elif type(ledger_event) is BallotTaken:
            self._ballots.setdefault(ledger_event.motion, {})[ledger_event.voter] = ledger_event.choice
        elif type(ledger_event) is MotionRecounted:
            self._on_recounted(ledger_event)
        elif type(ledger_event) is DecisionEnacted:
            self._on_enacted(now, event, ledger_event)
        elif (
            type(ledger_event) is PacketSent
            and ledger_event.kind == "decision"
            and ledger_event.right in self._enactment_order
        ):
            self._sent[ledger_event.packet] = list(self._ballots[ledger_event.right].values())
        elif type(ledger_event) is PacketTaken and ledger_event.kind == "decision":
            self._on_packet_taken(now, event, ledger_event)

    def close(self, end: Micros) -> None:
        """Report accepted decisions that never took effect. Each must do so in the block that accepts it."""
        for (_, motion), (at, event) in self._awaiting_effect.items():
            self._report(at, "follows.no-effect", event, motion)

    def _on_recounted(self, recount: MotionRecounted) -> None:
        ledger, opening, member_count = self._opened[recount.motion]
        self._opened[recount.motion] = (ledger, opening, member_count - len(recount.leavers))
        for office in recount.leavers:
            self._ballots.get(recount.motion, {}).pop(office, None)

    def _on_enacted(self, now: Micros, event: OnLedger, decision: DecisionEnacted) -> None:
        if not decision.obstacle and (event.ledger, decision.motion) not in self._applied_decisions:
            self._applied_decisions.add((event.ledger, decision.motion))
            rules = self._rules[event.ledger]
            content = find_remainder(self._contents[decision.motion], decision.omitted)
            if content is not None:
                self._rules[event.ledger] = rules.amend(content) or rules

        if decision.motion in self._opened and self._opened[decision.motion][0] == event.ledger:
            if not decision.obstacle:
                self._enactment_order.setdefault(decision.motion, len(self._enactment_order))
        elif self._notices.get(decision.motion) == event.ledger:
            return
        elif self._awaiting_effect.pop((event.ledger, decision.motion), None) is None:
            self.tally.evaluation_count += 1
            self._report(now, "follows.not-taken", event, decision.motion)

    def _on_packet_taken(self, now: Micros, event: OnLedger, receipt: PacketTaken) -> None:
        """Check that the receiver accepted or refused the decision as its test requires, and in order."""
        self.tally.evaluation_count += 1
        motion = receipt.right  # a decision's packet names the motion in this field
        ballots = self._sent.get(receipt.packet)
        if ballots is None:
            self._report(now, "follows.not-adopted", event, motion)
            return

        sender, opening, member_count = self._opened[motion]
        passes = self._passes_test(sender, event.ledger, opening, ballots, member_count)
        facts = {"yes": ballots.count("yes"), "members": member_count}
        if receipt.reason in {"votes-not-enough-here", "not-followed-here"} and passes:
            self._report(now, "follows.refused", event, motion, **facts)
        if receipt.reason:
            return

        self._awaiting_effect[event.ledger, motion] = (now, event)
        subject = (sender, event.ledger, "seat" if opening.kind in _MEMBERSHIP_KINDS else motion, opening.concerns)
        if not passes:
            self._report(now, "follows.too-few", event, motion, **facts)
        elif self._enactment_order[motion] <= self._last_followed.get(subject, -1):
            self._report(now, "follows.old", event, motion)
        self._last_followed[subject] = self._enactment_order[motion]

    def _passes_test(
        self, sender: str, receiver: str, opening: MotionOpened, ballots: list[str], member_count: int
    ) -> bool:
        """Return whether the sender's ballots pass the receiver's test for this kind of decision."""
        kind = cast("DecisionKind", opening.kind)
        yes_votes = ballots.count("yes")
        test = find_following_tests(self._scenario, sender, receiver).get(kind)
        if test is None or (kind == "upgrade" and opening.concerns.startswith("link ")):
            return False
        if test != "own-quota":
            return test == "adopted" or yes_votes == member_count

        rule = self._rules[receiver].get_rule(kind)
        votes_cast = yes_votes + ballots.count("no")
        if votes_cast < rule.participation_quorum * member_count:
            return False
        share = Fraction(yes_votes, member_count if rule.quota_of == "all" else votes_cast)
        return share > rule.quota if rule.more_than else share >= rule.quota

    def _report(self, now: Micros, key: str, event: OnLedger, motion: str, **facts: object) -> None:
        evidence = ((now, event),)
        self.tally.record_violation(
            now, key, (event.seen.office,), evidence, ledger=event.ledger, at=now, motion=motion, **facts
        )


class GovernanceFitChecker:
    """Checks the fit of two ledgers' decision rules (`ipchain.governance.fit`) under their final constitutions."""

    watches: Final[tuple[type[Event], ...]] = (OnLedger, RunEnded)

    def __init__(self, expectation: Expectation, scenario: Scenario) -> None:
        assert isinstance(expectation.check, Fits)
        self.id = expectation.id
        self._expectation = expectation
        self._check = check = expectation.check
        self._constitutions = ConstitutionTracker(scenario)
        self._tests = find_following_tests(scenario, check.decisions_of, check.at)
        self._end_reason = ""

    def observe(self, now: Micros, event: Event) -> None:
        """Track the constitutions in force, and the end of the run."""
        if type(event) is RunEnded:
            self._end_reason = event.why
        self._constitutions.observe(now, event)

    def evaluate(self, end: Micros) -> Verdict:
        """Compare the fit for each kind of decision with the expected bounds."""
        return build_verdict(self._expectation, self._evaluate(end))

    def _evaluate(self, end: Micros) -> CheckResult:
        if self._end_reason != "completed":
            return build_untested_result(
                observation_sentence("run.cut-short", why=self._end_reason or "interrupted", end=end)
            )

        check = self._check
        constitutions = self._constitutions.by_ledger
        kinds = (check.decision,) if check.decision else tuple(self._tests or KINDS)
        fits = {}
        try:
            for kind in kinds:
                test = self._tests.get(kind, DEFAULT_TEST)
                fits[kind] = compute_fit(constitutions[check.decisions_of], constitutions[check.at], kind, test)
        except GameTooLarge:
            return build_untested_result(observation_sentence("power.too-large"))

        failing_kinds = [kind for kind in kinds if not check.allows(fits[kind].share)]
        worst_kind = min(failing_kinds or kinds, key=lambda kind: fits[kind].share)
        fit = fits[worst_kind]
        facts = {
            "fit": format_fit(fit.share),
            "needed": fit.required_yes_count,
            "members": fit.member_count,
            "fewest": fit.smallest_winning_size,
        }
        observed = observation_sentence("fits.found", kind=worst_kind, **facts)
        if failing_kinds:
            return CheckResult(Finding.DOES_NOT_HOLD, observed, len(kinds), end)
        return CheckResult(Finding.HOLDS, observed, len(kinds))
