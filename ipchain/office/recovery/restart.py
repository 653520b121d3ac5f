"""The restart protocol: an office asks its peers whether its store is up to date, and only then votes.

A store that was rolled back or copied as a whole looks valid; only peers know that the office went on from there.
`RestartProtocol` is written like a protocol core: each input returns an ordered list of outputs, and the host supplies
clock, disk and network. The simulator and the node both drive it.

| state | entered when | left when |
| asking | the store is valid | all peers have answered, or enough have by the next timeout |
| voting | no peer knows more than the store | peers know a higher instance |
| repairing | records are damaged | peers have supplied them all |
| confirming | the witness file is damaged | peers that remember earlier messages confirm the store |
| learner | the store lost something | never: the office needs a new key |
| stopped | the store must be reopened, or the process must end | never |

The witness file names the last record that sent messages may depend on (`diagnosis`).

A deployed office can also be started twice, so its messages carry an *instance* number. Peers accept only the highest,
which works like a Paxos ballot: once enough of them have answered an instance, lower ones are shut out and their
messages are reported. So a deployed office keeps asking. If a second process has taken over and votes, the first one
ends. If it does not vote yet, the first objects: it raises its number and asks again, and the second ends. A process in
a copied folder waits long enough for that to happen.
"""

from collections.abc import Collection, Sequence
from enum import StrEnum
from itertools import islice
from typing import Final

from msgspec import Struct

from ipchain.consensus.model import Model
from ipchain.foundation.names import SECOND, Height, Micros, OfficeId
from ipchain.office.recovery.diagnosis import Diagnosis, RecoveryAction, StoreState

TICK_US: Final[Micros] = SECOND

GRACE_TICKS: Final = 1
"""How long the remaining peers are awaited once enough have answered."""

POLL_TICKS: Final = 2
"""How often a deployed office checks that its peers accept its messages."""

COPY_TICKS: Final = 2 * POLL_TICKS
"""How long a process in a copied folder waits for the original to object."""

UNHEARD_TICKS: Final = 3 * POLL_TICKS
"""How long a response counts as proof that the peer receives this office's messages."""

OBJECTION_STEP: Final = 1 << 12
"""A voter raises its instance by at most this above a rival's. Other steps are a million times as large."""


class RestartState(StrEnum):
    """The states of the protocol; the module's docstring has their transitions."""

    ASKING = "asking"
    VOTING = "voting"
    REPAIRING = "repairing"
    CONFIRMING = "confirming"
    LEARNER = "learner"
    STOPPED = "stopped"


class Deployment(Struct, frozen=True):
    """What a deployed or simulated office knows about its start.

    `instances` are the latest instance numbers used with this data folder, ascending; the last is the current one.
    `may_be_copy`: the folder's lock does not prove that the previous process has ended. `known_height` is the highest
    block known to exist. `decides_alone` is True for a hub.
    """

    instances: tuple[int, ...]
    may_be_copy: bool = False
    known_height: Height = 0
    decides_alone: bool = False


# ---- outputs ------------------------------------------------------------------------------------


class AskLastHeard(Struct, frozen=True):
    """Ask a peer for its latest message from this office; pass the response to `handle_last_heard`."""

    peer: OfficeId


class AskRecord(Struct, frozen=True):
    """Ask a peer for the record with this hash; write it to `position` and call `handle_record_written`."""

    peer: OfficeId
    position: int
    digest: bytes


class SetTimer(Struct, frozen=True):
    """Call `handle_timeout` after this time."""

    after_us: Micros


class StartOffice(Struct, frozen=True):
    """Let the office run, with a vote or as a learner."""


class QuarantineStore(Struct, frozen=True):
    """Mark the store as rolled back and reopen it.

    `peer` has the proof. `remembered_record_count` is the number of records that the office had when it sent the
    message that the peer remembers, or 0.
    """

    peer: OfficeId
    reason: str
    remembered_record_count: int


class RaiseInstance(Struct, frozen=True):
    """Store an instance number above `rival_instance`, and call `handle_instance_raised`.

    A voting office pauses until `StartOffice`.
    """

    peer: OfficeId
    rival_instance: int
    is_objection: bool = False
    """Stay within `OBJECTION_STEP`, which tells the rival that a voter is running."""


class ReopenStore(Struct, frozen=True):
    """The store is repaired: reopen it, after rewriting its witness if that was the damage."""

    rewrite_witness: bool = False


class ReportUnconfirmed(Struct, frozen=True):
    """Report that this peer remembers nothing, so that it cannot confirm a store without a witness."""

    peer: OfficeId


class ExitProcess(Struct, frozen=True):
    """End this process: another one runs as this office."""


RestartOutput = (
    AskLastHeard
    | AskRecord
    | SetTimer
    | StartOffice
    | QuarantineStore
    | RaiseInstance
    | ReopenStore
    | ReportUnconfirmed
    | ExitProcess
)


class RestartProtocol:
    """The restart protocol of one office, for one opening of its store, which has `record_count` records.

    With `asks=False` a valid store votes at once. `records_at_once` limits the open requests for damaged records.
    `deployment` is None in a live run, where no store can be rolled back or copied.
    """

    def __init__(
        self,
        peers: Sequence[OfficeId],
        model: Model,
        diagnosis: Diagnosis,
        record_count: int,
        *,
        asks: bool = True,
        records_at_once: int | None = None,
        deployment: Deployment | None = None,
    ) -> None:
        self._peers = peers
        self._record_count = record_count
        self._records_at_once = records_at_once
        self._deployment = deployment
        self._model = model
        self.set_members(peers)

        faults = diagnosis.findings.faults
        self._missing_records = {fault.position: fault.digest for fault in faults if fault.digest is not None}
        self._instances = deployment.instances if deployment else ()
        self._first_instance = self._instances[-1] if deployment else None
        self._may_be_copy = deployment is not None and deployment.may_be_copy
        self._has_voted = False
        self._ticks = 0
        self._ticks_with_quorum = 0
        self._awaited_peers = set(peers)
        """The peers that have not confirmed the store."""
        self._peers_without_memory: set[OfficeId] = set()
        self._asked_early: set[OfficeId] = set()
        self._answer_tick_by_peer: dict[OfficeId, int] = {}
        """The tick at which each peer last accepted this process."""
        self._peer_heights: dict[OfficeId, Height] = {}
        self._voting_instance_by_peer: dict[OfficeId, int] = {}
        """The instance of this office that each peer last saw voting."""
        self.needed_height: Height = deployment.known_height if deployment else 0
        """Requests wait until the office has this block: the blocks up to it may contain their references."""

        are_faults_repairable = len(self._missing_records) == len(faults)
        if diagnosis.may_vote:
            self.state = RestartState.ASKING if asks and peers else RestartState.VOTING
        elif diagnosis.rule.action is RecoveryAction.REPAIR and peers and are_faults_repairable:
            self.state = RestartState.REPAIRING
        elif diagnosis.state is StoreState.WITNESS_DAMAGED and not faults:
            self.state = RestartState.CONFIRMING
        else:
            self.state = RestartState.LEARNER
        if self.state not in {RestartState.ASKING, RestartState.CONFIRMING}:
            self._awaited_peers.clear()

    def set_members(self, members: Collection[OfficeId]) -> None:
        """Count only these peers towards a quorum. The others are observers: they are asked, but may never run."""
        self._member_peers = frozenset(self._peers).intersection(members)
        count = len(self._member_peers) + 1
        self._quorum = self._model.restart_quorum(count)
        self._max_byzantine = self._model.tolerated(count) if self._model.trust == "may lie" else 0

    @property
    def unheard_by(self) -> tuple[OfficeId, ...]:
        """The peers that have not accepted a message of this deployed office for `UNHEARD_TICKS`."""
        if self._deployment is None:
            return ()
        return tuple(
            peer for peer in self._peers if self._ticks - self._answer_tick_by_peer.get(peer, 0) >= UNHEARD_TICKS
        )

    @property
    def is_heard(self) -> bool:
        """Whether as many peers accept the office's messages as it needs for a start."""
        return len(self._member_peers.difference(self.unheard_by)) >= self._quorum

    @property
    def awaited_quorum(self) -> tuple[tuple[OfficeId, ...], int] | None:
        """The silent peers, and how many of them must answer; None unless that keeps the office from starting."""
        needed_answers = self._quorum - len(self._member_peers - self._awaited_peers)
        if self.state is not RestartState.ASKING or needed_answers <= 0:
            return None
        return tuple(sorted(self._awaited_peers & self._member_peers)), needed_answers

    # ---- inputs ----------------------------------------------------------------------------------

    def start(self) -> list[RestartOutput]:
        """Begin the protocol, once the store is open."""
        if self.state is RestartState.CONFIRMING and not self._peers:
            return self._accept_store()
        if self.state is RestartState.ASKING:
            return self._ask_and_set_timer()
        return [*self._ask_and_set_timer(), StartOffice()]

    def handle_timeout(self) -> list[RestartOutput]:
        """Advance by one tick: accept the store if enough peers have answered for long enough, and ask again."""
        self._ticks += 1
        self._asked_early.clear()

        outputs: list[RestartOutput] = []
        if self._has_enough_answers():
            self._ticks_with_quorum += 1
            if self._waits_for_original():
                if self._ticks_with_quorum >= COPY_TICKS:
                    self._may_be_copy = False
                    self._await_all()  # only a fresh answer shows that the original has not objected
            elif self._ticks_with_quorum >= GRACE_TICKS:
                outputs = self._accept_store()
        return outputs + self._ask_and_set_timer()

    def handle_reconnect(self) -> list[RestartOutput]:
        """Ask again after a reconnection. A second process with the same certificate may have broken the connection."""
        if self.state is RestartState.ASKING:
            self._await_all()
        return self._ask_all()

    def handle_peer_query(self, peer: OfficeId) -> list[RestartOutput]:
        """Ask a peer again that has just asked this office: it may have restarted and missed the request."""
        if peer not in self._awaited_peers - self._peers_without_memory - self._asked_early:
            return []
        self._asked_early.add(peer)
        return [AskLastHeard(peer)]

    def record_peer_status(self, peer: OfficeId, height: Height, voting_instance: int) -> None:
        """Note that a peer claims to have `height` blocks, and last saw `voting_instance` of this office vote."""
        if peer not in self._peer_heights and not self._has_voted and self._is_from_another_folder(voting_instance):
            self._may_be_copy = True  # that process may still run
        self._peer_heights[peer] = height
        self._voting_instance_by_peer[peer] = voting_instance

    def handle_last_heard(self, peer: OfficeId, records: int | None, instance: int = 0) -> list[RestartOutput]:
        """Handle a peer's response: it has a message that `instance` of this office sent with `records` records.

        `records` is None if the peer has no message, or only one from a process that was not voting.
        """
        if self.state is RestartState.STOPPED:
            return []
        if self._instances and instance > self._instances[-1]:
            return self._superseded(peer, instance, rival_votes=records is not None)

        self._answer_tick_by_peer[peer] = self._ticks
        if self.state in {RestartState.REPAIRING, RestartState.LEARNER}:
            return []

        if self._is_this_process(instance):
            records = None
        if loss := self._describe_loss(records, instance, self._peer_heights.get(peer, 0)):
            return self._stop(QuarantineStore(peer, f"{peer} {loss}", records or 0))
        if peer not in self._awaited_peers:
            return []

        # What a peer has from before its own restart can prove a loss, but may be too old to confirm anything.
        if self.state is RestartState.CONFIRMING and (records is None or self._voting_instance_by_peer.get(peer) == 0):
            is_new = peer not in self._peers_without_memory
            self._peers_without_memory.add(peer)
            return [ReportUnconfirmed(peer)] if is_new else []

        self._awaited_peers.remove(peer)
        if self._awaited_peers or self.state is RestartState.VOTING or self._waits_for_original():
            return []
        return self._accept_store()

    def handle_instance_raised(self, instances: tuple[int, ...]) -> list[RestartOutput]:
        """Continue under a higher instance number: the last of `instances`, the new `Deployment.instances`."""
        self._instances = instances
        return self._ask_all()

    def handle_record_written(self, place: int) -> list[RestartOutput]:
        """Note that a damaged record is restored, and reopen the store if it was the last."""
        del self._missing_records[place]
        if not self._missing_records:
            return self._stop(ReopenStore())
        return [] if self._records_at_once is None else self._ask_records()

    # ---- decisions -------------------------------------------------------------------------------

    def _describe_loss(self, records: int | None, instance: int, height: Height) -> str:
        """Describe how a response proves that the store lacks a record that peers rely on; empty if it does not."""
        if records is not None and self._is_from_another_folder(instance):
            return "has a message that this office sent from another copy of its data folder"
        if records is not None and records > self._record_count:
            return f"has a message that this office sent with {records:,} records, and {self._record_count:,} are left"
        deployment = self._deployment
        if deployment is None or not deployment.decides_alone or self._has_voted:
            return ""
        if height > deployment.known_height:
            return f"has {height:,} blocks of this hub, which knows of {deployment.known_height:,}"
        return ""

    def _is_this_process(self, instance: int) -> bool:
        return self._first_instance is not None and instance >= self._first_instance and instance in self._instances

    def _is_from_another_folder(self, instance: int) -> bool:
        # Counting is not enough here: two copies may have written equally many different records.
        return bool(self._instances) and instance > self._instances[0] and instance not in self._instances

    def _superseded(self, peer: OfficeId, instance: int, *, rival_votes: bool) -> list[RestartOutput]:
        """Exit if another process runs as this office; otherwise raise the instance number above the peer's."""
        is_objection = instance - self._instances[-1] <= OBJECTION_STEP
        # If the peer accepted this process before, the higher number is not left over from an earlier one.
        is_rival_running = peer in self._answer_tick_by_peer
        must_yield = rival_votes or not self._has_voted
        if is_objection or (is_rival_running and must_yield):
            return self._stop(ExitProcess())

        if self.state in {RestartState.ASKING, RestartState.VOTING}:
            self.state = RestartState.ASKING
            self._await_all()
        return [RaiseInstance(peer, instance, is_objection=self._has_voted)]

    def _has_enough_answers(self) -> bool:
        if self.state is RestartState.CONFIRMING:
            has_answer = len(self._awaited_peers) < len(self._peers)
            return has_answer and len(self._awaited_peers & self._member_peers) <= self._max_byzantine
        return self.state is RestartState.ASKING and len(self._member_peers - self._awaited_peers) >= self._quorum

    def _waits_for_original(self) -> bool:
        return self._may_be_copy and self.state is RestartState.ASKING

    def _accept_store(self) -> list[RestartOutput]:
        if self.state is RestartState.CONFIRMING:
            return self._stop(ReopenStore(rewrite_witness=True))

        self.state = RestartState.VOTING
        self._has_voted = True
        # Byzantine peers could claim heights that do not exist, which would block requests for ever.
        heights = (height for peer, height in self._peer_heights.items() if peer in self._member_peers)
        credible_heights = sorted(heights, reverse=True)[self._max_byzantine :]
        self.needed_height = max([self.needed_height, *credible_heights])
        # These requests are its first messages as a voter: peers can show them to another process.
        return [StartOffice(), *self._ask_all()]

    def _stop(self, output: RestartOutput) -> list[RestartOutput]:
        self.state = RestartState.STOPPED
        return [output]

    # ---- requests to peers -----------------------------------------------------------------------

    def _await_all(self) -> None:
        self._awaited_peers = set(self._peers)
        self._ticks_with_quorum = 0

    def _ask_and_set_timer(self) -> list[RestartOutput]:
        """Return the requests of one tick, then the timer. Their order decides the random draws of a simulation."""
        if self.state is RestartState.STOPPED:
            return []

        is_poll_due = self._deployment is not None and self._ticks % POLL_TICKS == 0
        peers = self._peers if is_poll_due else self._awaited_peers
        outputs: list[RestartOutput] = [AskLastHeard(peer) for peer in sorted(peers)]
        if self.state is RestartState.REPAIRING:
            outputs += self._ask_records()
        if not outputs and self._deployment is None:
            return []
        return [*outputs, SetTimer(TICK_US)]

    def _ask_all(self) -> list[RestartOutput]:
        return [AskLastHeard(peer) for peer in self._peers] if self._deployment else []

    def _ask_records(self) -> list[RestartOutput]:
        peer = self._peers[self._ticks % len(self._peers)]
        records = islice(self._missing_records.items(), self._records_at_once)
        return [AskRecord(peer, place, digest) for place, digest in records]
