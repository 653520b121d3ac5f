"""Admission, order, duplicates; nothing is lost when a leader falls."""

import pytest

from ipchain.ledger.transaction import SignedTransaction
from ipchain.office.mempool import (
    BATCH_BYTES,
    FULL,
    KNOWN,
    MAX_BODY_BYTES,
    NEW,
    NOT_SIGNED,
    TOO_LONG,
    UNREADABLE,
    Mempool,
)
from tests.support.office.office_harness import A, B, OfficeHarness, batch, filing


@pytest.fixture
def harness():
    return OfficeHarness()


@pytest.fixture
def pool(harness):
    return Mempool(A, harness.ideal)


def entries(harness, count, office=B):
    return [harness.signed(office, number, filing(f"r{number}")) for number in range(1, count + 1)]


def test_an_entry_is_taken_in_once(harness, pool):
    (one,) = entries(harness, 1)

    assert [pool.admit(0, one), pool.admit(5, one), len(pool)] == [NEW, KNOWN, 1]


def test_what_is_on_the_ledger_is_not_taken_in_again(harness, pool):
    one, two = entries(harness, 2)
    pool.admit(0, one)
    pool.remove_committed(batch(one, two))

    assert [pool.admit(1, one), pool.admit(1, two), len(pool)] == [KNOWN, KNOWN, 0]
    assert pool.next_batch(1, 10) is None


def test_an_office_is_told_what_of_its_own_still_waits(harness, pool):
    first, second, third = entries(harness, 3, office=A)
    (foreign,) = entries(harness, 1)
    for entry in (first, foreign, second, third):
        pool.admit(0, entry)
    pool.next_batch(1, 10)
    pool.remove_committed(batch(second))

    assert tuple(pool.local_entries) == (first, third), "handed out is not settled, and others offer what is theirs"


def test_forged_and_unreadable_entries_are_refused_each_for_its_reason(harness, pool):
    forged = harness.signed(A, 1, filing(), signer=harness.ideal.create_signer(B))
    (good,) = entries(harness, 1)

    assert pool.admit(0, forged) == NOT_SIGNED
    assert pool.admit(0, SignedTransaction(good.body, bytes(64))) == NOT_SIGNED
    assert pool.admit(0, SignedTransaction(b"\xc1", bytes(64))) == UNREADABLE
    assert len(pool) == 0
    assert pool.admit(0, good) == NEW, "a forgery sent ahead does not keep the real entry out"


def test_a_full_pool_says_so_and_takes_in_again_after_a_block(harness):
    small = Mempool(A, harness.ideal, capacity=2)
    one, two, three = entries(harness, 3)

    assert [small.admit(0, entry) for entry in (one, two, three)] == [NEW, NEW, FULL]
    small.remove_committed(batch(one))
    assert small.admit(1, three) == NEW


def test_batches_hold_the_oldest_first_and_each_entry_once(harness, pool):
    waiting = entries(harness, 5)
    for entry in waiting:
        pool.admit(0, entry)

    assert pool.next_batch(7, 2) == batch(*waiting[:2], proposer=A, at=7)
    assert pool.next_batch(8, 2).entries == tuple(waiting[2:4])
    assert pool.next_batch(9, 2).entries == tuple(waiting[4:])
    assert pool.next_batch(10, 2) is None
    assert len(pool) == 5, "handed out is not settled"


def test_an_entry_that_fits_no_message_is_refused(harness, pool):
    length = 30_000 + MAX_BODY_BYTES - len(harness.signed(B, 1, filing(owner="x" * 30_000)).body)
    longest, longer = (harness.signed(B, number, filing(owner="x" * (length + number - 1))) for number in (1, 2))

    assert [len(longest.body), len(longer.body)] == [MAX_BODY_BYTES, MAX_BODY_BYTES + 1]
    assert [pool.admit(0, longest), pool.admit(0, longer)] == [NEW, TOO_LONG]


def test_long_entries_share_out_over_batches_that_fit_a_message(harness, pool):
    waiting = [harness.signed(B, number, filing(f"r{number}", "x" * 30_000)) for number in range(1, 12)]
    for entry in waiting:
        assert pool.admit(0, entry) == NEW

    batches = list(iter(lambda: pool.next_batch(1, 500), None))
    assert [len(one.entries) for one in batches] == [5, 5, 1]
    assert [entry for one in batches for entry in one.entries] == waiting
    assert all(sum(len(entry.body) for entry in one.entries) <= BATCH_BYTES for one in batches)


def test_entries_in_somebody_elses_proposal_are_not_handed_out_too(harness, pool):
    waiting = entries(harness, 3)
    for entry in waiting:
        pool.admit(0, entry)
    pool.hand_out(batch(waiting[1], proposer=B))

    assert pool.next_batch(1, 10).entries == (waiting[0], waiting[2])


def test_when_proposals_die_everything_unsettled_counts_as_new_in_the_old_order(harness, pool):
    waiting = entries(harness, 4)
    for entry in waiting:
        pool.admit(0, entry)
    pool.next_batch(1, 10)
    pool.remove_committed(batch(waiting[2]))
    pool.take_back()

    assert pool.next_batch(2, 10).entries == (waiting[0], waiting[1], waiting[3])


def test_the_oldest_waiting_entry_is_the_one_that_is_not_settled(harness, pool):
    one, two = entries(harness, 2)
    assert pool.oldest_since() is None
    pool.admit(10, one)
    pool.admit(20, two)
    pool.next_batch(21, 10)

    assert pool.oldest_since() == 10
    pool.remove_committed(batch(one))
    assert pool.oldest_since() == 20
    assert (pool.still_waiting(one), pool.still_waiting(two)) == (False, True)


def test_a_batch_is_acceptable_when_each_entry_is_signed_by_its_office(harness, pool):
    one, two = entries(harness, 2)
    pool.admit(0, one)

    assert pool.acceptable(batch(), 1)
    assert pool.acceptable(batch(one, two), 1)
    assert not pool.acceptable(batch(one, SignedTransaction(two.body, bytes(64))), 1)
    assert not pool.acceptable(batch(SignedTransaction(one.body, bytes(64))), 1), "known, under a false signature"
    assert not pool.acceptable(batch(SignedTransaction(b"\xc1", bytes(64))), 1)


def test_listing_own_entries_does_not_read_those_of_other_offices(harness, pool, monkeypatch):
    (own,) = entries(harness, 1, office=A)
    for entry in (own, *entries(harness, 20)):
        pool.admit(0, entry)
    read = []
    monkeypatch.setattr(type(own), "content", property(read.append))

    assert tuple(pool.local_entries) == (own,)
    assert read == []
