"""Processor time, memory and disk of a part of `year-of-madrid`, with its report.

python -m tests.bench.bench_madrid 0.1     a tenth of the year
"""

import argparse
import resource
import subprocess
import sys
from pathlib import Path
from tempfile import TemporaryDirectory


def list_overrides(share):
    """List the settings that shorten the scenario to this share of the year."""
    hours = round(share * 365 * 24)
    return f"duration={hours + 7} h", f"load.filings.until={hours} h"


def build_arguments(share):
    """Build the arguments of `ipchain` for this share of the year."""
    shortened = (argument for override in list_overrides(share) for argument in ("--set", override))
    return ("run", "year-of-madrid", "--allow-large", *shortened)


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("share", type=float, help="of the year")
    arguments = build_arguments(parser.parse_args().share)
    with TemporaryDirectory() as runs:
        command = [sys.executable, "-m", "ipchain", *arguments, "--runs", runs]
        code = subprocess.run(command, check=False).returncode
        disk = sum(file.stat().st_size for file in Path(runs).rglob("*") if file.is_file())
    used = resource.getrusage(resource.RUSAGE_CHILDREN)
    print(
        f"{used.ru_utime + used.ru_stime:.1f} s, {used.ru_maxrss / 1000:.0f} MB of memory, {disk / 1e6:.0f} MB of disk"
    )
    return code


if __name__ == "__main__":
    sys.exit(main())
