"""A twinned office neither forks nor stops a Byzantine fault-tolerant protocol."""

import pytest

from tests.support.consensus.twins import Fork, drawn_twins

BEARS_A_LIAR = [("pbft", {}), ("hotstuff", {}), ("hotstuff", {"variant": "two-chain"}), ("tendermint", {})]


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(4))
@pytest.mark.parametrize(("model", "settings"), BEARS_A_LIAR, ids=["pbft", "hotstuff", "two-chain", "tendermint"])
def test_with_a_twin_among_four_the_others_agree_and_go_on(model, settings, seed):
    cluster, done = drawn_twins(model, seed, **settings)
    assert done, cluster.heights()


def first_fork(model, seeds, offices=4):
    for seed in seeds:
        try:
            drawn_twins(model, seed, offices)
        except Fork:
            return seed
    return None


@pytest.mark.parametrize(
    ("model", "modules"),
    [
        ("pbft", ("pbft.committee",)),
        ("hotstuff", ("hotstuff.committee", "hotstuff.certificates")),
    ],
)
def test_a_quorum_of_half_the_offices_is_forked_by_a_twin(monkeypatch, model, modules):
    for module in modules:
        monkeypatch.setattr(f"ipchain.consensus.{module}.byzantine_quorum", lambda members: members // 2)
    assert first_fork(model, range(30)) is not None


@pytest.mark.slow
def test_an_office_that_promises_nothing_against_liars_is_forked_by_a_twin():
    assert first_fork("raft", range(30), offices=3) is not None
