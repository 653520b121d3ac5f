"""A run that passes shows what it found: the values of its limits, and who holds its rights."""

import json
import re

import pytest

from tests.support.cli.commands import ipchain, write

pytestmark = pytest.mark.slow

LIMITS = """\
ipchain: 1
offices: [EM, GB, JP]
load: {rate: 1/s, until: 5 s}
duration: 9 s
expect:
  - {id: upper, limit: {metric: commit_latency, stat: mean, below: 5 s}}
  - {id: lower, limit: {metric: commit_latency, stat: mean, above: 1 ms}}
"""
HEAD = 'ipchain: 1\noffices: [EM, GB, JP]\nparties: {Ann: {}, Bob: {name: "[red]B*b <b>"}, Cy: {}}\n'
MARK = """\
steps:
  - register: {right: nova, kind: trade-mark, at_office: EM, owner: Ann, classes: [9, 25]}
  - extend: {right: nova, at_office: EM, to: [GB, JP]}
  - jump: 2 years
"""
BOB = "[red]B*b <b>"


def run_file(folder, text, *options):
    write(folder, it=text)
    return ipchain("run", "it.ipchain.yaml", "--jobs", "1", *options, cwd=folder)


def read_summary(folder, name):
    return json.loads((folder / "runs" / name / "summary.json").read_text())


def read_mean_latency(summary):
    return next(check["values"]["observed"]["en"] for check in summary["checks"] if check["id"] == "upper")


def read_rights(output):
    """Read the table of rights as rows of cells. A line without an office continues the row above it."""
    heading, *lines = output.partition("\nRights on ")[2].partition("\n\n")[0].splitlines()[1:]
    starts = [match.start() for match in re.finditer(r"(?<=  )\S", heading)]
    rows = []
    for line in lines:
        cells = [line[start:end].strip() for start, end in zip(starts, [*starts[1:], None], strict=True)]
        if cells[0] or cells[1]:
            rows.append(cells)
        else:
            rows[-1] = [f"{above} {cell}".strip() for above, cell in zip(rows[-1], cells, strict=True)]
    return [(right, office, status.partition(" · ")[0], *owners) for right, office, status, *owners in rows]


def test_a_limit_that_holds_prints_its_value_beside_its_bound(tmp_path):
    done = run_file(tmp_path, LIMITS)
    observed = read_mean_latency(read_summary(tmp_path, "it-1"))

    assert re.search(rf"limit met  upper.*\n +expected  below 5 s\n +observed  {re.escape(observed)}\n", done.out)
    assert done.out.count("  HOLDS ") == 1  # scripts take it for the verdict
    assert f"| below 5 s | {observed} |" in (tmp_path / "runs/it-1/summary.md").read_text()
    assert observed.split()[0] in (tmp_path / "runs/it-1/report.html").read_text()
    assert not run_file(tmp_path, LIMITS, "--quiet").out


@pytest.mark.sampled_in_ci(5)
@pytest.mark.parametrize(
    ("steps", "rows"),
    [
        (
            (
                "  - assign: {right: nova, at_office: JP, from: Ann, to: Bob, territory: [JP]}\n"
                "  - assign: {right: nova, at_office: EM, from: Ann, to: Cy, share: 1/2}\n"
            ),
            [("nova", "EM GB", "yes", "Ann (1/2) and Cy (1/2)"), ("", "JP", "yes", BOB)],
        ),
        (
            "  - assign: {right: nova, at_office: EM, from: Ann, to: Cy}\n  - jump: 10 years\n",
            [("nova", "EM GB JP", "no", "", "Cy")],
        ),
        (
            "  - register: {right: pump, kind: patent, at_office: EM, owner: Cy}\n",
            [
                ("nova", "EM GB JP", "yes", "Ann"),
                ("pump", "", 'the application for the patent "pump" at EUIPO was refused', ""),
            ],
        ),
        (
            "  - assign: {right: nova, at_office: EM, from: Ann, to: Cy}\nregisters: separate\n",
            [("nova", "EM", "yes", "Cy", "Cy"), ("", "GB", "yes", "Cy", "Ann"), ("", "JP", "yes", "Ann", "Ann")],
        ),
        (
            "  - assign: {right: nova, at_office: EM, from: Ann, to: Cy, part_of: [25], territory: [EM]}\n",
            [("nova", "EM class 9", "yes", "Ann"), ("", "EM class 25", "yes", "Cy"), ("", "GB JP", "yes", "Ann")],
        ),
    ],
    ids=["territory-and-share", "lapse", "refusal", "registers-differ", "classes"],
)
def test_a_run_without_a_question_ends_with_its_rights(tmp_path, steps, rows):
    assert read_rights(run_file(tmp_path, HEAD + MARK + steps).out) == rows


@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize(
    ("registers", "heading", "record"),
    [("registers: separate\n", "OWNER OF RECORD", "Ann"), ("", "ON THE LEDGER", "Cy")],
)
def test_an_office_that_missed_a_sale_is_not_said_to_have_recorded_it(tmp_path, registers, heading, record):
    sale = "  - {at: 15 s, assign: {right: nova, at_office: EM, from: Ann, to: Cy}}\n"
    output = run_file(tmp_path, f"{HEAD}{MARK}{sale}{registers}duration: 30 s\nfaults: [{{at: 10 s, crash: JP}}]\n").out

    assert read_rights(output)[-1] == ("", "JP", "yes", "Ann", record)
    assert output.partition("\nRights on ")[2].splitlines()[1].endswith(heading)


def test_the_rights_on_several_ledgers_are_listed(tmp_path):
    ledgers = """\
ledgers: {west: {offices: [EM, GB]}, east: {offices: [JP]}}
links: [{id: bridge, between: [west, east]}]
steps:
  - register: {right: nova, kind: trade-mark, at_office: EM, owner: Ann}
  - register: {right: luna, kind: trade-mark, at_office: JP, owner: Cy}
  - jump: 2 years
"""
    rows = read_rights(run_file(tmp_path, HEAD + ledgers).out)
    assert rows == [("nova", "EM", "yes", "Ann"), ("luna", "JP", "yes", "Cy")]


@pytest.mark.sampled_in_ci(4)
@pytest.mark.parametrize(
    ("count", "more", "options", "is_shown"),
    [(5, "", (), True), (6, "", (), False), (1, "ask: {status: r0}\n", (), False), (1, "", ("--quiet",), False)],
)
def test_the_table_needs_few_rights_and_no_question(tmp_path, count, more, options, is_shown):
    filings = (f"  - register: {{right: r{n}, kind: trade-mark, at_office: GB, owner: Ann}}\n" for n in range(count))
    done = run_file(tmp_path, f"{HEAD}duration: 10 s\nsteps:\n{''.join(filings)}{more}", *options)
    assert done.code == 0
    assert ("Rights on" in done.out) == is_shown
