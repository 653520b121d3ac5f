"""A pytest plugin that prints what each test file costs: `pytest -p tests.support.tiers.costs` (Linux only).

`--durations` gives the time on the clock, which says little when four workers share two processors. This counts
processor time, with that of offices, brokers and browsers.
"""

import os
from collections import Counter
from contextlib import suppress
from pathlib import Path

import pytest

SHOWN_FILE_COUNT = 60

_cpu_s = Counter()
_clock_s = Counter()
_START_TICKS = pytest.StashKey[int]()


def count_ticks(pid="self"):
    """Count the processor time of a process and of its descendants, living or ended."""
    with suppress(OSError):
        fields = Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()
        children = " ".join(file.read_text() for file in Path(f"/proc/{pid}/task").glob("*/children")).split()
        return sum(map(int, fields[11:15])) + sum(map(count_ticks, children))
    return 0


@pytest.hookimpl(wrapper=True)
def pytest_runtest_protocol(item):
    item.stash[_START_TICKS] = count_ticks()
    return (yield)


@pytest.hookimpl(wrapper=True)
def pytest_runtest_makereport(item):
    report = yield
    if report.when == "teardown":
        # The count falls if a descendant is orphaned, as when a browser closes.
        report.cpu_s = max(0, count_ticks() - item.stash[_START_TICKS]) / os.sysconf("SC_CLK_TCK")
    return report


def pytest_runtest_logreport(report):
    _cpu_s[report.fspath] += getattr(report, "cpu_s", 0)
    _clock_s[report.fspath] += report.duration


def pytest_terminal_summary(terminalreporter):
    terminalreporter.section(f"{_cpu_s.total():.0f} CPU seconds in {len(_cpu_s)} files")
    for file, cpu_s in _cpu_s.most_common(SHOWN_FILE_COUNT):
        terminalreporter.line(f"{cpu_s:7.1f} s CPU {_clock_s[file]:7.1f} s on the clock  {file}")
