"""An act has the same effect in the answer, in an expectation and in the metrics."""

import pytest

import ipchain
from ipchain.scenario.sections.comparison import add_qualifying_shares, build_compared
from ipchain.simulator.comparisons.run_metrics import collect_metrics


def run(offices, *steps, expect=()):
    filing = {"register": {"right": "lamp", "kind": "design", "at_office": offices[0], "owner": "Alder"}}
    scenario = {
        "ipchain": 1,
        "consensus": "hub",
        "offices": offices,
        "parties": {"Alder": {"home": offices[0]}},
        "steps": [{"at": "2027-01-13", **filing}, *steps],
        "expect": [{"legal_effect": check} for check in expect],
    }
    result = ipchain.run(scenario, keep_messages=False)
    assert result.verdict == "holds", result
    return result


def extension(day, name, origin, office, route):
    return {"at": day, "id": name, "extend": {"right": "lamp", "at_office": origin, "to": [office], "route": route}}


@pytest.mark.slow
def test_a_refused_designation_stays_without_effect_after_a_direct_filing():
    result = run(
        ["CH", "AU", "IB"],
        extension("2027-02-10", "hague", "CH", "AU", "hague"),
        extension("2027-04-12", "direct", "CH", "AU", "direct"),
        expect=[{"of": "hague", "not_in": ["AU"]}, {"of": "direct", "in": ["AU"]}],
    )
    assert result.ask("legal_effect", "hague").value == {"AU": "no-effect"}


def test_a_surrendered_filing_stays_ended_after_a_new_one():
    result = run(
        ["CH", "JP"],
        extension("2027-02-10", "first", "CH", "JP", "direct"),
        {"at": "2027-03-10", "surrender": {"right": "lamp", "at_office": "JP"}},
        extension("2027-04-12", "second", "CH", "JP", "direct"),
    )
    assert [result.ask("legal_effect", name).value["JP"] for name in ("first", "second")] == ["ended", "in-effect"]
    assert result.metrics["effective_share"].value == 1


@pytest.mark.slow
def test_a_designation_of_unknown_membership_is_an_unknown_target_and_gives_no_share():
    result = run(["EM", "IB", "MT"], extension("2027-03-11", "malta", "EM", "MT", "hague"))
    assert result.ask("legal_effect", "malta").value == {"MT": "unknown"}
    assert result.metrics["unknown_effect_share"].value == 1
    assert result.metrics["effective_share"].value is None

    compared = add_qualifying_shares([build_compared("effective_share of extend")])
    readings = collect_metrics(result._played, compared)
    assert [readings[name].value for name in ("effective_share.mean", compared[0].name)] == [0, 0]


@pytest.mark.slow
def test_a_crossed_licence_is_contested_although_its_recognition_was_refused():
    assert ipchain.run("two-registers").ask("legal_effect", "second-licence").value == {"RU": "contested"}
