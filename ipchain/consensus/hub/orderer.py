"""The hub's side: it takes what waits, puts it in order, and sees to it that everybody hears of it.

A decision is final as soon as it is durable at the hub: the height, given away once, and the block. Nothing about it
leaves before. Members say how far they hold the ledger; whoever is silent is reminded, so an idle network with
everybody up is quiet.
Whence: RFC 3161, section 2.1, for the duties of the one who stamps; reminding is ours.
Bounded: one height for each member.

Not here: a second hub that takes over. That would be another protocol (`raft`).
"""

from collections.abc import Sequence
from typing import Final

from ipchain.consensus.anti_entropy import page
from ipchain.consensus.block_timing import BATCH
from ipchain.consensus.core import (
    NOTHING,
    Broadcast,
    Commit,
    CoreStatus,
    Effect,
    Message,
    Observe,
    Persist,
    Record,
    Seat,
    Send,
    SetTimer,
)
from ipchain.consensus.hub import refusals
from ipchain.consensus.hub.messages import LARGEST, GivenAway, Held, Missed, Ordered, Seal, Standing
from ipchain.consensus.hub.refusals import MALFORMED, refused
from ipchain.consensus.hub.seals import ordered
from ipchain.consensus.hub.settings import HubSettings
from ipchain.errors import invariant
from ipchain.names import Height, Micros, OfficeId
from ipchain.trace import LeaderChosen, QuorumReached, RoundEntered, VoteCast

# What was decided, for whoever missed it: the hub gives it, and so does every other office that holds it.
#
# Whence: ours. A seal proves a decision whoever passes it on, so nobody has to wait for the hub to return.


def send_decisions(seat: Seat, to: OfficeId, question: Missed) -> Sequence[Effect]:
    """A page of decisions from the height that was asked for; nothing when there are none."""
    if not 1 <= question.first <= LARGEST:
        return refused(seat.me, to, question, MALFORMED)
    answers: list[Effect] = []
    for _, batch, seal in page(seat.history, question.first):
        assert isinstance(seal, Seal), seal
        answers.append(Send(to, Ordered(batch, seal)))
    return answers


REMIND: Final = "remind"

ROUND: Final = 0
"""The hub never changes, so there is one round."""


class Orderer:
    """The core of the office that is the hub. Raises InvariantViolation when its ledger is shorter than its word."""

    __slots__ = ("_batch_timer_runs", "_held", "_me", "_ordered_at", "_reminder_runs", "_seat", "_settings")

    def __init__(self, seat: Seat, settings: HubSettings) -> None:
        self._seat = seat
        self._settings = settings
        self._me = seat.me
        self._held: dict[OfficeId, Height] = {}
        self._ordered_at: Micros | None = None
        self._batch_timer_runs = False
        self._reminder_runs = False
        if seat.recovered:
            self._compare_with_ledger(seat.recovered[-1])

    @property
    def status(self) -> CoreStatus:
        """It leads, always."""
        return CoreStatus("leader", ROUND, self._me, self._seat.history.height)

    def start(self, _now: Micros) -> Sequence[Effect]:
        """In charge at once. After a crash nobody's word of what it holds is remembered: ask them all."""
        height = self._seat.history.height
        why = "restart" if height or self._seat.recovered else "start"
        out: list[Effect] = [
            Observe(RoundEntered(self._me, ROUND, self._me, why)),
            Observe(LeaderChosen(self._me, ROUND)),
        ]
        self._remind(height, out)
        return out

    def request(self, now: Micros) -> Sequence[Effect]:
        """Order what waits, as the block interval allows."""
        if self._batch_timer_runs:
            return NOTHING
        out: list[Effect] = []
        self._order(now, out)
        return out or NOTHING

    def receive(self, _now: Micros, sender: OfficeId, message: Message) -> Sequence[Effect]:
        """How far a member is, or what it missed."""
        if sender not in self._seat.roster.at(self._seat.history.height) or sender == self._me:
            return refusals.refused(self._me, sender, message, refusals.STRANGER)
        match message:
            case Held():
                return self._on_held(sender, message)
            case Missed():
                return send_decisions(self._seat, sender, message)
            case _:
                return refusals.refused(self._me, sender, message, refusals.UNKNOWN_KIND)

    def timeout(self, now: Micros, timer: str) -> Sequence[Effect]:
        """The next block is due, or somebody may have missed one."""
        out: list[Effect] = []
        if timer == BATCH:
            self._batch_timer_runs = False
            self._order(now, out)
        else:
            self._reminder_runs = False
            self._remind(self._seat.history.height, out)
        return out or NOTHING

    # ---- ordering -------------------------------------------------------------------------------

    def _order(self, now: Micros, out: list[Effect]) -> None:
        """One batch per block interval, or all there are when it is 0."""
        interval_us, size = self._settings.block_interval_us, self._settings.block_size
        due = now if self._ordered_at is None else max(now, self._ordered_at + interval_us)
        height = self._seat.history.height
        while due == now and (batch := self._seat.pending.next_batch(now, size)) is not None:
            height += 1
            decision = ordered(height, batch, self._seat.signer)
            name = batch.digest.hex()
            out.append(Observe(QuorumReached(self._me, ROUND, height, name, (self._me,))))
            # Both are durable before anybody hears of it: the hub must never give a height away twice.
            out.append(Persist(GivenAway(height, batch.digest)))
            out.append(Commit(height, batch, decision.seal))
            out.append(Observe(VoteCast(self._me, "order", ROUND, height, name)))
            out.append(Broadcast(decision))
            self._ordered_at = now
            due = now + interval_us
        if height > self._seat.history.height:
            self._will_remind(out)
        if due > now and self._seat.pending.oldest_since() is not None:
            # What just went into a block waits no more once the office has carried it out; looking again costs little.
            self._batch_timer_runs = True
            out.append(SetTimer(BATCH, due - now))

    def _compare_with_ledger(self, last: Record) -> None:
        """The last height it gave away is on its ledger, or the crash came between the two records and nobody heard."""
        assert isinstance(last, GivenAway), last
        held = self._seat.history.height
        invariant(last.height <= held + 1, "hub.ledger-covers-its-word", given=last.height, ledger=held)
        if last.height <= held:
            batch, _ = self._seat.history.decision(last.height)
            invariant(batch.digest == last.digest, "hub.ledger-is-its-word", height=last.height)

    # ---- who holds what -------------------------------------------------------------------------

    def _on_held(self, sender: OfficeId, message: Held) -> Sequence[Effect]:
        if not 0 <= message.height <= self._seat.history.height:
            return refusals.refused(self._me, sender, message, refusals.BEYOND_LEDGER)
        self._held[sender] = max(message.height, self._held.get(sender, 0))
        return NOTHING

    def _remind(self, height: Height, out: list[Effect]) -> None:
        """Tell whoever has not said that it holds the whole ledger how far that is."""
        peers = self._seat.roster.at(height).peers_of(self._me)
        behind = [peer for peer in peers if self._held.get(peer, 0) < height]
        out.extend(Send(peer, Standing(height)) for peer in behind)
        if behind:
            self._will_remind(out)

    def _will_remind(self, out: list[Effect]) -> None:
        if not self._reminder_runs:
            self._reminder_runs = True
            out.append(SetTimer(REMIND, self._settings.reminder_us))
