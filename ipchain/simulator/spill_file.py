"""Keeps the packed messages of a very long run in a temporary file, so that memory does not grow with its length."""

import os
import weakref
from collections.abc import Callable
from contextlib import suppress
from functools import partial
from io import FileIO
from tempfile import TemporaryFile
from threading import Lock
from typing import Final

from ipchain.foundation.trace.packed_messages import store_in_memory

IN_MEMORY_BYTES: Final = 2 * 1024 * 1024
"""Runs that store less never open a file."""


class SpillFile:
    """Stores chunks of bytes, first in memory and then in an anonymous file that closes when the trace is freed."""

    def __init__(self) -> None:
        self._stored_bytes = 0
        self._file: FileIO | None = None
        self._lock = Lock()

    def store(self, data: bytes) -> Callable[[], bytes]:
        """Store the bytes, and return a function that reads them back. This implements `Store`.

        If the disk is full or read-only, the bytes stay in memory.
        """
        self._stored_bytes += len(data)
        if self._stored_bytes > IN_MEMORY_BYTES:
            with self._lock, suppress(OSError):
                if self._file is None:
                    self._file = TemporaryFile(buffering=0)  # noqa: SIM115 - closed by the finalizer
                    weakref.finalize(self, self._file.close)
                offset = self._file.seek(0, os.SEEK_END)
                if self._file.write(data) == len(data):
                    return partial(self._read, self._file, offset, len(data))
        return store_in_memory(data)

    def _read(self, file: FileIO, offset: int, size: int) -> bytes:
        with self._lock:
            file.seek(offset)
            return file.read(size)
