"""A few kills of real offices under load, and planted losses that the check must find."""

import pytest

from ipchain.consensus.pbft.messages import Commit
from ipchain.consensus.raft.messages import RequestVoteReply
from ipchain.identity.keys import Ed25519Signer, Ed25519Verifier, derive_simulated_seed
from ipchain.identity.roster import Member, Membership
from ipchain.node.wire.members import Consortium, EpochMembers
from ipchain.node.wire.sealing import FrameSealer
from tests.campaigns.kills import Outcome, play, scenario_of
from tests.support.node.signed_votes import SignedVotes

pytestmark = pytest.mark.slow

KILLS = 2
"""Of a random office, and of the leader."""

EVERY_MS = 4000
"""Long enough for an election on a busy computer, so that there is a leader to kill."""


@pytest.fixture(scope="module")
def killed():
    """One run in which offices were killed, and what was overheard in it."""
    return play(scenario_of("raft", KILLS, seed=1, a_minute=120, every_ms=EVERY_MS))


def test_offices_that_are_killed_lose_nothing_and_vote_in_one_way(killed):
    outcome = Outcome(*killed)
    assert outcome.faults == []
    assert outcome.kills == KILLS
    assert outcome.taken_in > 0
    assert outcome.frames > 0


def test_a_ledger_without_its_last_entries_would_be_noticed(killed, monkeypatch):
    world, votes = killed
    ledgers = dict(world.get_ledgers())
    ledgers["EM"] = ledgers["EM"][: len(ledgers["EM"]) // 2]
    monkeypatch.setattr(world, "get_ledgers", lambda: ledgers)
    assert [fault.split(":")[0] for fault in Outcome(world, votes).faults] == ["lost"]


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
