"""Entry numbers are stored as ranges."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from ipchain.rights.replica.used_numbers import UsedNumbers


@pytest.mark.slow
@given(st.lists(st.integers(-3, 12), max_size=40))
def test_the_ranges_answer_like_a_set_and_are_as_few_as_possible(numbers):
    used, seen = UsedNumbers(), set()
    for number in numbers:
        assert (number in used) == (number in seen)
        used.mark_used(number)
        seen.add(number)
    assert len(used._bounds) == 2 * sum(number - 1 not in seen for number in seen)
