"""Faults that hit messages: what is in force on every lane, worked out anew whenever one begins or ends.

So overlapping faults add up, and the end of one never undoes another. A partition also takes the messages already
under way between its groups.

Not here: what a lane does to a message (`network`), which lines a partition cuts (`severing`).
"""

from collections.abc import Sequence
from dataclasses import dataclass, field
from itertools import permutations
from typing import Final

from ipchain.names import SECOND, Micros, OfficeId
from ipchain.random_streams import RandomStream
from ipchain.scenario.faults import Broker, Clog, Fault, MessageFault, Partition, Slow
from ipchain.scenario_driver.host import FaultTarget
from ipchain.scenario_driver.network import WHOLE, DirectedLink, out_of_whole
from ipchain.scenario_driver.partitions import cut_links
from ipchain.scenario_driver.topology import Pair, Topology
from ipchain.trace import FaultHit, NetworkSplit

WAIT_AT_SLOW_BROKER_US: Final[Micros] = SECOND

LineFault = Partition | Slow | MessageFault | Clog | Broker


@dataclass(slots=True)
class ActiveFault:
    """A fault on lines, since when, and how often it struck on lanes that were replaced since."""

    fault: Fault
    what: LineFault
    targets: tuple[OfficeId, ...]
    since: Micros
    stops: dict[OfficeId, tuple[Micros, Micros]] = field(default_factory=dict)
    """From when until when the lines of each office stand still (`Clog.in_turns`)."""
    times: int = 0


class LinkFaults:
    """The faults of one run that are in force on its lanes."""

    def __init__(self, world: FaultTarget, topology: Topology) -> None:
        self._world = world
        self._topology = topology
        self._offices = topology.offices
        self._active: dict[str, ActiveFault] = {}
        self._links: Sequence[DirectedLink] = ()
        """Those in use since the last change; none before the first."""
        self._outages = 0

    def begin(self, now: Micros, fault: Fault, what: LineFault, targets: tuple[OfficeId, ...]) -> None:
        """From now on it is in force."""
        one = self._active[fault.id] = ActiveFault(fault, what, targets, now)
        if isinstance(what, Clog) and what.in_turns:
            self._let_take_turns(now, one)
        self._reckon_lanes(now)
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
                self._world.at(now + what.every_us, lambda then: self._turn(then, one, what.every_us))

    def end(self, now: Micros, fault: Fault) -> None:
        """It is over."""
        self._count()
        one = self._active.pop(fault.id)
        what = one.what
        if what == Broker("down"):
            self._outages -= 1
            if self._outages == 0:
                self._world.start_broker(now)
        self._reckon_lanes(now)
        if what == Broker("down") or isinstance(what, Partition):
            self._show_groups(now)
        if fault.can_miss:
            self._world.record(now, FaultHit(fault.id, one.times))

    def close(self, now: Micros) -> None:
        """The run is over: say how often those struck that are still in force."""
        self._count()
        for one in self._active.values():
            if one.fault.can_miss:
                self._world.record(now, FaultHit(one.fault.id, one.times))

    # ---- in turns --------------------------------------------------------------------------------

    def _turn(self, now: Micros, one: ActiveFault, every_us: Micros) -> None:
        """A cut that comes and goes: it changes now, and again after as long."""
        if self._active.get(one.fault.id) is one:
            self._reckon_lanes(now)
            self._world.drop_on_closed_links(now)
            self._show_groups(now)
            self._world.at(now + every_us, lambda then: self._turn(then, one, every_us))

    def _let_take_turns(self, now: Micros, one: ActiveFault) -> None:
        """Each office's lines stop some time in the first half and go on in the second: in another order."""
        random = RandomStream(self._world.scenario.seed, f"clog:{one.fault.id}")
        half = max(1, one.fault.for_us // 2)
        for office in one.targets:
            begins, ends = now + random.below(half), now + half + random.below(half)
            one.stops[office] = (begins, ends)
            self._world.at(begins, self._reckon_lanes)

    # ---- lanes -----------------------------------------------------------------------------------

    def _reckon_lanes(self, now: Micros) -> None:
        """The configured lanes, and on top of them everything that is in force."""
        self._count()
        self._links = links = self._topology.links(self._severed_now(now))
        for one in self._active.values():
            if isinstance(one.what, Slow | MessageFault | Clog):
                _worsen(now, _hit(one.what, one.targets, links), one)
            elif isinstance(one.what, Broker):
                for link in links:
                    link.plus_us += WAIT_AT_SLOW_BROKER_US
        self._world.set_links(links)

    def _count(self) -> None:
        """Note what was held on the lanes that are about to be replaced."""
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
            return []  # it is the turn of the whole line
        return cut_links(what, one.targets, self._offices)


def _hit(
    what: Slow | MessageFault | Clog, targets: Sequence[OfficeId], links: Sequence[DirectedLink]
) -> Sequence[DirectedLink]:
    """A fault on a link hits both directions of it; one on offices, all they send and receive."""
    if what.link is not None:
        pair = set(what.link)
        return [link for link in links if {link.sender, link.receiver} == pair]
    return [link for link in links if link.sender in targets or link.receiver in targets]


def _worsen(now: Micros, links: Sequence[DirectedLink], one: ActiveFault) -> None:
    """What this fault adds to the lanes that it hits."""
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
            setattr(link, field, _either(getattr(link, field), share))


_FIELD: Final = {"lose": "loss", "duplicate": "duplicate", "reorder": "reorder", "garble": "garble"}


def _either(one: int, other: int) -> int:
    """The share that suffers from either of two independent causes, out of 2**32."""
    return ((WHOLE << 32) - (WHOLE - one) * (WHOLE - other)) >> 32
