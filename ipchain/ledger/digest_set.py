"""A compact, append-only set of digests: 33 bytes each, where a Python set takes 130.

The newest digests are in an ordinary set. The others are concatenated in buckets, chosen by their first bits. Digests
are uniform, so buckets have similar lengths. Full buckets are split in sixteen, so few digests move more than once.
"""

from typing import Final

from ipchain.names import Digest

NEWEST: Final = 128
"""The capacity of the ordinary set."""

_BYTES: Final = 32
_SPLIT_BITS: Final = 4
_FULL: Final = 64
"""Digests in a bucket, on average, at which all are split."""


class DigestSet:
    """A set of SHA-256 digests, optimised for lookups."""

    __slots__ = ("_bits", "_buckets", "_count", "_missed", "_newest")

    def __init__(self) -> None:
        self._newest: set[Digest] = set()
        self._bits = 0
        """The number of leading bits that select a bucket."""
        self._buckets: list[bytes] = [b""]
        self._count = 0
        """Digests in the buckets."""
        self._missed: object = None
        """The last digest that was not found. It is usually added next."""

    def __contains__(self, digest: object) -> bool:
        if digest in self._newest or (self._count > 0 and isinstance(digest, bytes) and self._is_packed(digest)):
            return True
        self._missed = digest
        return False

    def __len__(self) -> int:
        return self._count + len(self._newest)

    def add(self, digest: Digest) -> None:
        """Add a digest."""
        if digest is not self._missed and digest in self:
            return
        self._missed = None
        self._newest.add(digest)
        if len(self._newest) >= NEWEST:
            self._pack()

    def _is_packed(self, digest: bytes) -> bool:
        bucket = self._buckets[int.from_bytes(digest[:4], "big") >> (32 - self._bits)]
        at = bucket.find(digest)
        while at % _BYTES and at > 0:  # a match that straddles two digests
            at = bucket.find(digest, at + 1)
        return at >= 0

    def _pack(self) -> None:
        """Put the newest into their buckets."""
        self._count += len(self._newest)
        while self._count > _FULL << self._bits:
            self._split()
        beside = 32 - self._bits
        for digest in self._newest:
            self._buckets[int.from_bytes(digest[:4], "big") >> beside] += digest
        self._newest.clear()

    def _split(self) -> None:
        """Split each bucket into adjacent ones by using more leading bits."""
        self._bits += _SPLIT_BITS
        beside, last = 32 - self._bits, (1 << _SPLIT_BITS) - 1
        buckets: list[bytes] = []
        for bucket in self._buckets:
            parts: list[list[bytes]] = [[] for _ in range(last + 1)]
            for at in range(0, len(bucket), _BYTES):
                parts[int.from_bytes(bucket[at : at + 4], "big") >> beside & last].append(bucket[at : at + _BYTES])
            buckets += map(b"".join, parts)
        self._buckets = buckets
