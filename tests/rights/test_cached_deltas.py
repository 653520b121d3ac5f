"""The execution cache keeps every delta, so a delta holds only what its entry changed."""

import tracemalloc

import pytest

from ipchain.rights.office_law.clauses import NEWEST_EDITION
from ipchain.rights.records.neighbours import Neighbours
from ipchain.rights.register import Registers
from ipchain.scenario.data.law_editions import load_profiles_under
from tests.support.rights.rights_harness import RightsHarness, sale


def measure_retained_bytes(dealing_count):
    """Measure what refused assignments of a shared right leave in memory. They change only its record."""
    harness = RightsHarness(load_profiles_under(NEWEST_EDITION, ("EM",))["EM"])
    neighbours = Neighbours(after_upgrade=Neighbours("union", shared_groups_by_link={"bridge": ("dealings",)}))
    harness.registers = Registers(harness.profiles, cache={}, neighbours=neighbours)
    harness.file()
    harness.registers.begin_sharing("bridge", ["mark"])
    assignment = sale("stranger", "buyer")
    harness.refused("EM", assignment)

    tracemalloc.start()
    try:
        for _ in range(dealing_count):
            harness.do("EM", assignment)
        retained_bytes, _ = tracemalloc.get_traced_memory()
    finally:
        tracemalloc.stop()
    assert len(harness.registers.shared_records["mark"].items) > dealing_count
    return retained_bytes


@pytest.mark.slow
def test_memory_grows_linearly_with_the_dealings_in_a_shared_right():
    assert measure_retained_bytes(200) < 5 * measure_retained_bytes(50)
