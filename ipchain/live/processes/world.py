"""A live run over a broker: one process per office, and the scenario's lines between them.

The sibling of `ipchain.simulation.world` and `ipchain.live.in_process.world`: the same steps, load, faults and lanes,
and a trace that the same checkers judge. Here every office is the program that real offices run, with its own keys,
disk and connection. Nothing is left of it afterwards: processes, sockets and folders end with the run (`server`).

Not here: one office (`remote`), the lines (`emulator`, `proxy`), the order of events (`merger`).
"""

import asyncio
import shutil
from collections.abc import Callable, Coroutine, Mapping, Sequence
from contextlib import AsyncExitStack
from fractions import Fraction
from pathlib import Path
from tempfile import mkdtemp
from typing import Final

from ipchain.consensus.core import CoreStatus
from ipchain.errors import InvariantViolation
from ipchain.identity.key_ring import KeyRing
from ipchain.identity.keys import Verifier
from ipchain.identity.purposes import KeyRole
from ipchain.ledger.transaction import SignedTransaction
from ipchain.live.lateness import LatenessMeter, allowed_us
from ipchain.live.processes.broker_proxy import BrokerProxy, endpoint_of
from ipchain.live.processes.event_merger import EventMerger
from ipchain.live.processes.fork_client import fork_server
from ipchain.live.processes.link_emulator import LinkEmulator, OnFrame
from ipchain.live.processes.remote_office import OfficeFailed, RemoteOffice
from ipchain.live.processes.run_layout import RunLayout
from ipchain.live.schedule import RunSchedule, schedule_end
from ipchain.names import SECOND, Micros, OfficeId
from ipchain.node.broker.server import running_broker
from ipchain.node.clock import RunClock
from ipchain.node.control_client import OfficeGone, RequestRefused
from ipchain.node.storage.offline_reader import records_in
from ipchain.node.wire.kinds import kinds_of
from ipchain.office.confidential_request import ConfidentialRequest
from ipchain.office.history import blocks_of
from ipchain.office.messages import BlockRecord
from ipchain.office.queries import Question
from ipchain.office.state import Request
from ipchain.scenario.model import Scenario
from ipchain.scenario_driver.driver import ScenarioDriver
from ipchain.scenario_driver.end_state import OfficeAtEnd, record_end_state
from ipchain.scenario_driver.gc_pause import gc_disabled
from ipchain.scenario_driver.host import Action, Answered, Calendar, Taken
from ipchain.scenario_driver.network import DirectedLink
from ipchain.scenario_driver.office_clock import ClockError
from ipchain.scenario_driver.office_setup import signers_and_verifier
from ipchain.scenario_driver.progress import ReportProgress, watch_progress
from ipchain.scenario_driver.topology import topology_of
from ipchain.trace import (
    ContentsTried,
    EffectShown,
    Event,
    LedgerShown,
    LifeShown,
    Listeners,
    OfficePaused,
    OfficeResumed,
    RegisterShown,
    RunEnded,
    RunStarted,
    Trace,
    Watcher,
)
from ipchain.trace.lateness import Lateness

NETWORK: Final = "run"
"""How the offices call their network at the broker, which serves nobody else."""

_MERGE_DELAY_US: Final = 2 * SECOND
"""Real time that an event may take from its office into the trace."""

_POLL_S: Final = 0.02
_CLOSING_S: Final = 120


class ProcessWorld:
    """One live run of one scenario. `run` plays it once; afterwards trace and ledgers can be read.

    `speed` is how many seconds of the run a real one has. `on_frame` is told everything that offices say. `secured`:
    over TLS, with a certificate for every office, and topics bound to it. Every life is written down in the folder
    `recordings`, if there is one, to be replayed.
    """

    fault_injector = None
    """Only a simulation can inject faults into disks and processors."""

    def __init__(
        self,
        scenario: Scenario,
        *,
        watchers: Callable[[Verifier], tuple[Watcher | Listeners, ...]] | tuple[Watcher | Listeners, ...] = (),
        keep_messages: bool = True,
        speed: Fraction = Fraction(1),
        on_frame: OnFrame | None = None,
        secured: bool = False,
        recordings: Path | None = None,
    ) -> None:
        self.scenario = scenario
        topology = topology_of(scenario)
        self._offices = topology.offices
        # The offices are other processes: what they sign must be checked without them.
        _signers, self.verifier = signers_and_verifier(scenario, "ed25519")
        shown = watchers(self.verifier) if callable(watchers) else watchers
        self.driver = ScenarioDriver(self, topology)
        self.trace = Trace(shown, keep_messages=keep_messages)
        self.merger = EventMerger(self.trace, self.driver.listeners, round(_MERGE_DELAY_US * speed))
        self._network = topology.make_network(scenario.seed)
        self._lateness = LatenessMeter(allowed_us(topology.links()))
        self._speed = speed
        self._on_frame = on_frame
        self._secured = secured
        self._recordings = recordings
        self._ledgers: dict[OfficeId, tuple[BlockRecord, ...]] = dict.fromkeys(self._offices, ())
        self._tasks: set[asyncio.Task[None]] = set()

    @property
    def lateness(self) -> Lateness:
        """How late it was."""
        return self._lateness.lateness

    def ledgers(self) -> Mapping[OfficeId, tuple[BlockRecord, ...]]:
        """Each office's own copy of the ledger as it lay on its disk: blocks with the proofs beside them."""
        return self._ledgers

    # ---- one run ---------------------------------------------------------------------------------

    def run(self, progress: ReportProgress | None = None) -> None:
        """Play the scenario to its horizon. `progress` is told the time of the run now and then; it may raise StopRun.

        An interrupt ends the run early; what happened until then stays in the trace, marked so. Raises ComputerError
        when there is no broker, or an office cannot live here.
        """
        with gc_disabled(), asyncio.Runner() as runner:
            runner.run(self._play(progress))

    async def _play(self, progress: ReportProgress | None) -> None:
        scenario = self.scenario
        self.merger.add(0, RunStarted(scenario.name, scenario.seed, scenario.consensus.model, self._offices))
        why = "interrupted"
        try:
            async with AsyncExitStack() as cleanup:
                loop = asyncio.get_running_loop()
                self._over: asyncio.Future[str] = loop.create_future()
                loop.set_exception_handler(lambda _loop, context: self._fail(_error_in(context)))
                await self._set_up(cleanup)
                self._plan(progress)
                why = await self._over_or_interrupted()
                await self._close()
        except asyncio.CancelledError:
            why = "interrupted"  # before it began, or once more while it ended
        self.trace.record(self.merger.close(), RunEnded(why))

    async def _set_up(self, cleanup: AsyncExitStack) -> None:
        """Broker, lines and offices; returns when all of them hear one another."""
        folder = Path(mkdtemp(prefix="ipchain-run-"))
        cleanup.callback(shutil.rmtree, folder, ignore_errors=True)
        layout = RunLayout.of(self.scenario, NETWORK, folder, secured=self._secured, recordings=self._recordings)
        forks = await cleanup.enter_async_context(fork_server(layout))
        self._broker = broker = cleanup.enter_context(
            running_broker(layout.broker, NETWORK, self._offices, secured=self._secured)
        )
        self.schedule = RunSchedule(_nothing, self._lateness)
        self.clock = RunClock.starting_now(self._speed)
        self.emulator = LinkEmulator(
            self._offices,
            self._network,
            {kind.code: kind.message.__name__ for kind in kinds_of(self.scenario.consensus.model)},
            self._now,
            at=self.schedule.put,
            record=self.merger.add,
            was_late=self._lateness.note,
            on_frame=self._on_frame,
        )
        self.remotes: dict[OfficeId, RemoteOffice] = {}
        self._proxies: list[BrokerProxy] = []
        self._has_broker_since = 0.0
        for office in self._offices:
            proxy = self.emulator.receivers[office] = BrokerProxy(office, endpoint_of(broker, office), self.emulator)
            cleanup.push_async_callback(proxy.close)
            self._proxies.append(proxy)
            self.remotes[office] = RemoteOffice(
                office,
                layout,
                forks,
                proxy,
                now=self._now,
                record=self.merger.add,
                failed=self._office_failed,
            )
        cleanup.push_async_callback(self._cancel_tasks)
        cleanup.callback(self.schedule.close)
        for remote in self.remotes.values():
            self._spawn(remote.run())
        await self._or_failure(self._until_all_hear())

    async def _until_all_hear(self) -> None:
        for remote in self.remotes.values():
            control = await remote.control()
            while not (await control.standing()).hears:  # noqa: ASYNC110 - asked of another process
                await asyncio.sleep(_POLL_S)

    def _now(self) -> Micros:
        return self.clock.now()

    def _plan(self, progress: ReportProgress | None) -> None:
        """Moment 0 is now."""
        schedule_end(self.scenario, self.schedule, self._lateness, self._end)
        watch_progress(self, progress, events=lambda: self.schedule.serial, stop=self._end)
        self._flush_periodically(0)
        self._ping_periodically(0)
        self.driver.begin()
        self.clock = RunClock.starting_now(self._speed)
        for remote in self.remotes.values():
            self._spawn(remote.begin(self.clock))
        self.schedule.begin(self.clock)

    async def _restart(self, due: Micros, office: OfficeId) -> None:
        """Let an office begin again."""
        was_frozen = not self.remotes[office].unpaused.is_set()
        await self.remotes[office].begin(self.clock)
        if not was_frozen:
            self._lateness.note(due, self.clock.now())

    def _flush_periodically(self, now: Micros) -> None:
        self.merger.flush(now)
        self.schedule.put(now + self.merger.delay_us, self._flush_periodically)

    def _ping_periodically(self, now: Micros) -> None:
        """An office that is slow to answer has no processor; then it is late with everything."""
        if now:
            for remote in self.remotes.values():
                if remote.unanswered_since is not None:
                    self._lateness.note(remote.unanswered_since, now)
                self._spawn(self._ping(now, remote))
        self.schedule.put(now + self.merger.delay_us // 4, self._ping_periodically)

    async def _ping(self, now: Micros, remote: RemoteOffice) -> None:
        if await remote.answers(now):
            self._lateness.note(now, self.clock.now())

    # ---- DriverHost ------------------------------------------------------------------------------

    def record(self, now: Micros, event: Event) -> None:
        """Leave an event in the trace."""
        self.merger.add(now, event)

    def at(self, moment: Micros, action: Action) -> None:
        """Do this then, after what was planned for the same moment before."""
        self.schedule.put(moment, action)

    def is_up(self, office: OfficeId) -> bool:
        """False between a crash and the restart."""
        return self.remotes[office].status is not None

    def is_free(self, office: OfficeId) -> bool:
        """True when it can answer: up, and not frozen."""
        remote = self.remotes[office]
        return remote.status is not None and remote.unpaused.is_set()

    def knows(self, office: OfficeId, reference: str) -> bool:
        """True when it said that it took in a request under this reference, and that this is durable."""
        return reference in self.remotes[office].known

    def submit(
        self,
        _now: Micros,
        office: OfficeId,
        reference: str,
        request: Request | ConfidentialRequest,
        on: Calendar,
        taken: Taken,
    ) -> None:
        """The office says when it is durable. A frozen one takes it, and dates it, when it goes on."""
        remote, clock = self.remotes[office], self.clock

        async def file() -> None:
            await remote.unpaused.wait()
            control = await remote.control()
            try:
                said = await control.hand_in(on(clock.now()), reference, request)
            except OfficeGone:
                return  # whoever filed will ask again when the office is back
            except RequestRefused:
                taken(clock.now(), False)
                return
            if said.is_in:
                remote.known.add(reference)
            taken(clock.now(), said.is_in)

        self._spawn(file())

    def ring(self, office: OfficeId, role: KeyRole) -> KeyRing:
        """A process keeps its keys to itself; `experiment.transports` lets no such scenario come here."""
        raise InvariantViolation("processes.keep-their-keys", office=office, role=role.value)

    def pass_on(self, _now: Micros, office: OfficeId, _entry: SignedTransaction) -> None:
        """Nobody but a member reaches the wire."""
        raise InvariantViolation("processes.hear-members-alone", office=office)

    def ask(self, _now: Micros, office: OfficeId, question: Question, answered: Answered) -> None:
        """Answered by the office's own copy."""
        remote, clock = self.remotes[office], self.clock

        async def put() -> None:
            try:
                reply = await (await remote.control()).ask(question)
            except (OfficeGone, RequestRefused):
                answered(clock.now(), None)
            else:
                answered(clock.now(), reply)

        self._spawn(put())

    # ---- FaultTarget -----------------------------------------------------------------------------

    def status(self, office: OfficeId) -> CoreStatus | None:
        """What the office last told of its core; None while it is down."""
        return self.remotes[office].status

    def crash(self, now: Micros, office: OfficeId) -> None:
        """Kill its process."""
        self.remotes[office].kill(now)

    def restart(self, now: Micros, office: OfficeId) -> None:
        """Let its successor begin."""
        self._spawn(self._restart(now, office))

    def pause(self, now: Micros, office: OfficeId) -> None:
        """Freeze its process."""
        self.remotes[office].pause()
        self.record(now, OfficePaused(office))

    def resume(self, now: Micros, office: OfficeId) -> None:
        """Let its process go on."""
        # What waits for it lies in the buffers of the system, uncounted.
        self.record(now, OfficeResumed(office, 0))
        self.remotes[office].resume()

    def fill_disk(self, _now: Micros, office: OfficeId) -> None:
        """The system lets its process write to no file."""
        self.remotes[office].fill_disk()

    def make_room(self, _now: Micros, office: OfficeId) -> None:
        """It may write again, if it lives."""
        self.remotes[office].make_room()

    def set_clock(self, _now: Micros, office: OfficeId, errors: Sequence[ClockError]) -> None:
        """Tell its process, and every later one."""
        self._spawn(self.remotes[office].set_clock(errors))

    def set_links(self, links: Sequence[DirectedLink]) -> None:
        """From now on these lanes are in force."""
        self.emulator.network.replace(links)

    def drop_on_closed_links(self, now: Micros) -> None:
        """Messages under way on closed lanes never arrive."""
        self.emulator.drop_on_closed_links(now)

    def start_broker(self, _now: Micros) -> None:
        """Start it again; the offices find it by themselves."""
        self._spawn(self._restart_broker())

    def stop_broker(self, _now: Micros) -> None:
        """Kill it, with everything that it had not passed on."""
        self._broker.kill()
        for proxy in self._proxies:
            proxy.shut()

    async def _restart_broker(self) -> None:
        """Start it again; the offices find it by themselves."""
        await asyncio.to_thread(self._broker.start)
        for proxy in self._proxies:
            await proxy.open()
        self._has_broker_since = asyncio.get_running_loop().time()

    def _office_failed(self, error: OfficeFailed) -> None:
        """Whoever was about to come in when the broker went has ended, and is begotten again."""
        if self._broker.runs and error.spawned_at > self._has_broker_since:
            self._fail(error)

    # ---- how it ends -----------------------------------------------------------------------------

    async def _over_or_interrupted(self) -> str:
        try:
            return await self._over
        except asyncio.CancelledError:
            return "interrupted"

    async def _close(self) -> None:
        """Let every office that is up show what it holds, kill them all, and look at their disks."""
        self.schedule.close()
        remotes = self.remotes.values()
        now = self.clock.now()
        today = self.driver.calendar.legal_date(now)
        self.driver.close(now)
        async with asyncio.timeout(_CLOSING_S):
            shown = await asyncio.gather(*(remote.show_end(today) for remote in remotes))
            self.emulator.close()
            end = self.clock.now()
            await asyncio.gather(*(remote.end() for remote in remotes))
        events = [event for one in shown for event in one]
        for remote in remotes:
            records = records_in(remote.data)
            self._ledgers[remote.office] = blocks_of(records)
            if remote.status is None:
                down = OfficeAtEnd(remote.office, None, records)
                record_end_state(end, today, [down], (), lambda _now, event: events.append(event))
        for event in sorted(events, key=_place_at_end):
            self.merger.add(end, event)

    def _end(self, why: str) -> None:
        if not self._over.done():
            self._over.set_result(why)

    def _fail(self, error: BaseException) -> None:
        if not self._over.done():
            self._over.set_exception(error)

    # ---- background tasks ------------------------------------------------------------------------

    def _spawn(self, work: Coroutine[None, None, None]) -> None:
        """Do this beside everything else; should it fail, the run fails."""
        task = asyncio.get_running_loop().create_task(work)
        self._tasks.add(task)
        task.add_done_callback(self._done)

    def _done(self, task: asyncio.Task[None]) -> None:
        self._tasks.discard(task)
        error = None if task.cancelled() else task.exception()
        if error is not None:
            self._fail(error)

    async def _or_failure(self, work: Coroutine[None, None, None]) -> None:
        """Do this, unless something else fails meanwhile."""
        task = asyncio.get_running_loop().create_task(work)
        try:
            await asyncio.wait((task, asyncio.ensure_future(self._over)), return_when=asyncio.FIRST_COMPLETED)
            if not task.done():
                await self._over
            await task
        finally:
            task.cancel()

    async def _cancel_tasks(self) -> None:
        tasks = tuple(self._tasks)
        for task in tasks:
            task.cancel()
        await asyncio.gather(*tasks, return_exceptions=True)


def _place_at_end(event: Event) -> tuple[int, str]:
    """As in `staging.closing`: every ledger; every right at every office; then each office's own view of the law."""
    if isinstance(event, LedgerShown):
        return 0, event.office
    if isinstance(event, RegisterShown):
        return 1, event.right
    assert isinstance(event, LifeShown | EffectShown | ContentsTried), event
    return 2, event.office


def _error_in(context: Mapping[str, object]) -> BaseException:
    """What an event loop could hand to nobody."""
    error = context.get("exception")
    return error if isinstance(error, BaseException) else RuntimeError(str(context.get("message")))


def _nothing(_now: Micros, _parcel: object) -> None:
    """No message lies on this agenda: they are the crossing's."""
