"""A sample of the campaign that compares a divided mark with a table of owners, and bugs that it must find."""

import pytest

from ipchain.rights.dealings import across_divisions
from tests.campaigns.owner_tables import find_differences

pytestmark = pytest.mark.slow


@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize(
    ("family", "seed", "mode"),
    [
        ("mixed", 44, "one-title"),
        ("mixed", 44, "separate"),
        ("unstated", 47, "cross-checked"),
        ("surrenders", 42, "one-title"),
        ("royalties", 42, "separate"),
        ("records", 46, "one-title"),
    ],
)
def test_every_output_agrees_with_the_table(family, seed, mode):
    assert find_differences(family, seed, mode) == {}


def test_a_sale_that_misses_a_division_is_found(monkeypatch):
    cut_sale = across_divisions.cut_sale
    monkeypatch.setattr(across_divisions, "cut_sale", lambda *arguments: cut_sale(*arguments)[:1])

    places = find_differences("unstated", 41, "one-title").keys()

    assert places >= {"invariants", "answer", "rights", "summary", "map"}
