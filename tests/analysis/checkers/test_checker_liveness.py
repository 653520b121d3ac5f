"""`liveness` on synthetic events. `test_liveness_under_faults` judges whole runs."""

import pytest

from ipchain.analysis.checkers.ledger.liveness import LivenessGuarantee
from ipchain.foundation.names import SECOND
from ipchain.foundation.trace import OfficeHalted, OfficeStopped
from ipchain.scenario.loader import parse
from tests.support.checkers.made_events import AURORA, asked, block, executed, fault, filing, started, watch
from tests.support.wording.sentences import pattern, wording

OFFICES = ("AU", "EM", "RU")
SCENARIO, _ = parse(
    """
ipchain: 1
title: Made by hand
offices: [AU, EM, RU]
consensus: {block_size: 1}
duration: 600 s
faults:
  - {id: early, at: 10 s, for: 10 s, partition: {isolate: AU}}
  - {id: cut, at: 100 s, partition: {isolate: AU}}
""",
    "by-hand",
)


def judged(*records, end=600, bound=None):
    checker = LivenessGuarantee(SCENARIO, bound and bound * SECOND)
    first = [(0, started(office)) for office in OFFICES]
    first += [(SECOND, block(office, 1)) for office in OFFICES]
    watch(checker, [*first, *((at * SECOND if at < 10_000 else at, event) for at, event in records)])
    checker.close(end * SECOND)
    return checker.tally


def commit_everywhere(at, height, reference="step", *, is_full=False):
    """A block with a request of AU, which all offices commit at this second."""
    entry = executed(filing(), AURORA, office="AU", signer="AU", height=height, reference=reference)
    entries = (entry.entry,) if is_full else ()
    return [*((at, block(office, height, entries=entries)) for office in OFFICES), (at, entry)]


def cut(last=200):
    """A fault, and block 2 that two offices make final while it lasts."""
    return [
        *((at // SECOND, event) for at, event in fault("cut", 100, last)),
        (150, block("EM", 2)),
        (150, block("RU", 2)),
    ]


def test_an_office_that_catches_up_in_time_holds():
    tally = judged(*cut(), (259, block("AU", 2)))
    assert tally.first_violation is None
    assert tally.evaluation_count == 3


def test_the_bound_itself_is_in_time_and_a_second_later_is_not():
    assert judged(*cut(), (260, block("AU", 2))).first_violation is None
    late = judged(*cut(), (261, block("AU", 2)))
    assert late.first_violation.at == 260 * SECOND
    assert late.first_violation.offices == ("AU",)


def test_a_later_block_has_its_own_bound():
    later_block = [(230, block("AU", 2)), (258, block("EM", 3)), (259, block("RU", 3))]
    assert judged(*cut(), *later_block, (318, block("AU", 3))).first_violation is None
    assert judged(*cut(), *later_block, (319, block("AU", 3))).first_violation.offices == ("AU",)


def test_the_bound_begins_with_the_end_of_the_last_fault():
    first = [(at // SECOND, event) for at, event in fault("early", 10, 20)]
    assert judged(*first, *cut(), (230, block("AU", 2))).first_violation is None


def test_a_run_that_ends_within_the_bound_with_an_office_behind_is_no_test():
    tally = judged(*cut(), end=229)
    assert tally.first_violation is None
    assert tally.evaluation_count == 0
    assert "less than 1 min" in tally.untested_reason


def test_an_office_that_stays_behind_for_half_a_minute_keeps_the_run_from_passing():
    tally = judged(*cut(), end=230)
    assert (tally.first_violation, tally.coverage_gap.key) == (None, "agree.run-longer")


def test_it_holds_as_soon_as_the_office_has_caught_up():
    tally = judged(*cut(), (201, block("AU", 2)), end=202)
    assert (tally.first_violation, tally.evaluation_count) == (None, 3)


def test_a_permanent_fault_needs_a_request_that_the_quorum_decides():
    assert judged(*cut(last=None)).evaluation_count == 0
    request = (149, asked("step", "EM", due=149 * SECOND))
    answered = (150, executed(filing(), AURORA, height=2))
    tally = judged(*cut(last=None), request, answered)
    assert (tally.first_violation, tally.evaluation_count) == (None, 3)


def test_under_a_permanent_fault_the_bound_grows_by_a_minute_for_each_missing_validator():
    request = (160, asked("step", "EM", due=160 * SECOND))
    assert judged(*cut(last=None), request, end=279).first_violation is None
    assert judged(*cut(last=None), request, end=280).first_violation.at == 280 * SECOND


def test_a_request_at_the_office_that_is_cut_off_is_not_owed():
    assert judged(*cut(last=None), (160, asked("step", "AU", due=160 * SECOND))).first_violation is None


def test_an_office_of_the_quorum_must_follow_under_a_permanent_fault():
    violation = judged(*cut(last=None), (160, block("EM", 3))).first_violation
    assert (violation.at, violation.offices) == (280 * SECOND, ("RU",))


def test_younger_requests_do_not_excuse_passing_over_the_oldest():
    records = [(110, asked("censored", "EM", due=110 * SECOND))]
    for height, at in enumerate(range(160, 400, 20), start=3):
        records += [(at, asked(f"r{at}", "EM", due=at * SECOND)), (at, block("EM", height)), (at, block("RU", height))]
        records.append((at, executed(filing(), AURORA, height=height, reference=f"r{at}")))
    assert judged(*cut(last=None), *records).first_violation.at == 230 * SECOND


def test_an_office_that_stops_without_a_fault_or_halts_should_have_caught_up():
    assert judged(*cut(), (210, OfficeStopped("AU", 0))).first_violation.offices == ("AU",)
    halted = judged(*cut(), (210, OfficeHalted("AU", "fork")), (230, block("AU", 2)))
    assert "halted at" in halted.first_violation.observed


def test_a_halt_fails_at_once_even_under_a_permanent_fault():
    violation = judged(*cut(last=None), (160, OfficeHalted("EM", "fork")), end=161).first_violation
    assert (violation.at, violation.offices) == (160 * SECOND, ("EM",))


def test_a_request_due_before_the_fault_ended_must_be_decided():
    request = (120, asked("step", "AU", due=120 * SECOND))
    assert judged(*cut(), (230, block("AU", 2)), request, *commit_everywhere(240, 3)).first_violation is None
    open_still = judged(*cut(), (230, block("AU", 2)), request)
    assert open_still.first_violation.offices == ("AU",)
    elsewhere = executed(filing(), AURORA, office="EM", signer="AU", height=3)
    assert judged(*cut(), (230, block("AU", 2)), request, (240, elsewhere)).first_violation is not None


def test_an_entry_that_came_back_from_the_disk_is_decided():
    request = (120, asked("step", "AU", due=120 * SECOND))
    elsewhere = executed(filing(), AURORA, office="EM", signer="AU", height=2)
    assert judged(*cut(), request, (150, elsewhere), (230, started("AU", 2, again=True))).first_violation is None


@pytest.mark.parametrize("verb", ["upgrade", "new-store"])
def test_an_operators_step_is_not_waited_for(verb):
    request = (120, asked("look", "AU", due=120 * SECOND, verb=verb))
    assert judged(*cut(), (230, block("AU", 2)), request).first_violation is None


def test_work_goes_on_after_the_last_fault():
    """A consortium that decides what waited and then falls silent has not come back."""
    request = (301, asked("later", "AU", due=301 * SECOND))
    stalled = judged(*cut(), (230, block("AU", 2)), request)
    assert stalled.first_violation.offices == ("AU",)
    assert stalled.first_violation.at == 361 * SECOND
    assert judged(*cut(), (230, block("AU", 2)), request, *commit_everywhere(361, 3, "later")).first_violation is None
    assert (
        judged(*cut(), (230, block("AU", 2)), request, *commit_everywhere(362, 3, "later")).first_violation is not None
    )


def test_a_request_of_the_last_minute_is_not_waited_for():
    request = (541, asked("last", "AU", due=541 * SECOND))
    assert judged(*cut(), (230, block("AU", 2)), request).first_violation is None


def test_without_faults_every_office_must_follow():
    assert judged((500, block("EM", 2)), (559, block("RU", 2)), (560, block("AU", 2))).first_violation is None
    assert judged((500, block("EM", 2)), (559, block("RU", 2))).first_violation.offices == ("AU",)
    assert judged((541, block("EM", 2))).first_violation is None


def test_a_run_in_which_nothing_happened_is_no_test():
    checker = LivenessGuarantee(SCENARIO)
    checker.close(600 * SECOND)
    assert checker.tally.evaluation_count == 0
    assert checker.tally.untested_reason == wording("observed.agree.idle")


def test_who_writes_it_down_may_ask_for_more_speed():
    assert judged(*cut(), (205, block("AU", 2)), bound=5).first_violation is None
    assert "5 s after" in judged(*cut(), (206, block("AU", 2)), bound=5).first_violation.observed


# ---- small blocks --------------------------------------------------------------------------------


def queue(decided_count, *, is_full=True):
    """Forty requests wait when the fault ends. So many are decided, one in a block every 2 s."""
    requests = [(110 + number, asked(f"r{number}", "AU", due=(110 + number) * SECOND)) for number in range(40)]
    commits = []
    for number in range(decided_count):
        commits += commit_everywhere(202 + 2 * number, 3 + number, f"r{number}", is_full=is_full)
    return judged(*cut(), *requests, (201, block("AU", 2)), *commits)


def test_a_queue_gets_the_time_that_full_blocks_need_for_it():
    """The last request is decided 80 s after the fault."""
    assert (queue(40).first_violation, queue(40).evaluation_count) == (None, 43)


def test_blocks_with_room_left_earn_no_more_time():
    assert queue(40, is_full=False).first_violation.at == 260 * SECOND


def test_a_queue_that_stands_still_is_seen_with_small_blocks_too():
    stalled = queue(0).first_violation
    assert stalled.at == 260 * SECOND
    assert "has not decided r0" in stalled.observed
    assert pattern("observed.agree.undecided", bound="1 min", since="3 min 40 s", office="AU", request="r10").fullmatch(
        queue(10).first_violation.observed
    )
