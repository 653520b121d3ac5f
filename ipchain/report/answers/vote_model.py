"""The data types for the vote on one motion: its ballots, the rule that applied to it, and who can block it."""

from datetime import date
from typing import Annotated, Literal

from msgspec import Meta, Struct

from ipchain.sentences.localized import LocalizedText

BallotState = Literal["yes", "no", "abstain", "refused", "pending", "absent"]


class Voter(Struct, frozen=True, kw_only=True, omit_defaults=True):
    """An office that is entitled to vote on a motion, or that tried to."""

    office: str
    name: LocalizedText
    ballot: Annotated[BallotState, Meta(description="pending: submitted, but not on the ledger")]
    votes: Annotated[tuple[int, ...], Meta(description="in each chamber")]
    has_veto: bool = False
    refusal: Annotated[LocalizedText | None, Meta(description="why a ballot of this office was refused")] = None


class ChamberVotes(Struct, frozen=True, kw_only=True):
    """The votes in one chamber, and the majority that the motion needs there."""

    name: str
    total: int
    yes: int
    no: int
    abstain: int
    absent: int
    needed: Annotated[int, Meta(description="yes votes; under a quota of the votes cast, of those cast so far")]
    quota: Annotated[tuple[int, int], Meta(description="numerator and denominator")]
    more_than: bool
    quota_of: Literal["all", "cast"]
    sole_voter: Annotated[str, Meta(description="the office, if the chamber has only one, such as a lead office")]


class BlockingGroup(Struct, frozen=True, kw_only=True):
    """Offices that can block a motion in the same way: each alone if `size` is 1, and otherwise together."""

    means: Annotated[Literal["votes", "veto", "absence"], Meta(description="absence: by missing the quorum")]
    chamber: Annotated[int | None, Meta(description="for votes: the position in 'chambers'")] = None
    offices: Annotated[tuple[str, ...], Meta(description="the heaviest first")]
    size: Annotated[int, Meta(description="any so many of these offices suffice")]
    votes: Annotated[int, Meta(description="the fewest votes that so many of them have")]
    needed: Annotated[int, Meta(description="the votes that block; for absence, the offices")]


class VoteCount(Struct, frozen=True, kw_only=True):
    """The vote on one motion at the end of a run, under the rule that applied to that motion."""

    purpose: LocalizedText
    proposer: LocalizedText
    outcome: Literal["adopted", "rejected", "lapsed", "open"]
    decided_on: Annotated[date | None, Meta(description="null if it is open, or if votes have no dates")]
    voters: tuple[Voter, ...]
    chambers: tuple[ChamberVotes, ...]
    entitled: Annotated[int, Meta(description="the number of offices whose ballot can count")]
    quorum: Annotated[int, Meta(description="the number of offices that must take part; 0: no quorum")]
    blocking_groups: Annotated[tuple[BlockingGroup, ...], Meta(description="the smallest, if all others vote yes")]
    note: Annotated[LocalizedText | None, Meta(description="such as why an adopted motion had no effect")]

    @property
    def participant_count(self) -> int:
        """The number of offices whose ballot was counted, abstentions included."""
        return sum(voter.ballot in {"yes", "no", "abstain"} for voter in self.voters)

    @property
    def vetoing_voters(self) -> tuple[Voter, ...]:
        """The offices with a veto that voted no."""
        return tuple(voter for voter in self.voters if voter.has_veto and voter.ballot == "no")
