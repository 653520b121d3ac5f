"""Reads without an entry in the log: the copy that answers has everything final (dissertation 6.4)."""

from dataclasses import replace
from unittest.mock import patch

from ipchain.consensus.raft import rules
from ipchain.consensus.raft.messages import HeartbeatReply, ReadIndex, ReadIndexReply
from ipchain.foundation.trace import CopyConfirmed
from tests.support.consensus.raft_network import AA, AB, AC, AD, AE, AT_ONCE, SECOND, Network, transaction

LED_BY_AA = replace(AT_ONCE, first_leader=AA)


def led(n: int = 3, settings=LED_BY_AA) -> Network:
    network = Network(n, settings)
    network.start()
    network.run(1 * SECOND)
    assert network.leaders() == [AA]
    return network


def confirmed(network: Network) -> list[tuple[str, str, int]]:
    return [
        (event.office, event.reference, event.height)
        for _, _, event in network.events
        if isinstance(event, CopyConfirmed)
    ]


def test_leader_and_follower_confirm_by_the_next_heartbeat():
    """A read costs at most one request and one reply."""
    network = led()
    network.submit(transaction("x"))
    network.run(SECOND // 5)
    before = network.counts.copy()
    network.read(AA, "at the leader")
    network.read(AB, "at a follower")
    network.run(SECOND // 2)
    assert sorted(confirmed(network)) == [(AA, "at the leader", 2), (AB, "at a follower", 2)]
    assert network.counts["ReadIndex"] == network.counts["ReadIndexReply"] == 1
    assert network.counts["Heartbeat"] - before["Heartbeat"] <= 4


def test_an_office_waits_for_what_it_lacks():
    network = led()
    network.fate = lambda _sender, to, message: (
        (2 * SECOND,) if to == AC and type(message).__name__ == "AppendEntries" else (50_000,)
    )
    network.submit(transaction("x"))
    network.run(SECOND // 5)
    network.read(AC, "late")
    network.run(SECOND)
    assert confirmed(network) == []
    network.run(3 * SECOND)
    assert confirmed(network) == [(AC, "late", 2)]


def test_an_index_that_the_ledger_never_reaches_is_asked_for_again():
    """A leader names the place of its first entry, which may be lost together with the entries before it."""
    network = led()
    network.fate = lambda _sender, _to, message: () if type(message) is ReadIndex else (50_000,)
    network.read(AB, "idle")
    *_, question = network.sent[-1]
    network.give(AB, AA, ReadIndexReply(question.term, question.number, 20))
    network.fate = lambda *_: (50_000,)
    network.run(10 * SECOND)
    assert confirmed(network) == [(AB, "idle", 1)]


def test_a_leader_that_was_replaced_answers_no_office_until_it_has_caught_up():
    """The old leader still believes that it leads; an answer from its copy would be out of date."""
    network = led(settings=replace(LED_BY_AA, check_quorum=False))
    network.isolate((AA,), (AB, AC))
    network.run(5 * SECOND)
    network.submit(transaction("x"), [AB, AC])
    network.run(1 * SECOND)
    assert len(network.leaders()) == 2
    network.read(AA, "cut off")
    network.run(10 * SECOND)
    assert confirmed(network) == []
    network.isolate()
    network.run(5 * SECOND)
    ((office, _, height),) = confirmed(network)
    assert (office, height) == (AA, network.places[AB].ledger.height)


def answered_late(network: Network) -> list[tuple[str, str, int]]:
    """An answer to an old heartbeat reaches a leader that was replaced since, after it was asked."""
    network.isolate((AA,), (AB, AC))
    network.run(5 * SECOND)
    network.submit(transaction("x"), [AB, AC])
    network.run(1 * SECOND)
    network.read(AA, "late answer")
    network.timeout(AA, "heartbeat")
    network.give(AA, AB, HeartbeatReply(1, 2, 1, 1))
    return confirmed(network)


def test_a_late_answer_to_an_earlier_heartbeat_proves_nothing():
    """Dissertation 6.4, step 2; with the planted fault the leader takes its old copy for the latest."""
    impatient = replace(LED_BY_AA, check_quorum=False)
    assert answered_late(led(settings=impatient)) == []
    with patch.object(rules, "answers_round", lambda *_: True):
        assert answered_late(led(settings=impatient)) == [(AA, "late answer", 1)]


def test_questions_of_a_leader_that_resigns_are_asked_again():
    network = led()
    network.isolate((AB,), (AC,), (AA,))
    network.read(AA, "pending")
    network.run(3 * SECOND)
    assert network.leaders() == []
    network.isolate()
    network.run(10 * SECOND)
    assert [reference for _, reference, _ in confirmed(network)] == ["pending"]


def test_an_office_alone_needs_no_office():
    network = led(1)
    network.read(AA, "alone")
    assert confirmed(network) == [(AA, "alone", 1)]


def test_one_question_is_asked_once_and_forgotten_in_a_crash():
    network = led()
    network.read(AB, "x")
    network.read(AB, "x")
    assert network.counts["ReadIndex"] == 1
    network.crash(AB)
    network.run(1 * SECOND)
    network.start(AB)
    network.run(3 * SECOND)
    assert confirmed(network) == []


def test_a_new_leader_answers_when_its_own_first_entry_is_final():
    """Dissertation 6.4, step 1: only then does it know all that earlier leaders committed."""
    network = Network(3, LED_BY_AA)
    network.fate = lambda _sender, _to, message: (SECOND if type(message).__name__ == "AppendEntries" else 50_000,)
    network.start()
    network.run(SECOND // 5)
    assert network.leaders() == [AA]
    network.read(AA, "early")
    network.run(SECOND // 2)
    assert confirmed(network) == []
    network.run(SECOND)
    assert confirmed(network) == [(AA, "early", 1)]


def test_one_answer_among_five_offices_confirms_nothing():
    network = led(5)
    network.isolate((AA, AB), (AC, AD, AE))
    network.read(AA, "in a minority")
    network.run(SECOND // 2)
    assert confirmed(network) == []
    network.isolate()
    network.run(SECOND // 2)
    assert confirmed(network) == [(AA, "in a minority", 1)]


def test_a_question_that_is_asked_again_before_its_answer_comes_is_answered_once():
    network = led(settings=replace(LED_BY_AA, check_quorum=False))
    network.fate = lambda *_: (600_000,)
    network.run(2 * SECOND)
    network.read(AA, "slow")
    network.run(5 * SECOND)
    assert confirmed(network) == [(AA, "slow", 1)]


def test_questions_and_answers_that_come_twice_count_once():
    network = led()
    network.fate = lambda _sender, to, message: (
        (2 * SECOND,) if to == AC and type(message).__name__ == "AppendEntries" else (50_000, 50_001)
    )
    network.submit(transaction("x"))
    network.run(SECOND // 5)
    network.read(AC, "twice")
    network.run(4 * SECOND)
    assert confirmed(network) == [(AC, "twice", 2)]
