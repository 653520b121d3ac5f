"""Weak points of networks small enough to try every cut."""

from dataclasses import replace
from itertools import chain, combinations, pairwise

import networkx as nx
import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from ipchain.analysis.metrics.weak_points import find_weak_points, list_two_way_links
from ipchain.consensus.quorum import byzantine_quorum, majority
from ipchain.consensus.tolerance import FaultTolerance
from ipchain.foundation.names import OfficeId
from ipchain.scenario.loader import load
from ipchain.scenario.sections.network import Link

NAMES = tuple(OfficeId(code) for code in ("AU", "CN", "EM", "GB", "JP", "RU", "US"))


def stands(offices, lines, quorum):
    groups = nx.connected_components(nx.Graph([(office, office) for office in offices] + list(lines)))
    return any(len(group) >= quorum for group in groups)


def fewest_by_trying(things, breaks):
    sets = chain.from_iterable(combinations(things, size) for size in range(len(things) + 1))
    return next((len(chosen) for chosen in sets if breaks(chosen)), None)


def unweighted(offices, quorum, hub=None):
    return FaultTolerance(powers=dict.fromkeys(offices, 1), quorum=quorum, hub=hub)


@st.composite
def networks(draw):
    offices = NAMES[: draw(st.integers(2, 6))]
    lines = [line for line in combinations(offices, 2) if draw(st.booleans())]
    return offices, lines, draw(st.integers(2, len(offices)))


@pytest.mark.slow
@settings(max_examples=30)
@given(networks())
def test_the_fewest_offices_and_lines_are_those_that_trying_every_set_finds(network):
    offices, lines, quorum = network
    found = find_weak_points(unweighted(offices, quorum), lines)

    def lost_offices(lost):
        left = [office for office in offices if office not in lost]
        return not left or not stands(left, [line for line in lines if not set(line) & set(lost)], quorum)

    def lost_lines(lost):
        return not stands(offices, [line for line in lines if line not in lost], quorum)

    assert len(found.min_office_cut) == fewest_by_trying(offices, lost_offices)
    assert lost_offices(found.min_office_cut)
    assert len(found.min_link_cut) == fewest_by_trying(lines, lost_lines)
    assert lost_lines(found.min_link_cut)
    assert found.single_points_of_failure == tuple(office for office in offices if lost_offices((office,)))


@pytest.mark.sampled(4)
@pytest.mark.parametrize("members", range(2, 8))
@pytest.mark.parametrize("rule", [majority, byzantine_quorum])
def test_in_a_mesh_the_closed_form_agrees_with_the_search(members, rule):
    offices, quorum = NAMES[:members], rule(members)
    lines = list(combinations(offices, 2))
    found = find_weak_points(unweighted(offices, quorum), lines)
    assert len(found.min_office_cut) == members - quorum + 1
    assert found.articulation_points == ()
    if members <= 5:
        cuts = fewest_by_trying(lines, lambda lost: not stands(offices, set(lines) - set(lost), quorum))
        assert len(found.min_link_cut) == cuts


def test_everything_passes_through_the_middle_of_a_star():
    lines = [("EM", other) for other in NAMES if other != "EM"]
    found = find_weak_points(unweighted(NAMES, majority(len(NAMES))), lines)
    assert found.articulation_points == ("EM",)
    assert found.single_points_of_failure == ("EM",)
    assert found.min_office_cut == ("EM",)
    assert len(found.bridges) == 6
    assert len(found.min_link_cut) == 4  # three leaves still with the middle are no majority of seven


def test_a_network_too_large_to_search_is_not_measured():
    offices = [OfficeId(f"{first}{second}") for first in "ABCDE" for second in "ABCDEFGH"]
    ring = [*pairwise(offices), (offices[0], offices[-1])]
    found = find_weak_points(unweighted(offices, majority(len(offices))), ring)
    assert found.min_link_cut is None
    assert len(found.min_office_cut) == 2
    left = [line for line in ring if not set(line) & set(found.min_office_cut)]
    assert not stands(
        [office for office in offices if office not in found.min_office_cut], left, majority(len(offices))
    )


def test_a_consortium_without_a_quorum_has_nothing_to_stop():
    found = find_weak_points(unweighted(NAMES[:3], 3), [("AU", "CN")])
    assert found.min_office_cut == ()
    assert found.min_link_cut == ()


@pytest.mark.slow
def test_a_line_that_carries_one_way_only_is_no_line():
    scenario = load("cable-cut")
    codes = [office.code for office in scenario.offices]
    assert list_two_way_links(codes, scenario.network) == tuple(combinations(sorted(codes), 2))
    links = (Link("EM", "RU"), Link("AU", "EM", one_way=True), Link("RU", "AU", one_way=True), Link("AU", "RU"))
    assert list_two_way_links(codes, replace(scenario.network, topology="links", links=links)) == (
        ("AU", "RU"),
        ("EM", "RU"),
    )


def test_the_hub_is_a_single_point_of_failure():
    """Any office would be a quorum, and yet the loss of the hub is enough."""
    members = ("AU", "EM", "KR", "RU")
    found = find_weak_points(unweighted(members, 1, hub="EM"), combinations(members, 2))
    assert (found.single_points_of_failure, found.min_office_cut) == (("EM",), ("EM",))
    assert find_weak_points(unweighted(members, 1), combinations(members, 2)).single_points_of_failure == ()


def test_the_weak_points_of_a_weighted_ledger_are_its_heavy_offices():
    """A block needs 7 of 9 votes: EM and any two others. The cheapest cut isolates EM."""
    tolerance = FaultTolerance(powers={"AU": 1, "CN": 1, "EM": 5, "JP": 1, "US": 1}, quorum=7)
    found = find_weak_points(tolerance, combinations(tolerance.powers, 2))
    assert (found.single_points_of_failure, found.min_office_cut) == (("EM",), ("EM",))
    assert set(found.min_link_cut) == {("AU", "EM"), ("CN", "EM"), ("EM", "JP"), ("EM", "US")}
