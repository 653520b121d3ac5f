"""Several simulated worlds on one scheduler."""

from dataclasses import replace
from datetime import date

import pytest

from ipchain.foundation.names import SECOND
from ipchain.rights.office_law.legal_profile import Term
from ipchain.scenario.driver.run_calendar import RunCalendar
from ipchain.scenario.loader import load
from ipchain.scenario.sections.faults import Busy, DiskFault, Partition, TargetRole
from ipchain.scenario.sections.steps import Jump
from ipchain.simulator.virtual.scheduler import Scheduler
from ipchain.simulator.virtual.world import SimulatedWorld
from tests.support.simulator.worlds import fault, world

LEADER = TargetRole("leader")


def three_worlds(**shared):
    """Two end at the same moment, with faults still active; the third goes on."""
    disk = (fault("disk", DiskFault(LEADER, "corrupt"), 5, 19.99, "disk"), fault("busy", Busy(LEADER, 9_000), 3, 24))
    return [
        world("raft", 3, seconds=25, faults=disk, **shared),
        world("pbft", 4, seconds=25, faults=(fault("partition", Partition(isolate=LEADER), 2, 25),), **shared),
        world("raft", 5, seconds=30, faults=(fault("partition", Partition(isolate=LEADER), 4, 5),), **shared),
    ]


def play_together(worlds):
    for step in (SimulatedWorld.begin, SimulatedWorld.run_to_end, SimulatedWorld.end):
        for one in worlds:
            step(one)


@pytest.mark.slow
@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("order", [-1, 1])
def test_worlds_on_one_clock_leave_the_traces_that_they_leave_alone(order):
    alone, together = three_worlds(), three_worlds(scheduler=Scheduler())
    for one in alone:
        one.run()
    play_together(together[::order])

    assert [one.trace.digest() for one in together] == [one.trace.digest() for one in alone]


def test_a_jump_in_one_world_moves_the_date_of_all_that_share_its_calendar():
    healthy = load("healthy")
    jump = replace(healthy.steps[0], verb="jump", act=Jump(Term(days=3)), at_us=0)
    shared = {"scheduler": Scheduler(), "calendar": RunCalendar(date(2030, 1, 1))}
    worlds = [SimulatedWorld(replace(healthy, steps=steps, duration_us=SECOND), **shared) for steps in ((jump,), ())]
    play_together(worlds)

    assert worlds[1].driver.calendar.legal_date(SECOND) == date(2030, 1, 4)
