"""The network model: delay, loss, duplication, bandwidth and routes."""

from dataclasses import replace
from fractions import Fraction

import pytest

from ipchain.foundation.names import OfficeId
from ipchain.foundation.random_streams import RandomStream
from ipchain.foundation.trace import NEVER
from ipchain.scenario.driver import network as network_model
from ipchain.scenario.driver.network import DirectedLink, Network, scale_probability
from ipchain.scenario.driver.topology import (
    build_link_graph,
    build_mesh_links,
    build_route_links,
    find_connected_groups,
)
from ipchain.scenario.sections.network import Jitter, Link
from ipchain.simulator.generated_scenarios import build_uniform_network
from ipchain.tools.validation.seats import Lines, Seats

EM, RU, AU = OfficeId("EM"), OfficeId("RU"), OfficeId("AU")
OFFICES = (EM, RU, AU)


def network(shape="normal", **link):
    links = [
        DirectedLink(a, b, **({"base_us": 100_000, "spread_us": 10_000} | link))
        for a in OFFICES
        for b in OFFICES
        if a != b
    ]
    return Network(OFFICES, links, shape, RandomStream(1, "network"))


def fates(net, count):
    link = net.get_link(EM, RU)
    return [net.draw_arrivals(0, link, 100) for _ in range(count)]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("shape", "mean", "deviation"), [("normal", 100, 10), ("uniform", 100, 5.77), ("exponential", 110, 10)]
)
def test_delays_have_the_stated_mean_and_spread(shape, mean, deviation):
    delays = [arrival / 1000 for (arrival,) in fates(network(shape), 20_000)]
    average = sum(delays) / len(delays)
    spread = (sum((delay - average) ** 2 for delay in delays) / len(delays)) ** 0.5

    assert average == pytest.approx(mean, rel=0.01)
    assert spread == pytest.approx(deviation, rel=0.03)


@pytest.mark.sampled(4)
@pytest.mark.parametrize("shape", ["normal", "uniform", "exponential"])
@pytest.mark.parametrize("loss", [1, scale_probability(Fraction(1, 10))])
def test_a_broadcast_on_lossy_links_draws_what_single_messages_draw(shape, loss):
    together, singly = (network(shape, loss=loss, spread_us=20_000) for _ in range(2))
    for _ in range(2_000):
        wanted = [arrival for to in (RU, AU) for arrival in singly.draw_arrivals(0, singly.get_link(EM, to), 100)]

        assert together.broadcast(0, EM, 100) == wanted


def test_broadcast_and_single_messages_draw_from_the_same_shape():
    net = network()
    arrivals = [arrival for _ in range(5_000) for arrival in net.broadcast(0, EM, 100) or ()]

    assert len(arrivals) == 10_000
    assert 99_000 < sum(arrivals) / len(arrivals) < 101_000


def test_a_table_of_delays_made_after_a_while_changes_no_arrival(monkeypatch):
    """Short runs do without it, long ones are faster with it; a trace must not tell."""
    late = network()
    monkeypatch.setattr(network_model, "_TABLE_AFTER_DRAWS", 1)
    soon = network()

    assert [soon.broadcast(0, EM, 100) for _ in range(3_000)] == [late.broadcast(0, EM, 100) for _ in range(3_000)]


@pytest.mark.parametrize("spread_us", [0, 10_000, 90_000])
@pytest.mark.parametrize("more", [{}, {"burst_us": 500}, {"duplicate": 1 << 30}], ids=str)
def test_the_copies_of_a_message_get_the_same_draws_as_single_messages(spread_us, more):
    together, single = (network(loss=1 << 29, spread_us=spread_us, **more) for _ in range(2))
    for now in range(0, 30_000, 100):
        fates = [
            (to, arrival) for to in (RU, AU) for arrival in single.draw_arrivals(now, single.get_link(EM, to), 100)
        ]

        assert list(zip(*together.draw_deliveries(now, EM, (RU, AU), 100), strict=True)) == fates


def test_bursts_without_a_loss_change_no_draw():
    bursty, plain = network(spread_us=0, burst_us=500), network(spread_us=0)

    assert bursty.broadcast(0, EM, 100) == plain.broadcast(0, EM, 100)


def test_a_share_of_messages_is_lost():
    lost = fates(network(loss=scale_probability(Fraction(1, 10))), 20_000).count((NEVER,))

    assert 0.09 < lost / 20_000 < 0.11


def test_a_share_of_messages_comes_twice():
    twice = sum(
        len(fate) == 2 for fate in fates(network(duplicate=scale_probability(Fraction(1, 5)), disorder_us=50), 20_000)
    )

    assert 0.19 < twice / 20_000 < 0.21


def test_reordering_lets_later_messages_overtake():
    link = {"spread_us": 0, "reorder": scale_probability(Fraction(1, 2)), "disorder_us": 90_000}
    arrivals = [arrival for (arrival,) in fates(network(**link), 2_000)]

    assert len(set(arrivals)) > 900
    assert min(arrivals) == 100_000
    assert max(arrivals) <= 190_000


def test_a_narrow_line_is_busy_until_the_message_before_has_left_it():
    net = network(spread_us=0, bandwidth_bps=8_000)  # a thousand bytes a second
    link = net.get_link(EM, RU)

    assert net.draw_arrivals(0, link, 500) == (600_000,)
    assert net.draw_arrivals(0, link, 500) == (1_100_000,)
    assert net.draw_arrivals(2_000_000, link, 500) == (2_600_000,)


def test_a_small_message_overtakes_a_large_one_and_delays_the_next_large_one():
    net = network(spread_us=0, bandwidth_bps=8_000)
    link = net.get_link(EM, RU)

    assert net.draw_arrivals(0, link, 5_000) == (5_100_000,)
    assert net.draw_arrivals(0, link, 100) == (450_000,)
    assert net.draw_arrivals(0, link, 100) == (550_000,)
    assert net.draw_arrivals(0, link, 5_000) == (10_300_000,)


def test_a_narrow_uplink_sends_to_one_after_the_other():
    links = [DirectedLink(a, b, 100_000, 0) for a in OFFICES for b in OFFICES if a != b]
    net = Network(OFFICES, links, "normal", RandomStream(1, "network"), uplink_bps=8_000)

    assert net.broadcast(0, EM, 500) is None  # the short path knows no limit
    assert net.draw_deliveries(0, EM, (RU, AU), 500)[1] == [600_000, 1_100_000]
    assert net.draw_deliveries(0, RU, (AU,), 500)[1] == [600_000]


def test_a_closed_link_delivers_nothing_and_disables_the_fast_path():
    net = network()
    assert net.broadcast(0, EM, 10) is not None
    links = [DirectedLink(a, b, 100_000, 0, is_open=(a, b) != (EM, RU)) for a in OFFICES for b in OFFICES if a != b]
    net.replace_links(links)

    assert net.broadcast(0, EM, 10) is None
    assert net.draw_arrivals(0, net.get_link(EM, RU), 10) == (NEVER,)
    assert net.draw_arrivals(0, net.get_link(EM, AU), 10) == (100_000,)


def test_a_fast_link_keeps_its_floor_of_a_tenth_of_the_delay():
    arrivals = [arrival for (arrival,) in fates(network(spread_us=80_000), 20_000)]

    assert min(arrivals) == 10_000


LINKS = (Link(EM, RU), Link(RU, AU), Link(EM, AU, delay_us=900_000))


def links_only(links=LINKS):
    settings = build_uniform_network(100_000, jitter_us=5_000, loss=Fraction(1, 10))
    settings = replace(settings, links=links, topology="links")
    delays = {(a, b): 100_000 for a in OFFICES for b in OFFICES if a != b}
    return settings, build_link_graph(OFFICES, settings, delays)


def build_routes(graph, cut=frozenset()):
    hops = {pair: graph.edges[pair]["link"].without_faults() for pair in graph.edges}
    for pair in cut:
        hops[pair].is_open = False
    return build_route_links(graph, hops)


def test_messages_take_the_quickest_route_and_its_delays_add_up():
    _, graph = links_only()
    links = build_routes(graph)

    assert links[EM, RU].base_us == 100_000
    assert links[EM, AU].base_us == 200_000, "over RU, not over the slow direct link"
    assert links[EM, AU].spread_us == 10_000
    assert links[EM, AU].loss == pytest.approx(0.19 * 2**32, rel=1e-6)


def test_a_cut_leaves_the_longer_route_or_none():
    _, graph = links_only()
    cut = frozenset({(RU, AU), (AU, RU)})
    assert build_routes(graph, cut)[EM, AU].base_us == 900_000
    assert find_connected_groups(graph, cut) == (tuple(sorted((EM, RU, AU))),)

    cut |= {(EM, AU), (AU, EM)}
    assert not build_routes(graph, cut)[EM, AU].is_open
    assert find_connected_groups(graph, cut) == ((EM, RU), (AU,))


def test_links_override_a_mesh_one_way_or_both():
    settings, _ = links_only((Link(EM, RU, delay_us=1), Link(RU, AU, delay_us=2, jitter=Jitter(), one_way=True)))
    delays = {(a, b): 100_000 for a in OFFICES for b in OFFICES if a != b}
    links = {(link.sender, link.receiver): link for link in build_mesh_links(OFFICES, settings, delays)}

    assert (links[EM, RU].base_us, links[RU, EM].base_us) == (1, 1)
    assert (links[RU, AU].base_us, links[AU, RU].base_us) == (2, 100_000)


def test_a_second_network_of_the_same_seats_draws_on_where_the_first_stopped():
    one, several, lines = Seats(3, 1), Seats(3, 1), Lines(100_000, 10_000)
    kept, sender = one.network(lines), one.places[0]

    for _ in range(3):
        assert several.network(lines).broadcast(0, sender, 0) == kept.broadcast(0, sender, 0)
