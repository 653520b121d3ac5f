"""The three-chain rules of the HotStuff paper: in successive views, a node is certified, locked and then final.

Source: HotStuff paper, algorithm 1 (`safeNode`) and algorithm 4 (`update`).
"""

from ipchain.consensus.hotstuff.messages import Proposal
from ipchain.consensus.hotstuff.tree import Branch, Lock


class ThreeChain:
    """Three certified nodes in consecutive views make the first of them final."""

    chain = 3

    def may_vote(self, branch: Branch, proposal: Proposal, lock: Lock) -> bool:
        """Allow a vote if the QC is later than the lock (liveness), or the node extends the lock (safety)."""
        return proposal.justify.view > lock.view or branch.extends(lock)

    def locked_by(self, certified: Branch) -> Branch | None:
        """Return the parent: both it and a child of it are now certified."""
        return certified.parent

    def final_by(self, certified: Branch) -> Branch | None:
        """Return the grandparent if the three nodes have consecutive views, else None."""
        parent = certified.parent
        grandparent = parent.parent if parent else None
        if parent and grandparent and certified.view == parent.view + 1 == grandparent.view + 2:
            return grandparent
        return None
