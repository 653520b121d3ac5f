"""The launcher's side of the nursery: orders a process for an office, and hears of its end.

    async with nursery(household) as offices:
        process = await offices.beget(Birth(...))
        process.kill()
        await process.ended

Not here: what happens in the nursery (`server`).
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
        self.spawned_at: Final = asyncio.get_running_loop().time()

    def kill(self) -> None:
        """End it as a power cut would."""
        self._signal(signal.SIGKILL)

    def pause(self) -> None:
        """Let it stand still."""
        self._signal(signal.SIGSTOP)

    def resume(self) -> None:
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
    """Made by `server`."""

    def __init__(self, process: asyncio.subprocess.Process) -> None:
        assert process.stdin is not None
        self._requests = process.stdin
        self._spawning: dict[OfficeId, asyncio.Future[OfficeProcess]] = {}
        self._alive: dict[int, OfficeProcess] = {}
        self.ready: asyncio.Future[None] = asyncio.get_running_loop().create_future()

    async def spawn(self, request: SpawnRequest) -> OfficeProcess:
        """A process for an office that has none."""
        spawned: asyncio.Future[OfficeProcess] = asyncio.get_running_loop().create_future()
        self._spawning[request.office] = spawned
        self.send(request)
        return await spawned

    def send(self, order: RunLayout | SpawnRequest) -> None:
        """Write it down for the nursery."""
        self._requests.write(json.encode(order) + b"\n")

    async def listen(self, told: asyncio.StreamReader) -> None:
        """Take in what the nursery tells, until it is gone."""
        async for line in told:
            match line.decode().split():
                case ["ready"]:
                    self.ready.set_result(None)
                case ["born", office, pid]:
                    process = self._alive[int(pid)] = OfficeProcess(OfficeId(office), int(pid))
                    spawned = self._spawning.pop(process.office)
                    if not spawned.done():  # whoever ordered it may have gone
                        spawned.set_result(process)
                case ["ended", pid, code]:
                    ended = self._alive.pop(int(pid)).ended
                    if not ended.done():
                        ended.set_result(int(code))
        gone = ConnectionError("the process that begets the offices is gone; what it said last stands above")
        if not self.ready.done():
            self.ready.set_exception(gone)
        for spawned in self._spawning.values():
            if not spawned.done():
                spawned.set_exception(gone)


@asynccontextmanager
async def fork_server(layout: RunLayout) -> AsyncIterator[ForkClient]:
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
    forks = ForkClient(process)
    listening = asyncio.create_task(forks.listen(process.stdout))
    try:
        forks.send(layout)
        await forks.ready
        yield forks
    finally:
        process.stdin.close()
        with suppress(TimeoutError):
            async with asyncio.timeout(_CLOSING_S):
                await process.wait()
        if process.returncode is None:
            process.kill()
        await listening
