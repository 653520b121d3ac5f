"""A Dask cluster that cannot work gives an error with the reason, and the finished runs are kept."""

import logging
import os
import subprocess
import sys
from contextlib import ExitStack

import pytest

from ipchain.errors import ComputerError
from ipchain.simulator.comparisons import cluster
from ipchain.simulator.comparisons.comparison import RunCache, compare
from ipchain.simulator.comparisons.workers import WorkerPool
from tests.support.simulator.small_comparison import small

pytestmark = [pytest.mark.slow, pytest.mark.filterwarnings("ignore")]

SERVER = """
import asyncio, sys
from distributed import Scheduler, Worker

address, has_ipchain = sys.argv[1:]
if has_ipchain == "False":
    sys.modules["ipchain"] = None

async def serve():
    options = {"host": "127.0.0.1", "dashboard": False, "dashboard_address": "127.0.0.1:0"}
    if address:
        server = await Worker(address, nthreads=2, **options)
    else:
        server = await Scheduler(port=0, allowed_failures=1, **options)
    print(server.address, flush=True)
    await server.finished()

asyncio.run(serve())
"""


@pytest.fixture
def start():
    """Start a scheduler, or a worker for the scheduler at an address. Return its process and address."""
    pytest.importorskip("dask.distributed")
    with ExitStack() as cleanup:

        def start_server(address="", *, has_ipchain=True):
            command = (sys.executable, "-c", SERVER, address, str(has_ipchain))
            process = cleanup.enter_context(subprocess.Popen(command, stdout=subprocess.PIPE, text=True))
            cleanup.callback(process.kill)
            own_address = process.stdout.readline().strip()
            assert own_address
            return process, own_address

        yield start_server


@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("machine", ["worker", "scheduler"])
def test_a_machine_without_ipchain_is_named(machine, start):
    _, address = start(has_ipchain=machine != "scheduler")
    start(address, has_ipchain=machine != "worker")
    with pytest.raises(ComputerError, match=f"{machine} cannot load ipchain"):
        compare(small(), where=WorkerPool(scheduler=address))


@pytest.mark.parametrize(
    ("machine", "reason"),
    [
        pytest.param("worker", "no worker is left", id="worker"),
        pytest.param("scheduler", "connection to the scheduler was lost", marks=pytest.mark.broad, id="scheduler"),
    ],
)
def test_a_comparison_resumes_after_the_loss_of_a_machine(machine, reason, start, tmp_path, monkeypatch, caplog):
    monkeypatch.setattr(logging.getLogger("distributed"), "propagate", True)
    monkeypatch.setattr(cluster, "WORKER_RETURNS_WITHIN_S", 0)
    scheduler, address = start()
    worker, _ = start(address)
    victim = worker if machine == "worker" else scheduler
    finished_runs = []

    def kill(standing):
        finished_runs.append(standing)
        victim.kill()

    with pytest.raises(ComputerError, match=reason):
        compare(
            small(),
            seeds=[1, 2],
            where=WorkerPool(scheduler=address),
            cache=RunCache(tmp_path / "cache"),
            progress=kill,
        )
    assert "Traceback" not in caplog.text

    resumed = compare(small(), seeds=[1, 2], where=WorkerPool(1), cache=RunCache(tmp_path / "cache"))
    assert len(resumed.runs) - resumed.new_run_count == len(finished_runs) > 0


def test_a_scheduler_that_dies_while_a_result_is_fetched_leaves_no_traceback(start, monkeypatch, caplog):
    from distributed import Client

    scheduler, address = start()
    start(address)
    fetch_results = Client._gather_remote

    async def kill_and_fetch(*arguments):
        scheduler.kill()
        scheduler.wait()
        return await fetch_results(*arguments)

    monkeypatch.setattr(Client, "_gather_remote", kill_and_fetch)

    with pytest.raises(ComputerError, match="connection to the scheduler was lost"):
        compare(small(), where=WorkerPool(scheduler=address))
    assert "Traceback" not in caplog.text


def test_a_task_that_kills_its_workers_is_reported(start):
    _, address = start()
    start(address)
    start(address)
    with pytest.raises(ComputerError, match=r"every worker that tried .* died"):
        list(cluster.map_on_cluster(os._exit, iter([1]), address))


def test_a_replaced_worker_finishes_the_tasks(start):
    _, address = start()
    worker, _ = start(address)
    results = cluster.map_on_cluster(abs, iter(range(9)), address)
    first_result = next(results)
    worker.kill()
    start(address)
    assert sorted([first_result, *results]) == list(range(9))
