"""An office replies to a message before it executes the commit that came with it."""

from functools import partial

import pytest

from ipchain.consensus.core import Broadcast, CancelTimer, Commit, Persist, Send, SetTimer
from ipchain.office.deferred_execution import EXECUTE_TIMER, DeferredExecutionOffice
from ipchain.office.messages import BlockRecord, Relay
from tests.support.office.office_harness import DAY, A, B, OfficeHarness, batch, filing, of_kind

PROMISE, ANSWER = Persist(Relay(())), Send(B, Relay(()))


@pytest.fixture
def harness():
    return OfficeHarness(kind=partial(DeferredExecutionOffice, after_us=3_000))


def hear(harness, *effects):
    """What the office does when its core answers a message with these."""
    harness.core.answers.append(effects)
    return list(harness.office.receive(10, B, "a question"))


def blocks(effects):
    return [effect.record.header.height for effect in of_kind(effects, Persist) if type(effect.record) is BlockRecord]


def test_the_answer_leaves_first_and_the_decision_follows(harness):
    assert hear(harness, PROMISE, ANSWER, Commit(1, batch(), None)) == [PROMISE, ANSWER, SetTimer(EXECUTE_TIMER, 3_000)]
    assert harness.office.height == 0

    assert blocks(harness.office.timeout(3_010, EXECUTE_TIMER)) == [1]
    assert harness.office.height == 1
    assert not harness.office.timeout(6_010, EXECUTE_TIMER)


@pytest.mark.parametrize(
    "ask",
    [
        lambda office: office.submit(20, DAY, "file-1", filing()),
        lambda office: office.timeout(20, "core"),
        lambda office: office.receive(20, B, "another question"),
    ],
    ids=["filing", "timer", "message"],
)
def test_whatever_comes_next_finds_the_decision_carried_out(harness, ask):
    hear(harness, PROMISE, ANSWER, Commit(1, batch(harness.signed(A, 1, filing("earlier"))), None))
    harness.core.answers.append((Broadcast(Relay(())),))
    effects = list(ask(harness.office))

    assert blocks(effects) == [1]
    assert type(effects[0]) is Persist
    assert type(effects[0].record) is BlockRecord
    assert of_kind(effects, Broadcast)
    assert not harness.office.timeout(3_010, EXECUTE_TIMER)


@pytest.mark.parametrize(
    "effects",
    [
        (Commit(1, batch(), None),),
        (ANSWER, Commit(1, batch(), None)),
        (PROMISE, Commit(1, batch(), None), ANSWER),
        (PROMISE, Commit(1, batch(), None), Broadcast(Relay(()))),
        (PROMISE, ANSWER, Commit(1, batch(), None), CancelTimer("core")),
    ],
    ids=["alone", "nothing to keep", "an answer after it", "a proposal after it", "a timer after it"],
)
def test_a_decision_for_which_nobody_would_wait_is_carried_out_at_once(harness, effects):
    assert blocks(hear(harness, *effects)) == [1]


def test_in_a_simulation_nothing_is_put_off():
    assert blocks(hear(OfficeHarness(), PROMISE, ANSWER, Commit(1, batch(), None))) == [1]
