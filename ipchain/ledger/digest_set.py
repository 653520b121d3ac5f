"""A compact, append-only set of digests: 33 bytes each, where a Python set takes 130.

The newest digests are in an ordinary set. The others are concatenated in buckets, chosen by their first bits. Digests
are uniform, so buckets have similar lengths. Full buckets are split in sixteen, so few digests move more than once.
"""

from typing import Final

from ipchain.foundation.names import Digest

MAX_UNPACKED_DIGESTS: Final = 128
"""The capacity of the ordinary set."""

_DIGEST_BYTES: Final = 32
_SPLIT_BITS: Final = 4
_MAX_MEAN_BUCKET_SIZE: Final = 64
"""All buckets are split when their mean number of digests exceeds this."""


class DigestSet:
    """A set of SHA-256 digests, optimised for lookups."""

    __slots__ = ("_buckets", "_last_miss", "_newest", "_packed_count", "_prefix_bits")

    def __init__(self) -> None:
        self._newest: set[Digest] = set()
        self._prefix_bits = 0
        """The number of leading bits that select a bucket."""
        self._buckets: list[bytes] = [b""]
        self._packed_count = 0
        """The number of digests in the buckets."""
        self._last_miss: object = None
        """The last digest that was not found. It is usually added next."""

    def __contains__(self, digest: object) -> bool:
        if digest in self._newest:
            return True
        if self._packed_count > 0 and isinstance(digest, bytes) and self._is_packed(digest):
            return True
        self._last_miss = digest
        return False

    def __len__(self) -> int:
        return self._packed_count + len(self._newest)

    def add(self, digest: Digest) -> None:
        """Add a digest."""
        if digest is not self._last_miss and digest in self:
            return
        self._last_miss = None
        self._newest.add(digest)
        if len(self._newest) >= MAX_UNPACKED_DIGESTS:
            self._pack()

    def _is_packed(self, digest: bytes) -> bool:
        bucket = self._buckets[int.from_bytes(digest[:4], "big") >> (32 - self._prefix_bits)]
        offset = bucket.find(digest)
        while offset % _DIGEST_BYTES and offset > 0:  # a match that straddles two digests
            offset = bucket.find(digest, offset + 1)
        return offset >= 0

    def _pack(self) -> None:
        """Move the newest digests into their buckets."""
        self._packed_count += len(self._newest)
        while self._packed_count > _MAX_MEAN_BUCKET_SIZE << self._prefix_bits:
            self._split()
        shift = 32 - self._prefix_bits
        for digest in self._newest:
            self._buckets[int.from_bytes(digest[:4], "big") >> shift] += digest
        self._newest.clear()

    def _split(self) -> None:
        """Split each bucket into adjacent ones by using more leading bits."""
        self._prefix_bits += _SPLIT_BITS
        shift = 32 - self._prefix_bits
        mask = (1 << _SPLIT_BITS) - 1
        buckets: list[bytes] = []
        for bucket in self._buckets:
            parts: list[list[bytes]] = [[] for _ in range(mask + 1)]
            for offset in range(0, len(bucket), _DIGEST_BYTES):
                index = (int.from_bytes(bucket[offset : offset + 4], "big") >> shift) & mask
                parts[index].append(bucket[offset : offset + _DIGEST_BYTES])
            buckets += map(b"".join, parts)
        self._buckets = buckets
