"""The 44 commonest events in a register, through the answers, the closing table, the report, CSV and ST.96.

The scenarios are in `everyday_events/`. Their right results are model-labelled.
Each scenario's last step is a query, which only sets the last day.
"""

import json
from datetime import date
from pathlib import Path
from typing import NamedTuple
from xml.etree import ElementTree as ET

import pytest

import ipchain
from ipchain.api.export import table
from ipchain.api.result import reading_of
from ipchain.register_files.reading import read_register
from ipchain.register_files.records import Hints
from ipchain.register_files.st96 import export_st96
from ipchain.rights.office_law.law import build_office_law
from ipchain.scenario.loader import parse

pytestmark = pytest.mark.slow

FOLDER = Path(__file__).with_name("everyday_events")


class Event(NamedTuple):
    """The right result of a scenario.

    `early` has the answer to "is it in force?" on `early_day`, and `states` the registers' states on the last day.
    These, and the `columns` of the table of rights, are one value for all offices, or a value by office.
    """

    early_day: str
    early: str | dict
    states: str | dict
    owner: str = "Alder"
    columns: dict | None = None
    name: str = ""
    licensee: str = ""
    pledgee: str = ""


def by_office(**values):
    return values


LIVE = "registered in-force"
PENDING = "filed examination"
RIGHT_EVERYWHERE = {
    "validation": Event("2028-06-01", "yes", "in-force", columns={"registered": "2028-03-07"}),
    "annual-fee": Event("2029-12-03", "yes", "in-force"),
    "mark-filed": Event("2026-02-09", "not-yet", "filed"),
    "mark-published": Event("2026-06-01", "not-yet", "published", columns={"published": "2026-08-04"}),
    "mark-registered": Event("2026-10-20", "not-yet", "registered", columns={"registered": "2026-11-03"}),
    "patent-filed": Event("2026-02-09", "not-yet", "examination"),
    "patent-published": Event("2027-06-01", "not-yet", "examination", columns={"published": "2027-08-04"}),
    "patent-objection": Event("2028-01-10", "not-yet", "in-force", columns={"registered": "2028-06-06"}),
    "design-kept": Event("2030-06-03", "yes", "registered"),
    "mark-refused": Event("2026-08-03", "not-yet", "refused", columns={"registered": "", "ended": "2026-09-08"}),
    "mark-partly-refused": Event("2026-06-20", "not-yet", "registered", columns={"classes": "9"}),
    "patent-granted": Event("2028-01-10", "not-yet", "in-force", columns={"registered": "2028-03-07"}),
    "design-registered": Event("2026-06-01", "not-yet", "registered", columns={"registered": "2026-09-08"}),
    "sale": Event("2029-01-10", "yes", LIVE, "Birch"),
    "mark-expired": Event("2035-06-01", "yes", "expired"),
    "patent-lapsed": Event(
        "2028-12-01",
        "yes",
        "ceased",
        columns={"ended": by_office(JP="2031-03-08")},
    ),
    "mark-renewed": Event("2035-06-01", "yes", "registered"),
    "new-name": Event("2029-01-10", "yes", LIVE, name="Aspen Holdings"),
    "mark-objection": Event("2027-02-01", by_office(DE="yes", US="not-yet", KR="not-yet", JP="not-yet"), "registered"),
    "patent-withdrawn": Event("2028-01-10", "not-yet", "discontinued", columns={"ended": "2028-09-05"}),
    "national-phase": Event(
        "2029-01-10", "not-yet", by_office(US="examination", EP="examination", JP="in-force", CN="in-force")
    ),
    "employer": Event("2026-06-01", "not-yet", by_office(US="in-force", KR="in-force", EP="examination"), "Birch"),
    "patent-refused": Event("2028-01-10", "not-yet", "discontinued", columns={"ended": "2028-09-05"}),
    "design-lapsed": Event("2026-12-01", "yes", "expired"),
    "madrid": Event("2027-06-01", by_office(EM="yes", JP="not-yet", US="not-yet", GB="not-yet"), "registered"),
    "mark-abandoned": Event("2026-11-02", "not-yet", "withdrawn", columns={"registered": "", "ended": "2027-01-12"}),
    "opposition": Event(
        "2027-02-01",
        by_office(EM="not-yet", CN="not-yet", DE="yes"),
        by_office(EM="refused", CN="registered", DE="cancelled"),
    ),
    "appeal": Event("2027-04-01", "not-yet", LIVE),
    "priority": Event("2027-06-01", "not-yet", by_office(JP="examination", US="in-force", CN="in-force")),
    "mark-withdrawn": Event("2026-03-02", "not-yet", "withdrawn", columns={"registered": "", "ended": "2026-03-17"}),
    "licence": Event("2029-01-10", "yes", LIVE, licensee="Birch"),
    "surrender": Event("2029-01-10", "yes", {"JP": "surrendered", "DE": "ceased", "luna": "surrendered", "EM": LIVE}),
    "patent-expired": Event("2045-12-01", "yes", "ceased", columns={"ended": "2046-02-03"}),
    "release": Event("2029-06-01", "yes", LIVE),
    "opposition-withdrawn": Event("2027-02-01", "not-yet", "registered", columns={"registered": "2027-03-02"}),
    "limitation": Event("2026-06-20", "not-yet", "registered", columns={"classes": "9"}),
    "correction": Event("2029-04-02", "yes", LIVE, "Birch"),
    "non-use": Event("2031-06-02", "yes", "cancelled", columns={"ended": by_office(EM="2032-03-02")}),
    "merger": Event("2028-12-01", "yes", LIVE, "Birch"),
    "restoration": Event("2030-01-10", "yes", "in-force"),
}

RIGHT_BUT_FOR_EFFECT = {"security": Event("2029-01-10", "yes", LIVE, pledgee="Birch")}
"""The registers are right. The effect of a pledge in the United States is not known, and the answer says why."""

NOT_WRITABLE = ("new-address", "new-representative")
OUTSIDE_SCOPE = ("divisional",)

EVENTS_IN_CI = {
    "validation", "annual-fee", "mark-published", "mark-partly-refused", "new-name", "mark-objection", "national-phase",
    "design-lapsed", "madrid", "licence", "opposition-withdrawn", "correction", "non-use", "restoration", "security",
    "employer", "opposition", "patent-refused",
}  # fmt: skip

IN_FORCE_BY_STATE = dict.fromkeys(LIVE.split(), "yes") | dict.fromkeys((*PENDING.split(), "published"), "not-yet")
ST96_END_TAGS = ("RecordEffectiveDate", "NotInForceDate")


def select(values, row):
    """Select the value for a row of the table of rights, by its right or its office. None if there is none."""
    return values.get(row["right"], values.get(row["office"])) if isinstance(values, dict) else values


def run_event(name):
    return ipchain.run(FOLDER / f"{name}.ipchain.yaml")


def read_saved_run(result, folder):
    """Return the closing table of the terminal and the rights of the report, as the run's folder stores them."""
    saved = Path(result.save(folder / "run"))
    summary = json.loads((saved / "summary.json").read_bytes())
    report = json.loads((saved / "data/dossier.json").read_bytes())
    return summary["final_rights"], {history["id"]: history for history in report["rights"]["lives"]}


def read_st96(result):
    """Export the registers. Return by right and office what an import reads, and the document."""
    _, facts = reading_of(result)
    day, extracts, names, _ = facts.law.registers
    laws = {office.code: build_office_law(office.legal) for office in facts.scenario.offices}
    records = {}
    for file in export_st96(extracts, day, names).files:
        office = file.name[:2]
        reading = read_register(((file.name, file.content),), Hints(), laws[office], day, office=office)
        for right in reading.imported:
            records[right.number, office] = (right, ET.fromstring(file.content))
    return records


def test_every_scenario_has_its_result():
    names = sorted((*RIGHT_EVERYWHERE, *RIGHT_BUT_FOR_EFFECT, *NOT_WRITABLE, *OUTSIDE_SCOPE))
    assert names == sorted(file.name.removesuffix(".ipchain.yaml") for file in FOLDER.iterdir())
    assert (len(RIGHT_EVERYWHERE), len(names)) == (40, 44)


@pytest.mark.parametrize(
    "name",
    [
        pytest.param(name, marks=() if name in EVENTS_IN_CI else pytest.mark.broad)
        for name in RIGHT_EVERYWHERE | RIGHT_BUT_FOR_EFFECT
    ],
)
def test_all_outputs_give_the_right_result(name, tmp_path):
    event = (RIGHT_EVERYWHERE | RIGHT_BUT_FOR_EFFECT)[name]
    result = run_event(name)
    assert result.ok
    assert result.request_counts.refused == 0

    closing_table, histories = read_saved_run(result, tmp_path)
    exports = read_st96(result)
    rows = [{key: str(value or "") for key, value in row.items()} for row in table(result, "rights")]
    assert {(row["right"], row["office"]) for row in rows} == exports.keys() != set()
    for row in rows:
        check_report(event, row, histories[row["right"]])
        is_european_record = (name, row["office"]) == ("validation", "EP")
        if is_european_record:
            assert row["state"] == "granted"
            row["state"] = "in-force"  # the stage of its life cycle, as ST.96 gives it
        check_table_row(event, row)
        check_st96(row, *exports[row["right"], row["office"]])
        if is_european_record:
            continue  # the EPO has no territory, so the answers name only the states
        check_answers(event, row, result)
        check_closing_table(event, row, closing_table)


def check_table_row(event, row):
    assert row["state"] in select(event.states, row).split()
    assert row["owners"] == (event.name or event.owner)
    assert bool(row["ended"]) == (row["state"] not in IN_FORCE_BY_STATE)
    for column, values in (event.columns or {}).items():
        assert select(values, row) in {row[column], None}, column


def check_answers(event, row, result):
    right, office = row["right"], row["office"]
    early_status = result.ask("status", right, as_of=date.fromisoformat(event.early_day)).value
    assert early_status[office]["is"] == select(event.early, row)

    status = result.ask("status", right).value[office]
    assert status["is"] == IN_FORCE_BY_STATE.get(row["state"], "no")
    if status["is"] == "yes":
        assert (status["day"], " ".join(map(str, status["classes"]))) == (
            row["expires"],
            row["classes"].replace(";", ""),
        )
    elif status["is"] == "no" and row["registered"]:
        assert status["day"] == row["ended"]

    ownership = result.ask("owner", right).value[right]
    assert ownership["record"] == {event.owner: "1/1"}
    if status["is"] == "yes":
        assert ownership["in_law"][office] == {event.owner: "1/1"}
    assert (event.pledgee in str(ownership["burdens"])) if event.pledgee else not ownership["burdens"]


def check_st96(row, record, document):
    assert record.state == row["state"]
    assert list(record.owners) == [row["owners"]]
    days = [str(day or "") for day in (record.filed, record.published, record.registered)]
    assert days == [row["filed"], row["published"], row["registered"]]
    if row["ended"]:
        assert row["ended"] in [
            element.text for tag in ST96_END_TAGS for element in document.iterfind(f".//{{*}}{tag}")
        ]


def check_report(event, row, history):
    assert {register["office"]: register["at_end"] for register in history["registers"]}[row["office"]] == row["state"]
    assert history["owners"] == [[event.owner, 1, 1]]
    assert history["licensees"] == ([event.licensee] if event.licensee else [])
    assert event.name in history.get("owner_names", {"en": ""})["en"]


def check_closing_table(event, row, closing_table):
    [right] = (right for right in closing_table["rights"] if right["id"] == row["right"])
    [cells] = (cells for cells in right["offices"] if cells["status"]["office"] == row["office"])
    in_force = IN_FORCE_BY_STATE.get(row["state"], "no")
    assert cells["status"]["value"]["en"] == in_force.replace("-", " ")
    assert (event.name or event.owner) in cells["record"]["en"]


def test_the_effect_of_a_pledge_is_known_in_china_and_explained_in_the_united_states():
    result = run_event("security")
    pledges = [step for step in result.scenario.value.steps if step.verb == "pledge"]
    answers = [result.ask("legal_effect", step.id) for step in pledges]

    assert [answer.value for answer in answers] == [{"US": "unknown"}, {"US": "unknown"}, {"CN": "in-effect"}]
    assert all(answer.table.rows[0].citation for answer in answers)


@pytest.mark.parametrize("name", NOT_WRITABLE)
def test_an_event_without_a_key_is_refused_with_the_step_to_write(name):
    scenario, problems = parse((FOLDER / f"{name}.ipchain.yaml").read_text(encoding="utf-8"), name)
    assert scenario is None
    assert all("'correct'" in str(problem) for problem in problems)


def test_a_divisional_is_named_as_not_modelled():
    answer = run_event("divisional").answer
    assert any("divisional" in note.en for note in answer.left_out if note not in answer.minor_notes)
