"""The ledger replaces snapshots: the log is compacted, and lagging followers get entries from the ledger."""

from dataclasses import replace

from ipchain.consensus.core import Message
from ipchain.consensus.raft.messages import AppendEntries
from ipchain.consensus.raft.settings import RaftSettings
from ipchain.foundation.names import Micros, OfficeId
from tests.support.consensus.raft_network import AA, AB, AC, AD, AT_ONCE, SECOND, Network, durable_log, transaction

SHORT = replace(AT_ONCE, first_leader=AA, kept_entries=3, max_append_bytes=400, max_ledger_readers=1)


def network_with(entries: int, *away: OfficeId, n: int = 3, settings: RaftSettings = SHORT) -> Network:
    """So many entries are on the ledger while some offices were down."""
    network = Network(n, settings)
    network.start()
    network.run(1 * SECOND)
    for name in away:
        network.crash(name)
    for number in range(entries):
        network.submit(transaction(f"entry {number}"))
        network.run(SECOND // 5)
    network.run(1 * SECOND)
    return network


def entries_sent(network: Network, *to: OfficeId) -> list[tuple[OfficeId, int]]:
    """From now on: to whom entries go, and how many in a message. Grows as the network runs."""
    sent: list[tuple[OfficeId, int]] = []

    def fate(_sender: OfficeId, receiver: OfficeId, message: Message) -> tuple[Micros, ...]:
        if isinstance(message, AppendEntries) and receiver in to:
            sent.append((receiver, len(message.entries)))
        return (50_000,)

    network.fate = fate
    return sent


def test_the_log_forgets_what_is_on_the_ledger_but_keeps_the_newest():
    """At least `kept_entries`, at most twice as many, at leaders and followers alike."""
    network = network_with(40)
    for place in network.places.values():
        assert place.core is not None
        log = place.core._replica.log
        assert (log.last, place.ledger.height) == (41, 41)
        assert 3 <= log.last + 1 - log.first <= 7
        assert log.batch_at(1) == place.ledger.batches[0]


def test_an_office_that_lacks_more_than_can_be_under_way_is_sent_the_log_as_if_all_of_it_were_in_memory():
    """Of entries that no follower in step can lack, the log holds terms and sizes alone, also after a restart."""
    network = network_with(100, AC, settings=replace(AT_ONCE, first_leader=AA, max_in_flight_entries=4))
    network.crash(AB)
    network.start(AB)
    for name in (AA, AB):
        log = network.places[name].core._replica.log
        assert log.first == 1 < log.evicted
    network.start(AC)
    network.run(5 * SECOND)
    assert network.places[AC].ledger.batches == network.places[AA].ledger.batches
    assert durable_log(network.places[AC].records) == durable_log(network.places[AA].records)


def test_one_far_behind_is_sent_the_ledger_a_page_at_a_time():
    """Each page waits for the answer to the one before, and is no larger than a message may be."""
    network = network_with(40, AC)
    sent = entries_sent(network, AC)
    network.start(AC)
    network.run(10 * SECOND)
    assert network.places[AC].ledger.batches == network.places[AA].ledger.batches
    pages = [count for _, count in sent if count > 1]
    assert len(pages) >= 10
    assert max(pages) == 3


def test_of_an_unlike_log_only_what_differs_is_replaced():
    """The office led alone for a while, and what it proposed then was never committed."""
    network = network_with(2)
    network.isolate((AA,), (AB, AC))
    for number in range(3):
        network.submit(transaction(f"alone {number}"), [AA])
    network.run(5 * SECOND)
    for number in range(30):
        network.submit(transaction(f"together {number}"), [AB, AC])
        network.run(SECOND // 5)
    before = durable_log(network.places[AA].records)
    assert [item.term for item in before] == [1] * 6
    network.isolate()
    network.run(10 * SECOND)
    after = durable_log(network.places[AA].records)
    assert after[:3] == before[:3]
    assert after == durable_log(network.places[AB].records)
    assert network.places[AA].ledger.batches == network.places[AB].ledger.batches


def test_only_so_many_are_sent_the_ledger_at_a_time_and_no_office_who_is_silent():
    network = network_with(40, AC, AD, n=5)
    sent = entries_sent(network, AC, AD)
    network.run(5 * SECOND)
    assert all(count == 1 for _, count in sent), "nobody answers: at most a probe"
    sent.clear()
    network.start(AC)
    network.start(AD)
    network.run(20 * SECOND)
    pages = [receiver for receiver, count in sent if count > 1]
    first = pages[0]
    turned = pages.index(AD if first == AC else AC)
    assert turned >= 10
    assert first not in pages[turned:]
    assert network.places[AC].ledger.height == network.places[AD].ledger.height == network.places[AA].ledger.height
