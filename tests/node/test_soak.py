"""`make soak` tells a memory leak from a warm-up."""

import pytest

from tests.campaigns.soak import MOST_GROWTH_PERCENT, growth_kib, growth_percent

pytestmark = pytest.mark.slow

LENGTH_US = 180_000_000


def test_a_leak_is_growth_and_a_warm_up_is_none():
    moments = range(0, LENGTH_US, LENGTH_US // 60)
    leaks = [(now, 40_000 + now // 20_000) for now in moments]
    warms_up = [(now, min(40_000, 20_000 + now // 500)) for now in moments]

    assert growth_percent(leaks, LENGTH_US) > MOST_GROWTH_PERCENT
    assert growth_percent(warms_up, LENGTH_US) == 0
    assert growth_percent([], LENGTH_US) is None


def test_growth_is_told_by_the_transactions_that_came_meanwhile():
    moments = range(0, LENGTH_US, LENGTH_US // 60)
    filed = [(now, now // 100_000) for now in moments]
    grows = [(now, 40_000 + 3 * count) for now, count in filed]

    assert growth_kib(grows, filed, LENGTH_US) == 3000
    assert growth_kib(grows, [(now, 7) for now in moments], LENGTH_US) is None
