"""Checks HotStuff's invariants from proposals and votes, across crashes.

`HotStuffRules` rebuilds the tree from `NodeProposed` and counts `VoteCast`. It derives certificates, locks and finality
itself, and checks:

- one proposal per view, on a certified node, after the previous view ended (H-I8, H-I9, H-I10)
- one vote per view, in increasing views, none after a timeout or against the lock (H-I1, H-I3, H-I4, H-I8)
- no certified node conflicts with a final one (H-I7); a view has at most one, as it has one proposal (H-I2)
- a chain without gaps makes a block final, the same block everywhere (H-I5, H-I6)

After a membership change, the new epoch starts on a decided node, which gets a second position in a much higher view. A
slow office may continue in the old epoch. Its messages are checked against the old positions and members, and cannot
affect what the new members made final (checklist H-15).

Source: HotStuff paper, algorithms 1 and 4; Jolteon, figure 2.
"""

from collections import defaultdict
from typing import Final

from ipchain.checkers.consensus.voters import Voters
from ipchain.checkers.verdict import CheckCount, Handlers
from ipchain.consensus.hotstuff.chaining import EPOCH_STRIDE
from ipchain.consensus.quorum import byzantine_quorum
from ipchain.names import Height, Micros, OfficeId
from ipchain.trace import DecisionEnacted, Event, NodeProposed, QuorumReached, VoteCast


class HotStuffOrder:
    """For runs with liars: an honest office votes in increasing views, never after a timeout (H-I1, H-I8).

    The trace lacks a lying leader's proposals, so the tree cannot be rebuilt. `ledgers` still checks agreement.
    If the liars are `tolerated`, every certificate has an honest signer, so no honest office votes in a view unless
    one voted or timed out in the view before (H-I9).
    """

    __slots__ = ("_liars", "_timed_out", "_tolerated", "_views", "_voted", "tally")
    name: Final = "protocol-rules"
    watches: Final[tuple[type[Event], ...]] = (VoteCast,)

    def __init__(self, liars: frozenset[OfficeId], *, tolerated: bool = False) -> None:
        self.tally = CheckCount()
        self._tolerated = tolerated
        self._views = {0}
        self._liars = liars
        self._voted: dict[OfficeId, tuple[int, str]] = {}
        self._timed_out: dict[OfficeId, int] = {}

    def observe(self, now: Micros, event: Event) -> None:
        """Check a vote or a timeout."""
        assert isinstance(event, VoteCast)
        office, view = event.office, event.round
        if office in self._liars:
            return
        self._views.add(view)
        if event.phase == "timeout":
            self._timed_out[office] = max(view, self._timed_out.get(office, 0))
            return
        self.tally.checks += 1
        if self._tolerated and self._views.isdisjoint((view - 1, view - 1 - EPOCH_STRIDE)):
            self.tally.break_(
                now, "hotstuff.view-skipped", (office,), ((now, event),), office=office, view=view, at=now
            )
        before = self._voted.get(office, (0, ""))
        latest = max(before[0], self._timed_out.get(office, 0))
        if view <= latest and (view, event.choice) != before:  # resent after a crash
            record = ((now, event),)
            self.tally.break_(
                now, "hotstuff.vote-goes-back", (office,), record, office=office, view=view, later=latest, at=now
            )
        self._voted[office] = (view, event.choice)

    def close(self, end: Micros) -> None:
        """No final check is needed."""


class _Node:
    """A proposal in the tree. `voters` are those seen so far, or None once the node is certified.

    `members` vote in its epoch, and `quorum` of them are enough. A vote for it locks the voter on `locks` (H-I3).
    """

    __slots__ = ("batch", "certified_parent", "height", "locks", "members", "parent", "quorum", "view", "voters")

    def __init__(
        self,
        view: int,
        height: Height,
        batch: str,
        parent: "_Node | None",
        certified_parent: int,
        members: frozenset[OfficeId],
    ) -> None:
        self.members = members
        self.quorum = byzantine_quorum(len(members))
        self.view = view
        self.height = height
        self.batch = batch
        self.parent = parent
        self.certified_parent = certified_parent
        self.voters: set[OfficeId] | None = set()
        self.locks: _Node | None = None

    def extends(self, other: "_Node") -> bool:
        """True when the other lies on this branch, or below where an epoch began."""
        place: _Node | None = self
        while place is not None and place.view > other.view:
            place = place.parent
        return place is None or place is other


class _Voter:
    """One office's votes and lock so far."""

    __slots__ = ("latest", "lock", "voted_for")

    def __init__(self) -> None:
        self.latest = 0
        """The last view in which it voted or timed out."""
        self.voted_for: _Node | None = None
        self.lock: _Node | None = None


class HotStuffRules:
    """The predicates of chained HotStuff; `chain` certified nodes in a row make the first of them final."""

    __slots__ = (
        "_began",
        "_by_view",
        "_chain",
        "_decided",
        "_final",
        "_nodes",
        "_seats",
        "_timed_out",
        "_voters",
        "handlers",
        "tally",
    )  # fmt: skip
    name: Final = "protocol-rules"
    watches: Final[tuple[type[Event], ...]] = (NodeProposed, VoteCast, QuorumReached, DecisionEnacted)

    def __init__(self, chain: int, seats: Voters) -> None:
        self.tally = CheckCount()
        self._chain = chain
        self._seats = seats
        self._nodes: dict[tuple[str, int], _Node] = {}
        """By name and view: the node an epoch begins on has one place in each epoch."""
        self._by_view: dict[int, str] = {}
        self._voters: defaultdict[OfficeId, _Voter] = defaultdict(_Voter)
        self._timed_out: dict[int, dict[OfficeId, int]] = {}
        """By view: the offices that timed out, each with the view of its highest certificate."""
        self._began = 0
        """The view in which the present members began."""
        self._final: _Node | None = None
        self._decided: dict[Height, str] = {}
        self.handlers: Handlers = {
            NodeProposed: self._proposed,
            VoteCast: self._voted,
            QuorumReached: self._committed,
            DecisionEnacted: lambda _now, event: seats.enact(event),
        }

    def observe(self, now: Micros, event: Event) -> None:
        """Check a proposal, a vote, a timeout or a commit."""
        self.handlers[type(event)](now, event)

    def close(self, end: Micros) -> None:
        """No final check is needed."""

    def _committed(self, now: Micros, event: QuorumReached) -> None:
        self.tally.checks += 1
        if self._decided.get(event.height) != event.batch:
            self._violation(now, "hotstuff.not-final", event, height=event.height, chain=self._chain)

    # ---- proposals -------------------------------------------------------------------------------

    def _proposed(self, now: Micros, event: NodeProposed) -> None:
        self.tally.checks += 1
        view = event.round
        first = self._by_view.setdefault(view, event.node)
        if (event.node, view) in self._nodes:
            return  # resent after a crash
        if first != event.node:
            self._violation(now, "hotstuff.second-proposal", event, view=view)
            return
        parent = self._parent_of(event)
        if parent is None:
            self._violation(now, "hotstuff.parent-not-certified", event, view=view)
            return
        if not self._is_open(view, event, parent.quorum):
            self._violation(now, "hotstuff.view-not-proven", event, view=view)
        node = _Node(view, event.height, event.batch, parent, event.certified, parent.members)
        if self._chain == 3:
            node.locks = parent.parent
        self._nodes[event.node, view] = node

    def _parent_of(self, event: NodeProposed) -> _Node | None:
        """The certified parent; None if it has too few votes or is in another position."""
        parent = self._nodes.get((event.parent, event.certified)) or self._beginning_of_epoch(event)
        if parent is None or parent.voters is not None or parent.height + 1 != event.height:
            return None
        return parent

    def _beginning_of_epoch(self, event: NodeProposed) -> _Node | None:
        """The root, or the decided node that starts an epoch and needs no votes of the new members."""
        height, batch = event.height - 1, ""
        if self._nodes:
            decided = self._nodes.get((event.parent, event.certified - EPOCH_STRIDE))
            if decided is None or self._decided.get(decided.height) != decided.batch:
                return None
            height, batch = decided.height, decided.batch
        root = _Node(event.certified, height, batch, None, 0, self._seats.at(height + 1))
        root.voters = None
        self._nodes[event.parent, event.certified] = self._final = root
        self._began = event.certified
        # What the old members made final above it is void.
        self._decided = {below: name for below, name in self._decided.items() if below <= height}
        return root

    def _is_open(self, view: int, event: NodeProposed, quorum: int) -> bool:
        """True if the previous view is certified, or a quorum timed out in it without a higher certificate."""
        if event.certified == view - 1:
            return True
        left = self._timed_out.get(view - 1, {})
        return sum(known <= event.certified for known in left.values()) >= quorum

    # ---- votes -----------------------------------------------------------------------------------

    def _voted(self, now: Micros, event: VoteCast) -> None:
        view, voter = event.round, self._voters[event.office]
        if event.phase == "timeout":
            voter.latest = max(voter.latest, view)
            self._timed_out.setdefault(view, {})[event.office] = int(event.choice)
            return
        self.tally.checks += 1
        node = self._nodes.get((event.choice, view))
        if node is None:
            self._violation(now, "hotstuff.unknown-node", event, view=view)
            return
        if view <= voter.latest:
            if node is not voter.voted_for:  # otherwise resent after a crash
                self._violation(now, "hotstuff.vote-goes-back", event, view=view, later=voter.latest)
            return
        voter.latest, voter.voted_for = view, node
        lock, locks = voter.lock, node.locks
        if lock is not None and node.certified_parent <= lock.view and not node.extends(lock):
            self._violation(now, "hotstuff.against-the-lock", event, view=view, lock=lock.view)
        if locks is not None and (lock is None or locks.view > lock.view):
            voter.lock = locks
        voters = node.voters
        if voters is not None and event.office in node.members:
            voters.add(event.office)
            if len(voters) >= node.quorum:
                node.voters = None
                self._has_certificate(now, event, node)

    def _has_certificate(self, now: Micros, event: VoteCast, node: _Node) -> None:
        if node.view < self._began:
            return  # the members have changed, so votes of the old epoch are void (checklist H-15)
        final = self._final
        if final is not None and node.view > final.view and not node.extends(final):
            self._violation(now, "hotstuff.beside-the-final", event, view=node.view, final=final.view)
            return
        first = node
        for _ in range(self._chain - 1):
            if first.parent is None or first.parent.view != first.view - 1:
                return
            first = first.parent
        if final is not None and first.view <= final.view:
            return
        place: _Node | None = first
        while place is not None and place is not self._final:
            self._decided[place.height] = place.batch
            place = place.parent
        self._final = first

    def _violation(self, now: Micros, key: str, event: NodeProposed | VoteCast | QuorumReached, **facts: int) -> None:
        self.tally.break_(now, key, (event.office,), ((now, event),), office=event.office, at=now, **facts)
