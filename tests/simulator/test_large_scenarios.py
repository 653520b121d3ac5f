"""The scenarios of `scenarios/large` take minutes, so the tests play a shortened copy of each."""

import pytest

from ipchain.report.data.messages import gather_messages
from ipchain.scenario.files import LARGE_GROUP_PREFIX, list_shipped_scenarios
from ipchain.scenario.loader import load
from ipchain.simulator.facts.run_facts import RunFacts
from ipchain.simulator.runner import run
from ipchain.tools.findings.file import load_shipped_findings

SIX = ("china", "united-states", "japan", "korea", "europe", "germany")
SHORTENED: dict[str, tuple[str, ...]] = {
    "large/year-of-six-offices": (
        "duration=6 days",
        "faults.china-stops.at=3 days",
        "faults.united-states-stop.at=5 days",
        *(f"load.{one}.until=5 days" for one in SIX),
    ),
    "large/year-of-madrid": ("duration=31 h", "load.filings.until=24 h", "load.filings.rate=15 / h"),
}
"""For each large scenario, what `--set` makes it a run of a few seconds."""


def test_every_large_scenario_has_a_shortened_copy_or_is_checked_by_a_finding():
    names = {name for name, _ in list_shipped_scenarios(with_large=True) if name.startswith(LARGE_GROUP_PREFIX)}
    cited = {LARGE_GROUP_PREFIX + name for finding in load_shipped_findings().findings for name in finding.scenarios}
    assert names - cited == set(SHORTENED)


@pytest.mark.slow
@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("name", SHORTENED)
def test_a_shortened_copy_holds_and_the_page_finds_its_messages(name):
    result = run(load(name, overrides=SHORTENED[name], allow_large=True))
    assert (result.is_complete, result.ok) == (True, True)
    # Among six offices, a skip postpones a message until its office has stopped.
    assert gather_messages(RunFacts(result)) is not None
