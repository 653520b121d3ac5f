"""The studies `global-assignment` and `first-office` hold for every date of the second assignment."""

from datetime import date, timedelta

import pytest
import yaml

from ipchain.report.answers.replies import reply_to
from ipchain.scenario.files import find_scenario
from ipchain.scenario.loader import parse
from ipchain.scenario.loading.cells import load_all_cells
from ipchain.scenario.loading.questions import build_question
from ipchain.simulator.facts.run_facts import RunFacts
from ipchain.simulator.runner import run

SOLD_ON = date(2026, 9, 1)
OFFICES = ("US", "KR", "EM", "JP", "CN")

# From the file's settings: USPTO takes 2 days and EUIPO 10, and the outage ends on day 9.
EU_RECORDAL_DAY = {
    "today": 10, "separate": 10, "forwarded": 2 + 10, "one-entry": 2, "leader-down": 2, "database-down": 9,
}  # fmt: skip

# Every day until JPO's recordal, then the days around CNIPA's, and the end of the three months of US law.
DAYS = (*range(1, 18), 30, 59, 60, 61, 62, 63, 90, 95)


def find_owners(day, offices=OFFICES, **resale_keys):
    """Resell the mark on this day in each of these jurisdictions. Return its owners in law, by design and office."""
    tree = yaml.load(find_scenario("global-assignment").raw, yaml.CBaseLoader)
    *first_steps, _ = tree["variants"].pop("steps")["day-1"]
    resales = [
        {
            "at": str(SOLD_ON + timedelta(day)),
            "assign": {"right": "nova", "at_office": code, "from": "Lumen", "to": "Umbra", "territory": [code]}
            | resale_keys,
        }
        for code in offices
    ]
    tree["steps"] = [*first_steps, *resales]
    tree["compare"] = {"axes": {"trial": list(EU_RECORDAL_DAY)}}
    del tree["expect"]
    scenario, problems = parse(yaml.safe_dump(tree), "sweep.ipchain.yaml")
    assert scenario, [problem.text() for problem in problems]

    owners = {}
    for cell in load_all_cells(scenario):
        facts = RunFacts(run(cell, seed=abs(day) + 1, measured="later"))
        parts = reply_to(facts, build_question({"owner": "nova"}, cell)).value.values()
        in_law = {code: owner for part in parts for code, owner in part["in_law"].items()}
        owners[dict(cell.cell)["trial"]] = {code: in_law[code] for code in offices}
    return owners


def sole(owner):
    return {owner: "1/1"}


@pytest.mark.broad
@pytest.mark.parametrize("day", DAYS)
def test_the_second_assignee_wins_only_in_the_eu_and_only_before_the_recordal_there(day):
    expected = {
        design: dict.fromkeys(OFFICES, sole("Daintree")) | ({"EM": sole("Umbra")} if day < recordal_day else {})
        for design, recordal_day in EU_RECORDAL_DAY.items()
    }

    assert find_owners(day) == expected


@pytest.mark.broad
def test_two_contracts_of_one_day_leave_the_owner_unknown_where_their_order_decides():
    expected = {"US": "unknown", "EM": "unknown", "JP": sole("Daintree"), "CN": sole("Daintree")}

    assert find_owners(0, list(expected)) == dict.fromkeys(EU_RECORDAL_DAY, expected)


@pytest.mark.broad
def test_a_second_assignee_with_notice_loses_in_the_eu_too():
    assert find_owners(1, ["EM"], notice_of="sale") == {design: {"EM": sole("Daintree")} for design in EU_RECORDAL_DAY}


@pytest.mark.broad
def test_on_a_ledger_the_sale_overtakes_an_earlier_assignment_that_a_slower_office_is_still_processing():
    offices = ["KR", "EM", "JP", "CN"]
    owners = find_owners(-1, offices)
    del owners["database-down"]  # there the sale waits too, so it overtakes nothing

    # Separate registers enter the earlier request first. In the EU, the later buyer had no notice of it.
    assert owners.pop("today") == dict.fromkeys(offices, sole("Umbra")) | {"EM": sole("Daintree")}
    assert list(owners.values()) == [dict.fromkeys(offices, sole("Daintree"))] * len(owners)


def test_the_shipped_dates_share_all_their_steps():
    variants = yaml.load(find_scenario("global-assignment").raw, yaml.CBaseLoader)["variants"]["steps"]
    for name, steps in variants.items():
        _, day, *first_office = name.split("-")
        assert steps[-1].pop("at") == str(SOLD_ON + timedelta(int(day)))
        assert [steps[-2]["assign"].pop("at_office").lower()] == (first_office or ["us"])

    assert all(steps == variants["day-1"] for steps in variants.values())


def run_first_office(design, first_office, *, has_notice, resale_day=None):
    """Run one option of `first-office`, and on `resale_day` also a second sale of the EU mark."""
    tree = yaml.load(find_scenario("first-office").raw, yaml.CBaseLoader)
    tree |= tree.pop("variants")["trial"][design]
    del tree["sweep"], tree["compare"], tree["expect"]
    tree["steps"][-1]["assign"]["at_office"] = first_office
    if has_notice:
        tree.setdefault("assume", {"all": {}})["all"]["ledger.counts_as_notice"] = "yes"
    if resale_day is not None:
        resale = {"right": "nova", "at_office": "EM", "from": "Lumen", "to": "Umbra", "territory": ["EM"]}
        tree["parties"].append("Umbra")
        tree["steps"].append({"at": str(SOLD_ON + timedelta(resale_day)), "assign": resale})
    scenario, problems = parse(yaml.safe_dump(tree), "option.ipchain.yaml")
    assert scenario, [problem.text() for problem in problems]
    return RunFacts(run(scenario, seed=1))


def ask(facts, **question):
    return reply_to(facts, build_question(question, facts.scenario)).value


@pytest.mark.slow
@pytest.mark.sampled_in_ci(24)
@pytest.mark.parametrize("has_notice", [False, True])
@pytest.mark.parametrize("first_office", ["US", "JP", "CN"])
@pytest.mark.parametrize("design", ["today", "separate", "forwarded", "one-entry"])
def test_a_second_sale_wins_on_the_eve_of_the_measured_day_and_loses_on_it(design, first_office, has_notice):
    metric = {"name": "days_to_effect_or_notice", "of": "assign", "at_office": "EM"}
    safe_day = int(ask(run_first_office(design, first_office, has_notice=has_notice), metric=metric))

    owners = []
    for day in (safe_day - 1, safe_day):
        facts = run_first_office(design, first_office, has_notice=has_notice, resale_day=day)
        owners += (part["in_law"]["EM"] for part in ask(facts, owner="nova").values() if "EM" in part["in_law"])

    assert owners == [sole("Umbra"), sole("Daintree")]


@pytest.mark.slow
def test_notice_shortens_no_time_where_the_law_ignores_it():
    facts = run_first_office("forwarded", "US", has_notice=True)
    days = {
        office: ask(facts, metric={"name": "days_to_effect_or_notice", "of": "assign", "at_office": office})
        for office in ("EM", "JP")
    }

    assert days == {"EM": 2 + 1, "JP": 2 + 14}
