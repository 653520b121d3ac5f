"""Replay five live runs; `make replays` has fifty."""

from itertools import islice

import pytest
from replays import lives_of, plays


@pytest.mark.slow
@pytest.mark.parametrize(
    ("scenario", "transport"),
    [(scenario, "memory" if number else "mqtt") for number, scenario in enumerate(islice(plays(), 5))],
    ids=lambda one: one if isinstance(one, str) else f"{one.name}-{one.consensus.model}",
)
def test_a_live_run_that_was_written_down_is_lived_again_effect_by_effect(scenario, transport, tmp_path):
    lives = lives_of(scenario, transport, tmp_path, minutes=1)

    assert len(lives) >= len(scenario.offices)
    assert [life.difference for life in lives] == [None] * len(lives)
    assert all(life.effects for life in lives)
