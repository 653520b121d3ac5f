"""Tables as offices' search tools and dockets write them. All names and numbers are invented."""

from datetime import date

import pytest

from tests.support.scenario.register_files import read, table


def states(reading):
    assert not reading.refused
    return [one.state for one in reading.imported]


@pytest.mark.parametrize("word", ["Dead", "Inactive", "Ended", "Lapsed", "Marke gelöscht", "商标无效"])
def test_a_mark_that_has_ended_somehow_ends_as_its_dates_show(word):
    rows = f"7,A,{word},,\n2,A,{word},88,2020-01-31\n3,A,{word},89,2030-01-31\n"
    reading = read("Serial number,Owner,Status,Reg. No.,Expires\n" + rows)
    assert states(reading) == ["discontinued", "expired", "ceased"]


def test_active_beside_pending_is_registered():
    assert states(read("Number,Holder,Status\n1,A,Active\n2,A,Pending\n")) == ["registered", "filed"]


def test_a_dead_mark_with_a_live_status_is_refused():
    text = "Number,Owner,Status,Live/Dead\n1,A,Registered,DEAD\n2,A,Cancelled,DEAD\n3,A,Registered,LIVE\n"
    assert [(one.number, one.value) for one in read(text).refused] == [("1", "Registered / DEAD")]
    assert len(read(text, columns=(("status", "Status"),)).imported) == 3


def test_a_word_in_place_of_a_registration_number_is_none():
    reading = read("Serial number,Reg. No.,Owner,Status\n7,Pending,A,LIVE\n2,5990001.0,A,LIVE\n3,5.99E+06,A,LIVE\n")
    assert states(reading) == ["filed", "registered", "registered"]
    assert [one.registration_number for one in reading.imported[:2]] == ["", "5990001"]
    assert any("corrupted registration numbers" in note for note in reading.notes)


@pytest.mark.parametrize(
    ("words", "types", "kinds"),
    [
        ("Trademark", ("Design", "Design"), ["trade-mark", "trade-mark"]),
        ("Title", ("Word", "Design"), ["trade-mark", "trade-mark"]),
        ("Title", ("Design", "Design"), ["design", "design"]),
        ("Mark", ("Trade mark", "Design"), ["trade-mark", "design"]),
    ],
)
def test_among_marks_the_type_design_is_a_picture(words, types, kinds):
    rows = "".join(f"7{at},A,{one},Registered,Ann\n" for at, one in enumerate(types))
    assert [one.kind for one in read(f"Number,{words},Type,Status,Owner\n{rows}", kind="trade-mark").imported] == kinds


@pytest.mark.parametrize(
    ("heading", "own", "numbers"),
    [
        ("Design number", ("990001-0001", "990001-0002"), ["990001-0001", "990001-0002"]),
        ("Design No.", ("1", "2"), ["990001-1", "990001-2"]),
        ("Registration number", ("6990007", "6990008"), ["6990007", "6990008"]),
        ("Design number", ("990001-0001", "990001-0001"), ["990001"]),
    ],
)
def test_each_design_of_an_application_is_a_right(heading, own, numbers):
    rows = "".join(f"990001,{one},Chair,Registered,Ann\n" for one in own)
    reading = read(f"Application number,{heading},Title,Status,Owner\n{rows}", kind="design")
    assert ([one.number for one in reading.imported], reading.refused) == (numbers, ())


def test_designs_in_xml_are_told_apart_by_their_registrations():
    each = (
        f"<Design><ApplicationNumber>99001</ApplicationNumber><RegistrationNumber>{one}</RegistrationNumber>"
        "<DesignCurrentStatusCode>Registered</DesignCurrentStatusCode></Design>"
        for one in ("69907", "69908")
    )
    reading = read({"a.xml": f"<DesignDetails>{''.join(each)}</DesignDetails>"}, owner="Ann")
    assert [(one.kind, one.number) for one in reading.imported] == [("design", "69907"), ("design", "69908")]


@pytest.mark.parametrize(
    ("cell", "owners"),
    [
        ("(REGISTRANT) Old LLC (PARTNERSHIP; USA); (LAST LISTED OWNER) New Inc (CORPORATION; OHIO, USA)", ("New Inc",)),
        ("(APPLICANT) Ann (INDIVIDUAL; USA); (APPLICANT) Bo (INDIVIDUAL; USA); 1 Elm Street, Ames", ("Ann", "Bo")),
        ("Kelvor, Inc. (CORPORATION; Delaware, USA)", ("Kelvor, Inc.",)),
        ("Kelvor (Europe; Asia)", ("Kelvor (Europe; Asia)",)),
        ("(CL) Kelvor SpA;(AR) Osmarel SA", ("Kelvor SpA", "Osmarel SA")),
        ("Kelvor, rue Haute 8; .", ("Kelvor, rue Haute 8; .",)),
        ("Kelvor; -", ("Kelvor",)),
        ("가나|다라", ("가나", "다라")),
    ],
)  # fmt: skip
def test_owners_are_read_without_what_search_tools_add(cell, owners):
    assert read(table({"owner": cell})).imported[0].owners == owners


def test_a_licence_counts_as_its_status_says():
    rows = "".join(f"{at},A,Registered,Bo,{word}\n" for at, word in enumerate(("Active", "Terminated", "", "Draft"), 7))
    reading = read("Number,Owner,Status,Licensee,License status\n" + rows)
    assert [len(one.licences) for one in reading.imported] == [1, 0, 1]
    assert [one.value for one in reading.refused] == ["Draft"]


def test_entities_of_xml_are_signs():
    (one,) = read(
        table({"mark": "L&apos;OR", "status": "Marque ayant fait l&apos;objet d&apos;un retrait total"})
    ).imported
    assert (one.words, one.state) == ("L'OR", "withdrawn")


@pytest.mark.parametrize("text", ["108/05/04", "108/05/04(46-009)", "民國108年5月4日", "令和元年5月4日", "令和1.5.4"])
def test_a_year_of_an_era_is_read(text):
    assert read(table({"filed": text})).imported[0].filed == date(2019, 5, 4)


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        (("出願番号/登録番号/国際登録番号,区分,出願人/権利者/名義人,ステータス\n"
         "登録699(商願2020-99),09,甲,存続-登録-継続"), ("商願2020-99", "registered", (9,))),
        (("申請案號,商品類別,申請人,無效/撤銷原因(分割註記),案由\n"
         "99001,009、012,甲,廢止註冊,註冊案"), ("99001", "cancelled", (9, 12))),
        ("申請案號,商品類別,申請人,無效/撤銷原因(分割註記),案由\n99001,009,甲,,核駁案", ("99001", "refused", (9,))),
        (("注册号,尼斯分类,持有人,状态\n"
         "99001,35类 广告,甲,LIVE/REGISTRATION/Issued and Active 注册商标"), ("99001", "registered", (35,))),
        ("App. No.,Class(es),Owner,Status,Reg. Date\n99001,9,Ann,Pending,NYA", ("99001", "filed", (9,))),
        ("Number;Goods and Services;Owner;Status\n99001;9, 35;Ann;Filed", ("99001", "filed", (9, 35))),
        ("Number;Goods and Services;Owner;Status\n99001;3 kinds of tea;Ann;Filed", ("99001", "filed", ())),
        ("id,title,assignee,status\nBR-99001234-A2,um processo ou marca ,Ann,Filed", ("BR-99001234-A2", "filed", ())),
    ],
)  # fmt: skip
def test_the_headings_of_search_tools_are_known(text, expected):
    assert [(one.number, one.state, one.classes) for one in read(text).imported] == [expected]


def test_a_us_patent_is_one_with_and_without_its_letter():
    reading = read(table({"number": "US D990002 S"}, {"number": "D990,002"}), "US")
    assert (len(reading.imported), len(reading.duplicates)) == (1, 1)


def test_columns_that_may_hold_something_else_are_noted():
    for owner, notes in (("Kelvor AG, Osmarel Foods", 1), ("Kelvor Foods Co., Ltd.", 0), ("Kelvor, Ann M.", 0)):
        assert sum("is one owner" in note for note in read(table({"owner": owner})).notes) == notes
