"""Counts the ballots on one motion, independently of `governance.tally`.

Source of the rules: docs/reference/voting.md.
"""

from collections.abc import Mapping
from fractions import Fraction
from typing import Final

from msgspec import Struct
from msgspec.structs import replace

from ipchain.foundation.names import Micros, OfficeId

Ballots = Mapping[OfficeId, str]
"""The choice of each office that voted."""

MET: Final = "met"
MISSED: Final = "missed"
UNDECIDED: Final = "undecided"


class Rule(Struct, frozen=True):
    """The values of a `governance.electorate.Rule`, without its validation."""

    quota: Fraction
    quota_of: str
    more_than: bool
    veto: tuple[OfficeId, ...]
    period_us: Micros
    participation_quorum: Fraction = Fraction(0)
    min_period_us: Micros = 0
    notice_us: Micros = 0


class Chamber(Struct, frozen=True):
    """Offices that vote together, with their votes. Without a `quota` of its own, it follows the rule's."""

    weights: tuple[tuple[OfficeId, int], ...]
    quota: Fraction | None = None
    more_than: bool = False


class Electorate(Struct, frozen=True):
    """The members at the time of a motion, the chambers that must all agree, and the rule."""

    members: tuple[OfficeId, ...]
    chambers: tuple[Chamber, ...]
    rule: Rule


def count_votes_by_voter(electorate: Electorate) -> dict[OfficeId, int]:
    """Count the votes over all chambers of each office that may vote. An office with only a veto has 0."""
    votes = dict.fromkeys(electorate.rule.veto, 0)
    for chamber in electorate.chambers:
        for office, weight in chamber.weights:
            if weight:
                votes[office] = votes.get(office, 0) + weight
    return votes


def can_adopt(electorate: Electorate) -> bool:
    """Return whether only members have votes or a veto, and a motion is adopted if they all vote yes."""
    weights = [entry for chamber in electorate.chambers for entry in chamber.weights]
    offices = {*electorate.rule.veto, *(office for office, _ in weights)}
    if not offices <= set(electorate.members) or any(weight < 0 for _, weight in weights):
        return False
    return count_result(electorate, dict.fromkeys(electorate.members, "yes")) == "adopted"


def count_result(electorate: Electorate, ballots: Ballots) -> str:
    """Return `adopted`, `rejected` or `lapsed`, assuming that no more ballots arrive."""
    rule = electorate.rule
    if any(ballots.get(office) == "no" for office in rule.veto):
        return "rejected"
    if rule.participation_quorum and len(ballots) < rule.participation_quorum * len(count_votes_by_voter(electorate)):
        return "lapsed"

    chamber_results = [evaluate_chamber(electorate, chamber, ballots) for chamber in electorate.chambers]
    if MISSED in chamber_results:
        return "rejected"
    if UNDECIDED in chamber_results:
        return "lapsed"
    return "adopted"


def find_certain_result(electorate: Electorate, ballots: Ballots) -> str:
    """Return the result if no further ballot can change it, and otherwise an empty string."""
    yet_to_vote = [office for office in count_votes_by_voter(electorate) if office not in ballots]
    possible_results = {
        count_result(electorate, {**ballots, **dict.fromkeys(yet_to_vote, "yes")}),
        count_result(electorate, {**ballots, **dict.fromkeys(yet_to_vote, "no")}),
        count_result(electorate, ballots),
    }
    return possible_results.pop() if len(possible_results) == 1 else ""


def evaluate_chamber(electorate: Electorate, chamber: Chamber, ballots: Ballots) -> str:
    """Return whether one chamber has `MET` or `MISSED` its quota, or is `UNDECIDED`."""
    yes_votes = _sum_weights(chamber, ballots, "yes")
    is_quota_of_all = electorate.rule.quota_of == "all"
    if is_quota_of_all:
        base = sum(weight for _, weight in chamber.weights)
    else:
        base = yes_votes + _sum_weights(chamber, ballots, "no")
    if _reaches_quota(electorate, chamber, yes_votes, base):
        return MET

    if not is_quota_of_all:
        return MISSED if base > 0 else UNDECIDED
    possible_yes_votes = yes_votes + _sum_weights(chamber, ballots, "")
    return UNDECIDED if _reaches_quota(electorate, chamber, possible_yes_votes, base) else MISSED


def _sum_weights(chamber: Chamber, ballots: Ballots, choice: str) -> int:
    """Sum the weighted votes cast for a choice. The empty choice gives the votes not cast."""
    return sum(weight for office, weight in chamber.weights if ballots.get(office, "") == choice)


def _reaches_quota(electorate: Electorate, chamber: Chamber, yes_votes: int, base: int) -> bool:
    """Return whether `yes_votes` out of `base` reach the chamber's quota, or else the rule's. Zero never does."""
    if chamber.quota is not None:
        quota, must_exceed = chamber.quota, chamber.more_than
    else:
        quota, must_exceed = electorate.rule.quota, electorate.rule.more_than
    if yes_votes <= 0:
        return False
    return yes_votes > quota * base if must_exceed else yes_votes >= quota * base


def restrict_electorate(electorate: Electorate, members: set[OfficeId]) -> Electorate | None:
    """Keep only the votes and vetoes of these members. Return None if a chamber is left without votes."""
    chambers = []
    for chamber in electorate.chambers:
        weights = tuple((office, weight) for office, weight in chamber.weights if office in members)
        if not any(weight for _, weight in weights):
            return None
        chambers.append(replace(chamber, weights=weights))

    rule = replace(electorate.rule, veto=tuple(office for office in electorate.rule.veto if office in members))
    return Electorate(tuple(office for office in electorate.members if office in members), tuple(chambers), rule)
