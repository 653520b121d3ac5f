"""Group commit of an office's records.

A sync takes a hundred times longer than handling an input. While one group is written, the office continues and its
next records form the next group; the host holds back the outputs that depend on them.

`StoreWriter` writes to a real store. `MemoryWriter` imitates a disk and loses unsynced records in a crash.
"""

import asyncio
from collections.abc import Callable, Sequence
from concurrent.futures import Future, ThreadPoolExecutor
from typing import Protocol

from ipchain.consensus.core import Record
from ipchain.foundation.names import Micros
from ipchain.node.clock import RunClock
from ipchain.node.storage.ledger_reader import StoredLedger
from ipchain.node.storage.store import Store
from ipchain.office.recovery.record_kinds import encode_for_store

OnWritten = Callable[[BaseException | None], None]
"""Called on the host's loop when a group is durable, or with the error, after which nothing may be sent."""


class RecordWriter(Protocol):
    """Makes records durable, one group at a time."""

    def write(self, records: Sequence[Record], written: OnWritten) -> None:
        """Make all of these durable, in order, and call `written`. Not called again before that."""
        ...


class MemoryWriter:
    """A disk in memory: survives a crash of its office, not of the process. A sync takes `sync_us`.

    A sync that ends while the office is paused counts only when it resumes, because the office cannot rely on it
    earlier.
    """

    __slots__ = (
        "_clock",
        "_deferred_sync",
        "_is_paused",
        "_pending_sync",
        "_sync_us",
        "durable_records",
        "on_disk_full",
    )

    def __init__(self, clock: RunClock, sync_us: Micros) -> None:
        self._clock = clock
        self._sync_us = sync_us
        self._pending_sync: asyncio.TimerHandle | None = None
        self._is_paused = False
        self._deferred_sync: Callable[[], None] | None = None
        self.durable_records: list[Record] = []
        self.on_disk_full: Callable[[], None] | None = None
        """Called instead of writing while the disk is full."""

    def write(self, records: Sequence[Record], written: OnWritten) -> None:
        """Make the records durable after one sync. On a full disk `written` is never called."""
        if self.on_disk_full is not None:
            # Deferred, because the callback stops the calling office.
            asyncio.get_running_loop().call_soon(self.on_disk_full)
            return
        if not self._sync_us:
            self.durable_records += records
            written(None)
            return

        def finish_sync() -> None:
            if self._is_paused:
                self._deferred_sync = finish_sync
                return
            self._pending_sync = None
            self.durable_records += records
            written(None)

        self._pending_sync = asyncio.get_running_loop().call_later(self._clock.real_s(self._sync_us), finish_sync)

    def pause(self) -> None:
        """Hold back finished syncs."""
        self._is_paused = True

    def resume(self) -> None:
        """Report a sync that finished during the pause."""
        self._is_paused = False
        deferred_sync, self._deferred_sync = self._deferred_sync, None
        if deferred_sync is not None:
            deferred_sync()

    def crash(self) -> None:
        """Lose the group that is being written."""
        if self._pending_sync is not None:
            self._pending_sync.cancel()
            self._pending_sync = None
        self._deferred_sync = None


class StoreWriter:
    """Writes to the store of a node. Only `thread`, which opened the store, may use it.

    `ledger` is told of every durable block, so that the office can drop it from memory.
    """

    __slots__ = ("_ledger", "_store", "_thread")

    def __init__(self, store: Store, thread: ThreadPoolExecutor, ledger: StoredLedger | None = None) -> None:
        self._store = store
        self._thread = thread
        self._ledger = ledger

    def write(self, records: Sequence[Record], written: OnWritten) -> None:
        """Write and sync in the store's thread, then call `written` on this one."""
        loop = asyncio.get_running_loop()

        def notify_loop(done: Future[None]) -> None:
            loop.call_soon_threadsafe(written, done.exception())

        self._thread.submit(self._append, records).add_done_callback(notify_loop)

    def _append(self, records: Sequence[Record]) -> None:
        last_position = self._store.record_count
        self._store.append([encode_for_store(record) for record in records])
        if self._ledger is not None:
            self._ledger.index_blocks(last_position, records)
