"""`power`: who can decide and who can block, by the constitution in force when the run is over.

The constitution is the scenario's, amended by the motions that took effect. Every copy of the ledger shows the same
decisions in the same order, so the first that shows one is enough. Suspended offices keep their votes.

Not here: the indices (`ipchain.governance.power`), and whether a motion was adopted rightly (`decision`).
"""

from collections.abc import Iterator, Mapping
from typing import Final

from ipchain.checkers.verdict import (
    CheckResult,
    Finding,
    TimedEvent,
    Verdict,
    observation_sentence,
    untested,
    verdict_on,
)
from ipchain.consensus.catalogue import MODELS
from ipchain.governance.amendment import amended, refounded
from ipchain.governance.constitution import DecisionKind
from ipchain.governance.errors import GameTooLarge
from ipchain.governance.motions import Content
from ipchain.names import Micros
from ipchain.scenario.describing.vote_forecast import PowerFacts, kinds_by_rule, power_facts, share_behind
from ipchain.scenario.model import Scenario
from ipchain.scenario.sections.expectations import Expectation, Power
from ipchain.scenario.sections.steps import Propose
from ipchain.sentences.amounts import Amount
from ipchain.trace import DecisionEnacted, Event, Refounded, RunEnded


class PowerChecker:
    """Tracks the constitution in force, and computes voting power at the end."""

    __slots__ = ("_check", "_constitution", "_enacted", "_ended", "_expectation", "_model", "_motions", "id")
    watches: Final[tuple[type[Event], ...]] = (DecisionEnacted, Refounded, RunEnded)

    def __init__(self, expectation: Expectation, scenario: Scenario) -> None:
        assert isinstance(expectation.check, Power)
        self.id = expectation.id
        self._expectation = expectation
        self._check = expectation.check
        self._constitution = scenario.governance.constitution
        self._motions: Mapping[str, Content] = {
            step.id: step.act.content for step in scenario.whole.steps if isinstance(step.act, Propose)
        }
        self._model = MODELS[scenario.consensus.model]
        self._enacted: dict[str, TimedEvent] = {}
        self._ended = ""

    def observe(self, now: Micros, event: Event) -> None:
        """Apply enacted decisions and refoundings."""
        if type(event) is RunEnded:
            self._ended = event.why
        elif type(event) is Refounded and event.step not in self._enacted:
            self._enacted[event.step] = (now, event)
            self._constitution = refounded(self._constitution, event.members)
        elif type(event) is DecisionEnacted and not event.obstacle and event.motion not in self._enacted:
            self._enacted[event.motion] = (now, event)
            if content := self._motions.get(event.motion):  # the motions of a load change nothing
                self._constitution = amended(self._constitution, content)

    def verdict(self, end: Micros) -> Verdict:
        """Compare the final voting power with the expectation."""
        return verdict_on(self._expectation, self._result(end))

    def _result(self, end: Micros) -> CheckResult:
        if self._ended != "completed":
            return untested(observation_sentence("run.cut-short", why=self._ended or "interrupted", end=end))
        try:
            found = (*(self._judged(kinds, kind) for kinds, kind in self._rules()), *self._liars())
        except GameTooLarge:
            return untested(observation_sentence("power.too-large"))
        evidence = tuple(self._enacted.values())[-3:]
        wrong = tuple(told for told, is_met in found if not is_met)
        observed = observation_sentence("observed:power", facts=wrong or tuple(told for told, _ in found))
        finding = Finding.DOES_NOT_HOLD if wrong else Finding.HOLDS
        return CheckResult(finding, observed, len(found), end if wrong else None, (), evidence)

    def _rules(self) -> Iterator[tuple[tuple[DecisionKind, ...], DecisionKind]]:
        """For each rule in force, the kinds of decision that it is for (empty: all), and one of them."""
        if (kind := self._check.decision) is not None:
            yield (kind,), kind
            return
        groups = kinds_by_rule(self._constitution)
        for kinds in groups:
            yield kinds if len(groups) > 1 else (), kinds[0]

    def _judged(self, kinds: tuple[DecisionKind, ...], kind: DecisionKind) -> tuple[str, bool]:
        """What is true of one rule, and whether that meets the check."""
        check, facts = self._check, power_facts(self._constitution, kind)
        told, is_met = _describe(facts), _meets(facts, check)
        if check.min_share is not None:
            told = observation_sentence("power.least", facts=told, share=Amount(facts.least_share, "share"))
        if check.min_behind is not None:
            behind = share_behind(self._constitution, kind, dict(check.filings))
            told = observation_sentence("power.behind", facts=told, share=Amount(behind, "share"))
            is_met &= behind >= check.min_behind
        return observation_sentence("power.for", kinds=kinds, facts=told) if kinds else told, is_met

    def _liars(self) -> Iterator[tuple[str, bool]]:
        if self._check.min_liars is not None:
            members = len(self._constitution.validators)
            liars = self._model.liars(members)
            yield (
                observation_sentence("power.liars", model=self._model.name, members=members, liars=liars),
                liars >= self._check.min_liars,
            )


def _meets(facts: PowerFacts, check: Power) -> bool:
    """True if the facts meet every condition that the check states."""
    return (
        (check.veto_players is None or set(check.veto_players) == set(facts.veto_players))
        and (check.max_share is None or facts.largest_share <= check.max_share)
        and (check.min_share is None or facts.least_share >= check.min_share)
        and (check.min_to_block is None or facts.fewest_to_block >= check.min_to_block)
        and (check.min_to_decide is None or facts.fewest_to_decide >= check.min_to_decide)
    )


def _describe(facts: PowerFacts) -> str:
    return observation_sentence(
        "power.facts",
        who=facts.veto_players,
        block=facts.fewest_to_block,
        decide=facts.fewest_to_decide,
        share=Amount(facts.largest_share, "share"),
        strongest=facts.strongest,
    )
