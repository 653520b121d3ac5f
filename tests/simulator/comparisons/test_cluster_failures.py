"""A Dask cluster that cannot work gives an error with the reason, and the finished runs are kept."""

import logging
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

address = sys.argv[1]

async def serve():
    options = {"host": "127.0.0.1", "dashboard": False, "dashboard_address": "127.0.0.1:0"}
    if address:
        server = await Worker(address, nthreads=2, **options)
    else:
        server = await Scheduler(port=0, **options)
    print(server.address, flush=True)
    await server.finished()

asyncio.run(serve())
"""


@pytest.fixture
def start():
    """Start a scheduler, or a worker for the scheduler at an address. Return its process and address."""
    pytest.importorskip("dask.distributed")
    with ExitStack() as cleanup:

        def start_server(address=""):
            command = (sys.executable, "-c", SERVER, address)
            process = cleanup.enter_context(subprocess.Popen(command, stdout=subprocess.PIPE, text=True))
            cleanup.callback(process.kill)
            own_address = process.stdout.readline().strip()
            assert own_address
            return process, own_address

        yield start_server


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
