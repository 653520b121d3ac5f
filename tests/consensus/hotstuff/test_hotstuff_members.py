"""Members change at a decided block: the old ones' votes are void above it, and every block is proven by its own."""

from dataclasses import replace

import pytest

from ipchain.consensus.catalogue import core_factory, proves
from ipchain.consensus.hotstuff import refusals
from ipchain.consensus.hotstuff.committee import EPOCH_STRIDE
from ipchain.consensus.hotstuff.model import HOTSTUFF
from ipchain.foundation.trace import VoteCast
from ipchain.identity.roster import Roster
from tests.support.consensus.hotstuff_network import MS, OFFICES, QUICK, Net
from tests.support.consensus.hotstuff_schedule import drawn_run
from tests.support.consensus.stepped_cluster import Cluster

FIVE = OFFICES[:5]


def all_proven(net, office):
    """Every block of this ledger was decided by those who sat at its height."""
    roster, decisions = net.epochs[office].roster, net.places[office].ledger.decisions
    return all(
        proves(proof, height, batch.digest, roster.at(height - 1), net.verifier)
        for height, (batch, proof) in enumerate(decisions, 1)
    )


def without_the_first(when):
    """The first office leaves with the first decision of which this is true."""
    return lambda _height, batch: FIVE[1:] if when(batch) else None


@pytest.mark.parametrize(
    "when",
    [
        lambda batch: batch.entries and batch.entries[0].content.number == 2,
        lambda batch: not batch.entries,  # a vote on members may end with the time that an empty block brings
    ],
    ids=["by an entry", "by an empty block"],
)
def test_those_who_sit_after_a_block_agree_on_the_next_one(when):
    net = Net(5, QUICK, joins=without_the_first(when)).start()
    for number in (1, 2, 3, 4):
        net.submit(number)
        net.run(400 * MS)

    assert net.all_done(1, 2, 3, 4)
    assert all(all_proven(net, office) for office in FIVE)
    assert net.replica(1).committee.offices == FIVE[1:]
    decisions = net.places[FIVE[1]].ledger.decisions
    assert set(HOTSTUFF.certificate.signers(decisions[-1][1])) <= set(FIVE[1:])
    changed = next(height for height, (batch, _) in enumerate(decisions, 1) if when(batch))
    theirs = next(height for height, (_, proof) in enumerate(decisions, 1) if proof.nodes[0].epoch == 1)
    assert theirs == HOTSTUFF.next_epoch(QUICK, changed)


def test_votes_of_somebody_who_left_count_no_more():
    net = Net(5, QUICK, joins=without_the_first(lambda batch: bool(batch.entries))).start()
    net.submit(1)
    net.run(400 * MS)
    leader = net.replica(1).leader
    net.give(leader, FIVE[0], net.vote(0, net.replica(1).view, bytes(32)))

    assert net.reasons(leader)[-1] == refusals.STRANGER


def test_an_office_that_only_reads_catches_up_after_an_absence():
    net = Net(5, QUICK, joins=without_the_first(lambda batch: bool(batch.entries))).start()
    net.submit(1)
    net.run(400 * MS)
    net.crash(FIVE[0])
    net.submit(2, 3)
    net.run(400 * MS)
    net.start(FIVE[0])

    assert net.run(5_000 * MS, until=lambda: net.all_done(1, 2, 3))
    assert FIVE[0] not in net.replica(0).committee.offices


def test_an_office_that_only_reads_gives_no_leader_up_an_office_that_else_does():
    net = Net(5, QUICK, joins=without_the_first(lambda batch: bool(batch.entries))).start()
    net.submit(1)
    net.run(400 * MS)
    leader = net.replica(1).leader
    net.crash(leader)
    net.submit(2)
    others = set(FIVE) - {leader}

    assert net.run(5_000 * MS, until=lambda: net.all_done(2, among=others))
    gave_up = {office for _, office, event in net.events if isinstance(event, VoteCast) and event.phase == "timeout"}
    assert gave_up == others - {FIVE[0]}


def test_an_office_that_left_while_it_waited_for_a_leader_gives_no_office_up():
    """Its timer from before the expulsion still runs, and only its mempool has the entry."""
    net = Net(5, QUICK, joins=without_the_first(lambda batch: bool(batch.entries))).start()
    net.submit(1)
    assert net.run(400 * MS, until=lambda: net.heights()[0] == 1)
    net.submit(2, to=FIVE[:1])
    net.run(3_000 * MS)

    assert not net.counts["Timeout"]


def test_a_key_that_is_renewed_before_the_first_block_begins_an_epoch_with_views_of_its_own():
    cluster = Cluster(4, core_factory(QUICK))
    cluster.roster = Roster(cluster.roster.newest, [(0, "AB", b"new key")])
    cluster.start().file()
    cluster.deliver()

    first_nodes = [place.ledger.decision(1)[1].nodes[0] for place in cluster.places.values()]
    assert [(node.epoch, node.view) for node in first_nodes] == [(1, EPOCH_STRIDE + 1)] * 4


@pytest.mark.slow
@pytest.mark.parametrize("variant", ["three-chain", "two-chain"])
def test_members_change_in_drawn_schedules_and_nothing_breaks(variant):
    changes = 0
    for seed in range(12):
        net, done, _ = drawn_run(seed, 5, members_change=True, settings=replace(QUICK, variant=variant))
        assert done, (seed, net.heights())
        assert all_proven(net, FIVE[seed % 5]), seed
        changes += net.epochs[FIVE[0]].roster.epoch_at(10**6)
    assert changes >= 24
