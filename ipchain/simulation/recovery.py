"""How offices start from disks that may be ill: what may be believed, who may vote, and who helps.

A start proves the disk and finds its row in the table (`sick_disk`, `durability.recovery`). Then, as a real node does:

- An office whose disk is sound asks its colleagues whether they have heard more from it than it remembers, and stands
  still until enough have answered: only they can know that a disk was set back as a whole.
- One that has forgotten something follows the others and promises nothing (`quiet_office`).
- One with damaged records asks for them by their hash, and starts again when it has all of them.

Not here: the same between real processes (`runtime.node.recollection`, `runtime.node.mending`).
"""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from datetime import date
from functools import partial
from typing import Final

from ipchain.consensus.catalogue import MODELS
from ipchain.consensus.core import NOTHING, Broadcast, Effect, Message, Persist, Record, Send
from ipchain.names import Height, Micros, OfficeId
from ipchain.office.config import OfficeConfig
from ipchain.office.history import blocks_of
from ipchain.office.office import Office
from ipchain.office.state import Request
from ipchain.random_streams import RandomStream
from ipchain.recovery.diagnosis import Action, Diagnosis, StoreState
from ipchain.recovery.record_chain import StoreIdentity
from ipchain.recovery.replayed_events import replayed_events
from ipchain.scenario.faults import Crash, DiskFault, DiskTrouble
from ipchain.scenario.model import Scenario
from ipchain.scenario_driver.network import Network
from ipchain.simulation import faulty_disk
from ipchain.simulation.office_host import OfficeHost
from ipchain.simulation.peer_queries import PATIENCE_US, PeerQueries, Restart
from ipchain.simulation.scheduler import Scheduler
from ipchain.trace import LOST_UNHEARD, BlockCommitted, Event, OfficeStarted, StoreOpened, Trace

# An office that has forgotten what it said: it listens, applies what others decided, serves it, and promises nothing.
#
# Its core only follows decisions (`Model.learner`). What the office itself would add is left out here: entries of its
# own, their relay, and records, as in a real node (`runtime.node.quarantine` has the reasons).
#
# Not here: how an office comes to that (`reopening`).


class Learner(Office):
    """`harmless` are the messages that promise nothing."""

    __slots__ = ("_harmless", "_hears")

    def __init__(self, config: OfficeConfig, harmless: tuple[type[Message], ...]) -> None:
        super().__init__(config)
        self._harmless = harmless
        self._hears = self.receive
        self.receive = self._listen

    def start(self, now: Micros) -> Sequence[Effect]:
        """Up again, to listen."""
        return self._without_promises(super().start(now))

    def timeout(self, now: Micros, timer: str) -> Sequence[Effect]:
        """A timer ran out."""
        return self._without_promises(super().timeout(now, timer))

    def hand_in(self, now: Micros, legal_date: date, reference: str, request: Request) -> Sequence[Effect]:
        """It takes nothing in: an entry needs its signature, and a number that it may have used."""
        return NOTHING

    def _listen(self, now: Micros, sender: OfficeId, message: Message) -> Sequence[Effect]:
        return self._without_promises(self._hears(now, sender, message))

    def _without_promises(self, effects: Sequence[Effect]) -> Sequence[Effect]:
        return [
            effect
            for effect in effects
            if not isinstance(effect, Persist | Broadcast)
            and not (isinstance(effect, Send) and not isinstance(effect.message, self._harmless))
        ]


SET_BACK: Final = "set-back"
"""The one mark that no disk tells."""


def is_needed(scenario: Scenario) -> bool:
    """True when a disk of this scenario will be ill, or an office stops between its disk and its word.

    Else every disk may be a plain one.
    """
    return any(
        isinstance(fault.what, DiskFault) or (isinstance(fault.what, Crash) and fault.what.at is not None)
        for fault in scenario.faults
    )


class Recovery:
    """The starts of one run. Its world asks it at every start, and shows it what is said."""

    def __init__(
        self,
        scenario: Scenario,
        hosts: Mapping[OfficeId, OfficeHost],
        scheduler: Scheduler,
        network: Network,
        trace: Trace,
        restart: Callable[[Micros, OfficeId], None],
    ) -> None:
        self._hosts = hosts
        self._scheduler = scheduler
        self._network = network
        self._trace = trace
        self._restart = restart
        self._model = MODELS[scenario.consensus.model]
        self._colleagues = PeerQueries(hosts, scheduler, network)
        self._found: dict[OfficeId, Diagnosis] = {}
        self._configs: dict[OfficeId, OfficeConfig] = {}
        self._told: dict[OfficeId, Height] = dict.fromkeys(hosts, 0)
        """The newest block that each office lived to tell of."""
        self._spoken = dict.fromkeys(hosts, 0)
        """On how many records the word of each office rested that rested on most."""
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
            host.sent = self.said
        trace.listen({BlockCommitted: (self.told,)})

    # ---- a start ---------------------------------------------------------------------------------

    def open_office(self, now: Micros, host: OfficeHost, config: OfficeConfig) -> Office | None:
        """The office that starts from its disk, which is yet to be proven; None when none can."""
        me, disk = host.office_id, self._disks[host.office_id]
        self._configs[me] = config
        found = self._found[me] = disk.open()
        self._colleagues.heard.forget(now, me)
        if found.case is not StoreState.NORMAL:
            row = disk.marks[0] if found.case is StoreState.QUARANTINED else found.case.value
            self._trace.record(now, StoreOpened(me, row, found.may_promise, len(disk.durable)))
        if found.row.action in {Action.HALT, Action.REFUSE}:
            return None
        config = replace(config, records=tuple(disk.durable))
        if not found.may_promise:
            return Learner(replace(config, make_core=self._model.learner), self._model.learner_messages)
        return Office(config)

    def begin(self, now: Micros, host: OfficeHost) -> None:
        """An office was opened: see to what its disk lacks. It stands still until enough colleagues have answered."""
        found = self._found[host.office_id]
        if found.row.action is Action.REPAIR:
            self._mend(now, host, host.start_number, 0)
        if not found.may_promise or host.start_number == 1 or not host.peer_ids:
            self._let_live(now, host)  # at its very first start nobody has heard from it
            return
        host.busy = True  # what arrives meanwhile waits
        host.update_receiver()
        Restart(
            self._colleagues,
            host,
            held=len(self._disks[host.office_id].durable),
            enough=self._model.restart_quorum(len(host.peer_ids) + 1),
            sure=partial(self._let_speak, host=host),
            set_back=partial(self._condemn, host=host),
        ).ask(now, self._scheduler.at)

    def _let_speak(self, now: Micros, host: OfficeHost) -> None:
        # First its start, then what has waited.
        waiting = list(host.inbox)
        host.inbox.clear()
        host.busy = False
        host.update_receiver()
        self._let_live(now, host)
        for give in waiting:
            host.enqueue(now, give)

    def _let_live(self, now: Micros, host: OfficeHost) -> None:
        """Say with how much it starts, and what follows from blocks that it did not live to tell of."""
        office, me = host.office, host.office_id
        assert office is not None
        height, head = office.height, office.head
        untold: tuple[Event, ...] = ()
        if self._found[me].may_promise:
            told, disk = self._told[me], self._disks[me]
            if disk.has_fallen_back and height < told and self._spoken[me] <= len(disk.durable):
                # Nobody heard a word that rested on these blocks, so no promise is forgotten: it fetches them again.
                self._told[me] = told = height
                self._trace.record(now, StoreOpened(me, LOST_UNHEARD, True, len(disk.durable)))
            disk.has_fallen_back = False
            if told < height:
                blocks = blocks_of(self._disks[me].durable)
                height, head, untold = (
                    told,
                    blocks[told].header.previous,
                    replayed_events(self._configs[me], blocks, told + 1),
                )
        self._trace.record(now, OfficeStarted(me, height, head.hex(), host.start_number > 1))
        for event in untold:
            self._trace.record(now, event)
        host.start(now)

    def _condemn(self, now: Micros, host: OfficeHost) -> None:
        """A colleague remembers more than the disk: the office starts again, and never votes."""
        self._disks[host.office_id].mark(SET_BACK)
        self._restart(now, host.office_id)

    def _start_again(self, now: Micros, host: OfficeHost) -> None:
        host.crash(now)
        self._restart(now, host.office_id)

    # ---- damaged records -------------------------------------------------------------------------

    def _mend(self, now: Micros, host: OfficeHost, start_number: int, turn: int) -> None:
        """Ask one colleague for every damaged record, and later the next one, until nothing is missing."""
        missing = self._disks[host.office_id].missing()
        if host.start_number != start_number or host.office is None or not host.peer_ids:
            return
        if any(fault.digest is None for fault in missing):
            return  # nobody can help
        peer = host.peer_ids[turn % len(host.peer_ids)]
        for fault in missing:
            look = partial(self._look, digest=fault.digest or b"")
            self._colleagues.ask(now, host, peer, look, partial(self._repair, host=host, place=fault.place))
        self._scheduler.at(now + PATIENCE_US, lambda then: self._mend(then, host, start_number, turn + 1))

    def _look(self, _now: Micros, peer: OfficeHost, digest: bytes) -> Record | None:
        return self._disks[peer.office_id].find(digest)

    def _repair(self, now: Micros, record: Record | None, host: OfficeHost, place: int) -> None:
        disk = self._disks[host.office_id]
        if record is None or all(fault.place != place for fault in disk.missing()):
            return
        disk.repair(place, record)
        if not disk.missing():
            self._start_again(now, host)

    # ---- what the world shows it -----------------------------------------------------------------

    def told(self, _now: Micros, event: Event) -> None:
        """An office told of a block."""
        assert isinstance(event, BlockCommitted)
        self._told[event.office] = max(self._told[event.office], event.height)

    def said(self, now: Micros, host: OfficeHost, receivers: Sequence[OfficeId], arrivals: Sequence[Micros]) -> None:
        """A message left an office. What one in quarantine says rests on nothing."""
        found = self._found[host.office_id]
        if found.may_promise:
            records = len(host.disk.durable)
            self._spoken[host.office_id] = max(self._spoken[host.office_id], records)
            self._colleagues.heard.said(now, host.office_id, receivers, arrivals, records, host.start_number)

    def drop_on_closed_links(self, now: Micros) -> None:
        """Messages under way on closed lines are lost."""
        network = self._network
        self._colleagues.heard.lose(now, lambda sender, receiver: network.link(sender, receiver).is_open)

    # ---- faults ----------------------------------------------------------------------------------

    def spoil(self, now: Micros, office: OfficeId, how: DiskTrouble) -> None:
        """The disk of this office falls ill."""
        host = self._hosts[office]
        self._disks[office].fall_ill(how)
        if how == "unreadable" and host.office is not None:
            self._start_again(now, host)

    def spare(self, now: Micros, office: OfficeId, how: DiskTrouble) -> int:
        """It is well again. Where the harm shows only at a start, the power fails for a moment.

        Returns how often it was struck. An office that is down afterwards is for the caller to start.
        """
        if how not in {"slow", "failing"}:
            self._hosts[office].crash(now)
        return self._disks[office].get_well(how)

    def struck(self, office: OfficeId, how: DiskTrouble) -> int:
        """How often the disk was struck by its present illness."""
        return self._disks[office].struck(how)
