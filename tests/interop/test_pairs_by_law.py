"""Grouping the pairs of offices by their laws gives the agreements of the single pairs."""

from collections import Counter

import pytest

from ipchain.interop.office_pairs import group_pairs_by_law, measure_all_pairs
from ipchain.scenario.data.law_editions import load_profiles_under
from ipchain.scenario.data.standards import load_standards


@pytest.mark.parametrize("offices", [("EM",), ("QM", "QN"), ("EM", "QM", "AU", "QN", "QO")])
def test_the_groups_count_every_ordered_pair_once(offices):
    profiles = tuple(load_profiles_under("2027-01", offices).values())
    standards = load_standards()

    grouped = Counter()
    for group in group_pairs_by_law(profiles, standards.model, standards.table):
        grouped[group.sourced_agreement, group.model_agreement] += group.count

    pairs = measure_all_pairs(profiles, standards.model, standards.table)
    assert grouped == Counter((pair.sourced_agreement, pair.model_agreement) for pair in pairs)
