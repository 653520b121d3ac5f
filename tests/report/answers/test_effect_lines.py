"""A line on an act's effect gives only days on which it had effect, and says which effect is open."""

import pytest

from ipchain.report.answers.compose import build_answer
from ipchain.report.answers.effects import describe_unexpected_effects
from tests.support.answers.filing_steps import LATER, act, file_at
from tests.support.answers.step_runs import ASSIGNMENT, FILING, ask, run_steps
from tests.support.report.terminal_text import format_screen
from tests.support.wording.sentences import any_pattern, pattern, wording

pytestmark = pytest.mark.slow

TO_BOB = {"from": "ann", "to": "bob"}
PLEDGE = act("pledge", "DE", **TO_BOB)
DESIGNATION = act("extend", "DE", to=["US"])
SURRENDER = act("surrender", "DE", consent=["bob"])


def describe_line(facts, step):
    (clause,) = describe_unexpected_effects(facts, facts.steps[step])
    return clause.localize()


@pytest.mark.parametrize(
    ("steps", "step"),
    [
        ([LATER, PLEDGE, SURRENDER], "pledge"),
        ([LATER, PLEDGE, act("discharge", "DE", by="bob")], "pledge"),
        ([LATER, act("license", "DE", territory=["DE"], exclusive=True, **TO_BOB), SURRENDER], "license"),
        ([DESIGNATION, LATER, act("surrender", "DE")], "extend"),
    ],
    ids=["pledge", "discharged pledge", "licence", "designation that was never protected"],
)
def test_an_act_without_effect_on_the_day_before_its_end_has_no_last_day(steps, step):
    line = describe_line(run_steps(FILING, *steps, offices=["DE", "US"]), step)
    assert "last day" not in line.en
    assert "12 March 2026" in line.en
    assert "最后一日" not in line.zh


@pytest.mark.parametrize("slots", [{"of": "extend"}, {"of": "extend", "at_office": "US"}])
def test_an_answer_does_not_suggest_that_a_designation_that_ended_was_ever_protected(slots):
    facts = run_steps(FILING, DESIGNATION, LATER, act("surrender", "DE"), offices=["DE", "US"])
    reply = ask(facts, legal_effect=slots)
    assert reply.value == {"US": "ended"}
    for language in ("en", "zh"):
        effective = wording("ask.protective", language)
        keys = ("ask.full-effect-never-protected", "ask.full-where-never-protected")
        assert any(
            pattern(key, language, effective=effective).search(reply.answer.in_language(language)) for key in keys
        )


def test_an_assignment_has_no_last_day_where_it_was_never_recorded():
    steps = (act("extend", "DE", to=["JP"]), {"jump": "2 years"}, ASSIGNMENT, LATER, act("surrender", "DE"))
    facts = run_steps(FILING, *steps)
    lines = [clause.localize().en for clause in describe_unexpected_effects(facts, facts.steps["sale"])]
    assert {("Japan" in line, "last day" in line) for line in lines} == {(True, False), (False, True)}


def test_a_pledge_that_had_effect_keeps_its_last_day():
    assert "last day: 11 March 2026" in describe_line(run_steps(FILING, PLEDGE, LATER, SURRENDER), "pledge").en


def test_an_international_registration_that_ceased_on_its_first_day_has_no_last_day():
    steps = (DESIGNATION, act("surrender", "DE"), act("renew", "IB"))
    reply = ask(run_steps(FILING, *steps, offices=["DE", "US", "IB"]), outcome="renew")
    assert not any("1 March 2026" in text.en for text in (reply.answer, *reply.because))


def test_a_patent_that_is_surrendered_on_the_day_of_its_grant_has_no_last_day():
    facts = run_steps(file_at("DE", "patent"), LATER, act("grant", "DE"), act("surrender", "DE"))
    assert facts.requests.get_step_outcome("surrender") == "committed"
    assert not any("last day" in ground.en for ground in ask(facts, status="nova").because)


def test_only_the_effect_against_third_parties_is_open_while_the_time_to_record_runs():
    facts = run_steps(FILING, DESIGNATION, ASSIGNMENT, offices=["DE", "US"])
    line = describe_line(facts, "sale")
    assert pattern("law.line-time-to-record-runs", places="the United States").search(line.en)
    assert pattern("law.line-time-to-record-runs", "zh").search(line.zh)


@pytest.mark.parametrize(("steps", "count"), [([], 1), ([act("grant", "JP")], 0)], ids=["pending", "granted"])
def test_an_answer_on_a_licence_says_once_that_the_patent_is_still_an_application(steps, count):
    licence = act("license", "JP", territory=["JP"], exclusive=True, **TO_BOB)
    facts = run_steps(
        file_at("JP", "patent"), *steps, licence, act("assign", "JP", **TO_BOB), ask={"legal_effect": "license"}
    )
    keys = ("answer.still-application", "answer.awaits-grant", "ask.full-not-yet")
    assert len(any_pattern(keys).findall(format_screen(build_answer(facts)))) == count

    reply = ask(facts, legal_effect="license")
    assert reply.value == {"JP": "in-effect"}
    assert sum(bool(any_pattern(keys, "zh").search(ground.zh)) for ground in reply.because) == count
