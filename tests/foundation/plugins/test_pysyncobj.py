"""The example adapter for PySyncObj raises no alarm of its own, and its scenario shows the library's bug."""

import shutil

import pytest

from tests.support.paths import ROOT
from tests.support.plugins.own_code import command

pytestmark = pytest.mark.slow

SLOW_LINK = """\
ipchain: 1
title: Five large filings on a slow link, and no fault
duration: 1 min 16 s 485 ms 800 us
plugins: {PySyncObj: {protocol: "pysyncobj_core.py:PySyncObj"}}
offices:
  QO: {name: Place QO, near: JP}
  QP: {name: Place QP, near: KR}
parties: {ann: {name: Ann, home: QO}}
consensus: {protocol: PySyncObj, block_interval: 140 ms, block_size: 1, relay_window: 0 s}
network: {profile: ideal, delay: 22 ms, jitter: 3 ms 300 us, bandwidth: 400000 bit/s}
steps:
  - {id: right-1, at: 14 s 1 ms, register: {right: right-1, kind: design, at_office: QO, owner: ann}}
load:
  - {rate: 5 / s, share: equal, arrivals: evenly-spaced, from: 12 s, until: 13 s, size: 10000 B}
expect:
  - {id: core-settles-is-final, eventually: {entry: right-1, at_offices: [QO, QP]}, within: 41 s 484 ms 800 us}
"""


@pytest.fixture
def example(tmp_path):
    pytest.importorskip("pysyncobj")
    return shutil.copytree(ROOT / "examples/pysyncobj", tmp_path / "example")


@pytest.mark.sampled_in_ci(3)
@pytest.mark.parametrize(
    "line",
    [
        pytest.param("run slow-link.ipchain.yaml", id="heartbeats overtake a large append"),
        "fuzz pysyncobj_core.py:PySyncObj --seeds 880016-880016",
        "fuzz pysyncobj_core.py:PySyncObj --seeds 880025-880025",
    ],
)
def test_slow_links_raise_no_alarm(example, line):
    (example / "slow-link.ipchain.yaml").write_text(SLOW_LINK)

    assert command(f"{line} --allow-code", example)[0] == 0


def test_the_log_of_a_former_leader_is_not_repaired_over_a_slow_link(example):
    code, output = command("run log-repair.ipchain.yaml --allow-code", example)

    assert code == 1
    assert "still missing" in output
