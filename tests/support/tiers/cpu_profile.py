"""A pytest plugin that writes the CPU time of each case to a file.

pytest -p tests.support.tiers.cpu_profile --cpu-profile=FILE
"""

import time
from contextlib import suppress
from itertools import count
from pathlib import Path

import msgspec
import psutil
import pytest

from tests.support.tiers.assignment import CaseCost

MIN_SCAN_INTERVAL_S = 0.1
"""Listing the processes takes longer than most tests, and a quicker test has started none that matters."""

_POSITION = pytest.StashKey[int]()


def pytest_addoption(parser):
    parser.addoption("--cpu-profile", type=Path, help="write the CPU time of each case to this JSON file")


def pytest_configure(config):
    config.pluginmanager.register(CpuProfiler())


class CpuClock:
    """The CPU time of this process and all its descendants, such as offices, workers and browsers."""

    def __init__(self):
        self._descendants_s = 0.0
        self._last_reading_s = 0.0

    def read(self):
        if time.monotonic() - self._last_reading_s > MIN_SCAN_INTERVAL_S:
            self._descendants_s = measure_descendants()
        self._last_reading_s = time.monotonic()
        return time.process_time() + self._descendants_s


def measure_descendants():
    process = psutil.Process()
    times = process.cpu_times()
    total_s = times.children_user + times.children_system
    for descendant in process.children(recursive=True):
        with suppress(psutil.Error):
            times = descendant.cpu_times()
            total_s += times.user + times.system + times.children_user + times.children_system
    return total_s


class CpuProfiler:
    """Measures in each worker, and gathers the costs in the controller from the workers' reports."""

    def __init__(self):
        self._clock = CpuClock()
        self._positions = count()
        self._started_s = 0.0
        self._fixtures_s = {}
        self._costs = []

    def pytest_itemcollected(self, item):
        item.stash[_POSITION] = next(self._positions)

    @pytest.hookimpl(wrapper=True)
    def pytest_runtest_protocol(self, item):
        self._fixtures_s = dict.fromkeys(item.fixturenames, 0.0)
        self._started_s = self._clock.read()
        return (yield)

    @pytest.hookimpl(wrapper=True)
    def pytest_fixture_setup(self, fixturedef):
        if fixturedef.scope == "function":
            self._fixtures_s.pop(fixturedef.argname, None)
            return (yield)
        started_s = self._clock.read()
        try:
            return (yield)
        finally:
            self._fixtures_s[fixturedef.argname] = self._clock.read() - started_s

    @pytest.hookimpl(wrapper=True)
    def pytest_runtest_makereport(self, item):
        report = yield
        if report.when == "teardown":
            own_s = self._clock.read() - self._started_s - sum(self._fixtures_s.values())
            cost = CaseCost(item.nodeid, item.stash[_POSITION], max(own_s, 0.0), self._fixtures_s)
            report.case_cost = msgspec.to_builtins(cost)
        return report

    def pytest_runtest_logreport(self, report):
        if report.when == "teardown":
            self._costs.append(report.case_cost)

    def pytest_sessionfinish(self, session):
        if not hasattr(session.config, "workerinput"):
            file = session.config.getoption("cpu_profile")
            file.parent.mkdir(parents=True, exist_ok=True)
            file.write_bytes(msgspec.json.encode(self._costs))
