"""The broker fails: nothing passes, or everything waits; and the offices finish what waited."""

import pytest

from ipchain.foundation.names import SECOND
from ipchain.foundation.trace import NEVER
from ipchain.scenario.driver.link_faults import SLOW_BROKER_DELAY_US
from ipchain.scenario.sections.faults import Broker
from tests.support.simulator.worlds import events, fault, world


def blocks(played, from_s, until_s):
    """Blocks with entries that some office appended between two moments."""
    return [
        event
        for now, event in events(played, "BlockCommitted")
        if event.entries and from_s * SECOND <= now < until_s * SECOND
    ]


@pytest.mark.slow
@pytest.mark.parametrize("model", ["raft", "pbft"])
def test_while_the_broker_is_down_no_message_passes_and_nothing_becomes_final(model):
    played = world(model, faults=(fault("broker", Broker("down"), 10, 15),))
    played.run()

    said = [event for now, event in events(played, "Sent") if 10 * SECOND <= now < 25 * SECOND]

    assert said
    assert all(set(event.arrivals) == {NEVER} for event in said)
    assert events(played, "Lost")  # those already under way
    assert blocks(played, 0, 10)
    assert not blocks(played, 11, 25)
    assert blocks(played, 25, 60)


@pytest.mark.slow
def test_a_second_outage_that_begins_within_the_first_ends_with_the_later_one():
    down = Broker("down")
    played = world(faults=(fault("broker", down, 10, 10, "one"), fault("broker", down, 15, 10, "two")))
    played.run()

    assert not blocks(played, 20, 25)
    assert blocks(played, 25, 60)


@pytest.mark.slow
def test_at_a_slow_broker_every_message_waits():
    played = world(faults=(fault("broker", Broker("slow"), 10, 10),))
    played.run()

    waits = [min(event.arrivals) - now for now, event in events(played, "Sent") if 10 * SECOND <= now < 20 * SECOND]

    assert waits
    assert min(waits) >= SLOW_BROKER_DELAY_US
