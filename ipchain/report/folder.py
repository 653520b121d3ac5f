"""Write folders and files atomically.

The contents go into a hidden sibling, which is then renamed. After an interruption, a full disk or a crash the folder
is either the old or the new one. The old folder is moved aside until the new one is in place.

Not here: the name of a run's folder (`folder_names`) and its contents (`run_files`).
"""

import errno
import json
import os
import shutil
from collections.abc import Iterable, Iterator
from contextlib import contextmanager, suppress
from pathlib import Path, PurePath
from typing import Final, Literal, NamedTuple

from ipchain.errors import ComputerError

FolderContents = Iterable[tuple[str, Iterable[bytes]]]
"""A folder's files in order: relative path (with `/`) and chunks of each. Consumed once, each file to its end."""

PAGE: Final = "report.html"
SUMMARY: Final = "summary.json"
PARSED_REGISTERS: Final = "data/parsed-registers.jsonl"
INPUTS: Final = "beside/"
"""The subfolder that holds a copy of every file that the scenario names."""

LATEST: Final = "latest"
LATEST_TEXT: Final = "latest.txt"
PROVENANCE: Final = "provenance.json"
"""The only file that differs between identical runs: it holds clock times and machine details."""


class FolderNameTaken(Exception):
    """Another process took this folder name; the caller must choose again."""


OTHER_RUNS_FOLDER: Final = "another folder with --runs DIR"
"""The default for what an error message suggests choosing instead."""


def prepare_runs_folder(runs: Path, alternative: str = OTHER_RUNS_FOLDER) -> None:
    """Create the folder of all runs and test that it is writable, so that a ComputerError comes before any run."""
    probe = runs / f".ipchain-{os.getpid()}.probe"
    with translate_os_errors(runs, alternative):
        runs.mkdir(parents=True, exist_ok=True)
        try:
            probe.write_bytes(b"ipchain")
        finally:
            probe.unlink(missing_ok=True)


class FolderTarget(NamedTuple):
    """A folder to write: either its name is free, or it is to be replaced.

    `skipped_folders` hold other results under the same name.
    """

    folder: Path
    is_free: bool
    skipped_folders: tuple[Path, ...]


WriteOutcome = Literal["new", "identical", "replaced", "beside"]
"""`identical`: the folder already held the same bytes. `beside`: other results have its name, so it got a number."""


def write_folder(target: FolderTarget, contents: FolderContents) -> WriteOutcome:
    """Write or replace the folder. Raises FolderNameTaken and ComputerError."""
    if not target.is_free:
        return "identical" if replace_folder(target.folder, contents) else "replaced"
    write_new_folder(target.folder, contents)
    return "beside" if target.skipped_folders else "new"


def write_new_folder(folder: Path, contents: FolderContents) -> None:
    """Write a folder that does not exist yet. Raises FolderNameTaken, or ComputerError with nothing left behind."""
    with translate_os_errors(folder), _stage_folder(folder, contents) as staged:
        _rename_to_free(staged, folder)


def replace_folder(folder: Path, contents: FolderContents) -> bool:
    """Replace a folder, and return whether all files but `provenance.json` are unchanged.

    Files added later (notes, exports, other languages) are kept. Raises PlaceTaken if the old folder has vanished, and
    ComputerError with the old folder intact.
    """
    old_folder = folder.with_name(f".{folder.name}.{os.getpid()}.old")
    with translate_os_errors(folder), _stage_folder(folder, contents) as staged:
        is_unchanged = _has_same_files(staged, folder)
        try:
            folder.rename(old_folder)
        except FileNotFoundError as error:
            raise FolderNameTaken from error
        try:
            _rename_to_free(staged, folder)
        except BaseException:
            old_folder.rename(folder)
            raise
        _carry_over_added_files(old_folder, folder, is_unchanged=is_unchanged)
        shutil.rmtree(old_folder, ignore_errors=True)
        return is_unchanged


def update_latest_link(runs: Path, name: str) -> None:
    """Point `latest` at this run: with a symbolic link, or with a line in `latest.txt` where links are not allowed."""
    with translate_os_errors(runs):
        temporary = runs / f".{LATEST}.{os.getpid()}"
        with suppress(FileNotFoundError):
            temporary.unlink()
        link = runs / LATEST
        try:
            if link.exists() and not link.is_symlink():
                raise IsADirectoryError(link)
            temporary.symlink_to(name, target_is_directory=True)
            try:
                temporary.replace(link)
            except PermissionError:  # Windows cannot rename anything over a link to a folder
                link.unlink()
                temporary.replace(link)
        except OSError:
            temporary.unlink(missing_ok=True)
            if link.is_symlink():
                link.unlink(missing_ok=True)  # it would still point to an earlier run
            temporary.write_text(f"{name}\n", encoding="utf-8")
            temporary.replace(runs / LATEST_TEXT)


def resolve_latest(argument: str) -> str:
    """Resolve a path such as `runs/latest` through `latest.txt` if the link is missing. Else return it unchanged."""
    path = Path(argument)
    with suppress(OSError, ValueError):
        if path.name == LATEST and not path.exists():
            run_name = path.with_name(LATEST_TEXT).read_text(encoding="utf-8").strip()
            return str(path.with_name(run_name))
    return argument


@contextmanager
def _stage_folder(folder: Path, contents: FolderContents) -> Iterator[Path]:
    """Write the contents into a hidden sibling of the folder. It is removed on exit, unless it has been renamed."""
    staged = folder.with_name(f".{folder.name}.{os.getpid()}.partial")
    shutil.rmtree(staged, ignore_errors=True)
    try:
        staged.mkdir(parents=True)
        for name, chunks in contents:
            path = staged / name
            path.parent.mkdir(parents=True, exist_ok=True)
            with path.open("xb") as file:
                file.writelines(chunks)
        yield staged
    finally:
        shutil.rmtree(staged, ignore_errors=True)


def _rename_to_free(staged: Path, folder: Path) -> None:
    # POSIX allows renaming a folder over an empty one. Only a file or a non-empty folder makes this fail.
    try:
        staged.rename(folder)
    except OSError as error:
        if os.path.lexists(folder):
            raise FolderNameTaken from error
        raise


def _carry_over_added_files(old_folder: Path, folder: Path, *, is_unchanged: bool) -> None:
    """Move files that were added to the old folder into the new one, except outdated pages."""
    original_files = set(_list_original_files(old_folder))
    for name in _list_files(old_folder):
        is_stale_page = not is_unchanged and PurePath(name).match("report.*.html")
        if name not in original_files and not is_stale_page and not os.path.lexists(folder / name):
            (folder / name).parent.mkdir(parents=True, exist_ok=True)
            (old_folder / name).rename(folder / name)


def _list_original_files(folder: Path) -> list[str]:
    """List the files that were written with the folder, according to `provenance.json`. If that is unreadable, all."""
    try:
        checksums = json.loads((folder / PROVENANCE).read_bytes())["files_sha256"]
        return sorted({PROVENANCE, *checksums}.intersection(_list_files(folder)))
    except (OSError, ValueError, LookupError, TypeError, RecursionError):
        return _list_files(folder)


def _has_same_files(staged: Path, folder: Path) -> bool:
    """Return whether the staged files equal the folder's original files, apart from `provenance.json`."""
    names = _list_files(staged)
    if names != _list_original_files(folder):
        return False
    return all(_has_same_bytes(staged / name, folder / name) for name in names if PurePath(name).name != PROVENANCE)


def _list_files(folder: Path) -> list[str]:
    return sorted(path.relative_to(folder).as_posix() for path in folder.rglob("*") if not path.is_dir())


def _has_same_bytes(first: Path, second: Path) -> bool:
    if first.stat().st_size != second.stat().st_size:
        return False
    with first.open("rb") as first_file, second.open("rb") as second_file:
        while chunk := first_file.read(1 << 20):
            if chunk != second_file.read(1 << 20):
                return False
    return True


def write_atomically(path: Path, content: str | bytes, alternative: str) -> None:
    """Write a file atomically. Raises ComputerError."""
    raw = content.encode() if isinstance(content, str) else content
    with translate_os_errors(path, alternative):
        if path.exists() and not path.is_file():
            path.write_bytes(raw)  # a pipe or a device
            return
        path.parent.mkdir(parents=True, exist_ok=True)
        temporary = path.with_name(f".{path.name}.{os.getpid()}.partial")
        try:
            temporary.write_bytes(raw)
            temporary.replace(path)
        finally:
            temporary.unlink(missing_ok=True)


def check_writable(path: Path, alternative: str) -> None:
    """Check in advance that this file can be written. Raises ComputerError."""
    is_new = not path.exists()
    with translate_os_errors(path, alternative):
        path.parent.mkdir(parents=True, exist_ok=True)
        path.open("ab").close()
    if is_new:
        path.unlink()


@contextmanager
def translate_os_errors(path: Path, alternative: str = OTHER_RUNS_FOLDER) -> Iterator[None]:
    """Turn an OSError into a ComputerError whose message suggests choosing the alternative."""
    try:
        yield
    except OSError as error:
        # `mkdir` reports "File exists" when a file has the folder's name.
        if isinstance(error, FileExistsError):
            reason = os.strerror(errno.ENOTDIR)
        else:
            reason = error.strerror or type(error).__name__
        advice = f"Make room or choose {alternative}."
        raise ComputerError(f"cannot write {path}: {reason}. {advice}") from error
