"""The fewest offices and links whose failure stops consensus, and the fewest offices that can rewrite history.

Consensus continues while one connected group of offices holds a quorum. A failed office takes its links with it, and a
link counts only if it works both ways. The configured network is analysed, without faults. The search is exhaustive; if
it would take too long, the answer is None and the report says "not measured".

Sources: Tarjan 1972 for articulation points and bridges (networkx); Srinivasan 2017, "Quantifying Decentralization",
for the Nakamoto coefficient as a minimum over subsystems.
"""

from collections.abc import Callable, Iterable, Sequence
from functools import partial
from itertools import accumulate, combinations
from math import comb
from typing import TYPE_CHECKING, Final

from msgspec import Struct

from ipchain.consensus.catalogue import MODELS
from ipchain.names import OfficeId
from ipchain.scenario.sections.network import Network


class MemberThresholds(Struct, frozen=True):
    """The fewest members that can decide (`quorum_size`), halt the protocol by silence, or fork it.

    Two quorums of a Byzantine protocol share at least 2 quorum - n members, and if all of these are Byzantine, both can
    be complete (PBFT, section 3). One Byzantine member can break a protocol that tolerates only crashes, such as Raft.
    """

    member_count: int
    quorum_size: int
    min_to_halt: int
    min_to_fork: int


def compute_minimum_counts(model: str, powers: Sequence[int]) -> MemberThresholds:
    """Compute the thresholds of a protocol (a key of `catalogue.MODELS`) for these voting powers (each >= 1)."""
    protocol = MODELS[model]
    member_count = len(powers)
    total_power = sum(powers)
    quorum = protocol.quorum(total_power)
    rewrite = (
        1
        if protocol.trust == "may stop, never lie"
        else _count_members_needed(max(1, 2 * quorum - total_power), powers)
    )
    # A protocol that tolerates no stopped office halts with the loss of one: the hub.
    halt = _count_members_needed(total_power - quorum + 1, powers) if protocol.tolerated(member_count) else 1
    return MemberThresholds(member_count, _count_members_needed(quorum, powers), halt, rewrite)


def _count_members_needed(power: int, powers: Sequence[int]) -> int:
    """Count the fewest members that together have this voting power."""
    return sum(cumulative_power < power for cumulative_power in accumulate(sorted(powers, reverse=True))) + 1


if TYPE_CHECKING:
    import networkx as nx

OfficeLink = tuple[OfficeId, OfficeId]
"""A link between two offices, ordered by their codes."""

MAX_OFFICE_SETS: Final = 200_000
"""The search gives up after this many sets of offices, which take a second or two."""

MAX_OFFICES_FOR_LINK_SEARCH: Final = 12
"""Searching the 3^12 splits of this many offices takes about a second."""


class WeakPoints(Struct, frozen=True):
    """The failures that can stop a network.

    `articulation_points` are the offices whose loss partitions the others, `bridges` the links whose loss partitions
    the network. `single_points_of_failure` are the offices whose loss stops consensus by itself.
    `min_office_cut` is a smallest set of offices whose loss stops consensus, `min_link_cut` a smallest set of links.
    Each is the first of its size in the order of codes, empty if consensus is impossible from the start, and None if
    the search would take too long.
    """

    articulation_points: tuple[OfficeId, ...]
    bridges: tuple[OfficeLink, ...]
    single_points_of_failure: tuple[OfficeId, ...]
    min_office_cut: tuple[OfficeId, ...] | None
    min_link_cut: tuple[OfficeLink, ...] | None


def find_weak_points(
    offices: Sequence[OfficeId], lines: Iterable[OfficeLink], quorum: int, hub: OfficeId | None = None
) -> WeakPoints:
    """Find the weak points of a network of offices (>= 1), in which `quorum` offices (>= 1) make a decision.

    If there is a `hub`, nothing is decided without it.
    """
    links = sorted({_normalise_link(first, second) for first, second in lines})
    if links == list(combinations(sorted(offices), 2)):
        return _analyse_full_mesh(sorted(offices), quorum, hub)
    import networkx as nx  # noqa: PLC0415 - half a second to load

    graph: nx.Graph[OfficeId] = nx.Graph()
    graph.add_nodes_from(sorted(offices))
    graph.add_edges_from(links)

    def has_quorum(remaining: "nx.Graph[OfficeId]") -> bool:
        groups = nx.connected_components(remaining)
        return any(len(group) >= quorum and (hub is None or hub in group) for group in groups)

    return WeakPoints(
        articulation_points=tuple(sorted(nx.articulation_points(graph))),
        bridges=tuple(
            sorted(_normalise_link(OfficeId(first), OfficeId(second)) for first, second in nx.bridges(graph))
        ),
        single_points_of_failure=tuple(
            office for office in sorted(offices) if not has_quorum(_copy_without(graph, (office,)))
        ),
        min_office_cut=_find_min_office_set(graph, quorum, has_quorum) if hub is None else (hub,),
        min_link_cut=_find_min_link_cut(sorted(graph), links, quorum, partial(_partition_graph, graph)),
    )


def list_two_way_links(offices: Sequence[OfficeId], network: Network) -> tuple[OfficeLink, ...]:
    """List the links of a scenario's network that carry messages in both directions."""
    if network.topology == "mesh":
        return tuple(combinations(sorted(offices), 2))
    directed = {(link.first, link.second) for link in network.links}
    directed |= {(link.second, link.first) for link in network.links if not link.one_way}
    return tuple(
        sorted((first, second) for first, second in directed if first < second and (second, first) in directed)
    )


def _normalise_link(first: OfficeId, second: OfficeId) -> OfficeLink:
    return (first, second) if first < second else (second, first)


def _copy_without(graph: "nx.Graph[OfficeId]", lost: Iterable[OfficeId]) -> "nx.Graph[OfficeId]":
    remaining = graph.copy()
    remaining.remove_nodes_from(lost)
    return remaining


def _analyse_full_mesh(offices: Sequence[OfficeId], quorum: int, hub: OfficeId | None) -> WeakPoints:
    """Use the closed form for a full mesh of sorted offices. It needs no graph library."""
    links = tuple(combinations(offices, 2))
    return WeakPoints(
        articulation_points=(),
        bridges=links if len(offices) == 2 else (),
        single_points_of_failure=tuple(office for office in offices if office == hub or len(offices) <= quorum),
        min_office_cut=tuple(offices[: max(0, len(offices) - quorum + 1)]) if hub is None else (hub,),
        min_link_cut=_find_min_link_cut(offices, links, quorum, _partition_full_mesh),
    )


def _find_min_office_set(
    graph: "nx.Graph[OfficeId]", quorum: int, has_quorum: Callable[["nx.Graph[OfficeId]"], bool]
) -> tuple[OfficeId, ...] | None:
    offices = sorted(graph)
    max_size = max(0, len(offices) - quorum + 1)  # so many always suffice: the rest are no quorum
    sets_examined = 0
    for size in range(max_size + 1):
        sets_examined += comb(len(offices), size)
        if sets_examined > MAX_OFFICE_SETS:
            return None
        for lost in combinations(offices, size):
            if not has_quorum(_copy_without(graph, lost)):
                return lost
    raise AssertionError((offices, quorum))


def _find_min_link_cut(
    offices: Sequence[OfficeId],
    links: Sequence[OfficeLink],
    quorum: int,
    partition: Callable[[Sequence[OfficeId], int], list[tuple[OfficeId, ...]] | None],
) -> tuple[OfficeLink, ...] | None:
    """Find a smallest set of links whose loss leaves only groups smaller than a quorum."""
    if quorum > len(offices):
        return ()
    if quorum == 1:
        return None  # one office decides alone, so no loss of links can stop it
    groups = partition(offices, quorum - 1)
    if groups is None:
        return None
    group_of = {office: index for index, group in enumerate(groups) for office in group}
    return tuple((first, second) for first, second in links if group_of[first] != group_of[second])


def _partition_full_mesh(offices: Sequence[OfficeId], max_size: int) -> list[tuple[OfficeId, ...]]:
    """Form the largest allowed groups, which in a full mesh cuts the fewest links."""
    return [tuple(offices[start : start + max_size]) for start in range(0, len(offices), max_size)]


def _partition_graph(
    graph: "nx.Graph[OfficeId]", offices: Sequence[OfficeId], max_size: int
) -> list[tuple[OfficeId, ...]] | None:
    """Partition the offices into groups of at most `max_size`, cutting the fewest links. None for too many offices.

    Dynamic programming over bit sets: `min_cuts[subset]` is the fewest links cut to partition that subset. The group of
    its lowest office is chosen first; the links from that group to the remainder are cut.
    """
    count = len(offices)
    if count > MAX_OFFICES_FOR_LINK_SEARCH:
        return None

    neighbour_masks = [
        sum(1 << index for index, peer in enumerate(offices) if graph.has_edge(office, peer)) for office in offices
    ]
    min_cuts = [0] * (1 << count)
    first_group = [0] * (1 << count)
    for subset in range(1, 1 << count):
        lowest = subset & -subset
        others = subset ^ lowest
        best_cut = -1
        companions = others
        while True:  # every subset of the others can join the lowest office
            group = companions | lowest
            if group.bit_count() <= max_size:
                remainder = subset ^ group
                cut = min_cuts[remainder] + sum(
                    (neighbour_masks[index] & remainder).bit_count() for index in range(count) if group >> index & 1
                )
                if best_cut < 0 or cut < best_cut:
                    best_cut = cut
                    first_group[subset] = group
            if not companions:
                break
            companions = (companions - 1) & others
        min_cuts[subset] = best_cut

    groups = []
    subset = (1 << count) - 1
    while subset:
        groups.append(tuple(office for index, office in enumerate(offices) if first_group[subset] >> index & 1))
        subset ^= first_group[subset]
    return groups
