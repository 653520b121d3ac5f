"""The kill table: how fast drawn fault schedules find each planted mistake. `make mutants` runs it.

    python -m tests.campaigns.kill_table
    python -m tests.campaigns.kill_table --only m06,m35,pbft --finds 5
    python -m tests.campaigns.kill_table --without loss,crashes
    python -m tests.campaigns.kill_table --show
    python -m tests.campaigns.kill_table --reported --seeds 300 --record reported-now.json

Each mutant is tested in its own process, and its result replaces the one in `kill_table.json` at once. A result of the
same code and options is kept, so an interrupted run goes on where it ended. A mutant that is found early is searched
for again without each class of faults in `--without`. A whole run ends with a summary. `--show` prints the stored table
and runs nothing. `--go-on` leaves out mutants that were found before, and gives the others new schedules. `--reported`
takes the mistakes of `reported_mutants` instead; their first search is in `reported.json`, which is never overwritten.
`--reported 2` takes those of `held_out_mutants`, with `held_out.json`. `--known-seeds` begins each search at the
seed that found the mutant in the stored table; its counts say nothing about the speed of the search.

A line gives the median and the 90th percentile of the schedules that the searches for a mutant took, the processor time
of one search, and the checks that failed, the most frequent first. Checks in brackets are not those that the mutant
should break. `invariant` is an assertion in the code, `endless` a schedule in which offices never stopped working at
one moment. "survived 40" means that 40 schedules in a row showed nothing.
"""

import argparse
import hashlib
import json
import math
import os
import sys
import time
from collections.abc import Iterator, Mapping, Sequence
from concurrent.futures import ProcessPoolExecutor, as_completed
from dataclasses import asdict
from multiprocessing import get_context
from pathlib import Path
from typing import Any

from tests.support.mutants.judges import HARNESSES, hunted, needs
from tests.support.mutants.registry import ALL, BY_ID, CONTROLS, HELD_OUT, REPORTED
from tests.support.mutants.thinning import CLASSES
from tests.support.paths import ROOT

RECORDS = ROOT / "tests/mutants"
RECORD = RECORDS / "kill_table.json"
OF_REPORTED = RECORDS / "reported.json"

LISTS = {0: ((*ALL, *CONTROLS), RECORD), 1: (REPORTED, OF_REPORTED), 2: (HELD_OUT, RECORDS / "held_out.json")}
"""The mutants and their record, by the value of `--reported`."""

ABLATED = "clocks,disk,duplicates,one-way,twins"
EARLY = 50
"""Mutants that are found within so many schedules get as many without each class of faults."""

CONTROL_SEEDS = 100

Task = tuple[str, str, Mapping[str, Any]]
"""A mutant, a model, and how it is hunted: arguments of `judges.hunted`."""

HARMLESS = {one.id for one in CONTROLS}

Entry = Mapping[str, Any]
"""The result of one mutant under one model: a `judges.Verdict` as plain values, and what other faults find it."""


def judged(task: Task) -> Entry:
    """One mutant under one model, in a process of its own."""
    name, model, how = task
    mutant, options, begun = BY_ID[name], dict(how), time.process_time()
    classes = options.pop("classes")
    verdict = hunted(mutant, model, **options)
    early = [find for find in verdict.finds[:1] if find.seed < EARLY and mutant.judge not in HARNESSES]
    without = {
        left_out: {"seeds": needs(mutant, model, find, left_out, EARLY), "most": EARLY}
        for find in early
        for left_out in classes
    }
    return asdict(verdict) | {"without": without, "all_s": round(time.process_time() - begun, 1)}


def all_judged(tasks: list[Task], jobs: int) -> Iterator[Entry]:
    """Yield results as they finish. Separate processes keep a mutant's cached values from the others."""
    context = get_context("forkserver")
    context.set_forkserver_preload(["tests.support.mutants.judges", "tests.support.mutants.registry"])
    with ProcessPoolExecutor(jobs, mp_context=context, max_tasks_per_child=1) as pool:
        try:
            for done in as_completed([pool.submit(judged, task) for task in tasks]):
                yield done.result()
        finally:
            pool.shutdown(cancel_futures=True)


def _known(record: Mapping[str, Any], one: tuple[str, str]) -> Mapping[str, Any]:
    """What the record has for this mutant under this model."""
    return record.get(" ".join(one)) or {"finds": [], "survived": 0}


def read_known_seeds(file: Path) -> dict[str, int]:
    """Read the first seed that found each mutant, by the record's key."""
    record = json.loads(file.read_text(encoding="utf-8"))
    return {key: entry["finds"][0]["seed"] for key, entry in record.items() if entry["finds"]}


def _is_done(entry: Mapping[str, Any], seeds: int) -> bool:
    """Found before, or as many schedules were played as are wanted now."""
    return bool(entry["finds"]) or entry["survived"] >= seeds


def percentile(numbers: Sequence[int], part: float) -> int:
    """The smallest of the numbers that so many of them do not exceed."""
    return sorted(numbers)[max(0, math.ceil(part * len(numbers)) - 1)]


def found_by(entry: Entry) -> list[str]:
    """What broke, the most frequent first; in brackets what should not have been needed."""
    times: dict[str, int] = {}
    for find in entry["finds"]:
        for check in find["checks"]:
            times[check] = times.get(check, 0) + 1
    expected = (fires := BY_ID[entry["mutant"]].fires) and (*fires, "messages-keep-rules")
    return [
        f"`{check}`" if not expected or check in expected or check.startswith("cores ") else f"(`{check}`)"
        for check in sorted(times, key=lambda one: (-times[one], one))
    ]


def line(entry: Entry) -> str:
    """One mutant in the terminal."""
    seeds = [find["seeds"] for find in entry["finds"]]
    took = f"{percentile(seeds, 0.5)} / {percentile(seeds, 0.9)}" if seeds else f"survived {entry['survived']:,}"
    busy = f"{entry['busy_s'] / len(seeds):.1f} s" if seeds else ""
    says = BY_ID[entry["mutant"]].says
    return f"{entry['mutant']:<4} {entry['model']:<10} {took:>14} {busy:>8}  {says}: {' '.join(found_by(entry)[:3])}"


def totals(record: Mapping[str, Entry]) -> tuple[int, int, int, int]:
    """Mutants that were tested, those that were found, and of their schedules the median and the 90th percentile."""
    entries = [entry for entry in record.values() if entry["mutant"] not in HARMLESS]
    took = [percentile([find["seeds"] for find in entry["finds"]], 0.5) for entry in entries if entry["finds"]]
    return len(entries), len(took), percentile(took, 0.5), percentile(took, 0.9)


def summarise(record: Mapping[str, Entry]) -> str:
    """Describe what was found, the false alarms, and which mutants need a class of faults."""
    tested, found, median, tenth = totals(record)
    controls = [entry for entry in record.values() if entry["mutant"] in HARMLESS]
    missed = [one["mutant"] for one in record.values() if not one["finds"] and one["mutant"] not in HARMLESS]
    alarms, played = sum(bool(one["finds"]) for one in controls), sum(one["played"] for one in controls)
    lines = [
        f"found: {found} of {tested} ({100 * found // tested} %), half within {median} schedules, 90 % within {tenth}",
        f"not found: {', '.join(sorted(missed)) or 'none'}",
        f"harmless changes: {len(controls)}, with {alarms} alarms in {played:,} schedules",
    ]
    for name in ABLATED.split(","):
        tries = {entry["mutant"]: entry.get("without", {}).get(name) for entry in record.values()}
        lost = sorted(mutant for mutant, one in tries.items() if one and one["seeds"] is None)
        lines.append(f"not found in {EARLY} schedules without {name}: {', '.join(lost) or 'none'}")
    return "\n".join(lines)


def fingerprint(options: object) -> str:
    """Differs after any change to the product, the mutants or these options."""
    whole = hashlib.sha256(repr(options).encode())
    for file in sorted((*(ROOT / "ipchain").rglob("*.py"), *ROOT.glob("tests/support/mutants/*.py"), Path(__file__))):
        whole.update(file.read_bytes())
    return whole.hexdigest()[:12]


def _save(record: Mapping[str, Entry], file: Path) -> None:
    """An interruption leaves the old record or the new one."""
    draft = file.with_suffix(".draft")
    draft.write_text(json.dumps(record, indent=1, sort_keys=True) + "\n", encoding="utf-8")
    draft.replace(file)


def main() -> int:
    """Returns 1 when a mutant survived or a control was reported."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--only", default="", help="mutants or models, separated by commas")
    parser.add_argument("--seeds", type=int, default=1000, help="schedules for each mutant, at most")
    parser.add_argument("--finds", type=int, default=1, help="searches for each mutant")
    parser.add_argument("--seconds", type=float, default=600, help="of a processor, for each mutant, at most")
    parser.add_argument("--jobs", type=int, default=os.cpu_count())
    parser.add_argument("--go-on", action="store_true", help="begin where the record ends")
    parser.add_argument("--known-seeds", action="store_true", help="begin at the seeds in the stored table")
    parser.add_argument("--without", default="", help=f"classes of faults to leave out, of: {', '.join(CLASSES)}")
    parser.add_argument("--no-ablation", action="store_true", help="do not search again without classes of faults")
    parser.add_argument("--record", type=Path)
    parser.add_argument(
        "--reported", type=int, nargs="?", choices=(1, 2), const=1, default=0, help="a list from public bug reports"
    )
    parser.add_argument("--show", action="store_true", help="print the stored table and play nothing")
    chosen = parser.parse_args()
    mutants, stored = LISTS[chosen.reported]
    if chosen.reported and stored.exists() and not (chosen.record or chosen.show):
        parser.error("--reported needs --record FILE, so that the first search stays on record")
    if chosen.known_seeds and not chosen.record:
        parser.error("--known-seeds needs --record FILE, so that the table keeps its whole searches")
    known_seeds = read_known_seeds(stored) if chosen.known_seeds else {}
    chosen.record = chosen.record or stored
    only, without = (set(filter(None, text.split(","))) for text in (chosen.only, chosen.without or ABLATED))
    wrong = without - CLASSES.keys() | only - BY_ID.keys() - {model for one in ALL for model in one.models}
    if wrong:
        parser.error(f"unknown: {', '.join(sorted(wrong))}")
    asked = [(one.id, model) for one in mutants for model in one.models if not only or only & {one.id, model}]
    record = json.loads(chosen.record.read_text(encoding="utf-8")) if chosen.record.exists() else {}
    if chosen.show:
        print(*(line(record[key]) for one in asked if (key := " ".join(one)) in record), sep="\n")
        print("{} tested, {} found; median {} schedules, 90th percentile {}".format(*totals(record)))
        return 0
    classes = [] if chosen.reported or chosen.no_ablation else sorted(without)
    code = fingerprint((chosen.seeds, chosen.finds, chosen.seconds, classes, chosen.known_seeds))
    tasks: list[Task] = []
    for one in asked:
        known = _known(record, one)
        most = min(chosen.seeds, CONTROL_SEEDS) if one[0] in HARMLESS else chosen.seeds
        if not (_is_done(known, most) if chosen.go_on else known.get("code") == code):
            how = {"most": most, "finds": chosen.finds, "seconds": chosen.seconds, "classes": classes}
            first_seed = known["survived"] if chosen.go_on else known_seeds.get(" ".join(one), 0)
            tasks.append((*one, how | {"survived": first_seed}))
    for entry in all_judged(tasks, chosen.jobs):
        record[f"{entry['mutant']} {entry['model']}"] = {**entry, "code": code}
        _save(record, chosen.record)
        lost = [name for name, one in entry["without"].items() if one["seeds"] is None]
        print(line(entry) + (f"; not without {', '.join(lost)}" if lost else ""), flush=True)
    entries = [record[" ".join(one)] for one in asked]
    print(f"{len(asked)} searches, {len(tasks)} now; {sum(one.get('all_s', 0) for one in entries):.0f} processor s")
    if chosen.reported and not only:
        print("{} tested, {} found; median {} schedules, 90th percentile {}".format(*totals(record)))
    elif not only:
        print(summarise(record))
    return int(any(bool(entry["finds"]) == (entry["mutant"] in HARMLESS) for entry in entries))


if __name__ == "__main__":
    sys.exit(main())
