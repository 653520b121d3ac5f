"""The kill table: how fast drawn fault schedules find each planted mistake. `make mutants` runs it.

    python tests/mutants/kill_table.py --seeds 1000
    python tests/mutants/kill_table.py --only m06,m35,pbft --finds 1
    python tests/mutants/kill_table.py --go-on --seeds 300
    python tests/mutants/kill_table.py --without disk,twins
    python tests/mutants/kill_table.py --show
    python tests/mutants/kill_table.py --reported --seeds 300 --finds 1

Each mutant is tested in its own process, and its result replaces the one in `kill_table.json`. `--show` prints the
stored table and plays nothing. `--go-on` leaves out mutants that were found before, and begins for the others with the
first schedule that they have not been tested with. With `--without`, classes of faults are taken out of all schedules
one after the other, and the mutants that then survive are listed. `--reported` takes the mistakes of
`reported_mutants` instead, whose results are in `reported.json`.

A line gives the median and the 90th percentile of the schedules that the searches for a mutant took, the processor time
of one search, and the checks that failed, the most frequent first. Checks in brackets are not those that the mutant
should break. `invariant` is an assertion in the code, `endless` a schedule in which offices never stopped working at
one moment. "survived 40" means that 40 schedules in a row showed nothing.
"""

import argparse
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

HERE = Path(__file__).parent
sys.path.insert(0, str(HERE.parent / "consensus"))

from judges import Verdict, hunted  # noqa: E402 - the tables of the protocols' tests are found by the line above
from registry import ALL, BY_ID, CONTROLS, REPORTED  # noqa: E402
from thinning import CLASSES  # noqa: E402

RECORD = HERE / "kill_table.json"
OF_REPORTED = HERE / "reported.json"
Task = tuple[str, str, Mapping[str, Any]]
"""A mutant, a model, and how it is hunted: arguments of `judges.hunted`."""

HARMLESS = {one.id for one in CONTROLS}

Entry = Mapping[str, Any]
"""The result of one mutant under one model: a `judges.Verdict` as plain values, and what other faults find it."""


def judged(task: Task) -> Verdict:
    """One mutant under one model, in a process of its own."""
    mutant, model, how = task
    return hunted(BY_ID[mutant], model, **how)


def all_judged(tasks: list[Task], jobs: int) -> Iterator[Verdict]:
    """Yield results as they finish. Separate processes keep a mutant's cached values from the others."""
    context = get_context("forkserver")
    context.set_forkserver_preload(["judges", "registry"])
    with ProcessPoolExecutor(jobs, mp_context=context, max_tasks_per_child=1) as pool:
        for done in as_completed([pool.submit(judged, task) for task in tasks]):
            yield done.result()


def _known(record: Mapping[str, Any], one: tuple[str, str]) -> Mapping[str, Any]:
    """What the record has for this mutant under this model."""
    return record.get(" ".join(one)) or {"finds": [], "survived": 0}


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
    expected = BY_ID[entry["mutant"]].fires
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


def main() -> int:
    """Returns 1 when a mutant survived or a control was reported."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--only", default="", help="mutants or models, separated by commas")
    parser.add_argument("--seeds", type=int, default=1000, help="schedules for each mutant, at most")
    parser.add_argument("--finds", type=int, default=5, help="searches for each mutant")
    parser.add_argument("--seconds", type=float, default=600, help="of a processor, for each mutant, at most")
    parser.add_argument("--jobs", type=int, default=os.cpu_count())
    parser.add_argument("--go-on", action="store_true", help="begin where the record ends")
    parser.add_argument("--without", default="", help=f"classes of faults to leave out, of: {', '.join(CLASSES)}")
    parser.add_argument("--record", type=Path)
    parser.add_argument("--reported", action="store_true", help="the mistakes from public bug reports")
    parser.add_argument("--show", action="store_true", help="print the stored table and play nothing")
    chosen = parser.parse_args()
    chosen.record = chosen.record or (OF_REPORTED if chosen.reported else RECORD)
    mutants = REPORTED if chosen.reported else (*ALL, *CONTROLS)
    only, without = (set(filter(None, text.split(","))) for text in (chosen.only, chosen.without))
    wrong = without - CLASSES.keys() | only - BY_ID.keys() - {model for one in ALL for model in one.models}
    if wrong:
        parser.error(f"unknown: {', '.join(sorted(wrong))}")
    asked = [(one.id, model) for one in mutants for model in one.models if not only or only & {one.id, model}]
    record = json.loads(chosen.record.read_text(encoding="utf-8")) if chosen.record.exists() else {}
    if chosen.show:
        print(*(line(record[key]) for one in asked if (key := " ".join(one)) in record), sep="\n")
        print("{} tested, {} found; median {} schedules, 90th percentile {}".format(*totals(record)))
        return 0
    begun = time.monotonic()
    alarms = 0
    for left_out in sorted(without) or [""]:
        how = {"most": chosen.seeds, "finds": chosen.finds, "seconds": chosen.seconds}
        if left_out:
            # Only what is found with it says anything, and once is enough.
            how |= {"finds": 1, "without": (left_out,)}
            tasks = [(*one, how) for one in asked if _known(record, one).get("finds")]
        else:
            tasks = [
                (*one, how | {"survived": _known(record, one)["survived"] if chosen.go_on else 0})
                for one in asked
                if not (chosen.go_on and _is_done(_known(record, one), chosen.seeds))
            ]
        for verdict in all_judged(tasks, chosen.jobs):
            key, name = f"{verdict.mutant} {verdict.model}", f"without {left_out}"
            if left_out:
                spent = verdict.finds[0].seeds if verdict.finds else None
                record[key].setdefault("without", {})[left_out] = {"seeds": spent, "most": verdict.most}
                if spent is None:
                    print(f"{name}: {key} survives {verdict.survived} schedules", flush=True)
            else:
                kept = record.get(key, {}).get("without")
                record[key] = asdict(verdict) | ({"without": kept} if kept else {})
                alarms += bool(verdict.finds) == (verdict.mutant in HARMLESS)
                print(line(record[key]), flush=True)
            chosen.record.write_text(json.dumps(record, indent=1, sort_keys=True) + "\n", encoding="utf-8")
    print(f"{len(asked)} hunts in {time.monotonic() - begun:.0f} s")
    return 1 if alarms else 0


if __name__ == "__main__":
    sys.exit(main())
