"""A program that a plugin runs: one line in, one line out, under a deadline. It ends with the run that started it.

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

_LONGEST_LINE: Final = 64 * 2**20
_KEPT_LOG: Final = 600
_CHUNK: Final = 2**16

_WATCHDOG: Final = ("/bin/sh", "-c", "read line; kill -s KILL 0")
"""Kills its process group when its input closes, which also happens when this process is killed."""


class ChildFailed(Exception):
    """Says what the program did wrong, as the rest of a sentence about it."""


class ReplicaFailed(ChildFailed):
    """It ended, reported an error or decided wrongly, as a library does when a schedule finds its bug."""


def resolved(command: object) -> Command:
    """The words of a command, with the program from the PATH or from this Python's scripts. Raises ChildFailed."""
    if os.name != "posix":
        raise ChildFailed("needs Linux or macOS; under Windows, use WSL")
    words = shlex.split(command) if isinstance(command, str) else command
    if not (isinstance(words, tuple | list) and words and all(isinstance(word, str | Path) for word in words)):
        raise ChildFailed("is not named; give the class a line like: command = ('my-program', 'argument')")
    name, *arguments = map(str, words)
    if not (program := shutil.which(name) or shutil.which(name, path=sysconfig.get_path("scripts"))):
        raise ChildFailed(f"{name!r} is missing or not executable; build it, and put it on the PATH or give its path")
    return (program, *arguments)


def checksums(command: Command) -> tuple[str, ...]:
    """SHA-256 and name of the program, and of each argument that is a file, such as a script."""
    files = [Path(word).absolute() for word in command if os.path.isfile(word)]  # noqa: PTH113 - any length of word
    return tuple(f"{_sha256(file, file.stat().st_ctime_ns)} {file.name}" for file in files)


@lru_cache(maxsize=16)
def _sha256(file: Path, _changed_ns: int) -> str:
    with file.open("rb") as opened:
        return hashlib.file_digest(opened, "sha256").hexdigest()


class Child:
    """One process, in a process group that also holds whatever it starts. `log` is the end of its standard error."""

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
        pipes = (process.stdin, process.stdout, process.stderr)
        self._input, self._output, self._errors = (one.fileno() for one in pipes if one)
        self._ready = select.poll()
        for one in (self._output, self._errors):
            self._ready.register(one, select.POLLIN)
        for one in (self._input, self._errors):
            os.set_blocking(one, False)
        self._owner: int | None = os.getpid()
        self.log = b""
        self.lines, self.nodes = count(), count()
        self.forgotten: list[int] = []
        atexit.register(self.end)

    @property
    def is_usable(self) -> bool:
        """False once it is ended, and in a forked worker, which must not use its parent's pipes."""
        return self._owner == os.getpid()

    def exchange(self, question: bytes, patience_s: float) -> bytes:
        """Write a line and read one. The log is drained meanwhile, so that no full pipe blocks. Raises ChildFailed."""
        if not self.is_usable:
            raise ChildFailed("has been ended")
        deadline, rest, line = time.monotonic() + patience_s, memoryview(question), bytearray()
        while not line.endswith(b"\n"):
            with suppress(BlockingIOError, BrokenPipeError):
                rest = rest[os.write(self._input, rest) :] if rest else rest
            if (left_s := deadline - time.monotonic()) <= 0:
                begun = f", only {bytes(line[:60])!r}" if line else ""
                raise ChildFailed(f"gave no answer in {patience_s} s{begun} (flush each line, or raise 'patience_s')")
            for pipe, _ in self._ready.poll(1 if rest else min(left_s, 1) * 1000):
                chunk = os.read(pipe, _CHUNK)
                if pipe == self._errors:
                    self.log = (self.log + chunk)[-_KEPT_LOG:]
                    if not chunk:
                        self._ready.unregister(pipe)
                    continue
                if not chunk:
                    with suppress(subprocess.TimeoutExpired):
                        raise ReplicaFailed(f"ended with status {self._process.wait(min(left_s, 1))}")
                    raise ChildFailed("closed its output")
                line += chunk
                if len(line) > _LONGEST_LINE:
                    raise ChildFailed(f"wrote a line of more than {_LONGEST_LINE >> 20} MiB")
                if b"\n" in chunk[:-1]:
                    raise ChildFailed(f"wrote several lines, beginning {bytes(line[:60])!r} (log to standard error)")
        return bytes(line)

    def end(self) -> None:
        """Kill the group. Its pipes are never read to their end: a process that has left it could hold them open."""
        if not self.is_usable:
            return
        self._owner = None
        atexit.unregister(self.end)
        with self._watchdog, self._process:
            with suppress(ProcessLookupError, PermissionError):
                os.killpg(self._watchdog.pid, signal.SIGKILL)
            self._process.kill()
            with suppress(BlockingIOError):
                self.log = (self.log + os.read(self._errors, _CHUNK))[-_KEPT_LOG:]


_OF_PROCESS: Final[dict[Command, Child]] = {}
CHILDREN: Final = ContextVar("children", default=_OF_PROCESS)
"""The children of this run. Those of an office that is a process end with that process."""


@contextmanager
def own_children() -> Iterator[None]:
    """End the children that are started meanwhile."""
    before = CHILDREN.set({})
    try:
        yield
    finally:
        for child in CHILDREN.get().values():
            child.end()
        CHILDREN.reset(before)
