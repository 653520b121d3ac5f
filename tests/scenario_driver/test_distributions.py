"""The distribution tables, compared with the standard library."""

import math
import statistics
from itertools import pairwise

from ipchain.scenario_driver.distributions import UNIT, exponential, exponential_at, normal, uniform


def test_the_normal_table_is_the_normal_quantile():
    reference = statistics.NormalDist()

    assert list(normal()) == [round(UNIT * reference.inv_cdf((i + 0.5) / UNIT)) for i in range(UNIT)]
    assert sum(normal()) == 0


def test_the_exponential_table_is_the_exponential_quantile():
    worst = max(abs(exponential()[i] / UNIT + math.log((UNIT - i - 0.5) / UNIT)) for i in range(UNIT))

    assert worst < 1e-5


def test_a_single_exponential_value_equals_that_of_the_table():
    assert list(map(exponential_at, range(UNIT))) == list(exponential())


def test_the_uniform_table_runs_evenly_from_minus_one_to_one():
    assert uniform()[0] == 1 - UNIT
    assert uniform()[-1] == UNIT - 1
    assert {b - a for a, b in pairwise(uniform())} == {2}
