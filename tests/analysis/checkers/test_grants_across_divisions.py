"""A late pledge, a sub-licence for another country and a decision on the title each find the right divisions."""

import pytest

from tests.analysis.checkers.test_scope_table import (
    build_scenario,
    deal,
    list_entries,
    map_violations,
    request,
    win_title,
)

pytestmark = pytest.mark.slow


def list_covered_rights(scenario):
    entry = list_entries(scenario)[-1]
    assert not entry.reason
    return [judged.right for judged in entry.slices]


def pledge_at(office):
    return deal("pledge", office, "Ann", "Cy", contract="loan")


def sell_class_abroad(office):
    return deal("assign", office, "Ann", "Bob", part_of=[25], territory="[JP, CH]")


@pytest.mark.parametrize("earlier_offices", [["GB"], ["GB", "JP"]], ids=["second-recordal", "third-recordal"])
@pytest.mark.parametrize(("sale_office", "rights"), [("JP", ["nova", "nova/2"]), ("CH", ["nova"])])
def test_a_pledge_covers_a_sold_division_until_the_office_records_the_sale(earlier_offices, sale_office, rights):
    steps = [
        sell_class_abroad("JP"),
        deal("assign", "JP", "Bob", "Ann", part_of=[25], territory="[JP, CH]"),
        *map(pledge_at, earlier_offices),
        sell_class_abroad(sale_office),
        pledge_at("CH"),
    ]
    scenario = build_scenario(steps)
    assert list_covered_rights(scenario) == rights
    assert not map_violations(scenario)


@pytest.mark.parametrize("registers", ["separate", "cross-checked"])
@pytest.mark.parametrize("sold_back", [False, True], ids=["owner-and-licensee", "licensee-of-both"])
def test_a_sublicence_for_another_country_covers_the_divisions_of_its_head_licence(registers, sold_back):
    sale = deal("assign", "GB", "Ann", "Bob", part_of=[25], territory="[GB]")
    sale_back = deal("assign", "GB", "Bob", "Ann", part_of=[25], territory="[GB]")
    steps = [
        *([sale, sale_back] if sold_back else [sale]),
        deal("license", "GB", "Ann", "Bob", territory="[JP]", sublicence="yes"),
        deal("license", "GB", "Bob", "Cy", territory="[JP]", part_of=[9, 25], consent="[Ann]"),
    ]
    scenario = build_scenario(steps, registers)
    assert list_covered_rights(scenario) == ["nova", "nova/2"]
    assert not map_violations(scenario)


def test_a_claim_to_a_part_without_classes_awards_nothing():
    steps = [
        deal("assign", "JP", "Ann", "Bob", part_of=[25], territory="[JP, CH]"),
        *win_title("GB", "Bob", [9]),
        "jump: 1 month",
        request("challenge", "JP", by="Cy", ground="title"),
        request("decide", "JP", upheld="yes"),
    ]
    scenario = build_scenario(steps)
    decision = list_entries(scenario)[-1]
    assert (decision.right, decision.reason, decision.owners) == ("nova", "", (("Ann", 1, 1),))
    assert not map_violations(scenario)
