"""Answers state the exception for third parties with notice, and say why a what-if on notice changes nothing."""

import pytest

from ipchain.report.answers.asking import answer_question, build_question
from tests.support.answers.rival_dealings import MONTH, assign, find_falsehoods, license_to_cleo, run_dealings
from tests.support.answers.step_runs import EXTENSION, FILING, ask, run_steps
from tests.support.wording.sentences import pattern, wording

pytestmark = pytest.mark.slow

SIGNED_EARLIER = {"territory": ["GB"], "signed": "2027-01-04"}


def state_what_if(facts, kind, subject, change):
    (cause,) = answer_question(facts, build_question(facts.scenario, kind, subject, {}, [change])).but_for
    return cause.said.en


def test_the_headline_states_the_exception_only_where_the_law_has_it():
    facts = run_dealings(license_to_cleo())
    assert find_falsehoods(facts, legal_effect="licence") == []

    answered = ask(facts, legal_effect="licence")
    with_notice = wording("ask.full-where-with-notice", offices="in the United Kingdom", subject=wording("ask.it"))
    between_parties = wording("ask.full-where-between-parties", offices="in Japan", subject=wording("ask.it"))
    assert answered.answer.en.endswith(f"{with_notice}; {between_parties}.")
    assert answered.validity["GB"] == answered.validity["JP"] == "between-parties"

    at_office = ask(facts, legal_effect={"of": "licence", "at_office": "GB"})
    assert pattern("answer.sentence", clause=pattern("ask.full-effect-with-notice")).fullmatch(at_office.answer.en)


def test_the_exception_follows_the_office_file():
    facts = run_dealings(license_to_cleo(), assume={"GB": {"registers.trade-mark.rank.knowledge_counts": "no"}})
    assert "notice" not in ask(facts, legal_effect="licence").answer.en


def test_a_dealing_that_binds_those_with_notice_is_not_effective_nowhere():
    facts = run_dealings(license_to_cleo(territory=["GB", "JP"]))
    assert ask(facts, legal_effect="licence").answer.en.startswith("In the United Kingdom, the licence")


def test_the_owner_answer_states_the_exception_for_assignments_and_licences():
    facts = run_dealings(license_to_cleo(), MONTH, assign(office="DE"))
    grounds = " ".join(ground.en for ground in ask(facts, owner="nova").because)
    assert pattern("law-grounds.title-passed-with-notice", offices="UKIPO", count=1).search(grounds)
    assert f"to Cleo is {wording('law.line-with-notice', places='the United Kingdom')}" in grounds


def test_a_licence_that_yields_to_an_unaware_assignee_says_so():
    facts = run_dealings(assign(), license_to_cleo("GB", **SIGNED_EARLIER))
    answer = ask(facts, legal_effect="licence").answer.en
    assert pattern("answer.sentence", clause=pattern("ask.full-where-lost-for-lack-of-notice")).fullmatch(answer)


@pytest.mark.parametrize(
    ("kind", "subject", "reason"),
    [
        (
            "legal_effect",
            "licence",
            pattern(
                "but-for.notice-of-later",
                act=pattern("answer.act-licence", to="Cleo"),
                later=wording("answer.act-sale", right="NOVA", to="Bob"),
            ),
        ),
        ("outcome", "licence", pattern("but-for.notice-not-on-record")),
        ("owner", "nova", pattern("but-for.notice-not-on-title")),
    ],
)
def test_a_what_if_on_notice_says_why_the_answer_stays(kind, subject, reason):
    facts = run_dealings(assign(), license_to_cleo("GB", territory=["GB"]))
    assert reason.search(state_what_if(facts, kind, subject, "to-bob.notice_of=licence"))


def test_notice_does_not_cure_a_refusal():
    facts = run_dealings(license_to_cleo("GB", territory=["GB"], **{"from": "dan"}), MONTH, assign())
    what_if = state_what_if(facts, "legal_effect", "licence", "to-bob.notice_of=licence")
    assert pattern("but-for.notice-of-refused").search(what_if)


def test_an_extension_is_described_as_a_basis_of_protection():
    facts = run_steps(FILING, EXTENSION, {"jump": "2 years"})
    effect = pattern("ask.full-where-in-effect", effective=wording("ask.protective"))
    assert effect.search(ask(facts, legal_effect="abroad").answer.en)
