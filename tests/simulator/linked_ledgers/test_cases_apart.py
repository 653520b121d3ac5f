"""The worked cases with an extension, played with a ledger for each office: bases, challenges and interests cross."""

from itertools import combinations

import pytest
import yaml

from ipchain.api.play import asked_of
from ipchain.problems import ScenarioError
from ipchain.simulator.facts.run_facts import RunFacts
from ipchain.simulator.runner import run
from tests.support.interop.same_law import PAUSE_S, broken, outcome, registers
from tests.support.paths import ROOT

FILES = {
    path.name.partition(".")[0]: text
    for path in sorted((ROOT / "cases").glob("*/*.yaml"))
    if "extend:" in (text := path.read_text(encoding="utf-8")) and "holdings:" not in text and "faults:" not in text
}

NEVER_SENT = {"ca-national-phase-from-priority", "madrid-priority-added-class", "madrid-priority-not-first"}
"""Their first filing never crosses to the ledger on which its priority is claimed."""

SOLD_FOR_ANOTHER_OFFICE = {
    "designation-sold-then-basic-invalid",
    "madrid-buyer-not-entitled",
    "sold-class-falls-with-basic-mark",
    "sold-for-one-member",
}
"""A sale for some offices needs them all on its ledger."""

SOLD_AT_WIPO = {"madrid-assignee-corrected", "madrid-buyer-designates-at-wipo", "madrid-sale-spares-basic-mark"}
"""The title stays on the ledger of the basic mark, so WIPO's ledger cannot enter the sale."""


def played(file, **more):
    return RunFacts(run(asked_of(file | more).value, measured=False, keep_messages=False))


@pytest.mark.slow
@pytest.mark.sampled_in_ci(23)
@pytest.mark.parametrize("name", FILES)
def test_a_case_ends_as_on_one_ledger(name):
    file = yaml.load(FILES[name], yaml.BaseLoader)
    file = {key: value for key, value in file.items() if key not in {"expect", "ask", "answers"}}
    offices = file["offices"] if isinstance(file["offices"], dict) else {code: {} for code in file["offices"]}
    ledgers = {}
    for code, office in offices.items():
        seat = office["near"] if office.get("role") == "court" else code
        ledgers.setdefault(f"at-{seat.lower()}", {"offices": []})["offices"].append(code)
    links = [{"between": list(pair), "relayers": 1} for pair in combinations(ledgers, 2)]
    if file.keys() & {"registers", "recordal"}:  # linked ledgers support neither
        with pytest.raises(ScenarioError, match=r"needs 'registers: one-title'|'recordal' works with one ledger only"):
            played(file, ledgers=ledgers, links=links)
        return

    for number, step in enumerate(file["steps"]):
        step.pop("after", None)
        step["at"] = f"{2 + PAUSE_S * number} s"
    file |= {
        "duration": f"{4 + PAUSE_S * len(file['steps'])} s",
        "consensus": {"model": "hub", "block_interval": "50 ms"},
    }
    if name in SOLD_FOR_ANOTHER_OFFICE:
        with pytest.raises(ScenarioError, match="E413"):
            played(file, ledgers=ledgers, links=links)
        return
    one, apart = played(file), played(file, ledgers=ledgers, links=links)

    assert broken(apart) == []
    if name in NEVER_SENT:
        assert next(iter(apart.law.crossed_steps.values())).outcome.reason == "priority-unknown"
    elif "id: validation" in FILES[name]:  # a European patent is validated only for states of the EPO's ledger
        assert outcome(apart, "validation") == "route-not-offered"
    elif name in SOLD_AT_WIPO:
        assert outcome(apart, "sale") == "title-elsewhere"
    else:
        assert [outcome(apart, step) for step in one.steps] == [outcome(one, step) for step in one.steps]
        assert (registers(apart), apart.law.crossed_steps) == (registers(one), {})
