"""The question `licensees`, the way to a licence's term, and the answer on an application that no step decides."""

import pytest

import ipchain
from ipchain.scenario.loader import parse

NOVA = {"right": "nova", "at_office": "EM"}
FILING = {"register": NOVA | {"kind": "trade-mark", "owner": "Ann", "nice_classes": [9, 25]}}
LICENCE = NOVA | {"from": "Ann", "to": "Bob", "territory": ["DE", "FR"]}


def run(steps, **keys):
    scenario = {"offices": ["EM", "GB", "JP"], "parties": ["Ann", "Bob", "Cy"], "duration": "20 s", "steps": steps}
    return ipchain.run(ipchain.load(scenario | keys))


@pytest.fixture(scope="module")
def licence_term():
    steps = [
        FILING,
        {"jump": "1 year"},
        {"license": LICENCE | {"term": "3 years"}},
        {"assign": NOVA | {"from": "Ann", "to": "Cy"}},
        {"jump": "4 years"},
    ]
    return run(steps, ask={"licensees": "nova"}, expect=[{"at_end": {"right": "nova", "owner": "Cy", "licensees": []}}])


def test_for_in_a_licence_is_corrected_to_term():
    text = """ipchain: 1
offices: [EM]
parties: [Ann, Bob]
steps:
  - register: {right: nova, kind: trade-mark, at_office: EM, owner: Ann}
  - license: {right: nova, at_office: EM, from: Ann, to: Bob, territory: [DE, FR], for: 3 years}
ask: {licensees: nova}
"""
    (problem,) = parse(text, "licence-term")[1]
    assert (problem.code, "'term'" in problem.note, "pay" in " ".join(problem.advice)) == ("E201", True, False)
    assert problem.edits


@pytest.mark.slow
def test_an_ended_licence_has_no_licensee_and_the_answer_says_when_it_ended(licence_term):
    (answer,) = licence_term.answer.questions
    assert licence_term.ok
    assert (answer.kind, answer.value) == ("licensees", {"nova": []})
    assert "1 January 2030" in answer.because[0].en


@pytest.mark.slow
@pytest.mark.parametrize(
    ("slots", "parties"),
    [
        ({"as_of": "2026-06-01"}, []),
        ({"as_of": "2029-12-31"}, ["Bob"]),
        ({"as_of": "2030-01-01"}, []),
        ({"as_of": "2028-01-01", "at_office": "EM"}, ["Bob"]),
        ({"as_of": "2028-01-01", "at_office": "DE"}, ["Bob"]),
        ({"as_of": "2028-01-01", "at_office": "IT"}, []),
        ({"as_of": "2028-01-01", "at_office": "JP"}, []),
    ],
)
def test_a_licensee_is_named_within_the_term_and_territory(licence_term, slots, parties):
    answer = licence_term.ask("licensees", "nova", **slots)
    assert answer.value == {"nova": parties}
    assert ["Bob" in answer.answer.in_language(language) for language in ("en", "zh")] == [bool(parties)] * 2


@pytest.mark.slow
def test_a_sublicensee_is_named_and_a_refused_licence_is_explained():
    result = run(
        [
            FILING,
            {"license": LICENCE | {"exclusive": True, "sublicence": True, "part_of": [9]}},
            {"license": LICENCE | {"from": "Bob", "to": "Cy", "territory": ["DE"], "part_of": [9]}},
            {"id": "stranger", "license": LICENCE | {"from": "Cy", "to": "Ann"}, "expect": "refused"},
        ]
    )
    answer = result.ask("licensees", "nova")
    assert answer.value == {"nova": ["Bob", "Cy"]}
    assert result.ask("licensees", "nova", at_office="FR").value == {"nova": ["Bob"]}
    head_licence, sublicence, refusal, *_ = (ground.en for ground in answer.because)
    assert ("an exclusive" in head_licence, "sub-licence" in sublicence, "refused" in refusal) == (True, True, True)


@pytest.mark.slow
def test_licensees_are_found_on_several_ledgers():
    steps = [
        FILING,
        {"extend": NOVA | {"to": ["JP"]}},
        {"license": LICENCE | {"territory": ["EM"]}},
        {"license": LICENCE | {"at_office": "JP", "to": "Cy", "territory": ["JP"]}},
    ]
    ledgers = {"west": {"offices": ["EM", "GB"]}, "east": {"offices": ["JP"]}}
    result = run(steps, ledgers=ledgers, links=[{"between": ["west", "east"]}], duration="40 s")
    assert sorted(result.ask("licensees", "nova").value["nova"]) == ["Bob", "Cy"]
    assert result.ask("licensees", "nova", at_office="JP").value == {"nova": ["Cy"]}


PATENT_ABROAD = [
    {"register": {"right": "battery", "kind": "patent", "at_office": "JP", "owner": "Ann"}},
    {"jump": "11 months"},
    {"extend": {"right": "battery", "at_office": "JP", "to": ["US", "EP", "CN"], "claims_priority": True}},
    {"jump": "5 years"},
]


@pytest.mark.slow
def test_a_pending_patent_is_explained_by_the_missing_grant_step():
    steps = [*PATENT_ABROAD, {"jump": "1 year"}, {"grant": {"right": "battery", "at_office": "US"}}]
    result = run(steps, offices=["JP", "US", "EP", "CN", "IB"], consensus="pbft")
    for day in (None, "2030-01-01"):
        reason = result.ask("status", "battery", as_of=day).because[0].en
        assert "'grant'" in reason
        assert [name in reason for name in ("JPO", "EPO", "CNIPA", "USPTO")] == [True, True, True, False]
