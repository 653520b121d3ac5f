"""Planted faults: each must be caught, by the drawn schedules or by a leader that lies, or these prove nothing."""

import pytest

from ipchain.errors import InvariantViolation
from tests.support.consensus.forking_leader import drawn_fork, forked
from tests.support.consensus.hotstuff_schedule import drawn_run
from tests.support.consensus.timed_cluster import SafetyBroken
from tests.support.mutants.hotstuff_mutants import MUTANTS

NOT_LIVE = "H-L1 liveness"


def first_catch(seeds, **options):
    """The predicate that fires first over these seeds; None when the fault stays hidden."""
    for seed in seeds:
        try:
            _, done, _ = drawn_run(seed, patience_us=20_000_000, **options)
        except SafetyBroken as broken:
            return str(broken).partition(":")[0]
        except InvariantViolation as broken:
            return broken.code
        if not done:
            return NOT_LIVE
    return None


PLANTS = {mutant.id: mutant for mutant in MUTANTS}


# ---- a leader that lies --------------------------------------------------------------------------


@pytest.mark.parametrize("restarted", [(), (2, 3)])
def test_a_lying_leader_forks_nothing(restarted):
    assert not forked(restarted=restarted)


def test_a_lying_leader_forks_nothing_in_drawn_stories():
    assert not any(map(drawn_fork, range(20)))


@pytest.mark.parametrize("rule", ["H17", "H03", "H04"])
def test_a_vote_against_the_lock_is_caught(monkeypatch, rule):
    PLANTS[rule].plant(monkeypatch)
    assert forked()


def test_a_lock_that_does_not_survive_a_restart_is_caught(monkeypatch):
    """The lock is restored neither from the record nor from earlier proposals."""
    PLANTS["H12"].plant(monkeypatch)
    assert forked(restarted=(2, 3))


# ---- drawn schedules -----------------------------------------------------------------------------


@pytest.mark.slow
def test_the_unchanged_code_raises_no_alarm():
    assert first_catch(range(8)) is None


def test_a_decision_over_a_gap_in_the_views_is_caught(monkeypatch):
    PLANTS["m60"].plant(monkeypatch)
    assert first_catch(range(40)) == "H-I5 CommitRule"


def test_a_quorum_of_2f_is_caught(monkeypatch):
    PLANTS["H02"].plant(monkeypatch)
    assert first_catch(range(10)) == "H-I2 QCUnique"


def test_a_vote_forgotten_at_a_restart_is_caught(monkeypatch):
    PLANTS["m56"].plant(monkeypatch)
    assert first_catch(range(40)) == "H-I1 OneVotePerView"


def test_a_vote_in_a_view_that_was_given_up_is_caught(monkeypatch):
    """After the TIMEOUT, the safety kernel neither signs nor persists the vote."""
    PLANTS["m63"].plant(monkeypatch)
    assert first_catch(range(40)) in {"safety.question-is-open", "safety.terms-only-grow"}


def test_a_vote_that_leaves_before_it_is_durable_is_caught(monkeypatch):
    PLANTS["H19"].plant(monkeypatch)
    assert first_catch(range(5)) == "S-I1 SpeakAfterDurable"


def test_a_timeout_that_is_never_repeated_is_caught(monkeypatch):
    PLANTS["H20"].plant(monkeypatch)
    assert first_catch(range(60)) == NOT_LIVE
