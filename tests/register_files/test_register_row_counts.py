"""Every row is imported, refused, repeated or skipped; no two records share a name; no part of a cell is dropped."""

import csv
import io
import json
import random
import re
from collections import Counter

import pytest
from msgspec.structs import asdict

from ipchain.register_files import cells, joining, offices, reading
from ipchain.register_files.records import Hints, RowCounts, UnreadableRegister
from ipchain.rights.office_law.law import build_office_law
from ipchain.scenario.completing.imported_names import name_imported_right
from ipchain.scenario.data.offices import ALL_INVENTED_CODES, list_real_offices, load_profile
from tests.support.cli.commands import ipchain
from tests.support.scenario.register_files import TODAY, read, table, workbook_with_sheets, written, zipped

LAW = build_office_law(load_profile("DE").legal)
HEADER = ("Office", "Application number", "Mark", "Owner", "Status", "Filing date", "Expiry date")
DATES = ("2019-03-14", "2029-03-14")
AURORA = ("EM", "1001", "AURORA", "Aurora AG", "Registered", *DATES)
CIRRUS = ("EM", "1002", "CIRRUS", "Cirrus Ltd", "Registered", *DATES)
APPLICATIONS = ("Application number", "Mark", "Owner", "Status")


def as_csv(*rows):
    text = io.StringIO()
    csv.writer(text).writerows(rows)
    return text.getvalue()


def read_marks(files, office="EM", **hints):
    """Read for any office, also an invented one, under the law of DE."""
    named = files if isinstance(files, dict) else {"marks.csv": files}
    raw = [(name, text if isinstance(text, bytes) else text.encode()) for name, text in named.items()]
    return reading.read_register(raw, Hints(**hints), LAW, TODAY, office=office)


def list_skipped(result):
    return [(item.file, item.row, item.reason, item.may_hold_data) for item in result.skipped]


def list_owners(result):
    return [(right.number, right.owners) for right in result.imported]


# ---- rows ---------------------------------------------------------------------------------------------


def test_a_table_with_fewer_columns_adds_its_rights_and_other_tables_are_joined_to_them():
    result = read_marks(
        {
            "a-classes.csv": "Application number,Class\n1002,9\n1001,30\n7777,1\n",
            "applications.csv": as_csv(APPLICATIONS, ("1002", "CIRRUS", "Cirrus Ltd", "Pending")),
            "registered.csv": as_csv(HEADER, AURORA),
        }
    )
    rights = [(right.number, right.state, right.classes) for right in result.imported]
    assert rights == [("1001", "registered", (30,)), ("1002", "filed", (9,))]
    assert result.row_counts == RowCounts(imported=4, skipped=1)
    assert "skipped (no matching record): a-classes.csv (row 4 '7777')" in result.notes


@pytest.mark.parametrize(
    ("second", "reason"),
    [
        (as_csv(APPLICATIONS, ("1001", "CIRRUS", "Cirrus Ltd", "Pending")), "already used in row 2 of a.csv"),
        ("Application number,Owner,Status\n1002,Cirrus Ltd,Pending\n", "a.csv has no such right"),
    ],
)
def test_a_joined_row_that_may_be_another_right_is_refused(second, reason):
    result = read_marks({"a.csv": as_csv(HEADER, AURORA), "b.csv": second})
    assert list_owners(result) == [("1001", ("Aurora AG",))]
    assert reason in result.refused[0].why
    assert result.row_counts == RowCounts(imported=1, refused=1)


@pytest.mark.parametrize(
    ("second", "cell", "is_doubt"),
    [
        (as_csv(APPLICATIONS, ("1001", "Aurora", "Aurora AG", "Pending")), "status 'Pending'", True),
        ("Application number,Licensee,Expiry date\n1001,Cirrus Ltd,2021-01-31\n", "expires '2021-01-31'", True),
        ("Application number,Status\n1001,Cancelled\n", "status 'Cancelled'", False),
        ("Application number,Class,Status\n1001,9,Active\n", "status 'Active'", False),
    ],
)
def test_a_value_that_the_main_table_lacks_is_refused_unless_it_may_be_that_of_a_class_or_event(second, cell, is_doubt):
    result = read_marks({"a.csv": as_csv(HEADER, AURORA), "b.csv": second})
    if is_doubt:
        assert [f"{refusal.field} '{refusal.value}'" for refusal in result.refused] == [cell]
    else:
        assert list_skipped(result) == [("b.csv", 0, "overruled", False)]
        assert result.skipped[0].text == f"row 2 {cell}, by a.csv"


@pytest.mark.parametrize(("number", "is_noted"), [("502", True), ("00501", False), ("", False)])
def test_another_registration_number_in_a_further_row_is_noted(number, is_noted):
    result = read_marks(as_csv((*HEADER, "Registration number", "Class"), (*AURORA, "501", 9), (*AURORA, number, 35)))
    assert [(right.registration_number, right.classes) for right in result.imported] == [("501", (9, 35))]
    assert any("registration number" in note for note in result.notes) == is_noted


@pytest.mark.parametrize(("rows", "may_hold_data"), [((HEADER, CIRRUS), True), ((("Yes",), ("No",)), False)])
def test_a_hidden_sheet_is_named_and_is_a_doubt_if_it_has_records(rows, may_hold_data):
    result = read_marks({"b.xlsx": workbook_with_sheets({"Marks": (HEADER, AURORA), "2020": rows}, hidden=["2020"])})
    assert list_skipped(result) == [("b.xlsx/2020", 0, "hidden sheet", may_hold_data)]
    assert ("skipped (hidden sheet): b.xlsx/2020" in result.notes) == may_hold_data


def test_an_empty_sheet_beside_a_table_is_no_doubt():
    result = read_marks({"b.xlsx": workbook_with_sheets({"Marks": (HEADER, AURORA), "Sheet2": ()})})
    assert (result.notes, result.skipped) == ((), ())


def test_a_title_and_a_last_total_are_no_doubt_but_a_record_above_the_header_and_a_remark_are():
    result = read_marks(as_csv(("Our marks",), CIRRUS, HEADER, AURORA, ("see the file",), ("Total", "2")))
    assert [item[1:] for item in list_skipped(result)] == [
        (1, "above the header", False),
        (2, "above the header", True),
        (5, "remark", True),
        (6, "total", False),
    ]
    assert result.row_counts == RowCounts(imported=1, skipped=4)


def test_every_file_of_an_archive_is_named():
    files = {f"{index}.txt": "Read me" for index in range(7)}
    files |= {"m.csv": as_csv(HEADER, AURORA), "more.json": "[]", "m.xlsb": "", ".DS_Store": ""}
    files["towns.csv"] = "Application number,Town\n1001,Bern\n"
    reasons = Counter(item.reason for item in read_marks({"a.zip": zipped(files)}).skipped)
    assert reasons == {"no register": 7, "JSON beside tables": 1, "file type": 1, "no column to add": 1}


@pytest.mark.parametrize("form", ["json", "xml"])
def test_a_second_list_of_records_is_named(form):
    first = [{"ApplicationNumber": f"100{at}", "Status": "filed", "Applicant": "Aurora AG"} for at in range(3)]
    second = [{"RegistrationNumber": f"200{at}", "Name": "CIRRUS"} for at in range(2)]
    text = written(form, {"new": {"entry": first}, "old": {"item": second}}, wrapping=())
    result = read({"a": text}, records="new/entry", kind="trade-mark")
    assert result.row_counts == RowCounts(imported=3)
    assert any("outside the path of records" in note and "old/item" in note for note in result.notes)


def test_a_json_file_without_records_is_named():
    record = {"ApplicationNumber": "1001", "Status": "filed", "Applicant": "Aurora AG"}
    files = {"a.json": json.dumps({"marks": [record]}), "b.json": json.dumps([record])}
    assert list_skipped(read(files, records="marks")) == [("b.json", 0, "no record", True)]


# ---- names --------------------------------------------------------------------------------------------


@pytest.mark.parametrize("office", ["", "EUIPO", "em"])
def test_rows_that_spell_the_office_differently_are_one_record(office):
    result = read_marks(as_csv(HEADER, AURORA, (office, "1001", "AURORA", "Cirrus Ltd", *AURORA[4:])))
    assert list_owners(result) == [("1001", ("Aurora AG", "Cirrus Ltd"))]


def test_a_row_without_a_kind_has_the_default_kind_in_its_identity():
    text = "Number,Kind,Title,Owner,Status\n1001,patent,Lamp,Aurora AG,Pending\n1001,,Oven,Cirrus Ltd,Pending\n"
    result = read_marks(text, kind="patent")
    assert (list_owners(result), [refusal.row for refusal in result.refused]) == ([("1001", ("Aurora AG",))], [3])


PORTFOLIO = as_csv(HEADER, ("DE", *AURORA[1:]), ("FR", "1001", *CIRRUS[2:]))


def test_an_invented_office_refuses_the_second_right_of_one_name():
    result = read_marks(PORTFOLIO, "QM")
    assert list_owners(result) == [("1001", ("Aurora AG",))]
    assert [(refusal.row, refusal.why) for refusal in result.refused] == [(3, "the number is already used in row 2")]


def test_a_worksheet_named_for_a_country_gives_the_office():
    tables = {name: (HEADER[1:], (number, *AURORA[2:])) for name, number in (("Germany", "1"), ("Japan", "2"))}
    result = read_marks({"a.xlsx": workbook_with_sheets(tables)}, "DE")

    assert [right.number for right in result.imported] == ["1"]
    assert [(refusal.number, refusal.value) for refusal in result.refused] == [("2", "JP")]


def test_qatar_is_no_invented_office():
    assert [refusal.field for refusal in read_marks(PORTFOLIO, "QA").refused] == ["office", "office"]
    assert all(map(offices._INVENTED_OFFICE.fullmatch, ALL_INVENTED_CODES))
    assert not any(map(offices._INVENTED_OFFICE.fullmatch, list_real_offices()))


# ---- cells --------------------------------------------------------------------------------------------


@pytest.mark.parametrize(
    ("text", "classes"),
    [
        ("Class 9: software. Class 35: advertising", (9, 35)),
        ("Class 9: software, Class 35: advertising", (9, 35)),
        ("35: retail of goods in classes 9 and 25; all in class 35", (35,)),
        ("9: lamps, 3D printers, MP3 players, 24-hour clocks, vitamin B12, cables of 2.5 mm", (9,)),
        ("9: software; 35", None),
        ("9; 35: advertising", None),
        ("9: software, 35: advertising", None),
        ("9 - software 35 - advertising", None),
        ("9: software; Klasse 35: Werbung", None),
        ("9: software / 35 advertising", None),
        ("Class 9: software and class 35 advertising", None),
        ("第9类 软件 第35类 广告", None),
    ],
)
def test_a_class_among_goods_is_read_or_the_cell_refused(text, classes):
    result = read(table({"classes": text}))
    assert [right.classes for right in result.imported] == ([classes] if classes else [])
    assert [refusal.field for refusal in result.refused] == ([] if classes else ["classes"])


@pytest.mark.parametrize("is_plain", [False, True])
@pytest.mark.parametrize(
    ("text", "is_refused"),
    [
        ("9: software 35 advertising", True),
        ("9: batteries of 12 volts", True),
        ("9: software; 35: advertising", False),
        ("9 35", False),
        ("9: cases for goods in class 25, batteries of 9 volts or 230 volts", False),
        ("9: lamps, 3D printers, MP3 players, 24-hour clocks, vitamin B12, cables of 2.5 mm", False),
    ],
)
def test_a_number_among_goods_that_may_be_a_class_is_refused(text, is_refused, is_plain):
    content = f'number,kind,status,filed,owner,classes\n1,trade-mark,examination,2026-01-05,A,"{text}"'
    result = reading.read_register(
        (("marks.csv", content.encode()),), Hints(), LAW, TODAY, office="", is_plain=is_plain
    )
    assert [refusal.field for refusal in result.refused] == ["classes"] * is_refused
    assert all(right.classes[0] == 9 for right in result.imported)


@pytest.mark.parametrize(
    ("text", "codes"), [("NA", ("NA",)), ("DE; NA", ("DE", "NA")), ("N/A", ()), ("DE; -", ("DE",))]
)
def test_namibia_is_no_placeholder(text, codes):
    assert cells.parse_offices("territory", text) == codes


def test_a_short_name_is_no_placeholder_and_a_licence_needs_a_licensee():
    text = (
        "Number,Owner,Status,Licensee,Exclusive\n"
        "1,Aurora AG; Nat,Pending,NAT,yes\n2,Aurora AG; NaN,Pending,NA,NA\n3,Aurora AG,Pending,NA,yes\n"
    )
    result = read(text)
    parties = [(right.owners, [licence.licensee for licence in right.licences]) for right in result.imported]
    assert parties == [(("Aurora AG", "Nat"), ["NAT"]), (("Aurora AG",), [])]
    assert [(refusal.row, refusal.why) for refusal in result.refused] == [(4, "the licence names no licensee")]


@pytest.mark.parametrize("is_plain", [False, True])
@pytest.mark.parametrize("form", [as_csv, lambda *rows: workbook_with_sheets({"Marks": rows})], ids=["csv", "xlsx"])
def test_cells_without_a_heading_are_named_and_an_index_is_no_doubt(form, is_plain):
    content = form(
        ("", "number", "owner", "", "status", ""),
        ("0", "1001", "Aurora AG", "n/a", "filed", "35"),
        ("1", "1002", "Aurora AG", "Cirrus Ltd", "filed", "42"),
        ("", "", "", "Total", "", "2"),
    )
    raw = content if isinstance(content, bytes) else content.encode()
    result = reading.read_register([("a", raw)], Hints(kind="trade-mark"), LAW, TODAY, office="DE", is_plain=is_plain)
    assert [(item.text, item.may_hold_data) for item in result.skipped if item.reason == "no heading"] == [
        ("row 2 '0' and 1 more below it", False),
        ("row 3 'Cirrus Ltd'", True),
        ("row 2 '35' and 1 more below it", True),
    ]
    assert result.row_counts == RowCounts(imported=2, skipped=1)


def test_a_cell_beyond_the_last_heading_of_a_sheet_is_named():
    result = read_marks({"a.xlsx": workbook_with_sheets({"Marks": (HEADER, (*AURORA, "", "sold"))})})
    assert result.notes == ("skipped (no heading): a.xlsx (row 2 'sold')",)


# ---- output -------------------------------------------------------------------------------------------


@pytest.mark.slow
def test_the_counts_are_the_same_in_every_output(tmp_path):
    folder = tmp_path / "marks"
    folder.mkdir()
    rows = (HEADER, AURORA, AURORA, (*CIRRUS[:4], "cheese", *DATES), ("see the file",))
    (folder / "a.xlsx").write_bytes(workbook_with_sheets({"Marks": rows, "2020": (HEADER, CIRRUS)}, hidden=["2020"]))
    (folder / "more.json").write_text("[]")
    counts = "Rows: 4 (1 imported, 1 refused, 1 repeated, 1 skipped)."
    names = ["skipped (hidden sheet): marks/a.xlsx/2020", "skipped (remark): marks/a.xlsx (row 5 'see the file')"]

    command = ("import", "marks", "--office", "EM", "--calendar", "2026-03-02")
    for flags in ((), ("-q",)):
        output = ipchain(*command, *flags, cwd=tmp_path).all
        expected = [counts, *names, "skipped (JSON beside tables): marks/more.json"]
        assert [output.count(line) for line in expected] == [1, 1, 1, 1], output
    document = json.loads(ipchain(*command, "--json", cwd=tmp_path).all)
    assert document["rows"] == {"total": 4, "imported": 1, "refused": 1, "repeated": 1, "skipped": 1}
    assert [item["reason"] for item in document["skipped"]] == ["hidden sheet", "remark", "JSON beside tables"]

    holdings = "holdings: {EM: {files: marks, unreadable: skip}}"
    (tmp_path / "s.yaml").write_text(f"ipchain: 1\ncalendar: 2026-03-02\noffices: [EM, GB, DE, FR]\n{holdings}\n")
    warnings = ipchain("check", "s.yaml", cwd=tmp_path).all
    assert all(line in warnings for line in ("W630", counts, *names)), warnings


@pytest.mark.slow
@pytest.mark.parametrize(
    ("sheets", "code", "exit_code"),
    [
        ({"Marks": (HEADER, AURORA), "2020": (HEADER, CIRRUS)}, "W633", 0),
        ({"Marks": (HEADER, (*AURORA, "call the agent"))}, "W633", 0),
        ({"Marks": (HEADER, AURORA, ("see the file",))}, "W630", 2),
    ],
    ids=["hidden sheet", "no heading", "remark"],
)
def test_strict_fails_only_on_the_skips_that_released_versions_reported(tmp_path, sheets, code, exit_code):
    (tmp_path / "a.xlsx").write_bytes(workbook_with_sheets(sheets, hidden=["2020"]))
    (tmp_path / "s.yaml").write_text(
        "ipchain: 1\ncalendar: 2026-03-02\noffices: [EM, GB, DE]\nholdings: {EM: a.xlsx}\n"
    )

    output = ipchain("check", "s.yaml", "--strict", cwd=tmp_path)

    assert (output.code, re.findall(r"W63\d", output.all)[:1]) == (exit_code, [code]), output.all
    assert "skipped (" in output.all


# ---- totals and headers -------------------------------------------------------------------------------

OWNER_HEADER = ("Owner", "Application number")
OWNER_ROWS = (("Aurora Ltd", "5001"), ("Drumil GmbH", "5002"), ("Kelvor AG", "5003"))
LOW_NUMBERS = (("Aurora Ltd", "1"), ("Drumil GmbH", "2"), ("Kelvor AG", "3"))


def read_joined(owners, *, numbers=("5001", "5002", "5003"), is_workbook=False):
    marks = [(number, f"NOVA {number}", "Registered", "2019-03-14", "2029-03-14") for number in numbers]
    tables = {
        "marks": [("Application number", "Mark", "Status", "Filing date", "Expiry date"), *marks],
        "owners": [OWNER_HEADER, *owners],
    }
    if is_workbook:
        return read_marks({"a.xlsx": workbook_with_sheets(tables)})
    return read_marks({name: as_csv(*rows) for name, rows in tables.items()})


def map_owners(result):
    return {right.number: right.owners for right in result.imported}


@pytest.mark.parametrize("is_workbook", [False, True])
@pytest.mark.parametrize(
    ("index", "name", "number"),
    [(1, "Total Bakeries", "5002"), (3, "Total Bakeries", "5002"), (3, "Total", "005002"), (0, "Count Olaf", "5,002")],
)
def test_an_owner_with_the_number_of_a_right_is_no_total(index, name, number, is_workbook):
    result = read_joined([*OWNER_ROWS[:index], (name, number), *OWNER_ROWS[index:]], is_workbook=is_workbook)

    assert map_owners(result)["5002"] == ((name, "Drumil GmbH") if index < 2 else ("Drumil GmbH", name))
    assert (result.skipped, result.notes, result.row_counts.imported) == ((), ("co-owners get equal shares",), 7)


def test_such_an_owner_may_be_in_the_main_table():
    owners = as_csv(OWNER_HEADER, *OWNER_ROWS, ("Total Bakeries", "5002"), ("Sum Ltd", "5004"))
    words = as_csv(("Application number", "Mark"), ("5004", "LUNA"))
    result = read_marks({"owners": owners, "words": words}, status="registered")

    assert map_owners(result)["5002"] == ("Drumil GmbH", "Total Bakeries")
    assert map_owners(result)["5004"] == ("Sum Ltd",)


@pytest.mark.parametrize("total", [("Total", "3"), ("Total owners", "3"), ("Total", "")])
def test_a_total_without_the_number_of_a_right_stays_a_total(total):
    result = read_joined([*OWNER_ROWS, total])

    assert list_skipped(result) == [("owners", 5, "total", False)]
    assert (list(map_owners(result).values()), result.notes) == ([(owner,) for owner, _ in OWNER_ROWS], ())


def test_a_bare_total_that_counts_the_rows_is_no_owner_of_the_right_with_that_number():
    result = read_joined([*LOW_NUMBERS, ("Total:", "3")], numbers="123")

    assert (map_owners(result)["3"], list_skipped(result)) == (("Kelvor AG",), [("owners", 5, "total", False)])


def test_an_owner_whose_number_could_count_the_rows_is_refused():
    result = read_joined([*LOW_NUMBERS, ("Total Bakeries", "3")], numbers="123")

    assert [(refusal.number, "may be a total" in refusal.why) for refusal in result.refused] == [("3", True)]


CASE_TABLE = (
    ("Centre", "Status", "Case Number", "Application SN", "Title", "Patent Expiration Date"),
    ("North Lab", "Application", "NL-101", "13/000,101", "Pump seal", ""),
    ("South Lab", "Issued", "SL-202", "12/000,202", "Valve", "06/16/2030"),
)


@pytest.mark.parametrize(
    "content", [as_csv(*CASE_TABLE), workbook_with_sheets({"cases": CASE_TABLE})], ids=["csv", "workbook"]
)
def test_a_header_without_a_known_number_is_not_denied(content):
    with pytest.raises(UnreadableRegister) as caught:
        read_marks({"portfolio": content})

    assert caught.value.message.partition(": ")[2].startswith("no column holds the number; likely: Case Number")
    assert "no row names" not in str(caught.value)


def test_a_table_that_begins_with_a_record_is_said_to_have_no_header():
    with pytest.raises(UnreadableRegister, match="no row names the columns"):
        read_marks({"portfolio": workbook_with_sheets({"cases": CASE_TABLE[1:]})})


# ---- generated registers ------------------------------------------------------------------------------

MARKS = ("AURORA", "TOTAL", "NA", 'Le "Bon", Pain', "Café; Crème", "two\nlines", "星 & <Co>", "None")
OWNERS = ("Aurora AG", "Cirrus Ltd", "Müller & Söhne GmbH", "Total SA", "O'Neill Ltd")


class Register:
    """A random register that knows the outcome of each row, and the owners and classes of each right."""

    def __init__(self, seed):
        self.rng = rng = random.Random(seed)
        self.office = rng.choice(["DE", "QM"])
        self.tables = {
            "marks": [HEADER],
            "applications": [APPLICATIONS],
            "classes": [("Application number", "Class")],
            "towns": [("Application number", "Town")],
        }
        self.outcomes = {}
        self.rights = {}
        if rng.random() < 0.5:
            self.tables["marks"].insert(0, ("Our marks",))
            self.outcomes["marks", 1] = "skipped"
        for number in rng.sample(range(1001, 9999), rng.randint(2, 6)):
            self._add_right(number, is_first=not self.rights)
        self._add("towns", "skipped", "1001", "Bern")
        self._add("classes", "skipped", "77777", "9")
        self._add("applications", "imported", "88888", rng.choice(MARKS), "Drumil SA", "Pending")
        self.rights[f"{self.office}-88888"] = (("Drumil SA",), ())
        if rng.random() < 0.5:
            self._add("marks", "skipped", "Total", "9")

    def _add(self, name, outcome, *row):
        self.tables[name].append(row)
        self.outcomes[name, len(self.tables[name])] = outcome

    def _add_right(self, number, *, is_first):
        rng = self.rng
        mark = rng.choice(MARKS)
        owners = rng.sample(OWNERS, rng.randint(1, 2))
        status = "Registered" if is_first or rng.random() < 0.8 else "cheese"
        outcome = "imported" if status == "Registered" else "refused"

        def spell():
            return rng.choice([str(number), f"00{number}", f"No. {number}", f"{number:,}"])

        # An empty cell below another office's is refused.
        is_below_france = [row[0] for row in self.tables["marks"] if row[0] and len(row) > 2][-1] == "FR"
        offices = ["DE", "Germany", "de", *[""] * (self.office == "DE" and not is_below_france)]
        for owner in owners:
            row = (rng.choice(offices), spell(), mark, owner, status, *DATES)
            self._add("marks", outcome, *row)
        if rng.random() < 0.4:
            self._add("marks", "repeated", row[0], spell(), *row[2:])
        has_namesake = outcome == "imported" and rng.random() < 0.4
        if has_namesake:
            self._add("marks", "refused", rng.choice(["DE", "FR", ""]), spell(), "OTHER", "Eos SA", status, *DATES)
        if rng.random() < 0.3:
            self._add("marks", "skipped", "see the paper file")

        classes = () if has_namesake else tuple(sorted(rng.sample(range(1, 46), rng.randint(0, 2))))
        for nice_class in classes:
            self._add("classes", outcome, spell(), str(nice_class))
        if outcome == "imported":
            self.rights[f"{self.office}-{number}"] = (tuple(owners), classes)

    def write(self):
        """Return the files, and the sheets or files in them that are not read."""
        files = {name: as_csv(*rows) for name, rows in self.tables.items()}
        form = self.rng.choice(["files", "zip", "workbook"])
        if form == "files":
            return files, []
        if form == "zip":
            return {"a.zip": zipped({f"{name}.csv": text for name, text in files.items()} | {"x.json": "[]"})}, ["x"]
        return {"a.xlsx": workbook_with_sheets(self.tables | {"old": (HEADER, AURORA)}, hidden=["old"])}, ["old"]


def check_register(seed):
    register = Register(seed)
    files, unread = register.write()
    result = read_marks(files, register.office)

    def locate(item):
        return item.file.rpartition("/")[2].partition(".")[0], item.row

    def expect(outcome):
        return {place for place, expected in register.outcomes.items() if expected == outcome}

    names = [name_imported_right(register.office, right) for right in result.imported]
    assert sorted(names) == sorted(register.rights), seed
    assert [(right.owners, right.classes) for right in result.imported] == [register.rights[name] for name in names]
    assert Counter(asdict(result.row_counts)) == Counter(register.outcomes.values()), seed
    assert sorted(map(locate, result.skipped)) == sorted([*expect("skipped"), *((name, 0) for name in unread)]), seed
    assert set(map(locate, result.duplicates)) == expect("repeated"), seed
    assert set(map(locate, result.refused)) <= expect("refused"), seed


SEEDS = range(30)


@pytest.mark.slow
def test_every_row_of_a_generated_register_has_the_outcome_that_the_generator_knows():
    for seed in SEEDS:
        check_register(seed)


@pytest.mark.sampled(4)
@pytest.mark.parametrize(
    ("owner", "name", "bug"),
    [
        (joining.SheetJoiner, "_is_other_right", lambda *_: False),
        (joining, "skip_table", lambda *_: []),
        (cells, "name_right", lambda *_: object()),
        (reading.Workbook, "list_hidden_sheets", lambda *_: []),
    ],
    ids=["a second table is lost", "an unused table is not counted", "names repeat", "a hidden sheet is not named"],
)
def test_the_generated_registers_reveal_a_planted_bug(monkeypatch, owner, name, bug):
    monkeypatch.setattr(owner, name, bug)
    with pytest.raises(AssertionError):
        test_every_row_of_a_generated_register_has_the_outcome_that_the_generator_knows()


def test_a_preview_of_several_offices_says_so_and_names_the_classes_that_are_not_kept():
    table = as_csv(
        ("Office", "Number", "Kind", "Owner", "Status", "Classes"),
        ("DE", "1001", "trade mark", "Aurora AG", "Registered", "9"),
        ("FR", "1001", "design", "Aurora AG", "Registered", "09-01"),
    )

    result = read_marks({"rights.csv": table}, office="")

    assert [(item.reason, item.text, item.may_hold_data) for item in result.skipped] == [
        ("no Nice class", "row 3 classes '09-01'", False)
    ]
    assert any("DE, FR" in note and "--office" in note for note in result.notes)
