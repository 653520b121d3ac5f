"""The launcher's side of the nursery: orders a process for an office, and hears of its end.

    async with nursery(household) as offices:
        process = await offices.beget(Birth(...))
        process.kill()
        await process.ended

Not here: what happens in the nursery (`nursery`).
"""

import asyncio
import os
import resource
import signal
import sys
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager, suppress
from typing import Final

from msgspec import json

from ipchain.errors import ComputerError
from ipchain.live.processes.run_layout import RunLayout, SpawnRequest
from ipchain.names import OfficeId

_CLOSING_S: Final = 60


class OfficeProcess:
    """One process of one office. `ended` becomes its exit code, negative for the signal that killed it."""

    def __init__(self, office: OfficeId, pid: int) -> None:
        self.office: Final = office
        self.pid: Final = pid
        self.ended: asyncio.Future[int] = asyncio.get_running_loop().create_future()
        self.born_at: Final = asyncio.get_running_loop().time()

    def kill(self) -> None:
        """End it as a power cut would."""
        self._signal(signal.SIGKILL)

    def freeze(self) -> None:
        """Let it stand still."""
        self._signal(signal.SIGSTOP)

    def thaw(self) -> None:
        """Let it go on."""
        self._signal(signal.SIGCONT)

    def allow_writes(self, *, may: bool) -> None:
        """Whether the system lets it write to files. Raises ComputerError where the system cannot forbid that."""
        if not hasattr(resource, "prlimit"):
            raise ComputerError("a full disk can be played with processes on Linux only; leave out --transport mqtt")
        if not self.ended.done():
            with suppress(ProcessLookupError):
                _, most = resource.prlimit(self.pid, resource.RLIMIT_FSIZE)
                resource.prlimit(self.pid, resource.RLIMIT_FSIZE, (most if may else 0, most))

    def _signal(self, number: signal.Signals) -> None:
        # Its number is its own until the nursery has told of its end, but for a moment on the way.
        if not self.ended.done():
            with suppress(ProcessLookupError):
                os.kill(self.pid, number)


class ForkClient:
    """Made by `nursery`."""

    def __init__(self, process: asyncio.subprocess.Process) -> None:
        assert process.stdin is not None
        self._orders = process.stdin
        self._born: dict[OfficeId, asyncio.Future[OfficeProcess]] = {}
        self._alive: dict[int, OfficeProcess] = {}
        self.ready: asyncio.Future[None] = asyncio.get_running_loop().create_future()

    async def spawn(self, birth: SpawnRequest) -> OfficeProcess:
        """A process for an office that has none."""
        born: asyncio.Future[OfficeProcess] = asyncio.get_running_loop().create_future()
        self._born[birth.office] = born
        self.order(birth)
        return await born

    def order(self, order: RunLayout | SpawnRequest) -> None:
        """Write it down for the nursery."""
        self._orders.write(json.encode(order) + b"\n")

    async def listen(self, told: asyncio.StreamReader) -> None:
        """Take in what the nursery tells, until it is gone."""
        async for line in told:
            match line.decode().split():
                case ["ready"]:
                    self.ready.set_result(None)
                case ["born", office, pid]:
                    process = self._alive[int(pid)] = OfficeProcess(OfficeId(office), int(pid))
                    born = self._born.pop(process.office)
                    if not born.done():  # whoever ordered it may have gone
                        born.set_result(process)
                case ["ended", pid, code]:
                    ended = self._alive.pop(int(pid)).ended
                    if not ended.done():
                        ended.set_result(int(code))
        gone = ConnectionError("the process that begets the offices is gone; what it said last stands above")
        if not self.ready.done():
            self.ready.set_exception(gone)
        for born in self._born.values():
            if not born.done():
                born.set_exception(gone)


@asynccontextmanager
async def fork_server(household: RunLayout) -> AsyncIterator[ForkClient]:
    """Offices can be begotten within; afterwards all are gone, and the folder of the run with them."""
    process = await asyncio.create_subprocess_exec(
        sys.executable,
        "-P",  # whatever lies in the present folder is none of ours
        "-m",
        "ipchain.live.processes.fork_server",
        stdin=asyncio.subprocess.PIPE,
        stdout=asyncio.subprocess.PIPE,
        start_new_session=True,
    )
    assert process.stdin is not None
    assert process.stdout is not None
    begetter = ForkClient(process)
    listening = asyncio.create_task(begetter.listen(process.stdout))
    try:
        begetter.order(household)
        await begetter.ready
        yield begetter
    finally:
        process.stdin.close()
        with suppress(TimeoutError):
            async with asyncio.timeout(_CLOSING_S):
                await process.wait()
        if process.returncode is None:
            process.kill()
        await listening
