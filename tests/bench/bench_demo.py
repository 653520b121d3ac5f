"""Compare the CPU time of `make demo` with that of `ipchain run cable-cut` at a5fcb29b. `make bench-all` prints it.

    python tests/bench/bench_demo.py            # medians of 9 rounds
    python tests/bench/bench_demo.py --quick    # one round

The method is that of `bench_commands.py`: a process per command, compiled bytecode, and alternating sides.
The exit code is 1 if the ratio is above 0.7.
"""

import argparse
import statistics
import sys
from pathlib import Path

from sides import Side, open_sides

DEMO = ("run", "tour", "--signatures", "ed25519")
BASELINE = ("run", "cable-cut")
BASELINE_COMMIT = "a5fcb29b"
MAX_RATIO = 0.7
ROUNDS = 9


def measure_cpu_seconds(current: Side, baseline: Side, rounds: int) -> tuple[float, float]:
    """Return the median CPU time of the demo and of the baseline."""
    demo_times = []
    baseline_times = []
    for _ in range(rounds):
        demo_times.append(current.measure_command(DEMO).processor_s)
        baseline_times.append(baseline.measure_command(BASELINE).processor_s)
    return statistics.median(demo_times), statistics.median(baseline_times)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--against", default=BASELINE_COMMIT, metavar="COMMIT_OR_FOLDER", help="default: %(default)s")
    parser.add_argument("--quick", action="store_true")
    arguments = parser.parse_args()
    rounds = 1 if arguments.quick else ROUNDS

    with open_sides(arguments.against) as (current, baseline):
        demo_s, baseline_s = measure_cpu_seconds(current, baseline, rounds)

    ratio = demo_s / baseline_s
    print(f"{demo_s:5.2f} s  ipchain {' '.join(DEMO)}")
    print(f"{baseline_s:5.2f} s  ipchain {' '.join(BASELINE)} at {Path(arguments.against).name}")
    print(f"{ratio:5.2f}    ratio of CPU times; at most {MAX_RATIO} is required")
    return 0 if ratio <= MAX_RATIO else 1


if __name__ == "__main__":
    sys.exit(main())
