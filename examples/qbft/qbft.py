"""QBFT, the consensus protocol of Besu.

Source: Enterprise Ethereum Alliance, QBFT specification, `dafny/spec/L1/node.dfy` in
github.com/Consensys/qbft-formal-spec-and-verification. Each `upon_` method is one of its rules.

The specification has no crashes and loses no messages. So this replica adds a record of what it has promised, repeats
its messages, and asks for missed blocks. It also caps the timeout, and takes proposers in turn by height and round.
"""

from collections import defaultdict

from ipchain.extend import (
    MILLISECOND,
    PURPOSE,
    Batch,
    Broadcast,
    CancelTimer,
    Commit,
    CoreStatus,
    Persist,
    Send,
    SetTimer,
    Value,
    encode,
)

TIMEOUT_US = 500 * MILLISECOND


# ---- messages ----


class Vote(Value):
    """A validator's signed word for a batch. It names its signer, so that others can pass it on."""

    height: int
    round: int
    digest: bytes
    signer: str
    signature: bytes


class Prepare(Vote):
    """I have accepted this proposal."""


class Seal(Vote):
    """I have seen a quorum prepare it. The specification calls this message Commit."""


class Prepared(Value):
    """A lock: a batch that a quorum has prepared. It may have been decided somewhere."""

    round: int
    batch: Batch
    prepares: tuple[Prepare, ...]


class RoundChange(Value):
    """I have left all earlier rounds, and this is my latest lock."""

    height: int
    round: int
    prepared: Prepared | None
    signer: str
    signature: bytes


class Proposal(Value):
    """The batch of a round. After round 0, a quorum of round changes justifies it."""

    height: int
    round: int
    batch: Batch
    changes: tuple[RoundChange, ...]


class NewBlock(Value):
    """A decided batch, with the seals that prove it."""

    height: int
    round: int
    batch: Batch
    seals: tuple[Seal, ...]


class Want(Value):
    """I lack the block of this height."""

    height: int


class State(Value):
    """What a validator must still know after a crash."""

    height: int
    round: int
    proposal: Proposal | None
    prepared: Prepared | None


def statement(kind, height, round_, content):
    """The bytes that are signed. A signature counts for one kind, height, round and content only."""
    return encode((kind.__name__, height, round_, content))


class Qbft:
    """QBFT: a proposal, two rounds of votes, and justified round changes."""

    messages = (Proposal, Prepare, Seal, RoundChange, NewBlock, Want)
    records = (State, NewBlock)
    trust = "may lie"
    leader_timeout_us = 4 * TIMEOUT_US

    def __init__(self, context, settings):
        self.context, self.settings, self.me = context, settings, context.me
        self.validators = context.roster.newest.offices
        self.faulty = (len(self.validators) - 1) // 3
        self.needed = self.quorum_of(len(self.validators))
        self.blocks = {one.height: one for one in context.recovered if isinstance(one, NewBlock)}
        self.begin(context.history.height + 1)
        for one in context.recovered:
            if isinstance(one, State) and one.height == self.height:
                self.round, self.proposal, self.prepared = one.round, one.proposal, one.prepared

    def begin(self, height):
        self.height, self.round = height, 0
        self.proposal = None  # the one accepted in this round
        self.prepared = None  # the latest lock
        self.votes = defaultdict(dict)  # by kind, round and digest; then by signer
        self.changes = {}  # the latest of each validator
        self.is_block_due = self.is_timer_set = False

    def quorum_of(self, validators):
        """Two thirds, rounded up: any two quorums share an honest validator."""
        return (2 * validators + 2) // 3

    def proposer(self, round_):
        first = self.validators.index(self.settings.first_leader or self.validators[0])
        return self.validators[(first + self.height - 1 + round_) % len(self.validators)]

    @property
    def status(self):
        proposer = self.proposer(self.round)
        return CoreStatus("proposer" if proposer == self.me else "validator", self.round, proposer, self.height - 1)

    # ---- inputs ----

    def start(self, now):
        yield SetTimer("block", self.settings.block_interval_us)
        yield from self.timeout(now, "repeat")

    def request(self, now):
        yield from self.propose(now)
        if not self.is_timer_set and (self.round or self.proposal or self.context.pending.oldest_since() is not None):
            self.is_timer_set = True
            yield SetTimer("round", self.settings.block_interval_us + TIMEOUT_US * 2 ** min(self.round, 2))

    def timeout(self, now, timer):
        if timer == "block":
            self.is_block_due = True
        elif timer == "round":
            yield from self.upon_round_timeout()
        else:
            yield SetTimer("repeat", TIMEOUT_US)
            yield Broadcast(Want(self.height))
            yield from self.repeat()
        yield from self.request(now)

    def receive(self, now, sender, message):
        if isinstance(message, Want):
            if message.height in self.blocks:
                yield Send(sender, self.blocks[message.height])
            return
        if message.height != self.height:
            return
        match message:
            case Proposal() if self.is_valid_proposal(sender, message):
                yield from self.upon_proposal(message)
            case Vote() if self.is_signed(message):
                yield from self.upon_vote(message)
            case RoundChange() if self.is_valid_change(message):
                yield from self.upon_round_change(message)
            case NewBlock() if self.is_certified(message.batch, message.round, message.seals):
                yield from self.upon_new_block(message)
                yield Send(sender, Want(self.height))
        yield from self.request(now)

    # ---- the normal case ----

    def propose(self, now):
        if self.proposal or self.proposer(self.round) != self.me:
            return
        changes = tuple(one for one in self.changes.values() if one.round == self.round)
        if not (len(changes) >= self.needed if self.round else self.is_block_due):
            return
        self.context.pending.take_back()
        batch = self.locked_batch(changes) or self.context.pending.next_batch(now, self.settings.block_size)
        if batch or self.round:
            batch = batch or Batch(self.me, self.context.wall_clock.read(now), ())
            yield from self.upon_proposal(Proposal(self.height, self.round, batch, changes))

    def upon_proposal(self, proposal):
        if proposal.round > self.round:
            self.round, self.is_timer_set = proposal.round, False
        self.proposal = proposal
        yield self.record()
        yield from self.repeat()

    def upon_vote(self, vote):
        self.votes[type(vote), vote.round, vote.digest][vote.signer] = vote
        if self.proposal is None:
            return
        batch = self.proposal.batch
        if not self.has_sealed() and (prepares := self.quorum_for(Prepare, batch)):
            self.prepared = Prepared(self.round, batch, prepares)
            yield self.record()
            yield from self.vote(Seal)
        elif seals := self.quorum_for(Seal, batch):
            block = NewBlock(self.height, self.round, batch, seals)
            yield from self.upon_new_block(block)
            yield Broadcast(block)

    def upon_new_block(self, block):
        self.blocks[block.height] = block
        yield Persist(block)
        yield Commit(block.height, block.batch, None)
        self.begin(block.height + 1)
        yield CancelTimer("round")
        yield SetTimer("block", self.settings.block_interval_us)

    def quorum_for(self, kind, batch):
        votes = self.votes[kind, self.round, batch.digest]
        return tuple(votes.values()) if len(votes) >= self.needed else ()

    def has_sealed(self):
        return self.prepared is not None and self.prepared.round == self.round

    # ---- round changes ----

    def upon_round_timeout(self):
        """With a capped timeout, a validator that ran ahead alone would never meet the others again."""
        self.is_timer_set = False
        arrived = sum(one.round >= self.round for one in self.changes.values())
        if self.round == 0 or self.proposal or arrived >= self.needed:
            yield from self.change_round(self.round + 1)

    def upon_round_change(self, change):
        if change.signer not in self.changes or self.changes[change.signer].round < change.round:
            self.changes[change.signer] = change
        ahead = sorted((one.round for one in self.changes.values() if one.round > self.round), reverse=True)
        if len(ahead) > self.faulty:  # one of them is honest
            yield from self.change_round(ahead[self.faulty])

    def change_round(self, round_):
        self.round, self.proposal, self.is_timer_set = round_, None, False
        yield self.record()
        yield from self.repeat()

    def locked_batch(self, changes):
        """The batch of the latest lock among these round changes: the only one that may have been decided."""
        locks = [one.prepared for one in changes if one.prepared]
        return max(locks, key=lambda lock: lock.round).batch if locks else None

    # ---- speaking: first the record, then the message ----

    def record(self):
        return Persist(State(self.height, self.round, self.proposal, self.prepared))

    def repeat(self):
        """Send all that follows from the recorded state."""
        if self.proposal:
            if self.proposer(self.round) == self.me:
                yield Broadcast(self.proposal)
            yield from self.vote(Seal) if self.has_sealed() else ()
            yield from self.vote(Prepare) if self.proposal else ()
        elif self.round:
            signature = self.sign(RoundChange, self.prepared)
            self.changes[self.me] = RoundChange(self.height, self.round, self.prepared, self.me, signature)
            yield Broadcast(self.changes[self.me])

    def vote(self, kind):
        digest = self.proposal.batch.digest
        vote = kind(self.height, self.round, digest, self.me, self.sign(kind, digest))
        yield Broadcast(vote)
        yield from self.upon_vote(vote)

    # ---- signing and verifying ----

    def sign(self, kind, content):
        return self.context.signer.sign(PURPOSE, statement(kind, self.height, self.round, content))

    def is_signed(self, message):
        content = message.digest if isinstance(message, Vote) else message.prepared
        signed = statement(type(message), message.height, message.round, content)
        return message.signer in self.validators and self.context.verifier.verify(
            message.signer, PURPOSE, signed, message.signature
        )

    def is_quorum(self, messages):
        return len({one.signer for one in messages}) >= self.needed

    def is_valid_batch(self, batch):
        """A digest does not cover the signatures of entries, so every copy of a batch is checked."""
        return len(batch.entries) <= self.settings.block_size and self.context.pending.acceptable(batch, self.height)

    def is_certified(self, batch, round_, votes):
        about = (self.height, round_, batch.digest)
        return (
            self.is_quorum(votes)
            and all((one.height, one.round, one.digest) == about and self.is_signed(one) for one in votes)
            and self.is_valid_batch(batch)
        )

    def is_valid_change(self, change):
        lock = change.prepared
        return self.is_signed(change) and (
            lock is None or (lock.round < change.round and self.is_certified(lock.batch, lock.round, lock.prepares))
        )

    def is_valid_proposal(self, sender, proposal):
        return (
            (proposal.round > self.round or (proposal.round == self.round and self.proposal is None))
            and sender == self.proposer(proposal.round)
            and self.is_valid_batch(proposal.batch)
            and (proposal.round == 0 or self.is_justified(proposal))
        )

    def is_justified(self, proposal):
        about = (self.height, proposal.round)
        return (
            self.is_quorum(proposal.changes)
            and all((one.height, one.round) == about and self.is_valid_change(one) for one in proposal.changes)
            and self.locked_batch(proposal.changes) in (None, proposal.batch)
        )
