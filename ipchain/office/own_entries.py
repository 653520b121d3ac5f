"""What an office has handed in itself: each entry numbered, signed with the key that counts, and never forgotten.

When the office's event key changes, entries that no block has taken are worth nothing any more. They are signed again,
under new numbers, as soon as the office holds the key that counts; a block that took one too late refused it, so that
nothing is entered twice.

What a block has taken for good is on the ledger and need not be held here; its reference is known for ever.

Not here: when an entry is durable and who hears of it (`office`), which key counts (`ipchain.ledger.key_registry`).
"""

from collections.abc import Sequence
from typing import Final

from ipchain.consensus.core import NOTHING, Effect, SetTimer
from ipchain.encoding import digest
from ipchain.identity.key_changes import KeyRotation, decode_key_act
from ipchain.identity.key_ring import KeyRing
from ipchain.identity.keys import Signer
from ipchain.identity.purposes import ROTATE_PURPOSE
from ipchain.ledger.block import Batch
from ipchain.ledger.digest_set import DigestSet
from ipchain.ledger.key_registry import KEY_FAULTS, KeyRegistry
from ipchain.ledger.transaction import SignedTransaction, Transaction, sign_under
from ipchain.names import Digest, Micros, OfficeId
from ipchain.office.mempool import Mempool
from ipchain.office.obligations import is_closing
from ipchain.rights.receipt import Receipt

# When an office tells the others again what it handed in and no block has taken.
#
# What has waited through a whole turn of the timer was perhaps lost on its way; what came since is on its way. The
# timer turns whatever else is filed: set anew by every new request, it would never end at a busy office. No clock is
# asked, because an office's own may be wrong.
#
# Not here: what is told, and to whom (`office`).


RELAY_TIMER: Final = "office:relay"


class RetransmissionTimer:
    """The timer of one office, and with which number of its own entries the present turn began."""

    __slots__ = ("_after_us", "_is_running", "_newest")

    def __init__(self, after_us: Micros) -> None:
        self._after_us = after_us
        self._is_running = False
        self._newest = 0

    def ensure_running(self, newest: int) -> Sequence[Effect]:
        """See to it that the timer runs. `newest` is the number of the office's newest entry."""
        if self._is_running:
            return NOTHING
        self._is_running, self._newest = True, newest
        return (SetTimer(RELAY_TIMER, self._after_us),)

    def expired(self, waiting: Sequence[SignedTransaction]) -> Sequence[SignedTransaction]:
        """A turn has ended: those that waited all through it."""
        self._is_running = False
        return [entry for entry in waiting if entry.content.number <= self._newest]


class OwnEntries:
    """The entries of one office, the oldest first. `closings` are those that end a vote, all of them; to read."""

    __slots__ = ("_keys", "_me", "_open", "_references", "_rejected", "_ring", "closings", "count")

    def __init__(self, me: OfficeId, ring: KeyRing, keys: KeyRegistry) -> None:
        self._me: Final = me
        self._ring = ring
        self._keys = keys
        self.count = 0
        """How many there were: the number of the newest. To read."""
        self._open: dict[str, SignedTransaction] = {}
        """The newest under each reference, until a block has taken it for good."""
        self._references = DigestSet()
        self._rejected: set[Digest] = set()
        self.closings: list[SignedTransaction] = []

    def knows(self, reference: str) -> bool:
        """True when a request under this reference was taken in."""
        # Most are asked for again right after they were taken in.
        return reference in self._open or digest(reference.encode()) in self._references

    def note(self, reference: str) -> None:
        """A request was taken in that enters nothing."""
        self._references.add(digest(reference.encode()))

    def keep(self, entry: SignedTransaction) -> None:
        """The entry was taken in: its number is used."""
        reference = entry.content.reference
        self.count += 1
        self._open[reference] = entry
        self.note(reference)
        if is_closing(entry):
            self.closings.append(entry)

    @property
    def signer(self) -> Signer | None:
        """Who signs for the register now; None while the office does not hold the key that counts."""
        return self._ring.signer_for(self._keys.named_key(self._me))

    def sign(self, legal_day: int, reference: str, kind: str, payload: bytes) -> SignedTransaction | None:
        """The next entry; None without a key. A rotation may be signed with the key that it brings."""
        named = self._keys.named_key(self._me)
        signer = self._ring.signer_for(named)
        if signer is None and kind == ROTATE_PURPOSE:
            act = decode_key_act(kind, payload)
            if isinstance(act, KeyRotation):
                named, signer = act.new, self._ring.signer_for(act.new)
        if signer is None:
            return None
        content = Transaction(self._me, self.count + 1, legal_day, reference, kind, payload)
        return sign_under(named, self._keys.history.network, content, signer)

    def waiting(self) -> tuple[SignedTransaction, ...]:
        """Those that no block has taken for good."""
        return tuple(self._open.values())

    def settle(self, batch: Batch, receipts: Sequence[Receipt]) -> None:
        """A block has taken these entries: for good, unless their key had ended before."""
        for entry, receipt in zip(batch.entries, receipts, strict=True):
            if receipt.signer != self._me:
                continue
            if receipt.reason in KEY_FAULTS:
                self._rejected.add(entry.digest)
            elif entry.digest not in self._rejected and self._open.get(receipt.reference) == entry:
                del self._open[receipt.reference]

    def unsigned(self, mempool: Mempool) -> tuple[SignedTransaction, ...]:
        """Those whose key ended before a block took them, as far as they were not signed again."""
        return tuple(
            entry
            for entry in self._open.values()
            if self._keys.fault_now(entry.content) and (entry.digest in self._rejected or not mempool.is_settled(entry))
        )
