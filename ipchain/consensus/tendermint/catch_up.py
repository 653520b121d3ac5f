"""Catch-up after message loss or downtime: status messages, retransmission and fetching of decisions.

The paper assumes gossip, which delivers every message to all correct processes. Here a stalled validator asks, and each
peer repeats its own messages and its certificates. A lagging validator fetches pages of decisions with their commit
certificates, from one member at a time.
Source: arXiv 1807.04938, section 2.1 (gossip communication).
Bounded: one status and `EARLY_PER_MEMBER` early messages per member, one `FetchWindow` of decisions.

Not here: state transfer; a lagging validator executes every decision it missed.
"""

from collections.abc import Sequence
from typing import Final

from ipchain.consensus.anti_entropy import PAGE, page
from ipchain.consensus.core import Broadcast, Effect, Send
from ipchain.consensus.fetch_window import FetchWindow
from ipchain.consensus.tendermint import refusals, timeouts
from ipchain.consensus.tendermint.algorithm import Algorithm
from ipchain.consensus.tendermint.certificates import certificate_holds
from ipchain.consensus.tendermint.message_log import MessageLog
from ipchain.consensus.tendermint.messages import (
    LARGEST,
    BlockRequest,
    BlockResponse,
    CatchUp,
    CommitCertificate,
    Decided,
    Polka,
    Proposal,
    Status,
    Vote,
)
from ipchain.consensus.tendermint.state import State, Step
from ipchain.consensus.tendermint.validators import Validators
from ipchain.consensus.tendermint.values import is_body_of
from ipchain.consensus.tendermint.votes import STRUCK, Round
from ipchain.foundation.names import Height, Micros, OfficeId

EARLY_PER_MEMBER: Final = 16
"""The maximum number of messages buffered per member until the next height begins here."""

OVERRULED: Final = "a quorum decided otherwise than this ledger says"

OfHeight = Vote | Polka | Proposal


class CatchUpSession:
    """The peers' reported heights, and this validator's open request for decisions."""

    __slots__ = (
        "_algorithm",
        "_claims",
        "_early",
        "_mark",
        "_may_have_idled",
        "_message_log",
        "_repeats",
        "_state",
        "_window",
        "asked",
        "waiting",
    )

    def __init__(self, state: State, message_log: MessageLog, algorithm: Algorithm) -> None:
        self._state = state
        self._message_log = message_log
        self._algorithm = algorithm
        self._claims: dict[OfficeId, Height] = {}
        """The height each member is deciding, where that is above ours."""
        self._early: dict[OfficeId, list[OfHeight]] = {}
        self.waiting: dict[Height, tuple[OfficeId, Decided]] = {}
        """Fetched decisions that have not been applied yet."""
        self.asked: OfficeId | None = None
        self._window = FetchWindow(state.context.history, timeouts.catch_up_wait_us(state.settings))
        self._mark: tuple[Height, int, Step] | None = None
        self._repeats = 0
        self._may_have_idled = False
        """True if the repair timer may have been set before there was anything to wait for."""

    # ---- noticing that nothing changes ----------------------------------------------------------

    def watch(self, now: Micros, out: list[Effect]) -> None:
        """Restart the repair timer after each step, while work is pending."""
        state = self._state
        position = (state.height, state.round, state.step)
        if position != self._mark:
            self._mark = position
            self._repeats = 0
            self._may_have_idled = state.round == 0 and state.step in {Step.PROPOSE, Step.OBSERVE}
        elif state.timeouts.is_set(timeouts.REPAIR) or (state.is_idle and not self._is_behind()):
            return
        state.timeouts.schedule(timeouts.REPAIR, now, state.pause_us(now) + self._repair_wait_us, out)

    @property
    def _repair_wait_us(self) -> Micros:
        state = self._state
        return max(timeouts.repair_wait_us(self._repeats, state.settings), state.context.healthy_wait_us)

    def on_repair_timer(self, now: Micros, out: list[Effect]) -> None:
        """Ask all peers for help after a period without progress, unless there is nothing to decide."""
        state = self._state
        if state.is_idle and not self._is_behind():
            return
        if self._may_have_idled:
            self._may_have_idled = False
            oldest = state.context.pending.oldest_since()
            waited_us = 0 if oldest is None else max(0, now - oldest)
            if waited_us < self._repair_wait_us:
                state.timeouts.schedule(timeouts.REPAIR, now, self._repair_wait_us - waited_us, out)
                return
        self._repeats += 1
        self.ask(out)
        if self.asked is None:
            self._fetch_from_next(state.me, now, out)

    @property
    def _is_backing_off(self) -> bool:
        """True while repeated requests for help have had no effect, so the next one may be far off."""
        return self._repeats > 1

    def ask(self, out: list[Effect]) -> None:
        """Broadcast a status that asks for help."""
        self._state.wanted.clear()
        out.append(Broadcast(self.status(asks=True)))

    def status(self, *, asks: bool) -> Status:
        """Build this office's status message."""
        state = self._state
        return Status(state.height, state.round, state.current_round.proposal is not None, asks)

    # ---- helping others -------------------------------------------------------------------------

    def needs_handling(self, sender: OfficeId, message: Status) -> bool:
        """False for a STATUS without new information, as is usual in an idle network."""
        state = self._state
        return (
            message.asks
            or message.height != state.height
            or message.round > state.highest
            or sender not in state.validators.index_of
            or sender in self._claims
            or self._is_backing_off
        )

    def on_status(self, now: Micros, sender: OfficeId, message: Status, out: list[Effect]) -> None:
        """Handle a STATUS: retransmit to a sender that asks for it, and fetch from one that is ahead."""
        state = self._state
        if not (1 <= message.height <= LARGEST and 0 <= message.round <= LARGEST):
            state.refuse(sender, message, refusals.MALFORMED, out)
        elif message.height > state.height:
            self._claim(now, sender, message.height, out)
        elif message.height < state.height:
            if message.asks:
                out.append(Send(sender, self.status(asks=False)))
        else:
            self._claims.pop(sender, None)
            if sender in state.validators.index_of:
                self._message_log.hear(sender, message.round)
            if message.asks:
                for number in sorted({message.round, state.round}):
                    round_ = state.rounds.get(number)
                    if round_ is not None:
                        has_proposal = message.knows and number == message.round
                        out.extend(
                            Send(sender, own_message)
                            for own_message in self.own_messages(round_, with_proposal=not has_proposal)
                        )
            elif self._is_backing_off:
                # The sender may have been unreachable until now.
                out.extend(Send(sender, vote) for vote in self.own_messages(state.current_round, with_proposal=False))

    def own_messages(self, round_: Round, *, with_proposal: bool) -> list[Proposal | Vote]:
        """This office's messages of a round, in order."""
        state = self._state
        messages: list[Proposal | Vote] = []
        if state.my_index is None:
            return messages
        if with_proposal and round_.proposal is not None and state.rotation.proposer(round_.number) == state.me:
            messages.append(round_.proposal)
        votes = (round_.prevotes.held[state.my_index], round_.precommits.held[state.my_index])
        messages.extend(vote for vote in votes if vote is not None and vote.digest != STRUCK)
        return messages

    def on_block_request(self, now: Micros, sender: OfficeId, message: BlockRequest, out: list[Effect]) -> None:
        """Send the requested body; for a decided height, send the decision."""
        state = self._state
        if not 1 <= message.height <= LARGEST or len(message.digest) != 32:
            state.refuse(sender, message, refusals.MALFORMED, out)
        elif message.height <= state.context.history.height:
            self._give_decisions(sender, message.height, 1, out)
        elif message.height == state.height and message.digest in state.bodies:
            out.append(Send(sender, BlockResponse(message.height, state.bodies[message.digest])))

    def on_block_response(self, now: Micros, sender: OfficeId, message: BlockResponse, out: list[Effect]) -> None:
        """Accept a requested body if it matches the digest."""
        state = self._state
        batch = message.batch
        digest = next((wanted for wanted in state.wanted if is_body_of(batch, wanted, state.validators)), None)
        if digest is None:
            state.refuse(sender, message, refusals.NOT_WANTED, out)
        elif not self._message_log.keep_body(digest, batch):
            state.refuse(sender, message, refusals.UNACCEPTABLE, out)

    # ---- messages of other heights --------------------------------------------------------------

    def on_other_height(self, now: Micros, sender: OfficeId, message: OfHeight, out: list[Effect]) -> None:
        """Ignore a late message. Buffer an early one, or note that this office is behind."""
        state = self._state
        if message.height <= state.height:
            return
        buffered = self._early.setdefault(sender, [])
        if message.height == state.height + 1 and len(buffered) < EARLY_PER_MEMBER:
            buffered.append(message)
            self._claims.setdefault(sender, message.height)
            return
        state.refuse(sender, message, refusals.HEIGHT_AHEAD, out)
        if message.height <= LARGEST:
            self._claim(now, sender, message.height, out)

    def take_early(self) -> list[tuple[OfficeId, OfHeight]]:
        """Return the buffered messages of the new height, sorted by sender, and drop the rest."""
        if not self._early:
            return []
        height = self._state.height
        ready = [
            (sender, message)
            for sender in sorted(self._early)
            for message in self._early[sender]
            if message.height == height
        ]
        self._early.clear()
        return ready

    # ---- fetching -------------------------------------------------------------------------------

    def _is_behind(self) -> bool:
        return any(claimed > self._state.height for claimed in self._claims.values())

    def _claim(self, now: Micros, sender: OfficeId, height: Height, out: list[Effect]) -> None:
        """Record a member's height. A lead of one is normal, because the last votes may be in flight."""
        state = self._state
        self._claims[sender] = height
        if self.asked is None and (height > state.height + 1 or self._repeats > 0 or state.is_idle):
            self._fetch(sender, now, out)

    def _fetch(self, member: OfficeId, now: Micros, out: list[Effect]) -> None:
        self.asked = member
        first_heights = self._window.restart(now, self._state.height, self._claims[member] - 1)
        self._request_pages(member, first_heights, now, out)

    def _request_pages(self, member: OfficeId, first_heights: Sequence[Height], now: Micros, out: list[Effect]) -> None:
        out.extend(Send(member, CatchUp(first)) for first in first_heights)
        self._state.timeouts.schedule(timeouts.CATCH_UP, now, self._window.timeout_us, out)

    def on_catch_up_timer(self, now: Micros, out: list[Effect]) -> None:
        """Handle a request that timed out: discard that member's status and ask the next one."""
        silent_peer, self.asked = self.asked, None
        assert silent_peer is not None, "the timer runs as long as a question is open"
        self._claims.pop(silent_peer, None)
        self._fetch_from_next(silent_peer, now, out)

    def _fetch_from_next(self, after: OfficeId, now: Micros, out: list[Effect]) -> None:
        """Ask the next office that is ahead, in the order of office codes, starting after `after`."""
        ahead = sorted(office for office, claimed in self._claims.items() if claimed > self._state.height)
        if ahead:
            self._fetch(next((office for office in ahead if office > after), ahead[0]), now, out)

    def on_progress(self, now: Micros, peer: OfficeId, out: list[Effect]) -> None:
        """After progress, request further pages from the member that was asked, or finish."""
        height = self._state.height
        if self._claims.get(peer, 0) <= height:
            self.asked = None
            self._state.timeouts.forget(timeouts.CATCH_UP)
        elif self._window.is_page_complete(height - 1):
            self._request_pages(peer, self._window.advance(now, height - 1, self._claims[peer] - 1), now, out)

    def on_catch_up(self, now: Micros, sender: OfficeId, message: CatchUp, out: list[Effect]) -> None:
        """Send a lagging peer a page of decisions."""
        if not 1 <= message.first <= LARGEST:
            self._state.refuse(sender, message, refusals.MALFORMED, out)
            return
        self._give_decisions(sender, message.first, PAGE, out)

    def _give_decisions(self, to: OfficeId, first: Height, max_count: int, out: list[Effect]) -> None:
        for height, batch, proof in page(self._state.context.history, first, max_count):
            assert isinstance(proof, CommitCertificate)
            out.append(Send(to, Decided(height, batch, proof)))

    def on_decided(self, now: Micros, sender: OfficeId, message: Decided, out: list[Effect]) -> None:
        """Buffer a fetched decision, which may arrive out of order."""
        state = self._state
        height = message.height
        if height < 1 or message.certificate.height != height:
            state.refuse(sender, message, refusals.MALFORMED, out)
        elif height < state.height:
            self._compare(message, out)
        elif height > state.height + PAGE and not self._window.covers(height):
            state.refuse(sender, message, refusals.NOT_WANTED, out)
        else:
            self.waiting[height] = (sender, message)

    def take_decided(self, now: Micros, out: list[Effect]) -> None:
        """Apply the fetched decision of this height, if the office has executed the previous block."""
        state = self._state
        self.waiting = {height: fetched for height, fetched in self.waiting.items() if height >= state.height}
        if state.height not in self.waiting:
            return
        if state.knows_next_members:
            self._take(*self.waiting.pop(state.height), out)
        else:
            state.timeouts.schedule(timeouts.NEXT, now, 0, out)

    def _take(self, sender: OfficeId, message: Decided, out: list[Effect]) -> None:
        state = self._state
        certificate, batch = message.certificate, message.batch
        if not certificate_holds(certificate, state.validators, state.context.verifier):
            state.refuse(sender, message, refusals.BAD_CERTIFICATE, out)
        elif not is_body_of(batch, certificate.digest, state.validators):
            state.refuse(sender, message, refusals.WRONG_DIGEST, out)
        elif not self._message_log.keep_body(certificate.digest, batch):
            state.refuse(sender, message, refusals.UNACCEPTABLE, out)
        else:
            # If the body was here already, the signatures of the entries in this copy were not checked.
            self._algorithm.decide(state.bodies[certificate.digest], certificate, out)

    def _compare(self, message: Decided, out: list[Effect]) -> None:
        """Compare an old decision with the ledger. They differ only if more than a third of the power is faulty."""
        state = self._state
        if message.height > state.context.history.height:
            return
        local_batch, proof = state.context.history.decision(message.height)
        received = message.certificate
        members = Validators(state.context.roster.at(message.height - 1))
        if local_batch.digest == received.digest or not certificate_holds(received, members, state.context.verifier):
            return
        assert isinstance(proof, CommitCertificate)
        if proof.round == received.round:
            for double_signer in sorted(set(proof.signers) & set(received.signers)):
                state.accuse(
                    double_signer,
                    "precommit",
                    received.height,
                    received.round,
                    (local_batch.digest, received.digest),
                    out,
                )
        state.halt(OVERRULED, out)
