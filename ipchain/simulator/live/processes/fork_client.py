"""Client of the fork server: requests a process for an office or a relayer, and learns when it exits.

async with run_fork_server(layout) as forks:
    process = await forks.spawn(SpawnRequest(...))
    process.kill()
    await process.ended
"""

import asyncio
import os
import resource
import signal
from collections import deque
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager, suppress
from pathlib import Path
from typing import Final

from msgspec import json

from ipchain.errors import ComputerError
from ipchain.foundation.child_processes import build_module_command
from ipchain.foundation.plugins.mistakes import PluginError
from ipchain.simulator.live.processes.run_layout import PLUGIN_FAILED, RelayerRequest, RunLayout, SpawnRequest

_SHUTDOWN_TIMEOUT_S: Final = 60
_LAST_LOG_LINES: Final = 5


class ProcessFailed(ComputerError):
    """A process exited unexpectedly. `code` is None if its exit code is unknown.

    `plugin_error` is the error that made it exit, if a plugin raised one.
    """

    def __init__(self, who: str, code: int | None, log: Path) -> None:
        log_lines = log.read_text("utf-8", "replace").splitlines() if log.exists() else []
        with_code = "" if code is None else f" with code {code}"
        super().__init__(f"the process of {who} ended by itself{with_code}; the end of its log:")
        for line in log_lines[-_LAST_LOG_LINES:] or ["(empty)"]:
            self.add_note(line)  # the command line prints each note on a line of its own
        self.plugin_error = PluginError(f"at {who}: {log_lines[-1]}") if code == PLUGIN_FAILED and log_lines else None


class ForkedProcess:
    """One process. `exit_code` is a future; its result is negative for the signal that killed the process."""

    def __init__(self, pid: int) -> None:
        self.pid: Final = pid
        self.exit_code: asyncio.Future[int] = asyncio.get_running_loop().create_future()

    def kill(self) -> None:
        """Send SIGKILL."""
        self._signal(signal.SIGKILL)

    def pause(self) -> None:
        """Stop the process with SIGSTOP."""
        self._signal(signal.SIGSTOP)

    def resume(self) -> None:
        """Continue the process with SIGCONT."""
        self._signal(signal.SIGCONT)

    def allow_writes(self, *, may: bool) -> None:
        """Allow or forbid writes to files. Raises ComputerError if the system cannot forbid them."""
        if not hasattr(resource, "prlimit"):
            raise ComputerError("a full disk can be injected into processes on Linux only; leave out --transport mqtt")
        if not self.exit_code.done():
            with suppress(ProcessLookupError):
                _, hard_limit = resource.prlimit(self.pid, resource.RLIMIT_FSIZE)
                resource.prlimit(self.pid, resource.RLIMIT_FSIZE, (hard_limit if may else 0, hard_limit))

    def _signal(self, number: signal.Signals) -> None:
        # The pid can be reused only between the server's `waitpid` and the arrival of its report.
        if not self.exit_code.done():
            with suppress(ProcessLookupError):
                os.kill(self.pid, number)


class ForkClient:
    """The connection to the fork server. Use `run_fork_server` to make one."""

    def __init__(self, process: asyncio.subprocess.Process) -> None:
        assert process.stdin is not None
        self._requests = process.stdin
        self._pending_spawns: deque[asyncio.Future[ForkedProcess]] = deque()
        """The server answers in the order of the requests."""
        self._alive: dict[int, ForkedProcess] = {}
        self.is_shutting_down = False
        """Set before the server is told to end its processes."""
        self.ready: asyncio.Future[None] = asyncio.get_running_loop().create_future()

    async def spawn(self, request: SpawnRequest | RelayerRequest) -> ForkedProcess:
        """Start a process for an office or a relayer that has none."""
        spawned: asyncio.Future[ForkedProcess] = asyncio.get_running_loop().create_future()
        self._pending_spawns.append(spawned)
        self.send(request)
        return await spawned

    def send(self, request: RunLayout | SpawnRequest | RelayerRequest) -> None:
        """Send one line to the server."""
        self._requests.write(json.encode(request) + b"\n")

    async def listen(self, told: asyncio.StreamReader) -> None:
        """Read the server's reports until it exits."""
        async for line in told:
            match line.decode().split():
                case ["ready"]:
                    self.ready.set_result(None)
                case ["spawned", pid]:
                    process = self._alive[int(pid)] = ForkedProcess(int(pid))
                    spawned = self._pending_spawns.popleft()
                    if not spawned.done():  # the caller may have been cancelled
                        spawned.set_result(process)
                case ["ended", pid, code]:
                    ended = self._alive.pop(int(pid)).exit_code
                    if not ended.done():
                        ended.set_result(int(code))

        if not self.is_shutting_down:  # the server was killed, and nobody else would end its processes
            for process in self._alive.values():
                if not process.exit_code.done():
                    process.kill()
                    process.exit_code.set_result(-signal.SIGKILL)

        error = ConnectionError("the fork server has exited; see its output above")
        if not self.ready.done():
            self.ready.set_exception(error)
        for spawned in self._pending_spawns:
            if not spawned.done():
                spawned.set_exception(error)


@asynccontextmanager
async def run_fork_server(layout: RunLayout) -> AsyncIterator[ForkClient]:
    """Run the fork server. On exit it kills all its processes and removes the folder of the run."""
    process = await asyncio.create_subprocess_exec(
        *build_module_command("ipchain.simulator.live.processes.fork_server"),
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
        forks.is_shutting_down = True
        process.stdin.close()
        with suppress(TimeoutError):
            async with asyncio.timeout(_SHUTDOWN_TIMEOUT_S):
                await process.wait()
        if process.returncode is None:
            process.kill()
        await listening
