"""Instructions and processor time of typical work, beside another commit in the same run. `make bench` prints it.

    python tests/bench/bench_speed.py                    # against the last release; about four minutes
    python tests/bench/bench_speed.py --against HEAD~1   # a commit, or a folder with `ipchain/`
    python tests/bench/bench_speed.py --only tiny,madrid --rounds 5
    python tests/bench/bench_speed.py --quick            # one round, and no instruction counts

Timing noise hides a slow rise in cost, and instruction counts show it. Valgrind's cachegrind counts them, but is about
50 times slower than a plain run, so whole commands are only timed. The sides take turns. Times are medians, and their
ratio is the median of the ratios within each round. A ratio above 1 means that this tree is faster.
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

import bench_madrid
import short_workloads
from short_workloads import FUZZ, WORKLOADS
from sides import LAST_RELEASE, Side, open_sides

COMMANDS = {
    "cable-cut": ("`ipchain run cable-cut`", ("run", "cable-cut")),
    "fuzz": ("`ipchain fuzz raft`, 30 schedules", (*FUZZ, "--seeds", "0-29")),
    "madrid": ("a hundredth of `year-of-madrid`", bench_madrid.build_arguments(0.01)),
}
"""By name, a title and the arguments of `ipchain`."""

TITLES = {name: title for name, (title, _) in (WORKLOADS | COMMANDS).items()}
CACHEGRIND = ("valgrind", "--tool=cachegrind", "--cache-sim=no", "--quiet", "--cachegrind-out-file=%p.counts")


def run_short_workloads(side: Side, names: Sequence[str], folder: str, *, counts: bool = False) -> list[dict]:
    """Run those of the named workloads that are short, in one process, and return what it prints of each."""
    if WORKLOADS.keys().isdisjoint(names):
        return []
    command = [sys.executable, short_workloads.__file__, *names]
    process = subprocess.run(
        [*CACHEGRIND, *command, "--fork"] if counts else command,
        cwd=folder,
        env=side.environment | {"PYTHONHASHSEED": "0"},  # the seed changes the number of collisions in dictionaries
        capture_output=True,
        text=True,
        check=False,
    )
    if process.returncode:
        sys.exit(f"{process.stderr}\nThe workloads failed in {side.tree}.")
    return [json.loads(line) for line in process.stdout.splitlines()]


def measure_seconds(side: Side, names: Sequence[str]) -> dict[str, float]:
    """Run each workload once, and return its processor time by name."""
    with tempfile.TemporaryDirectory(prefix="ipchain-bench-") as folder:
        seconds = {report["name"]: report["seconds"] for report in run_short_workloads(side, names, folder)}
    for name, (_, arguments) in COMMANDS.items():
        if name in names:
            seconds[name] = side.measure_command(arguments).processor_s
    return seconds


def count_instructions(side: Side, names: Sequence[str]) -> dict[str, int]:
    """Count the instructions of the short workloads, by name."""
    with tempfile.TemporaryDirectory(prefix="ipchain-bench-") as folder:

        def read_count(process_id: int) -> int:
            counts = Path(folder, f"{process_id}.counts").read_bytes()
            return int(re.search(rb"^summary: (\d+)", counts, re.MULTILINE)[1])

        reports = run_short_workloads(side, names, folder, counts=True)
        return {report["name"]: read_count(report["after"]) - read_count(report["before"]) for report in reports}


def measure_rounds(sides: Sequence[Side], names: Sequence[str], rounds: int) -> list[list[dict[str, float]]]:
    """Return the times of each round, for each side."""
    rounds_by_side = [[] for _ in sides]
    turns = list(zip(sides, rounds_by_side, strict=True))
    for _ in range(rounds):
        for side, side_rounds in turns:
            side_rounds.append(measure_seconds(side, names))
        turns.reverse()
    return rounds_by_side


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
    our_rounds, their_rounds = measure_rounds(sides, names, rounds)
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
