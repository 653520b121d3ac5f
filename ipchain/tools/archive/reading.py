"""Verifies and unpacks an archive of runs, which may come from an untrusted source.

Only the files that the manifest lists are read. Their names and sizes are checked first, and they are written as plain
files, never as links. `zipfile` reads no more of a stored or deflated file than its declared size.
"""

import hashlib
import zipfile
import zlib
from pathlib import Path
from typing import Final

import msgspec

from ipchain.errors import UsageError
from ipchain.foundation.user_files import PROVENANCE, note_input, translate_os_errors
from ipchain.problems import truncate
from ipchain.report.result_folder import DamagedRun
from ipchain.tools.archive.manifest import (
    FORMAT,
    MANIFEST,
    MAX_ARCHIVE_BYTES,
    MAX_ARCHIVE_FILES,
    RUNS,
    Manifest,
    is_plain_path,
)

_MAX_MANIFEST_BYTES: Final = 64 << 20
_CHUNK_BYTES: Final = 1 << 20
_ZIP_ERRORS: Final = (zipfile.BadZipFile, zlib.error, NotImplementedError, EOFError, ValueError, OverflowError, OSError)
_ENCRYPTION_FLAGS: Final = 0x61


class _Schema(msgspec.Struct):
    schema: str


def unpack_archive(path: Path, into: Path, *, allow_large: bool = False) -> dict[str, Path]:
    """Verify and unpack into an empty folder; return the run folders by name. Raises UsageError and ComputerError."""
    note_input(path)
    with path.open("rb") as file:
        try:
            with zipfile.ZipFile(file) as archive:
                return _Reader(archive, path).unpack(into, allow_large=allow_large)
        except _ZIP_ERRORS as error:
            raise DamagedRun(f"{path} is damaged or no ZIP file: {truncate(str(error))}; get it again") from None


class _Reader:
    def __init__(self, archive: zipfile.ZipFile, path: Path) -> None:
        self._archive = archive
        self._path = path
        # An archive that was unpacked and packed again has a folder around its files.
        manifests = (name for name in archive.namelist() if name.rpartition("/")[2] == MANIFEST)
        manifest = min(manifests, key=len, default=None)
        if manifest is None:
            raise UsageError(f"{path} is no archive of ipchain: it has no {MANIFEST}; 'ipchain archive' makes one")
        self._prefix = manifest.removesuffix(MANIFEST)

    def unpack(self, into: Path, *, allow_large: bool) -> dict[str, Path]:
        manifest = self._read_manifest()
        members = {name: self._get_member(name) for name in manifest.files_sha256}
        size_bytes = sum(member.file_size for member in members.values())
        if not allow_large and (size_bytes > MAX_ARCHIVE_BYTES or len(members) > MAX_ARCHIVE_FILES):
            raise UsageError(
                f"{self._path} unpacks to {size_bytes >> 20:,} MiB in {len(members):,} files; more than "
                f"{MAX_ARCHIVE_BYTES >> 20:,} MiB or {MAX_ARCHIVE_FILES:,} files need --allow-large"
            )

        for name, member in members.items():
            if self._extract(member, into / name) != manifest.files_sha256[name]:
                raise self._build_error(f"{name} is not the file that was archived")
        return {name: into / RUNS / name for name in manifest.runs}

    def _read_manifest(self) -> Manifest:
        member = self._get_member(MANIFEST)
        if member.file_size > _MAX_MANIFEST_BYTES:
            raise self._build_error(f"{MANIFEST} is larger than {_MAX_MANIFEST_BYTES >> 20} MiB")
        with self._archive.open(member) as packed:
            raw = packed.read(_MAX_MANIFEST_BYTES)

        try:
            schema = msgspec.json.decode(raw, type=_Schema).schema
            if schema != FORMAT:
                raise UsageError(f"{self._path} has the format '{truncate(schema)}', not {FORMAT}; upgrade ipchain")
            manifest = msgspec.json.decode(raw, type=Manifest)
        except (msgspec.MsgspecError, UnicodeDecodeError, RecursionError) as error:
            raise self._build_error(f"{MANIFEST} cannot be read: {error}") from None

        for name in manifest.files_sha256:
            if not is_plain_path(name):
                raise self._build_error(f"'{truncate(name)}' is not the plain name of a file inside it")
        for name in manifest.runs:
            if f"{RUNS}/{name}/{PROVENANCE}" not in manifest.files_sha256:
                raise self._build_error(f"it lacks the run '{truncate(name)}'")
        return manifest

    def _get_member(self, name: str) -> zipfile.ZipInfo:
        try:
            member = self._archive.getinfo(self._prefix + name)
        except KeyError:
            raise self._build_error(f"it lacks {name}") from None
        is_encrypted = member.flag_bits & _ENCRYPTION_FLAGS
        if is_encrypted or member.compress_type not in {zipfile.ZIP_STORED, zipfile.ZIP_DEFLATED}:
            raise self._build_error(f"{name} is encrypted, or packed by an unusual method")
        return member

    def _extract(self, member: zipfile.ZipInfo, path: Path) -> str:
        """Write a member to `path`, and return its SHA-256."""
        if path.exists() or any(folder.is_file() for folder in path.parents):
            raise self._build_error(f"two of its files have the place of {member.filename}")
        digest = hashlib.sha256()
        with self._archive.open(member) as packed, translate_os_errors(path, "another temporary folder with TMPDIR"):
            path.parent.mkdir(parents=True, exist_ok=True)
            with path.open("xb") as file:
                while chunk := packed.read(_CHUNK_BYTES):
                    digest.update(chunk)
                    file.write(chunk)
        return digest.hexdigest()

    def _build_error(self, reason: str) -> DamagedRun:
        return DamagedRun(f"{self._path} is damaged: {reason}")
