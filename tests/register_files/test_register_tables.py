"""Tables of a register are read by what their columns mean, and nothing ambiguous is guessed."""

# ruff: noqa: E501, RUF001 - rows of tables, some in Russian

import random
from datetime import date

import pytest

from ipchain.register_files import columns
from ipchain.register_files.records import UnreadableRegister
from tests.support.scenario.register_files import HEADER, read, table, zipped

LAYOUTS = {
    "French": "Numéro;Marque;Statut;Date de dépôt;Date d'expiration;Déposant;Classes\n4711;AURORA;Marque enregistrée;24/03/2016;24/03/2036;Aurora;09, 30",
    "Spanish": "Acta\tDenominación\tEstado\tFecha de presentación\tVencimiento\tTitular\tClase\n4711\tAURORA\tConcedida\t24-03-2016\t24-03-2036\tAurora\t9\n4711\tAURORA\tConcedida\t24-03-2016\t24-03-2036\tAurora\t30",
    "German": "Trefferliste\n\nAktenzeichen;Wiedergabe der Marke;Aktenzustand;Anmeldetag;Schutzendedatum;Inhaber;Klasse(n) (Nizza)\n4711;AURORA;Marke eingetragen;24.03.2016;24.03.2036;Aurora;9 30",
    "Italian": "Numero domanda;Titolo;Stato;Data deposito;Scadenza;Titolare;Classi\n4711;AURORA;Registrata;24/03/2016;24/03/2036;Aurora;9/30",
    "Russian": 'Номер государственной регистрации;Товарный знак;Дата подачи заявки;Дата истечения срока действия;Правообладатель;Классы МКТУ\n4711;AURORA;24.03.2016;24.03.2036;Aurora;"09 - программы; 30 - кофе"',
    "Chinese": "注册号,商标名称,商标状态,申请日期,有效期,申请人,国际分类\n4711,AURORA,已注册,2016年3月24日,2026-03-25至2036-03-24,Aurora,第9类、第30类",
    "INID codes": "(210) Szám,(541) Szó,(220) Nap,(181) Lejárat,(732) Jogosult,(511) Osztály\n4711,AURORA,2016.03.24.,2036.03.24.,Aurora,9;30",
    "a lawyer's list": 'App. No.,Trade mark,Stage,Date of filing,Next renewal,Applicant,Current owner,Class 1,Class 2\n4711,AURORA,Registered,24 March 2016,"Mar 24, 2036",Former Ltd,Aurora,9,30',
    "flags": "Trade Mark|Mark Text|Name|Status|Filed|Renewal Due Date|Class9|Class10|Class30\n4711   |AURORA|Aurora|Registered|2016-03-24 00:00:00|2036-03-24|1,0|0|1",
}  # fmt: skip
LEGACY = {"French": "windows-1252", "Spanish": "windows-1252", "Russian": "windows-1251", "Chinese": "gb18030"}
AURORA = ("4711", "AURORA", "registered", date(2016, 3, 24), date(2036, 3, 24), ("Aurora",), (9, 30))


def facts(one):
    return one.number, one.words, one.state, one.filed, one.expires, one.owners, one.classes


def only(reading):
    assert (reading.refused, len(reading.imported)) == ((), 1)
    return reading.imported[0]


@pytest.mark.sampled(4)
@pytest.mark.parametrize("layout", LAYOUTS)
def test_every_layout_gives_the_same_right_in_every_encoding(layout):
    for encoding in ("utf-8", "utf-16", "utf-8-sig", "utf-32"):
        assert facts(only(read(LAYOUTS[layout].encode(encoding)))) == AURORA, encoding
    if legacy := LEGACY.get(layout):
        assert facts(only(read(LAYOUTS[layout].encode(legacy), encoding=legacy))) == AURORA


def test_one_damaged_byte_does_not_turn_utf_8_into_another_encoding():
    with pytest.raises(UnreadableRegister, match="not Unicode text at byte 112"):
        read(table({"owner": "Müller"}, {"owner": "Köln"}).encode().replace(b"30", b"\xff", 1))


@pytest.mark.sampled(4)
@pytest.mark.parametrize(
    ("column", "text", "name", "value"),
    [
        ("number", "7000001,0", "number", "7000001"),
        ("number", "4.0101E+04", "number", "40101"),
        ("owner", "A\xa0Ltd\0", "owners", ("A Ltd",)),
        ("number", "7,000,001", "number", "7000001"),
        ("number", '="007"', "number", "007"),
        ("number", "12345/2026", "number", "12345/2026"),
        ("classes", "09,35", "classes", (9, 35)),
        ("classes", "28,0", "classes", (28,)),
        ("classes", "9; 9", "classes", (9,)),
        ("classes", "Class 9 and 35", "classes", (9, 35)),
        ("filed", "42453", "filed", date(2016, 3, 24)),
        ("filed", "20160324", "filed", date(2016, 3, 24)),
        ("filed", "24-Mar-16", "filed", date(2016, 3, 24)),
        ("filed", "03.04.2016", "filed", date(2016, 4, 3)),
        ("filed", "1970-01-01", "filed", None),
        ("owner", "A Ltd; B Ltd", "owners", ("A Ltd", "B Ltd")),
        ("owner", "Smith, Jones & Co.", "owners", ("Smith, Jones & Co.",)),
        *(
            ("mark", words, "words", words)
            for words in ("NULL", "N/A", "TRUE", "1E5", "MARCH 7", "+A", 'A "B";C\nD', "")
        ),
    ],
)
def test_what_has_one_meaning_is_read(column, text, name, value):
    assert getattr(only(read(table({column: text}))), name) == value


@pytest.mark.sampled(4)
@pytest.mark.parametrize(
    ("column", "text", "field"),
    [
        *(("number", text, "number") for text in ("", "#REF!", "1,23457E+09", "1E+09", "Dec-19", "see file")),
        *(("status", text, "status") for text in ("", "??", "Merged", "Removed", "700")),
        *(("filed", text, "filed") for text in ("03/04/2016", "24/03/16", "2016-02-30", "2016", "2027-01-01")),
        *(("classes", text, "classes") for text in ("46", "0", "9,3", "1-5", "coffee")),
        ("expires", "2015-01-01", "expires"),
        ("owner", "NULL", "owner"),
        ("owner", "M\ufffdller", "owner"),
        ("mark", "#NAME?", "words"),
        ("mark", "07-Mar", "words"),
    ],
)
def test_what_has_two_meanings_or_none_is_refused_with_its_row(column, text, field):
    reading = read(table({}, {column: text}))
    assert [(one.row, one.field) for one in reading.refused] == [(3, field)]
    assert reading.refused[0].why
    assert reading.refused[0].remedy
    assert [one.row for one in reading.imported] == [2]


@pytest.mark.parametrize(("other", "month"), [("13/02/2016", 4), ("02/13/2016", 3)])
def test_one_date_settles_the_order_for_the_whole_file(other, month):
    assert read(table({"filed": "03/04/2016"}, {"filed": other})).imported[0].filed.month == month


def test_a_file_with_both_orders_settles_nothing_until_the_user_does():
    text = table({"filed": "03/04/2016"}, {"filed": "13/02/2016"}, {"filed": "02/13/2016"})
    assert [one.row for one in read(text).refused] == [2]
    assert [one.row for one in read(text, dates="day-first").refused] == [4]


def test_two_classes_that_look_like_a_decimal_are_refused_where_the_other_lists_have_zeros():
    assert read(table({"classes": "3,4"}, {"classes": "3,9,35"})).imported[0].classes == (3, 4)
    assert [one.row for one in read(table({"classes": "3,4"}, {"classes": "03,09,35"})).refused] == [2]


def test_a_right_with_an_end_and_no_status_is_not_taken_for_a_live_one():
    reading = read("Number,Owner,Expires,Cancellation date\n7,A,2030-01-01,\n8,A,2030-01-01,2024-01-01\n")
    assert [one.state for one in reading.imported] == ["registered", "ceased"]


def test_a_check_digit_is_not_taken_for_a_decimal():
    assert [one.number for one in read(table({"number": "39512345.0"}, {"number": "39512346.8"})).imported] == [
        "39512345.0",
        "39512346.8",
    ]


def test_rows_count_as_in_a_spreadsheet_and_titles_and_totals_are_no_records():
    first, second = table({"mark": "TWO\nLINES"}, {"status": "?"}).removeprefix(HEADER + "\n").split('"30"\n', 1)
    reading = read(f'Register of marks\n\n{HEADER}\n{first}"30"\n,,,\n{second}{HEADER}\nTotal,2\n')
    assert ([one.row for one in reading.imported], [one.row for one in reading.refused]) == ([4], [6])


def test_a_further_row_of_a_number_repeats_it_or_adds_an_owner_or_is_refused():
    reading = read(
        table({"number": "07"}, {"number": "7"}, {"number": "7", "owner": "B"}, {"number": "7", "mark": "X"})
    )
    assert [one.owners for one in reading.imported] == [("Aurora Ltd", "B")]
    assert [(one.row, one.repeats_row) for one in reading.duplicates] == [(3, 2)]
    assert [(one.row, one.why) for one in reading.refused] == [(5, "the number is already used in row 2")]


BARS = "Trade Mark|Mark Text|Name|Status\n"


def test_a_stray_quote_swallows_no_rows():
    reading = read(
        BARS + 'UK001|"OPEN|A|Registered\nUK002|"BIG" APPLE|B|Expired\nUK003|"TALL|C|Expired\nUK004|12"|D|Expired\n'
    )
    assert [one.words for one in reading.imported] == ['"OPEN', '"BIG" APPLE', '"TALL', '12"']


@pytest.mark.parametrize("column", range(4))
def test_running_text_with_many_commas_stays_in_its_cell(column):
    rows = [["Number", "Owner", "Status"], ["7", "Al", "Filed"], ["8", "Bo", "Filed"]]
    goods = '"tea, coffee, rice, sago, salt\n\nhats, caps, belts, socks, ties, shoes"'
    for row, cell in zip(rows, ("Goods", goods, goods), strict=True):
        row.insert(column, cell)
    text = "\n".join(map(",".join, rows))
    assert ([one.owners for one in read(text).imported], read(text).refused) == ([("Al",), ("Bo",)], ())
    assert read(text, old_reading=True).refused


@pytest.mark.parametrize("first", ['"OPEN|A|Expired', '"OPEN|A|Expired|', '"OP|EN|A|Expired'])
@pytest.mark.parametrize("last", ['12"|C|Expired', '12"|C|Expired|', '1|2"|C|Expired'])
def test_stray_quotes_swallow_no_rows_between_broken_ones(first, last):
    reading = read(
        BARS + f"UK001|{first}\nUK002|X|B|Expired\nUK003|Y|B|Expired\nUK004|{last}\n" + 'UK005|"BIG" APPLE|D|Expired\n'
    )
    assert len(reading.imported) + len(reading.refused) == 5


def test_a_row_with_a_bare_separator_refuses_its_right_even_if_a_co_owners_row_is_sound():
    reading = read(BARS + "UK001|X|A|Registered\nUK001|X|B|C|Registered\nUK002|Y|A|Registered\n")
    assert ([one.number for one in reading.imported], [one.number for one in reading.refused]) == (["UK002"], ["UK001"])


@pytest.mark.slow
@pytest.mark.sampled_in_ci(3)
@pytest.mark.parametrize("encoding", ["utf-8", "utf-16", "gb18030"])
def test_a_long_table_is_read_whole_also_below_many_empty_lines(encoding):
    header, rows = "注册号,申请人,商标状态\n", "".join(f"{at},甲公司{'𠀀' * 20},已注册\n" for at in range(1, 1_000))
    raw = (header + f"{' ' * 99}\n" * 700 + rows).encode(encoding)
    assert len(read(raw, encoding=encoding).imported) == 999


def test_a_row_that_is_cut_off_is_refused():
    assert [one.row for one in read(table({}, {}).removesuffix(',"30"\n')).refused] == [3]


def test_unknown_columns_and_words_can_be_mapped():
    text = "Ügy,Szó,Állapot,Gazda,Country\n1,AURORA,él,Aurora,DE\n"
    with pytest.raises(UnreadableRegister, match="no column holds the number"):
        read(text)
    named = (("number", "ügy"), ("words", "Szó"), ("status", "Állapot"), ("owner", "Gazda"))
    taken = only(read(text, columns=named, statuses=(("Él", "registered"),), ignore=("Country",)))
    assert (taken.words, taken.state, taken.owners, taken.country) == ("AURORA", "registered", ("Aurora",), "")


@pytest.mark.parametrize(
    ("text", "hints", "cause"),
    [
        ("Number,Name,Status\n1,X,Registered", {}, "the owner or the mark"),
        ("Number,Mark,Status\n1,X,Registered", {}, "no column holds the owner"),
        ("Number,Owner,Filed\n1,X,2016-01-01", {}, "no column holds the status"),
        ("Mark,Owner,Status\nX,Y,Registered", {}, "no column holds the number"),
        (table({}), {"columns": (("words", "Marks"),)}, "has no column 'Marks'"),
        (HEADER, {}, "has no record"),
        ("", {}, "is empty"),
    ],
)
def test_files_that_lack_what_every_right_needs_are_refused_whole(text, hints, cause):
    with pytest.raises(UnreadableRegister, match=cause):
        read(text, **hints)


@pytest.mark.parametrize(
    "header", ["No.,Registration number", "Serial No,Application No", "#,Trade Mark", "Application number,Reg. No."]
)
def test_a_column_that_counts_the_rows_is_not_the_number(header):
    rows = "".join(f"{at},471{at},X,A,Registered\n" for at in (1, 2, 3))
    assert read(f"{header},Mark,Owner,Status\n{rows}").imported[0].number == "4711"


def test_a_licence_without_its_licensee_is_not_dropped_in_silence():
    reading = read("Number,Owner,Status,Exclusive,Licence start\n7,A,Registered,no,\n8,A,Registered,,2020-01-01\n")
    assert [(one.row, one.field) for one in reading.refused] == [(3, "licensee")]


def test_no_name_of_a_column_has_two_meanings():
    for field, groups in (*columns._COLUMN_NAMES_BY_FIELD.items(), *columns.CONTEXT_DEPENDENT_NAMES.items()):
        for name in ", ".join(groups).split(", "):
            assert columns.find_column_meaning(name).field == field, name


def test_a_list_for_several_offices_gives_each_only_its_own():
    reading = read("Office,Number,Owner,Status\nDE,1,A,Registered\nFR,1,A,Registered\n", "DE")
    assert ([one.row for one in reading.imported], [(one.row, one.field) for one in reading.refused]) == (
        [2],
        [(3, "office")],
    )


def test_licences_and_territories_are_read_from_columns():
    text = "No,Holder,Status,Designations,Licensee,Licence type,Licence start\n1,A,Protected,JP; US,B,Exclusive licence,2020-01-01\n1,A,Protected,JP; US,C,non-exclusive,\n"
    taken = only(read(text))
    assert taken.territory == ("JP", "US")
    assert [(one.licensee, one.exclusive, one.start) for one in taken.licences] == [
        ("B", True, date(2020, 1, 1)),
        ("C", False, None),
    ]


# ---- search tools, open data and dockets --------------------------------------------------------


@pytest.mark.parametrize(
    ("heading", "cells", "owners"),
    [
        ("Applicant(s)", ["AURORA LLC [US];  AURORA LLC"], ("AURORA LLC",)),
        ("Applicants", ["KELVOR; ANN", "A;;B"], ("KELVOR; ANN",)),
        ("Applicants", ["KELVOR; ANN M.;;DRUMIL, JR.; BO"], ("KELVOR; ANN M.", "DRUMIL, JR.; BO")),
        ("Applicants", ["Kelvor; Drumil", "A;;B", "C;D"], ("Kelvor", "Drumil")),
        ("Owner", ["KELVOR; ANN M."], ("KELVOR; ANN M.",)),
        ("Owner", ["Aurora; Inc.; Cirrus (Malta; Gozo) Ltd"], ("Aurora; Inc.", "Cirrus (Malta; Gozo) Ltd")),
        ("Owner", ["Salt &amp; Sons | Cirrus"], ("Salt & Sons", "Cirrus")),
        ("Owner", ["Aurora (UK)", "Cirrus"], ("Aurora (UK)",)),
        ("Owner", ["Aurora Ltd\nCirrus GmbH"], ("Aurora Ltd", "Cirrus GmbH")),
        ("Owner", ["Aurora\nFoods Ltd"], ("Aurora\nFoods Ltd",)),
        ("right holders", ['ООО "А; Б"  (RU)\nООО В (RU)'], ('ООО "А; Б"', "ООО В")),
        ("专利权人", ["甲公司；乙公司"], ("甲公司", "乙公司")),
    ],
)
def test_a_cell_is_split_into_names_as_its_column_shows(heading, cells, owners):
    text = table(*({"owner": cell} for cell in cells)).replace("Owner", heading, 1)
    assert read(text).imported[0].owners == owners


def test_licensees_are_split_as_owners_are():
    taken = only(read("Number,Owner,Status,Licensee\n7,A,Registered,Cirrus; Inc.; Drumil [MT]\n"))
    assert ([one.licensee for one in taken.licences], taken.country) == (["Cirrus; Inc.", "Drumil"], "")


def test_each_assignee_of_a_patent_may_have_a_row():
    text = "Patent number,Status,Assignee\n9990001,Granted,Newholt LLC [US]\n9990001,Granted,Oldmere Inc\n"
    taken = only(read(text))
    assert (taken.kind, taken.owners, taken.country) == ("patent", ("Newholt LLC", "Oldmere Inc"), "US")


def test_the_current_assignee_wins_and_unread_owners_are_named():
    assert only(read("Number,Status,Assignee,Current assignee\n7,Granted,A,B\n")).owners == ("B",)
    assert "'Owners (US)' is not read" in read("Number,Status,Applicants,Owners (US)\n7,Granted,A,B\n").notes[0]


@pytest.mark.sampled(7)
@pytest.mark.parametrize(
    ("first", "second", "rights"),
    [
        ("US2990001", "US02990001", 1),
        ("US2099/0002889", "US20990002889", 1),
        ("US 2,990,001 B2", "2990001", 1),
        ("US2099000001 (A1)", "US-2099000001-A1", 1),
        ("16/123,456", "U.S. Serial No. 16123456", 1),
        ("D912,345", "USD0912345", 1),
        ("D912,345", "912,345", 2),
        ("RE45,678", "PP45,678", 2),
        ("EP2990001", "US2990001", 2),
        ("101/2", "1012", 2),
        ("2016/12345", "20161/2345", 2),
        ("2990001A", "2990001B", 2),
    ],
)
def test_one_number_in_two_spellings_is_one_right(first, second, rights):
    reading = read(table({"number": first}, {"number": second}), "US", kind="patent", ignore=("office",))
    assert (len(reading.imported), len(reading.duplicates)) == (rights, 2 - rights)


@pytest.mark.parametrize("word", ["Pending", "TBD", "not yet registered", "n.a.", "?", "noch nicht", "暂无", "нет"])
def test_a_word_for_not_yet_is_no_date(word):
    reading = read(table({"expires": word, "status": "Filed"}))
    assert (only(reading).expires, reading.notes) == (None, ())


@pytest.mark.sampled(7)
@pytest.mark.parametrize(
    ("word", "state"),
    [
        *zip(("632", "730", "819", "774", "790", "709", "739", "000"), ("withdrawn", "filed", "filed", "opposed", "challenged", "cancelled", "registered", None), strict=True),
        ("LIVE/REGISTRATION/Issued and Active", "registered"),
        ("Dead - Abandoned", "withdrawn"),
        ("Cancelled - Section 8", "cancelled"),
        ("存続-登録-継続", "registered"),
        ("Active", "registered"),
        ("Cancelled (in part)", None),
        ("Cancelled - restored to pendency", None),
        ("Refused, appeal filed", None),
        ("Registered - backfile cancelled or expired", None),
    ],
)  # fmt: skip
def test_a_status_has_the_state_on_which_its_parts_agree(word, state):
    assert [one.state for one in read(table({"status": word}), "US").imported] == ([state] if state else [])


def test_a_live_right_is_registered_only_with_its_registration():
    reading = read("Serial number,Reg. No.,Owner,Live/Dead\n71,88,A,LIVE\n72,,A,LIVE\n")
    assert [one.state for one in reading.imported] == ["registered", "filed"]


def test_a_column_of_yes_and_no_says_whether_a_right_is_in_force():
    rows = "1,20290304,A,true\n2,20290304,A,false\n3,20190304,A,false\n"
    reading = read(f"registration number,expiration date,right holder name,actual\n{rows}")
    assert [one.state for one in reading.imported] == ["registered", "ceased", "expired"]


def test_a_renewal_date_is_the_next_one_unless_the_table_shows_otherwise():
    def expiry(headings, cells):
        return only(read(f"Number,Owner,Status,{headings}\n7,A,Registered,{cells}\n")).expires

    assert expiry("Renewal date", "2030-01-01") == expiry("Renewal date,Expiry", "2020-01-01,2030-01-01")
    assert (expiry("Renewal date", "2030-01-01"), expiry("renewal_dt", "2020-01-01")) == (date(2030, 1, 1), None)


def test_the_registration_number_wins_over_a_placeholder_and_a_publication_number():
    text = "Application number,Publication number,Registration number,Owner,Status\n0000,5,88,A,Registered\n"
    assert only(read(text)).number == "88"


def test_the_columns_that_a_search_tool_has_edited_count_last():
    text = "Basic Patent Number,DWPI Title,Standardized Assignee,Status\nAT990001A,Crate,AURORA AG,Granted\n"
    assert (only(read(text)).words, only(read(text)).owners) == ("Crate", ("AURORA AG",))
    assert only(read("Number,assignee_cleaned,Assignee,Status\n7,A,B,Granted\n")).owners == ("B",)


@pytest.mark.parametrize(
    ("heading", "field"),
    [("Filing Date - Date de dépôt", "filed"), ("申请号 Application No.", "number"), ("Owner - Address", None)],
)
def test_a_heading_may_say_the_same_in_two_languages(heading, field):
    assert (columns.find_column_meaning(heading) or (None,))[0] == field


# ---- tables that are joined by number -----------------------------------------------------------

AUSTRALIAN = {
    "application.csv": "ip_right_type,application_number,status,application_date\ntrade_mark,1,published,2026-01-05\npatent,1,protected,2016-01-05\ntrade_mark,2,lapsed,2016-01-05\n",
    "party_activity.csv": "ip_right_type,application_number,party_role_category,party_name,is_current\ntrade_mark,1,applicant,Old,false\ntrade_mark,1,applicant,New; Co,true\ntrade_mark,1,applicant_agent,Agent,true\npatent,1,applicant,Inventor,true\ntrade_mark,2,owner,B,true\n",
    "application_classification.csv": "ip_right_type,application_number,classification_system,classification,is_current\ntrade_mark,1,nice,09,true\ntrade_mark,1,nice,3,false\ntrade_mark,1,vienna,27,true\npatent,1,ipc,A01B,true\n",
    "application_description.csv": "ip_right_type,application_number,description_type,description_value\ntrade_mark,1,trade_mark_image_words,SUN\ntrade_mark,1,trade_mark_word_mark_phrase,AURORA\ntrade_mark,2,trade_mark_image_words,MOON\n",
    "application_events.csv": "ip_right_type,application_number,event_type\ntrade_mark,1,lodged\n",
}  # fmt: skip


@pytest.mark.parametrize("files", [AUSTRALIAN, {"all.zip": zipped(AUSTRALIAN)}], ids=["files", "archive"])
def test_tables_are_joined_by_kind_and_number_and_only_current_rows_count(files):
    assert [(one.kind, one.state, one.words, one.owners, one.classes) for one in read(files).imported] == [
        ("trade-mark", "filed", "AURORA", ("New; Co",), (9,)),
        ("patent", "in-force", "", ("Inventor",), ()),
        ("trade-mark", "withdrawn", "MOON", ("B",), ()),
    ]


@pytest.mark.parametrize("name", AUSTRALIAN)
def test_one_table_of_several_is_refused_with_that_cause(name):
    with pytest.raises(UnreadableRegister, match="add the table that has it"):
        read(AUSTRALIAN[name])


def test_the_latest_owner_of_an_american_case_file_counts_and_its_attorney_does_not():
    taken = only(read({
        "case_file.csv": "serial_no,registration_no,filing_dt,mark_id_char,cfh_status_cd\n4711,99,24mar2016,AURORA,800\n",
        "owner.csv": "serial_no,own_name,own_type_cd\n4711,First,10\n4711,Aurora,41\n4711,Second,30\n4711,Counsel,70\n",
        "intl_class.csv": "serial_no,intl_class_cd\n4711,009\n4711,030\n",
        "attorney.csv": "serial_no,name\n4711,Counsel\n",
    }))  # fmt: skip
    assert facts(taken) == (*AURORA[:4], None, *AURORA[5:])


def test_a_number_that_stands_twice_is_refused_where_the_tables_do_not_show_which_rows_are_whose():
    main = "number,status\n1,Registered\n2,Registered\n1,Registered\n"
    in_step = read({"a.csv": main, "b.csv": "number,mark,owner\n1,X,A\n2,Y,B\n1,Z,C\n"})
    assert ([one.words for one in in_step.imported], [one.row for one in in_step.refused]) == (["X", "Y"], [4])
    in_order = read({"a.csv": main, "b.csv": "number,mark,owner\n1,X,A\n1,Z,C\n2,Y,B\n"})
    assert [one.words for one in in_order.imported] == ["Y"]


@pytest.mark.slow
def test_damaged_tables_give_a_reading_or_a_cause_and_never_an_error_of_ours():
    chance = random.Random(1)
    pieces = [*(bytes([byte]) for byte in b'",;|\t\r\n\0 0-/\xff'), "²٣".encode(), b"9" * 5000]
    read_some = 0
    for _ in range(160):
        raw = bytearray(chance.choice([*LAYOUTS.values(), table({}, {})]).encode())
        for _ in range(chance.randint(1, 4)):
            at = chance.randrange(len(raw) + 1)
            raw[at : at + chance.choice((0, 1, 9))] = chance.choice(pieces)
        try:
            read_some += len(read(bytes(raw)).imported)
        except UnreadableRegister:
            continue
    assert read_some > 20
