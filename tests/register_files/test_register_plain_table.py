"""A reading that is written as a plain table comes back equal, however a spreadsheet saves it."""

import csv
import io
import random
from datetime import date, timedelta
from xml.sax.saxutils import escape

import pytest
from msgspec.structs import replace

from ipchain.register_files import plain_table
from ipchain.register_files.plain_table import format_plain_table
from ipchain.register_files.records import (
    STATES,
    EarlierFiling,
    ImportResult,
    Licence,
    ParsedRight,
    Pledge,
    UnreadableRegister,
)
from ipchain.register_files.statuses import translate_state
from ipchain.rights.office_law.legal_profile import Kind
from tests.support.scenario.plain_tables import DATE_FORMATS, open_in_spreadsheet, read_plain, without_origin
from tests.support.scenario.register_files import read
from tests.support.scenario.workbooks import workbook

KINDS = (Kind.TRADE_MARK, Kind.PATENT, Kind.DESIGN, Kind.UTILITY_MODEL)
NAMES = (
    "Aurora AG", "aurora ag", "=SUM(A1)", '="007"', "+44 Ltd", "-Minus", "@home", "'t Hoekje", "'47", "''", "A | B",
    "|", "A||B|", "007", "1664", "123456789012345", "1E+05", "07-Mar", "3/4", "TRUE", "#N/A", "NA", "-", "KELVOR; ANN",
    'The "Best", Inc.', "Aurora [US]", "Aurora et al.", "A &amp; B", "two\nlines", "a\r\nb\tc", " padded ", "_x000D_",
    "Müller & Söhne", "Total", "no\xa0break", "Aurora (UK)", "A (exclusive), B", "(filed; x)", "Bank (undated)",
)  # fmt: skip
FOREIGN_NAMES = ("株式会社\u3000オーロラ", "Аврора", "\u200bzero\ufeffwidth")
NUMBERS = ("{}", "00{}", "14/{}", "DE000{}", "20161{}5.0", "EP{}B1", "3020199{}123", "no-number-{}")
ENCODINGS = ("utf-8", "utf-8-sig", "utf-16", "utf-16-le", "cp1252")
HEADER = "number,kind,words,owner,status,filed,expires\n"


def make_right(rng, index, names):
    def make_text():
        if rng.random() < 0.7:
            return rng.choice(names)
        return "".join(rng.choices("=+-@'| \"\n,;()0123Ee._xa", k=rng.randint(1, 8)))

    def make_date(first_day, days):
        return rng.choice((None, first_day + timedelta(rng.randrange(days))))

    def make_classes():
        return tuple(sorted(rng.sample(range(1, 46), rng.randint(0, 3))))

    def make_territory():
        return tuple(rng.sample(("FR", "JP", "US"), rng.randint(0, 2)))

    def make_licence():
        start = make_date(date(1990, 1, 1), 9000)
        end = make_date(date(2015, 1, 1), 9000)
        return Licence(make_text(), rng.random() < 0.5, start, end, make_territory(), make_classes())

    def make_pledge():
        return Pledge(make_text(), make_date(date(1990, 1, 1), 9000), make_classes())

    def make_filing():
        office = rng.choice(("", "DE", "NA", "Benelux (BOIP); A|B"))
        return EarlierFiling(office, rng.choice(("", "007", make_text())), make_date(date(1990, 1, 1), 9000))

    def make_several(make):
        return tuple(make() for _ in range(rng.randint(0, 2)))

    kind = rng.choice(KINDS)
    # One date shows the order of day and month.
    filed = make_date(date(1990, 1, 1), 9000) if index else date(2001, 3, 24)
    return ParsedRight(
        file="", row=0, kind=kind.value, number=rng.choice(NUMBERS).format(990000 + index),
        registration_number=rng.choice(("", "0012", "77", "TM 5", "12.0", "1,2E+11")),
        words=rng.choice(("", make_text())), status="", state=translate_state(kind, rng.choice(STATES)), filed=filed,
        published=make_date(date(1990, 1, 1), 9000), registered=make_date(date(1990, 1, 1), 9000),
        expires=make_date(date(2015, 1, 1), 12000),
        owners=tuple(dict.fromkeys(make_text() for _ in range(rng.randint(1, 3)))),
        country=rng.choice(("", "DE", "NA")),
        classes=make_classes() if kind is Kind.TRADE_MARK else (), territory=make_territory(),
        licences=make_several(make_licence), priorities=make_several(make_filing),
        basic_marks=make_several(make_filing), pledges=make_several(make_pledge),
        fee_due=make_date(date(2015, 1, 1), 9000), state_since=make_date(date(1990, 1, 1), 9000),
    )  # fmt: skip


def write_table(rights):
    return format_plain_table(ImportResult((), (), (), (), tuple(rights), {}))


@pytest.mark.sampled(40)
@pytest.mark.sampled_in_ci(5)
@pytest.mark.parametrize("seed", range(40))
def test_random_readings_come_back_equal_from_a_spreadsheet(seed):
    rng = random.Random(seed)
    encoding = ENCODINGS[seed % len(ENCODINGS)]
    names = NAMES if encoding == "cp1252" else NAMES + FOREIGN_NAMES
    rights = [make_right(rng, index, names) for index in range(25)]
    table = write_table(rights)
    assert without_origin(read_plain(table)) == rights

    rows = open_in_spreadsheet(table, DATE_FORMATS[seed % len(DATE_FORMATS)])
    saved = io.StringIO(newline="")
    line_end = rng.choice(("\r\n", "\n", "\r"))
    quoting = csv.QUOTE_ALL if line_end == "\r" else rng.choice((csv.QUOTE_ALL, csv.QUOTE_MINIMAL))
    csv.writer(saved, delimiter=rng.choice(",;\t"), lineterminator=line_end, quoting=quoting).writerows(rows)

    assert without_origin(read_plain(saved.getvalue().encode(encoding), encoding=encoding)) == rights


def make_rights():
    rng = random.Random(1)
    return [make_right(rng, index, NAMES) for index in range(12)]


def test_the_random_rights_fill_every_field():
    """A new field fails here until `make_right` draws it, and then above until the table carries it."""
    rights = make_rights()
    records = list(rights)
    for right in rights:
        records += (*right.licences, *right.pledges, *right.priorities, *right.basic_marks)

    fields = {(type(record), name) for record in records for name in record.__struct_fields__}
    filled = {(type(record), name) for record in records for name in record.__struct_fields__ if getattr(record, name)}

    assert fields - filled == {(ParsedRight, "file"), (ParsedRight, "row"), (ParsedRight, "status")}


@pytest.mark.sampled(16)
@pytest.mark.sampled_in_ci(5)
@pytest.mark.parametrize(
    "column", sorted(set(plain_table.COLUMNS) - {"number", "owner", "status", "source", "refused"})
)
def test_the_round_trip_detects_a_dropped_column(column, monkeypatch):
    rights = make_rights()
    assert without_origin(read_plain(write_table(rights))) == rights

    monkeypatch.setattr(plain_table, "COLUMNS", tuple(name for name in plain_table.COLUMNS if name != column))

    assert without_origin(read_plain(write_table(rights))) != rights


def test_a_right_that_expired_on_its_priority_date_comes_back():
    day = date(2001, 1, 1)
    right = replace(make_rights()[0], expires=day, priorities=(EarlierFiling("FR", "1", day),))
    assert without_origin(read_plain(write_table([right]))) == [right]


def test_a_user_may_type_dealings_loosely():
    cell = "A Ltd(Exclusive;until: 31.12.2030; classes 9, 35)\nB (UK) (non-exclusive; territory France)|C (exclusive)"
    (right,) = read_plain(f'number,owner,status,Licences\n7,X,filed,"{cell}"\n').imported
    assert right.licences == (
        Licence("A Ltd", True, None, date(2030, 12, 31), (), (9, 35)),
        Licence("B (UK)", False, None, None, ("FR",)),
        Licence("C", True, None, None),
    )


@pytest.mark.parametrize(
    ("column", "cell", "reason"),
    [
        ("licences", "A exclusive", "terms in brackets"),
        ("licences", "#NAME?", "terms in brackets"),
        ("licences", "A (UK)", "unknown term"),
        ("licences", "A (exclusive no)", "unknown term"),
        ("licences", "A (from 2020-01-01)", "whether the licence is exclusive"),
        ("licences", "(exclusive)", "no licensee"),
        ("licences", "A (exclusive), B (exclusive)", "' | ' is missing"),
        ("licences", "A (exclusive; until)", "no value"),
        ("licences", "A (exclusive; classes 9; classes 35)", "twice"),
        ("licences", "A (exclusive; from 2020-02-31)", "not a valid date"),
        ("licences", "A (exclusive; from 03/04/2020)", "day or month"),
        ("licences", "A (exclusive; from 2020-01-01; until 2019-01-01)", "before its start"),
        ("licences", "A (exclusive; territory Atlantis)", "not codes of offices"),
        ("licences", "M\ufffdller (exclusive)", "encoding"),
        ("pledges", "Bank (classes 99)", "1 to 45"),
        ("pledges", "Bank (entered soon)", "not a date"),
        ("priorities", "1 (office DE, filed 2020-01-01)", "';' is missing"),
        ("basic_marks", "DE 1", "terms in brackets"),
    ],
)
def test_a_mistake_in_a_dealing_names_its_row_column_and_cause(column, cell, reason):
    (refusal,) = read_plain(f'number,owner,status,filed,{column}\n7,X,filed,24/03/2016,"{cell}"\n').refused
    assert (refusal.row, refusal.field) == (2, column)
    assert reason in refusal.why


def test_a_table_comes_back_equal_from_a_workbook():
    rng = random.Random(1)
    rights = [make_right(rng, index, ("Aurora AG",)) for index in range(25)]

    def format_cell(text):
        text = text.replace("_x", "_x005F_x")  # as spreadsheets save it
        return f"<c><v>{text}</v></c>" if text.isdecimal() else f'<c t="inlineStr"><is><t>{escape(text)}</t></is></c>'

    rights = [
        replace(right, words="", owners=("=A1", "007", "A | B", "Аврора")[index % 4 :])
        for index, right in enumerate(rights)
    ]
    rows = open_in_spreadsheet(write_table(rights), "serial")
    book = workbook("".join(f"<row>{''.join(map(format_cell, row))}</row>" for row in rows))

    assert without_origin(read_plain(book, "table.xlsx")) == rights


def test_a_written_table_is_read_as_plain_without_the_mapping():
    reading = read("Number,Mark,Owner,Status\n007,=1+1,@home,Registered\n")
    table = format_plain_table(reading)

    assert b"'007,,trade-mark,'=1+1,'@home,registered" in table
    assert without_origin(read(table)) == without_origin(reading)


def test_a_user_may_type_usual_words_and_leave_out_spaces_and_marks():
    (right,) = read_plain(HEADER + "7,Patent,'t Hoekje,A|B,Granted,24.03.2016,\n").imported
    assert (right.kind, right.words, right.owners, right.state) == ("patent", "'t Hoekje", ("A", "B"), "in-force")


@pytest.mark.parametrize(
    ("row", "reason"),
    [
        ("1.23457E+11,,X,A,filed,,", "the number is corrupted"),
        ("8,,#NAME?,A,filed,,", "the text is corrupted"),
        ("8,,X,,filed,,", "no owner"),
        ("8,,X,A,,,", "no status"),
        ("8,,X,A,regsitered,,", "unknown status"),
        ("8,ship,X,A,filed,,", "unknown kind"),
        ("8,,X,A,filed,03/04/2016,", "day or month"),
        ("8,,X,A,filed,2030-01-01,", "is after"),
        ("8,,X,A,filed,2020-01-01,2019-01-01", "before the filing"),
        ("8,,X,A, Inc.,filed,,", "8 cells"),
        ("007,,X,B,filed,,", "already used in row 2"),
    ],
)
def test_a_faulty_row_is_refused_alone(row, reason):
    reading = read_plain(f"{HEADER}7,,X,A,filed,,\n{row}\n")
    assert len(reading.imported) == 1
    assert reason in reading.refused[0].why


@pytest.mark.parametrize(
    ("table", "message"),
    [
        ("", "no row names the columns"),
        ('{"number": 7}', "no row names the columns"),
        (HEADER, "has no record"),
        ("number,status\n7,filed\n", "no column 'owner'"),
        ("number,owner,Owner,status\n7,A,B,filed\n", "two columns 'owner'"),
        (HEADER + '7,,"X,A,filed,,\n', "never closed"),
    ],
)
def test_a_file_that_is_no_plain_table_is_explained(table, message):
    with pytest.raises(UnreadableRegister, match=message):
        read_plain(table)


def test_a_pasted_non_breaking_space_makes_no_other_owner():
    (right,) = read_plain(HEADER + "7,,X,Aurora\xa0AG | Aurora AG,filed,,\n").imported
    assert right.owners == ("Aurora AG",)


def test_a_misspelt_column_and_a_wrong_separator_are_noted():
    notes = " ".join(read_plain("number,owner,status,expirs\n7,A; B,filed,2030-01-01\n").notes)
    assert "no such column: 'expirs'" in notes
    assert "write ' | ' between co-owners" in notes
