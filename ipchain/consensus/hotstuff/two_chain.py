"""The rules of DiemBFT v4 and Jolteon: certified, final; one view fewer, bought with stricter votes after a timeout.

Source: Jolteon and Ditto (arXiv 2106.10362), figure 2; Diem's safety rules for the two-chain.
"""

from ipchain.consensus.hotstuff.messages import Proposal
from ipchain.consensus.hotstuff.tree import Branch, Lock


class TwoChain:
    """Two certified nodes in consecutive views make the first of them final."""

    chain = 2

    def may_vote(self, branch: Branch, proposal: Proposal, lock: Lock) -> bool:
        """Its certificate is of the view before, or the highest that a quorum knew when it gave up the view before."""
        view, justify, timeouts = branch.view, proposal.justify, proposal.entry_certificate
        if view == justify.view + 1:
            return True
        return timeouts is not None and view == timeouts.view + 1 and justify.view >= timeouts.high.view

    def locked_by(self, certified: Branch) -> Branch | None:
        """The node itself. No vote asks for this lock: TIMEOUT shows a certificate at least as high instead."""
        return certified

    def final_by(self, certified: Branch) -> Branch | None:
        """The parent, when no view lies between the two."""
        first = certified.parent
        if first and certified.view == first.view + 1:
            return first
        return None
