"""An unused column stops the import only if its name and its values both say status, kind or owner."""

import json

import pytest

from ipchain.cli.app import main
from ipchain.register_files.records import UnreadableRegister
from tests.support.scenario.register_files import read, written, xml
from tests.support.scenario.workbooks import workbook

FORMS = ["table", "workbook", "json", "xml"]
RADIOACTIVE = """\
Number,Mark,Owner,Filing date,Goods - Radioactive
9900001,AURORA,Aurora Ltd,2019-03-14,1
9900002,DRUMIL,Drumil Ltd,2020-05-16,
"""


def register(form, name, values, party="Owner"):
    records = [
        {"Number": f"990000{at}", party: "Aurora Ltd", "FilingDate": "2019-03-14", name: value}
        for at, value in enumerate(values)
    ]
    if form == "workbook":
        rows = [records[0].keys(), *(record.values() for record in records)]
        cells = ("".join(f'<c t="inlineStr"><is><t>{text}</t></is></c>' for text in row) for row in rows)
        return {"marks.xlsx": workbook("".join(f"<row>{row}</row>" for row in cells))}
    return written(form, records)


def test_a_flag_for_radioactive_goods_is_a_note(tmp_path, capsys, monkeypatch):
    file = tmp_path / "marks.csv"
    file.write_text(RADIOACTIVE)
    words = ["import", str(file), "--office", "GB", "--status", "registered", "--calendar", "2026-12-29", "--json"]
    monkeypatch.setattr("sys.argv", ["ipchain", *words])

    assert main() == 0

    reading = json.loads(capsys.readouterr().out)
    assert [(mark["number"], mark["state"]) for mark in reading["taken"]] == [
        ("9900001", "registered"),
        ("9900002", "registered"),
    ]
    assert any("Goods - Radioactive" in note for note in reading["notes"])


@pytest.mark.sampled(8)
@pytest.mark.sampled_in_ci(3)
@pytest.mark.parametrize("form", FORMS)
@pytest.mark.parametrize(
    ("name", "values"),
    [
        # a part of a word
        ("Radioactive", ("1", "0")),
        ("Gegenstand", ("Pending", "Withdrawn")),
        ("Typist", ("AB", "CD")),
        ("TissueDate", ("2020-01-01", "2020-01-02")),
        ("RelapseDate", ("2020-01-01", "2020-01-02")),
        # a whole word about something else
        ("ActiveIngredient", ("yes", "no")),
        ("InvoiceCancelled", ("yes", "no")),
        # the name alone
        ("MaritalStatus", ("single", "married")),
        ("OfficeStatus", ("W7", "W8")),
        ("despacho_codigo", ("9.2", "9.1")),
        ("Category", ("Z1", "Z2")),
        ("CoOwnerSince", ("12 March 2020", "13 March 2020")),
        ("OtherOwnerAccount", ("K-20311", "K-20312")),
        # the values alone
        ("Lage", ("Withdrawn", "Pending")),
        ("Sorte", ("Utility model", "Patent")),
        # neither a status, a kind nor an owner
        ("TermExtension", ("700", "30")),
    ],
)
def test_a_weak_doubt_is_a_note_that_names_the_column(form, name, values):
    files = register(form, name, values)

    reading = read(files, status="registered", kind="patent")

    assert len(reading.imported) == 2
    assert reading.imported == read(files, status="registered", kind="patent", ignore=(name,)).imported
    assert any(f"{name} ('{values[0]}'" in note for note in reading.notes)


@pytest.mark.sampled(4)
@pytest.mark.parametrize("form", FORMS)
@pytest.mark.parametrize(
    ("name", "values"),
    [
        ("OfficeStatus", ("Withdrawn", "Registered")),
        ("CaseStage", ("Pending", "W7")),
        ("IsCancelledFlag", ("yes", "no")),
        ("WasRevokedOn", ("2020-01-01", "2020-01-02")),
        ("AssetType", ("Utility model", "Patent")),
        ("CoOwner", ("Drumil Ltd", "3M")),
    ],
)
def test_a_column_with_the_name_and_the_values_stops_the_import(form, name, values):
    with pytest.raises(UnreadableRegister, match=name):
        read(register(form, name, values), status="registered", kind="patent")


def test_a_weak_doubt_hides_no_true_status():
    text = "Number,Owner,Radioactive,Office status\n7,Aurora Ltd,1,Withdrawn\n"
    with pytest.raises(UnreadableRegister, match=r"perhaps the status: Office status \("):
        read(text, status="registered")


@pytest.mark.parametrize("form", FORMS)
def test_a_shareholder_is_no_later_owner(form):
    reading = read(register(form, "Shareholder", ("Drumil Ltd",), party="Applicant"), status="registered")
    assert reading.imported[0].owners == ("Aurora Ltd",)
    assert any("Shareholder" in note for note in reading.notes)


@pytest.mark.parametrize("form", ["json", "xml"])
@pytest.mark.parametrize(("key", "value"), [("interactive", "no"), ("billTo", "Finance"), ("parole", "Nova")])
def test_a_detail_of_a_party_is_a_note(form, key, value):
    owners = [{"name": "Aurora Ltd", key: value}, {"name": "Drumil Ltd", key: value}]
    records = [{"number": number, "status": "Registered", "owner": owners} for number in ("700", "800")]

    reading = read(json.dumps(records) if form == "json" else xml("marks", {"mark": records}))

    assert reading.imported[0].owners == ("Aurora Ltd", "Drumil Ltd")
    assert any(key in note for note in reading.notes)
