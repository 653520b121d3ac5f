"""Repair after loss and absence: saying where one stands, and fetching what one missed.

STATUS is said from time to time, so that an office coming back to an idle network learns what it missed. An office that
makes no progress asks with it; those ahead say where they are, and one of them is asked for the rest: decisions, each
with its proof, then the blocks that are not final yet.
Whence: ours.
Bounded: one open question, one claim of every office, one page of decisions that wait.

Not here: state in chunks; a laggard executes every decision it missed.
"""

from typing import Final

from ipchain.consensus.anti_entropy import PAGE, page
from ipchain.consensus.authority import refusals
from ipchain.consensus.authority import settings as timing
from ipchain.consensus.authority.deciding import Finalizer
from ipchain.consensus.authority.finality import built_holds, is_number
from ipchain.consensus.authority.lap_change import LapChange
from ipchain.consensus.authority.messages import Built, CatchUp, Decided, Status
from ipchain.consensus.authority.replica import Replica
from ipchain.consensus.authority.safety import SafetyRecord
from ipchain.consensus.core import Broadcast, Effect, Send, SetTimer
from ipchain.names import Height, Micros, OfficeId

OVERRULED: Final = "more than half decided otherwise than this ledger says"


class CatchUpSession:
    """Who claims to be where, and the one question this office has open."""

    __slots__ = ("_asked_from", "_claims", "_deciding", "_early", "_laps", "_pen", "_replica", "_timer_runs", "asked")

    def __init__(self, replica: Replica, pen: SafetyRecord, laps: LapChange, deciding: Finalizer) -> None:
        self._replica = replica
        self._pen = pen
        self._laps = laps
        self._deciding = deciding
        self._claims: dict[OfficeId, Status] = {}
        self._early: dict[Height, Decided] = {}
        self._asked_from: Height = 0
        self._timer_runs = False
        self.asked: OfficeId | None = None

    # ---- saying where one stands ----------------------------------------------------------------

    def status(self, *, asks: bool) -> Status:
        """Where this office stands."""
        replica = self._replica
        return Status(replica.chain.turn, replica.next_turn, self._pen.gave_up, replica.executed, asks)

    def took_status(self, sender: OfficeId, message: Status) -> bool:
        """True when the sender stands where this office does and wants nothing: the rule in a quiet network."""
        replica = self._replica
        if (
            message.asks
            or message.committed != replica.executed
            or message.turn != replica.chain.turn
            or message.awaited != replica.next_turn
            or message.gave_up >= message.awaited
            or sender not in replica.committee.membership
        ):
            return False
        self._claims.pop(sender, None)
        replica.ready[sender] = replica.lap
        return True

    def on_status(self, now: Micros, sender: OfficeId, message: Status, out: list[Effect]) -> None:
        """STATUS: help whoever asks, and fetch from whoever is ahead."""
        replica = self._replica
        if not all(map(is_number, (message.turn, message.awaited, message.gave_up, message.committed))):
            replica.refuse(sender, message, refusals.MALFORMED, out)
            return
        self._laps.on_standing(sender, message)
        if message.asks:
            if message.committed < replica.executed or message.turn < replica.chain.turn:
                out.append(Send(sender, self.status(asks=False)))
            self._laps.tell(sender, message.turn, out)
        if not self._is_ahead(message):
            self._claims.pop(sender, None)
            return
        self._claims[sender] = message
        if self.asked is None and now - replica.progress_at >= timing.answer_wait_us(replica.settings):
            self.fetch(sender, out)
        else:
            # Most likely what it knows is on its way here: look again when that has had time to arrive.
            self._watch(out)

    def _is_ahead(self, claim: Status) -> bool:
        return claim.committed > self._replica.executed or claim.turn > self._replica.chain.turn

    # ---- fetching -------------------------------------------------------------------------------

    def missing(self, member: OfficeId, out: list[Effect]) -> None:
        """This office has something that is lacking here: ask it, unless the gap closes by itself."""
        self._claims.setdefault(member, Status(self._replica.chain.turn + 1, 0, 0, 0, asks=False))
        self._watch(out)

    def _watch(self, out: list[Effect]) -> None:
        if not self._timer_runs:
            self._timer_runs = True
            out.append(SetTimer(timing.CATCH_UP, timing.answer_wait_us(self._replica.settings)))

    def fetch(self, member: OfficeId, out: list[Effect]) -> None:
        """Ask this office for everything from here on."""
        self.asked = member
        self._asked_from = self._replica.executed + 1
        self._early = {height: one for height, one in self._early.items() if height >= self._asked_from}
        out.append(Send(member, CatchUp(self._asked_from)))
        self._watch(out)

    def on_timer(self, out: list[Effect]) -> None:
        """The gap has not closed, or the answer has not come: ask the next office that is ahead."""
        self._timer_runs = False
        last, self.asked = self.asked, None
        self._claims = {office: claim for office, claim in self._claims.items() if self._is_ahead(claim)}
        ahead = sorted(self._claims)
        if ahead:
            self.fetch(next((office for office in ahead if last is not None and office > last), ahead[0]), out)

    def on_catch_up(self, sender: OfficeId, message: CatchUp, out: list[Effect]) -> None:
        """A page of decisions; behind the last one, the blocks that are not final yet."""
        replica = self._replica
        if not (is_number(message.first) and message.first >= 1):
            replica.refuse(sender, message, refusals.MALFORMED, out)
            return
        history = replica.seat.history
        for height, batch, proof in page(history, message.first):
            assert isinstance(proof, Built), proof
            out.append(Send(sender, Decided(height, batch, proof)))
        if message.first + PAGE > history.height:
            out.extend(Send(sender, block) for block in replica.chain.blocks)

    # ---- decisions of others --------------------------------------------------------------------

    def on_decided(self, sender: OfficeId, message: Decided, out: list[Effect]) -> None:
        """A decision with its proof. It is looked at in its turn, when it is known who sat at its height."""
        replica = self._replica
        if message.height <= replica.executed:
            return
        if not self._asked_from <= message.height < self._asked_from + PAGE:
            replica.refuse(sender, message, refusals.NOT_WANTED, out)
            return
        self._early[message.height] = message

    def carry_out(self, now: Micros, out: list[Effect]) -> None:
        """Commit the decisions that were fetched, each in its turn."""
        replica = self._replica
        while not self._deciding.under_way and not replica.halted:
            message = self._early.pop(replica.executed + 1, None)
            if message is None:
                return
            refusal = self._refusal(message)
            if refusal:
                replica.refuse(self.asked or replica.me, message, refusal, out)
                return
            if message.proof.headers[0].parent != replica.chain.root:
                # Never go on from a ledger that the others do not share.
                replica.halt(OVERRULED, out)
                return
            self._deciding.commit(now, message.batch, message.proof, out)
            if self.asked is not None and replica.executed == self._asked_from + PAGE - 1:
                self.fetch(self.asked, out)

    def _refusal(self, message: Decided) -> str:
        seat, batch = self._replica.seat, message.batch
        membership = self._replica.committee.membership
        if batch.proposer not in membership or not is_number(batch.proposed_at):
            return refusals.WRONG_DIGEST
        if not built_holds(message.proof, message.height, batch.digest, membership, seat.verifier):
            return refusals.BAD_PROOF
        # The digest leaves the entries' signatures out; the ledger must not.
        return "" if seat.pending.acceptable(batch, message.height) else refusals.UNACCEPTABLE

    def ask(self, out: list[Effect]) -> None:
        """Tell everyone that this office makes no progress."""
        out.append(Broadcast(self.status(asks=True)))
