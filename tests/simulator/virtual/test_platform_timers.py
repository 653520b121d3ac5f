"""The variants of the comparison `platforms` wait as long as their platforms' documented timers say."""

from itertools import pairwise

import pytest

import ipchain
from ipchain.foundation.names import SECOND
from ipchain.foundation.trace import BlockCommitted
from ipchain.scenario.loader import load
from ipchain.scenario.loading.cells import load_cell
from ipchain.scenario.loading.trees import to_scenario_text
from ipchain.simulator.runner import run


def block_times_s(variant, stopped):
    """The times between the blocks while these offices are down, from 12 s on."""
    faults = f"[{{at: 12 s, for: 68 s, crash: [{', '.join(stopped)}]}}]" if stopped else "[]"
    changed = ipchain.load("platforms").set("faults", faults)
    result = run(load_cell(to_scenario_text(changed.value), (("consensus", variant),)))
    times = [now for now, one in result.trace if type(one) is BlockCommitted and one.office == "US" and one.entries]
    return [(later - earlier) / SECOND for earlier, later in pairwise(times)]


@pytest.mark.slow
@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize(("stopped", "documented_s"), [((), 5), (("GB",), 5 + 10), (("GB", "JP"), 5 + 10 + 20)])
def test_besu_waits_its_block_period_and_a_timeout_that_doubles(stopped, documented_s):
    """Besu's manual: a block period of 5 s and a request timeout of 10 s. Messages add a little to each round."""
    assert documented_s <= max(block_times_s("besu-qbft", stopped)) <= documented_s + 0.5 * (1 + len(stopped))


@pytest.mark.slow
@pytest.mark.parametrize(("variant", "least_s", "most_s"), [("fabric-raft", 5, 10 + 2), ("fabric-bft", 25, 25 + 2)])
def test_fabric_replaces_a_stopped_leader_after_its_timeouts(variant, least_s, most_s):
    assert least_s <= max(block_times_s(variant, ("CN",))) <= most_s


def test_the_comparison_says_that_no_platform_was_run():
    assert "None of the named products was run" in load("platforms").description
