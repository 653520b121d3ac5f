"""The faults of a random schedule: single kinds, and a few patterns of several faults.

Each schedule first draws which kinds are enabled and how many faults it has (swarm testing, Groce et al. 2012), because
a mix of all kinds hides bugs that one kind alone exposes. The kinds come from `scenario_driver.random_faults`, with
times scaled to the consortium's timeouts.

Not here: the faults that remain afterwards (`schedule`).
"""

from collections.abc import Callable, Mapping
from fractions import Fraction
from typing import Final, get_args

from msgspec import Struct
from msgspec.structs import replace

from ipchain.names import MILLISECOND, SECOND, Micros, OfficeId
from ipchain.random_streams import RandomStream
from ipchain.scenario.sections.faults import (
    Boundary,
    Busy,
    Crash,
    Fault,
    FaultDetails,
    FaultKind,
    FullDisk,
    MessageFault,
    Partition,
    Pause,
    RelayFault,
    RelayTrouble,
    Skew,
    Slow,
    Target,
    TargetRole,
)
from ipchain.scenario.sections.ledgers import LedgerLink
from ipchain.scenario_driver.random_faults import DRAWN
from ipchain.search.fuzz.tuning import Pace

_MOST: Final = 30
_MOST_SILENCES: Final = 40
_SHORTEST_US: Final[Micros] = 20 * MILLISECOND
_LONGEST_US: Final[Micros] = 2 * SECOND


class FaultTargets(Struct, frozen=True):
    """The offices that faults can hit, how many may be down at once, and the consortium's timing."""

    offices: tuple[OfficeId, ...]
    tolerated: int
    pace: Pace


def storm(chance: RandomStream, fault_targets: FaultTargets, until_us: Micros) -> tuple[Fault, ...]:
    """Random faults that begin and end between 0 and `until_us`."""
    kinds = chance.sample(KINDS, chance.between(1, len(KINDS)))
    faults: list[Fault] = []
    for number in range(chance.between(3, _MOST)):
        kind = chance.choose(kinds)
        begins = chance.below(until_us - _SHORTEST_US)
        longest = chance.choose((fault_targets.pace.timeout_us, 4 * fault_targets.pace.timeout_us, _LONGEST_US))
        lasts = chance.between(_SHORTEST_US, max(_SHORTEST_US, longest))
        what = _details(kind, chance, fault_targets)
        faults.append(fault(f"{kind}-{number}", kind, what, begins, min(lasts, until_us - begins)))
    if chance.happens(1, 3):
        faults += _leader_failures(chance, fault_targets, until_us)
    return tuple(faults)


def silences(chance: RandomStream, pace: Pace, until_us: Micros) -> tuple[Fault, ...]:
    """Repeated total outages of about one message delay.

    They drop all copies of a message that is sent only once.
    """
    faults: list[Fault] = []
    begins = chance.below(until_us // 2)
    while len(faults) < _MOST_SILENCES:
        lasts = chance.between(pace.timeout_us // 20, pace.timeout_us // 5)
        if begins + lasts >= until_us:
            break
        faults.append(fault(f"silence-{len(faults)}", "lose", MessageFault(Fraction(1)), begins, lasts))
        begins += lasts + chance.between(pace.timeout_us // 10, pace.timeout_us // 2)
    return tuple(faults)


def relay_trouble(chance: RandomStream, link: LedgerLink) -> RelayFault:
    """What some or all relayers of a link do wrong, without any office's key."""
    how: RelayTrouble = chance.choose(("silent", "slow", "slow", "repeating", "forging"))
    fault = RelayFault(link.id, how, chance.choose((None, chance.between(1, link.relayers))))
    return replace(fault, delay_us=chance.between(1, 25) * SECOND) if how == "slow" else fault


def fault(name: str, kind: FaultKind, what: FaultDetails, from_us: Micros, for_us: Micros) -> Fault:
    """A fault between two moments."""
    return Fault(name, kind, what, from_us, None, for_us, "", 0)


_HUNT: Final[tuple[tuple[FaultKind, FaultDetails], ...]] = (
    ("crash", Crash(TargetRole("leader"))),
    ("partition", Partition(isolate=TargetRole("leader"))),
    ("pause", Pause(TargetRole("leader"))),
)


def _leader_failures(chance: RandomStream, fault_targets: FaultTargets, until_us: Micros) -> list[Fault]:
    """One leader after the other stops or is cut off, each for a short while: elections in quick succession."""
    faults: list[Fault] = []
    timeout = fault_targets.pace.timeout_us
    begins = chance.below(until_us // 2)
    for number in range(chance.between(3, 8)):
        begins += chance.between(timeout // 2, 4 * timeout)
        lasts = chance.between(timeout // 2, 6 * timeout)
        if begins + lasts >= until_us:
            break
        kind, what = chance.choose(_HUNT)
        faults.append(fault(f"hunt-{number}", kind, what, begins, lasts))
    return faults


def _some(chance: RandomStream, fault_targets: FaultTargets) -> Target:
    """The targets: the leader, a tolerated number of offices, sometimes more, or all."""
    roll = chance.below(10)
    if roll < 4:
        return TargetRole("leader")
    if roll < 8:
        return tuple(sorted(chance.sample(fault_targets.offices, chance.between(1, max(1, fault_targets.tolerated)))))
    if roll == 8:
        return tuple(sorted(chance.sample(fault_targets.offices, chance.between(1, len(fault_targets.offices)))))
    return fault_targets.offices


def _crash(chance: RandomStream, fault_targets: FaultTargets) -> FaultDetails:
    """A crash, immediate or at a crash point."""
    points: tuple[Boundary, ...] = get_args(Boundary)
    return Crash(_some(chance, fault_targets), chance.choose(points) if chance.happens(1, 2) else None)


def _skew(chance: RandomStream, fault_targets: FaultTargets) -> FaultDetails:
    """A fast clock needs twice its offset to recover, so the offset is small enough to end soon after the storm."""
    most_ms = fault_targets.pace.timeout_us // (2 * MILLISECOND)
    shape, target = chance.below(4), _some(chance, fault_targets)
    if shape == 0:
        return Skew(target, is_frozen=True)
    if shape == 1:
        return Skew(target, coarse_us=fault_targets.pace.timeout_us)
    return Skew(
        target, chance.between(1, most_ms) * MILLISECOND * chance.choose((-1, 1)), chance.choose((0, 50_000, -50_000))
    )


def _busy(chance: RandomStream, fault_targets: FaultTargets) -> Busy:
    """Slow enough to build a backlog, but one that clears soon after the storm."""
    return Busy((chance.choose(fault_targets.offices),), chance.between(1, max(1, fault_targets.pace.delay_us // 10)))


_OWN: Final[Mapping[FaultKind, Callable[[RandomStream, FaultTargets], FaultDetails]]] = {
    "crash": _crash,
    "pause": lambda chance, fault_targets: Pause(_some(chance, fault_targets)),
    "busy": _busy,
    # Data loss is permanent, and would keep the office out of the healthy core.
    "disk": lambda chance, fault_targets: FullDisk(_some(chance, fault_targets)),
    "skew": _skew,
}
"""Kinds that are drawn differently than in written scenarios: harsher, or ending in time."""

KINDS: Final = tuple(DRAWN)
"""Every kind of fault that can be drawn."""


def _details(kind: FaultKind, chance: RandomStream, fault_targets: FaultTargets) -> FaultDetails:
    if kind in _OWN:
        return _OWN[kind](chance, fault_targets)
    return _scaled(kind, DRAWN[kind](chance, fault_targets.offices, fault_targets.tolerated), fault_targets.pace)


def _scaled(kind: FaultKind, what: FaultDetails, pace: Pace) -> FaultDetails:
    """The same fault, scaled from a leader timeout of one second to this one."""

    def quick(length_us: Micros) -> Micros:
        return -(-length_us * pace.timeout_us // SECOND)

    match what:
        case Partition():
            return replace(what, every_us=quick(what.every_us))
        case Slow():
            return replace(what, plus_us=quick(what.plus_us))
        case MessageFault():
            spread_us = what.spread_us if kind == "lose" else quick(what.spread_us)
            return replace(what, spread_us=spread_us, burst_us=quick(what.burst_us))
        case _:
            return what
