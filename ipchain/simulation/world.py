"""The simulated world: hosts around offices, one virtual clock, one network; run to the horizon.

Everything that happens is decided by the scenario and its seed. The world carries out effects, plays the
steps and faults of the scenario and leaves a trace; it judges nothing.
"""

from collections.abc import Callable, Mapping, Sequence
from datetime import date
from functools import partial

from ipchain.adversary.byzantine_office import ByzantineOffice
from ipchain.consensus.core import Broadcast, CancelTimer, Effect, Message, Observe, Persist, Send, SetTimer
from ipchain.encoding import size_bytes
from ipchain.errors import invariant
from ipchain.identity.key_ring import KeyRing
from ipchain.identity.keys import Verifier
from ipchain.identity.purposes import KeyRole
from ipchain.names import Micros, OfficeId
from ipchain.office.config import SharedExecution
from ipchain.office.history import blocks_of
from ipchain.office.messages import BlockRecord
from ipchain.office.office import Office
from ipchain.scenario.model import Scenario
from ipchain.scenario_driver.clients import Clients
from ipchain.scenario_driver.end_state import OfficeAtEnd, record_end_state
from ipchain.scenario_driver.faults import Faults
from ipchain.scenario_driver.gc_pause import gc_disabled
from ipchain.scenario_driver.host import StopRun
from ipchain.scenario_driver.office_clock import ClockError, OfficeClock
from ipchain.scenario_driver.office_setup import (
    Signatures,
    config_at_start,
    ideal_ciphers,
    make_byzantine,
    office_configs,
    signers_and_verifier,
    with_equivocation_detector,
)
from ipchain.scenario_driver.topology import topology_of
from ipchain.simulation import recovery as reopening
from ipchain.simulation import service_queue as doorway
from ipchain.simulation.crash_point import CrashNow, Deeds, cut_at
from ipchain.simulation.disk import Disk
from ipchain.simulation.looking import look_now_and_then
from ipchain.simulation.office_host import GarbledLinks, Input, Noise, OfficeHost
from ipchain.simulation.recovery import Recovery
from ipchain.simulation.scheduler import Scheduler, Stop
from ipchain.simulation.service_queue import Receiver, ServiceQueue
from ipchain.simulation.staged import StagedWorld
from ipchain.trace import (
    NEVER,
    BlockCommitted,
    Event,
    Listeners,
    OfficePaused,
    OfficeResumed,
    OfficeStarted,
    OfficeStopped,
    RunEnded,
    RunStarted,
    Sent,
    Trace,
    Watcher,
)


class SimulatedWorld:
    """One run of one scenario. `run` plays it once; afterwards trace and ledgers can be read.

    `signatures` ideal or real: only the signatures in the trace differ. `keep_messages` whether single messages stay
    in memory, `share_execution` whether offices with equal states look up what another of them has executed:
    neither changes the digest. `noise` says why a message that arrives changed is refused; only a scenario that garbles
    messages needs it.
    """

    def __init__(
        self,
        scenario: Scenario,
        *,
        watchers: Callable[[Verifier], tuple[Watcher | Listeners, ...]] | tuple[Watcher | Listeners, ...] = (),
        signatures: Signatures = "ideal",
        keep_messages: bool = True,
        share_execution: bool = True,
        noise: Noise | None = None,
    ) -> None:
        self.scenario = scenario
        lines = topology_of(scenario)
        self._offices = lines.offices
        signers, self.verifier = signers_and_verifier(scenario, signatures)
        shown = watchers(self.verifier) if callable(watchers) else watchers
        self.scheduler = Scheduler()
        staged = StagedWorld(self)
        self.clients = Clients(staged)
        self.faults = Faults(staged, lines)
        listeners = {**self.clients.listeners, **self.faults.listeners}
        if reopening.is_needed(scenario):
            listeners[BlockCommitted] = (self._hear_of_block,)
        self.trace = Trace(shown, listeners=listeners, keep_messages=keep_messages)
        self.network = lines.at_work(scenario.seed)
        network = scenario.network
        self._noise = GarbledLinks(noise, self.network, self.scheduler, self.trace) if noise is not None else None
        self._configs = office_configs(scenario, signers, self.verifier, SharedExecution() if share_execution else None)
        self.ciphers = ideal_ciphers(scenario)
        self.hosts: dict[OfficeId, OfficeHost] = {
            office: OfficeHost(office, self.trace, Disk(network.disk_us)) for office in self._offices
        }
        self._doors: Mapping[OfficeId, Receiver] = self.hosts
        self.doorways: dict[OfficeId, ServiceQueue] = {}
        if doorway.is_needed(scenario):
            self.doorways = {
                office: ServiceQueue(self.scheduler, office, host, network.processing_us)
                for office, host in self.hosts.items()
            }
            self._doors = self.doorways
        for office, host in self.hosts.items():
            host.peer_ids = tuple(other for other in self._offices if other != office)
            host.peers = tuple(self._doors[other] for other in host.peer_ids)
        self.reopening = Recovery(self) if reopening.is_needed(scenario) else None
        """How offices start where a disk may be ill; None where every disk keeps what it is given."""

    # ---- one run ---------------------------------------------------------------------------------

    def run(self, progress: Callable[[Micros], None] | None = None) -> None:
        """Play the scenario to its horizon. `progress` is told the virtual time now and then; it may raise StopRun.

        A KeyboardInterrupt ends the run early; what happened until then stays in the trace, marked so.
        """
        scenario = self.scenario
        self.trace.record(0, RunStarted(scenario.name, scenario.seed, scenario.consensus.model, self._offices))
        why = "completed"
        try:
            self.scheduler.at(scenario.duration_us, _stop)
            look_now_and_then(self.scheduler, scenario, progress)
            self.faults.plan()
            self.clients.plan()
            for host in self.hosts.values():
                self.open(0, host)
            with gc_disabled():
                self.scheduler.run(self.carry_out)
        except StopRun as early:
            why = early.why
        except KeyboardInterrupt:
            why = "interrupted"
        end = min(self.scheduler.now, scenario.duration_us)
        self.faults.close(end)
        self.clients.close(end)
        standings = [
            OfficeAtEnd(host.office_id, host.office, host.disk.durable, self.ciphers[host.office_id])
            for host in self.hosts.values()
        ]
        record_end_state(end, self.legal_date(end), standings, scenario.steps, self.trace.record)
        self.trace.record(end, RunEnded(why))

    def ledgers(self) -> Mapping[OfficeId, tuple[BlockRecord, ...]]:
        """Each office's own copy of the ledger as it lies on its disk: blocks with the proofs beside them."""
        return {office: blocks_of(host.disk.durable) for office, host in self.hosts.items()}

    @property
    def lateness(self) -> None:
        """Virtual time is never late."""
        return

    def ring(self, office: OfficeId, role: KeyRole) -> KeyRing:
        """The event keys of an office; only where the scenario changes keys."""
        return self._configs[office].changing_ring(role)

    def legal_date(self, now: Micros) -> date:
        """The calendar date everywhere at this moment."""
        return self.clients.legal_date(now)

    def _hear_of_block(self, _now: Micros, event: Event) -> None:
        if self.reopening is not None:
            self.reopening.told(event)

    # ---- hosts -----------------------------------------------------------------------------------

    def open(self, now: Micros, host: OfficeHost) -> None:
        """The office starts, from whatever its disk holds."""
        host.life += 1
        host.timers.clear()
        host.inbox.clear()
        host.busy = False
        host.suspended = None
        host.clock = OfficeClock(now, host.clock.errors) if host.clock is not None and host.clock.errors else None
        config = config_at_start(self._configs[host.office_id], self.scenario.seed, host.life, host.disk.durable)
        office = Office(config) if self.reopening is None else self.reopening.seat(now, host, config)
        host.office = office
        host.front = None if office is None else with_equivocation_detector(self.scenario, config, office)
        host.settle()
        if office is None:
            return  # nothing can start from its disk
        if self.reopening is not None:
            self.reopening.begin(now, host)
            return
        self.trace.record(now, OfficeStarted(host.office_id, office.height, office.head.hex(), host.life > 1))
        self.let_live(now, host)

    def let_live(self, now: Micros, host: OfficeHost) -> None:
        """The office that was opened takes its first breath."""
        front = host.front
        assert front is not None
        self.feed(now, host, lambda then: front.start(host.reads(then)))
        if host.behaviours:
            self.behave(now, host, host.behaviours)

    def crash(self, now: Micros, host: OfficeHost) -> None:
        """The process stops: memory and unsynced records are gone, the disk stays."""
        if host.office is None:
            return
        host.office = host.front = None
        host.inbox.clear()
        host.settle()
        self.trace.record(now, OfficeStopped(host.office_id, host.disk.crash()))

    def pause(self, now: Micros, host: OfficeHost) -> None:
        """The office freezes and keeps its memory."""
        host.is_paused = True
        host.settle()
        self.trace.record(now, OfficePaused(host.office_id))

    def resume(self, now: Micros, host: OfficeHost) -> None:
        """The office goes on with what waited."""
        host.is_paused = False
        host.settle()
        self.trace.record(now, OfficeResumed(host.office_id, len(host.inbox)))
        if host.suspended is not None and host.office is not None:
            effects, place = host.suspended
            host.suspended = None
            self._finish(now, host, effects, place)
        self._drain(now, host)

    def set_clock(self, now: Micros, host: OfficeHost, errors: Sequence[ClockError]) -> None:
        """From now on the office reads the time off a clock with these errors."""
        if host.clock is None:
            host.clock = OfficeClock(now)
        host.clock.set(now, errors)
        host.settle()

    def behave(self, now: Micros, host: OfficeHost, behaviours: tuple[str, ...]) -> None:
        """From now on the office lies in these ways; without any it is honest again."""
        host.behaviours = behaviours
        if host.office is None:
            return
        if not isinstance(host.front, ByzantineOffice):
            host.front = make_byzantine(
                self.scenario, self._configs[host.office_id], host.office, lambda: host.disk.durable
            )
            host.settle()
        front = host.front
        self.feed(now, host, lambda then: front.behave(host.reads(then), behaviours))

    def feed(self, now: Micros, host: OfficeHost, give: Input) -> None:
        """One input to an office that is up: at once, or when it is free."""
        host.inbox.append(give)
        self._drain(now, host)

    # ---- effects ---------------------------------------------------------------------------------

    def carry_out(self, now: Micros, host: OfficeHost, effects: Sequence[Effect]) -> None:
        """Do what an office wants done; afterwards give it what waited meanwhile."""
        self._do(now, host, effects, 0)
        if host.inbox:
            self._drain(now, host)

    def _do(self, now: Micros, host: OfficeHost, effects: Deeds, place: int) -> None:
        """Effects in their order from `place` on; at a record that is not durable at once, stop and come back."""
        if host.fuse is not None and not place:
            cut = cut_at(host.fuse, effects, host.peer_ids)
            if cut is not None:
                host.fuse, effects = None, cut
        leave = self.trace.record
        count = len(effects)
        for following, effect in enumerate(effects[place:] if place else effects, place + 1):
            # Asked in the order of how often they come.
            if type(effect) is Observe:
                leave(now, effect.event)
            elif type(effect) is Persist:
                if host.disk.is_full:
                    host.disk.write(effect.record)
                    self.crash(now, host)
                    return
                if not host.disk.sync_us:
                    host.disk.durable.append(effect.record)
                    continue
                host.disk.write(effect.record)
                # Records that follow one another directly are written by one sync.
                if following == count or type(effects[following]) is not Persist:
                    self._wait_for_disk(now, host, effects, following)
                    return
            elif type(effect) is Broadcast:
                self._broadcast(now, host, effect.message)
            elif type(effect) is Send:
                self._send(now, host, effect.to, effect.message)
            elif type(effect) is SetTimer:
                self._set_timer(now, host, effect)
            elif type(effect) is CancelTimer:
                host.timers.pop(effect.timer, None)
            elif type(effect) is CrashNow:
                self.crash(now, host)
                # A slow disk may have put the stop off until after the end of its fault.
                self.scheduler.at(now, partial(self.faults.restart_if_free, office=host.office_id))
                return
            else:
                invariant(False, "office.commit-stays-inside", effect=effect)

    def _wait_for_disk(self, now: Micros, host: OfficeHost, effects: Deeds, place: int) -> None:
        life = host.life
        host.busy = True
        host.settle()

        def durable(then: Micros) -> None:
            if host.life != life or host.office is None:
                return
            if host.is_paused:
                # A frozen office learns nothing; should it crash now, it cannot have relied on the record.
                host.suspended = (effects, place)
                return
            self._finish(then, host, effects, place)
            self._drain(then, host)

        self.scheduler.at(now + host.disk.sync_us, durable)

    def _finish(self, now: Micros, host: OfficeHost, effects: Deeds, place: int) -> None:
        """The disk is done: the rest of the list, which may need the disk again."""
        host.disk.sync()
        host.busy = False
        self._do(now, host, effects, place)
        host.settle()

    def _drain(self, now: Micros, host: OfficeHost) -> None:
        """Give the office what waits, one input at a time, while it is free."""
        while host.inbox and host.is_free:
            give = host.inbox.popleft()
            effects = give(now)
            if effects:
                self._do(now, host, effects, 0)

    def _broadcast(self, now: Micros, host: OfficeHost, message: Message) -> None:
        size = size_bytes(message)
        sender = host.office_id
        arrivals = self.network.broadcast(now, sender, size)
        if arrivals is not None:
            self.trace.record_message(now, Sent(sender, type(message).__name__, size, host.peer_ids, arrivals))
            if self.reopening is not None:
                self.reopening.said(now, host, host.peer_ids, arrivals)
            self.scheduler.put_all(arrivals, host.peers, sender, message)
            return
        receivers, arrivals = self.network.copies(now, sender, host.peer_ids, size)
        self._deliver(now, host, message, receivers, arrivals, size)

    def _send(self, now: Micros, host: OfficeHost, to: OfficeId, message: Message) -> None:
        size = size_bytes(message)
        receivers, arrivals = self.network.copies(now, host.office_id, (to,), size)
        self._deliver(now, host, message, receivers, arrivals, size)

    def _deliver(
        self,
        now: Micros,
        host: OfficeHost,
        message: Message,
        receivers: tuple[OfficeId, ...],
        arrivals: list[Micros],
        size: int,
    ) -> None:
        sender, doors, noise, put = host.office_id, self._doors, self._noise, self.scheduler.put
        self.trace.record_message(now, Sent(sender, type(message).__name__, size, receivers, arrivals))
        if self.reopening is not None:
            self.reopening.said(now, host, receivers, arrivals)
        for receiver, arrival in zip(receivers, arrivals, strict=True):
            if arrival == NEVER or (noise is not None and noise.take(arrival, sender, receiver, message)):
                continue
            put(arrival, doors[receiver], sender, message)

    def _set_timer(self, now: Micros, host: OfficeHost, effect: SetTimer) -> None:
        timer = effect.timer
        # A start forgets all timers, so a setting that still stands is one of the present life.
        setting = host.timers[timer] = self.scheduler.serial

        def ring(then: Micros) -> None:
            if host.timers.get(timer) != setting or host.office is None:
                return
            if host.inbox or not host.is_free:
                self.feed(then, host, answer)
            elif effects := answer(then):
                self.carry_out(then, host, effects)

        def answer(then: Micros) -> Sequence[Effect]:
            # It may have been cancelled, or set again, while the input waited.
            if host.timers.get(timer) != setting or host.front is None:
                return ()
            del host.timers[timer]
            return host.front.timeout(host.reads(then), timer)

        self.scheduler.at(now + effect.after_us, ring)


def _stop(_now: Micros) -> None:
    raise Stop
