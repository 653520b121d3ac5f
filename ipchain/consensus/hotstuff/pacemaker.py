"""The pacemaker replaces a leader through TIMEOUT messages and their certificate.

A replica without progress times out the leader's whole window of views, so a silent leader costs one timeout. It sends
TIMEOUT only to the next leader, which attaches the certificate to its proposal; that takes a linear number of messages.
If this fails, the replica broadcasts the TIMEOUT and every replica builds the certificate.

Timeouts shrink after a commit, not after a certificate, which on slow links would prevent three in a row.

Source: HotStuff paper, algorithm 5 (`onNextSyncView`), which leaves view synchronisation open; relaying by the next
leader from Cogsworth (arXiv 1909.05204); broadcast, joining and the certificate from Jolteon, section 3.2.
Bounded: the latest TIMEOUT of each member.

Not here: the timeouts (`settings`), and proposals in the new view (`voting`).
"""

from ipchain.consensus.core import Broadcast, Effect, Observe, Send, SetTimer
from ipchain.consensus.hotstuff import refusals
from ipchain.consensus.hotstuff import settings as timing
from ipchain.consensus.hotstuff.certificates import is_number, timeout_certificate_holds
from ipchain.consensus.hotstuff.chaining import Chaining
from ipchain.consensus.hotstuff.messages import QuorumCertificate, Status, Timeout, TimeoutCertificate
from ipchain.consensus.hotstuff.replica import Replica
from ipchain.consensus.hotstuff.statements import PURPOSE, TIMEOUT, timeout_statement
from ipchain.foundation.names import Micros, OfficeId
from ipchain.foundation.trace import Contradicted


class Pacemaker:
    """Collects the latest TIMEOUT of every member, by its index, and builds timeout certificates.

    `unannounced` is True until this office has sent the certificate with which it leads the current view.
    """

    __slots__ = ("_chaining", "_heard", "_latest", "_repeats", "_replica", "resend_timer_runs", "unannounced")

    def __init__(self, replica: Replica, chaining: Chaining) -> None:
        self._replica = replica
        self._chaining = chaining
        self._latest: dict[int, Timeout] = {}
        self._heard: dict[int, int] = {}
        self._repeats = 0
        self.resend_timer_runs = False
        self.unannounced = False

    def begin_epoch(self) -> None:
        """Drop the timeouts of the previous epoch."""
        self._latest.clear()
        self._heard.clear()

    # ---- giving up -------------------------------------------------------------------------------

    def give_up(self, now: Micros, view: int, out: list[Effect]) -> None:
        """Time out all views up to this one, and tell the next leader."""
        replica = self._replica
        committee = replica.committee
        index = committee.index_of.get(replica.me)
        if index is None:
            return
        timeout = replica.safety.give_up(committee, view, replica.high, replica.entry_certificate, out)
        self._repeats = 0
        next_leader = committee.leader_of(view + 1)
        if next_leader != replica.me:
            out.append(Send(next_leader, timeout))
        self._resend_later(out)
        self._keep(now, index, timeout, out)

    @property
    def has_given_up(self) -> bool:
        """True while this office votes in no view, because it gave up the current one."""
        return self._replica.safety.gave_up >= self._replica.view

    @property
    def is_window_refused(self) -> bool:
        """True if a member has timed out the current window, and so votes again only in the next."""
        last_view = self._replica.committee.last_of_window(self._replica.view)
        return any(timeout.view == last_view for timeout in self._latest.values())

    def resend(self, out: list[Effect]) -> None:
        """Broadcast a TIMEOUT that has had no effect yet."""
        timeout = self._replica.safety.timeout
        if timeout is not None and self.has_given_up:
            self._repeats += 1
            out.append(Broadcast(timeout))
            self._resend_later(out)

    def watch(self, out: list[Effect]) -> None:
        """Start the resend timer, because work is pending after a timeout."""
        if not self.resend_timer_runs:
            self._resend_later(out)

    def _resend_later(self, out: list[Effect]) -> None:
        replica = self._replica
        self.resend_timer_runs = True
        out.append(SetTimer(timing.RESEND, timing.resend_wait_us(self._repeats, replica.failures, replica.settings)))

    def show(self, to: OfficeId, out: list[Effect]) -> None:
        """Send this office's TIMEOUT to a member that may have missed it."""
        timeout = self._replica.safety.timeout
        if timeout is not None and self.has_given_up:
            out.append(Send(to, timeout))

    @property
    def is_backing_off(self) -> bool:
        """True while a TIMEOUT has had no effect although it was resent, so the next copy may be far off."""
        return self._repeats > 0 and self.has_given_up and self._replica.has_pending_work

    def remember_own(self, now: Micros, out: list[Effect]) -> None:
        """After a restart, count this office's own TIMEOUT again."""
        replica = self._replica
        timeout, index = replica.safety.timeout, replica.committee.index_of.get(replica.me)
        if timeout is not None and index is not None and timeout.epoch == replica.committee.epoch:
            self._keep(now, index, timeout, out)

    # ---- gathering -------------------------------------------------------------------------------

    def on_timeout(self, now: Micros, sender: OfficeId, message: Timeout, out: list[Effect]) -> None:
        """Handle a TIMEOUT. Join f + 1 members that sent one, and enter the next view with a quorum."""
        replica = self._replica
        committee, view = replica.committee, message.view
        if not (view >= 1 and is_number(view) and is_number(message.high.view)):
            replica.refuse(sender, message, refusals.MALFORMED, out)
            return
        if message.epoch != committee.epoch:
            replica.refuse(sender, message, refusals.OTHER_EPOCH, out)
            return
        if view != committee.last_of_window(view):
            # Honest members time out whole windows. Joining a partial one would advance one view at a time.
            replica.refuse(sender, message, refusals.MALFORMED, out)
            return
        index = committee.index_of[sender]
        if view < replica.view:
            if self._heard.get(index, 0) < view and committee.leader_of(view + 1) == replica.me:
                self._heard[index] = view  # its first TIMEOUT for this view; the TC is in flight
            else:
                out.append(Send(sender, Status(replica.view, replica.high.view, replica.executed, asks=False)))
            return
        previous = self._latest.get(index)
        if previous is not None and (previous.view > view or previous == message):
            return
        statement = timeout_statement(committee.name, view, message.high.view)
        if not replica.verifier.verify(sender, PURPOSE, statement, message.signature):
            replica.refuse(sender, message, refusals.BAD_SIGNATURE, out)
            return
        if previous is not None and previous.view == view:
            if previous.high.view != message.high.view:
                high_views = str(previous.high.view), str(message.high.view)
                out.append(Observe(Contradicted(replica.me, sender, TIMEOUT, view, 0, *high_views)))
            return
        # A certificate no higher than ours is not verified: only its view counts, and that is signed.
        if not self._chaining.learn(now, message.high, out):
            replica.refuse(sender, message, refusals.BAD_CERTIFICATE, out)
            return
        self._heard[index] = view
        self._keep(now, index, message, out)
        view_to_join = self._view_to_join()
        if view_to_join is not None:
            self.give_up(now, view_to_join, out)

    def _view_to_join(self) -> int | None:
        """Return the smallest of the f + 1 highest views that others have timed out, or None.

        One of those members is honest, so this office may join them.
        """
        replica = self._replica
        own_index = replica.committee.index_of.get(replica.me)
        floor = max(replica.view - 1, replica.safety.gave_up)
        later_views = sorted(
            (timeout.view for index, timeout in self._latest.items() if index != own_index and timeout.view > floor),
            reverse=True,
        )
        weak = replica.committee.weak
        return later_views[weak - 1] if len(later_views) >= weak else None

    def _keep(self, now: Micros, index: int, timeout: Timeout, out: list[Effect]) -> None:
        """Count a valid TIMEOUT, and enter the next view when a quorum gave up the same one."""
        replica = self._replica
        committee = replica.committee
        self._latest[index] = timeout
        voters = [voter for voter in sorted(self._latest) if self._latest[voter].view == timeout.view]
        if len(voters) < committee.quorum or timeout.view < replica.view:
            return
        votes = [self._latest[voter] for voter in voters]
        highest = max(vote.high.view for vote in votes)
        high = next((vote.high for vote in votes if vote.high.view == highest and self._may_pass_on(vote.high)), None)
        if high is None:
            # Only Byzantine members claim this view. Without their timeouts there is no quorum yet.
            for voter in voters:
                if self._latest[voter].high.view == highest:
                    replica.refuse(committee.offices[voter], self._latest.pop(voter), refusals.BAD_CERTIFICATE, out)
            return
        certificate = TimeoutCertificate(
            committee.epoch,
            timeout.view,
            high,
            tuple(committee.offices[voter] for voter in voters),
            tuple(vote.high.view for vote in votes),
            tuple(vote.signature for vote in votes),
        )
        own_timeout = replica.safety.timeout
        is_next_leader = committee.leader_of(timeout.view + 1) == replica.me
        if own_timeout is not None and own_timeout in votes and not self._repeats and not is_next_leader:
            # Only the next leader has it, and may be down. Resending ends with this view, but the peers still need it.
            out.append(Broadcast(own_timeout))
        replica.enter(now, timeout.view + 1, certificate, out)
        self.unannounced = replica.leads
        if replica.leads:
            # After a restart, its own timeout may show a certificate that it has forgotten.
            self._chaining.learn(now, high, out)

    def _may_pass_on(self, high: QuorumCertificate) -> bool:
        """Return whether the certificate is valid, and so may be forwarded.

        One no higher than ours was not verified on arrival, but a peer that is behind will verify it.
        """
        return high == self._replica.high or self._replica.holds(high)

    # ---- certificates ----------------------------------------------------------------------------

    def tell(self, out: list[Effect]) -> None:
        """Broadcast the timeout certificate alone, because this leader has nothing to propose."""
        if self.unannounced:
            self.unannounced = False
            if self._replica.entry_certificate is not None:
                out.append(Broadcast(self._replica.entry_certificate))

    def learn(self, now: Micros, certificate: TimeoutCertificate, out: list[Effect]) -> bool:
        """Apply a timeout certificate. Returns False if it is invalid."""
        replica = self._replica
        if certificate == replica.entry_certificate:
            return True
        if (
            certificate.epoch != replica.committee.epoch
            or not timeout_certificate_holds(certificate, replica.committee, replica.verifier)
            or not self._chaining.learn(now, certificate.high, out)
            # Even an outdated one is passed on, inside its proposal.
            or not self._may_pass_on(certificate.high)
        ):
            return False
        if certificate.view >= replica.view:
            replica.enter(now, certificate.view + 1, certificate, out)
        return True
