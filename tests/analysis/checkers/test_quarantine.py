"""An office may restart with fewer blocks only if it reports the loss."""

import pytest

from ipchain.analysis.checkers.faults_strike import FaultImpactGuarantee
from ipchain.analysis.checkers.ledger.ledgers import DurabilityGuarantee
from ipchain.foundation.trace import BlockCommitted, FaultBegan, FaultHit, OfficeStarted, OfficeStopped, StoreOpened


def block(office, height):
    return BlockCommitted(office, height, f"b{height}", f"b{height - 1}", "", "", "EM", (), height, ())


def start(height):
    return OfficeStarted("AU", height, f"b{height}", True)


HAD_THREE = [block("AU", height) for height in (1, 2, 3)]


@pytest.mark.parametrize(
    ("events", "is_broken"),
    [
        ([start(1)], True),
        ([StoreOpened("AU", "lost-tail", False, 9), start(1)], False),
        ([StoreOpened("AU", "torn-tail", True, 9), start(1)], True),
        ([StoreOpened("AU", "record-damaged", False, 9), start(1), block("AU", 2), start(3)], False),
        ([StoreOpened("AU", "record-damaged", False, 9), start(1), block("AU", 2), start(2)], True),
    ],
    ids=["silent", "said so", "cut off too much", "repaired", "not all repaired"],
)
def test_what_an_office_may_come_back_with(events, is_broken):
    judge = DurabilityGuarantee()
    for now, event in enumerate([*HAD_THREE, *events]):
        judge.observe(now, event)

    assert (judge.tally.first_violation is not None) is is_broken


@pytest.mark.parametrize(("times", "says"), [((1, 3), ""), ((1, 0), "two had no effect")])
def test_a_fault_that_hit_nothing_is_named(times, says):
    judge = FaultImpactGuarantee()
    judge.observe(0, FaultBegan("named", "crash", ("AU",)))
    for name, count in zip(("one", "two"), times, strict=True):
        judge.observe(0, FaultHit(name, count))
    judge.close(1)

    assert judge.tally.coverage_gap.startswith(says) if says else not judge.tally.coverage_gap
    assert judge.tally.first_violation is None


def test_a_fault_for_a_minority_that_is_nobody_hit_nothing():
    judge = FaultImpactGuarantee()
    judge.observe(0, FaultBegan("few", "crash", ()))
    judge.close(1)

    assert judge.tally.coverage_gap.startswith("few had no effect")


@pytest.mark.parametrize(("comes_back", "says"), [(True, ""), (False, "noise had no effect")])
def test_messages_to_an_office_that_is_down_all_the_time_are_no_hit(comes_back, says):
    judge = FaultImpactGuarantee()
    for event in (OfficeStopped("AU", 0), FaultBegan("noise", "corrupt", ("AU",)), *[start(3)] * comes_back):
        judge.observe(0, event)
    judge.observe(0, FaultHit("noise", 45))
    judge.close(1)

    assert judge.tally.coverage_gap.startswith(says) if says else not judge.tally.coverage_gap
