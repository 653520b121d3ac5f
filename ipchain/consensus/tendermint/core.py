"""One Tendermint validator behind the one interface (Buchman, Kwon & Milosevic, arXiv 1807.04938).

This file says which part handles which message, and what follows when something changed: the rules of the paper are
tried, words that came too early are heard, timeouts run while something is to be decided.

| part | what |
| `algorithm` | Algorithm 1, rule by rule |
| `counting`, `votes`, `certificates` | messages of the height, and what a quorum of them proves |
| `rotation`, `validators` | proposer(height, round) and voting power |
| `records`, `recovery`, and the house's safety kernel | one answer to each question, also after a crash |
| `repair` | what the paper leaves to gossip: loss and absence |

Not here: evidence as a transaction of the ledger, slashing, changes of members (the roster's), light clients.
"""

from collections.abc import Callable, Sequence

from ipchain.consensus.anti_entropy import STATUS, next_status
from ipchain.consensus.core import NOTHING, Broadcast, CoreStatus, Effect, Message, Receive, Seat
from ipchain.consensus.tendermint import refusals
from ipchain.consensus.tendermint import timeouts as alarms
from ipchain.consensus.tendermint.algorithm import Algorithm, cast
from ipchain.consensus.tendermint.catch_up import CatchUpSession, OfHeight
from ipchain.consensus.tendermint.message_log import MessageLog
from ipchain.consensus.tendermint.messages import (
    BodyGiven,
    BodyWanted,
    CatchUp,
    Decided,
    Polka,
    Precommit,
    Prevote,
    Proposal,
    Status,
)
from ipchain.consensus.tendermint.recovery import recover
from ipchain.consensus.tendermint.settings import TendermintSettings
from ipchain.consensus.tendermint.state import State, Step
from ipchain.names import Micros, OfficeId

Handler = Callable[..., None]


class TendermintCore:
    """One office's validator. The seat's records and ledger decide whether it starts anew or goes on."""

    __slots__ = ("_algorithm", "_counting", "_of_height", "_others", "_repair", "_state")

    def __init__(self, seat: Seat, settings: TendermintSettings) -> None:
        state = State(seat, settings)
        recover(state, seat.recovered)
        self._state = state
        self._counting = MessageLog(state)
        self._algorithm = Algorithm(state, self._counting)
        self._repair = CatchUpSession(state, self._counting, self._algorithm)
        self._of_height: dict[type, Handler] = {
            Proposal: self._counting.on_proposal,
            Prevote: self._counting.on_vote,
            Precommit: self._counting.on_vote,
            Polka: self._counting.on_polka,
        }
        self._others: dict[type, Handler] = {
            Status: self._repair.on_status,
            CatchUp: self._repair.on_catch_up,
            Decided: self._repair.on_decided,
            BodyWanted: self._repair.on_body_wanted,
            BodyGiven: self._repair.on_body_given,
        }

    # ---- the four inputs ------------------------------------------------------------------------

    def receive(self, now: Micros, sender: OfficeId, message: Message) -> Sequence[Effect]:
        """A message came. Votes that are only to be counted rarely get here (see `fast_path`)."""
        state = self._state
        if state.halted or (type(message) is Status and not self._repair.is_news(sender, message)):
            return NOTHING
        out: list[Effect] = []
        if isinstance(message, Prevote | Precommit | Proposal | Polka):
            self._hear(now, sender, message, out)
        elif type(message) in self._others:
            # Observers stand somewhere, too, and fetch what was decided.
            self._others[type(message)](now, sender, message, out)
        else:
            state.refuse(sender, message, refusals.UNKNOWN_KIND, out)
        return self._settled(now, out)

    def fast_path(self, fallback: Receive) -> Receive:
        """Of the 2(n - 1) votes a validator gets for one decision all but two change nothing: those go no further."""
        return self._state.present.fast_path(fallback)

    def request(self, now: Micros) -> Sequence[Effect]:
        """The mempool gained work: propose it, or begin to wait for whoever does."""
        state = self._state
        awaits = state.proposer != state.me and state.alarms.is_set(alarms.PROPOSE)
        if state.halted or awaits or state.step is not Step.PROPOSE:
            return NOTHING
        return self._settled(now, [])

    def start(self, now: Micros) -> Sequence[Effect]:
        """The office is up, for the first time or again; again, it repeats its last words and asks what it missed."""
        state = self._state
        again = bool(state.seat.recovered) or state.height > 1
        out: list[Effect] = [next_status(state.settings.status_interval_us, state.seat.dice)]
        self._algorithm.show_turn("restart" if again else "start", out)
        if again:
            # What is durable may never have left, nor have been shown.
            for said in self._repair.own_words(state.now_in, with_proposal=True):
                out += (cast(state.me, said), Broadcast(said))
            self._repair.ask(out)
            self._counting.count_own(out)
        return self._settled(now, out)

    def timeout(self, now: Micros, timer: str) -> Sequence[Effect]:
        """A timer ran out: it may be early for what it stands for (see `alarms`)."""
        state = self._state
        if state.halted:
            return NOTHING
        out: list[Effect] = []
        if timer == STATUS:
            out.append(Broadcast(self._repair.status(asks=False)))
            out.append(next_status(state.settings.status_interval_us, state.seat.dice))
        elif state.alarms.rang(timer, now, out):
            self._due(now, timer, out)
        return self._settled(now, out)

    @property
    def status(self) -> CoreStatus:
        """What this validator is doing now. `round` is the number of the turn, which rises with height and round."""
        state = self._state
        if state.halted:
            role = "halted"
        elif state.my_seat is None:
            role = "observer"
        else:
            role = "proposer" if state.proposer == state.me else "validator"
        leader = None if state.halted else state.proposer
        return CoreStatus(role, state.rotation.turn(state.round), leader, state.height - 1)

    # ---- what follows ---------------------------------------------------------------------------

    def _hear(self, now: Micros, sender: OfficeId, message: OfHeight, out: list[Effect]) -> None:
        """A message of Algorithm 1: of this height, or of another."""
        if message.height == self._state.height and sender not in self._state.validators.seat_of:
            self._state.refuse(sender, message, refusals.STRANGER, out)
        elif message.height == self._state.height:
            self._of_height[type(message)](now, sender, message, out)
        else:
            self._repair.on_other_height(now, sender, message, out)

    def _due(self, now: Micros, timer: str, out: list[Effect]) -> None:
        """Something that was scheduled is due. NEXT needs nothing: the rules look at what has changed."""
        if timer == alarms.BLOCK:
            self._state.has_paused = True
        elif timer == alarms.PROPOSE:
            self._proposal_is_late(now, out)
        elif timer == alarms.PREVOTE:
            self._algorithm.on_timeout_prevote(out)
        elif timer == alarms.PRECOMMIT:
            self._algorithm.on_timeout_precommit(out)
        elif timer == alarms.REPAIR:
            self._repair.on_repair_timer(now, out)
        elif timer == alarms.CATCH_UP:
            self._repair.on_catch_up_timer(now, out)

    def _settled(self, now: Micros, out: list[Effect]) -> Sequence[Effect]:
        """Draw every consequence of what just changed."""
        state = self._state
        while not state.halted:
            height = state.height
            self._repair.take_decided(now, out)
            self._algorithm.settle(now, out)
            if state.height == height:
                break
            for sender, message in self._repair.take_early():
                self._hear(now, sender, message, out)
        if state.halted:
            return out
        self._repair.go_on(now, out)
        self._repair.watch(now, out)
        if state.step is Step.PROPOSE and not state.alarms.is_set(alarms.PROPOSE) and not state.is_idle:
            self._await_proposal(now, out)
        return out or NOTHING

    def _await_proposal(self, now: Micros, out: list[Effect]) -> None:
        """Line 21. In the first round the proposer may first have to wait itself."""
        state = self._state
        wait_us = alarms.propose_wait_us(state.round, state.settings)
        state.alarms.schedule(alarms.PROPOSE, now, state.pause_us(now) + wait_us, out)

    def _proposal_is_late(self, now: Micros, out: list[Effect]) -> None:
        """Line 57, if there was anything to propose for so long: only now the mempool is asked since when."""
        state = self._state
        if state.round == 0 and state.now_in.is_untouched:
            since = state.seat.pending.oldest_since()
            if since is None:
                return
            wait_us = alarms.propose_wait_us(0, state.settings)
            left_us = max(since, state.previous_time + state.settings.block_interval_us) + wait_us - now
            if left_us > 0:
                state.alarms.schedule(alarms.PROPOSE, now, min(left_us, wait_us), out)
                return
        self._algorithm.on_timeout_propose(out)
