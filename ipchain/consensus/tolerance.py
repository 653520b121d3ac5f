"""Decides whether a ledger tolerates a given set of faulty offices.

`FaultTolerance.assess` is the only rule, and every count, such as "any two offices may crash", derives from it.
Crashes and partitions can cost liveness, but never safety (PBFT paper, section 3; Raft paper, section 5.4).

Not here: the validators of a scenario and their changes during a run (`ipchain.scenario.tolerance`).
"""

from collections.abc import Callable, Collection, Mapping
from itertools import accumulate

from msgspec import Struct

from ipchain.consensus.authority.rotation import in_a_row
from ipchain.consensus.authority.settings import AuthoritySettings
from ipchain.consensus.catalogue import MODELS, Settings, model_of
from ipchain.consensus.plugin_model import PluginSettings
from ipchain.foundation.names import OfficeId


class Assessment(Struct, frozen=True):
    """What a protocol still guarantees despite some faulty offices.

    `is_live`: the other validators can commit blocks. `is_safe`: honest offices never commit conflicting blocks.
    """

    is_live: bool
    is_safe: bool


class FaultTolerance(Struct, frozen=True, kw_only=True):
    """The validators of a ledger at one time, and what its protocol demands of them.

    - `powers`: the voting power of each validator. `quorum`: the power that a block needs.
    - `byzantine_power`: the most power that Byzantine validators may hold. None if the protocol trusts every office.
    - `hub`: the office that orders all entries, if there is one.
    - `min_running`: how many validators must run, whatever their power.
    """

    powers: Mapping[OfficeId, int]
    quorum: int
    byzantine_power: int | None = None
    hub: OfficeId | None = None
    min_running: int = 1

    def assess(self, down: Collection[OfficeId] = (), byzantine: Collection[OfficeId] = ()) -> Assessment:
        """Assess the ledger while the offices `down` are crashed or cut off, and the `byzantine` ones may do anything.

        An office that is not a validator counts only if it is Byzantine under a protocol that trusts every office.
        """
        faulty = {*down, *byzantine}
        running = {office: power for office, power in self.powers.items() if office not in faulty}
        has_quorum = sum(running.values()) >= self.quorum and len(running) >= self.min_running
        is_live = has_quorum and self.hub not in faulty

        if self.byzantine_power is None:
            return Assessment(is_live, is_safe=not byzantine)
        byzantine_power = sum(power for office, power in self.powers.items() if office in byzantine)
        return Assessment(is_live, is_safe=byzantine_power <= self.byzantine_power)

    @property
    def total_power(self) -> int:
        """The voting power of all validators."""
        return sum(self.powers.values())

    @property
    def is_weighted(self) -> bool:
        """Whether the validators differ in voting power."""
        return len(set(self.powers.values())) > 1

    @property
    def ranking(self) -> tuple[OfficeId, ...]:
        """The validators, those whose failure harms most first: the hub, then by voting power, then by code."""
        return tuple(sorted(self.powers, key=lambda office: (office != self.hub, -self.powers[office], office)))

    @property
    def indispensable_offices(self) -> tuple[OfficeId, ...]:
        """The validators whose failure alone halts the ledger, sorted by code."""
        return tuple(office for office in sorted(self.powers) if not self.assess(down=(office,)).is_live)

    @property
    def max_down(self) -> int:
        """How many validators, whichever they are, may be down while the others still commit."""
        return self._count_tolerated(lambda offices: self.assess(down=offices).is_live)

    @property
    def max_byzantine(self) -> int:
        """How many validators, whichever they are, may be Byzantine without a loss of safety."""
        return self._count_tolerated(lambda offices: self.assess(byzantine=offices).is_safe)

    @property
    def max_faulty(self) -> int:
        """The f of the papers: how many validators may fail in the worst way that the protocol is designed for."""
        if self.byzantine_power is None:
            return self.max_down
        return min(self.max_down, self.max_byzantine)

    @property
    def min_to_halt(self) -> int:
        """The fewest validators whose failure halts the ledger."""
        return self.max_down + 1

    @property
    def min_to_commit(self) -> int:
        """The fewest validators that hold a quorum."""
        return self._count_to_reach(self.quorum)

    @property
    def min_to_fork(self) -> int:
        """The fewest Byzantine validators that can complete two conflicting quorums; 1 if the protocol trusts them.

        Two quorums share at least 2 quorum - n of the power (PBFT paper, section 3).
        """
        if self.byzantine_power is None:
            return 1
        return self._count_to_reach(2 * self.quorum - self.total_power)

    def _count_tolerated(self, is_tolerated: Callable[[Collection[OfficeId]], bool]) -> int:
        """Count how many validators may fail in the worst case, which is the order of `ranking`."""
        faulty: set[OfficeId] = set()
        for office in self.ranking:
            if not is_tolerated(faulty | {office}):
                break
            faulty.add(office)
        return len(faulty)

    def _count_to_reach(self, power: int) -> int:
        """Count the fewest validators, but at least one, that together have this voting power."""
        subtotals = accumulate(sorted(self.powers.values(), reverse=True))
        return sum(subtotal < power for subtotal in subtotals) + 1


def build_tolerance(settings: Settings, powers: Mapping[OfficeId, int]) -> FaultTolerance:
    """Build the fault tolerance of the protocol with these settings, for validators with these voting powers."""
    model = model_of(settings)
    count = len(powers)
    total_power = sum(powers.values())

    hub = None
    min_running = 1
    if model.rests_on_one(count) and not model.tolerated(count):
        hub = settings.first_leader or min(powers)
    elif isinstance(settings, AuthoritySettings):
        min_running = in_a_row(count, settings.spacing)
    elif isinstance(settings, PluginSettings):
        min_running = count - model.tolerated(count)  # its author promises no more, even if a quorum is left

    return FaultTolerance(
        powers=powers,
        quorum=model.quorum(total_power),
        byzantine_power=model.tolerated(total_power) if model.trust == "may lie" else None,
        hub=hub,
        min_running=min_running,
    )


def build_unweighted_tolerance(model: str, validator_count: int, settings: Settings | None = None) -> FaultTolerance:
    """Build the fault tolerance of so many anonymous validators with one vote each. Only its counts have a meaning."""
    settings = settings or MODELS[model].settings()
    offices = [OfficeId(str(number)) for number in range(validator_count)]
    if settings.first_leader:
        offices[0] = settings.first_leader
    return build_tolerance(settings, dict.fromkeys(offices, 1))
