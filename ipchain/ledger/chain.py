"""The chain of blocks: append, fork check and replay.

The owner may evict older blocks from memory if it supplies a function that reads them back.
"""

from collections.abc import Callable, Iterable, Iterator, Sequence
from typing import Protocol, TypeVar

from ipchain.errors import ForkDetected, InvariantViolation, invariant
from ipchain.ledger.block import GENESIS, Batch, Block, Header
from ipchain.names import Digest, Height, Micros

Receipt_co = TypeVar("Receipt_co", covariant=True)


class StateMachine(Protocol[Receipt_co]):
    """Executes blocks deterministically. It never rejects a block; a refused entry gets a receipt."""

    @property
    def root(self) -> Digest:
        """Digest of the state; equal roots mean equal states."""
        ...

    def apply(self, height: Height, batch: Batch) -> Sequence[Receipt_co]:
        """Execute the entries in order; one receipt each."""
        ...


BuiltBlocks = dict[tuple[Digest, Digest, Digest], Block]
"""A cache of blocks by (previous hash, batch digest, state root), which determine a block."""


def _no_archive(height: Height) -> Block:
    raise InvariantViolation("chain.let-go-without-copy", height=height)


class Chain:
    """The blocks of one office, from height 1 without a gap. `older` reads evicted blocks."""

    __slots__ = ("_blocks", "_built", "_first", "_older", "head")

    def __init__(
        self,
        blocks: Iterable[Block] = (),
        built: BuiltBlocks | None = None,
        older: Callable[[Height], Block] = _no_archive,
    ) -> None:
        self._blocks: list[Block] = []
        self._first: Height = 1
        """Height of the oldest block in memory. The newest block is never evicted."""
        self._older = older
        self._built = built
        self.head: Digest = GENESIS
        """Hash of the newest block."""
        for block in blocks:
            self.append(block)

    @property
    def height(self) -> Height:
        """Height of the newest block, 0 when empty."""
        return self._first - 1 + len(self._blocks)

    def next_time(self, batch: Batch) -> Micros:
        """The ledger time of the block this batch would become: it grows strictly, whatever a proposer's clock says."""
        earlier = self._blocks[-1].header.time if self._blocks else -1
        return batch.proposed_at if batch.proposed_at > earlier else earlier + 1

    def next_header(self, batch: Batch, state_root: Digest) -> Header:
        """The header this batch gets as next block."""
        return Header(
            height=self.height + 1,
            previous=self.head,
            batch=batch.digest,
            entries_root=batch.entries_root,
            entry_count=len(batch.entries),
            time=self.next_time(batch),
            state_root=state_root,
        )

    def extend(self, batch: Batch, state_root: Digest) -> Block:
        """Build the next block from this batch, append it and return it. Chains that share `built` share blocks."""
        parts = (self.head, batch.digest, state_root)
        block = None if self._built is None else self._built.get(parts)
        if block is None:
            block = Block(self.next_header(batch, state_root), batch)
            if self._built is not None:
                self._built[parts] = block
        self._blocks.append(block)
        self.head = block.header.digest
        return block

    def append(self, block: Block) -> None:
        """Add the next block. Raises ForkDetected when this height is taken by another one."""
        header = block.header
        if header.height <= self.height:
            held = self.at(header.height).header.digest
            if held != header.digest:
                raise ForkDetected(header.height, held.hex(), header.digest.hex())
            return
        invariant(header.height == self.height + 1, "chain.no-gap", height=header.height, held=self.height)
        if header.previous != self.head:
            raise ForkDetected(header.height - 1, self.head.hex(), header.previous.hex())
        invariant(
            header == self.next_header(block.batch, header.state_root),
            "chain.header-heads-batch",
            height=header.height,
            header=header.digest.hex(),
            batch=block.batch.digest.hex(),
        )
        self._blocks.append(block)
        self.head = header.digest

    def at(self, height: Height) -> Block:
        """The block at this height; 1 <= height <= self.height."""
        return self._blocks[height - self._first] if height >= self._first else self._older(height)

    def evict(self, up_to: Height) -> None:
        """Drop the blocks up to this height from memory; up_to < self.height."""
        invariant(up_to < self.height, "chain.holds-its-newest-block", up_to=up_to, height=self.height)
        if up_to >= self._first:
            del self._blocks[: up_to + 1 - self._first]
            self._first = up_to + 1

    def __iter__(self) -> Iterator[Block]:
        return map(self.at, range(1, self.height + 1))


def replay(blocks: Iterable[Block], machine: StateMachine[object]) -> None:
    """Execute every block again and check each state root."""
    for block in blocks:
        machine.apply(block.header.height, block.batch)
        invariant(
            machine.root == block.header.state_root,
            "ledger.replay-gives-the-same-root",
            height=block.header.height,
            recorded=block.header.state_root.hex(),
            replayed=machine.root.hex(),
        )
