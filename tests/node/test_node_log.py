"""The log of an office's process when something beside the office fails: a library, a thread, or the memory."""

import json
import subprocess
import sys

import pytest

from tests.support.node.node_network import open_network

pytestmark = pytest.mark.slow

PROGRAM = """\
import asyncio, sys, threading, warnings
from ipchain.cli import app
from ipchain.cli.offices import node_run

class Undeletable:
    def __del__(self):
        int("finalizer")

def disturb_libraries(node):
    loop = asyncio.get_running_loop()
    loop.call_soon(loop.add_writer, 9999, print)  # as the MQTT client does after its socket has closed
    loop.create_future().set_exception(ConnectionResetError("future"))
    thread = threading.Thread(target=int, args=("thread",))
    thread.start()
    thread.join()
    warnings.warn("warning")
    Undeletable()
    loop.call_later(0.1, node.stop)

def exhaust_memory(node):
    threading.stack_size(1 << 60)  # no further thread can start
    asyncio.get_running_loop().call_later(5, node.stop)  # unless it has failed
    asyncio.get_running_loop().call_later(0.1, bytes, 1 << 60)

disturb = globals()[sys.argv[1]]
run_node = node_run.run_node
node_run.run_node = lambda *given: run_node(*given[:-1], lambda node: (given[-1](node), disturb(node)))
sys.exit(app.main(sys.argv[2:]))
"""


def run_office(folder, disturbance):
    with open_network(folder, ("EM",)) as network:
        words = f"node EM --consortium consortium.yaml --broker {network.broker.address} --data data --keys keys/EM"
        command = [sys.executable, "-c", PROGRAM, disturbance, *words.split(), "--test-keys", "--new"]
        return subprocess.run(command, cwd=folder, capture_output=True, text=True, timeout=120, check=False)


def test_the_output_of_libraries_is_json_too(tmp_path):
    office = run_office(tmp_path, "disturb_libraries")

    lines = [json.loads(line) for line in office.stderr.splitlines()]
    causes = " ".join(line["why"] for line in lines if line["reason"] == "library-message")
    assert office.returncode == 0
    for cause in ("Bad file descriptor", "future", "thread", "warning", "finalizer"):
        assert cause in causes


def test_an_office_without_memory_exits_with_4(tmp_path):
    office = run_office(tmp_path, "exhaust_memory")

    assert (office.returncode, "enough memory" in office.stderr, "Traceback" in office.stderr) == (4, True, False)
    assert "MemoryError" in office.stderr.partition('"failed"')[2]
