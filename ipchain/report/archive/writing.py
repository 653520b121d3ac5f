"""Pack run folders into an archive. The same folders give the same bytes.

Only the files that a run wrote are packed, each checked against its checksum. Notes and exports stay out.
"""

import hashlib
import os
import re
import zipfile
from collections.abc import Iterable, Mapping, Sequence
from itertools import count
from pathlib import Path

from msgspec import json

from ipchain.errors import NothingToRun, UsageError
from ipchain.experiment.plan import is_stored_run
from ipchain.report.archive.citation import Citation, bibtex, cff, readme, requirements
from ipchain.report.archive.manifest import FORMAT, MANIFEST, RUNS, Manifest, is_plain_path
from ipchain.report.folder import PROVENANCE, on_this_computer
from ipchain.report.provenance import Provenance
from ipchain.report.result_folder import DamagedRun, ResultFolder, pieces
from ipchain.report.run_folder import read_scenario
from ipchain.scenario.files import names_a_folder


def run_folders(named: Sequence[Path]) -> dict[str, Path]:
    """The runs in or directly below these folders, by their names in an archive. Raises UsageError, NothingToRun."""
    found: list[Path] = []
    for folder in named:
        if not names_a_folder(folder):
            raise UsageError(f"there is no folder {folder}; 'ipchain run' makes one below runs/")
        inside = [folder] if is_stored_run(folder) else sorted(one for one in folder.iterdir() if _is_listed(one))
        if not inside:
            raise NothingToRun(f"there is no run in {folder}; 'ipchain run' makes one below runs/")
        found += inside
    folders: dict[str, Path] = {}
    taken: set[str] = set()
    for folder in dict.fromkeys(one.resolve() for one in found):
        plain = re.sub(r"[^A-Za-z0-9_+]+", "-", folder.name)[:80].strip("-")
        plain = plain if is_plain_path(plain) else "run"
        names = (plain if number == 1 else f"{plain}-{number}" for number in count(1))
        name = next(one for one in names if one.lower() not in taken)
        taken.add(name.lower())
        folders[name] = folder
    return folders


def _is_listed(folder: Path) -> bool:
    # Hidden folders are still being written.
    return is_stored_run(folder) and not folder.name.startswith(".")


def citation_of(folders: Mapping[str, Path], title: str = "", authors: Sequence[str] = ()) -> Citation:
    """Title and authors are those of the scenarios, unless given. Raises UsageError for a damaged folder."""
    runs = {name: ResultFolder(folder).provenance(Provenance) for name, folder in folders.items()}
    scenarios = [read_scenario(folder, name) for name, folder in folders.items()]
    return Citation(
        title.strip() or "; ".join(dict.fromkeys(one.title for one in scenarios)),
        tuple(dict.fromkeys(authors or (name for one in scenarios for name in one.authors))),
        runs,
    )


def write_archive(path: Path, folders: Mapping[str, Path], citation: Citation) -> None:
    """Write the archive, whole or not at all. Raises DamagedRun and ComputerError."""
    texts = {"README.md": readme, "CITATION.bib": bibtex, "CITATION.cff": cff, "requirements.txt": requirements}
    partial = path.with_name(f".{path.name}.{os.getpid()}.partial")
    with on_this_computer(path, "another file with --out FILE"):
        path.parent.mkdir(parents=True, exist_ok=True)
        try:
            with zipfile.ZipFile(partial, "w") as archive:
                hashes = {name: _add(archive, name, [text(citation).encode()]) for name, text in texts.items()}
                for name, folder in folders.items():
                    hashes |= _add_run(archive, f"{RUNS}/{name}", folder, citation.runs[name].files_sha256)
                _add(archive, MANIFEST, [json.format(json.encode(Manifest(FORMAT, tuple(folders), hashes))), b"\n"])
            partial.replace(path)
        finally:
            partial.unlink(missing_ok=True)


def _add_run(archive: zipfile.ZipFile, place: str, folder: Path, written: Mapping[str, str]) -> dict[str, str]:
    hashes = {}
    for file in sorted({*written, PROVENANCE}):
        path = folder / file
        if not (is_plain_path(f"{place}/{file}") and path.is_file() and path.resolve().is_relative_to(folder)):
            raise DamagedRun(f"{folder} has no file {file} of its own; make the run again")
        hashes[f"{place}/{file}"] = digest = _add(archive, f"{place}/{file}", pieces(path), path.stat().st_size)
        if digest != written.get(file, digest):
            raise DamagedRun(f"{path} is not the file that the run wrote; 'ipchain run {folder}' writes it again")
    return hashes


def _add(archive: zipfile.ZipFile, name: str, pieces: Iterable[bytes], size_bytes: int = 0) -> str:
    """Add a file without time or owner, and return its SHA-256. The size decides whether it needs ZIP64."""
    member = zipfile.ZipInfo(name)
    member.compress_type, member.file_size = zipfile.ZIP_DEFLATED, size_bytes
    member.create_system, member.external_attr = 3, 0o100644 << 16
    whole = hashlib.sha256()
    with archive.open(member, "w") as packed:
        for piece in pieces:
            whole.update(piece)
            packed.write(piece)
    return whole.hexdigest()
