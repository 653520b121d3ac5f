"""The indices of voting power as metrics, so that constitutions can be limited and compared.

They describe the rule for upgrades, on which generated motions are decided, and are averaged over the turns of a
rotating chair. Each exists before and after the run's amendments. `ipchain.governance.power` defines and computes them.
"""

from collections.abc import Mapping
from fractions import Fraction
from functools import cached_property, lru_cache
from typing import Final, NamedTuple

from ipchain.analysis.metrics.amendments import Amendments
from ipchain.analysis.metrics.metric import Folds, RuleFactory, SampleFilter, ValueAndCount
from ipchain.analysis.metrics.motions import summarise_shares
from ipchain.foundation.names import OfficeId
from ipchain.governance.constitution import Constitution, DecisionKind, list_electorates_by_turn
from ipchain.governance.errors import GameTooLarge
from ipchain.governance.game import VotingGame, build_voting_game
from ipchain.governance.power import compute_power
from ipchain.scenario.model import Scenario
from ipchain.scenario.sections.voters import LOAD_MOTION_KIND


class MeanPower(NamedTuple):
    """The indices of all members, and of the body as a whole, averaged over turns of equal length."""

    banzhaf: Mapping[OfficeId, Fraction]
    shapley_shubik: Mapping[OfficeId, Fraction]
    power_to_act: Fraction


def compute_mean_power(constitution: Constitution, kind: DecisionKind = LOAD_MOTION_KIND) -> MeanPower | None:
    """Compute the indices of this constitution. Return None if it is too large to count its coalitions."""
    electorates = list_electorates_by_turn(constitution, kind)
    return _average_over_games(tuple(map(build_voting_game, electorates)))


@lru_cache(maxsize=16)  # the runs of a comparison share few constitutions
def _average_over_games(games: tuple[VotingGame, ...]) -> MeanPower | None:
    banzhaf = dict.fromkeys(games[0].players, Fraction(0))
    shapley_shubik = dict(banzhaf)
    power_to_act = Fraction(0)
    for game in games:
        try:
            power = compute_power(_drop_players_without_votes(game))
        except GameTooLarge:
            return None
        power_to_act += power.power_to_act / len(games)
        for member in power.members:
            banzhaf[member.office] += member.banzhaf / len(games)
            shapley_shubik[member.office] += member.shapley_shubik / len(games)
    return MeanPower(banzhaf, shapley_shubik, power_to_act)


def _drop_players_without_votes(game: VotingGame) -> VotingGame:
    """Drop the players that no threshold names. They change none of these indices, and a chair's turn has many."""
    voters = dict.fromkeys(office for threshold in game.thresholds for office, _ in threshold.weights)
    return VotingGame(tuple(voters), game.thresholds)


class PowerMetrics:
    """Reads the indices of a scenario, after the `amendments` if they are given.

    They are computed on first use, because a large constitution takes a second.
    """

    def __init__(self, scenario: Scenario | None, amendments: Amendments | None = None) -> None:
        self._scenario = scenario
        self._amendments = amendments or Amendments()

    @cached_property
    def _power(self) -> MeanPower | None:
        if not isinstance(self._scenario, Scenario):  # callers may pass less than a scenario
            return None
        constitution = self._amendments.apply_to(self._scenario.governance.constitution)
        return compute_mean_power(constitution) if constitution else None

    def read_banzhaf(self, stat: str, sample_filter: SampleFilter) -> ValueAndCount:
        """Read the normalised Banzhaf index."""
        return _read_index(self._power.banzhaf, stat, sample_filter.office) if self._power else (None, 0)

    def read_shapley_shubik(self, stat: str, sample_filter: SampleFilter) -> ValueAndCount:
        """Read the Shapley-Shubik index."""
        return _read_index(self._power.shapley_shubik, stat, sample_filter.office) if self._power else (None, 0)

    def read_power_to_act(self, _stat: str, _sample_filter: SampleFilter) -> ValueAndCount:
        """Read the share of all coalitions that win."""
        return (self._power.power_to_act, 1) if self._power else (None, 0)


def _read_index(indices: Mapping[OfficeId, Fraction], stat: str, office: OfficeId | None) -> ValueAndCount:
    """Take a statistic over the members, or the index of one office. An observer has no power."""
    if office is not None:
        return indices.get(office, Fraction(0)), 1
    return summarise_shares(stat, list(indices.values())), len(indices)


def _build_amended_metrics(folds: Folds) -> PowerMetrics:
    return PowerMetrics(folds.scenario, folds.get_or_create(Amendments))


RULES: Final[Mapping[str, RuleFactory]] = {
    "banzhaf": lambda folds: PowerMetrics(folds.scenario).read_banzhaf,
    "shapley_shubik": lambda folds: PowerMetrics(folds.scenario).read_shapley_shubik,
    "power_to_act": lambda folds: PowerMetrics(folds.scenario).read_power_to_act,
    "banzhaf_after": lambda folds: _build_amended_metrics(folds).read_banzhaf,
    "shapley_shubik_after": lambda folds: _build_amended_metrics(folds).read_shapley_shubik,
    "power_to_act_after": lambda folds: _build_amended_metrics(folds).read_power_to_act,
}
