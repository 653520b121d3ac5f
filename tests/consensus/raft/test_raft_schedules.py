"""Random schedules over 3 and 5 offices, and the planted faults that prove that they see.

`tests/campaigns/cores.py` runs thousands more.
"""

from collections import Counter

import pytest

from tests.support.consensus.raft_schedules import hunt, run_schedule
from tests.support.mutants.mutant import Mutant
from tests.support.mutants.raft_mutants import IN_CHANGES, MUTANTS

HUNT_SEEDS = range(300)
KNOWN_SEEDS = {"R38": 159}
"""Where the search begins for a mutant that shows late."""


@pytest.mark.parametrize(
    ("n", "seeds"), [(3, range(120)), pytest.param(5, range(60), marks=pytest.mark.broad)], ids=["three", "five"]
)
def test_no_schedule_breaks_a_guarantee_and_the_rare_situations_do_occur(n: int, seeds: range):
    """The safety rules of `raft_guard` hold throughout, and the offices converge after the last fault heals."""
    seen: dict[str, int] = {}
    reasons: set[str] = set()
    for seed in seeds:
        network = run_schedule(seed, n)
        for name, count in network.guard.probes.items():
            seen[name] = seen.get(name, 0) + count
        reasons |= set(network.reasons())
    assert min(seen.values()) >= 20, seen
    assert {"leader-alive", "log-mismatch", "stale-refusal", "log-behind", "already-voted"} <= reasons


@pytest.mark.slow
@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize(("n", "seeds"), [(3, range(60)), (5, range(40))], ids=["three", "five"])
def test_members_come_and_go_and_the_lead_is_handed_over_under_the_same_faults(n: int, seeds: range):
    """The rules on membership changes and handovers hold too. At the end, the voters are the ledger's members."""
    seen: Counter[str] = Counter()
    for seed in seeds:
        network = run_schedule(seed, n, changes=True)
        seen.update(network.guard.probes)
        seen.update({kind: network.counts[kind] for kind in ("TimeoutNow", "TransferRequestVote")})
    assert min(seen.values()) >= 10, seen


def test_a_schedule_is_a_function_of_its_seed():
    first, second = run_schedule(7, 3), run_schedule(7, 3)
    assert first.events == second.events
    assert first.counts == second.counts


@pytest.mark.sampled(15)
@pytest.mark.parametrize(
    ("mutant", "n"),
    [(mutant, n) for mutant in MUTANTS for n in ((3,) if mutant.id == "m12" else (3, 5))],
    ids=lambda value: getattr(value, "says", value),
)
def test_a_planted_fault_is_caught(monkeypatch, mutant: Mutant, n: int):
    mutant.plant(monkeypatch)
    assert hunt(HUNT_SEEDS, n) is not None


@pytest.mark.slow
@pytest.mark.sampled(4)
@pytest.mark.parametrize("mutant", IN_CHANGES, ids=lambda mutant: mutant.says)
def test_a_planted_fault_in_a_change_of_members_is_caught(monkeypatch, mutant: Mutant):
    mutant.plant(monkeypatch)
    seeds = HUNT_SEEDS[KNOWN_SEEDS.get(mutant.id, 0) :]
    assert any(hunt(seeds, n, changes=True) for n in (3, 5))


def test_too_small_a_quorum_forks_the_ledger_before_the_eyes_of_a_guard_that_sees_ledgers_only(monkeypatch):
    """The schedules reach the harm itself, not only the broken rule that leads to it."""
    (mutant,) = (mutant for mutant in MUTANTS if mutant.id == "R31")
    mutant.plant(monkeypatch)
    found = hunt(HUNT_SEEDS, 5, only=frozenset({"R-I7"}))
    assert found is not None
    assert getattr(found[1], "rule", None) == "R-I7"
