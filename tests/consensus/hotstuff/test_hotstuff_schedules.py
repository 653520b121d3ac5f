"""Drawn fault schedules: never unsafe, always live after healing, for both variants, with ideal and real signatures."""

from collections import Counter
from dataclasses import replace

import pytest

from ipchain.consensus.hotstuff import refusals
from ipchain.foundation.trace import Contradicted
from tests.support.consensus.hotstuff_network import MS, QUICK
from tests.support.consensus.hotstuff_schedule import drawn_run, probes

VARIANTS = [replace(QUICK, variant=variant) for variant in ("three-chain", "two-chain")]


@pytest.mark.slow
@pytest.mark.parametrize("settings", VARIANTS, ids=lambda settings: settings.variant)
def test_forty_drawn_schedules_break_no_predicate_and_commit_everything_after_healing(settings):
    seen = Counter()
    for seed in range(40):
        net, done, healed = drawn_run(seed, settings=settings)
        assert done, (seed, net.heights(), [host.core.status for host in net.places.values()])
        assert net.now - healed < 10_000 * MS, seed
        assert set(net.reasons()) <= refusals.ALL
        assert all(count == 1 for host in net.places.values() for count in host.done.values()), seed
        seen += probes(net)
    rare = (
        "entered by a timeout certificate",
        "fork pruned with entries",
        "decided with its descendants",
        "Decided",
        "TimeoutCertificate",
        "restarts",
    )
    assert all(seen[what] >= 3 for what in rare), seen


@pytest.mark.slow
def test_schedules_with_seven_members_hold_too():
    for seed in range(10):
        net, done, _ = drawn_run(seed, 7)
        assert done, (seed, net.heights())


@pytest.mark.slow
@pytest.mark.parametrize("settings", VARIANTS, ids=lambda settings: settings.variant)
@pytest.mark.parametrize("liar", [0, 1])
def test_a_liar_among_four_breaks_nothing_in_drawn_schedules(liar, settings):
    accused = Counter()
    for seed in range(10):
        net, done, _ = drawn_run(seed, liar=liar, settings=settings)
        assert done, (seed, net.heights())
        accused.update(event.against for event in net.seen(Contradicted))
    assert set(accused) == {net.offices[liar]}


def test_real_and_ideal_signatures_give_the_same_outcome():
    ideal, done, _ = drawn_run(3)
    real, real_done, _ = drawn_run(3, real_keys=True)

    assert done
    assert real_done
    assert [ideal.ledger(office) for office in ideal.offices] == [real.ledger(office) for office in real.offices]
    assert ideal.counts == real.counts
    assert ideal.now == real.now
