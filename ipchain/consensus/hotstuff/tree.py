"""The tree of proposals above the last decided node, and the few questions the rules ask about it.

Source: HotStuff paper, section 4.2 (branches), and algorithm 4 for what a node's `justify` links to: a parent is always
the node that the child's certificate names, so every inner node of a branch is certified.
Bounded: one node for each view since the last decision, and those a certificate asks for; `MOST_ORPHANS` besides.

Not here: whether a proposal may join the tree (`acceptance`), what follows when it did (`chaining`).
"""

from typing import Final

from msgspec import Struct

from ipchain.consensus.hotstuff.messages import Node, Proposal, QuorumCertificate
from ipchain.ledger.block import Batch
from ipchain.names import Digest, Height, OfficeId

MOST_ORPHANS: Final = 64
"""Proposals kept until their parent is here; the oldest go first."""


class Lock(Struct, frozen=True, gc=False):
    """The node a replica is locked on: it votes against its branch only when a later certificate allows it."""

    view: int
    node: Digest


class Branch(Struct, eq=False):
    """A node in the tree, and the branch that ends with it. The root has neither parent nor proposal.

    `certificate` is its verified certificate, if one is known.
    """

    name: Digest
    height: Height
    view: int
    parent: "Branch | None"
    proposal: Proposal | None
    certificate: QuorumCertificate | None = None

    def extends(self, lock: Lock) -> bool:
        """True when the locked node lies on this branch. One below the root does: it is decided."""
        place: Branch | None = self
        while place is not None and place.view > lock.view:
            place = place.parent
        return place is None or place.name == lock.node

    def proposals(self) -> list[Proposal]:
        """What lies between the root and here, this node included, parents first."""
        found: list[Proposal] = []
        place: Branch | None = self
        while place is not None and place.proposal is not None:
            found.append(place.proposal)
            place = place.parent
        return found[::-1]

    def undecided(self) -> tuple[Batch, tuple[Node, ...]]:
        """The batch that this branch would decide next, and the nodes from it to here."""
        assert self.proposal is not None, "the root is decided"
        first, nodes, place = self.proposal, [self.proposal.node], self.parent
        while place is not None and place.proposal is not None:
            first, place = place.proposal, place.parent
            nodes.append(first.node)
        nodes.reverse()
        return first.batch, tuple(nodes)


class Tree:
    """The root and its descendants.

    - `nodes` has them by name, parents before their children.
    - `loaded` counts the nodes above the root that carry entries.
    - `orphans` has the proposals whose parent is missing, by name, each with its sender.
    """

    __slots__ = ("_tip", "loaded", "nodes", "orphans", "root")

    def __init__(self, root: Branch) -> None:
        self.begin(root)

    def begin(self, root: Branch) -> None:
        """Start anew with nothing but a root."""
        self.root = root
        self.nodes: dict[Digest, Branch] = {root.name: root}
        self.loaded = 0
        self.orphans: dict[Digest, tuple[OfficeId, Proposal]] = {}
        self._tip: Branch | None = root
        """The newest node, while the tree is a single branch; None while it has a fork."""

    def in_view(self, view: int) -> Branch | None:
        """The newest node that was proposed in this view, if any is here."""
        if self._tip is not None and self._tip.view < view:
            return None  # views ascend along a branch
        return next((branch for branch in reversed(self.nodes.values()) if branch.view == view), None)

    def add(self, proposal: Proposal, parent: Branch) -> Branch:
        """Add a node below its parent."""
        node = proposal.node
        branch = Branch(node.name, node.height, node.view, parent, proposal)
        self.nodes[branch.name] = branch
        self._tip = branch if parent is self._tip else None
        if proposal.batch.entries:
            self.loaded += 1
        return branch

    def move_root(self, node: Node) -> None:
        """This node is decided now: only what descends from it stays."""
        root = self.nodes.get(node.name) or Branch(node.name, node.height, node.view, None, None)
        if self._tip is not None and root.parent is self.root and root.proposal is not None:
            del self.nodes[self.root.name]
            if root.proposal.batch.entries:
                self.loaded -= 1
        else:
            self._keep_descendants(root)
        root.parent = root.proposal = None
        self.root = root
        if self.orphans:  # those that come too late: their height is decided
            self.orphans = {name: one for name, one in self.orphans.items() if one[1].node.height > node.height}

    def _keep_descendants(self, root: Branch) -> None:
        before = self.nodes.values()
        self.nodes, self._tip, self.loaded = {root.name: root}, root, 0
        for branch in before:
            if branch.parent is not None and branch.parent.name in self.nodes and branch is not root:
                self.nodes[branch.name] = branch
                self._tip = branch if branch.parent is self._tip else None
                self.loaded += bool(branch.proposal and branch.proposal.batch.entries)

    # ---- proposals whose parent is not here ------------------------------------------------------

    def wait(self, sender: OfficeId, proposal: Proposal) -> None:
        """Keep a proposal until its parent is here."""
        self.orphans[proposal.node.name] = (sender, proposal)
        if len(self.orphans) > MOST_ORPHANS:
            del self.orphans[next(iter(self.orphans))]

    def is_awaited(self, name: Digest) -> bool:
        """True when a proposal waits for this node."""
        return any(proposal.node.parent == name for _, proposal in self.orphans.values())

    def claim(self, parent: Digest) -> list[tuple[OfficeId, Proposal]]:
        """Remove and return the orphans that waited for this node, each with its sender."""
        return [self.orphans.pop(name) for name, (_, one) in [*self.orphans.items()] if one.node.parent == parent]

    def __len__(self) -> int:
        return len(self.nodes) + len(self.orphans)
