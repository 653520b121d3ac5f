"""The fork server reports every exit, and a run waits for that report before it ends."""

import asyncio
import signal
import sys

import pytest

from ipchain.scenario.loader import load
from ipchain.simulator.live.processes import fork_client
from ipchain.simulator.live.processes.run_layout import RelayerRequest, RunLayout
from tests.support.node.node_network import PATIENCE_S
from tests.support.simulator.conformance import STOLEN_KEYS

pytestmark = pytest.mark.slow

SERVER_THAT_IS_NEVER_INTERRUPTED = """
import signal, sys, threading
from ipchain.simulator.live.processes import fork_server

threading.Thread(target=threading.Event().wait, daemon=True).start()
signal.pthread_sigmask(signal.SIG_BLOCK, {signal.SIGCHLD})
signal.pthread_sigmask = lambda *_: None
fork_server.ForkServer._run = lambda *_: signal.pause()
fork_server.main(sys.stdin.buffer)
"""
"""Another thread takes SIGCHLD. As with a signal just before a wait, Python notes it, but the wait goes on."""


def test_an_exit_is_reported_although_its_signal_interrupts_no_wait(monkeypatch, tmp_path):
    command = [sys.executable, "-W", "ignore", "-c", SERVER_THAT_IS_NEVER_INTERRUPTED]
    monkeypatch.setattr(fork_client, "build_module_command", lambda _module: command)
    layout = RunLayout.build(load(STOLEN_KEYS), "run", tmp_path / "run")

    async def spawn_and_kill():
        async with fork_client.run_fork_server(layout) as forks:
            processes = await asyncio.gather(*(forks.spawn(RelayerRequest("bridge", number)) for number in (1, 2, 3)))
            exit_codes = []
            for process in processes:
                process.kill()
                exit_codes.append(await asyncio.wait_for(process.exit_code, PATIENCE_S))
            return exit_codes

    assert asyncio.run(spawn_and_kill()) == [-signal.SIGKILL] * 3
