"""The folder of a node on the disk of this computer. POSIX only: owners, modes, `flock`.

A file is opened without following links, and made for its owner alone. The lock is `flock`: it ends with the process,
however it ends, and holds against a second start in the same process too. SQLite's own locks do not do that.

Not here: what is written when (`opening`, `store`).
"""

import contextlib
import os
import shlex
import stat
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import Final

from ipchain.errors import ComputerError
from ipchain.node.storage.database import Database
from ipchain.node.storage.folder import FolderLocked
from ipchain.node.storage.sqlite import SqliteDatabase

with contextlib.suppress(ImportError):  # other systems import this module with the readers of public files
    import fcntl
    import pwd

LOCK_FILE: Final = "lock"

_GROUP_AND_OTHER_BITS: Final = 0o077
_STEP_BYTES: Final = 1 << 20


class FileOnDisk:
    """A file of fixed size that is written in place."""

    __slots__ = ("_descriptor",)

    def __init__(self, descriptor: int) -> None:
        self._descriptor = descriptor

    def write_at(self, offset: int, content: bytes) -> None:
        """Write all of it."""
        written_bytes = 0
        while written_bytes < len(content):
            written_bytes += os.pwrite(self._descriptor, content[written_bytes:], offset + written_bytes)

    def sync(self) -> None:
        """Return when it is on the medium, as far as the system can tell."""
        _sync(self._descriptor)

    def close(self) -> None:
        """Close the file."""
        os.close(self._descriptor)


class FolderOnDisk:
    """One folder of a file system."""

    __slots__ = ("_lock", "_path")

    def __init__(self, path: Path) -> None:
        self._path = path
        self._lock: int | None = None

    def create_folder(self) -> None:
        """Create the folder and its missing parents durably, with mode 0700."""
        path = self._path.absolute()
        missing_folders = [folder for folder in (path, *path.parents) if not folder.exists()]
        for folder in reversed(missing_folders):
            folder.mkdir(mode=0o700, exist_ok=True)  # another office may make the same parent right now
            FolderOnDisk(folder.parent).sync()

    def describe_exposure(self, names: Sequence[str]) -> str | None:
        """Describe a wrong owner, mode or type of the folder or these files, with the remedy; None if all is well."""
        if problem := describe_exposure(self._path, folder=True):
            return problem
        existing_names = set(self.list_files())
        return next(
            filter(None, (describe_exposure(self._path / name) for name in names if name in existing_names)), None
        )

    def lock(self) -> None:
        """Lock the folder, and write our process id into the lock file."""
        descriptor = os.open(self._path / LOCK_FILE, os.O_RDWR | os.O_CREAT | os.O_NOFOLLOW | os.O_CLOEXEC, 0o600)
        try:
            fcntl.flock(descriptor, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError as error:
            holder = os.pread(descriptor, 32, 0).decode("ascii", "replace").strip()
            os.close(descriptor)
            raise FolderLocked(f"{self._path} is in use by process {holder or 'unknown'}") from error
        os.truncate(descriptor, 0)
        os.pwrite(descriptor, b"%d\n" % os.getpid(), 0)
        self._lock = descriptor

    def unlock(self) -> None:
        """Release the lock."""
        if self._lock is not None:
            os.close(self._lock)
            self._lock = None

    def list_files(self) -> Sequence[str]:
        """List the files, sorted; empty if the folder does not exist."""
        try:
            return sorted(path.name for path in self._path.iterdir())
        except FileNotFoundError:
            return ()

    def read_prefix(self, name: str, size_bytes: int) -> bytes:
        """Read the first bytes of a file."""
        with self._opened(name, os.O_RDONLY) as descriptor:
            return os.pread(descriptor, size_bytes, 0)

    def read(self, name: str) -> bytes:
        """Read a whole file."""
        with self._opened(name, os.O_RDONLY) as descriptor:
            return _read_all(descriptor)

    def create(self, name: str, content: bytes) -> None:
        """Create a new file and sync its content."""
        with self._opened(name, os.O_WRONLY | os.O_CREAT | os.O_EXCL) as descriptor:
            _write_all(descriptor, content)
            _sync(descriptor)

    def rewrite(self, name: str) -> None:
        """Write the same bytes again and sync."""
        with self._opened(name, os.O_RDWR) as descriptor:
            for start in range(0, os.fstat(descriptor).st_size, _STEP_BYTES):
                FileOnDisk(descriptor).write_at(start, os.pread(descriptor, _STEP_BYTES, start))
            _sync(descriptor)

    def extend_file(self, name: str, size_bytes: int) -> None:
        """Extend a file with zeros. A hole would have to be filled later, which changes the file system too."""
        with self._opened(name, os.O_WRONLY | os.O_APPEND) as descriptor:
            _write_all(descriptor, bytes(max(0, size_bytes - os.fstat(descriptor).st_size)))
            _sync(descriptor)

    def reserve(self, name: str, size_bytes: int) -> None:
        """Create a file with its blocks allocated; a sparse file would reserve nothing."""
        with self._opened(name, os.O_WRONLY | os.O_CREAT | os.O_EXCL) as descriptor:
            if hasattr(os, "posix_fallocate"):
                os.posix_fallocate(descriptor, 0, size_bytes)
            else:
                for start in range(0, size_bytes, _STEP_BYTES):
                    _write_all(descriptor, bytes(min(_STEP_BYTES, size_bytes - start)))
            _sync(descriptor)

    def open(self, name: str) -> FileOnDisk:
        """Open an existing file for writing in place."""
        return FileOnDisk(os.open(self._path / name, os.O_RDWR | os.O_NOFOLLOW | os.O_CLOEXEC))

    def rename(self, name: str, new_name: str) -> None:
        """Rename a file; this is durable only after `sync`."""
        (self._path / name).rename(self._path / new_name)

    def remove(self, name: str) -> None:
        """Remove a file; this is durable only after `sync`."""
        (self._path / name).unlink()

    def sync(self) -> None:
        """Return when creations, renamings and removals are durable."""
        descriptor = os.open(self._path, os.O_RDONLY | os.O_DIRECTORY | os.O_CLOEXEC)
        try:
            os.fsync(descriptor)
        finally:
            os.close(descriptor)

    def measure_free_bytes(self) -> int:
        """Return the disk space available to a user other than root."""
        usage = os.statvfs(self._path)
        return usage.f_bavail * usage.f_frsize

    def connect(self, name: str, *, read_only: bool = False) -> Database:
        """Connect to the database in an existing file."""
        return SqliteDatabase(self._path / name, read_only=read_only)

    @contextlib.contextmanager
    def _opened(self, name: str, flags: int) -> Iterator[int]:
        descriptor = os.open(self._path / name, flags | os.O_NOFOLLOW | os.O_CLOEXEC, 0o600)
        try:
            yield descriptor
        finally:
            os.close(descriptor)


def describe_exposure(path: Path, *, folder: bool = False) -> str | None:
    """Describe the problem with a path's type, owner or mode, and its remedy; None if it is private to this user."""
    metadata = path.lstat()
    private_mode, is_right_type = (0o700, stat.S_ISDIR) if folder else (0o600, stat.S_ISREG)
    if not is_right_type(metadata.st_mode):
        return f"{path} is a link or a special file; put a plain one in its place"
    if metadata.st_uid != os.geteuid():
        return _describe_wrong_owner(path, metadata.st_uid)
    if stat.S_IMODE(metadata.st_mode) & _GROUP_AND_OTHER_BITS:
        return f"{path} is open to others (mode {stat.S_IMODE(metadata.st_mode):04o}); chmod {private_mode:o} {path}"
    return None


def check_access(*folders: Path) -> None:
    """Raise ComputerError with the remedy if one of these folders, or one above, is closed because of its owner."""
    for folder in folders:
        for path in (*reversed(folder.parents), folder):
            with contextlib.suppress(OSError):
                owner = path.stat().st_uid
                if path.is_dir() and owner != os.geteuid() and not os.access(path, os.X_OK, effective_ids=True):
                    raise ComputerError(_describe_wrong_owner(path, owner))


def find_other_owner(path: Path) -> str | None:
    """Return the name of the path's owner; None if that is this process's user."""
    owner = path.stat().st_uid
    return None if owner == os.geteuid() else _find_user_name(owner)


def format_chown_advice(path: Path) -> str:
    """Suggest the command that gives a path to this process's user."""
    return f"run: sudo chown -R {_find_user_name(os.geteuid())} {shlex.quote(str(path.absolute()))}"


def _describe_wrong_owner(path: Path, owner: int) -> str:
    name = _find_user_name(owner)
    problem = f"{path} belongs to user {name}, not to {_find_user_name(os.geteuid())}"
    if owner == 0:
        return f"{problem}; {format_chown_advice(path)}"
    advice = format_chown_advice(path)
    return f"{problem}; if the office runs as {name}, repeat this after 'sudo -u {name}'; if not, {advice}"


def _find_user_name(uid: int) -> str:
    try:
        return pwd.getpwuid(uid).pw_name
    except KeyError:
        return str(uid)


def _read_all(descriptor: int) -> bytes:
    with os.fdopen(descriptor, "rb", closefd=False) as file:
        return file.read()


def _write_all(descriptor: int, content: bytes) -> None:
    written_bytes = 0
    while written_bytes < len(content):
        written_bytes += os.write(descriptor, content[written_bytes:])


def _sync(descriptor: int) -> None:
    """Flush a file to the medium. macOS leaves data in the drive's cache unless asked by F_FULLFSYNC."""
    full_sync = getattr(fcntl, "F_FULLFSYNC", None)
    if full_sync is not None:
        fcntl.fcntl(descriptor, full_sync)
    else:
        os.fdatasync(descriptor)
