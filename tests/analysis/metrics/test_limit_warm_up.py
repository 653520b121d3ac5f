"""A limit without a start of its own begins after the written warm-up, as the tables and answers do."""

import pytest

from ipchain.analysis.checkers.verdict import Finding
from ipchain.scenario.loader import parse
from ipchain.simulator.runner import run

TEXT = """\
ipchain: 1
title: Is every filing committed within a second, once the ledger has warmed up?
duration: 16 s
offices: [EM, GB, JP, US]
consensus: {block_interval: 100 ms}
load: {rate: 2 / s, until: 14 s}
expect:
  - {id: fast, limit: {metric: commit_latency, stat: max, below: 1 s}}
"""
WARM_UP = "measure.warm_up=10 s"


@pytest.mark.slow
@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize(
    ("overrides", "finding"),
    [
        ((), Finding.DOES_NOT_HOLD),  # the first election
        ((WARM_UP,), Finding.HOLDS),
        ((WARM_UP, "expect.0.outside_faults=yes", "faults=[{at: 15 s, crash: follower}]"), Finding.HOLDS),
        ((WARM_UP, "faults=[{at: 11 s, for: 2 s, pause: all}]"), Finding.DOES_NOT_HOLD),
        (
            (WARM_UP, "faults=[{id: stop, at: 4 s, for: 2 s, pause: all}]", "expect.0.during=stop"),
            Finding.DOES_NOT_HOLD,
        ),
    ],
)
def test_a_limit_begins_after_the_warm_up_unless_it_names_its_window(overrides, finding):
    scenario, problems = parse(TEXT, "warm-up", overrides=overrides)
    assert scenario is not None, problems

    assert [verdict.finding for verdict in run(scenario).verdicts if verdict.id == "fast"] == [finding]
