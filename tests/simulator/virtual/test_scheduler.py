"""The virtual clock: order, ties, and taking entries out."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from ipchain.simulator.virtual.scheduler import HeapScheduler, Scheduler, StopScheduler

pytestmark = pytest.mark.parametrize("kind", [Scheduler, HeapScheduler])


def stop(_now):
    raise StopScheduler


@pytest.mark.slow
@given(st.lists(st.integers(0, 20_000), max_size=60))
def test_actions_happen_in_the_order_of_time_then_of_scheduling(kind, times):
    scheduler = kind()
    done = []
    for serial, time in enumerate(times):
        scheduler.at(time, lambda now, serial=serial: done.append((now, serial)))
    scheduler.run(lambda *_: None)

    assert done == sorted((time, serial) for serial, time in enumerate(times))


@pytest.mark.slow
@given(st.lists(st.tuples(st.integers(0, 9_000), st.lists(st.integers(0, 5_000), max_size=4)), max_size=20))
def test_what_is_scheduled_during_the_run_takes_its_place(kind, plan):
    scheduler = kind()
    done = []

    def first(now, later):
        done.append(now)
        for delay in later:
            scheduler.at(now + delay, done.append)

    for time, later in plan:
        scheduler.at(time, lambda now, later=later: first(now, later))
    scheduler.run(lambda *_: None)

    assert done == sorted(done)
    assert len(done) == len(plan) + sum(len(later) for _, later in plan)


def test_stop_ends_the_run_at_its_moment(kind):
    scheduler = kind()
    done = []
    scheduler.at(5, done.append)
    scheduler.at(7, stop)
    scheduler.at(7, done.append)
    scheduler.run(lambda *_: None)

    assert done == [5]
    assert scheduler.now == 7

    scheduler.run(lambda *_: None)
    assert done == [5, 7]


class Receiver:
    def __init__(self):
        self.got = []

    def receive(self, now, sender, message):
        self.got.append((now, sender, message))
        return ()


def test_removed_messages_never_arrive_wherever_they_wait(kind):
    scheduler = kind()
    receiver = Receiver()
    removed = []

    def cut(_now):
        removed.extend(scheduler.remove(lambda entry: entry[2] == "EM"))

    scheduler.put(50, receiver, "EM", "before the cut")
    scheduler.at(100, cut)
    scheduler.put(100, receiver, "EM", "same moment, after the cut")
    scheduler.put(110, receiver, "EM", "same bucket")
    scheduler.put(110, receiver, "RU", "other sender")
    scheduler.put(900_000, receiver, "EM", "far bucket")
    scheduler.run(lambda *_: None)

    assert receiver.got == [(50, "EM", "before the cut"), (110, "RU", "other sender")]
    assert [entry[0] for entry in removed] == [100, 110, 900_000]


def test_removing_all_messages_leaves_the_actions_in_their_order(kind):
    scheduler = kind()
    receiver = Receiver()
    action_times = []
    scheduler.at(100, lambda _now: scheduler.remove(lambda _entry: True))
    for time in (900_000, 110, 500_000, 120):
        scheduler.put(time, receiver, "EM", "in flight")
        scheduler.at(time, action_times.append)
    scheduler.at(700_000, action_times.append)
    scheduler.put(300_000, receiver, "EM", "alone in its bucket")
    scheduler.run(lambda *_: None)

    assert receiver.got == []
    assert action_times == [110, 120, 500_000, 700_000, 900_000]


def test_one_message_arrives_at_each_host_at_its_own_moment(kind):
    scheduler = kind()
    one, other = Receiver(), Receiver()
    scheduler.put_all([90_000, 30], (one, other), "EM", "vote")
    scheduler.run(lambda *_: None)

    assert one.got == [(90_000, "EM", "vote")]
    assert other.got == [(30, "EM", "vote")]


def test_copies_of_one_moment_arrive_in_the_order_of_sending(kind):
    scheduler, receiver = kind(), Receiver()
    scheduler.put_all([30, 30], (receiver, receiver), "EM", "first")
    scheduler.put(30, receiver, "AU", "second")
    scheduler.put_all([30], (receiver,), "AA", "third")
    scheduler.run(lambda *_: None)

    assert [message for _, _, message in receiver.got] == ["first", "first", "second", "third"]
    assert scheduler.serial == 4


def test_removal_finds_the_messages_after_actions_have_run_or_were_added(kind):
    scheduler = kind()
    receiver = Receiver()
    removed_times = []

    def cut(now):
        scheduler.at(now + 5, lambda _now: None)
        scheduler.put(now + 2_000_000, receiver, "EM", "behind all actions")
        removed_times.extend(entry[0] for entry in scheduler.remove(lambda entry: entry[2] == "EM"))

    for time in (100, 200, 300):
        scheduler.at(time, cut)
        scheduler.put(time + 50, receiver, "JP", time)
    scheduler.run(lambda *_: None)

    assert removed_times == [2_000_100, 2_000_200, 2_000_300]
    assert len(receiver.got) == 3
