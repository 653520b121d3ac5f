"""Replay a live run under each model; `make replays` has fifty."""

import pytest

from ipchain.scenario.loader import load
from tests.campaigns.replays import lives_of


@pytest.mark.slow
@pytest.mark.sampled_in_ci(6)
@pytest.mark.parametrize(
    ("name", "model", "transport"),
    [
        ("ailing-computers", "pbft", "memory"),
        ("cable-cut", "raft", "mqtt"),
        ("leader-crash", "hotstuff", "memory"),
        ("leader-crash", "tendermint", "memory"),
        ("leader-crash", "authority", "memory"),
        ("cable-cut", "hub", "memory"),
    ],
)
def test_a_live_run_that_was_written_down_is_lived_again_effect_by_effect(name, model, transport, tmp_path):
    scenario = load(name, overrides=(f"consensus.protocol={model}",))

    lives = lives_of(scenario, transport, tmp_path, minutes=1)

    assert len(lives) >= len(scenario.offices)
    assert [life.difference for life in lives] == [None] * len(lives)
    assert all(life.effect_count for life in lives)
