"""The shipped common model and status table, and what is said about a damaged one."""

import csv
from datetime import date

import pytest

from ipchain.interop.status import CommonStatus
from ipchain.problems import ScenarioError
from ipchain.rights.life_cycles.lifecycle import State
from ipchain.rights.office_law.legal_profile import Confidence, Fact
from ipchain.scenario.data.offices import list_offices_with_file
from ipchain.scenario.data.standards import load_standards, read_common_model, read_status_table
from ipchain.scenario.files import find_shipped_folder

FOLDER = find_shipped_folder("nodes") / "standards"
MODEL = (FOLDER / "common-model.yaml").read_text(encoding="utf-8")
TABLE = (FOLDER / "trademark-status.yaml").read_text(encoding="utf-8")
SOURCES = (find_shipped_folder("nodes") / "sources.csv").read_text(encoding="utf-8")
STANDARDS = load_standards()


def facts():
    for field in STANDARDS.model.values():
        yield from (fact for fact in (field.inid, field.st66, field.st96, *field.held_by.values()) if fact)
    table = STANDARDS.table
    yield table.complete
    for group in (table.words, table.st66, table.raw_states, table.remarks, table.ipas, table.states):
        yield from group.values()
    for rows in table.offices.values():
        yield from rows.values()
    for label in table.labels.values():
        yield from (fact for fact in (label.text, label.meaning, label.state) if fact)


def listed_sources():
    return {row["source"] for row in csv.DictReader(SOURCES.splitlines())}


def problems(read, text):
    with pytest.raises(ScenarioError) as refused:
        read(text.encode(), "XX.yaml")
    return [(problem.code, problem.spot.line) for problem in refused.value.problems]


def test_every_value_says_what_it_rests_on():
    listed = listed_sources()
    found = list(facts())
    assert len(found) > 130
    for fact in found:
        assert isinstance(fact, Fact)
        assert fact.source in listed, fact
        assert date(2000, 1, 1) < fact.as_of <= date(2026, 12, 31)
        assert (fact.source == "General knowledge") <= (fact.confidence is Confidence.UNVERIFIED), fact


def test_every_listed_source_is_used_by_the_offices_or_here():
    offices = [file.read_text(encoding="utf-8") for file in (find_shipped_folder("nodes") / "offices").iterdir()]
    invented = (find_shipped_folder("nodes") / "invented.yaml").read_text(encoding="utf-8")
    editions = (find_shipped_folder("nodes") / "law-editions.csv").read_text(encoding="utf-8")
    named = "".join([MODEL, TABLE, invented, editions, *offices])

    of_the_st3_table = [f"{column} in st3.csv" for column in ("Chinese names", "ST.3 codes", "Seats")]

    assert [source for source in sorted(listed_sources()) if source not in named] == of_the_st3_table


def test_every_field_says_what_it_is_in_both_languages():
    for field in STANDARDS.model.values():
        assert field.meaning["en"].isascii()
        assert any("\u4e00" <= letter <= "\u9fff" for letter in field.meaning["zh"])
    assert len({field.meaning["zh"] for field in STANDARDS.model.values()}) == len(STANDARDS.model)


def test_inid_codes_that_were_read():
    codes = {name: field.inid.value for name, field in STANDARDS.model.items() if field.inid}
    assert codes == {
        "number": "210", "filed_on": "220", "words": "541", "nice_classes": "511", "ipc": "51", "owner": "732",
        "priority": "300", "expires_on": "180", "licence_licensee": "791",
    }  # fmt: skip


def test_the_codes_of_st66_are_seventeen():
    assert sorted(STANDARDS.table.st66) == [f"{number:02d}" for number in range(1, 18)]


def test_the_fourteen_complete_offices_are_known():
    complete = STANDARDS.table.complete.value
    assert len(complete) == len(set(complete)) == 14
    assert set(complete) <= set(list_offices_with_file())


def test_every_state_but_one_has_a_common_word():
    """`ceased` says of a patent that it is over, not how."""
    assert set(STANDARDS.table.states) == set(State) - {State.NONE, State.CEASED}


def test_ipas_has_twenty_statuses():
    ipas = STANDARDS.table.ipas
    count = {word: sum(fact.value is word for fact in ipas.values()) for word in CommonStatus}
    assert [
        count[word]
        for word in (CommonStatus.PENDING, CommonStatus.REGISTERED, CommonStatus.EXPIRED, CommonStatus.ENDED)
    ] == [8, 4, 2, 8]


@pytest.mark.sampled(4)
@pytest.mark.parametrize(
    ("before", "after", "problem"),
    [
        ("raw_states: {value: 6,", "raw_states: {value: six,", "E301"),
        ("filed: {value: Pending,", "filed: {value: Waiting,", "E202"),
        ("  EE:\n", "  ee:\n", "E401"),
        ("    sobrestado: {value: Pending,", "    sobrestato: {value: Pending,", "E201"),
        ("  sobrestado:\n", "  filed:\n", "E202"),
        ("state: {value: opposed,", "state: {value: contested,", "E202"),
        ("value: [EM, RU,", "value: [EUIPO, RU,", "E401"),
        (
            "  in-force: {value: Registered, source: Project survey of offices,",
            "  in-force: {value: Registered,",
            "E203",
        ),
        ("ipas:\n", "software:\n", "E201"),
    ],
)
def test_a_damaged_table_is_refused_with_the_place(before, after, problem):
    assert before in TABLE
    found = problems(read_status_table, TABLE.replace(before, after, 1))
    line = TABLE[: TABLE.index(before)].count("\n") + 1
    assert any(code == problem and abs(at - line) <= 1 for code, at in found), found


@pytest.mark.parametrize(
    ("before", "after", "problem"),
    [
        ("  words:\n", "  wrods:\n", "E201"),
        ("    zh: 原属局\n", "", "E203"),
        ("      EM: {value: yes,", "      EM: {value: maybe,", "E307"),
        ("      EM: {value: yes,", "      em: {value: yes,", "E401"),
        ("inid: {value: 210, source", "inid: {value: 210, sauce", "E201"),
    ],
)
def test_a_damaged_model_is_refused_with_the_place(before, after, problem):
    assert before in MODEL
    found = problems(read_common_model, MODEL.replace(before, after, 1))
    assert problem in {code for code, _ in found}, found
