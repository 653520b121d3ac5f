"""The voting state of a replica: one vote per view, in ascending views, and none in a view that it timed out.

The safety kernel signs and persists.
Source: HotStuff paper, algorithm 4 (`vheight`, `block_lock`).

Not here: which node may get a vote (`rules`).
"""

from ipchain.consensus.core import Effect, Observe
from ipchain.consensus.hotstuff.committee import Committee
from ipchain.consensus.hotstuff.messages import Proposal, QuorumCertificate, Timeout, TimeoutCertificate, Vote
from ipchain.consensus.hotstuff.records import TimeoutRecord, VoteRecord, leaving_term, promise_of, voting_term
from ipchain.consensus.hotstuff.statements import PURPOSE, TIMEOUT, VOTE, timeout_statement, vote_statement
from ipchain.consensus.hotstuff.tree import Lock
from ipchain.consensus.safety_kernel import WHOLE_TERM, SafetyKernel
from ipchain.foundation.encoding import hexadecimal
from ipchain.foundation.names import Digest
from ipchain.foundation.trace import NodeProposed, VoteCast
from ipchain.identity.keys import Signer


class SafetyRecord:
    """The last vote, the lock and the last timeout of this office.

    `lock` never decreases. The office votes in no view up to `gave_up`. `timeout` is kept for resending.
    """

    __slots__ = ("_kernel", "_recalled", "_signer", "gave_up", "lock", "timeout", "voted_for", "voted_view")

    def __init__(self, signer: Signer, lock: Lock) -> None:
        self._signer = signer
        self._kernel: SafetyKernel[int] = SafetyKernel(signer, PURPOSE, 0, promise_of)
        self.lock = lock
        self.voted_view = 0
        self.voted_for: Digest | None = None
        self.gave_up = 0
        self.timeout: Timeout | None = None
        self._recalled: Proposal | None = None

    def is_free(self, view: int) -> bool:
        """True when this office has neither voted in this view or a later one, nor given it up."""
        return view > self.voted_view and view > self.gave_up

    def raise_lock(self, view: int, node: Digest) -> None:
        """Move the lock to this node, if its view is later than the lock's."""
        if view > self.lock.view:
            self.lock = Lock(view, node)

    def sign_vote(self, committee: Committee, view: int, node: Digest) -> Vote:
        """Sign a vote. It may be sent only after `bind` has persisted it."""
        signature = self._kernel.sign(voting_term(view), VOTE, WHOLE_TERM, vote_statement(committee.name, view, node))
        return Vote(committee.epoch, view, node, signature)

    def bind(self, committee: Committee, proposal: Proposal, out: list[Effect]) -> None:
        """Persist the vote for this node, the only one in its view, before any later effect in `out`."""
        node = proposal.node
        self._kernel.persist(VoteRecord(committee.name, proposal, self.lock.view, self.lock.node), out)
        self._kernel.require_durable(voting_term(node.view), VOTE, WHOLE_TERM)
        self.voted_view, self.voted_for = node.view, node.name
        self._trace_vote(proposal, out)

    def give_up(
        self,
        committee: Committee,
        view: int,
        high: QuorumCertificate,
        entry_certificate: TimeoutCertificate | None,
        out: list[Effect],
    ) -> Timeout:
        """Sign and persist a TIMEOUT for all views up to this one. `entry_certificate` started the current view."""
        term = leaving_term(view)
        statement = timeout_statement(committee.name, view, high.view)
        timeout = Timeout(committee.epoch, view, high, self._kernel.sign(term, TIMEOUT, WHOLE_TERM, statement))
        self._kernel.persist(
            TimeoutRecord(committee.name, timeout, (entry_certificate,) if entry_certificate else ()), out
        )
        self._kernel.require_durable(term, TIMEOUT, WHOLE_TERM)
        self.gave_up, self.timeout = view, timeout
        self._trace_timeout(timeout, out)
        return timeout

    def replay(self, record: VoteRecord | TimeoutRecord) -> None:
        """Apply a recovered record. Call this in write order."""
        self._kernel.replay(record)
        if isinstance(record, VoteRecord):
            node = record.proposal.node
            self.voted_view, self.voted_for = node.view, node.name
            self.raise_lock(record.locked_view, record.locked)
            self._recalled = record.proposal
        else:
            self.gave_up, self.timeout = record.timeout.view, record.timeout

    # ---- for the trace ---------------------------------------------------------------------------

    def trace_again(self, out: list[Effect]) -> None:
        """Trace the last vote again after a restart: a crash may have come between its record and its event."""
        if self._recalled is not None:
            self._trace_vote(self._recalled, out)
            self._recalled = None
        if self.timeout is not None:
            self._trace_timeout(self.timeout, out)

    def _trace_vote(self, proposal: Proposal, out: list[Effect]) -> None:
        node, me = proposal.node, self._signer.office
        name = hexadecimal(node.name)
        if proposal.batch.proposer == me:
            certified = proposal.justify.view
            batch, parent = hexadecimal(node.batch), hexadecimal(node.parent)
            out.append(Observe(NodeProposed(me, node.view, node.height, batch, name, parent, certified)))
        out.append(Observe(VoteCast(me, VOTE, node.view, 0, name)))

    def _trace_timeout(self, timeout: Timeout, out: list[Effect]) -> None:
        out.append(Observe(VoteCast(self._signer.office, TIMEOUT, timeout.view, 0, str(timeout.high.view))))
