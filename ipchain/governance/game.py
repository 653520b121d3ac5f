"""Model a decision as a simple game: which coalitions of members win when every member votes yes or no.

A coalition wins when it has enough votes in every chamber and includes every office with a veto. The veto offices
are modelled as one more threshold, which needs all of them. Abstentions are not modelled, so a quota of the votes cast
and a quota of all votes give the same game, and the quorum is always met.

Sources: von Neumann and Morgenstern 1944, ch. X (simple games); Taylor and Zwicker 1999, section 1.2 (weighted games
and their intersections).

`power` counts the coalitions and computes the power indices.
"""

from bisect import bisect_right
from collections.abc import Iterable
from fractions import Fraction
from itertools import accumulate
from typing import Final

from msgspec import Struct

from ipchain.foundation.names import OfficeId
from ipchain.governance.electorate import Electorate, Weights, assign_one_vote_each
from ipchain.governance.errors import (
    DuplicateName,
    NegativeWeight,
    NoMembers,
    NotMembers,
    QuotaOutOfRange,
    QuotaUnreachable,
)

_MAX_VOTE_TOTALS: Final = 20_000


class Threshold(Struct, frozen=True):
    """A weighted quota, met by `required_votes` (from 1 to all votes). An office not in `weights` has no votes."""

    weights: Weights
    required_votes: int

    @property
    def spare_votes(self) -> int:
        """The largest number of votes that a winning coalition can do without."""
        return sum(weight for _, weight in self.weights) - self.required_votes


class VotingGame(Struct, frozen=True):
    """The players, and the thresholds that a winning coalition must all meet. Validated on construction."""

    players: tuple[OfficeId, ...]
    thresholds: tuple[Threshold, ...]

    def __post_init__(self) -> None:
        if not self.players:
            raise NoMembers("the game")
        if not self.thresholds:
            raise NoMembers("the list of thresholds")
        if len(set(self.players)) != len(self.players):
            raise DuplicateName("the game", self.players)
        for number, threshold in enumerate(self.thresholds, start=1):
            _check_threshold(threshold, f"threshold {number}", self.players)

    def is_winning(self, coalition: Iterable[OfficeId]) -> bool:
        """Return whether these players together meet every threshold. Unknown players have no votes."""
        members = set(coalition)
        for threshold in self.thresholds:
            votes = sum(weight for office, weight in threshold.weights if office in members)
            if votes < threshold.required_votes:
                return False
        return True

    @property
    def veto_players(self) -> tuple[OfficeId, ...]:
        """The players without whom no coalition wins."""
        indispensable: set[OfficeId] = set()
        for threshold in self.thresholds:
            spare_votes = threshold.spare_votes
            indispensable.update(office for office, weight in threshold.weights if weight > spare_votes)
        return tuple(player for player in self.players if player in indispensable)

    @property
    def smallest_blocking_size(self) -> int:
        """The size of the smallest blocking coalition, which consists of the heaviest players of one threshold."""
        sizes = []
        for threshold in self.thresholds:
            heaviest_first = sorted(dict(threshold.weights).values(), reverse=True)
            cumulative_votes = list(accumulate(heaviest_first))
            sizes.append(1 + bisect_right(cumulative_votes, threshold.spare_votes))
        return min(sizes)


def _check_threshold(threshold: Threshold, label: str, players: tuple[OfficeId, ...]) -> None:
    """Raise a GovernanceError if the threshold is invalid for these players. `label` names it in the message."""
    offices = tuple(office for office, _ in threshold.weights)
    if len(set(offices)) != len(offices):
        raise DuplicateName(label, offices)
    non_players = tuple(sorted(set(offices) - set(players)))
    if non_players:
        raise NotMembers(label, non_players, players)

    total_votes = sum(weight for _, weight in threshold.weights)
    for office, weight in threshold.weights:
        if weight < 0:
            raise NegativeWeight(office, weight)
    if threshold.required_votes < 1:
        raise QuotaOutOfRange(Fraction(threshold.required_votes))
    if threshold.required_votes > total_votes:
        raise QuotaUnreachable(label, threshold.required_votes, total_votes)


def build_voting_game(electorate: Electorate) -> VotingGame:
    """Build the game of a decision on which every member votes. Members without votes are players without power."""
    thresholds = [
        Threshold(chamber.weights, electorate.count_needed_votes(chamber, chamber.total))
        for chamber in electorate.chambers
    ]
    if veto_offices := electorate.rule.veto:
        thresholds.append(Threshold(assign_one_vote_each(veto_offices), len(veto_offices)))
    return VotingGame(electorate.members, tuple(thresholds))


def build_blocking_game(electorate: Electorate) -> VotingGame:
    """Build the game in which opponents may also stay away, so that a coalition must meet the quorum by itself."""
    game = build_voting_game(electorate)
    if not electorate.quorum:
        return game
    quorum = Threshold(assign_one_vote_each(electorate.eligible_voters), electorate.quorum)
    return VotingGame(game.players, (*game.thresholds, quorum))


def find_disjoint_winning_coalitions(game: VotingGame) -> tuple[tuple[OfficeId, ...], tuple[OfficeId, ...]] | None:
    """Find two winning coalitions with no member in common, or return None.

    This is a subset-sum search for a coalition that wins and leaves the other players enough votes to win too.
    It is exact up to 20,000 distinct vote totals. Beyond that it keeps only the largest, and may miss a pair.
    """
    thresholds = game.thresholds
    if any(threshold.required_votes > threshold.spare_votes for threshold in thresholds):
        return None

    # Votes and totals are tuples with one number per threshold.
    weight_tables = [dict(threshold.weights) for threshold in thresholds]
    votes_by_player: dict[OfficeId, tuple[int, ...]] = {}
    for player in game.players:
        votes_by_player[player] = tuple(weights.get(player, 0) for weights in weight_tables)
    heaviest_first = sorted(votes_by_player, key=votes_by_player.__getitem__, reverse=True)

    coalition_by_totals: dict[tuple[int, ...], frozenset[OfficeId]] = {(0,) * len(thresholds): frozenset()}
    for player in heaviest_first:
        for earlier_totals, earlier_coalition in tuple(coalition_by_totals.items()):
            totals = tuple(map(sum, zip(earlier_totals, votes_by_player[player], strict=True)))
            if totals in coalition_by_totals or _blocks_the_others(totals, thresholds):
                continue

            coalition = earlier_coalition | {player}
            if _meets_every_threshold(totals, thresholds):
                members = tuple(office for office in game.players if office in coalition)
                opponents = tuple(office for office in game.players if office not in coalition)
                return members, opponents
            coalition_by_totals[totals] = coalition

        if len(coalition_by_totals) > _MAX_VOTE_TOTALS:
            largest_totals = sorted(coalition_by_totals, key=sum)[-_MAX_VOTE_TOTALS // 2 :]
            coalition_by_totals = {totals: coalition_by_totals[totals] for totals in largest_totals}
    return None


def _blocks_the_others(totals: tuple[int, ...], thresholds: tuple[Threshold, ...]) -> bool:
    return any(total > threshold.spare_votes for total, threshold in zip(totals, thresholds, strict=True))


def _meets_every_threshold(totals: tuple[int, ...], thresholds: tuple[Threshold, ...]) -> bool:
    return all(total >= threshold.required_votes for total, threshold in zip(totals, thresholds, strict=True))
