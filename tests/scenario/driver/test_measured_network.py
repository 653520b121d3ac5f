"""`shape: measured`: each pair draws from its own samples."""

from collections import Counter

import pytest

import ipchain
from ipchain.foundation.trace import NEVER
from ipchain.problems import ScenarioError
from ipchain.scenario.describing.writer import self_contained
from ipchain.scenario.driver.topology import build_topology

ROWS = ["QM,QN,20", "QM,QN,20", "QM,QN,400", "QM,QN,timeout", "QM,QO,60", "QO,QM,80", "QN,QO,10", "QN,QO,-"]
NETWORK = {"profile": "measured", "delays": "pings.csv", "shape": "measured", "loss": "0 %"}


@pytest.fixture
def measured(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)

    def load(rows=ROWS, **changes):
        (tmp_path / "pings.csv").write_text("\n".join(["from,to,rtt_ms", *rows]))
        return ipchain.load({"offices": 3, "duration": "5 s", "network": NETWORK | changes})

    return load


def test_each_direction_has_the_delays_and_the_loss_of_its_rows(measured):
    network = build_topology(measured().value).make_network(1)

    def shares(sender, receiver):
        drawn = Counter(network.draw_deliveries(0, sender, [receiver], 0)[1][0] for _ in range(2000))
        return {delay_us: count / 2000 for delay_us, count in drawn.items()}

    assert network.broadcast(0, "QM", 0) is None, "the fast path knows no samples"
    for pair in (("QM", "QN"), ("QN", "QM")):
        assert shares(*pair) == pytest.approx({10_000: 0.5, 200_000: 0.25, NEVER: 0.25}, abs=0.04)
    assert (shares("QM", "QO"), shares("QO", "QM"), shares("QO", "QN")) == ({30_000: 1}, {40_000: 1}, {5_000: 1})


@pytest.mark.slow
def test_the_order_of_the_rows_does_not_change_a_run_and_its_text_stands_alone(measured):
    assert ipchain.run(measured()).trace_hash == ipchain.run(measured(ROWS[::-1])).trace_hash
    links = ipchain.load(self_contained(measured().value)).value.network.links
    assert [(one.delay_us, one.loss) for one in links if one.first == "QM"] == [(10_000, 0.25), (30_000, 0)]


def test_samples_without_the_shape_and_a_way_without_a_delay_are_named(measured):
    with pytest.raises(ScenarioError, match="shape: measured"):
        measured(shape="normal")
    with pytest.raises(ScenarioError, match="every message from QN to QM was lost"):
        measured([*ROWS, "QN,QM,lost"])
    with pytest.raises(ScenarioError, match="needs a table"):
        measured(profile="lan", delays=None)
