"""Hold `ipchain import` against a plain parse of real tables, which are not part of this repository.

    python -m tests.campaigns.real_tables ROSPATENT.csv LENS.csv STATUS_CODES.csv

The files are on GitHub: `app/data.csv` of moevm/nosql2h22-rospatent, `lens-export.csv` of antontruly/patents, and
`uspto_trademark_radar/lookups/status_codes.csv` of illeatmyhat/uspto-trademark-radar.
A record may be refused with its cause. Exit code 1: one was taken with other values, or is missing.
"""

import csv
import re
import sys
from collections import Counter
from datetime import date
from pathlib import Path

from ipchain.register_files.reading import read_register
from ipchain.register_files.records import Hints
from ipchain.register_files.statuses import parse_status
from ipchain.rights.life_cycles.lifecycle import PHASE, Phase, State
from ipchain.rights.office_law.law import build_office_law
from ipchain.scenario.data.offices import load_profile

TODAY = date(2026, 12, 26)
LENS_HINTS = Hints(kind="patent", status="filed", ignore=("Type", "Owners (US)"), owner_separator=";;")


def rows_of(path):
    with path.open(encoding="utf-8-sig", newline="") as file:
        return list(csv.DictReader(file))


def day(text):
    return date.fromisoformat(text) if text else None


def names(texts):
    """Names that differ only in their spaces are one owner."""
    stripped = (text.strip().removesuffix(",") for text in texts)
    return tuple({name.replace(" ", ""): name for name in stripped if name}.values())


def of_rospatent(row):
    return {
        "number": row["application number"] if row["application number"].strip("0") else row["registration number"],
        "state": {"true": "registered"}[row["actual"]],
        "filed": day(row["application date"]),
        "registered": day(row["registration date"]),
        "owners": names(re.sub(r"\([A-Z]{2}\)\s*$", "", line) for line in row["right holders"].split("\n")),
    }


def of_lens(row):
    return {
        "number": row["Application Number"],
        "words": row["Title"].strip(),
        "filed": day(row["Application Date"]),
        "published": day(row["Publication Date"]),
        "owners": names(row["Applicants"].split(";;")),
    }


def differences(path, parse, office, hints):
    """Without an office, the records of all offices are read, under the German law."""
    law = build_office_law(load_profile(office or "DE").legal)
    reading = read_register(((path.name, path.read_bytes()),), hints, law, TODAY, office=office)
    rows = rows_of(path)
    found = [
        f"row {one.row}: {field} is {getattr(one, field)!r}, not {value!r}"
        for one in reading.imported
        for field, value in parse(rows[one.row - 2]).items()
        if getattr(one, field) != value
    ]
    if missing := len(rows) - len(reading.imported) - len(reading.refused) - len(reading.duplicates):
        found.append(f"{missing} rows are missing")
    causes = dict(Counter(one.why for one in reading.refused))
    print(f"{path.name}: {len(reading.imported)} of {len(rows)} taken, {len(found)} differ; refused: {causes}")
    return found


def wrong_codes(path):
    """A code must be dead, pending or registered as the USPTO says, unless it calls it indifferent."""
    rows, found = rows_of(path), []
    for row in rows:
        state, said = parse_status(row["code"], "US"), row["live_dead_indicator"]
        phase = PHASE[State(state)] if state else None
        ours = {None: "unknown", Phase.ENDED: "Dead", Phase.PROTECTED: "Live/Registered"}.get(phase, "Live/Pending")
        if not (said.startswith((ours, "Indifferent")) or ours.startswith(said)):
            found.append(f"code {row['code']} is {state or 'unknown'}, not {said}")
    unknown = [row["code"] for row in rows if not parse_status(row["code"], "US")]
    print(f"{path.name}: {len(rows)} codes, {len(found)} differ; refused: {unknown}")
    return found


if __name__ == "__main__":
    rospatent, lens, codes = map(Path, sys.argv[1:])
    wrong = [
        *differences(rospatent, of_rospatent, "RU", Hints(kind="trade-mark")),  # programs, whose kind has no life cycle
        *differences(lens, of_lens, "", LENS_HINTS),
        *wrong_codes(codes),
    ]
    print(*wrong[:40], sep="\n")
    sys.exit(bool(wrong))
