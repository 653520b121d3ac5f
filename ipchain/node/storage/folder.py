"""The interface to a node's folder: its files and its database.

The product uses the local disk (`disk`); tests use a folder that can lose power at any call. Every method may raise
OSError; `connect` raises DatabaseFault.
"""

from collections.abc import Callable, Sequence
from pathlib import Path
from typing import Protocol

from ipchain.node.storage.database import Database


class OpenFile(Protocol):
    """A file of fixed size that is written in place."""

    def write_at(self, offset: int, content: bytes) -> None:
        """Write all of it; not durable before `sync`."""
        ...

    def sync(self) -> None:
        """Return when all that was written is durable."""
        ...

    def close(self) -> None:
        """Close the file."""
        ...


class FolderLocked(Exception):
    """Another process holds the lock on this folder."""


class NodeFolder(Protocol):
    """One folder. Names are plain names of files in it."""

    def create_folder(self) -> None:
        """Create the folder durably, private to its owner. An existing one stays as it is."""
        ...

    def describe_exposure(self, names: Sequence[str]) -> str | None:
        """Describe how other users can reach the folder or these files, with the remedy; None if they cannot."""
        ...

    def lock(self) -> None:
        """Lock the folder until `unlock` or the end of the process. Raises FolderLocked."""
        ...

    def unlock(self) -> None:
        """Release the lock."""
        ...

    def list_files(self) -> Sequence[str]:
        """List the files, sorted; empty if the folder does not exist."""
        ...

    def read(self, name: str) -> bytes:
        """Read a whole file."""
        ...

    def read_prefix(self, name: str, size_bytes: int) -> bytes:
        """Read the first `size_bytes` of a file, or all of a shorter one."""
        ...

    def create(self, name: str, content: bytes) -> None:
        """Create a private file and sync its content. Its name is durable only after `sync`."""
        ...

    def rewrite(self, name: str) -> None:
        """Write the same bytes again and sync, because bytes that were read may exist only in the page cache."""
        ...

    def extend_file(self, name: str, size_bytes: int) -> None:
        """Extend an existing file with zeros to this size, and sync. A longer one stays as it is."""
        ...

    def reserve(self, name: str, size_bytes: int) -> None:
        """Create a file with its disk blocks allocated."""
        ...

    def open(self, name: str) -> OpenFile:
        """Open an existing file for writing in place."""
        ...

    def rename(self, name: str, new_name: str) -> None:
        """Rename a file; this is durable only after `sync`."""
        ...

    def remove(self, name: str) -> None:
        """Remove a file; this is durable only after `sync`."""
        ...

    def sync(self) -> None:
        """Return when creations, renamings and removals are durable."""
        ...

    def measure_free_bytes(self) -> int:
        """Return the disk space available to this user."""
        ...

    def connect(self, name: str, *, read_only: bool = False) -> Database:
        """Connect to the database in an existing file."""
        ...


FolderFactory = Callable[[Path], NodeFolder]
"""Builds the `NodeFolder` for a path, without touching the disk."""
