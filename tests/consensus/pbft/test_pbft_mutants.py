"""Planted faults: each must be caught by the drawn schedules, or the schedules prove nothing.

`test_pbft_schedules.py` shows that the unchanged code raises no alarm.
"""

import pytest

from ipchain.consensus.pbft.slots import Slots
from ipchain.consensus.safety_kernel import SafetyKernel
from ipchain.errors import InvariantViolation
from tests.support.consensus.pbft_network import MS, Net, PbftSafety
from tests.support.consensus.pbft_schedule import drawn_run
from tests.support.consensus.timed_cluster import SafetyBroken
from tests.support.mutants.mutant import does_nothing
from tests.support.mutants.pbft_mutants import MUTANTS

NOT_LIVE = "P-L1 liveness"


PLANTS = {mutant.id: mutant for mutant in MUTANTS}


def first_catch(seeds, *, patience_us=20_000_000, only_safety=False, **options):
    """The predicate that fires first over these seeds, and the seed; None when the fault stays hidden."""
    for seed in seeds:
        try:
            _, done, _ = drawn_run(seed, patience_us=patience_us, **options)
        except SafetyBroken as broken:
            return str(broken).partition(":")[0], seed
        except InvariantViolation as broken:
            return broken.code, seed
        if not done and not only_safety:
            return NOT_LIVE, seed
    return None


@pytest.mark.slow
def test_the_unchanged_code_raises_no_alarm():
    assert first_catch(range(25)) is None
    assert first_catch(range(10), liar=0) is None


def test_a_quorum_of_2f_is_caught(monkeypatch):
    PLANTS["m33"].plant(monkeypatch)
    assert first_catch(range(20)) == ("P-I4 CommitSupported", 0)


@pytest.mark.slow
def test_counting_a_member_twice_is_caught(monkeypatch):
    """A repeated vote counts again."""
    PLANTS["m34"].plant(monkeypatch)
    caught = first_catch(range(20), patience_us=1_000_000, only_safety=True)
    assert caught is not None
    assert caught[0] == "P-I4 CommitSupported"


@pytest.mark.slow
def test_forgetting_what_was_prepared_on_entering_a_view_is_caught(monkeypatch):
    PLANTS["m35"].plant(monkeypatch)
    caught = first_catch(range(130, 325))
    assert caught is not None
    assert caught[0] in {"P-I6 ViewChangeKeeps", "P-I5 Agreement"}


def test_a_prepare_before_its_proposal_is_durable_is_caught(monkeypatch):
    PLANTS["m31"].plant(monkeypatch)
    assert first_catch(range(5)) == ("P-I16 SpeakAfterDurable", 0)


def test_a_commit_before_its_certificate_is_durable_is_caught(monkeypatch):
    PLANTS["m32"].plant(monkeypatch)
    assert first_catch(range(5)) == ("P-I16 SpeakAfterDurable", 0)


def test_a_prepared_certificate_that_is_never_durable_is_caught_even_without_looking_at_disks(monkeypatch):
    """Seen from its effect: after a restart P is lost, and with it a decision."""
    PLANTS["P21"].plant(monkeypatch)
    require = PbftSafety.require

    def blind(self, holds, predicate, *facts):
        require(self, holds or predicate == "P-I16 SpeakAfterDurable", predicate, *facts)

    monkeypatch.setattr(PbftSafety, "require", blind)
    # Rare: a crash between two view changes. The search begins where one is known, and goes on from there.
    caught = first_catch(range(755, 1_300))
    assert caught is not None
    assert caught[0] in {"P-I6 ViewChangeKeeps", "P-I5 Agreement"}


def test_not_computing_o_again_is_caught_with_a_lying_primary(monkeypatch):
    PLANTS["m38"].plant(monkeypatch)
    caught = first_catch(range(200), liar=1)
    assert caught is not None
    assert caught[0] in {"P-I6 ViewChangeKeeps", "P-I5 Agreement", "P-I12 NewViewPure"}


@pytest.mark.slow
def test_leaving_gaps_without_null_requests_is_caught(monkeypatch):
    PLANTS["m39"].plant(monkeypatch)
    # The unchanged code heals within two seconds; here the views chase one another for the whole patience.
    # Counting on behind a gap, the primary would propose twice for one sequence: its own kernel stops that.
    caught = first_catch(range(300), patience_us=3_000_000)
    assert caught is not None
    assert caught[0] in {NOT_LIVE, "P-I6 ViewChangeKeeps", "safety.one-answer"}


def test_executing_out_of_order_is_caught(monkeypatch):
    PLANTS["m46"].plant(monkeypatch)
    caught = first_catch(range(20), observers=0)
    assert caught is not None
    assert caught[0] == "P-I10 OrderedOnce"


def test_a_view_change_that_is_never_repeated_is_caught(monkeypatch):
    """Loss during the view change leaves everybody waiting."""
    PLANTS["P20"].plant(monkeypatch)
    caught = first_catch(range(150))
    assert caught is not None
    assert caught[0] == NOT_LIVE


@pytest.mark.slow
def test_a_checkpoint_that_never_gets_stable_is_caught(monkeypatch):
    """The window never moves, so the primary stops at the high watermark."""
    PLANTS["P23"].plant(monkeypatch)
    assert first_catch(range(3)) == (NOT_LIVE, 0)


@pytest.mark.slow
def test_joining_no_office_is_caught(monkeypatch):
    """A member that ignores f + 1 VIEW-CHANGEs stays until its own timer expires."""
    PLANTS["m41"].plant(monkeypatch)
    caught = first_catch(range(30, 300))
    assert caught is not None
    assert caught[0] == NOT_LIVE


def _trust_the_kernel_no_longer(monkeypatch):
    """The office signs whatever it is asked, as if the protocol's own rules were all there is."""
    monkeypatch.setattr(SafetyKernel, "sign", lambda self, _term, _phase, _height, statement: self.attest(statement))
    monkeypatch.setattr(SafetyKernel, "replay", does_nothing)
    monkeypatch.setattr(SafetyKernel, "require_durable", does_nothing)


@pytest.mark.slow
@pytest.mark.parametrize(("members", "guarded"), [(4, True), (4, False), (7, False)])
def test_a_log_that_goes_on_counting_after_leaving_its_view_is_caught(monkeypatch, members, guarded):
    """The office's own kernel would not let such votes leave."""
    PLANTS["m40"].plant(monkeypatch)
    if not guarded:
        _trust_the_kernel_no_longer(monkeypatch)
    caught = first_catch(range(60), members=members)
    assert caught is not None
    assert caught[0].startswith("safety.question-is-open" if guarded else "P-I")


def test_a_log_that_is_never_shortened_is_caught(monkeypatch):
    """Memory is bounded in production too: the replica stops with what it keeps."""
    monkeypatch.setattr(Slots, "drop_up_to", lambda _self, _low: None)
    net = Net(4).start()
    net.submit(*range(1, 20))
    with pytest.raises(InvariantViolation, match="memory-is-bounded"):
        net.run(5_000 * MS)
