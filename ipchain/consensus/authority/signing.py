"""Signing the next block, when it is this office's turn and there is a reason.

A reason is an entry that waits, or one that is in a block and not final yet: then empty blocks follow at once, each by
the next office in turn, until more than half have built on it. When everything is final the network is silent.
Whence: MultiChain and EIP-225 for whose turn it is; empty blocks that follow at once are ours, since nobody should wait
for the next filing to see the last one final.

Not here: who may open a lap (`laps`).
"""

from collections.abc import Collection

from ipchain.consensus.authority.lap_change import LapChange
from ipchain.consensus.authority.replica import Replica
from ipchain.consensus.authority.rotation import lap_of
from ipchain.consensus.authority.safety import SafetyRecord
from ipchain.consensus.block_timing import BlockPacer
from ipchain.consensus.core import Broadcast, Effect, Observe
from ipchain.ledger.block import Batch
from ipchain.names import Micros, OfficeId
from ipchain.trace import TURN_OVER, LeaderChosen, RoundEntered


class BlockSigner:
    """One office's turns."""

    __slots__ = ("_laps", "_pen", "_replica", "_shown", "pause")

    def __init__(self, replica: Replica, pen: SafetyRecord, laps: LapChange) -> None:
        self._replica = replica
        self._pen = pen
        self._laps = laps
        self.pause = BlockPacer()
        self._shown = 0

    def sign(self, now: Micros, out: list[Effect]) -> bool:
        """Sign the next block, if it is this office's to sign. True when it did."""
        replica, chain = self._replica, self._replica.chain
        turn = replica.next_turn
        if not self._pen.is_free(turn) or replica.in_turn != replica.me or not self._laps.may_open(turn):
            return False
        if turn > self._shown:
            self._shown = turn
            if replica.chain.turn == turn - 1 > 0:
                out.append(Observe(RoundEntered(replica.me, turn, replica.me, TURN_OVER)))
            out.append(Observe(LeaderChosen(replica.me, turn)))
        batch = self._entries(now, out)
        if batch is None:
            if not chain.loaded or self._would_repeat_itself(turn) or self._is_in_vain(turn):
                return False
            batch = Batch(replica.me, now, ())
        block = self._pen.sign(replica.committee, chain, turn, batch, self._away(turn), out)
        chain.add(block)
        chain.follow((*chain.blocks, block))
        replica.progress_at = now
        replica.lap = lap_of(turn)
        out.append(Broadcast(block))
        return True

    def _would_repeat_itself(self, turn: int) -> bool:
        """True when an empty block would say nothing new: its parent is this office's own, and nobody has come back.

        It would bring no decision nearer, and the next one neither: a thousand of them could leave at one moment.
        """
        last = self._replica.chain.blocks[-1].header
        return last.signer == self._replica.me and lap_of(last.turn) == lap_of(turn) and last.away == self._away(turn)

    def _is_in_vain(self, turn: int) -> bool:
        """True when those who are left sign no block final in this lap: the sooner it is given up, the better.

        Two of five could else build empty blocks on one another to the end of the lap, a thousand of them.
        """
        committee = self._replica.committee
        return len(committee.offices) - len(self._away(turn)) < committee.majority

    def _away(self, turn: int) -> tuple[OfficeId, ...]:
        """Whom the next offices pass over: who was away and has not come back, and who gave this lap up."""
        replica = self._replica
        before = replica.chain.blocks[-1].header if replica.chain.blocks else replica.last
        if self._laps.was_given_up(turn):
            missing = [office for office in replica.committee.offices if replica.ready.get(office, -1) < replica.lap]
        else:
            missing = [
                office for office in (before.away if before else ()) if replica.ready.get(office, -1) < replica.lap
            ]
        gone = {*missing, *self._laps.gone()} - {replica.me}
        # Of those who are there, enough must be left to sign in a row and to make blocks final.
        spare = (
            len(replica.committee.offices)
            - len(gone)
            - max(replica.committee.majority, replica.committee.barred_for + 1)
        )
        doubted = [
            one
            for one in replica.committee.offices
            if one not in gone and one != replica.me and not replica.is_trusted(one)
        ]
        doubted.sort(key=lambda one: replica.let_down[one][0], reverse=True)
        most_first = ({*gone, *doubted[:count]} for count in range(min(spare, len(doubted)), 0, -1))
        return tuple(sorted(next((away for away in most_first if self._leads_on(turn, away)), gone)))

    def _leads_on(self, turn: int, away: Collection[OfficeId]) -> bool:
        """True when this block makes another one final, or the next one comes from an office that helps to do so.

        Each office doubts others than its colleagues do. Two of five could else take turns to the end of the lap: each
        passes over somebody whom the other would wait for, and more than half never build on anything.
        """
        replica = self._replica
        committee, blocks = replica.committee, replica.chain.blocks
        builders = {block.header.signer for block in blocks if lap_of(block.header.turn) == lap_of(turn)} | {replica.me}
        following = committee.next_signer(replica.me, away, (*replica.signers(blocks), replica.me))
        return len(builders) >= committee.majority or following not in builders

    def _entries(self, now: Micros, out: list[Effect]) -> Batch | None:
        """The next entries, if any wait and the pause since the last ones is over."""
        replica = self._replica
        pending, settings = replica.seat.pending, replica.settings
        if pending.oldest_since() is None:
            return None
        for block in replica.chain.blocks:
            # Entries may have come here after the block they are in.
            pending.hand_out(block.batch)
        if not self.pause.is_over(now, replica.loaded_at, settings.block_interval_us, out):
            return None
        batch = pending.next_batch(now, settings.block_size)
        if batch is not None:
            replica.loaded_at = now
        return batch
