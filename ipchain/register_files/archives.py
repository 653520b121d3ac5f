"""Unpacks the ZIP and gzip files of a register in memory. Nothing is written, so paths in an archive are harmless.

Sizes are counted while unpacking, because an archive can state false ones.
"""

import gzip
import io
import math
import zipfile
import zlib
from collections.abc import Iterable, Iterator
from typing import IO, Final

from ipchain.problems import truncate
from ipchain.register_files.records import (
    MAX_REGISTER_BYTES,
    MAX_REGISTER_FILES,
    File,
    Skipped,
    UnreadableRegister,
    check_limit,
    list_unread_files,
    select_data_files,
)

_GZIP_SIGNATURE: Final = b"\x1f\x8b"
_ARCHIVE_SIGNATURES: Final = (b"PK\x03\x04", b"PK\x05\x06", _GZIP_SIGNATURE)
_ZIP_MEMBER_SIGNATURE: Final = b"PK\x01\x02"
_MAX_NESTING: Final = 2
_DAMAGE_ERRORS: Final = (
    zipfile.BadZipFile,
    zlib.error,
    NotImplementedError,
    EOFError,
    OSError,
    ValueError,
    OverflowError,
)
_SAFE_METHODS: Final = (zipfile.ZIP_STORED, zipfile.ZIP_DEFLATED)
"""`zipfile` unpacks the other methods without a limit."""
_WORKBOOK_PART: Final = "xl/workbook.xml"
_UNPACK_REMEDY: Final = "unpack it, and name the files"


class ArchiveUnpacker:
    """Unpacks the files of one register, within one limit for all. Adds those that it leaves out to `unread`."""

    def __init__(self, unread: list[Skipped]) -> None:
        self._total_bytes = 0
        self._total_files = 0
        self._unread = unread

    def unpack_files(self, files: Iterable[File], depth: int = 0) -> Iterator[tuple[str, bytes | dict[str, bytes]]]:
        """Yield each plain file with its bytes, and each Excel workbook with its parts by name."""
        for name, raw in files:
            if not raw.startswith(_ARCHIVE_SIGNATURES):
                if not depth:  # files from an archive were counted while unpacking
                    self._count(name, len(raw))
                yield name, raw
                continue
            if depth > _MAX_NESTING:
                raise UnreadableRegister(f"{name} is an archive inside archives", _UNPACK_REMEDY)

            try:
                contents = self._unpack(name, raw)
            except _DAMAGE_ERRORS as error:
                raise UnreadableRegister(f"{name} is damaged: {truncate(str(error))}", "download it again") from None
            if isinstance(contents, dict):
                yield name, contents
            else:
                yield from self.unpack_files(contents, depth + 1)

    def _unpack(self, name: str, raw: bytes) -> list[File] | dict[str, bytes]:
        """Return the data files of an archive as a list, or the parts of a workbook as a dict."""
        if raw.startswith(_GZIP_SIGNATURE):
            with gzip.open(io.BytesIO(raw)) as stream:
                return [(name, self._read(name, stream))]  # type: ignore[arg-type]
        if raw.count(_ZIP_MEMBER_SIGNATURE) > 3 * MAX_REGISTER_FILES:
            raise UnreadableRegister(
                f"{name} holds more than {MAX_REGISTER_FILES:,} files", "import a part of the register"
            )

        with zipfile.ZipFile(io.BytesIO(raw)) as archive:
            names = archive.namelist()
            if "content.xml" in names and "mimetype" in names:
                raise UnreadableRegister(f"{name} is an OpenDocument file", "save the table as 'CSV UTF-8' or .xlsx")

            is_workbook = _WORKBOOK_PART in names
            if is_workbook:
                wanted_names = {part for part in names if part.endswith((".xml", ".rels"))}
            else:
                wanted_names = set(select_data_files(names))
                self._unread += list_unread_files(name, names)
            members = [
                (member.filename, self._read_member(name, archive, member))
                for member in sorted(archive.infolist(), key=lambda member: member.filename)
                if member.filename in wanted_names
            ]

        if not members:
            raise UnreadableRegister(f"{name} holds no table and no XML file", "name the files of the register")
        if is_workbook:
            return dict(members)
        return [(f"{name}/{truncate(member_name, 100)}", contents) for member_name, contents in members]

    def _read_member(self, name: str, archive: zipfile.ZipFile, member: zipfile.ZipInfo) -> bytes:
        if member.flag_bits & 0x61 or member.compress_type not in _SAFE_METHODS:
            raise UnreadableRegister(f"{name} is encrypted, or packed by an unusual method", _UNPACK_REMEDY)
        with archive.open(member) as stream:
            return self._read(name, stream)

    def _read(self, name: str, stream: IO[bytes]) -> bytes:
        contents = io.BytesIO()
        self._count(name, 0)
        while chunk := stream.read(1 << 20):
            self._count(name, len(chunk), files=0)
            contents.write(chunk)
        return contents.getvalue()

    def _count(self, name: str, size_bytes: int, files: int = 1) -> None:
        """Add to the totals, and refuse the register if they exceed its limits."""
        self._total_bytes += size_bytes
        self._total_files += files
        check_limit(name, self._total_files, MAX_REGISTER_FILES, "files")
        check_limit(name, math.ceil(self._total_bytes / (1 << 20)), MAX_REGISTER_BYTES >> 20, "MiB")
