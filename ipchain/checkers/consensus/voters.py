"""The voting members and their power at each height, derived from governance decisions.

Not here: Raft, whose members change step by step in each office's own log (`safety`).
"""

from collections.abc import Callable, Collection, Mapping
from types import MappingProxyType

from ipchain.consensus.catalogue import next_epoch_of
from ipchain.names import Height, OfficeId
from ipchain.scenario.model import Scenario
from ipchain.trace import DecisionEnacted

NextEpoch = Callable[[Height], Height]

Groups = tuple[frozenset[OfficeId], ...]
"""A quorum of each is needed: of the members, and while these change (Raft) of those before them."""


class Voters:
    """The members by height.

    `members` are the initial ones. `next_epoch` maps the height of a membership decision to the first block that the
    new members vote on; None if members never change. Only `offices` can become voters, with the power given there, or
    one.
    """

    __slots__ = ("_alike", "_enacted", "_next_epoch", "_power", "admitted", "by_height")

    def __init__(
        self,
        members: Collection[OfficeId],
        next_epoch: NextEpoch | None = None,
        offices: Mapping[OfficeId, int] = MappingProxyType({}),
    ) -> None:
        self._next_epoch = next_epoch
        self._power = dict.fromkeys(members, 1) | dict(offices)
        self._alike = set(self._power.values()) <= {1}
        self._enacted: set[tuple[Height, str]] = set()
        self.by_height: list[tuple[Height, Groups]] = [(0, (frozenset(members),))]
        """Each set of voters with its first height; newest last."""
        self.admitted = frozenset(members)
        """Present and former members."""

    def enact(self, event: DecisionEnacted) -> None:
        """Apply a decision once, although every office reports it."""
        if self._next_epoch is None or event.obstacle or event.kind not in {"admit-office", "expel-office"}:
            return
        if (event.height, event.motion) in self._enacted:
            return
        self._enacted.add((event.height, event.motion))
        ((members,),) = (self.by_height[-1][1],)
        concerned = {OfficeId(event.concerns)} & self._power.keys()
        self.admitted |= concerned
        members = members | concerned if event.kind == "admit-office" else members - concerned
        self.by_height.append((self._next_epoch(event.height - 1), (members,)))

    def at(self, height: Height) -> frozenset[OfficeId]:
        """The voters for the block at this height."""
        return in_force(self.by_height, height)[0]

    def power_of(self, offices: Collection[OfficeId]) -> int:
        """The total voting power of these distinct offices."""
        return len(offices) if self._alike else sum(self._power.get(office, 1) for office in offices)


def voters_of(scenario: Scenario) -> Voters:
    """The voters at the start of the scenario."""
    consensus, others = scenario.consensus, scenario.governance.constitution.non_validators
    powers = {office.code: consensus.power_of(office) for office in scenario.offices if office.code not in others}
    return Voters(consensus.members, next_epoch_of(consensus.settings), powers)


def in_force(known: list[tuple[Height, Groups]], height: Height) -> Groups:
    """The newest that is in force at this height; before all of them, the first."""
    newest = known[-1]
    if newest[0] <= height:
        return newest[1]
    return next((groups for from_height, groups in reversed(known) if from_height <= height), known[0][1])
