"""The ledger gets what the preview shows, and an export reads back as the same register."""

from datetime import date, timedelta

import pytest
from msgspec.structs import replace

from ipchain.cli.offices import node_import
from ipchain.errors import EncodingError
from ipchain.foundation.encoding import encode
from ipchain.register_files import st96, xml_records
from ipchain.register_files.reading import read_register
from ipchain.register_files.records import Hints
from ipchain.report import verification
from ipchain.rights.actions import (
    Challenge,
    Grant,
    HeldLicence,
    Holding,
    Import,
    Restore,
    Surrender,
    decode_action,
    encode_action,
    request_bytes,
)
from ipchain.rights.office_law.clauses import NEWEST_EDITION
from ipchain.rights.office_law.law import build_office_laws
from ipchain.rights.prosecution import importing
from ipchain.rights.records.status import find_status
from ipchain.scenario.completing import holdings, imported_names
from ipchain.scenario.data.law_editions import load_profiles_under
from tests.campaigns.export_import import simulate
from tests.support.cli.commands import ipchain as command
from tests.support.rights.register_round_trip import (
    FORMATS,
    OFFICES,
    TODAY,
    compare_after_export,
    compare_with_preview,
    draw_tables,
    import_by_node,
    import_by_scenario,
    open_ledger,
    read_table,
)
from tests.support.rights.rights_harness import filing, licence, sale

HEADER = "number,kind,words,owner,status,filed,registered,expires,territory,licences\n"
MARK = "1001,trade-mark,AURORA,Aurora AG,registered,2019-03-14,2019-09-02,2029-03-14,{},Cirrus Ltd (exclusive; {})\n"
CONTINUATION = "16123456,patent,Pump,Aurora Inc.,in-force,2018-09-06,2020-02-04,2031-05-10,,\n"


def build_tables(offices, row):
    """The first office has this row. The others have a design, because a table cannot be empty."""
    rows = (row, *["1,design,Cup,Ann,filed,2026-01-05,,,,\n"] * len(offices))
    return {office: (HEADER + row).encode() for office, row in zip(offices, rows, strict=False)}


@pytest.mark.parametrize(
    ("offices", "territory", "named", "covered"),
    [
        (("EM", "DE"), "", "DE", ("EM",)),
        (("EM",), "", "PL US", ("EM",)),
        (("IB", "EM"), "EM", "DE", ("EM",)),
        (("IB", "DE", "EM"), "DE EM", "DE", ("DE",)),
        (("IB", "DE"), "DE FR", "FR", ("IB",)),
        (("BX",), "", "NL", ("BX",)),
        (("OA",), "", "CM SN", ("OA",)),
    ],
)
def test_a_licence_for_some_states_keeps_them(tmp_path, offices, territory, named, covered):
    tables = build_tables(offices, MARK.format(territory, f"territory {named}"))
    extracts, _ = import_by_node(tmp_path, tables, NEWEST_EDITION)
    ((entered, _),) = extracts[0].licences
    assert (entered.named_territory, entered.territory) == (tuple(named.split()), covered)


@pytest.mark.parametrize(("office", "law"), [("FR", NEWEST_EDITION), ("EM", "2027-05")])
def test_a_licence_that_cannot_be_entered_is_named(tmp_path, office, law):
    extracts, warnings = import_by_node(tmp_path, build_tables([office], MARK.format("", "territory DE")), law)
    assert not extracts[0].licences
    assert f"{office}-1001 (Cirrus Ltd, DE)" in warnings


@pytest.mark.parametrize(("law", "state"), [("2027-05", "DE"), (NEWEST_EDITION, "US")])
def test_the_ledger_refuses_a_licence_that_reaches_no_part_under_its_law(law, state):
    terms = HeldLicence("cirrus", True, 0, 0, (state,))
    holding = Holding("EM-1", "trade-mark", "1", "registered", ("ann",), "M", (9,), 0, 0, 0, 0, (), (terms,))
    harness = open_ledger(load_profiles_under(law, ("EM", "DE")), TODAY)
    assert harness.refused("EM", Import((holding,))) == "territory-outside-right"


@pytest.mark.parametrize(("law", "published_on"), [("2027-05", None), (NEWEST_EDITION, date(2019, 5, 2))])
def test_a_registered_mark_keeps_its_publication_or_a_warning_names_it(tmp_path, law, published_on):
    table = b"number,kind,owner,status,filed,published\n7,trade-mark,Ann,registered,2019-03-14,2019-05-02\n"
    (extract,), warnings = import_by_node(tmp_path, {"EM": table}, law)
    assert extract.published_on == published_on
    assert ("EM-7 (2019-05-02)" in warnings) == (published_on is None)


def test_a_patent_claims_the_priority_of_the_patent_with_that_number_and_not_of_the_mark(tmp_path):
    header = "number,kind,owner,status,filed,priorities\n"
    tables = {
        "DE": f"{header}7.1,trade-mark,Ann,filed,2025-01-06,\n7/1,patent,Ann,filed,2025-03-03,\n".encode(),
        "US": f"{header}9,patent,Ann,filed,2025-09-01,7/1 (office DE; filed 2025-03-03)\n".encode(),
    }
    extracts, _ = import_by_node(tmp_path, tables, NEWEST_EDITION)
    assert extracts[-1].priority.number == "7/1"


@pytest.mark.slow
def test_an_imported_licence_for_one_state_binds_later_steps_there_only(tmp_path):
    (tmp_path / "marks.csv").write_text(HEADER + MARK.format("", "territory DE"))
    (tmp_path / "x.ipchain.yaml").write_text(
        """ipchain: 1
offices: [EM, DE, FR]
consensus: raft
calendar: 2026-03-02
parties: {cirrus: {name: Cirrus Ltd}, aurora: {name: Aurora AG}, bob: {name: Bob}, cy: {name: Cy}}
holdings:
  EM: {files: marks.csv, mapping: plain}
steps:
  - license: {right: EM-1001, at_office: EM, from: aurora, to: bob, territory: [FR], exclusive: yes}
  - license: {right: EM-1001, at_office: EM, from: aurora, to: cy, territory: [DE], exclusive: yes}
expect:
  - at_end: {right: EM-1001, licensees: [cirrus, bob, cy]}
"""
    )
    result = command("run", "x.ipchain.yaml", "--strict", cwd=tmp_path)
    assert result.code == 0, result
    (extract,), *_ = simulate(tmp_path / "x.ipchain.yaml")
    assert [entered.conflicting_numbers for entered, _ in extract.licences] == [(), (), (1,)]


def read_export(extracts, office, profiles, on=TODAY):
    files = [(file.name, file.content) for file in st96.export_st96(extracts, on, {}).files]
    return read_register(files, Hints(), build_office_laws(profiles)[office], on, office=office)


def test_the_expiry_of_a_continuation_is_read_back_as_an_expiry(tmp_path):
    extracts, _ = import_by_node(tmp_path, build_tables(["US"], CONTINUATION), NEWEST_EDITION)
    (patent,) = read_export(extracts, "US", load_profiles_under(NEWEST_EDITION, ["US"])).imported
    assert (patent.expires, patent.fee_due) == (date(2031, 5, 10), None)


@pytest.fixture
def equal_numbers():
    """Two designs and a mark with one number. Only the French design is licensed."""
    harness = open_ledger(load_profiles_under(NEWEST_EDITION, ("DE", "FR")), TODAY)
    harness.must("DE", filing("chair", "ann", "design", (), "70001"))
    harness.must("FR", filing("lamp", "cy", "design", (), "70001"))
    harness.must("FR", filing("nova", "cy", number="70001"))
    harness.today = date(2027, 3, 2)
    harness.must("FR", licence("cy", "bob", ("FR",), exclusive=True, right="lamp"))
    return harness


@pytest.mark.parametrize(
    ("office", "licensees"), [("DE", {"design": []}), ("FR", {"design": ["bob"], "trade-mark": []})]
)
def test_a_design_keeps_its_licence_beside_other_rights_with_its_number(equal_numbers, office, licensees):
    day, profiles = equal_numbers.today, equal_numbers.profiles
    extracts = equal_numbers.registers.build_extracts(profiles, day)
    rights = read_export(extracts, office, profiles, day).imported
    assert {right.kind: [entered.licensee for entered in right.licences] for right in rights} == licensees


def test_a_recordal_in_a_file_of_its_own_is_not_given_to_one_of_two_offices(equal_numbers):
    day, profiles = equal_numbers.today, equal_numbers.profiles
    german, french, _ = st96.export_st96(equal_numbers.registers.build_extracts(profiles, day), day, {}).files
    head, designs, recordals = french.content.split(b"<dgn:DesignTransactionBody")
    files = (
        ("DE.xml", german.content),
        ("FR.xml", head + b"<dgn:DesignTransactionBody" + designs + b"</dgn:DesignTransaction>"),
        ("recordals.xml", head + b"<dgn:DesignTransactionBody" + recordals),
    )
    reading = read_register(files, Hints(), build_office_laws(profiles)["DE"], day, office="DE")
    assert not reading.imported[0].licences
    assert any("'70001', a number that several offices have" in note for note in reading.notes)


@pytest.mark.parametrize("registers", ["one-title", "separate"])
def test_both_rights_of_a_partial_sale_are_read_back(registers):
    profiles = {"DE": replace(load_profiles_under(NEWEST_EDITION, ["DE"])["DE"], registers=registers)}
    harness = open_ledger(profiles, TODAY)
    harness.must("DE", filing(number="70001"))
    harness.must("DE", licence("aurora", "bob", ("DE",), goods=(29, 30)))
    harness.must("DE", sale("aurora", "cy", goods=(30,)))
    extracts = list(harness.registers.build_extracts(profiles, TODAY))
    assert len(extracts) == 2
    assert list(compare_after_export(extracts, TODAY, {}, profiles, "st96")) == []


def test_two_offices_may_give_one_key_to_different_applicants():
    def build_file(office, name):
        return f"{office}.xml", (
            f'<Transaction xmlns="http://www.wipo.int/standards/XMLSchema/trademarks"><TradeMark>'
            f"<RegistrationOfficeCode>{office}</RegistrationOfficeCode><ApplicationNumber>7</ApplicationNumber>"
            "<MarkCurrentStatusCode>Registered</MarkCurrentStatusCode>"
            "<ApplicantKey><Identifier>1</Identifier></ApplicantKey></TradeMark>"
            f"<Applicant><ApplicantIdentifier>1</ApplicantIdentifier><Name>{name}</Name></Applicant></Transaction>"
        ).encode()

    law = build_office_laws(load_profiles_under(NEWEST_EDITION, ["DE"]))["DE"]
    reading = read_register((build_file("DE", "Ann"), build_file("FR", "Cy")), Hints(), law, TODAY, office="DE")
    assert [right.owners for right in reading.imported] == [("Ann",)]


def file_and_wait(office, kind, until, *acts):
    """A ledger on the day `until`, with one right that was filed in 2012 and had these acts in 2014."""
    harness = open_ledger(load_profiles_under(NEWEST_EDITION, [office]), date(2012, 2, 29))
    harness.must(office, filing("nova", "ann", kind, (9,) * (kind == "trade-mark"), "7"))
    harness.today = date(2014, 5, 6)
    for act in acts:
        harness.must(office, act)
    harness.today = until
    return harness


def copy_by_st96(harness, office):
    day, profiles = harness.today, harness.profiles
    (record,) = read_export(harness.registers.build_extracts(profiles, day), office, profiles, day).imported
    copy = open_ledger(profiles, day)
    copy.must(office, Import((imported_names.build_holding(record, "nova", str),)))
    return copy


def list_later_statuses(harness, office):
    right = harness.registers.right("nova")
    days = (harness.today + timedelta(days) for days in (0, 200, 4000))
    return [replace(find_status(right, right.find_part(office, day)), last_day_to_oppose=None) for day in days]


@pytest.mark.parametrize(
    ("office", "kind", "day", "acts", "reason"),
    [
        ("EM", "trade-mark", date(2022, 5, 2), (), "nothing-to-restore"),  # in grace
        ("DE", "trade-mark", date(2023, 6, 1), (), ""),
        ("DE", "trade-mark", date(2023, 10, 2), (), "restoration-too-late"),
        ("DE", "design", date(2018, 6, 1), (), ""),
        ("DE", "patent", date(2015, 6, 1), (Grant("nova"), Surrender("nova", "ann")), "nothing-to-restore"),
        ("DE", "patent", date(2032, 6, 1), (Grant("nova"),), "nothing-to-restore"),
    ],
)
def test_an_exported_right_has_the_same_later_fate(office, kind, day, acts, reason):
    original = file_and_wait(office, kind, day, *acts)
    copy = copy_by_st96(original, office)
    assert list_later_statuses(copy, office) == list_later_statuses(original, office)
    assert [ledger.do(office, Restore("nova")).reason for ledger in (original, copy)] == [reason, reason]
    assert list_later_statuses(copy, office) == list_later_statuses(original, office)


def test_a_challenged_mark_keeps_the_day_of_the_challenge_and_is_not_taken_for_opposed():
    original = file_and_wait("EM", "trade-mark", TODAY.replace(year=2015), Challenge("nova", "cy", "invalidity", ()))
    (extract,) = copy_by_st96(original, "EM").registers.build_extracts(["EM"], original.today)
    assert (extract.registered_on, extract.state_since, extract.challenges) == (date(2012, 5, 30), date(2014, 5, 6), ())


@pytest.mark.parametrize(("law", "since"), [("2027-05", date(2019, 3, 14)), (NEWEST_EDITION, date(2020, 1, 6))])
def test_the_date_of_a_status_is_entered_or_a_warning_names_it(tmp_path, law, since):
    table = b"number,kind,owner,status,filed,state_since\n7,trade-mark,Ann,opposed,2019-03-14,2020-01-06\n"
    (extract,), warnings = import_by_node(tmp_path, {"EM": table}, law)
    assert extract.state_since == since
    assert ("EM-7 (2020-01-06)" in warnings) == (law != NEWEST_EDITION)


def test_the_term_of_a_mark_in_grace_ended_before_that_state_began(tmp_path):
    table = b"number,kind,owner,status,filed,state_since\n7,trade-mark,Ann,in-grace,2016-01-05,2026-01-06\n"
    (extract,), _ = import_by_node(tmp_path, {"EM": table}, NEWEST_EDITION)
    assert (extract.state, extract.last_day) == ("in-grace", date(2026, 1, 5))


@pytest.mark.parametrize(("kind", "state"), [("trade-mark", "cancelled"), ("patent", "ceased")])
def test_a_late_date_of_a_status_does_not_prolong_a_right(tmp_path, kind, state):
    header = "number,kind,owner,status,filed,registered,expires,state_since\n"
    row = f"7,{kind},Ann,{state},2002-01-07,2004-01-07,2022-01-07,2025-06-02\n"
    (extract,), _ = import_by_node(tmp_path, {"DE": (header + row).encode()}, NEWEST_EDITION)
    assert extract.state_since == date(2022, 1, 8)


@pytest.mark.parametrize("text", [b"2099-01-01", b"1999-01-01", b"soon"])
def test_an_impossible_date_of_a_status_is_named_and_the_mark_is_kept(text):
    harness = file_and_wait("EM", "trade-mark", date(2015, 3, 2))
    (file,) = st96.export_st96(harness.registers.build_extracts(["EM"], harness.today), harness.today, {}).files
    content = file.content.replace(b"StatusDate>2012-05-30", b"StatusDate>" + text)
    law = build_office_laws(harness.profiles)["EM"]
    reading = read_register([(file.name, content)], Hints(), law, harness.today, office="EM")
    assert reading.imported[0].state_since is None
    assert any(note.startswith("left out") for note in reading.notes)


def test_a_certificate_shows_the_date_of_a_status_as_a_date():
    holding = Holding("EM-1", "design", "1", "filed", ("ann",), "", (), 0, 0, 0, 0, (), (), TODAY.toordinal())
    assert verification._collect_fields(holding)["state_since"] == TODAY


def test_an_import_without_the_date_of_a_status_has_its_released_bytes():
    fields = ("EM-1", "trade-mark", "1", "registered", ("ann",), "M", (9,), 0, 0, 0, 0, (), ())
    released = encode((85, (fields,)))
    verb, payload = encode_action(Import((Holding(*fields),)))
    assert payload == released
    assert request_bytes(decode_action(verb, released)) == len(encode((85, (fields,), ())))
    with pytest.raises(EncodingError):
        decode_action(verb, encode((85, ((*fields, 0),))))


@pytest.mark.slow
def test_an_imported_mark_is_restored_within_a_year_of_the_end_of_its_grace_period(tmp_path):
    (tmp_path / "marks.csv").write_text(
        "number,kind,owner,status,filed,expires\n7,trade-mark,Ann,expired,2014-12-05,2024-12-05\n"
    )
    (tmp_path / "x.ipchain.yaml").write_text(
        """ipchain: 1
offices: [EM, DE]
consensus: raft
calendar: 2026-03-02
holdings:
  DE: {files: marks.csv, mapping: plain}
steps:
  - restore: {right: DE-7, at_office: DE}
expect:
  - at_end: {right: DE-7, status: registered}
"""
    )
    result = command("run", "x.ipchain.yaml", cwd=tmp_path)
    assert result.code == 0, result


# ---- properties ---------------------------------------------------------------------------------


def find_preview_differences(folder, seed, import_tables):
    profiles = load_profiles_under(NEWEST_EDITION, OFFICES)
    tables = draw_tables(seed, profiles)
    extracts, warnings = import_tables(folder, tables, NEWEST_EDITION)
    differences = []
    for office, law in build_office_laws(profiles).items():
        reading = read_table(tables[office], law)
        differences += [*reading.refused, *compare_with_preview(office, reading.imported, extracts, warnings)]
    return differences


def find_export_differences(folder, seed, file_format):
    profiles = load_profiles_under(NEWEST_EDITION, OFFICES)
    extracts, _ = import_by_node(folder, draw_tables(seed, profiles), NEWEST_EDITION)
    return list(compare_after_export(extracts, TODAY, {}, profiles, file_format))


@pytest.mark.slow
@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize(("import_tables", "seeds"), [(import_by_node, 6), (import_by_scenario, 2)])
def test_the_ledger_has_what_the_preview_shows_or_a_warning_names_it(tmp_path, import_tables, seeds):
    for seed in range(seeds):
        assert find_preview_differences(tmp_path, seed, import_tables) == [], seed


@pytest.mark.slow
@pytest.mark.parametrize("file_format", FORMATS)
def test_drawn_registers_are_the_same_after_export_and_import(tmp_path, file_format):
    assert find_export_differences(tmp_path, 0, file_format) == []


@pytest.mark.slow
@pytest.mark.parametrize(
    "name",
    [
        "em-licence-for-one-state",
        "hague-never-renewed",
        "madrid-one-renewal",
        "partial-assignment",
        "us-royalty-after-expiry",
        "tour",
    ],
)
def test_a_sample_of_shipped_registers_is_the_same_after_export_and_import(name):
    registers = simulate(name)
    assert registers[0]
    assert [line for file_format in FORMATS for line in compare_after_export(*registers, file_format)] == []


def drop_states_silently(monkeypatch):
    find = importing.find_covered_parts
    monkeypatch.setattr(imported_names, "find_covered_parts", lambda *arguments: find(*arguments[:3], {}) - {"EM"})
    for module in (holdings, node_import):
        monkeypatch.setattr(module, "describe_omissions", lambda *_: [])


def widen_licences(monkeypatch):
    build = importing._build_licence
    monkeypatch.setattr(importing, "_build_licence", lambda *given: replace(build(*given), contract_territory=()))


def drop_pledges(monkeypatch):
    add = importing._add_particulars
    monkeypatch.setattr(importing, "_add_particulars", lambda *given: add(*given).with_items(interests=()))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("plant", "import_tables", "field"),
    [
        (drop_states_silently, import_by_node, "licences"),
        (drop_states_silently, import_by_scenario, "licences"),
        (widen_licences, import_by_node, "licences"),
        (drop_pledges, import_by_node, "pledges"),
    ],
)
def test_a_planted_loss_on_the_way_to_the_ledger_is_found(tmp_path, monkeypatch, plant, import_tables, field):
    plant(monkeypatch)
    assert any(line.endswith(field) for line in find_preview_differences(tmp_path, 0, import_tables))


def omit_element(tag):
    def plant(monkeypatch):
        leaf = st96._leaf
        monkeypatch.setattr(st96, "_leaf", lambda name, value: "" if name == tag else leaf(name, value))

    return plant


def match_by_number_alone(monkeypatch):
    def match(reader):
        numbers = [row.fields["number"] for row in reader._sheet.rows]
        recordals_by_row = {}
        for recordal in reader._recordals:
            recordals_by_row.setdefault(numbers.index(recordal.number), []).append(recordal.node)
        return recordals_by_row

    monkeypatch.setattr(xml_records.XmlReader, "_match_recordals", match)


@pytest.mark.slow
@pytest.mark.sampled_in_ci(5)
@pytest.mark.parametrize(
    ("plant", "field"),
    [
        (omit_element("com:ExpiryDate"), "end"),
        (omit_element("com:PublicationDate"), "published"),
        (omit_element("tmk:MarkCurrentStatusDate"), "since"),
        (omit_element("com:LicenceIdentifier"), "pledges"),
        (match_by_number_alone, "licences"),
    ],
)
def test_a_planted_loss_between_export_and_import_is_found(tmp_path, monkeypatch, plant, field):
    plant(monkeypatch)
    assert any(f": {field} " in line for line in find_export_differences(tmp_path, 0, "st96"))
