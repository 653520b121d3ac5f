"""A refused record is written to the plain table, stays refused until it is corrected, and loses nothing."""

import csv
import io
import random

import pytest
from msgspec.structs import replace

from ipchain.register_files.plain_table import format_plain_table
from tests.support.scenario.plain_tables import DATE_FORMATS, open_in_spreadsheet, read_plain, without_origin
from tests.support.scenario.register_files import read, written

SOUND = {
    "Number": "4012", "Office": "DE", "Kind": "Trade mark", "Mark": "=PLUS", "Status": "Live", "Filed": "03/04/2016",
    "Registered": "05/06/2017", "Expires": "03/04/2036", "Owner": "Aurora AG; O'Brien Ltd", "Country": "CH",
    "Classes": "9; 35", "Licensee": "Cirrus (UK) Ltd", "Exclusive": "yes", "Licence start": "01/02/2020",
}  # fmt: skip
FIRST = SOUND | {"Number": "4011", "Filed": "24/03/2016"}
LICENCE = "Cirrus (UK) Ltd (exclusive; from 2020-02-01)"
MISTAKES = [
    ("Number", "1.2E+11", "number", "4012"),
    ("Kind", "Ship", "kind", "trade-mark"),
    ("Mark", "#NAME?", "words", "'=PLUS"),
    ("Status", "=Zork()", "status", "registered"),
    ("Status", "", "status", "registered"),
    ("Filed", "31/02/2016", "filed", "2016-04-03"),
    ("Registered", "2010-01-01", "registered", "2017-06-05"),
    ("Registered", "2040-01-01", "registered", "2017-06-05"),
    ("Expires", "03/04/36", "expires", "2036-04-03"),
    ("Owner", "", "owner", "Aurora AG | O'Brien Ltd"),
    ("Owner", "M\ufffdller AG", "owner", "Aurora AG | O'Brien Ltd"),
    ("Classes", "99", "classes", "9 | 35"),
    ("Exclusive", "maybe", "licences", LICENCE),
    ("Licence start", "soon", "licences", LICENCE),
    ("Licensee", "", "licences", LICENCE),
]


def format_rows(rows):
    text = io.StringIO(newline="")
    writer = csv.DictWriter(text, rows[0])
    writer.writeheader()
    writer.writerows(rows)
    return text.getvalue()


def import_rows(*rows):
    return read(format_rows(rows), "DE")


def write_rows(reading, date_format="%Y-%m-%d"):
    """Return the rows of a reading's table, as a spreadsheet saves them."""
    header, *rows = open_in_spreadsheet(format_plain_table(reading), date_format)
    return [dict(zip(header, row, strict=True)) for row in rows]


def list_causes(reading):
    return [(refusal.field, refusal.value, refusal.why) for refusal in reading.refused]


def list_rights(*rows):
    return without_origin(read_plain(format_rows(rows)))


@pytest.mark.sampled(4)
@pytest.mark.parametrize(("heading", "mistake", "column", "correction"), MISTAKES)
def test_a_refused_record_is_refused_again_until_its_cell_is_corrected(heading, mistake, column, correction):
    reading = import_rows(FIRST, SOUND | {heading: mistake})
    first, refused = write_rows(reading, "%m/%d/%Y")

    assert mistake in refused[column]
    assert reading.refused[0].why in refused["refused"]
    assert list_causes(read_plain(format_rows([first, refused]))) == list_causes(reading)
    assert list_rights(first, refused | {column: correction}) == without_origin(import_rows(FIRST, SOUND))


@pytest.mark.sampled(8)
@pytest.mark.sampled_in_ci(3)
@pytest.mark.parametrize("seed", range(24))
def test_a_record_with_random_mistakes_is_imported_only_after_the_last_correction(seed):
    rng = random.Random(seed)
    mistakes = list({mistake[2]: mistake for mistake in rng.sample(MISTAKES, 4)}.values())
    reading = import_rows(FIRST, SOUND | {heading: value for heading, value, _, _ in mistakes})
    rewritten = read_plain(format_plain_table(reading))
    first, refused = write_rows(rewritten, DATE_FORMATS[seed % len(DATE_FORMATS)])

    assert list_causes(read_plain(format_rows([first, refused]))) == list_causes(reading)
    for _, _, column, correction in mistakes:
        assert len(read_plain(format_rows([first, refused])).refused) == 1
        refused[column] = correction
    assert list_rights(first, refused) == without_origin(import_rows(FIRST, SOUND))


@pytest.mark.parametrize("change", [{"Office": "FR"}, {"Number": "4011", "Mark": "SOL"}])
def test_a_cause_that_the_cells_do_not_show_outlasts_other_edits(change):
    reading = import_rows(FIRST, SOUND | change)
    _, refused = write_rows(reading)
    refused["owner"] = "Drumil Ltd"

    assert list_causes(read_plain(format_rows([refused]))) == list_causes(reading)
    assert list_rights(refused | {"refused": ""})[0].owners == ("Drumil Ltd",)


def test_an_ambiguous_date_is_not_settled_by_the_spreadsheets_format():
    unambiguous = {"Number": "1", "Status": "Filed", "Owner": "Aurora AG", "Filed": "2016-03-24"}
    reading = import_rows(unambiguous, unambiguous | {"Number": "2", "Filed": "03/04/2016"})
    first, refused = write_rows(reading, "%m/%d/%Y")

    (refusal,) = read_plain(format_rows([first, refused | {"refused": "checked"}])).refused
    assert "day or month" in refusal.why


def test_unclear_owners_stay_refused_after_another_fault_is_corrected():
    record = {"ApplicationNumber": "701", "Status": "Zork", "Applicant": "Aurora Ltd, Cirrus Ltd"}
    reading = read(written("json", [record]), "DE", unclear_owners="refuse", owner_separator="/")
    (refused,) = write_rows(reading)
    refused["status"] = "filed"

    assert [refusal.field for refusal in read_plain(format_rows([refused])).refused] == ["owner"]
    assert len(list_rights(refused | {"owner": "Aurora Ltd | Cirrus Ltd"})[0].owners) == 2


def test_a_refused_owner_is_written_without_the_other_parties():
    marks = "Number,Mark,Status,Filed\n7,SOL,Filed,2020-01-01\n"
    parties = "Number,Role,Owner\n7,Owner,M\ufffdller AG\n7,Agent,Kelvor LLP\n7,Licensee,Cirrus Ltd\n"

    (refused,) = write_rows(read({"marks.csv": marks, "parties.csv": parties}, "DE"))

    assert (refused["owner"], refused["licences"]) == ("M\ufffdller AG", "Cirrus Ltd (unspecified)")


def test_a_misaligned_row_keeps_its_text():
    reading = read("Number,Owner,Status\n1,A,Filed\n2,B,Filed\n3,Aurora, Inc.,Filed\n", "DE")
    *_, refused = write_rows(reading)

    assert "3,Aurora,Inc.,Filed" in refused["refused"]
    assert list_causes(read_plain(format_rows([refused]))) == list_causes(reading)
    assert list_rights(refused | {"owner": "Aurora, Inc.", "status": "filed"})[0].number == "3"


def test_a_row_that_a_plain_table_refuses_is_written_again_without_formulas():
    reading = read_plain("number,words,owner,status,filed\n1,X,A,filed,24/03/2016\n2,=1+1,A,zork,03/04/2016\n")
    first, refused = write_rows(reading)

    assert (refused["words"], refused["filed"]) == ("'=1+1", "2016-04-03")
    assert list_causes(read_plain(format_rows([first, refused]))) == list_causes(reading)
    sound, corrected = list_rights(first, refused | {"status": "filed"})
    assert replace(corrected, number="1", words="X", filed=sound.filed) == sound
