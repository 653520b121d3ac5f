"""Tendermint does what its paper says: Algorithm 1, line by line, as one validator sees it.

"Paper" is Buchman, Kwon & Milosevic, "The latest gossip on BFT consensus", arXiv 1807.04938. Four validators of equal
power; proposer(1, r) is AA, AB, AC, AD for r = 0 to 3. AD is watched, what the others say is made up here.
"""

import pytest

from ipchain.consensus.tendermint import refusals
from ipchain.consensus.tendermint.messages import NIL, CommitCertificate, Polka, Precommit, Prevote, Proposal
from ipchain.consensus.tendermint.state import Lock, Step
from ipchain.consensus.tendermint.timeouts import propose_wait_us, vote_wait_us
from ipchain.ledger.block import Batch
from tests.support.consensus.tendermint_network import QUICK, Net

ME = "AD"


class Watched:
    """AD alone; `hears` and `waits` give what it says because of that, to AA."""

    def __init__(self, weights=(1, 1, 1, 1)):
        self.net = Net(weights, checks=False)
        self.net.start(ME)
        self.state = self.net.state(ME)

    def hears(self, *said):
        """Each is (sender, message)."""
        return self._meanwhile(lambda: [self.net.give(ME, sender, message) for sender, message in said])

    def waits(self, for_us):
        return self._meanwhile(lambda: self.net.run(for_us))

    def _meanwhile(self, act):
        before = len(self.net.sent)
        act()
        said = [message for _, sender, receiver, message in self.net.sent[before:] if (sender, receiver) == (ME, "AA")]
        return [one for one in said if isinstance(one, Proposal | Prevote | Precommit)]

    def proposal(self, round_, batch=None, polka=None):
        """A proposal of the round's proposer."""
        office = self.state.rotation.proposer(round_)
        return office, self.net.proposal(office, 1, round_, batch, polka)

    def votes(self, kind, round_, digest, *offices):
        return [(office, self.net.vote(kind, office, 1, round_, digest)) for office in offices]

    def polka(self, round_, digest, *offices):
        """The proof that these prevoted."""
        signed = [vote.signature for _, vote in self.votes(Prevote, round_, digest, *offices)]
        return Polka(1, round_, digest, offices, tuple(signed))

    def locks(self, round_=0):
        """Bring AD to a lock on a fresh value of this round. Returns its batch."""
        sender, proposal = self.proposal(round_)
        self.hears((sender, proposal), *self.votes(Prevote, round_, proposal.digest, "AA", "AB"))
        assert self.state.locked == Lock(round_, proposal.digest)
        return proposal.batch

    def jumps(self, round_, kind=Prevote):
        """Others are in this round already."""
        self.hears(*self.votes(kind, round_, NIL, "AA", "AB"))
        assert self.state.round == round_


def choices(said, kind=Prevote):
    return [one.digest for one in said if isinstance(one, kind)]


# ---- lines 11 to 21: StartRound -----------------------------------------------------------------


def test_a_proposer_without_a_valid_value_proposes_a_new_one_with_valid_round_minus_1():
    """Lines 17 to 19."""
    net = Net(checks=False)
    net.start("AA")
    entry = net.file("AA")
    (proposal,) = {message for _, _, _, message in net.sent if type(message) is Proposal}

    assert (proposal.height, proposal.round, proposal.valid_round) == (1, 0, -1)
    assert proposal.batch.entries == (entry,)


def test_a_proposer_proposes_the_valid_value_with_its_round():
    """Lines 15, 16 and 19. It also shows the votes that make it valid."""
    me = Watched()
    batch = me.locks()
    proposal = next(said for said in me.hears(*me.votes(Prevote, 3, NIL, "AA", "AB")) if type(said) is Proposal)

    assert (proposal.round, proposal.valid_round, proposal.batch) == (3, 0, batch)


def test_an_office_that_does_not_propose_waits_for_the_proposal_and_longer_in_later_rounds():
    """Line 21 and section 3.1: timeoutPropose(round) grows."""
    me = Watched()
    me.jumps(1)
    assert me.waits(propose_wait_us(1, QUICK) - 1) == []
    assert choices(me.waits(1)) == [NIL]
    assert propose_wait_us(1, QUICK) == QUICK.propose_timeout_us + QUICK.timeout_step_us


# ---- lines 22 to 33: the prevote ----------------------------------------------------------------


def test_a_valid_fresh_value_gets_the_prevote_of_an_office_that_is_not_locked():
    """Lines 22 to 24."""
    me = Watched()
    proposal = me.proposal(0)

    assert choices(me.hears(proposal)) == [proposal[1].digest]


def test_a_value_that_is_not_valid_gets_a_prevote_for_nil():
    """Lines 23 and 26: valid(v)."""
    me = Watched()
    empty = Batch("AA", 0, ())

    assert choices(me.hears(me.proposal(0, empty))) == [NIL]
    assert me.net.reasons() == [refusals.WRONG_SIZE]


def test_an_office_that_is_locked_prevotes_nil_for_another_fresh_value_and_votes_for_its_own():
    """Lines 23 to 26."""
    me = Watched()
    batch = me.locks()
    me.jumps(1)
    assert choices(me.hears(me.proposal(1))) == [NIL]
    # A fresh value is its proposer's own, so only AA can say this one again without proof.
    me.jumps(4)
    assert choices(me.hears(me.proposal(4, batch))) == [batch.digest]


@pytest.mark.parametrize(("valid_round", "is_free"), [(0, False), (1, True), (2, True)])
def test_a_lock_yields_to_votes_of_its_own_round_or_a_later_one_and_to_no_earlier_ones(valid_round, is_free):
    """Lines 28 to 32: lockedRound <= vr. Equal rounds cannot hold two quorums, unless a third of the power lies."""
    me = Watched()
    me.jumps(1, Precommit)
    me.locks(1)
    me.jumps(4)
    other = Batch("AA", 1, (me.net.entry(),))
    proposal = me.proposal(4, other, me.polka(valid_round, other.digest, "AA", "AB", "AC"))

    assert choices(me.hears(proposal)) == [other.digest if is_free else NIL]


def test_a_value_is_proposed_again_only_with_a_quorum_of_prevotes_from_an_earlier_round():
    """Line 28: 2f + 1 PREVOTE messages, vr < round."""
    me = Watched()
    me.jumps(1)
    batch = Batch("AA", 1, (me.net.entry(),))
    for polka in (
        me.polka(0, batch.digest, "AA", "AB"),
        me.polka(0, batch.digest, "AA", "AB", "AB"),
        me.polka(1, batch.digest, "AA", "AB", "AC"),
        me.polka(0, NIL, "AA", "AB", "AC"),
    ):
        assert me.hears(me.proposal(1, batch, polka)) == []
    assert me.net.reasons() == [refusals.BAD_CERTIFICATE] * 4


# ---- lines 34 to 46: the precommit --------------------------------------------------------------


def test_prevotes_that_do_not_agree_are_waited_for_once_then_nil_is_precommitted():
    """Lines 34, 35 and 61 to 64."""
    me = Watched()
    me.hears(me.proposal(0), *me.votes(Prevote, 0, NIL, "AA", "AB"))
    assert me.waits(vote_wait_us(0, QUICK) // 2) == []
    me.hears(*me.votes(Prevote, 0, b"x" * 32, "AC"))

    assert choices(me.waits(vote_wait_us(0, QUICK) // 2), Precommit) == [NIL]


def test_a_quorum_for_the_proposal_locks_it_and_is_precommitted():
    """Lines 36 to 43, in step prevote."""
    me = Watched()
    proposal = me.proposal(0)
    digest = proposal[1].digest
    me.hears(proposal, *me.votes(Prevote, 0, digest, "AA"))
    assert me.state.locked is None

    assert choices(me.hears(*me.votes(Prevote, 0, digest, "AB")), Precommit) == [digest]
    assert me.state.locked == Lock(0, digest)
    assert me.state.valid.polka.round == 0


def test_a_quorum_that_comes_after_the_precommit_makes_the_value_valid_and_locks_nothing():
    """Lines 36, 42 and 43: "in any case"."""
    me = Watched()
    proposal = me.proposal(0)
    digest = proposal[1].digest
    me.hears(proposal, *me.votes(Prevote, 0, NIL, "AA"), *me.votes(Prevote, 0, digest, "AB"))
    me.waits(vote_wait_us(0, QUICK))
    assert me.state.step is Step.PRECOMMIT

    assert me.hears(*me.votes(Prevote, 0, digest, "AC")) == []
    assert me.state.locked is None
    assert me.state.valid.polka.digest == digest


def test_a_quorum_for_nil_is_precommitted_at_once_and_a_lock_stays():
    """Lines 44 to 46. Some implementations unlock here; the paper does not."""
    me = Watched()
    batch = me.locks()
    me.jumps(1)
    said = me.hears(me.proposal(1))

    assert (choices(said), choices(said, Precommit)) == ([NIL], [NIL])
    assert me.state.locked == Lock(0, batch.digest)


# ---- lines 47 to 56: the end of a round ---------------------------------------------------------


def test_precommits_that_do_not_agree_are_waited_for_then_the_next_round_begins():
    """Lines 47, 48 and 65 to 67."""
    me = Watched()
    me.locks()
    me.hears(*me.votes(Precommit, 0, NIL, "AA", "AB"))
    me.waits(vote_wait_us(0, QUICK) - 1)
    assert me.state.round == 0
    me.waits(1)
    assert (me.state.round, me.state.step) == (1, Step.PROPOSE)


def test_precommits_of_an_earlier_round_decide_too_and_everything_of_the_height_is_forgotten():
    """Lines 49 to 54."""
    me = Watched()
    batch = me.locks()
    me.jumps(2)
    me.hears(*me.votes(Precommit, 0, batch.digest, "AA", "AC"))
    ((decided, proof),) = me.net.places[ME].ledger.decisions

    assert decided == batch
    assert type(proof) is CommitCertificate
    assert (proof.round, proof.signers) == (0, ("AA", "AC", "AD"))
    state = me.state
    assert (state.height, state.round, state.step, state.locked, state.valid) == (2, 0, Step.PROPOSE, None, None)


def test_f_plus_1_that_are_further_are_followed_and_f_are_not():
    """Lines 55 and 56: one of f + 1 is correct. The round is the highest that so many have reached."""
    me = Watched()
    me.hears(*me.votes(Prevote, 5, NIL, "AA"))
    assert me.state.round == 0
    me.hears(*me.votes(Precommit, 3, NIL, "AB"))
    assert me.state.round == 3
    me.hears(*me.votes(Prevote, 40, NIL, "AA", "AB"))
    assert me.state.round == 40


def test_what_counts_is_power_and_not_the_number_of_validators():
    """Section 2.1: the faulty have less than a third of the total power; 4 + 1 + 1 + 1."""
    me = Watched((4, 1, 1, 1))
    me.hears(*me.votes(Prevote, 2, NIL, "AB", "AC"))
    assert me.state.round == 0
    me.hears(*me.votes(Prevote, 2, NIL, "AA"))
    assert me.state.round == 2


# ---- lines 57 to 67: timeouts -------------------------------------------------------------------


def test_a_timeout_of_a_step_or_round_that_is_over_changes_nothing():
    """Lines 58, 62 and 66: both timeouts run when the votes for the proposal come together."""
    me = Watched()
    me.net.file(ME)
    proposal = me.proposal(0)
    digest = proposal[1].digest
    me.hears(proposal, *me.votes(Prevote, 0, NIL, "AA"), *me.votes(Prevote, 0, digest, "AB"))
    assert {"propose", "prevote"} <= me.net.places[ME].timers.keys()
    assert choices(me.hears(*me.votes(Prevote, 0, digest, "AC")), Precommit) == [digest]

    assert me.waits(propose_wait_us(0, QUICK) * 3) == []
    assert (me.state.round, me.state.step) == (0, Step.PRECOMMIT)
