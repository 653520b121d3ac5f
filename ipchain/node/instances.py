"""The instance numbers of a data folder. Each start takes a new one, and stores it before a frame carries it.

| file | content |
| life | the newest number |
| instances | the latest numbers; any other number among them was used by a copy of the folder |
| location | computer, boot and inode of the folder when its office last began to vote |

A missing or unreadable file counts as empty. Not here: what follows from the numbers
(`ipchain.office.recovery.restart`).
"""

import os
import time
from contextlib import suppress
from pathlib import Path
from typing import Final

from nacl.bindings import randombytes

from ipchain.errors import ComputerError
from ipchain.node.storage.atomic_files import put_file
from ipchain.node.storage.disk import FolderOnDisk
from ipchain.node.wire.sealing import next_instance
from ipchain.office.recovery.restart import OBJECTION_STEP

_NEWEST: Final = "life"
_LATEST: Final = "instances"
_LOCATION: Final = "location"
_MAX_HISTORY: Final = 1000

_STEP_BYTES: Final = 4
"""The size of the random step in microseconds: about an hour at most, so that numbers stay near the clock."""


class InstanceNumbers:
    """The instance numbers of a data folder. Creating this object takes a number for a new start.

    The folder must be locked. All methods raise ComputerError.
    """

    def __init__(self, path: Path) -> None:
        self._path = path
        newest = self._read_numbers(_NEWEST)
        self.recent_numbers = self._read_numbers(_LATEST)
        if newest and newest[0] not in self.recent_numbers:
            self.recent_numbers = newest  # written by a version that keeps no list
        self._is_unnumbered = not self.recent_numbers
        self.may_be_copy = bool(self.recent_numbers) and self._read(_LOCATION) != _identify_location(path)
        """True if the folder was copied or moved, or the computer restarted."""
        self.raise_above(max(self.recent_numbers, default=0))

    @property
    def current(self) -> int:
        """The number in this process's frames."""
        return self.recent_numbers[-1]

    def raise_above(self, number: int, *, objects: bool = False) -> None:
        """Choose and store a higher number; see `restart.RaiseInstance`."""
        step = 1 + int.from_bytes(randombytes(_STEP_BYTES))
        new_number = (
            number + 1 + step % OBJECTION_STEP if objects else next_instance(number, time.time_ns() // 1000, step)
        )
        # A folder that lost both files may have used `number` itself, so its list begins anew.
        earlier = () if self._is_unnumbered else self.recent_numbers
        latest = (*earlier, new_number)[-_MAX_HISTORY:]
        self._write(_LATEST, "".join(f"{instance}\n" for instance in latest).encode())
        self._write(_NEWEST, f"{latest[-1]}\n".encode())
        self.recent_numbers = latest

    def store_location(self) -> None:
        """Record that the office votes from this location, so that its next start is not taken for a copy."""
        self._is_unnumbered = False
        if self._read(_LOCATION) != (location := _identify_location(self._path)):
            self._write(_LOCATION, location)

    def _read_numbers(self, name: str) -> tuple[int, ...]:
        words = self._read(name).split()
        if all(word.isdigit() and len(word) < 19 for word in words):
            return tuple(map(int, words))
        return ()

    def _read(self, name: str) -> bytes:
        with suppress(OSError):
            return FolderOnDisk(self._path).read(name)
        return b""

    def _write(self, name: str, content: bytes) -> None:
        try:
            put_file(FolderOnDisk(self._path), name, content)
        except OSError as error:
            raise ComputerError(f"cannot write {self._path / name}: {error.strerror or error}") from error


def _identify_location(path: Path) -> bytes:
    boot = ""
    with suppress(OSError):  # Linux only; it tells cloned virtual machines apart
        boot = Path("/proc/sys/kernel/random/boot_id").read_text(encoding="ascii").strip()
    status = path.stat()
    return os.fsencode(f"{os.uname().nodename} {boot} {status.st_dev} {status.st_ino}\n")
