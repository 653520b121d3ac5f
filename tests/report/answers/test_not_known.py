"""What an answer calls "not known", no other output states, and what it states, no other output contradicts.

For a new reason, put a scenario into `not_known/`, and add one line to `CASES`.
"""

from functools import cache
from pathlib import Path
from unittest.mock import patch

import pytest

import ipchain
from ipchain.office.ledger_doubts import LedgerDoubts
from ipchain.report.answers.queries import format_response_as_data
from ipchain.rights.legal_effects import doubtful_owners, doubtful_terms, extracts, scope, standing
from ipchain.rights.legal_effects.legal_effect import EFFECT_REASONS, END_REASONS, FLAWS
from tests.support.answers.output_readings import Readings, table
from tests.support.wording.sentences import wording

FOLDER = Path(__file__).with_name("not_known")
OWN_SCENARIOS = {path.name.removesuffix(".ipchain.yaml"): path for path in FOLDER.rglob("*.ipchain.yaml")}

CASES = {
    # Statuses
    "status-unknown": "no-office-file",
    "term-over-challenged": "term-over",
    "imported-undated": "undated-import",
    "late-registration": "late-registration",
    "longer-term": "longer-term",
    "transformed-term": "transformed-term",
    "double-patent": "double-patent",
    "left-behind": "left-behind",
    "all-objected": "all-objected",
    "copies-differ": "fork",
    # Owners in law
    "sale-barred": "barred-sale",
    "sold-in-circle": "circle",
    "title-contested": "contested-resale",
    # The scope
    "european-patent": "ep-sale-recorded-in-one-state",
    "european-recordal": "european-licences",
    "european-territory": "european-licences",
    "international-phase": "sale-before-national-phase",
    "hague-declaration": "hague-sale",
    "home-not-listed": "home-on-no-list",
    "without-filing": "work-abroad",
    "register-not-shown": "absent-office",
    "dealings-not-shared": "withheld-sale",
    # Flawed entries
    "signed-by-thief": "forged-sale",
    "key-stolen": "contested-resale",
    "grantor-corrected": "wrong-owner",
    "crossed": "crossed-sale",
    "ledgers-differ": "lying-office",
    # Effects
    "law-unknown": "all-unknown",
    "class-not-stated": "ep-pledge-after-grant",
    "rule-not-stated": "de-secret-found-twice",
    "national-law-decides": "ep-unrecorded-sale",
    "time-not-stated": "time-to-record",
    "time-to-record-runs": "time-to-record",
    "refused-yet-by-contract": "barred-sale",
    "sort-not-recorded": "unrecordable-licence",
    "international-entry-not-stated": "wipo-licence",
    "not-answered": "unanswered",
    "rank-unknown": "unranked-buyers",
    "recordal-day-unknown": "rival-buyers",
    "grantor-title-unknown": "doubtful-grantor",
    "consent-not-stated": "ch-two-pledges",
    "not-provided-in-application": "sub-licence",
    "head-licence-unknown": "sub-licence",
    "survival-not-stated": "sub-licence",
}
"""For each reason of "not known", a scenario in `not_known/`, or a shipped one."""

REASONS_OF_KNOWN_EFFECTS = {
    *END_REASONS,
    *(flaw for flaw, has_effect in FLAWS.items() if has_effect != "unknown"),
    *"""
    made-by-entry against-others-from-entry recorded-in-time recorded-late by-contract note-only by-succession
    succession-recorded not-made-without-entry binds-as-non-exclusive valid-as-non-exclusive not-recorded-in-time
    not-against-others-without-entry no-right-here international-entry-ignored international-entry-ignored-by-law
    international-entry-ignored-by-declaration protected not-registered-yet office-refused right-ended ranks-first
    outranked outranked-in-part grantor-not-owner claim-settled licence-prevails licence-outranked
    licence-outranked-in-part licence-subject-to-rival grantor-without-title consent-not-given barred-for-kind
    exclusivity-without-consent barred-in-application head-licence-ineffective survives-head-licence
    """.split(),  # noqa: SIM905
}
REASONS_OF_EARLIER_EDITIONS = {"title-lost"}


@cache
def play(name):
    return ipchain.run(OWN_SCENARIOS.get(name, name), keep_messages=False)


def list_declared_reasons(module):
    constants = (getattr(module, name) for name in module.__annotations__)
    return [constant for constant in constants if isinstance(constant, str)]


def test_every_reason_has_a_case():
    modules = (standing, doubtful_terms, doubtful_owners, scope)
    reasons = {reason for module in modules for reason in list_declared_reasons(module)} | set(EFFECT_REASONS)

    assert reasons - REASONS_OF_KNOWN_EFFECTS - REASONS_OF_EARLIER_EDITIONS == CASES.keys() - {"copies-differ"}


@pytest.mark.slow
@pytest.mark.parametrize("name", sorted({*OWN_SCENARIOS, *CASES.values()}))
def test_a_case_shows_its_reasons_and_no_output_contradicts_the_answer(name):
    readings = Readings(play(name))

    assert {reason for reason, case in CASES.items() if case == name} <= readings.collect_reasons()
    assert readings.list_contradictions() == []


@pytest.mark.slow
@pytest.mark.parametrize(
    "name",
    ["barred-sale", "unknown-owner", "forged-sale", "forged-across-link", "no-office-file", "missing-membership",
     "unknown-classes", "forged-surrender", "forged-pledge", "forged-licence"],
)  # fmt: skip
def test_an_expectation_on_what_is_not_known_is_not_tested(name):
    assert play(name).verdict == "not-tested"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "bug", "outputs"),
    [
        ("office-returned", patch.object(LedgerDoubts, "list_absences", lambda _: ()), {"gateway", "node show"}),
        ("contested-resale", patch.object(LedgerDoubts, "_find_flaws", lambda *_: {}), {"gateway", "node show"}),
        ("absent-office", patch.object(extracts, "find_standing", lambda *_: standing.Standing("no")),
         {"rights.csv", "ST.96", "portfolio"}),
    ],
    ids=["office-forgets-absences", "office-forgets-theft", "extracts-are-definite"],
)  # fmt: skip
def test_a_planted_bug_is_found(name, bug, outputs):
    with bug:
        contradictions = Readings(ipchain.run(OWN_SCENARIOS[name], keep_messages=False)).list_contradictions()

    assert {text.partition(", but ")[2].partition(" has ")[0] for text in contradictions} == outputs


@pytest.mark.slow
def test_a_past_query_is_judged_by_the_absences_of_its_day():
    """On the day of the query, the renewal that the suspension has barred is not yet made up for."""
    text = OWN_SCENARIOS["office-returned"].read_text(encoding="utf-8")
    text = text.replace("2038-06-01", "2037-02-10").replace("2038-09-10", "2037-02-20")
    query = "  - {{at: {}, id: {}, query: {{right: nova, at_office: DE}}}}\n".format
    renewal = "  - {at: 2037-02-25, renew: {right: nova, at_office: GB}}\n"
    text = text.replace("  - {at: 2036-12-01", query("2030-01-10", "before") + "  - {at: 2036-12-01")
    text = text.replace("ask:", query("2037-02-22", "missed") + renewal + query("2037-03-01", "after") + "ask:")
    run = ipchain.run(ipchain.load(text), keep_messages=False)._facts

    states = [format_response_as_data(run, run.steps[step])["states"]["GB"] for step in ("before", "missed", "after")]
    assert states == ["registered", "unknown", "registered"]


@pytest.mark.slow
def test_the_answer_and_the_report_name_the_copy_that_has_a_right():
    result = play("fork")
    copies = "copies differ: no entry at Office QP and Bob at Office QO"

    assert copies in result.ask("owner", "nova").answer.en
    assert copies in repr(result.right("nova"))
    assert result.right("nova")._life.do_records_differ


@pytest.mark.slow
def test_an_absent_state_does_not_keep_a_european_patent_in_force():
    (answer,) = play("absent-state").answer.questions

    assert [answer.value[office]["is"] for office in ("DE", "GB", "EP")] == ["no", "unknown", "unknown"]
    assert "UKIPO left" in repr(answer.table.rows)


@pytest.mark.slow
def test_an_export_has_no_date_for_a_priority_that_only_some_classes_may_have():
    result = play("partial-priority")
    (row,) = (row for row in table(result, "rights") if row["office"] == "JP")

    assert result.ask("priority_date", "nova", at_office="JP").value == "unknown"
    assert row["priority"]
    assert not row["priority_date"]


@pytest.mark.slow
def test_a_refused_restoration_names_the_date_that_the_import_lacks():
    answer = play("undated-expiry").ask("outcome", "restoration").answer

    assert wording("law-refusals.nothing-to-restore-undated", right="NOVA") in answer.en
