"""The distribution tables, compared with the standard library."""

import math
import statistics
from itertools import pairwise

import pytest

from ipchain.scenario.driver.distributions import (
    TABLE_UNIT,
    LazyNormalTable,
    build_exponential_table,
    build_normal_table,
    build_uniform_table,
    compute_exponential_quantile,
)


@pytest.mark.slow
def test_the_normal_table_is_the_normal_quantile():
    reference = statistics.NormalDist()

    assert list(build_normal_table()) == [
        round(TABLE_UNIT * reference.inv_cdf((i + 0.5) / TABLE_UNIT)) for i in range(TABLE_UNIT)
    ]
    assert sum(build_normal_table()) == 0


@pytest.mark.slow
def test_the_lazy_normal_table_equals_the_whole_one_in_either_order_of_access():
    ascending = LazyNormalTable()
    descending = LazyNormalTable()

    assert [ascending[index] for index in range(TABLE_UNIT)] == list(build_normal_table())
    assert [descending[index] for index in reversed(range(TABLE_UNIT))] == list(reversed(build_normal_table()))


@pytest.mark.slow
def test_the_exponential_table_is_the_exponential_quantile():
    worst = max(
        abs(build_exponential_table()[i] / TABLE_UNIT + math.log((TABLE_UNIT - i - 0.5) / TABLE_UNIT))
        for i in range(TABLE_UNIT)
    )

    assert worst < 1e-5


@pytest.mark.slow
def test_a_single_exponential_value_equals_that_of_the_table():
    assert list(map(compute_exponential_quantile, range(TABLE_UNIT))) == list(build_exponential_table())


def test_the_uniform_table_runs_evenly_from_minus_one_to_one():
    assert build_uniform_table()[0] == 1 - TABLE_UNIT
    assert build_uniform_table()[-1] == TABLE_UNIT - 1
    assert {b - a for a, b in pairwise(build_uniform_table())} == {2}
