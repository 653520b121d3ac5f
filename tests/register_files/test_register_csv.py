"""Valid CSV is read strictly, and the size limits count what is really there, name themselves and refuse early."""

import csv
import gzip
import io
import json
import random

import pytest

from ipchain.register_files import archives, delimited, nested, reading, records, tables
from ipchain.register_files.records import UnreadableRegister
from tests.support.scenario.register_files import read, zipped
from tests.support.scenario.workbooks import workbook

HEADER = ["Application number", "Mark", "Goods", "Owner", "Status"]
PIECES = ["tea", "Class 30", "1002", "é中", '"', '""', '12"', "'", "\\", " ", "\n", "\n\n", "\r\n", "\u2028", "\x0c"]


def write(rows, **dialect):
    text = io.StringIO()
    csv.writer(text, **dialect).writerows(rows)
    return text.getvalue()


def marks(count, goods="tea", number="{}"):
    return [[number.format(1001 + index), "AURORA", goods, "Aurora AG", "Registered"] for index in range(count)]


def as_workbook(rows):
    cells = ("".join(f'<c t="inlineStr"><is><t>{cell}</t></is></c>' for cell in row) for row in rows)
    return workbook("".join(f"<row>{row}</row>" for row in cells))


def read_cells(text):
    table = delimited.read_table(text.encode(), "a.csv", lambda cells: HEADER[0] in cells, allow_stray_quotes=True)
    return [list(row.cells) for row in table.rows]


def find_misread_seeds():
    """Compare the rows with those written. The reader strips each cell, and ends lines with LF."""
    seeds = []
    for seed in range(300):
        rng = random.Random(seed)
        delimiter = rng.choice(",;|\t")
        width = rng.randint(2, 5)
        pieces = [*PIECES, *",;|\t", *[delimiter * (width - 1), "\n"] * 3]
        rows = [
            [str(number), *("".join(rng.choices(pieces, k=rng.randint(0, 9))) for _ in range(width - 2)), "end"]
            for number in range(rng.randint(1, 6))
        ]
        order = rng.sample(range(width), width)
        header, *rows = [[row[column] for column in order] for row in (HEADER, *rows)]
        quoting = rng.choice([csv.QUOTE_MINIMAL, csv.QUOTE_ALL])
        text = write([header, *rows], delimiter=delimiter, quoting=quoting, lineterminator=rng.choice(["\n", "\r\n"]))

        expected = [[cell.replace("\r\n", "\n").strip() for cell in row] for row in rows]
        if [row + [""] * (width - len(row)) for row in read_cells(text)] != expected:
            seeds.append(seed)
    return seeds


@pytest.mark.slow
def test_what_the_csv_module_writes_is_read_back_cell_for_cell():
    assert find_misread_seeds() == []


@pytest.mark.slow
def test_repairing_valid_csv_is_found(monkeypatch):
    monkeypatch.setattr(delimited, "_read_valid_rows", lambda *_: None)
    assert find_misread_seeds()


@pytest.mark.parametrize("title", ["", '"Aurora" portfolio\n', '"Portfolio\n'])
def test_a_quoted_cell_whose_lines_are_as_wide_as_rows_stays_whole(title):
    rows = marks(2)
    rows[0][2] = "Class 29: milk, eggs, cheese\nClass 30: tea, coffee, cocoa"
    result = read(title + write([HEADER, *rows]), "GB")
    assert ([right.number for right in result.imported], result.refused) == (["1001", "1002"], ())
    assert not any("quoted cell" in note for note in result.notes)


@pytest.mark.slow
@pytest.mark.parametrize("stray_row", ["", '9,"BIG" APPLE,tea,Bo,Filed\n'], ids=["valid", "stray quote"])
@pytest.mark.parametrize("goods", ["tea\n" * 600, "tea " * 40_000 + "\nrice", "tea, " * 40_000], ids=len)
def test_a_cell_may_have_any_size(goods, stray_row):
    text = write([HEADER, *marks(2, goods)]) + stray_row
    assert [row[2] for row in read_cells(text)[:2]] == [goods.strip()] * 2
    assert len(read(text).imported) == 2 + bool(stray_row)


@pytest.mark.parametrize("separator", ";|\t")
def test_headings_in_a_quoted_cell_are_no_header(separator):
    goods = "forms with the fields\n" + separator.join(["Number", "Owner", "Status"]) + "\nand pens"
    assert len(read(write([HEADER, *marks(2, goods)])).imported) == 2
    assert len(read("By number, owner, status\n" + write([HEADER, *marks(2)], delimiter=separator)).imported) == 2


def test_two_stray_quotes_that_make_valid_csv_are_named():
    result = read('Number,Mark,Owner,Status\n7,"AURORA,Al,Filed\n8,DISK 12",Bo,Filed\n')
    assert [right.words for right in result.imported] == ["AURORA,Al,Filed\n8,DISK 12"]
    assert "row 2: the line '8,DISK 12\",Bo,Filed' is read as part of a quoted cell" in " ".join(result.notes)


def test_two_stray_quotes_in_different_columns_are_text():
    result = read('Number,Mark,Owner,Status\n7,"AURORA,Al,Filed\n8,DISK,Bo",Filed\n')
    assert [right.words for right in result.imported] == ['"AURORA', "DISK"]


def test_lines_with_open_quotes_are_searched_a_few_times_each(monkeypatch):
    readers = []
    build_reader = csv.reader

    def keep_reader(*arguments, **dialect):
        readers.append(build_reader(*arguments, **dialect))
        return readers[-1]

    monkeypatch.setattr(csv, "reader", keep_reader)
    assert len(read_cells(write([HEADER], delimiter="\t") + '1\ta"\t"b\tAl\tFiled\n' * 400)) == 400
    assert sum(reader.line_num for reader in readers) < 10 * 400


def test_spaces_are_no_cells(monkeypatch):
    monkeypatch.setattr(tables, "MAX_TOTAL_CELLS", 20)
    text = "\n".join(map(",".join, [HEADER, *marks(3, "tea " * 100)]))
    assert len(read(text, "GB").imported) == 3


@pytest.mark.sampled(7)
@pytest.mark.parametrize("delimiter", ",;|\t")
@pytest.mark.parametrize(("limit", "size"), [("RECORDS", 3), ("TOTAL_CELLS", 20), ("TOTAL_LINES", 64)])
def test_a_limit_on_text_is_exact_and_names_itself(limit, size, delimiter, monkeypatch):
    text = write([HEADER, *marks(3, 'a "b", c; d|e\tf\n' * 20)], delimiter=delimiter)
    monkeypatch.setattr(tables, f"MAX_{limit}", size)
    assert len(read(text).imported) == 3
    monkeypatch.setattr(tables, f"MAX_{limit}", size - 1)
    monkeypatch.setattr(delimited, "_read_valid_rows", None)  # no row is split
    unit = "rows in one table" if limit == "RECORDS" else limit.removeprefix("TOTAL_").lower()
    with pytest.raises(UnreadableRegister, match=f"more than {size - 1} {unit};"):
        read(text)


def test_titles_and_empty_rows_are_no_rows(monkeypatch):
    monkeypatch.setattr(tables, "MAX_RECORDS", 3)
    assert len(read(write([["Our marks"], [], HEADER, *marks(3)]) + ',,,,\n\n"",""\n' * 9).imported) == 3


def test_commas_in_json_strings_are_no_values(monkeypatch):
    text = json.dumps([dict(zip(HEADER, row, strict=True)) for row in marks(3, '[a], {"b"}, \\' * 20)])
    monkeypatch.setattr(nested, "MAX_TOTAL_CELLS", 22)
    assert len(read(text).imported) == 3
    monkeypatch.setattr(nested, "MAX_TOTAL_CELLS", 21)
    with pytest.raises(UnreadableRegister, match="more than 21 values and brackets"):
        read(text)


def test_long_shared_texts_are_no_cells(monkeypatch):
    monkeypatch.setattr("ipchain.register_files.workbook.MAX_TOTAL_CELLS", 100)
    rows = [[f'<c t="inlineStr"><is><t>{cell}</t></is></c>' for cell in row] for row in (HEADER, *marks(3))]
    for row in rows[1:]:
        row[2] = '<c t="s"><v>0</v></c>'
    sheet = "".join(f"<row>{''.join(row)}</row>" for row in rows)
    assert len(read(workbook(sheet, strings=f"<sst><si><t>{'tea ' * 999}</t></si></sst>")).imported) == 3


def test_too_many_files_are_named(monkeypatch):
    monkeypatch.setattr(archives, "MAX_REGISTER_FILES", 2)
    with pytest.raises(UnreadableRegister, match="register has more than 2 files;"):
        read(zipped({f"{index}.csv": "" for index in range(3)}))


FORMATS = {
    "csv": lambda rows: write([HEADER, *rows]),
    "gz": lambda rows: gzip.compress(write([HEADER, *rows]).encode()),
    "zip": lambda rows: zipped({"a.csv": write([HEADER, *rows[:2]]), "b.csv": write([HEADER, *rows[2:]])}),
    "xlsx": lambda rows: as_workbook([HEADER, *rows]),
    "json": lambda rows: json.dumps([dict(zip(HEADER, row, strict=True)) for row in rows]),
}


@pytest.fixture
def limit_of_four(monkeypatch):
    for module in ("records", "tables", "workbook"):
        monkeypatch.setattr(f"ipchain.register_files.{module}.MAX_RECORDS", 4)


@pytest.mark.parametrize("form", FORMATS)
def test_too_many_records_are_refused_before_they_are_joined(form, limit_of_four, monkeypatch):
    assert len(read(FORMATS[form](marks(4))).imported) == 4
    monkeypatch.setattr(reading, "SheetJoiner", None)
    with pytest.raises(UnreadableRegister, match=r"more than 4 (records|rows)"):
        read(FORMATS[form](marks(5)))


def test_a_long_worksheet_is_refused_before_it_is_parsed(limit_of_four, monkeypatch):
    monkeypatch.setattr("python_calamine.load_workbook", None)
    with pytest.raises(UnreadableRegister, match="more than 4 rows"):
        read(as_workbook([HEADER, *marks(60)]))


def test_a_table_of_owners_adds_no_records_but_another_table_of_marks_does(limit_of_four):
    numbers = range(1001, 1005)
    files = {
        "marks.csv": write([["Number", "Status"], *([number, "Filed"] for number in numbers)]),
        "owners.csv": write([["Number", "Owner"], *([number, "Ann"] for number in numbers)]),
    }
    assert len(read(files).imported) == 4
    with pytest.raises(UnreadableRegister, match="more than 4 records"):
        read(files | {"more.csv": "Status,Number\nFiled,1005\n"})


@pytest.mark.parametrize(
    "record",
    [
        "<Trademark><ApplicationNumber>{}</ApplicationNumber></Trademark>",
        "<thing><number>{}</number><status>filed</status></thing>",
    ],
)
def test_xml_is_refused_at_the_first_record_too_many(record, limit_of_four):
    def read_xml(count, end="</all>"):
        elements = "".join(record.format(1001 + index) for index in range(count))
        records_path = "all/thing" if "thing" in record else ""
        return read(f"<all>{elements}<!-- {elements} -->{end}", owner="Al", status="filed", records=records_path)

    assert len(read_xml(4).imported) == 4
    with pytest.raises(UnreadableRegister, match="more than 4 records"):
        read_xml(5, end="</damaged>")


def test_rows_of_one_right_count_as_one_record(monkeypatch):
    monkeypatch.setattr(records, "MAX_RECORDS", 4)
    rows = [*marks(4), *marks(4, number="0{}"), *marks(4, number="GB{}"), *marks(4, number="{}.0"), ["Total", "4"]]
    assert len(read(write([HEADER, *rows]), "GB").imported) == 4
