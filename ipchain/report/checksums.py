"""Verify the files of a run or comparison against the SHA-256 checksums in its `provenance.json`.

This detects changed and swapped files, but not an attacker who also changes the checksums.
"""

import hashlib
from pathlib import Path

import msgspec
from msgspec import Struct

from ipchain.errors import UsageError
from ipchain.report.folder import PROVENANCE


class Damaged(UsageError):
    """A file of a run folder is missing, or is not what was written."""


class Checksums(Struct):
    """The checksums in `provenance.json`."""

    code_sha256: str
    files_sha256: dict[str, str]


def read_checksums(folder: Path) -> Checksums:
    """The checksums of this folder. Raises Damaged if they cannot be read."""
    path = folder / PROVENANCE
    try:
        return msgspec.json.decode(path.read_bytes(), type=Checksums)
    except FileNotFoundError:
        raise Damaged(f"{folder} has no {PROVENANCE}, so its files cannot be verified") from None
    except OSError as error:
        raise Damaged(f"{path} cannot be read: {error.strerror or type(error).__name__}") from error
    except (msgspec.MsgspecError, UnicodeDecodeError, RecursionError) as error:
        raise Damaged(f"{path} is damaged, so the other files cannot be verified") from error


def matches_checksum(folder: Path, file: str, content: bytes) -> bool:
    """Whether the content matches the file's checksum. Raises Damaged without checksums."""
    return read_checksums(folder).files_sha256.get(file) == hashlib.sha256(content).hexdigest()


def written(folder: Path, file: str) -> bytes:
    """Read a file and verify its checksum. Raises OSError and Damaged."""
    content = (folder / file).read_bytes()
    if not matches_checksum(folder, file, content):
        raise Damaged(f"{folder / file} is damaged: it is not the file that was written; make the run again")
    return content
