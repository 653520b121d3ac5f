"""Audits one office against the rules of authority rotation, in which the members take turns to sign blocks.

Turns are grouped into laps, and an office may give up a turn. A block is final once a majority has built on it within
one lap.

Source: MultiChain white paper (spacing); `consensus.authority.finality` for laps and finality, which are our design.
"""

from itertools import pairwise
from math import ceil

from ipchain.consensus.audit.auditor import Auditor, BrokenRule, GroundTruth, require
from ipchain.consensus.authority.messages import (
    FinalityProof,
    ForwardedTimeout,
    Header,
    SignedBlock,
    TurnRecord,
    TurnTimeout,
)
from ipchain.consensus.authority.rotation import LAP
from ipchain.consensus.authority.settings import RESEND, TURN, AuthoritySettings
from ipchain.consensus.core import Commit, CoreContext, CoreStatus, Message, Record
from ipchain.foundation.names import Digest, OfficeId


class AuthorityAuditor(Auditor):
    """Rebuilds the office's block tree, and checks its blocks, its timeouts and its fork choice against it."""

    def __init__(self, context: CoreContext, circumstances: GroundTruth, settings: AuthoritySettings) -> None:
        super().__init__(context, circumstances)
        self._settings = settings
        self._last_closed_turn = 0
        """The last turn that the office signed or gave up."""
        self._stored_statements: set[Digest | TurnTimeout] = set()
        self._headers: dict[Digest, Header] = {}
        self._begin_epoch()
        proof = context.history.decision(self.height)[1] if self.height else None
        self._root = proof.headers[0] if isinstance(proof, FinalityProof) else None

    def _begin_epoch(self) -> None:
        roster = self.context.roster
        self._members = roster.at(self.height)
        self._epoch = roster.epoch_at(self.height)
        self._head_turn = 0
        """The latest turn of any chain that the office must have."""
        self._chained_blocks: set[Digest] = set()
        """The blocks of the chains that the office must have."""
        self._received_give_ups: set[tuple[OfficeId, TurnTimeout]] = set()

    def apply_record(self, record: Record) -> None:
        """Apply the record of a block that the office signed, or of its TurnTimeout."""
        if type(record) is not TurnRecord:
            return
        self._headers |= {block.header.name: block.header for block in record.blocks}

        if record.gave_up:
            (give_up,) = record.gave_up
            self._stored_statements.add(give_up)
            self._last_closed_turn = give_up.turn
            epoch, head_turn, head_name = give_up.epoch, give_up.held, give_up.head
        else:
            header = record.blocks[-1].header
            self._stored_statements.add(header.name)
            self._last_closed_turn = header.turn
            epoch, head_turn, head_name = header.epoch, header.turn, header.name

        if epoch == self._epoch:
            self._head_turn = max(self._head_turn, head_turn)
            self._chained_blocks.update((head_name, *(block.header.name for block in record.blocks)))

    def begin_input(self) -> None:
        """Record a received block or TurnTimeout."""
        if self.context.roster.at(self.height) is not self._members:
            self._begin_epoch()
        if self.is_start and self._root is not None:
            self._move_root(self._root)

        message = self.message
        if type(message) is SignedBlock:
            header = self._headers[message.header.name] = message.header
            if header.parent in self._chained_blocks and header.epoch == self._epoch and not self.has_rejected_input:
                self._chained_blocks.add(header.name)
                self._head_turn = max(self._head_turn, header.turn)
        elif type(message) is TurnTimeout and message.epoch == self._epoch and self.sender in self._members:
            self._received_give_ups.add((self.sender, message))
        elif type(message) is ForwardedTimeout and message.give_up.epoch == self._epoch and not self.has_rejected_input:
            self._received_give_ups.add((message.office, message.give_up))

    def check_record(self, record: Record) -> None:
        """Check a block that the office signs, or its TurnTimeout."""
        if not isinstance(record, TurnRecord):
            return
        if record.gave_up:
            require(record.gave_up[0].held >= self._head_turn, "authority.give-up-shows-the-head")
            return

        header = record.blocks[-1].header
        require(header.turn > self._last_closed_turn and self.me in self._members, "authority.turns-only-grow")
        parent = self._headers.get(header.parent)
        if parent is None or parent.epoch != header.epoch:
            return
        require(parent.turn >= self._head_turn, "authority.extends-the-latest")

        if header.turn != parent.turn + 1:
            # Turns may be skipped only at the start of a lap, once a majority has given up the previous one.
            supporters = {self.me}
            for office, give_up in self._received_give_ups:
                if give_up.turn >= header.turn - 1 and give_up.held <= parent.turn:
                    supporters.add(office)
            starts_lap = header.turn % LAP == 1
            require(starts_lap and 2 * len(supporters) > len(self._members), "authority.lap-needs-a-majority")

        ancestor: Header | None = parent
        for _ in range(ceil(len(self._members) * self._settings.spacing) - 1):
            if ancestor is None or ancestor.epoch != header.epoch:
                break
            require(ancestor.signer != self.me, "authority.signer-keeps-its-distance")
            ancestor = self._headers.get(ancestor.parent)

    def check_message(self, to: OfficeId | None, message: Message) -> None:
        """Check that the office stored its own blocks and timeouts before sending, and received those it forwards."""
        if type(message) is TurnTimeout or (type(message) is SignedBlock and message.header.signer == self.me):
            statement = message if isinstance(message, TurnTimeout) else message.header.name
            require(statement in self._stored_statements, "authority.statement-is-durable")
        elif type(message) is ForwardedTimeout:
            was_received = (message.office, message.give_up) in self._received_give_ups
            require(was_received, "authority.forwards-what-it-received")

    def check_commit(self, commit: Commit) -> None:
        """Check that a majority built on the block within one lap."""
        proof = commit.proof
        assert isinstance(proof, FinalityProof), proof
        decided = proof.headers[0]
        last_lap = (proof.headers[-1].turn - 1) // LAP
        members = self.context.roster.at(commit.height - 1)
        builders = {
            header.signer
            for header in proof.headers
            if (header.turn - 1) // LAP == last_lap and header.signer in members
        }
        require(
            (decided.height, decided.batch) == (commit.height, commit.batch.digest)
            and all(child.parent == parent.name for parent, child in pairwise(proof.headers))
            and 2 * len(builders) > len(members),
            "authority.decision-is-proven",
        )
        self._move_root(decided)

    def _move_root(self, root: Header) -> None:
        """Forget the branches that do not descend from the last decided block."""
        headers = self._headers
        headers[root.name] = root
        by_height = sorted(
            (headers[name] for name in self._chained_blocks if name in headers), key=lambda header: header.height
        )

        self._chained_blocks = {root.name}
        self._head_turn = 0
        for header in by_height:
            if header.parent in self._chained_blocks:
                self._chained_blocks.add(header.name)
                self._head_turn = max(self._head_turn, header.turn)

    def check_obligations(self, status: CoreStatus) -> None:
        """Check the fork choice, and that a timer runs while entries are pending."""
        if status.round <= self._head_turn:
            raise BrokenRule("authority.follows-the-latest")
        if (
            TURN not in self.running_timers
            and RESEND not in self.running_timers
            and self.has_pending_entries
            and self.me in self._members
        ):
            raise BrokenRule("authority.turn-timer-runs")
