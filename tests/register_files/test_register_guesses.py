"""What a register leaves open is certain from its other cells, stays unknown, or refuses the record."""

import json
from datetime import date

import pytest

from ipchain.register_files.reading import read_register
from ipchain.register_files.records import Hints, UnreadableRegister
from ipchain.rights.office_law.law import build_office_law
from ipchain.scenario.data.mapping_file import with_mapping
from ipchain.scenario.data.offices import load_profile

LAW = build_office_law(load_profile("GB").legal)
OWNERS = "Number,Mark,Owner,Status\n1001,NOVA,{},Registered\n"
SHARES = "Number,Mark,Owner,{},Status\n1001,NOVA,Aurora Ltd,{},Registered\n1001,NOVA,Borealis Ltd,{},Registered\n"
MARK = "Number,Mark,Owner,Status,Filing date,{}\n1001,NOVA,Aurora Ltd,Registered,2018-04-03,{}\n"
PATENT = "Number,Kind,Owner,Status,Filing date,Expiry date\n{},patent,Aurora Ltd,{},2018-04-03,{}\n"


def read(*tables, is_before_0_4=False):
    files = [(f"table{number}.csv", table.encode()) for number, table in enumerate(tables, 1)]
    return read_register(files, Hints(), LAW, date(2026, 3, 2), office="GB", is_before_0_4=is_before_0_4)


@pytest.mark.sampled(7)
@pytest.mark.parametrize(
    ("tables", "field"),
    [
        ([SHARES.format("Share", "70%", "30%")], "share"),
        ([SHARES.format("Anteil", "2/3", "1/3")], "share"),
        ([SHARES.format("Share", "0.51", "0.49")], "share"),
        ([MARK.format("Share", "70")], "share"),
        ([OWNERS.format("Aurora Ltd (70%); Borealis Ltd (30%)")], "owner"),
        ([OWNERS.format("Aurora Ltd 70 %; Borealis Ltd")], "owner"),
        ([OWNERS.format("Aurora Ltd (70%)")], "owner"),
        ([OWNERS.format('"Aurora Ltd (70%), Borealis Ltd (30%)"')], "owner"),
        ([MARK.format("Classes", "9: software 35 advertising")], "classes"),
        ([MARK.format("Priority date", "last spring")], "priority_date"),
        ([MARK.format("Class", "9"), "Number,Owner,Status\n1001,Aurora Ltd,Cancelled\n"], "status"),
        (["Number,Mark,Owner,Registration date\n1001,NOVA,Aurora Ltd,1985-04-03\n"], "status"),
        ([PATENT.format("2101234", "Live", "")], "status"),
        ([PATENT.format("GB2101234A1", "Live", "2038-04-03")], "status"),
        ([PATENT.format("2101234", "Granted", "2058-04-03")], "expires"),
    ],
)
def test_a_record_with_two_readings_is_refused_except_in_an_old_run(tables, field):
    reading = read(*tables)

    assert ([refusal.field for refusal in reading.refused], reading.imported) == ([field], ())
    assert len(read(*tables, is_before_0_4=True).imported) == 1


@pytest.mark.parametrize(
    "table",
    [
        SHARES.format("Share", "50%", "50%"),
        SHARES.format("Share", "1/2", '"0,5"'),
        OWNERS.format("Aurora Ltd (50%); Borealis Ltd (50%)"),
    ],
)
def test_equal_shares_are_taken(table):
    assert [right.owners for right in read(table).imported] == [("Aurora Ltd", "Borealis Ltd")]


@pytest.mark.parametrize(
    ("table", "remedy"),
    [
        (SHARES.format("Quota held", "70%", "30%"), "share: "),
        (MARK.format("priorities", "302017001 (office DE; filed 2017-12-01)"), "mapping: plain"),
        (MARK.format("basic_marks", "302017001 (office DE)"), "mapping: plain"),
    ],
)
def test_an_unread_column_of_shares_or_earlier_filings_stops_the_import(table, remedy):
    with pytest.raises(UnreadableRegister, match=remedy):
        read(table)


@pytest.mark.parametrize(("cell", "days"), [("2017-12-01", [date(2017, 12, 1)]), ("2018-04-03", []), ("-", [])])
def test_a_column_of_priority_dates_is_read(cell, days):
    (right,) = read(MARK.format("Priority date", cell)).imported

    assert [claim.filed for claim in right.priorities] == days


@pytest.mark.parametrize("table", [OWNERS.format("Aurora Ltd"), MARK.format("Registration date", "43400")])
def test_what_is_certain_or_stays_unknown_needs_no_note(table):
    assert read(table).notes == ()


@pytest.mark.parametrize("cell", ["Juice 100%", "100% Natural Foods Ltd", "Procter & Gamble", "Sony; Philips"])
def test_ordinary_owners_are_taken(cell):
    reading = read(OWNERS.format(cell) + "1002,LUNA,Aurora Ltd,Registered\n")

    assert reading.imported[0].owners == tuple(cell.split("; "))
    assert not reading.refused


def test_a_file_that_writes_persons_with_a_semicolon_is_not_split():
    reading = read(OWNERS.format("KELVOR; ANN") + "1002,LUNA,DRUMIL; BO,Registered\n1003,SOL,Aurora Ltd,Registered\n")

    assert [refusal.number for refusal in reading.refused] == ["1001", "1002"]


def test_only_an_old_run_guesses_the_cause_of_an_end_and_the_kind_of_a_licence():
    table = "Number,Mark,Owner,Status,Expiry date,Licensee\n1001,NOVA,Aurora Ltd,Dead,2030-01-02,Cirrus Ltd\n"
    rights = (*read(table).imported, *read(table, is_before_0_4=True).imported)

    assert [(right.state, right.licences[0].exclusive) for right in rights] == [("ceased", None), ("cancelled", False)]


def test_the_term_runs_from_the_first_parent_that_is_no_provisional_application():
    parents = [("PRO", "2009-01-02"), ("CON", "2014-01-02"), ("DIV", "2012-01-02"), ("CON", "2010-01-02")]
    details = {"filingDate": "2020-03-16", "applicationStatusDescriptionText": "Patented Case"}
    records = [
        {
            "applicationNumberText": number,
            "applicationMetaData": details | {"applicantBag": [{"applicantNameText": "Aurora Inc."}]},
            "parentContinuityBag": [
                {"claimParentageTypeCode": code, "parentApplicationFilingDate": day} for code, day in parents[:count]
            ],
        }
        for number, count in (("17990001", 4), ("17990002", 1))
    ]
    files = [("wrappers.json", json.dumps({"patentFileWrapperDataBag": records}).encode())]
    hints = with_mapping(Hints(), "uspto-patents", lambda _: b"")

    reading = read_register(files, hints, build_office_law(load_profile("US").legal), date(2026, 3, 2), office="US")

    assert [right.expires for right in reading.imported] == [date(2030, 1, 2), None]
