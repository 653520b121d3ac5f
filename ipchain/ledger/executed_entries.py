"""The digests of the executed entries, kept once for all offices of a simulation that executed them in one order."""

from collections.abc import Sequence

from ipchain.names import Digest


class ExecutedEntries:
    """One office's set of digests. `order` is shared: it has the place of each digest, as the foremost office saw it.

    The office has the first `_count` of them. From where it deviates, it keeps a set of its own.
    """

    __slots__ = ("_count", "_order", "_own")

    def __init__(self, order: dict[Digest, int]) -> None:
        self._order = order
        self._count = 0
        self._own: set[Digest] = set()

    def __contains__(self, digest: object) -> bool:
        return self._order.get(digest, self._count) < self._count or digest in self._own  # type: ignore[call-overload]

    def __len__(self) -> int:
        return self._count + len(self._own)

    def add(self, digest: Digest) -> None:
        """Add a digest."""
        if not self._own and self._count == len(self._order):
            self._order.setdefault(digest, self._count)
        if not self._own and self._order.get(digest) == self._count:
            self._count += 1
        elif digest not in self:
            self._own.add(digest)

    def add_block(self, digests: Sequence[Digest], shared: int | None) -> None:
        """Add the new digests of a block. `shared` is that of an office which has added them to an equal set."""
        if shared == self._count + len(digests) and not self._own:
            self._count += len(digests)
        else:
            for digest in digests:
                self.add(digest)

    @property
    def shared(self) -> int | None:
        """How many digests of the shared order it has; None if it has others too."""
        return None if self._own else self._count
