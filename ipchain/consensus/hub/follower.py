"""An office other than the hub: it applies the hub's decisions in order and fetches missed ones.

Any peer may forward a decision, because the seal proves it. Early decisions are buffered. Missing ones are requested
from the hub, then from the other offices in turn.
Source: RFC 3161, section 2.2, for the checks; fetching is our design.
Bounded: two pages of buffered decisions.

Not here: deciding. All offices wait while the hub is down.
"""

from collections.abc import Sequence
from typing import Final

from ipchain.consensus.anti_entropy import PAGE
from ipchain.consensus.core import NOTHING, Commit, CoreContext, CoreStatus, Effect, Message, Observe, Send, SetTimer
from ipchain.consensus.hub import orderer, refusals
from ipchain.consensus.hub.messages import LARGEST, Held, Missed, Ordered, Standing
from ipchain.consensus.hub.orderer import ROUND
from ipchain.consensus.hub.seals import seal_holds
from ipchain.consensus.hub.settings import HubSettings
from ipchain.names import Height, Micros, OfficeId
from ipchain.trace import Contradicted, RoundEntered

ASK: Final = "ask"


class HubFollower:
    """The core of an office that is not the hub.

    With `hub` None it is a learner: it accepts any member's seal, never acknowledges, and keeps polling. `_known` is
    the highest known height, `_asked_up_to` the last height of the requested page.
    """

    __slots__ = (
        "_ask_timer_runs", "_asked_up_to", "_early", "_hub", "_known", "_me", "_seat", "_settings", "_turn",
    )  # fmt: skip

    def __init__(self, seat: CoreContext, settings: HubSettings, hub: OfficeId | None) -> None:
        self._seat = seat
        self._settings = settings
        self._me = seat.me
        self._hub = hub
        self._early: dict[Height, Ordered] = {}
        self._known: Height = seat.history.height if hub else LARGEST
        self._asked_up_to: Height = 0
        self._ask_timer_runs = False
        self._turn = 0

    @property
    def status(self) -> CoreStatus:
        """It follows the hub."""
        role = "follower" if self._hub else "quarantined"
        return CoreStatus(role, ROUND, self._hub, self._seat.history.height)

    def start(self, _now: Micros) -> Sequence[Effect]:
        """Ask at once what was decided meanwhile."""
        height = self._seat.history.height
        why = "restart" if height or self._seat.recovered else "start"
        out: list[Effect] = [Observe(RoundEntered(self._me, ROUND, self._hub, why))]
        self._ask(height, out)
        return out

    def request(self, _now: Micros) -> Sequence[Effect]:
        """Do nothing: the office itself relays its entries to the hub."""
        return NOTHING

    def receive(self, _now: Micros, sender: OfficeId, message: Message) -> Sequence[Effect]:
        """Handle a decision, the hub's height, or a peer's request."""
        if sender not in self._seat.roster.at(self._seat.history.height) or sender == self._me:
            return refusals.refused(self._me, sender, message, refusals.STRANGER)
        match message:
            case Ordered():
                return self._on_ordered(sender, message)
            case Standing():
                return self._on_standing(sender, message)
            case Missed():
                return orderer.send_decisions(self._seat, sender, message)
            case _:
                return refusals.refused(self._me, sender, message, refusals.UNKNOWN_KIND)

    def timeout(self, _now: Micros, _timer: str) -> Sequence[Effect]:
        """Ask the next office for the decisions that are still missing."""
        self._ask_timer_runs = False
        self._asked_up_to = 0
        height = self._seat.history.height
        if height >= self._known:
            return NOTHING
        out: list[Effect] = []
        self._turn += 1
        self._ask(height, out)
        return out

    # ---- decisions ------------------------------------------------------------------------------

    def _on_ordered(self, sender: OfficeId, message: Ordered) -> Sequence[Effect]:
        height, held = message.seal.height, self._seat.history.height
        reason = self._refusal(message)
        if reason:
            return refusals.refused(self._me, sender, message, reason)
        if height <= held:
            return self._on_held_already(message, held)
        self._known = max(self._known, height)
        if height > held + 2 * PAGE:
            out = list(refusals.refused(self._me, sender, message, refusals.NOT_WANTED))
        else:
            self._early[height] = message
            out = []
        while (next_one := self._early.pop(held + 1, None)) is not None:
            held += 1
            out.append(Commit(held, next_one.batch, next_one.seal))
        self._go_on(held, out)
        return out

    def _refusal(self, message: Ordered) -> str:
        """Return the reason to reject a decision, if there is one."""
        seal, batch = message.seal, message.batch
        if not 1 <= seal.height <= LARGEST:
            return refusals.MALFORMED
        if self._hub not in {None, seal.hub}:
            return refusals.NOT_THE_HUB
        if seal.digest != batch.digest:
            return refusals.WRONG_DIGEST
        membership = self._seat.roster.at(seal.height - 1)
        if not seal_holds(seal, seal.height, seal.digest, membership, self._seat.verifier):
            return refusals.BAD_SIGNATURE
        # The digest does not cover the entries' signatures, so check them separately.
        return "" if self._seat.pending.acceptable(batch, seal.height) else refusals.UNACCEPTABLE

    def _on_held_already(self, message: Ordered, held: Height) -> Sequence[Effect]:
        """Handle a decision for a known height: a duplicate, or an equivocation of the hub."""
        seal = message.seal
        mine, _ = self._seat.history.decision(seal.height)
        if mine.digest != seal.digest:
            first, second = mine.digest.hex(), seal.digest.hex()
            return (Observe(Contradicted(self._me, seal.hub, "order", ROUND, seal.height, first, second)),)
        out: list[Effect] = []
        self._go_on(held, out)
        return out

    def _on_standing(self, sender: OfficeId, message: Standing) -> Sequence[Effect]:
        if self._hub not in {None, sender}:
            return refusals.refused(self._me, sender, message, refusals.NOT_THE_HUB)
        if not 0 <= message.height <= LARGEST:
            return refusals.refused(self._me, sender, message, refusals.MALFORMED)
        held = self._seat.history.height
        self._known = max(self._known, message.height)
        out: list[Effect] = []
        if held < message.height:
            # The hub is up, so ask it even if a request to another office is open.
            self._turn = 0
            self._ask(held, out)
        else:
            self._go_on(held, out)
        return out

    # ---- what is missing ------------------------------------------------------------------------

    def _go_on(self, held: Height, out: list[Effect]) -> None:
        """Request the next page, acknowledge, or set a timer to check the gap again."""
        if 0 < self._asked_up_to <= held:
            # A whole page came: there may be more.
            self._ask(held, out)
        elif self._hub and held >= self._known:
            self._turn = 0
            # This follows the commits in the list, so it acknowledges durable blocks only.
            out.append(Send(self._hub, Held(held)))
        elif not self._ask_timer_runs:
            self._ask_timer_runs = True
            out.append(SetTimer(ASK, self._settings.reminder_us // 4))

    def _ask(self, held: Height, out: list[Effect]) -> None:
        """Ask for a page; the hub first, and after every question without an answer the next office in turn."""
        peers = self._seat.roster.at(held).peers_of(self._me)
        if not peers:
            return
        first = peers.index(self._hub) if self._hub in peers else 0
        member = peers[(first + self._turn) % len(peers)]
        self._asked_up_to = held + PAGE
        self._ask_timer_runs = True
        out.append(Send(member, Missed(held + 1)))
        out.append(SetTimer(ASK, self._settings.reminder_us))
