"""Catch-up after message loss or downtime: status messages, retransmission and fetching of decisions.

Replicas broadcast STATUS periodically, so that a returning office notices missed decisions in an idle network. A
replica without progress asks for help; its peers then repeat their votes or report that they are ahead. It fetches
decisions with their commit certificates in pages, from several members if it is far behind. It stops asking a member
that sends an invalid next decision.
Source: Castro's thesis, section 5.2 (status messages).
Bounded: one open request to each of `PARALLEL_REQUESTS` members, one status per member.

Not here: state transfer; a lagging replica executes every decision it missed.
"""

from typing import Final

from ipchain.consensus.anti_entropy import PAGE, page
from ipchain.consensus.core import Broadcast, CancelTimer, Effect, Send, SetTimer
from ipchain.consensus.pbft import refusals
from ipchain.consensus.pbft import settings as timing
from ipchain.consensus.pbft.acceptance import is_body_of
from ipchain.consensus.pbft.certificates import commit_certificate_holds
from ipchain.consensus.pbft.execution import Execution
from ipchain.consensus.pbft.messages import LARGEST, CatchUp, CommitCertificate, Decided, Status
from ipchain.consensus.pbft.new_view import NewViewContents
from ipchain.consensus.pbft.replica import Replica
from ipchain.names import Micros, OfficeId

PARALLEL_REQUESTS: Final = 4
"""Members asked at the same time."""


def is_ahead(claim: Status, replica: Replica, *, is_stalled: bool) -> bool:
    """True if a member with this status has decisions that this office will not get by waiting.

    A proposal accepted here will be decided normally, unless this office is between views or `is_stalled`: it has
    executed nothing since it asked for help. Members do not repeat votes for executed decisions, so it would otherwise
    wait until its view timer expires.
    """
    if claim.active and (claim.view > replica.view or (claim.view == replica.view and not replica.active)):
        return True
    if claim.low > replica.low:
        return True
    if claim.executed <= replica.executed:
        return False
    slot = replica.slots.by_sequence.get(replica.executed + 1)
    return is_stalled or not replica.active or replica.wants_help or slot is None or slot.batch is None


class CatchUpSession:
    """The peers' reported positions, and this office's open request for decisions."""

    __slots__ = (
        "_asked_from",
        "_claims",
        "_execution",
        "_last_help",
        "_liars",
        "_new_view_contents",
        "_parallel",
        "_replica",
        "_stalled_at",
        "asked",
    )  # fmt: skip

    def __init__(self, replica: Replica, execution: Execution, new_view_contents: NewViewContents) -> None:
        self._replica = replica
        self._execution = execution
        self._new_view_contents = new_view_contents
        self._claims: dict[OfficeId, Status] = {}
        self.asked: OfficeId | None = None
        self._asked_from = 0
        self._parallel: dict[OfficeId, int] = {}
        """The members that are asked in parallel, each with the first sequence of its page."""
        self._liars: set[OfficeId] = set()
        self._last_help: Micros | None = None
        self._stalled_at: int | None = None
        """The executed height at the last request for help."""

    # ---- status ---------------------------------------------------------------------------------

    def status(self, *, asks: bool) -> Status:
        """Build this office's status message."""
        replica = self._replica
        return Status(replica.view, replica.active, replica.low, replica.executed, asks)

    def seek_help(self, now: Micros, out: list[Effect]) -> None:
        """Ask all peers for help, at most once per reply timeout."""
        replica = self._replica
        replica.wants_help = False
        pause_us = timing.catch_up_wait_us(replica.settings)
        if self._last_help is None or now - self._last_help >= pause_us:
            self.ask(now, out)

    def ask(self, now: Micros, out: list[Effect]) -> None:
        """Broadcast a status that asks for help."""
        self._last_help = now
        self._stalled_at = self._replica.executed
        out.append(Broadcast(self.status(asks=True)))
        self._new_view_contents.ask_again(out)

    def handled_idle_status(self, sender: OfficeId, message: Status) -> bool:
        """Handle the common status of a peer that is level with this office and needs nothing. True if it was one."""
        replica = self._replica
        if (
            message.asks
            or message.executed != replica.executed
            or message.low != replica.low
            or message.view != replica.view
            or message.active is not replica.active
            or sender not in replica.committee.seat_of
        ):
            return False
        self._claims.pop(sender, None)
        return True

    def on_status(self, now: Micros, sender: OfficeId, message: Status, out: list[Effect]) -> None:
        """Handle a STATUS: help a sender that asks for it, and fetch from one that is ahead."""
        replica = self._replica
        if not (0 <= message.view <= LARGEST and 0 <= message.low <= LARGEST and 0 <= message.executed <= LARGEST):
            replica.refuse(sender, message, refusals.MALFORMED, out)
            return
        self._claims[sender] = message
        if message.asks:
            self._help(now, sender, message, out)
        if sender in self._liars:
            del self._claims[sender]
        elif self.asked is None and self._is_ahead(message):
            self._fetch(sender, replica.executed + 1, out)
        elif self.asked is not None:
            self._fetch_in_parallel(out)

    def _help(self, now: Micros, sender: OfficeId, message: Status, out: list[Effect]) -> None:
        replica = self._replica
        own_status = self.status(asks=False)
        is_view_ahead = own_status.view > message.view or (own_status.view == message.view and not message.active)
        if (
            own_status.executed > message.executed
            or own_status.low > message.low
            or (own_status.active and is_view_ahead)
        ):
            out.append(Send(sender, own_status))
        if not replica.committee.has_view(message.view):
            return  # it needs decisions first, to know who votes now
        if not replica.active and replica.view_change is not None and own_status.view >= message.view:
            replica.send_view_message(now, sender, replica.view_change, out)
        if replica.active and message.active and own_status.view == message.view:
            self._new_view_contents.resend_to(sender, message.executed, out)
            if not replica.leads and any(slot.has_votes_only for slot in replica.slots.by_sequence.values()):
                # The proposal itself was lost on its way here; only the primary can send it again.
                out.append(Send(replica.primary, self.status(asks=True)))

    # ---- fetching -------------------------------------------------------------------------------

    def _is_ahead(self, claim: Status) -> bool:
        return is_ahead(claim, self._replica, is_stalled=self._stalled_at == self._replica.executed)

    def _fetch(self, member: OfficeId, first: int, out: list[Effect]) -> None:
        replica = self._replica
        self.asked = member
        self._asked_from = first
        self._parallel.pop(member, None)
        out.append(Send(member, CatchUp(replica.view, replica.active, replica.low, first)))
        out.append(SetTimer(timing.CATCH_UP, timing.catch_up_wait_us(replica.settings)))
        self._fetch_in_parallel(out)

    def _fetch_in_parallel(self, out: list[Effect]) -> None:
        """Request later pages from other members, as far as this office can buffer them."""
        replica = self._replica
        first = max(self._asked_from, *self._parallel.values(), 0) + PAGE
        for member in replica.everyone:
            if len(self._parallel) >= PARALLEL_REQUESTS - 1 or first > min(
                replica.settled, replica.executed + replica.settings.window
            ):
                return
            claim = self._claims.get(member)
            if member != self.asked and member not in self._parallel and claim is not None and claim.executed >= first:
                self._parallel[member] = first
                # Decisions only: checkpoint and view come with the first page.
                out.append(Send(member, CatchUp(LARGEST, True, LARGEST, first)))
                first += PAGE

    def _next_missing(self) -> int:
        """The lowest decision that is neither buffered nor requested from another member."""
        missing = self._replica.executed + 1
        while True:
            if missing in self._execution.waiting:
                missing += 1
                continue
            page_start = next((first for first in self._parallel.values() if 0 <= missing - first < PAGE), None)
            if page_start is None:
                return missing
            missing = page_start + PAGE

    def on_timer(self, out: list[Effect]) -> None:
        """Handle a request that timed out: discard that member's status and ask the next one."""
        if self.asked is None:
            return
        missing = self._replica.executed + 1
        silent = next((member for member, first in self._parallel.items() if 0 <= missing - first < PAGE), self.asked)
        self._claims.pop(silent, None)
        self.asked = None
        self._parallel.clear()
        self.fetch_from_best(silent, out)

    def fetch_from_best(self, after: OfficeId, out: list[Effect]) -> None:
        """Ask the next member that is ahead, in seat order after `after`."""
        offices = self._replica.everyone
        start = offices.index(after) + 1
        for offset in range(len(offices)):
            member = offices[(start + offset) % len(offices)]
            claim = self._claims.get(member)
            if claim is not None and self._is_ahead(claim):
                self._fetch(member, self._replica.executed + 1, out)
                return

    def on_progress(self, asked_member: OfficeId, out: list[Effect]) -> None:
        """After progress, request the next page from the same member, or finish."""
        replica = self._replica
        claim = self._claims.get(asked_member)
        if claim is None or not self._is_ahead(claim):
            self.asked = None
            self._parallel.clear()
            out.append(CancelTimer(timing.CATCH_UP))
            return
        executed, waiting = replica.executed, self._execution.waiting
        for member in [peer for peer, first in self._parallel.items() if executed >= first + PAGE - 1]:
            del self._parallel[member]
        last = self._asked_from + PAGE - 1
        if executed >= last or (
            self._parallel and all(sequence in waiting for sequence in range(executed + 1, last + 1))
        ):
            first = self._next_missing()
            if first <= claim.executed or not self._parallel:
                self._fetch(asked_member, first, out)

    def on_catch_up(self, now: Micros, sender: OfficeId, message: CatchUp, out: list[Effect]) -> None:
        """Send a lagging peer the proofs of checkpoint and view, and a page of decisions."""
        replica = self._replica
        if not (0 <= message.view <= LARGEST and 0 <= message.low <= LARGEST and 1 <= message.first <= LARGEST):
            replica.refuse(sender, message, refusals.MALFORMED, out)
            return
        if replica.committee.has_view(message.view):
            # Only a peer in the same epoch can use these.
            if replica.low > message.low:
                out.append(Send(sender, replica.stable))
            is_view_ahead = replica.view > message.view or (replica.view == message.view and not message.active)
            if replica.active and replica.new_view is not None and is_view_ahead:
                replica.send_view_message(now, sender, replica.new_view, out)
        for height, batch, proof in page(replica.seat.history, message.first):
            if isinstance(proof, CommitCertificate):
                out.append(Send(sender, Decided(height, batch, proof)))

    def on_decided(self, now: Micros, sender: OfficeId, message: Decided, out: list[Effect]) -> None:
        """Handle a fetched decision. Only its certificate is trusted, not its sender."""
        replica = self._replica
        certificate, batch, sequence = message.certificate, message.batch, message.sequence
        if sequence < 1 or certificate.sequence != sequence:
            replica.refuse(sender, message, refusals.MALFORMED, out)
        elif sequence <= replica.executed or sequence in self._execution.waiting:
            return
        elif sequence > replica.executed + replica.settings.window + PAGE:
            replica.refuse(sender, message, refusals.NOT_WANTED, out)
        elif (refusal := self._refusal_of(message)) is None:
            self._execution.decide(sequence, batch, certificate, out)
        elif sequence <= replica.settled:
            replica.refuse(sender, message, refusal, out)
            if sequence == replica.executed + 1 and sender != replica.me:
                # The members and keys of the next decision are known, so the sender is at fault.
                self._liars.add(sender)
                self._claims.pop(sender, None)
                self._parallel.pop(sender, None)
                if sender == self.asked:
                    self.on_timer(out)

    def _refusal_of(self, message: Decided) -> str | None:
        replica, certificate = self._replica, message.certificate
        if not commit_certificate_holds(certificate, replica.committee, replica.certificates):
            return refusals.BAD_CERTIFICATE
        if not is_body_of(message.batch, certificate.digest, replica.committee):
            return refusals.WRONG_DIGEST
        # The digest does not cover the entries' signatures, so check them separately.
        return None if replica.seat.pending.acceptable(message.batch, message.sequence) else refusals.UNACCEPTABLE
