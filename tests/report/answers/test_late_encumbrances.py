"""A buyer who bought before a licence or pledge was recorded takes free of it, and the answer says so."""

import pytest

from tests.support.answers.national_cases import MARK, PATENT, run_in
from tests.support.answers.rival_dealings import MONTH, assign, license_to_cleo
from tests.support.answers.step_runs import ask
from tests.support.wording.sentences import any_pattern, as_sentence, pattern, wording

pytestmark = pytest.mark.slow

BEFORE_RECORDAL = {"signed": "2026-12-15"}


def license_late(office):
    return license_to_cleo(office, territory=[office], signed="2026-12-01")


def pledge_late(office):
    terms = {"right": "nova", "at_office": office, "from": "ann", "to": "cleo", "signed": "2026-12-01"}
    return {"id": "licence", "pledge": terms}


@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("grant", [license_late, pledge_late])
@pytest.mark.parametrize(("office", "right"), [("EM", MARK), ("GB", MARK), ("GB", PATENT)])
def test_a_dealing_that_binds_no_owner_is_not_effective_in_any_output(office, right, grant):
    expect = [{"legal_effect": {"of": "licence", "not_in": [office]}}]
    facts = run_in(office, right, grant(office), MONTH, assign(office=office, **BEFORE_RECORDAL), expect=expect)
    assert facts.result.ok

    for subject in ("licence", {"of": "licence", "at_office": office}):
        answered = ask(facts, legal_effect=subject)
        assert (answered.value, answered.not_bound) == ({office: "no-effect"}, {office: ["Bob"]})
        keys = ("ask.full-effect-lost-for-lack-of-notice", "ask.full-where-lost-for-lack-of-notice")
        assert any_pattern(keys, acquirer="Bob").search(answered.answer.en)
        assert "Bob" in answered.answer.zh
    ownership = ask(facts, owner="nova").answer.en
    assert bool(pattern("ask.outranked-burden").search(ownership)) == (grant is pledge_late)


@pytest.mark.parametrize(
    ("office", "sale"),
    [
        pytest.param("EM", BEFORE_RECORDAL | {"notice_of": "licence"}, id="notice"),
        pytest.param("EM", BEFORE_RECORDAL | {"inherited": True}, id="heir"),
        pytest.param("EM", {}, id="bought after the recordal"),
        pytest.param("DE", BEFORE_RECORDAL, id="MarkenG s. 30(5)"),
        pytest.param("JP", BEFORE_RECORDAL, id="the first recordal prevails"),
    ],
)
def test_a_buyer_who_is_bound_is_not_named(office, sale):
    answered = ask(
        run_in(office, MARK, license_late(office), MONTH, assign(office=office, **sale)), legal_effect="licence"
    )
    assert (answered.value, answered.not_bound) == ({office: "in-effect"}, {})
    assert "Bob" not in answered.answer.en


@pytest.mark.parametrize("sale", [{"share": "1/2"}, {"part_of": [9]}], ids=["a share", "a class"])
def test_a_licence_that_stays_effective_names_the_buyer_who_takes_free(sale):
    facts = run_in("GB", MARK, license_late("GB"), MONTH, assign(**BEFORE_RECORDAL, **sale))
    answered = ask(facts, legal_effect="licence")
    assert (answered.value, answered.not_bound) == ({"GB": "in-effect"}, {"GB": ["Bob"]})
    exception = wording("ask.full-except-free", places="the United Kingdom", subject=wording("ask.it"), party="Bob")
    assert answered.answer.en.endswith(f"{exception}.")
    assert pattern("ask.full-except-free", "zh").search(answered.answer.zh)


def test_the_answer_says_where_it_is_not_known_whether_the_buyer_is_bound():
    facts = run_in("CN", MARK, license_late("CN"), MONTH, assign(office="CN", **BEFORE_RECORDAL))
    exception = pattern("ask.full-except-unknown", party="Bob", places="China")
    assert as_sentence(exception).search(ask(facts, legal_effect="licence").answer.en)
