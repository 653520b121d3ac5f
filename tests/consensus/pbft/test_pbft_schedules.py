"""Drawn fault schedules: never unsafe, always live after healing, with ideal and with real signatures.

`tests/campaigns/cores.py` runs thousands more.
"""

from collections import Counter

import pytest

from ipchain.consensus.pbft import refusals
from ipchain.foundation.trace import Contradicted
from tests.support.consensus.pbft_network import MS
from tests.support.consensus.pbft_schedule import drawn_run, probes


def test_sixty_drawn_schedules_break_no_predicate_and_commit_everything_after_healing():
    seen = Counter()
    for seed in range(60):
        net, done, healed = drawn_run(seed)
        assert done, (seed, net.heights(), [node.core.status for node in net.places.values()])
        assert net.now - healed < 10_000 * MS, seed
        assert set(net.reasons()) <= refusals.ALL
        seen += probes(net)
    rare = (
        "carried over one view change",
        "carried over several view changes",
        "gap filled by a null request",
        "different checkpoints in V",
        "BatchResponse",
        "Decided",
        "CheckpointCertificate",
        "restarts",
        "epochs",
    )
    assert all(seen[what] >= 3 for what in rare), seen


@pytest.mark.slow
def test_schedules_with_seven_members_hold_too():
    for seed in range(12):
        net, done, _ = drawn_run(seed, 7)
        assert done, (seed, net.heights())


@pytest.mark.slow
@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("liar", [0, 1])
def test_a_liar_among_four_breaks_nothing_in_drawn_schedules(liar):
    accused = Counter()
    for seed in range(15):
        net, done, _ = drawn_run(seed, liar=liar)
        assert done, (seed, net.heights())
        accused.update(event.against for event in net.seen(Contradicted))
    assert set(accused) == {net.offices[liar]}


@pytest.mark.slow
def test_real_and_ideal_signatures_give_the_same_outcome():
    for seed in (3, 8):
        ideal, done, _ = drawn_run(seed)
        real, real_done, _ = drawn_run(seed, real_keys=True)
        assert done
        assert real_done
        assert [ideal.ledger(office) for office in ideal.offices] == [real.ledger(office) for office in real.offices]
        assert ideal.counts == real.counts
        assert ideal.now == real.now


def test_equal_seeds_give_equal_runs():
    first, _, _ = drawn_run(5)
    second, _, _ = drawn_run(5)
    assert first.events == second.events
    assert first.sent == second.sent
