"""Measure processor time and peak memory of `ipchain run`, report included, for long runs with about 200 filings.

    python tests/campaign/long_runs.py
    python tests/campaign/long_runs.py --against OLD/.venv/bin/python
    python tests/campaign/long_runs.py hub:365 pbft:1

A run is MODEL:DAYS. The default is a day with every model, 30 days of PBFT and a year with a hub. Every run must stay
under 300 MB, and N days may take N times the time of one day. With `--against`, that Python plays the day of Raft with
its own version of ipchain, which must take at least twice as long.
"""

import argparse
import os
import subprocess
import sys
from pathlib import Path
from tempfile import TemporaryDirectory

RUNS = ("raft:1", "pbft:1", "hotstuff:1", "tendermint:1", "authority:1", "hub:1", "pbft:30", "hub:365")
MOST_MB = 300
SCENARIO = """
ipchain: 1
title: A long run with few filings
duration: {hours} h
offices: [EM, JP, US, AU]
consensus: {{model: {model}}}
network: {{profile: geographic}}
load:
  - {{id: filings, register: {{kind: trade-mark}}, rate: {per_day:.3f} / day, at_offices: all}}
expect:
  - {{id: same-ledger, always: same-ledger}}
"""


def measure(python, model, days):
    """Processor seconds and peak megabytes of one run."""
    with TemporaryDirectory() as folder:
        Path(folder, "long.ipchain.yaml").write_text(SCENARIO.format(hours=24 * days, model=model, per_day=50 / days))
        command = [python, "-m", "ipchain", "run", "long.ipchain.yaml", "--allow-large"]
        with subprocess.Popen(command, cwd=folder, stdout=subprocess.DEVNULL) as process:
            _, status, usage = os.wait4(process.pid, 0)
        if status or not any(Path(folder).rglob("report.html")):
            sys.exit(f"{model}:{days} failed with exit code {os.waitstatus_to_exitcode(status)}")
    return usage.ru_utime + usage.ru_stime, usage.ru_maxrss / (1 << 20 if sys.platform == "darwin" else 1 << 10)


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("runs", nargs="*", default=RUNS)
    parser.add_argument("--against", type=Path)
    arguments = parser.parse_args()
    day_s, missed = {}, []
    for run in arguments.runs:
        model, days = run.split(":")
        seconds, megabytes = measure(sys.executable, model, int(days))
        print(f"{run:14} {seconds:6.1f} s {megabytes:5.0f} MB", flush=True)
        if days == "1":
            day_s[model] = seconds
        if megabytes >= MOST_MB or seconds > int(days) * day_s.get(model, seconds):
            missed.append(run)
        if run == "raft:1" and arguments.against:
            other_s, other_mb = measure(arguments.against.absolute(), model, 1)
            print(f"{'  against':14} {other_s:6.1f} s {other_mb:5.0f} MB, ratio {seconds / other_s:.2f}", flush=True)
            if 2 * seconds > other_s:
                missed.append(run)
    return f"over the limit: {', '.join(missed)}" if missed else 0


if __name__ == "__main__":
    sys.exit(main())
