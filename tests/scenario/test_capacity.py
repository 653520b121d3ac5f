"""The throughput that block settings and link delays allow."""

from dataclasses import replace
from fractions import Fraction

import pytest

from ipchain.consensus.catalogue import MODELS
from ipchain.foundation.names import MILLISECOND, SECOND
from ipchain.scenario.checking.limits import compute_backlog_entry_us, compute_max_throughput, find_peak_load
from ipchain.simulator.generated_scenarios import (
    build_filing_load,
    build_uniform_network,
    generate_office_codes,
    generate_scenario,
)

OFFICES = generate_office_codes(4)


def scenario(model, interval_ms, size, **network):
    settings = MODELS[model].settings(block_interval_us=interval_ms * MILLISECOND, block_size=size)
    return generate_scenario(
        settings, OFFICES, build_uniform_network(100 * MILLISECOND, **network), seed=1, duration_us=SECOND
    )


@pytest.mark.parametrize(
    ("model", "interval_ms", "size", "room"),
    [
        ("raft", 1000, 5, 5),
        ("raft", 0, 1, None),
        ("pbft", 500, 1, 2),
        ("tendermint", 0, 3, 10),
        ("tendermint", 500, 3, 6),
        ("hotstuff", 100, 1, 5),
        ("authority", 0, 1, 10),
        ("hub", 0, 1, None),
    ],
)
def test_blocks_take_in_so_many_entries_a_second(model, interval_ms, size, room):
    assert compute_max_throughput(scenario(model, interval_ms, size)) == room


def test_an_entry_that_waits_needs_its_share_of_a_block_over_the_slowest_line_and_to_disk():
    slow = scenario("tendermint", 100, 2, jitter_us=50 * MILLISECOND, disk_us=10 * MILLISECOND)
    assert compute_backlog_entry_us(slow) == 3 * 160 * MILLISECOND // 2


def test_loads_count_together_while_both_last_and_for_every_office():
    early, late = (build_filing_load(Fraction(2), OFFICES, begins * SECOND, (begins + 5) * SECOND) for begins in (0, 4))
    assert find_peak_load([early, late]) == (4, late)
    assert find_peak_load([replace(early, shared=False)])[0] == 8
    assert find_peak_load([]) == (0, None)
