"""Which weights Tendermint counts under `voting_power: weights`."""

import pytest

from ipchain.scenario.describing.writer import dump_resolved_yaml
from ipchain.scenario.files import ScenarioText
from ipchain.scenario.loading.cells import load_all_cells
from ipchain.scenario.loading.stored import load_stored
from ipchain.scenario.parts import split_by_ledger
from ipchain.simulator.facts.run_facts import RunFacts
from ipchain.simulator.runner import run
from tests.support.scenario.dated_vote_files import find_error, load

TENDERMINT = "{protocol: tendermint, voting_power: weights}"
WEIGHTS = "{CN: 40, US: 20, JP: 10, KR: 9, EM: 12}"
WEIGHTED = f"{{model: weighted, weights: {WEIGHTS}}}"
TWO_LISTS = f"{{model: two-chamber, chambers: {{a: {{weights: {WEIGHTS}}}, b: {{weights: {{EM: 2}}}}}}}}"
STATED = [40, 20, 10, 9, 12]
CHANGE = "[{propose: {at_office: EM, decision: change-weight, office: CN, weight: 5}}]"


def write(**keys):
    keys = {"offices": "[CN, US, JP, KR, EM]", "consensus": TENDERMINT, "governance": WEIGHTED} | keys
    return "\n".join(["ipchain: 1", "duration: 30 s", *(f"{key}: {value}" for key, value in keys.items() if value)])


def list_powers(scenario):
    return [scenario.consensus.power_of(office) for office in scenario.offices]


def store(text):
    return load_stored(ScenarioText("stored", "stored", text.encode()))


@pytest.mark.slow
def test_the_ledger_stops_without_an_office_that_has_40_of_91_votes_under_governance():
    steps = "[{id: late, at: 5 s, register: {right: nova, kind: trade-mark, at_office: US, owner: Ann}}]"
    text = write(parties="[Ann]", steps=steps, faults="[{at: 1 s, crash: VICTIM}]")

    def is_committed(victim):
        result = RunFacts(run(load(text.replace("VICTIM", victim)), seed=1)).requests.step_results.get("late")
        return result is not None and result.outcome == "committed"

    assert (is_committed("CN"), is_committed("KR")) == (False, True)


@pytest.mark.sampled(3)
@pytest.mark.parametrize(
    "governance",
    [
        WEIGHTED,
        f"{{model: two-chamber, weights: {WEIGHTS}}}",
        f"{{model: two-chamber, chambers: {{offices: majority, funders: {{weights: {WEIGHTS}}}}}}}",
    ],
)
def test_the_weights_under_governance_count_also_in_the_stored_file(governance):
    scenario = load(write(governance=governance))

    assert list_powers(scenario) == list_powers(store(dump_resolved_yaml(scenario))) == STATED


@pytest.mark.slow
def test_each_option_of_a_stored_comparison_has_its_weights():
    variants = (
        f"{{consensus: {{a: pbft, b: {TENDERMINT}}}, governance: {{c: {WEIGHTED}, d: {WEIGHTED.replace('40', '7')}}}}}"
    )
    scenario = load(write(consensus="", governance="", variants=variants, compare="{seeds: 1-2}"))

    cells = load_all_cells(store(dump_resolved_yaml(scenario)))

    assert sorted(list_powers(cell)[0] for cell in cells) == [1, 1, 7, 40]


@pytest.mark.slow
def test_each_ledger_counts_its_own_weights():
    east = f"{{offices: [CN, US, JP, KR, EM], consensus: {TENDERMINT}, governance: {WEIGHTED}}}"
    ledgers = f"{{east: {east}, west: {{offices: [GB, DE]}}}}"
    scenario = load(write(offices="[CN, US, JP, KR, EM, GB, DE]", consensus="", governance="", ledgers=ledgers))

    parts = split_by_ledger(store(dump_resolved_yaml(scenario)))

    assert list(map(list_powers, parts)) == [STATED, [1, 1]]


def test_the_offices_own_weights_count_if_all_have_one():
    """Up to 0.8.0, every stored scenario and consortium file gave each office its weight."""
    text = write(offices="{CN: {weight: 1}, US: {weight: 1}, JP: {weight: 1}, KR: {weight: 1}, EM: {weight: 1}}")

    assert list_powers(load(text)) == list_powers(store(text)) == [1] * 5


@pytest.mark.parametrize(
    ("keys", "cause"),
    [
        ({"governance": ""}, "states no weights"),
        ({"governance": "{model: weighted, weights: {CN: 40, US: 20, JP: 10, KR: 0}}"}, "KR, EM"),
        ({"offices": "{CN: {weight: 40}, US: {}, JP: {}, KR: {}, EM: {}}"}, "US, JP, KR, EM"),
        ({"governance": TWO_LISTS}, "two chambers"),
        ({"steps": CHANGE}, "stays 40"),
    ],
)
def test_missing_ambiguous_or_changing_weights_are_refused(keys, cause):
    error = find_error(write(**keys))

    assert cause in error.message
    assert "'voting_power: equal'" in error.note
