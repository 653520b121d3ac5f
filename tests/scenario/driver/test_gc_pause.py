"""Garbage collection is disabled during a run and does not scan its survivors."""

import gc
import sys
import weakref

import pytest

from ipchain.scenario.driver import gc_pause
from ipchain.scenario.driver.gc_pause import LastCollection, gc_deferred, gc_disabled, gc_reduced


class Cycle:
    """A reference cycle, which only the collector can free."""

    def __init__(self):
        self.self = self


def test_the_collector_rests_inside_and_goes_on_afterwards():
    with gc_disabled():
        assert not gc.isenabled()
    assert gc.isenabled()


def test_a_collector_that_was_off_stays_off():
    gc.disable()
    try:
        with gc_disabled():
            pass
        assert not gc.isenabled()
    finally:
        gc.enable()


def test_it_goes_on_after_an_error_too():
    with pytest.raises(KeyboardInterrupt), gc_disabled():
        raise KeyboardInterrupt
    assert gc.isenabled()


@pytest.fixture
def last_search(monkeypatch):
    """As if garbage had just been looked for, whatever other tests have left in this process."""
    just_now = LastCollection(sys.getallocatedblocks())
    monkeypatch.setattr(gc_pause, "_last_collection", just_now)
    return just_now


def test_existing_objects_are_scanned_once_and_not_before_every_run(last_search, monkeypatch):
    """With a notebook's libraries loaded, a full collection takes as long as a small run."""
    last_search.allocated_blocks = 0
    monkeypatch.setattr(gc_pause, "MAX_NEW_BLOCKS", 10_000)
    loaded = [[] for _ in range(2 * gc_pause.MAX_NEW_BLOCKS)]
    with gc_disabled():
        assert last_search.allocated_blocks > len(loaded)
    searches = gc.get_stats()[2]["collections"]
    with gc_disabled():
        pass
    assert gc.get_stats()[2]["collections"] == searches


def test_a_run_of_a_campaign_is_freed_at_its_end_without_a_full_collection(last_search):
    @gc_deferred()
    def run():
        with gc_disabled():
            return weakref.ref(Cycle())

    searches = gc.get_stats()[2]["collections"]
    assert run()() is None
    assert gc.get_stats()[2]["collections"] == searches
    assert gc.isenabled()


def test_a_node_collects_new_objects_but_not_those_from_before_its_start():
    before, there = gc.get_threshold(), [[]]
    with gc_reduced():
        assert gc.isenabled()
        assert gc.get_threshold()[0] > before[0]
        searched = {id(one) for one in gc.get_objects()}
        assert id(there) not in searched
        left = weakref.ref(Cycle())
        gc.collect()
        assert left() is None
    assert gc.get_threshold() == before
    assert gc.get_freeze_count() == 0
