"""Caches the deltas of entries and of whole blocks, as a wrapper around the `Executor`.

In a simulation, every office executes the same entries. The first to do so caches the result for the others.
"""

from collections.abc import Sequence
from typing import Final

from msgspec import Struct

from ipchain.foundation.names import Digest, Height
from ipchain.ledger.block import Batch
from ipchain.ledger.executed_entries import ExecutedEntries
from ipchain.ledger.transaction import SignedTransaction
from ipchain.rights.records.receipt import Receipt
from ipchain.rights.replica.delta import Delta, Execution, SharedIndexes
from ipchain.rights.replica.executor import Executor
from ipchain.rights.replica.shared_acts import SharedActs
from ipchain.rights.replica.store import RegisterStore

MIN_OFFICES_TO_CACHE_BLOCKS: Final = 8
"""From this many offices on, the results of whole blocks are cached. For fewer, that costs more time than it saves."""


class CachedBlock(Struct, frozen=True):
    """The receipts of a block, and the deltas of its entries merged into one."""

    receipts: Sequence[Receipt]
    delta: Delta


ExecutionKey = tuple[Digest, Height, int, Digest, int]
"""(root before, height, index, entry, latest day): everything that an execution depends on.

The key of a whole block has a negative index, and the root of the block's entries in place of an entry.
"""

ExecutionCache = dict[ExecutionKey, Execution | CachedBlock]
"""A cache of executions that the offices of one simulation share.

Execution is pure and the root covers the whole history, so equal keys give equal results.
"""


class CachingExecutor:
    """Applies the delta that another office has computed, or else lets the executor compute it."""

    __slots__ = ("_cache", "_executor", "_store")

    def __init__(self, executor: Executor, store: RegisterStore, cache: ExecutionCache) -> None:
        self._executor = executor
        self._store = store
        self._cache = cache

    def execute(self, height: Height, index: int, entry: SignedTransaction, max_legal_date: int) -> Execution:
        """Execute one entry. A repeated one is not cached."""
        if entry.digest in self._store.executed_entries:
            return self._executor.execute(height, index, entry, max_legal_date)

        key = (self._store.root, height, index, entry.digest, max_legal_date)
        execution = self._cache.get(key)
        if isinstance(execution, Execution):
            self._store.apply(execution.delta)
        else:
            execution = self._cache[key] = self._executor.execute(height, index, entry, max_legal_date)
        return execution

    def execute_block(self, height: Height, batch: Batch, first: int, max_legal_date: int) -> Sequence[Receipt]:
        """Execute the batch's entries from the index `first` on, in order, and return a receipt for each."""
        caches_block = self._store.shares_indexes and len(batch.entries) > first
        key = _build_block_key(self._store.root, height, batch, first, max_legal_date) if caches_block else None
        if key and isinstance(block := self._cache.get(key), CachedBlock):
            self._store.apply(block.delta)
            return block.receipts

        receipts = []
        deltas = []
        for index, entry in enumerate(batch.entries[first:], first):
            execution = self.execute(height, index, entry, max_legal_date)
            receipts.append(execution.receipt)
            deltas.append(execution.delta)
        if key and not self._store.shared_records and all(map(_is_mergeable, deltas)):
            self._cache[key] = CachedBlock(receipts, self._merge(deltas))
        return receipts

    def has_cached_block(self, height: Height, batch: Batch, first: int, max_legal_date: int) -> bool:
        """Return whether another office has applied this batch and cached the result of the whole block."""
        if len(batch.entries) <= first:
            return False
        return _build_block_key(self._store.root, height, batch, first, max_legal_date) in self._cache

    def _merge(self, deltas: Sequence[Delta]) -> Delta:
        """Merge the deltas of the block that the store has just applied."""
        store = self._store
        assert isinstance(store.executed_entries, ExecutedEntries)
        assert isinstance(store.acts, SharedActs)
        signers = (delta.entry_number[0] for delta in deltas if delta.entry_number)
        names = (act.action.right for delta in deltas for act in delta.dealings if act.owners)
        indexes = SharedIndexes(
            shared_prefix_length=store.executed_entries.shared_prefix_length,
            entry_numbers={signer: store.entry_numbers[signer] for signer in signers},
            acts=store.acts.copy(),
            act_indexes={name: store.act_indexes[name] for name in names},
        )

        entries = tuple(entry for delta in deltas for entry in delta.entries)
        merged = Delta(today=store.today, root=store.root, entries=entries, shared_indexes=indexes)
        for delta in deltas:
            merged.rights |= delta.rights
            merged.title_changed_at |= delta.title_changed_at
            for name, offices in delta.awaiting.items():
                merged.awaiting.pop(name, None)  # the index is in order of the last change
                merged.awaiting[name] = offices
        return merged


def _build_block_key(root: Digest, height: Height, batch: Batch, first: int, max_legal_date: int) -> ExecutionKey:
    return (root, height, -1 - first, batch.entries_root, max_legal_date)


def _is_mergeable(delta: Delta) -> bool:
    """Return whether the entry is new, and changed only what `CachingExecutor._merge` covers."""
    changes_other_indexes = delta.searchable_rights or delta.dependants or delta.right_numbers or delta.refused_requests
    changes_deposits = delta.confidential_entries or delta.deposits or delta.refused_deposit
    return bool(delta.entries) and not changes_other_indexes and not changes_deposits
