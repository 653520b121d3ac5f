"""What people wait for, beside another commit in the same run: commands, and long runs. `make bench` prints it.

    python tests/bench/bench_commands.py                     # all parts; an hour, most of it the other commit's
    python tests/bench/bench_commands.py --quick             # one round, 2 seeds of the comparison, up to 100 minutes
    python tests/bench/bench_commands.py --parts run,check   # of: run, check, fuzz, comparison, long
    python tests/bench/bench_commands.py --parts long --long-rounds 1 --against none

Every command is a process of its own, with its bytecode and templates compiled before. The sides take turns, so that
other work on the computer meets both. Figures are medians; processor time includes the workers. A MB is a
million bytes. Only the whole comparison gives its ratio: with few seeds, the release's slow start of workers counts
for too much.
"""

import argparse
import json
import os
import statistics
import subprocess
import sys
import tempfile
import time
from collections.abc import Sequence
from contextlib import nullcontext
from pathlib import Path
from typing import NamedTuple

from bench_engine import RELEASE, ROOT, checkout

PARTS = ("run", "check", "fuzz", "comparison", "long")

TIMED_PHASES = """
import atexit, json, sys, time
import ipchain.cli.play, ipchain.experiment.runner
from ipchain.__main__ import main

spent = {}

def timed(module, name):
    function = getattr(module, name)
    def call(*arguments, **named):
        began = time.process_time()
        try:
            return function(*arguments, **named)
        finally:
            spent[name] = time.process_time() - began
    setattr(module, name, call)

timed(ipchain.cli.play, "run")
measure = "measure_run" if hasattr(ipchain.experiment.runner, "measure_run") else "measure"
timed(ipchain.experiment.runner, measure)
report = "write_run_folder" if hasattr(ipchain.cli.play, "write_run_folder") else "file_run"
timed(ipchain.cli.play, report)
code = main()
with open("phases.json", "w") as file:
    json.dump([spent["run"] - spent[measure], spent[measure], spent[report]], file)
sys.exit(code)
"""
"""The command, with the processor time of run, measure and report. It also works with the release."""


class Cost(NamedTuple):
    processor_s: float
    wall_s: float
    megabytes: float
    play_s: float = 0
    measure_s: float = 0
    report_s: float = 0


class Side(NamedTuple):
    tree: Path
    bytecode: Path

    def warm_up(self) -> None:
        """Compile the bytecode and templates, so that no measured command pays for them."""
        compile_all = [sys.executable, "-X", f"pycache_prefix={self.bytecode}", "-m", "compileall", "-q"]
        subprocess.run([*compile_all, self.tree / "ipchain"], check=True)
        self.cost(("run", "healthy"))  # compiles libraries and templates

    def cost(self, words: Sequence[str], *, phases: bool = False) -> Cost:
        """Run the command once in an empty folder."""
        environment = {name: value for name, value in os.environ.items() if not name.startswith("IPCHAIN_")}
        environment |= {"PYTHONPATH": str(self.tree), "PYTHONPYCACHEPREFIX": str(self.bytecode)}
        for name in ("PYTHONDONTWRITEBYTECODE", "CI"):
            environment.pop(name, None)
        command = [sys.executable, *(("-c", TIMED_PHASES) if phases else ("-m", "ipchain")), *words]
        with tempfile.TemporaryDirectory(prefix="ipchain-bench-") as folder, tempfile.TemporaryFile("w+") as said:
            began = time.monotonic()
            process = subprocess.Popen(command, cwd=folder, env=environment, stdout=said, stderr=said)
            _, status, used = os.wait4(process.pid, 0)
            wall_s, process.returncode = time.monotonic() - began, os.waitstatus_to_exitcode(status)
            if process.returncode not in {0, 3}:  # 3: a short campaign or comparison does not reach everything
                said.seek(0)
                sys.exit(f"{said.read()}\nipchain {' '.join(words)} in {self.tree}: exit {process.returncode}")
            spent = json.loads(Path(folder, "phases.json").read_text()) if phases else ()
        peak_bytes = used.ru_maxrss * (1 if sys.platform == "darwin" else 1024)
        return Cost(used.ru_utime + used.ru_stime, wall_s, peak_bytes / 1_000_000, *spent)


def medians(sides: Sequence[Side], words: Sequence[str], rounds: int, *, phases: bool = False) -> list[Cost]:
    """The median of each figure, for each side."""
    turns = [[side.cost(words, phases=phases) for side in sides] for _ in range(rounds)]
    return [Cost(*map(statistics.median, zip(*costs, strict=True))) for costs in zip(*turns, strict=True)]


def row(name: str, costs: Sequence[Cost], figure: str = "processor_s", unit: str = "s") -> None:
    ours, *theirs = (getattr(cost, figure) for cost in costs)
    digits = 2 if unit == "s" else 0
    other = "".join(f"{value:>10.{digits}f} {unit:<2}{ours / value:>8.2f}" for value in theirs)
    print(f"{name:<52}{ours:>9.{digits}f} {unit:<2}{other}", flush=True)


def checks(sides: Sequence[Side], rounds: int) -> None:
    """`cable-cut`, and the three shipped files that take longest in a first round."""
    paths = sorted(path for path in (ROOT / "scenarios").rglob("*.ipchain.yaml") if path.parent.name != "large")
    names = [path.name.removesuffix(".ipchain.yaml") for path in paths]
    first = {name: sides[0].cost(("check", name)).processor_s for name in names}
    for name in dict.fromkeys(("cable-cut", *sorted(names, key=first.get, reverse=True)[:3])):
        having = [side for side in sides if any((side.tree / "scenarios").rglob(f"{name}.ipchain.yaml"))]
        row(f"check {name}", medians(having, ("check", name), rounds))


def long_runs(sides: Sequence[Side], lengths_min: Sequence[int], rounds: int) -> None:
    """The load of `cable-cut` goes on to the end: 60 filings a minute."""
    for minutes in lengths_min:
        costs = medians(sides, ("run", "cable-cut", "--set", f"duration={minutes} min"), rounds, phases=True)
        for phase in ("play", "measure", "report"):
            row(f"cable-cut for {minutes:,} min: {phase}", costs, f"{phase}_s")
        row(f"cable-cut for {minutes:,} min: memory", costs, "megabytes", "MB")


def table(sides: Sequence[Side], parts: Sequence[str], rounds: int, long_rounds: int, *, quick: bool) -> None:
    for side in sides:
        side.warm_up()
    if "run" in parts:
        row("run cable-cut", medians(sides, ("run", "cable-cut"), rounds))
    if "check" in parts:
        checks(sides, rounds)
    campaigns = {
        "fuzz": (("fuzz", "raft", "--seeds", "0-99"), rounds),
        "comparison": (("run", "raft-and-pbft", *("--seeds", "1-2") * quick), long_rounds),
    }
    for part, (words, count) in campaigns.items():
        if part in parts:
            costs = medians(sides, words, count)
            row(" ".join(words), costs)
            row(f"  wall time on {os.cpu_count()} processors", costs, "wall_s")
    if "long" in parts:
        long_runs(sides, (10, 100) if quick else (10, 100, 1000), long_rounds)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--against", default=RELEASE, metavar="COMMIT_OR_FOLDER", help="default: the release; or none")
    parser.add_argument("--parts", default=",".join(PARTS))
    parser.add_argument("--rounds", type=int, default=5)
    parser.add_argument("--long-rounds", type=int, help="of the comparison and the long runs; default: --rounds")
    parser.add_argument("--quick", action="store_true")
    chosen = parser.parse_args()
    parts, rounds = chosen.parts.split(","), 1 if chosen.quick else chosen.rounds
    long_rounds = rounds if chosen.long_rounds is None else chosen.long_rounds
    if not set(parts) <= set(PARTS) or min(rounds, long_rounds) < 1:
        parser.error(f"parts are {', '.join(PARTS)}; rounds are 1 or more")
    with (
        nullcontext() if chosen.against == "none" else checkout(chosen.against) as other,
        tempfile.TemporaryDirectory(prefix="ipchain-bench-") as bytecode,
    ):
        sides = [Side(tree, Path(bytecode)) for tree in (ROOT, other) if tree is not None]
        heading = f"{Path(chosen.against).name:>12}{'ratio':>9}" if other else ""
        print(f"{'Processor time':<52}{'this tree':>11} {heading}", flush=True)
        table(sides, parts, rounds, long_rounds, quick=chosen.quick)


if __name__ == "__main__":
    main()
