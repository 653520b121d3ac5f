from ipchain.analysis.checkers.expectations.eventually import EventuallyChecker
from ipchain.analysis.checkers.verdict import Finding
from ipchain.analysis.metrics.metric import Folds
from ipchain.foundation.names import SECOND
from ipchain.foundation.trace import FaultBegan, LeaderChosen, OfficePaused, OfficeResumed, OfficeStopped, SteppedDown
from ipchain.scenario.sections.expectations import Eventually, Expectation
from tests.support.checkers.made_events import (
    AURORA,
    OFFICES,
    block,
    ended,
    executed,
    fault,
    filing,
    started,
    step,
    watch,
)
from tests.support.wording.sentences import wording

HOLDS, BROKEN, UNTESTED = Finding.HOLDS, Finding.DOES_NOT_HOLD, Finding.NOT_TESTED


def judged(records, what, *, entry="", offices=OFFICES, end=600, why="completed", **when):
    check = Eventually(what, offices, entry)
    checker = EventuallyChecker(Expectation("it", "eventually", check, "must", "", "", "", 1, **when))
    watch(checker, [*records, ended(end, why)])
    return checker.evaluate(end * SECOND)


def blocks(*placed):
    return [(at * SECOND, block(office, height)) for at, office, height in placed]


FIRST = blocks((1, "AU", 1), (1, "EM", 1), (1, "RU", 1))
CUT = [*FIRST, *fault("cut", 100, 200), *blocks((150, "EM", 2), (150, "RU", 2))]


class TestObservation:
    FOR_GOOD = ((570 * SECOND, FaultBegan("cut", "partition", ("AU",))),)

    def test_an_office_that_is_cut_off_for_good_and_ends_behind_does_not_pass(self):
        for at in (580, 599):
            found = judged([*FIRST, *self.FOR_GOOD, *blocks((at, "EM", 2), (at, "RU", 2))], "converged")
            assert (found.finding, found.observed.key) == (UNTESTED, "eventually.behind")

    def test_the_connected_offices_pass_with_a_block_in_transit(self):
        later = blocks((580, "EM", 2), (580, "RU", 2), (599, "EM", 3))
        assert judged([*FIRST, *self.FOR_GOOD, *later], "converged", offices=("EM", "RU")).finding is HOLDS

    def test_a_block_in_transit_may_take_as_long_as_is_usual_in_the_run(self):
        last = blocks((590, "EM", 3), (590, "RU", 3))
        for arrival, finding in ((101, UNTESTED), (108, HOLDS)):
            earlier = blocks((100, "EM", 2), (100, "RU", 2), (arrival, "AU", 2))
            assert judged([*FIRST, *earlier, *last], "converged").finding is finding

    def test_an_office_that_is_down_throughout_is_not_observed(self):
        found = judged([*FIRST, *self.FOR_GOOD, (570 * SECOND, OfficeStopped("AU", 0))], "converged")
        assert (found.finding, found.observed.key) == (UNTESTED, "eventually.down")

    def test_a_leader_from_before_a_permanent_fault_must_last_to_the_end(self):
        records = [(SECOND, LeaderChosen("EM", 1)), *self.FOR_GOOD]
        assert judged(records, "leader").finding is HOLDS
        assert judged([*records, (575 * SECOND, SteppedDown("EM", 1, "no-quorum"))], "leader").finding is BROKEN

    def test_the_end_of_a_permanent_fault_opens_no_window(self):
        found = judged([*FIRST, *self.FOR_GOOD], "converged", after="cut")
        assert (found.finding, found.observed.key) == (UNTESTED, "never-ended")


class TestSameLedger:
    def test_offices_that_agree_in_time_hold_with_the_time_it_took(self):
        found = judged([*CUT, *blocks((220, "AU", 2))], "converged", after="cut", within_us=30 * SECOND)
        assert found.finding is HOLDS
        assert found.observed == wording(
            "observed.observed:eventually.converged", took="20 s", allowed=wording("observed.allowed", within="30 s")
        )

    def test_too_late_is_flagged_at_the_bound_with_the_office_that_was_last(self):
        found = judged([*CUT, *blocks((241, "AU", 2))], "converged", after="cut", within_us=30 * SECOND)
        assert (found.finding, found.first_bad_at, found.offices) == (BROKEN, 230 * SECOND, ("AU",))
        assert found.observed == wording(
            "observed.observed:eventually.converged", took="41 s", allowed=wording("observed.allowed", within="30 s")
        )

    def test_an_office_that_never_agrees_is_flagged_and_not_tested_while_there_is_time(self):
        assert judged(CUT, "converged", after="cut").offices == ("AU",)
        assert judged(CUT, "converged", after="cut", within_us=30 * SECOND).finding is BROKEN
        assert judged(CUT, "converged", after="cut", within_us=30 * SECOND, end=220).finding is UNTESTED

    def test_blocks_made_final_meanwhile_are_not_waited_for(self):
        records = [*CUT, *blocks((210, "EM", 3), (220, "AU", 2), (235, "AU", 3), (235, "RU", 3))]
        assert judged(records, "converged", after="cut", within_us=30 * SECOND).finding is HOLDS

    def test_different_blocks_are_flagged_however_high_they_are(self):
        records = [*CUT, (220 * SECOND, block("AU", 2, name="fork"))]
        found = judged(records, "converged", after="cut", within_us=30 * SECOND)
        assert (found.finding, found.first_bad_at) == (BROKEN, 220 * SECOND)

    def test_other_offices_are_not_looked_at(self):
        assert judged(CUT, "converged", offices=("EM", "RU"), after="cut").finding is HOLDS

    def test_without_after_it_begins_when_the_last_fault_ended(self):
        assert judged([*CUT, *blocks((220, "AU", 2))], "converged").observed == "converged after 20 s"
        assert judged(FIRST, "converged").observed == "converged after 1 s"

    def test_an_empty_ledger_or_a_fault_that_never_came_is_no_test(self):
        assert judged([], "converged").finding is UNTESTED
        assert judged(FIRST, "converged", after="cut").observed == "cut never happened"

    def test_what_an_office_brings_back_from_its_disk_counts(self):
        records = [*CUT, (210 * SECOND, started("AU", 2, again=True))]
        assert judged(records, "converged", after="cut", within_us=30 * SECOND).finding is HOLDS


class TestEntry:
    def entry(self, at, outcome="committed"):
        act = executed(filing(), AURORA, height=2, reference="sale", outcome=outcome)
        return [*FIRST, *step("sale", 140, None), (at * SECOND, act), *blocks((150, "EM", 2), (150, "RU", 2))]

    def test_it_holds_when_the_last_office_has_it(self):
        records = [*self.entry(150), *blocks((170, "AU", 2))]
        found = judged(records, "entry", entry="sale", within_us=30 * SECOND)
        assert (found.finding, found.observed) == (
            HOLDS,
            wording(
                "observed.observed:eventually.entry", took="30 s", allowed=wording("observed.allowed", within="30 s")
            ),
        )
        assert judged(records, "entry", entry="sale", within_us=29 * SECOND).first_bad_at == 169 * SECOND

    def test_an_office_without_it_is_flagged(self):
        assert judged(self.entry(150), "entry", entry="sale").offices == ("AU",)

    def test_a_refused_entry_is_flagged_at_once(self):
        found = judged(self.entry(150, "refused"), "entry", entry="sale")
        assert (found.finding, found.first_bad_at) == (BROKEN, 150 * SECOND)

    def test_a_step_that_never_came_is_no_test(self):
        assert judged(FIRST, "entry", entry="sale").finding is UNTESTED

    def test_an_entry_that_was_asked_for_and_never_came_is_flagged(self):
        assert judged([*FIRST, *step("sale", 140, None)], "entry", entry="sale").finding is BROKEN


class TestLeader:
    CHOSEN = ((2 * SECOND, LeaderChosen("EM", 1)),)

    def test_a_leader_that_leads_on_holds_at_once(self):
        found = judged([*self.CHOSEN, *fault("cut", 10, 20)], "leader", after="cut")
        assert (found.finding, found.observed) == (
            HOLDS,
            wording("observed.observed:eventually.leader", took="0 s", allowed=""),
        )

    def test_after_a_leader_was_hit_another_must_come(self):
        crash = fault("crash", 10, 60, "crash", ("EM",))
        gone = (10 * SECOND, OfficeStopped("EM", 0))
        when = {"after": "crash", "after_edge": "starts", "within_us": 5 * SECOND}
        new = (13 * SECOND, LeaderChosen("RU", 2))
        assert judged([*self.CHOSEN, *crash, gone, new], "leader", **when).observed == wording(
            "observed.observed:eventually.leader", took="3 s", allowed=wording("observed.allowed", within="5 s")
        )
        assert judged([*self.CHOSEN, *crash, gone], "leader", **when).first_bad_at == 15 * SECOND
        assert judged([*self.CHOSEN, *crash], "leader", **when).finding is BROKEN

    def test_a_leader_whose_followers_were_hit_has_to_lead_on(self):
        crash = fault("crash", 10, 60, "crash", ("RU", "AU"))
        when = {"after": "crash", "after_edge": "starts", "within_us": 5 * SECOND}
        alone, turn = ((11 * SECOND, SteppedDown("EM", 1, why)) for why in ("no-quorum", "turn over"))
        found = judged([*self.CHOSEN, *crash, alone], "leader", **when)
        assert (found.finding, found.observed) == (
            BROKEN,
            wording("observed.observed:eventually.nobody-leads", end="10 min"),
        )
        new = (14 * SECOND, LeaderChosen("AU", 2))
        assert judged([*self.CHOSEN, *crash, alone, new], "leader", **when).observed.startswith(
            wording("observed.observed:eventually.leader", took="4 s", allowed="")
        )
        assert judged([*self.CHOSEN, *crash, turn], "leader", **when).finding is HOLDS
        late = (16 * SECOND, SteppedDown("EM", 1, "no-quorum"))
        assert judged([*self.CHOSEN, *crash, late], "leader", **when).finding is HOLDS
        assert judged([*self.CHOSEN, *crash, late], "leader", after="crash", after_edge="starts").finding is HOLDS

    def test_only_the_named_office_counts(self):
        assert judged(self.CHOSEN, "leader", offices=("RU",)).finding is BROKEN
        assert judged(self.CHOSEN, "leader", offices=("EM",)).finding is HOLDS

    def test_one_that_stepped_down_or_is_paused_does_not_lead(self):
        cut = fault("cut", 10, 20)
        down = (5 * SECOND, SteppedDown("EM", 1, "quorum-lost"))
        assert judged([*self.CHOSEN, down, *cut], "leader", after="cut").finding is BROKEN
        frozen, goes_on = (5 * SECOND, OfficePaused("EM")), (25 * SECOND, OfficeResumed("EM", 0))
        assert judged([*self.CHOSEN, frozen, *cut], "leader", after="cut").finding is BROKEN
        assert judged([*self.CHOSEN, frozen, *cut, goes_on], "leader", after="cut").observed == wording(
            "observed.observed:eventually.leader", took="5 s", allowed=""
        )

    def test_a_choice_for_an_older_round_is_no_choice(self):
        records = [*self.CHOSEN, (3 * SECOND, LeaderChosen("RU", 0))]
        assert judged(records, "leader", offices=("RU",)).finding is BROKEN

    def test_a_run_cut_short_before_a_leader_came_is_no_test(self):
        assert judged([], "leader", why="interrupted").finding is UNTESTED


class TestItMustLast:
    AGREED = (*CUT, *blocks((201, "AU", 2)))
    LOST = (*AGREED, (202 * SECOND, started("AU", 1, again=True)))

    def converged(self, *records):
        return judged(records, "converged", after="cut", within_us=30 * SECOND)

    def test_blocks_that_a_restart_loses_count_from_when_they_are_back(self):
        assert (self.converged(*self.LOST).finding, self.converged(*self.LOST).offices) == (BROKEN, ("AU",))
        assert self.converged(*self.LOST, *blocks((220, "AU", 2))).observed.arguments["took"] == 20 * SECOND
        assert self.converged(*self.LOST, *blocks((240, "AU", 2))).finding is BROKEN

    def test_an_office_that_stops_following_is_flagged(self):
        found = self.converged(*self.AGREED, *blocks((300, "EM", 3), (300, "RU", 3)))
        assert (found.finding, found.offices) == (BROKEN, ("AU",))
        assert self.converged(*self.AGREED, *blocks((599, "EM", 3))).finding is HOLDS

    def test_what_a_later_fault_does_is_not_held_against_it(self):
        later = (*fault("disk", 300, 310), (310 * SECOND, started("AU", 1, again=True)), *blocks((320, "EM", 3)))
        assert self.converged(*self.AGREED, *later).finding is HOLDS

    def test_a_leader_that_steps_down_at_once_does_not_count(self):
        brief = [(5 * SECOND, LeaderChosen("AU", 1)), (6 * SECOND, SteppedDown("AU", 1, "no-quorum"))]
        assert judged(brief, "leader", within_us=30 * SECOND).finding is BROKEN
        assert judged(brief, "leader").finding is BROKEN
        assert judged([*brief, (9 * SECOND, LeaderChosen("EM", 2))], "leader", within_us=30 * SECOND).finding is HOLDS


def test_checks_that_share_a_run_see_only_the_forks_among_their_own_offices():
    folds = Folds()
    both, others = (
        EventuallyChecker(
            Expectation("it", "eventually", Eventually("converged", at, ""), "must", "", "", "", 1), folds
        )
        for at in (("AU", "EM"), ("EM", "RU"))
    )
    assert both.evaluate(0).finding is UNTESTED
    folds.show([(SECOND, block("AU", 1, name="other")), *FIRST[1:], ended(600)])
    assert [one.evaluate(600 * SECOND).finding for one in (both, others)] == [BROKEN, HOLDS]
