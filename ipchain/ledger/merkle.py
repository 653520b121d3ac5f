"""Merkle tree heads and membership proofs (RFC 6962, section 2.1).

Leaves and inner nodes are hashed with different prefixes, and an unpaired node is carried up, not duplicated. So a
node can never pass for a leaf, nor one list of entries for another.
"""

import hashlib
from collections.abc import Sequence

from ipchain.foundation.names import Digest

_LEAF = b"\x00"
_NODE = b"\x01"


def compute_merkle_root(leaves: Sequence[bytes]) -> Digest:
    """Compute the 32-byte Merkle tree head of the list. For an empty list it is the hash of the empty string."""
    if not leaves:
        return Digest(hashlib.sha256(b"").digest())
    row = [_hash_leaf(leaf) for leaf in leaves]
    while len(row) > 1:
        paired = [_hash_node(row[i], row[i + 1]) for i in range(0, len(row) - 1, 2)]
        if len(row) % 2:
            paired.append(row[-1])
        row = paired
    return row[0]


def compute_audit_path(leaves: Sequence[bytes], index: int) -> tuple[Digest, ...]:
    """Compute the audit path of leaf `index`, lowest sibling first; 0 <= index < len(leaves)."""
    assert 0 <= index < len(leaves), (index, len(leaves))
    path: list[Digest] = []
    row = [_hash_leaf(leaf) for leaf in leaves]
    while len(row) > 1:
        sibling = index ^ 1
        if sibling < len(row):
            path.append(row[sibling])
        paired = [_hash_node(row[i], row[i + 1]) for i in range(0, len(row) - 1, 2)]
        if len(row) % 2:
            paired.append(row[-1])
        row = paired
        index //= 2
    return tuple(path)


def verify_audit_path(leaf: bytes, index: int, count: int, path: Sequence[bytes], head: bytes) -> bool:
    """Return whether the path proves that `leaf` is at `index` among the `count` leaves under `head`."""
    if not 0 <= index < count:
        return False
    node = _hash_leaf(leaf)
    last_index = count - 1
    siblings = iter(path)
    while last_index > 0:
        if index % 2 or index < last_index:
            sibling = next(siblings, None)
            if sibling is None:
                return False
            node = _hash_node(sibling, node) if index % 2 else _hash_node(node, sibling)
        index //= 2
        last_index //= 2
    return next(siblings, None) is None and node == head


class MerkleLog:
    """An append-only Merkle tree. The head and the audit paths of any earlier size take logarithmic work."""

    __slots__ = ("_rows",)

    def __init__(self) -> None:
        self._rows: list[list[Digest]] = [[]]
        """Row r has the heads of the complete subtrees of 2**r leaves."""

    def append(self, leaf: bytes) -> None:
        """Add a leaf at the end."""
        node = _hash_leaf(leaf)
        for row in self._rows:
            row.append(node)
            if len(row) % 2:
                return
            node = _hash_node(row[-2], row[-1])
        self._rows.append([node])

    def compute_root(self, size: int) -> Digest:
        """Return the head of the first `size` leaves; size >= 1."""
        return self._compute_subtree_head(0, size)

    def compute_audit_path(self, index: int, size: int) -> tuple[Digest, ...]:
        """Return the audit path of leaf `index` among the first `size` leaves, lowest sibling first."""
        assert 0 <= index < size <= len(self._rows[0]), (index, size)
        path: list[Digest] = []
        start, end = 0, size
        while end - start > 1:
            # The left subtree is the largest power of two that is smaller than the range.
            middle = start + (1 << ((end - start - 1).bit_length() - 1))
            if index < middle:
                path.append(self._compute_subtree_head(middle, end))
                end = middle
            else:
                path.append(self._compute_subtree_head(start, middle))
                start = middle
        return tuple(reversed(path))

    def _compute_subtree_head(self, start: int, end: int) -> Digest:
        """Return the head of the leaves from `start` up to but excluding `end`."""
        row = (end - start).bit_length() - 1
        left = self._rows[row][start >> row]
        middle = start + (1 << row)
        return left if middle == end else _hash_node(left, self._compute_subtree_head(middle, end))


def _hash_leaf(leaf: bytes) -> Digest:
    return Digest(hashlib.sha256(_LEAF + leaf).digest())


def _hash_node(left: bytes, right: bytes) -> Digest:
    return Digest(hashlib.sha256(_NODE + left + right).digest())
