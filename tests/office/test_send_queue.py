"""The queue for a slow link, and the timers that wait for it."""

from types import SimpleNamespace

import pytest

from ipchain.consensus.hub.messages import Ack
from ipchain.consensus.raft.messages import AppendEntries, Entry, Heartbeat
from ipchain.foundation.names import SECOND
from ipchain.ledger.transaction import SignedTransaction
from ipchain.office import send_queue
from ipchain.office.messages import Relay, RelayProbe
from ipchain.office.send_queue import SendQueue, Traffic, may_overtake, prepare_outgoing
from ipchain.office.timer_holding import MAX_HOLD_US, MAX_TRANSFERS_WITHOUT_COMMIT, TimerHolder
from tests.support.office.office_harness import DAY, OfficeHarness, batch, filing

NO_LIMIT = 1 << 30


@pytest.fixture(scope="module")
def entries():
    office = OfficeHarness().office
    return [office.submit(0, DAY, name, filing(name, "anna"))[0].record.entry for name in "abc"]


def relay(*entries):
    return prepare_outgoing(Relay(entries), Traffic.CLIENT)


def block(number, traffic=Traffic.CONSENSUS):
    return prepare_outgoing(Ack(number), traffic)


def append(previous_index, count):
    message = AppendEntries(1, previous_index, 1, (Entry(1, batch()),) * count, 0)
    return prepare_outgoing(message, Traffic.CONSENSUS)


def fill(*messages, now=0, committed=()):
    queue = SendQueue(lambda entry: entry in committed)
    for outgoing in messages:
        assert queue.put(now, outgoing)
    return queue


def drain(queue, max_relay_bytes=NO_LIMIT):
    return list(iter(lambda: queue.take(max_relay_bytes), None))


def test_heartbeats_overtake_but_entries_and_large_messages_do_not():
    assert may_overtake(Heartbeat(1, 1, 0, 0), 10)
    assert not may_overtake(Ack(1), 1025)
    assert not may_overtake(Relay(()), 10)
    assert not may_overtake(append(0, 0).message, 10)


def test_consensus_goes_before_catching_up_and_relayed_entries_go_last(entries):
    queue = fill(relay(*entries), block(1, Traffic.SYNC), block(2), block(3))
    assert drain(queue) == [block(2), block(3), block(1, Traffic.SYNC), relay(*entries)]


def test_nothing_is_queued_twice_however_it_is_grouped(entries):
    first, second, third = entries
    queue = fill(relay(first, second), append(0, 1), append(1, 1), relay(second, third), append(0, 2))
    assert drain(queue) == [append(0, 1), append(1, 1), relay(first, second, third)]


def test_an_entry_that_is_committed_while_it_waits_is_not_sent(entries):
    assert drain(fill(relay(*entries), committed=entries[:2])) == [relay(entries[2])]


def test_committed_entries_do_not_pile_up_if_their_turn_never_comes(entries):
    queue = SendQueue(lambda entry: entry != entries[0])
    queue.put(0, relay(entries[0]))
    for number in range(5 * send_queue.PRUNE_ABOVE_ENTRIES):
        queue.put(0, relay(SignedTransaction(b"%d" % number, b"")))

    assert queue.queued_count < 3 * send_queue.PRUNE_ABOVE_ENTRIES
    assert drain(queue) == [relay(entries[0])]


def test_a_relay_is_cut_to_size_but_has_at_least_one_entry(entries):
    assert drain(fill(relay(*entries)), max_relay_bytes=1) == [relay(entry) for entry in entries]


def list_transmission_times(outgoing, *, is_acknowledged):
    """Offer the message every second, on a link that takes no time."""
    queue = fill()
    seconds = []
    for second in range(64):
        queue.put(second * SECOND, outgoing)
        for taken in drain(queue):
            queue.start_timeout(taken, second * SECOND, is_acknowledged=is_acknowledged)
            seconds.append(second)
    return seconds


def test_the_timeout_doubles_with_each_loss_up_to_a_limit(entries):
    for outgoing in (block(1), relay(entries[0])):
        assert list_transmission_times(outgoing, is_acknowledged=False) == [0, 2, 6, 14, 30, 46, 62]


def test_an_acknowledged_message_is_rarely_repeated_unless_raft_asks_for_it():
    assert list_transmission_times(block(1), is_acknowledged=True) == [0, 30, 60]
    assert list_transmission_times(append(0, 1), is_acknowledged=True)[:3] == [0, 2, 6]


@pytest.mark.parametrize(("is_acknowledged", "wait_s", "order"), [(False, 2, [1, 2]), (True, 30, [2, 1])])
def test_only_the_repetition_of_a_lost_message_goes_first(is_acknowledged, wait_s, order):
    queue = fill(block(1))
    queue.start_timeout(queue.take(NO_LIMIT), 0, is_acknowledged=is_acknowledged)
    for number in reversed(order):
        queue.put(wait_s * SECOND, block(number))
    assert drain(queue) == [block(number) for number in order]


def test_a_full_queue_drops_the_newest_message(monkeypatch):
    monkeypatch.setattr(send_queue, "MAX_QUEUED_BYTES", 2 * block(1).size_bytes)
    queue = fill(block(1), block(2))
    assert not queue.put(0, block(3))
    assert drain(queue) == [block(1), block(2)]


# ---- timers -------------------------------------------------------------------------------------


def busy_link(*, has_backlog=False):
    return SimpleNamespace(transfer_count=0, has_backlog=lambda _now: has_backlog, is_transferring=lambda _now: True)


@pytest.mark.parametrize(
    ("timer", "length_us", "has_heartbeats", "is_held"),
    [
        ("view-change", SECOND, False, True),
        ("election", SECOND, True, False),
        ("go-on", 0, False, False),
        ("office:relay", SECOND, False, False),
        ("vigilance:compare", SECOND, False, False),
        ("batch", SECOND, False, False),
    ],
)
def test_only_timeouts_wait_for_a_transfer(timer, length_us, has_heartbeats, is_held):
    assert TimerHolder(busy_link(), has_heartbeats=has_heartbeats).should_hold(0, timer, length_us, 0) is is_held


@pytest.mark.parametrize("timer", ["batch", "block", "bridge:batch"])
def test_the_next_block_waits_while_earlier_ones_are_queued(timer):
    assert TimerHolder(busy_link(has_backlog=True), has_heartbeats=True).should_hold(0, timer, 0, 0)


def test_a_hold_ends_when_blocks_pass_without_a_commit():
    link = busy_link()
    holder = TimerHolder(link, has_heartbeats=False)
    assert holder.should_hold(0, "view", SECOND, 7)
    link.transfer_count += MAX_TRANSFERS_WITHOUT_COMMIT
    assert not holder.should_hold(SECOND, "view", SECOND, 7)


def test_a_peer_that_trickles_a_message_cannot_stop_a_timer():
    holder = TimerHolder(busy_link(), has_heartbeats=False)
    holds = [holder.should_hold(now, "view", SECOND, 7) for now in (0, MAX_HOLD_US - 1, MAX_HOLD_US)]
    assert holds == [True, True, False]


def test_a_long_hold_ends_right_after_a_commit():
    holder = TimerHolder(busy_link(), has_heartbeats=False)
    checks = ((0, 1), (20 * SECOND, 2), (35 * SECOND, 2), (40 * SECOND, 3))
    assert [holder.should_hold(now, "view", SECOND, height) for now, height in checks] == [True, True, True, False]


def test_a_probe_neither_overtakes_entries_nor_piles_up(entries):
    probe = prepare_outgoing(RelayProbe((entries[0].digest,)), Traffic.CLIENT)
    assert not may_overtake(probe.message, probe.size_bytes)
    assert fill(relay(entries[0]), probe).queued_count == 1

    queue = fill(probe, probe)
    assert queue.queued_count == 1
    queue.start_timeout(queue.take(NO_LIMIT), 0, is_acknowledged=True)
    queue.put(SECOND, probe)
    assert queue.take(NO_LIMIT) == probe
