"""Derives which validators can commit, and how many may be Byzantine, independently of `ipchain.consensus`.

A checker that used the protocols' own formulas would agree with their bugs. Only a plugin's formulas are taken over,
because they are its specification.

Sources: Raft paper, section 5.2; PBFT and HotStuff papers, section 3; Tendermint paper, section 2.1; for authority
rotation, Aura's rolling finality and the MultiChain white paper's mining diversity.
"""

from collections.abc import Collection, Mapping
from fractions import Fraction
from itertools import pairwise
from math import ceil, floor
from typing import Final

from msgspec import Struct

from ipchain.consensus.authority.settings import AuthoritySettings
from ipchain.consensus.catalogue import MODELS, next_epoch_of
from ipchain.consensus.plugin_model import PluginSettings
from ipchain.foundation.names import Height, Micros, OfficeId
from ipchain.foundation.trace import DecisionEnacted, Event, Refounded
from ipchain.scenario.model import Scenario
from ipchain.scenario.sections.consensus import Consensus


def compute_quorum(model: str, total_power: int) -> int:
    """Compute the voting power that a block needs under this protocol. Without weights, each validator has 1."""
    match model:
        case "hub":
            return 1
        case "raft" | "authority":
            return _count_above(Fraction(total_power, 2))
        case "pbft" | "hotstuff":
            # Two quorums of q share 2q - n validators, which must be more than the f Byzantine ones.
            return _count_above(Fraction(total_power + _count_below_a_third(total_power), 2))
        case "tendermint":
            return _count_above(Fraction(2 * total_power, 3))
        case _:
            return MODELS[model].quorum(total_power)


def count_restart_peers(consensus: Consensus, office_count: int) -> int:
    """Count the peers that suffice for a restart: a majority with the office, or more for a plugin's small quorum."""
    peer_count = office_count // 2
    if isinstance(consensus.settings, PluginSettings):
        return max(peer_count, MODELS[consensus.protocol].restart_quorum(office_count))
    return peer_count


def _compute_byzantine_bound(model: str, total_power: int) -> int | None:
    """Compute the most voting power that may be Byzantine. Return None if the protocol trusts every office."""
    if model in {"hub", "raft", "authority"}:
        return None
    if model in {"pbft", "hotstuff", "tendermint"}:
        return _count_below_a_third(total_power)
    plugin = MODELS[model]
    return plugin.tolerated(total_power) if plugin.trust == "may lie" else None


def _count_above(limit: Fraction) -> int:
    return floor(limit) + 1


def _count_below_a_third(total: int) -> int:
    return ceil(Fraction(total, 3)) - 1


class ValidatorSet(Struct, frozen=True):
    """The validators of a ledger at one time, with their voting power.

    A block needs the power `quorum`, at least `min_running` validators, and the `hub` if there is one.
    `byzantine_bound` is the most power that may be Byzantine, or None if the protocol trusts every office.
    """

    powers: Mapping[OfficeId, int]
    quorum: int
    min_running: int
    hub: OfficeId | None
    byzantine_bound: int | None

    def is_live(self, down: Collection[OfficeId]) -> bool:
        """Return whether the validators can commit without these offices."""
        running_powers = [power for office, power in self.powers.items() if office not in down]
        return self.hub not in down and len(running_powers) >= self.min_running and sum(running_powers) >= self.quorum

    def is_safe(self, byzantine: Collection[OfficeId]) -> bool:
        """Return whether the protocol promises safety with these Byzantine offices."""
        if self.byzantine_bound is None:
            return not byzantine
        return sum(power for office, power in self.powers.items() if office in byzantine) <= self.byzantine_bound

    def count_tolerated_byzantine(self) -> int:
        """Count how many validators may be Byzantine, even if they are the strongest."""
        strongest_first = sorted(self.powers, key=self.powers.__getitem__, reverse=True)
        return sum(self.is_safe(strongest_first[: index + 1]) for index in range(len(strongest_first)))


def _build_validator_set(consensus: Consensus, powers: Mapping[OfficeId, int], leader: OfficeId | None) -> ValidatorSet:
    model = consensus.protocol
    count = len(powers)
    total_power = sum(powers.values())
    quorum = compute_quorum(model, total_power)

    has_hub = model == "hub"
    min_running = 1
    if isinstance(consensus.settings, AuthoritySettings):
        min_running = ceil(consensus.settings.spacing * count)
    elif isinstance(consensus.settings, PluginSettings):
        tolerated = MODELS[model].tolerated(count)
        has_hub = quorum == 1 and not tolerated
        min_running = 1 if has_hub else count - tolerated  # its author promises no more, even if a quorum is left

    hub = (leader or min(powers)) if has_hub and count > 1 else None
    return ValidatorSet(powers, quorum, min_running, hub, _compute_byzantine_bound(model, total_power))


class ValidatorTracker:
    """Follows the validators of one ledger. A change counts from the moment at which the first office enacts it."""

    watches: Final[tuple[type[Event], ...]] = (DecisionEnacted, Refounded)

    def __init__(self, scenario: Scenario) -> None:
        self._consensus = scenario.consensus
        self._powers = {office.code: self._consensus.power_of(office) for office in scenario.offices}
        self._non_validators = scenario.governance.constitution.non_validators
        self._leader = self._consensus.settings.first_leader
        self._next_epoch = next_epoch_of(self._consensus.settings)
        self._base_height: Height = 0
        """The height of the last refounding, from which a protocol counts its blocks anew."""
        self._applied_changes: set[str] = set()
        self._epochs: list[tuple[Height, ValidatorSet]] = []
        """Each set of validators, with the first block that it commits."""
        self._begin_epoch(0, self._consensus.validators)

    @property
    def current(self) -> ValidatorSet:
        """The validators after the last change."""
        _, validators = self._epochs[-1]
        return validators

    def is_live(self, down: Collection[OfficeId], height: Height) -> bool:
        """Return whether a ledger of this height keeps committing without the offices `down`.

        After a change, the old validators must still commit the last blocks of their epoch.
        """
        for (_, validators), (next_first_height, _) in pairwise(self._epochs):
            if next_first_height > height + 1 and not validators.is_live(down):
                return False
        return self.current.is_live(down)

    def is_always_safe(self, byzantine: Collection[OfficeId]) -> bool:
        """Return whether every set of validators so far is safe with these Byzantine offices."""
        return all(validators.is_safe(byzantine) for _, validators in self._epochs)

    def observe(self, _now: Micros, event: Event) -> None:
        """Apply a change of the validators once, although every office reports it."""
        if isinstance(event, Refounded) and event.step not in self._applied_changes:
            self._applied_changes.add(event.step)
            self._leader = event.by
            self._base_height = event.last_block + 1
            self._epochs = [(0, validators) for _, validators in self._epochs]  # none has blocks left to commit
            self._begin_epoch(0, event.members)
        elif isinstance(event, DecisionEnacted) and not event.obstacle and event.motion not in self._applied_changes:
            self._applied_changes.add(event.motion)
            if event.kind in {"admit-office", "expel-office"}:
                self._change_membership(event)

    def _change_membership(self, event: DecisionEnacted) -> None:
        office = OfficeId(event.concerns)
        if self._next_epoch is None or office not in self._powers or office in self._non_validators:
            return
        offices = set(self.current.powers) - {office}
        if event.kind == "admit-office":
            offices.add(office)
        if offices:  # the last validator cannot leave
            self._begin_epoch(self._base_height + self._next_epoch(event.height - 1 - self._base_height), offices)

    def _begin_epoch(self, first_height: Height, offices: Collection[OfficeId]) -> None:
        powers = {office: self._powers.get(office, 1) for office in sorted(offices)}
        self._epochs.append((first_height, _build_validator_set(self._consensus, powers, self._leader)))
