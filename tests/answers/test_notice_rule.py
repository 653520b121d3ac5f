"""Answers state the exception for third parties with notice, and say why a what-if on notice changes nothing."""

import pytest
from test_later_assignees import MONTH, assign, find_falsehoods, license_to_cleo, run_dealings
from test_statements import EXTENSION, FILING, ask, run_steps

from ipchain.answers.asking import answer_question, build_question

pytestmark = pytest.mark.slow

SIGNED_EARLIER = {"territory": ["GB"], "signed": "2027-01-04"}


def state_what_if(facts, kind, subject, change):
    (cause,) = answer_question(facts, build_question(facts.scenario, kind, subject, {}, [change])).but_for
    return cause.said.en


def test_the_headline_states_the_exception_only_where_the_law_has_it():
    facts = run_dealings(license_to_cleo())
    assert find_falsehoods(facts, legal_effect="licence") == []

    answered = ask(facts, legal_effect="licence")
    assert answered.answer.en.endswith(
        "in the United Kingdom, it binds only the parties and third parties with notice; "
        "in Japan, it is valid only between the parties."
    )
    assert answered.validity["GB"] == answered.validity["JP"] == "between-parties"

    at_office = ask(facts, legal_effect={"of": "licence", "at_office": "GB"})
    assert at_office.answer.en.endswith("only on the parties and on third parties with notice.")


def test_the_exception_follows_the_office_file():
    facts = run_dealings(license_to_cleo(), assume={"GB": {"registers.trade-mark.rank.knowledge_counts": "no"}})
    assert "notice" not in ask(facts, legal_effect="licence").answer.en


def test_a_dealing_that_binds_those_with_notice_is_not_effective_nowhere():
    facts = run_dealings(license_to_cleo(territory=["GB", "JP"]))
    assert ask(facts, legal_effect="licence").answer.en.startswith("In the United Kingdom, the licence")


def test_the_owner_answer_states_the_exception_for_assignments_and_licences():
    facts = run_dealings(license_to_cleo(), MONTH, assign(office="DE"))
    grounds = " ".join(ground.en for ground in ask(facts, owner="nova").because)
    assert "passes title, but binds third parties only if they have notice, until UKIPO records it" in grounds
    assert "to Cleo is binding on third parties in the United Kingdom only with notice" in grounds


def test_a_licence_that_yields_to_an_unaware_assignee_says_so():
    facts = run_dealings(assign(), license_to_cleo("GB", **SIGNED_EARLIER))
    answer = ask(facts, legal_effect="licence").answer.en
    assert answer.endswith("but does not bind the later acquirer, who had no notice of it.")


@pytest.mark.parametrize(
    ("kind", "subject", "reason"),
    [
        ("legal_effect", "licence", "to Cleo was not concluded before the assignment of NOVA to Bob"),
        ("outcome", "licence", "not what the registers accept or show"),
        ("owner", "nova", "notice of a licence or pledge does not affect ownership"),
    ],
)
def test_a_what_if_on_notice_says_why_the_answer_stays(kind, subject, reason):
    facts = run_dealings(assign(), license_to_cleo("GB", territory=["GB"]))
    assert reason in state_what_if(facts, kind, subject, "to-bob.knew_of=licence")


def test_notice_does_not_cure_a_refusal():
    facts = run_dealings(license_to_cleo("GB", territory=["GB"], **{"from": "dan"}), MONTH, assign())
    what_if = state_what_if(facts, "legal_effect", "licence", "to-bob.knew_of=licence")
    assert "was refused on a ground that notice does not cure" in what_if


def test_an_extension_is_described_as_a_basis_of_protection():
    facts = run_steps(FILING, EXTENSION, {"jump": "2 years"})
    assert "is a basis of protection in" in ask(facts, legal_effect="abroad").answer.en
