"""Hold `ipchain import` against the right readings of registers, and play each at an office that joins a consortium.

    python tests/campaign/registers.py FOLDER [--play]

FOLDER holds registers, each with `NAME.reading.json` beside `NAME.*` or the folder `NAME`. A reading has `office`,
`as_of` and the lists `taken`, `refused` and `repeated`, whose records have their `row`; a field that is null is not
compared. A record that should be taken may be refused with row and cause. It may never be taken with other values.

Exit code 1: a record was misread, or a command took more than 20 s of processor time or 1 GB.
"""

import argparse
import json
import os
import subprocess
import sys
import tempfile
from pathlib import Path

MOST_SECONDS = 20
MOST_MEGABYTES = 1_000

JOINING = """\
ipchain: 1
title: How long does an office that joins need to bring its register?
calendar: {calendar}
duration: 3 min
offices: [EM, EE, LT, {office}]
consensus: {{model: {model}, members: [EM, EE, LT]}}
governance: {{open_for: 1 min}}
holdings:
  {office}: {{files: [{file}], unreadable: skip, after: ballots}}
load:
  - {{register: {{kind: trade-mark}}, rate: 20 / min, at_offices: [EM, EE, LT]}}
steps:
  - {{id: admit, at: 10 s, propose: {{at_office: EM, decision: admit-office, office: {office}}}}}
  - {{id: ballots, vote: {{proposal: admit, ballots: {{EM: yes, EE: yes, LT: yes}}}}}}
expect:
  - limit: {{metric: catch_up_time, at_most: 2 min}}
  - limit: {{metric: refused_records, at_most: 5 %}}
"""


def measured(*arguments):
    """The exit code and output of a command, its processor seconds and its peak megabytes."""
    with tempfile.TemporaryFile() as output:
        child = subprocess.Popen([sys.executable, "-m", "ipchain", *map(str, arguments)], stdout=output)
        _, status, used = os.wait4(child.pid, 0)
        child.returncode = os.waitstatus_to_exitcode(status)
        output.seek(0)
        return child.returncode, output.read(), used.ru_utime + used.ru_stime, used.ru_maxrss / 1000


def differences(right, read):
    """What was misread, and how many sound records were refused with a cause."""
    taken, refused = ({one["row"]: one for one in read[name]} for name in ("taken", "refused"))
    wrong, careful = [], 0
    for wanted in right["taken"]:
        row = wanted["row"]
        if row in refused and refused.pop(row)["why"]:
            careful += 1
            continue
        found = comparable(taken.pop(row, {}))
        wrong += [
            f"row {row}: {name} is {found.get(name)!r}, not {value!r}"
            for name, value in comparable(wanted).items()
            if value is not None and found.get(name) != value
        ]
    for wanted in right["refused"]:
        if refused.pop(wanted["row"], {}).get("field") != wanted["field"]:
            wrong.append(f"row {wanted['row']} is not refused for its {wanted['field']}")
    wrong += [f"row {row} is no record" for row in (*taken, *refused)]
    repeats = [[(one["row"], one["repeats_row"]) for one in reading["repeated"]] for reading in (right, read)]
    return wrong + ([] if repeats[0] == repeats[1] else ["other rows are repeated"]), careful


def comparable(record):
    """Numbers without the zeros that a spreadsheet drops, and licences without their territory."""
    licences = [
        {key: one[key] for key in ("licensee", "exclusive", "start", "end")} for one in record.get("licences", ())
    ]
    return {**record, "number": record.get("number", "").lstrip("0"), "licences": licences}


def played(register, office, calendar, model):
    """The exit code, catch-up seconds, share of refused records, processor seconds and megabytes."""
    with (
        tempfile.TemporaryDirectory(dir=register.parent) as runs,
        tempfile.NamedTemporaryFile("w", dir=register.parent, suffix=".ipchain.yaml") as scenario,
    ):
        scenario.write(JOINING.format(calendar=calendar, office=office, file=register.name, model=model))
        scenario.flush()
        code, _, seconds, megabytes = measured("run", scenario.name, "--runs", runs)
        summary = next(Path(runs).glob("*/summary.json"), None)
        return code, figures(json.loads(summary.read_bytes())) if summary else "no run", seconds, megabytes


def figures(summary):
    by_name = {one["name"]: one for one in summary["measurements"]}
    return by_name["catch_up_time"], by_name["refused_records"]


def main():
    parser = argparse.ArgumentParser(description=__doc__.partition("\n")[0])
    parser.add_argument("folder", type=Path)
    parser.add_argument("--play", action="store_true", help="also run each register at an office that joins")
    parser.add_argument("--model", default="raft")
    parser.add_argument("--only", default="*", help="a pattern for the names of the registers")
    asked = parser.parse_args()
    readings = sorted(asked.folder.glob(f"{asked.only}.reading.json"))
    failed = not readings
    for path in readings:
        name = path.name.removesuffix(".reading.json")
        register = next(one for one in sorted(path.parent.glob(f"{name}*")) if name in {one.name, one.stem})
        with path.open(encoding="utf-8") as head:
            about = json.loads(head.read(2000).partition('"refused"')[0].rstrip().rstrip(",") + "}")
        flags = ("--office", about["office"], "--calendar", about["as_of"], "--json")
        code, output, seconds, megabytes = measured("import", register, *flags)
        right, read = json.loads(path.read_bytes()), json.loads(output) if code < 2 else None
        wrong, careful = differences(right, read) if read else (["the files were not read"], 0)
        counts = f"{read['taken_count']:>6} taken {read['refused_count']:>5} refused ({careful} sound)" if read else ""
        line = f"{name:<24} {counts} {len(wrong)} misread  import {seconds:4.1f} s {megabytes:4.0f} MB"
        del right, read, output
        failed |= bool(wrong) or seconds > MOST_SECONDS or megabytes > MOST_MEGABYTES
        if asked.play:
            code, shown, seconds, megabytes = played(register, about["office"], about["as_of"], asked.model)
            line += f"  run {seconds:4.1f} s {megabytes:4.0f} MB, exit {code}, {shown}"
            failed |= code != 0 or seconds > MOST_SECONDS or megabytes > MOST_MEGABYTES
        print(line, *wrong[:5], sep="\n    ", flush=True)
    print(f"{len(readings)} registers: {'FAILED' if failed else 'all as they should be read'}")
    return int(failed)


if __name__ == "__main__":
    sys.exit(main())
