"""Simulate protocol cores alone: real replicas and the real network model, without offices.

Published measurements need thousands of elections or decisions. Registers, law and signed entries would only cost time,
so each core gets a minimal mempool and ledger (`seats`).

A machine keeps the contract of `consensus.core` as `node.host` does: it takes inputs while its disk writes, and
external effects wait until earlier records are durable.
"""

from collections.abc import Callable, Mapping, Sequence
from types import MappingProxyType
from typing import Final

from ipchain.consensus.core import (
    NOTHING,
    Broadcast,
    CancelTimer,
    Commit,
    Core,
    Effect,
    Message,
    Observe,
    Persist,
    Record,
    Send,
    SetTimer,
)
from ipchain.encoding import size_bytes
from ipchain.names import Micros, OfficeId
from ipchain.scenario_driver.network import Network
from ipchain.simulation.scheduler import Scheduler, Stop
from ipchain.simulation.service_queue import Receiver, ServiceQueue
from ipchain.trace import NEVER

Outward = Commit | Observe | Send | Broadcast
"""Externally visible effects."""

Watch = Callable[[Micros, OfficeId, Outward, Sequence[Micros]], None]
"""Observes an office's effects, and the arrival times of messages. May raise `Stop`."""

Tamper = Callable[[Micros, OfficeId, OfficeId, Message], Message]
"""Returns the message to deliver: the original, or a liar's replacement."""

WriteTime = Callable[[OfficeId, Record], Micros]
"""How long this record of this office takes to become durable."""


class Machine:
    """One core with its timers and pending writes. Without a core the machine is down.

    `place` is its network address, `office` its identity.
    """

    __slots__ = ("core", "durable_at", "office", "place", "timers")

    def __init__(self, place: OfficeId, office: OfficeId, core: Core | None) -> None:
        self.place: Final = place
        self.office: Final = office
        self.core = core
        self.durable_at: Micros = 0
        self.timers: dict[str, int] = {}

    def receive(self, now: Micros, sender: OfficeId, message: Message) -> Sequence[Effect]:
        """Handle a message, unless the machine is down."""
        return NOTHING if self.core is None else self.core.receive(now, sender, message)


class CoreWorld:
    """These cores on this network. Places of the network without a core are down. It runs once.

    Where `twins` are named, the machine at such a place is a second one of that office, with the same keys: the others
    cannot tell them apart, and what is sent to the office goes to both.
    """

    def __init__(
        self,
        places: Sequence[OfficeId],
        cores: Mapping[OfficeId, Core],
        network: Network,
        watch: Watch,
        write_us: WriteTime | None = None,
        twins: Mapping[OfficeId, OfficeId] = MappingProxyType({}),
        processing_us: Micros = 0,
    ) -> None:
        self.scheduler: Final = Scheduler()
        self._network = network
        self._watch = watch
        self._write_us = write_us
        self._size_matters = network.is_limited
        self._machines = {place: Machine(place, twins.get(place, place), cores.get(place)) for place in places}
        self._doors: Mapping[OfficeId, Receiver] = self._machines
        if processing_us:
            self._doors = {
                place: ServiceQueue(self.scheduler, machine.office, machine, processing_us)
                for place, machine in self._machines.items()
            }
        self._others = {
            place: tuple(other.place for other in self._machines.values() if other.office != machine.office)
            for place, machine in self._machines.items()
        }
        self._other_doors = {
            place: tuple(self._doors[other] for other in others) for place, others in self._others.items()
        }
        self._places = {
            machine.office: tuple(other.place for other in self._machines.values() if other.office == machine.office)
            for machine in self._machines.values()
        }
        self._has_twins = bool(twins)
        self.tamper: Tamper | None = None

    def run(self, until_us: Micros) -> None:
        """Start every core at 0 and go on until `watch` stops it, or until this moment."""
        self.scheduler.at(until_us, _stop)
        for place, machine in self._machines.items():
            if machine.core is not None:
                self.ask(0, place, lambda core, now: core.start(now))
        self.scheduler.run(self._carry_out)

    def ask(self, moment: Micros, place: OfficeId, question: Callable[[Core, Micros], Sequence[Effect]]) -> None:
        """Schedule an input for this machine; it is dropped if the machine is down."""
        machine = self._machines[place]

        def give(now: Micros) -> None:
            if machine.core is not None:
                self._carry_out(machine, now, question(machine.core, now))

        self.scheduler.at(moment, give)

    def crash(self, place: OfficeId) -> None:
        """Stop the machine. Messages already sent still arrive."""
        self._machines[place].core = None

    # ---- effects ---------------------------------------------------------------------------------

    def _carry_out(self, machine: Machine, now: Micros, effects: Sequence[Effect]) -> None:
        """Set timers at once. External effects wait until earlier records are durable."""
        for effect in effects:
            match effect:
                case Persist():
                    if self._write_us is not None:
                        takes_us = self._write_us(machine.office, effect.record)
                        machine.durable_at = max(machine.durable_at, now + takes_us)
                case SetTimer():
                    self._set_timer(now, machine, effect)
                case CancelTimer():
                    machine.timers.pop(effect.timer, None)
                case Commit() | Observe() | Send() | Broadcast():
                    if machine.durable_at <= now:
                        self._leave(now, machine, effect)
                    else:
                        self._hold_back(machine, effect)

    def _hold_back(self, machine: Machine, effect: Outward) -> None:
        def leave(now: Micros) -> None:
            if machine.core is not None:
                self._leave(now, machine, effect)

        self.scheduler.at(machine.durable_at, leave)

    def _leave(self, now: Micros, machine: Machine, effect: Outward) -> None:
        if isinstance(effect, Commit | Observe):
            self._watch(now, machine.place, effect, ())
            return
        if isinstance(effect, Send):
            to = self._places.get(effect.to, ())
            if effect.to == machine.office:
                # An office votes for its twin's proposal, but the network has no link to oneself.
                to = tuple(place for place in to if place != machine.place)
            self._copy(now, machine, effect, to)
            return
        arrivals = None if self._has_twins or self.tamper else self._network.broadcast(now, machine.place, 0)
        if arrivals is None:
            self._copy(now, machine, effect, self._others[machine.place])
            return
        self._watch(now, machine.place, effect, arrivals)
        for arrival, door in zip(arrivals, self._other_doors[machine.place], strict=True):
            if arrival != NEVER:
                self.scheduler.put(arrival, door, machine.office, effect.message)

    def _copy(self, now: Micros, machine: Machine, effect: Broadcast | Send, to: tuple[OfficeId, ...]) -> None:
        """One copy after the other, where lines may lose or repeat them."""
        size = size_bytes(effect.message) if self._size_matters else 0
        receivers, arrivals = self._network.copies(now, machine.place, to, size)
        self._watch(now, machine.place, effect, arrivals)
        for receiver, arrival in zip(receivers, arrivals, strict=True):
            if arrival != NEVER:
                said = self.tamper(now, machine.place, receiver, effect.message) if self.tamper else effect.message
                self.scheduler.put(arrival, self._doors[receiver], machine.office, said)

    def _set_timer(self, now: Micros, machine: Machine, effect: SetTimer) -> None:
        setting = self.scheduler.serial
        timer = effect.timer
        machine.timers[timer] = setting

        def ring(then: Micros) -> None:
            # It may have been cancelled, or set again.
            if machine.core is not None and machine.timers.get(timer) == setting:
                del machine.timers[timer]
                self._carry_out(machine, then, machine.core.timeout(then, timer))

        self.scheduler.at(now + effect.after_us, ring)


def _stop(_now: Micros) -> None:
    raise Stop
