"""Edge cases that drawn schedules may miss."""

import msgspec
import pytest

from ipchain.consensus.anti_entropy import PAGE
from ipchain.consensus.core import Send
from ipchain.consensus.pbft import messages as m
from ipchain.consensus.pbft import refusals
from ipchain.consensus.pbft.certificates import next_state_digest
from ipchain.consensus.pbft.committee import STATE_BEFORE_ALL
from ipchain.consensus.pbft.epochs import EPOCH_STRIDE, next_epoch
from ipchain.consensus.pbft.model import PBFT
from ipchain.errors import InvariantViolation
from ipchain.foundation.encoding import digest_of
from ipchain.foundation.trace import Contradicted, CopyConfirmed, OfficeHalted
from ipchain.identity.keys import IdealSignatures
from ipchain.ledger.block import Batch
from ipchain.ledger.transaction import SignedTransaction
from tests.support.consensus.pbft_network import MS, QUICK, Net

ME = 3
LAST = next_epoch(QUICK, 1) - 1
"""The last block of an epoch whose members are changed by the first one."""


def quiet(members=4, **options):
    return Net(members, check_safety=False, **options).start()


def told(net, index, message):
    return net.give(net.offices[ME], net.offices[index], message)


def said(net, kind, index=ME):
    return [message for _, sender, _, message in net.sent if sender == net.offices[index] and isinstance(message, kind)]


def decided(net, sequence):
    batch = net.batch(sequence)
    return m.Decided(sequence, batch, net.commit_certificate(0, sequence, batch.digest, (0, 1, 2)))


def falsified(decision):
    return msgspec.structs.replace(decision, certificate=msgspec.structs.replace(decision.certificate, signatures=()))


# ---- bodies ---------------------------------------------------------------------------------------


def without_its_body():
    """A backup that entered view 1, which carries a batch it has never seen."""
    net = quiet()
    batch = net.batch(5)
    proof = net.prepared_certificate(0, 1, batch.digest, (1, 2))
    changes = [net.view_change(index, 1, proof) for index in (0, 1, 2)]
    told(net, 1, net.new_view(1, changes, ((1, batch.digest),)))
    assert said(net, m.BatchRequest)
    assert not said(net, m.Prepare)
    return net, batch


def test_a_missing_body_is_taken_from_no_office_who_gives_another_or_one_without_its_signatures():
    net, batch = without_its_body()
    stripped = Batch(batch.proposer, batch.proposed_at, (SignedTransaction(net.entry(5).body, b"\0" * 64),))
    assert stripped.digest == batch.digest
    told(net, 1, m.BatchResponse(1, net.batch(6)))
    told(net, 1, m.BatchResponse(1, stripped))
    assert net.reasons(net.offices[ME]) == [refusals.WRONG_DIGEST, refusals.UNACCEPTABLE]
    assert not said(net, m.Prepare)
    told(net, 2, m.BatchResponse(1, batch))
    assert {vote.digest for vote in said(net, m.Prepare)} == {batch.digest}


def test_a_missing_body_may_come_with_the_proposal_sent_again():
    net, batch = without_its_body()
    told(net, 1, net.pre_prepare(1, 1, 1, batch))
    assert {vote.digest for vote in said(net, m.Prepare)} == {batch.digest}


def test_a_body_that_was_missing_before_a_crash_is_asked_for_again_and_one_that_came_is_kept():
    net, batch = without_its_body()
    me = net.offices[ME]
    for wanted in (True, False):
        net.crash(me)
        net.sent.clear()
        net.start(me)
        assert bool(said(net, m.BatchRequest)) is wanted
        assert bool(said(net, m.Prepare)) is not wanted
        told(net, 2, m.BatchResponse(1, batch))


def test_the_body_of_an_old_decision_is_given_from_the_ledger():
    net = quiet()
    for sequence in range(1, 6):
        told(net, 1, decided(net, sequence))
    wanted = m.BatchRequest(2, net.batch(2).digest)
    assert told(net, 1, wanted) == (Send(net.offices[1], m.BatchResponse(2, net.batch(2))),)


# ---- votes ----------------------------------------------------------------------------------------


def test_a_vote_cast_by_a_twin_in_this_offices_name_is_not_counted_twice():
    net = quiet()
    batch = net.batch(1)
    told(net, ME, net.prepare(ME, 0, 1, batch.digest))
    told(net, ME, net.commit(ME, 0, 1, batch.digest))
    told(net, 0, net.pre_prepare(0, 0, 1, batch))
    assert net.replica(ME).prepared == {}
    told(net, 1, net.prepare(1, 0, 1, batch.digest))
    assert net.replica(ME).prepared
    told(net, 0, net.commit(0, 0, 1, batch.digest))
    assert net.heights()[ME] == 0
    told(net, 1, net.commit(1, 0, 1, batch.digest))
    assert net.heights()[ME] == 1


def test_votes_for_a_proposal_that_the_primary_has_yet_to_make_count_once_it_is_made():
    """Two backups guess the next batch: the entry and the moment are no secret."""
    net = quiet()
    for index in (1, 2):
        net.give(net.offices[0], net.offices[index], net.prepare(index, 0, 1, net.batch(1).digest))
    assert not said(net, m.Commit, 0)
    net.submit(1, to=net.offices[:1])
    assert said(net, m.Commit, 0)


# ---- decisions and checkpoints --------------------------------------------------------------------


def test_decisions_that_come_backwards_are_executed_only_as_far_as_their_members_are_known():
    """Any block may change the members: those behind the window wait until the office has executed what is before."""
    net = quiet()
    for sequence in range(12, 0, -1):
        told(net, 1, decided(net, sequence))
    assert net.heights()[ME] == 2 * QUICK.checkpoint_interval
    net.run(1)
    assert net.heights()[ME] == 12


def test_decisions_that_wait_for_their_turn_are_not_fetched_again():
    net = quiet()
    told(net, 1, m.Status(0, True, 0, PAGE, False))
    told(net, 1, m.Status(0, True, 0, 100, False))
    for sequence in range(40, 0, -1):
        told(net, 1, decided(net, sequence))
    net.run(1)
    assert net.heights()[ME] == 40
    assert [message.first for message in said(net, m.CatchUp)] == [1, 41, 41 + PAGE]


def test_decisions_that_come_in_their_order_are_executed_at_once_without_any_checkpoint():
    net = quiet()
    for sequence in range(1, 13):
        told(net, 1, decided(net, sequence))
        assert net.heights()[ME] == sequence


def test_only_a_false_next_decision_costs_a_member_its_credit():
    """Of later ones this office may not know the members yet."""
    net = quiet()
    liar = m.Status(0, True, 0, 9, False)
    told(net, 1, liar)
    told(net, 1, falsified(decided(net, 30)))
    assert net.reasons(net.offices[ME]) == []
    told(net, 1, falsified(decided(net, 2)))
    assert net.reasons(net.offices[ME]) == [refusals.BAD_CERTIFICATE]
    assert net.core(ME).is_behind
    told(net, 1, falsified(decided(net, 1)))
    assert not net.core(ME).is_behind
    asked = len(said(net, m.CatchUp))
    told(net, 1, liar)
    net.run(QUICK.status_interval_us // 4)
    assert len(said(net, m.CatchUp)) == asked


def test_a_decision_without_a_proof_is_given_to_no_office():
    net = quiet()
    told(net, 1, decided(net, 1))
    told(net, 1, decided(net, 2))
    history = net.places[net.offices[ME]].ledger
    history.decisions[0] = (history.decisions[0][0], None)
    given = told(net, 1, m.CatchUp(0, True, 0, 1))
    assert [effect.message.sequence for effect in given] == [2]


def state_after(net, sequence):
    digest = STATE_BEFORE_ALL
    for height in range(1, sequence + 1):
        digest = next_state_digest(digest, height, net.batch(height).digest)
    return digest


def test_the_last_to_execute_a_checkpoint_finds_it_stable_at_once():
    net = quiet()
    for index in (0, 1):
        told(net, index, net.checkpoint(index, 4, state_after(net, 4)))
    for sequence in range(1, 5):
        assert net.replica(ME).low == 0
        told(net, 1, decided(net, sequence))
    assert net.replica(ME).low == 4


def test_a_checkpoint_of_members_unknown_here_is_neither_refused_nor_believed():
    net = quiet()
    for index in (0, 1, 2):
        forged = msgspec.structs.replace(net.checkpoint(index, 40, b"\1" * 32), signature=b"\0" * 64)
        assert told(net, index, forged) == ()


def test_a_restarted_laggard_says_nothing_of_checkpoints_below_the_stable_one():
    net = quiet()
    for sequence in range(1, 6):
        told(net, 1, decided(net, sequence))
    assert said(net, m.Checkpoint)
    told(net, 1, net.checkpoint_certificate(8, state_after(net, 8), (0, 1, 2)))
    net.crash(net.offices[ME])
    net.sent.clear()
    net.start(net.offices[ME])
    assert net.replica(ME).low == 8
    assert not said(net, m.Checkpoint)


def test_a_halted_office_confirms_no_copy():
    net = quiet()
    for sequence in range(1, 5):
        told(net, 1, decided(net, sequence))
    told(net, 1, net.checkpoint_certificate(4, b"\7" * 32, (0, 1, 2)))
    assert net.seen(OfficeHalted)
    assert net.places[net.offices[ME]].core.confirm(net.now, "q") == ()


def test_a_record_that_is_none_of_the_protocol_keeps_the_office_from_starting():
    net = quiet()
    me = net.offices[ME]
    net.crash(me)
    net.places[me].records.append(net.batch(1))
    with pytest.raises(InvariantViolation, match="record-is-known"):
        net.start(me)


# ---- view changes ---------------------------------------------------------------------------------


def test_a_laggard_takes_the_stable_checkpoint_from_the_new_view():
    net = quiet()
    stable = net.checkpoint_certificate(4, state_after(net, 4), (0, 1, 2))
    told(net, 1, net.new_view(1, [net.view_change(index, 1, stable=stable) for index in (0, 1, 2)], ()))
    assert (net.replica(ME).view, net.replica(ME).low) == (1, 4)


def test_a_view_change_that_was_told_otherwise_to_the_new_primary_is_asked_for():
    net = quiet()
    told(net, 0, net.view_change(0, 1, net.prepared_certificate(0, 1, net.batch(1).digest, (1, 2))))
    names = tuple(digest_of(net.view_change(index, 1)) for index in (0, 1, 2))
    told(net, 1, m.NewViewDigests(1, names, (), b""))
    assert said(net, m.ViewChangeFetch) == [m.ViewChangeFetch(1, names)]


def test_view_changes_are_given_only_for_the_view_that_this_office_shows():
    net = quiet()
    changes = [net.view_change(index, 1) for index in (0, 1, 2)]
    names = tuple(map(digest_of, changes))
    assert told(net, 0, m.ViewChangeFetch(1, names)) == ()
    told(net, 1, net.new_view(1, changes, ()))
    assert told(net, 0, m.ViewChangeFetch(2, names)) == ()
    assert [effect.message.view_change for effect in told(net, 0, m.ViewChangeFetch(1, names))] == changes


def test_between_two_views_an_office_has_nothing_to_show_to_an_office_that_asks_for_an_older_one():
    net = quiet()
    for index in (1, 2):
        told(net, index, net.view_change(index, 2))
    assert net.core(ME).status.role == "view-change"
    assert told(net, 0, net.view_change(0, 1)) == ()


def test_one_view_change_signed_twice_is_no_contradiction(monkeypatch):
    """An Ed25519 signer can make many signatures of one statement."""
    another, verify = b"\2" * 64, IdealSignatures.verify
    monkeypatch.setattr(IdealSignatures, "verify", lambda self, *said: said[-1] == another or verify(self, *said))
    net = quiet()
    first = net.view_change(1, 1)
    told(net, 1, first)
    assert told(net, 1, msgspec.structs.replace(first, signature=another)) == ()
    told(net, 1, net.view_change(1, 1, net.prepared_certificate(0, 1, net.batch(1).digest, (1, 2))))
    assert [event.against for event in net.seen(Contradicted)] == [net.offices[1]]


# ---- other members --------------------------------------------------------------------------------


def near_the_end(height):
    """The first block admits the fifth office; runs until the last of the four old ones has so many blocks."""
    net = quiet(observers=1)
    net.change_members(*net.offices)
    assert net.run(5_000 * MS, until=lambda: net.heights()[ME] == height)
    return net


def test_what_members_of_the_next_epoch_say_too_early_counts_when_it_begins():
    net = near_the_end(LAST - 1)
    batch = net.batch(9)
    told(net, 0, net.pre_prepare(0, EPOCH_STRIDE, LAST + 1, batch))
    for index in (1, 4):
        told(net, index, net.prepare(index, EPOCH_STRIDE, LAST + 1, batch.digest))
    net.run(100 * MS)
    assert {(vote.view, vote.sequence) for vote in said(net, m.Commit) if vote.digest == batch.digest} == {
        (EPOCH_STRIDE, LAST + 1)
    }


def test_a_reader_at_the_very_end_of_an_epoch_is_answered_by_the_next_members():
    net = near_the_end(LAST - 1)
    node = net.places[net.offices[ME]]
    net.carry_out(node.office, node.core.confirm(net.now, "asked before"))
    assert net.run(10 * MS, until=lambda: net.heights()[ME] == LAST)
    assert net.core(ME).status.round == 0
    net.carry_out(node.office, node.core.confirm(net.now, "asked at the end"))
    assert net.core(ME).status.round == EPOCH_STRIDE
    assert not net.seen(CopyConfirmed)
    net.run(100 * MS)
    assert {(event.reference, event.height) for event in net.seen(CopyConfirmed)} == {
        ("asked before", LAST),
        ("asked at the end", LAST),
    }


def test_an_office_that_is_still_fetching_when_its_epoch_ends_asks_on_in_the_next():
    net = Net(4, observers=1).start()
    late = net.offices[ME]
    net.crash(late)
    net.change_members(*net.offices)
    net.run(2_000 * MS)
    net.submit(2, 3, 4)
    net.run(2_000 * MS)
    net.start(late)
    assert net.run(2_000 * MS, until=lambda: len(set(net.heights())) == 1)
    assert min(net.heights()) == LAST + 3


def left_unfinished(changed_by):
    """The members change with this block, and what the first primary proposes after it is lost."""

    def fate(_sender, _receiver, message):
        lost = isinstance(message, m.PrePrepare) and message.view == 0 and message.sequence > changed_by
        return () if lost else (10 * MS,)

    net = Net(4, observers=1, fate=fate).start()
    net.submit(*range(1, changed_by))
    net.run(200 * MS)
    net.change_members(*net.offices)
    last = next_epoch(QUICK, changed_by) - 1
    assert net.run(5_000 * MS, until=lambda: net.heights() == [last] * 5)
    return net


def test_a_primary_that_does_not_bring_its_epoch_to_an_end_is_replaced():
    """Nothing is filed any more: the null requests that are left are owed all the same."""
    net = left_unfinished(changed_by=1)
    assert net.places[net.offices[ME]].ledger.decision(LAST)[1].view == 1


def test_views_and_checkpoints_of_an_epoch_that_is_over_mean_nothing_after_a_restart():
    net = left_unfinished(changed_by=5)
    net.run(50 * MS)
    net.crash(net.offices[ME])
    net.start(net.offices[ME])
    assert (net.core(ME).status.round, net.core(ME).status.role) == (EPOCH_STRIDE, "backup")
    assert net.replica(ME).low == next_epoch(QUICK, 5) - 1


# ---- observers ------------------------------------------------------------------------------------


def test_an_observer_that_is_shown_another_body_waits_for_a_proof():
    net = Net(4, observers=1)
    observer = net.offices[4]

    def rewrite(receiver, message):
        if isinstance(message, m.PrePrepare) and receiver == observer:
            return (msgspec.structs.replace(message, batch=net.batch(9)),)
        return (message,)

    net.corrupt(net.offices[0], rewrite)
    net.start().submit(1)
    net.run(50 * MS)
    assert net.heights() == [1, 1, 1, 1, 0]
    assert net.run(3 * QUICK.status_interval_us, until=lambda: net.heights()[4] == 1)
    assert net.ledger(observer) == net.ledger(net.offices[1])


def test_an_observer_that_missed_a_proposal_asks_as_soon_as_it_hears_the_votes():
    """Asking once a second is too slow if the office that it asks first is down."""
    net = Net(4, observers=1)
    observer = net.offices[4]
    net.fate = lambda _sender, receiver, message: (
        () if (receiver, type(message)) in {(observer, m.PrePrepare), (net.offices[1], m.CatchUp)} else (10 * MS,)
    )
    net.start().submit(1)
    assert net.run(QUICK.status_interval_us, until=lambda: net.heights() == [1] * 5)


def test_a_question_whose_answers_were_lost_is_asked_again_under_its_reference_once():
    net = Net(4, observers=1).start()
    net.groups = (set(net.offices[:4]), {net.offices[4]})
    node = net.places[net.offices[4]]
    for _ in range(2):
        net.carry_out(node.office, node.core.confirm(net.now, "q"))
    net.run(QUICK.status_interval_us)
    assert len({message.number for message in said(net, m.ReadRequest, 4)}) == 1
    net.groups = None
    net.run(QUICK.status_interval_us)
    assert [event.reference for event in net.seen(CopyConfirmed)] == ["q"]


def test_the_catalogue_names_those_who_signed_a_decision():
    net = Net(4)
    proof = net.commit_certificate(0, 1, net.batch(1).digest, (0, 1, 3))
    assert PBFT.certificate.signers(proof) == (net.offices[0], net.offices[1], net.offices[3])
