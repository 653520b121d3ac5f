"""Grouping the pairs of offices by their laws gives the agreements of the single pairs."""

from collections import Counter

import pytest

from ipchain.interop.office_pairs import build_partner, group_pairs_by_law, measure_all_pairs
from ipchain.interop.round_trip import measure_round_trip, sum_round_trips
from ipchain.rights.office_law.clauses import NEWEST_EDITION
from ipchain.rights.office_law.legal_profile import Kind
from ipchain.scenario.data.law_editions import load_profiles_under
from ipchain.scenario.data.standards import load_standards
from tests.support.interop.specimens import build_specimens


@pytest.mark.parametrize("offices", [("EM",), ("QM", "QN"), ("EM", "QM", "AU", "QN", "QO")])
def test_the_groups_count_every_ordered_pair_once(offices):
    profiles = tuple(load_profiles_under(NEWEST_EDITION, offices).values())
    standards = load_standards()

    grouped = Counter()
    for group in group_pairs_by_law(profiles, standards.model, standards.table):
        grouped[group.sourced_agreement, group.model_agreement] += group.count

    pairs = measure_all_pairs(profiles, standards.model, standards.table)
    assert grouped == Counter((pair.sourced_agreement, pair.model_agreement) for pair in pairs)


def test_the_loss_of_a_pair_is_that_of_its_whole_specimens():
    profiles = load_profiles_under(NEWEST_EDITION, ("EM", "JP", "AU", "QM"))
    standards = load_standards()
    partners = {
        code: build_partner(law, Kind.TRADE_MARK, standards.model, standards.table) for code, law in profiles.items()
    }

    for pair in measure_all_pairs(tuple(profiles.values()), standards.model, standards.table):
        sender, receiver = partners[pair.sender], partners[pair.receiver]
        trips = (
            measure_round_trip(record, sender.side, standards.model, receiver.side)
            for record in build_specimens(sender)
        )
        assert pair.round_trip == sum_round_trips(trips)
