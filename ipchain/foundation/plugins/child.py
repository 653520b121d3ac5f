"""Runs an external program for a plugin, and exchanges single lines with it under a timeout.

The program ends with the run that started it.

Not here: what the lines mean (`ipchain.consensus.bridge`).
"""

import atexit
import hashlib
import os
import re
import select
import shlex
import shutil
import signal
import subprocess
import sysconfig
import time
from collections.abc import Iterator, Sequence
from contextlib import contextmanager, suppress
from contextvars import ContextVar
from functools import lru_cache
from itertools import count, pairwise
from pathlib import Path
from typing import Final

from ipchain.foundation.plugins.child_log import ChildLog
from ipchain.foundation.plugins.child_transcript import open_transcript
from ipchain.foundation.user_files import note_input

Command = tuple[str, ...]

_MAX_LINE_BYTES: Final = 64 * 2**20
_CHUNK_BYTES: Final = 2**16
_MIN_POLL_S: Final = 0.001
_MAX_POLL_S: Final = 0.1

_CODE_SUFFIXES: Final = (
    ".R", ".awk", ".bash", ".beam", ".cjs", ".class", ".clj", ".cs", ".cts", ".dart", ".dll", ".erl", ".ex", ".exe",
    ".exs", ".fsx", ".go", ".groovy", ".hs", ".jar", ".java", ".jl", ".js", ".kts", ".lisp", ".lua", ".mjs", ".ml",
    ".mts", ".php", ".pl", ".py", ".pyc", ".pyz", ".rb", ".rkt", ".scala", ".scm", ".sh", ".so", ".swift", ".tcl",
    ".ts", ".wasm",
)  # fmt: skip
_CODE_MAGIC: Final = (b"#!", b"\x7fELF", b"\xcf\xfa\xed\xfe", b"\xca\xfe\xba\xbe")
"""The first bytes of a script, and of an executable for Linux or macOS."""

_OUTPUT_ENDINGS: Final = ("log", "out", "err", "trace")
_OUTPUT_WORD: Final = re.compile(r"(std)?(log|logging|out|output|err|error|trace)s?(file|path)?", re.IGNORECASE)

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
    """Return the SHA-256 and name of the program, and of each file among its arguments that is not an output file."""
    program, *arguments = command
    inputs = [path for option, path in _find_files(arguments) if not _is_output(option, path)]
    return tuple(map(_compute_checksum, (program, *inputs)))


def is_same_program(command: Command, checksums: tuple[str, ...]) -> bool:
    """Return whether the command still has every file that had these checksums, and no further code."""
    program, *arguments = command
    if (_compute_checksum(program),) != checksums[:1]:
        return False
    if any(_compute_checksum(word) not in checksums for word in arguments if _is_code(word)):
        return False

    # An output file may be large, so only files with a pinned name are read.
    pinned_names = {checksum.partition(" ")[2] for checksum in checksums}
    current = {_compute_checksum(path) for _, path in _find_files(arguments) if Path(path).name in pinned_names}
    return current.issuperset(checksums[1:])


def _find_files(arguments: Sequence[str]) -> Iterator[tuple[str, str]]:
    """Yield the option (or "") and the path of each existing file, given as `path` or `-o path`."""
    for previous, word in pairwise(("", *arguments)):
        if os.path.isfile(word):  # noqa: PTH113 - any length of word
            follows_option = previous.startswith("-") and "=" not in previous
            yield (previous if follows_option else ""), word


def _is_output(option: str, path: str) -> bool:
    """Guess whether the program writes this file, generously: a wrong no refuses a valid run."""
    if _is_code(path):
        return False
    file = Path(path)
    return file.stat().st_size == 0 or _suggests_output(file.name) or _suggests_output(option)


def _suggests_output(name: str) -> bool:
    words = re.findall(r"[A-Z]?[a-z]+|[A-Z]+", name)
    return name.lower().endswith(_OUTPUT_ENDINGS) or any(map(_OUTPUT_WORD.fullmatch, words))


def _is_code(word: str) -> bool:
    if not os.path.isfile(word):  # noqa: PTH113 - any length of word
        return False
    if word.endswith(_CODE_SUFFIXES):
        return True
    with suppress(OSError), Path(word).open("rb") as stream:
        return stream.read(4).startswith(_CODE_MAGIC)
    return False


def _compute_checksum(path: str) -> str:
    file = Path(path).absolute()
    note_input(file)
    return f"{_sha256(file, file.stat().st_ctime_ns)} {file.name}"


@lru_cache(maxsize=16)
def _sha256(file: Path, _changed_ns: int) -> str:
    with file.open("rb") as stream:
        return hashlib.file_digest(stream, "sha256").hexdigest()


class Child:
    """A child process, in a process group that also contains whatever it starts.

    `log` holds its standard error. The other public attributes serve `consensus.bridge`: `lines` and `nodes` number the
    requests and the replicas in the program, and `forgotten` lists the replicas that it can discard.
    """

    def __init__(self, command: Command) -> None:
        self._transcript = open_transcript()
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
        self._has_answered = False
        self.log = ChildLog()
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

        self.log.begin_request()
        if self._transcript is not None:
            self._transcript.append("in", request)
        interval_s = max(_MIN_POLL_S, min(_MAX_POLL_S, patience_s / 10))
        waited_s = 0.0
        exit_status = None
        unsent = memoryview(request)
        line = bytearray()
        while True:
            started_s = time.monotonic()
            if unsent:
                with suppress(BlockingIOError, BrokenPipeError):
                    sent_bytes = os.write(self._input, unsent)
                    unsent = unsent[sent_bytes:]

            chunk = self._read_output(_MIN_POLL_S if unsent else interval_s)
            line += chunk
            if len(line) > _MAX_LINE_BYTES:
                raise ChildFailed(f"wrote a line of more than {_MAX_LINE_BYTES >> 20} MiB")
            if b"\n" in chunk[:-1]:
                raise ChildFailed(f"wrote several lines, beginning {bytes(line[:60])!r} (log to standard error)")
            if chunk.endswith(b"\n"):
                self._has_answered = True
                return bytes(line)

            # A much longer interval means that this process was suspended, which is not the program's delay.
            waited_s += min(time.monotonic() - started_s, 2 * interval_s)
            is_overdue = waited_s >= patience_s
            # A process that the program started may keep the pipe open. After status 0 it may even answer: the program
            # was its launcher. The status dates from before the read, so that a last answer is not lost.
            if exit_status is not None and not chunk and (exit_status != 0 or is_overdue):
                raise ReplicaFailed(f"ended with status {exit_status}")
            if is_overdue:
                raise ChildFailed(_describe_missing_answer(bytes(line), patience_s, has_answered=self._has_answered))
            exit_status = self._process.poll()

    def _read_output(self, timeout_s: float) -> bytes:
        """Wait for either pipe, and return what standard output has, if anything. Raises ChildFailed at its end."""
        chunk = b""
        for descriptor, _ in self._poller.poll(timeout_s * 1000):
            if descriptor == self._errors:
                self._read_log()
                continue
            chunk = os.read(descriptor, _CHUNK_BYTES)
            if not chunk:
                with suppress(subprocess.TimeoutExpired):
                    raise ReplicaFailed(f"ended with status {self._process.wait(1)}")
                raise ChildFailed("closed its output")
            if self._transcript is not None:
                self._transcript.append("out", chunk)
        return chunk

    def _read_log(self) -> None:
        if chunk := os.read(self._errors, _CHUNK_BYTES):
            self.log.append(chunk)
        else:
            self._poller.unregister(self._errors)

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
                self.log.append(os.read(self._errors, _CHUNK_BYTES))


def _describe_missing_answer(partial_line: bytes, patience_s: float, *, has_answered: bool) -> str:
    """Say that no whole line came in time, with the remedy that fits the part that did."""
    if not partial_line and has_answered:  # so it does flush its lines
        return f"gave no answer in {patience_s} s (look for an endless loop or a deadlock, or raise 'patience_s')"
    if not partial_line:
        return f"gave no answer in {patience_s} s (flush each line, or raise 'patience_s')"

    remedy = "end each answer with the line end '\\n'"
    if not partial_line.rstrip().endswith(b"}"):
        remedy += ", and then flush"  # the rest may be in its buffer
    return f"gave no answer in {patience_s} s, only {partial_line[:60]!r} without a line end ({remedy})"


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
