"""Workers, forked and spawned: results, errors, signals, clean-up, and threads that Python does not know."""

import os
import signal
import subprocess
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from functools import partial

import pytest

from ipchain.cli.deadline import treat_termination_as_interrupt
from ipchain.errors import ComputerError
from ipchain.simulator.processes import BugInWorker, ProcessPool, can_fork, check_interrupt

on_linux = pytest.mark.skipif(sys.platform != "linux", reason="only Linux forks")


@pytest.fixture(params=["forked", "spawned"])
def _either_way(request, monkeypatch):
    monkeypatch.setattr("ipchain.simulator.processes.can_fork", lambda: request.param == "forked")


def act(folder, word):
    match word:
        case "wait":
            while not (folder / "began").exists():
                time.sleep(0.01)
        case "begin":
            (folder / "began").touch()
        case "pid":
            return os.getpid()
        case "pause":
            signal.pause()
        case "bug":
            return 1 / 0
        case "signals":
            return [
                *map(signal.getsignal, (signal.SIGINT, signal.SIGTERM)),
                signal.pthread_sigmask(signal.SIG_BLOCK, ()),
            ]
        case "die":
            signal.raise_signal(signal.SIGTERM)
        case "loop":
            try:
                while True:
                    check_interrupt()
            except KeyboardInterrupt:
                return "interrupted"
    return word


@pytest.mark.slow
@pytest.mark.sampled_in_ci(2)
@pytest.mark.usefixtures("_either_way")
def test_results_keep_their_order_and_the_end_stops_running_work_and_takes_no_more(tmp_path):
    with ProcessPool(partial(act, tmp_path), 2) as workers:
        assert list(workers.map(["wait", "a", "b", "begin"])) == ["wait", "a", "b", "begin"]
        pids = set(workers.map(["pid", "pid"]))
        items = iter(["pause", "a", "b"])
        assert next(workers.map_unordered(items)) == (1, "a")
    assert (next(items), len(pids)) == ("b", 2)
    for pid in pids:
        with pytest.raises(ProcessLookupError):
            os.kill(pid, 0)


@pytest.mark.slow
@pytest.mark.usefixtures("_either_way")
def test_a_worker_leaves_interruption_to_its_parent_and_its_bugs_and_death_are_reported(tmp_path):
    def result(word):
        workers.submit(0, word)
        return workers.take_result()[1]

    with treat_termination_as_interrupt(), ProcessPool(partial(act, tmp_path), 1) as workers:
        assert result("signals") == [signal.SIG_IGN, signal.SIG_DFL, set()]
        workers.submit(7, "loop")
        workers.interrupt()
        assert workers.take_result() == (7, "interrupted")
        with pytest.raises(BugInWorker, match=r"(?s)Traceback.*ZeroDivisionError"):
            result("bug")
        with pytest.raises(ComputerError, match="ended from outside"):
            result("die")


def test_a_process_with_threads_is_not_forked():
    with ThreadPoolExecutor() as pool:
        assert not pool.submit(can_fork).result()


def output_of(*words, cwd=None):
    """Workers hold the output pipe, so this returns only when all have ended."""
    return subprocess.check_output([sys.executable, *words], text=True, cwd=cwd, timeout=240)


@pytest.mark.slow
@pytest.mark.sampled_in_ci(2)
@on_linux
@pytest.mark.parametrize(
    ("before", "forks"),
    [
        ("", True),
        ("del os.fork", False),
        ("c = ctypes.CDLL(None); c.pthread_create(ctypes.byref(ctypes.c_ulong()), None, c.pause, None)", False),
    ],
    ids=["alone", "without fork", "beside a C thread"],
)
def test_a_script_forks_where_that_is_safe_and_its_workers_end_when_it_dies(before, forks):
    script = f"""
import ctypes, os
from ipchain.simulator.comparisons.workers import WorkerPool, map_in_parallel
{before}
results = map_in_parallel(eval, ["'ctypes' in __import__('__main__').__dict__"] * 9, WorkerPool(2))
print(next(results), flush=True)
os._exit(0)
"""
    assert output_of("-c", script) == f"{forks}\n"


COMPARISON = """
ipchain: 1
title: Two models
duration: 3 s
offices: 3
load: [{register: {kind: trade-mark}, rate: 2 / s}]
variants: {consensus: {a: {model: raft}, b: {model: hub}}}
compare: {axes: {consensus: [a, b]}, seeds: 1-2}
"""

STUDY = """
import ipchain
import polars as pl

WEIGHTS = pl.DataFrame({"weight": [1, 2]})

def busiest(kinds):
    return pl.DataFrame({"kind": kinds}).group_by("kind").len()["len"].max()

def busiest_kind(trace):
    return busiest([type(event).__name__ for _, event in trace])

def weighted(trace):
    return WEIGHTS["weight"].sum()

print(busiest(["a", "a", "b"]))
for metric in (busiest_kind, weighted):
    made = ipchain.compare("two.ipchain.yaml", metrics=[metric], jobs=2)
    print(len(made.runs), any(name.startswith(metric.__name__) for name in made.figures))
"""


@pytest.mark.slow
def test_metrics_of_a_script_without_a_main_guard_work_after_polars_has_started_its_threads(tmp_path):
    """The second metric uses a data frame, so it cannot be written down for a new interpreter."""
    (tmp_path / "two.ipchain.yaml").write_text(COMPARISON)
    (tmp_path / "study.py").write_text(STUDY)
    assert output_of("study.py", cwd=tmp_path) == "2\n4 True\n4 True\n"
