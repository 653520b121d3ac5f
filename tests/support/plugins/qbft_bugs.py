"""More bugs for examples/qbft, which the guide does not show. The search must find them without knowing QBFT."""

from msgspec.structs import replace
from qbft import Prepare, Qbft, RoundChange, Seal, State, Vote, statement

from ipchain.extend import PURPOSE, Persist


class UncheckedJustification(Qbft):
    def is_justified(self, proposal):
        return True


class UncountedChanges(Qbft):
    def is_justified(self, proposal):
        about = (self.height, proposal.round)
        are_valid = all((one.height, one.round) == about and self.is_valid_change(one) for one in proposal.changes)
        return are_valid and self.locked_batch(proposal.changes) in (None, proposal.batch)


class UnverifiedChanges(Qbft):
    def is_signed(self, message):
        return isinstance(message, RoundChange) or super().is_signed(message)


class ChangesOfAnotherRound(Qbft):
    def is_justified(self, proposal):
        changes = proposal.changes
        are_valid = all(one.height == self.height and self.is_valid_change(one) for one in changes)
        return self.is_quorum(changes) and are_valid and self.locked_batch(changes) in (None, proposal.batch)


class ChangesOfAnotherHeight(Qbft):
    def is_justified(self, proposal):
        changes = proposal.changes
        are_valid = all(one.round == proposal.round and self.is_valid_change(one) for one in changes)
        return self.is_quorum(changes) and are_valid and self.locked_batch(changes) in (None, proposal.batch)


class UncheckedLock(Qbft):
    def is_valid_change(self, change):
        return self.is_signed(change)


class SignerCountedTwice(Qbft):
    def is_quorum(self, messages):
        return len(messages) >= self.needed


class ChangeCountedTwice(Qbft):
    def is_quorum(self, messages):
        is_changes = bool(messages) and isinstance(messages[0], RoundChange)
        return len(messages) >= self.needed if is_changes else super().is_quorum(messages)


class AnyProposer(Qbft):
    def is_valid_proposal(self, sender, proposal):
        return super().is_valid_proposal(self.proposer(proposal.round), proposal)


class SecondProposal(Qbft):
    def is_valid_proposal(self, sender, proposal):
        accepted, self.proposal = self.proposal, None
        is_valid = super().is_valid_proposal(sender, proposal) and proposal != accepted
        self.proposal = accepted
        return is_valid


class ProposalOfAnOldRound(Qbft):
    def is_valid_proposal(self, sender, proposal):
        if proposal.round < self.round and self.proposal is None and sender == self.proposer(proposal.round):
            return self.is_valid_batch(proposal.batch) and (proposal.round == 0 or self.is_justified(proposal))
        return super().is_valid_proposal(sender, proposal)


class SealsOfAnotherHeight(Qbft):
    def is_certified(self, batch, round_, votes):
        are_valid = all((one.round, one.digest) == (round_, batch.digest) and self.is_signed(one) for one in votes)
        return self.is_quorum(votes) and are_valid and self.is_valid_batch(batch)


class VotesForAnotherBatch(Qbft):
    def is_certified(self, batch, round_, votes):
        are_valid = all((one.height, one.round) == (self.height, round_) and self.is_signed(one) for one in votes)
        return self.is_quorum(votes) and are_valid and self.is_valid_batch(batch)


class SealsVerifiedLate(Qbft):
    def receive(self, now, sender, message):
        if isinstance(message, Seal) and message.height == self.height and message.signer == sender:
            yield from self.upon_vote(message)
        else:
            yield from super().receive(now, sender, message)


class LockNotPersisted(Qbft):
    def record(self):
        return Persist(State(self.height, self.round, self.proposal, None))


class LowestLock(Qbft):
    def locked_batch(self, changes):
        locks = [one.prepared for one in changes if one.prepared]
        return min(locks, key=lambda lock: lock.round).batch if locks else None


class VotesOfAnyRound(Qbft):
    def quorum_for(self, kind, batch):
        votes = {}
        for (of, _, digest), held in sorted(self.votes.items(), key=lambda item: item[0][1]):
            votes |= held if (of, digest) == (kind, batch.digest) else {}
        return tuple(votes.values()) if len(votes) >= self.needed else ()


class UncheckedEntries(Qbft):
    def is_valid_batch(self, batch):
        return True


class LockNeverUpdated(Qbft):
    """It seals in every round, but its round changes show the first lock of the height."""

    def begin(self, height):
        super().begin(height)
        self.first = None

    def change_round(self, round_):
        self.first = self.prepared = self.first or self.prepared
        yield from super().change_round(round_)


class LockOfAnotherRound(Qbft):
    """The round that a lock claims is not compared with that of its prepares."""

    def is_valid_change(self, change):
        lock = change.prepared
        return self.is_signed(change) and (
            lock is None
            or (
                lock.round < change.round
                and bool(lock.prepares)
                and self.is_certified(lock.batch, lock.prepares[0].round, lock.prepares)
            )
        )


class LockOfAnotherBatch(Qbft):
    def is_valid_change(self, change):
        lock = change.prepared
        if lock is None:
            return self.is_signed(change)
        about = (self.height, lock.round)
        return (
            self.is_signed(change)
            and lock.round < change.round
            and self.is_quorum(lock.prepares)
            and self.is_valid_batch(lock.batch)
            and all((one.height, one.round) == about and self.is_signed(one) for one in lock.prepares)
        )


class PrepareCountedTwice(Qbft):
    def is_quorum(self, messages):
        is_lock = bool(messages) and isinstance(messages[0], Prepare)
        return len(messages) >= self.needed if is_lock else super().is_quorum(messages)


class KindNotSigned(Qbft):
    def sign(self, kind, content):
        return super().sign(Vote if issubclass(kind, Vote) else kind, content)

    def is_signed(self, message):
        if isinstance(message, Vote):
            message = Vote(message.height, message.round, message.digest, message.signer, message.signature)
        return super().is_signed(message)


class LockNotSigned(Qbft):
    def sign(self, kind, content):
        return super().sign(kind, None if kind is RoundChange else content)

    def is_signed(self, message):
        return super().is_signed(replace(message, prepared=None) if isinstance(message, RoundChange) else message)


class RoundNotSigned(Qbft):
    def sign(self, kind, content):
        return self.context.signer.sign(PURPOSE, statement(kind, self.height, 0, content))

    def is_signed(self, message):
        return super().is_signed(replace(message, round=0))


class SenderSigns(Qbft):
    """A vote's signature is verified with the sender's key, and counted for the signer that it names."""

    def receive(self, now, sender, message):
        if isinstance(message, Vote) and message.height == self.height and message.signer in self.validators:
            if self.is_signed(replace(message, signer=sender)):
                yield from self.upon_vote(message)
        else:
            yield from super().receive(now, sender, message)


class StrangersCount(Qbft):
    """Votes of unknown signers are skipped when verifying, and counted."""

    def is_signed(self, message):
        return message.signer not in self.validators or super().is_signed(message)


class OneSignatureVerified(Qbft):
    def is_certified(self, batch, round_, votes):
        about = (self.height, round_, batch.digest)
        return (
            self.is_quorum(votes)
            and all((one.height, one.round, one.digest) == about for one in votes)
            and self.is_signed(votes[0])
            and self.is_valid_batch(batch)
        )


class FutureRoundTrusted(Qbft):
    def is_justified(self, proposal):
        return proposal.round > self.round or super().is_justified(proposal)


class OneChangeSuffices(Qbft):
    def upon_round_change(self, change):
        yield from super().upon_round_change(change)
        if change.round > self.round:
            yield from self.change_round(change.round)


class VotesForAnyDigest(Qbft):
    def upon_vote(self, vote):
        if self.proposal and vote.round == self.round:
            vote = replace(vote, digest=self.proposal.batch.digest)
        yield from super().upon_vote(vote)


class ProposalNotPersisted(Qbft):
    def record(self):
        return Persist(State(self.height, self.round, self.proposal if self.has_sealed() else None, self.prepared))


class FirstLock(Qbft):
    def locked_batch(self, changes):
        return next((one.prepared.batch for one in changes if one.prepared), None)


class WeakBlock(Qbft):
    """f + 1 seals prove a block."""

    def is_quorum(self, messages):
        if messages and isinstance(messages[0], Seal):
            return len({one.signer for one in messages}) > self.faulty
        return super().is_quorum(messages)


class VotesPerMessage(Qbft):
    """A second vote of one signer counts too, if it has another signature."""

    def upon_vote(self, vote):
        held = self.votes[type(vote), vote.round, vote.digest]
        if vote.signer in held and held[vote.signer] != vote:
            held[vote.signature] = held[vote.signer]
        yield from super().upon_vote(vote)
