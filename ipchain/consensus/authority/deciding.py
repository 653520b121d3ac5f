"""Validates blocks, follows the best branch, and commits its final blocks.

Source: MultiChain white paper (2015) and EIP-225. A block out of turn is invalid.

Not here: the finality rule (`finality`), and fetched decisions (`catch_up`).
"""

from collections.abc import Callable, Sequence
from operator import attrgetter
from typing import Final

from ipchain.consensus.authority import refusals
from ipchain.consensus.authority import settings as timing
from ipchain.consensus.authority.finality import builders_of, made_final_by, may_follow
from ipchain.consensus.authority.messages import LARGEST, FinalityProof, Header, SignedBlock
from ipchain.consensus.authority.replica import Replica
from ipchain.consensus.authority.rotation import EPOCH_LAPS, lap_of, last_of
from ipchain.consensus.authority.statements import PURPOSE, SIGN, statement_of
from ipchain.consensus.block_timing import has_begun
from ipchain.consensus.core import Commit, Effect, Observe, SetTimer
from ipchain.foundation.encoding import hexadecimal
from ipchain.foundation.names import Digest, Micros, OfficeId
from ipchain.foundation.trace import TURN_OVER, Contradicted, QuorumReached
from ipchain.foundation.trace.events import NEW_EPOCH
from ipchain.ledger.block import Batch

_header: Final[Callable[[SignedBlock], Header]] = attrgetter("header")

_MAX_FAILURES_FOR_TIME: Final = 4
"""A signer with a wrong clock makes fewer laps in a row fail, because it is then skipped."""


class Finalizer:
    """Extends one office's chain with valid blocks. `commit_ready` commits those that have become final."""

    __slots__ = ("_replica", "unexecuted")

    def __init__(self, replica: Replica) -> None:
        self._replica = replica
        self.unexecuted = False
        """True until the office has executed a decision that may end the epoch."""

    # ---- blocks ---------------------------------------------------------------------------------

    def on_signed(self, now: Micros, sender: OfficeId, message: SignedBlock, out: list[Effect]) -> None:
        """Handle a block from its signer or another peer."""
        replica, chain = self._replica, self._replica.chain
        header = message.header
        if not header.is_well_formed:
            replica.refuse(sender, message, refusals.MALFORMED, out)
            return
        if header.epoch != replica.committee.epoch:
            if header.epoch > replica.committee.epoch:
                replica.wants_help_of = sender
            replica.refuse(sender, message, refusals.OTHER_EPOCH, out)
            return
        if header.height <= replica.executed or chain.holds(header.name):
            return
        reason = self._refusal(now, sender, message)
        if reason:
            replica.refuse(sender, message, reason, out)
            return
        known_block = chain.in_turn(header.turn)
        if known_block is not None:
            first, second = known_block.header, header
            if first.signer == second.signer:
                evidence = (first.name.hex(), second.name.hex())
                out.append(Observe(Contradicted(replica.me, second.signer, SIGN, second.turn, 0, *evidence)))
            replica.refuse(sender, message, refusals.SECOND_BLOCK, out)
            return
        if message.batch.entries:
            replica.loaded_at = now
        if header.turn == replica.next_turn:
            replica.forgive(header.signer)
        chain.add(message)
        self.follow(now, sender, out)
        if header.turn > chain.turn:
            replica.wants_help_of = sender

    def _refusal(self, now: Micros, sender: OfficeId, message: SignedBlock) -> str:
        """Return the reason to reject a block regardless of its position, or an empty string."""
        replica = self._replica
        header, batch = message.header, message.batch
        if batch.proposer != header.signer or not 0 <= batch.proposed_at <= LARGEST or batch.digest != header.batch:
            return refusals.WRONG_DIGEST
        if len(batch.entries) > replica.settings.block_size:
            return refusals.WRONG_SIZE
        if self._is_too_early(now, sender, message):
            return refusals.WRONG_TIME
        keys = replica.context.verifier.about(header.height)
        statement = statement_of(replica.committee.name, header)
        if header.signer not in replica.committee.membership.index_of or not keys.verify(
            header.signer, PURPOSE, statement, header.signature
        ):
            return refusals.BAD_SIGNATURE
        return "" if replica.context.pending.acceptable(batch, header.height) else refusals.UNACCEPTABLE

    def _is_too_early(self, now: Micros, sender: OfficeId, message: SignedBlock) -> bool:
        """True if the block is dated in the future, and the chain can do without it.

        A later lap may have to build on it: if another office has accepted it, or there is no majority without its
        signer, so that lap after lap fails.
        """
        replica, header = self._replica, message.header
        if has_begun(message.batch.proposed_at, replica.context.wall_clock.read(now)):
            return False
        if lap_of(header.turn) >= replica.lap:
            return True
        return sender == header.signer and replica.failures < _MAX_FAILURES_FOR_TIME

    # ---- the branch -----------------------------------------------------------------------------

    def follow(self, now: Micros, sender: OfficeId, out: list[Effect]) -> None:
        """Switch to the valid branch with the latest turn."""
        replica, chain = self._replica, self._replica.chain
        while (branch := chain.better()) is not None:
            fork_index = chain.shared_with(branch)
            index = fork_index
            while index < len(branch) and self._is_valid_at(branch, index):
                index += 1
            if index < len(branch):
                chain.drop(branch[index])
                replica.refuse(sender, branch[index], refusals.OUT_OF_TURN, out)
                continue
            if fork_index < len(chain.blocks):
                # The entries of the abandoned branch are available again.
                replica.context.pending.take_back()
            chain.follow(branch)
            replica.progress_at = now
            if lap_of(chain.turn) > replica.lap:
                replica.enter(now, lap_of(chain.turn), TURN_OVER, out)

    def _is_valid_at(self, branch: Sequence[SignedBlock], index: int) -> bool:
        """True when this block follows the one before it, and is signed by the office whose turn it is."""
        replica = self._replica
        chain, header = replica.chain, branch[index].header
        is_next = header.parent == chain.head and header.turn == replica.next_turn
        parent_turn = branch[index - 1].header.turn if index else chain.root_turn
        return (
            header.height == chain.height + index + 1
            and may_follow(header.turn, parent_turn)
            and header.signer == (replica.in_turn if is_next else replica.signer_of(branch[:index], header.turn))
        )

    # ---- decisions ------------------------------------------------------------------------------

    def commit_ready(self, now: Micros, out: list[Effect]) -> bool:
        """Commit the final blocks in height order. Return False if a decision must be executed before continuing."""
        blocks, quorum = self._replica.chain.blocks, self._replica.committee.majority
        while not self.unexecuted and len(blocks) >= quorum:
            headers = tuple(map(_header, blocks))
            final_index = made_final_by(headers, quorum)
            if final_index is None:
                break
            self.commit(now, blocks[0].batch, FinalityProof(headers[: final_index + 1]), out)
        return not self.unexecuted

    def commit(self, now: Micros, batch: Batch, proof: FinalityProof, out: list[Effect]) -> None:
        """Commit this batch at the next height."""
        replica, header = self._replica, proof.headers[0]
        if batch.entries and not replica.chain.holds(header.name):
            # The block was fetched, and the next signer may still be pausing.
            replica.loaded_at = max(replica.loaded_at or 0, replica.context.wall_clock.to_past(batch.proposed_at, now))
        if replica.chain.move_root(header.name, header.turn):
            # Another branch was decided, so the entries of this one are available again.
            replica.context.pending.take_back()
        replica.decided(header)
        replica.progress_at = now
        event = QuorumReached(replica.me, header.turn, header.height, hexadecimal(batch.digest), builders_of(proof))
        out.append(Observe(event))
        out.append(Commit(header.height, batch, proof))
        if batch.entries:
            replica.failures = 0
        if batch.entries or replica.context.roster.is_renewed_after(header.height):
            self.unexecuted = True
            # Continue once the office has executed the block.
            out.append(SetTimer(timing.GO_ON, 0))

    # ---- epochs ---------------------------------------------------------------------------------

    def check_epoch(self, now: Micros, out: list[Effect]) -> bool:
        """Begin a new epoch if the executed decision was the last of its members or keys. Returns True if so.

        Blocks of the old members above that height are dropped, and their entries return to the mempool.
        """
        self.unexecuted = False
        replica = self._replica
        if replica.context.roster.epoch_at(replica.executed) == replica.committee.epoch:
            return False
        ended_epoch, replica.committee = replica.committee.epoch, replica.committee_now()
        self.begin_epoch(replica.chain.root, replica.chain.root_turn, ended_epoch)
        replica.enter(now, replica.lap, NEW_EPOCH, out)
        return True

    def begin_epoch(self, root: Digest, turn: int, ended_epoch: int) -> None:
        """Start the new epoch after this block, the last of `ended_epoch`, in laps that the old members never reach."""
        replica = self._replica
        # Keys can be renewed several times after one block, and each of those epochs may have signed turns.
        replica.lap = lap_of(turn) + EPOCH_LAPS * (replica.committee.epoch - ended_epoch)
        replica.chain.begin(root, replica.executed, last_of(replica.lap - 1))
        replica.last = None
        replica.ready = dict.fromkeys(replica.committee.offices, replica.lap)
        replica.context.pending.take_back()
