"""A workbook is read with the values that Excel shows, and that of a stranger does no harm."""

import json
import subprocess
import sys
from datetime import date
from xml.sax.saxutils import quoteattr

import pytest

from ipchain.cli.app import main
from ipchain.register_files import workbook as module
from ipchain.register_files.records import UnreadableRegister
from tests.support.scenario.register_files import read, zipped
from tests.support.scenario.workbooks import STRINGS, workbook

HEADER = ("Number", "Owner", "Status", "Filed", "Expires")
DATE = ' s="1"><v>{}</v>'


def rows(*lines):
    """A cell is a text, a number, None, or the XML that follows its place."""

    def cell(place, value):
        if isinstance(value, str) and not value.startswith((" ", ">")):
            value = f' t="inlineStr"><is><t>{value}</t></is>'
        return f'<c r="{place}"{value if isinstance(value, str) else f"><v>{value}</v>"}</c>'

    def cells(at, line):
        return "".join(cell(f"{name}{at}", one) for name, one in zip("ABCDE", line, strict=False) if one)

    return "".join(f'<row r="{at}">{cells(at, line)}</row>' for at, line in enumerate(lines, 1))


SHEET = (
    '<row r="2"><c r="B2" t="s"><v>0</v></c><c r="C2" t="s"><v>1</v></c>'
    '<c r="E2" t="inlineStr"><is><t>Expires</t></is></c></row>'
    '<row r="5"><c r="B5"><f>1+1</f><v>4711</v></c><c r="C5" t="str"><v>Aurora</v></c><c r="E5"><v>49758</v></c></row>'
)


@pytest.mark.parametrize(
    "how",
    [
        {},
        {"target": "./worksheets/a.xml"},
        {"target": "/xl/worksheets/A.xml"},
        {"strings_at": "SharedStrings.xml"},
        {"strings_at": "texts.xml", "strings": STRINGS.encode("utf-16")},
    ],
    ids=str,
)
def test_a_workbook_is_read_wherever_it_keeps_its_parts(how):
    (one,) = read(workbook(SHEET, **how)).imported
    assert (one.row, one.number, one.owners, one.expires) == (5, "4711", ("Aurora",), date(2036, 3, 24))


def test_a_number_has_the_15_digits_that_excel_shows_and_a_longer_one_is_lost():
    numbers = ("201610123456.70001", "201620345678.89999", "123456789012345", "12345678901234567")
    reading = read(workbook(rows(HEADER, *((f"><v>{one}</v>", "Ann", "Granted") for one in numbers))))
    assert [one.number for one in reading.imported] == ["201610123456.7", "201620345678.9", "123456789012345"]
    assert [(one.row, one.why) for one in reading.refused] == [(5, "the number is corrupted")]


@pytest.mark.parametrize("filed", [DATE.format(42066), 42066], ids=["a date", "a bare number"])
def test_dates_may_count_from_1904(filed):
    raw = workbook(rows(HEADER, (1, "Ann", "Registered", filed, DATE.format(0))), book='<workbookPr date1904="1"/>')
    assert [(one.filed, one.expires) for one in read(raw).imported] == [(date(2019, 3, 4), None)]


def formatted(formats, *lines, merged=()):
    """A cell may be (number, style). Styles count from 1; each is a code, or the number of a built-in one."""
    ids = {code: code if isinstance(code, int) else at for at, code in enumerate(formats, 164)}
    codes = "".join(f'<numFmt numFmtId="{at}" formatCode={quoteattr(code)}/>' for code, at in ids.items() if at != code)
    used = "".join(f'<xf numFmtId="{at}"/>' for at in (0, *ids.values()))
    styles = f"<numFmts>{codes}</numFmts><cellStyleXfs><xf/></cellStyleXfs><cellXfs>{used}</cellXfs>"
    lines = [[f' s="{one[1]}"><v>{one[0]}</v>' if isinstance(one, tuple) else one for one in line] for line in lines]
    sheet = rows(("Number", "Mark", "Owner", "Status", "Filed"), *lines)
    return workbook(sheet, styles=f"<styleSheet>{styles}</styleSheet>", merged=merged)


def test_numbers_and_marks_are_read_as_shown_but_not_in_the_old_reading():
    cells = (((990004, 1), "KELVOR"), (2, (7, 2)), (3, (1, 3)), (4, (45484, 4)))
    raw = formatted(('"D"0', "000", 9, 16), *((*line, "Ann", "Filed") for line in cells))
    now, old = read(raw), read(raw, old_reading=True)
    assert [(one.number, one.words) for one in now.imported] == [("D990004", "KELVOR"), ("2", "007"), ("3", "100%")]
    assert [(one.row, one.value, one.why) for one in now.refused] == [(5, "11-Jul", "the text is corrupted")]
    assert (old.imported[0].number, [one.words for one in old.imported]) == (
        "990004",
        ["KELVOR", "7", "1", "2024-07-11"],
    )


@pytest.mark.sampled(4)
@pytest.mark.parametrize(
    ("number", "code", "words"),
    [(2, 2, "2.00"), ("7.0000000000000007E-2", 9, "7%"), (1234567, 3, "1,234,567"), (12345, "000", "12345"),
     (20190042, r"0000\/0000", "2019/0042"), (711, "0-00", "7-11"), (5, '"No; "General', "No; 5"), (0.5, "#.0#", ".5"),
     (-8, "00", "-08"), (-8, "0_);[Red](0)", "(8)"), (5, '0"%"', "5%"), (9, "[$€-407] 0", "€ 9"), (7, 49, "7"),
     (1, '"R&D <"0', "R&D <1"), (12, '_(* #,##0_);_(* (#,##0);_(* "-"_);_(@_)', "12")],
)  # fmt: skip
def test_a_format_adds_to_a_number(number, code, words):
    reading = read(formatted((code,), (1, (number, 1), "Ann", "Filed")))
    assert ([one.words for one in reading.imported], reading.notes) == ([words], ())


@pytest.mark.parametrize("code", [1, 11, 12, 44, "# ?/?", "0.0,", ";;;", "[>9]0.0;00.0", "[DBNum1]General", '0.0"'])
def test_a_format_that_rounds_or_is_not_known_is_named(code):
    reading = read(formatted((code,), *(((number, 1), "A", "Ann", "Filed") for number in (201610123456.7, 99001.5))))
    assert [one.number for one in reading.imported] == ["201610123456.7", "99001.5"]
    assert all(fact in reading.notes[0] for fact in ("row 2", "1 more", "'Number'", "'201610123456.7'"))


@pytest.mark.parametrize(("day", "code"), [(45484, 16), (45484, "yyyy"), (45484, 3), (45484, 31), (20240711, 3)])
def test_a_date_keeps_its_day_in_any_format(day, code):
    (one,) = read(formatted((code,), (1, "A", "Ann", "Filed", (day, 1)))).imported
    assert one.filed == date(2024, 7, 11)


def test_a_format_counts_for_a_formula_and_a_merged_cell_but_not_for_a_text():
    marks = (' t="n" s="1"><f>3+4</f><v>7</v>', None, ' s="1" t="s"><v>1</v>')
    raw = formatted(("000",), *((at, one, "Ann", "Filed") for at, one in enumerate(marks, 5)), merged=("B2:B3",))
    assert [one.words for one in read(raw).imported] == ["007", "007", "Owner"]


def test_a_merged_cell_counts_in_each_of_its_rows():
    sheet = rows(("Our marks",), HEADER, (1, "Ann", "Registered"), (2, None, "Expired"), (3, None, "Filed"))
    reading = read(workbook(sheet, merged=("A1:E1", "B3:B4")))
    assert [one.owners for one in reading.imported] == [("Ann",), ("Ann",)]
    assert [(one.row, one.field) for one in reading.refused] == [(5, "owner")]


def test_a_header_may_have_two_rows():
    sheet = rows(("Number", "Owner", None, "Status"), (None, "Name", "Country"), (1, "Ann", "MT", "Registered"))
    reading = read(workbook(sheet, merged=("A1:A2", "B1:C1", "D1:D2")))
    assert ([(one.owners, one.country) for one in reading.imported], reading.refused) == ([(("Ann",), "MT")], ())


@pytest.mark.parametrize(
    ("cell", "why"),
    [
        ("><f>EDATE(D2,120)</f><v />", "without a saved value"),
        (' s="1"><f t="shared" si="0"/>', "without a saved value"),
        ("><f>EDATE(D2,120)</f><v>0</v>", "without a saved value"),
        (' t="e"><f>A9</f><v>#REF!</v>', "not a date"),
    ],
)
def test_a_formula_without_a_value_is_not_taken_for_an_empty_cell(cell, why):
    saved = ' t="str"><f>""</f><v></v>'
    sheet = rows(HEADER, (1, "Ann", "Registered", None, cell), (2, "Ann", "Registered", None, saved))
    reading = read(workbook(sheet, book='<calcPr fullCalcOnLoad="1"/>'))
    assert [(one.row, one.field, why in one.why) for one in reading.refused] == [(2, "expires", True)]
    assert [one.row for one in reading.imported] == [3]


@pytest.mark.sampled(7)
@pytest.mark.parametrize(
    "cell",
    [
        '<c r="XFD1048576" s="1"/>',
        '<c r="XFD1048576" s="1" t="n" />',  # openpyxl
        "<c s='1' t='s' r='XFD1048576'/>",
        '<c r="XFD1048576" s="1"></c>',
        '<c r="XFD1048576" s="1">\n  <v/>\n</c>',
        '<c r="XFD1048576" s="1" t="str"><v></v></c>',
        '<c r="XFD1048576" s="1" t="inlineStr"><is><t xml:space="preserve"></t></is></c>',
        '<x:c r="XFD1048576" s="1" t="n"><x:v /></x:c>',
        '<c r="XFC1048576" s="1"/> <c s="1"/>',
    ],
)
def test_empty_cells_with_a_format_take_no_room(cell):
    assert read(workbook(SHEET + f'<row r="1048576">{cell}</row>')).imported == read(workbook(SHEET)).imported


def test_an_empty_cell_gives_the_next_one_its_column():
    texts = "".join(f'<c t="str"><v>{text}</v></c>' for text in (1, "Ann", "Registered"))
    cells = texts + '<c r="D2" s="1"/><c s="1"><v>49758</v></c>'
    with_references = read(workbook(rows(HEADER, (1, "Ann", "Registered", None, DATE.format(49758)))))
    assert len(with_references.imported) == 1
    assert read(workbook(rows(HEADER) + f'<row r="2">{cells}</row>')).imported == with_references.imported


def test_a_print_setting_is_not_the_place_of_a_cell():
    sheet = rows(HEADER, *((number, "Ann", "Registered") for number in range(1, 100)))
    assert len(read(workbook(sheet, settings='<pageSetup pageOrder="overThenDown"/>')).imported) == 99


@pytest.mark.slow
def test_a_long_sheet_is_read_whole_only_if_its_top_has_records(monkeypatch):
    monkeypatch.setattr(module, "_TOP_BYTES", 9_500)
    lines = [(number, "Ann", "Registered") for number in range(1, 100)]
    assert len(read(workbook(rows(HEADER, *lines))).imported) == 99
    with pytest.raises(UnreadableRegister, match="no row names the columns"):
        read(workbook(rows(*lines, *lines) + '<row><c t="s"><v>7</v></c></row>'))
    with pytest.raises(UnreadableRegister, match="far below the top"):
        read(workbook(rows(HEADER, *[()] * 600, *lines)))


@pytest.mark.parametrize("days", ["-1e18", "1e18", "-3", "1e308", "-1e308"])
def test_a_date_far_out_of_range_refuses_its_record_alone(days, capfd):
    reading = read(workbook(rows(HEADER, (1, "Ann", "Filed", DATE.format(days)), (2, "Ann", "Filed"))))
    assert ([one.field for one in reading.refused], len(reading.imported), capfd.readouterr().err) == (["filed"], 1, "")


HARMFUL = {
    "entities in the contents": (
        zipped({"xl/workbook.xml": '<!DOCTYPE a [<!ENTITY b "x">]><a/>'}),
        "entity of its own",
    ),
    "entities in the texts": (workbook(SHEET, strings='<!DOCTYPE a [<!ENTITY b "x">]><a/>'), "entity of its own"),
    "a sheet that is missing": (workbook(SHEET, target="b.xml"), "lacks a sheet"),
    "a text that is missing": (workbook('<row><c t="s"><v>7</v></c></row>'), "is damaged"),
    "cells far apart": (workbook(SHEET + '<row><c r="ZZ100000"><v>1</v></c></row>'), "cells"),
    "cells without places": (workbook(f"<row>{'<c><v>1</v></c>' * 5_000}</row>{'<row></row>' * 5_000}"), "cells"),
    "a long text in many cells": (
        workbook('<row><c t="s"><v>0</v></c></row>' * 13_000, strings=f"<sst><si><t>{'x' * 32_000}</t></si></sst>"),
        "bytes of text",
    ),
}


@pytest.mark.parametrize("name", HARMFUL)
def test_a_harmful_or_damaged_workbook_is_refused_with_its_cause(name):
    content, cause = HARMFUL[name]
    with pytest.raises(UnreadableRegister, match=cause):
        read(content)


def test_the_texts_of_a_workbook_have_a_limit(monkeypatch):
    monkeypatch.setitem(module._MOST_TAGS, "sharedStrings", 10)
    with pytest.raises(UnreadableRegister, match="more than 10 tags"):
        read(workbook(SHEET))


@pytest.mark.slow
def test_the_library_is_not_loaded_without_a_workbook():
    code = "import sys, ipchain.register_files.reading; sys.exit('python_calamine' in sys.modules)"
    assert subprocess.run([sys.executable, "-c", code], check=False).returncode == 0


def with_sheets(tables):
    sheets, links, parts = "", "", {}
    for at, (title, lines) in enumerate(tables.items()):
        sheets += f'<sheet name="{title}" r:id="s{at}"/>'
        links += f'<Relationship Id="s{at}" Target="worksheets/{at}.xml"/>'
        parts[f"xl/worksheets/{at}.xml"] = f"<worksheet><sheetData>{rows(*lines)}</sheetData></worksheet>"
    parts["xl/workbook.xml"] = f"<workbook><sheets>{sheets}</sheets></workbook>"
    parts["xl/_rels/workbook.xml.rels"] = f"<Relationships>{links}</Relationships>"
    return {"a.xlsx": zipped(parts)}


@pytest.mark.parametrize("kind", ["", "patent"])
def test_a_sheet_for_each_kind(kind):
    lines = (("Number", "Owner", "Status"), (7, "A", "Filed"))
    taken = read(with_sheets(dict.fromkeys(("Trade marks", "Patents", "Utility models"), lines)), kind=kind).imported
    assert [one.kind for one in taken] == ["trade-mark", "patent", "utility-model"]


def test_the_name_of_a_sheet_counts_before_the_flag_for_the_status():
    header = ("Number", "Owner", "Mark")
    book = with_sheets({"Marks": (header, (7, "A", "X")), "Abandoned marks": (header, (8, "A", "Y"))})

    def states(**hints):
        return [one.state for one in read(book, status="registered", **hints).imported]

    assert states() == ["registered", "withdrawn"]
    assert states(ignore=("Abandoned marks",)) == states(old_reading=True) == ["registered", "registered"]


@pytest.mark.parametrize("others", [(), ((8, "A", "Filed", "Patent"),)])
def test_a_sheet_shows_its_kind_beside_one_that_is_empty_or_has_a_column_for_it(others):
    header = ("Number", "Owner", "Status")
    book = with_sheets({"Designs": (header, (7, "A", "Filed")), "Patents": ((*header, "Type"), *others)})
    assert read(book).imported[0].kind == "design"


def test_a_sheet_of_grants_completes_that_of_the_filings():
    filed = (("Number", "Owner", "Title", "Filed"), (7, "A", "Pump", "2015-01-02"))
    granted = (("Number", "Owner", "Title", "Granted"), (7, "A", "Pump", "2016-01-02"))
    (taken,) = read(with_sheets({"Filed": filed, "Granted": granted}), kind="patent").imported
    assert taken.state == "in-force"


def test_the_only_sheet_has_a_name_too():
    (taken,) = read(with_sheets({"Abandoned": (("Number", "Owner", "Mark"), (7, "A", "X"))})).imported
    assert taken.state == "withdrawn"


def test_a_joined_sheet_gives_no_status():
    marks, ends = (("Number", "Owner", "Mark"), (7, "A", "X")), (("Number", "Expires"), (7, "2030-01-01"))
    (taken,) = read(with_sheets({"Marks": marks, "Expired": ends}), status="registered").imported
    assert taken.state == "registered"


def test_no_format_stays_on_a_refused_or_taken_number(tmp_path, capsys):
    lines = (((7, 1), "A", "Ann", "Merged"), ((8, 1), (5, 1), "Ann", "Filed"))
    (tmp_path / "a.xlsx").write_bytes(formatted(("0.00E+00",), *lines))
    assert main(["import", str(tmp_path / "a.xlsx"), "--json"]) == 1
    printed = json.loads(capsys.readouterr().out)
    assert (printed["refused"][0]["number"], printed["taken"][0]["words"]) == ("7", "5")
