"""A date that a register file lacks is not known, and neither is a rank or an end that would follow from it."""

import csv
from datetime import date

import pytest

import ipchain
from ipchain.api.export import export
from ipchain.cli.offices.node_import import _read_rights
from ipchain.cli.offices.showing import _describe_licence, _describe_state_and_dates
from ipchain.errors import UsageError
from ipchain.interop.record import build_record
from ipchain.node.control_readings import _build_register_entry
from ipchain.register_files.reading import read_register
from ipchain.register_files.records import Hints
from ipchain.report.answers.replies import reply_to
from ipchain.report.verification import _collect_fields
from ipchain.rights.actions import HeldLicence
from ipchain.rights.office_law.law import build_office_law
from ipchain.scenario.data.offices import load_profile
from ipchain.scenario.loading.questions import build_question
from ipchain.simulator.facts.run_facts import RunFacts

HEADER = "Number,Owner,Mark,Class,Status,Filing date,Registration date,Expiry date\n"
MARKS = (
    "1,Aurora Ltd,NOVA,9,Registered,,,\n"
    "2,Aurora Ltd,LUNA,9,Registered,,2019-05-06,\n"
    "3,Aurora Ltd,SOL,9,Registered,2018-04-03,,\n"
    "4,Aurora Ltd,VEGA,9,Cancelled,,,\n"
    "5,Borealis Ltd,NOVA,9,Registered,2018-04-03,2018-09-03,2028-04-03\n"
    "6,Aurora Ltd,ORION,9,Published,,,\n"
)


def play(folder, story="", *, office="GB", kind="trade-mark", rows=MARKS, header=HEADER):
    (folder / "rights.csv").write_text(header + rows)
    named = [f"{office}-{'' if kind == 'trade-mark' else f'{kind}-'}{row[0]}" for row in rows.splitlines()]
    file = folder / "story.ipchain.yaml"
    file.write_text(
        f"ipchain: 1\ntitle: Undated\ncalendar: 2026-03-02\nconsensus: hub\noffices: [{office}, FR]\n"
        f"holdings: {{{office}: {{files: rights.csv, kind: {kind}, named: [{', '.join(named)}]}}}}\n{story}"
    )
    return ipchain.run(file, keep_messages=False)


def read_facts(result):
    return RunFacts(result._played)


def ask(result, **question):
    return reply_to(read_facts(result), build_question(question, result._played.scenario)).value


@pytest.fixture(scope="module")
def imported(tmp_path_factory):
    return play(tmp_path_factory.mktemp("undated"), "duration: 2 s\n")


@pytest.mark.parametrize(("right", "last_day"), [("GB-1", None), ("GB-2", None), ("GB-3", "2028-04-03")])
def test_a_term_is_known_only_if_its_start_is(imported, right, last_day):
    assert ask(imported, status=right)["GB"] == {"is": "yes", "day": last_day, "classes": [9]}


def test_a_rank_needs_a_filing_date(imported):
    assert [ask(imported, priority_date=right) for right in ("GB-1", "GB-2")] == ["unknown", "unknown"]
    assert ask(imported, priority_date="GB-5") == {"day": "2018-04-03", "claim": "", "rivals": {"GB-1": "unknown"}}
    assert ask(imported, settles="GB-1") == {"GB": "unknown"}


@pytest.mark.slow
def test_exports_have_only_the_days_that_are_stated_or_follow_from_them(imported, tmp_path):
    export(imported, tmp_path / "csv", to="csv")
    export(imported, tmp_path / "xml", to="st96")

    with (tmp_path / "csv" / "rights.csv").open(encoding="utf-8-sig") as file:
        days = [[row[name] for name in ("filed", "registered", "expires")] for row in csv.DictReader(file)]
    assert days[:3] == [["", "", ""], ["", "2019-05-06", ""], ["2018-04-03", "", "2028-04-03"]]
    assert "2026-03-02" not in (tmp_path / "csv" / "rights.csv").read_text(encoding="utf-8")
    assert "2026-03-02" not in (tmp_path / "xml" / "GB-trade-mark.xml").read_text().partition("<tmk:Trademark>")[2]


def test_an_office_shows_no_stand_in(imported):
    right = read_facts(imported).law.state.rights["GB-1"]
    entry = _build_register_entry(right, right.parts[0])

    assert (entry.since, entry.filed_on, entry.last_day) == (None, None, None)
    view = imported.at("2 s").office("GB").state.right("GB-1")
    assert list(_describe_state_and_dates(entry, view, date(2026, 3, 2))) == ["registered", "filing date not known"]


@pytest.mark.slow
def test_later_the_status_is_not_known_and_the_ledger_neither_ends_nor_registers_the_right(tmp_path):
    story = (
        "steps:\n"
        "  - {at: 2027-01-04, renew: {right: GB-2, at_office: GB}, expect: committed}\n"
        "  - {at: 2040-01-04, renew: {right: GB-1, at_office: GB}, expect: committed}\n"
        "expect:\n"
        "  - {id: status, at_end: {right: GB-1, status: registered}}\n"
        "  - {id: rank, priority_date: {right: GB-1, day: 2026-03-02}}\n"
    )
    result = play(tmp_path, story)

    assert [ask(result, status=right)["GB"]["is"] for right in ("GB-1", "GB-6")] == ["unknown", "not-yet"]
    untested = {verdict.id for verdict in result.verdicts if verdict.finding.name == "NOT_TESTED"}
    assert untested >= {"status", "rank"}
    assert not [verdict.id for verdict in result.verdicts if verdict.finding.name == "DOES_NOT_HOLD"]


def test_a_priority_from_an_undated_filing_is_not_known(tmp_path):
    filing = "{right: later, kind: trade-mark, at_office: FR, owner: Aurora-Ltd, nice_classes: [9], priority_of: GB-1}"
    result = play(tmp_path, f"parties: [Aurora Ltd]\nsteps:\n  - {{at: 2026-04-01, register: {filing}}}\n")

    assert ask(result, priority_date="later") == "unknown"


@pytest.mark.slow
def test_an_undated_patent_has_no_due_dates_and_gains_no_date_through_st96(tmp_path):
    story = "steps: [{at: 2026-06-01, pay: {right: GB-patent-1, at_office: GB, for: annual-fee}, expect: committed}]\n"
    result = play(tmp_path, story, kind="patent", rows="1,Aurora Ltd,Valve,,Granted,,,\n2,Aurora Ltd,Pump,,Lapsed,,,\n")
    export(result, tmp_path / "xml", to="st96")
    files = [("patents.xml", (tmp_path / "xml" / "GB-patent.xml").read_bytes())]
    rights = read_register(files, Hints(), build_office_law(load_profile("GB").legal), date(2026, 7, 1), office="GB")

    assert result.ok
    assert [(right.filed, right.expires, right.state_since) for right in rights.imported] == [(None, None, None)] * 2


def test_an_office_under_an_older_edition_refuses_undated_records(tmp_path):
    (tmp_path / "marks.csv").write_text(HEADER + MARKS)

    with pytest.raises(UsageError, match="would invent missing filing dates"):
        _read_rights([str(tmp_path / "marks.csv")], "", "", "GB", "2027-07", ["GB"], skips=False)


def test_a_patent_has_ended_if_its_longest_term_has_passed_since_its_grant(tmp_path):
    result = play(tmp_path, "duration: 2 s\n", kind="patent", rows="1,Aurora Ltd,Valve,,Granted,,1999-05-06,\n")

    assert ask(result, status="GB-patent-1")["GB"]["is"] == "no"
    (extract,) = read_facts(result).law.registers[1]
    assert (extract.filed_on, extract.last_day, extract.ended_on) == (None, None, None)


DEALINGS = """number,kind,words,owner,status,classes,licences,pledges
1,trade-mark,NOVA,Aurora Ltd,registered,9,Cirrus Ltd (unspecified),Kelvor Bank (undated) | Lunjor (entered 2020-01-02)
2,patent,Valve,Aurora Ltd,in-force,,Cirrus Ltd (unspecified),Kelvor Bank (undated)
3,design,Chair,Aurora Ltd,registered,,Cirrus Ltd (unspecified),Kelvor Bank (undated)
4,trade-mark,VEGA,Aurora Ltd,ceased,9,,
5,trade-mark,LUNA,Aurora Ltd,discontinued,9,,
6,patent,Pump,Aurora Ltd,ceased,,,
7,patent,Gear,Aurora Ltd,discontinued,,,
"""


@pytest.fixture(scope="module")
def encumbered(tmp_path_factory):
    folder = tmp_path_factory.mktemp("encumbered")
    (folder / "rights.csv").write_text(DEALINGS)
    (folder / "story.ipchain.yaml").write_text(
        "ipchain: 1\ntitle: Undated\ncalendar: 2026-03-02\nconsensus: hub\noffices: [GB, FR]\nparties: [Drumil]\n"
        "holdings: {GB: {files: rights.csv, mapping: plain, named: [GB-4, GB-5]}}\nsteps:\n"
        "  - {id: attack, at: 2026-06-01, challenge: {right: GB-1, at_office: GB, by: Drumil, ground: non-use}}\n"
    )
    return ipchain.run(folder / "story.ipchain.yaml", keep_messages=False)


@pytest.mark.slow
def test_no_table_or_record_has_the_day_of_the_import_as_a_fact(encumbered, tmp_path):
    export(encumbered, tmp_path, to="csv")
    tables = {file.stem: file.read_text(encoding="utf-8") for file in tmp_path.glob("*.csv")}
    record = build_record(read_facts(encumbered).law.state.rights["GB-1"], "GB", date(2026, 6, 1))

    assert encumbered.ok
    assert not [name for name in ("rights", "licences", "interests") if "2026-03-02" in tables[name]]
    assert "GB,GB-1,1,GB,Aurora Ltd,Cirrus Ltd,,GB,,,,," in tables["licences"]
    assert "RankShown" not in tables["events"]
    assert "LifeShown" not in tables["events"]
    assert {key.field for key in record.values}.isdisjoint({"filed_on", "licence_begins", "licence_exclusive"})


def test_what_is_not_known_comes_back_from_st96_as_not_known(encumbered, tmp_path):
    export(encumbered, tmp_path, to="st96")
    law = build_office_law(load_profile("GB").legal)
    rights = {}
    for file in tmp_path.glob("*.xml"):
        reading = read_register([(file.name, file.read_bytes())], Hints(), law, date(2026, 7, 1), office="GB")
        rights |= {right.number: right for right in reading.imported}

    for number in "123":
        assert [(licence.exclusive, licence.start) for licence in rights[number].licences] == [(None, None)]
        assert [pledge.entered for pledge in rights[number].pledges if pledge.pledgee == "Kelvor Bank"] == [None]
    assert [rights[number].state for number in "4567"] == ["ceased", "discontinued"] * 2
    assert (rights["6"].registered, rights["6"].expires) == (None, None)


def test_an_undated_pledge_has_no_rank_beside_another_imported_one(encumbered):
    view = encumbered.at("5 s").office("GB").state.right("GB-1")

    assert [rank for _, rank in view.interests] == [None, None]
    assert "since an unknown day" in _describe_licence(view.licences[0])


def test_a_licence_is_not_called_non_exclusive_unless_the_file_says_so(encumbered):
    reply = reply_to(read_facts(encumbered), build_question({"licensees": "GB-1"}, encumbered._played.scenario))

    assert "not known whether exclusive" in reply.grounds[0].text("en")


def test_an_undated_end_has_no_day(encumbered):
    for right in ("GB-4", "GB-5"):
        assert ask(encumbered, status=right)["GB"] == {"is": "no", "day": None, "classes": []}


def test_the_time_to_begin_use_does_not_run_from_the_import(encumbered):
    assert ask(encumbered, outcome="attack") == "yes"


def test_an_early_end_of_unknown_cause_is_no_expiry(tmp_path):
    header = HEADER.replace("\n", ",Cancellation date\n")
    row = "1,Aurora Ltd,NOVA,9,Dead,2015-01-05,2015-06-05,2025-01-05,2019-02-02\n"

    (extract,) = read_facts(play(tmp_path, "duration: 2 s\n", rows=row, header=header)).law.registers[1]

    assert (extract.state, extract.ended_on, extract.last_day) == ("ceased", date(2019, 2, 2), None)


def test_a_certificate_omits_an_unknown_exclusivity():
    assert _collect_fields(HeldLicence("Cirrus", None, 0, 0, ())) == {"licensee": "Cirrus"}
