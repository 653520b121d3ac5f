"""Simulates protocol cores alone: real replicas and the real network model, without offices.

Published measurements need thousands of elections or decisions. Registers, law and signed entries would only cost time,
so each core gets a minimal mempool and ledger (`seats`).

A machine honours the contract of `consensus.core`, as `node.host` does: it accepts inputs while its disk writes, and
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
from ipchain.foundation.encoding import size_bytes
from ipchain.foundation.names import Micros, OfficeId
from ipchain.foundation.trace import NEVER
from ipchain.scenario.driver.network import Network
from ipchain.simulator.virtual.scheduler import Scheduler, StopScheduler
from ipchain.simulator.virtual.service_queue import Receiver, ServiceQueue

ExternalEffect = Commit | Observe | Send | Broadcast
"""Externally visible effects."""

Watch = Callable[[Micros, OfficeId, ExternalEffect, Sequence[Micros]], None]
"""Observes an office's effects, and the arrival times of messages. May raise `StopScheduler`."""

Tamper = Callable[[Micros, OfficeId, OfficeId, Message], Message]
"""Returns the message to deliver: the original, or a Byzantine sender's replacement."""

WriteTime = Callable[[OfficeId, Record], Micros]
"""Returns how long an office takes to make a record durable."""


class Machine:
    """One core with its timers and pending writes. Without a core the machine is down.

    `address` is its network address, and `office` its identity.
    """

    __slots__ = ("address", "core", "durable_at", "office", "timers")

    def __init__(self, address: OfficeId, office: OfficeId, core: Core | None) -> None:
        self.address: Final = address
        self.office: Final = office
        self.core = core
        self.durable_at: Micros = 0
        self.timers: dict[str, int] = {}

    def receive(self, now: Micros, sender: OfficeId, message: Message) -> Sequence[Effect]:
        """Handle a message, unless the machine is down."""
        return NOTHING if self.core is None else self.core.receive(now, sender, message)


class CoreWorld:
    """A single-use simulation of these cores on this network. An address without a core is down.

    `twins` maps addresses to offices. The machine at such an address is a second replica of that office, with the same
    keys: the others cannot tell the two apart, and what is sent to the office goes to both.
    """

    def __init__(
        self,
        addresses: Sequence[OfficeId],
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
        self._size_matters = network.is_size_sensitive
        self._machines = {
            address: Machine(address, twins.get(address, address), cores.get(address)) for address in addresses
        }
        self._inboxes: Mapping[OfficeId, Receiver] = self._machines
        if processing_us:
            self._inboxes = {
                address: ServiceQueue(self.scheduler, machine.office, machine, processing_us)
                for address, machine in self._machines.items()
            }
        self._peer_addresses = {
            address: tuple(peer.address for peer in self._machines.values() if peer.office != machine.office)
            for address, machine in self._machines.items()
        }
        self._peer_inboxes = {
            address: tuple(self._inboxes[peer] for peer in peers) for address, peers in self._peer_addresses.items()
        }
        self._addresses_by_office = {
            machine.office: tuple(
                replica.address for replica in self._machines.values() if replica.office == machine.office
            )
            for machine in self._machines.values()
        }
        self._has_twins = bool(twins)
        self.tamper: Tamper | None = None

    def run(self, until_us: Micros) -> None:
        """Start every core at time 0, and run until `watch` raises `StopScheduler` or `until_us` is reached."""
        self.scheduler.at(until_us, _stop)
        for address, machine in self._machines.items():
            if machine.core is not None:
                self.schedule_input(0, address, lambda core, now: core.start(now))
        self.scheduler.run(self._apply_effects)

    def schedule_input(
        self, moment: Micros, address: OfficeId, give_input: Callable[[Core, Micros], Sequence[Effect]]
    ) -> None:
        """Schedule an input for this machine; it is dropped if the machine is down."""
        machine = self._machines[address]

        def deliver(now: Micros) -> None:
            if machine.core is not None:
                self._apply_effects(machine, now, give_input(machine.core, now))

        self.scheduler.at(moment, deliver)

    def crash(self, address: OfficeId) -> None:
        """Stop the machine. Messages already sent still arrive."""
        self._machines[address].core = None

    # ---- effects ---------------------------------------------------------------------------------

    def _apply_effects(self, machine: Machine, now: Micros, effects: Sequence[Effect]) -> None:
        """Set timers at once. External effects wait until earlier records are durable."""
        for effect in effects:
            match effect:
                case Persist():
                    if self._write_us is not None:
                        write_us = self._write_us(machine.office, effect.record)
                        machine.durable_at = max(machine.durable_at, now + write_us)
                case SetTimer():
                    self._set_timer(now, machine, effect)
                case CancelTimer():
                    machine.timers.pop(effect.timer, None)
                case Commit() | Observe() | Send() | Broadcast():
                    if machine.durable_at <= now:
                        self._emit(now, machine, effect)
                    else:
                        self._emit_when_durable(machine, effect)

    def _emit_when_durable(self, machine: Machine, effect: ExternalEffect) -> None:
        def emit_unless_crashed(now: Micros) -> None:
            if machine.core is not None:
                self._emit(now, machine, effect)

        self.scheduler.at(machine.durable_at, emit_unless_crashed)

    def _emit(self, now: Micros, machine: Machine, effect: ExternalEffect) -> None:
        """Report an effect to `watch`, and put its messages on the network."""
        if isinstance(effect, Commit | Observe):
            self._watch(now, machine.address, effect, ())
            return

        if isinstance(effect, Send):
            addresses = self._addresses_by_office.get(effect.to, ())
            if effect.to == machine.office:
                # An office votes for its twin's proposal, but the network has no link from a machine to itself.
                addresses = tuple(address for address in addresses if address != machine.address)
            self._send_individually(now, machine, effect, addresses)
            return

        arrivals = None if self._has_twins or self.tamper else self._network.broadcast(now, machine.address, 0)
        if arrivals is None:
            self._send_individually(now, machine, effect, self._peer_addresses[machine.address])
            return
        self._watch(now, machine.address, effect, arrivals)
        for arrival, inbox in zip(arrivals, self._peer_inboxes[machine.address], strict=True):
            if arrival != NEVER:
                self.scheduler.put(arrival, inbox, machine.office, effect.message)

    def _send_individually(
        self, now: Micros, machine: Machine, effect: Broadcast | Send, addresses: tuple[OfficeId, ...]
    ) -> None:
        """Send one copy to each address, over links that may lose or duplicate it."""
        size = size_bytes(effect.message) if self._size_matters else 0
        receivers, arrivals = self._network.draw_deliveries(now, machine.address, addresses, size)
        self._watch(now, machine.address, effect, arrivals)
        for receiver, arrival in zip(receivers, arrivals, strict=True):
            if arrival != NEVER:
                message = self.tamper(now, machine.address, receiver, effect.message) if self.tamper else effect.message
                self.scheduler.put(arrival, self._inboxes[receiver], machine.office, message)

    def _set_timer(self, now: Micros, machine: Machine, effect: SetTimer) -> None:
        serial = self.scheduler.serial
        timer = effect.timer
        machine.timers[timer] = serial

        def fire(fired_at: Micros) -> None:
            # The timer may have been cancelled or reset since.
            if machine.core is not None and machine.timers.get(timer) == serial:
                del machine.timers[timer]
                self._apply_effects(machine, fired_at, machine.core.timeout(fired_at, timer))

        self.scheduler.at(now + effect.after_us, fire)


def _stop(_now: Micros) -> None:
    raise StopScheduler
