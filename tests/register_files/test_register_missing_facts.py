"""An import invents no kind, office or party, and stops at a column with two meanings."""

import json

import pytest

from ipchain.register_files.reading import read_register
from ipchain.register_files.records import Hints, UnreadableRegister
from ipchain.rights.office_law.law import build_office_law
from ipchain.scenario.data.offices import load_profile
from ipchain.scenario.data.st3 import load_st3_offices
from tests.support.scenario.plain_tables import read_plain
from tests.support.scenario.register_files import TODAY, read, table, written

FORMS = ["table", "json", "xml"]
PATENT = {"ApplicationNumber": "2101234", "Title": "Valve", "Applicant": "Aurora Ltd", "Status": "Granted"}
PORTFOLIO = """Mark,Country,Application No.,Status,Owner
NOVA,United Kingdom,3301234,Registered,Aurora Ltd
KITE,Japan,2019-115001,Registered,Cirrus Ltd
"""
RENEWALS = "Number,Mark,Owner,Status,Renewal date\n1001,NOVA,Aurora Ltd,{},2018-04-03\n1002,LUNA,Ann,Registered,{}\n"


def read_error(files, office="GB", **hints):
    with pytest.raises(UnreadableRegister) as caught:
        read(files, office, **hints)
    return " ".join((str(caught.value), *caught.value.further_lines))


def list_numbers(result):
    return [right.number for right in result.imported]


def list_refusals(result):
    return [(refusal.number, refusal.field) for refusal in result.refused]


@pytest.mark.parametrize("form", FORMS)
def test_a_kind_that_nothing_shows_must_be_given(form):
    register = written(form, [PATENT, PATENT | {"ApplicationNumber": "2101235"}])

    assert "set 'kind: KIND'" in read_error(register, kind="")
    assert {right.kind for right in read(register, "GB", kind="patent").imported} == {"patent"}


def test_classes_beside_titles_show_no_kind():
    assert "set 'kind: KIND'" in read_error("Number,Title,Class,Owner,Status\n7,Chair,6,Ann,Filed\n", kind="")


def test_a_record_without_a_kind_is_refused_among_others():
    register = "number,kind,owner,status\n7,patent,Ann,filed\n8,,Ann,filed\n"
    for result in (read(register, kind=""), read_plain(register, kind="")):
        assert (list_numbers(result), list_refusals(result)) == (["7"], [("8", "kind")])


def test_a_joined_table_shows_the_kind_and_a_further_list_does_not():
    rights = "Number,Owner,Status\n7,Ann,Filed\n8,Ann,Filed\n"
    assert list_numbers(read({"a": rights, "b": "Number,Class\n7,9\n"}, kind="")) == ["7", "8"]

    marks = "Number,Mark,Owner,Status\n7,NOVA,Ann,Filed\n"
    titles = "Number,Title,Owner,Status\n8,Valve,Ann,Filed\n"
    assert list_refusals(read({"a": marks, "b": titles}, kind="")) == [("8", "kind")]


@pytest.mark.parametrize(
    ("status", "second_date"), [("Registered", "2020-04-03"), ("Registered", "2030-04-03"), ("Expired", "")]
)
def test_a_past_renewal_date_may_be_the_last_or_the_next(status, second_date):
    register = RENEWALS.format(status, second_date)

    error = read_error(register)
    assert "'columns: {expires: \"Renewal date\"}'" in error
    assert "'ignore: [\"Renewal date\"]'" in error
    assert read(register, ignore=("Renewal date",)).imported[0].expires is None
    assert read(register, columns=(("expires", "Renewal date"),)).imported[0].expires.year == 2018


def test_a_renewal_date_is_the_next_if_only_ended_rights_have_a_past_one():
    result = read(RENEWALS.format("Expired", "2030-04-03"))
    assert [right.expires.year for right in result.imported] == [2018, 2030]


def test_a_renewal_date_fills_no_gap_among_the_expiry_dates():
    (right,) = read("Number,Mark,Owner,Status,Expiry date,Renewal date\n7,A,Ann,Registered,,2018-04-03\n").imported
    assert right.expires is None


def test_a_holder_that_is_never_the_applicant_may_be_something_else():
    register = "No,Déposant,titulaire,Status\n" + "".join(f"{100 + row},Firm {row},Autre,Filed\n" for row in range(30))

    assert """'columns: {owner: "titulaire"}' or 'columns: {owner: "Déposant"}'""" in read_error(register)
    assert read(register, columns=(("owner", "Déposant"),)).imported[0].owners == ("Firm 0",)


@pytest.mark.parametrize("heading", ["Country", "Territory", "Filing country", "국가"])
def test_a_column_of_countries_that_may_give_the_office_stops_the_import(heading):
    portfolio = PORTFOLIO.replace("Country", heading)

    assert f"'columns: {{office: \"{heading}\"}}'; if not, set" in read_error(portfolio)
    result = read(portfolio, "GB", columns=(("office", heading),))
    assert (list_numbers(result), list_refusals(result)) == (["3301234"], [("2019-115001", "office")])


def test_such_a_column_may_be_in_json():
    records = [
        PATENT | {"ApplicationNumber": str(7 + index), "region": code} for index, code in enumerate(["GB", "US"])
    ]
    assert "'columns: {office: \"region\"}'" in read_error(json.dumps(records), kind="patent")


def test_such_a_column_may_be_named_as_the_owners_country():
    assert "'columns: {country: \"Country\"}'" in read_error(PORTFOLIO)
    result = read(PORTFOLIO, "GB", columns=(("country", "Country"),))
    assert [right.country for right in result.imported] == ["GB", "JP"]


def test_a_country_after_the_owner_is_the_owners_unless_the_table_shows_otherwise():
    register = "Number,Mark,Status,Owner,Country,Note\n7,A,Filed,Ann,GB,x\n8,B,Filed,Bob,JP,y\n"

    assert [right.country for right in read(register, "GB").imported] == ["GB", "JP"]
    for old, new in (("Bob", "Ann"), ("JP", "EP"), ("JP", "PCT"), ("Note", "Our ref")):
        assert "may give the office" in read_error(register.replace(old, new))


def test_a_column_with_the_importing_office_alone_gives_no_owner_a_country():
    result = read(PORTFOLIO.replace("Japan", "UK"), "GB")
    assert [right.country for right in result.imported] == ["", ""]


@pytest.mark.parametrize(
    ("office", "kind", "own", "foreign"),
    [
        (
            "AU",
            "patent",
            ["AU2016210001A", "2016210002"],
            ["US201615040001A", "TR201900001B", "EP2990001", "PCT/AU2019/050001"],
        ),
        ("GB", "patent", ["GB2590001", "EP2990001"], ["WO2019100001A1"]),
        ("GB", "trade-mark", ["UK00003171385", "TM990001", "WO0000001400001"], ["AU990001", "EU018000001"]),
    ],
)
def test_a_number_with_the_code_of_another_office_is_refused(office, kind, own, foreign):
    result = read(table(*({"number": number} for number in own + foreign)), office, kind=kind)
    assert (list_numbers(result), list_refusals(result)) == (own, [(number, "office") for number in foreign])


def test_a_publication_number_and_a_plain_table_show_the_office_too():
    family = "Publication number,Application number,Assignee\nUS10100001B2,15040001,Ann\n"
    assert list_refusals(read(family, "AU")) == [("15040001", "office")]
    assert list_numbers(read(family.replace("US10100001B2", "WO2019100001A1"), "AU")) == ["15040001"]
    assert list_refusals(read_plain("number,owner,status\nUS7,Ann,filed\n")) == [("US7", "office")]


def test_offices_that_share_a_file_take_the_numbers_with_their_codes():
    files = [("a.csv", table({"number": "US7"}, {"number": "JP7"}).encode())]
    law = build_office_law(load_profile("JP").legal)
    result = read_register(files, Hints(), law, TODAY, office="JP", shared_with=["US"])
    assert (list_numbers(result), result.refused) == (["JP7"], ())


@pytest.mark.parametrize("text", ["No", "FALSE", "0", "0.00", "nein"])
def test_a_placeholder_is_no_party(text):
    register = f"Number,Mark,Status,Owner,Owner 2,Licensee\n7,NO,Filed,3M,{text},{text}\n8,B,Filed,{text},,\n"
    result = read(register)

    assert [(right.words, right.owners, right.licences) for right in result.imported] == [("NO", ("3M",), ())]
    assert list_refusals(result) == [("8", "owner")]

    plain = read_plain(f"number,owner,status,licences,pledges\n7,No Limits Ltd,filed,{text},{text}\n8,{text},filed,,\n")
    assert (list_numbers(plain), list_refusals(plain)) == (["7"], [("8", "owner")])


@pytest.mark.parametrize("form", FORMS)
def test_a_placeholder_is_no_owner_in_any_format(form):
    register = written(form, [PATENT, PATENT | {"ApplicationNumber": "8", "Applicant": "0"}])
    assert list_refusals(read(register, kind="patent")) == [("8", "owner")]


def test_a_yes_is_a_licence_without_its_licensee():
    assert list_refusals(read("Number,Mark,Status,Owner,Licensee\n7,A,Filed,X,Yes\n")) == [("7", "licensee")]


def test_a_row_with_the_number_of_a_right_is_no_total():
    register = "owner,number\nAurora Ltd,5001\nBorealis Ltd,5002\nTotal Energy SA,5004\nTotal,3\n"
    for result in (read(register, status="registered"), read_plain(register, status="registered")):
        assert list_numbers(result) == ["5001", "5002", "5004"]
        assert [item.reason for item in result.skipped] == ["total"]


def test_a_run_without_stored_records_reads_its_files_as_it_did():
    register = b"""Country,Number,Owner,Status,Renewal date,Licensee
Japan,US7,0,Registered,2018-04-03,No
Total Energy SA,5004,,,,
"""
    law = build_office_law(load_profile("GB").legal)
    (right,) = read_register([("a.csv", register)], Hints(), law, TODAY, office="GB", is_before_0_4=True).imported

    assert (right.kind, right.country, right.owners, right.expires.year) == ("trade-mark", "JP", ("0",), 2018)
    assert [licence.licensee for licence in right.licences] == ["No"]


@pytest.mark.parametrize(
    ("heading", "first", "second"),
    [
        ("국가", "영국", "미국"),
        ("出願国", "英国", "米国"),
        ("Anmeldeland", "Großbritannien", "Peru"),
        ("Countries", "Chile", "Peru"),
        ("Market", "UK", "Peru"),
        ("Region", "USA", "Japan"),
        ("National office", "UK", "Japan"),
    ],
)
def test_either_its_heading_or_its_values_show_a_column_of_countries(heading, first, second):
    portfolio = PORTFOLIO.replace("Country", heading).replace("United Kingdom", first).replace("Japan", second)
    assert "may give the office" in read_error(portfolio)


def test_answers_and_counts_are_no_countries():
    register = "Number,Mark,Status,Owner,In use,Countries\n7,A,Filed,Ann,NO,2\n8,B,Filed,Bob,Yes,3\n"
    assert list_numbers(read(register, "NO")) == ["7", "8"]


def test_a_country_after_the_owner_is_the_owners_only_if_the_numbers_are_of_one_series():
    register = "Number,Mark,Status,Owner,Country\n3301234,A,Filed,Ann,GB\n{},B,Filed,Bob,US\n"

    assert "may give the office" in read_error(register.format("5123456"))
    assert [right.country for right in read(register.format("3301299"), "GB").imported] == ["GB", "US"]
    assert "may give the office" in read_error(register.format("5123456"), "EM")
    assert [right.country for right in read(register.format("3301299"), "EM").imported] == ["GB", "US"]


@pytest.mark.slow
@pytest.mark.parametrize(("heading", "first", "last"), [("Country", "GB", "JP"), ("Territory", "JP", "GB")])
def test_another_office_may_be_far_down_a_sorted_list(heading, first, last):
    rows = "".join(f"{first},{1000 + index},A,Filed,Ann\n" for index in range(501))
    assert "may give the office" in read_error(f"{heading},Number,Mark,Status,Owner\n{rows}{last},7,A,Filed,Ann\n")


def test_only_a_tables_own_filled_column_of_offices_settles_its_countries():
    with_office = "Number,Mark,Status,Owner,Jurisdiction\n7,A,Filed,Ann,GB\n"
    assert "may give the office" in read_error({"a": with_office, "b": PORTFOLIO})
    assert "may give the office" in read_error("Office," + PORTFOLIO.replace("\n", "\n,", 2))


@pytest.mark.parametrize(
    ("office", "text"), [("GB", "U.K."), ("GB", "United Kingdom (GB)"), ("JP", "JP - Japan"), ("KR", "대한민국")]
)
def test_an_office_has_several_spellings(office, text):
    assert list_numbers(read(f"Number,Mark,Status,Owner,Jurisdiction\n7,A,Filed,Ann,{text}\n", office)) == ["7"]


def test_an_unknown_name_is_not_called_another_office():
    (refusal,) = read("Number,Mark,Status,Owner,Jurisdiction\n7,A,Filed,Ann,Albion\n", "GB").refused
    assert "write its code" in refusal.remedy


def test_a_record_without_an_office_is_refused_below_that_of_another_office():
    register = "Jurisdiction,Number,Mark,Status,Owner\n{},7,A,Filed,Ann\n,8,B,Filed,Ann\n,GB9,C,Filed,Ann\n"

    assert list_refusals(read(register.format("Japan"), "GB")) == [("7", "office"), ("8", "office")]
    assert list_refusals(read(register.format("UK"), "GB")) == []


def test_a_country_above_a_group_of_rows_gives_their_office():
    register = "Number,Mark,Status,Owner\nUnited Kingdom,,,\n7,A,Filed,Ann\nJapan,,,\n8,B,Filed,Ann\n"
    result = read(register, "GB")

    assert (list_numbers(result), list_refusals(result)) == (["7"], [("8", "office")])
    assert list_numbers(read(register, "GB", ignore=("office",))) == ["7", "8"]


@pytest.mark.parametrize("number", ["USD912345", "US D912345", "ES M3012345"])
def test_a_series_may_follow_the_code_of_the_office(number):
    assert list_refusals(read(table({"number": number}, {"number": "DES123456"}), "GB")) == [(number, "office")]


@pytest.mark.parametrize(("text", "is_licensed"), [("N.A.", False), ("(none)", False), ("TBC", True), ("?", True)])
def test_words_for_a_missing_party_are_no_party(text, is_licensed):
    result = read(f"Number,Mark,Status,Owner,Licensee\n7,A,Filed,Ann,{text}\n8,B,Filed,{text},\n")

    assert list_refusals(result) == [("7", "licensee")] * is_licensed + [("8", "owner")]
    assert not any(right.licences for right in result.imported)

    plain = read_plain(f"number,owner,status,licences\n7,Ann,filed,{text}\n")
    assert [right.licences for right in plain.imported] == ([] if is_licensed else [()])


def test_a_patent_number_shows_the_grant_and_an_expected_expiry_does_not():
    register = """Serial number,Patent number,Owner,Expiry date
13/100001,8100001,Ann,2033-01-02
13/100002,0,Ann,2033-01-02
13/100003,8100003,Ann,
"""
    rights = read(register, "US").imported
    assert [(right.state, right.registration_number) for right in rights] == [
        ("in-force", "8100001"),
        ("filed", ""),
        ("in-force", "8100003"),
    ]


def test_an_unread_column_of_future_dates_may_give_the_expiry():
    register = "Number,Mark,Status,Owner,Good through\n7,A,Registered,Ann,9/22/2026\n8,B,Registered,Ann,3/4/2031\n"

    assert "'columns: {expires: \"Good through\"}'" in read_error(register)
    assert list_numbers(read(register, ignore=("Good through",))) == ["7", "8"]
    assert list_numbers(read(register.replace("2031", "2021"))) == ["7", "8"]


def test_a_record_with_yes_and_no_is_no_header():
    register = "Asunto,Referencia,Concedida,Denegada\nSilla,VA-20-2011,SI,NO\nMesa,VA-21-2011,NO,SI\n"
    assert "row 1 is read as the header" in read_error(register)


@pytest.mark.parametrize("text", ["keine", "Aucun", "néant", "ninguno", "无", "なし"])
def test_none_in_another_language_is_no_licensee(text):
    result = read(f"Number,Mark,Status,Owner,Licensee\n7,A,Filed,Ann,{text}\n")
    assert [right.licences for right in result.imported] == [()]


@pytest.mark.parametrize("number", ["TR2019012345", "CZ512345", "AR3456789"])
def test_the_code_of_an_office_without_a_file_shows_the_office_too(number):
    assert list_refusals(read(table({"number": number}, {"number": "TM123456"}), "GB")) == [(number, "office")]


@pytest.mark.parametrize("heading", ["Designated country", "Designated countries", "Validation country"])
def test_one_designated_country_in_each_row_may_be_the_office(heading):
    register = f"Number,Mark,Owner,Status,{heading}\n7,NOVA,Ann,Registered,JP\n8,LUX,Ann,Registered,GB\n"

    assert "may give the office of each right" in read_error(register)
    assert list_numbers(read(register.replace(",JP", ",JP; US"), "IB")) == ["7", "8"]
    assert list_numbers(read(register, "IB")) == ["7", "8"]


def test_every_code_of_st3_shows_the_office_unless_it_is_a_usual_abbreviation():
    numbers = [f"{code}1234567" for code in load_st3_offices()]
    result = read(table(*({"number": number} for number in numbers)), "US")

    assert {number[:2] for number in list_numbers(result)} == {"DM", "IR", "NA", "NR", "SN", "TM"}
    assert {field for _, field in list_refusals(result)} == {"office"}


@pytest.mark.parametrize(
    ("office", "number"),
    [
        ("AT", "AM 1234/2020"),
        ("DK", "VA 2020 01234"),
        ("DK", "BR 2005 00245"),
        ("IT", "TO2010A000123"),
        ("MX", "MX/a/2020/001234"),
    ],
)
def test_an_offices_own_series_is_foreign_only_elsewhere(office, number):
    register = table({"number": number}, {"number": "7"})

    assert (read(register, office).refused, list_refusals(read(register, "GB"))) == ((), [(number, "office")])


@pytest.mark.parametrize(
    ("office", "number"),
    [("DK", "PA8543201"), ("DK", "BR 10 2015 006208 7"), ("AT", "AM20200012"), ("BR", "MU/M/2020/1")],
)
def test_a_number_that_only_begins_like_an_own_series_is_foreign(office, number):
    result = read(table({"number": number}, {"number": "7"}), office)

    assert list_refusals(result) == [(number, "office")]


@pytest.mark.parametrize(
    ("office", "number"), [("BR", "MU8702514-0"), ("DK", "BA 2020 00012"), ("IT", "FI2010C000123")]
)
def test_a_series_without_a_source_is_refused_until_the_user_gives_its_office(office, number):
    result = read(table({"number": number}, {"number": "7"}), office)

    assert list_refusals(result) == [(number, "office")]
    assert f"of {office} or of {number[:2]}" in str(result.refused[0])
    assert read(f"Number,Mark,Status,Owner,Office\n{number},A,Filed,Ann,{office}\n", office).refused == ()
    assert read(table({"number": number}), office, ignore=("office",)).refused == ()


def test_every_country_of_st3_may_stand_above_a_group_of_rows():
    names = [
        office.en.partition(" (")[0].partition(",")[0] for office in load_st3_offices().values() if not office.name
    ]
    groups = "".join(f"United States\n{name}\n{number},A,Filed,Ann\n" for number, name in enumerate(names, 100))
    result = read(f"Number,Mark,Status,Owner\n7,A,Filed,Ann\n{groups}", "US")

    assert list_numbers(result) == ["7"]
    assert [field for _, field in list_refusals(result)] == ["office"] * len(names)
