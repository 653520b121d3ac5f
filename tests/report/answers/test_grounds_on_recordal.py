"""The grounds on recordal say what the office's law says, and do not seem to contradict the answer."""

import pytest

from tests.support.answers.national_cases import PATENT, run_in
from tests.support.answers.rival_dealings import MONTH, assign, license_to_cleo, run_dealings
from tests.support.answers.step_runs import ask
from tests.support.wording.sentences import as_sentence, pattern, wording

pytestmark = pytest.mark.slow

UNRECORDABLE = wording("law-grounds.unrecordable", places="Japan", act=wording("law-effects.the-license"))


def list_pointers(facts, slots):
    answered = ask(facts, legal_effect=slots)
    grounds = (answered.because[position].en for position in answered.main_grounds)
    return [ground for ground in grounds if pattern("law-grounds.recorded-by-other-step").search(ground)]


@pytest.mark.parametrize("submitted_to", ["CH", "JP"])
def test_a_licence_that_cannot_be_recorded_has_no_declaratory_recordal(submitted_to):
    facts = run_in("JP", PATENT, license_to_cleo(submitted_to, territory=["JP"]))
    assert ask(facts, legal_effect="licence").because[0].en == as_sentence(
        f"{UNRECORDABLE} (Patent Act Arts. 34-3, 34-5)"
    )


def test_an_answer_on_a_licence_points_to_the_step_that_had_it_recorded():
    facts = run_dealings(license_to_cleo(), MONTH, license_to_cleo("GB", "again", territory=["GB"]))
    pointer = as_sentence(
        wording(
            "law-grounds.recorded-by-other-step",
            office="UKIPO",
            day="2 April 2027",
            places="the United Kingdom",
            step="again",
        )
    )
    assert list_pointers(facts, "licence") == [pointer]
    assert list_pointers(facts, {"of": "licence", "at_office": "GB"}) == [pointer]
    assert list_pointers(facts, {"of": "licence", "at_office": "JP"}) == []
    assert list_pointers(facts, {"of": "licence", "as_of": "2027-04-01"}) == []
    assert list_pointers(facts, "again") == []


@pytest.mark.parametrize(
    "difference", [{"to": "dan"}, {"exclusive": True}, {"at_office": "DE"}, {"term": "1 day"}], ids=str
)
def test_no_answer_points_to_another_licence_or_to_one_without_effect(difference):
    facts = run_dealings(license_to_cleo(), license_to_cleo("GB", "again", territory=["GB"], **difference), MONTH)
    assert list_pointers(facts, "licence") == []


@pytest.mark.parametrize(("classes", "pointer_count"), [([25], 0), ([9, 25], 1)])
def test_an_answer_points_only_to_a_licence_for_some_of_the_same_goods(classes, pointer_count):
    recorded = license_to_cleo("GB", "again", territory=["GB"], part_of=classes)
    facts = run_dealings(license_to_cleo(part_of=[9]), recorded)
    assert len(list_pointers(facts, "licence")) == pointer_count


@pytest.mark.parametrize(("states", "pointer_count"), [(["IT"], 0), (["FR", "IT"], 1)])
def test_an_answer_points_only_to_a_licence_for_some_of_the_same_member_states(states, pointer_count):
    eu_filing = {"extend": {"right": "nova", "at_office": "DE", "to": ["EM"], "route": "direct"}}
    unrecorded = license_to_cleo("GB", territory=["FR"])
    recorded = license_to_cleo("EM", "again", territory=states)
    facts = run_dealings(eu_filing, {"jump": "1 year"}, unrecorded, recorded, offices=["DE", "EM", "GB", "JP"])
    assert len(list_pointers(facts, "licence")) == pointer_count


def test_the_ground_for_an_unrecorded_owner_says_that_title_has_passed():
    answered = ask(run_dealings(assign(office="DE")), owner={"right": "nova", "at_office": "GB"})
    assert answered.answer.en.startswith("Bob owns NOVA")
    sale = pattern("answer.act-sale", to="Bob")
    assert pattern("law-grounds.title-passed-with-notice", act=sale, offices="UKIPO").search(answered.because[0].en)
