"""Forked workers: results, errors, signals and clean-up."""

import multiprocessing
import signal
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor

import pytest

from ipchain.cli.deadline import terminated_like_interrupted
from ipchain.errors import ComputerError
from ipchain.experiment.forking import BugInWorker, can_fork, forked_map
from ipchain.experiment.workers import WorkerPool, each


@pytest.fixture(autouse=True)
def _no_worker_is_left():
    before = set(multiprocessing.active_children())
    yield
    assert set(multiprocessing.active_children()) <= before


def test_results_keep_their_order_when_a_later_one_finishes_first(monkeypatch):
    monkeypatch.setattr("ipchain.experiment.workers.can_fork", lambda: True)
    last_began = multiprocessing.get_context("fork").Event()

    def work(number):
        {0: last_began.wait, 3: last_began.set}.get(number, int)()
        return number

    assert list(each(work, range(4), WorkerPool(2))) == [0, 1, 2, 3]


def test_closing_stops_running_work_and_takes_no_more():
    items = iter(range(9))
    results = forked_map(lambda number: number and signal.pause(), items, 2)
    assert next(results) == (0, 0)
    results.close()
    assert next(items) == 2


def test_a_bug_arrives_with_its_traceback():
    with pytest.raises(BugInWorker, match=r"(?s)Traceback.*ZeroDivisionError"):
        list(forked_map(lambda number: 1 / number, [1, 0], 2))


def test_workers_ignore_ctrl_c_and_do_not_inherit_handlers():
    with terminated_like_interrupted():
        assert dict(forked_map(signal.getsignal, [signal.SIGINT, signal.SIGTERM], 2)) == {
            0: signal.SIG_IGN,
            1: signal.SIG_DFL,
        }
        with pytest.raises(ComputerError, match="ended from outside"):
            list(forked_map(signal.raise_signal, [signal.SIGTERM], 1))


def test_a_process_with_threads_is_not_forked():
    with ThreadPoolExecutor() as pool:
        assert not pool.submit(can_fork).result()


@pytest.mark.skipif(sys.platform != "linux", reason="only Linux forks")
def test_a_script_forks_and_its_workers_end_when_it_dies():
    script = """
import os, sys
from ipchain.experiment.workers import WorkerPool, each
results = each(abs, range(9), WorkerPool(2))
print(next(results), "joblib" in sys.modules, flush=True)
os._exit(0)
"""
    # Workers hold the output pipe, so this returns only when all have ended.
    assert subprocess.check_output([sys.executable, "-c", script], text=True) == "0 False\n"
