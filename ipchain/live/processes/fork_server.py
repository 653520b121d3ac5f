"""The process that begets the offices of one run, and that clears up after them.

To load the program takes an office a second of a processor. So one process loads it once, and every office is a fork of
it: a process with a number, memory, disk and connections of its own, there within some hundredths of a second, also
after a crash.

It reads orders from its input and writes a line for each office that began or ended. When its input closes, because the
launcher is done or because it was killed, it kills every office and removes the folder of the run. So nothing is left
behind, whatever happens to the launcher; and an interrupt from the keyboard reaches neither it nor the offices, as it
has a session of its own.

Not here: who gives the orders (`begetting`), and what an office does (`ipchain.node`).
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
    """The offices that live, by the number of their process."""

    def __init__(self, layout: RunLayout) -> None:
        self._scenario = scenario = layout.scenario()
        self._layout = layout
        # Whoever knows the seed knows these keys. They are good for this run alone, which ends with its folder.
        self._signers, self._verifier = signers_and_verifier(scenario, "ed25519")
        self._ciphers = ciphers_of_a_run(layout.network, [office.code for office in scenario.offices])
        power_of = scenario.consensus.power_of
        members = Membership(tuple(Member(office.code, weight=power_of(office)) for office in scenario.offices))
        self._consortium = Consortium(
            layout.network, scenario.consensus.model, _EPOCH, {_EPOCH: EpochMembers(members, self._verifier)}
        )
        self._alive: set[int] = set()

    def spawn(self, request: SpawnRequest) -> None:
        """One more process. Its end is told after its beginning, however early it comes."""
        signal.pthread_sigmask(signal.SIG_BLOCK, {signal.SIGCHLD})
        pid = os.fork()
        if not pid:
            _end_with(lambda: self._run_office(request))
        self._alive.add(pid)
        _report("born", request.office, pid)
        signal.pthread_sigmask(signal.SIG_UNBLOCK, {signal.SIGCHLD})

    def reap(self, *_: object) -> None:
        """Tell of those that ended. A signal may interrupt the handling of the one before: then both look."""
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
        """Nobody and nothing stays."""
        signal.signal(signal.SIGCHLD, signal.SIG_DFL)
        for pid in self._alive:
            os.kill(pid, signal.SIGKILL)
        for pid in self._alive:
            os.waitpid(pid, 0)
        latest = time.monotonic() + _CLEARING_S
        # The broker may still be on its way out, and write.
        while Path(self._layout.folder).exists() and time.monotonic() < latest:
            shutil.rmtree(self._layout.folder, ignore_errors=True)

    def _run_office(self, request: SpawnRequest) -> int:
        """The life of an office, in its own process."""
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
            # On a full disk an office ends for want of room for its records, not for its log.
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
    """Leave a forked process with the code of its deed, and never go back to where it was forked."""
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
    """One short line, written at once: whole, also from a signal's handler."""
    os.write(1, " ".join(map(str, (word, *facts))).encode() + b"\n")


def main(requests: IO[bytes]) -> None:
    """Heed orders until there are no more."""
    server = ForkServer(json.decode(requests.readline(), type=RunLayout))
    signal.signal(signal.SIGCHLD, server.reap)
    # What is loaded stays shared with every fork: the collector must not write on it.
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
