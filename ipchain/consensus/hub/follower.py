"""An office other than the hub: it applies the hub's decisions in order and fetches missed ones.

Any peer may forward a decision, because the seal proves it. Early decisions are buffered. Missing ones are requested
from the hub, then from the other offices in turn.
Source: RFC 3161, section 2.2, for the checks; fetching is our design.
Bounded: two pages of buffered decisions, or one `FetchWindow`.

Not here: deciding. All offices wait while the hub is down.
"""

from collections.abc import Sequence
from typing import Final

from ipchain.consensus.anti_entropy import PAGE
from ipchain.consensus.core import NOTHING, Commit, CoreContext, CoreStatus, Effect, Message, Observe, Send, SetTimer
from ipchain.consensus.fetch_window import UNKNOWN_HEIGHT, FetchWindow
from ipchain.consensus.hub import orderer, refusals
from ipchain.consensus.hub.messages import LARGEST, Ack, Fetch, HubHeartbeat, OrderedBatch
from ipchain.consensus.hub.orderer import ROUND
from ipchain.consensus.hub.seals import seal_holds
from ipchain.consensus.hub.settings import HubSettings
from ipchain.foundation.names import Height, Micros, OfficeId
from ipchain.foundation.trace import Contradicted, RoundEntered

ASK: Final = "ask"


class HubFollower:
    """The core of an office that is not the hub.

    With `hub` None it is a learner: it accepts any member's seal, never acknowledges, and keeps polling. `_known` is
    the highest known height.
    """

    __slots__ = (
        "_ask_timer_runs", "_context", "_early", "_hub", "_known", "_me", "_settings", "_turn", "_window",
    )  # fmt: skip

    def __init__(self, context: CoreContext, settings: HubSettings, hub: OfficeId | None) -> None:
        self._context = context
        self._settings = settings
        self._me = context.me
        self._hub = hub
        self._early: dict[Height, OrderedBatch] = {}
        self._known: Height = context.history.height if hub else UNKNOWN_HEIGHT
        self._window = FetchWindow(context.history, settings.reminder_us)
        self._ask_timer_runs = False
        self._turn = 0

    @property
    def status(self) -> CoreStatus:
        """The current status: a follower of the hub, or a quarantined learner."""
        role = "follower" if self._hub else "quarantined"
        return CoreStatus(role, ROUND, self._hub, self._context.history.height)

    def start(self, now: Micros) -> Sequence[Effect]:
        """Start, and request any decisions that this office has missed."""
        height = self._context.history.height
        reason = "restart" if height or self._context.recovered else "start"
        out: list[Effect] = [Observe(RoundEntered(self._me, ROUND, self._hub, reason))]
        self._ask(now, height, out)
        return out

    def request(self, _now: Micros) -> Sequence[Effect]:
        """Do nothing: the office itself relays its entries to the hub."""
        return NOTHING

    def receive(self, now: Micros, sender: OfficeId, message: Message) -> Sequence[Effect]:
        """Handle a decision, the hub's height, or a peer's request."""
        if sender not in self._context.roster.at(self._context.history.height) or sender == self._me:
            return refusals.refused(self._me, sender, message, refusals.STRANGER)
        match message:
            case OrderedBatch():
                return self._on_ordered(now, sender, message)
            case HubHeartbeat():
                return self._on_standing(now, sender, message)
            case Fetch():
                return orderer.send_decisions(self._context, sender, message)
            case _:
                return refusals.refused(self._me, sender, message, refusals.UNKNOWN_KIND)

    def timeout(self, now: Micros, _timer: str) -> Sequence[Effect]:
        """Ask the next office for the decisions that are still missing."""
        self._ask_timer_runs = False
        self._window.close()
        height = self._context.history.height
        if height >= self._known:
            return NOTHING
        out: list[Effect] = []
        self._turn += 1
        self._ask(now, height, out)
        return out

    # ---- decisions ------------------------------------------------------------------------------

    def _on_ordered(self, now: Micros, sender: OfficeId, message: OrderedBatch) -> Sequence[Effect]:
        height, committed = message.seal.height, self._context.history.height
        reason = self._refusal(message)
        if reason:
            return refusals.refused(self._me, sender, message, reason)
        if height <= committed:
            return self._on_held_already(now, message, committed)
        self._known = max(self._known, height)
        if height > committed + 2 * PAGE and not self._window.covers(height):
            out = list(refusals.refused(self._me, sender, message, refusals.NOT_WANTED))
        else:
            self._early[height] = message
            out = []
        while (decision := self._early.pop(committed + 1, None)) is not None:
            committed += 1
            out.append(Commit(committed, decision.batch, decision.seal))
        self._go_on(now, committed, out)
        return out

    def _refusal(self, message: OrderedBatch) -> str:
        """Return the reason to reject a decision, if there is one."""
        seal, batch = message.seal, message.batch
        if not 1 <= seal.height <= LARGEST:
            return refusals.MALFORMED
        if self._hub not in {None, seal.hub}:
            return refusals.NOT_THE_HUB
        if seal.digest != batch.digest:
            return refusals.WRONG_DIGEST
        membership = self._context.roster.at(seal.height - 1)
        if not seal_holds(seal, seal.height, seal.digest, membership, self._context.verifier):
            return refusals.BAD_SIGNATURE
        # The digest does not cover the entries' signatures, so check them separately.
        return "" if self._context.pending.acceptable(batch, seal.height) else refusals.UNACCEPTABLE

    def _on_held_already(self, now: Micros, message: OrderedBatch, committed: Height) -> Sequence[Effect]:
        """Handle a decision for a known height: a duplicate, or an equivocation of the hub."""
        seal = message.seal
        own_batch, _ = self._context.history.decision(seal.height)
        if own_batch.digest != seal.digest:
            first, second = own_batch.digest.hex(), seal.digest.hex()
            return (Observe(Contradicted(self._me, seal.hub, "order", ROUND, seal.height, first, second)),)
        out: list[Effect] = []
        self._go_on(now, committed, out)
        return out

    def _on_standing(self, now: Micros, sender: OfficeId, message: HubHeartbeat) -> Sequence[Effect]:
        if self._hub not in {None, sender}:
            return refusals.refused(self._me, sender, message, refusals.NOT_THE_HUB)
        if not 0 <= message.height <= LARGEST:
            return refusals.refused(self._me, sender, message, refusals.MALFORMED)
        committed = self._context.history.height
        self._known = max(self._known, message.height)
        out: list[Effect] = []
        if committed >= message.height:
            self._go_on(now, committed, out)
        elif not self._window.is_pipelining:
            # The hub is up, so ask it even if a request to another office is open.
            self._turn = 0
            self._ask(now, committed, out)
        return out

    # ---- what is missing ------------------------------------------------------------------------

    def _go_on(self, now: Micros, committed: Height, out: list[Effect]) -> None:
        """Request further pages, acknowledge, or set a timer to check the gap again."""
        if self._window.is_page_complete(committed):
            self._request_pages(committed, self._window.advance(now, committed, self._known), out)
        elif self._hub and committed >= self._known:
            self._turn = 0
            # This follows the commits in the list, so it acknowledges durable blocks only.
            out.append(Send(self._hub, Ack(committed)))
        elif not self._ask_timer_runs:
            self._ask_timer_runs = True
            out.append(SetTimer(ASK, max(self._settings.reminder_us // 4, self._context.healthy_wait_us // 2)))

    def _ask(self, now: Micros, committed: Height, out: list[Effect]) -> None:
        self._request_pages(committed, self._window.restart(now, committed + 1, self._known), out)

    def _request_pages(self, committed: Height, first_heights: Sequence[Height], out: list[Effect]) -> None:
        """Request pages of decisions: from the hub first, and from the next office after each unanswered request."""
        peers = self._context.roster.at(committed).peers_of(self._me)
        if not peers:
            return
        hub_index = peers.index(self._hub) if self._hub in peers else 0
        member = peers[(hub_index + self._turn) % len(peers)]
        self._ask_timer_runs = True
        out.extend(Send(member, Fetch(first)) for first in first_heights)
        out.append(SetTimer(ASK, max(self._window.timeout_us, self._context.healthy_wait_us)))
