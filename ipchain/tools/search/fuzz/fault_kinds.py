"""Draw the faults of a schedule, which is a random scenario of the fuzzer. Its phase of faults is called the storm.

Each schedule first draws which kinds are enabled and how many faults it has (swarm testing, Groce et al. 2012), because
a mix of all kinds hides bugs that one kind alone exposes. The kinds come from `scenario.driver.random_faults`, with
times scaled to the consortium's timeouts.

The faults that remain after the storm are drawn in `schedule`.
"""

from collections.abc import Callable, Mapping
from fractions import Fraction
from typing import Final, get_args

from msgspec import Struct
from msgspec.structs import replace

from ipchain.foundation.names import MILLISECOND, SECOND, Micros, OfficeId
from ipchain.foundation.random_streams import RandomStream
from ipchain.scenario.driver.random_faults import FAULT_DRAWERS
from ipchain.scenario.sections.faults import (
    Busy,
    ClockSkew,
    Crash,
    CrashBoundary,
    DiskFault,
    Fault,
    FaultDetails,
    FaultKind,
    FullDisk,
    Latency,
    MessageFault,
    Partition,
    Pause,
    RelayFault,
    RelayFaultMode,
    Target,
    TargetRole,
)
from ipchain.scenario.sections.ledgers import LedgerLink
from ipchain.tools.search.fuzz.tuning import ConsortiumTiming

_MAX_FAULTS: Final = 30
_MAX_SILENCES: Final = 40
_MIN_DURATION_US: Final[Micros] = 20 * MILLISECOND
_MAX_DURATION_US: Final[Micros] = 2 * SECOND


class FaultTargets(Struct, frozen=True):
    """The offices that faults can hit, how many may be down at once, and the consortium's timing."""

    offices: tuple[OfficeId, ...]
    max_down_count: int
    timing: ConsortiumTiming


def draw_storm(rng: RandomStream, fault_targets: FaultTargets, until_us: Micros) -> tuple[Fault, ...]:
    """Draw random faults that begin and end between 0 and `until_us`."""
    kinds = rng.sample(FAULT_KINDS, rng.between(1, len(FAULT_KINDS)))
    faults: list[Fault] = []
    for number in range(rng.between(3, _MAX_FAULTS)):
        kind = rng.choose(kinds)
        start_us = rng.below(until_us - _MIN_DURATION_US)
        max_duration_us = rng.choose(
            (fault_targets.timing.timeout_us, 4 * fault_targets.timing.timeout_us, _MAX_DURATION_US)
        )
        duration_us = rng.between(_MIN_DURATION_US, max(_MIN_DURATION_US, max_duration_us))
        details = _draw_details(kind, rng, fault_targets)
        name = f"{kind}-{number}".replace("_", "-")  # an id has no underscore
        faults.append(build_fault(name, kind, details, start_us, min(duration_us, until_us - start_us)))

    if rng.happens(1, 3):
        faults += _draw_leader_failures(rng, fault_targets, until_us)
    return tuple(faults)


def draw_total_outages(rng: RandomStream, pace: ConsortiumTiming, until_us: Micros) -> tuple[Fault, ...]:
    """Draw repeated total outages of about one message delay.

    They drop all copies of a message that is sent only once.
    """
    faults: list[Fault] = []
    start_us = rng.below(until_us // 2)
    while len(faults) < _MAX_SILENCES:
        duration_us = rng.between(pace.timeout_us // 20, pace.timeout_us // 5)
        if start_us + duration_us >= until_us:
            break
        faults.append(build_fault(f"silence-{len(faults)}", "loss", MessageFault(Fraction(1)), start_us, duration_us))
        start_us += duration_us + rng.between(pace.timeout_us // 10, pace.timeout_us // 2)
    return tuple(faults)


def draw_slow_disks(rng: RandomStream, fault_targets: FaultTargets, until_us: Micros) -> tuple[Fault, ...]:
    """Draw one to three periods with slow disks, so that other faults strike while records wait for their sync."""
    faults = []
    for number in range(rng.between(1, 3)):
        start_us = rng.below(until_us - _MIN_DURATION_US)
        duration_us = rng.between(_MIN_DURATION_US, until_us - start_us)
        details = DiskFault(_draw_target(rng, fault_targets), "slow")
        faults.append(build_fault(f"slow-disk-{number}", "disk", details, start_us, duration_us))
    return tuple(faults)


def draw_relay_fault(rng: RandomStream, link: LedgerLink) -> RelayFault:
    """Draw a misbehaviour of some or all relayers of a link. None of these needs an office's key."""
    misbehaviour: RelayFaultMode = rng.choose(("silent", "slow", "slow", "repeating", "forging"))
    relayer_count = rng.choose((None, rng.between(1, link.relayers)))  # None means all
    details = RelayFault(link.id, misbehaviour, relayer_count)
    if misbehaviour == "slow":
        return replace(details, delay_us=rng.between(1, 25) * SECOND)
    return details


def build_fault(name: str, kind: FaultKind, details: FaultDetails, from_us: Micros, for_us: Micros) -> Fault:
    """Build a fault that begins at `from_us` and lasts `for_us`."""
    return Fault(name, kind, details, from_us, None, for_us, "", 0)


_LEADER_FAULTS: Final[tuple[tuple[FaultKind, FaultDetails], ...]] = (
    ("crash", Crash(TargetRole("leader"))),
    ("partition", Partition(isolate=TargetRole("leader"))),
    ("pause", Pause(TargetRole("leader"))),
)


def _draw_leader_failures(rng: RandomStream, fault_targets: FaultTargets, until_us: Micros) -> list[Fault]:
    """Draw short failures of one leader after another, which force elections in quick succession."""
    faults: list[Fault] = []
    timeout_us = fault_targets.timing.timeout_us
    start_us = rng.below(until_us // 2)
    for number in range(rng.between(3, 8)):
        start_us += rng.between(timeout_us // 2, 4 * timeout_us)
        duration_us = rng.between(timeout_us // 2, 6 * timeout_us)
        if start_us + duration_us >= until_us:
            break
        kind, details = rng.choose(_LEADER_FAULTS)
        faults.append(build_fault(f"hunt-{number}", kind, details, start_us, duration_us))
    return faults


def _draw_target(rng: RandomStream, fault_targets: FaultTargets) -> Target:
    """Draw whom a fault hits: the leader, a tolerated number of offices, any number of them, or all."""
    roll = rng.below(10)
    if roll < 4:
        return TargetRole("leader")
    if roll < 8:
        return tuple(sorted(rng.sample(fault_targets.offices, rng.between(1, max(1, fault_targets.max_down_count)))))
    if roll == 8:
        return tuple(sorted(rng.sample(fault_targets.offices, rng.between(1, len(fault_targets.offices)))))
    return fault_targets.offices


def _draw_crash(rng: RandomStream, fault_targets: FaultTargets) -> FaultDetails:
    """Draw a crash, which is immediate or at a crash point."""
    crash_points: tuple[CrashBoundary, ...] = get_args(CrashBoundary)
    target = _draw_target(rng, fault_targets)
    crash_point = rng.choose(crash_points) if rng.happens(1, 2) else None
    return Crash(target, crash_point)


def _draw_skew(rng: RandomStream, fault_targets: FaultTargets) -> FaultDetails:
    """Draw a frozen, coarse or offset clock."""
    roll = rng.below(4)
    target = _draw_target(rng, fault_targets)
    if roll == 0:
        return ClockSkew(target, is_frozen=True)
    if roll == 1:
        return ClockSkew(target, coarse_us=fault_targets.timing.timeout_us)

    max_offset_ms = fault_targets.timing.timeout_us // (2 * MILLISECOND)
    offset_us = rng.between(1, max_offset_ms) * MILLISECOND * rng.choose((-1, 1))
    drift_ppm = rng.choose((0, 50_000, -50_000))
    return ClockSkew(target, offset_us, drift_ppm)


def _draw_busy(rng: RandomStream, fault_targets: FaultTargets) -> Busy:
    """Make one office slow enough to build a backlog, but one that clears soon after the storm."""
    return Busy((rng.choose(fault_targets.offices),), rng.between(1, max(1, fault_targets.timing.delay_us // 10)))


_FUZZER_GENERATORS: Final[Mapping[FaultKind, Callable[[RandomStream, FaultTargets], FaultDetails]]] = {
    "crash": _draw_crash,
    "pause": lambda rng, fault_targets: Pause(_draw_target(rng, fault_targets)),
    "busy": _draw_busy,
    # Data loss is permanent, and would keep the office out of the healthy core.
    "disk": lambda rng, fault_targets: FullDisk(_draw_target(rng, fault_targets)),
    "clock_skew": _draw_skew,
}
"""Kinds that are drawn differently than in written scenarios: harsher, or ending in time."""

FAULT_KINDS: Final[tuple[FaultKind, ...]] = (
    "partition", "crash", "pause", "latency", "loss", "duplicate", "reorder", "clog", "busy", "clock_skew", "disk",
)  # fmt: skip
"""The kinds that the fuzzer draws. They are pinned, because a further kind would change every released schedule."""


def _draw_details(kind: FaultKind, rng: RandomStream, fault_targets: FaultTargets) -> FaultDetails:
    if kind in _FUZZER_GENERATORS:
        return _FUZZER_GENERATORS[kind](rng, fault_targets)
    return _scale_to_pace(
        kind, FAULT_DRAWERS[kind](rng, fault_targets.offices, fault_targets.max_down_count), fault_targets.timing
    )


def _scale_to_pace(kind: FaultKind, details: FaultDetails, pace: ConsortiumTiming) -> FaultDetails:
    """Scale the times of a fault from a leader timeout of one second to the timeout of `pace`."""

    def scale(length_us: Micros) -> Micros:
        return -(-length_us * pace.timeout_us // SECOND)

    match details:
        case Partition():
            return replace(details, every_us=scale(details.every_us))
        case Latency():
            return replace(details, plus_us=scale(details.plus_us))
        case MessageFault():
            spread_us = details.spread_us if kind == "loss" else scale(details.spread_us)
            return replace(details, spread_us=spread_us, burst_us=scale(details.burst_us))
        case _:
            return details
