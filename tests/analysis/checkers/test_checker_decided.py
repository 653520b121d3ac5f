"""`decision`: the result of a motion against the expected one."""

import pytest

from ipchain.analysis.checkers.expectations.decision import DecisionChecker
from ipchain.analysis.checkers.verdict import Finding
from ipchain.foundation.names import MINUTE, SECOND
from ipchain.foundation.trace import MotionDecided, MotionOpened, StepDecided
from ipchain.scenario.sections.expectations import Decision, Expectation
from tests.support.checkers.made_events import asked, ended, fault, watch
from tests.support.wording.sentences import wording

END = 600 * SECOND
HOLDS, BROKEN, UNTESTED = Finding.HOLDS, Finding.DOES_NOT_HOLD, Finding.NOT_TESTED


def wanted(outcome="adopted", **when):
    return Expectation(
        "mine", "decision", Decision("out", outcome), "must", "governance", "because", "", 7, required="So.", **when
    )


def proposed(at=10):
    return (at * SECOND, asked("out", due=at * SECOND, verb="propose"))


def decided(at, outcome="adopted", office="EM", motion="out", by="ballots"):
    return (at * SECOND, MotionDecided(office, 3, motion, outcome, at * SECOND, by == "ballots", by, 4))


def step_decided(at, outcome="committed", reason="", name="out"):
    return (at * SECOND, StepDecided(name, outcome, reason))


def verdict(*records, expectation=None, end=END, why="completed", voting_period=0):
    checker = DecisionChecker(expectation or wanted(), voting_period)
    watch(checker, [*records, ended(end // SECOND, why)])
    return checker.evaluate(end)


@pytest.mark.parametrize("outcome", ["adopted", "rejected", "lapsed"])
def test_it_holds_exactly_when_the_motion_ended_so(outcome):
    for wish in ("adopted", "rejected", "lapsed"):
        found = verdict(proposed(), decided(20, outcome), expectation=wanted(wish))
        assert found.finding is (HOLDS if wish == outcome else BROKEN)
        assert found.evidence == (decided(20, outcome),)


def test_the_sentence_says_how_it_ended_and_how_long_it_took():
    assert verdict(proposed(), decided(20)).observed == wording(
        "observed.observed:decision",
        word="adopted",
        ended=wording("observed.observed:decision.by.ballots"),
        took="10 s",
        allowed="",
    )
    by_time = verdict(proposed(), decided(130, "lapsed", by="time"))
    assert by_time.observed == wording(
        "observed.observed:decision",
        word="lapsed",
        ended=wording("observed.observed:decision.by.time"),
        took="2 min",
        allowed="",
    )
    assert (by_time.finding, by_time.first_bad_at) == (BROKEN, 130 * SECOND)


def test_the_first_office_that_shows_it_counts_and_other_motions_do_not():
    found = verdict(proposed(), decided(15, "rejected", motion="other"), decided(20, office="AU"), decided(40))
    assert found.finding is HOLDS
    assert found.evidence == (decided(20, office="AU"),)


def test_within_counts_from_the_moment_it_was_due_or_from_after():
    assert verdict(proposed(), decided(20), expectation=wanted(within_us=10 * SECOND)).finding is HOLDS
    late = verdict(proposed(), decided(21), expectation=wanted(within_us=10 * SECOND))
    assert (late.finding, late.first_bad_at) == (BROKEN, 20 * SECOND)
    after = wanted(within_us=10 * SECOND, after="cut")
    assert verdict(proposed(), *fault("cut", 15, 30), decided(39), expectation=after).finding is HOLDS
    assert verdict(proposed(), *fault("cut", 15, 30), decided(41), expectation=after).finding is BROKEN


def test_during_and_outside_faults_place_the_decision():
    cut = fault("cut", 15, 30)
    assert verdict(proposed(), *cut, decided(20), expectation=wanted(during="cut")).finding is HOLDS
    assert verdict(proposed(), *cut, decided(40), expectation=wanted(during="cut")).finding is BROKEN
    assert verdict(proposed(), *cut, decided(20), expectation=wanted(outside_faults=True)).finding is BROKEN


def test_a_refused_motion_has_no_result():
    found = verdict(proposed(), step_decided(12, "refused", "office-unknown"))
    assert (found.finding, found.observed) == (
        BROKEN,
        wording("observed.observed:decision.refused", at="12 s", reason="office-unknown"),
    )


def test_a_motion_without_a_result_does_not_hold_once_the_time_is_over():
    found = verdict(proposed(), step_decided(12))
    assert (found.finding, found.first_bad_at, found.observed) == (
        BROKEN,
        END,
        wording("observed.observed:decision.none", at="10 min"),
    )
    assert verdict(proposed(), expectation=wanted(within_us=30 * SECOND)).first_bad_at == 40 * SECOND
    assert verdict(proposed(), expectation=wanted(within_us=30 * SECOND), end=35 * SECOND).finding is UNTESTED


def test_a_vote_that_the_run_does_not_see_the_end_of_is_not_tested():
    """It could still be adopted: nothing was shown to be wrong. Once it is over without a result, something is."""
    opened = (
        12 * SECOND,
        MotionOpened("EM", 3, "out", "suspend-office", "EM", "AU", 11 * SECOND, END + 1, (("EM", 1),)),
    )
    found = verdict(proposed(), opened)
    assert (found.finding, found.checks) == (UNTESTED, 0)
    assert found.observed == wording("observed.observed:decision.open", end="10 min", closes_at="10 min")
    over = (12 * SECOND, MotionOpened("EM", 3, "out", "suspend-office", "EM", "AU", 11 * SECOND, END - 1, (("EM", 1),)))
    assert verdict(proposed(), over).finding is BROKEN
    assert verdict(proposed(), opened, expectation=wanted(within_us=30 * SECOND)).finding is BROKEN


def test_a_motion_that_no_office_took_in_is_judged_by_how_long_its_vote_lasts():
    assert verdict(proposed(), voting_period=10 * MINUTE).finding is UNTESTED
    assert verdict(proposed(), voting_period=9 * MINUTE).finding is BROKEN


def test_what_was_never_proposed_or_was_cut_short_is_not_tested():
    assert verdict().finding is UNTESTED
    assert verdict(proposed(), expectation=wanted(after="cut")).finding is UNTESTED
    assert verdict(proposed(), why="interrupted").finding is UNTESTED
    assert verdict(proposed(), decided(20), why="interrupted").finding is HOLDS
