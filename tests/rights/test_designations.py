"""Extensions by treaty: who is entitled to one, when it can be opposed, and why one is missing."""

import pytest

from ipchain.rights.office_law.law import KindLaw
from tests.support.rights.office_stories import (
    answer_of,
    at_end,
    grounds_of,
    holds,
    law_with,
    list_alarms,
)
from tests.support.rights.rights_stories import act, filed

# ---- international registrations -----------------------------------------------------------------


@pytest.mark.parametrize(("buyer", "reason"), [("b", ""), ("v", " => not-entitled")])
def test_a_buyer_of_a_designation_needs_a_link_to_a_member(buyer, reason):
    holds("DE, CH", [filed(), act("extend", "to: [CH]"), act("assign", f"from: a, to: {buyer}") + reason])


def test_anybody_may_buy_a_national_part():
    holds("DE, CH", [filed(), act("extend", "to: [CH]"), act("assign", "from: a, to: v, territory: [DE]")])


def test_an_owner_outside_the_treaty_files_directly_and_cannot_name_the_route():
    steps = [filed(owner="v"), act("extend", "to: [CH], route: madrid") + " => not-entitled"]
    steps += [act("extend", "to: [CH]"), act("surrender")]
    holds("DE, CH", steps, at_end("status: registered, at_offices: [CH]"))


def test_a_hague_design_rests_on_no_national_one():
    steps = [filed("CH", kind="design"), "jump: 100 days", act("extend", "to: [EM]", "CH")]
    steps += ["received_on: 2026-04-22, " + act("surrender", office="CH")]
    holds("CH, EM", steps, at_end("status: registered, at_offices: [EM]"))


# ---- a designation's own opposition period -------------------------------------------------------

OPPOSED_EARLY = [filed("GB"), act("extend", "to: [CN]", "GB"), act("oppose", "by: b", "CN")]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("office", "too_early", "first_day", "last_day", "too_late"),
    [
        ("EM", "2026-02-13", "2026-02-14", "2026-05-13", "2026-05-14"),
        ("DE", "2026-01-31", "2026-02-01", "2026-04-30", "2026-05-01"),
        ("CH", "2026-01-31", "2026-02-01", "2026-05-01", "2026-05-02"),
        ("CN", "2026-01-31", "2026-02-01", "2026-05-01", "2026-05-02"),
    ],
)
def test_a_designation_is_opposed_within_its_own_period(office, too_early, first_day, last_day, too_late):
    steps = [
        filed("GB"),
        act("extend", f"to: [{office}]", "GB"),
        f"jump: {too_early}",
        act("oppose", "by: b", office) + " => window-not-open",
        f"jump: {first_day}",
        act("oppose", "by: b", office),
        f"jump: {last_day}",
        act("oppose", "by: k", office),
        f"jump: {too_late}",
        act("oppose", "by: v", office) + " => window-closed",
    ]
    holds(f"GB, {office}", steps, law=law_with(office, "madrid.early_opposition", "refused"))


@pytest.mark.sampled(5)
@pytest.mark.parametrize(("office", "is_noted"), [("EM", False), ("DE", True)])
def test_a_premature_opposition_is_held_or_taken_with_a_note(office, is_noted):
    steps = [filed("GB"), act("extend", f"to: [{office}]", "GB"), act("oppose", "by: b", office)]
    answer = answer_of(f"GB, {office}", steps)

    assert "refused" not in answer.steps[-1].became.en
    assert any("before the period opens" in remark.en for remark in answer.remarks) is is_noted


def test_a_direct_filing_keeps_the_ordinary_period():
    steps = [filed("GB"), act("extend", "to: [EM], route: direct", "GB"), act("oppose", "by: b", "EM")]
    holds("GB, EM", [*steps, "jump: 2026-04-14", act("oppose", "by: k", "EM") + " => window-closed"])


@pytest.mark.slow
def test_a_premature_opposition_is_told_the_first_and_the_last_day():
    line = answer_of("GB, CN", OPPOSED_EARLY).steps[-1].became.en
    assert all(text in line for text in ("Arts. 12, 45", "earliest date: 1 February 2026", "deadline: 1 May 2026")), (
        line
    )


@pytest.mark.slow
def test_the_second_reading_finds_a_premature_opposition_that_is_taken(monkeypatch):
    assert list_alarms("GB, CN", OPPOSED_EARLY) == ""
    monkeypatch.setattr(KindLaw, "for_route", lambda law, _: law)
    assert "window-not-open" in list_alarms("GB, CN", OPPOSED_EARLY)


# ---- an extension that never arrived -------------------------------------------------------------


@pytest.mark.slow
@pytest.mark.parametrize(
    ("question", "last_day"),
    [
        ("status: {right: m, at_office: GB}", "14 August 2028"),
        ("priority_date: {right: m, at_office: US}", "13 July 2028"),
        ("owner: {right: m, at_office: GB}", "14 August 2028"),
    ],
)
def test_a_missed_national_phase_is_the_ground_with_the_last_day_of_that_office(question, last_day):
    steps = [filed("DE", kind="patent"), "jump: 2028-12-01", act("extend", "to: [GB, US]", "DE")]
    (reply,) = answer_of("DE, GB, US", steps, question).questions
    assert "PCT Art. 22" in grounds_of(reply)
    assert f"deadline: {last_day}" in grounds_of(reply)


def test_any_refused_extension_is_the_ground():
    steps = [filed("DE"), act("surrender", office="DE"), act("extend", "to: [GB]", "DE")]
    (reply,) = answer_of("DE, GB", steps, "status: {right: m, at_office: GB}").questions
    assert "refused" in reply.because[0].en
