"""Workers, forked and spawned: results, errors, signals, clean-up, and threads."""

import os
import signal
import time
from concurrent.futures import ThreadPoolExecutor
from functools import partial

import pytest

from ipchain.cli.deadline import treat_termination_as_interrupt
from ipchain.errors import ComputerError
from ipchain.simulator.processes import BugInWorker, ProcessPool, can_fork, check_interrupt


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
