"""The two-chain rules of DiemBFT v4 and Jolteon: finality one view sooner, with stricter voting after a timeout.

Source: Jolteon and Ditto (arXiv 2106.10362), figure 2; Diem's safety rules for the two-chain.
"""

from ipchain.consensus.hotstuff.messages import Proposal
from ipchain.consensus.hotstuff.tree import Branch, Lock


class TwoChain:
    """Two certified nodes in consecutive views make the first of them final."""

    chain = 2

    def may_vote(self, branch: Branch, proposal: Proposal, lock: Lock) -> bool:
        """Allow a vote if the proposal's QC is of the previous view, or no older than the highest in that view's TC."""
        view, justify, timeouts = branch.view, proposal.justify, proposal.entry_certificate
        if view == justify.view + 1:
            return True
        return timeouts is not None and view == timeouts.view + 1 and justify.view >= timeouts.high.view

    def locked_by(self, certified: Branch) -> Branch | None:
        """Return the node itself. `may_vote` ignores this lock: a TIMEOUT carries a certificate at least as high."""
        return certified

    def final_by(self, certified: Branch) -> Branch | None:
        """Return the parent if the two nodes have consecutive views, else None."""
        parent = certified.parent
        if parent and certified.view == parent.view + 1:
            return parent
        return None
