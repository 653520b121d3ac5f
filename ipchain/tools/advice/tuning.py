"""Search for the timers with which a candidate meets the needs, and find out whether the links are to blame if none do.

The search starts from the model's defaults. It tries each remedy for the first need that is missed, and goes on from
those that help. It depends only on the judge, so the same needs always lead to the same timers.
"""

import dataclasses
from collections.abc import Collection, Iterator, Sequence
from fractions import Fraction
from typing import Final, NamedTuple

from ipchain.tools.advice.judge import CandidateJudge
from ipchain.tools.advice.needs.model import CandidateDesign, LinkLimit, Remedies, Remedy
from ipchain.tools.advice.needs.table import NEEDS, BudgetNeed, SimulatedNeed, WitnessNeed
from ipchain.tools.advice.needs.timers import LONG_TIMEOUT_FACTORS, add_remedies
from ipchain.tools.advice.needs.trials import has_slow_links
from ipchain.tools.advice.trial_runs import NeedOutcome

TunedNeed = SimulatedNeed | BudgetNeed

_MIN_GAIN: Final = Fraction(1, 20)
"""A remedy helps if it lowers the metric by this share. Less may be chance."""
_FAILURES_BY_SEVERITY: Final = ("misses", "unsteady", "stands-still", "unnoticed", "splits")


class Attempt(NamedTuple):
    """A set of remedies, and the first need that a candidate misses with them; None if it meets all."""

    remedies: Remedies
    missed_need: TunedNeed | None = None
    outcome: NeedOutcome = NeedOutcome()


class TimerSearch:
    """The search for one candidate. `tried_remedies` has every set of remedies that it has tested."""

    def __init__(self, judge: CandidateJudge, candidate: CandidateDesign) -> None:
        self._judge = judge
        self._candidate = candidate
        self.tried_remedies: Final[set[Remedies]] = set()

        needs = judge.needs
        stated_needs = [need for name, need in NEEDS.items() if name in needs.requirements]
        simulated_needs = [need for need in stated_needs if isinstance(need, SimulatedNeed)]
        guaranteed_needs = [need for need in simulated_needs if need.is_guaranteed(needs, candidate)]
        self._is_allowed_by_theory = len(guaranteed_needs) == len(simulated_needs)
        budgets = [need for need in stated_needs if isinstance(need, BudgetNeed)]
        # Budgets come first, because they mostly need no further run.
        self._tuned_needs: list[TunedNeed] = [*budgets, *guaranteed_needs]

    def find_fitting_remedies(self) -> Remedies | None:
        """Find the remedies with which the candidate meets all needs; None if there are none."""
        if not self._is_allowed_by_theory:
            return None
        attempt = self._search(self._tuned_needs)
        return None if attempt.missed_need else attempt.remedies

    def find_best_remedies(self) -> Remedies:
        """Find the fitting remedies or, for an excluded candidate, those that meet its other needs."""
        remaining_needs = list(self._tuned_needs)
        first_attempt = attempt = self._search(remaining_needs)
        while attempt.missed_need:
            remaining_needs.remove(attempt.missed_need)
            attempt = self._search(remaining_needs, attempt.remedies)

        # If a remedy for another need hides the miss by chance, report the runs that excluded the candidate.
        if self._test(self._tuned_needs, attempt.remedies).missed_need is None:
            return first_attempt.remedies
        return attempt.remedies

    def find_link_limit(self, need: TunedNeed, met_needs: Collection[str]) -> LinkLimit:
        """Find the limit of the links without which this need is met too; empty if the links are not to blame.

        The `met_needs` count, because slow links can force timers on them under which this need is missed.
        Distance is tested only on a calm day. With faults, the luck of an election outweighs it.
        """
        if need not in self._tuned_needs or isinstance(need, BudgetNeed | WitnessNeed):
            return ""
        limits: list[LinkLimit] = ["bandwidth"] if has_slow_links(self._judge.needs) else []
        if need.name == "wait":
            limits += ("distance", "both") if limits else ("distance",)

        tested_needs = [need, *(other for other in self._tuned_needs if other.name in met_needs)]
        limit = next((limit for limit in limits if self._can_meet(tested_needs, limit)), None)
        return limit if limit and not self._can_meet(tested_needs, "") else ""

    def _can_meet(self, needs: Sequence[TunedNeed], lifted_limit: LinkLimit) -> bool:
        search = TimerSearch(dataclasses.replace(self._judge, lifted_limit=lifted_limit), self._candidate)
        return search._search(needs).missed_need is None

    def _search(self, needs: Sequence[TunedNeed], start: Remedies = frozenset()) -> Attempt:
        """Return the first attempt that meets these needs, or else the one that came closest."""
        return self._improve(needs, self._test(needs, start), {start})

    def _improve(self, needs: Sequence[TunedNeed], attempt: Attempt, visited: set[Remedies]) -> Attempt:
        missed_need = attempt.missed_need
        if missed_need is None:
            return attempt

        # Testing the missed need first saves the runs of the others if a remedy does not help.
        reordered_needs = sorted(needs, key=lambda need: need is not missed_need)
        best = attempt
        for additions in self._suggest_remedies(missed_need, attempt.outcome):
            remedies = add_remedies(self._candidate.model, attempt.remedies, frozenset(additions))
            if remedies in visited:
                continue
            visited.add(remedies)
            if self._fails_with_same_seed(missed_need, attempt.outcome, remedies):
                continue

            next_attempt = self._test(reordered_needs, remedies)
            if not _is_better(next_attempt, attempt):
                continue
            next_attempt = self._improve(needs, next_attempt, visited)
            if next_attempt.missed_need is None:
                return next_attempt
            if best.missed_need is missed_need and _is_better(next_attempt, best):
                best = next_attempt
        return best

    def _fails_with_same_seed(self, need: TunedNeed, outcome: NeedOutcome, remedies: Remedies) -> bool:
        """Return whether the need was missed with a later seed, and still is. New timers start with only the first."""
        if outcome.trial is None or outcome.seed == self._judge.needs.seed:
            return False
        self.tried_remedies.add(remedies)
        return bool(self._judge.with_only_seed(outcome.seed).judge_need(self._candidate, remedies, need).reason)

    def _test(self, needs: Sequence[TunedNeed], remedies: Remedies) -> Attempt:
        self.tried_remedies.add(remedies)
        for need in needs:
            outcome = self._judge.judge_need(self._candidate, remedies, need)
            if outcome.reason:
                return Attempt(remedies, need, outcome)
        return Attempt(remedies)

    def _suggest_remedies(self, need: TunedNeed, outcome: NeedOutcome) -> Iterator[tuple[Remedy, ...]]:
        """Yield the remedies to add for a missed need, the most promising first."""
        if outcome.reason in {"splits", "unnoticed"}:  # no timer makes a protocol safe
            return
        if outcome.reason != "unsteady":
            yield from need.remedies
        if isinstance(need, BudgetNeed):
            return

        is_link_slow = has_slow_links(self._judge.needs) and self._judge.lifted_limit not in {"bandwidth", "both"}
        if is_link_slow or outcome.reason != "misses":
            yield from ((remedy,) for remedy in LONG_TIMEOUT_FACTORS)
        if is_link_slow:
            yield ("quiet",)


def _is_better(attempt: Attempt, earlier: Attempt) -> bool:
    """Return whether the attempt meets the need that the earlier one missed, or misses it by clearly less."""
    if attempt.missed_need is not earlier.missed_need:
        return True
    outcome = attempt.outcome
    earlier_outcome = earlier.outcome
    if outcome.reason != earlier_outcome.reason:
        return _FAILURES_BY_SEVERITY.index(outcome.reason) < _FAILURES_BY_SEVERITY.index(earlier_outcome.reason)
    return (outcome.value or 0) < (earlier_outcome.value or 0) * (1 - _MIN_GAIN)
