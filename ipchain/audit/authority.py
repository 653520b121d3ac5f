"""The rules of authority rotation, for one office.

Source: MultiChain white paper (spacing); `consensus.authority.finality` for laps and finality, which are our design.
"""

from itertools import pairwise
from math import ceil

from ipchain.audit.auditor import Auditor, BrokenRule, Circumstances, require
from ipchain.consensus.authority.messages import Built, GiveUp, Header, Kept, Signed
from ipchain.consensus.authority.rotation import LAP
from ipchain.consensus.authority.settings import RESEND, TURN, AuthoritySettings
from ipchain.consensus.core import Commit, CoreContext, CoreStatus, Message, Record
from ipchain.names import Digest, OfficeId


class AuthorityAuditor(Auditor):
    """`_head` is the latest turn of a chain that the office must have, and `_chained` are the blocks of such chains."""

    def __init__(self, context: CoreContext, circumstances: Circumstances, settings: AuthoritySettings) -> None:
        super().__init__(context, circumstances)
        self._settings = settings
        self._closed = 0
        """The last turn that it signed or gave up."""
        self._durable: set[Digest | GiveUp] = set()
        self._headers: dict[Digest, Header] = {}
        self._begin_epoch()
        proof = context.history.decision(self.height)[1] if self.height else None
        self._root = proof.headers[0] if isinstance(proof, Built) else None

    def _begin_epoch(self) -> None:
        roster = self.context.roster
        self._members, self._epoch = roster.at(self.height), roster.epoch_at(self.height)
        self._head = 0
        self._chained: set[Digest] = set()
        self._gave_up: list[tuple[OfficeId, GiveUp]] = []

    def restore(self, record: Record) -> None:
        """Apply an own block or a GiveUp."""
        if type(record) is not Kept:
            return
        self._headers |= {block.header.name: block.header for block in record.blocks}
        if record.gave_up:
            (said,) = record.gave_up
            self._durable.add(said)
            self._closed, epoch, turn, name = said.turn, said.epoch, said.held, said.head
        else:
            own = record.blocks[-1].header
            self._durable.add(own.name)
            self._closed, epoch, turn, name = own.turn, own.epoch, own.turn, own.name
        if epoch == self._epoch:
            self._head = max(self._head, turn)
            self._chained.update((name, *(block.header.name for block in record.blocks)))

    def begin(self) -> None:
        """Take note of a block or a GiveUp."""
        if self.context.roster.at(self.height) is not self._members:
            self._begin_epoch()
        if self.is_start and self._root is not None:
            self._move_root(self._root)
        message = self.message
        if type(message) is Signed:
            header = self._headers[message.header.name] = message.header
            if header.parent in self._chained and header.epoch == self._epoch and not self.has_refused:
                self._chained.add(header.name)
                self._head = max(self._head, header.turn)
        elif type(message) is GiveUp and message.epoch == self._epoch and self.sender in self._members:
            self._gave_up.append((self.sender, message))

    def stored(self, record: Record) -> None:
        """Check an own block or a GiveUp."""
        if not isinstance(record, Kept):
            return
        if record.gave_up:
            require(record.gave_up[0].held >= self._head, "authority.give-up-shows-the-head")
            return
        block = record.blocks[-1]
        header = block.header
        require(header.turn > self._closed and self.me in self._members, "authority.turns-only-grow")
        parent = self._headers.get(header.parent)
        if parent is None or parent.epoch != header.epoch:
            return
        require(parent.turn >= self._head, "authority.extends-the-latest")
        if header.turn != parent.turn + 1:
            left = {one for one, said in self._gave_up if said.turn >= header.turn - 1 and said.held <= parent.turn}
            is_open = header.turn % LAP == 1 and 2 * len({self.me, *left}) > len(self._members)
            require(is_open, "authority.lap-needs-a-majority")
        for _ in range(ceil(len(self._members) * self._settings.spacing) - 1):
            if parent is not None and parent.epoch == header.epoch:
                require(parent.signer != self.me, "authority.signer-keeps-its-distance")
                parent = self._headers.get(parent.parent)

    def sent(self, to: OfficeId | None, message: Message) -> None:
        """Check that its own statements are durable."""
        if type(message) is GiveUp or (type(message) is Signed and message.header.signer == self.me):
            said = message if isinstance(message, GiveUp) else message.header.name
            require(said in self._durable, "authority.statement-is-durable")

    def committed(self, commit: Commit) -> None:
        """Check that a majority built on the block within one lap."""
        proof = commit.proof
        assert isinstance(proof, Built), proof
        first, lap = proof.headers[0], (proof.headers[-1].turn - 1) // LAP
        members = self.context.roster.at(commit.height - 1)
        builders = {one.signer for one in proof.headers if (one.turn - 1) // LAP == lap and one.signer in members}
        require(
            (first.height, first.batch) == (commit.height, commit.batch.digest)
            and all(child.parent == parent.name for parent, child in pairwise(proof.headers))
            and 2 * len(builders) > len(members),
            "authority.decision-is-proven",
        )
        self._move_root(first)

    def _move_root(self, root: Header) -> None:
        """Forget the branches that do not descend from the last decided block."""
        headers = self._headers
        headers[root.name] = root
        known = sorted((headers[name] for name in self._chained if name in headers), key=lambda one: one.height)
        self._chained, self._head = {root.name}, 0
        for header in known:
            if header.parent in self._chained:
                self._chained.add(header.name)
                self._head = max(self._head, header.turn)

    def finish(self, status: CoreStatus) -> None:
        """Check the fork choice and the timer."""
        if status.round <= self._head:
            raise BrokenRule("authority.follows-the-latest")
        if TURN not in self.timers and RESEND not in self.timers and self.has_work and self.me in self._members:
            raise BrokenRule("authority.turn-timer-runs")
