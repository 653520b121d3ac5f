"""The election timer: the same waits as a plain timer, for fewer timers."""

import pytest

from ipchain.consensus.core import CancelTimer, SetTimer
from ipchain.consensus.raft.election_timer import ELECTION, ElectionTimer
from ipchain.errors import InvariantViolation
from ipchain.foundation.random_streams import RandomStream
from tests.support.consensus.raft_network import MILLISECOND

LOWEST, HIGHEST = 100 * MILLISECOND, 200 * MILLISECOND


def campaign_moment(election_timer: ElectionTimer, heard: list[int]) -> int:
    """When the wait is over, for a leader heard at these moments."""
    effects: list = []
    election_timer.restart(0, effects)
    fires, heard = effects.pop().after_us, sorted(heard)
    while True:
        while heard and heard[0] < fires:
            moment = heard.pop(0)
            election_timer.restart(moment, effects)
            if effects:
                fires = moment + effects.pop().after_us
        if election_timer.is_over(fires, effects):
            return fires
        fires += effects.pop().after_us


def test_the_wait_lies_between_the_lowest_and_the_highest_after_the_last_message():
    election_timer = ElectionTimer((LOWEST, HIGHEST), RandomStream(1, "t"))
    moments = [campaign_moment(election_timer, [30_000, 60_000, 90_000]) for _ in range(2000)]
    assert min(moments) >= 90_000 + LOWEST
    assert max(moments) <= 90_000 + HIGHEST
    assert abs(sum(moments) / len(moments) - (90_000 + (LOWEST + HIGHEST) / 2)) < 2_000
    assert len(set(moments)) > 1900


def test_the_waits_have_the_distribution_of_a_plain_timer_also_when_messages_come_late():
    """A leader heard once, 150 ms after the start: some waits end before, the others begin anew."""
    election_timer, plain = ElectionTimer((LOWEST, HIGHEST), RandomStream(1, "a")), RandomStream(2, "b")
    ours, theirs = [], []
    for _ in range(4000):
        ours.append(campaign_moment(election_timer, [150_000]))
        first = plain.between(LOWEST, HIGHEST)
        theirs.append(first if first <= 150_000 else 150_000 + plain.between(LOWEST, HIGHEST))
    ours.sort()
    theirs.sort()
    for share in (500, 1500, 2500, 3500):
        assert abs(ours[share] - theirs[share]) < 6_000


def test_messages_of_a_leader_within_the_lowest_timeout_set_no_timer():
    election_timer, effects = ElectionTimer((LOWEST, HIGHEST), RandomStream(1, "t")), []
    election_timer.restart(0, effects)
    assert effects == [SetTimer(ELECTION, LOWEST)]
    election_timer.restart(10, effects)
    election_timer.restart(20, effects)
    assert len(effects) == 1
    assert not election_timer.is_over(LOWEST, effects)
    assert effects[1:] == [SetTimer(ELECTION, 20)]


def test_a_timer_that_fires_long_after_its_time_ends_the_wait():
    election_timer, effects = ElectionTimer((LOWEST, HIGHEST), RandomStream(1, "t")), []
    election_timer.restart(0, effects)
    assert election_timer.is_over(2 * HIGHEST, effects)
    assert effects == [SetTimer(ELECTION, LOWEST)]


def test_a_stopped_wait_cancels_its_timer_and_must_not_fire():
    election_timer, effects = ElectionTimer((LOWEST, HIGHEST), RandomStream(1, "t")), []
    election_timer.restart(0, effects)
    election_timer.stop(effects)
    assert effects[-1] == CancelTimer(ELECTION)
    with pytest.raises(InvariantViolation, match=r"raft\.election-timer-runs"):
        election_timer.is_over(LOWEST, effects)
