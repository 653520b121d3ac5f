"""Closing votes on an idle ledger, and the answers that a suspended office postpones."""

from datetime import date

import pytest

from ipchain.consensus.core import NOTHING, Observe, Persist, SetTimer
from ipchain.foundation.names import HOUR, SECOND
from ipchain.foundation.trace import BallotTaken, DecisionEnacted, MotionDecided, MotionOpened
from ipchain.governance.constitution import Constitution
from ipchain.governance.electorate import Rule
from ipchain.governance.motions import Ballot, CloseVote, Motion, Notice, ReadmitOffice, SuspendOffice
from ipchain.governance.periods import MEAN_MONTH_US, NO_DATES
from ipchain.office.messages import SubmissionRecord
from ipchain.office.obligations import CLOSE_TIMER, CLOSE_TURN_US
from ipchain.office.office import REVIEW_TIMER
from ipchain.office.state import encode_request
from tests.support.office.office_harness import (
    DAY,
    OFFICES,
    A,
    B,
    C,
    OfficeHarness,
    batch,
    extension,
    filing,
    of_kind,
)

OUT = Motion("out", SuspendOffice(C), 20 * SECOND)
TIMER = CLOSE_TIMER + "out"


def records(effects):
    return [effect.record for effect in of_kind(effects, Persist)]


def handed_in(effects):
    return [record.entry for record in records(effects) if isinstance(record, SubmissionRecord)]


def timers(effects, prefix=CLOSE_TIMER):
    return [(one.timer, one.after_us) for one in of_kind(effects, SetTimer) if one.timer.startswith(prefix)]


def told(effects, *kinds):
    return [effect.event for effect in of_kind(effects, Observe) if type(effect.event) in kinds]


def propose(harness, at=40, motion=OUT, by=A):
    return harness.decide(batch(harness.signed(by, 1, motion), at=at))


def vote_for_out(harness):
    return [harness.signed(office, 2 if office == A else 1, Ballot("out", "yes")) for office in OFFICES]


def is_closing(entry):
    return (entry.content.kind, entry.content.payload) == encode_request(CloseVote("out"))


# ---- turns --------------------------------------------------------------------------------------


@pytest.mark.parametrize(("me", "turn"), [(B, 0), (C, 1), (A, 2)])
def test_the_proposer_closes_at_the_end_and_the_others_one_after_the_other(me, turn):
    effects = propose(OfficeHarness(me=me), by=B)

    assert timers(effects) == [(TIMER, 20 * SECOND + turn * CLOSE_TURN_US)]


def test_who_is_no_member_closes_nothing():
    assert timers(propose(OfficeHarness(me=C, constitution=Constitution((A, B))))) == []


def test_the_closing_is_submitted_when_the_time_is_over_and_looked_after():
    harness = OfficeHarness()
    propose(harness)
    effects = list(harness.office.timeout(21 * SECOND, TIMER))
    (entry,) = handed_in(effects)

    assert is_closing(entry)
    assert entry.content.reference == "close/out/1"
    assert timers(effects) == [(TIMER, CLOSE_TURN_US)]


def test_a_deployed_office_wakes_the_ledger_for_a_notice_also_after_a_restart():
    """Its ledger time counts from 1970, so a month from 31 January ends with February."""
    noon = NO_DATES.find_start_of(date(2027, 1, 31)) + 12 * HOUR
    due_at = NO_DATES.find_start_of(date(2027, 3, 1))
    harness = OfficeHarness(me=B, constitution=Constitution(OFFICES, default=Rule(notice_us=MEAN_MONTH_US)))

    effects = harness.decide(batch(harness.signed(A, 1, Notice("out")), at=noon), now=noon)
    assert timers(effects) == [(TIMER, due_at - noon + CLOSE_TURN_US)]
    assert timers(harness.reopen(records(effects)).office.start(due_at - HOUR)) == [(TIMER, HOUR + CLOSE_TURN_US)]

    (closing,) = handed_in(harness.office.timeout(due_at, TIMER))
    (enactment,) = told(harness.decide(batch(closing, at=due_at), now=due_at), DecisionEnacted)
    assert (enactment.kind, enactment.concerns) == ("expel-office", A)
    assert harness.office.timeout(due_at + HOUR, TIMER) == NOTHING


def test_closings_that_come_too_early_are_repeated_ever_more_rarely():
    harness = OfficeHarness()
    propose(harness)
    waits_s = []
    for attempt in range(6):
        effects = list(harness.office.timeout((21 + attempt) * SECOND, TIMER))
        waits_s += [after_us // SECOND for _, after_us in timers(effects)]
        harness.decide(batch(*handed_in(effects), at=41 + attempt))

    assert waits_s == [5, 10, 20, 40, 60, 60]


def test_a_vote_that_opened_while_ledger_time_was_ahead_is_not_closed_before_its_deadline():
    harness = OfficeHarness()
    propose(harness, at=100 * SECOND)
    effects = list(harness.office.timeout(21 * SECOND, TIMER))

    assert handed_in(effects) == []
    assert timers(effects) == [(TIMER, 99 * SECOND)]


def test_a_closing_that_is_on_its_way_is_not_submitted_again():
    harness = OfficeHarness()
    propose(harness)
    harness.office.timeout(21 * SECOND, TIMER)
    effects = harness.office.timeout(26 * SECOND, TIMER)

    assert handed_in(effects) == []
    assert timers(effects) == [(TIMER, CLOSE_TURN_US)]


def test_a_closing_that_came_too_early_is_followed_by_another():
    """A clock that ran ahead: the block with the closing has a time before the end of the vote."""
    harness = OfficeHarness()
    propose(harness, by=B)
    (early,) = handed_in(harness.office.timeout(21 * SECOND, TIMER))
    (refused,) = [one.event for one in of_kind(harness.decide(batch(early, at=50)), Observe)][1:]
    assert refused.reason == "still-open"
    (again,) = handed_in(harness.office.timeout(26 * SECOND, TIMER))

    assert again.content.reference == "close/out/2"
    (decided,) = told(harness.decide(batch(again, at=26 * SECOND)), MotionDecided)
    assert (decided.outcome, decided.ended) == ("lapsed", "time")
    assert harness.office.timeout(31 * SECOND, TIMER) == NOTHING


def test_a_vote_that_is_decided_needs_no_closing():
    harness = OfficeHarness()
    propose(harness)
    harness.decide(batch(*vote_for_out(harness)))

    assert harness.office.timeout(21 * SECOND, TIMER) == NOTHING


def test_any_block_after_the_end_spares_the_closing():
    harness = OfficeHarness()
    propose(harness)
    (decided,) = told(harness.decide(batch(at=21 * SECOND)), MotionDecided)

    assert decided.decided_at == 20 * SECOND + 40
    assert harness.office.timeout(21 * SECOND, TIMER) == NOTHING


# ---- crashes ------------------------------------------------------------------------------------


@pytest.mark.parametrize(("now", "after_us"), [(5 * SECOND, 15 * SECOND + 40), (60 * SECOND, 0)])
def test_after_a_crash_an_open_vote_is_still_ended(now, after_us):
    harness = OfficeHarness()
    kept = records(propose(harness))
    harness.reopen(kept)

    assert timers(harness.office.start(now)) == [(TIMER, after_us)]


def test_a_closing_that_survived_a_crash_is_offered_again_and_not_written_again():
    harness = OfficeHarness()
    kept = records(propose(harness))
    kept += records(harness.office.timeout(21 * SECOND, TIMER))
    harness.reopen(kept)
    harness.office.start(30 * SECOND)

    assert harness.office.count_pending_entries() == 1
    assert handed_in(harness.office.timeout(30 * SECOND, TIMER)) == []


def test_after_a_crash_a_decided_vote_needs_nothing():
    harness = OfficeHarness()
    kept = records(propose(harness)) + records(harness.decide(batch(at=21 * SECOND)))

    assert timers(harness.reopen(kept).office.start(30 * SECOND)) == []


def test_a_crash_in_the_middle_of_a_vote_loses_no_ballot():
    harness = OfficeHarness()
    kept = records(propose(harness)) + records(harness.decide(batch(harness.signed(B, 1, Ballot("out", "yes")))))
    harness.reopen(kept)
    (decided,) = told(harness.decide(batch(harness.signed(C, 1, Ballot("out", "yes")))), MotionDecided)

    assert decided.outcome == "adopted"


# ---- what is told -------------------------------------------------------------------------------


def test_every_happening_is_an_event_after_the_entries_of_its_block():
    harness = OfficeHarness(me=B)
    opened = told(propose(harness), MotionOpened)
    effects = harness.decide(batch(*vote_for_out(harness)))
    kinds = [type(one.event).__name__ for one in of_kind(effects, Observe)]

    assert opened == [
        MotionOpened(B, 1, "out", "suspend-office", A, C, 40, 40 + 20 * SECOND, tuple((one, 1) for one in OFFICES))
    ]
    assert kinds == [
        "BlockCommitted", *["EntryExecuted"] * 3, "BallotTaken", "BallotTaken", "MotionDecided", "BallotTaken",
        "DecisionEnacted",
    ]  # fmt: skip
    assert told(effects, BallotTaken)[0] == BallotTaken(B, 2, "out", A, "yes")
    assert told(effects, DecisionEnacted) == [DecisionEnacted(B, 3, "out", "suspend-office", C)]


# ---- suspended offices --------------------------------------------------------------------------


def decide(harness, motion, first, ballot_number):
    return harness.decide(
        batch(
            harness.signed(A, first, motion),
            *(
                harness.signed(office, first + 1 if office == A else ballot_number, Ballot(motion.name, "yes"))
                for office in OFFICES
            ),
        )
    )


def test_a_suspended_office_answers_an_extension_when_it_is_readmitted():
    harness = OfficeHarness(me=C, review_us=7)
    decide(harness, OUT, 1, 1)
    harness.decide(batch(harness.signed(A, 3, filing())))
    ((timer, _),) = timers(harness.decide(batch(harness.signed(A, 4, extension(to=(C,))))), REVIEW_TIMER)
    assert harness.office.timeout(60, timer) == NOTHING

    assert timers(decide(harness, Motion("back", ReadmitOffice(C)), 5, 2), REVIEW_TIMER) == [(timer, 7)]
    (answer,) = handed_in(harness.office.timeout(90, timer))
    assert answer.content.kind == "answer"
    assert harness.office.timeout(95, timer) == NOTHING


def test_who_is_readmitted_concerns_nobody_else():
    harness = OfficeHarness(me=B)
    decide(harness, OUT, 1, 1)

    assert timers(decide(harness, Motion("back", ReadmitOffice(C)), 3, 2), REVIEW_TIMER) == []


def test_a_suspended_office_still_certifies():
    harness = OfficeHarness(me=C)
    harness.decide(batch(harness.signed(A, 1, filing())))
    decide(harness, OUT, 2, 1)

    assert harness.office.certifier.certify("mark", DAY) is not None
