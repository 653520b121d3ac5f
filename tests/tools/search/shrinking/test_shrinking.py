"""Failing schedules shrink to nearly their minimum size; `shrinking.py` has the whole table."""

import pytest

from tests.campaigns.shrinking import LEAST, shrunk


@pytest.mark.slow
@pytest.mark.sampled_in_ci(5)
@pytest.mark.parametrize("mutant", ["m33", "R31", "H02", "m73"])
def test_a_planted_mistake_is_shown_by_little_more_than_it_needs(mutant):
    row = shrunk(mutant)

    assert row.small is not None
    assert row.small.is_complete
    assert row.is_mended
    assert row.small.shrunk_size.total <= 2 * LEAST[mutant][0]
