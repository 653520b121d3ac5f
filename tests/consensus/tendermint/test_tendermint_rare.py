"""Rare event sequences. Each detects a planted mistake that no drawn schedule or other test finds."""

from ipchain.consensus.tendermint.messages import NIL, CommitCertificate, Decided, Polka, Precommit, Prevote, Proposal
from ipchain.consensus.tendermint.settings import TendermintSettings
from ipchain.ledger.block import Batch
from ipchain.ledger.transaction import SignedTransaction
from tests.support.consensus.tendermint_network import MS, Net, proposer_of


def test_votes_of_an_earlier_height_free_no_office_from_a_lock():
    """The proposal is signed as it must be, and so are the votes that come with it: but they were about height 1."""
    net = Net(checks=False).start()
    net.submit(1)
    net.run(300 * MS)
    net.groups = tuple({office} for office in net.offices)  # from here on the test delivers every message
    height, leads = 2, [proposer_of(net.powers, 2, round_) for round_ in range(9)]
    locked, liar = (next(one for one in net.offices if one not in leads[:1]), leads[0])
    liar = next(one for one in net.offices if one not in {locked, leads[0]})
    others = tuple(one for one in net.offices if one != locked)

    value = net.proposal(leads[0], height, 0, Batch(leads[0], net.now, (net.entry(2),)))
    net.give(locked, leads[0], value)
    for one in others:
        net.give(locked, one, net.vote(Prevote, one, height, 0, value.digest))
    assert net.state(locked).locked is not None

    undecided = Batch(liar, net.now, (net.entry(99),))
    old = Polka(1, 0, undecided.digest, others, tuple(
        net.vote(Prevote, one, 1, 0, undecided.digest).signature for one in others
    ))  # fmt: skip
    later = next(round_ for round_ in range(1, 9) if leads[round_] == liar)
    for one in others[:2]:
        net.give(locked, one, net.vote(Prevote, one, height, later))
    said = len(net.sent)
    net.give(locked, liar, net.proposal(liar, height, later, undecided, old))
    answers = {message.digest for _, who, _, message in net.sent[said:] if type(message) is Prevote and who == locked}
    assert answers <= {NIL, value.digest}


def test_an_office_that_goes_on_thanks_to_a_vote_of_somebody_who_then_fails_takes_the_others_along():
    """Only one office hears that vote, and leaves the round without one of its own; a quorum needs it from now on."""
    net = Net()
    lead = proposer_of(net.powers, 1, 0)
    first, gone, other = [office for office in net.offices if office != lead]
    is_early = True

    def fate(sender, receiver, message):
        kind = type(message)
        lost = (
            (kind is Precommit and sender == gone and receiver != first)
            or (kind is Prevote and (receiver == first or (sender, receiver) == (gone, other)))
            or (kind is Proposal and receiver == other)
        )
        return () if is_early and lost else (10 * MS,)

    net.fate = fate
    net.start()
    net.submit(1)
    assert net.run(3_000 * MS, until=lambda: net.state(first).round == 1)
    net.crash(gone)
    is_early = False
    up = [office for office in net.offices if office != gone]
    assert net.run(30_000 * MS, until=lambda: all(net.ledger(office) for office in up))


def test_a_locked_value_may_be_proposed_again_after_an_outage_of_any_length():
    """Two offices are locked on it, one precommitted nil, one is down; then all links fail for a minute."""
    net = Net(settings=TendermintSettings())
    lead = proposer_of(net.powers, 1, 0)
    late, gone = [office for office in net.offices if office != lead][:2]
    is_first = True

    def fate(sender, receiver, message):
        unheard = receiver == late and (type(message) in {Proposal, Polka} or sender == gone)
        lost = unheard or (sender == gone and type(message) is Precommit)
        return () if is_first and lost else (10 * MS,)

    net.fate = fate
    net.start()
    net.submit(1)
    net.run(200 * MS)
    net.crash(gone)
    up = [office for office in net.offices if office != gone]
    net.run(20_000 * MS, until=lambda: all(net.state(office).step == "precommit" for office in up))
    assert sum(net.state(office).locked is not None for office in up) == 2
    net.groups = tuple({office} for office in net.offices)
    net.run(60_000 * MS)
    net.groups, is_first = None, False
    assert net.run(120_000 * MS, until=lambda: all(net.ledger(office) for office in up))


def test_a_fetched_decision_brings_no_forged_signature_of_an_entry_that_the_office_has():
    net = Net(checks=False).start()
    net.groups = tuple({office} for office in net.offices)
    proposer = proposer_of(net.powers, 1, 0)
    me = next(one for one in net.offices if one != proposer)
    others = tuple(one for one in net.offices if one != me)
    proposal = net.proposal(proposer, 1, 0)
    batch = proposal.batch
    forged = Batch(proposer, batch.proposed_at, (SignedTransaction(batch.entries[0].body, bytes(64)),))
    signatures = tuple(net.vote(Precommit, one, 1, 0, batch.digest).signature for one in others)
    net.give(me, proposer, proposal)
    net.give(me, proposer, Decided(1, forged, CommitCertificate(1, 0, batch.digest, others, signatures)))

    assert net.places[me].ledger.decision(1)[0] == batch != forged


def test_after_an_idle_time_a_vote_that_overtakes_the_proposal_ends_no_wait():
    net = Net(checks=False).start()
    net.submit(1)
    net.run(100 * MS)
    net.groups = tuple({office} for office in net.offices)
    proposer = proposer_of(net.powers, 2, 0)
    me = next(one for one in net.offices if one != proposer)
    assert net.state(me).height == 2
    net.give(me, proposer, net.vote(Prevote, proposer, 2, 0, bytes(range(32))))

    def has_voted():
        return any(who == me and type(said) is Prevote and said.height == 2 for _, who, _, said in net.sent)

    net.run(190 * MS)
    assert not has_voted()
    net.run(400 * MS)
    assert has_voted()
