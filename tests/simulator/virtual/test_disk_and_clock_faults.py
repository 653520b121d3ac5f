"""An office whose disk is full, and one whose clock is wrong."""

import pytest

from ipchain.consensus.hub.settings import HubSettings
from ipchain.foundation.names import SECOND
from ipchain.scenario.sections.faults import ClockSkew, Crash, FullDisk
from tests.support.simulator.worlds import events, fault, world


def stops(played):
    return [
        (now // SECOND, type(event).__name__, event.office)
        for now, event in events(played, "OfficeStopped", "OfficeStarted")
        if now
    ]


@pytest.mark.slow
@pytest.mark.parametrize("disk_us", [0, 2_000])
@pytest.mark.parametrize("model", ["raft", "pbft"])
def test_an_office_whose_disk_is_full_stops_at_its_next_record_and_loses_nothing_that_it_said(model, disk_us):
    played = world(model, faults=(fault("disk", FullDisk(("X03",)), 10, 15),), disk_us=disk_us)
    played.run()

    (down, up) = stops(played)
    assert down[1:] == ("OfficeStopped", "X03")
    assert 10 <= down[0] < 15
    assert up == (25, "OfficeStarted", "X03")
    assert len({host.office.head for host in played.hosts.values()}) == 1
    assert all(not host.office.count_pending_entries() for host in played.hosts.values())


@pytest.mark.slow
def test_an_office_that_crashed_starts_again_only_when_there_is_room():
    played = world(faults=(fault("disk", FullDisk(("X03",)), 10, 15), fault("crash", Crash(("X03",)), 5, 10, "other")))
    played.run()

    assert stops(played) == [(5, "OfficeStopped", "X03"), (25, "OfficeStarted", "X03")]


@pytest.mark.slow
def test_an_office_with_nothing_to_write_keeps_running():
    played = world(faults=(fault("disk", FullDisk(("X03",)), 50, 5),))
    played.run()

    assert not stops(played)


def leaders(played):
    return [event.office for _, event in events(played, "LeaderChosen")]


def converged(played):
    return len({host.office.head for host in played.hosts.values()}) == 1


@pytest.mark.slow
@pytest.mark.parametrize(
    ("model", "by_s", "is_replaced"), [("raft", 60, False), ("pbft", 60, True), ("pbft", 5, False)]
)
def test_members_of_pbft_sign_nothing_from_a_time_that_has_not_come_and_replace_who_proposes_it(
    model, by_s, is_replaced
):
    """A clock may be 10 s off. A leader of Raft is believed whatever time it has."""
    right = world(model, members=4)
    right.run()
    first = leaders(right)[0]
    wrong = world(model, members=4, faults=(fault("clock_skew", ClockSkew((first,), offset_us=by_s * SECOND), 10, 25),))
    wrong.run()

    assert leaders(right) == [first]
    assert (len(set(leaders(wrong))) > 1) is is_replaced
    assert converged(wrong)


@pytest.mark.slow
def test_small_errors_of_every_clock_change_no_leader():
    skews = tuple(
        fault("clock_skew", ClockSkew((office,), offset_us=by * SECOND, drift_ppm=50 * by), 0, 60, office)
        for office, by in (("X01", 2), ("X02", -3), ("X03", 1))
    )
    played = world("pbft", members=4, faults=skews)
    played.run()

    assert len(leaders(played)) == 1
    assert converged(played)


def test_an_office_uses_one_clock_for_requests_and_messages():
    """With two clocks, an hour apart, the hub would wait that hour before its next block."""
    ahead = fault("clock_skew", ClockSkew(("X01",), offset_us=3600 * SECOND), 0, 1)
    played = world(settings=HubSettings(first_leader="X01"), faults=(ahead,))
    played.run()

    assert all(not host.office.count_pending_entries() for host in played.hosts.values())
    assert converged(played)
