"""Tells an office that is starting from one that is down.

Decrypting keys and verifying a store take seconds, and the control socket opens only afterwards. Meanwhile the process
holds a shared `flock` on its data folder, or on the folder above if that does not exist yet.
"""

import fcntl
import os
import shlex
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager, suppress
from pathlib import Path


@contextmanager
def mark_present(data: Path) -> Iterator[None]:
    """Mark the office of this data folder as present. An unusable folder is left for the store to report."""
    with ExitStack() as locks:
        with suppress(OSError):
            locks.enter_context(_locked(data if data.exists() else data.parent, fcntl.LOCK_SH))
        yield


def is_present(data: Path) -> bool:
    """Whether a process is starting or running the office of this data folder."""
    for folder in (data.parent, data):
        try:
            with _locked(folder, fcntl.LOCK_EX | fcntl.LOCK_NB):
                pass
        except BlockingIOError:
            return True
        except OSError:
            pass
    return False


@contextmanager
def _locked(folder: Path, operation: int) -> Iterator[None]:
    descriptor = os.open(folder, os.O_RDONLY | os.O_DIRECTORY)
    try:
        fcntl.flock(descriptor, operation)
        yield
    finally:
        os.close(descriptor)


def format_data_option(office: str, data: Path) -> str:
    """Return the `--data` option for a suggested command; empty if this folder is the default."""
    is_default = data.absolute() == Path("network", "offices", office, "data").absolute()
    return "" if is_default else f" --data {shlex.quote(str(data.absolute()))}"
