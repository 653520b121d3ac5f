from fractions import Fraction

import pytest
from made_events import AURORA, asked, block, executed, fault, filing, started, watch
from msgspec import structs
from wording import pattern, wording

from ipchain.checkers.ledger.liveness import LivenessGuarantee
from ipchain.names import SECOND
from ipchain.trace import OfficeHalted, OfficeStopped

OFFICES = ("AU", "EM", "RU")


def judged(*records, end=600, bound=60, entry_s=0):
    checker = LivenessGuarantee(bound * SECOND, Fraction(entry_s * SECOND))
    first = [(0, started(office)) for office in OFFICES]
    first += [(SECOND, block(office, 1)) for office in OFFICES]
    watch(checker, [*first, *((at * SECOND if at < 10_000 else at, event) for at, event in records)])
    checker.close(end * SECOND)
    return checker.tally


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


def test_blocks_made_final_after_the_fault_are_not_asked_for():
    assert judged(*cut(), (230, block("AU", 2)), (258, block("EM", 3))).first_violation is None


def test_only_the_last_fault_counts():
    first = [(at // SECOND, event) for at, event in fault("early", 10, 20)]
    assert judged(*first, *cut(), (230, block("AU", 2))).first_violation is None


def test_a_run_that_ends_within_the_bound_is_no_test():
    tally = judged(*cut(), end=259)
    assert tally.first_violation is None
    assert tally.evaluation_count == 0
    assert "less than 1 min" in tally.untested_reason


def test_a_fault_that_never_ends_is_no_test():
    tally = judged(*cut(last=None))
    assert tally.evaluation_count == 0
    assert "cut was still active" in tally.untested_reason


def test_a_stopped_office_need_not_catch_up_and_a_halted_one_should_have():
    assert judged(*cut(), (210, OfficeStopped("AU", 0))).first_violation is None
    halted = judged(*cut(), (210, OfficeHalted("AU", "fork")), (230, block("AU", 2)))
    assert "halted at" in halted.first_violation.observed


def test_a_request_due_before_the_fault_ended_must_be_decided():
    request = (120, asked("step", "AU", due=120 * SECOND))
    answered = executed(filing(), AURORA, office="AU", signer="AU", height=3)
    assert judged(*cut(), (230, block("AU", 2)), request, (240, answered)).first_violation is None
    open_still = judged(*cut(), (230, block("AU", 2)), request)
    assert open_still.first_violation.offices == ("AU",)
    elsewhere = executed(filing(), AURORA, office="EM", signer="AU", height=3)
    assert judged(*cut(), (230, block("AU", 2)), request, (240, elsewhere)).first_violation is not None


def test_an_entry_that_came_back_from_the_disk_is_decided():
    request = (120, asked("step", "AU", due=120 * SECOND))
    elsewhere = executed(filing(), AURORA, office="EM", signer="AU", height=2)
    assert judged(*cut(), request, (150, elsewhere), (230, started("AU", 2, again=True))).first_violation is None


@pytest.mark.parametrize("verb", ["certify", "verify", "query"])
def test_what_enters_nothing_is_not_waited_for(verb):
    request = (120, asked("look", "AU", due=120 * SECOND, verb=verb))
    assert judged(*cut(), (230, block("AU", 2)), request).first_violation is None


def test_work_goes_on_after_the_last_fault():
    """A consortium that decides what waited and then falls silent has not come back."""
    request = (301, asked("later", "AU", due=301 * SECOND))
    answered = executed(filing(), AURORA, office="AU", signer="AU", height=3, reference="later")
    stalled = judged(*cut(), (230, block("AU", 2)), request)
    assert stalled.first_violation.offices == ("AU",)
    assert stalled.first_violation.at == 361 * SECOND
    assert judged(*cut(), (230, block("AU", 2)), request, (361, answered)).first_violation is None
    assert judged(*cut(), (230, block("AU", 2)), request, (362, answered)).first_violation is not None


def test_a_request_of_the_last_minute_is_not_waited_for():
    request = (541, asked("last", "AU", due=541 * SECOND))
    assert judged(*cut(), (230, block("AU", 2)), request).first_violation is None


def test_without_faults_the_last_minute_counts():
    assert judged((500, block("EM", 2)), (599, block("RU", 2)), (600, block("AU", 2))).first_violation is None
    behind = judged((500, block("EM", 2)), (599, block("RU", 2)))
    assert behind.first_violation.offices == ("AU",)
    assert judged((541, block("EM", 2))).first_violation is None


def test_a_run_shorter_than_the_bound_is_no_test():
    assert judged(end=59).evaluation_count == 0


def test_a_run_in_which_nothing_happened_is_no_test():
    checker = LivenessGuarantee()
    checker.close(600 * SECOND)
    assert checker.tally.evaluation_count == 0
    assert checker.tally.untested_reason.startswith(wording("observed.agree.nothing-asked"))
    assert checker.tally.untested_reason.endswith("the run must go on for 1 min after one")


def test_a_run_without_a_fault_speaks_of_none():
    assert judged().success_description == wording("observed.agree.without-fault", bound="1 min", checks="3 checks")
    assert judged(*cut(), (259, block("AU", 2))).success_description == wording(
        "observed.agree.held", bound="1 min", checks="3 checks"
    )


def test_who_writes_it_down_may_ask_for_more_speed():
    assert judged(*cut(), (205, block("AU", 2)), bound=5).first_violation is None
    assert "5 s after" in judged(*cut(), (206, block("AU", 2)), bound=5).first_violation.observed


# ---- small blocks --------------------------------------------------------------------------------


def queue(decided, *, end=600):
    """Thirty requests that came while block 2 was the last; blocks need 2 s for each, and decide so many, in order."""
    answers = executed(filing(), AURORA, office="AU", signer="AU", height=3)
    asked_for = [(110 + number, asked(f"r{number}", "AU", due=(110 + number) * SECOND)) for number in range(30)]
    done = [(200 + 2 * number, structs.replace(answers, reference=f"r{number}")) for number in range(decided)]
    return judged(*cut(), *asked_for, (201, block("AU", 2)), *done, end=end, entry_s=2)


def test_a_queue_gets_the_time_that_blocks_need_for_it():
    """The last one is decided 58 s after the fault; one that has 29 others before it gets 118 s."""
    assert queue(30).first_violation is None
    assert queue(30).evaluation_count == 33


def test_a_queue_that_stands_still_is_seen_with_small_blocks_too():
    stalled = queue(0).first_violation
    assert stalled.at == 260 * SECOND
    assert "has not decided r0" in stalled.observed
    assert pattern(
        "observed.agree.undecided", bound="1 min 18 s", since="3 min 20 s", office="AU", request="r10"
    ).fullmatch(queue(10).first_violation.observed)


def test_a_request_whose_time_is_not_over_is_not_judged():
    """At 270 s only the first six had their 60 s and 2 s for each before them."""
    assert queue(0, end=270).evaluation_count == 9
