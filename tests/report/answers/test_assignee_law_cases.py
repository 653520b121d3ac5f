"""Whether a licence binds a later assignee, in cases that were worked out from the provisions, not from the code."""

import pytest

from ipchain.report.answers.later_assignees import list_assignee_clauses
from ipchain.report.answers.replies import reply_to
from ipchain.scenario.loading.questions import build_question
from tests.support.answers.national_cases import ELSEWHERE, MARK, PATENT, run_in
from tests.support.answers.rival_dealings import MONTH, assign, find_falsehoods, license_to_cleo
from tests.support.answers.step_runs import ask
from tests.support.wording.sentences import pattern

pytestmark = pytest.mark.slow

KNEW = {"notice_of": "licence"}
HALF = {"share": "1/2", "consent": ["bob"]}


def list_rulings(facts, office, **slots):
    asked = {"of": "licence", "at_office": office} | slots
    reply = reply_to(facts, build_question({"legal_effect": asked}, facts.scenario))
    clauses = list_assignee_clauses(reply.grounds)
    return [f"{clause.arguments['party']} {clause.key.removeprefix('assignee-')}" for clause in clauses]


def run_and_check(office, right, *steps, **settings):
    facts = run_in(office, right, *steps, **settings)
    assert find_falsehoods(facts, legal_effect={"of": "licence", "at_office": office}) == []
    return facts


@pytest.mark.sampled_in_ci(5)
@pytest.mark.parametrize(
    ("office", "right", "without_notice", "with_notice"),
    [
        pytest.param("GB", MARK, "unaware", "knew", id="Trade Marks Act 1994 s. 25(3)"),
        pytest.param("GB", PATENT, "unaware", "knew", id="Patents Act 1977 s. 33(1)"),
        pytest.param("EM", MARK, "unaware", "knew", id="EUTMR Art. 27(1)"),
        pytest.param("CN", MARK, "unaware", "knew", id="Trademark Law Art. 55(3)"),
        pytest.param("AU", PATENT, "unaware", "knew", id="Patents Act 1990 s. 189"),
        pytest.param("DE", MARK, "bound", "bound", id="MarkenG s. 30(5)"),
        pytest.param("DE", PATENT, "bound", "bound", id="PatG s. 15(3)"),
        pytest.param("JP", MARK, "free", "free", id="Trademark Act Art. 31(4)"),
        pytest.param("KR", MARK, "free", "free", id="Trademark Act Art. 100"),
        pytest.param("KR", PATENT, "free", "free", id="Patent Act Art. 118(1)"),
        pytest.param("BR", MARK, "not-bound", "unknown", id="Lei 9.279 Art. 140 is silent on notice"),
        pytest.param("CA", MARK, "bound", "bound", id="inferred from Trademarks Act s. 50"),
        pytest.param("AU", MARK, None, None, id="under Trade Marks Act 1995 s. 116, recordal has no effect"),
        pytest.param("JP", PATENT, "bound", "bound", id="Patent Act Art. 99"),
    ],
)
def test_an_unrecorded_licence(office, right, without_notice, with_notice):
    licence = license_to_cleo(ELSEWHERE, territory=[office])
    for notice, expected in (({}, without_notice), (KNEW, with_notice)):
        facts = run_and_check(office, right, licence, MONTH, assign(office=office, **notice))
        assert list_rulings(facts, office) == ([f"Bob {expected}"] if expected else [])


def test_an_unrecorded_exclusive_licence_of_a_japanese_patent_binds_the_assignee():
    """It has not taken effect (Patent Act Art. 98(1)(ii)), but binds as a non-exclusive one (Art. 99)."""
    licence = license_to_cleo(ELSEWHERE, territory=["JP"], exclusive=True)
    assert list_rulings(run_and_check("JP", PATENT, licence, MONTH, assign(office="JP")), "JP") == ["Bob bound"]


@pytest.mark.parametrize(
    ("office", "sale", "expected"),
    [
        pytest.param("GB", {"share": "1/2"}, "unaware", id="Trade Marks Act 1994 s. 25(3)"),
        pytest.param("JP", {}, "bound", id="Trademark Act Art. 31(4)"),
        pytest.param("CN", {}, "unknown", id="Trademark Law Art. 46: title passes after the licence is on record"),
    ],
)
def test_a_licence_that_is_recorded_between_the_contract_of_assignment_and_its_recordal(office, sale, expected):
    """The licence yields altogether to a buyer of the whole British mark: see `test_late_encumbrances`."""
    licence = license_to_cleo(office, territory=[office], signed="2026-12-01")
    facts = run_and_check(office, MARK, licence, MONTH, assign(office=office, signed="2026-12-15", **sale))
    assert list_rulings(facts, office) == [f"Bob {expected}"]

    grounds = ask(facts, legal_effect={"of": "licence", "at_office": office}).because
    is_explained = any(pattern("law-grounds.assigned-before-recordal").search(ground.en) for ground in grounds)
    assert is_explained == (expected == "unaware")


@pytest.mark.parametrize(
    ("terms", "steps", "expected"),
    [
        pytest.param({"part_of": [9]}, [assign(part_of=[9]), assign(assignee="dan")], ["Bob bound"], id="other class"),
        pytest.param(
            {}, [assign(territory=["GB"]), assign("ann", "dan", ELSEWHERE)], ["Bob bound"], id="other country"
        ),
        pytest.param({}, [assign(part_of=[9]), assign("bob", "dan", right="nova/2")], ["Bob bound", "Dan bound"]),
        pytest.param({"term": "10 days"}, [assign()], [], id="ended"),
        pytest.param({}, [assign("dan", "bob")], [], id="refused"),
    ],
)
def test_a_recorded_licence_binds_only_those_who_acquire_what_it_covers(terms, steps, expected):
    facts = run_and_check("GB", MARK, license_to_cleo("GB", territory=["GB"], **terms), MONTH, *steps)
    assert list_rulings(facts, "GB") == expected
    assert list_rulings(facts, "GB", as_of="2027-01-05") == []


@pytest.mark.parametrize(
    ("first", "second", "expected"),
    [
        pytest.param({}, {}, [ELSEWHERE], id="the country was assigned"),
        pytest.param({"part_of": [9]}, {}, [ELSEWHERE, "GB"], id="a class remains there"),
        pytest.param({}, {"signed": "2026-12-01"}, [ELSEWHERE, "GB"], id="the contract is older"),
    ],
)
def test_an_assignment_of_the_remainder_has_effects_only_where_something_remained(first, second, expected):
    facts = run_in("GB", MARK, assign(territory=["GB"], **first), MONTH, assign("ann", "dan", ELSEWHERE, **second))
    assert [row.office for row in facts.law.effects["to-dan"]] == expected
    assert [row.office for row in facts.law.effects["to-bob"]] == ["GB"]
    for office in (ELSEWHERE, "GB"):
        assert find_falsehoods(facts, legal_effect={"of": "to-dan", "at_office": office}) == []


def test_an_assignment_keeps_its_effect_in_a_country_that_is_assigned_separately_afterwards():
    facts = run_in("GB", MARK, assign(), MONTH, assign("bob", "dan", territory=["GB"]))
    assert [row.office for row in facts.law.effects["to-bob"]] == [ELSEWHERE, "GB"]


def test_a_licence_does_not_reach_a_division_that_was_split_off_before_it():
    division = (assign(part_of=[25]), assign("bob", "ann", right="nova/2"))
    licence = license_to_cleo("GB", territory=["GB"])
    facts = run_and_check("GB", MARK, *division, MONTH, licence, MONTH, assign("ann", "dan", right="nova/2"))
    assert list_rulings(facts, "GB") == []


@pytest.mark.parametrize(("first", "second", "expected"), [(KNEW, {}, "knew"), ({}, KNEW, "unknown")])
def test_a_party_that_acquires_twice_gets_one_ruling(first, second, expected):
    shares = (assign(**HALF, **first), MONTH, assign(**HALF, **second) | {"id": "again"})
    facts = run_and_check("GB", MARK, license_to_cleo(ELSEWHERE, territory=["GB"]), MONTH, *shares)
    assert list_rulings(facts, "GB") == [f"Bob {expected}"]


def test_an_office_without_a_file_gets_no_ruling():
    facts = run_in("KE", MARK, license_to_cleo("KE", territory=["KE"]), MONTH, assign(office="KE"))
    assert list_rulings(facts, "KE") == []


@pytest.mark.parametrize(
    ("office", "right", "others"),
    [
        pytest.param("GB", MARK, [license_to_cleo("GB", "again", territory=["GB"])], id="recorded by another step"),
        pytest.param("JP", PATENT, [], id="Patent Act Art. 99"),
    ],
)
def test_an_answer_on_the_owner_does_not_call_an_effective_licence_ineffective(office, right, others):
    facts = run_in(office, right, license_to_cleo(ELSEWHERE, territory=[office]), *others)
    ground = ask(facts, owner="nova").because[-1].en
    licence = pattern("law.licensees", number=1, parties="Cleo")
    assert pattern("law-grounds.ownership-unaffected", clause=licence).match(ground)
    assert ";" not in ground
