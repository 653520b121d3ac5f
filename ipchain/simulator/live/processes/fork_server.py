"""Fork server: starts one process per office and relayer, and cleans up.

Loading ipchain takes about a second. The server loads it once and forks each process within hundredths of a second.

It reads requests from standard input and reports each start and exit on standard output. When its input closes, even
because its parent was killed, it kills every process and removes the folder of the run. It has its own session, so
Ctrl-C reaches neither it nor its processes.
"""

import asyncio
import gc
import os
import select
import shutil
import signal
import sys
import time
import traceback
from collections.abc import Callable
from contextlib import suppress
from dataclasses import replace
from io import BufferedReader
from pathlib import Path
from typing import Final, NoReturn, cast

from msgspec import json, msgpack

from ipchain.errors import IpchainError
from ipchain.foundation.names import Height, OfficeId
from ipchain.foundation.plugins.mistakes import PluginError
from ipchain.identity.roster import Member, Membership
from ipchain.node.broker.address import BrokerAddress
from ipchain.node.config import NodeConfig
from ipchain.node.control_messages import pack_event
from ipchain.node.keys.confidential import create_run_ciphers
from ipchain.node.log import Log
from ipchain.node.mqtt.connection import BrokerLogin
from ipchain.node.start import configure_process, run_node
from ipchain.node.storage.offline_reader import read_stored_records
from ipchain.node.wire.members import Consortium, EpochMembers
from ipchain.office.history import list_block_records
from ipchain.office.recovery.record_chain import StoreIdentity
from ipchain.office.recovery.replayed_events import replay_block_events
from ipchain.scenario.completing.guarantees import has_byzantine_faults
from ipchain.scenario.driver.office_setup import build_office_configs
from ipchain.simulator.linked_ledgers.setup import LedgerSetup, build_ledger_setups
from ipchain.simulator.live.processes.relayer_process import run_relayer
from ipchain.simulator.live.processes.run_layout import PLUGIN_FAILED, RelayerRequest, RunLayout, SpawnRequest

_EPOCH: Final = 1
_CLEANUP_TIMEOUT_S: Final = 10
_RECONNECT_AFTER_S: Final = 0.01
"""The broker of a run is back within moments, and the wait of a deployed office would be multiplied by the speed."""


class ForkServer:
    """Forks processes and tracks their pids."""

    def __init__(self, layout: RunLayout) -> None:
        self._scenario = layout.scenario()
        self._layout = layout
        # These keys follow from the seed, so they are not secret. They serve this run only.
        self._setups = build_ledger_setups(self._scenario, "ed25519")
        self._ledgers = {name: _LedgerConfig(setup, layout, name) for name, setup in self._setups.items()}
        self._alive: set[int] = set()

    def serve(self, requests: BufferedReader) -> None:
        """Fork a process for each request, and report each exit, until the input closes."""
        exit_signals = _open_signal_pipe(signal.SIGCHLD)
        partial_line = b""
        while True:
            readable, _, _ = select.select([exit_signals, requests.fileno()], [], [])
            if exit_signals in readable:
                os.read(exit_signals, select.PIPE_BUF)
                self.reap()
                continue

            data = requests.read1()
            if not data:
                return
            *lines, partial_line = (partial_line + data).split(b"\n")
            for line in lines:
                self.spawn(json.decode(line, type=SpawnRequest | RelayerRequest))

    def spawn(self, request: SpawnRequest | RelayerRequest) -> None:
        """Fork a process."""
        pid = os.fork()
        if not pid:
            _run_and_exit(lambda: self._run(request))
        self._alive.add(pid)
        _report("spawned", pid)

    def reap(self) -> None:
        """Report the processes that have exited."""
        while self._alive:
            try:
                pid, status = os.waitpid(-1, os.WNOHANG)
            except ChildProcessError:
                return
            if not pid:
                return
            self._alive.discard(pid)
            _report("ended", pid, os.waitstatus_to_exitcode(status))

    def close(self) -> None:
        """Kill all processes and remove the folder of the run."""
        for pid in self._alive:
            os.kill(pid, signal.SIGKILL)
        for pid in self._alive:
            os.waitpid(pid, 0)
        deadline = time.monotonic() + _CLEANUP_TIMEOUT_S
        # The broker may still write while it shuts down.
        while Path(self._layout.folder).exists() and time.monotonic() < deadline:
            shutil.rmtree(self._layout.folder, ignore_errors=True)

    def _run(self, request: SpawnRequest | RelayerRequest) -> None:
        """Run an office or a relayer in the forked process."""
        signal.signal(signal.SIGCHLD, signal.SIG_DFL)
        signal.set_wakeup_fd(-1)
        if isinstance(request, SpawnRequest):
            self._ledgers[request.ledger].run_office(request)
        else:
            _redirect_output(self._layout.get_relayer_log(request))
            asyncio.run(run_relayer(self._layout, self._scenario, self._setups, request))


class _LedgerConfig:
    """The configuration that all offices of one ledger share."""

    def __init__(self, setup: LedgerSetup, run_layout: RunLayout, name: str) -> None:
        self._scenario = scenario = setup.scenario
        self._layout = layout = run_layout.for_ledger(name)
        self._links = setup.links
        self._signers, self._verifier = setup.keys
        # With the run's name, every ledger can check the commitments of the others.
        self._ciphers = create_run_ciphers(run_layout.network, [office.code for office in scenario.offices])
        power_of = scenario.consensus.power_of
        members = Membership(tuple(Member(office.code, weight=power_of(office)) for office in scenario.offices))
        epochs = {_EPOCH: EpochMembers(members, self._verifier)}
        self._consortium = Consortium(
            layout.network, scenario.consensus.name, _EPOCH, epochs, has_byzantine_faults(scenario)
        )

    def run_office(self, request: SpawnRequest) -> None:
        """Run one office of the ledger until its process is killed."""
        layout = self._layout
        office = request.office
        layout.get_data_folder(office).parent.mkdir(mode=0o700, exist_ok=True)
        log = _redirect_output(layout.get_office_log(office))
        config = NodeConfig(
            consortium=self._consortium,
            scenario=self._scenario,
            signer=self._signers[office],
            verifier=self._verifier,
            folder=layout.get_data_folder(office),
            broker=BrokerLogin(
                BrokerAddress(request.host, request.port, secured=layout.is_secured),
                layout.get_credentials(office),
                _RECONNECT_AFTER_S,
            ),
            cipher=self._ciphers[office],
            waits_for_begin=True,
            recordings_folder=None if layout.recordings is None else Path(layout.recordings),
            is_remembered=False,
            start_number=request.start,
            links=self._links,
        )

        def write(line: str) -> None:
            # On a full disk the store must stop the office, not the log.
            with suppress(OSError):
                os.write(log, line.encode())

        if request.told is not None:
            self._report_missed_events(office, request.told)
        identity = StoreIdentity(layout.network, office, b"the key of a run")
        with configure_process():
            asyncio.run(run_node(config, identity, Log(office, write), lambda _: None, is_new=request.told is None))

    def _report_missed_events(self, office: OfficeId, reported_height: Height) -> None:
        """Replay the office's stored blocks, and write the events that its previous process may not have reported."""
        office_config = build_office_configs(self._scenario, self._signers, self._verifier, None)[office]
        blocks = list_block_records(read_stored_records(self._layout.get_data_folder(office)))
        events = replay_block_events(replace(office_config, links=self._links, schema=None), blocks, reported_height)
        self._layout.get_missed_events_file(office).write_bytes(msgpack.encode([pack_event(event) for event in events]))


def _open_signal_pipe(number: signal.Signals) -> int:
    """Return a descriptor that becomes readable when this signal arrives.

    A handler alone is not enough: if the signal arrives just before a blocking call, Python runs the handler only after
    that call, which may never return.
    """
    read_end, write_end = os.pipe()
    os.set_blocking(write_end, False)
    signal.set_wakeup_fd(write_end, warn_on_full_buffer=False)
    signal.signal(number, lambda *_: None)  # only a signal with a handler is written to the pipe
    return read_end


def _redirect_output(path: Path) -> int:
    """Append the output of this process to a file, and return its descriptor."""
    log = os.open(path, os.O_WRONLY | os.O_CREAT | os.O_APPEND, 0o600)
    os.dup2(os.open(os.devnull, os.O_RDONLY), 0)
    os.dup2(log, 1)
    os.dup2(log, 2)
    return log


def _run_and_exit(work: Callable[[], None]) -> NoReturn:
    """Run `work` and exit. A forked process must never return to the server's loop."""
    exit_code = 70
    try:
        work()
        exit_code = 0
    except PluginError as error:
        exit_code = PLUGIN_FAILED
        os.write(2, f"{' '.join(str(error).split())}\n".encode())
    except IpchainError as error:
        exit_code = 4
        os.write(2, f"{error}\n".encode())
    except BaseException:  # noqa: BLE001 - the process ends with it
        os.write(2, traceback.format_exc().encode())
    finally:
        os._exit(exit_code)


def _report(keyword: str, *values: str | int) -> None:
    """Write one line to the run, unbuffered."""
    # If the run was killed, its relayers exit while the server cleans up. That must not interrupt it.
    with suppress(BrokenPipeError):
        os.write(1, " ".join(map(str, (keyword, *values))).encode() + b"\n")


def main(requests: BufferedReader) -> None:
    """Read the layout, and serve the requests. The client sends none before the report `ready`."""
    server = ForkServer(json.decode(requests.readline(), type=RunLayout))
    # Keep the collector from writing to pages that the forks share.
    gc.collect()
    gc.freeze()
    _report("ready")
    try:
        server.serve(requests)
    finally:
        server.close()


if __name__ == "__main__":
    main(cast("BufferedReader", sys.stdin.buffer))
