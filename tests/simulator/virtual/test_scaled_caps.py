"""A sample of `scaled_caps`, and proof that it finds a cap that decides a result."""

import pytest

from tests.campaigns.scaled_caps import CAPS, UnusableCap, check_caps_exist, find_changes

pytestmark = pytest.mark.slow

OUTAGE = """ipchain: 1
title: How soon does an office catch up?
offices: [EM, GB, AU]
consensus: {protocol: hub, first_leader: EM, block_interval: 0 s}
duration: 30 s
load: {rate: 12 / s, at_offices: [EM], until: 4 s, arrivals: evenly-spaced}
faults: [{at: 100 ms, for: 4 s, crash: AU}]
variants:
  network:
    near: {delay: 100 ms}
    far: {delay: 150 ms}
compare:
  axes: {network: [near, far]}
  seeds: 1
  metrics: [replication_latency.median]
measure: {warm_up: 0 s}
"""


def write_comparison(folder, text):
    path = folder / "sample.ipchain.yaml"
    path.write_text(text)
    return [str(path)]


def test_every_listed_cap_exists_and_is_read():
    check_caps_exist(CAPS)


@pytest.mark.parametrize("cap", ["office.relay:MAX_NOTHING", "office.nowhere:PAGE"])
def test_a_cap_that_does_not_exist_fails_the_campaign(cap):
    with pytest.raises(UnusableCap):
        find_changes([], {cap: None})


def test_a_planted_small_page_is_reported(tmp_path):
    planted = {"consensus.anti_entropy:PAGE": 1, "consensus.fetch_window:MAX_OPEN_PAGES": 1}
    metric_count, changes = find_changes(write_comparison(tmp_path, OUTAGE), planted)
    assert (metric_count, [named_cap for _, named_cap in changes]) == (2, ["", ""])
