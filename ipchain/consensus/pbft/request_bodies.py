"""Stores request bodies (batches) by digest until a stable checkpoint covers them.

View changes carry digests only (PBFT paper, section 4.4, footnote on bodies sent separately). This replica or a peer
may need an accepted body again in a later view, so it is stored alongside later ones.
Bounded: at most `MOST_PER_SEQUENCE` bodies for each sequence of the window.
"""

from typing import Final

from ipchain.consensus.core import History
from ipchain.consensus.pbft.committee import Committee
from ipchain.foundation.names import Digest, OfficeId
from ipchain.ledger.block import Batch

MOST_PER_SEQUENCE: Final = 4


def null_request(primary: OfficeId) -> Batch:
    """Return the empty batch with which a new primary fills a gap (section 4.4).

    It has no timestamp, so that all replicas compute the same bytes.
    """
    return Batch(primary, 0, ())


class RequestBodies:
    """Bodies by sequence and digest. Null requests and the ledger's batches are always available."""

    __slots__ = ("_by_sequence", "_history", "_null_requests")

    def __init__(self, committee: Committee, history: History) -> None:
        self._by_sequence: dict[int, dict[Digest, Batch]] = {}
        self._history = history
        self._null_requests: dict[Digest, Batch] = {}
        for office in committee.offices:
            batch = null_request(office)
            self._null_requests[batch.digest] = batch

    def keep(self, sequence: int, batch: Batch, prepared: Digest | None) -> None:
        """Store a body. If there are too many, evict the oldest one that does not have the `prepared` digest."""
        bodies = self._by_sequence.get(sequence)
        if bodies is None:
            self._by_sequence[sequence] = {batch.digest: batch}
            return
        bodies[batch.digest] = batch
        if len(bodies) > MOST_PER_SEQUENCE:
            oldest = next(digest for digest in bodies if digest not in {prepared, batch.digest})
            del bodies[oldest]

    def find(self, sequence: int, digest: Digest) -> Batch | None:
        """Return the body with this digest, or None if this office does not have it."""
        batch = self._by_sequence.get(sequence, {}).get(digest) or self._null_requests.get(digest)
        if batch is None and 1 <= sequence <= self._history.height:
            decided, _ = self._history.decision(sequence)
            if decided.digest == digest:
                return decided
        return batch

    def drop_up_to(self, low: int) -> None:
        """Drop the bodies that a stable checkpoint covers; the ledger has them."""
        for sequence in [sequence for sequence in self._by_sequence if sequence <= low]:
            del self._by_sequence[sequence]

    def __len__(self) -> int:
        return sum(len(bodies) for bodies in self._by_sequence.values())
