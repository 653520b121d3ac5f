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
    """Another process has this folder."""


class NodeFolder(Protocol):
    """One folder. Names are plain names of files in it."""

    def make(self) -> None:
        """The folder itself, for its owner alone, durably; one that is there stays as it is."""
        ...

    def exposure(self, names: Sequence[str]) -> str | None:
        """How others than the owner can get at the folder or these files, with the remedy; None when they cannot."""
        ...

    def lock(self) -> None:
        """Take the folder for this process, until `unlock` or the end. Raises FolderLocked."""
        ...

    def unlock(self) -> None:
        """Release the lock."""
        ...

    def names(self) -> Sequence[str]:
        """The files in it, sorted; none when the folder does not exist."""
        ...

    def read(self, name: str) -> bytes:
        """The whole file."""
        ...

    def head(self, name: str, size_bytes: int) -> bytes:
        """The first bytes of a file, or all of it where there are fewer."""
        ...

    def create(self, name: str, content: bytes) -> None:
        """A new file for its owner alone, its content durable; its name is durable only after `sync`."""
        ...

    def rewrite(self, name: str) -> None:
        """Write the same bytes again and sync, because bytes that were read may exist only in the page cache."""
        ...

    def lengthen(self, name: str, size_bytes: int) -> None:
        """Write zeros behind the end of an existing file until it is so long, and sync; a longer one stays as it is."""
        ...

    def reserve(self, name: str, size_bytes: int) -> None:
        """A new file whose blocks are really taken from the disk."""
        ...

    def open(self, name: str) -> OpenFile:
        """An existing file, to be written in place."""
        ...

    def rename(self, name: str, new_name: str) -> None:
        """Durable only after `sync`."""
        ...

    def remove(self, name: str) -> None:
        """Durable only after `sync`."""
        ...

    def sync(self) -> None:
        """Return when creations, renamings and removals are durable."""
        ...

    def free_bytes(self) -> int:
        """How much room the disk has for this user."""
        ...

    def connect(self, name: str, *, read_only: bool = False) -> Database:
        """The database in an existing file."""
        ...


Home = Callable[[Path], NodeFolder]
"""Makes the folder of a path, without touching the disk."""
