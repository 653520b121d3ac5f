"""`offices: 100`."""

from itertools import permutations

import jsonschema
import pytest
import yaml

import ipchain
from ipchain.interop import office_pairs
from ipchain.problems import ScenarioError
from ipchain.rights.office_law.legal_profile import Kind
from ipchain.scenario.data.offices import load_profile
from ipchain.scenario.data.standards import load_standards
from ipchain.scenario.describing.json_schema import build_scenario_schema


@pytest.mark.slow
def test_a_number_gives_so_many_invented_offices_which_the_resolved_file_lists():
    scenario = ipchain.load({"offices": 128})
    assert len(set(scenario.offices)) == 128
    assert scenario.offices[12:15] == ("QY", "A0", "A1")
    assert all(office.invented for office in scenario.value.offices)
    assert ipchain.load(scenario.resolved()).value.offices == scenario.value.offices
    validator = jsonschema.Draft202012Validator(build_scenario_schema())
    for text in (scenario.to_yaml(), "{ipchain: 1, title: T, offices: {A0: {name: N, near: EM}}}"):
        validator.validate(yaml.safe_load(text))


def test_offices_with_one_law_share_the_work_on_their_pairs(monkeypatch):
    laws = [one.legal for one in (*ipchain.load({"offices": 4}).value.offices, load_profile("EM"), load_profile("JP"))]
    standards, pair, made = load_standards(), office_pairs.measure_pair, []
    partners = [office_pairs.build_partner(law, Kind.TRADE_MARK, standards.model, standards.table) for law in laws]
    one_by_one = tuple(pair(*two, standards.model) for two in permutations(partners, 2))
    monkeypatch.setattr(office_pairs, "measure_pair", lambda *given: made.append(given) or pair(*given))
    assert office_pairs.measure_all_pairs(laws, standards.model, standards.table) == one_by_one
    assert len(made) == 7


@pytest.mark.slow
def test_a_numbered_office_files_and_may_lie():
    load = {"register": {"kind": "patent"}, "rate": "2 / s", "at_offices": ["A0"], "until": "2 s"}
    fault = {"at": "1 s", "byzantine": {"office": "A1", "behaviour": "silent"}}
    result = ipchain.run({"offices": 15, "duration": "8 s", "consensus": "pbft", "load": [load], "faults": [fault]})
    assert set(result.requests["outcome"]) == {"committed"}
    assert "does-not-hold" not in result.expectations["verdict"]


@pytest.mark.parametrize(
    ("count", "code"), [(0, "E302"), (129, "E604"), (257, "E302"), (10**17, "E302"), ("4.5", "E206")]
)
def test_a_wrong_number_is_one_error(count, code):
    with pytest.raises(ScenarioError) as raised:
        ipchain.load({"offices": count})
    assert [problem.code for problem in raised.value.problems if problem.severity == "error"] == [code]
