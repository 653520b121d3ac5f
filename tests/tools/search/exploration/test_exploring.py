"""Known mistakes are found by going through every order of events; the whole table is `exploring.py`."""

import pytest

from tests.campaigns.exploring import explored


@pytest.mark.slow
@pytest.mark.parametrize("mutant", ["m40", "m46"])
def test_a_planted_mistake_is_found_with_one_surprise(mutant):
    found = explored(mutant)

    assert found.violation
    assert found.progress.surprises == 1
