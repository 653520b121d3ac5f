"""SIGHUP for the commands that are services: an office and a gateway.

The signal has two meanings. Administrators and log rotation send it to ask for a reload, which must not stop a service.
The kernel and the shell send it when a terminal closes, which ends what runs in that terminal.
"""

import os
import signal
import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from queue import SimpleQueue
from typing import Final

_LAST_WAIT_S: Final = 1
"""How long a blocked log may delay the exit."""


@contextmanager
def survive_hangup(note: Callable[[], object]) -> Iterator[None]:
    """Call `note` in a thread on SIGHUP. If the process has lost its terminal, without `nohup`, send it SIGTERM."""
    ends_with_terminal = _has_terminal() and signal.getsignal(signal.SIGHUP) is not signal.SIG_IGN
    # A handler may interrupt a write to the log, and so must not write itself. This queue is safe to use in a handler.
    hangups: SimpleQueue[bool] = SimpleQueue()

    def handle_hangups() -> None:
        while hangups.get():
            if ends_with_terminal and not _has_terminal():
                os.kill(os.getpid(), signal.SIGTERM)
                return
            note()

    thread = threading.Thread(target=handle_hangups, name="hangup", daemon=True)
    thread.start()
    previous_handler = signal.signal(signal.SIGHUP, lambda _number, _frame: hangups.put(item=True))
    try:
        yield
    finally:
        signal.signal(signal.SIGHUP, previous_handler)
        hangups.put(item=False)
        thread.join(_LAST_WAIT_S)


def _has_terminal() -> bool:
    """Return whether the process has a controlling terminal."""
    try:
        os.close(os.open("/dev/tty", os.O_RDONLY | os.O_NONBLOCK))
    except OSError:
        return False
    return True
