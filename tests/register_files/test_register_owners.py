"""Owners that can be read in two ways, and the user's answer. All names are invented."""

import json
import re
from pathlib import Path

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from ipchain.cli.app import main
from ipchain.register_files.records import Hints
from ipchain.scenario.data.mapping_file import with_mapping
from ipchain.scenario.loader import load
from tests.support.scenario.register_files import owned_by, read

FORMS = ["table", "xml", "json"]
UNCLEAR = [
    ("Aurora AG et al.", ""),
    ("Ana Kelvor y otros", ""),
    ("AURORA INC (2017-01-05);;DRUMIL INC (2014-05-27)", ""),
    ("University of Kelvor, Lunjor County", ","),
    ("KELVOR, ANN, DRUMIL, BO", ","),
    ("Aurora Foods, Inc. d/b/a Lunjor", ","),
    ("Kelvor Oil and Gas Ltd", "AND"),
    ("Aurora NV/Kelvor", "/"),
    ("Aurora AG & others", ""),
    ("KELVOR; ANN", ""),
    ("オーロラ アーゲー Aurora AG; オーロラ アーゲー", ""),
    ("인스티튜트 오브 펌프, 더 룬요르 아카데미", ","),
    ("Aurora AG / Drumil GmbH", ";"),
    ("Ann Kelvor and Bo Drumil", ""),
    ("AURORA INC [US]; Aurora Incorporated", ""),
    ("Aurora Corp, オーロラ株式会社", ","),
    ("Аврора АГ; AVRORA AG", ""),
    ("AURORA SA; AURORA", ""),
    ("ACAD DENTAL DE KELVOR SL; Academia Dental de Kelvor SL", ""),
    ("Les Laboratoires Kelvor; LES LABORATIORES KELVOR", ""),
    ("Aurora A.S. - & - Kelvor Forces", ""),
    ("Unknown", ""),
    ("Unknown (a firm in Lunjor)", ""),
    ("70% Aurora AG", ""),
    ("30999000001 Aurora SA", ""),
    ("Fenbre Ltd, LUNJOR", ";"),
    ("KelvÃ¶r AG", ""),
    ("Kelvor\x89Ûâ", ""),
]


def answer(refused, names):
    setting = re.search(r"'(owners: .*)'$", refused.remedy)[1].replace("[NAMES]", json.dumps(names))
    return with_mapping(Hints(), "a.yaml", lambda _: setting.encode()).owners


@pytest.mark.sampled(56)
@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("form", FORMS)
@pytest.mark.parametrize(("cell", "separator"), UNCLEAR)
def test_unclear_owners_refuse_their_record_until_they_are_named(form, cell, separator):
    text, hints = owned_by(form, cell, "Fenbre Ltd"), {"owner_separator": separator, "unclear_owners": "refuse"}
    (refused,) = read(text, **hints).refused
    assert refused.number == "700"
    meant = ("KELVOR; ANN", "Drumil, Bo")
    for owners in (answer(refused, meant), ((cell, meant),)):
        assert [one.owners for one in read(text, owners=owners, **hints).imported] == [meant, ("Fenbre Ltd",)]
    assert len(read(text, owner_separator=separator, unclear_owners="take").imported) == 2


@pytest.mark.sampled(28)
@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("form", FORMS)
@pytest.mark.parametrize(
    ("cell", "separator", "count"),
    [
        ("Aurora Co., Ltd., Drumil GmbH", ",", 2), ("Ann Kelvor, Bo Drumil", ",", 2), ("甲学院, 乙有限公司", ",", 2),
        ("Aurora PLC; Aurora NV", "", 2), ("Van der Kelvor, Ann Mary", "", 1), ("Aurora Oil and Gas Ltd", "", 1),
        ("Institute of Pumps, Academy of Lunjor", "", 1), ("Ann Kelvor and Bo Drumil", "none", 1),
        ("Aurora; Drumil", "", 2), ("Aurora Foods / Ann Kelvor / Drumil AG", "/", 3),
        ("オーロラ株式会社; オーロラIT株式会社", "", 2), ("Aurora Inc. d/b/a Lunjor Farms", "/", 1),
        ("SÃO KELVÖR AÇÃO", "", 1), ("CAFÉ® MATÚŠ", "", 1), ("Aurora Ltd; Aurora Chemical Co Ltd", "", 2),
        ("Paul van Kelvor; Paula van Kelvor", "", 2), ("Kelvor GmbH; Kelvor GmbH KG", "", 2),
        ("Aurora Fund 1 LP; Aurora Fund 12 LP", "", 2),
        ("Aurora SA; (FR); Drumil SA", "", 2), ("9990001 Canada Inc.", "", 1),
        ("Aurora BV | Zweigniederlassung Lunjor", "", 1), ("Aurora AG, & Co. KGaA", ",", 1),
    ],
)  # fmt: skip
def test_clear_owners_need_no_answer(form, cell, separator, count):
    (right,) = read(owned_by(form, cell), owner_separator=separator, unclear_owners="refuse").imported
    assert len(right.owners) == count


def test_unclear_owners_are_refused_by_default():
    text = owned_by("table", "Kelvor Oil and Gas France", "Aurora et al.")
    reading = read(text)
    assert [one.field for one in reading.refused] == ["owner", "owner"]
    assert len(read(text, old_reading=True).imported) == 2


def test_what_some_cells_show_makes_the_others_unclear():
    names = ("Aurora", "Drumil", "Lunjor")
    twice = [*(f"{name} Corp; {name} Corporation" for name in names), "TOYO BOSEKI; Toyobo Kabushiki"]
    spaced = [*(f"Fenbre Ltd {name} Corp" for name in names), "Fenbre Ltd", "Ann Kelvor Bo Drumil"]
    for cells in (twice, spaced):
        assert not read(owned_by("json", *cells), owner_separator=";").imported
        assert read(owned_by("json", cells[-1]), owner_separator=";").imported


def test_an_answer_for_one_name_counts_in_each_list_and_an_unused_one_is_named():
    owners = (("Aurora et al.", ("Aurora AG", "Lunjor SA")), ("Drumill", ("Drumil",)))
    reading = read(owned_by("json", "Fenbre Ltd; Aurora et al."), owners=owners)
    assert reading.imported[0].owners == ("Fenbre Ltd", "Aurora AG", "Lunjor SA")
    assert [note for note in reading.notes if "Drumill" in note and "Aurora" not in note]


def test_neither_a_second_country_nor_a_town_stays_in_a_name():
    text = owned_by("table", "Aurora (US)", "Drumil SRL, (IT); and Bo Fenbre (FR)", "Ann Kelvor, Lunjor (DE)")
    reading = read(text, owner_address=True)
    assert [one.owners for one in reading.imported] == [("Aurora",), ("Drumil SRL", "Bo Fenbre")]
    assert read(owned_by("table", "Aurora (US)(US)")).imported[0].owners == ("Aurora",)
    assert read(owned_by("table", "Aurora (US) [US]")).imported[0].owners == ("Aurora (US)",)
    assert read(text, owner_address=True, owners=answer(reading.refused[0], ["A"])).imported[2].owners == ("A",)


@pytest.mark.parametrize("form", ["table", "json"])
def test_a_country_is_found_beside_placeholders_and_with_a_state(form):
    taken = read(owned_by(form, "Aurora (US)", "Drumil (BR/SP)", "-", "-")).imported
    assert [(*one.owners, one.country) for one in taken] == [("Aurora", "US"), ("Drumil", "BR")]


def test_an_address_without_spaces_is_cut_off_or_refused():
    cells = ("Aurora Inc.,Lunjor,MA,US", "Aurora Inc.,US", "Aurora SE(Germany)")
    assert [one.owners for one in read(owned_by("table", *cells), owner_address=True).imported] == [
        ("Aurora Inc.",)
    ] * 2


def test_an_answer_counts_for_no_other_text():
    owners = (("Kelvor, Drumil", ("A",)), (";", ("B",)), ("X AG / Y AG", ("X AG / Y AG",)))
    text = owned_by("json", "Kelvor, Drumil", ["Kelvor", "Drumil"], "", ["X AG / Y AG", "Z"], "Q AG / R AG")
    taken = read(text, owners=owners, owner="C").imported
    assert [one.owners for one in taken] == [("A",), ("Kelvor", "Drumil"), ("C",), ("X AG / Y AG", "Z")]


@pytest.mark.parametrize(
    ("cells", "hints"),
    [
        (["Blue River", *(f"Blue River {word} Ltd" for word in ("Foods", "Labs", "Tools"))], {}),
        ([f"Aurora AG, 800{at} Zürich, CH" for at in range(4)], {"owner_address": False}),
        ([*([one, "Drumil"] for one in "XYZ"), *(f"{one} AG" for one in "ABCDEF")], {}),
        ([["University of Kelvor", "Aurora AG"]], {"owner_separator": ","}),
    ],
)
def test_registers_that_only_resemble_unclear_ones_are_taken(cells, hints):
    assert len(read(owned_by("json", *cells), **{"unclear_owners": "refuse"} | hints).imported) == len(cells)


@pytest.mark.slow
@settings(max_examples=40, deadline=None)
@given(st.text("aZ甲ß \"'\\#:,;|/{}[]()&*!%\n\t\u00ad\u2028\x85😀", max_size=20), st.sampled_from(["", ",", "none"]))
def test_the_printed_answer_settles_any_text(text, separator):
    register = owned_by("json", f"A{text}z et al.")
    (refused,) = read(register, owner_separator=separator).refused
    assert read(register, owner_separator=separator, owners=answer(refused, ["Bo"])).imported[0].owners == ("Bo",)


@pytest.mark.slow
def test_a_written_guess_counts_once_it_is_confirmed_and_goes_into_the_archive(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    Path("a.csv").write_text(owned_by("table", "Aurora AG, Drumil GmbH", "Aurora AG, Ann Kelvor"))
    assert main(["import", "a.csv", "--kind", "trade-mark", "--write-mapping", "a.mapping.yaml"]) == 0
    importing = ["import", "a.csv", "--mapping", "a.mapping.yaml"]
    assert (main(importing), main([*importing, "--owners", "Aurora AG, Ann Kelvor=A;B"])) == (1, 0)
    Path("a.mapping.yaml").write_text(Path("a.mapping.yaml").read_text().replace('  # "', '  "'))
    holdings = "holdings: {DE: {files: a.csv, mapping: a.mapping.yaml}}"
    Path("s.yaml").write_text(f"ipchain: 1\ntitle: T\nduration: 3 s\noffices: [DE, FR, IT]\n{holdings}")
    assert [len(one.owners) for one in load("s.yaml").holdings[0].rights] == [2, 2]
    for command in ("run s.yaml", "archive runs/s-1 --out all.zip", "run all.zip"):
        assert main(command.split()) == 0


def test_an_unknown_status_hides_no_unclear_owner_from_the_guess(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    Path("a.csv").write_text("Number,Status,Owner\n7,Xy,Ann Kelvor and Bo Drumil\n")
    assert main(["import", "a.csv", "--write-mapping", "a.yaml"]) == 0
    assert '["Ann Kelvor", "Bo Drumil"]' in Path("a.yaml").read_text()


def test_the_records_of_other_offices_show_how_a_file_writes_its_owners():
    cells = [
        *(("US", f"{one} Corp; {one} Corporation") for one in ("Aurora", "Drumil", "Lunjor")),
        ("DE", "VW; Kelvor AG"),
    ]
    records = [
        {"number": str(700 + at), "office": office, "owner": cell, "status": "Registered"}
        for at, (office, cell) in enumerate(cells)
    ]
    records.append({"number": "799", "office": "US", "status": "Registered"})
    refused = read(json.dumps(records), "DE", owner_separator=";").refused
    assert [one.field for one in refused] == ["office", "office", "office", "owner", "office"]


def test_another_owner_in_an_overlapping_export_is_no_co_owner():
    rows = [f"{700 + at},Aurora AG,Registered\n" for at in range(4)]
    sold, header = "700,Drumil GmbH,Registered\n", "Number,Owner,Status\n"
    overlapping = "".join([header, *rows, sold, *rows[1:]])
    assert [one.number for one in read(overlapping).refused] == ["700"]
    assert read(overlapping, old_reading=True).refused == ()
    further_classes = [row.replace("\n", ",35\n") for row in rows[1:]]
    by_class = [
        header.replace("\n", ",Class\n"),
        *(row.replace("\n", ",9\n") for row in (*rows, sold)),
        *further_classes,
    ]
    for lines in (by_class, [header, *rows, sold], [header, rows[0], sold, *rows[1:], *rows, sold]):
        assert read("".join(lines)).imported[0].owners == ("Aurora AG", "Drumil GmbH")


def test_a_party_in_a_row_without_a_number_is_asked_for():
    text = "Number,Status,Mark,Owner\n700,Valid,X,Aurora AG\n,,,Drumil GmbH\n,,,Ann Kelvor\n701,Valid,Y,C\n"
    (refused,) = read(text, unclear_owners="take").refused
    assert refused.number == "700"
    owners = answer(refused, refused.value.split("; "))
    assert read(text, owners=owners).imported[0].owners == ("Aurora AG", "Drumil GmbH", "Ann Kelvor")
    assert read(text, old_reading=True).imported[0].owners == ("Aurora AG",)


@pytest.mark.parametrize(
    "row",
    [
        ",,Draft,Drumil GmbH",
        ",,,Kelvor SA",
        ",,,5 King St Adelaide SA",
        ",,,c/o Lunjor GmbH",
        ",,,Aurora AG",
        ",,,(formerly Drumil)",
    ],
)
def test_another_row_without_a_number_leaves_the_right_above_it_alone(row):
    reading = read(f"Number,Status,Mark,Owner\n700,Valid,X,Aurora AG\n{row}\n701,Valid,Y,Kelvor SA\n")
    assert [one.owners for one in reading.imported] == [("Aurora AG",), ("Kelvor SA",)]


def test_an_address_after_a_slash_is_cut_off_or_refused():
    cells = (
        "Drumil Ltd /71-75, Quay Street,Lunjor 94000",
        "Drumil Ltd, Co Cork, IE",
        "kelvor.com, inc. /The Tower,Suite 300,Lunjor 94000",
    )
    reading = read(owned_by("table", *cells), owner_address=True)
    assert ([one.owners for one in reading.imported], len(reading.refused)) == ([("Drumil Ltd",)] * 2, 1)
