"""Edits a scenario and its plugin under `ipchain run --watch`, and compares the last folder with a fresh run's.

    python -m tests.campaigns.watched_edits [--edits 50]

Each edit changes the time of a sale and the protocol, and every second one the plugin, which keeps state in a variable.
Every tenth is preceded by a syntax error.
All files must be equal but provenance.json, which holds clock times. No other folder may remain, and the resident
memory after the last run must be less than 1.5 times that after the first.
"""

import argparse
import sys
import tempfile
from pathlib import Path
from typing import NamedTuple

from tests.support.cli.commands import process
from tests.support.cli.watching import save_by_replacing, start_watch
from tests.support.requirements import list_processes

MAX_MEMORY_RATIO = 1.5
PROTOCOLS = ("pbft", "raft", "hotstuff", "tendermint")

SCENARIO = """\
ipchain: 1
title: A sale survives a crash
offices: [EM, GB, JP, US]
consensus: {protocol}
plugins:
  calls: {{metric: study.py:count_calls}}
parties: [Ann, Bob]
load: {{rate: 1/s, until: 40 s}}
steps:
  - register: {{right: nova, kind: trade-mark, at_office: JP, owner: Ann}}
  - at: {sold_at_ms} ms
    assign: {{right: nova, at_office: JP, from: Ann, to: Bob}}
faults:
  - {{at: 5 s, for: 20 s, crash: leader}}
ask: {{owner: nova}}
expect:
  - agreement
  - limit: {{metric: calls, below: 1000}}
"""
PLUGIN = """\
calls = []


def count_calls(run):
    calls.append(None)
    return {offset} + len(calls)
"""


class Measurement(NamedTuple):
    different_files: list[str]
    file_count: int
    first_memory_kib: int
    last_memory_kib: int

    @property
    def passes(self):
        is_memory_bounded = self.last_memory_kib < MAX_MEMORY_RATIO * self.first_memory_kib
        return self.file_count > 0 and not self.different_files and is_memory_bounded


def save_version(folder, number):
    scenario = SCENARIO.format(protocol=PROTOCOLS[number % len(PROTOCOLS)], sold_at_ms=10_000 + 100 * number)
    save_by_replacing(folder / "study.py", PLUGIN.format(offset=(number + 1) // 2))
    save_by_replacing(folder / "sale.ipchain.yaml", scenario)


def measure_memory_kib(pid):
    return next(int(rss) for other_pid, rss in list_processes("pid", "rss") if int(other_pid) == pid)


def read_results(runs):
    files = (path for path in runs.rglob("*") if path.is_file() and path.name != "provenance.json")
    return {path.relative_to(runs).as_posix(): path.read_bytes() for path in files}


def measure(folder, edits):
    words = ("sale.ipchain.yaml", "--allow-code")
    save_version(folder, 0)
    with start_watch(*words, cwd=folder) as watch:
        watch.read_run()
        first_memory_kib = measure_memory_kib(watch.child.pid)
        for number in range(1, edits + 1):
            if number % 10 == 1:
                save_by_replacing(folder / "sale.ipchain.yaml", "offices: [EM")
                watch.read_run()
            save_version(folder, number)
            watch.read_until("Reproduce:")
            watch.read_run()
        last_memory_kib = measure_memory_kib(watch.child.pid)
        watch.interrupt()

    watched_files = read_results((folder / "runs").rename(folder / "watched"))
    process("run", *words, cwd=folder)
    fresh_files = read_results(folder / "runs")
    names = sorted({*watched_files, *fresh_files})
    different_files = [name for name in names if watched_files.get(name) != fresh_files.get(name)]
    return Measurement(different_files, len(fresh_files), first_memory_kib, last_memory_kib)


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--edits", type=int, default=50)
    edits = parser.parse_args().edits
    with tempfile.TemporaryDirectory() as folder:
        measurement = measure(Path(folder), edits)
    print(measurement, "passes" if measurement.passes else "FAILS")
    return 0 if measurement.passes else 1


if __name__ == "__main__":
    sys.exit(main())
