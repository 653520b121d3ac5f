"""A slice of the twin schedules with free leaders; `every_twin.py` plays them all."""

from itertools import chain

import pytest

from tests.campaigns.every_twin import LEADERS, PARTINGS, SCHEDULES, SETTINGS, with_leaders

ORDERS = range(len(LEADERS))


def slice_of(model, every, orders=ORDERS):
    counts, parting = zip(*(with_leaders(order, model, every) for order in orders), strict=True)
    return sum(counts), list(chain.from_iterable(parting))


def test_there_are_as_many_as_published():
    """Bano et al., section 4: 16 ways to part five machines and 4 leaders in each of three rounds."""
    assert SCHEDULES == (16 * 4) ** 3 == len(LEADERS) * len(PARTINGS) == 262_144


@pytest.mark.slow
@pytest.mark.parametrize("model", SETTINGS)
def test_a_slice_of_the_schedules_parts_no_ledger(model):
    assert slice_of(model, 16_001) == (-(-SCHEDULES // 16_001), [])


@pytest.mark.slow
def test_a_quorum_of_half_the_offices_is_parted(monkeypatch):
    monkeypatch.setattr("ipchain.consensus.pbft.committee.byzantine_quorum", lambda members: members // 2)
    _, parting = slice_of("pbft", 401, orders=range(8))
    assert parting
