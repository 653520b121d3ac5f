"""The in-process live world: all offices on one event loop, in real time.

It uses the driver, network model and checkers of a simulation, but the clock of the computer and the office host of
real nodes. A live run is not repeatable, and reports how late it was. With a single loop and clock, events reach the
trace in order of time.
"""

import asyncio
import threading
from collections.abc import Callable, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from fractions import Fraction
from pathlib import Path
from typing import Final

from ipchain.consensus.core import CoreStatus, Record
from ipchain.errors import invariant
from ipchain.identity.key_ring import KeyRing
from ipchain.identity.keys import Verifier
from ipchain.identity.purposes import KeyRole
from ipchain.ledger.transaction import SignedTransaction
from ipchain.live.in_process.event_loop import RunTimeLoop
from ipchain.live.in_process.links import Links
from ipchain.live.in_process.office import LiveOffice
from ipchain.live.lateness import LatenessMeter, allowed_us
from ipchain.live.schedule import InFlight, RunSchedule, schedule_end
from ipchain.names import Micros, OfficeId
from ipchain.node.clock import RunClock
from ipchain.node.host import Submitted
from ipchain.node.keys.confidential import ciphers_of_a_run
from ipchain.node.record_writer import MemoryWriter
from ipchain.node.recording import Recorder, recorder_in
from ipchain.office.confidential_request import ConfidentialRequest, sealed
from ipchain.office.history import blocks_of
from ipchain.office.messages import BlockRecord, Relay
from ipchain.office.queries import Question, answer
from ipchain.office.state import Request
from ipchain.recovery.record_kinds import stored
from ipchain.scenario.model import Scenario
from ipchain.scenario_driver.driver import ScenarioDriver
from ipchain.scenario_driver.end_state import OfficeAtEnd
from ipchain.scenario_driver.gc_pause import gc_disabled
from ipchain.scenario_driver.host import Action, Calendar, OnAccepted, OnAnswer
from ipchain.scenario_driver.network import DirectedLink
from ipchain.scenario_driver.office_clock import ClockError
from ipchain.scenario_driver.office_setup import Signatures, config_at_start, office_configs, signers_and_verifier
from ipchain.scenario_driver.progress import ReportProgress, watch_progress
from ipchain.scenario_driver.topology import topology_of
from ipchain.trace import (
    Event,
    Listeners,
    Lost,
    OfficePaused,
    OfficeResumed,
    OfficeStarted,
    OfficeStopped,
    RunEnded,
    RunStarted,
    Trace,
    Watcher,
)
from ipchain.trace.lateness import Lateness

_TO_BEGIN_S: Final = 10.0
"""How long an interrupt waits for the run's thread to start."""


class InProcessWorld:
    """One live run of one scenario. Call `run` once, then read `trace` and `ledgers`.

    `speed` is seconds of the run per real second. `new_loop` makes the event loop, which is also the clock. If
    `recordings` names a folder, the inputs of each office are recorded there for a replay.
    """

    fault_injector = None
    """Only a simulation can inject faults into disks and processors."""

    def __init__(
        self,
        scenario: Scenario,
        *,
        watchers: Callable[[Verifier], tuple[Watcher | Listeners, ...]] | tuple[Watcher | Listeners, ...] = (),
        signatures: Signatures = "ideal",
        keep_messages: bool = True,
        speed: Fraction = Fraction(1),
        new_loop: Callable[[], RunTimeLoop] = RunTimeLoop,
        recordings: Path | None = None,
    ) -> None:
        self.scenario = scenario
        topology = topology_of(scenario)
        self._offices = topology.offices
        signers, self.verifier = signers_and_verifier(scenario, signatures)
        shown = watchers(self.verifier) if callable(watchers) else watchers
        self.driver = ScenarioDriver(self, topology)
        self.trace = Trace(shown, listeners=self.driver.listeners, keep_messages=keep_messages)
        self._network = topology.make_network(scenario.seed)
        self.ciphers = ciphers_of_a_run(scenario.name, self._offices)
        self._configs = office_configs(scenario, signers, self.verifier, None)
        self._lateness = LatenessMeter(allowed_us(topology.links()))
        self._speed = speed
        self._new_loop = new_loop
        self._recordings = recordings
        self._recorders: dict[OfficeId, Recorder] = {}
        self._last: Micros = 0
        self._has_begun = threading.Event()

    # ---- one run ---------------------------------------------------------------------------------

    def run(self, progress: ReportProgress | None = None) -> None:
        """Play the whole scenario. An interrupt ends the run early, and the trace says so.

        The call blocks. If an event loop is already running, as in a notebook, the run gets its own thread.
        """
        try:
            asyncio.get_running_loop()
        except RuntimeError:
            self._run(progress)
            return
        with ThreadPoolExecutor(1, thread_name_prefix="ipchain-live") as thread:
            played = thread.submit(self._run, progress)
            try:
                played.result()
            except KeyboardInterrupt:
                self._has_begun.wait(_TO_BEGIN_S)
                self._over.get_loop().call_soon_threadsafe(self._end, "interrupted")
                played.result()

    def _run(self, progress: ReportProgress | None) -> None:
        with gc_disabled(), asyncio.Runner(loop_factory=self._new_loop) as runner:
            runner.run(self._play(progress))

    async def _play(self, progress: ReportProgress | None) -> None:
        scenario = self.scenario
        loop = asyncio.get_running_loop()
        assert isinstance(loop, RunTimeLoop)
        self._over: asyncio.Future[str] = loop.create_future()
        self._has_begun.set()
        loop.set_exception_handler(lambda _loop, context: self._fail(context.get("exception")))
        self.record(0, RunStarted(scenario.name, scenario.seed, scenario.consensus.model, self._offices))
        self.schedule = RunSchedule(self._deliver, self._lateness)
        schedule_end(scenario, self.schedule, self._lateness, self._end)
        watch_progress(self, progress, events=lambda: self.schedule.serial, stop=self._end)
        self.driver.begin()
        # Start the clock as late as possible: all further work counts as time of the run.
        self.clock = clock = RunClock.starting_now(self._speed, loop.now_ns)
        self.links = Links(self._offices, self._network, self.schedule, clock, self.trace)
        self.hosts: dict[OfficeId, LiveOffice] = {
            office: LiveOffice(
                office,
                self.links,
                MemoryWriter(clock, scenario.network.disk_us),
                clock,
                leave=self.record,
                failed=self._fail,
                rang=self._lateness.note,
            )
            for office in self._offices
        }
        for office in self._offices:
            self.restart(0, office)
        self.schedule.begin(clock)
        try:
            why = await self._over
        except asyncio.CancelledError:
            why = "interrupted"
        finally:
            self.schedule.close()
        self._close(why)

    def _close(self, why: str) -> None:
        end = self.clock.now()
        self.driver.close(end)
        offices = [
            OfficeAtEnd(host.office_id, host.office, host.writer.durable, self.ciphers[host.office_id])
            for host in self.hosts.values()
        ]
        self.driver.record_end_state(end, offices)
        for host in self.hosts.values():
            host.crash()
        for recorder in self._recorders.values():
            recorder.close()
        self.record(end, RunEnded(why))

    def _end(self, why: str) -> None:
        if not self._over.done():
            self._over.set_result(why)

    def _fail(self, error: BaseException | None) -> None:
        """End the run with an exception: this is a bug in ipchain."""
        if not self._over.done():
            self._over.set_exception(error or RuntimeError("the event loop reported an error without an exception"))

    def ledgers(self) -> Mapping[OfficeId, tuple[BlockRecord, ...]]:
        """The blocks on each office's disk, with their proofs."""
        return {office: blocks_of(host.writer.durable) for office, host in self.hosts.items()}

    @property
    def lateness(self) -> Lateness:
        """How late the run was."""
        return self._lateness.lateness

    def record(self, now: Micros, event: Event) -> None:
        """Add an event to the trace. Time must not go backwards."""
        invariant(now >= self._last, "live.events-in-order", now=now, last=self._last, event=event)
        self._last = now
        self.trace.record(now, event)

    # ---- DriverHost ------------------------------------------------------------------------------

    def at(self, moment: Micros, action: Action) -> None:
        """Schedule an action. Actions for the same moment run in the order of scheduling."""
        self.schedule.put(moment, action)

    def is_up(self, office: OfficeId) -> bool:
        """False between a crash and the restart."""
        return self.hosts[office].office is not None

    def is_free(self, office: OfficeId) -> bool:
        """True when it could answer at once."""
        return self.hosts[office].is_free

    def knows(self, office: OfficeId, reference: str) -> bool:
        """True if the office accepted a request with this reference and still has it."""
        there = self.hosts[office].office
        return there is not None and there.knows(reference)

    def submit(
        self,
        now: Micros,
        office: OfficeId,
        reference: str,
        request: Request | ConfidentialRequest,
        legal_date: Calendar,
        on_accepted: OnAccepted,
    ) -> None:
        """Submit a request, and call `on_accepted` when it is durable."""
        cipher = self.ciphers[office]
        filed = sealed(request, reference, cipher) if isinstance(request, ConfidentialRequest) else request

        def told(then: Micros) -> None:
            on_accepted(then, self.knows(office, reference))

        self.hosts[office].submit(now, lambda when: (Submitted(legal_date(when).toordinal(), reference, filed), told))

    def ring(self, office: OfficeId, role: KeyRole) -> KeyRing:
        """The office's key ring for this role."""
        return self._configs[office].changing_ring(role)

    def relay_entry(self, _now: Micros, office: OfficeId, entry: SignedTransaction) -> None:
        """Deliver an entry as if a peer had relayed it."""
        self.hosts[office].receive(office, Relay((entry,)))

    def ask(self, now: Micros, office: OfficeId, question: Question, answered: OnAnswer) -> None:
        """Answer a query at once from the office's own copy."""
        there = self.hosts[office].office
        answered(now, None if there is None else answer(there, self.ciphers[office], question))

    # ---- FaultTarget -----------------------------------------------------------------------------

    def status(self, office: OfficeId) -> CoreStatus | None:
        """The status of the office's consensus core; None while it is down."""
        there = self.hosts[office].office
        return None if there is None else there.status

    def make_room(self, _now: Micros, office: OfficeId) -> None:
        """Allow writes again."""
        self.hosts[office].writer.when_full = None

    def set_clock(self, now: Micros, office: OfficeId, errors: Sequence[ClockError]) -> None:
        """Give the office's clock these errors."""
        self.hosts[office].set_clock(now, errors)

    def set_links(self, links: Sequence[DirectedLink]) -> None:
        """Replace the links of the network."""
        self.links.network.replace(links)

    def drop_on_closed_links(self, now: Micros) -> None:
        """Drop the messages in flight on closed links."""
        self.links.drop_on_closed_links(now)

    def stop_broker(self, now: Micros) -> None:
        """Do nothing: this world has no broker, and the driver has already closed the links."""

    def start_broker(self, now: Micros) -> None:
        """Do nothing: this world has no broker."""

    def restart(self, now: Micros, office: OfficeId) -> None:
        """Start the office from the records on its disk."""
        host = self.hosts[office]
        host.start_number += 1
        office_config = config_at_start(
            self._configs[office], self.scenario.seed, host.start_number, host.writer.durable
        )
        opened = host.open(office_config, self._recorder(office, host.start_number, office_config.records))
        self.record(now, OfficeStarted(office, opened.height, opened.head.hex(), host.start_number > 1))
        host.start()

    def _recorder(self, office: OfficeId, start_number: int, records: Sequence[Record]) -> Recorder | None:
        if self._recordings is None:
            return None
        if office in self._recorders:
            self._recorders[office].close()
        kept = tuple(stored(record).body for record in records)
        recorder = self._recorders[office] = recorder_in(self._recordings, self.scenario, office, start_number, kept)
        return recorder

    def crash(self, now: Micros, office: OfficeId) -> None:
        """Stop the office. It loses its memory and unsynced records."""
        host = self.hosts[office]
        if host.office is not None:
            self.record(now, OfficeStopped(office, host.crash()))

    def fill_disk(self, _now: Micros, office: OfficeId) -> None:
        """Make the office's next write fail, which stops it."""
        self.hosts[office].writer.when_full = lambda: self.crash(self.clock.now(), office)

    def pause(self, now: Micros, office: OfficeId) -> None:
        """Pause the office. It keeps its memory."""
        self.hosts[office].pause()
        self.record(now, OfficePaused(office))

    def resume(self, now: Micros, office: OfficeId) -> None:
        """Resume the office with the inputs that waited."""
        host = self.hosts[office]
        self.record(now, OfficeResumed(office, host.waiting))
        host.resume(now)

    def _deliver(self, now: Micros, in_flight: InFlight) -> None:
        sender, receiver, message = in_flight
        if not self.hosts[receiver].receive(sender, message):
            self.trace.record_message(now, Lost(sender, receiver, type(message).__name__, "stopped"))
