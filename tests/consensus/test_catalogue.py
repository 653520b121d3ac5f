"""The catalogue: quorum sizes, tolerated faults and the signers of proofs, for every protocol."""

import pytest

from ipchain.consensus.catalogue import MODELS, certified_by, core_factory, model_of, next_epoch_of, proves
from ipchain.consensus.quorum import byzantine_quorum, faulty_at_most, majority, weak_certificate
from ipchain.consensus.tendermint.messages import CommitCertificate
from ipchain.consensus.tolerance import FaultTolerance, build_unweighted_tolerance
from ipchain.identity.keys import IdealSignatures
from ipchain.identity.roster import Member, Membership
from ipchain.sentences.models import describe_fault_tolerance

SIZES = range(1, 60)


def test_two_quorums_share_an_honest_member_and_one_vote_less_would_not_do():
    """PBFT paper, section 3; Raft paper, section 5.2."""
    for members in SIZES:
        liars = faulty_at_most(members)
        assert 3 * liars < members <= 3 * (liars + 1)
        assert 2 * byzantine_quorum(members) - members > liars >= 2 * (byzantine_quorum(members) - 1) - members
        assert byzantine_quorum(members) <= members - liars, "the honest ones are enough"
        assert weak_certificate(members) == liars + 1
        assert 2 * majority(members) > members >= 2 * (majority(members) - 1)


@pytest.mark.parametrize(
    ("model", "members", "promise"),
    [
        ("raft", 1, "raft with 1 office tolerates no crashed office and no Byzantine one."),
        ("raft", 3, "raft with 3 offices tolerates 1 crashed office, but no Byzantine one."),
        ("raft", 5, "raft with 5 offices tolerates 2 crashed offices, but no Byzantine one."),
        ("hub", 3, "hub with 3 offices works as long as the hub, 0, is up, and tolerates no Byzantine office."),
        ("pbft", 6, "pbft with 6 offices tolerates 2 faulty offices, of which 1 may be Byzantine."),
        ("tendermint", 4, "tendermint with 4 offices tolerates 1 Byzantine or crashed office."),
    ],
)
def test_what_a_network_of_a_size_withstands_is_one_sentence(model, members, promise):
    assert describe_fault_tolerance(model, build_unweighted_tolerance(model, members)) == promise


def test_the_first_leader_is_the_hub_among_otherwise_anonymous_validators():
    tolerance = build_unweighted_tolerance("hub", 3, MODELS["hub"].settings(first_leader="JP"))

    assert (tolerance.ranking, tolerance.indispensable_offices) == (("JP", "1", "2"), ("JP",))


def test_no_more_validators_are_tolerated_than_there_are():
    assert FaultTolerance(powers={"AA": 1, "AB": 1}, quorum=2, byzantine_power=5).max_byzantine == 2


def test_the_way_to_a_decision_is_as_long_as_the_protocol_says():
    """Message delays; only where blocks wait for further signers does it grow with the members."""
    grows = {name for name, model in MODELS.items() if model.delays_for(4) != model.delays_for(20)}
    assert grows == {"authority"}


def test_every_protocol_but_raft_proves_its_decisions():
    assert [name for name, model in MODELS.items() if not model.proves] == ["raft"]


def test_the_ledger_changes_the_keys_of_running_offices_where_votes_are_signed_and_members_change():
    assert [name for name, model in MODELS.items() if model.turns_keys] == [
        "pbft",
        "hotstuff",
        "tendermint",
        "authority",
    ]


@pytest.mark.parametrize("name", MODELS)
def test_settings_lead_to_their_protocol_and_members_change_after_their_decision(name):
    settings = MODELS[name].settings()
    assert model_of(settings) is MODELS[name]
    begins = next_epoch_of(settings)
    assert begins is None or all(begins(height) > height for height in (1, 2, 127, 128, 129))
    assert callable(core_factory(settings))


def test_a_proof_names_whose_votes_it_carries_and_nothing_proves_nothing():
    members, nobody = Membership((Member("AA"), Member("AB"))), IdealSignatures("catalogue")
    signed = CommitCertificate(1, 0, b"x" * 32, ("AA", "AB"), (bytes(64),) * 2)

    assert certified_by(signed) == ("AA", "AB")
    assert not proves(signed, 1, b"x" * 32, members, nobody), "the signatures are made up"
    assert certified_by(None) == ()
    assert not proves(None, 1, b"x" * 32, members, nobody)
