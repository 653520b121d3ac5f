"""A slice of `link_schedules.py` and of `ledger_pairs.py`."""

import pytest
from ledger_pairs import PAIRS, overrides
from link_mistakes import MISTAKES
from link_schedules import first_catch, holds, played

from ipchain.experiment.runner import run
from ipchain.scenario.loader import load


@pytest.mark.parametrize("seed", range(1, 11))
def test_a_drawn_schedule_holds(seed):
    assert holds(played(seed))


@pytest.mark.parametrize("mistake", MISTAKES)
def test_a_planted_mistake_is_found_by_its_guarantee(mistake):
    _, broken = first_catch(mistake, range(1, 41))

    assert MISTAKES[mistake][1] in broken


@pytest.mark.parametrize("pair", PAIRS[1::7])
def test_two_registers_holds_under_another_pair_of_models(pair):
    assert run(load("two-registers", overrides=overrides(*pair)), keep_messages=False, measured=False).ok
