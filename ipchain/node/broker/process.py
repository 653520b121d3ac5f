"""Starts, checks and stops processes that outlive the command that started them.

`ipchain network down` stops processes that are not its children. The system reuses process ids, so a process is
identified by its id together with its start time.
"""

import contextlib
import os
import signal
import subprocess
import time
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Annotated, Final

from msgspec import Meta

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

    Finds processes of `start`, but none started from a terminal. Empty on a system without /proc.
    """
    prefix = f"{folder.absolute()}/"
    processes = []
    for proc_entry in _PROC.glob("[0-9]*"):
        try:
            arguments = tuple((proc_entry / "cmdline").read_text(encoding="utf-8", errors="replace").split("\0"))
            is_session_leader = os.getsid(int(proc_entry.name)) == int(proc_entry.name)
        except OSError:
            continue  # It has exited, or belongs to another user.
        if is_session_leader and any(argument.startswith(prefix) for argument in arguments):
            processes.append((Process(int(proc_entry.name), _read_state_and_start(int(proc_entry.name))[1]), arguments))
    return tuple(processes)


def is_running(process: Process) -> bool:
    """Whether the process runs. A zombie does not."""
    # Reap it if it is our child; init reaps the others.
    with contextlib.suppress(ChildProcessError):
        if os.waitpid(process.pid, os.WNOHANG)[0]:
            return False
    state, born = _read_state_and_start(process.pid)
    return born == process.born and not state.startswith("Z")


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
    if (_PROC / "self" / "stat").exists():
        try:
            stat = (_PROC / str(pid) / "stat").read_text(encoding="utf-8", errors="replace")
        except OSError:
            return "", ""
        # The second field is the program's name in brackets and may hold anything; proc(5) counts from it.
        fields = stat.rpartition(")")[2].split()
        return fields[0], fields[19]
    command = ["ps", "-o", "stat=,lstart=", "-p", str(pid)]
    output = subprocess.run(command, capture_output=True, text=True, check=False).stdout.split(maxsplit=1)  # noqa: S603
    return (output[0], output[1].strip()) if len(output) == 2 else ("", "")
