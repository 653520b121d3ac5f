"""Hold `ipchain import` against the right readings of registers, and play each at an office that joins a consortium.

    python tests/campaign/registers.py FOLDER [--play [PATTERN]]

FOLDER holds registers, each with `NAME.reading.json` beside `NAME.*` or the folder `NAME`. A reading has `office`,
`as_of` and the lists `taken`, `refused` and `repeated`, whose records have their `row`; a field that is null is not
compared. A record that should be taken may be refused with row and cause. It may never be taken with other values.

Exit code 1: a record was misread, or a command took more than 20 s of processor time or 1 GB.
"""

import argparse
import json
import os
import shutil
import subprocess
import sys
import tempfile
from concurrent.futures import ProcessPoolExecutor
from fnmatch import fnmatch
from pathlib import Path

MOST_SECONDS = 20
MOST_MEGABYTES = 1_000

JOINING = """\
ipchain: 1
title: How long does an office that joins need to bring its register?
calendar: {calendar}
duration: 3 min
offices: [EM, EE, LT, IT, {office}]
consensus: {{model: {model}, members: [EM, EE, LT, IT]}}
governance: {{open_for: 1 min}}
holdings:
  {office}: {{files: [{file}], unreadable: skip, after: ballots}}
load:
  - {{register: {{kind: trade-mark}}, rate: 20 / min, at_offices: [EM, EE, LT]}}
steps:
  - {{id: admit, at: 10 s, propose: {{at_office: EM, decision: admit-office, office: {office}}}}}
  - {{id: ballots, vote: {{proposal: admit, ballots: {{EM: yes, EE: yes, LT: yes, IT: yes}}}}}}
expect:
  - limit: {{metric: catch_up_time, at_most: 2 min}}
  - limit: {{metric: refused_records, at_most: 5 %}}
"""


def measured(output, *arguments):
    """The exit code of a command that prints to the file `output`, its processor seconds and its peak megabytes."""
    with output.open("wb") as file:
        child = subprocess.Popen([sys.executable, "-m", "ipchain", *map(str, arguments)], stdout=file)
        _, status, used = os.wait4(child.pid, 0)
    child.returncode = os.waitstatus_to_exitcode(status)
    return child.returncode, used.ru_utime + used.ru_stime, used.ru_maxrss * 1024 / 1e6


def compared(reading, output):
    """The counts as text, and what was misread."""
    read = json.loads(output.read_bytes() or b"null")
    if read is None:
        return "", ["the files were not read"]
    wrong, careful = differences(json.loads(reading.read_bytes()), read)
    return f"{read['taken_count']:>5} taken {read['refused_count']:>4} refused ({careful} of them sound)", wrong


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


def played(register, about, model, scratch):
    """The exit code, processor seconds and megabytes of a run, and its figures as text."""
    copy = shutil.copytree if register.is_dir() else shutil.copyfile
    copy(register, scratch / register.name)
    scenario = scratch / "joining.ipchain.yaml"
    scenario.write_text(
        JOINING.format(calendar=about["as_of"], office=about["office"], file=register.name, model=model)
    )
    used = measured(scratch / "output", "run", scenario, "--runs", scratch)
    summary = scratch / "joining-1/summary.json"
    metrics = json.loads(summary.read_bytes())["metrics"] if summary.exists() else ()
    stats = {one["name"]: one["stats"].get("mean") for one in metrics}
    took, share = stats.get("catch_up_time"), stats.get("refused_records")
    return *used, "no figures" if None in (took, share) else f"caught up in {took / 1e6:.1f} s, {share:.2%} refused"


def checked(path, asked, scratch):
    """Print the line of one register. True if all is well."""
    name = path.name.removesuffix(".reading.json")
    register = next(one for one in sorted(path.parent.glob(f"{name}*")) if name in {one.name, one.stem})
    with path.open(encoding="utf-8") as head:
        about = json.loads(head.read(2000).partition('"refused":')[0].rstrip().rstrip(",") + "}")
    flags = ("--office", about["office"], "--calendar", about["as_of"], "--json")
    _, seconds, megabytes = measured(scratch / "output", "import", register, *flags)
    # The peak memory of a child starts at that of its parent, so the readings are loaded elsewhere.
    with ProcessPoolExecutor(1) as pool:
        counts, wrong = pool.submit(compared, path, scratch / "output").result()
    line = f"{name:<23} {counts}, {len(wrong)} misread; import {seconds:4.1f} s {megabytes:3.0f} MB"
    is_well = not wrong and seconds < MOST_SECONDS and megabytes < MOST_MEGABYTES
    if asked.play and fnmatch(name, asked.play):
        code, seconds, megabytes, shown = played(register, about, asked.model, scratch)
        line += f"; run {seconds:4.1f} s {megabytes:3.0f} MB, exit {code}, {shown}"
        is_well = is_well and code == 0 and seconds < MOST_SECONDS and megabytes < MOST_MEGABYTES
    print(line, *wrong[:5], sep="\n    ", flush=True)
    return is_well


def main():
    parser = argparse.ArgumentParser(description=__doc__.partition("\n")[0])
    parser.add_argument("folder", type=Path)
    parser.add_argument("--play", nargs="?", const="*", help="also run these registers at an office that joins")
    parser.add_argument("--model", default="raft")
    parser.add_argument("--only", default="*", help="a pattern for the names of the registers")
    asked = parser.parse_args()
    readings = sorted(asked.folder.glob(f"{asked.only}.reading.json"))
    failed = not readings
    for path in readings:
        with tempfile.TemporaryDirectory() as scratch:
            failed |= not checked(path, asked, Path(scratch))
    print(f"{len(readings)} registers: {'FAILED' if failed else 'all as they should be read'}")
    return int(failed)


if __name__ == "__main__":
    sys.exit(main())
