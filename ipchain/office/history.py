"""An office's committed blocks and their proofs, for restarts and for peers that catch up.

`DecidedBlocks` implements `consensus.core.History`. With an `Archive` it evicts older durable blocks from memory and
reads them back on demand. `CoreRecords` selects the consensus core's records from a disk.

Not here: reading an archive (`ipchain.node.storage.ledger_reader`).
"""

from array import array
from collections import deque
from collections.abc import Sequence
from typing import Final, Protocol, overload

from msgspec import Struct

from ipchain.consensus.core import Proof, Record
from ipchain.errors import invariant
from ipchain.foundation.names import Digest, Height
from ipchain.ledger.block import Batch, Block
from ipchain.ledger.chain import BlockCache, Chain
from ipchain.office.messages import BlockRecord

MIN_ENTRIES_IN_MEMORY: Final = 256
"""With an archive, between this many entries and twice as many stay in memory. Each block counts as one more."""

MIN_BLOCKS_IN_MEMORY: Final = 64
"""At least this many blocks stay in memory, so that a peer that is slightly behind causes no disk reads."""


class Archive(Protocol):
    """A durable copy of an office's ledger."""

    @property
    def height(self) -> Height:
        """The archive has all blocks up to this height, with their proofs."""
        ...

    def read(self, height: Height) -> BlockRecord:
        """Read the block at this height."""
        ...


class DecidedBlocks:
    """The chain and the proof of each block."""

    __slots__ = ("_archive", "_entries_in_memory", "_proofs", "chain", "height")

    def __init__(self, built: BlockCache | None = None, archive: Archive | None = None) -> None:
        self.chain = Chain(built=built, older=self._read_archived_block)
        self.height: Height = 0
        """The height of the last committed block. Read-only."""
        self._archive = archive
        self._proofs: deque[Proof | None] = deque()
        """The proofs of the blocks in memory."""
        self._entries_in_memory = 0
        """The number of entries in memory, counted as for `MIN_ENTRIES_IN_MEMORY`; 0 without an archive."""

    def add(self, block: Block, proof: Struct | None) -> None:
        """Append a block that was read from disk, with its proof."""
        self.chain.append(block)
        self._store_proof(block, proof)
        invariant(self.chain.height == self.height, "history.proof-beside-block", height=self.chain.height)

    def extend(self, batch: Batch, state_root: Digest, proof: Struct | None) -> Block:
        """Build the next block from a decided batch and append it with its proof."""
        block = self.chain.extend(batch, state_root)
        self._store_proof(block, proof)
        return block

    def decision(self, height: Height) -> tuple[Batch, Proof | None]:
        """Return the batch and proof at a height; 1 <= height <= self.height."""
        depth = self.height - height
        if depth < len(self._proofs):
            return self.chain.get_block(height).batch, self._proofs[-1 - depth]
        record = self._read_archived_record(height)
        return record.batch, record.proof

    def _store_proof(self, block: Block, proof: Proof | None) -> None:
        """Store the newest block's proof, and evict old blocks if there are too many."""
        self.height = block.header.height
        self._proofs.append(proof)
        if self._archive is None:
            return
        self._entries_in_memory += _count_entries(block)
        if self._entries_in_memory > 2 * MIN_ENTRIES_IN_MEMORY and len(self._proofs) > 2 * MIN_BLOCKS_IN_MEMORY:
            self._evict(min(self._archive.height, self.height - 1))

    def _evict(self, max_height: Height) -> None:
        """Drop the oldest blocks from memory until the limits are met, but none above `max_height`."""
        height = self.height - len(self._proofs)
        while (
            self._entries_in_memory > MIN_ENTRIES_IN_MEMORY
            and len(self._proofs) > MIN_BLOCKS_IN_MEMORY
            and height < max_height
        ):
            height += 1
            self._entries_in_memory -= _count_entries(self.chain.get_block(height))
            self._proofs.popleft()
        self.chain.evict(height)

    def _read_archived_block(self, height: Height) -> Block:
        record = self._read_archived_record(height)
        return Block(record.header, record.batch)

    def _read_archived_record(self, height: Height) -> BlockRecord:
        assert self._archive is not None, height
        return self._archive.read(height)


def _count_entries(block: Block) -> int:
    """Count a block's entries, plus one for the block itself."""
    return 1 + len(block.batch.entries)


class CoreRecords(Sequence[Record]):
    """A lazy view of the consensus core's records on a disk, in write order. It is empty after `evict`."""

    __slots__ = ("_indexes", "_records")

    def __init__(self, records: Sequence[Record]) -> None:
        self._records = records
        self._indexes = array("Q")

    def add(self, index: int) -> None:
        """Include the disk's record at this index, counted from 0."""
        self._indexes.append(index)

    def evict(self) -> None:
        """Release the records once the core has replayed them."""
        self._records = ()
        self._indexes = array("Q")

    def __len__(self) -> int:
        return len(self._indexes)

    @overload
    def __getitem__(self, index: int) -> Record: ...

    @overload
    def __getitem__(self, index: slice) -> Sequence[Record]: ...

    def __getitem__(self, index: int | slice) -> Record | Sequence[Record]:
        if isinstance(index, slice):
            return [self._records[disk_index] for disk_index in self._indexes[index]]
        return self._records[self._indexes[index]]


def list_block_records(records: Sequence[Record]) -> tuple[BlockRecord, ...]:
    """Return the block records among the records of a disk."""
    return tuple(record for record in records if isinstance(record, BlockRecord))
