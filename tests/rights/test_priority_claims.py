"""Which application gives priority, and to whom, under the law of real offices."""

import pytest

import ipchain
from ipchain.analysis.checkers.verdict import Finding
from ipchain.rights.prosecution import priority
from ipchain.scenario.loader import parse
from ipchain.simulator.runner import run
from tests.support.rights.office_stories import (
    answer_of,
    claiming,
    grounds_of,
    holds,
    law_with,
    list_alarms,
    sale,
    text_of,
)
from tests.support.rights.rights_stories import act, filed
from tests.support.wording.sentences import pattern, wording

# ---- the first application -----------------------------------------------------------------------


def test_a_second_application_gives_priority_only_for_the_classes_that_it_adds():
    steps = [filed(classes="[9]"), "jump: 2026-03-03", filed("CH", "second"), "jump: 2026-08-04"]
    holds("DE, CH, EM", [*steps, claiming("second")], "priority_date: {right: n, day: 2026-03-03}")
    holds("DE, CH, EM", [*steps, claiming("second", classes="[9]") + " => priority-not-first"])


@pytest.mark.parametrize(
    ("between", "second", "reason"),
    [
        ([act("surrender", office="US")], {}, ""),
        ([act("surrender", office="US")], {"office": "GB"}, " => priority-not-first"),
        ([], {}, " => priority-not-first"),
        ([], {"owner": "b"}, ""),
    ],
    ids=["withdrawn in the same country", "withdrawn in another", "still pending", "of another applicant"],
)
def test_an_application_that_left_no_rights_does_not_count_as_the_first(between, second, reason):
    again = filed(**{"office": "US", "right": "second", "kind": "patent", **second})
    claim = claiming("second", "EP", kind="patent", owner=second.get("owner", "a")) + reason
    holds("US, GB, EP", [filed("US", kind="patent"), *between, "jump: 2026-06-02", again, claim])


# ---- the priority of co-owners -------------------------------------------------------------------

CO_OWNED = [filed("US", kind="patent"), sale("US", "share: 50 %"), "jump: 2026-09-08"]
BUY_OUT = sale("US", "share: 50 %", "from: b, to: a")


def claim(office, more=""):
    return claiming("m", office, kind="patent").removesuffix("}") + f"{more}}}"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("steps", "day"),
    [
        ([claim("GB") + " => priority-of-co-owners", BUY_OUT], "2026-09-08"),
        ([BUY_OUT, claim("GB")], "2026-01-13"),
        ([claim("GB", ", consent: [b]")], "2026-01-13"),
        ([claim("EP")], "2026-01-13"),
    ],
    ids=["assigned afterwards", "assigned before", "with consent", "presumed"],
)
def test_co_owners_hold_the_priority_together(steps, day):
    holds("US, GB, EP", [*CO_OWNED, *steps], f"priority_date: {{right: n, day: {day}}}")


def buy_out(signed, details="share: 50 %", parties="from: b, to: a"):
    return ["jump: 2027-03-09", "id: rest, " + sale("US", f"{details}, signed: {signed}", parties)]


CLAIM_OF_BUYER = [filed("US", owner="b", kind="patent"), "jump: 2026-09-08", claim("GB")]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("steps", "is_unknown"),
    [
        ([*CO_OWNED, claim("GB"), *buy_out("2026-09-08")], True),
        ([*CLAIM_OF_BUYER, *buy_out("2026-05-05", "share: 100 %")], True),
        ([*CO_OWNED, claim("GB"), *buy_out("2026-09-09")], False),
        ([*CO_OWNED, claim("GB"), *buy_out("2026-05-05", "share: 25 %")], False),
        ([*CO_OWNED, claim("GB"), *buy_out("2026-05-05", parties="from: b, to: k")], False),
        ([*CO_OWNED, "jump: 2027-02-02", claim("GB"), *buy_out("2026-05-05")], False),
    ],
    ids=["co-owner", "buyer", "signed afterwards", "part of the share", "to a third party", "late claim"],
)
def test_an_assignment_that_was_signed_before_the_filing_leaves_the_rank_unknown(steps, is_unknown):
    check = "id: rank, priority_date: {right: n, day: 2026-01-13}"
    text = text_of("US, GB", steps, [check], more="\nask: [{priority_date: n}]")
    result = ipchain.run(ipchain.load_text(text), keep_messages=False)
    (question,) = result.answer.questions
    (verdict,) = (verdict for verdict in run(parse(text, "story")[0], measured=False).verdicts if verdict.id == "rank")

    assert (question.value == "unknown") is is_unknown
    assert bool(pattern("law-grounds.signed-before-claim").search(grounds_of(question))) is is_unknown
    assert verdict.finding is (Finding.NOT_TESTED if is_unknown else Finding.DOES_NOT_HOLD)


def test_a_restoration_does_not_cure_the_claim_of_one_co_owner():
    late_claim = ["jump: 2027-02-02", claim("GB") + " => priority-of-co-owners"]
    holds("US, GB", [*CO_OWNED, *late_claim, act("restore", office="GB", right="n") + " => nothing-to-restore"])


@pytest.mark.slow
def test_without_the_rule_on_co_owners_the_rank_is_not_known():
    law = law_with("GB", "registers.patent.priority.co_owners")
    (question,) = answer_of("US, GB", [*CO_OWNED, claim("GB")], "priority_date: n", law=law).questions
    text = text_of(
        "US, GB", [*CO_OWNED, claim("GB")], ["id: rank, priority_date: {right: n, day: 2026-01-13}"], law=law
    )
    (verdict,) = (verdict for verdict in run(parse(text, "story")[0], measured=False).verdicts if verdict.id == "rank")

    assert question.value == "unknown"
    assert wording("answer.point-priority-of-co-owners") in grounds_of(question)
    assert verdict.finding is Finding.NOT_TESTED
    assert "registers.patent.priority.co_owners" in verdict.observed


@pytest.mark.slow
def test_the_second_reading_finds_a_priority_that_one_co_owner_gets_alone(monkeypatch):
    steps = [*CO_OWNED, claim("GB")]
    assert list_alarms("US, GB", steps) == ""
    monkeypatch.setattr(priority, "_lacks_co_owners", lambda *_: None)
    assert "priority-of-co-owners" in list_alarms("US, GB", steps)
