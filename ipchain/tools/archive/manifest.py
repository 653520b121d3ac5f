"""The layout, manifest and size limits of an archive: a ZIP file of runs that others can cite and reproduce.

archive.json   README.md   CITATION.bib   CITATION.cff   requirements.txt   runs/NAME/...
"""

from typing import Final

from msgspec import Struct

from ipchain.scenario.files import is_file_name

FORMAT: Final = "ipchain.archive/1"
MANIFEST: Final = "archive.json"
RUNS: Final = "runs"
MAX_ARCHIVE_FILES: Final = 200_000
MAX_ARCHIVE_BYTES: Final = 1 << 30
"""The limit on the unpacked size. `--allow-large` lifts both limits."""

_MAX_PATH_DEPTH: Final = 16


class Manifest(Struct, frozen=True):
    """`archive.json`: the folders below `runs/`, and the SHA-256 of every other file."""

    schema: str
    runs: tuple[str, ...]
    files_sha256: dict[str, str]


def is_plain_path(name: str) -> bool:
    """Return whether this is a relative path that stays inside its folder on every operating system."""
    parts = name.split("/")
    return len(parts) <= _MAX_PATH_DEPTH and all(map(is_file_name, parts))
