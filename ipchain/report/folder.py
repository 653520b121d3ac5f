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

Contents = Iterable[tuple[str, Iterable[bytes]]]
"""Files in order: relative path, with `/`, and the pieces of the file. Consumed once, each file to its end."""

PAGE: Final = "report.html"
SUMMARY: Final = "summary.json"
PARSED_REGISTERS: Final = "data/parsed-registers.jsonl"
INPUTS: Final = "beside/"
"""Holds a copy of every file that the scenario names."""

LATEST: Final = "latest"
LATEST_TEXT: Final = "latest.txt"
PROVENANCE: Final = "provenance.json"
"""The only file that differs between identical runs: it holds clock times and machine details."""


class PlaceTaken(Exception):
    """Another process took this folder name; the caller must choose again."""


RUNS: Final = "another folder with --runs DIR"


def ready(runs: Path, instead: str = RUNS) -> None:
    """Make the folder of all runs and try to write into it. Raises ComputerError before anything is run."""
    probe = runs / f".ipchain-{os.getpid()}.probe"
    with on_this_computer(runs, instead):
        runs.mkdir(parents=True, exist_ok=True)
        try:
            probe.write_bytes(b"ipchain")
        finally:
            probe.unlink(missing_ok=True)


class Place(NamedTuple):
    """A folder to write: a free one, or one to replace. `passed` are those of its name that hold other results."""

    folder: Path
    is_free: bool
    passed: tuple[Path, ...]


Outcome = Literal["new", "identical", "replaced", "beside"]
"""`identical`: the folder already held the same bytes."""


def write_at(place: Place, contents: Contents) -> Outcome:
    """Write or replace the folder. Raises PlaceTaken and ComputerError."""
    if not place.is_free:
        return "identical" if write_again(place.folder, contents) else "replaced"
    write_new(place.folder, contents)
    return "beside" if place.passed else "new"


def write_new(folder: Path, contents: Contents) -> None:
    """Write a folder where there is none. Raises PlaceTaken, or ComputerError with nothing left behind."""
    with on_this_computer(folder), _beside(folder, contents) as made:
        _rename_to_free(made, folder)


def write_again(folder: Path, contents: Contents) -> bool:
    """Replace a folder. True when all files but `provenance.json` are unchanged.

    Files added later (notes, exports, other languages) are kept. Raises PlaceTaken if the old folder has vanished, and
    ComputerError with the old folder intact.
    """
    aside = folder.with_name(f".{folder.name}.{os.getpid()}.old")
    with on_this_computer(folder), _beside(folder, contents) as made:
        same = _same(made, folder)
        try:
            folder.rename(aside)
        except FileNotFoundError as error:
            raise PlaceTaken from error
        try:
            _rename_to_free(made, folder)
        except BaseException:
            aside.rename(folder)
            raise
        _keep_what_others_left(aside, folder, same=same)
        shutil.rmtree(aside, ignore_errors=True)
        return same


def point_latest(runs: Path, name: str) -> None:
    """Let `latest` lead to this run: a link, or a line in `latest.txt` where links are not allowed."""
    with on_this_computer(runs):
        fresh = runs / f".{LATEST}.{os.getpid()}"
        with suppress(FileNotFoundError):
            fresh.unlink()
        link = runs / LATEST
        try:
            if link.exists() and not link.is_symlink():
                raise IsADirectoryError(link)
            fresh.symlink_to(name, target_is_directory=True)
            try:
                fresh.replace(link)
            except PermissionError:  # Windows renames nothing over a link to a folder
                link.unlink()
                fresh.replace(link)
        except OSError:
            fresh.unlink(missing_ok=True)
            if link.is_symlink():
                link.unlink(missing_ok=True)  # it leads to an earlier run
            fresh.write_text(f"{name}\n", encoding="utf-8")
            fresh.replace(runs / LATEST_TEXT)


def behind_latest(word: str) -> str:
    """The run that a path such as `runs/latest` stands for where links are not allowed; else the word itself."""
    path = Path(word)
    with suppress(OSError, ValueError):
        if path.name == LATEST and not path.exists():
            return str(path.with_name(path.with_name(LATEST_TEXT).read_text(encoding="utf-8").strip()))
    return word


@contextmanager
def _beside(folder: Path, contents: Contents) -> Iterator[Path]:
    """The contents in a hidden sibling, which is gone afterwards, renamed or not."""
    made = folder.with_name(f".{folder.name}.{os.getpid()}.partial")
    shutil.rmtree(made, ignore_errors=True)
    try:
        made.mkdir(parents=True)
        for name, pieces in contents:
            path = made / name
            path.parent.mkdir(parents=True, exist_ok=True)
            with path.open("xb") as file:
                file.writelines(pieces)
        yield made
    finally:
        shutil.rmtree(made, ignore_errors=True)


def _rename_to_free(made: Path, folder: Path) -> None:
    # POSIX lets a folder be renamed over an empty one; a file or a full folder stops it.
    try:
        made.rename(folder)
    except OSError as error:
        if os.path.lexists(folder):
            raise PlaceTaken from error
        raise


def _keep_what_others_left(aside: Path, folder: Path, *, same: bool) -> None:
    """Move files that were added to the old folder into the new one, except outdated pages."""
    written = set(_written(aside))
    for name in _files(aside):
        is_stale_page = not same and PurePath(name).match("report.*.html")
        if name not in written and not is_stale_page and not os.path.lexists(folder / name):
            (folder / name).parent.mkdir(parents=True, exist_ok=True)
            (aside / name).rename(folder / name)


def _written(folder: Path) -> list[str]:
    """The files that were written with the folder, as its `provenance.json` lists them; all where it cannot tell."""
    try:
        told = json.loads((folder / PROVENANCE).read_bytes())["files_sha256"]
        return sorted({PROVENANCE, *told}.intersection(_files(folder)))
    except (OSError, ValueError, LookupError, TypeError, RecursionError):
        return _files(folder)


def _same(made: Path, folder: Path) -> bool:
    ours, theirs = _files(made), _written(folder)
    return ours == theirs and all(
        _equal(made / name, folder / name) for name in ours if PurePath(name).name != PROVENANCE
    )


def _files(folder: Path) -> list[str]:
    return sorted(path.relative_to(folder).as_posix() for path in folder.rglob("*") if not path.is_dir())


def _equal(first: Path, second: Path) -> bool:
    if first.stat().st_size != second.stat().st_size:
        return False
    with first.open("rb") as one, second.open("rb") as other:
        while piece := one.read(1 << 20):
            if piece != other.read(1 << 20):
                return False
    return True


def write_whole(path: Path, content: str | bytes, instead: str) -> None:
    """Write a file atomically. Raises ComputerError."""
    raw = content.encode() if isinstance(content, str) else content
    with on_this_computer(path, instead):
        if path.exists() and not path.is_file():
            path.write_bytes(raw)  # a pipe or a device
            return
        path.parent.mkdir(parents=True, exist_ok=True)
        fresh = path.with_name(f".{path.name}.{os.getpid()}.partial")
        try:
            fresh.write_bytes(raw)
            fresh.replace(path)
        finally:
            fresh.unlink(missing_ok=True)


def writable(path: Path, instead: str) -> None:
    """Check in advance that this file can be written. Raises ComputerError."""
    is_new = not path.exists()
    with on_this_computer(path, instead):
        path.parent.mkdir(parents=True, exist_ok=True)
        path.open("ab").close()
    if is_new:
        path.unlink()


@contextmanager
def on_this_computer(path: Path, instead: str = RUNS) -> Iterator[None]:
    """Turn an OSError into a ComputerError that suggests `instead`."""
    try:
        yield
    except OSError as error:
        # `mkdir` reports "File exists" when a file has the folder's name.
        no_folder = isinstance(error, FileExistsError)
        why = os.strerror(errno.ENOTDIR) if no_folder else error.strerror or type(error).__name__
        advice = f"Make room or choose {instead}."
        raise ComputerError(f"cannot write {path}: {why}. {advice}") from error
