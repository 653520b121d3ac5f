"""Finds which offices reach one another under the faults that cut links.

In a mesh a message needs its direct link. Over listed links it needs a route, and only offices that run forward it.
"""

from collections.abc import Collection, Iterable, Iterator
from itertools import permutations

from ipchain.foundation.names import OfficeId
from ipchain.scenario.model import Scenario
from ipchain.scenario.partitions import Pair, find_affected_pairs, find_pairs_of
from ipchain.scenario.sections.faults import LinkFault, Partition


class Reachability:
    """The links of one scenario."""

    def __init__(self, scenario: Scenario) -> None:
        network = scenario.network
        self.has_routes = network.topology == "links"
        self._offices = sorted(office.code for office in scenario.offices)
        self._hops = {(link.first, link.second) for link in network.links}
        self._hops |= {(link.second, link.first) for link in network.links if not link.one_way}

    def find_severed_pairs(
        self,
        cuts: Iterable[tuple[LinkFault, tuple[OfficeId, ...]]],
        forwarding: Collection[OfficeId],
        excluded: Collection[OfficeId],
    ) -> set[Pair]:
        """Find the ordered pairs between which no message passes. `cuts` are the faults, each with its targets.

        The `excluded` offices exchange no messages of their own, but still forward those of others.
        """
        severed = set(find_pairs_of(excluded, self._offices)) if excluded else set()
        open_hops = set(self._hops)
        for details, targets in cuts:
            pairs = find_affected_pairs(details, targets, self._offices)
            open_hops -= pairs
            is_on_route = not isinstance(details, Partition) and pairs.isdisjoint(self._hops)
            if is_on_route or not self.has_routes:
                severed |= pairs
        if not self.has_routes:
            return severed

        for sender in self._offices:
            usable_hops = [hop for hop in open_hops if hop[0] == sender or hop[0] in forwarding]
            reached = _find_reachable(sender, usable_hops)
            severed.update((sender, receiver) for receiver in self._offices if receiver not in reached)
        return severed


def iter_connected_groups(offices: frozenset[OfficeId], severed: Collection[Pair]) -> Iterator[frozenset[OfficeId]]:
    """Yield the groups whose members reach one another in both directions, if only through other members."""
    if not severed:
        yield offices
        return

    links = [pair for pair in permutations(offices, 2) if pair not in severed]
    reversed_links = [(receiver, sender) for sender, receiver in links]
    while offices:
        first = min(offices)
        group = _find_reachable(first, links) & _find_reachable(first, reversed_links)
        yield group
        offices -= group


def _find_reachable(origin: OfficeId, links: Iterable[Pair]) -> frozenset[OfficeId]:
    """Find the offices that paths from `origin` reach. networkx would take half a second to load for every fault."""
    neighbours: dict[OfficeId, set[OfficeId]] = {}
    for sender, receiver in links:
        neighbours.setdefault(sender, set()).add(receiver)

    reached = {origin}
    frontier = [origin]
    while frontier:
        discovered = neighbours.get(frontier.pop(), set()) - reached
        reached |= discovered
        frontier += discovered
    return frozenset(reached)
