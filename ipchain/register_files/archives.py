"""Unpack the files of a register in memory. Nothing is written, so the names in an archive lead nowhere.

Sizes are counted while unpacking, because an archive can state false ones.
"""

import gzip
import io
import zipfile
import zlib
from collections.abc import Iterable, Iterator
from typing import IO, Final

from ipchain.problems import truncate
from ipchain.register_files.records import MOST_BYTES, MOST_FILES, File, UnreadableRegister, data_files

_DEEPEST: Final = 2
_DAMAGED: Final = (zipfile.BadZipFile, zlib.error, NotImplementedError, EOFError, OSError, ValueError, OverflowError)
_METHODS: Final = (zipfile.ZIP_STORED, zipfile.ZIP_DEFLATED)
"""`zipfile` unpacks the other methods without a limit."""
_WORKBOOK: Final = "xl/workbook.xml"
_UNPACK: Final = "unpack it, and name the files"


class Unpacker:
    """Unpacks the files of one register, within one limit for all."""

    def __init__(self) -> None:
        self._bytes = 0
        self._files = 0

    def files(self, files: Iterable[File], depth: int = 0) -> Iterator[tuple[str, bytes | dict[str, bytes]]]:
        """Each plain file with its bytes, and each workbook with its parts by name."""
        for name, raw in files:
            if not raw.startswith((b"PK\x03\x04", b"PK\x05\x06", b"\x1f\x8b")):
                if not depth:
                    self._count(name, len(raw))
                yield name, raw
            elif depth > _DEEPEST:
                raise UnreadableRegister(f"{name} is an archive inside archives", _UNPACK)
            else:
                try:
                    inner = self._unpacked(name, raw)
                except _DAMAGED as error:
                    raise UnreadableRegister(f"{name} is damaged: {truncate(str(error))}", "get it again") from None
                if isinstance(inner, dict):
                    yield name, inner
                else:
                    yield from self.files(inner, depth + 1)

    def _unpacked(self, name: str, raw: bytes) -> list[File] | dict[str, bytes]:
        if raw.startswith(b"\x1f\x8b"):
            with gzip.open(io.BytesIO(raw)) as packed:
                return [(name, self._read(name, packed))]  # type: ignore[arg-type]
        if raw.count(b"PK\x01\x02") > 3 * MOST_FILES:
            raise UnreadableRegister(f"{name} holds more than {MOST_FILES:,} files", "take a part of the register")
        with zipfile.ZipFile(io.BytesIO(raw)) as archive:
            names = archive.namelist()
            if "content.xml" in names and "mimetype" in names:
                raise UnreadableRegister(f"{name} is an OpenDocument file", "save the table as 'CSV UTF-8' or .xlsx")
            is_workbook, wanted = _WORKBOOK in names, set(data_files(names))
            members = [
                (one.filename, self._member(name, archive, one))
                for one in sorted(archive.infolist(), key=lambda one: one.filename)
                if (one.filename.endswith((".xml", ".rels")) if is_workbook else one.filename in wanted)
            ]
        if not members:
            raise UnreadableRegister(f"{name} holds no table and no XML file", "name the files of the register")
        return dict(members) if is_workbook else [(f"{name}/{truncate(inner, 100)}", raw) for inner, raw in members]

    def _member(self, name: str, archive: zipfile.ZipFile, member: zipfile.ZipInfo) -> bytes:
        if member.flag_bits & 0x61 or member.compress_type not in _METHODS:
            raise UnreadableRegister(f"{name} is encrypted, or packed by an unusual method", _UNPACK)
        with archive.open(member) as packed:
            return self._read(name, packed)

    def _read(self, name: str, packed: IO[bytes]) -> bytes:
        whole = io.BytesIO()
        self._count(name, 0)
        while piece := packed.read(1 << 20):
            self._count(name, len(piece), files=0)
            whole.write(piece)
        return whole.getvalue()

    def _count(self, name: str, size_bytes: int, files: int = 1) -> None:
        self._bytes += size_bytes
        self._files += files
        if self._bytes > MOST_BYTES or self._files > MOST_FILES:
            said = f"with {name}, the register has more than {MOST_BYTES >> 20} MiB or {MOST_FILES:,} files"
            raise UnreadableRegister(said, "take a part of the register")
