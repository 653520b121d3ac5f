"""Starts simulated offices from disks that can fail, and drives `recovery.restart` for them.

Not here: the disks (`faulty_disk`); the same for real processes (`ipchain.node.peer_recovery`).
"""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from datetime import date
from functools import partial
from typing import Final

from ipchain.consensus.catalogue import MODELS
from ipchain.consensus.core import NOTHING, Broadcast, Effect, Message, Persist, Record, Send
from ipchain.errors import invariant
from ipchain.identity.key_changes import RotateKey
from ipchain.identity.key_history import Renewal
from ipchain.names import Height, Micros, OfficeId
from ipchain.office.config import OfficeConfig
from ipchain.office.history import blocks_of
from ipchain.office.office import Office
from ipchain.office.state import Request
from ipchain.random_streams import RandomStream
from ipchain.recovery import restart
from ipchain.recovery.diagnosis import Action, Diagnosis, StoreState
from ipchain.recovery.new_store import continuing
from ipchain.recovery.record_chain import StoreIdentity
from ipchain.recovery.replayed_events import replayed_events
from ipchain.scenario.faults import Crash, DiskFault, DiskTrouble
from ipchain.scenario.model import Scenario
from ipchain.scenario.steps import NewStore
from ipchain.scenario_driver.network import Network
from ipchain.simulation import faulty_disk
from ipchain.simulation.office_host import OfficeHost
from ipchain.simulation.peer_queries import PeerQueries
from ipchain.simulation.renewed_keys import with_renewal
from ipchain.simulation.scheduler import Scheduler
from ipchain.trace import LOST_UNHEARD, BlockCommitted, Event, KeyChanged, OfficeStarted, StoreOpened, Trace
from ipchain.trace.events import NEW_STORE


class Learner(Office):
    """A quarantined office, as in `node.quarantine`: it writes nothing, and sends only `harmless` messages."""

    __slots__ = ("_harmless", "_receive_unguarded")

    def __init__(self, config: OfficeConfig, harmless: tuple[type[Message], ...]) -> None:
        super().__init__(config)
        self._harmless = harmless
        self._receive_unguarded = self.receive
        self.receive = self._receive_guarded

    def start(self, now: Micros) -> Sequence[Effect]:
        """Start to follow the others."""
        return self._without_promises(super().start(now))

    def timeout(self, now: Micros, timer: str) -> Sequence[Effect]:
        """A timer ran out."""
        return self._without_promises(super().timeout(now, timer))

    def submit(self, now: Micros, legal_date: date, reference: str, request: Request) -> Sequence[Effect]:
        """Ignore the request: a learner signs nothing."""
        return NOTHING

    def _receive_guarded(self, now: Micros, sender: OfficeId, message: Message) -> Sequence[Effect]:
        return self._without_promises(self._receive_unguarded(now, sender, message))

    def _without_promises(self, effects: Sequence[Effect]) -> Sequence[Effect]:
        return [
            effect
            for effect in effects
            if not isinstance(effect, Persist | Broadcast)
            and not (isinstance(effect, Send) and not isinstance(effect.message, self._harmless))
        ]


SET_BACK: Final = "set-back"
"""The quarantine mark that comes from peers, not from the disk."""

_NUMBERS_PER_START: Final = 1 << 32


def is_needed(scenario: Scenario) -> bool:
    """True if the scenario has a disk fault, a crash point or a new store. Otherwise plain disks suffice."""
    return any(isinstance(step.act, NewStore) for step in scenario.steps) or any(
        isinstance(fault.what, DiskFault) or (isinstance(fault.what, Crash) and fault.what.at is not None)
        for fault in scenario.faults
    )


class Recovery:
    """The disks and restarts of one run."""

    def __init__(
        self,
        scenario: Scenario,
        hosts: Mapping[OfficeId, OfficeHost],
        scheduler: Scheduler,
        network: Network,
        trace: Trace,
        start_office: Callable[[Micros, OfficeId], None],
    ) -> None:
        self._hosts = hosts
        self._scheduler = scheduler
        self._network = network
        self._trace = trace
        self._restart = start_office
        self._model = MODELS[scenario.consensus.model]
        self._queries = PeerQueries(hosts, scheduler, network)
        self._found: dict[OfficeId, Diagnosis] = {}
        self._configs: dict[OfficeId, OfficeConfig] = {}
        self._reported: dict[OfficeId, Height] = dict.fromkeys(hosts, 0)
        """The newest block that each office has reported."""
        self._longest_sent = dict.fromkeys(hosts, 0)
        """The highest record count with which each office has sent a message."""
        self._store_heights: dict[OfficeId, Height] = {}
        """For each replaced store, the height of the ledger at that time."""
        self._disks = {
            office: faulty_disk.FaultyDisk(
                StoreIdentity(scenario.name, office, b""),
                RandomStream(scenario.seed, f"disk:{office}"),
                scenario.network.disk_us,
            )
            for office in hosts
        }
        for office, host in hosts.items():
            host.disk = self._disks[office]
            host.sent = self.sent
        trace.listen({BlockCommitted: (self.reported,)})

    # ---- a start ---------------------------------------------------------------------------------

    def open_office(self, now: Micros, host: OfficeHost, config: OfficeConfig) -> Office | None:
        """Verify the disk and build the office from it; None if the disk is unusable."""
        me, disk = host.office_id, self._disks[host.office_id]
        self._configs[me] = config
        found = self._found[me] = disk.open()
        self._queries.heard.forget(now, me)
        if found.case is not StoreState.NORMAL:
            row = disk.marks[0] if found.case is StoreState.QUARANTINED else found.case.value
            self._trace.record(now, StoreOpened(me, row, found.may_promise, len(disk.durable)))
        if found.row.action in {Action.HALT, Action.REFUSE}:
            return None
        config = replace(config, records=tuple(disk.durable))
        if not found.may_promise:
            return Learner(replace(config, make_core=self._model.learner), self._model.learner_messages)
        if me in self._store_heights:
            config = continuing(config, self._model, host.start_number * _NUMBERS_PER_START, self._store_heights[me])
        return Office(config)

    def begin(self, now: Micros, host: OfficeHost) -> None:
        """Run the recovery of an office that was just opened. Its inputs wait until it may start."""
        me = host.office_id
        held = len(self._disks[me].durable)
        machine = restart.Restart(host.peer_ids, self._model, self._found[me], held, asks=host.start_number > 1)
        host.busy = True
        host.update_receiver()
        self._carry_out(now, host, machine, machine.start())

    def _carry_out(
        self, now: Micros, host: OfficeHost, machine: restart.Restart, outputs: Sequence[restart.Output]
    ) -> None:
        me, start_number, disk = host.office_id, host.start_number, self._disks[host.office_id]

        def is_running() -> bool:
            return host.start_number == start_number and host.office is not None

        def longest(then: Micros, peer: OfficeHost) -> int:
            return self._queries.heard.longest(then, me, peer.office_id, start_number)

        def answered(peer: OfficeId, then: Micros, records: int) -> None:
            self._carry_out(then, host, machine, machine.last_heard(peer, records))

        def given(place: int, then: Micros, record: Record | None) -> None:
            if record is not None and any(fault.place == place for fault in disk.missing()):
                disk.repair(place, record)
                self._carry_out(then, host, machine, machine.record_written(place))

        def timeout(then: Micros) -> None:
            if is_running():
                self._carry_out(then, host, machine, machine.timeout())

        for output in outputs:
            if not is_running():
                return  # it crashed during `Start`
            match output:
                case restart.AskLastHeard(peer):
                    self._queries.ask(now, host, peer, longest, partial(answered, peer))
                case restart.AskRecord(peer, place, digest):
                    self._queries.ask(now, host, peer, partial(self._find, digest), partial(given, place))
                case restart.SetTimer(after_us):
                    self._scheduler.at(now + after_us, timeout)
                case restart.Start():
                    self._release(now, host)
                case restart.Quarantine():
                    disk.mark(SET_BACK)
                    self._restart(now, me)
                case restart.Reopen():
                    self._start_again(now, host)
                case _:
                    invariant(False, "recovery.output-needs-a-deployment", output=output)

    def _find(self, digest: bytes, _now: Micros, peer: OfficeHost) -> Record | None:
        return self._disks[peer.office_id].find(digest)

    def _release(self, now: Micros, host: OfficeHost) -> None:
        # First its start, then what has waited.
        waiting = list(host.inbox)
        host.inbox.clear()
        host.busy = False
        host.update_receiver()
        self._start(now, host)
        for give in waiting:
            host.enqueue(now, give)

    def _start(self, now: Micros, host: OfficeHost) -> None:
        """Record the start and the events of blocks that were stored but not reported, then start the office."""
        office, me = host.office, host.office_id
        assert office is not None
        height, head = office.height, office.head
        unreported: tuple[Event, ...] = ()
        if self._found[me].may_promise:
            reported, disk = self._reported[me], self._disks[me]
            if disk.has_fallen_back and height < reported and self._longest_sent[me] <= len(disk.durable):
                # No message depended on these blocks, so no promise is lost: the office fetches them again.
                self._reported[me] = reported = height
                self._trace.record(now, StoreOpened(me, LOST_UNHEARD, True, len(disk.durable)))
            disk.has_fallen_back = False
            if reported < height:
                blocks = blocks_of(self._disks[me].durable)
                height, head, unreported = (
                    reported,
                    blocks[reported].header.previous,
                    replayed_events(self._configs[me], blocks, reported + 1),
                )
        self._trace.record(now, OfficeStarted(me, height, head.hex(), host.start_number > 1))
        for event in unreported:
            self._trace.record(now, event)
        host.start(now)

    def _start_again(self, now: Micros, host: OfficeHost) -> None:
        host.crash(now)
        self._restart(now, host.office_id)

    # ---- what the world reports - -----------------------------------------------------------------

    def reported(self, _now: Micros, event: Event) -> None:
        """An office reported a block."""
        assert isinstance(event, BlockCommitted)
        self._reported[event.office] = max(self._reported[event.office], event.height)

    def sent(self, now: Micros, host: OfficeHost, receivers: Sequence[OfficeId], arrivals: Sequence[Micros]) -> None:
        """A message left an office. Messages from quarantine depend on no record."""
        found = self._found[host.office_id]
        if found.may_promise:
            records = len(host.disk.durable)
            self._longest_sent[host.office_id] = max(self._longest_sent[host.office_id], records)
            self._queries.heard.sent(now, host.office_id, receivers, arrivals, records, host.start_number)

    def drop_on_closed_links(self, now: Micros) -> None:
        """Messages under way on closed lines are lost."""
        network = self._network
        self._queries.heard.lose(now, lambda sender, receiver: network.link(sender, receiver).is_open)

    # ---- faults ----------------------------------------------------------------------------------

    def common_height(self, office: OfficeId) -> Height | None:
        """The height of all intact ledgers; None while they differ, or one of another office is unavailable."""
        heights = {
            host.office.height if host.office is not None and host.is_free else None
            for one, host in self._hosts.items()
            if self._found[one].may_promise and (one != office or host.office is not None)
        }
        return heights.pop() if len(heights) == 1 else None

    def renew_key(self, now: Micros, renewal: Renewal) -> None:
        """Stop all offices and add this change to their consortium file. The caller starts them."""
        change = renewal.signed.change
        assert isinstance(change, RotateKey)
        for office, host in self._hosts.items():
            host.crash(now)
            host.config = with_renewal(host.config, renewal)
            keys = (change.role.value, change.old.hex(), change.new.hex())
            self._trace.record(
                now, KeyChanged(office, renewal.after, change.office, *keys, revoked=False, contested=())
            )

    def replace_store(self, now: Micros, office: OfficeId) -> None:
        """Stop the office and give it an empty store, as after its key was replaced. The caller starts it."""
        host = self._hosts[office]
        host.crash(now)
        self._disks[office].erase()
        self._trace.record(now, StoreOpened(office, NEW_STORE, may_vote=True, records=0))
        self._queries.heard.forget_sender(office)
        self._reported[office] = self._longest_sent[office] = 0
        self._store_heights[office] = max(self._reported.values())

    def break_disk(self, now: Micros, office: OfficeId, how: DiskTrouble) -> None:
        """Begin a disk fault."""
        host = self._hosts[office]
        self._disks[office].begin_fault(how)
        if how == "unreadable" and host.office is not None:
            self._start_again(now, host)

    def repair_disk(self, now: Micros, office: OfficeId, how: DiskTrouble) -> int:
        """End a disk fault and return how often it had an effect.

        If the damage shows only at a start, the office is crashed; the caller starts it.
        """
        if how not in {"slow", "failing"}:
            self._hosts[office].crash(now)
        return self._disks[office].end_fault(how)

    def struck(self, office: OfficeId, how: DiskTrouble) -> int:
        """How often the current disk fault has had an effect."""
        return self._disks[office].struck(how)
