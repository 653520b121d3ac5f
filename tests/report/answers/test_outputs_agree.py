"""No two outputs of one run disagree on a status, an owner, a day or a legal effect, at its end or on a past day."""

from collections import Counter
from datetime import date

import pytest

import ipchain
from ipchain.report.answers.compose import build_answer
from ipchain.report.answers.replies import reply_to
from ipchain.report.export import build_st96_export
from ipchain.scenario.loading.questions import build_question
from ipchain.simulator.facts.run_facts import RunFacts
from tests.support.answers.dealing_stories import draw_dealing_story
from tests.support.answers.drawn_stories import played
from tests.support.answers.legal_statements import (
    Statements,
    find_contradictions,
    list_copies,
    read_offices,
    read_st96,
    read_tables,
)
from tests.support.answers.planted_contradictions import PLANTED_BUGS, finds_planted_bug, keep_sold_designation_in_force
from tests.support.wording.sentences import pattern, wording

SOLD_DESIGNATION = "designation-sold-then-basic-invalid"
FIRST_SEEDS = {
    "sold-designation-in-force": 17,
    "gateway-a-day-late": 1,
    "st96-licence-a-day-late": 2,
    "report-of-a-stale-copy": 83,
    "licensor-without-title": 19,
    "class-with-two-owners": 1,
    "contract-ignored-before-entry": 30,
}
"""The first seed that finds each planted bug, as `tests/campaigns/contradictions.py --planted` prints it."""

OUTPUTS_BY_TOPIC = {
    "phase": {"answer", "note", "expectation", "report", "Python", "node show", "gateway", "table", "ST.96"},
    "owner names": {"answer", "sentence", "note", "expectation", "report", "Python", "node show", "gateway", "ST.96"},
    "owners in law": {"answer", "expectation", "node show"},
    "last day": {"answer", "expectation", "node show", "gateway"},
    "last day of term": {"note", "node show", "gateway", "table", "ST.96"},
    "effect": {"answer", "sentence", "step line", "expectation", "report"},
    "validity": {"answer", "sentence", "step line", "report"},
    "end of effect": {"step line", "report", "ST.96"},
    "past effect": {"answer", "report"},
    "past title of seller": {"answer", "report"},
}
"""What must have been compared. A reader that no longer recognises its output would otherwise pass in silence."""


def play(*steps, **settings):
    """Play Ann's German mark, which is designated for Japan and the United Kingdom, and then these steps."""
    filing = {"right": "nova", "kind": "trade-mark", "at_office": "DE", "owner": "ann", "nice_classes": [9, 25]}
    extension = {"right": "nova", "at_office": "DE", "to": ["IB", "JP", "GB"]}
    story = {
        "title": "Do all outputs agree?",
        "calendar": "2026-03-02",
        "consensus": "hub",
        "offices": ["DE", "IB", "JP", "GB"],
        "parties": {party: {"name": party, "home": "DE"} for party in ("ann", "bob", "lena")},
        "steps": [{"register": filing}, {"extend": extension}, *steps],
    }
    return played(story | settings)


def license_to_lena(office, territory, **terms):
    act = {"right": "nova", "at_office": office, "from": "ann", "to": "lena", "territory": [territory]}
    return {"id": "licence", "license": act | terms}


def read_registers(result, day):
    statements = Statements(day)
    read_offices(statements, list_copies(result, result.ended_at_us))
    return statements


def ask(result, **question):
    return reply_to(RunFacts(result), build_question(question, result.scenario))


@pytest.mark.slow
def test_the_outputs_of_drawn_stories_agree_and_all_are_compared():
    """These seeds together reach every output on every topic. `tests/campaigns/contradictions.py` searches further."""
    comparisons = Counter()
    for seed in (2, 6, 11, 17):
        assert find_contradictions(played(draw_dealing_story(seed)), comparisons) == [], seed

    for topic, outputs in OUTPUTS_BY_TOPIC.items():
        assert {output for output in outputs if comparisons[output, topic]} == outputs, topic


@pytest.mark.slow
@pytest.mark.sampled_in_ci(7)
@pytest.mark.parametrize("name", PLANTED_BUGS)
def test_a_planted_contradiction_is_found(name):
    assert finds_planted_bug(name, FIRST_SEEDS[name])


@pytest.mark.slow
def test_a_sold_designation_falls_with_its_basic_mark_in_every_output():
    result = ipchain.run(SOLD_DESIGNATION, keep_messages=False)
    (status,) = result.answer.questions
    lines = {line.step: line.became.en for line in result.answer.steps}

    assert status.value["JP"] == {"is": "no", "day": "2029-03-06", "classes": []}
    assert "2036" not in " ".join(sentence.en for sentence in (status.answer, *status.because))
    assert wording("law.line-fall", count=2, places="Japan and the United Kingdom") in lines["decision"]
    assert result.right("nova/2").statuses["JP"] == "cancelled"
    assert "JP" not in result.right("nova").statuses
    assert result.ask("status", "nova", at_office="JP", as_of="2029-03-05").value["JP"]["is"] == "yes"
    with keep_sold_designation_in_force():
        in_force = pattern("ask.full-in-force", where="", day="8 September 2036")
        assert in_force.search(ipchain.run(SOLD_DESIGNATION).answer.questions[0].answer.en)


@pytest.mark.slow
def test_an_opposition_is_in_time_until_the_day_that_an_office_shows():
    last_day = date(2026, 6, 2)

    def play_opposition(day):
        opposition = {"id": "opposition", "oppose": {"right": "nova", "at_office": "DE", "by": "bob"}}
        return play({"jump": str(day)}, opposition)

    in_time = play_opposition(last_day)
    too_late = play_opposition(last_day.replace(day=last_day.day + 1))

    assert read_registers(in_time, last_day).get("last day to oppose", "nova", "DE") == last_day
    assert RunFacts(in_time).requests.step_results["opposition"].outcome == "pending"
    assert RunFacts(too_late).requests.step_results["opposition"].outcome == "refused"


def test_a_licence_is_in_force_until_the_day_that_every_output_shows():
    result = play(license_to_lena("DE", "DE", term="1 year"))
    key = ("nova", 1, "lena")
    statements = read_registers(result, date(2027, 3, 1))
    read_tables(statements, RunFacts(result).law.registers.extracts)
    read_st96(statements, RunFacts(result).law.registers.extracts)

    assert list(statements.outputs_by_subject["last day of licence", *key]) == [date(2027, 3, 1)]
    assert list(statements.outputs_by_subject["licence in register", *key, "DE"]) == [(True, date(2027, 3, 1))]
    assert statements.get("licence in force", *key)
    assert not read_registers(result, date(2027, 3, 2)).get("licence in force", *key)


@pytest.mark.slow
def test_an_exported_licence_keeps_its_last_day_when_it_is_imported(tmp_path):
    day, extracts, names, _ = RunFacts(play(license_to_lena("DE", "DE", term="1 year"))).law.registers
    build_st96_export(extracts, day, names).write(tmp_path, force=False)
    file = tmp_path / "import.ipchain.yaml"
    file.write_text(
        "ipchain: 1\ntitle: Import\ncalendar: 2027-03-01\nconsensus: hub\noffices: [DE, JP]\nduration: 5 s\n"
        "holdings: {DE: DE-trade-mark.xml}\n"
    )

    registers = ipchain.run(file, keep_messages=False).at("5 s").office("DE").state
    (licence,) = registers.right(registers.rights["right"][0]).licences
    assert (licence.until, licence.in_force) == (date(2027, 3, 1), True)


@pytest.mark.slow
def test_a_licence_for_goods_that_were_sold_ends_with_their_division():
    sale = {"right": "nova", "at_office": "IB", "from": "ann", "to": "bob", "territory": ["GB"], "part_of": [9]}
    surrender = {"right": "nova/2", "at_office": "GB", "by": "bob"}
    steps = (license_to_lena("GB", "GB", part_of=[9]), {"jump": "2027-01-05"}, {"assign": sale})

    assert pattern("law.licensees", number=1, parties="lena").search(" ".join(ask(play(*steps), owner="nova").grounds))
    result = play(*steps, {"surrender": surrender}, {"jump": "2028-01-04"})
    effect = ask(result, legal_effect={"of": "licence", "at_office": "GB"})
    assert effect.answer == wording("ask.effect-ended", day="5 January 2027")
    assert [extract.right for extract in RunFacts(result).law.registers.extracts if extract.licences] == ["nova/2"]


def test_a_note_on_an_expired_term_covers_a_designation_that_was_sold():
    sale = {"right": "nova", "at_office": "IB", "from": "ann", "to": "bob", "territory": ["JP"]}
    remarks = build_answer(RunFacts(play({"assign": sale}, {"jump": "2036-05-01"}))).remarks

    note = '"nova/2" is in its grace period at JPO: its term ended on 2 March 2036'
    assert any(note in remark.en for remark in remarks)


@pytest.mark.slow
def test_a_question_for_an_earlier_day_ignores_entries_after_its_midnight():
    sale = {"at": "25 h", "assign": {"right": "nova", "at_office": "DE", "from": "ann", "to": "bob"}}
    result = play(sale, duration="26 h")

    assert ask(result, owner="nova").value["nova"]["record"] == {"bob": "1/1"}
    assert ask(result, owner={"right": "nova", "as_of": "2026-03-02"}).value["nova"]["record"] == {"ann": "1/1"}


@pytest.mark.slow
def test_a_division_that_was_extended_can_be_licensed_where_it_was_divided():
    sale = {"right": "nova", "at_office": "DE", "from": "ann", "to": "bob", "part_of": [9]}
    extension = {"right": "nova/2", "at_office": "DE", "to": ["CH"]}
    licence = license_to_lena("DE", "DE", right="nova/2", **{"from": "bob"})
    result = play({"assign": sale}, {"extend": extension}, licence, offices=["DE", "IB", "JP", "GB", "CH"])

    assert RunFacts(result).requests.step_results["licence"].outcome == "committed"


def test_a_class_that_was_assigned_at_one_office_has_one_owner_there():
    sale = {"right": "nova", "at_office": "IB", "from": "ann", "to": "bob", "territory": ["GB"], "part_of": [25]}
    remainder, division = ask(play({"assign": sale}), owner="nova").answer.split("; ")

    assert remainder.startswith("for classes 9 and 25 at DPMA and JPO, for class 9 at UKIPO: ann")
    assert division.startswith("at UKIPO: for class 25: bob")


@pytest.mark.slow
def test_a_sold_designation_keeps_its_effects_when_the_seller_extends_to_that_office_again():
    sale = {"right": "nova", "at_office": "IB", "from": "ann", "to": "bob", "territory": ["JP"]}
    extension = {"right": "nova", "at_office": "DE", "to": ["JP"]}
    surrender = {"right": "nova", "at_office": "JP", "by": "ann"}
    result = play({"id": "sale", "assign": sale}, {"id": "again", "extend": extension}, {"surrender": surrender})

    assert ask(result, owner="nova").value["nova/2"]["in_law"] == {"JP": {"bob": "1/1"}}
    assert ask(result, legal_effect="sale").value == {"JP": "in-effect"}
    assert ask(result, legal_effect="again").value == {"JP": "ended"}
