"""The mempool: validates, orders and deduplicates entries that are not committed yet.

It implements `consensus.core.Pending`. An entry stays until its block is committed. Proposing only marks it, so a
leader's failure loses nothing. When a key changes, the entries signed with the old key are dropped.
"""

from collections.abc import Callable, Container, Iterable
from itertools import islice
from typing import Final

from ipchain.errors import EncodingError
from ipchain.identity.key_changes import VERBS as KEY_VERBS
from ipchain.identity.key_changes import change_of_act, decode_key_act
from ipchain.identity.key_history import KeyHistory
from ipchain.identity.keys import Verifier
from ipchain.ledger.block import Batch
from ipchain.ledger.digest_set import DigestSet
from ipchain.ledger.key_registry import KEY_UNKNOWN, KeyRegistry, brings_its_key
from ipchain.ledger.transaction import SignedTransaction, Transaction, is_signed_by_its_office
from ipchain.names import Digest, Height, Micros, OfficeId

CAPACITY = 100_000

MOST_EARLY: Final = 256
"""Entries kept until their key is on this copy of the ledger. Anybody can make them, so there is a limit."""

MOST_BODY_BYTES: Final = 32 * 1024
"""The size limit of an entry. One that fits no message would block all proposals of its office."""

BATCH_BYTES: Final = 160 * 1024
"""The size limit of a batch. It leaves room for a proof in the same message."""

_OVERHEAD_BYTES: Final = 80
"""The size of an entry's signature and framing."""

_NEVER_ADMITTED: Final = (1 << 63, None)
"""An entry that is committed before it arrives here counts as newer than all that wait."""

_FEW: Final = 8
"""If a block has so many more entries than wait here, it is faster to look through those that wait."""

NEW = "new"
KNOWN = "known"
UNREADABLE = "unreadable"
NOT_SIGNED = "not-signed"
FULL = "mempool-full"
TOO_LONG = "too-long"
NO_KEY = "no-key"
"""The office does not hold the key with which it would have to sign."""


def _no_note(_now: Micros, _entries: Iterable[SignedTransaction]) -> SignedTransaction | None:
    return None


class Mempool:
    """The uncommitted entries that one office knows, oldest first.

    `settled` is the set of committed entries, if the caller already maintains one.
    """

    __slots__ = (
        "_capacity",
        "_early",
        "_keys",
        "_me",
        "_noted_day",
        "_own",
        "_own_key_verified",
        "_own_settled_set",
        "_ready",
        "_settled",
        "_verifier",
        "_waiting",
        "newest_committed_since",
        "note_for",
    )

    def __init__(
        self,
        me: OfficeId,
        verifier: Verifier,
        capacity: int = CAPACITY,
        keys: KeyRegistry | None = None,
        settled: Container[Digest] | None = None,
    ) -> None:
        self._me = me
        self._keys = keys or KeyRegistry(KeyHistory("", {}))
        self._verifier = verifier
        self._capacity = capacity
        self._waiting: dict[Digest, tuple[Micros, SignedTransaction]] = {}
        """Entries with the moment of their admission, the oldest first."""
        self._own: dict[Digest, SignedTransaction] = {}
        """The waiting entries of this office, so that a retransmission need not scan all others."""
        self._ready: dict[Digest, SignedTransaction] = {}
        self._early: dict[Digest, SignedTransaction] = {}
        own = DigestSet()
        self._own_settled_set = own if settled is None else None
        self._settled: Container[Digest] = own if settled is None else settled
        self._own_key_verified = False
        """True once the verifier has accepted a signature of this office."""
        self.newest_committed_since: Micros | None = None
        """The latest admission among the entries committed since a reader set this to None."""
        self.note_for: Callable[[Micros, Iterable[SignedTransaction]], SignedTransaction | None] = _no_note
        """Gives the note of the day that a batch of these entries must begin with, if any (`new_day`)."""
        self._noted_day = 0
        """The day of a note that filled the last batch alone. Its entry follows in the next, without another."""

    def __len__(self) -> int:
        return len(self._waiting)

    def admit(self, now: Micros, entry: SignedTransaction, *, is_proven: bool = False) -> str:
        """Add an entry. Returns NEW, KNOWN, or the reason for refusal, such as TOO_LONG or a key fault."""
        name = entry.digest
        if name in self._waiting or name in self._settled:
            return KNOWN
        if len(entry.body) > MOST_BODY_BYTES:
            return TOO_LONG
        fault = "" if is_proven else _fault_of(entry, self._verifier)
        if not (is_proven or fault):
            content = entry.content
            # Inlined for speed: nearly every entry is about a right, and no key has changed.
            if not (self._keys.event_keys_unchanged and type(content) is Transaction and content.kind not in KEY_VERBS):
                fault = self._fault_of_key(entry)
        if fault:
            if fault == KEY_UNKNOWN:
                self._early[name] = entry
                if len(self._early) > MOST_EARLY:
                    del self._early[next(iter(self._early))]
            return fault
        if len(self._waiting) >= self._capacity:
            return FULL
        self._waiting[name] = (now, entry)
        self._ready[name] = entry
        if entry.content.office == self._me:
            self._own[name] = entry
        return NEW

    def admit_own(self, now: Micros, entry: SignedTransaction) -> str:
        """Add an entry that this office just signed. Returns the same as `admit`.

        Only the first signature is verified, because the consortium may list another key. Verifying every one would
        cost more than signing.
        """
        result = self.admit(now, entry, is_proven=self._own_key_verified)
        self._own_key_verified = self._own_key_verified or result == NEW
        return result

    def settle(self, batch: Batch) -> None:
        """Remove the entries of a committed batch."""
        entries: Iterable[SignedTransaction] = batch.entries
        if self._own_settled_set is None and len(self._waiting) + _FEW < len(batch.entries):
            entries = [entry for name, (_, entry) in self._waiting.items() if name in batch.entry_digests]
            self.newest_committed_since = _NEVER_ADMITTED[0]
        for entry in entries:
            name = entry.digest
            if self._own_settled_set is not None:
                self._own_settled_set.add(name)
            since, _ = self._waiting.pop(name, _NEVER_ADMITTED)
            self._ready.pop(name, None)
            self._own.pop(name, None)
            if self.newest_committed_since is None or since > self.newest_committed_since:
                self.newest_committed_since = since

    def drop_invalid(self) -> tuple[tuple[SignedTransaction, str], ...]:
        """Remove the entries whose key is no longer valid. Returns each with the reason."""
        faults = ((entry, self._fault_of_key(entry)) for _, entry in self._waiting.values())
        gone = tuple((entry, fault) for entry, fault in faults if fault)
        for entry, _ in gone:
            del self._waiting[entry.digest]
            self._ready.pop(entry.digest, None)
            self._own.pop(entry.digest, None)
        return gone

    def admit_early(self, now: Micros) -> bool:
        """After a change of keys, add the entries that arrived before their key was known. True if there were any."""
        early, self._early = self._early, {}
        return [self.admit(now, entry) for entry in early.values()].count(NEW) > 0

    def is_settled(self, entry: SignedTransaction) -> bool:
        """True when a block with this entry is committed here."""
        return entry.digest in self._settled

    def still_waiting(self, entry: SignedTransaction) -> bool:
        """True until a block with this entry is committed here."""
        return entry.digest in self._waiting

    def is_waiting(self, entry: SignedTransaction) -> bool:
        """True if the entry is admitted and not committed."""
        return entry.digest in self._waiting

    def waiting_since(self, entry: SignedTransaction) -> Micros:
        """When this waiting entry was admitted."""
        return self._waiting[entry.digest][0]

    def oldest_own(self) -> SignedTransaction | None:
        """The first of `own`; None if there is none."""
        return next(iter(self._own.values()), None)

    def own(self) -> tuple[SignedTransaction, ...]:
        """Return this office's own uncommitted entries and those it adopted, oldest first."""
        return tuple(self._own.values())

    # ---- consensus.core.Pending ------------------------------------------------------------------

    def next_batch(self, now: Micros, limit: int) -> Batch | None:
        """Batch the oldest unproposed entries, at most `limit` and `BATCH_BYTES`; None if there are none."""
        ready = self._ready
        if not ready:
            return None
        note = self.note_for(now, islice(ready.values(), limit))
        first = () if note is None or note.content.legal_date == self._noted_day else (note,)
        names, room = [], BATCH_BYTES - sum(len(one.body) + _OVERHEAD_BYTES for one in first)
        for name, entry in islice(ready.items(), limit - len(first)):
            room -= len(entry.body) + _OVERHEAD_BYTES
            if room < 0:
                break
            names.append(name)
        self._noted_day = first[0].content.legal_date if first and not names else 0
        return Batch(self._me, now, (*first, *map(ready.pop, names)))

    def hand_out(self, batch: Batch) -> None:
        """Mark the entries of this batch as proposed."""
        for entry in batch.entries:
            self._ready.pop(entry.digest, None)

    def take_back(self) -> None:
        """Mark all uncommitted entries as unproposed."""
        self._noted_day = 0
        if len(self._ready) < len(self._waiting):
            self._ready = {name: entry for name, (_, entry) in self._waiting.items()}

    def adopt(self, batch: Batch) -> None:
        """Admit the entries of a dropped block at a start, and pass them on like this office's own."""
        for entry in batch.entries:
            if self.admit(0, entry) == NEW:
                self._own[entry.digest] = entry

    def oldest_since(self) -> Micros | None:
        """When the oldest waiting entry was admitted; None when nothing waits."""
        for since, _ in self._waiting.values():
            return since
        return None

    def acceptable(self, batch: Batch, height: Height) -> bool:
        """True if every entry decodes and is signed by its office with a key that is valid at this height."""
        verifier = None
        for entry in batch.entries:
            known = self._waiting.get(entry.digest)
            if known is not None and known[1].signature == entry.signature:
                continue
            verifier = verifier or self._verifier.about(height)
            if _fault_of(entry, verifier):
                return False
        return True

    def _fault_of_key(self, entry: SignedTransaction) -> str:
        """Why a readable entry would be refused on account of a key."""
        keys, content = self._keys, entry.content
        fault = keys.fault_now(content)
        if content.kind not in KEY_VERBS:
            return fault
        try:
            signed = change_of_act(decode_key_act(content.kind, content.payload))
        except EncodingError:
            return UNREADABLE
        _, reason = keys.judge(signed, keys.height + 1)
        if reason == "no-such-key" and not fault:
            # The change that adds that key may be pending too. Execution checks both in ledger order.
            return ""
        return reason or ("" if brings_its_key(content, signed) else fault)


def _fault_of(entry: SignedTransaction, verifier: Verifier) -> str:
    try:
        signed = is_signed_by_its_office(entry, verifier)
    except EncodingError:
        return UNREADABLE
    return "" if signed else NOT_SIGNED
