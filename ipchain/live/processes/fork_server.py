"""Fork server: starts one process per office and cleans up.

Loading ipchain takes about a second. The server loads it once and forks each office within hundredths of a second.

It reads requests from standard input and reports each start and exit on standard output. When its input closes, even
because its parent was killed, it kills every office and removes the folder of the run. It has its own session, so
Ctrl-C reaches neither it nor the offices.
"""

import asyncio
import gc
import os
import shutil
import signal
import sys
import time
import traceback
from collections.abc import Callable
from contextlib import suppress
from pathlib import Path
from typing import IO, Final, NoReturn

from msgspec import json, msgpack

from ipchain.errors import IpchainError
from ipchain.identity.roster import Member, Membership
from ipchain.live.processes.run_layout import RunLayout, SpawnRequest
from ipchain.names import Height, OfficeId
from ipchain.node.broker.address import BrokerAddress
from ipchain.node.config import NodeConfig
from ipchain.node.control_messages import packed
from ipchain.node.keys.confidential import ciphers_of_a_run
from ipchain.node.log import Log
from ipchain.node.mqtt.connection import BrokerLogin
from ipchain.node.start import configure_process, run_node
from ipchain.node.storage.offline_reader import records_in
from ipchain.node.wire.members import Consortium, EpochMembers
from ipchain.office.history import blocks_of
from ipchain.recovery.record_chain import StoreIdentity
from ipchain.recovery.replayed_events import replayed_events
from ipchain.scenario_driver.office_setup import office_configs, signers_and_verifier

_EPOCH: Final = 1
_CLEARING_S: Final = 10


class ForkServer:
    """Forks office processes and tracks their pids."""

    def __init__(self, layout: RunLayout) -> None:
        self._scenario = scenario = layout.scenario()
        self._layout = layout
        # These keys follow from the seed, so they are not secret. They serve this run only.
        self._signers, self._verifier = signers_and_verifier(scenario, "ed25519")
        self._ciphers = ciphers_of_a_run(layout.network, [office.code for office in scenario.offices])
        power_of = scenario.consensus.power_of
        members = Membership(tuple(Member(office.code, weight=power_of(office)) for office in scenario.offices))
        self._consortium = Consortium(
            layout.network, scenario.consensus.model, _EPOCH, {_EPOCH: EpochMembers(members, self._verifier)}
        )
        self._alive: set[int] = set()

    def spawn(self, request: SpawnRequest) -> None:
        """Fork a process. SIGCHLD is blocked so that its start is reported before its exit."""
        signal.pthread_sigmask(signal.SIG_BLOCK, {signal.SIGCHLD})
        pid = os.fork()
        if not pid:
            _end_with(lambda: self._run_office(request))
        self._alive.add(pid)
        _report("spawned", request.office, pid)
        signal.pthread_sigmask(signal.SIG_UNBLOCK, {signal.SIGCHLD})

    def reap(self, *_: object) -> None:
        """Report the processes that have exited. The handler is reentrant."""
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
        """Kill all offices and remove the folder of the run."""
        signal.signal(signal.SIGCHLD, signal.SIG_DFL)
        for pid in self._alive:
            os.kill(pid, signal.SIGKILL)
        for pid in self._alive:
            os.waitpid(pid, 0)
        latest = time.monotonic() + _CLEARING_S
        # The broker may still write while it shuts down.
        while Path(self._layout.folder).exists() and time.monotonic() < latest:
            shutil.rmtree(self._layout.folder, ignore_errors=True)

    def _run_office(self, request: SpawnRequest) -> int:
        """Run an office in the forked process."""
        signal.signal(signal.SIGCHLD, signal.SIG_DFL)
        signal.pthread_sigmask(signal.SIG_UNBLOCK, {signal.SIGCHLD})
        layout, office = self._layout, request.office
        layout.data_of(office).parent.mkdir(mode=0o700, exist_ok=True)
        log = os.open(layout.log_of(office), os.O_WRONLY | os.O_CREAT | os.O_APPEND, 0o600)
        nothing = os.open(os.devnull, os.O_RDONLY)
        os.dup2(nothing, 0)
        os.dup2(log, 1)
        os.dup2(log, 2)
        config = NodeConfig(
            consortium=self._consortium,
            scenario=self._scenario,
            signer=self._signers[office],
            verifier=self._verifier,
            folder=layout.data_of(office),
            broker=BrokerLogin(
                BrokerAddress(request.host, request.port, secured=layout.is_secured), layout.credentials_of(office)
            ),
            cipher=self._ciphers[office],
            waits=True,
            recordings=None if layout.recordings is None else Path(layout.recordings),
            is_remembered=False,
            start=request.start,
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
        return 0

    def _report_missed_events(self, office: OfficeId, told: Height) -> None:
        office_config = office_configs(self._scenario, self._signers, self._verifier, None)[office]
        blocks = blocks_of(records_in(self._layout.data_of(office)))
        events = replayed_events(office_config, blocks, told)
        self._layout.missed_events_of(office).write_bytes(msgpack.encode([packed(event) for event in events]))


def _end_with(work: Callable[[], int]) -> NoReturn:
    """Run `work` and exit with its code. A forked process must never return to the server's loop."""
    code = 70
    try:
        code = work()
    except IpchainError as error:
        code = 4
        os.write(2, f"{error}\n".encode())
    except BaseException:  # noqa: BLE001 - the process ends with it
        os.write(2, traceback.format_exc().encode())
    finally:
        os._exit(code)


def _report(word: str, *facts: str | int) -> None:
    """Write one short line atomically, which is safe in a signal handler."""
    os.write(1, " ".join(map(str, (word, *facts))).encode() + b"\n")


def main(requests: IO[bytes]) -> None:
    """Serve requests until the input closes."""
    server = ForkServer(json.decode(requests.readline(), type=RunLayout))
    signal.signal(signal.SIGCHLD, server.reap)
    # Keep the collector from writing to pages that the forks share.
    gc.collect()
    gc.freeze()
    _report("ready")
    try:
        for order in requests:
            server.spawn(json.decode(order, type=SpawnRequest))
    finally:
        server.close()


if __name__ == "__main__":
    main(sys.stdin.buffer)
