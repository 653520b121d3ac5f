"""Simulates the emergency clause: offices that lost their quorum sign the last block and new members, and start anew.

The offices that are *present* run on the ledger of the office that refounds, and reach it over open links. The last
block is the newest that one of them has. Each new member gets those blocks, and one more with the signatures. It keeps
its own entries, forgets its votes, and from then on hears only offices of the new ledger, as under a new network name.
An office that the new members admit later moves in the same way.

Not here: verifying the signatures (`ipchain.office.state`), and the new consensus (`ipchain.consensus.renumbered`).
"""

from collections.abc import Mapping, Sequence
from datetime import date
from functools import partial
from typing import NamedTuple

from msgspec.structs import replace

from ipchain.consensus.catalogue import MODELS
from ipchain.consensus.core import NOTHING, Effect, Message, Persist, Record
from ipchain.encoding import encode
from ipchain.ledger.block import GENESIS, Batch
from ipchain.names import Height, Micros, OfficeId
from ipchain.office.endorsements import REFOUND, Endorsed, Refounding
from ipchain.office.history import list_block_records
from ipchain.office.messages import BlockRecord, SubmissionRecord
from ipchain.office.office import Office
from ipchain.recovery.replayed_events import build_office_without_consensus
from ipchain.scenario.parts import apply_refounding
from ipchain.scenario.sections.steps import Refound
from ipchain.scenario_driver.driver import ScenarioDriver
from ipchain.scenario_driver.host import DriverHost
from ipchain.scenario_driver.office_setup import build_core_factory
from ipchain.simulation.office_host import OfficeHost
from ipchain.simulation.recovery import Recovery
from ipchain.simulation.scheduler import Scheduler
from ipchain.simulation.service_queue import Receiver
from ipchain.trace import (
    BlockCommitted,
    DecisionEnacted,
    Event,
    Lost,
    OfficeHalted,
    OfficePaused,
    OfficeResumed,
    OfficeStarted,
    OfficeStopped,
    Refounded,
    Trace,
)


class _RefoundedLedger(NamedTuple):
    """A refounded ledger: the event of its first member, and the blocks with which it began."""

    first_event: Refounded
    blocks: tuple[BlockRecord, ...]


class _UnreachableReceiver:
    """Stands in for a receiver that is on another ledger than the sender."""

    def __init__(self, office_id: OfficeId, trace: Trace) -> None:
        self.office_id = office_id
        self._trace = trace

    def receive(self, now: Micros, sender: OfficeId, message: Message) -> Sequence[Effect]:
        self._trace.record_message(now, Lost(sender, self.office_id, type(message).__name__, "other-ledger"))
        return NOTHING


class Refoundings:
    """The refoundings of one run. `receivers` are where messages to each office are delivered."""

    def __init__(
        self,
        world: DriverHost,
        driver: ScenarioDriver,
        hosts: Mapping[OfficeId, OfficeHost],
        receivers: Mapping[OfficeId, Receiver],
        scheduler: Scheduler,
        trace: Trace,
        recovery: Recovery | None,
    ) -> None:
        self._world = world
        self._driver = driver
        self._hosts = hosts
        self._receivers = receivers
        self._scheduler = scheduler
        self._recovery = recovery
        self._model = MODELS[world.scenario.consensus.model]
        self._unreachable_receivers = {office: _UnreachableReceiver(office, trace) for office in hosts}
        self._ledgers: dict[str, _RefoundedLedger] = {}
        self.reported_heights: dict[OfficeId, Height] = dict.fromkeys(hosts, 0)
        """The newest block of its ledger that each office has reported."""
        self._last_block_at: dict[OfficeId, Micros] = dict.fromkeys(hosts, 0)
        self._quorum_since: dict[OfficeId, tuple[bool, Micros]] = dict.fromkeys(hosts, (True, 0))
        """Whether each office reaches a quorum, and since when that is so."""
        changes = (OfficeStarted, OfficeStopped, OfficePaused, OfficeResumed, OfficeHalted)
        trace.listen(
            {
                **dict.fromkeys(changes, (lambda now, _: self.schedule_quorum_check(now),)),
                BlockCommitted: (self._observe_commit,),
                DecisionEnacted: (self._observe_enactment,),
            }
        )

    # ---- whether the clause applies --------------------------------------------------------------

    def schedule_quorum_check(self, now: Micros) -> None:
        """Schedule a check of the quorums, because offices or links have changed."""
        self._world.at(now, self._update_quorums)

    def _update_quorums(self, now: Micros) -> None:
        for code in self._hosts:
            reaches = self._has_quorum(self._find_reachable(code))
            if reaches != self._quorum_since[code][0]:
                self._quorum_since[code] = (reaches, now)

    def _find_reachable(self, code: OfficeId) -> dict[OfficeId, Office]:
        """Return this office and the running offices of its ledger that it reaches, directly or through others."""
        ledger, link = self._hosts[code].refounding_step, self._world.get_link
        running = {
            other: host.office
            for other, host in self._hosts.items()
            if host.office is not None and host.refounding_step == ledger and not host.is_paused
        }
        reached = [code] if code in running else []
        for via in reached:  # a breadth-first search: the list grows during the loop
            for peer in running:
                if peer not in reached and link(via, peer).is_open and link(peer, via).is_open:
                    reached.append(peer)
        return {office: running[office] for office in reached}

    def _has_quorum(self, present: Mapping[OfficeId, Office]) -> bool:
        voters = {
            code: office for code, office in present.items() if office.status.role not in {"quarantined", "halted"}
        }
        if not voters:
            return False
        newest = max(voters.values(), key=lambda office: office.height)
        members = newest.roster.at(newest.height)
        if self._model.rests_on_one(len(members)):
            return newest.status.leader in voters
        present_weight = sum(member.weight for member in members.members if member.office in voters)
        return present_weight >= self._model.quorum(sum(members.weights))

    def _check_waiting_period(self, now: Micros, present: Mapping[OfficeId, Office], after_us: Micros) -> str:
        """Return a refusal unless the quorum has been lost for `after_us`.

        Connected offices have no quorum either if an entry has been pending all that time, as with Byzantine members.
        """
        code, office = next(iter(present.items()))
        reaches, since = self._quorum_since[code]
        since = max(since, *(self._last_block_at[member] for member in present))
        if not reaches:
            return "too-soon" if now - since < after_us else ""
        waits_us = (
            0
            if office.oldest_pending_since is None
            else self._hosts[code].local_time(now) - office.oldest_pending_since
        )
        return "quorum-exists" if min(waits_us, now - since) < after_us else ""

    def _observe_commit(self, now: Micros, event: Event) -> None:
        assert isinstance(event, BlockCommitted)
        self.reported_heights[event.office] = max(self.reported_heights[event.office], event.height)
        # A block from before the quorum was lost may become final long after, as under authority rotation.
        self._last_block_at[event.office] = min(now, event.ledger_time)

    # ---- the step --------------------------------------------------------------------------------

    def refound(self, now: Micros, on: date, step: str, act: Refound) -> str:
        """Begin a new ledger. Return the reason for a refusal, or an empty string."""
        clause = self._world.scenario.governance.settings.emergency
        assert clause is not None, step
        self._update_quorums(now)
        present = self._find_reachable(act.at_office)
        if not present:
            return "member-absent"
        if reason := self._check_waiting_period(now, present, clause.after_us):
            return reason
        holder = max(present, key=lambda code: len(list_block_records(self._hosts[code].records)))
        blocks = list_block_records(self._hosts[holder].records)
        copies = {
            code: self._with_blocks(code, blocks) for code in present if self._can_read_schema(code, present[holder])
        }
        members = present[holder].state.council.constitution.members
        signers = [code for code in clause.signers if code in copies and code in members]
        payload = encode(Refounding(blocks[-1].header.digest if blocks else GENESIS, act.members))
        signatures = {}
        for code in signers:
            if signature := copies[code].endorse(act.at_office, step, REFOUND, payload):
                signatures[code] = signature
        if len(signatures) < clause.needed:
            return "too-few-signers"
        if not copies.keys() >= set(act.members):
            return "member-absent"
        endorsements = sorted((code, signature) for code, signature in signatures.items() if code != act.at_office)
        request = Endorsed(REFOUND, payload, tuple(endorsements))
        persisted = _list_persisted(copies[act.at_office].submit(now, on, step, request))
        if not persisted:
            return "too-few-signers"  # the office that enters it has no key
        (submission,) = persisted
        assert isinstance(submission, SubmissionRecord), submission
        host = self._hosts[act.at_office]
        batch = Batch(act.at_office, now, (submission.entry,))
        (block,) = list_block_records(
            _list_persisted(build_office_without_consensus(host.config, blocks, [(batch, None)]).start(now))
        )
        name, head, *_ = block.header.hex_digests
        began = Refounded(
            act.at_office,
            step,
            act.at_office,
            host.refounding_step,
            len(blocks),
            head,
            name,
            act.members,
            tuple(sorted(signatures)),
        )
        self._ledgers[step] = _RefoundedLedger(began, (*blocks, block))
        host.inherited_records = (*host.inherited_records, submission)
        self._move(now, act.members, step)
        return ""

    def _can_read_schema(self, code: OfficeId, holder: Office) -> bool:
        schema = self._hosts[code].config.schema
        return schema is None or schema >= holder.state.settings.schema

    def _with_blocks(self, code: OfficeId, blocks: Sequence[BlockRecord]) -> Office:
        host = self._hosts[code]
        return build_office_without_consensus(host.config, (*_list_own_entries(host), *blocks))

    # ---- moving to the new ledger ----------------------------------------------------------------

    def _observe_enactment(self, now: Micros, event: Event) -> None:
        assert isinstance(event, DecisionEnacted)
        ledger, admitted = self._hosts[event.office].refounding_step, OfficeId(event.concerns)
        is_news = bool(ledger) and event.height > len(self._ledgers[ledger].blocks)
        if is_news and event.kind == "admit-office" and admitted in self._hosts and self._model.next_epoch:
            self._world.at(now, partial(self._admit, admitted, ledger))

    def _admit(self, code: OfficeId, ledger: str, now: Micros) -> None:
        if self._hosts[code].refounding_step != ledger:
            self._move(now, (code,), ledger)

    def _move(self, now: Micros, offices: Sequence[OfficeId], ledger: str) -> None:
        began, blocks = self._ledgers[ledger]
        make_core = build_core_factory(apply_refounding(self._world.scenario, began.by, began.members))
        moving = [self._hosts[code] for code in offices]
        for host in moving:
            host.crash(now)
        for host in moving:
            code, old_blocks = host.office_id, list_block_records(host.records)
            pairs = enumerate(zip(old_blocks, blocks, strict=False))
            shared = next((height for height, (old, new) in pairs if old.header != new.header), began.last_block)
            self.reported_heights[code] = min(self.reported_heights[code], shared)
            host.refounding_step, host.inherited_records = ledger, (*_list_own_entries(host), *blocks)
            host.config = replace(host.config, make_core=make_core)
            host.disk.erase()
            if self._recovery is not None:
                self._recovery.reset_after_refounding(code, self.reported_heights[code])
            self._world.record(now, replace(began, office=code))
        for host in self._hosts.values():
            same = {code for code, other in self._hosts.items() if other.refounding_step == host.refounding_step}
            host.connect(
                {code: (self._receivers if code in same else self._unreachable_receivers)[code] for code in self._hosts}
            )
        # Messages that are under way to or from these offices belong to the old ledger.
        receivers = {*self._hosts.values(), *self._receivers.values()}
        self._scheduler.remove(
            lambda entry: entry[1] in receivers and (entry[1].office_id in offices or entry[2] in offices)
        )
        for code in offices:
            self._driver.restart_unless_faulted(now, code)


def _list_own_entries(host: OfficeHost) -> tuple[Record, ...]:
    return tuple(record for record in host.records if isinstance(record, SubmissionRecord))


def _list_persisted(effects: Sequence[Effect]) -> list[Record]:
    return [effect.record for effect in effects if isinstance(effect, Persist)]
