"""When a live run is over."""

from types import SimpleNamespace

import pytest

from ipchain.simulator.live.lateness import LatenessMeter
from ipchain.simulator.live.schedule import schedule_end


@pytest.mark.parametrize("late_us", [0, 70])
def test_a_run_goes_on_for_as_long_as_it_was_late_so_that_what_began_late_has_all_its_time(late_us):
    """A fault that ended 70 us late, a minute before the end, still leaves the offices a minute."""
    planned, ended = [], []
    schedule = SimpleNamespace(add=lambda moment, action: planned.append((moment, action)))
    lateness = LatenessMeter(allowed_us=100)

    schedule_end(SimpleNamespace(duration_us=1_000), schedule, lateness, ended.append)
    lateness.note(400, 400 + late_us)
    moments = []
    while planned:
        moment, action = planned.pop()
        moments.append(moment)
        action(moment)

    assert moments == [1_000, 1_000 + late_us]
    assert ended == ["completed"]
