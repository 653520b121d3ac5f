"""Starts, checks and stops processes that outlive the command that started them.

`ipchain network down` stops processes that are not its children. The system reuses process ids, so a process is
identified by its id together with its start time. Linux reports both in /proc; macOS has only `ps`.
"""

import contextlib
import os
import shutil
import signal
import subprocess
import time
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Annotated, Final

from msgspec import Meta

from ipchain.errors import ComputerError

_POLL_S: Final = 0.005
_PROC: Final = Path("/proc")


@dataclass(frozen=True, slots=True)
class Process:
    """A process id, and the process's start time (`born`) as the system reports it."""

    pid: Annotated[int, Meta(gt=0, lt=1 << 31)]
    born: str


def start(arguments: Sequence[str | Path], log: Path) -> Process:
    """Start a program in its own session, and append its output to the log."""
    with os.fdopen(os.open(log, os.O_WRONLY | os.O_CREAT | os.O_APPEND, 0o600), "ab") as output:
        # Not `os.posix_spawn`: conda's builds of Python lack its `setsid` option.
        child = subprocess.Popen(  # noqa: S603 - the arguments are ours
            arguments, stdin=subprocess.DEVNULL, stdout=output, stderr=output, start_new_session=True
        )
    # `is_running` reaps the child. Without a return code, Popen would warn that it still runs, and reap it too.
    child.returncode = 0
    return Process(child.pid, _read_state_and_start(child.pid)[1])


def find_processes_for_folder(folder: Path) -> tuple[tuple[Process, tuple[str, ...]], ...]:
    """Find the session leaders that have a path in this folder among their arguments, with these arguments.

    Finds processes of `start`, but none started from a terminal.
    Without /proc, the arguments after the program are split at every space.
    """
    # The two differ below a link, such as /tmp and /var on macOS.
    prefixes = (f"{folder.absolute()}/", f"{folder.resolve()}/")
    find_commands = _find_commands_in_proc if _has_proc() else _find_commands_with_ps
    processes = []
    for pid, arguments in find_commands(prefixes):
        with contextlib.suppress(ProcessLookupError, PermissionError):
            if os.getsid(pid) == pid:
                processes.append((Process(pid, _read_state_and_start(pid)[1]), arguments))
    return tuple(processes)


def is_running(process: Process) -> bool:
    """Whether the process runs. A zombie does not."""
    # Reap it if it is our child; init reaps the others.
    with contextlib.suppress(ChildProcessError):
        if os.waitpid(process.pid, os.WNOHANG)[0]:
            return False
    state, born = _read_state_and_start(process.pid)
    return bool(state) and born == process.born and not state.startswith("Z")


def kill(process: Process, timeout_s: float = 30) -> None:
    """Send SIGKILL and wait until the process has exited."""
    _send_signal(process, signal.SIGKILL)
    wait(process, timeout_s)


def end(process: Process, timeout_s: float = 30) -> None:
    """Send SIGTERM, then SIGKILL after the timeout, and wait until the process has exited."""
    _send_signal(process, signal.SIGTERM)
    if not wait(process, timeout_s):
        kill(process)


def reload(process: Process) -> bool:
    """Send SIGHUP. Returns False if the process has exited or belongs to another user."""
    try:
        _send_signal(process, signal.SIGHUP)
    except PermissionError:
        return False
    return is_running(process)


def wait(process: Process, timeout_s: float) -> bool:
    """Wait for the process to exit. Return False on timeout."""
    deadline = time.monotonic() + timeout_s
    while is_running(process):
        if time.monotonic() > deadline:
            return False
        time.sleep(_POLL_S)
    return True


def _send_signal(process: Process, number: signal.Signals) -> None:
    if is_running(process):
        with contextlib.suppress(ProcessLookupError):
            os.kill(process.pid, number)


def _read_state_and_start(pid: int) -> tuple[str, str]:
    """Read a process's state and start time. Both are empty if there is no such process."""
    if _has_proc():
        try:
            stat = (_PROC / str(pid) / "stat").read_text(encoding="utf-8", errors="replace")
        except OSError:
            return "", ""
        # The second field is the program's name in brackets and may hold anything; proc(5) counts from it.
        fields = stat.rpartition(")")[2].split()
        return fields[0], fields[19]
    fields = _run_tool("ps", "-o", "stat=", "-o", "lstart=", "-p", str(pid)).split(maxsplit=1)
    return (fields[0], fields[1].strip()) if len(fields) == 2 else ("", "")


def _has_proc() -> bool:
    return (_PROC / "self" / "stat").exists()


def _find_commands_in_proc(prefixes: tuple[str, ...]) -> Iterator[tuple[int, tuple[str, ...]]]:
    """Yield the id and arguments of each process with an argument that begins with one of the prefixes."""
    for proc_entry in _PROC.glob("[0-9]*"):
        try:
            arguments = tuple((proc_entry / "cmdline").read_text(encoding="utf-8", errors="replace").split("\0"))
        except OSError:
            continue  # It has exited, or belongs to another user.
        if any(argument.startswith(prefixes) for argument in arguments):
            yield int(proc_entry.name), arguments


def _find_commands_with_ps(prefixes: tuple[str, ...]) -> Iterator[tuple[int, tuple[str, ...]]]:
    """Yield the same as `_find_commands_in_proc`, from command lines whose arguments are joined by spaces."""
    listing = _run_tool("ps", "-A", "-ww", "-o", "pid=", "-o", "args=", locale=_find_utf8_locale())
    for line in listing.split("\n"):
        pid, _, command_line = line.strip().partition(" ")
        if pid.isdecimal() and any(f" {prefix}" in line for prefix in prefixes):
            yield int(pid), _split_command_line(command_line.lstrip())


def _split_command_line(command_line: str) -> tuple[str, ...]:
    """Split at spaces, except those in the path of the program."""
    words = command_line.split(" ")
    for count in range(1, len(words) + 1):
        program = " ".join(words[:count])
        if shutil.which(program):
            return program, *words[count:]
    return tuple(words)


def _find_utf8_locale() -> str:
    """Find a locale in which `ps` does not escape letters outside ASCII. No name exists on every system."""
    names = _run_tool("locale", "-a").split()
    return next((name for name in names if name.lower().endswith(("utf-8", "utf8"))), "C")


def _run_tool(*command: str, locale: str = "C") -> str:
    """Return the output of a system tool, which must be the same whatever the user's language and time zone."""
    environment = {"PATH": os.defpath, "LC_ALL": locale, "TZ": "UTC0"}
    try:
        result = subprocess.run(command, env=environment, capture_output=True, check=False)  # noqa: S603 - our arguments
    except OSError as error:
        raise ComputerError(f"cannot run '{command[0]}' to check processes: {error.strerror or error}") from error
    return result.stdout.decode("utf-8", "replace")
