"""The voter configuration: one group, or two during a membership change (Raft paper, section 6).

Every office, including observers, has an index. A set of offices is an integer with one bit per index.

Not here: when the voters change (`membership_change`), and the members on the ledger (`ipchain.office.epochs`).
"""

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Final

from ipchain.consensus.quorum import majority
from ipchain.names import OfficeId


@dataclass(frozen=True, slots=True)
class VoterGroup:
    """A group of voters with its majority size. `mask` has the bits of its `seats`."""

    seats: tuple[int, ...]
    mask: int
    needed: int


class Voters:
    """The voters since log index `since`: `offices`, and also `outgoing` during a change.

    `simple_quorum` is the majority size in the common case that all offices vote and no change is in progress; else 0.
    """

    __slots__ = ("groups", "mask", "office_indexes", "offices", "outgoing", "simple_quorum", "since")

    def __init__(
        self,
        offices: tuple[OfficeId, ...],
        outgoing: tuple[OfficeId, ...],
        index_of: Mapping[OfficeId, int],
        since: int = 0,
    ) -> None:
        self.offices: Final = offices
        self.outgoing: Final = outgoing
        self.since: Final = since
        self.groups: Final = tuple(_group(group, index_of) for group in groups_of(offices, outgoing))
        self.office_indexes: Final = tuple(
            sorted((office, index_of[office]) for office in {one for group in (offices, outgoing) for one in group})
        )
        """All voters with their indexes, sorted by office code."""
        plain = len(self.groups) == 1 and len(self.offices) == len(index_of)
        self.simple_quorum: Final = self.groups[0].needed if plain else 0
        self.mask: Final = sum(1 << seat for _, seat in self.office_indexes)


def groups_of(offices: tuple[OfficeId, ...], outgoing: tuple[OfficeId, ...]) -> tuple[tuple[OfficeId, ...], ...]:
    """The groups that each need their own majority (Raft paper, section 6, "joint consensus")."""
    return (offices, outgoing) if outgoing else (offices,)


def _group(offices: tuple[OfficeId, ...], index_of: Mapping[OfficeId, int]) -> VoterGroup:
    seats = tuple(index_of[office] for office in offices)
    return VoterGroup(seats, sum(1 << seat for seat in seats), majority(len(seats)))
