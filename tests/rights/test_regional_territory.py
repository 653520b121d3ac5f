"""Licences, sales and questions for single states of an EU right."""

import pytest
from msgspec.structs import replace

import ipchain
from ipchain.analysis.metrics.licence_conflicts import find_licence_conflicts
from ipchain.foundation.trace import EffectShown
from ipchain.rights.dealings import dealing, regional_territory
from ipchain.rights.office_law.legal_profile import collect_regions
from ipchain.scenario.loader import parse
from tests.support.rights.office_stories import (
    answer_of,
    at_end,
    grounds_of,
    holds,
    international,
    law_with,
    licence,
    list_alarms,
    sale,
    text_of,
)
from tests.support.rights.rights_stories import act, filed

EU_MARK = [filed("EM"), "jump: 2027-03-09"]
EXCLUSIVE = "exclusive: yes"


def test_licences_collide_only_where_their_states_overlap():
    steps = [
        *EU_MARK,
        "id: german, " + licence("DE", EXCLUSIVE),
        "id: spanish, " + licence("ES, PT", EXCLUSIVE, "from: a, to: k"),
        "id: union, " + licence("EM", parties="from: a, to: v"),
    ]
    result = holds("EM, DE", steps, "legal_effect: {of: spanish, in: [ES, EM]}", "legal_effect: {of: union, in: [DE]}")
    effects = {effect.act: (effect.office, effect.conflicts) for _, effect in result.trace.only(EffectShown)}
    regions = collect_regions(office.legal for office in result.scenario.offices)
    conflicts = find_licence_conflicts(result.trace.records, None, regions)

    assert effects == {"german": ("EM", ()), "spanish": ("EM", ()), "union": ("EM", ("german", "spanish"))}
    assert conflicts.true_conflicts == conflicts.detected_conflicts == (("union", "german"), ("union", "spanish"))


def test_a_sub_licence_stays_within_the_states_of_its_head_licence():
    steps = [
        *EU_MARK,
        licence("DE, FR", "sublicence: yes"),
        licence("FR", parties="from: b, to: k"),
        licence("IT", parties="from: b, to: k") + " => beyond-parent-licence",
        licence("EM", parties="from: b, to: k") + " => beyond-parent-licence",
    ]
    holds("EM", steps, at_end("licensees: [b, k]"))


@pytest.mark.slow
def test_a_licence_for_a_state_and_its_royalty_end_with_the_eu_mark():
    royalty = "royalty: {amount: 100 EUR, every: 1 month, after_end: 1 year}"
    steps = [*EU_MARK, "id: spanish, " + licence("ES", royalty), "jump: 2027-06-09"]
    steps += [act("surrender", "consent: [b]", "EM"), "jump: 2028-01-11"]
    holds("EM", steps, "owed: {by: b, to: a, exactly: 300 EUR}", "legal_effect: {of: spanish, not_in: [ES]}")
    (owed,) = answer_of("EM", steps, "owed: {by: b}").questions
    assert owed.missing_facts == (("EM", "registers.trade-mark.royalties.after_end"),)


@pytest.mark.parametrize("kind", ["trade-mark", "design"])
def test_a_designation_of_the_eu_is_licensed_for_a_state_and_assigned_only_whole(kind):
    steps = [
        *international("IB, EM", kind, "CH"),
        "id: french, " + licence("FR"),
        sale("IB", "territory: [FR]") + " => whole-region-only",
        sale("IB", "territory: [EM]"),
    ]
    holds("IB, CH, EM", steps, "legal_effect: {of: french, in: [FR]}")


def test_a_state_with_a_national_right_means_that_right_and_at_the_euipo_both():
    steps = [
        *international("EM"),
        "id: national, " + licence("DE", office="DE"),
        "id: both, " + licence("DE", parties="from: a, to: k"),
        licence("EM", "sublicence: yes", "from: a, to: v"),
        "id: regional, " + licence("DE", parties="from: v, to: k"),
    ]
    offices = {}
    for _, effect in holds("DE, EM", steps).trace.only(EffectShown):
        offices.setdefault(effect.act, set()).add(effect.office)

    assert [offices[step] for step in ("national", "both", "regional")] == [{"DE"}, {"DE", "EM"}, {"EM"}]


def test_the_answer_for_a_state_cites_the_law_of_the_regional_office():
    steps = [*EU_MARK, "id: german, " + licence("DE")]
    (question,) = answer_of("EM, DE", steps, "legal_effect: {of: german, at_office: DE}").questions

    assert question.value == {"EM": "in-effect"}
    assert "Art. 27(1)" in grounds_of(question)
    assert "for Germany only" in grounds_of(question)


def test_the_eu_right_answers_for_a_member_state_without_a_national_right():
    steps = [*EU_MARK, "id: sale, " + sale("EM"), "id: french, " + licence("FR", parties="from: b, to: k")]
    status, absent_office, non_member, owner, rank, sale_effect, licence_effect = answer_of(
        "EM, DE, CH",
        steps,
        *(f"status: {{right: m, at_office: {state}}}" for state in ("DE", "ES", "CH")),
        *(f"{kind}: {{right: m, at_office: DE}}" for kind in ("owner", "priority_date")),
        *(f"legal_effect: {{of: {step}, at_office: ES}}" for step in ("sale", "french")),
    ).questions

    assert status.answer.en == "As a right at EUIPO, ALPHA is in force until 13 January 2036."
    assert "covers all its member states, including Germany" in grounds_of(status)
    assert absent_office.value == status.value
    assert non_member.value["CH"]["is"] == "no"
    assert owner.value["m"]["in_law"] == {"EM": {"b": "1/1"}}
    assert rank.value["day"] == "2026-01-13"
    assert (sale_effect.value, licence_effect.value) == ({"EM": "in-effect"}, None)


@pytest.mark.slow
def test_the_status_in_a_member_state_names_the_eu_right_once_the_national_one_has_ended():
    steps = [filed("DE"), act("extend", "to: [EM], route: direct"), "jump: 2028-01-11", act("surrender")]
    questions = ("status: {right: m, at_office: DE, as_of: 2027-06-01}", "status: {right: m, at_office: DE}")
    replies = answer_of("DE, EM", steps, *questions).questions
    before, after = ({office: status["is"] for office, status in reply.value.items()} for reply in replies)

    assert (before, after) == ({"DE": "yes"}, {"DE": "no", "EM": "yes"})


def test_the_regional_office_may_forbid_a_licence_for_a_state():
    law = law_with("EM", "licence.partial_territory", "no")
    holds("EM", [*EU_MARK, licence("DE") + " => whole-region-only"], law=law)


@pytest.mark.slow
def test_a_licence_for_a_state_keeps_its_limit_on_a_linked_ledger():
    ledgers = "\nledgers: {home: {offices: [CH]}, union: {offices: [EM]}}\nlinks: [{between: [home, union]}]"
    steps = [
        *international("EM", origin="CH"),
        "id: french, " + licence("FR", "sublicence: yes", office="CH"),
        "recognise: {entry_of: french, at_office: EM}",
        "id: italian, " + licence("IT", parties="from: b, to: k"),
    ]
    expect = ["outcome: {step: french, is: committed}", "outcome: {step: italian, is: refused}"]
    text = text_of("CH, EM", steps, expect, more=ledgers)

    assert ipchain.run(ipchain.load_text(text), keep_messages=False).verdict == "holds"


@pytest.mark.parametrize(("state", "code"), [("CH", "E407"), ("NO", "E401")])
def test_the_loader_reports_a_state_that_the_right_does_not_reach(state, code):
    _, problems = parse(text_of("EM, DE, CH", [*EU_MARK, licence(state)]), "story")
    assert code in [problem.code for problem in problems]


@pytest.mark.slow
def test_the_second_reading_finds_an_eu_mark_that_reaches_no_state(monkeypatch):
    steps = [*EU_MARK, licence("DE")]
    assert list_alarms("EM", steps) == ""
    monkeypatch.setattr(regional_territory, "_find_regional_offices", lambda *_: set())
    assert "territory-outside-right" in list_alarms("EM", steps)


@pytest.mark.slow
def test_the_second_reading_finds_a_sub_licence_for_another_state(monkeypatch):
    def ignore_states(sublicence, parent, _regions, lies_within=dealing.lies_within):
        return lies_within(replace(sublicence, contract_territory=()), replace(parent, contract_territory=()))

    steps = [*EU_MARK, licence("DE", "sublicence: yes"), licence("FR", parties="from: b, to: k")]
    assert list_alarms("EM", steps) == ""
    monkeypatch.setattr(dealing, "lies_within", ignore_states)
    assert "beyond-parent-licence" in list_alarms("EM", steps)
