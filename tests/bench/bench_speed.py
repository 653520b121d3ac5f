"""Instructions and processor time of typical work, beside another commit in the same run. `make bench` prints it.

    python -m tests.bench.bench_speed                    # against the last release; about four minutes
    python -m tests.bench.bench_speed --against HEAD~1   # a commit, or a folder with `ipchain/`
    python -m tests.bench.bench_speed --only tiny,madrid --rounds 5
    python -m tests.bench.bench_speed --quick            # one round, and no instruction counts

Timing noise hides a slow rise in cost, and instruction counts show it. Valgrind's cachegrind counts them, but is about
50 times slower than a plain run, so whole commands are only timed. The sides take turns in short slices. Times are
medians, and their ratio is the median of the ratios within each round. Above 1, this tree is faster.
"""

import argparse
import json
import re
import shutil
import statistics
import subprocess
import sys
import tempfile
from collections.abc import Sequence
from pathlib import Path

from tests.bench import bench_madrid, short_workloads
from tests.bench.short_workloads import FUZZ, WORKLOADS
from tests.bench.sides import LAST_RELEASE, Side, open_sides, run_in_slices
from tests.support import other_checkout
from tests.support.paths import ROOT

SALE = ROOT / "tests" / "bench" / "inputs" / "sale.ipchain.yaml"
COMMANDS = {
    "sale": ("`ipchain run` of the README's scenario", ("run", str(SALE))),
    "cable-cut": ("`ipchain run cable-cut`", ("run", "cable-cut")),
    "fuzz": ("`ipchain fuzz raft`, 20 schedules", (*FUZZ, "--seeds", "20-39")),
    "madrid": ("a hundredth of `year-of-madrid`", bench_madrid.build_arguments(0.01)),
}
"""By name, a title and the arguments of `ipchain`."""

TITLES = {name: title for name, (title, _) in (WORKLOADS | COMMANDS).items()}
CACHEGRIND = ("valgrind", "--tool=cachegrind", "--cache-sim=no", "--quiet", "--cachegrind-out-file=%p.counts")


def measure_round(sides: Sequence[Side], names: Sequence[str]) -> list[dict[str, float]]:
    """Run each workload once, and return for each side the processor seconds by name."""
    seconds_by_side = []
    for finished in run_in_slices(sides, other_checkout.build_arguments(short_workloads.__name__, *names)):
        reports = map(json.loads, finished.output.splitlines())
        seconds_by_side.append({report["name"]: report["seconds"] for report in reports})

    for name in filter(COMMANDS.__contains__, names):
        _, arguments = COMMANDS[name]
        for seconds, finished in zip(seconds_by_side, run_in_slices(sides, ("-m", "ipchain", *arguments)), strict=True):
            seconds[name] = finished.processor_s
    return seconds_by_side


def count_instructions(side: Side, names: Sequence[str]) -> dict[str, int]:
    """Count the instructions of the short workloads, by name."""
    command = [*CACHEGRIND, sys.executable, *other_checkout.build_arguments(short_workloads.__name__, *names, "--fork")]
    environment = side.environment | {"PYTHONHASHSEED": "0"}  # the seed changes the collisions in dictionaries
    with tempfile.TemporaryDirectory(prefix="ipchain-bench-") as folder:
        process = subprocess.run(command, cwd=folder, env=environment, capture_output=True, text=True, check=False)
        if process.returncode:
            sys.exit(f"{process.stderr}\nThe workloads failed under valgrind in {side.tree}.")

        def read_count(process_id: int) -> int:
            counts = Path(folder, f"{process_id}.counts").read_bytes()
            return int(re.search(rb"^summary: (\d+)", counts, re.MULTILINE)[1])

        reports = map(json.loads, process.stdout.splitlines())
        return {report["name"]: read_count(report["after"]) - read_count(report["before"]) for report in reports}


def format_instructions(ours: int | None, theirs: int | None) -> str:
    if ours is None or theirs is None:
        return "- | - | -"
    return f"{ours / 1e6:,.1f} | {theirs / 1e6:,.1f} | {theirs / ours:.3f}"


def format_seconds(ours: Sequence[float], theirs: Sequence[float]) -> str:
    ratios = [their_s / our_s for our_s, their_s in zip(ours, theirs, strict=True)]
    ratio = f"{statistics.median(ratios):.2f} ({min(ratios):.2f} to {max(ratios):.2f})"
    return f"{statistics.median(ours):.3f} | {statistics.median(theirs):.3f} | {ratio}"


def print_table(sides: Sequence[Side], names: Sequence[str], rounds: int, *, counts_instructions: bool) -> None:
    # The timed rounds come first: they compile whatever bytecode is still missing, which would add to the counts.
    our_rounds, their_rounds = zip(*(measure_round(sides, names) for _ in range(rounds)), strict=True)
    our_counts, their_counts = (count_instructions(side, names) if counts_instructions else {} for side in sides)

    print(f"| Workload | Million instructions | then | Ratio | Processor seconds | then | Ratio |\n|{' --- |' * 7}")
    for name in names:
        instructions = format_instructions(our_counts.get(name), their_counts.get(name))
        seconds = format_seconds([times[name] for times in our_rounds], [times[name] for times in their_rounds])
        print(f"| {TITLES[name]} | {instructions} | {seconds} |")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--against", default=LAST_RELEASE, metavar="COMMIT_OR_FOLDER", help="default: %(default)s")
    parser.add_argument("--only", default=",".join(TITLES), help="default: %(default)s")
    parser.add_argument("--rounds", type=int, default=3)
    parser.add_argument("--quick", action="store_true", help="one round, and no instruction counts")
    arguments = parser.parse_args()
    names = arguments.only.split(",")
    rounds = 1 if arguments.quick else arguments.rounds
    if not set(names) <= TITLES.keys() or rounds < 1 or arguments.against == "none":
        parser.error(f"workloads are {', '.join(TITLES)}; rounds are 1 or more; a commit or folder is needed")

    has_valgrind = shutil.which("valgrind") is not None
    if not has_valgrind:
        print("valgrind is not installed, so no instructions are counted; the table has times alone.")
    print(f"Python {sys.version.split()[0]}; medians of {rounds}; then: {arguments.against}\n", flush=True)
    with open_sides(arguments.against) as sides:
        print_table(sides, names, rounds, counts_instructions=has_valgrind and not arguments.quick)


if __name__ == "__main__":
    main()
