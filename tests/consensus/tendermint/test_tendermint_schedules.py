"""Drawn fault schedules: never unsafe, always live after healing; and planted faults that the predicates catch."""

from collections import Counter

import pytest

from ipchain.consensus.tendermint import refusals
from ipchain.consensus.tendermint.messages import Polka, Precommit, Prevote, Proposal, Status
from ipchain.foundation.trace import Contradicted
from tests.support.consensus.tendermint_network import MS, Net
from tests.support.consensus.tendermint_schedule import drawn_run, probes
from tests.support.consensus.timed_cluster import SafetyBroken
from tests.support.mutants.tendermint_mutants import MUTANTS


@pytest.mark.slow
def test_sixty_drawn_schedules_break_no_predicate_and_decide_everything_after_healing():
    seen = Counter()
    for seed in range(60):
        net, done, healed = drawn_run(seed)
        assert done, (seed, net.heights())
        assert net.now - healed < 10_000 * MS, seed
        assert set(net.reasons()) <= refusals.ALL
        assert all(count == 1 for office in net.offices for count in net.places[office].done.values()), seed
        seen += probes(net)
    rare = ("proposed again with its polka", "decided in a later round", "Decided", "BlockResponse", "Polka")
    assert all(seen[what] >= 3 for what in rare), seen


@pytest.mark.slow
@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("liar", [1, 0])
def test_a_liar_among_four_breaks_nothing_in_drawn_schedules(liar):
    """Only a Byzantine office is ever accused."""
    accused = Counter()
    for seed in range(15):
        net, done, _ = drawn_run(seed, (1, 1, 1, 1), liar=liar)
        assert done, (seed, net.heights())
        accused.update(event.against for event in net.seen(Contradicted))
    assert set(accused) == {net.offices[liar]}


# ---- two hard stories ---------------------------------------------------------------------------

AROUND = {
    0: {("AA", "AC"), ("AC", "AD"), ("AD", "AA")},
    1: {("AB", "AC"), ("AC", "AD"), ("AD", "AB")},
}
"""Three voters of whom each hears one other: all are locked, and none knows a decision."""


def hidden_lock(kind, round_, sender, receiver):
    """AA, AC and AD lock a value in round 0. AB, who knows nothing of it, proposes others in rounds 1 and 5.

    The proposals between are lost, so everybody votes nil while three are locked.
    """
    if round_ == 0 and kind is Proposal:
        return receiver == "AB"
    if round_ == 0 and kind is Precommit:
        return sender != "AB" and (sender, receiver) not in AROUND[0] | {("AA", "AB"), ("AC", "AB")}
    return (kind, round_, sender, receiver) == (Prevote, 0, "AD", "AB") or (kind is Proposal and 2 <= round_ <= 4)


def two_locks(kind, round_, sender, receiver):
    """AA alone locks a value in round 0, the others another one in round 1. In round 4 AA shows its older votes."""
    if round_ == 0:
        return (kind, receiver) == (Proposal, "AD") or (kind, sender) == (Prevote, "AA")
    if round_ == 1 and kind is Precommit:
        return sender != "AA" and (sender, receiver) not in AROUND[1] | {("AB", "AA"), ("AC", "AA")}
    return (kind, round_, sender, receiver) == (Prevote, 1, "AD", "AA") or (kind is Proposal and round_ in {2, 3})


def played(story, weights=(1, 1, 1, 1)):
    """Play without retransmission, which would resolve the situation at once."""

    def fate(sender, receiver, message):
        kind = type(message)
        lost = kind in {Polka, Status} or story(kind, getattr(message, "round", -1), sender, receiver)
        return () if lost else (10 * MS,)

    net = Net(weights, fate=fate)
    net.start()
    entry = net.file()
    assert net.run(20_000 * MS, until=lambda: net.all_done(entry)), net.heights()
    return {proof.round for place in net.places.values() for _, proof in place.ledger.decisions}


@pytest.mark.parametrize(("story", "decided_in"), [(hidden_lock, 6), (two_locks, 5)])
def test_a_value_that_may_have_been_decided_is_the_only_one_that_ever_is(story, decided_in):
    assert played(story) == {decided_in}


# ---- planted faults -----------------------------------------------------------------------------


def heavy_office_away():
    """AA has more than a third of the power, and is down."""
    net = Net((4, 1, 1, 1))
    net.start("AB", "AC", "AD")
    net.file("AB", "AC", "AD")
    net.run(5_000 * MS)
    assert net.heights() == [0, 0, 0, 0]


PLANTS = {mutant.id: mutant for mutant in MUTANTS}

FAULTS = {
    "H22": (lambda: played(hidden_lock), "M-I8 LockIsLastPrecommit"),
    "m71": (lambda: played(hidden_lock), "M-I8 LockIsLastPrecommit"),
    "H05": (lambda: played(two_locks), "M-I8 LockIsLastPrecommit"),
    "m75": (lambda: drawn_run(0, (1, 1, 1, 1, 1, 1)), "M-I9 DecisionHasQuorum"),
    "m76": (heavy_office_away, "M-I6 PrecommitJustified"),
    "m78": (lambda: drawn_run(0), "M-I2 NoEquivocation"),
}


@pytest.mark.sampled(4)
@pytest.mark.parametrize("fault", FAULTS, ids=lambda fault: PLANTS[fault].says)
def test_a_planted_fault_breaks_the_predicate_that_forbids_it(fault, monkeypatch):
    story, predicate = FAULTS[fault]
    story()
    PLANTS[fault].plant(monkeypatch)
    with pytest.raises(SafetyBroken, match=predicate):
        story()
