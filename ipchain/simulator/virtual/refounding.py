"""Simulates a refounding: under the emergency clause, offices that have lost their quorum continue with fewer members.

One office starts the refounding. The *reachable* offices are those that run on its ledger and are connected to it,
directly or through others. The longest chain among them is continued with one more block, in which enough signers
endorse that chain's head and the new members.

Each new member restarts from these blocks. It keeps its own submissions, loses its consensus votes, and from then on
receives messages only from offices of the new ledger. An office that is admitted later moves in the same way.
A ledger is identified by the id of the step that refounded it; the original ledger has the empty id.

Not here: verifying the signatures (`ipchain.office.state`), and the new consensus (`ipchain.consensus.renumbered`).
"""

from collections.abc import Mapping, Sequence
from datetime import date
from functools import partial
from typing import NamedTuple

from msgspec.structs import replace

from ipchain.consensus.catalogue import MODELS
from ipchain.consensus.core import NOTHING, Effect, Message, Persist, Record
from ipchain.foundation.encoding import encode
from ipchain.foundation.names import Height, Micros, OfficeId
from ipchain.foundation.trace import (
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
from ipchain.ledger.block import GENESIS, Batch
from ipchain.office.endorsements import REFOUND, Endorsed, Refounding
from ipchain.office.history import list_block_records
from ipchain.office.messages import BlockRecord, SubmissionRecord
from ipchain.office.office import Office
from ipchain.office.recovery.replayed_events import build_office_without_consensus
from ipchain.scenario.driver.driver import ScenarioDriver
from ipchain.scenario.driver.host import DriverHost
from ipchain.scenario.driver.office_setup import build_core_factory
from ipchain.scenario.parts import apply_refounding
from ipchain.scenario.sections.steps import Refound
from ipchain.simulator.virtual.office_host import OfficeHost
from ipchain.simulator.virtual.recovery import Recovery
from ipchain.simulator.virtual.scheduler import Scheduler
from ipchain.simulator.virtual.service_queue import Receiver


class _RefoundedLedger(NamedTuple):
    """A refounded ledger: the event that is recorded for each office that moves to it, and its initial blocks."""

    refounding: Refounded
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
        self._model = MODELS[world.scenario.consensus.protocol]
        self._unreachable_receivers = {office: _UnreachableReceiver(office, trace) for office in hosts}
        self._ledgers: dict[str, _RefoundedLedger] = {}
        self.reported_heights: dict[OfficeId, Height] = dict.fromkeys(hosts, 0)
        """The greatest height that each office has reported on its current ledger."""
        self._last_block_at: dict[OfficeId, Micros] = dict.fromkeys(hosts, 0)
        self._quorum_since: dict[OfficeId, tuple[bool, Micros]] = dict.fromkeys(hosts, (True, 0))
        """For each office: whether it can reach a quorum, and when that last changed."""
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
            has_quorum = self._has_quorum(self._find_reachable(code))
            if has_quorum != self._quorum_since[code][0]:
                self._quorum_since[code] = (has_quorum, now)

    def _find_reachable(self, code: OfficeId) -> dict[OfficeId, Office]:
        """Return this office and the running offices of its ledger that it reaches, directly or through others."""
        ledger_id = self._hosts[code].refounding_step
        get_link = self._world.get_link
        running = {
            other: host.office
            for other, host in self._hosts.items()
            if host.office is not None and host.refounding_step == ledger_id and not host.is_paused
        }
        reached = [code] if code in running else []
        for via in reached:  # a breadth-first search: the list grows during the loop
            for peer in running:
                if peer not in reached and get_link(via, peer).is_open and get_link(peer, via).is_open:
                    reached.append(peer)
        return {office: running[office] for office in reached}

    def _has_quorum(self, reachable: Mapping[OfficeId, Office]) -> bool:
        voters = {
            code: office for code, office in reachable.items() if office.status.role not in {"quarantined", "halted"}
        }
        if not voters:
            return False
        newest = max(voters.values(), key=lambda office: office.height)
        members = newest.roster.at(newest.height)
        if self._model.rests_on_one(len(members)):
            return newest.status.leader in voters
        reachable_weight = sum(member.weight for member in members.members if member.office in voters)
        return reachable_weight >= self._model.quorum(sum(members.weights))

    def _check_waiting_period(self, now: Micros, reachable: Mapping[OfficeId, Office], after_us: Micros) -> str:
        """Return the reason to refuse a refounding, or an empty string if the quorum has been lost for `after_us`.

        The quorum also counts as lost if enough offices are connected, but an entry has been pending all that time,
        for example because Byzantine members block it.
        """
        code, office = next(iter(reachable.items()))
        has_quorum, since = self._quorum_since[code]
        since = max(since, *(self._last_block_at[member] for member in reachable))
        if not has_quorum:
            return "too-soon" if now - since < after_us else ""
        pending_us = (
            0
            if office.oldest_pending_since is None
            else self._hosts[code].local_time(now) - office.oldest_pending_since
        )
        return "quorum-exists" if min(pending_us, now - since) < after_us else ""

    def _observe_commit(self, now: Micros, event: Event) -> None:
        assert isinstance(event, BlockCommitted)
        self.reported_heights[event.office] = max(self.reported_heights[event.office], event.height)
        # A block from before the quorum was lost may become final long after, as under authority rotation.
        self._last_block_at[event.office] = min(now, event.ledger_time)

    # ---- the step --------------------------------------------------------------------------------

    def refound(self, now: Micros, on: date, step: str, act: Refound) -> str:
        """Refound the ledger as the step with this id asks, on the legal date `on`.

        Return the reason for a refusal, or an empty string.
        """
        clause = self._world.scenario.governance.settings.emergency
        assert clause is not None, step
        self._update_quorums(now)
        reachable = self._find_reachable(act.at_office)
        if not reachable:
            return "member-absent"
        if reason := self._check_waiting_period(now, reachable, clause.after_us):
            return reason

        longest_chain_office = max(reachable, key=lambda code: len(list_block_records(self._hosts[code].records)))
        blocks = list_block_records(self._hosts[longest_chain_office].records)
        copies = {
            code: self._build_copy_with_blocks(code, blocks)
            for code in reachable
            if self._can_read_schema(code, reachable[longest_chain_office])
        }
        members = reachable[longest_chain_office].state.council.constitution.members
        signers = [code for code in clause.signers if code in copies and code in members]
        payload = encode(Refounding(blocks[-1].header.digest if blocks else GENESIS, act.members))
        signatures = {}
        for code in signers:
            if signature := copies[code].certifier.endorse(act.at_office, step, REFOUND, payload):
                signatures[code] = signature
        if len(signatures) < clause.needed:
            return "too-few-signers"
        if not copies.keys() >= set(act.members):
            return "member-absent"

        endorsements = sorted((code, signature) for code, signature in signatures.items() if code != act.at_office)
        request = Endorsed(REFOUND, payload, tuple(endorsements))
        persisted = _list_persisted(copies[act.at_office].submit(now, on, step, request))
        if not persisted:
            return "too-few-signers"  # the refounding office has no key to sign the entry
        (submission,) = persisted
        assert isinstance(submission, SubmissionRecord), submission

        host = self._hosts[act.at_office]
        batch = Batch(act.at_office, now, (submission.entry,))
        (block,) = list_block_records(
            _list_persisted(build_office_without_consensus(host.config, blocks, [(batch, None)]).start(now))
        )
        new_head, head, *_ = block.header.hex_digests
        refounding = Refounded(
            act.at_office,
            step,
            act.at_office,
            host.refounding_step,
            len(blocks),
            head,
            new_head,
            act.members,
            tuple(sorted(signatures)),
        )
        self._ledgers[step] = _RefoundedLedger(refounding, (*blocks, block))
        host.inherited_records = (*host.inherited_records, submission)
        self._move(now, act.members, step)
        return ""

    def _can_read_schema(self, code: OfficeId, newest_office: Office) -> bool:
        schema = self._hosts[code].config.schema
        return schema is None or schema >= newest_office.state.settings.schema

    def _build_copy_with_blocks(self, code: OfficeId, blocks: Sequence[BlockRecord]) -> Office:
        """Build a temporary copy of the office that has executed these blocks, so that it can sign on top of them."""
        host = self._hosts[code]
        return build_office_without_consensus(host.config, (*_list_own_entries(host), *blocks))

    # ---- moving to the new ledger ----------------------------------------------------------------

    def _observe_enactment(self, now: Micros, event: Event) -> None:
        assert isinstance(event, DecisionEnacted)
        ledger_id = self._hosts[event.office].refounding_step
        admitted = OfficeId(event.concerns)
        # An office that executes the inherited blocks again also reports the decisions in them.
        is_after_refounding = bool(ledger_id) and event.height > len(self._ledgers[ledger_id].blocks)
        if is_after_refounding and event.kind == "admit-office" and admitted in self._hosts and self._model.next_epoch:
            self._world.at(now, partial(self._admit, admitted, ledger_id))

    def _admit(self, code: OfficeId, ledger_id: str, now: Micros) -> None:
        if self._hosts[code].refounding_step != ledger_id:
            self._move(now, (code,), ledger_id)

    def _move(self, now: Micros, offices: Sequence[OfficeId], ledger_id: str) -> None:
        """Restart these offices on the refounded ledger, and disconnect them from the offices of other ledgers."""
        refounding, blocks = self._ledgers[ledger_id]
        make_core = build_core_factory(apply_refounding(self._world.scenario, refounding.by, refounding.members))
        moving = [self._hosts[code] for code in offices]
        for host in moving:
            host.crash(now, "refounding")
        for host in moving:
            code = host.office_id
            old_blocks = list_block_records(host.records)
            pairs = enumerate(zip(old_blocks, blocks, strict=False))
            common_height = next(
                (height for height, (old, new) in pairs if old.header != new.header), refounding.last_block
            )
            self.reported_heights[code] = min(self.reported_heights[code], common_height)
            host.inherited_records = (*_list_own_entries(host), *blocks)
            host.refounding_step = ledger_id
            host.config = replace(host.config, make_core=make_core)
            host.disk.erase()
            if self._recovery is not None:
                self._recovery.reset_after_refounding(code, self.reported_heights[code])
            self._world.record(now, replace(refounding, office=code))

        for host in self._hosts.values():
            peers = {code for code, other in self._hosts.items() if other.refounding_step == host.refounding_step}
            host.connect(
                {
                    code: (self._receivers if code in peers else self._unreachable_receivers)[code]
                    for code in self._hosts
                }
            )

        # Messages that are in flight to or from these offices belong to the old ledger.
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
