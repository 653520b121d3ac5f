"""A live run over a broker: one process per office, and the scenario's lines between them.

The sibling of `ipchain.simulation.world` and `ipchain.live.in_process.world`: the same steps, load, faults and lanes,
and a trace that the same checkers judge. Here every office is the program that real offices run, with its own keys,
disk and connection. Nothing is left of it afterwards: processes, sockets and folders end with the run (`nursery`).

Not here: one office (`post`), the lines (`crossing`, `relay`), the order of events (`gathering`).
"""

import asyncio
import shutil
from collections.abc import Callable, Coroutine, Mapping
from contextlib import AsyncExitStack
from fractions import Fraction
from pathlib import Path
from tempfile import mkdtemp
from typing import Final

from ipchain.checkers.judge import Lateness
from ipchain.identity.keys import Verifier
from ipchain.live.lateness import LatenessMeter, allowed_us
from ipchain.live.looking import end_in_time, look_now_and_then
from ipchain.live.processes.broker_proxy import BrokerProxy, beyond
from ipchain.live.processes.event_merger import EventMerger
from ipchain.live.processes.fork_client import fork_server
from ipchain.live.processes.link_emulator import LinkEmulator, Overheard
from ipchain.live.processes.remote_office import OfficeFailed, RemoteOffice
from ipchain.live.processes.run_layout import RunLayout
from ipchain.live.processes.staged import StagedProcesses
from ipchain.live.schedule import RunSchedule
from ipchain.names import SECOND, Micros, OfficeId
from ipchain.node.broker.server import running_broker
from ipchain.node.clock import RunClock
from ipchain.node.storage.offline_reader import records_in
from ipchain.node.wire.kinds import kinds_of
from ipchain.office.history import blocks_of
from ipchain.office.messages import BlockRecord
from ipchain.scenario.model import Scenario
from ipchain.scenario_driver.clients import Clients
from ipchain.scenario_driver.end_state import OfficeAtEnd, record_end_state
from ipchain.scenario_driver.faults import Faults
from ipchain.scenario_driver.gc_pause import gc_disabled
from ipchain.scenario_driver.office_setup import signers_and_verifier
from ipchain.scenario_driver.run_calendar import RunCalendar
from ipchain.scenario_driver.topology import topology_of
from ipchain.trace import (
    ContentsTried,
    EffectShown,
    Event,
    LedgerShown,
    LifeShown,
    Listeners,
    RegisterShown,
    RunEnded,
    RunStarted,
    Trace,
    Watcher,
)

NETWORK: Final = "run"
"""How the offices call their network at the broker, which serves nobody else."""

_PATIENCE_US: Final = 2 * SECOND
"""Real time that an event may take from its office into the trace."""

_ASK_AGAIN_S: Final = 0.02
_CLOSING_S: Final = 120


class ProcessWorld:
    """One live run of one scenario. `run` plays it once; afterwards trace and ledgers can be read.

    `speed` is how many seconds of the run a real one has. `overheard` is told everything that offices say. `secured`:
    over TLS, with a certificate for every office, and topics bound to it. Every life is written down in the folder
    `recordings`, if there is one, to be replayed.
    """

    def __init__(
        self,
        scenario: Scenario,
        *,
        watchers: Callable[[Verifier], tuple[Watcher | Listeners, ...]] | tuple[Watcher | Listeners, ...] = (),
        keep_messages: bool = True,
        speed: Fraction = Fraction(1),
        overheard: Overheard | None = None,
        secured: bool = False,
        recordings: Path | None = None,
    ) -> None:
        self.scenario = scenario
        wires = topology_of(scenario)
        self._offices = wires.offices
        # The offices are other processes: what they sign must be checked without them.
        _signers, self.verifier = signers_and_verifier(scenario, "ed25519")
        shown = watchers(self.verifier) if callable(watchers) else watchers
        staged = StagedProcesses(self)
        self.clients = Clients(staged, RunCalendar(scenario.calendar))
        self.faults = Faults(staged, wires)
        self.trace = Trace(shown, keep_messages=keep_messages)
        at_once = {**self.clients.listeners, **self.faults.listeners}
        self.gathering = EventMerger(self.trace, at_once, round(_PATIENCE_US * speed))
        self._network = wires.make_network(scenario.seed)
        self._timeliness = LatenessMeter(allowed_us(wires.links()))
        self._speed = speed
        self._overheard = overheard
        self._secured = secured
        self._recordings = recordings
        self._ledgers: dict[OfficeId, tuple[BlockRecord, ...]] = dict.fromkeys(self._offices, ())
        self._deeds: set[asyncio.Task[None]] = set()

    @property
    def lateness(self) -> Lateness:
        """How late it was."""
        return self._timeliness.lateness

    def ledgers(self) -> Mapping[OfficeId, tuple[BlockRecord, ...]]:
        """Each office's own copy of the ledger as it lay on its disk: blocks with the proofs beside them."""
        return self._ledgers

    # ---- one run ---------------------------------------------------------------------------------

    def run(self, progress: Callable[[Micros], None] | None = None) -> None:
        """Play the scenario to its horizon. `progress` is told the time of the run now and then; it may raise StopRun.

        An interrupt ends the run early; what happened until then stays in the trace, marked so. Raises ComputerError
        when there is no broker, or an office cannot live here.
        """
        with gc_disabled(), asyncio.Runner() as runner:
            runner.run(self._play(progress))

    async def _play(self, progress: Callable[[Micros], None] | None) -> None:
        scenario = self.scenario
        self.gathering.take(0, RunStarted(scenario.name, scenario.seed, scenario.consensus.model, self._offices))
        why = "interrupted"
        try:
            async with AsyncExitStack() as ends:
                loop = asyncio.get_running_loop()
                self._over: asyncio.Future[str] = loop.create_future()
                loop.set_exception_handler(lambda _loop, context: self._fail(_error_in(context)))
                await self._assemble(ends)
                self._plan(progress)
                why = await self._over_or_interrupted()
                await self._close()
        except asyncio.CancelledError:
            why = "interrupted"  # before it began, or once more while it ended
        self.trace.record(self.gathering.close(), RunEnded(why))

    async def _assemble(self, ends: AsyncExitStack) -> None:
        """Broker, lines and offices; returns when all of them hear one another."""
        folder = Path(mkdtemp(prefix="ipchain-run-"))
        ends.callback(shutil.rmtree, folder, ignore_errors=True)
        household = RunLayout.of(self.scenario, NETWORK, folder, secured=self._secured, recordings=self._recordings)
        begetter = await ends.enter_async_context(fork_server(household))
        self._broker = broker = ends.enter_context(
            running_broker(household.broker, NETWORK, self._offices, secured=self._secured)
        )
        self.agenda = RunSchedule(_nothing, self._timeliness)
        self.clock = RunClock.starting_now(self._speed)
        self.crossing = LinkEmulator(
            self._offices,
            self._network,
            {kind.code: kind.message.__name__ for kind in kinds_of(self.scenario.consensus.model)},
            self._now,
            at=self.agenda.put,
            leave=self.gathering.take,
            was_late=self._timeliness.note,
            overheard=self._overheard,
        )
        self.posts: dict[OfficeId, RemoteOffice] = {}
        self._relays: list[BrokerProxy] = []
        self._has_broker_since = 0.0
        for office in self._offices:
            relay = self.crossing.ears[office] = BrokerProxy(office, beyond(broker, office), self.crossing)
            ends.push_async_callback(relay.close)
            self._relays.append(relay)
            self.posts[office] = RemoteOffice(
                office,
                household,
                begetter,
                relay,
                now=self._now,
                happens=self.gathering.take,
                failed=self._office_failed,
            )
        ends.push_async_callback(self._stop_deeds)
        ends.callback(self.agenda.close)
        for post in self.posts.values():
            self.do(post.live())
        await self._or_failure(self._until_all_hear())

    async def _until_all_hear(self) -> None:
        for post in self.posts.values():
            window = await post.window()
            while not (await window.standing()).hears:  # noqa: ASYNC110 - asked of another process
                await asyncio.sleep(_ASK_AGAIN_S)

    def _now(self) -> Micros:
        return self.clock.now()

    def _plan(self, progress: Callable[[Micros], None] | None) -> None:
        """Moment 0 is now."""
        end_in_time(self.scenario, self.agenda, self._timeliness, self._end)
        look_now_and_then(self.scenario, self.agenda, progress, self._end)
        self._settle_now_and_then(0)
        self._ask_now_and_then(0)
        self.faults.plan()
        self.clients.plan()
        self.clock = RunClock.starting_now(self._speed)
        for post in self.posts.values():
            self.do(post.begin(self.clock))
        self.agenda.begin(self.clock)

    async def let_begin(self, due: Micros, office: OfficeId) -> None:
        """Let an office begin again."""
        was_frozen = not self.posts[office].goes.is_set()
        await self.posts[office].begin(self.clock)
        if not was_frozen:
            self._timeliness.note(due, self.clock.now())

    def _settle_now_and_then(self, now: Micros) -> None:
        self.gathering.settle(now)
        self.agenda.put(now + self.gathering.patience_us, self._settle_now_and_then)

    def _ask_now_and_then(self, now: Micros) -> None:
        """An office that is slow to answer has no processor; then it is late with everything."""
        if now:
            for post in self.posts.values():
                if post.owes_since is not None:
                    self._timeliness.note(post.owes_since, now)
                self.do(self._ask(now, post))
        self.agenda.put(now + self.gathering.patience_us // 4, self._ask_now_and_then)

    async def _ask(self, now: Micros, post: RemoteOffice) -> None:
        if await post.answers(now):
            self._timeliness.note(now, self.clock.now())

    # ---- the broker ------------------------------------------------------------------------------

    def lose_broker(self) -> None:
        """Kill it, with everything that it had not passed on."""
        self._broker.kill()
        for relay in self._relays:
            relay.shut()

    async def regain_broker(self) -> None:
        """Start it again; the offices find it by themselves."""
        await asyncio.to_thread(self._broker.start)
        for relay in self._relays:
            await relay.open()
        self._has_broker_since = asyncio.get_running_loop().time()

    def _office_failed(self, error: OfficeFailed) -> None:
        """Whoever was about to come in when the broker went has ended, and is begotten again."""
        if self._broker.runs and error.born_at > self._has_broker_since:
            self._fail(error)

    # ---- how it ends -----------------------------------------------------------------------------

    async def _over_or_interrupted(self) -> str:
        try:
            return await self._over
        except asyncio.CancelledError:
            return "interrupted"

    async def _close(self) -> None:
        """Let every office that is up show what it holds, kill them all, and look at their disks."""
        self.agenda.close()
        posts = self.posts.values()
        now = self.clock.now()
        today = self.clients.legal_date(now)
        self.faults.close(now)
        self.clients.close(now)
        async with asyncio.timeout(_CLOSING_S):
            shown = await asyncio.gather(*(post.show_end(today) for post in posts))
            self.crossing.close()
            end = self.clock.now()
            await asyncio.gather(*(post.end() for post in posts))
        events = [event for one in shown for event in one]
        for post in posts:
            records = records_in(post.data)
            self._ledgers[post.office] = blocks_of(records)
            if post.status is None:
                down = OfficeAtEnd(post.office, None, records)
                record_end_state(end, today, [down], (), lambda _now, event: events.append(event))
        for event in sorted(events, key=_place_at_end):
            self.gathering.take(end, event)

    def _end(self, why: str) -> None:
        if not self._over.done():
            self._over.set_result(why)

    def _fail(self, error: BaseException) -> None:
        if not self._over.done():
            self._over.set_exception(error)

    # ---- deeds that take time --------------------------------------------------------------------

    def do(self, deed: Coroutine[None, None, None]) -> None:
        """Do this beside everything else; should it fail, the run fails."""
        task = asyncio.get_running_loop().create_task(deed)
        self._deeds.add(task)
        task.add_done_callback(self._done)

    def _done(self, task: asyncio.Task[None]) -> None:
        self._deeds.discard(task)
        error = None if task.cancelled() else task.exception()
        if error is not None:
            self._fail(error)

    async def _or_failure(self, deed: Coroutine[None, None, None]) -> None:
        """Do this, unless something else fails meanwhile."""
        task = asyncio.get_running_loop().create_task(deed)
        try:
            await asyncio.wait((task, asyncio.ensure_future(self._over)), return_when=asyncio.FIRST_COMPLETED)
            if not task.done():
                await self._over
            await task
        finally:
            task.cancel()

    async def _stop_deeds(self) -> None:
        deeds = tuple(self._deeds)
        for deed in deeds:
            deed.cancel()
        await asyncio.gather(*deeds, return_exceptions=True)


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
