"""The set of executed entries' digests, stored once for all simulated offices that executed them in the same order."""

from collections.abc import Sequence

from ipchain.foundation.names import Digest


class ExecutedEntries:
    """One office's set of digests, stored as a prefix of a sequence that all offices share.

    `order` maps each digest to its position in that sequence, and is extended by whichever office is furthest ahead.
    Once this office diverges from the sequence, it keeps its further digests in a private set.
    """

    __slots__ = ("_diverged", "_order", "_prefix_length")

    def __init__(self, order: dict[Digest, int]) -> None:
        self._order = order
        self._prefix_length = 0
        self._diverged: set[Digest] = set()

    def __contains__(self, digest: object) -> bool:
        # A digest that is not in the shared order gets a position just outside the prefix.
        position = self._order.get(digest, self._prefix_length)  # type: ignore[call-overload]
        return position < self._prefix_length or digest in self._diverged

    def __len__(self) -> int:
        return self._prefix_length + len(self._diverged)

    def add(self, digest: Digest) -> None:
        """Add a digest."""
        if not self._diverged and self._prefix_length == len(self._order):
            self._order.setdefault(digest, self._prefix_length)
        if not self._diverged and self._order.get(digest) == self._prefix_length:
            self._prefix_length += 1
        elif digest not in self:
            self._diverged.add(digest)

    def add_block(self, digests: Sequence[Digest], shared: int | None) -> None:
        """Add the new digests of a block.

        `shared` is the value of that property at an office that has already added them to an equal set. If it fits,
        only the prefix needs to grow.
        """
        if shared == self._prefix_length + len(digests) and not self._diverged:
            self._prefix_length += len(digests)
        else:
            for digest in digests:
                self.add(digest)

    @property
    def shared_prefix_length(self) -> int | None:
        """The length of this office's prefix of the shared order; None if it has diverged."""
        return None if self._diverged else self._prefix_length
