"""Faults on links: partitions, delay, loss, clogs and broker outages.

All links are rebuilt whenever a fault begins or ends, so overlapping faults add up and the end of one never undoes
another. A partition also drops the messages in flight between its groups.
"""

from collections.abc import Sequence
from itertools import permutations
from typing import Final

from msgspec import Struct

from ipchain.names import SECOND, Micros, OfficeId
from ipchain.random_streams import RandomStream
from ipchain.scenario.faults import Broker, Clog, Fault, MessageFault, Partition, Slow
from ipchain.scenario_driver.host import FaultTarget
from ipchain.scenario_driver.network import WHOLE, DirectedLink, out_of_whole
from ipchain.scenario_driver.partitions import cut_links
from ipchain.scenario_driver.topology import Pair, Topology
from ipchain.trace import FaultHit, NetworkSplit

WAIT_AT_SLOW_BROKER_US: Final[Micros] = SECOND

LinkFault = Partition | Slow | MessageFault | Clog | Broker


class ActiveFault(Struct):
    """An active fault. `times` counts its hits on links that have since been replaced."""

    fault: Fault
    what: LinkFault
    targets: tuple[OfficeId, ...]
    since: Micros
    stops: dict[OfficeId, tuple[Micros, Micros]] = {}
    """The interval in which the links of each office are clogged (`Clog.in_turns`)."""
    times: int = 0


class LinkFaults:
    """The active link faults of one run."""

    def __init__(self, world: FaultTarget, topology: Topology) -> None:
        self._world = world
        self._topology = topology
        self._offices = topology.offices
        self._active: dict[str, ActiveFault] = {}
        self._links: Sequence[DirectedLink] = ()
        """The current links; empty before the first fault."""
        self._outages = 0

    def begin(self, now: Micros, fault: Fault, what: LinkFault, targets: tuple[OfficeId, ...]) -> None:
        """Apply a fault."""
        one = self._active[fault.id] = ActiveFault(fault, what, targets, now)
        if isinstance(what, Clog) and what.in_turns:
            self._stagger(now, one)
        self._rebuild_links(now)
        if what == Broker("down"):
            self._outages += 1
            self._world.drop_on_closed_links(now)
            if self._outages == 1:
                self._world.stop_broker(now)
            self._show_groups(now)
        elif isinstance(what, Partition):
            self._world.drop_on_closed_links(now)
            self._show_groups(now)
            if what.every_us:
                self._world.at(now + what.every_us, lambda then: self._flap(then, one, what.every_us))

    def end(self, now: Micros, fault: Fault) -> None:
        """Remove a fault."""
        self._count()
        one = self._active.pop(fault.id)
        what = one.what
        if what == Broker("down"):
            self._outages -= 1
            if self._outages == 0:
                self._world.start_broker(now)
        self._rebuild_links(now)
        if what == Broker("down") or isinstance(what, Partition):
            self._show_groups(now)
        if fault.can_miss:
            self._world.record(now, FaultHit(fault.id, one.times))

    def close(self, now: Micros) -> None:
        """Record the hit counts of the faults that are still active."""
        self._count()
        for one in self._active.values():
            if one.fault.can_miss:
                self._world.record(now, FaultHit(one.fault.id, one.times))

    # ---- in turns --------------------------------------------------------------------------------

    def _flap(self, now: Micros, one: ActiveFault, every_us: Micros) -> None:
        """Toggle a flapping partition and schedule the next toggle."""
        if self._active.get(one.fault.id) is one:
            self._rebuild_links(now)
            self._world.drop_on_closed_links(now)
            self._show_groups(now)
            self._world.at(now + every_us, lambda then: self._flap(then, one, every_us))

    def _stagger(self, now: Micros, one: ActiveFault) -> None:
        """Clog each office at a random time in the first half of the fault, and release it in the second."""
        stream = RandomStream(self._world.scenario.seed, f"clog:{one.fault.id}")
        half = max(1, one.fault.for_us // 2)
        for office in one.targets:
            begins, ends = now + stream.below(half), now + half + stream.below(half)
            one.stops[office] = (begins, ends)
            self._world.at(begins, self._rebuild_links)

    # ---- links -----------------------------------------------------------------------------------

    def _rebuild_links(self, now: Micros) -> None:
        """Rebuild the configured links and apply all active faults to them."""
        self._count()
        self._links = links = self._topology.links(self._severed_now(now))
        for one in self._active.values():
            if isinstance(one.what, Slow | MessageFault | Clog):
                _apply(now, _hit(one.what, one.targets, links), one)
            elif isinstance(one.what, Broker):
                for link in links:
                    link.plus_us += WAIT_AT_SLOW_BROKER_US
        self._world.set_links(links)

    def _count(self) -> None:
        """Move the hit counts from the links to their faults."""
        struck = [link for link in self._links if link.held or link.garbled]
        if not struck:
            return
        for one in self._active.values():
            if isinstance(one.what, Clog | MessageFault):
                hit = _hit(one.what, one.targets, struck)
                one.times += sum(link.held if isinstance(one.what, Clog) else link.garbled for link in hit)
        for link in struck:
            link.held = link.garbled = 0

    def _show_groups(self, now: Micros) -> None:
        groups = self._topology.groups_left(self._severed_now(now))
        if groups is not None:
            self._world.record(now, NetworkSplit(groups))

    def _severed_now(self, now: Micros) -> frozenset[Pair]:
        return frozenset(pair for one in self._active.values() for pair in self._severed_by(now, one))

    def _severed_by(self, now: Micros, one: ActiveFault) -> list[Pair]:
        what = one.what
        if what == Broker("down"):
            return list(permutations(self._offices, 2))
        if not isinstance(what, Partition):
            return []
        if what.every_us and (now - one.since) // what.every_us % 2:
            return []  # a flapping partition is currently healed
        return cut_links(what, one.targets, self._offices)


def _hit(
    what: Slow | MessageFault | Clog, targets: Sequence[OfficeId], links: Sequence[DirectedLink]
) -> Sequence[DirectedLink]:
    """The affected links: both directions of a named link, or all links of the target offices."""
    if what.link is not None:
        pair = set(what.link)
        return [link for link in links if {link.sender, link.receiver} == pair]
    return [link for link in links if link.sender in targets or link.receiver in targets]


def _apply(now: Micros, links: Sequence[DirectedLink], one: ActiveFault) -> None:
    """Apply one fault to these links."""
    what = one.what
    if isinstance(what, Slow):
        is_longer = what.times != 1
        for link in links:
            if is_longer:
                link.times *= what.times
            if what.is_uneven:
                link.tail_us += what.plus_us
            else:
                link.plus_us += what.plus_us
    elif isinstance(what, Clog) and not what.in_turns:
        until = one.since + one.fault.for_us
        for link in links:
            link.held_until = max(link.held_until, until)
    elif isinstance(what, Clog):
        for link in links:
            stops = [one.stops[office] for office in (link.sender, link.receiver) if office in one.stops]
            link.held_until = max(link.held_until, *(until for begins, until in stops if begins <= now < until), 0)
    elif isinstance(what, MessageFault):
        field, share = _FIELD[one.fault.kind], out_of_whole(what.share)
        for link in links:
            link.disorder_us = max(link.disorder_us, what.spread_us)
            link.burst_us = max(link.burst_us, what.burst_us)
            before = getattr(link, field)
            setattr(link, field, _either(before, share) if before else share)


_FIELD: Final = {"lose": "loss", "duplicate": "duplicate", "reorder": "reorder", "garble": "garble"}


def _either(one: int, other: int) -> int:
    """The probability of at least one of two independent events, out of 2**32."""
    return ((WHOLE << 32) - (WHOLE - one) * (WHOLE - other)) >> 32
