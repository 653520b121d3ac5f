"""The check of the campaigns that kill offices: no office votes in two ways."""

import pytest

from ipchain.consensus.pbft.messages import Commit
from ipchain.consensus.raft.messages import RequestVoteReply
from ipchain.identity.keys import Ed25519Signer, Ed25519Verifier, derive_simulated_seed
from ipchain.identity.roster import Member, Membership
from ipchain.node.wire.members import Consortium, EpochMembers
from ipchain.node.wire.sealing import FrameSealer
from tests.support.node.signed_votes import SignedVotes

pytestmark = pytest.mark.slow


@pytest.mark.parametrize(
    ("protocol", "first", "second", "recipients"),
    [
        ("raft", RequestVoteReply(3, granted=True), RequestVoteReply(3, granted=True), ("RU", "AU")),
        ("pbft", Commit(1, 5, bytes(32), bytes(64)), Commit(1, 5, b"\1" * 32, bytes(64)), (None, None)),
    ],
)
def test_an_office_that_votes_in_two_ways_is_noticed(protocol, first, second, recipients):
    offices = ("AU", "EM", "RU")
    signer = Ed25519Signer("EM", "run", derive_simulated_seed(1, "EM"))
    circle = EpochMembers(Membership(tuple(map(Member, offices))), Ed25519Verifier("run", {"EM": signer.public_key}))
    sealer = FrameSealer(Consortium("run", protocol, 1, {1: circle}), signer, 1)
    votes = SignedVotes()
    votes.on_frame("EM", recipients[0], sealer.seal(first, recipients[0]))
    votes.on_frame("EM", recipients[0], sealer.seal(first, recipients[0]))
    assert not votes.contradictions
    votes.on_frame("EM", recipients[1], sealer.seal(second, recipients[1]))
    assert [who for who, *_ in votes.contradictions] == ["EM"]
