"""A simulated disk that keeps synced records and loses the others in a crash.

Records go into a cache and become durable together at the next sync. Scenarios with disk faults use `faulty_disk`.
"""

from typing import Literal

from ipchain.consensus.core import Record
from ipchain.foundation.names import Micros


class Disk:
    """The records of one office, oldest first. A sync takes `sync_us`; if that is 0, a record is durable at once."""

    __slots__ = ("_cache", "durable_records", "sync_us", "write_faults")

    def __init__(self, sync_us: Micros = 0) -> None:
        self.durable_records: list[Record] = []
        self._cache: list[Record] = []
        self.sync_us = sync_us
        self.write_faults: set[Literal["full", "failing", "lost"]] = set()
        """While there is any, a write crashes the office."""

    def write(self, record: Record) -> None:
        """Add a record to the cache. A crash before `sync` loses it."""
        self._cache.append(record)

    def begin_sync(self) -> Micros:
        """Return how long a sync takes that begins now."""
        return self.sync_us

    def sync(self) -> None:
        """Make the cached records durable, in the order of writing."""
        self.durable_records += self._cache
        self._cache.clear()

    def erase(self) -> None:
        """Replace the contents with an empty store."""
        self.durable_records = []
        self._cache = []

    def crash(self) -> int:
        """Discard the cache and return the number of lost records."""
        lost = len(self._cache)
        self._cache.clear()
        return lost
