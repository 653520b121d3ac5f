"""The contents of deposits on disk: one file for each, beside the store and never in it.

SQLite leaves deleted rows in free pages and in its log, and the store's records are chained. A file can be overwritten
and removed. A backup carries the files as rows, which become files again when it is first opened as a store.

Not here: what is erased when (`ipchain.office.disclosure`).
"""

import errno
from collections.abc import Iterator, MutableMapping
from contextlib import suppress
from typing import Final

from ipchain.encoding import decode, digest, encode
from ipchain.errors import EncodingError
from ipchain.identity.confidential import DepositContents, DepositKey
from ipchain.node.storage import tables
from ipchain.node.storage.database import Database
from ipchain.node.storage.folder import NodeFolder

PREFIX: Final = "contents."
_MAKING: Final = f"{PREFIX}making"
_CHECKSUM: Final = "checksum."

UNPACKING_BYTES: Final = 4 * tables.PAGE_BYTES
"""The room that `unpack` needs for a deposit: its file, and its pages in the write-ahead log."""


class FolderVault(MutableMapping[DepositKey, DepositContents]):
    """A `Vault` whose changes are durable when they return. They raise OSError. An unreadable file has no value."""

    def __init__(self, folder: NodeFolder) -> None:
        self._folder = folder
        self._names = {name for name in folder.names() if name.startswith(PREFIX)}
        if _MAKING in self._names:
            self._shred(_MAKING)

    def __contains__(self, key: object) -> bool:
        return _name_of(key) in self._names

    def __getitem__(self, key: DepositKey) -> DepositContents:
        found = _read(self._folder, _name_of(key))
        if found is None:
            raise KeyError(key)
        return found[1]

    def __setitem__(self, key: DepositKey, held: DepositContents) -> None:
        try:
            self._folder.create(_MAKING, encode((key, held)))
            with suppress(OSError):  # a file that cannot be read is replaced all the same
                self._shred(_name_of(key))
            self._folder.rename(_MAKING, _name_of(key))
        except OSError:
            with suppress(OSError):
                self._shred(_MAKING)
            raise
        self._names.add(_name_of(key))
        self._folder.sync()

    def __delitem__(self, key: DepositKey) -> None:
        if key not in self:
            raise KeyError(key)
        self._shred(_name_of(key))

    def __iter__(self) -> Iterator[DepositKey]:
        return iter([found[0] for name in sorted(self._names) if (found := _read(self._folder, name))])

    def __len__(self) -> int:
        return len(self._names)

    def _shred(self, name: str) -> None:
        with suppress(FileNotFoundError):
            zeros, file = bytes(len(self._folder.read(name))), self._folder.open(name)
            try:
                file.write_at(0, zeros)
                file.sync()
            finally:
                file.close()
            self._folder.remove(name)
            self._folder.sync()
        self._names.discard(name)


class GuardedVault(FolderVault):
    """Notes what it has stored in the name of an empty file, `checksum.NAME.DIGEST`. A lost file stays `in` it."""

    def __init__(self, folder: NodeFolder) -> None:
        self._checksums = _checksums_in(folder)
        super().__init__(folder)
        self._names.update(self._checksums)

    def __setitem__(self, key: DepositKey, held: DepositContents) -> None:
        super().__setitem__(key, held)
        self._forget(_name_of(key))
        self.is_unchanged(key, held)

    def __delitem__(self, key: DepositKey) -> None:
        self._forget(_name_of(key))
        super().__delitem__(key)

    def has_file(self, key: DepositKey) -> bool:
        """True if there is a file, however damaged."""
        try:
            self._folder.head(_name_of(key), 0)
        except OSError as error:
            return not isinstance(error, FileNotFoundError)
        return True

    def is_unchanged(self, key: DepositKey, held: DepositContents) -> bool:
        """True if these contents have the checksum. Those without one, from a backup or moved here, get it now."""
        name, checksum = _name_of(key), _checksum_of((key, held))
        if name not in self._checksums:
            self._names.add(name)
            self._checksums[name] = checksum
            with suppress(OSError):  # the next start makes up for it
                self._folder.create(f"{_CHECKSUM}{name}.{checksum}", b"")
        return self._checksums[name] == checksum

    def _forget(self, name: str) -> None:
        if checksum := self._checksums.pop(name, None):
            with suppress(FileNotFoundError):
                self._folder.remove(f"{_CHECKSUM}{name}.{checksum}")


def count_changed(folder: NodeFolder) -> int:
    """How many deposits of a stopped office are missing, or do not have their checksum."""
    return sum(_checksum_of(_read(folder, name)) != checksum for name, checksum in _checksums_in(folder).items())


def pack(folder: NodeFolder, backup: Database) -> None:
    """Add the contents in this folder to a backup. Those that are erased meanwhile are left out.

    Contents without their checksum lose their access code, since the ledger cannot show a restored code to be damaged.
    """
    checksums = _checksums_in(folder)

    def packed(name: str, key: DepositKey, held: DepositContents) -> bytes:
        is_changed = name in checksums and checksums[name] != _checksum_of((key, held))
        return encode((key, DepositContents(held.opening) if is_changed else held))

    names = [name for name in folder.names() if name.startswith(PREFIX) and name != _MAKING]
    if names:
        tables.put_facts(backup, ((name, packed(name, *found)) for name in names if (found := _read(folder, name))))


def packed_in(backup: Database) -> Iterator[tuple[DepositKey, DepositContents]]:
    """The readable contents that a backup carries."""
    for raw in tables.facts_under(backup, PREFIX):
        with suppress(EncodingError, MemoryError):
            yield decode(raw, tuple[DepositKey, DepositContents])


def unpack(database: Database, folder: NodeFolder) -> None:
    """Move the contents that a backup carries into files, and leave no trace of them in the database."""
    count = tables.count_facts(database, PREFIX)
    if not count:
        return
    if folder.free_bytes() < count * UNPACKING_BYTES:
        raise OSError(errno.ENOSPC, f"the deposits of the backup need {count * UNPACKING_BYTES >> 10:,} KiB of disk")
    vault = FolderVault(folder)
    for key, held in packed_in(database):
        vault.setdefault(key, held)
    tables.purge_facts(database, PREFIX)


def _checksums_in(folder: NodeFolder) -> dict[str, str]:
    noted = (name.removeprefix(_CHECKSUM).rpartition(".") for name in folder.names() if name.startswith(_CHECKSUM))
    return {name: checksum for name, _, checksum in noted if name.startswith(PREFIX)}


def _checksum_of(contents: object) -> str:
    return digest(encode(contents)).hex()


def _name_of(key: object) -> str:
    return PREFIX + _checksum_of(key)


def _read(folder: NodeFolder, name: str) -> tuple[DepositKey, DepositContents] | None:
    try:
        found = decode(folder.read(name), tuple[DepositKey, DepositContents])
    except (OSError, EncodingError, MemoryError):  # a damaged array may claim any length
        return None
    return found if _name_of(found[0]) == name else None
