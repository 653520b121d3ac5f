"""Writes and reads `data/dossier.json`, from which a run's page can be rewritten.

The reader checks the file against its hash in `provenance.json`.
"""

from pathlib import Path
from typing import Final

import msgspec

from ipchain.errors import UsageError
from ipchain.report.checksums import Damaged, matches_checksum, read_checksums
from ipchain.report.data.run import RunData
from ipchain.report.visible_text import json_visible
from ipchain.version import code_sha256

FILE: Final = "data/dossier.json"
"""The path inside a run folder."""

_SUMMARY: Final = "summary.json"


def as_json(dossier: RunData) -> bytes:
    """The bytes of the file: UTF-8, controls and direction marks as JSON escapes."""
    return json_visible(msgspec.json.encode(dossier)) + b"\n"


def read_dossier(run: Path) -> tuple[RunData, bool]:
    """The data of a run folder, and whether this build wrote it according to `provenance.json`.

    Raises UsageError if the folder has no such file, Damaged if the file was changed or is invalid.
    """
    if not run.is_dir():
        raise UsageError(f"there is no run folder {run}; 'ipchain run' makes one below runs/")
    path = run / FILE
    try:
        content = path.read_bytes()
    except FileNotFoundError:
        raise UsageError(_missing(run)) from None
    except OSError as error:
        raise UsageError(f"cannot read {path}: {error.strerror or type(error).__name__}") from error
    told = read_checksums(run)
    if not matches_checksum(run, FILE, content):
        raise Damaged(f"{path} is damaged: it is not the file that the run wrote; run the scenario again")
    try:
        dossier = msgspec.json.decode(content, type=RunData)
    except (msgspec.MsgspecError, UnicodeDecodeError, RecursionError) as error:
        raise Damaged(
            f"{path} is damaged, or of another version of ipchain: {error}; run the scenario again"
        ) from error
    return dossier, told.code_sha256 == code_sha256()


def _missing(run: Path) -> str:
    if (run / _SUMMARY).is_file():
        return f"{run} has no {FILE}: the run was made by an earlier version; run the scenario again"
    return f"{run} is no run folder: it has no {FILE}"
