"""The search for garbage rests while a run goes on.

A run makes millions of small objects and next to no cycles: looking for cycles would cost a third of it. Nearly
all that is left afterwards is alive, so it counts as old at once: searched as young, it would cost another
twentieth. What earlier runs left among the old is collected before the next one, when much has come since the last
search. What is loaded beside the program does not count: with the libraries of a notebook or of a test suite in memory,
a search takes as long as a small run, and finds nothing.

An office that lives for months cannot do without the search. But what the program itself consists of, some hundred
thousand objects, is no garbage. To look at it again and again cost a real office under load a quarter of its time.
"""

import gc
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from typing import Final

NEW_BLOCKS_AT_MOST: Final = 500_000
"""Blocks of memory that may come into use before garbage of earlier runs is looked for. To count them takes no time."""

YOUNG_THRESHOLD: Final = 10_000
"""Objects that come, less those that go, until the young ones are searched. Python's own figure is 700."""


@dataclass(slots=True)
class LastCollection:
    """`left`: the blocks that were still in use after it."""

    left: int = 0

    def is_long_ago(self) -> bool:
        """True when much has come since, and a quarter more than was left: else kept results would cost ever more."""
        return sys.getallocatedblocks() > self.left + self.left // 4 + NEW_BLOCKS_AT_MOST


_last_collection: Final = LastCollection()


@contextmanager
def gc_disabled() -> Iterator[None]:
    """No search inside; afterwards searches go on if they went on before."""
    was_on = gc.isenabled()
    if _last_collection.is_long_ago():
        gc.collect()
        _last_collection.left = sys.getallocatedblocks()
    gc.disable()
    try:
        yield
    finally:
        # Frozen and thawed, everything young has become old without being searched.
        gc.freeze()
        gc.unfreeze()
        if was_on:
            gc.enable()


@contextmanager
def gc_reduced() -> Iterator[None]:
    """For a process that goes on for long: what is there now is never searched, and what comes, more seldom."""
    before = gc.get_threshold()
    gc.collect()
    gc.freeze()
    gc.set_threshold(YOUNG_THRESHOLD, *before[1:])
    try:
        yield
    finally:
        gc.set_threshold(*before)
        gc.unfreeze()
