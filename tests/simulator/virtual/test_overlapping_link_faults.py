"""Only the links that may have changed are rebuilt, and the run is the same as if all were."""

from fractions import Fraction

import pytest

from ipchain.scenario.driver.topology import Topology
from ipchain.scenario.sections.faults import Broker, Clog, Latency, MessageFault, Partition
from tests.support.simulator.worlds import fault, world

LONG = {
    "bursts": ("loss", MessageFault(Fraction(1, 2), ("X00", "X01"), burst_us=5_000_000)),
    "flapping": ("partition", Partition(isolate=("X00",), every_us=700_000)),
    "in turns": ("clog", Clog(("X00", "X01"), in_turns=True)),
    "clog": ("clog", Clog(("X00",))),
    "slow broker": ("broker", Broker("slow")),
}


@pytest.mark.sampled(5)
@pytest.mark.parametrize("name", LONG)
def test_a_long_fault_acts_the_same_while_short_ones_come_and_go_on_another_link(name, monkeypatch):
    elsewhere = Latency(link=("X02", "X03"), plus_us=10_000)
    faults = (fault(*LONG[name], 1, 6), *(fault("latency", elsewhere, at, 0.5, f"short-{at}") for at in range(1, 8)))

    def digest():
        played = world("raft", 4, seconds=24, rate=3, faults=faults)
        played.run()
        return played.trace.digest()

    of_some = digest()
    links_of = Topology.build_links
    monkeypatch.setattr(
        Topology, "build_links", lambda self, _pairs, severed: links_of(self, self.direct_links, severed)
    )

    assert digest() == of_some
