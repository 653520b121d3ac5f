"""What a file says of a status, a kind, an owner or a term is read, or asked for. No flag overrules it."""

import json
import random
from dataclasses import asdict

import pytest

from ipchain.register_files.reading import survey_register
from ipchain.register_files.records import Hints, UnreadableRegister
from ipchain.rights.office_law.law import build_office_law
from ipchain.scenario.data.mapping_file import with_mapping
from ipchain.scenario.data.offices import load_profile
from tests.support.scenario.register_files import TODAY, owned_by, read, table, written, xml


def mark(number, **more):
    return {"number": number, "owner": "Aurora AG", "filed": "2020-01-02", **more}


def states(text, office="", **hints):
    reading = read(text, office, **hints)
    assert reading.refused == ()
    return [one.state for one in reading.imported]


def owners(text, **hints):
    return [one.owners for one in read(text, **hints).imported]


def notes(text, office="", **hints):
    return " ".join(read(text, office, **hints).notes)


def refusal(text, office="", **hints):
    with pytest.raises(UnreadableRegister) as caught:
        read(text, office, **hints)
    return " ".join((str(caught.value), *caught.value.further_lines))


# ---- headings -----------------------------------------------------------------------------------


@pytest.mark.parametrize(
    "parts",
    [
        {"section": [{"@type": "Withdrawn", "mark": [mark(7), mark(8)]}, {"@type": "Other", "mark": mark(9)}]},
        {"part": [{"heading": "Withdrawn applications", "mark": [mark(7), mark(8)]}, {"mark": mark(9)}]},
        {"withdrawnMarks": {"mark": [mark(7), mark(8)]}, "registered": {"mark": mark(9)}},
    ],
    ids=["attribute", "element", "name"],
)
def test_the_part_of_a_gazette_gives_its_records_their_status(parts):
    text = xml("gazette", parts)
    assert states(text, status="registered") == ["withdrawn", "withdrawn", "registered"]
    assert states(text, status="registered", old_reading=True) == ["registered"] * 3


def test_a_status_in_the_record_counts_before_its_heading():
    assert states(xml("withdrawn", {"mark": [mark(7, status="Filed"), mark(8, status="Filed")]})) == ["filed"] * 2


@pytest.mark.parametrize(
    "around",
    [
        {"@exclude": "expired"},
        {"status": "Submitted"},
        {"title": "Grace"},
        {"excludeType": "Expired"},
        {"title": "Filed 2015"},
        {"h": ["Withdrawn", "Changes of address"]},
    ],
    ids=str,
)
def test_other_texts_above_the_records_are_no_headings(around):
    assert states(xml("export", around | {"mark": [mark(7), mark(8)]}), status="registered") == ["registered"] * 2


@pytest.mark.sampled(7)
@pytest.mark.parametrize(
    ("heading", "dates", "state"),
    [
        ("Marks (abandoned)", {}, "withdrawn"),
        ("Pending trade mark applications 2024", {}, "filed"),
        ("Published", {"number": "EP3999001B1", "kind": "patent"}, "in-force"),
        ("Filed", {"registered": "2021-01-02"}, "registered"),
        ("Registered", {"registered": "2021-01-02", "cancellationDate": "2022-01-02"}, "ceased"),
    ],
)
def test_a_heading_counts_unless_the_dates_show_a_later_stage(heading, dates, state):
    text = xml("all", {"part": {"@title": heading, "record": [mark(7) | dates]}})
    assert states(text, status="registered") == [state]
    assert states(text, status="registered", records="part/record", ignore=("../@title",)) == [state]


@pytest.mark.parametrize("records", ["", "mark"])
def test_a_title_ends_those_below_it(records):
    first, second = (xml("mark", mark(number)) for number in (7, 8))
    text = f"<all><h1>Marks</h1><h2>Withdrawn</h2>{first}<h1>Other marks</h1>{second}</all>"
    assert states(text, status="registered", records=records, ignore=("../h2",)) == ["withdrawn", "registered"]


def test_another_right_with_the_same_number_keeps_its_heading():
    text = json.dumps({"registered": [mark(7)], "withdrawn": [mark(7, owner="Drumil AG")]})
    assert [one.state for one in read(text, records="./*").imported] == ["registered"]


def test_a_right_below_several_headings_has_the_latest_stage():
    text = json.dumps({"all": [mark(7), mark(8)], "withdrawn": [mark(8)], "pending": [mark(7), mark(8)]})
    assert states(text, records="./*", status="registered") == ["filed", "withdrawn"]


def test_headings_need_no_flag():
    text = json.dumps({"pending": [mark(7)], "expired": [mark(8)]})
    assert states(text, records="pending | expired") == ["filed", "expired"]


@pytest.mark.parametrize(
    ("text", "records"),
    [
        (json.dumps({"patents": [mark(7)], "utilityModels": [mark(8)]}), "patents | utilityModels"),
        (json.dumps({"patents": [mark(7)], "utility_models": [mark(8)]}), "./*"),
        (json.dumps({"patents": {"7": mark(7)}, "utilityModels": {"8": mark(8)}}), "patents/* | utilityModels/*"),
        (xml("all", {"patents": {"right": mark(7)}, "utilityModels": {"right": mark(8)}}), "right"),
        (xml("all", {"patents": {"patent": mark(7)}, "utilityModels": {"patent": mark(8)}}), ""),
    ],
)
def test_each_list_has_the_kind_of_its_name(text, records):
    taken = read(text, records=records, kind="patent", status="filed").imported
    assert [one.kind for one in taken] == ["patent", "utility-model"]


# ---- statuses -----------------------------------------------------------------------------------


def test_a_right_with_the_date_of_an_end_has_ended_and_the_others_keep_their_state():
    text = (
        "Number,Owner,Filed,Registered,Expires,Lapse date\n7,A,2015-01-02,,,\n8,A,2015-01-02,,,2016-01-02\n"
        "9,A,2015-01-02,2016-01-02,2035-01-02,2020-01-02\n10,A,2015-01-02,2016-01-02,,2025-01-02\n"
        "11,A,2015-01-02,2016-01-02,,2030-01-02\n"
    )
    assert states(text) == ["filed", "discontinued", "ceased", "ceased", "registered"]
    assert len(read(text, old_reading=True).refused) == 4


def test_granted_yes_or_no_is_asked_for_as_a_status():
    text = "Number,Title,Owner,Filed,Granted\n7,Pump,A,2015-01-02,Yes\n8,Valve,A,2015-01-02,No\n"
    said = refusal(text, kind="patent")
    assert 'status: "Granted"' in said
    assert '"Yes", "No" are unknown' in said
    answers = {"columns": (("status", "Granted"),), "statuses": (("Yes", "in-force"), ("No", "filed"))}
    assert states(text, kind="patent", **answers) == ["in-force", "filed"]


def test_a_restoration_after_the_end_is_asked_for():
    text = "Number,Owner,Expires,Lapse date,Restoration date\n7,A,2035-01-02,2020-01-02,2020-06-02\n"
    assert "Restoration date" in refusal(text)


def test_expired_yes_or_no_is_not_overruled():
    assert 'status: "Expired"' in refusal("Number,Owner,Expired\n7,A,Yes\n8,A,No\n", status="registered")
    assert states("Number,Owner,Expires,Is expired\n7,A,2030-01-02,no\n") == ["registered"]


def test_the_flag_says_what_a_live_right_is():
    text = "Number,Owner,Filed,Active\n7,A,2020-01-02,yes\n8,A,2020-01-02,no\n"
    assert states(text, status="registered") == ["registered", "ceased"]


def test_kind_codes_under_any_heading_are_noted():
    text = "Number,Owner,Filed,Schriftenart\n7,A,2012-01-15,B4\n8,A,2012-01-15,A1\n"
    hints = {"kind": "patent", "status": "registered"}
    assert 'publication: "Schriftenart"' in notes(text, **hints)
    assert states(text, columns=(("publication", "Schriftenart"),), **hints) == ["in-force", "examination"]
    assert states(text.replace("A1", "B3"), **hints) == ["in-force"] * 2


def test_y_for_yes_is_no_kind_code():
    (taken,) = read(json.dumps([mark(7, status="Granted", publicInd="Y")]), kind="patent").imported
    assert taken.kind == "patent"
    (taken,) = read(json.dumps([mark(7, status="Granted", kindCode="Y")]), kind="patent").imported
    assert taken.kind == "utility-model"


def test_publication_numbers_show_patents():
    text = "Publication number,Applicant,Filed\nEP9908098A2,A,2012-06-05\nEP9908098B1,B,2012-06-05\n"
    assert [(one.kind, one.state, one.owners) for one in read(text, "EP").imported] == [("patent", "in-force", ("B",))]


def test_a_second_status_beside_the_chosen_one_is_named():
    text = "Number,Owner,Status,Current status\n7,A,Registered,Cancelled\n"
    assert "Current status ('Cancelled')" in notes(text, columns=(("status", "Status"),))
    assert "Current status" not in notes(text.replace("Cancelled", "Registered"), columns=(("status", "Status"),))


def test_a_misspelt_key_of_the_statuses_is_named():
    text = "Number,Owner,Status\n7,A,Published\n"
    assert "no record has 'Publised'" in notes(text, statuses=(("Publised", "filed"),))
    assert "no record has" not in notes(text, statuses=(("Dormant", "expired"), ("published", "filed")))


def test_the_guess_has_the_number_that_every_record_has():
    raw = b"AU application number,Serial number,Owner,Status\n2020299001,,A,Filed\n1999099003,7,A,Filed\n"
    survey = survey_register((("a.csv", raw),), Hints(), build_office_law(load_profile("AU").legal), TODAY, "AU")
    assert survey.guessed_columns == (("number", "AU application number"),)


# ---- terms --------------------------------------------------------------------------------------

PATENT = "Patent number,Assignee,Filing date,Grant date,Status,{}\n9990001,A,2006-06-05,2011-01-04,Granted,{}\n"


@pytest.mark.parametrize(
    ("headings", "cells", "expires"),
    [
        ("Term extension (days)", "700", "2028-05-05"),
        ("Term extension (years)", "5", "2031-06-05"),
        ("Term extension", "18 months", "2027-12-05"),
        ("Expiry date,Extended expiry date", "2026-06-05,2028-05-05", "2028-05-05"),
        ("Expiry date,SPC expiry (if granted)", "2026-06-05,2028-05-05", "2028-05-05"),
        ("Anticipated expiration,Adjusted expiration", "2026-06-05,05/25/2028", "2028-05-25"),
    ],
)
def test_an_extension_is_noted_and_is_a_length_or_a_last_day(headings, cells, expires):
    text, name = PATENT.format(headings, cells), headings.rpartition(",")[2]
    assert f'extension: "{name}"' in notes(text, "US")
    assert str(read(text, "US", columns=(("extension", name),)).imported[0].expires) == expires


@pytest.mark.parametrize(("stated", "expires"), [("2026-06-05", "2028-05-05"), ("2028-05-05", "2028-05-05")])
def test_an_extension_is_added_to_an_expiry_date_only_if_that_lacks_it(stated, expires):
    text = PATENT.format("Expiry date,PTA", f"{stated},700")
    assert "perhaps the extension" in notes(text, "US")
    assert str(read(text, "US", columns=(("extension", "PTA"),)).imported[0].expires) == expires


@pytest.mark.parametrize("extension", ["Yes", "2 years 3 months", "2020-01-02"])
def test_an_extension_that_is_unclear_or_earlier_leaves_the_expiry_date(extension):
    reading = read(PATENT.format("Expiry date,SPC", f"2030-06-05,{extension}"), "US", columns=(("extension", "SPC"),))
    assert str(reading.imported[0].expires) == "2030-06-05"


def test_an_unread_expiry_date_is_named():
    assert "perhaps the expiry date" in notes(PATENT.format("Anticipated expiration", "2026-06-05"), "US")


def test_a_remark_after_a_date_is_left_out_unless_it_ends_the_right():
    reading = read(table({"filed": "05 May 2014 (Filing)"}, {"expires": "2030-01-02 (lapsed)"}))
    assert (str(reading.imported[0].filed), reading.refused[0].field) == ("2014-05-05", "expires")


def test_a_mark_may_be_designated_after_its_international_registration():
    record = {"applicationNumber": "W09900001", "status": "ACCEPTED", "applicants": [{"name": "A"}]}
    text = json.dumps({"trademarks": [record | {"designationDate": "2020-01-15", "registrationDate": "2018-01-15"}]})
    hints = with_mapping(Hints(), "euipo-trademarks", None)
    (taken,) = read(text, "EM", **asdict(hints)).imported
    assert (str(taken.filed), str(taken.registered)) == ("2020-01-15", "2020-01-15")


# ---- owners -------------------------------------------------------------------------------------


@pytest.mark.parametrize("form", ["table", "json"])
def test_notices_of_two_days_make_no_co_owners(form):
    notices = [mark("7", status="Filed", owner=name, gazette=f"202{at}-03-01") for at, name in enumerate("AB")]
    text = written(form, notices)
    assert 'published: "gazette"' in refusal(text)
    assert owners(text, columns=(("published", "gazette"),)) == [("B",)]
    assert owners(text, ignore=("gazette",)) == [("A", "B")]


def test_rows_of_one_day_add_co_owners():
    rows = [
        mark(number, status="Filed", owner=name, gazette=f"202{number}-03-01") for number, name in ("1A", "1B", "2C")
    ]
    assert owners(written("table", rows)) == [("A", "B"), ("C",)]


def test_a_date_of_each_co_owner_is_only_named():
    text = written(
        "table", [mark("7", owner=name, status="Filed", born=f"198{at}-03-01") for at, name in enumerate("AB")]
    )
    assert owners(text) == [("A", "B")]
    assert "born" in notes(text)


def with_parties(*parties):
    return json.dumps([{"number": "7", "status": "Filed", "parties": parties}])


def test_a_condition_on_the_role_loses_no_co_applicant():
    roles = ("applicant", "co-applicant", "representative of the applicant")
    text = with_parties(*({"role": role, "name": name} for role, name in zip(roles, "ABC", strict=True)))
    first, second = (("owner", f"parties[role={role}]/name") for role in roles[:2])
    assert f'["{first[1]}", "{second[1]}"]' in refusal(text, columns=(first,))
    assert owners(text, columns=(first, second)) == [("A", "B")]
    assert owners(text, columns=(first,), ignore=("parties/role",)) == [("A",)]


def test_a_holder_whose_name_stands_elsewhere_is_not_lost():
    text = with_parties({"role": "holder", "name": "A"}, {"role": "holder", "firm": "B"}, {"role": "agent"})
    name, firm = "parties[role=holder]/name", "parties[role=holder]/firm"
    assert "has no name there" in read(text, columns=(("owner", name),)).refused[0].why
    assert owners(text, columns=(("owner", f"{name} | {firm}"),)) == [("A", "B")]


def assigned(*entries):
    keys = ("recordedDate", "conveyanceText", "assigneeName")
    assignments = [dict(zip(keys, one, strict=True)) for one in entries]
    return json.dumps([{"applicationNumber": "7", "status": "Filed", "assignments": assignments}])


@pytest.mark.parametrize("day", ["01-05-2016", "5 Jan 2016", "9999-12-31", "31.12.9999"])
def test_owners_are_ordered_by_a_date_in_any_form(day):
    text = assigned(("12-20-2012", "SALE", "A"), (day, "SALE", "B"))
    assert owners(text, columns=(("owner", "assigneeName"), ("owner_rank", "recordedDate"))) == [("B",)]


def test_the_first_refusal_asks_for_the_date_of_each_likely_owner():
    holders = [{"recorded_date": f"201{at}-05-01", "extracted": name} for at, name in enumerate(("Ann", "Bo"))]
    record = {"applicationNumber": "7", "status": "Filed", "applicants": [{"extracted": "Cy"}], "owners_all": holders}
    assert "owner_rank" in refusal(json.dumps([record]))


def test_a_creditor_is_not_taken_for_the_newest_owner():
    text = assigned(("2012-01-02", "SALE", "A"), ("2016-01-02", "SECURITY INTEREST", "Bank"))
    rank = ("owner_rank", "recordedDate")
    assert "may be a creditor" in refusal(text, columns=(("owner", "assigneeName"), rank))
    assert owners(text, columns=(("owner", "assignments[conveyanceText=SALE]/assigneeName"), rank)) == [("A",)]


@pytest.mark.parametrize("form", ["table", "json"])
def test_a_first_name_does_not_join_a_company(form):
    person = {"number": "7", "status": "Filed", "Company": "", "First": "Ann", "Last": "Kelvor"}
    text = written(form, [person, person | {"number": "8", "Company": "Aurora"}])
    assert owners(text, columns=(("owner", "Company | Last"), ("first_name", "First"))) == [
        ("Ann Kelvor",),
        ("Aurora",),
    ]


def test_the_letter_of_an_index_is_no_owner():
    records = [
        {"number": "7", "status": "Filed", "current_owner": name, "index": {"owner": "A"}} for name in ("Ann", "")
    ]
    reading = read(json.dumps([records[0], records[1] | {"number": "8"}]))
    assert [one.owners for one in reading.imported] == [("Ann",)]


def test_a_wrapped_name_is_one_line():
    assert owners(owned_by("json", "AURORA\n  BRANDS LIMITED")) == [("AURORA BRANDS LIMITED",)]


def test_a_name_that_ends_in_an_open_bracket_is_unclear():
    (refused,) = read(owned_by("table", "Aurora Inc. (USA"), unclear_owners="refuse").refused
    assert "cut off" in refused.why


def test_a_japanese_legal_form_stays_with_its_name():
    name = "オーロラ\uff0cインク\uff0e"
    assert owners(owned_by("table", name), unclear_owners="refuse", owner_separator="\uff0c") == [(name,)]


def test_owners_between_the_records_are_not_all_their_co_owners():
    first, second = (xml("item", {"number": number, "status": "Filed"}) for number in (7, 8))
    hints = {"records": "item", "columns": (("owner", "../owner"),)}
    assert owners(f"<all><owner>A</owner><owner>B</owner>{first}{second}</all>", **hints) == [("A", "B")] * 2
    refused = read(f"<all><owner>A</owner>{first}<owner>B</owner>{second}</all>", **hints).refused
    assert [one.why.partition(",")[0] for one in refused] == ["owners appear between the records"] * 2


def test_rows_below_a_header_with_other_places_are_refused():
    first = "Number,Status,Owner,Agent\n7,Filed,A,X\n"
    reading = read(first + "Number,Status,Agent,Owner\n8,Filed,X,B\n")
    assert ([one.owners for one in reading.imported], [one.row for one in reading.refused]) == ([("A",)], [3, 4])
    assert owners(first + "Number,Status,Owner,Attorney\n8,Filed,B,X\n")[-1] == ("B",)
    assert owners(
        "Number,Trademark,Type,Applicant,Role,Registered,Status\n7,X,Trademark,A,Applicant,,Registered\n"
    ) == [("A",)]


@pytest.mark.parametrize(
    "text", ["Kelvor, Ann INDIVIDUAL CHINA 1704, Block 3", "Drumil Museum CORPORATION MINNESOTA 1010 Dale\n Street"]
)
def test_a_name_that_runs_into_its_address_is_unclear(text):
    assert [one.field for one in read(owned_by("table", text), owner_address=True).refused] == ["owner"]


# ---- contradictions, offices and kinds ----------------------------------------------------------


def test_a_second_status_of_any_name_is_named():
    records = [mark(7, status="Filed", registry_status="Registered"), mark(8, status="Filed", registry_status="Gone")]
    assert "registry_status" in notes(json.dumps(records))
    text = json.dumps(records).replace("Gone", "Withdrawn")
    assert "registry_status" in refusal(text)
    assert states(text, columns=(("status", "status"),)) == ["filed"] * 2


def test_the_older_numbers_of_china_show_their_kind():
    numbers = ("CN02199991.1", "CN02299991.X", "CN97399991.2", "CN201999991", "CN202329999991.1")
    text = "Number,Owner,Status\n" + "".join(f"{number},A,Filed\n" for number in numbers)
    kinds = [one.kind for one in read(text, "CN", kind="patent").imported]
    assert kinds == ["patent", "utility-model", "design", "patent", "utility-model"]
    assert 'begins with "CN0?2*" of' in notes(text, "CN", kinds=(("CN0?2*", "design"), ("CN97*", "design")))


def test_the_rights_of_each_company_are_the_records():
    def company(*numbers):
        patents = [{"app_no": number, "patent_status": "Granted", "applicant": "A"} for number in numbers]
        return {"name": "A", "status": "OK", "patents": patents}

    assert states(json.dumps([company(7, 8), company(9)])) == ["in-force"] * 3


def test_a_list_of_one_number_holds_no_records():
    records = [{"owner": "A", "status": "Filed", "marks": [{"number": number}]} for number in (7, 8)]
    assert states(json.dumps(records), columns=(("number", "marks/number"),)) == ["filed"] * 2


@pytest.mark.parametrize("more", [{"goods": [{"status": "Refused"}]}, {"priorStatus": "Expired"}, {"origin": "EM"}])
def test_the_status_or_office_of_something_else_stops_nothing(more):
    records = [mark(7, status="Registered", **more), mark(8, status="Registered", origin="DE")]
    assert states(json.dumps(records), "DE") == ["registered"] * 2


def test_symbols_of_the_ipc_are_no_classes_of_marks():
    assert "kind: KIND" in refusal("Number,Owner,Status,Classification\n7,A,Filed,B63B 22/02\n", kind="")


def test_a_korean_legal_form_is_no_second_owner():
    alone = [f"{name}대학교 산학협력단" for name in ("가", "나", "다", "라")]
    reading = read(owned_by("table", *alone, *(f"{name} 주식회사 드루밀" for name in alone)), unclear_owners="refuse")
    assert [one.owners for one in reading.imported] == [(name,) for name in alone]


# ---- what only the values show ------------------------------------------------------------------


@pytest.mark.parametrize("form", ["table", "json"])
@pytest.mark.parametrize(("number", "office"), [("US12990001B2", "US"), ("USD1990001S", "US"), ("CN129990001B", "CN")])
def test_a_pending_right_with_the_kind_code_of_a_grant_is_asked_for(form, number, office):
    text = written(form, [{"publication_number": number, "owner": "A", "status": "Pending", "filed": "2024-01-02"}])
    (refused,) = read(text, office, kind="patent").refused
    assert "Pending" in refused.remedy
    assert states(text, office, kind="patent", statuses=(("Pending", "none"),)) in (["in-force"], ["registered"])


def test_an_australian_b_can_be_an_application():
    assert states("Publication number,Owner,Status\nAU2024999001B2,A,Accepted\n", "AU") == ["examination"]


@pytest.mark.parametrize("form", ["table", "json"])
@pytest.mark.parametrize("link", ["patent/{}/en", "https://patents.example/patent/{}", "{}"])
def test_a_document_keeps_its_kind_code_in_a_link(form, link):
    numbers = ["CN129990001A", "CN129990002B"]
    text = written(form, [{"patent_number": link.format(one), "assignee": "A"} for one in numbers])
    taken = read(text, "CN", status="registered").imported
    assert [(one.number, one.state) for one in taken] == list(zip(numbers, ["examination", "in-force"], strict=True))


def test_a_publication_number_serves_where_there_is_no_other():
    text = json.dumps([{"id": f"CN 12999000{at} A", "assignee": "A"} for at in range(2)])
    assert states(text, "CN") == ["filed", "filed"]


def test_a_short_patent_is_no_patent_of_twenty_years():
    text = "Publication number,Owner,Status\nAU2019999001A4,A,Granted\nAU2019999002B2,A,Granted\n"
    assert [one.value for one in read(text, "AU").refused] == ["utility model"]
    assert len(read(text, "AU", kinds=(("utility model", "patent"),)).imported) == 2


def test_a_publication_alone_can_show_that_a_patent_has_ended():
    text = "Publication number,Assignee,Publication date\nUS6990001B1,A,2002-01-08\nUS9990001B2,A,2018-01-09\n"
    assert states(text, "US") == ["ceased", "in-force"]
    extended = text.replace("date\n", "date,Extension\n").replace("-08\n", "-08,2000 days\n").replace("-09\n", "-09,\n")
    assert states(extended, "US", columns=(("extension", "Extension"),))[0] == "in-force"
    assert read(text.replace("US6990001B1", "US20020999001A1"), "US").refused[0].field == "status"


def test_the_uspto_has_classes_of_its_own():
    text = table({"classes": "025; 200"}, {"classes": "A"})
    assert [one.classes for one in read(text, "US").imported] == [(25,), ()]
    assert len(read(text, "DE").refused) == len(read(text, "US", old_reading=True).refused) == 2


@pytest.mark.parametrize(
    "word", ["Renewed", "verlängert", "renouvelée", "已续展", "Renewed - no change", "Not renewed"]
)
def test_only_a_renewal_outdates_the_expiry_date(word):
    rows = f"7,A,Registered,2015-01-02,2015-06-01,2025-01-02\n7,A,{word},2015-01-02,2025-02-03,\n"
    (right,) = read(f"Number,Owner,Status,Filed,Published,Expires\n{rows}", statuses=((word, "registered"),)).imported
    assert (right.expires is None) is (word != "Not renewed")


def test_a_next_renewal_in_json_is_noted():
    text = json.dumps(
        [mark("7", status="Registered", renewal_date=1719187200), mark("8", status="Expired", renewal_date=1939939200)]
    )
    assert "expires: " in notes(text.replace("Expired", "Registered"))
    assert "renewal_date" in notes(text)


def test_a_live_application_may_have_been_granted_and_is_refused():
    text = "Publication number,Live,Owner\nBR102019999001A2,Yes,A\nBR102019999002B1,Yes,A\n"
    reading = read(text, "BR")
    assert ([one.row for one in reading.refused], [one.state for one in reading.imported]) == ([2], ["in-force"])
    granted = "Patent number,Publication number,Owner,Status\nUS9990001B2,US20140999001A1,A,Live\n"
    assert states(granted, "US") == ["in-force"]
    assert states(text, "BR", statuses=(("live", "in-force"),)) == ["in-force"] * 2


def test_one_round_asks_for_what_the_gaps_of_a_status_raise_and_not_for_yes():
    said = refusal(
        "Publication number,Live,Expired,Direct owner\nBR102019999001A2,Yes,,A\nBR102019999002B1,,Yes,A\n", "BR"
    )
    assert 'ignore: ["Expired"]' in said
    assert "unknown" not in said


@pytest.mark.parametrize(
    ("noun", "kind"), [("industrial design", "design"), ("utility model", "utility-model"), ("invention", "patent")]
)
def test_the_title_shows_the_kind_of_a_patent_holders_right(noun, kind):
    text = f"registration number,registration date,patent holders,{noun} name\n990001,2026-01-30,A,Lamp\n"
    assert read(text, "RU").imported[0].kind == kind


def test_a_notice_without_a_state_needs_every_date_of_grant():
    notices = [
        {"number": "701", "status": "39", "owner": "A", "filed": "2017-01-02", "grantDate": "2018-01-02"},
        {"number": "702", "status": "56", "owner": "A", "filed": "2017-01-02", "registeredOrExtended": "2018-01-02"},
        {"number": "703", "status": "56", "owner": "A"},
    ]
    hints = {"kind": "design", "statuses": (("39", "registered"), ("56", "none"))}
    assert "grantDate | registeredOrExtended" in notes(json.dumps(notices), **hints)
    reading = read(json.dumps(notices), columns=(("registered", "grantDate | registeredOrExtended"),), **hints)
    assert ([one.state for one in reading.imported], [one.number for one in reading.refused]) == (
        ["registered"] * 2,
        ["703"],
    )


def test_dated_owners_are_asked_for_and_patent_classes_are_not():
    text = (
        "Publication Number,Applicants,Owners (US),US Classifications\n"
        "US 2019/9990001 A1,A,B (2020-01-05),600/300\n"
        "US 9990002 B2,A,C (2020-01-05),602/41\n"
    )
    assert "Owners (US) | Applicants" in refusal(text, "US")
    for harmless in (
        text.replace("Owners (US)", "Pledge holder"),
        text.replace(",B (", ",A (").replace(",C (", ",A ("),
    ):
        assert owners(harmless) == [("A",)] * 2
    assert states(text, "US", columns=(("owner", "Owners (US) | Applicants"),)) == ["filed", "in-force"]


ODD_CELLS = {
    "Number": ["", "700", "701", "0", "US9990001B2", "patent/US12990001B2/en"],
    "Owner": ["", "-", "[]", "Aurora AG", "Aurora AG; Aurora", "Drumil Ltd /71 Quay St", "B (2020-01-05)"],
    "Status": ["", "Live", "Pending", "Registered", "Expired", "56"],
    "Office": ["", "US", "DE"],
    "Published": ["", "2001-01-02", "9999-12-31"],
    "Gildir": ["", "2033-01-02", "2020-01-02"],
    "Grant date": ["", "2010-01-01"],
}
ODD_HINTS = {
    "kind": ["", "patent", "design"],
    "status": ["", "registered"],
    "owner_address": [None, True],
    "unclear_owners": ["", "refuse", "take"],
    "statuses": [(), (("56", "none"),)],
}


@pytest.mark.slow
@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("form", ["table", "json"])
def test_any_mixture_of_odd_cells_gives_rights_with_owners_or_a_remedy(form):
    for draw in map(random.Random, range(80)):
        names = ["Number", "Owner", *draw.sample(list(ODD_CELLS)[2:], 3)]
        records = [{name: draw.choice(ODD_CELLS[name]) for name in names} for _ in range(draw.randint(1, 6))]
        try:
            reading = read(written(form, records), "US", **{key: draw.choice(one) for key, one in ODD_HINTS.items()})
        except UnreadableRegister as stop:
            remedies = [stop.remedy]
        else:
            remedies = [one.remedy for one in reading.refused]
            assert all(one.owners and all(one.owners) for one in reading.imported)
        assert all(remedies)
