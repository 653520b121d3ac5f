"""Errors for invalid constitutions, ballots and amounts. Each carries the conflicting values.

In a scenario file they are reported as the user's mistakes; in a motion they become refusal codes. An attribute
`subject` names the offending list or setting.
"""

from fractions import Fraction

from ipchain.errors import IpchainError
from ipchain.foundation.names import Micros, OfficeId


class GovernanceError(IpchainError):
    """The base class of errors for invalid governance values."""


class QuotaOutOfRange(GovernanceError):
    """A quota of 0 or less."""

    def __init__(self, quota: Fraction) -> None:
        super().__init__(f"the quota is {quota}, and a quota is above 0")
        self.quota = quota


class QuorumOutOfRange(QuotaOutOfRange):
    """A quorum outside the range from 0 to 1."""

    def __init__(self, quorum: Fraction) -> None:
        GovernanceError.__init__(self, f"the participation quorum is {quorum}, and it must be from 0 to 1")
        self.quota = quorum


class QuotaUnreachable(GovernanceError):
    """More votes are needed than there are."""

    def __init__(self, chamber: str, needed: int, available: int) -> None:
        super().__init__(f"{needed} votes are needed in chamber '{chamber}', and there are {available}")
        self.chamber = chamber
        self.needed = needed
        self.available = available


class NotMembers(GovernanceError):
    """Weights, a veto, a lead or a turn are given to offices that are not members of the consortium."""

    def __init__(self, subject: str, non_members: tuple[OfficeId, ...], members: tuple[OfficeId, ...]) -> None:
        super().__init__(f"{subject} names {', '.join(non_members)}; the members are {', '.join(members)}")
        self.subject = subject
        self.non_members = non_members
        self.members = members


class DuplicateName(GovernanceError):
    """An office, a chamber or a kind of decision is named twice."""

    def __init__(self, subject: str, names: tuple[str, ...]) -> None:
        super().__init__(f"{subject} names one twice: {', '.join(names)}")
        self.subject = subject
        self.names = names


class NoMembers(GovernanceError):
    """A consortium, chamber or order of turns without members."""

    def __init__(self, subject: str) -> None:
        super().__init__(f"{subject} has no members")
        self.subject = subject


class NegativeWeight(GovernanceError):
    """A weight or amount is below 0."""

    def __init__(self, holder: str, weight: int) -> None:
        super().__init__(f"{holder} has {weight}, and nobody has less than 0")
        self.holder = holder
        self.weight = weight


class NoPositiveWeight(GovernanceError):
    """All weights or amounts are 0."""

    def __init__(self, subject: str, holder_count: int) -> None:
        super().__init__(f"{subject}: none of {holder_count} has more than 0")
        self.subject = subject
        self.holder_count = holder_count


class PeriodTooShort(GovernanceError):
    """A voting period or a turn is shorter than 1 microsecond."""

    def __init__(self, subject: str, length_us: Micros) -> None:
        super().__init__(f"{subject} lasts {length_us} us, and it must last at least 1 us")
        self.subject = subject
        self.length_us = length_us


class UnknownKeyword(GovernanceError):
    """A kind of decision, quota base or choice that is not in the closed list."""

    def __init__(self, subject: str, keyword: str, known_keywords: tuple[str, ...]) -> None:
        super().__init__(f"{subject} '{keyword}' is none of {', '.join(known_keywords)}")
        self.subject = subject
        self.keyword = keyword
        self.known_keywords = known_keywords


class IneligibleVoters(GovernanceError):
    """Ballots were cast by offices that have no vote on this decision."""

    def __init__(self, ineligible_voters: tuple[OfficeId, ...], eligible_voters: tuple[OfficeId, ...]) -> None:
        super().__init__(f"{', '.join(ineligible_voters)} voted; entitled are {', '.join(eligible_voters)}")
        self.ineligible_voters = ineligible_voters
        self.eligible_voters = eligible_voters


class NoValidator(GovernanceError):
    """No member takes part in consensus."""

    def __init__(self, members: tuple[OfficeId, ...]) -> None:
        super().__init__(f"none of {', '.join(members)} orders the ledger")
        self.members = members


class GameTooLarge(GovernanceError):
    """A voting game is too large to count exactly, either by sums (`max_cells`) or by enumeration (`max_members`)."""

    def __init__(self, member_count: int, max_members: int, cell_count: int, max_cells: int) -> None:
        super().__init__(
            f"{member_count} members whose sums of votes fill {cell_count} cells: counting by sums ends at "
            f"{max_cells} cells, "
            f"counting every coalition at {max_members} members"
        )
        self.member_count = member_count
        self.max_members = max_members
        self.cell_count = cell_count
        self.max_cells = max_cells


class ThresholdOutOfRange(GovernanceError):
    """A concentration threshold is outside the range from 0 to below 1."""

    def __init__(self, threshold: Fraction) -> None:
        super().__init__(f"the threshold is {threshold}, and it must be from 0 to below 1")
        self.threshold = threshold


class NotAmendable(GovernanceError):
    """The constitution's model has nothing that such a motion could change."""

    def __init__(self, subject: str, model: str) -> None:
        super().__init__(f"there is no {subject} to change under '{model}'")
        self.subject = subject
        self.model = model
