"""Paths, JSON, mapping files, and flags that the file contradicts. All records are invented."""

import json
import re
import tarfile
from contextlib import suppress
from datetime import date
from pathlib import Path

import pytest
import yaml
from hypothesis import event, given, settings
from hypothesis import strategies as st

from ipchain.cli.app import main
from ipchain.register_files.records import FIELDS, Hints, UnreadableRegister
from ipchain.scenario.data.mapping_file import with_mapping
from ipchain.scenario.loader import examine, load
from tests.support.paths import ROOT
from tests.support.scenario.register_files import owned_by, read, table, written, xml, zipped


def process(number, *owners):
    return {
        "processo-patente": {
            "numero": number,
            "data-deposito": "30/11/2019",
            "inventor-lista": {"inventor": {"nome-completo": "ANA KELVOR"}},
            "titular-lista": {"titular": [{"nome-completo": one, "endereco": {"uf": "SP"}} for one in owners]},
        }
    }


PROCESSES = [process("BR 10 2019 999001-0", "AURORA", "DRUMIL"), process("BR 20 2019 999002-0", "LUNJOR")]
GAZETTE = xml("revista", {"@numero": "9001", "despacho": PROCESSES})
MARK = {
    "applicationNumber": "099990001", "applicationDate": "2019-06-19", "expiryDate": "2029-06-19",
    "status": "REGISTERED", "niceClasses": [25, 34], "wordMarkSpecification": {"verbalElement": "KELVOR"},
    "applicants": [{"identifier": "1", "name": "Aurora Foods"}], "representatives": [{"name": "Fenbre"}],
}  # fmt: skip
GRANT = """<us-patent-grant status="{}"><us-bibliographic-data-grant><publication-reference><document-id>
<doc-number>09990001</doc-number><kind>B2</kind><date>20110104</date></document-id></publication-reference>
<application-reference><document-id><doc-number>11999001</doc-number><date>20060605</date></document-id>
</application-reference><us-term-of-grant><us-term-extension>700</us-term-extension></us-term-of-grant><assignees>
<assignee><orgname>Aurora</orgname></assignee></assignees></us-bibliographic-data-grant></us-patent-grant>"""
PUBLICATIONS = [
    "Document Number,Publication Date,Title,Assignee,Application Number,Filing Date",
    "EP9908098A2,2013-12-11,Pump,AURORA AG,EP20129990001,2012-06-05",
    "EP9908098B1,2016-03-02,Pump for wells,DRUMIL AG,EP20129990001,2012-06-05",
]
SCENARIO = "ipchain: 1\ntitle: T\nduration: 3 s\ncalendar: 2026-12-01\noffices: [DE, FR, IT]\nholdings:\n  DE: "


def lines_of(error):
    return "\n".join((str(error), *error.further_lines))


def refusal(text, **hints):
    with pytest.raises(UnreadableRegister) as caught:
        read(text, **hints)
    return lines_of(caught.value)


@pytest.mark.parametrize("name", ["nome-completo", "titular-lista"])
def test_a_name_of_several_places_is_refused_with_their_paths_and_values(name):
    said = refusal(GAZETTE, status="filed", columns=(("owner", name),))
    assert "titular-lista/titular/nome-completo ('AURORA', 'DRUMIL', 'LUNJOR')" in said


def test_a_path_gives_all_owners_and_a_number_shows_a_utility_model():
    taken = read(GAZETTE, status="filed", kind="patent", columns=(("owner", "titular/nome-completo"),)).imported
    assert [(one.kind, *one.owners) for one in taken] == [("patent", "AURORA", "DRUMIL"), ("utility-model", "LUNJOR")]


@pytest.mark.sampled(7)
@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16"])
@pytest.mark.parametrize(
    "document",
    [MARK, [MARK], {"trademarks": [MARK], "status": "ok"}, {"hits": {"total": 1, "hits": [{"_source": MARK}]}},
     {"099990001": MARK}],
)  # fmt: skip
def test_json_with_usual_names_needs_no_mapping(document, encoding):
    (one,) = read(json.dumps(document).encode(encoding), "EM").imported
    assert (one.words, one.state, one.owners, one.classes) == ("KELVOR", "registered", ("Aurora Foods",), (25, 34))


def test_an_owner_without_a_name_is_not_lost():
    text = json.dumps(MARK | {"applicants": [{"identifier": "1", "name": "Aurora"}, {"identifier": "2"}]})
    assert read(text).refused[0].field == "owner"
    assert read(text, columns=(("owner", "applicants/name | identifier"),)).imported[0].owners == ("Aurora", "2")


def test_parties_with_roles_are_told_apart():
    parties = [{"@role": "agent", "name": "Fenbre"}, {"@role": "holder", "name": "Aurora"}]
    text = xml("all", {"one": [{"@number": number, "status": "filed", "party": parties} for number in "78"]})
    assert "which parties" in refusal(text, columns=(("owner", "party/name"),))
    for columns in ({"owner": "party[@role=holder]/name"}, {"owner": "party/name", "role": "@role"}):
        assert [one.owners for one in read(text, columns=tuple(columns.items())).imported] == [("Aurora",)] * 2


def test_a_second_list_of_records_is_not_dropped():
    text = json.dumps({"live": [MARK], "other": [MARK | {"applicationNumber": "7"}]})
    assert len(read(text, records=re.search("'records: (.*)'", refusal(text))[1]).imported) == 2


def test_json_beside_the_tables_of_an_archive_is_left_alone():
    assert len(read(zipped({"a.csv": table({}), "about.json": '{"'})).imported) == 1
    assert len(read(zipped({"a.json": json.dumps(MARK)})).imported) == 1


@pytest.mark.parametrize("hints", [{}, {"status": "registered"}])
@pytest.mark.parametrize("order", [(0, 1, 2), (0, 2, 1)])
def test_the_newest_publication_counts(order, hints):
    reading = read("\n".join(PUBLICATIONS[at] for at in order), kind="patent", **hints)
    assert ([(one.state, one.owners) for one in reading.imported], reading.refused) == (
        [("in-force", ("DRUMIL AG",))],
        (),
    )


def test_a_flag_grants_no_application():
    reading = read("\n".join(PUBLICATIONS[:2]), kind="patent", status="registered")
    assert reading.imported[0].state == "examination"
    taken = read("Number,Owner,Grant date\n7,A,2020-01-01\n8,B,\n", status="registered").imported
    assert [one.state for one in taken] == ["registered", "filed"]


@pytest.mark.parametrize("attribute", ["PRODUCTION", "PARALLEL-RUN"])
def test_a_grant_needs_no_flag_and_has_its_extension(attribute):
    (one,) = read(GRANT.format(attribute), "US").imported
    assert (one.state, one.expires) == ("in-force", date(2028, 5, 5))


@pytest.mark.sampled(7)
@pytest.mark.parametrize("form", ["table", "xml", "json"])
@pytest.mark.parametrize(
    ("name", "value"),
    [("OfficeStatus", "Withdrawn"), ("AssetType", "Utility model"), ("CoOwner", "Drumil")],
)
def test_an_unused_place_that_may_contradict_the_flags_stops_the_import(form, name, value):
    text, flags = written(form, [{"Number": "7", "Owner": "A", name: value}]), {"status": "filed", "kind": "patent"}
    assert f"{name} ('{value}')" in refusal(text, **flags)
    assert read(text, ignore=(name,), **flags).imported
    assert form == "json" or read(text, old_reading=True, **flags).imported


def test_a_second_owner_who_owns_another_right_alone_is_asked_for_too():
    text = "Number,Status,Client 1,Client 2\n7,filed,A,B\n8,filed,B,\n"
    columns = tuple(advised(refusal(text, columns=(("owner", "Client 1"),))))
    assert [one.owners for one in read(text, columns=columns).imported] == [("A", "B"), ("B",)]


def test_a_status_beside_the_element_of_a_right_counts():
    entries = [{"status": "expired", "mark": {"applicationNumber": number, "owner": "A"}} for number in "78"]
    assert {one.state for one in read(written("xml", entries), status="registered").imported} == {"expired"}


def test_an_own_status_element_in_a_standard_is_asked_for():
    mark = {"ApplicationNumber": "7", "ExpiryDate": "", "Applicant": {"Name": "A"}, "Own": {"Stage": "Withdrawn"}}
    text = xml("TrademarkBag", {"Trademark": mark})
    assert "Own/Stage" in refusal(text)
    assert read(text, columns=(("status", "Own/Stage"),)).imported[0].state == "withdrawn"


@pytest.mark.parametrize(
    ("number", "kind"),
    [
        ("10209900493S", "patent"),
        ("CN209900493U", "utility-model"),
        ("実願2022-9901", "utility-model"),
        ("X77", "design"),
    ],
)
def test_a_number_can_show_the_kind_but_its_check_letter_does_not(number, kind):
    (one,) = read(f"Number,Owner\n{number},A\n", kind="patent", status="filed", kinds=(("X*", "design"),)).imported
    assert (one.kind, one.state) == (kind, "filed")


def test_a_kind_code_with_two_meanings_is_asked_for():
    text = "Application number,Owner,Kind\n7,Aurora,A\n"
    assert read(text, kind="patent", status="registered").refused[0].value == "A"
    assert read(text, kind="patent", statuses=(("A", "registered"),)).imported[0].state == "in-force"


def test_two_places_of_one_field_must_agree():
    assert read(json.dumps(MARK | {"filingDate": "2019-06-19"})).imported[0].filed == date(2019, 6, 19)
    assert read(json.dumps(MARK | {"filingDate": "2018-06-19"})).refused[0].field == "filed"


@pytest.mark.parametrize("sign", [{"current": False}, {"endDate": "2020-01-01"}])
def test_a_former_owner_is_no_co_owner(sign):
    text = json.dumps(MARK | {"applicants": [{"name": "Drumil", **sign}, {"name": "Aurora"}]})
    assert read(text, columns=tuple(advised(refusal(text)))).imported[0].owners == ("Aurora",)


@pytest.mark.slow
@pytest.mark.parametrize("form", ["xml", "json"])
def test_dated_owners_stop_the_import_only_if_their_dates_differ(form):
    def register(**earlier):
        owners = [{"Name": "Drumil", **earlier}, {"Name": "Aurora", "ExecutionDate": "2020-01-02"}]
        return written(form, [{"ApplicationNumber": "7", "Status": "filed", "Owner": owners}] * 2)

    assert read(register(ExecutionDate="2020-01-02")).imported[0].owners == ("Drumil", "Aurora")
    for text in (register(), register(ExecutionDate="2019-01-02")):
        assert read(text, records="entry", columns=tuple(advised(refusal(text)))).imported[0].owners == ("Aurora",)


@pytest.mark.parametrize("form", ["xml", "json"])
def test_an_item_of_a_list_is_chosen_by_its_position(form):
    steps = [{"qs": "Filed"}, {"qs": "Registered"}]
    text = written(form, [{"qa": [f"7{at}", f"8{at}"], "owner": "A", "step": steps[:at]} for at in (1, 2)])
    (refused,) = read(text, records="entry", columns=(("number", "qa[2]"), ("status", "qs"))).refused
    assert "step[last]/qs" in refused.remedy
    reading = read(text, records="entry", columns=(("number", "qa[2]"), ("status", "step[last]/qs")))
    assert [(one.number, one.state) for one in reading.imported] == [("81", "filed"), ("82", "registered")]
    for position in (0, -1):
        assert "[last]" in refusal(text, records="entry", columns=(("number", f"qa[{position}]"), ("status", "qs")))


PARTIES = [
    {"role": "applicant", "name": [{"lang": "en", "text": "Old"}]},
    {"role": "holder", "name": [{"lang": "de", "text": "Neu"}, {"lang": "en", "text": "New"}]},
    {"role": "holder", "name": [{"lang": "de", "text": "Zwei"}]},
]


@pytest.mark.sampled(7)
@pytest.mark.parametrize("form", ["xml", "json"])
@pytest.mark.parametrize(
    ("path", "owners"),
    [
        ("party[role=holder]/name[1]/text | party[role=applicant]/name[1]/text", [("Neu", "Zwei")]),
        ("party[role=buyer]/name/text | party[role=applicant]/name/text", [("Old",)]),
        ("party[role=holder]/name[lang=en]/text | party[role=holder]/name/text", [("New", "Zwei")]),
        ("party/name[lang=en]/text", []),
        ("party/name[2]/text", []),
    ],
)
def test_conditions_neither_add_a_party_nor_lose_one(form, path, owners):
    text = written(form, [{"ApplicationNumber": "7", "Status": "filed", "party": PARTIES}])
    reading = read(text, records="entry", columns=(("owner", path),), ignore=("lang", "role"))
    assert ([one.owners for one in reading.imported], len(reading.refused)) == (owners, 1 - len(owners))


@pytest.mark.slow
def test_a_condition_without_effect_stops_the_import():
    text = json.dumps({"marks": [MARK | {"qd": [{"type": "end", "a.b": "2020-01-02"}]}]})
    for path in ("qd[type=edn]/a.b", "qd[3]/a.b", "qd[first]/a.b", "qd[type!=end]/a.b"):
        assert path in refusal(text, columns=(("expires", path),))
    assert "marks[1]" in refusal(text, records="marks[1]")
    assert "applicants[2]" in refusal(text, ignore=("applicants[2]",))
    for path, day in (("qd[type=end]/a.b", date(2020, 1, 2)), ("qd[3]/a.b?", None)):
        assert read(text, columns=(("expires", path),)).imported[0].expires == day


def test_a_fault_in_a_later_document_has_its_line_in_the_file():
    document = f'<?xml version="1.0"?>\n{GRANT.format("")}\n'
    assert "line 14:" in refusal("\n\n" + document + document.replace("Aurora", "A & B"))


def test_one_owner_of_a_list_is_not_taken_in_silence():
    text = json.dumps(MARK | {"applicants": [{"name": "Drumil"}, {"name": "Aurora"}]})
    reading = read(text, columns=(("owner", "applicants[last]/name"),))
    assert reading.imported[0].owners == ("Aurora",)
    assert any("applicants[last]" in note for note in reading.notes)


def test_a_kind_above_the_records_is_not_overruled():
    text = json.dumps({"type": "utility model", "items": [MARK]})
    assert "../type" in refusal(text, kind="patent")
    assert read(text, kind="utility-model").imported


@pytest.mark.sampled(7)
@pytest.mark.parametrize("form", ["table", "xml", "json"])
@pytest.mark.parametrize(
    ("cell", "owners"),
    [
        ("甲株式会社,乙株式会社", ("甲株式会社", "乙株式会社")),
        ("アルファ\uff0cインク,乙センター", ("アルファ\uff0cインク", "乙センター")),
        ("アルファ、インク,ベータ、インク", ("アルファ、インク", "ベータ、インク")),
        ("Aurora Ltd|Drumil Ltd", ("Aurora Ltd", "Drumil Ltd")),
        ("Aurora; Inc.", ("Aurora; Inc.",)),
        ("AURORA KG (2022-09-12)", ("AURORA KG",)),
    ],
)
def test_owners_are_separated_alike_in_every_format(form, cell, owners):
    record = {"ApplicationNumber": "7", "Status": "filed", "Applicant": f'"{cell}"' if form == "table" else cell}
    assert read(written(form, [record])).imported[0].owners == owners


def test_the_key_of_a_database_is_not_taken_for_the_number():
    record = {"idPatent": 7001, "applicationNumberFormatted": "SE9900001-1", "owner": "A", "status": "filed"}
    assert "applicationNumberFormatted" in refusal(json.dumps([record]))


def test_owners_of_one_family_keep_their_first_names():
    text = json.dumps(MARK | {"applicants": [{"name": "Kelvor", "firstName": one} for one in ("Ana", "Bo")]})
    assert read(text, columns=tuple(advised(refusal(text)))).imported[0].owners == ("Ana Kelvor", "Bo Kelvor")
    assert read(json.dumps(MARK | {"applicants": [{"name": "Bo Kelvor", "firstName": "Bo"}]})).imported


def test_the_first_designs_of_two_applications_are_two_designs():
    common = {"designNumber": 1, "status": "filed", "owner": "A", "locarno": "08", "trademarkHasImage": False}
    taken = read(json.dumps([{"applicationNumber": number, **common} for number in "78"])).imported
    assert [(one.number, one.kind) for one in taken] == [("7", "design"), ("8", "design")]


@pytest.mark.sampled(4)
@pytest.mark.sampled_in_ci(7)
@pytest.mark.parametrize("form", ["table", "xml", "json"])
@pytest.mark.parametrize("separator", [", ", ",", " / ", " and ", "\u3001"])
def test_another_separator_of_owners_is_asked_for(form, separator):
    owners = [("Aurora Co., Ltd.", "Drumil A/S"), ("Ana Kelvor", "Bo Sandell")]
    text = owned_by(form, *map(separator.join, owners))
    assert [one.owners for one in read(text, **answers(refusal(text))).imported] == owners
    assert [len(one.owners) for one in read(text, owner_separator="none").imported] == [1, 1]


@pytest.mark.sampled(7)
@pytest.mark.parametrize(
    "name",
    ["Kelvor, Drumil and Co.", "Aurora Co., Ltd.", "Aurora GmbH & Co. Betriebs KG", "Aurora Inc., a Utah Corporation",
     "Aurora Ltd t/a Drumil Ltd", "Kelvor, Ann", "Aurora (UK) Ltd", "Kelvor & Company, Inc.",
     "Kelvor Company and Distillery Ltd", "Drumil AG & Cie. KG", "Kelvor Canada Inc./Kelvor Québec Inc."],
)  # fmt: skip
def test_one_name_stops_nothing(name):
    assert read(table({"owner": name})).imported[0].owners == (name,)


@pytest.mark.parametrize("between", [" & ", "\n", "  ", " + ", ", "])
def test_an_advised_separator_keeps_its_meaning_in_a_mapping_file(between):
    owners = ("A&T (DE)", "An Lunjor Ltd", "Sorvel SA de CV")
    text = table({"owner": between.join(owners)})
    setting = re.search("'(owner_separator: .*?)'", refusal(text))[1]
    hints = with_mapping(Hints(), "a.yaml", lambda _: setting.encode())
    assert read(text, owner_separator=hints.owner_separator).imported[0].owners == owners


@pytest.mark.parametrize("separator", ["", ","])
def test_no_owner_is_cut_off_with_an_address(separator):
    text = table({"owner": "Ann Kelvor, 8001 Zürich, CH, Bo Fenbre, 53111 Bonn, DE"})
    assert read(text, owner_address=True, owner_separator=separator).refused[0].field == "owner"


def test_an_owner_around_the_records_adds_to_their_own():
    mark = {"number": "71", "status": "filed"}
    text = json.dumps(
        [{"owner": "A", "marks": [mark | {"coOwner": "B"}]}, {"owner": "C", "marks": [mark | {"number": "72"}]}]
    )
    columns = tuple(advised(refusal(text, columns=(("owner", "../owner"),))))
    assert [one.owners for one in read(text, columns=columns).imported] == [("A", "B"), ("C",)]


def test_a_gazette_of_patents_keeps_its_utility_models():
    text = xml("revista", {"@diretoria": "Patente", "despacho": PROCESSES})
    taken = read(text, status="filed", columns=(("kind", "../../@diretoria"),)).imported
    assert [one.kind for one in taken] == ["patent", "utility-model"]


def test_a_family_has_a_code_or_a_document_on_each_line_of_a_cell():
    text = 'Number,Assignees,Codes\n71,"(US20039990001)\nAURORA","A1\nB1"\n72,DRUMIL,"A1\nS1"\n'
    taken = read(text, kind="patent", status="registered", columns=(("publication", "Codes"),)).imported
    assert [(one.state, *one.owners) for one in taken] == [("in-force", "AURORA"), ("examination", "DRUMIL")]


def test_application_numbers_may_begin_at_one():
    assert len(read(json.dumps([MARK | {"applicationNumber": number} for number in "123"])).imported) == 3


def test_of_owners_with_dates_the_newest_count():
    owners = [{"name": {"value": name}, "recorded_date": f"{year}-01-02"} for name, year in (("A", 2020), ("B", 2021))]
    text = json.dumps(MARK | {"applicants": owners, "registrationDate": -1})
    assert read(text, **answers(refusal(text))).imported[0].owners == ("B",)


@pytest.mark.parametrize(("first", "last"), [("CN-199000001-A", "CN-199000001-B"), ("CA-9900001-A1", "CA-9900001-C")])
def test_a_grant_with_a_letter_for_its_code_replaces_its_application(first, last):
    (one,) = read(f"Publication number,Owner\n{first},A\n{last},B\n", kind="patent").imported
    assert (one.state, one.owners) == ("in-force", ("B",))


def test_one_name_twice_is_one_owner_or_is_refused():
    reading = read(owned_by("table", "AURORA INC; Aurora, Inc.", "甲株式会社; Kou Ltd"))
    assert reading.imported[0].owners == ("Aurora, Inc.",)
    assert "Kou Ltd" in reading.refused[0].value


def test_a_named_separator_leaves_the_usual_one_between_whole_names():
    text = owned_by("table", "Aurora AG; Drumil Ltd", "KELVOR; ANN,FENBRE; BO")
    owners = [one.owners for one in read(text, owner_separator=",").imported]
    assert owners == [("Aurora AG", "Drumil Ltd"), ("KELVOR; ANN", "FENBRE; BO")]


def test_a_semicolon_and_a_space_may_stand_inside_the_names_of_a_list():
    reading = read(owned_by("table", "KELVOR; ANN;VAN DRUMIL; BO"), owner_separator="semicolon without space")
    assert reading.imported[0].owners == ("KELVOR; ANN", "VAN DRUMIL; BO")


@pytest.mark.parametrize(
    ("cells", "first"),
    [
        (("Aurora AG (CH)", "Drumil (DE)"), "Aurora AG"),
        (("Aurora (UK)", "Aurora (US)", "Drumil", "Drumil", "Drumil"), "Aurora (UK)"),
        (("Aurora Company,",), "Aurora Company"),
    ],
)
def test_a_name_in_json_loses_its_country_as_in_a_table(cells, first):
    assert read(owned_by("json", *cells)).imported[0].owners == (first,)


@pytest.mark.parametrize(
    "text",
    [
        "Number,Status,Applicant,Holder (latest)\n7,Filed,Aurora,Drumil\n8,Filed,Lunjor,\n",
        "Number,Status,Anmelder,New owner\n7,Filed,Aurora,Drumil\n8,Filed,Lunjor,\n",
        (
            "<r><record><number>7</number><status>Filed</status><applicant>Aurora</applicant>"
            "<assignees><assignee><name>Drumil</name></assignee></assignees></record>"
            "<record><number>8</number><status>Filed</status><applicant>Lunjor</applicant></record></r>"
        ),
    ],
)
def test_an_unread_holder_beside_the_applicant_stops_the_import(text):
    assert [one.owners for one in read(text, **answers(refusal(text))).imported] == [("Drumil",), ("Lunjor",)]


@pytest.mark.parametrize(("heading", "name"), [("Case owner", "Bo"), ("New owner", "Aurora")])
def test_a_clerk_or_the_same_name_beside_the_applicant_stops_nothing(heading, name):
    assert read(f"Number,Status,Applicant,{heading}\n7,Filed,Aurora,{name}\n").imported[0].owners == ("Aurora",)


def test_a_status_that_means_no_state_leaves_it_to_the_grant(tmp_path):
    text = "Number,Owner,Status,Kind code,Filed,Grant date\n"
    text += "71,A,25.1,A2,2019-01-02,\n72,A,25.1,B1,2019-01-02,\n73,A,-,,2019-01-02,2024-01-02\n74,A,-,E2,2019-01-02,\n"
    pending = (("25.1", "filed"), ("-", "filed"))
    for statuses in (pending, (*pending, ("B1", "registered"))):
        assert [one.number for one in read(text, kind="patent", statuses=statuses).refused] == ["72", "73"]
    for hints in (
        {"statuses": (*pending, ("B1", "none")), "ignore": ("Grant date",)},
        {"statuses": pending, "old_reading": True},
    ):
        assert [one.state for one in read(text, kind="patent", **hints).imported] == ["filed"] * 4
    (tmp_path / "a.csv").write_text(text)
    path = tmp_path / "s.ipchain.yaml"
    path.write_text(SCENARIO + '{files: a.csv, kind: patent, statuses: {"25.1": none, "-": none}}\n')
    assert [one.state for one in load(path).holdings[0].rights] == ["filed", "in-force", "in-force", "filed"]


def test_a_translation_without_a_date_of_grant_is_asked_for_and_is_no_second_right():
    text = "Publication number,Owner,Grant date\nGB 9990001 A,A,\nGB 9990001 B,A,2024-01-02\n"
    text += "DE-69990002-D1,A,\nDE-69990002-T2,A,\nDE-119990003-T5,A,\nGB 9990001 D0,A,\n"
    (refused,) = read(text, kind="patent").refused
    assert "'statuses: {DE T2: STATE}'" in refused.remedy
    taken = read(text, kind="patent", statuses=(("DE T2", "registered"),)).imported
    assert [one.state for one in taken] == ["in-force", "in-force", "filed", "filed"]


@pytest.mark.sampled(16)
@pytest.mark.sampled_in_ci(3)
@pytest.mark.parametrize("form", ["table", "xml", "json"])
@pytest.mark.parametrize("field", [field for field in FIELDS if field != "number"])
def test_one_place_for_the_number_and_another_field_is_read_or_refused(form, field):
    both = ((field, "ApplicationNumber"), ("number", "ApplicationNumber"))
    for columns in (both, both[::-1]):
        with suppress(UnreadableRegister):
            reading = read(owned_by(form, "Aurora"), columns=columns)
            assert [one.number for one in (*reading.imported, *reading.refused)] == ["700"]


def test_a_number_that_the_files_may_lack_is_asked_for_if_they_do():
    assert "for the number" in refusal('[{"owner": "A", "status": "filed"}]', columns=(("number", "no?"),))


@pytest.mark.sampled(7)
@pytest.mark.parametrize(
    ("cell", "owner"),
    [
        ("VU, Ann, Thi (21150 Mill Lane, Leeds, GB)", "VU, Ann, Thi"),
        ("Kelvor, Ann (5 Mill Lane\n LS1 7JD, GB)", "Kelvor, Ann"),
        ("Aurora (UK) Ltd (Drumil Inc, Suite 800 (South), 330 Town Center Drive, Salem, 48126, US)", "Aurora (UK) Ltd"),
        ("Aurora LLC (US)", "Aurora LLC"),
        ("Aurora AG, 8001 Zürich (CH)", "Aurora AG"),
        ("Aurora AG (Zug, CH), Drumil SA (Lyon, FR)", None),
        ("Aurora LLC (Mill Lane\nSalem)", None),
        ("Aurora LLC (America 95014 Salem)", None),
        ("Aurora AG, Seestrasse 1 (Zürich, CH)", "Aurora AG"),
        ("Aurora Inc., N.Y., US", "Aurora Inc."),
        (",", None),
    ],
)
def test_an_address_in_brackets_is_cut_off_whole_or_refused(cell, owner):
    reading = read(owned_by("json", cell, "Bo", "Bo"), owner_address=True, owner_separator=";")
    assert [one.owners for one in reading.imported[:-2]] == ([(owner,)] if owner else [])
    assert len(reading.refused) == (owner is None)


def test_a_prefix_of_xml_in_json_is_no_part_of_the_name():
    record = {"number": "7", "owner": "A", "reg:document": {"reg:date": "2020-01-02"}}
    assert read(json.dumps([record]), status="filed").imported[0].state == "filed"


@pytest.mark.parametrize(("filed", "rights"), [("2019-01-02", 1), ("2018-01-02", 2)])
@pytest.mark.parametrize(("first", "second"), [("RU2019999001A", "RU2019999001A3"), ("ES9990001U", "ES9990001Y")])
def test_documents_with_one_number_and_filing_date_are_one_right(first, second, filed, rights):
    text = f"Publication number,Owner,Status,Filed\n{first},A,Pending,2019-01-02\n{second},A,Granted,{filed}\n"
    reading = read(text, kind="patent")
    assert (len(reading.imported), reading.refused) == (rights, ())


def test_an_unread_date_of_grant_is_noted_if_a_status_leaves_the_state_to_it():
    text = "Number,Owner,Status,Registro e prorrogacao\n7,A,56,2020-01-02\n"
    assert "{registered: " in " ".join(read(text, statuses=(("56", "none"),)).notes)


def test_legal_forms_stay_with_their_name():
    text = owned_by("json", "Aurora, S.C., K.L.V.R., Drumil, S.R.L. DE C.V.")
    (right,) = read(text, owner_separator=",", unclear_owners="take").imported
    assert right.owners == ("Aurora, S.C.", "K.L.V.R.", "Drumil, S.R.L. DE C.V.")


def test_a_letter_after_a_number_is_a_kind_code_except_in_singapore():
    text = "Patent number,Owner,Status\nUA999001U,A,Granted\nES9990002Y,A,Granted\nSG10209990003U,A,Granted\n"
    assert [one.kind for one in read(text).imported] == ["utility-model", "utility-model", "patent"]


def test_a_status_beside_the_bibliographic_data_of_st36_is_read():
    data = {"application-reference": {"document-id": {"doc-number": "999001"}}, "assignees": {"assignee": "Aurora"}}
    own = {"status": {"description": "Withdrawn"}}
    text = xml("qm-patent-document", {"@doc-number": "999001", "bibliographic-data": data, "qm-data": own})
    assert read(text, status="filed", columns=(("number", "@doc-number"),)).imported[0].state == "discontinued"


@pytest.mark.slow
def test_the_guess_keeps_co_owners_among_holders_and_applicants(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    text = "Number,Status,Applicant 1,Applicant 2,Assignee (1),Assignee (2)\n7,Filed,Al,,Cy,Di\n8,Filed,Al,Bo,,\n"
    Path("a.csv").write_text(text)
    assert main(["import", "a.csv", "--write-mapping", "a.mapping.yaml"]) == 0
    guess = with_mapping(Hints(), "a.mapping.yaml", lambda name: Path(name).read_bytes())
    assert [one.owners for one in read(text, columns=guess.columns).imported] == [("Cy", "Di"), ("Al", "Bo")]


def test_a_sale_to_another_applicant_of_the_file_is_named():
    text = "Number,Status,Applicant,Present owner\n6,Filed,Al,Al\n7,Filed,Bo,Bo\n8,Filed,Al,Bo\n"
    assert "'Present owner' is not read" in read(text).notes[0]


def test_the_preview_counts_the_kinds_and_shows_the_extremes_of_the_owners(tmp_path, capsys):
    (tmp_path / "a.csv").write_text(
        owned_by("table", "Aurora AG", "Aurora AG", "KELVOR;BO", "Drumil Tools Lunjor Marine")
    )
    assert main(["import", str(tmp_path / "a.csv"), "--kind", "trade-mark", "--unclear-owners", "take"]) == 0
    shown = " ".join(capsys.readouterr().out.split())
    assert all(fact in shown for fact in ("4 trade-mark", "Owners: 4", "'Aurora AG' (2)"))
    assert re.search(r"shortest 'BO'.* longest 'Drumil Tools Lunjor Marine' co-owned 1, .* by 'KELVOR'.* 'BO'", shown)


def test_surnames_and_spellings_are_not_taken_for_co_owners():
    text = owned_by("table", "Aurora AG", "Kelvor; Ann", "Fenbre; Bo", "Lunjor; Cy", *(f"{one} AG" for one in "ABCDE"))
    assert read(text, **answers(refusal(text))).imported[1].owners == ("Kelvor; Ann",)
    assert "spellings of one name" in refusal(owned_by("json", *(f"{one} INC [US]; {one} Inc." for one in "ABC")))
    taken = read(owned_by("json", ["Kelvor; Ann"], ["Aurora", "Drumil"])).imported
    assert [one.owners for one in taken] == [("Kelvor; Ann",), ("Aurora", "Drumil")]


@pytest.mark.parametrize("form", ["xml", "json"])
def test_the_formats_of_one_name_are_offered_as_conditions(form):
    text = owned_by(form, *[[{"@format": "short", "name": "AURORA"}, {"@format": "own", "name": "Aurora AG"}]] * 2)
    assert "Applicant[@format=short] or [@format=own]" in refusal(text)
    assert read(text, columns=(("owner", "Applicant[@format=own]/name"),)).imported[0].owners == ("Aurora AG",)


def test_addresses_that_would_make_several_parties_of_one_are_asked_for():
    text = owned_by(
        "table", "Aurora, Inc., 1 Pier Road, 99001 Tula", "RU, Aurora, Inc., 99002", "Kelvor, Ann, Bonn, DE"
    )
    assert [one.owners[0] for one in read(text, **answers(refusal(text))).imported] == ["Aurora, Inc."] * 2 + [
        "Kelvor, Ann"
    ]
    assert read(text, owner_address=False).imported[2].owners == ("Kelvor, Ann, Bonn, DE",)


@pytest.mark.parametrize("cells", [("['A, B']", "['C [US]', 'D']"), ("A, B 100 %", "C 50% | D 50%")])
def test_brackets_and_shares_are_no_part_of_a_name(cells):
    text = owned_by("table", *cells)
    assert [one.owners for one in read(text, unclear_owners="take").imported] == [("A, B",), ("C", "D")]
    assert read(text, old_reading=True).imported[0].owners == cells[:1]


def test_two_columns_of_one_owner_do_not_add_up():
    text = "Number,Status,Assignee - DWPI,Optimized Assignee\n7,filed,AURORA PLC,AURORA\n"
    assert read(text, **answers(refusal(text))).imported[0].owners == ("AURORA PLC",)


@pytest.mark.parametrize("form", ["xml", "json"])
def test_rights_may_be_listed_below_their_owner(form):
    def marks(*numbers):
        return [{"number": one, "status": "filed"} for one in numbers]

    groups = [{"case": marks("71", "72"), "owner": "Aurora"}, {"owner": "Fenbre"}, {"case": marks("73")}]
    text = written(form, [*groups, {"owner": ["Drumil", "Lunjor"], "case": marks("74")}])
    reading = read(text, **answers(refusal(text)))
    assert [one.owners for one in reading.imported] == [("Aurora",), ("Aurora",), ("Drumil", "Lunjor")]
    assert [one.number for one in reading.refused] == ["73"]


HEADINGS, CELLS = ["number", "owner", "status", "filed"], ["9901", "Aurora", "filed", 1560870000000]


@pytest.mark.parametrize(
    ("document", "columns"),
    [
        ([HEADINGS, CELLS], ()),
        ({"columns": HEADINGS, "index": [0], "data": [CELLS]}, ()),
        ({name: {"0": cell} for name, cell in zip(HEADINGS, CELLS, strict=True)}, ()),
        ({"total": 1, "rows": [CELLS]}, tuple(zip(HEADINGS, "1234", strict=True))),
    ],
)
def test_json_may_be_a_table_with_the_midnight_of_tokyo_in_unix_time(document, columns):
    (one,) = read(json.dumps(document), columns=columns).imported
    assert (one.number, one.owners, one.filed) == ("9901", ("Aurora",), date(2019, 6, 19))


def test_the_first_refusal_names_what_the_second_would():
    rows = ['71,"Aurora AG,Drumil Ltd",Dormant,Vilande,DE,A01B 1/00', "72,Lunjor,,,JENA,A01B 1/02"]
    said = refusal("\n".join(["Number,Patentee Name,StatusEn,StatusSv,Office,Symbol", *rows]), office="DE")
    for point in (
        '"Dormant", "Vilande"',
        "nothing in StatusEn",
        "owner_separator",
        "office 'JENA'",
    ):
        assert point in said


def test_designs_with_one_registration_number_stay_apart():
    designs = [{"Muster": f"M91-{at}", "RegistrationNumber": "M91", "Owner": "A", "Status": "filed"} for at in "12"]
    text = written("xml", designs)
    taken = read(text, kind="design", **answers(" ".join(read(text, kind="design").notes))).imported
    assert [one.number for one in taken] == ["M91-1", "M91-2"]


def test_a_kind_code_is_answered_for_one_office():
    text = "Publication number,Owner\nUS5990005A,Aurora\nGB990003A,Aurora\nCH990003A5,Aurora\n"
    assert [one.value for one in read(text, kind="patent").refused] == ["GB A", "CH A5"]
    taken = read(text, kind="patent", status="filed", statuses=(("GB A", "filed"), ("CH A5", "registered"))).imported
    assert [one.state for one in taken] == ["in-force", "filed", "in-force"]


def test_an_examined_application_of_the_epo_exchange_has_one_applicant_and_no_grant():
    day = {"document-id": {"doc-number": "1999001", "kind": "B", "date": "19680104"}}
    names = [{"@data-format": one, "applicant-name": {"name": f"A {one}"}} for one in ("docdb", "docdba")]
    data = {
        "publication-reference": day, "application-reference": day, "parties": {"applicants": {"applicant": names}},
        "dates-of-public-availability": {"examined-printed-without-grant": day},
    }  # fmt: skip
    (one,) = read(xml("exchange-document", {"bibliographic-data": data})).imported
    assert (one.owners, one.state, one.registered) == (("A docdba",), "examination", None)


def test_a_counter_is_no_number_and_a_flag_no_date():
    common = {"owner": "A", "status": "granted", "granted": True, "grantDate": "2020-01-01"}
    taken = read(json.dumps([{"no": at, "certificateNumber": f"I990{at}", **common} for at in (1, 2, 3)])).imported
    assert (taken[0].number, taken[0].registered) == ("I9901", date(2020, 1, 1))


def test_a_record_that_is_split_at_spaces_is_no_header():
    assert "dono ('Aurora')" in refusal("titulo,dono,chave\nProcesso de tipo novo,Aurora,PI 99-1\n")


@pytest.mark.parametrize(("second", "taken"), [("Granted", [date(2019, 1, 2)]), ("Lapsed", []), ("Xy", [])])
def test_undated_notices_on_one_right_must_agree(second, taken):
    first = {"applicationNumber": "7", "status": "In force", "owner": {"name": "Aurora"}}
    reading = read(json.dumps([first, first | {"status": second, "filingDate": "2019-01-02"}]), kind="patent")
    assert ([one.filed for one in reading.imported], len(reading.refused)) == (taken, 1 - len(taken))


@pytest.mark.parametrize(
    ("change", "states", "refused"),
    [
        ({"owner": [{"name": "B"}, {"name": "A"}]}, ["in-force"], 0), ({"owner": []}, ["in-force"], 0),
        ({"title": "Bicycle"}, ["in-force"], 1), ({"publicationDate": "2021-01-01", "status": "Filed"}, ["filed"], 0),
    ],
)  # fmt: skip
def test_a_second_notice_repeats_or_replaces_the_first_or_is_another_right(change, states, refused):
    first = {"number": "7", "status": "Granted", "title": "Pump", "publicationDate": "2020-01-01"}
    first["owner"] = [{"name": "A"}, {"name": "B"}]
    reading = read(json.dumps([first, first | change]), kind="patent")
    assert ([one.state for one in reading.imported], len(reading.refused)) == (states, refused)


def test_a_later_notice_names_the_owner_that_the_first_lacks():
    first = {"applicationNumber": "7", "status": "Granted", "filingDate": "not found"}
    assert read(json.dumps([first, first | {"owner": {"name": "A"}}]), kind="patent").imported[0].owners == ("A",)


def test_a_grant_with_a_number_of_its_own_replaces_no_application():
    text = "Number,Owner,Status\nCN1990001A,A,Filed\nCN1990001C,B,Granted\n"
    assert [one.owners for one in read(text, kind="patent").imported] == [("A",), ("B",)]


def test_the_offices_own_uses_of_letters_and_digits():
    text = "Application number,Publication number,Owner\n7,SG10209990003S,A\n8,CL2099990001S1,A\nCN201990999001,,A\n"
    taken = read(text, kind="patent", status="filed").imported
    assert [(one.kind, one.state) for one in taken] == [
        (kind, "filed") for kind in ("patent", "design", "utility-model")
    ]


def test_the_kind_code_in_a_number_needs_no_status_and_counts_before_one():
    text = "Number,Owner\nEP-9908098-B1,A\nTW-M999001-U,A\n"
    for hints in ({}, {"status": "published"}):
        reading = read(text, kind="patent", **hints)
        assert [one.state for one in reading.imported] == ["in-force"] * 2


def test_a_design_patent_shows_in_its_number_and_gets_no_date_of_grant():
    head = "Number,Owner,Status,Filed,Publication date\n"
    text = head + "".join(f"{number},A,Granted,2012-10-17,2015-09-15\n" for number in ("D999001", "US D999002 S"))
    taken = read(text, "US", kind="patent").imported
    assert [(one.kind, one.registered) for one in taken] == [("design", None)] * 2


def test_an_unknown_status_hides_no_kind_code_from_the_first_refusal():
    text = "Publication number,Owner,Qa stage\nMX2019999001A,A,Xy\nMX2019999002B,A,Lapsed\n"
    assert "MX A" in refusal(text, kind="patent")


def test_a_us_publication_is_one_right_with_and_without_its_zero():
    assert len(read("Number,Owner\nUS20150999001A1,A\nUS-2015999001-A1,A\n", kind="patent").imported) == 1


def test_a_status_that_contradicts_a_grant_prevails_and_an_empty_one_yields_to_it():
    text = "Number,Owner,Status,Grant date\n7,A,Pending,2020-01-02\n8,A,,2020-01-02\n9,A,,\n"
    reading = read(text, kind="patent", status="filed")
    assert [one.state for one in reading.imported] == ["filed", "in-force", "filed"]


def test_the_kind_codes_of_a_family_grant_no_application():
    text = 'Number,Owner,Publication kind codes\nWO2015999001,A,"A1\nB2"\nUS20150999001,A,"A1\nB2"\n'
    assert "WO2015999001" in refusal(text, kind="patent", columns=(("publication", "Publication kind codes"),))


def test_a_kind_code_is_found_under_a_short_name():
    record = {"applicationNumber": "7", "owner": "A", "pub_num": "CN109999001A"}
    assert read(json.dumps([record]), kind="patent").imported[0].state == "filed"


def test_the_last_letter_of_a_number_is_asked_for_and_its_meaning_counts():
    text = "Number,Owner\nEP9908098B1,A\nUS5999001A,A\nMD999Y,A\n"
    asked = [one.value for one in read(text, kind="patent").refused]
    assert asked == ["US A", "MD Y"]
    reading = read(text, kind="patent", status="filed", statuses=tuple((one, "registered") for one in asked))
    assert [one.state for one in reading.imported] == ["in-force"] * 3


def test_an_undated_utility_model_is_asked_for():
    text = "Number,Owner,Grant date\nEP-9908098-B1,A,2020-01-02\nUA-999001-U,A,\n"
    assert [one.value for one in read(text, kind="patent").refused] == ["UA U"]
    assert read(text, kind="patent", status="registered").imported[1].state == "filed"


def test_a_later_notice_without_the_mark_does_not_replace_it():
    text = "Number,Owner,Status,Mark,Filed,Published\n7,A,Filed,KELVOR,2019-01-02,2020-01-02\n"
    assert read(text + "7,A,Filed,,2019-01-02,2021-01-02\n").imported[0].words == "KELVOR"


@pytest.mark.parametrize("form", ["table", "xml", "json"])
@pytest.mark.parametrize("step", [1, -1])
def test_the_newest_notice_keeps_the_mark_its_classes_and_after_a_sale_its_state(form, step):
    names = ("ApplicationNumber", "PublicationDate", "Status", "Owner", "MarkText", "FilingDate", "NiceClasses")
    notices = [
        ("7", "2020-01-02", "Filed", "A", "KELVOR", "2019-01-02", "30"),
        ("7", "2021-01-02", "Registered", "A", "", "", ""),
        ("7", "2022-01-02", "Sold", "B", "", "", ""),
    ]
    text = written(form, [dict(zip(names, one, strict=True)) for one in notices[::step]])
    reading = read(text, statuses=(("Sold", "none"),))
    found = [(one.state, one.owners, one.words, one.filed, one.classes) for one in reading.imported]
    assert (found, reading.refused) == ([("registered", ("B",), "KELVOR", date(2019, 1, 2), (30,))], ())


@pytest.mark.parametrize(
    ("first", "last", "state", "expires"),
    [
        ("Registered,2011-01-02,2020-01-02", "565,-,", "registered", date(2020, 1, 2)),
        ("Registered,2011-01-02,2020-01-02", "Renewed,,", "registered", None),
        ("Filed,,", "565,2012-01-02,", "registered", None),
        ("Cancelled,2011-01-02,", "565.0,,", "cancelled", None),
        ("Cancelled,2011-01-02,", ",,", "cancelled", None),
    ],
)
def test_only_a_grant_or_a_renewal_outdates_what_a_notice_does_not_repeat(first, last, state, expires):
    text = "Number,Owner,Filed,Published,Status,Registered,Expires\n"
    text += f"7,A,2010-01-02,2011-01-02,{first}\n7,B,,2015-01-02,{last}\n"
    (right,) = read(text, statuses=(("565", "none"),)).imported
    assert (right.owners, right.state, right.expires, bool(right.registered)) == (("B",), state, expires, True)


@pytest.mark.parametrize("role", ["Co-owner", "Joint owner", "Registered proprietor", "Mitinhaber"])
def test_a_role_loses_no_co_owner(role):
    text = f"Number,Status,Owner,Role\n7,Filed,A,Owner\n7,Filed,B,{role}\n7,Filed,C,Correspondent\n"
    assert (read(text).imported[0].owners, read(text, old_reading=True).imported[0].owners) == (("A", "B"), ("A",))


@pytest.mark.parametrize(("old", "new", "owners"), [("2015-01-28", "2020-02-03", [("B",)]), ("28.1.15", "3.2.20", [])])
def test_owners_are_not_ordered_by_the_day_of_the_month(old, new, owners):
    text = f"Number,Status,Owner,Since\n7,Filed,A,{old}\n7,Filed,B,{new}\n"
    assert [one.owners for one in read(text, columns=(("owner_rank", "Since"),)).imported] == owners


def test_a_party_that_is_not_said_to_be_current_is_refused():
    text = "Number,Status,Owner,Current\n7,Filed,A,\n7,Filed,B,yes\n"
    assert [one.field for one in read(text, columns=(("current", "Current"),)).refused] == ["current"]


def test_a_date_of_grant_counts_before_a_mapped_kind_code():
    text = "Number,Owner,Grant date\nJP-3999001-U,A,2020-01-02\nJP-3999002-U,A,\n"
    taken = read(text, kind="patent", statuses=(("JP U", "filed"),)).imported
    assert [one.state for one in taken] == ["in-force", "filed"]


def test_a_design_shows_in_the_number_of_its_publication():
    (right,) = read(
        "Number,Owner,Qp\nUS29/999001,A,USD999001\n", kind="patent", columns=(("publication", "Qp"),)
    ).imported
    assert (right.kind, right.state) == ("design", "registered")


def test_a_slip_in_the_first_alternative_is_named():
    records, columns = [{"Number": "7", "Status": "Filed", "Client": "A", "Buyer": "B"}], (("owner", "Buyr | Client"),)
    assert "Buyer" in refusal(written("table", records), columns=columns)
    assert any("Buyr" in note for note in read(written("lines", records), columns=columns).notes)


def test_another_place_is_offered_where_records_lack_their_number():
    assert any("Qa no" in note for note in read("Number,Owner,Status,Qa no\n7,A,Filed,11\n,A,Filed,12\n").notes)


def test_numbers_under_unknown_names_are_offered():
    said = refusal(json.dumps({"hits": [{"qa": "EP9908098", "owner": "A", "status": "filed"}]}))
    assert ("number", "qa") in advised(said)
    assert "./hits" in said


def test_the_words_of_an_ignored_place_need_no_meaning_in_the_guess(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    Path("a.json").write_text(json.dumps([{"number": "7", "owner": "A", "qa stage": "Xy", "qb stage": "Xz"}]))
    assert main(["import", "a.json", "--status", "filed", "--kind", "patent", "--write-mapping", "a.yaml"]) == 0
    assert main(["import", "a.json", "--mapping", "a.yaml", "--ignore", "qa stage", "--ignore", "qb stage"]) == 0


BAD = {
    "64 deep": "[" * 100_000, "more than 64": '{"a":' * 70 + "1" + "}" * 70, "line 2": '{"a": 1}\n{"a": ',
    "not Unicode": b'{"a": "\xe9"}', "no column holds": '{"\\ud800": [[], {"": null}, "\\ud800"]}',
    "kinds of element": json.dumps({f"k{at}": 1 for at in range(21_000)}),
}  # fmt: skip


@pytest.mark.slow
@pytest.mark.parametrize("cause", BAD)
def test_bad_json_is_refused_with_its_cause(cause):
    assert cause.encode() in refusal(BAD[cause]).encode()


@pytest.mark.slow
def test_a_written_mapping_serves_the_preview_a_scenario_and_its_archive(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    (tmp_path / "g.xml").write_text(GAZETTE)
    writing = ["import", "g.xml", "--status", "filed", "--kind", "patent", "--write-mapping", "g.mapping.yaml"]
    writing += ["--ignore", "office"]  # the numbers are Brazilian
    assert (main(writing), main(writing)) == (0, 0)
    mapping = (tmp_path / "g.mapping.yaml").read_text()
    (tmp_path / "g.mapping.yaml").write_text(f"{mapping}# corrected\n")
    assert main(writing) == 2
    assert main(["import", "g.xml", "--office", "DE", "--mapping", "g.mapping.yaml"]) == 0
    (tmp_path / "s.yaml").write_text(SCENARIO + "{files: g.xml, mapping: g.mapping.yaml}")
    assert [len(one.owners) for one in load("s.yaml").holdings[0].rights] == [2, 1]
    for command in ("run s.yaml", "archive runs/s-1 --out all.zip", "run all.zip"):
        assert main(command.split()) == 0
    (tmp_path / "g.mapping.yaml").write_text("columns: {onwer: x}")
    assert examine("s.yaml")[1][0].spot.source.name == "g.mapping.yaml"


@pytest.mark.slow
def test_a_folder_of_a_release_repeats_with_its_misreading_and_warns(tmp_path, monkeypatch, capsys):
    """02b1c81b made the run `s`, which loses an owner, the comparison `v`, and their archive."""
    monkeypatch.chdir(tmp_path)
    with tarfile.open(ROOT / "tests/released/02b1c81b/misread.tar.xz") as packed:
        packed.extractall()
    assert main(["run", "s.yaml"]) == 2
    for name, folder_count, register_count in (("runs/s-1", 1, 1), ("all.zip", 2, 3)):
        assert main(["run", name, "--runs", "again", "--jobs", "1"]) == 0
        out, err = capsys.readouterr()
        assert (out.count(" are the same."), err.count("as ipchain 0.2")) == (folder_count, register_count)
    assert main(["export", "runs/v", "--out", "tables"]) == 0


WRAPPER = {
    "applicationNumberText": "18999001",
    "applicationMetaData": {
        "filingDate": "2024-03-06", "applicationStatusDescriptionText": "Non Final Action Mailed",
        "applicationTypeLabelName": "Utility", "applicantBag": [{"applicantNameText": "Aurora Foods"}],
        "inventorBag": [{"inventorNameText": "Ana Kelvor", "firstName": "Ana"}],
    },
}  # fmt: skip


@pytest.mark.parametrize(
    ("mapping", "answer", "right", "state"),
    [
        ("euipo-trademarks", {"trademarks": [MARK]}, "DE-99990001", "registered"),
        ("euipo-designs", {"designs": [MARK | {"designNumber": "9-0001"}]}, "DE-design-9-0001", "registered"),
        ("uspto-patents", {"patentFileWrapperDataBag": [WRAPPER]}, "DE-patent-18999001", "examination"),
    ],
)
def test_a_shipped_mapping_reads_its_answer(mapping, answer, right, state, tmp_path):
    (tmp_path / "a.json").write_text(json.dumps(answer))
    (tmp_path / "s.yaml").write_text(SCENARIO + f"{{files: a.json, mapping: {mapping}}}")
    (one,) = load(tmp_path / "s.yaml").holdings[0].rights
    assert (one.right, one.state, one.owners) == (right, state, ("Aurora Foods",))


NAMES = {
    "number": ["applicationNumber", "numero", "id", "ugyszam"],
    "status": ["status", "legalState", "situacao", "allapot"],
    "kind": ["ipType", "type", "fajta"],
    "owner": ["owners", "applicant", "titular", "client", "gazda"],
    "other": ["inventors", "agent", "feltalalo"],
}
VALUES = {
    "number": ["9990001", "9990002", "9990003"],
    "status": ["filed", "withdrawn", "expired"],
    "kind": ["trade-mark", "utility-model"],
    "owner": ["Aurora AG", "Drumil Ltd", "Lunjor SA"],
}


@st.composite
def registers(draw):
    def one_of(*choices):
        return draw(st.sampled_from(choices))

    form, paths, rights, records = one_of("table", "xml", "json", "lines"), {}, [], []
    for field in draw(st.permutations(list(NAMES))):
        name = draw(st.sampled_from(NAMES[field]) | st.from_regex(f"q{field[:2]}[a-z]{{3}}", fullmatch=True))
        inner = one_of((), ("name",), ("person", "name"), ("@name",)) if field[0] == "o" else one_of((), ("@value",))
        paths[field] = ((), name, ()) if form == "table" else (one_of((), ("data",), ("bib", "main")), name, inner)
    separator = one_of("", "", " / ", " and ")
    for number in VALUES["number"][: one_of(1, 2, 3)]:
        owners = draw(st.lists(st.sampled_from(VALUES["owner"]), min_size=1, unique=True))
        right = {"number": [number], "owner": owners, "other": ["Ana Kelvor", "Bo Fenbre"]}
        right |= {field: [one_of(*VALUES[field])] for field in ("status", "kind")}
        rights.append((number, right["status"] == ["filed"], right["kind"][0], tuple(owners)))
        records.append({})
        for field, (outer, name, inner) in paths.items():
            values, place = right[field], records[-1]
            values = [separator.join(values)] if separator else values
            for step in reversed(inner):
                values = [{step: one} for one in values]
            for step in outer:
                place = place.setdefault(step, {})
            place[name] = values if field[0] == "o" else values[0]
    return written(form, records, one_of(("entry",), ("record",), ("result", "items"), ("a", "case"))), rights


def advised(said):
    """Each printed setting; for NAME, the printed place whose first value is one of that field."""
    places = re.findall(r"([\w/@]+) \('([^';]+)", said)
    for setting in re.findall(r"'columns: (\{.*?\})'", said):
        ((field, name),) = yaml.safe_load(setting).items()
        names = (
            [f"./{path}" for path, value in places if value.startswith(tuple(VALUES[field]))][:1]
            if name == "NAME"
            else name
        )
        yield from ((field, one) for one in ([names] if isinstance(names, str) else names))


def answers(said):
    """The columns, and the first setting that is offered for the owners' names."""
    offered = map(yaml.safe_load, reversed(re.findall(r"'(owner_\w+: .*?)'", said)))
    return {key: value for one in offered for key, value in one.items()} | {"columns": tuple(advised(said))}


@pytest.mark.slow
@settings(max_examples=12, deadline=None)
@given(registers(), st.sampled_from([{}, {"status": "filed"}, {"kind": "trade-mark"}]))
def test_the_printed_remedy_gives_the_register_or_a_refusal(register, flags):
    (text, rights), reading = register, None
    try:
        reading, outcome = read(text, **flags), "read at once"
        remedies = "\n".join(note for note in reading.notes if note.startswith("not read, but perhaps the"))
    except UnreadableRegister as error:
        remedies = lines_of(error)
    if remedies:
        reading = None
        with suppress(UnreadableRegister):
            reading, outcome = read(text, **answers(remedies), **flags), "read after one round"
    event(outcome if reading and not reading.refused else "refused")
    if reading:
        taken = [(one.number, one.state == "filed", one.kind, one.owners) for one in reading.imported]
        assert set(taken) <= set(rights) if reading.refused else taken == rights
