"""Compare the CPU time of the demo and of a comparison with that of earlier releases. `make bench-all` prints it.

    python -m tests.bench.bench_demo            # medians of 5 rounds
    python -m tests.bench.bench_demo --quick    # one round

Each command is a process with compiled bytecode. The sides take turns in short slices, and the ratio is the median of
the ratios within each round. The exit code is 1 if a ratio is above its limit.
"""

import argparse
import statistics
import sys
from collections.abc import Sequence
from typing import NamedTuple

from tests.bench.sides import LAST_RELEASE, Side, open_sides, run_commands_in_slices

DEMO = ("run", "tour", "--signatures", "ed25519")
COMPARISON = ("run", "raft-and-pbft", "--seeds", "1-3", "--jobs", "1")
ROUNDS = 5


class Limit(NamedTuple):
    """A command may take `max_ratio` times the CPU time of an earlier release's command."""

    command: Sequence[str]
    baseline_command: Sequence[str]
    max_ratio: float


LIMITS_BY_COMMIT = {
    LAST_RELEASE: (Limit(DEMO, DEMO, 1.1), Limit(COMPARISON, COMPARISON, 1.1)),
    "a5fcb29b": (Limit(DEMO, ("run", "cable-cut"), 0.7),),
}


def check_limit(limit: Limit, sides: Sequence[Side], commit: str, rounds: int) -> bool:
    """Measure both commands, print their CPU times, and return whether the ratio is within the limit."""
    commands = [("-m", "ipchain", *command) for command in (limit.command, limit.baseline_command)]
    current_times = []
    baseline_times = []
    ratios = []
    for _ in range(rounds):
        current, baseline = run_commands_in_slices(sides, commands)
        current_times.append(current.processor_s)
        baseline_times.append(baseline.processor_s)
        ratios.append(current.processor_s / baseline.processor_s)

    ratio = statistics.median(ratios)
    print(f"{statistics.median(current_times):5.2f} s  ipchain {' '.join(limit.command)}")
    print(f"{statistics.median(baseline_times):5.2f} s  ipchain {' '.join(limit.baseline_command)} at {commit}")
    print(f"{ratio:5.2f}    ratio of CPU times; at most {limit.max_ratio} is required\n", flush=True)
    return ratio <= limit.max_ratio


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--against", choices=LIMITS_BY_COMMIT, help="only this release; default: all")
    parser.add_argument("--quick", action="store_true")
    arguments = parser.parse_args()
    rounds = 1 if arguments.quick else ROUNDS
    commits = [arguments.against] if arguments.against else list(LIMITS_BY_COMMIT)

    verdicts = []
    for commit in commits:
        with open_sides(commit) as sides:
            verdicts += [check_limit(limit, sides, commit, rounds) for limit in LIMITS_BY_COMMIT[commit]]
    return 0 if all(verdicts) else 1


if __name__ == "__main__":
    sys.exit(main())
