"""Offices of ST.3 without a file: they take part, and nothing is said of their law."""

from collections import Counter
from unittest.mock import patch

import pytest

import ipchain
from ipchain.report.answers.compose import build_answer
from ipchain.rights.legal_effects import legal_effect
from ipchain.rights.legal_effects.legal_effect import LegalEffect
from ipchain.rights.office_law.clauses import NEWEST_EDITION
from ipchain.scenario.checking.limits import list_validator_delays
from ipchain.scenario.data.law_editions import load_profiles_under
from ipchain.scenario.data.offices import list_offices_with_file, list_real_offices, load_profile
from ipchain.scenario.data.st3 import load_st3_offices
from ipchain.scenario.loader import load, parse
from ipchain.simulator.facts.run_facts import RunFacts
from tests.campaigns.unknown_law import misses
from tests.support.answers.drawn_stories import played
from tests.support.answers.legal_properties import falsehoods_in
from tests.support.wording.sentences import pattern, wording

MARK = {"right": "aurora"}
STORY = {
    "title": "Kenya takes part",
    "duration": "1 min",
    "offices": ["KE", "EM", "AP"],
    "parties": {name: {"name": name, "home": "KE"} for name in ("ann", "bob")},
    "steps": [
        {"at": "2 s", "register": {**MARK, "at_office": "KE", "owner": "ann", "kind": "trade-mark", "words": "AURORA"}},
        {"at": "8 s", "extend": {**MARK, "at_office": "KE", "to": ["AP"]}},
        {"at": "16 s", "id": "sale", "assign": {**MARK, "at_office": "KE", "from": "ann", "to": "bob"}},
        {"at": "30 s", "jump": "60 years"},
    ],
}


def read(offices):
    return parse(f"ipchain: 1\ntitle: T\nduration: 10 s\noffices: {offices}\n", "t.ipchain.yaml")


def test_every_listed_office_has_names_a_seat_and_no_law():
    assert len(list_real_offices()) == 232
    for code in load_st3_offices().keys() - list_offices_with_file().keys():
        office = load_profile(code)
        assert all((office.name, office.names["zh"], office.city, abs(office.latitude_udeg) < 90_000_000))
        assert not any((office.legal.is_known, office.legal.protection, office.legal.opposition, office.legal.facts))


@pytest.mark.slow
def test_acts_are_recorded_and_no_date_changes_the_right():
    assert not load_profiles_under(NEWEST_EDITION, ["KE"])["KE"].is_known
    result = played(STORY)
    run = RunFacts(result)
    right = run.law.state.rights["aurora"]
    assert [
        (one.office, one.state.value, one.expires_on, one.opposable_until) for one in right.list_parts_on(run.end_date)
    ] == [
        ("KE", "filed", None, None),
        ("AP", "filed", None, None),
    ]
    assert right.international is None
    assert {(row.has_effect, row.reason, row.grounds) for row in run.law.effects["sale"]} == {
        ("unknown", "law-unknown", ())
    }
    laws = wording("law-grounds.law-of", place="Kenya")
    assert pattern("law-grounds.law-unknown", laws=laws).search(build_answer(run).law.en)
    assert list(falsehoods_in(result, Counter())) == []


def test_a_check_of_its_law_is_not_tested():
    result = played({**STORY, "expect": [{"settles": {**MARK, "open_at": ["KE"]}}]})
    assert [one.finding.name for _, one in RunFacts(result).expectation_verdicts if not one.built_in] == ["NOT_TESTED"]


@pytest.mark.slow
def test_the_model_finds_a_default_that_is_given_as_law():
    default = LegalEffect(None, "yes", None, "against-others-from-entry")
    with patch.object(legal_effect, "_judge_without_rule", return_value=default):
        assert list(falsehoods_in(played(STORY), Counter()))


@pytest.mark.slow
@pytest.mark.sampled_in_ci(4)
@pytest.mark.parametrize("seed", range(1, 5))
def test_a_drawn_story_with_such_an_office_holds(seed):
    assert list(misses(seed, Counter())) == []


@pytest.mark.slow
def test_a_written_place_sets_the_delay_and_is_stored(tmp_path):
    offices = (
        "{KE: {latitude: -4.05, longitude: 39.67, city: Mombasa}, EM: {}, QM: {name: M, latitude: 0, longitude: 0}"
    )
    file = tmp_path / "t.ipchain.yaml"
    filings = "load: [{register: {kind: trade-mark}, rate: 1 / s}]"
    file.write_text(
        f"ipchain: 1\ntitle: T\nduration: 5 s\n{filings}\noffices: {offices}, QN: {{name: N, near: OA}}}}\n"
    )
    ipchain.run(file).save(tmp_path / "run")
    here, stored = load(str(file)), load(str(next(tmp_path.rglob("scenario.resolved.yaml"))))
    assert stored.offices == here.offices
    assert [one.city for one in here.offices] == ["Mombasa", "Alicante", "0, 0", "Yaoundé"]
    file.write_text(file.read_text().replace("39.67", "139.67"))
    assert list(list_validator_delays(load(str(file)))) != list(list_validator_delays(here))


@pytest.mark.parametrize(
    ("offices", "code", "said"),
    [
        ("[EM, SU]", "E401", "withdrawn the code SU (Soviet Union)"),
        ("[EM, ZZ]", "E401", "no office code 'ZZ'"),
        ("{KE: {latitude: 91, longitude: 0}}", "E302", "between -90 and 90"),
        ("{KE: {latitude: 1}}", "E203", "needs 'longitude'"),
    ],
)
def test_a_wrong_office_or_place_is_explained(offices, code, said):
    scenario, problems = read(offices)
    assert (scenario, [one.code for one in problems]) == (None, [code])
    assert said in problems[0].message


def test_an_office_can_be_written_by_its_name():
    assert [one.code for one in read("[Kenya, ARIPO, 加纳]")[0].offices] == ["KE", "AP", "GH"]


def test_the_table_is_not_read_for_offices_with_files():
    with patch("ipchain.scenario.data.st3._rows", side_effect=AssertionError):
        load_st3_offices.cache_clear()
        assert read("{EM: {}, DE: {}, QM: {name: M, near: US}}")[0] is not None


def test_no_owner_in_law_is_named_under_an_unknown_law():
    result = played(STORY | {"steps": STORY["steps"][:1], "ask": {"owner": "aurora"}})
    (asked,) = build_answer(RunFacts(result)).questions
    assert asked.value["aurora"]["in_law"] == {"KE": "unknown"}
