"""Runs an external program for a plugin, and exchanges single lines with it under a timeout.

The program ends with the run that started it.

Not here: what the lines mean (`ipchain.consensus.bridge`).
"""

import atexit
import hashlib
import os
import select
import shlex
import shutil
import signal
import subprocess
import sysconfig
import time
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from contextvars import ContextVar
from functools import lru_cache
from itertools import count
from pathlib import Path
from typing import Final

Command = tuple[str, ...]

_MAX_LINE_BYTES: Final = 64 * 2**20
_LOG_TAIL_BYTES: Final = 600
_CHUNK_BYTES: Final = 2**16

_WATCHDOG: Final = ("/bin/sh", "-c", "read line; kill -s KILL 0")
"""Kills its process group when its input closes, which also happens when this process is killed."""


class ChildFailed(Exception):
    """The external program misbehaved. The message completes a sentence that has the program as its subject."""


class ReplicaFailed(ChildFailed):
    """The program exited, reported an error or decided wrongly, as a consensus library does when a run hits its bug."""


def resolve_command(command: object) -> Command:
    """Split a command into words, and find its program on the PATH or among this Python's scripts.

    Raises ChildFailed.
    """
    if os.name != "posix":
        raise ChildFailed("needs Linux or macOS; under Windows, use WSL")

    words = shlex.split(command) if isinstance(command, str) else command
    if not (isinstance(words, tuple | list) and words and all(isinstance(word, str | Path) for word in words)):
        raise ChildFailed("is not named; give the class a line like: command = ('my-program', 'argument')")

    name, *arguments = map(str, words)
    program = shutil.which(name) or shutil.which(name, path=sysconfig.get_path("scripts"))
    if not program:
        raise ChildFailed(f"{name!r} is missing or not executable; build it, and put it on the PATH or give its path")
    return (program, *arguments)


def compute_checksums(command: Command) -> tuple[str, ...]:
    """Return the SHA-256 and name of the program, and of each argument that is a file, such as a script."""
    files = [Path(word).absolute() for word in command if os.path.isfile(word)]  # noqa: PTH113 - any length of word
    return tuple(f"{_sha256(file, file.stat().st_ctime_ns)} {file.name}" for file in files)


@lru_cache(maxsize=16)
def _sha256(file: Path, _changed_ns: int) -> str:
    with file.open("rb") as stream:
        return hashlib.file_digest(stream, "sha256").hexdigest()


class Child:
    """A child process, in a process group that also contains whatever it starts.

    `stderr_tail` is the end of its standard error. The other public attributes serve `consensus.bridge`:
    `request_numbers` and `replica_numbers` number the requests and the replicas in the program, and
    `discardable_replicas` lists the replicas that it can discard.
    """

    def __init__(self, command: Command) -> None:
        pipe = subprocess.PIPE
        self._watchdog = subprocess.Popen(_WATCHDOG, stdin=pipe, process_group=0)  # noqa: S603 - a constant
        try:
            self._process = process = subprocess.Popen(  # noqa: S603 - named by code that the user has allowed
                command, stdin=pipe, stdout=pipe, stderr=pipe, process_group=self._watchdog.pid
            )
        except (OSError, ValueError) as error:
            self._watchdog.communicate()
            raise ChildFailed(f"cannot be started ({error})") from None

        streams = (process.stdin, process.stdout, process.stderr)
        self._input, self._output, self._errors = (stream.fileno() for stream in streams if stream)
        self._poller = select.poll()
        for descriptor in (self._output, self._errors):
            self._poller.register(descriptor, select.POLLIN)
        for descriptor in (self._input, self._errors):
            os.set_blocking(descriptor, False)

        self._owner_pid: int | None = os.getpid()
        self.log = b""
        self.lines = count()
        self.nodes = count()
        self.forgotten: list[int] = []
        atexit.register(self.end)

    @property
    def is_usable(self) -> bool:
        """False after `kill`, and in a forked worker, which must not use its parent's pipes."""
        return self._owner_pid == os.getpid()

    def exchange(self, request: bytes, patience_s: float) -> bytes:
        """Write a request line and read the response line within `patience_s` seconds. Raises ChildFailed.

        Standard error is drained meanwhile, so that a full pipe cannot block the program.
        """
        if not self.is_usable:
            raise ChildFailed("has been ended")

        deadline = time.monotonic() + patience_s
        unsent = memoryview(request)
        line = bytearray()
        while not line.endswith(b"\n"):
            if unsent:
                with suppress(BlockingIOError, BrokenPipeError):
                    sent_bytes = os.write(self._input, unsent)
                    unsent = unsent[sent_bytes:]

            remaining_s = deadline - time.monotonic()
            if remaining_s <= 0:
                excerpt = f", only {bytes(line[:60])!r}" if line else ""
                raise ChildFailed(f"gave no answer in {patience_s} s{excerpt} (flush each line, or raise 'patience_s')")

            poll_timeout_ms = 1 if unsent else min(remaining_s, 1) * 1000
            for descriptor, _ in self._poller.poll(poll_timeout_ms):
                chunk = os.read(descriptor, _CHUNK_BYTES)
                if descriptor == self._errors:
                    self.log = (self.log + chunk)[-_LOG_TAIL_BYTES:]
                    if not chunk:
                        self._poller.unregister(descriptor)
                    continue
                if not chunk:
                    with suppress(subprocess.TimeoutExpired):
                        exit_status = self._process.wait(min(remaining_s, 1))
                        raise ReplicaFailed(f"ended with status {exit_status}")
                    raise ChildFailed("closed its output")

                line += chunk
                if len(line) > _MAX_LINE_BYTES:
                    raise ChildFailed(f"wrote a line of more than {_MAX_LINE_BYTES >> 20} MiB")
                if b"\n" in chunk[:-1]:
                    raise ChildFailed(f"wrote several lines, beginning {bytes(line[:60])!r} (log to standard error)")
        return bytes(line)

    def end(self) -> None:
        """Kill the process group.

        The pipes are not read to their end, because a process that has left the group could hold them open.
        """
        if not self.is_usable:
            return
        self._owner_pid = None
        atexit.unregister(self.end)
        with self._watchdog, self._process:
            with suppress(ProcessLookupError, PermissionError):
                os.killpg(self._watchdog.pid, signal.SIGKILL)
            self._process.kill()
            with suppress(BlockingIOError):
                self.log = (self.log + os.read(self._errors, _CHUNK_BYTES))[-_LOG_TAIL_BYTES:]


_PROCESS_WIDE_CHILDREN: Final[dict[Command, Child]] = {}
CHILDREN: Final = ContextVar("children", default=_PROCESS_WIDE_CHILDREN)
"""The children of the current run. An office that runs as its own process uses the default, which ends with it."""


@contextmanager
def scoped_children() -> Iterator[None]:
    """End, on leaving the `with` block, the child processes that were started inside it."""
    token = CHILDREN.set({})
    try:
        yield
    finally:
        for child in CHILDREN.get().values():
            child.end()
        CHILDREN.reset(token)
