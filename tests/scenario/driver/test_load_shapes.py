"""Loads with a mix, changing rates, a closed loop, or a table of dated acts."""

from collections import Counter
from datetime import date
from fractions import Fraction
from itertools import pairwise

import pytest

import ipchain
from ipchain.foundation.random_streams import RandomStream
from ipchain.problems import ScenarioError
from ipchain.scenario.checking.step_dates import find_latest_start_date
from ipchain.scenario.data.dated_acts import read_acts
from ipchain.scenario.describing.writer import self_contained
from ipchain.scenario.driver.load import _generate_changing_arrivals
from tests.support.wording.sentences import pattern

ACTS = """\
Date;Act;Office;Right;Party;Note
10.03.2025;Sale;QM;No.\u00a01;Borealis
01.03.2025;Filing;QM;No. 1;Müller & Co;first
01.03.2025;filing;qn;two
10.03.2025;licence;QM;No. 1;Carpathia
"""


def loaded(**keys):
    load = {"id": "work", "register": {"kind": "trade-mark"}, "rate": "10 / s", "until": "8 s"} | keys
    scenario = ipchain.load({"offices": 2, "duration": "12 s", "consensus": "hub", "load": [load]})
    assert "about" in scenario.explain()
    return scenario


@pytest.mark.slow
def test_a_mix_keeps_its_weights_and_its_sales_come_from_the_owner():
    scenario = loaded(mix={"register": 4, "assign": 2, "licence": 1, "renew": 1})
    result = ipchain.run(scenario)
    verbs = Counter(result.requests["verb"])
    shares = {verb: count / len(result.requests) for verb, count in verbs.items()}
    assert shares == pytest.approx({"register": 0.5, "assign": 0.25, "license": 0.125, "renew": 0.125}, abs=0.1)
    outcomes = {(row["verb"] == "renew", row["outcome"]) for row in result.requests}
    assert outcomes == {(False, "committed"), (True, "refused")}
    assert "does-not-hold" not in result.expectations["verdict"]
    assert ipchain.run(scenario.resolved()).trace_hash == result.trace_hash
    assert result.report().html


@pytest.mark.slow
def test_arrivals_follow_a_ramp_and_a_jump():
    scenario = loaded(
        rate="200 / s", changes=[{"at": "4 s", "rate": "1000 / s", "ramp": True}, {"at": "6 s", "rate": "300 / s"}]
    )
    (load,) = ipchain.load(scenario.resolved()).value.load
    counts = Counter(
        one.at_us // 2_000_000 for one in _generate_changing_arrivals(load, Fraction(1), RandomStream(1, "load"))
    )
    assert dict(counts) == pytest.approx({0: 800, 1: 1600, 2: 2000, 3: 600}, rel=0.12)


def test_a_client_of_a_closed_loop_waits_for_its_request_also_through_a_crash():
    scenario = loaded(clients=1, at_offices=["QN"]).set("faults", [{"at": "2 s", "for": "2 s", "crash": "QN"}])
    requests = list(ipchain.run(scenario).requests)
    assert all(before["final_us"] <= after["due_us"] for before, after in pairwise(requests))
    assert requests[-1]["due_us"] > 5_000_000


@pytest.mark.slow
def test_a_table_is_replayed_in_the_order_and_spacing_of_its_dates(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    (tmp_path / "acts.csv").write_text(ACTS, encoding="cp1252")
    with pytest.raises(ScenarioError, match="not UTF-8"):
        loaded(replay="acts.csv", rate="1 / s", share="equal")
    (tmp_path / "acts.csv").write_text(ACTS, encoding="utf-8")
    scenario = loaded(replay="acts.csv", rate="1 / s", share="equal")
    rows = [(row["due_us"], row["verb"], row["at_office"], row["outcome"]) for row in ipchain.run(scenario).requests]
    assert rows == [
        (0, "register", "QM", "committed"),
        (200_000, "register", "QN", "committed"),
        (3_600_000, "assign", "QM", "committed"),
        (3_800_000, "license", "QM", "committed"),
    ]
    assert "acts.csv" not in self_contained(scenario.value)
    with pytest.raises(ScenarioError, match="4 acts take 4 min"):
        loaded(replay="acts.csv", rate="1 / min", share="equal")
    for old, new, said in (
        ("Sale", "gift", "no act"),
        ("qn", "JP", "no office"),
        ("01.03", "31.02", "date"),
        ("Right", "x", "no column"),
    ):
        (tmp_path / "acts.csv").write_text(ACTS.replace(old, new), encoding="utf-8")
        with pytest.raises(ScenarioError, match=said):
            loaded(replay="acts.csv")


def test_a_pasted_table_has_the_same_acts():
    pasted = "```csv\n" + ACTS.replace("No. 1;C", "\x1b[32mNo. 1\x1b[0m\0;C") + "```\n"
    assert read_acts(pasted.encode(), "acts.csv", ()) == read_acts(ACTS.encode(), "acts.csv", ())


@pytest.mark.parametrize("cells", ["4.0202E+12,Ann", "#REF!,Ann", "Dec-19,Ann", "7,#NAME?"])
def test_an_act_whose_number_or_party_a_spreadsheet_has_destroyed_is_refused(cells):
    with pytest.raises(ScenarioError) as refused:
        read_acts(
            f"date,act,office,right,party\n2025-01-01,filing,QM,1,A\n2025-01-02,filing,QM,{cells}".encode(), "a", ()
        )
    assert [(one.line, "is corrupted" in one.message) for one in refused.value.problems] == [(3, True)]


YEARS = """\
date,act,office,right,party
2014-05-06,filing,QM,old,Ann
2024-04-01,renewal,QM,old
2029-04-02,sale,QM,old,Bo
2040-01-01,renewal,QM,old
"""


@pytest.mark.slow
@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("model", ["hub", "pbft"])
def test_the_dates_of_a_table_move_the_calendar_and_the_page_counts_every_act(model, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    (tmp_path / "acts.csv").write_text(YEARS)
    scenario = loaded(replay="acts.csv", rate="1 / s", share="equal").set("offices", 4).set("consensus", model)
    result = ipchain.run(scenario.set("load.0.from", "2 s"))
    assert result.requests["outcome"] == ("committed", "committed", "committed", "refused")
    assert result.ok
    page = result.report().html
    assert pattern("answer.load-renewals-late", count=1, total=2).search(page)
    assert "2 renewals, 1 filing, 1 assignment" in page
    at_office = ipchain.load(self_contained(scenario.value)).value
    assert (at_office.calendar, find_latest_start_date(at_office)) == (
        date(2014, 5, 6),
        find_latest_start_date(scenario.value),
    )
    with pytest.raises(ScenarioError, match="calendar: 2014-05-06"):
        scenario.set("calendar", "2020-01-01")


@pytest.mark.parametrize(
    ("keys", "code"),
    [
        ({"mix": {"assign": 1}}, "E302"),
        ({"clients": 0}, "E302"),
        ({"clients": 10**9}, "E302"),
        ({"changes": [{"at": "9 s", "rate": "1 / s"}]}, "E503"),
        ({"changes": [{"at": "2 s"}]}, "E203"),
        ({"changes": [{"at": "2 s", "rate": "90000 / s"}]}, "E604"),
        ({"clients": 2, "changes": [{"at": "2 s", "rate": "1 / s"}]}, "E208"),
    ],
)
def test_a_wrong_load_is_named(keys, code):
    with pytest.raises(ScenarioError, match=code):
        loaded(**keys)
