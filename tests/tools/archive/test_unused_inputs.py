"""An archive holds only what its runs used. Every confidential or ignored input here has a marker."""

import json
import re
import shutil
import zipfile

import pytest

from ipchain.scenario.data.parsed_registers import ParsedRegister
from tests.support.cli.archives import archive_latest_run, reproduce
from tests.support.cli.commands import ipchain, write
from tests.support.scenario.register_files import workbook_with_sheets

pytestmark = pytest.mark.slow

MARKER = re.compile(r"SECRET\w*", re.IGNORECASE)

MARKS = """\
1000,SECRETabove,SECRETabove Ltd,Registered,2018-04-03,2028-04-03
Number,Mark,Owner,Status,Filing date,Expiry date,Internal note,Docket,Agent name,,Next step
1001,NOVA,Aurora Ltd,Registered,2018-04-03,2028-04-03,SECRETignored,SECRETunread,SECRETagent Ltd,SECRETunnamed,wait
1002,SECRETrefused,SECRETowner Ltd,Registered,O'SECRETdate,2028-04-03,,,,,
SECRETremark: call before Friday
"""
HEADER = ("Number", "Mark", "Owner", "Status", "Filing date", "Expiry date")
RECORD = ("2001", "LUNA", "Boreas KK", "Registered", "2018-04-03", "2028-04-03")
HIDDEN_RECORD = ("2002", "SECRETcell", *RECORD[2:])
FILES = {
    "marks.csv": MARKS,
    "other.csv": MARKS.replace("NOVA", "VEGA"),
    "marks.yaml": "# Docket: SECRETmapping\nkind: trade-mark\nignore: [Internal note]\n",
    "us.json": json.dumps({"marks": [dict(zip(HEADER, RECORD, strict=True), memo="confidential SECRETjson")]}),
    "acts.csv": "SECRETtitle\ndate,act,office,right,party,memo\n2026-03-04,filing,GB,sol,Sol Foods,SECRETact\n",
    "delays.csv": "from,to,one_way_ms,host\nGB,JP,90,SECREThost\nGB,US,40,x\nJP,US,70,x\n",
}
BASE = """\
ipchain: 1  # SECRETbase
title: A docket
offices: [GB, JP, US]
calendar: 2026-03-02
duration: 5 s
"""
STORY = """\
ipchain: 1
extends: base.ipchain.yaml  # SECRETcomment
x-note: SECRETnote
network: {profile: measured, delays: delays.csv}
load: [{rate: 1/s, replay: acts.csv}]
holdings:
  GB: {files: marks.csv, mapping: marks.yaml, unreadable: skip}
  JP: {files: book.xlsx, kind: trade-mark}
  US: {files: us.json, kind: trade-mark}
"""
STEPS = """\
steps:
  - register: {right: pump, kind: design, at_office: GB, owner: aurora}
    confidential: {to: [GB], text: SECRETterms}
  - deposit: {at_office: GB, by: aurora, text: SECRETdeposit}
"""
COMPARED = """\
ipchain: 1
extends: base.ipchain.yaml
variants:
  holdings:
    first: {GB: {files: marks.csv, mapping: marks.yaml, unreadable: skip}}
    second: {GB: {files: other.csv, mapping: marks.yaml, unreadable: skip}}
compare: {axes: {holdings: [first, second]}, seeds: 1, metrics: [throughput.mean]}
expect: [{limit: {metric: commit_latency.max, at_most: 1 ms}}]  # SECRETcomment; fails, so that the runs are kept
"""
LATER = """\
ipchain: 1
extends: base.ipchain.yaml
holdings: {GB: {files: marks.csv, mapping: marks.yaml, unreadable: skip, named: [GB-1001]}}
ask: {status: GB-1001, but_for: [calendar=2029-01-01]}
"""


@pytest.fixture
def author(tmp_path):
    write(tmp_path, base=BASE, story=STORY + STEPS, both=COMPARED, later=LATER)
    for name, text in FILES.items():
        (tmp_path / name).write_text(text, encoding="utf-8")
    sheets = {"Marks": (HEADER, RECORD), "SECRETsheet": (HEADER, HIDDEN_RECORD)}
    (tmp_path / "book.xlsx").write_bytes(workbook_with_sheets(sheets, hidden=["SECRETsheet"]))
    return tmp_path


def find_markers(files):
    """Map each file that has markers to them. A workbook is compressed, so it counts as one."""
    markers = {name: set(MARKER.findall(content.decode(errors="replace"))) for name, content in files.items()}
    return {name: found - {"secret"} for name, found in markers.items() if found - {"secret"} or ".xlsx" in name}


@pytest.mark.parametrize(
    ("arguments", "exit_code"),
    [("story", 0), ("both --jobs 1", 1), ("both --where holdings=first --seed 1 --jobs 1", 1), ("later", 0)],
    ids=["run", "comparison", "one-option", "but-for"],
)
def test_an_archive_has_no_unused_input_and_reproduces(author, arguments, exit_code):
    run = ipchain("run", *arguments.split(), cwd=author)
    assert run.code == exit_code, run.all

    assert find_markers(archive_latest_run(author)) == {}
    repeated = reproduce(author)
    assert (repeated.code, "Reproduced" in repeated.out) == (exit_code, True), repeated.all


def test_the_author_still_sees_what_was_skipped(author):
    assert {"SECRETabove", "SECRETdate", "SECRETsheet"} <= set(MARKER.findall(ipchain("run", "story", cwd=author).all))


@pytest.mark.parametrize(
    ("steps", "options", "code"),
    [(STEPS, ["--strict"], "W630"), (STEPS.replace("GB, by", "XX, by"), [], "E40")],
    ids=["strict", "wrong-step"],
)
def test_the_ci_reports_of_a_refused_scenario_quote_no_input(author, steps, options, code):
    write(author, story=STORY + steps)
    run = ipchain("run", "story", *options, "--junit", "junit.xml", "--summary-md", "summary.md", cwd=author)
    reports = {name: (author / name).read_bytes() for name in ("junit.xml", "summary.md")}

    assert (run.code, find_markers(reports)) == (2, {})
    assert all(code.encode() in report for report in reports.values())


def test_an_unpacked_archive_opens_and_is_packed_again(author):
    ipchain("run", "story", cwd=author)
    files = archive_latest_run(author)
    shutil.rmtree(author / "runs")
    with zipfile.ZipFile(author / "a.zip") as archive:
        archive.extractall(author)

    assert archive_latest_run(author) == files
    assert ipchain("export", "runs/story-1", cwd=author).code == 0


def test_a_folder_whose_notes_quote_skipped_rows_is_repeated_before_it_is_archived(author, monkeypatch):
    with monkeypatch.context() as earlier_release:
        earlier_release.setattr(ParsedRegister, "withhold_unread", lambda register: register)
        earlier_release.setattr("ipchain.scenario.data.parsed_registers._DETAILS", re.compile("(?!)"))
        ipchain("run", "story", "--runs", "old", cwd=author)

    refused = ipchain("archive", "old", cwd=author)
    assert (refused.code, "earlier release" in refused.err) == (2, True)
    assert ipchain("run", "old/story-1", cwd=author).code == 0
    assert find_markers(archive_latest_run(author)) == {}
