"""What a ledger has received over one link, and whose signatures it trusts.

Only the newest known set of signers is trusted. A link falls asleep when its newest proof is too old by the sender's
own signed time, which limits how long an expelled office stays trusted. It stops when two valid proofs contradict
each other (equivocation). In both cases it stays closed until a motion of this ledger names the peer's signers anew.
"""

from typing import Final

from ipchain.encoding import digest_of
from ipchain.interop import proofs
from ipchain.interop.link import Link, LinkState
from ipchain.interop.packets import Item, Reply, Signers, get_news
from ipchain.interop.proofs import Proof
from ipchain.names import Digest, Micros

MAX_LATEST_ITEMS: Final = 64


class Inbox:
    """One office's replica of the receiving side of a link. The public attributes are read-only.

    - `believed`: the peer's signers that this ledger trusts.
    - `missing`: the number of the first item of the peer that has not been received.
    - `entered`: the numbers of the later items that have been received.
    - `latest`: the number and digest of the most recently received items.
    """

    __slots__ = ("_is_stopped", "_last_heard_at", "_link", "_signed_claims", "believed", "entered", "latest", "missing")

    def __init__(self, link: Link) -> None:
        self._link = link
        self.believed = Signers(0, tuple(sorted(link.members)))
        self.missing = 0
        self.entered: set[int] = set()
        self.latest: tuple[tuple[int, Digest], ...] = ()
        self._last_heard_at = link.since_us
        self._is_stopped = False
        self._signed_claims: dict[tuple[str, int], Digest] = {}
        """The digests that the peer has signed: the root at each size, each item, and the reply to each packet."""

    @property
    def needed(self) -> int:
        """How many of the trusted offices must sign."""
        return self._link.needed_of(self.believed)

    def need(self, signatures: int) -> None:
        """Require this many signatures from now on."""
        self._link = self._link.needing(signatures)

    def state(self, at: Micros) -> LinkState:
        """Return the state of the link at this ledger time."""
        if self._is_stopped:
            return "stopped"
        timeout_us = self._link.heard_within_us
        if timeout_us and at - self._last_heard_at > timeout_us:
            return "asleep"
        return "open"

    def refusal(self, at: Micros) -> str:
        """Return why nothing can cross the link at this ledger time, or an empty string if it is open."""
        state = self.state(at)
        return "" if state == "open" else f"link-{state}"

    def admit(self, proof: Proof, at: Micros) -> str:
        """Verify a proof and mark its item as received. Return the reason for refusing it, or an empty string."""
        if reason := self.refusal(at):
            return reason
        if reason := proofs.find_proof_fault(proof, self._link, self.believed):
            return reason
        if self.contradicts(proof):
            self._is_stopped = True
            return "two-stories"

        self._last_heard_at = max(self._last_heard_at, min(proof.head.time, at))
        if self.was_entered(proof.item.number):
            return "taken-before"
        if self.is_early(proof.item):
            return "out-of-order"

        self.entered.add(proof.item.number)
        self.latest = (*self.latest[1 - MAX_LATEST_ITEMS :], (proof.item.number, digest_of(proof.item)))
        while self.missing in self.entered:
            self.entered.remove(self.missing)
            self.missing += 1
        return ""

    def is_early(self, item: Item) -> bool:
        """Return whether the item depends on an earlier one about the same right that has not arrived."""
        news = get_news(item)
        return news is not None and not self.was_entered(news.after)

    def was_entered(self, number: int) -> bool:
        """Return whether the peer's item with this number was already received."""
        return number < self.missing or number in self.entered

    def contradicts(self, proof: Proof) -> bool:
        """Record the claims of a valid proof, and return whether an earlier proof contradicts one of them."""
        item = proof.item
        item_digest = digest_of(item)
        claims = {("root", proof.head.size): proof.head.root, ("item", item.number): item_digest}
        if isinstance(item, Reply):
            claims["reply", item.answers] = item_digest
        return any(self._signed_claims.setdefault(subject, digest) != digest for subject, digest in claims.items())

    def follow(self, signers: Signers) -> bool:
        """Trust the signers of a handover if their epoch is the next one, and return whether it is.

        It may not be, because a motion can have named the signers of a later epoch.
        """
        if signers.epoch != self.believed.epoch + 1:
            return False
        self.believed = signers
        return True

    def reopen(self, signers: Signers, at: Micros) -> None:
        """Reopen the link and trust these signers from now on. Received items stay received."""
        self.believed = signers
        self._last_heard_at = at
        self._is_stopped = False
        self._signed_claims.clear()
        self.latest = ()
