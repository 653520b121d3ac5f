"""The scorecard: each indicator from a run that shows it, and "not measured" from one that does not."""

from dataclasses import replace

import pytest

from ipchain.analysis.checkers.verdict import Finding
from ipchain.foundation.names import SECOND
from ipchain.report.data.governance import gather_governance
from ipchain.report.data.power import gather_power
from ipchain.report.data.scorecard import IndicatorValue, ScorecardInputs, gather_scorecard
from ipchain.scenario.loader import load
from ipchain.sentences.catalogue import LANGUAGES
from ipchain.simulator.facts.run_facts import RunFacts
from ipchain.simulator.runner import run
from tests.support.report.page_reader import section_of, tables_of
from tests.support.report.shipped_runs import collect_shipped_data, read_shipped_facts


@pytest.fixture(scope="module")
def result():
    return read_shipped_facts("cable-cut").result


def seen(result, **more):
    return ScorecardInputs(
        RunFacts(result), gather_power(RunFacts(result)), gather_governance(RunFacts(result)), **more
    )


def card(result, **more):
    return {(one.id, one.verb): one for one in gather_scorecard(seen(result, **more))}


@pytest.mark.slow
def test_every_indicator_of_cable_cut_has_the_word_that_follows_from_the_run(result):
    words = {name: one.rating for (name, of), one in card(result).items() if not of}
    assert words["one-owner"] == words["equal-after-faults"] == words["foreign-verification"] == "met"
    assert words["right-reasons"] == words["personal-data"] == words["office-codes"] == "met"
    assert words["time-to-final"] == words["decided-during-faults"] == "partly"
    unseen = {"corrections", "decision-time", "participation", "rule-changes", "mixed-versions"}
    assert {name for name, word in words.items() if word == "not-measured"} >= unseen


def test_what_the_run_gave_no_occasion_for_is_not_measured_and_has_no_value():
    bare = run(replace(load("healthy"), duration_us=5 * SECOND, steps=(), load=(), expect=()))
    found = card(bare)
    assert not [key for key in found if key[0] == "flows"]
    for name in ("legal-basis", "right-reasons", "foreign-verification", "time-to-final", "decided-during-faults"):
        assert (found[name, ""].rating, found[name, ""].value) == ("not-measured", None)


@pytest.mark.slow
def test_a_broken_guarantee_is_not_met(result):
    broken = tuple(replace(one, finding=Finding.DOES_NOT_HOLD) if "owner" in one.id else one for one in result.verdicts)
    assert card(replace(result, verdicts=broken))["one-owner", ""].rating == "not-met"


@pytest.mark.slow
def test_steps_that_were_refused_as_expected_count_as_done_and_others_do_not(result):
    found = card(result)
    assert found["flows", "assign"].value == IndicatorValue("of", 2, 2)
    silent = replace(result, scenario=replace(result.scenario, expect=()))
    assert card(silent)["flows", "assign"].rating == "partly"


@pytest.mark.slow
def test_a_name_in_clear_on_the_ledger_is_found(result):
    """The identifier of a party is on every ledger; called by it, the party's name would be there in clear."""
    owner = result.scenario.parties[0]
    named = replace(owner, id=owner.id, name=str(owner.id)[:-1])
    scenario = replace(result.scenario, parties=(named, *result.scenario.parties[1:]))
    assert card(replace(result, scenario=scenario))["personal-data", ""].rating == "not-met"


@pytest.mark.slow
def test_the_figures_of_interoperability_are_taken_as_they_are(result):
    found = card(result, round_trip_counts=(3, 4), well_formed_counts=(9, 9), deadline_counts=(0, 2))
    assert found["equal-after-conversion", ""].rating == "partly"
    assert found["schema-valid", ""].rating == "met"
    assert found["time-limits", ""].rating == "not-met"


@pytest.mark.slow
@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("language", LANGUAGES)
def test_the_page_has_every_indicator_once_in_every_language(language):
    dossier = collect_shipped_data("cable-cut")
    names = [
        row[0] for table in tables_of(section_of(dossier, "scorecard", language, "researcher")) for row in table.rows
    ]
    assert len(names) == len(set(names)) == len(dossier.scorecard)
