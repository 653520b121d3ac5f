"""Link faults that overlap: each counts its own hits, and rebuilding only some links changes no run."""

from fractions import Fraction

import pytest
from worlds import fault, world

from ipchain.scenario.faults import Broker, Clog, MessageFault, Partition, Slow
from ipchain.scenario_driver.topology import Topology
from ipchain.trace import FaultHit

LONG = {
    "bursts": ("lose", MessageFault(Fraction(1, 2), ("X00", "X01"), burst_us=5_000_000)),
    "flapping": ("partition", Partition(isolate=("X00",), every_us=700_000)),
    "in turns": ("clog", Clog(("X00", "X01"), in_turns=True)),
    "clog": ("clog", Clog(("X00",))),
    "slow broker": ("broker", Broker("slow")),
}


@pytest.mark.parametrize("name", LONG)
def test_a_long_fault_acts_the_same_while_short_ones_come_and_go_on_another_link(name, monkeypatch):
    elsewhere = Slow(link=("X02", "X03"), plus_us=10_000)
    faults = (fault(*LONG[name], 1, 6), *(fault("slow", elsewhere, at, 0.5, f"short-{at}") for at in range(1, 8)))

    def digest():
        played = world("raft", 4, seconds=24, rate=3, faults=faults)
        played.run()
        return played.trace.digest()

    of_some = digest()
    links_of = Topology.links_of
    monkeypatch.setattr(Topology, "links_of", lambda self, _pairs, severed: links_of(self, self.direct, severed))

    assert digest() == of_some


def test_a_fault_is_not_credited_with_the_hits_before_it_began():
    clog = Clog(("X00",))
    faults = (fault("clog", clog, 1, 6, "long"), fault("clog", clog, 5, 0.000_001, "too-short"))
    played = world("raft", 4, seconds=10, rate=3, faults=faults)
    played.run()
    hits = {event.fault: event.times for _, event in played.trace.only(FaultHit)}

    assert hits["long"] > 0
    assert hits["too-short"] == 0
