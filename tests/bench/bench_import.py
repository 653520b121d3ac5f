"""Ten times the rows of a register must take at most twelve times the processor time, or this exits with 1.

    python -m tests.bench.bench_import

The two sizes take turns, and the least time counts. The last line is the time to refuse one record too many.
"""

import gc
import json
import sys
import time

from ipchain.register_files.records import MAX_RECORDS, UnreadableRegister
from tests.support.scenario.register_files import read

MAX_RATIO = 12
ROWS = 4_000
ROUNDS = 3
HEADER = ("Application number", "Mark", "Goods", "Owner", "Status")


def list_rows(count, mark="AURORA", goods="tea"):
    return [(str(1_000_000 + index), mark, goods, f"Owner {index // 10} AG", "Registered") for index in range(count)]


def format_table(count, **cells):
    return "\n".join(map(",".join, [HEADER, *list_rows(count, **cells)]))


CASES = {
    "unquoted": format_table,
    "cells of many lines": lambda count: format_table(count, goods='"' + "milk, eggs, cheese\n" * 20 + '"'),
    "stray quotes": lambda count: format_table(count, mark='12"', goods='"tea'),
    "JSON": lambda count: json.dumps([dict(zip(HEADER, row, strict=True)) for row in list_rows(count)]),
}


def measure_seconds(text, expected_count):
    """Time an import. An `expected_count` of 0 means that the register has too many records."""
    gc.collect()
    started = time.process_time()
    try:
        count = len(read(text, "GB").imported)
    except UnreadableRegister as error:
        if "rows in one table" not in error.message:
            raise
        count = 0
    assert count == expected_count, count
    return time.process_time() - started


def main():
    print(f"| Case | {ROWS:,} rows | {10 * ROWS:,} rows | Ratio |\n| --- | --- | --- | --- |")
    ratios = []
    for name, build_text in CASES.items():
        rounds = [[measure_seconds(build_text(count), count) for count in (ROWS, 10 * ROWS)] for _ in range(ROUNDS)]
        small_s, large_s = map(min, zip(*rounds, strict=True))
        ratios.append(large_s / small_s)
        print(f"| {name} | {small_s:.2f} s | {large_s:.2f} s | {ratios[-1]:.1f} |", flush=True)

    refusal_s = measure_seconds(format_table(MAX_RECORDS + 1), 0)
    print(f"refusal: {refusal_s:.2f} s")
    sys.exit(max(ratios) > MAX_RATIO)


if __name__ == "__main__":
    main()
