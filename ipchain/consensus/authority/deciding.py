"""From blocks to decisions: which blocks are taken in, which branch is followed, and what is final on it.

Whence: MultiChain white paper (2015) and EIP-225: a block out of turn is invalid, whoever signed it.

Not here: when a block is final (`finality`), decisions fetched with their proofs (`catch_up`).
"""

from collections.abc import Sequence

from ipchain.consensus.authority import refusals
from ipchain.consensus.authority import settings as timing
from ipchain.consensus.authority.finality import builders_of, is_header, is_number, made_final_by, stands_after
from ipchain.consensus.authority.messages import Built, Signed
from ipchain.consensus.authority.replica import Replica
from ipchain.consensus.authority.rotation import EPOCH_LAPS, lap_of, last_of
from ipchain.consensus.authority.statements import PURPOSE, SIGN, statement_of
from ipchain.consensus.core import Commit, Effect, Observe, SetTimer
from ipchain.ledger.block import Batch
from ipchain.names import Digest, Micros, OfficeId
from ipchain.trace import TURN_OVER, Contradicted, QuorumReached


class Finalizer:
    """The chain of one office, and what it makes final. `carry_out` turns that into decisions."""

    __slots__ = ("_replica", "under_way")

    def __init__(self, replica: Replica) -> None:
        self._replica = replica
        self.under_way = False
        """True after a decision with entries: the office has to execute it first, since it may change who sits here."""

    # ---- blocks ---------------------------------------------------------------------------------

    def on_signed(self, now: Micros, sender: OfficeId, message: Signed, out: list[Effect]) -> None:
        """A block, from whoever signed it or handed on."""
        replica, chain = self._replica, self._replica.chain
        header = message.header
        if not is_header(header):
            replica.refuse(sender, message, refusals.MALFORMED, out)
            return
        if header.epoch != replica.committee.epoch:
            if header.epoch > replica.committee.epoch:
                replica.wants_help_of = sender
            replica.refuse(sender, message, refusals.OTHER_EPOCH, out)
            return
        if header.height <= replica.executed or chain.holds(header.name):
            return
        reason = self._refusal(message)
        if reason:
            replica.refuse(sender, message, reason, out)
            return
        other = chain.in_turn(header.turn)
        if other is not None:
            first, second = other.header, header
            if first.signer == second.signer:
                evidence = (first.name.hex(), second.name.hex())
                out.append(Observe(Contradicted(replica.me, second.signer, SIGN, second.turn, 0, *evidence)))
            replica.refuse(sender, message, refusals.SECOND_BLOCK, out)
            return
        if message.batch.entries:
            replica.loaded_at = now
        chain.add(message)
        self.follow(now, sender, out)
        if header.turn > chain.turn:
            replica.wants_help_of = sender

    def _refusal(self, message: Signed) -> str:
        """Why a block is not taken in, wherever it may stand; nothing when it is.

        Its time is believed: the next lap may have to be built on a block of an office whose clock was wrong.
        """
        replica = self._replica
        header, batch = message.header, message.batch
        if batch.proposer != header.signer or not is_number(batch.proposed_at) or batch.digest != header.batch:
            return refusals.WRONG_DIGEST
        if len(batch.entries) > replica.settings.block_size:
            return refusals.WRONG_SIZE
        keys = replica.seat.verifier.about(header.height)
        statement = statement_of(replica.committee.name, header)
        if header.signer not in replica.committee.membership or not keys.verify(
            header.signer, PURPOSE, statement, header.signature
        ):
            return refusals.BAD_SIGNATURE
        return "" if replica.seat.pending.acceptable(batch, header.height) else refusals.UNACCEPTABLE

    # ---- the branch -----------------------------------------------------------------------------

    def follow(self, now: Micros, sender: OfficeId, out: list[Effect]) -> None:
        """Go over to the branch of the latest turn, if its blocks stand where they may."""
        replica, chain = self._replica, self._replica.chain
        while (branch := chain.better()) is not None:
            fork = next(
                (place for place, block in enumerate(chain.blocks) if branch[place] is not block), len(chain.blocks)
            )
            wrong = next((place for place in range(fork, len(branch)) if not self._may_stand(branch, place)), None)
            if wrong is not None:
                chain.drop(branch[wrong])
                replica.refuse(sender, branch[wrong], refusals.OUT_OF_TURN, out)
                continue
            if fork < len(chain.blocks):
                # What died with the other branch is new again.
                replica.seat.pending.take_back()
            chain.follow(branch)
            replica.progress_at = now
            if lap_of(chain.turn) > replica.lap:
                replica.enter(now, lap_of(chain.turn), TURN_OVER, out)

    def _may_stand(self, branch: Sequence[Signed], place: int) -> bool:
        """True when this block follows the one before it, and is signed by the office whose turn it is."""
        chain, header = self._replica.chain, branch[place].header
        parent_turn = branch[place - 1].header.turn if place else chain.root_turn
        return (
            header.height == chain.height + place + 1
            and stands_after(header.turn, parent_turn)
            and self._replica.rightful(branch[:place], header.turn) == header.signer
        )

    # ---- decisions ------------------------------------------------------------------------------

    def _made_final_by(self) -> int | None:
        blocks, needed = self._replica.chain.blocks, self._replica.committee.majority
        if len(blocks) < needed:
            return None
        return made_final_by([block.header for block in blocks], needed)

    def carry_out(self, now: Micros, out: list[Effect]) -> bool:
        """Commit what is final, in the order of heights. True when nothing has to be executed before going on."""
        blocks = self._replica.chain.blocks
        while not self.under_way and (place := self._made_final_by()) is not None:
            proof = Built(tuple(block.header for block in blocks[: place + 1]))
            self.commit(now, blocks[0].batch, proof, out)
        return not self.under_way

    def commit(self, now: Micros, batch: Batch, proof: Built, out: list[Effect]) -> None:
        """This batch is decided at the next height."""
        replica, header = self._replica, proof.headers[0]
        if replica.chain.move_root(header.name, header.turn):
            # The others decided on another branch: what died with this one is new again.
            replica.seat.pending.take_back()
        replica.decided(header)
        replica.progress_at = now
        shown = QuorumReached(replica.me, header.turn, header.height, batch.digest.hex(), builders_of(proof))
        out.append(Observe(shown))
        out.append(Commit(header.height, batch, proof))
        if batch.entries:
            replica.failures = 0
            self.under_way = True
            # Go on when the office has carried it out.
            out.append(SetTimer(timing.GO_ON, 0))

    # ---- epochs ---------------------------------------------------------------------------------

    def heed_members(self, now: Micros, out: list[Effect]) -> bool:
        """After a decision was executed: begin an epoch when it changed the members. True when it did.

        Whatever the old members signed above that height is void; its entries wait in the mempools again.
        """
        if not self.under_way:
            return False
        self.under_way = False
        replica = self._replica
        if replica.seat.roster.at(replica.executed) is replica.committee.membership:
            return False
        replica.committee = replica.committee_now()
        self.begin_epoch(replica.chain.root, replica.chain.root_turn)
        replica.enter(now, replica.lap, "new members", out)
        return True

    def begin_epoch(self, root: Digest, turn: int) -> None:
        """Other members sign what follows this decided block, in laps that the old ones never reach."""
        replica = self._replica
        replica.lap = lap_of(turn) + EPOCH_LAPS
        replica.chain.begin(root, replica.executed, last_of(replica.lap - 1))
        replica.last = None
        replica.ready = dict.fromkeys(replica.committee.offices, replica.lap)
        replica.seat.pending.take_back()
