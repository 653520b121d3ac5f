"""Choose the world for a transport: simulated, live in one process, or live with one process per office.

All worlds write the same kind of trace. Live runs use real disks and clocks, so they cannot play every fault; such a
scenario is refused before it starts (E607).
"""

from collections.abc import Callable, Mapping
from dataclasses import replace
from fractions import Fraction
from functools import partial
from pkgutil import resolve_name
from typing import TYPE_CHECKING, Any, Final, Literal, Protocol, assert_never

from msgspec import Struct

from ipchain.errors import UsageError, require_linux
from ipchain.identity.keys import Verifier
from ipchain.names import Micros, OfficeId
from ipchain.office.messages import BlockRecord
from ipchain.problems import Position, Problem, ScenarioError, Source
from ipchain.scenario.model import Scenario
from ipchain.scenario.parts import ledgers_of, refuse_simulated_only
from ipchain.scenario.sections.steps import NewStore, Refound
from ipchain.scenario_driver.office_setup import Signatures
from ipchain.structs import replaceable
from ipchain.trace import Listeners, Trace
from ipchain.trace.lateness import Lateness

if TYPE_CHECKING:
    from ipchain.simulation.world import Noise

Transport = Literal["simulated", "memory", "mqtt", "mqtts"]
"""`mqtts` is `mqtt` with TLS and a certificate for every office."""

BY_PROCESSES: Final = ("mqtt", "mqtts")
"""Transports between offices that are processes."""

MOST_PROCESSES: Final = 128
"""Offices and relayers of several ledgers. The run holds five descriptors for each, and 1,024 is the usual limit."""

Speed = Fraction | Literal["max"]
"""Scenario seconds per real second; `max` skips all idle time."""

Watchers = Callable[[Scenario, Verifier], tuple[Listeners, ...]]
"""Creates the listeners of one ledger once its keys are known."""


@replaceable
class LiveRun(Struct, frozen=True):
    """Transport, speed and lateness of a live run."""

    transport: Transport
    speed: Speed
    lateness: Lateness


class Playable(Protocol):
    """One run of one scenario. With several ledgers, its trace is what happened between them."""

    @property
    def trace(self) -> Trace:
        """The events in time order, ending with `RunEnded`."""
        ...

    @property
    def lateness(self) -> Lateness | None:
        """How late the run was so far; None for a simulated one."""
        ...

    def listen(self, listeners: Listeners) -> None:
        """Add listeners that get events as soon as they are known. Those of other processes enter `trace` later."""
        ...

    def run(self, progress: Callable[[Micros], None] | None = None) -> None:
        """Play it once, to its end or until it is interrupted. `progress` may raise StopRun."""
        ...


class PlayedWorld(Playable, Protocol):
    """The run of one ledger."""

    def ledgers(self) -> Mapping[OfficeId, tuple[BlockRecord, ...]]:
        """Each office's own copy of the ledger."""
        ...


def budget_us(scenario: Scenario, transport: Transport, speed: Speed) -> Micros | None:
    """The real-time limit of a run: the scenario's budget, plus the waiting time of a live run."""
    own = scenario.budget.wall_time_us
    if own is None or transport == "simulated" or speed == "max":
        return own
    return own + round(scenario.duration_us / speed)


def worlds_for(
    transport: Transport,
    scenario: Scenario,
    *,
    watchers: Watchers,
    signatures: Signatures,
    keep_messages: bool,
    speed: Speed,
) -> tuple[Playable, Mapping[str, PlayedWorld]]:
    """What to run on this transport, and the world of each ledger in it. A single ledger is run itself and has no name.

    `speed` applies to live worlds, where processing costs are real.
    """
    options: dict[str, Any] = {"keep_messages": keep_messages}
    match transport:
        case "simulated":
            options |= {"signatures": signatures, "noise": noise_for if scenario.ledgers else noise_for(scenario)}
        case "memory":
            from ipchain.live.in_process.event_loop import RunTimeLoop  # noqa: PLC0415 - asyncio, which few runs need

            new_loop = partial(RunTimeLoop, skipping=speed == "max")
            options |= {
                "signatures": signatures,
                "speed": Fraction(1) if speed == "max" else speed,
                "new_loop": new_loop,
            }
        case "mqtt" | "mqtts":
            require_linux(f"the transport '{transport}'")
            options |= {"speed": _speed_of_processes(speed), "secured": transport == "mqtts"}
            _check_number_of_processes(scenario)
        case _:
            assert_never(transport)
    one, several = _WORLDS[transport]
    if scenario.ledgers:
        ecosystem = resolve_name(several)(_as_played(scenario, transport), watchers=watchers, **options)
        return ecosystem, ecosystem.worlds
    world = resolve_name(one)(_as_played(scenario, transport), watchers=partial(watchers, scenario), **options)
    return world, {scenario.ledger: world}


_PROCESSES: Final = ("ipchain.live.processes.world:ProcessWorld", "ipchain.live.processes.ecosystem:ProcessEcosystem")
_WORLDS: Final[Mapping[Transport, tuple[str, str]]] = {
    "simulated": ("ipchain.simulation.world:SimulatedWorld", "ipchain.ecosystem.simulated:SimulatedEcosystem"),
    "memory": ("ipchain.live.in_process.world:InProcessWorld", "ipchain.live.in_process.ecosystem:InProcessEcosystem"),
    "mqtt": _PROCESSES,
    "mqtts": _PROCESSES,
}
"""The classes for one ledger and for several. A run imports only its own."""


def _as_played(scenario: Scenario, transport: Transport) -> Scenario:
    if transport == "simulated":
        return scenario
    return replace(scenario, costs=None, network=replace(scenario.network, handling_us=0, processing_us=0))


def _speed_of_processes(speed: Speed) -> Fraction:
    if speed == "max":
        raise UsageError("separate processes cannot skip idle time; let the speed be a number")
    return speed


def _check_number_of_processes(scenario: Scenario) -> None:
    offices = sum(len(ledger.offices) for ledger in scenario.ledgers)
    relayers = sum(link.relayers for link in scenario.links)
    if offices + relayers > MOST_PROCESSES:
        raise UsageError(
            f"'{scenario.name}' needs {offices} processes for offices and {relayers} for relayers, and a run may have "
            f"{MOST_PROCESSES}; play it with '--transport memory'"
        )


def noise_for(scenario: Scenario) -> "Noise | None":
    """What garbles messages in a simulation; None where no fault does."""
    if not any(fault.kind == "garble" for fault in scenario.faults):
        return None
    from ipchain.node.wire.garbling import Garbling  # noqa: PLC0415 - the wire, which few simulations need

    return Garbling(scenario)


def check_plays_live(scenario: Scenario, *, has_bytes: bool) -> None:
    """Raises ScenarioError with every fault and step of the scenario that this live run cannot play.

    `has_bytes`: messages travel as frames, so that some of them can be changed.
    """
    problems = [
        _problem(scenario, "fault", fault.id, fault.kind, fault.line)
        for fault in scenario.faults
        if fault.is_simulated_only or (fault.kind == "garble" and not has_bytes)
    ]
    problems += [
        _problem(scenario, "step", step.id, step.verb, step.line)
        for step in scenario.steps
        if isinstance(step.act, NewStore | Refound)
    ]
    if problems:
        raise ScenarioError(problems)
    for ledger in ledgers_of(scenario):
        refuse_simulated_only(ledger)


def _problem(scenario: Scenario, what: str, name: str, kind: str, line: int) -> Problem:
    source = Source.of(scenario.path, scenario.source.decode("utf-8", "replace"))
    text = source.lines[line - 1] if 0 < line <= len(source.lines) else ""
    begins = len(text) - len(text.lstrip(" -"))
    spot = Position(source, line, begins + 1, max(1, len(text) - begins))
    said = f"the {what} '{name}' ({kind}) cannot be played by this live run"
    said += "; the emergency clause is simulated only" if kind == "refound" else ""
    return Problem("E607", spot, said, f"leave out '--transport', or take the {what} away")
