"""The members counted for a decision are compared with their votes, and a refused quorum names its cause."""

import pytest

import ipchain
from ipchain.analysis.checkers.consensus.counted_votes import (
    AuthorityVoteRecord,
    CommitVoteRecord,
    HotStuffVoteRecord,
    HubVoteRecord,
    RaftVoteRecord,
)
from ipchain.analysis.checkers.consensus.safety import QuorumCommitGuarantee
from ipchain.analysis.checkers.consensus.voters import VoterHistory
from ipchain.analysis.checkers.second_reading.title import OneOwner
from ipchain.foundation.trace import (
    LeaderChosen,
    NodeProposed,
    OfficeStopped,
    QuorumReached,
    RoundEntered,
    VoteCast,
    VotersChanged,
)
from tests.support.checkers.made_events import AURORA, block, executed, filing, sale, started, tally_of

FOUR = ("AU", "CN", "EM", "RU")
THREE = FOUR[:3]


def observed(model, votes, *events, liars=()):
    breach = tally_of(
        QuorumCommitGuarantee(model, VoterHistory(FOUR), votes, frozenset(liars)), *events
    ).first_violation
    return breach and (breach.observed.key, breach.observed.arguments["wrong"])


def counted(members=THREE, round_=1):
    return QuorumReached("EM", round_, 1, "batch1", members)


def cast(offices, phase="commit", round_=1, height=1, choice="batch1"):
    return [VoteCast(office, phase, round_, height, choice) for office in offices]


EM_DID_NOT = ("quorum.not-voted", ("EM",))


@pytest.mark.parametrize("other", [{"phase": "prepare"}, {"round_": 0}, {"height": 2}, {"choice": "other"}], ids=str)
def test_a_vote_for_anything_else_does_not_count(other):
    votes = (*cast(("AU", "CN")), *cast(("EM",), **other))
    assert observed("pbft", CommitVoteRecord("commit"), *votes, counted()) == EM_DID_NOT
    assert observed("pbft", CommitVoteRecord("commit"), *votes, *cast(("EM",)), counted()) is None
    assert observed("pbft", CommitVoteRecord("commit"), *votes, counted(), liars=("EM",)) is None


def test_a_quorum_that_was_found_right_excuses_no_other():
    right = (*cast(THREE), counted(), counted())
    assert observed("pbft", CommitVoteRecord("commit"), *right) is None
    for other in (counted(FOUR[1:]), counted(round_=2), QuorumReached("EM", 1, 2, "batch1", THREE)):
        assert observed("pbft", CommitVoteRecord("commit"), *right, other)[0] == "quorum.not-voted"


def test_the_proof_of_a_block_may_be_of_another_round_but_not_of_two():
    first = (*cast(THREE), counted())
    fetched = block("RU", 1, certified_by=("AU", "CN", "RU"))
    assert observed("pbft", CommitVoteRecord("commit"), *first, *cast(("AU", "CN", "RU"), round_=2), fetched) is None
    assert observed("pbft", CommitVoteRecord("commit"), *first, *cast(("RU",), round_=2), fetched)[1] == ("RU",)


def test_under_hotstuff_the_votes_are_for_a_descendant_at_the_end_of_the_chain():
    def node(name, view, height, parent):
        return NodeProposed("AU", view, height, f"batch{name}", name, parent, view - 1)

    tree = (node("1", 1, 1, "0"), node("2", 2, 2, "1"), node("3", 3, 3, "2"), node("x", 4, 1, "0"))
    for view, name, wrong in ((3, "3", None), (2, "2", THREE), (4, "x", THREE), (5, "of a liar", None)):
        found = observed("hotstuff", HotStuffVoteRecord(3), *tree, *cast(THREE, "vote", view, 0, name), counted())
        assert (found and found[1]) == wrong


@pytest.mark.parametrize(("turn", "found"), [(4, None), (1, EM_DID_NOT), (1_001, EM_DID_NOT)])
def test_under_authority_all_sign_in_one_lap_from_the_block_on(turn, found):
    signed = (*cast(("AU",), "sign", 2), *cast(("CN",), "sign", 3), *cast(("EM",), "sign", turn))
    assert observed("authority", AuthorityVoteRecord(), *signed, counted(round_=2)) == found


def test_under_authority_an_office_that_crashed_in_its_turn_may_have_signed():
    two = (*cast(("AU",), "sign", 2), *cast(("CN",), "sign", 3))
    turn, restart = LeaderChosen("EM", 4), started("EM", again=True)
    assert observed("authority", AuthorityVoteRecord(), *two, turn, counted(round_=2)) == EM_DID_NOT
    assert observed("authority", AuthorityVoteRecord(), *two, restart, counted(round_=2)) == EM_DID_NOT
    assert observed("authority", AuthorityVoteRecord(), *two, turn, restart, counted(round_=2)) is None


def test_under_authority_an_office_may_have_signed_the_next_turn_before_it_stopped():
    two = (*cast(("AU",), "sign", 2), *cast(("CN",), "sign", 3))
    stop, restart = OfficeStopped("EM", 1), started("EM", again=True)
    assert observed("authority", AuthorityVoteRecord(), *two, stop, restart, counted(round_=2)) is None
    assert observed("authority", AuthorityVoteRecord(), *two, stop, counted(round_=2)) == EM_DID_NOT
    assert observed("authority", AuthorityVoteRecord(), stop, *two, restart, counted(round_=2)) == EM_DID_NOT


@pytest.mark.slow
def test_a_signature_that_survives_a_failed_write_is_no_missing_vote():
    scenario = {
        "seed": 2,
        "duration": "15 s",
        "offices": 4,
        "consensus": "authority",
        "network": {"delay": "30 ms", "jitter": "5 ms"},
        "load": {
            "rate": "15 / min",
            "at_offices": ["QM", "QN", "QO", "QP"],
            "until": "9 s",
            "arrivals": "evenly-spaced",
        },
        "faults": [
            {"at": "4826 ms", "for": "5645 ms", "disk": {"office": "QN", "what": "failing"}},
            {"at": "3615 ms", "for": "8349 ms", "latency": {"delay": "+100 ms", "uneven": True}},
        ],
    }
    ipchain.run(ipchain.load(scenario)).assert_holds()


def test_under_raft_a_counted_office_has_been_in_the_term_or_crashed_before_it_could_say_so():
    two = [RoundEntered(office, 2, None, "") for office in ("AU", "CN")]
    restart, later = started("EM", again=True), RoundEntered("EM", 3, None, "")
    assert observed("raft", RaftVoteRecord(), *two, counted(round_=2)) == EM_DID_NOT
    assert observed("raft", RaftVoteRecord(), *two, later, restart, counted(round_=2)) == EM_DID_NOT
    assert observed("raft", RaftVoteRecord(), *two, restart, counted(round_=2)) is None
    assert observed("raft", RaftVoteRecord(), *two, restart, later, counted(round_=2)) is None


def test_only_the_hub_seals():
    first = (LeaderChosen("AU", 0), counted(("AU",), 0))
    assert observed("hub", HubVoteRecord(), *first, block("CN", 1, certified_by=("AU",))) is None
    assert observed("hub", HubVoteRecord(), *first, block("CN", 1, certified_by=("EM",))) == EM_DID_NOT


def test_the_finding_names_why_enough_names_are_no_quorum():
    assert observed("raft", None, counted(("AU", "CN", "QM"))) == ("quorum.no-voter", ("QM",))
    assert observed("raft", None, counted(("AU", "CN", "CN"))) == ("quorum.twice", ("CN",))
    joint = VotersChanged("EM", 1, ("AU", "CN"), FOUR)
    assert observed("raft", None, joint, counted(("AU", "CN"))) == ("quorum.one-group", FOUR)
    assert observed("raft", None, counted(("AU", "CN"))) == ("quorum.not-one", ())


@pytest.mark.parametrize(("seller", "is_wrong"), [("aurora", True), ("carpathia", False)])
def test_an_owner_is_not_refused_as_no_owner(seller, is_wrong):
    refused = executed(sale(seller), AURORA, height=2, number=2, outcome="refused")
    assert (tally_of(OneOwner(), executed(filing(), AURORA), refused).first_violation is not None) == is_wrong
