"""Choose the voting rule that meets a consortium's needs.

The order of preference is the consortium's own rule, a usual rule, the simplest quota that fits, and last one office
that decides alone.
"""

from bisect import bisect_left
from collections.abc import Iterator, Sequence
from fractions import Fraction
from functools import cache
from itertools import chain, islice
from typing import Final

from ipchain.governance.constitution import build_electorate
from ipchain.governance.electorate import Electorate
from ipchain.governance.errors import GameTooLarge
from ipchain.governance.game import VotingGame, build_blocking_game, build_voting_game
from ipchain.governance.power import compute_power, find_lightest_winning_size
from ipchain.tools.advice.motions import MotionStatistics
from ipchain.tools.advice.needs.model import Needs
from ipchain.tools.advice.needs.rules import (
    COMMON_RULES,
    LEAD_OFFICE_RULE,
    OWN_RULE,
    VotingRule,
    build_constitution,
    generate_rule_families,
)
from ipchain.tools.advice.needs.table import NEEDS, PowerNeed, VotingNeed

_SIMPLEST_QUOTAS: Final = 4
"""How many of a family's simplest eligible quotas are tested on random motions, besides its lowest and highest."""


class VotingRuleEvaluator:
    """Evaluates the voting rules for one needs file. Rules and needs are identified by name.

    The `needs` passed to a method may differ from those of the file. `get_metric` returns a rule's metric for one need.
    A rule must meet each need in each of the `memberships`, whose index is `admissions`: 0 for the founders.
    """

    def __init__(self, stated_needs: Needs) -> None:
        self._stated_needs = stated_needs
        self.memberships: Final = stated_needs.list_memberships()
        self.motion_statistics: Final = [MotionStatistics(membership) for membership in self.memberships]
        self.get_electorate: Final = cache(self._build_electorate)
        self.get_metric: Final = cache(self._compute_metric)
        self._cached_power_metric = cache(self._compute_power_metric)
        self._families = list(generate_rule_families(stated_needs))

    def list_displayed_rules(self, choice: str) -> list[str]:
        """List the rules that the advice sheet shows. A rule that the consortium already has appears as its own."""
        everyone = self.memberships[-1]
        own_rule = [OWN_RULE] if everyone.rule else []
        own_constitutions = [build_constitution(everyone, name) for name in own_rule]
        names = (
            name
            for name in dict.fromkeys((*COMMON_RULES, choice, "unanimity", LEAD_OFFICE_RULE))
            if name not in {"", OWN_RULE}
        )
        other_rules = [name for name in names if build_constitution(everyone, name) not in own_constitutions]
        return [*own_rule, *other_rules]

    def choose(self, needs: Needs) -> str:
        """Return the name of the first rule that fits; empty if none does."""
        own_rule = [OWN_RULE] if needs.rule else []
        family_rules = (name for family in self._families for name in self._find_promising_rules(needs, family))
        names = chain(own_rule, COMMON_RULES, family_rules, (LEAD_OFFICE_RULE,))
        return next((name for name in names if self.meets_needs(needs, name)), "")

    def may_change(self, needs: Needs, choice: str, *, is_harder: bool) -> bool:
        """Return whether these needs lead to another choice. No search is needed if the choice no longer fits."""
        return (is_harder and not self.meets_needs(needs, choice)) or self.choose(needs) != choice

    def meets_needs(self, needs: Needs, name: str) -> bool:
        """Return whether the rule meets every need."""
        return not any(
            self.violates_need(needs, name, need) for need in NEEDS if isinstance(NEEDS[need], PowerNeed | VotingNeed)
        )

    def violates_need(self, needs: Needs, name: str, need: str) -> bool:
        """Return whether the need is stated, and the rule's metric violates it or cannot be computed."""
        return any(self._violates(needs, name, need, admissions) for admissions in _count_admissions(needs))

    def find_critical_membership(self, needs: Needs, name: str, need: str) -> int:
        """Find after how many admissions the rule first violates the need or, if it never does, is at its worst."""
        sign = 1 if NEEDS[need].stricter_direction == "greater" else -1
        for admissions in _count_admissions(needs):
            if self._violates(needs, name, need, admissions) or self.get_metric(name, need, admissions) is None:
                return admissions
        return min(_count_admissions(needs), key=lambda count: sign * (self.get_metric(name, need, count) or 0))

    def _violates(self, needs: Needs, name: str, need: str, admissions: int) -> bool:
        bound = needs.requirements.get(need)
        if not isinstance(bound, int | Fraction):
            return False
        value = self.get_metric(name, need, admissions)
        if value is None:
            return True
        return value < bound if NEEDS[need].stricter_direction == "greater" else value > bound

    def _find_promising_rules(self, needs: Needs, family: Sequence[VotingRule]) -> Iterator[str]:
        """Yield the rules of a family that are worth testing. The family is sorted by rising quota.

        With a higher quota, fewer offices can block, a majority represents more filings, and fewer motions are adopted,
        so bisection applies to these needs. Voting power is not monotonic in the quota.
        """

        def misses(voting: VotingRule, need: str) -> bool:
            return self.violates_need(needs, voting.name, need)

        if family[0].is_quota_of_votes_cast and misses(
            family[0], "lapsed"
        ):  # a quota of the votes cast makes no motion lapse
            return

        family = family[: bisect_left(family, 1, key=lambda voting: misses(voting, "fewest_to_block"))]
        family = family[bisect_left(family, 1, key=lambda voting: not misses(voting, "filings_behind")) :]
        if not family or misses(family[0], "adopted"):
            return
        family = family[: bisect_left(family, 1, key=lambda voting: misses(voting, "adopted"))]

        simplest_first = sorted(family, key=lambda voting: _rank_by_simplicity(voting.quota))
        for votings, count in ((simplest_first, _SIMPLEST_QUOTAS), (family, 1), (family[::-1], 1)):
            yield from islice((voting.name for voting in votings if not misses(voting, "least_power")), count)

    def _build_electorate(self, name: str, admissions: int) -> Electorate:
        return build_electorate(build_constitution(self.memberships[admissions], name), "upgrade")

    def _compute_metric(self, name: str, need: str, admissions: int = 0) -> Fraction | None:
        """Compute a rule's metric for one need; None if there are too many coalitions to count."""
        electorate = self.get_electorate(name, admissions)
        if isinstance(NEEDS[need], PowerNeed):
            build_game = build_blocking_game if need == "fewest_to_block" else build_voting_game
            return self._cached_power_metric(build_game(electorate), need)
        value: Fraction = getattr(self.motion_statistics[admissions], need)(electorate)
        return value

    def _compute_power_metric(self, game: VotingGame, need: str) -> Fraction | None:
        filings = {office: self._stated_needs.filings_per_year[office] for office in game.players}
        try:
            if need == "least_power":
                return min(member.shapley_shubik for member in compute_power(game).members)
            if need == "filings_behind":
                return Fraction(find_lightest_winning_size(game, filings), sum(filings.values()) or 1)
        except GameTooLarge:
            return None
        return Fraction(game.smallest_blocking_size)


def _count_admissions(needs: Needs) -> range:
    return range(len(needs.offices("joining")) + 1)


def _rank_by_simplicity(quota: Fraction) -> tuple[bool, bool, int]:
    """Rank a quota for sorting: small denominators and whole percentages first, unanimity last."""
    is_awkward = quota.denominator > 12 and 100 % quota.denominator != 0
    return quota == 1, is_awkward, quota.denominator
