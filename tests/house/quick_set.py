"""`pytest -p quick_set`, the check before each commit. It chooses test files by what they import, so no list is kept.

A file counts with the harnesses that it imports. A chosen test that starts a process or opens a port fails.
"""

import platform
import re
import sys
from functools import cache
from pathlib import Path

import pytest

from ipchain.report.build import commit

TESTS = Path(__file__).parents[1]

PROCESSES = r"subprocess|multiprocessing|asyncio|socket|playwright|ipchain\.(live|node\.(node|broker|local_network))"
SEARCHES = r"hypothesis|\w*(schedule|mutant)s?|ipchain\.(exploration|experiment\.(fuzz|validation|shrinking))"
WHOLE_RUNS = r"ipchain$|ipchain\.(api|cli|report|experiment|ecosystem|simulation\.world)"

LAW = ("rights/", "checkers/", "scenario/test_casebook.py")
"""A story of law is short, so these may play whole runs."""

_IMPORT = re.compile(r"^ *(?:from ([\w.]+) import (\([^)]*\)|.*)|import ([\w.]+))", re.MULTILINE)
_STARTS = frozenset({"subprocess.Popen", "os.fork", "os.posix_spawn", "os.system", "socket.bind"})
_started = []


@cache
def _harnesses():
    return {path.stem: path for path in TESTS.rglob("*.py")}


@cache
def _imported(path):
    names = set()
    for package, members, module in _IMPORT.findall(path.read_text(encoding="utf-8")):
        names |= {module} if module else {package, *(f"{package}.{one}" for one in re.findall(r"\w+", members))}
    return names


def uses(path):
    """All that a file imports, also through other files of the tests."""
    names, unread = set(), [path]
    while unread:
        new = _imported(unread.pop()) - names
        names |= new
        unread += (_harnesses()[name] for name in new if name in _harnesses())
    return names


def is_quick(path):
    is_law = path.is_relative_to(TESTS) and path.relative_to(TESTS).as_posix().startswith(LAW)
    costly = re.compile(rf"({PROCESSES}|{SEARCHES}{'' if is_law else f'|{WHOLE_RUNS}'})\b")
    return not any(map(costly.match, uses(path)))


def pytest_configure(config):
    config.option.markexpr = config.option.markexpr or "not slow"
    commit(), platform.platform()  # the first saved run would ask git and uname for these
    sys.addaudithook(lambda event, _: _started.append(event) if event in _STARTS else None)


def pytest_ignore_collect(collection_path):
    return (collection_path.match("test_*.py") and not is_quick(collection_path)) or None


@pytest.hookimpl(wrapper=True)
def pytest_runtest_call():
    _started.clear()
    result = yield
    if _started:
        pytest.fail(f"{_started[0]} in a quick test: mark it slow, or name what it imports in {Path(__file__).name}")
    return result
