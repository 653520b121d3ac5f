"""Giving up a lap: what happens when the office whose turn it is stays silent.

Whoever has waited too long says that it signs nothing more in this lap, and which chain it holds. When more than half
have said so, the next lap begins. Its first office builds on the latest block that more than half of all hold at most,
and passes over whoever it has not heard; who comes back is taken in again with the next block. That is the rule by
which forks end.
Whence: ours. In Clique another office signs out of turn and the heavier branch wins; that is quicker, and can leave a
final block behind.
Bounded: one word of each member.

Not here: how long is too long (`core`), why this is safe (`finality`).
"""

from ipchain.consensus.authority import refusals
from ipchain.consensus.authority import settings as timing
from ipchain.consensus.authority.finality import is_number
from ipchain.consensus.authority.messages import GiveUp, Status
from ipchain.consensus.authority.replica import Replica
from ipchain.consensus.authority.rotation import EPOCH_LAPS, first_of, lap_of, last_of
from ipchain.consensus.authority.safety import SafetyRecord
from ipchain.consensus.core import Broadcast, Effect, Send, SetTimer
from ipchain.names import Micros, OfficeId


class LapChange:
    """Who gave up which lap."""

    __slots__ = ("_begun", "_pen", "_replica", "_said", "resend_timer_runs")

    def __init__(self, replica: Replica, pen: SafetyRecord) -> None:
        self._replica = replica
        self._pen = pen
        self._said: dict[OfficeId, GiveUp] = {}
        self._begun = 0
        self.resend_timer_runs = False

    def begin_epoch(self) -> None:
        """Other members sit now: what was said before is about other turns."""
        self._said.clear()
        self._begun = 0

    # ---- giving up ------------------------------------------------------------------------------

    @property
    def has_given_up(self) -> bool:
        """True while this office signs nothing more in its lap."""
        return self._pen.gave_up >= last_of(self._replica.lap)

    def give_up(self, out: list[Effect]) -> None:
        """Sign nothing more in this lap, and say so."""
        replica = self._replica
        said = self._pen.give_up(replica.committee, replica.chain, last_of(replica.lap), out)
        self._said[replica.me] = said
        replica.ready[replica.me] = replica.lap + 1
        out.append(Broadcast(said))
        self.watch(out)

    def watch(self, out: list[Effect]) -> None:
        """Say it again after a while, as long as nothing follows from it."""
        if not self.resend_timer_runs:
            self.resend_timer_runs = True
            replica = self._replica
            out.append(SetTimer(timing.RESEND, timing.patience_us(replica.failures, replica.settings) // 2))

    def say_again(self, out: list[Effect]) -> None:
        """The last word, as it was."""
        if self._pen.said is not None:
            out.append(Broadcast(self._pen.said))

    def remember_own(self) -> None:
        """After a restart its own word counts again, if it is about the members who sit now."""
        said = self._pen.said
        if said is not None and said.epoch == self._replica.committee.epoch:
            self._said[self._replica.me] = said

    def tell(self, member: OfficeId, turn: int, out: list[Effect]) -> None:
        """For a member that stands at an earlier turn: this office's last word, which it may have missed."""
        said = self._pen.said
        if said is not None and said.turn > turn and said.epoch == self._replica.committee.epoch:
            out.append(Send(member, said))

    # ---- others ---------------------------------------------------------------------------------

    def on_give_up(self, sender: OfficeId, message: GiveUp, status: Status, out: list[Effect]) -> None:
        """A member signs nothing more in a lap. `status` is where this office stands, for one that is behind."""
        replica = self._replica
        if not (is_number(message.turn) and is_number(message.held) and len(message.head) == 32):
            replica.refuse(sender, message, refusals.MALFORMED, out)
            return
        if message.epoch != replica.committee.epoch:
            replica.refuse(sender, message, refusals.OTHER_EPOCH, out)
            if message.epoch > replica.committee.epoch:
                replica.wants_help_of = sender
            else:
                out.append(Send(sender, status))
            return
        held = self._said.get(sender)
        if held is None or held.turn < message.turn:
            self._said[sender] = message
            replica.ready[sender] = lap_of(message.turn) + 1
            self._begun = max(self._begun, lap_of(message.turn))
        elif lap_of(message.turn) < replica.lap:
            # It says so again, because it has not heard that the lap is over.
            out.append(Send(sender, status))
            if replica.committee.first_signer(replica.lap) == sender:
                # It needs these words to begin the next one.
                self.tell(sender, message.turn - 1, out)

    def on_standing(self, sender: OfficeId, message: Status) -> None:
        """Somebody waits for a turn: so its lap has begun, and the sender may take part in it."""
        lap = lap_of(message.awaited)
        if sender not in self._replica.committee.membership or lap > self._replica.lap + EPOCH_LAPS // 2:
            return  # said among other members than those who sit here
        self._begun = max(self._begun, lap)
        if message.gave_up < message.awaited:
            self._replica.ready[sender] = max(lap, self._replica.ready.get(sender, -1))

    def gone(self) -> set[OfficeId]:
        """Who signs nothing more in this lap."""
        last = last_of(self._replica.lap)
        return {office for office, said in self._said.items() if said.turn >= last}

    def was_given_up(self, turn: int) -> bool:
        """True for the first turn of a lap that does not simply follow the last turn of the lap before."""
        return turn == first_of(self._replica.lap) and self._replica.chain.turn != turn - 1

    def may_open(self, turn: int) -> bool:
        """True when nothing stands between this office and its turn.

        For the first turn of a lap, more than half must be done with the lap before, none of them with a later block
        than this office has. It is one of them itself: who signs here signs nothing earlier any more. The others may
        hold later blocks. Those are not final, and whoever holds them may be unable to hand them on.
        """
        if not self.was_given_up(turn):
            return True
        replica = self._replica
        heard = self._heard_before(turn)
        further = [office for office in sorted(heard) if heard[office].held > replica.chain.turn]
        if len({replica.me, *heard}.difference(further)) >= replica.committee.majority:
            return True
        if further:
            replica.wants_help_of = max(further, key=lambda office: heard[office].held)
        return False

    def _heard_before(self, turn: int) -> dict[OfficeId, GiveUp]:
        """What was said on giving up the lap before the one that begins with this turn, or a later one."""
        return {office: said for office, said in self._said.items() if said.turn >= turn - 1}

    @property
    def waits_for_a_silent_one(self) -> bool:
        """True while the lap is to be begun by an office that was silent when more than half gave the one before up.

        Or by one that let the others down before.
        """
        replica = self._replica
        turn = replica.next_turn
        if not self.was_given_up(turn) or len(self._heard_before(turn)) < replica.committee.majority:
            return False
        first = replica.in_turn
        return first is not None and (replica.ready.get(first, -1) < replica.lap or not replica.is_trusted(first))

    # ---- what follows ---------------------------------------------------------------------------

    def review(self, now: Micros, out: list[Effect]) -> None:
        """Begin the next lap when more than half gave this one up; give it up when it can lead to nothing."""
        replica = self._replica
        if self._begun > replica.lap:
            self._begin(now, self._begun, out)
        while len(self.gone()) >= replica.committee.majority:
            self._begin(now, replica.lap + 1, out)
        if replica.is_member and not self.has_given_up and self._is_hopeless():
            self.give_up(out)
            self.review(now, out)

    def _begin(self, now: Micros, lap: int, out: list[Effect]) -> None:
        awaited = self._replica.in_turn
        if awaited is not None:  # else nobody was waited for: its first office was barred
            self._replica.failures += 1
            if awaited not in self.gone():
                self._replica.blame(awaited)
        self._replica.enter(now, lap, "given up", out)

    def _is_hopeless(self) -> bool:
        """True when too few are left in this lap to make anything final, or its next office will never sign."""
        replica = self._replica
        gone = self.gone()
        if not gone and replica.in_turn is not None:
            return False
        left = [office for office in replica.committee.offices if office not in gone]
        if len(left) < replica.committee.majority or replica.in_turn in gone:
            return True
        # Barred from beginning the lap: go on to one who is not, if there is one.
        barred = replica.committee.barred(replica.signers(replica.chain.blocks))
        opening = replica.next_turn == first_of(replica.lap)
        return (
            opening
            and replica.in_turn is None
            and any(replica.ready.get(office, -1) >= replica.lap for office in left if office not in barred)
        )
