"""Disable cyclic garbage collection during a run, and reduce it in long-running nodes.

A run allocates millions of small objects and almost no cycles; collecting would take a third of its time. The survivors
move straight to the oldest generation, which saves another 5 %. Garbage of earlier runs is collected before a run, but
only if memory has grown: in a notebook or test suite a full collection takes as long as a small run. Campaigns keep
nothing of a run, and free each one at its end.

A node runs for months and needs the collector. It freezes the objects of the loaded program, because scanning them
takes a quarter of the time of an office under load.
"""

import gc
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Final

from msgspec import Struct

MAX_NEW_BLOCKS: Final = 500_000
"""Growth in allocated blocks that triggers a collection before a run. Counting blocks is cheap."""

YOUNG_THRESHOLD: Final = 10_000
"""Net allocations between two collections of the youngest generation. Python's default is 700."""


class LastCollection(Struct):
    """The number of memory blocks that were allocated after the last full garbage collection."""

    allocated_blocks: int = 0

    def has_memory_grown(self) -> bool:
        """Return whether memory has grown enough. The extra quarter keeps the cost linear when results are kept."""
        return sys.getallocatedblocks() > self.allocated_blocks + self.allocated_blocks // 4 + MAX_NEW_BLOCKS


_last_collection: Final = LastCollection()


def collect_if_grown() -> None:
    """Collect the garbage of earlier runs, if memory has grown enough since the last collection."""
    if not _last_collection.allocated_blocks:
        _last_collection.allocated_blocks = sys.getallocatedblocks()  # the first run finds only the program
    elif _last_collection.has_memory_grown():
        gc.collect()
        _last_collection.allocated_blocks = sys.getallocatedblocks()


@contextmanager
def gc_disabled() -> Iterator[None]:
    """Collect the garbage of earlier runs if there is much, then pause the collector."""
    collect_if_grown()
    with gc_paused():
        yield


@contextmanager
def gc_paused() -> Iterator[None]:
    """Disable the collector, and restore its state afterwards. Reading a long trace would make it scan the trace."""
    was_enabled = gc.isenabled()
    gc.disable()
    try:
        yield
    finally:
        if was_enabled:
            # This moves all objects to the oldest generation without scanning them.
            gc.freeze()
            gc.unfreeze()
            gc.enable()


@contextmanager
def gc_deferred() -> Iterator[None]:
    """Pause the collector, then free the objects created meanwhile, without scanning any older object."""
    with gc_paused():
        yield
        gc.collect(0)


@contextmanager
def gc_reduced() -> Iterator[None]:
    """Exclude existing objects from collection, and collect new ones less often."""
    old_thresholds = gc.get_threshold()
    gc.freeze()
    gc.set_threshold(YOUNG_THRESHOLD, *old_thresholds[1:])
    try:
        yield
    finally:
        gc.set_threshold(*old_thresholds)
        gc.unfreeze()
