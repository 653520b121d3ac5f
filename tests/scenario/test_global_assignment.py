"""The study `global-assignment` holds for every date of the second assignment."""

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

# Each day of a recordal in the EU and its eve, then CNIPA's recordal, and the end of the three months of US law.
DAYS = (1, 2, 8, 9, 10, 11, 12, 62, 95)


def find_owners(design, day, offices=OFFICES, **resale_keys):
    """Resell the mark on this day in each of these jurisdictions. Return its owners in law, by office."""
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
    tree["compare"] = {"axes": {"trial": [design]}}
    del tree["expect"]
    scenario, problems = parse(yaml.safe_dump(tree), "sweep.ipchain.yaml")
    assert scenario, [problem.text() for problem in problems]

    (cell,) = load_all_cells(scenario)
    facts = RunFacts(run(cell, seed=abs(day) + 1, measured="later"))
    in_law = {code: owner for part in ask(facts, owner="nova").values() for code, owner in part["in_law"].items()}
    return {code: in_law[code] for code in offices}


def sole(owner):
    return {owner: "1/1"}


@pytest.mark.slow
@pytest.mark.sampled_in_ci(58)
@pytest.mark.parametrize("day", DAYS)
@pytest.mark.parametrize("design", EU_RECORDAL_DAY)
def test_the_second_assignee_wins_only_in_the_eu_and_only_before_the_recordal_there(design, day):
    eu_owner = "Umbra" if day < EU_RECORDAL_DAY[design] else "Daintree"

    assert find_owners(design, day) == dict.fromkeys(OFFICES, sole("Daintree")) | {"EM": sole(eu_owner)}


@pytest.mark.slow
@pytest.mark.sampled_in_ci(6)
@pytest.mark.parametrize("design", ["today", "separate", "forwarded", "one-entry", "leader-down"])
def test_on_a_ledger_the_sale_overtakes_an_earlier_assignment_that_a_slower_office_is_still_processing(design):
    """Under `database-down` the sale waits too, so it overtakes nothing."""
    offices = ["KR", "EM", "JP", "CN"]
    # Separate registers enter the earlier request first. In the EU, the later buyer had no notice of it.
    owner = "Umbra" if design == "today" else "Daintree"

    assert find_owners(design, -1, offices) == dict.fromkeys(offices, sole(owner)) | {"EM": sole("Daintree")}


def test_the_shipped_dates_share_all_their_steps():
    variants = yaml.load(find_scenario("global-assignment").raw, yaml.CBaseLoader)["variants"]["steps"]
    for name, steps in variants.items():
        _, day, *first_office = name.split("-")
        assert steps[-1].pop("at") == str(SOLD_ON + timedelta(int(day)))
        assert [steps[-2]["assign"].pop("at_office").lower()] == (first_office or ["us"])

    assert all(steps == variants["day-1"] for steps in variants.values())


def ask(facts, **question):
    return reply_to(facts, build_question(question, facts.scenario)).value
