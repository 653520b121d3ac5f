"""`power`: checks who can decide and who can block, under the constitution in force at the end of the run.

The constitution is the scenario's, amended by the motions that took effect. Every copy of the ledger has the same
decisions in the same order, so the first report of each is enough. Suspended offices keep their votes.

`ipchain.governance.power` computes the power indices, and `decision` checks the result of a motion.
"""

from collections.abc import Iterator, Mapping
from typing import Final

from ipchain.analysis.checkers.verdict import (
    CheckResult,
    Finding,
    TimedEvent,
    Verdict,
    build_untested_result,
    build_verdict,
    observation_sentence,
)
from ipchain.analysis.quorums import ValidatorTracker
from ipchain.foundation.names import Micros
from ipchain.foundation.trace import DecisionEnacted, Event, Refounded, RunEnded
from ipchain.governance.amendment import amend_constitution, omit_from, refound_constitution
from ipchain.governance.constitution import DecisionKind
from ipchain.governance.errors import GameTooLarge
from ipchain.governance.motions import Content
from ipchain.scenario.describing.vote_forecast import (
    VotingPowerSummary,
    compute_min_filing_share,
    group_kinds_by_rule,
    summarise_voting_power,
)
from ipchain.scenario.model import Scenario
from ipchain.scenario.sections.expectations import Expectation, Power
from ipchain.sentences.amounts import Amount


class PowerChecker:
    """Tracks the constitution in force, and computes voting power at the end."""

    __slots__ = (
        "_check",
        "_constitution",
        "_enacted",
        "_end_reason",
        "_expectation",
        "_model",
        "_motions",
        "_validators",
        "id",
    )
    watches: Final[tuple[type[Event], ...]] = (DecisionEnacted, Refounded, RunEnded)

    def __init__(self, expectation: Expectation, scenario: Scenario) -> None:
        assert isinstance(expectation.check, Power)
        self.id = expectation.id
        self._expectation = expectation
        self._check = expectation.check
        self._constitution = scenario.governance.constitution
        self._motions: Mapping[str, Content] = {
            step.id: step.decision for step in scenario.whole.steps if step.decision
        }
        self._model = scenario.consensus.protocol
        self._validators = ValidatorTracker(scenario)
        self._enacted: dict[str, TimedEvent] = {}
        self._end_reason = ""

    def observe(self, now: Micros, event: Event) -> None:
        """Apply enacted decisions and refoundings."""
        self._validators.observe(now, event)
        if type(event) is RunEnded:
            self._end_reason = event.why
        elif type(event) is Refounded and event.step not in self._enacted:
            self._enacted[event.step] = (now, event)
            self._constitution = refound_constitution(self._constitution, event.members)
        elif type(event) is DecisionEnacted and not event.obstacle and event.motion not in self._enacted:
            self._enacted[event.motion] = (now, event)
            if content := self._motions.get(event.motion):  # the motions of a load change nothing
                self._constitution = amend_constitution(self._constitution, omit_from(content, event.omitted))

    def evaluate(self, end: Micros) -> Verdict:
        """Compare the final voting power with the expectation."""
        return build_verdict(self._expectation, self._evaluate(end))

    def _evaluate(self, end: Micros) -> CheckResult:
        if self._end_reason != "completed":
            return build_untested_result(
                observation_sentence("run.cut-short", why=self._end_reason or "interrupted", end=end)
            )
        try:
            results = [self._evaluate_rule(kinds, kind) for kinds, kind in self._list_rules()]
            results.extend(self._evaluate_byzantine_tolerance())
        except GameTooLarge:
            return build_untested_result(observation_sentence("power.too-large"))

        evidence = tuple(self._enacted.values())[-3:]
        if failures := tuple(description for description, is_met in results if not is_met):
            observed = observation_sentence("observed:power", facts=failures)
            return CheckResult(Finding.DOES_NOT_HOLD, observed, len(results), end, (), evidence)
        observed = observation_sentence("observed:power", facts=tuple(description for description, _ in results))
        return CheckResult(Finding.HOLDS, observed, len(results), None, (), evidence)

    def _list_rules(self) -> Iterator[tuple[tuple[DecisionKind, ...], DecisionKind]]:
        """Yield, for each voting rule to check, the kinds of decision that it governs (empty: all) and one of them."""
        kind = self._check.decision
        if kind is not None:
            yield (kind,), kind
            return
        groups = group_kinds_by_rule(self._constitution)
        for kinds in groups:
            yield kinds if len(groups) > 1 else (), kinds[0]

    def _evaluate_rule(self, kinds: tuple[DecisionKind, ...], kind: DecisionKind) -> tuple[str, bool]:
        """Describe the voting power under one rule, and say whether it meets the expectation."""
        check = self._check
        facts = summarise_voting_power(self._constitution, kind)
        description = _describe_power(facts)
        is_met = _meets_conditions(facts, check)

        if check.min_share is not None:
            least_share = Amount(facts.smallest_share, "share")
            description = observation_sentence("power.least", facts=description, share=least_share)
        if check.min_behind is not None:
            backing_share = compute_min_filing_share(self._constitution, kind, dict(check.filings))
            description = observation_sentence("power.behind", facts=description, share=Amount(backing_share, "share"))
            is_met &= backing_share >= check.min_behind
        if kinds:
            description = observation_sentence("power.for", kinds=kinds, facts=description)
        return description, is_met

    def _evaluate_byzantine_tolerance(self) -> Iterator[tuple[str, bool]]:
        """Yield how many Byzantine validators the protocol tolerates, if the expectation sets a minimum."""
        if self._check.min_byzantine is None:
            return
        validators = self._validators.current
        tolerated = validators.count_tolerated_byzantine()
        key = "power.liars-weighted" if len(set(validators.powers.values())) > 1 else "power.liars"
        description = observation_sentence(key, model=self._model, members=len(validators.powers), liars=tolerated)
        yield description, tolerated >= self._check.min_byzantine


def _meets_conditions(facts: VotingPowerSummary, check: Power) -> bool:
    """Return whether the facts meet every condition that the check states."""
    if check.veto_players is not None and set(check.veto_players) != set(facts.veto_players):
        return False
    if check.max_share is not None and facts.largest_share > check.max_share:
        return False
    if check.min_share is not None and facts.smallest_share < check.min_share:
        return False
    if check.min_to_block is not None and facts.min_to_block < check.min_to_block:
        return False
    return check.min_to_decide is None or facts.min_to_decide >= check.min_to_decide


def _describe_power(facts: VotingPowerSummary) -> str:
    return observation_sentence(
        "power.facts",
        who=facts.veto_players,
        block=facts.min_to_block,
        decide=facts.min_to_decide,
        share=Amount(facts.largest_share, "share"),
        strongest=facts.strongest_offices,
    )
