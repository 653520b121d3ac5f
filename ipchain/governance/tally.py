"""Count ballots: the outcome, the votes of each chamber, and the ballots that would have changed the outcome.

In each chamber the quota is met, missed or undecided. `absent` are the votes of entitled offices that did not vote:

    quota of all    met: yes >= needed     missed: yes + absent < needed     otherwise undecided
    quota of cast   met: yes >= needed     missed: any yes or no was cast    otherwise undecided

The first of these rules that applies gives the outcome:

1.  An office with a veto voted no: rejected.
2.  The quorum, towards which abstentions count, is not met: lapsed.
3.  A chamber missed its quota: rejected.
4.  All chambers met their quotas: adopted.
5.  Otherwise: lapsed.

`voting_record` decides who may vote and when; `power` measures voting power.
"""

from collections.abc import Mapping
from typing import Final, Literal, get_args

from msgspec import Struct

from ipchain.foundation.names import OfficeId
from ipchain.foundation.structs import replaceable
from ipchain.governance.electorate import Chamber, Electorate
from ipchain.governance.errors import IneligibleVoters, UnknownKeyword

Choice = Literal["yes", "no", "abstain"]
CHOICES: Final[tuple[Choice, ...]] = get_args(Choice)

CastOrAbsent = Literal["yes", "no", "abstain", "absent"]
Outcome = Literal["adopted", "rejected", "lapsed"]
Result = Literal["met", "missed", "undecided"]

Ballots = Mapping[OfficeId, Choice]


@replaceable
class ChamberCount(Struct, frozen=True):
    """The votes of one chamber. `yes + no + abstain + absent` is its total."""

    chamber: str
    yes: int
    no: int
    abstain: int
    absent: int
    required_yes: int
    result: Result


class CounterfactualBallot(Struct, frozen=True):
    """Had `office` voted `alternative_choice` rather than `actual_choice`, the result would be `outcome`."""

    office: OfficeId
    actual_choice: CastOrAbsent
    alternative_choice: Choice
    outcome: Outcome


@replaceable
class Tally(Struct, frozen=True):
    """The outcome, the count of each chamber, who used a veto, and each single ballot that would have changed it.

    `is_certain` means that no ballot still to come can change the outcome.
    """

    outcome: Outcome
    chamber_counts: tuple[ChamberCount, ...]
    vetoed_by: tuple[OfficeId, ...]
    is_certain: bool
    decisive_ballots: tuple[CounterfactualBallot, ...]


def tally_ballots(electorate: Electorate, ballots: Ballots) -> Tally:
    """Count the ballots, as if the vote closed now.

    Raises IneligibleVoters for ballots of offices without a vote, UnknownKeyword for an unknown choice.
    """
    entitled = electorate.eligible_voters
    not_entitled = tuple(sorted(set(ballots) - set(entitled)))
    if not_entitled:
        raise IneligibleVoters(not_entitled, entitled)
    for choice in ballots.values():
        if choice not in CHOICES:
            raise UnknownKeyword("choice", choice, CHOICES)
    return Tally(
        decide_outcome(electorate, ballots),
        tuple(count_chamber_votes(electorate, chamber, ballots) for chamber in electorate.chambers),
        _list_vetoes(electorate, ballots),
        find_certain_outcome(electorate, ballots) is not None,
        _list_decisive_ballots(electorate, ballots),
    )


def decide_outcome(electorate: Electorate, ballots: Ballots) -> Outcome:
    """Return the outcome if no further ballot is cast."""
    if _list_vetoes(electorate, ballots):
        return "rejected"
    if len(ballots) < electorate.quorum:
        return "lapsed"
    results = {count_chamber_votes(electorate, chamber, ballots).result for chamber in electorate.chambers}
    if "missed" in results:
        return "rejected"
    return "lapsed" if "undecided" in results else "adopted"


def count_chamber_votes(electorate: Electorate, chamber: Chamber, ballots: Ballots) -> ChamberCount:
    """Count the votes of one chamber. Abstentions are part of the base only under a quota of all votes."""
    votes: dict[CastOrAbsent, int] = {"yes": 0, "no": 0, "abstain": 0, "absent": 0}
    for office, weight in chamber.weights:
        votes[ballots.get(office, "absent")] += weight
    yes_votes = votes["yes"]

    if electorate.rule.quota_of == "all":
        needed = electorate.count_needed_votes(chamber, chamber.total)
        is_missed = yes_votes + votes["absent"] < needed
    else:
        votes_cast = votes["yes"] + votes["no"]
        needed = electorate.count_needed_votes(chamber, votes_cast)
        is_missed = votes_cast > 0

    result: Result
    if yes_votes >= needed:
        result = "met"
    elif is_missed:
        result = "missed"
    else:
        result = "undecided"
    return ChamberCount(chamber.name, yes_votes, votes["no"], votes["abstain"], votes["absent"], needed, result)


def find_certain_outcome(electorate: Electorate, ballots: Ballots) -> Outcome | None:
    """Return the outcome if no further ballot can change it, otherwise None.

    It is enough to compare three cases: no further ballots, all remaining offices vote yes, and all vote no. If they
    agree, so does every other case. All yes is the best case and all no the worst for every chamber at once, and all no
    uses every remaining veto. A chamber can end undecided, or the quorum be missed, only if that is already so without
    further ballots. Ballots are never withdrawn.
    """
    absent = [office for office in electorate.eligible_voters if office not in ballots]
    outcome = decide_outcome(electorate, ballots)
    if not absent:
        return outcome
    for choice in ("yes", "no"):
        if decide_outcome(electorate, {**ballots, **dict.fromkeys(absent, choice)}) != outcome:
            return None
    return outcome


def _list_vetoes(electorate: Electorate, ballots: Ballots) -> tuple[OfficeId, ...]:
    return tuple(office for office in sorted(electorate.rule.veto) if ballots.get(office) == "no")


def _list_decisive_ballots(electorate: Electorate, ballots: Ballots) -> tuple[CounterfactualBallot, ...]:
    """List each single ballot that would have changed the outcome, by office and then as yes, no, abstain."""
    outcome = decide_outcome(electorate, ballots)
    changes = []
    for office in electorate.eligible_voters:
        actual_choice: CastOrAbsent = ballots.get(office, "absent")
        for alternative in CHOICES:
            other_outcome = decide_outcome(electorate, {**ballots, office: alternative})
            if other_outcome != outcome:
                changes.append(CounterfactualBallot(office, actual_choice, alternative, other_outcome))
    return tuple(changes)
