"""Messages per decision and message delays, exactly as published (validation sets V4 and V5).

One request at the leader of an idle network with constant delays and a disk at no cost; the counts are those
of real offices, from the trace. Oracles are the textbook formulas, written down here again.
"""

from collections import Counter

import pytest

from ipchain.consensus.authority.settings import AuthoritySettings
from ipchain.consensus.catalogue import MODELS
from ipchain.consensus.hotstuff.settings import HotStuffSettings
from ipchain.consensus.hub.settings import HubSettings
from ipchain.consensus.pbft.settings import PbftSettings
from ipchain.consensus.raft.settings import RaftSettings
from ipchain.consensus.tendermint.settings import TendermintSettings
from ipchain.foundation.names import MILLISECOND, SECOND, PartyId, RightId
from ipchain.foundation.trace import BlockCommitted, Sent
from ipchain.rights.office_law.legal_profile import Kind
from ipchain.scenario.sections.steps import Register, Step
from ipchain.simulator.generated_scenarios import build_uniform_network, generate_office_codes, generate_scenario
from ipchain.simulator.virtual.world import SimulatedWorld

DELAY = 40 * MILLISECOND
DUE = 10 * SECOND
SIZES = [4, 7, 10, 13, 16, 31]
LEADER = "X00"

AGREEMENT = {
    "raft": ("AppendEntries", "AppendAccepted"),
    "pbft": ("PrePrepare", "Prepare", "Commit"),
    "hub": ("OrderedBatch", "Ack"),
    "hotstuff": ("Proposal", "Vote", "QuorumCertificate"),
    "tendermint": ("Proposal", "Prevote", "Precommit"),
    "authority": ("SignedBlock",),
}
SETTINGS = {
    "raft": RaftSettings,
    "pbft": PbftSettings,
    "hub": HubSettings,
    "hotstuff": HotStuffSettings,
    "tendermint": TendermintSettings,
    "authority": AuthoritySettings,
}
PUBLISHED = {
    "raft": {4: 9, 7: 18, 10: 27, 13: 36, 16: 45, 31: 90},  # the paper's 2(n - 1), and a commit notice per follower
    "pbft": {4: 24, 7: 84, 10: 180, 13: 312, 16: 480, 31: 1860},
    "hub": {4: 6, 7: 12, 10: 18, 13: 24, 16: 30, 31: 60},
    "hotstuff": {4: 21, 7: 42, 10: 63, 13: 84, 16: 105, 31: 210},
    "tendermint": {4: 27, 7: 90, 10: 189, 13: 324, 16: 495, 31: 1890},
    "authority": {4: 9, 7: 24, 10: 54, 13: 84, 16: 135, 31: 480},
}


def one_decision(model, members, **changes):
    settings = SETTINGS[model](block_interval_us=0, block_size=1, first_leader=LEADER, **changes)
    act = Register(RightId("mark"), Kind.TRADE_MARK, LEADER, PartyId("owner"))
    world = SimulatedWorld(
        generate_scenario(
            settings,
            generate_office_codes(members),
            build_uniform_network(DELAY),
            seed=1,
            duration_us=20 * SECOND,
            steps=(Step("file", "register", act, DUE, None, "committed", "", "", 0),),
        )
    )
    world.run()
    return world


def commits(world):
    """(office, delay from the request in whole message delays) of the block with the one entry."""
    return {
        event.office: (now - DUE) / DELAY
        for now, event in world.trace
        if type(event) is BlockCommitted and event.entries
    }


@pytest.mark.sampled(16)
@pytest.mark.parametrize("members", SIZES)
@pytest.mark.parametrize("model", PUBLISHED)
def test_messages_per_decision_are_the_published_number(model, members):
    world = one_decision(model, members)
    sent = Counter()
    for now, event in world.trace:
        if type(event) is Sent and now >= DUE:
            sent[event.kind] += len(event.receivers)

    assert sum(sent[kind] for kind in AGREEMENT[model]) == PUBLISHED[model][members]
    assert MODELS[model].messages(members) == PUBLISHED[model][members]
    if model == "pbft":
        assert [sent[kind] for kind in AGREEMENT[model]] == [
            members - 1,
            (members - 1) ** 2,
            members * (members - 1),
        ]


@pytest.mark.sampled(4)
@pytest.mark.parametrize("members", SIZES)
def test_the_raft_leader_knows_the_commit_after_two_delays_and_the_followers_after_three(members):
    decided = commits(one_decision("raft", members))

    assert decided.pop(LEADER) == 2
    assert list(decided.values()) == [3] * (members - 1)


@pytest.mark.sampled(4)
@pytest.mark.parametrize("members", SIZES)
@pytest.mark.parametrize("model", ["pbft", "tendermint"])
def test_every_member_commits_after_three_delays(model, members):
    decided = commits(one_decision(model, members))

    assert len(decided) == members
    assert set(decided.values()) == {3}


@pytest.mark.parametrize("members", [4, 16])
def test_raft_without_commit_notices_sends_the_papers_messages_and_followers_wait_for_a_heartbeat(members):
    world = one_decision("raft", members, commit_notice=False)
    sent = [event for now, event in world.trace if type(event) is Sent and now >= DUE]
    assert sum(len(event.receivers) for event in sent if event.kind in AGREEMENT["raft"]) == 2 * (members - 1)
    decided = commits(world)
    followers = [delay for office, delay in decided.items() if office != LEADER]

    assert len(followers) == members - 1
    assert all(3 <= delay <= 2 + 1 + 250 * MILLISECOND / DELAY for delay in followers)


@pytest.mark.sampled(6)
@pytest.mark.parametrize("members", SIZES)
def test_a_hotstuff_leader_commits_after_six_delays_and_the_others_after_seven(members):
    decided = commits(one_decision("hotstuff", members))

    assert decided.pop(LEADER) == 6
    assert len(decided) == members - 1
    assert set(decided.values()) == {7}


@pytest.mark.sampled(6)
@pytest.mark.parametrize("members", SIZES)
def test_a_hub_decides_without_asking_anybody_and_the_others_know_after_one_delay(members):
    decided = commits(one_decision("hub", members))

    assert decided.pop(LEADER) == 0
    assert set(decided.values()) == {1}
    assert len(decided) == members - 1


@pytest.mark.sampled(4)
@pytest.mark.parametrize("members", SIZES)
def test_under_authority_rotation_the_office_that_makes_more_than_half_knows_first(members):
    decided = commits(one_decision("authority", members))
    half = members // 2

    assert MODELS["authority"].delays_for(members) == half
    assert sorted(decided.values()) == [half] + [half + 1] * (members - 1)
