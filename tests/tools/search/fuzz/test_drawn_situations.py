"""Coverage situations are detected from their events, and not from similar ones."""

import pytest

from ipchain.foundation.trace import BlockCommitted, NodeProposed, RoundEntered, VoteCast
from ipchain.tools.search.fuzz.coverage import FAR_BEHIND_BLOCKS, PROBES, list_situations_reached


def vote(office, phase, round_, choice, sequence=1):
    return VoteCast(office, phase, round_, sequence, choice)


def block(office, height):
    return BlockCommitted(office, height, "", "", "", "", "QM", ("e",), 0, ())


def node(name, parent):
    return NodeProposed("QM", 4, 2, "batch", name, parent, 3)


CASES = {
    ("raft", "votes of one term are split"): (
        [vote("QM", "election", 3, "QM", 0), vote("QN", "election", 3, "QN", 0)],
        [vote("QM", "election", 3, "QM", 0), vote("QN", "election", 4, "QN", 0), vote("QP", "election", 3, "QM", 0)],
    ),
    ("hub", "an office fetches many blocks that it missed"): (
        [block("QM", 1), block("QM", 1 + FAR_BEHIND_BLOCKS), block("QN", 1)],
        [block("QM", 1), block("QM", 1 + FAR_BEHIND_BLOCKS), block("QN", 2)],
    ),
    ("pbft", "a view is left before it has begun"): (
        [vote("QM", "view-change", 1, "a", 0), vote("QM", "view-change", 2, "b", 0)],
        [
            vote("QM", "view-change", 1, "a", 0),
            vote("QN", "view-change", 2, "a", 0),
            RoundEntered("QM", 1, "QN", "new view"),
            vote("QM", "view-change", 2, "b", 0),
        ],
    ),
    ("hotstuff", "a view is given up by offices that know different certificates"): (
        [vote("QM", "timeout", 3, "1", 0), vote("QN", "timeout", 3, "2", 0)],
        [vote("QM", "timeout", 3, "1", 0), vote("QN", "timeout", 3, "1", 0), vote("QN", "timeout", 4, "2", 0)],
    ),
    ("hotstuff", "the tree of proposals branches"): (
        [node("a", "root"), node("b", "root")],
        [node("a", "root"), node("b", "a"), node("a", "root")],
    ),
    ("tendermint", "an office refuses another value because of its lock"): (
        [vote("QM", "precommit", 0, "a"), vote("QN", "prevote", 1, "b"), vote("QM", "prevote", 1, "nil")],
        [
            vote("QM", "precommit", 0, "a"),
            vote("QN", "prevote", 1, "a"),  # the same value: it was only late
            vote("QM", "prevote", 1, "nil"),
            vote("QP", "prevote", 1, "nil"),
            vote("QN", "prevote", 1, "b", sequence=2),
        ],
    ),
}


@pytest.mark.parametrize(("model", "situation"), CASES)
def test_a_situation_is_told_from_what_is_only_near(model, situation):
    happens, is_near = CASES[model, situation]
    assert situation in PROBES[model]
    assert situation in list_situations_reached(model, [(at, event) for at, event in enumerate(happens)])
    assert situation not in list_situations_reached(model, [(at, event) for at, event in enumerate(is_near)])
