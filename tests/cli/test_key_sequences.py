"""Sequences of key procedures at real offices: each must also work after any other."""

import pytest

from tests.support.cli.key_sequences import OFFICES, PROCEDURES, Operator, draw_sequence
from tests.support.node.node_network import open_network

MODELS = ("raft", "pbft", "tendermint")
SEEDS = (0, 7, 8, 11)
DRAWN = [pytest.param(MODELS[seed % len(MODELS)], draw_sequence(seed), seed, id=f"seed-{seed}") for seed in SEEDS]
AFTER_A_LIVE_CHANGE = [
    ("raft", [("rotate_live", "EM", "event"), ("rotate_by_file", "EM", "event")], 0),
    ("raft", [("lose_key", "EM", "event")], 0),
    ("tendermint", [("rotate_live", "EM", "consensus"), ("lose_disk", "EM", "")], 0),
    ("pbft", [("rotate_live", "EM", "consensus"), ("lose_disk", "EM", "")], 0),
    ("tendermint", [("lose_key", "EM", "consensus"), ("lose_disk", "JP", "")], 0),
    ("pbft", [("rotate_live", "EM", "consensus"), ("restore_network", "EM", ""), ("restore_network", "AU", "")], 0),
]


def test_the_drawn_sequences_cover_every_procedure():
    assert {procedure for seed in SEEDS for procedure, _, _ in draw_sequence(seed)} == set(PROCEDURES)


@pytest.mark.slow
@pytest.mark.sampled_in_ci(11)
@pytest.mark.parametrize(("model", "steps", "seed"), [*DRAWN, *AFTER_A_LIVE_CHANGE])
def test_after_each_procedure_the_office_files_votes_and_certifies(model, steps, seed, tmp_path):
    # A live change of a consensus key costs PBFT up to two checkpoint intervals of empty blocks.
    consensus = "{protocol: pbft, checkpoint_interval: 8}" if model == "pbft" else model
    with open_network(tmp_path, OFFICES, consensus) as network:
        operator = Operator(network, seed)
        operator.run(steps)

    assert len(operator.certificates) == 1 + len(steps)
