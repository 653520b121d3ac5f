"""The table `rights` and the ST.96 export give the same days and recordals as the answers."""

import csv
from datetime import date
from typing import NamedTuple
from xml.etree import ElementTree as ET

import pytest

import ipchain
from ipchain.api.export import table
from ipchain.api.result import reading_of
from ipchain.cli.app import main
from ipchain.register_files.reading import read_register
from ipchain.register_files.records import Hints
from ipchain.register_files.st96 import export_st96
from ipchain.rights.office_law.law import build_office_law
from ipchain.scenario.data.law_editions import load_profiles_under
from ipchain.scenario.data.offices import load_profile
from ipchain.simulator.facts.run_facts import RunFacts
from ipchain.simulator.runner import run
from tests.support.report.stored_runs import unpack_stored_runs
from tests.support.rights.register_round_trip import FORMATS, compare_after_export
from tests.support.rights.st96_round_trip import round_trip

pytestmark = pytest.mark.slow


class Exports(NamedTuple):
    result: ipchain.Result
    rows: dict
    documents: dict

    def find_texts(self, office, path):
        steps = "/".join(f"{{*}}{name}" for name in path.split("/"))
        return [element.text for element in self.documents[office].iterfind(f".//{steps}")]


@pytest.fixture
def run_and_export(tmp_path):
    """Run the steps and export the registers. Check that each export can be imported again, without a loss."""

    def run_steps(offices, *steps, settings=""):
        path = tmp_path / "story.ipchain.yaml"
        lines = "".join(f"  - {{at: {step}}}\n" for step in steps)
        path.write_text(
            f"ipchain: 1\noffices: [{offices}]\nconsensus: raft\nparties: [Alder, Birch]\n{settings}\nsteps:\n{lines}"
        )
        result = ipchain.run(path)
        _, facts = reading_of(result)
        day, extracts, names, _ = facts.law.registers
        profiles = {office.code: office.legal for office in facts.scenario.offices}
        laws = {office: build_office_law(profile) for office, profile in profiles.items()}
        files = export_st96(extracts, day, names).files
        # ST.96 marks a priority as partial without its classes, so the import refuses such a record.
        importable = [extract for extract in extracts if "partial-priority" not in extract.remarks]
        _, differences, _ = round_trip(importable, day, names, laws)
        assert differences == []
        for file_format in FORMATS:
            assert list(compare_after_export(importable, day, names, profiles, file_format)) == []

        rows = {row["office"]: row for row in table(result, "rights")}
        return Exports(result, rows, {file.name[:2]: ET.fromstring(file.content) for file in files})

    return run_steps


def file(kind, office, more="", day="2026-02-02", right="nova"):
    mark = ", words: NOVA, nice_classes: [9, 25]" if kind == "trade-mark" else ""
    return f"{day}, register: {{right: {right}, kind: {kind}, at_office: {office}, owner: Alder{mark}{more}}}"


def act(day, verb, office, more=""):
    return f"{day}, {verb}: {{right: nova, at_office: {office}{more}}}"


def revoke(office, ground):
    return (
        act("2032-03-02", "challenge", office, f", by: Birch, ground: {ground}"),
        act("2033-01-11", "decide", office, ", upheld: yes"),
    )


# The office, the steps, the day of the end in law, and the day from which the register shows it.
ENDS = {
    "patent lapsed": (
        "JP",
        (file("patent", "JP", ", fees: played"), act("2028-03-07", "grant", "JP"), act("2033-06-01", "query", "JP")),
        "2031-03-08",
        "2031-09-09",
    ),
    "patent invalid": (
        "DE",
        (file("patent", "DE"), act("2028-03-07", "grant", "DE"), *revoke("DE", "invalidity")),
        "2026-02-02",
        "2033-01-11",
    ),
    "patent expired": (
        "DE",
        (file("patent", "DE"), act("2028-03-07", "grant", "DE"), act("2047-01-07", "query", "DE")),
        "2046-02-03",
        "2046-02-03",
    ),
    "patent refused": ("EP", (file("patent", "EP"), act("2028-03-07", "refuse", "EP")), "2028-03-07", "2028-03-07"),
    "mark unused": ("EM", (file("trade-mark", "EM"), *revoke("EM", "non-use")), "2032-03-02", "2033-01-11"),
    "mark invalid": ("EM", (file("trade-mark", "EM"), *revoke("EM", "invalidity")), "2026-02-02", "2033-01-11"),
    "mark expired": ("EM", (file("trade-mark", "EM"), act("2037-01-07", "query", "EM")), "2036-02-03", "2036-08-05"),
    "mark surrendered": (
        "EM",
        (file("trade-mark", "EM"), act("2028-03-07", "surrender", "EM")),
        "2028-03-07",
        "2028-03-07",
    ),
    "design expired": ("EM", (file("design", "EM"), act("2032-01-07", "query", "EM")), "2031-02-03", "2031-08-05"),
    "design invalid": (
        "EM",
        (file("design", "EM"), act("2031-01-07", "renew", "EM"), *revoke("EM", "invalidity")),
        "2026-02-02",
        "2033-01-11",
    ),
}


@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("name", ENDS)
def test_an_ended_right_has_the_day_of_the_answer_beside_its_status_date(run_and_export, name):
    office, steps, ended, since = ENDS[name]
    date_of_effect, status_date = {
        "patent": ("NotInForceDate", "EventDate"),
        "mark": ("BasicRecord/RecordEffectiveDate", "MarkCurrentStatusDate"),
        "design": ("DesignBasicRecord/RecordEffectiveDate", "DesignCurrentStatusDate"),
    }[name.split()[0]]

    exports = run_and_export(office, *steps)

    assert exports.result.ask("status", "nova").value[office]["day"] == ended
    assert (exports.rows[office]["ended"], exports.rows[office]["since"]) == (ended, since)
    assert exports.find_texts(office, date_of_effect) == [ended]
    assert since in exports.find_texts(office, status_date)


def test_a_mark_in_its_grace_period_has_not_ended(run_and_export):
    exports = run_and_export("EM", file("trade-mark", "EM"), act("2036-03-04", "query", "EM"))

    assert (exports.rows["EM"]["state"], exports.rows["EM"]["ended"]) == ("in-grace", None)
    assert exports.find_texts("EM", "BasicRecord") == []


@pytest.mark.parametrize(
    ("kind", "office", "status"), [("trade-mark", "EM", b"Registration surrendered"), ("design", "EM", b"Cancelled")]
)
def test_an_import_doubts_the_record_of_an_end_only_if_the_status_is_live(tmp_path, kind, office, status):
    path = tmp_path / "story.ipchain.yaml"
    steps = f"[{{at: {file(kind, office)}}}, {{at: {act('2028-03-07', 'surrender', office)}}}]"
    path.write_text(f"ipchain: 1\noffices: [{office}]\nconsensus: raft\nparties: [Alder]\nsteps: {steps}\n")
    scenario = ipchain.load(path).value
    day, extracts, names, _ = RunFacts(run(scenario)).law.registers
    ((name, ended, _),) = export_st96(extracts, day, names).files
    law = build_office_law(load_profiles_under(scenario.law, [office])[office])

    def is_doubted(content):
        notes = read_register(((name, content),), Hints(), law, date(2028, 6, 1), office=office).notes
        return any("not understood: an entry 'Renunciation'" in note for note in notes)

    assert not is_doubted(ended)
    assert is_doubted(ended.replace(status, b"Registered"))


@pytest.mark.sampled_in_ci(2, "trade-mark-KE")
@pytest.mark.parametrize(
    ("kind", "office"),
    [
        ("patent", "EP"),
        ("utility-model", "DE"),
        ("design", "EM"),
        ("trade-mark", "EM"),
        ("trade-mark", "JP"),
        ("trade-mark", "KE"),
    ],
)
def test_the_day_of_publication_is_exported(run_and_export, kind, office):
    exports = run_and_export(
        office, file(kind, office), act("2027-08-04", "advertise", office), act("2028-03-07", "query", office)
    )

    assert exports.rows[office]["published"] == "2027-08-04"
    assert exports.find_texts(office, "PublicationDate") == ["2027-08-04"]


def export_stored_rights(name, folder):
    assert main(["export", str(unpack_stored_runs(folder, name) / name), "--out", str(folder / "tables")]) == 0
    with (folder / "tables/rights.csv").open(encoding="utf-8") as rows:
        return {row["office"]: row for row in csv.DictReader(rows)}


def test_a_closed_edition_keeps_no_day_of_a_patents_publication(tmp_path):
    assert export_stored_rights("published-2027-06", tmp_path)["EP"]["published"] == ""


@pytest.mark.parametrize(("name", "unrecorded"), [("origin-2027-02", ["JP", "US"]), ("wipo-2027-02", ["FR"])])
def test_only_wipos_recordal_counted_under_an_older_edition(name, unrecorded, tmp_path):
    rows = export_stored_rights(name, tmp_path)
    assert sorted(office for office, row in rows.items() if row["unrecorded"] == "yes") == unrecorded


def extend(origin, more="", day="2026-07-20"):
    return act(day, "extend", origin, f", to: [JP, US]{more}")


def sell(office, more="", day="2030-03-05"):
    return act(day, "assign", office, f", from: Alder, to: Birch{more}")


CLAIM = ", claims_priority: yes"
# The steps, and the filing whose priority the designation of Japan has.
PRIORITIES = {
    "madrid": ((file("trade-mark", "FR", ", number: '4711'"), extend("FR", CLAIM)), "FR 4711"),
    "madrid, sold": ((file("trade-mark", "FR"), extend("FR", CLAIM), sell("IB", ", territory: [JP]")), "FR nova"),
    "madrid, no claim": ((file("trade-mark", "FR"), extend("FR")), ""),
    "madrid, late claim": ((file("trade-mark", "FR"), extend("FR", CLAIM, "2026-09-08")), ""),
    "madrid, second filing": (
        (
            file("trade-mark", "GB", right="first"),
            file("trade-mark", "FR", ", priority_of: first", "2026-03-03"),
            extend("FR", CLAIM),
        ),
        "GB first",
    ),
    "hague": ((file("design", "FR"), extend("FR", CLAIM)), "FR nova"),
    "pct": (
        (file("patent", "GB", right="first"), file("patent", "FR", ", priority_of: first", "2026-03-03"), extend("FR")),
        "GB first",
    ),
    "pct, first filing": ((file("patent", "FR"), extend("FR")), ""),
}


@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("name", PRIORITIES)
def test_a_designation_has_the_priority_of_the_answer(run_and_export, name):
    steps, first_filing = PRIORITIES[name]

    exports = run_and_export("IB, FR, GB, JP, US", *steps)

    row = exports.rows["JP"]
    assert (row["priority_date"] or row["filed"]) == exports.result.ask("priority_date", "nova", at_office="JP").value[
        "day"
    ]
    assert (row["priority"], row["priority_date"]) == (first_filing, "2026-02-02" if first_filing else None)
    path = "PriorityApplicationIdentification/FilingDate" if "pct" in name else "PriorityApplicationFilingDate"
    assert exports.find_texts("JP", path) == (["2026-02-02"] if first_filing else [])
    assert exports.find_texts("JP", "PriorityPartialIndicator") == []


def test_a_designation_with_an_added_class_has_a_partial_priority(run_and_export):
    first_filing = file("trade-mark", "GB", right="first").replace("[9, 25]", "[9]")
    second_filing = file("trade-mark", "FR", ", priority_of: first", "2026-03-03")

    exports = run_and_export("IB, FR, GB, JP, US", first_filing, second_filing, extend("FR", CLAIM))

    assert exports.find_texts("JP", "PriorityPartialIndicator") == ["true"]
    law = build_office_law(load_profile("JP").legal)
    file_of_japan = ("JP-trade-mark.xml", ET.tostring(exports.documents["JP"]))
    reading = read_register((file_of_japan,), Hints(), law, date(2027, 1, 1), office="JP")
    assert [refusal.field for refusal in reading.refused] == ["limitation"]


def list_unrecorded(exports):
    return sorted({row["office"] for row in table(exports.result, "rights") if row["unrecorded"]})


@pytest.mark.sampled_in_ci(4)
@pytest.mark.parametrize("registers", ["one-title", "cross-checked", "separate"])
@pytest.mark.parametrize(
    ("kind", "scope"),
    [
        ("trade-mark", ", territory: [JP]"),
        ("trade-mark", ", territory: [JP, US], part_of: [9]"),
        ("design", ", territory: [JP]"),
    ],
)
def test_a_sale_that_wipo_recorded_is_recorded_at_the_designated_offices(run_and_export, registers, scope, kind):
    exports = run_and_export(
        "IB, FR, JP, US", file(kind, "FR"), extend("FR"), sell("IB", scope), settings=f"registers: {registers}"
    )

    assert "Birch" in {row["owners"] for row in table(exports.result, "rights") if row["office"] == "JP"}
    assert list_unrecorded(exports) == []


@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize(
    ("offices", "steps", "unrecorded"),
    [
        ("IB, FR, JP, US", (sell("IB"),), ["FR"]),
        ("IB, FR, JP, US", (sell("FR"),), ["JP", "US"]),
        ("IB, FR, JP, US", (sell("FR"), act("2030-04-02", "record", "IB")), []),
        ("FR, JP, US", (sell("FR"),), ["JP", "US"]),
    ],
    ids=["basic mark", "at the origin", "then at WIPO", "without WIPO"],
)
def test_only_wipos_recordal_counts_and_only_for_designations(run_and_export, offices, steps, unrecorded):
    exports = run_and_export(offices, file("trade-mark", "FR"), extend("FR"), *steps)

    assert list_unrecorded(exports) == unrecorded
