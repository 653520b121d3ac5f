"""The voting members and their power at each height, derived from governance decisions.

Raft is different: its members change step by step in each office's own log, which `safety` follows.
"""

from collections.abc import Callable, Collection, Mapping
from types import MappingProxyType

from ipchain.consensus.catalogue import next_epoch_of
from ipchain.foundation.names import Height, OfficeId
from ipchain.foundation.trace import DecisionEnacted
from ipchain.scenario.model import Scenario

NextEpoch = Callable[[Height], Height]

VoterGroups = tuple[frozenset[OfficeId], ...]
"""The sets of voters that must each reach a quorum: the members and, during Raft's joint consensus, the old ones."""


class VoterHistory:
    """The voting members at each height.

    `members` are the initial ones. `next_epoch` maps the height of a membership decision to the first block that the
    new members vote on; None if members never change. Only `offices` can become voters, with the voting power given
    there. The default power is 1.
    """

    __slots__ = ("_enacted", "_has_equal_power", "_next_epoch", "_power", "all_time_members", "groups_by_height")

    def __init__(
        self,
        members: Collection[OfficeId],
        next_epoch: NextEpoch | None = None,
        offices: Mapping[OfficeId, int] = MappingProxyType({}),
    ) -> None:
        self._next_epoch = next_epoch
        self._power = dict.fromkeys(members, 1) | dict(offices)
        self._has_equal_power = set(self._power.values()) <= {1}
        self._enacted: set[tuple[Height, str]] = set()
        self.groups_by_height: list[tuple[Height, VoterGroups]] = [(0, (frozenset(members),))]
        """Each set of voters with its first height; newest last."""
        self.all_time_members = frozenset(members)
        """Present and former members."""

    def apply_decision(self, event: DecisionEnacted) -> None:
        """Apply a decision once, although every office reports it."""
        if self._next_epoch is None or event.obstacle or event.kind not in {"admit-office", "expel-office"}:
            return
        if (event.height, event.motion) in self._enacted:
            return
        self._enacted.add((event.height, event.motion))

        _, current_groups = self.groups_by_height[-1]
        (members,) = current_groups
        affected_offices = {OfficeId(event.concerns)} & self._power.keys()
        self.all_time_members |= affected_offices
        members = members | affected_offices if event.kind == "admit-office" else members - affected_offices
        self.groups_by_height.append((self._next_epoch(event.height - 1), (members,)))

    def get_voters_at(self, height: Height) -> frozenset[OfficeId]:
        """Return the voters for the block at this height."""
        return find_groups_in_force(self.groups_by_height, height)[0]

    def sum_power(self, offices: Collection[OfficeId]) -> int:
        """Return the total voting power of these distinct offices."""
        if self._has_equal_power:
            return len(offices)
        return sum(self._power.get(office, 1) for office in offices)


def build_voters(scenario: Scenario) -> VoterHistory:
    """Build the voters at the start of the scenario."""
    consensus = scenario.consensus
    non_validators = scenario.governance.constitution.non_validators
    powers = {
        office.code: consensus.power_of(office) for office in scenario.offices if office.code not in non_validators
    }
    return VoterHistory(consensus.validators, next_epoch_of(consensus.settings), powers)


def find_groups_in_force(history: list[tuple[Height, VoterGroups]], height: Height) -> VoterGroups:
    """Find the newest voter groups in force at this height, or the oldest if the height precedes them all."""
    from_height, groups = history[-1]
    if from_height <= height:  # fast path: the usual case
        return groups
    for from_height, groups in reversed(history):
        if from_height <= height:
            return groups
    return history[0][1]
