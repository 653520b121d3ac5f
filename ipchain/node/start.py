"""How a life of an office begins and ends: store, number of the life, broker; and everything closed in its order.

    await live(berth, identity, log, ready)         # returns when it has ended well

What stops it is an error with a remedy (`ComputerError`, exit code 4), a store that failed (`StorageStopped`, which has
its own), or a bug of ours. After a failed store the process must be left at once; closing it would write once more.

Not here: where the words of the command line lead (`ipchain.cli.node_run`).
"""

import asyncio
import sys
import time
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager, suppress
from typing import Final

from nacl.bindings import randombytes

from ipchain.errors import ComputerError
from ipchain.node.broker.errors import NoMembers
from ipchain.node.broker.probe import SLOW_US, probe
from ipchain.node.config import NodeConfig
from ipchain.node.log import Log
from ipchain.node.mending import RecordsRepaired
from ipchain.node.node import Node
from ipchain.node.peer_recovery import StaleLifeNumber, StoreRolledBack
from ipchain.node.storage.atomic_files import put_file
from ipchain.node.storage.disk import FolderOnDisk
from ipchain.node.storage.errors import RecordDamaged, StorageStopped
from ipchain.node.storage.folder import NodeFolder
from ipchain.node.storage.opening import OpenedStore, create_store, open_store
from ipchain.node.wire.sealing import next_instance
from ipchain.recovery.record_chain import StoreIdentity
from ipchain.scenario_driver.gc_pause import gc_reduced

# Which life of its office a process is: a number that grows with every start, written down before it is used.
#
# Not here: how the number is chosen (`wire.sealing.next_instance`).


NAME: Final = "life"

_STEP_BYTES: Final = 4
"""Microseconds, so that numbers stay near the clock: an hour at most."""


def next_life(folder: NodeFolder) -> int:
    """The number of the process that starts now, durable. The folder is locked by it. Raises ComputerError.

    A file that cannot be read counts as none: the wall clock alone is then enough, unless it was set back.
    """
    try:
        last = _number(folder.read(NAME)) if NAME in folder.names() else 0
        life = next_instance(last, time.time_ns() // 1000, 1 + int.from_bytes(randombytes(_STEP_BYTES)))
        put_file(folder, NAME, f"{life}\n".encode())
    except OSError as error:
        raise ComputerError(f"cannot write down the number of this start: {error.strerror or error}") from error
    return life


def surpass(folder: NodeFolder, life: int) -> None:
    """Let the next number be above that of this life, which colleagues know and the file does not. Raises OSError."""
    put_file(folder, NAME, f"{life}\n".encode())


def _number(text: bytes) -> int:
    words = text.strip()
    return int(words) if words.isdigit() and len(words) < 20 else 0


# What an office settles for its whole process when it has one to itself.
#
# - Python lets a thread work for 5 ms before another one gets its turn. The store has a thread of its own and asks for
# a   turn after every call of the disk: beside a busy office, making something durable took 50 ms instead of 15. - The
# program itself is no garbage (`staging.collector`).
#
# Not here: the life of the office (`starting`), which may also be lived in a process that has other things to do.


TURN_S: Final = 0.0001
"""So long a thread works while another one waits."""


@contextmanager
def configure_process() -> Iterator[None]:
    """Everything inside is the life of one office. Afterwards all is as it was."""
    before = sys.getswitchinterval()
    sys.setswitchinterval(TURN_S)
    try:
        with gc_reduced():
            yield
    finally:
        sys.setswitchinterval(before)


async def run_node(
    config: NodeConfig, identity: StoreIdentity, log: Log, ready: Callable[[Node], None], *, is_new: bool = False
) -> None:
    """One life, from the opening of the store to its closing. `is_new`: make the store first, as for a new office.

    `ready` is given the office before it begins; by its `stop` it ends. The store is opened again, and `ready` given
    another office, where colleagues prove that it was set back or that this life's number is an old one, where its
    damaged records came back, and where one was found damaged when it was read.
    """
    while True:
        with suppress(StoreRolledBack, StaleLifeNumber, RecordsRepaired, RecordDamaged):
            await _live(config, identity, log, ready, is_new=is_new)
            return
        is_new = False


async def _live(
    config: NodeConfig, identity: StoreIdentity, log: Log, ready: Callable[[Node], None], *, is_new: bool
) -> None:
    loop = asyncio.get_running_loop()
    thread = ThreadPoolExecutor(1, "store")
    opened, life = await loop.run_in_executor(thread, _open, config, identity, is_new)
    log.note("store-opened", found=opened.found.case.value, records=opened.sound, life=life)
    is_sound = True
    try:
        await _knock(config, log)
        if not opened.found.may_promise:
            log.note("quarantine", found=str(opened.found))
        office = Node(config, opened, life, thread, log)
        ready(office)
        await office.run()
    except StoreRolledBack as error:
        log.note("set-back", peer=error.peer, heard=error.heard, held=error.held)
        is_sound = False  # a store that cannot be marked has failed
        await loop.run_in_executor(thread, opened.store.condemn, str(error))
        is_sound = True
        raise
    except StaleLifeNumber as error:
        log.note("surpassed", peer=error.peer)
        await loop.run_in_executor(thread, surpass, FolderOnDisk(config.folder), error.life)
        raise
    except RecordsRepaired:
        log.note("mended")
        raise
    except RecordDamaged as error:
        log.note("record-damaged", why=str(error))
        raise
    except Exception as error:
        is_sound = not isinstance(error, StorageStopped)
        log.note("failed", error=type(error).__name__, why=str(error))
        raise
    finally:
        if is_sound:
            await loop.run_in_executor(thread, opened.store.close)
            thread.shutdown()
    log.note("stopped")


def _open(config: NodeConfig, identity: StoreIdentity, is_new: bool) -> tuple[OpenedStore, int]:  # noqa: FBT001 - by place, for an executor
    def reach(place: str) -> None:
        if config.failpoint is not None:
            config.failpoint.reach(place)

    reach("before-open-store")
    if is_new:
        create_store(config.folder, identity)
    opened = open_store(config.folder, identity, with_records=config.recordings is not None)
    reach("after-open-store")
    reach("before-count-life")
    life = next_life(FolderOnDisk(config.folder))
    reach("after-count-life")
    return opened, life


async def _knock(config: NodeConfig, log: Log) -> None:
    """Find out why the broker would refuse, and how fast it is. One that is not there yet is waited for later."""
    address, credentials = config.broker.address, config.broker.credentials
    network = config.consortium.network
    try:
        round_us = await asyncio.to_thread(probe, address.host, address.port, network, config.me, credentials)
    except NoMembers as error:
        log.note("no-connection", why=str(error))
        return
    if round_us > SLOW_US:
        log.note("slow-broker", round_us=round_us)
