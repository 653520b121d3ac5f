"""Print the branch coverage of the fast tests beside that of all tests, by package. `make coverage` runs this.

    python -m tests.maintenance.tier_coverage FAST.json ALL.json

Both files are JSON reports of coverage.py. Only branches count, not statements.
"""

import json
import sys
from collections import Counter
from pathlib import Path

TOTAL = "all packages"


def read_percentages(report_file):
    """Return the percentage of branches taken, by package, and then in total."""
    taken, possible = Counter(), Counter()
    for path, measurement in json.loads(Path(report_file).read_bytes())["files"].items():
        _, *folders, _ = Path(path).parts
        package = "/".join(folders[:2]) or "(top level)"
        taken[package] += measurement["summary"]["covered_branches"]
        possible[package] += measurement["summary"]["num_branches"]

    percentages = {package: 100 * taken[package] / count for package, count in sorted(possible.items()) if count}
    return percentages | {TOTAL: 100 * taken.total() / possible.total()}


def main(fast_report, full_report):
    fast, full = read_percentages(fast_report), read_percentages(full_report)
    print(f"{'package':<26} {'test':>8} {'test-all':>8} {'gap':>6}")
    for package in full:
        print(f"{package:<26} {fast[package]:>8.1f} {full[package]:>8.1f} {full[package] - fast[package]:>6.1f}")


if __name__ == "__main__":
    main(*sys.argv[1:])
