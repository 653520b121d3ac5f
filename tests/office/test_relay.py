"""When an office sends its entries: the window for new ones, and the reminders."""

import pytest
from office_harness import DAY, B, OfficeHarness, batch, filing, of_kind

from ipchain.consensus.core import Broadcast, Persist, SetTimer
from ipchain.encoding import size_bytes
from ipchain.node.wire.frame import MAX_PAYLOAD_BYTES
from ipchain.office.config import RETRANSMIT_AFTER_US as PERIOD_US
from ipchain.office.messages import Relay
from ipchain.office.relay import MAX_RELAYED_ENTRIES, RELAY_TIMER, WINDOW_TIMER
from ipchain.scenario.describing.writer import dump_resolved_yaml
from ipchain.scenario.loader import parse

WINDOW_US = 50_000


@pytest.fixture
def harness():
    return OfficeHarness(relay_window_us=WINDOW_US)


def file(harness, now, name, owner="anna"):
    """The new entry and the effects of filing it."""
    effects = list(harness.office.submit(now, DAY, name, filing(name, owner)))
    assert type(effects[0]) is Persist
    return effects[0].record.entry, effects


def sent(effects):
    return [effect.message.entries for effect in of_kind(effects, Broadcast)]


# ---- the window ---------------------------------------------------------------------------------


def test_the_first_entry_leaves_at_once_and_its_followers_together(harness):
    (one, first), (two, second), (three, third) = (file(harness, 10 * at, f"r{at}") for at in range(3))

    assert (sent(first), sent(second), sent(third)) == ([(one,)], [], [])
    assert of_kind([*second, *third], SetTimer) == [SetTimer(WINDOW_TIMER, WINDOW_US - 10)]
    assert sent(harness.office.timeout(WINDOW_US, WINDOW_TIMER)) == [(two, three)]
    assert sent(file(harness, WINDOW_US + 1, "r3")[1]) == [], "that message began another window"


@pytest.mark.parametrize("later_us", [WINDOW_US, -1], ids=["after the window", "clock set back"])
def test_an_entry_outside_the_window_leaves_at_once(harness, later_us):
    file(harness, 100, "one")
    two, effects = file(harness, 100 + later_us, "two")
    assert sent(effects) == [(two,)]


def test_a_client_that_waits_for_each_result_never_waits_for_the_window(harness):
    for now in range(3):
        entry, effects = file(harness, now, f"r{now}")
        assert sent(effects) == [(entry,)]
        harness.decide(batch(entry), now=now)


def test_held_entries_leave_when_the_earlier_ones_are_committed(harness):
    (one, _), (two, _) = file(harness, 0, "one"), file(harness, 1, "two")

    assert sent(harness.decide(batch(harness.signed(B, 1, filing("other"))))) == []
    assert sent(harness.decide(batch(one))) == [(two,)]
    assert sent(harness.office.timeout(WINDOW_US, WINDOW_TIMER)) == []


def test_a_held_entry_that_its_office_proposed_is_relayed_because_the_proposal_may_be_dropped(harness):
    one, two, three = (file(harness, at, f"r{at}")[0] for at in range(3))
    assert harness.core.seat.pending.next_batch(5, 2).entries == (one, two)

    assert sent(harness.office.timeout(WINDOW_US, WINDOW_TIMER)) == [(two, three)]
    harness.office.timeout(PERIOD_US, RELAY_TIMER)
    assert sent(harness.office.timeout(2 * PERIOD_US, RELAY_TIMER)) == [(one, two, three)]


def test_a_held_entry_survives_a_crash(harness):
    (one, first), (two, second) = file(harness, 0, "one"), file(harness, 1, "two")
    harness.reopen([first[0].record, second[0].record])
    assert sent(harness.office.start(2)) == [(one, two)]


@pytest.mark.parametrize(
    ("count", "owner"), [(2 * MAX_RELAYED_ENTRIES + 5, "anna"), (20, "a" * 30_000)], ids=["many", "long"]
)
def test_a_burst_leaves_in_order_in_messages_that_fit_a_frame(harness, count, owner):
    filed = [file(harness, 0, f"r{number}", owner) for number in range(count)]
    messages = [*(one for _, effects in filed for one in sent(effects))]
    messages += sent(harness.office.timeout(WINDOW_US, WINDOW_TIMER))

    assert [entry for entries in messages for entry in entries] == [entry for entry, _ in filed]
    assert len(messages) <= 5
    assert all(len(one) <= MAX_RELAYED_ENTRIES and size_bytes(Relay(one)) <= MAX_PAYLOAD_BYTES for one in messages)


def test_without_a_window_every_entry_leaves_at_once():
    harness = OfficeHarness()
    assert [len(sent(file(harness, 0, name)[1])) for name in "abc"] == [1, 1, 1]


# ---- reminders ----------------------------------------------------------------------------------


def queued(harness):
    """An entry of this office behind three others, after one period in which the first was committed."""
    others = [harness.signed(B, number, filing(f"b{number}")) for number in (1, 2, 3)]
    harness.office.receive(0, B, Relay(tuple(others)))
    own, _ = file(harness, 1, "own")
    harness.decide(batch(others[0]))
    assert sent(harness.office.timeout(PERIOD_US, RELAY_TIMER)) == [(own,)], "the first reminder is always sent"
    harness.decide(batch(others[1]))
    return own


def test_an_entry_in_a_moving_queue_is_not_repeated_until_the_queue_stops(harness):
    own = queued(harness)
    assert list(harness.office.timeout(2 * PERIOD_US, RELAY_TIMER)) == [SetTimer(RELAY_TIMER, PERIOD_US)]
    assert sent(harness.office.timeout(3 * PERIOD_US, RELAY_TIMER)) == [(own,)]


@pytest.mark.parametrize("was_relayed", [True, False])
def test_an_entry_that_a_newer_one_overtook_is_repeated(harness, was_relayed):
    own = queued(harness)
    newer = harness.signed(B, 4, filing("newer"))
    if was_relayed:
        harness.office.receive(PERIOD_US + 1, B, Relay((newer,)))
    harness.decide(batch(newer))
    assert sent(harness.office.timeout(2 * PERIOD_US, RELAY_TIMER)) == [(own,)]


def test_without_a_window_a_queued_entry_is_repeated_every_period():
    harness = OfficeHarness()
    own = queued(harness)
    assert sent(harness.office.timeout(2 * PERIOD_US, RELAY_TIMER)) == [(own,)]


# ---- the key ------------------------------------------------------------------------------------


@pytest.mark.parametrize(("written", "window_us"), [("", WINDOW_US), (", relay_window: 0 s", 0)])
def test_the_window_of_a_scenario_is_kept_in_its_resolved_form(written, window_us):
    text = f"ipchain: 1\ntitle: T\nduration: 1 s\noffices: [EM, JP, US]\nconsensus: {{model: hub{written}}}\n"
    scenario, _ = parse(text, "t")
    assert scenario.consensus.relay_window_us == window_us
    assert parse(dump_resolved_yaml(scenario), "t")[0].consensus == scenario.consensus
