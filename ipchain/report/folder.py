"""Write the folders of runs and comparisons atomically.

The contents go into a hidden sibling, which is then renamed. After an interruption, a full disk or a crash the folder
is either the old or the new one. The old folder is moved aside until the new one is in place.

Not here: the name of a run's folder (`folder_names`) and its contents (`run_files`); single files (`user_files`).
"""

import os
import re
import shutil
import stat
from collections.abc import Iterable, Iterator, Mapping
from contextlib import contextmanager, suppress
from itertools import count
from pathlib import Path, PurePath
from typing import Final, Literal, NamedTuple

from ipchain.errors import UsageError
from ipchain.foundation.user_files import (
    PROVENANCE,
    Output,
    Permissions,
    apply_permissions,
    hash_file,
    read_checksums,
    read_permissions,
    recognise,
    translate_os_errors,
    write_files,
)

FolderContents = Iterable[tuple[str, Iterable[bytes]]]
"""A folder's files in order: relative path (with `/`) and chunks of each. Consumed once, each file to its end."""

PAGE: Final = "report.html"
SUMMARY: Final = "summary.json"
PARSED_REGISTERS: Final = "data/parsed-registers.jsonl"
INPUTS: Final = "beside/"
"""The subfolder that holds a copy of every file that the scenario names."""

LATEST: Final = "latest"
LATEST_TEXT: Final = "latest.txt"
EDITED: Final = "edited"
"""The subfolder in which a repeated run keeps the original files that the user had changed."""

_REGENERATED_PAGE: Final = re.compile(r"report(\.[a-z]{2})?(\.(member|researcher|engineer))?\.html")


class FolderNameTaken(Exception):
    """Another process took this folder name; the caller must choose again."""


OTHER_RUNS_FOLDER: Final = "another folder with --runs DIR"
"""The default for what an error message suggests choosing instead."""


def prepare_runs_folder(runs: Path) -> None:
    """Create the folder of all runs and test that it is writable, so that a ComputerError comes before any run."""
    probe = runs / f".ipchain-{os.getpid()}.probe"
    with translate_os_errors(runs, OTHER_RUNS_FOLDER):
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


WriteOutcome = Literal["new", "identical", "replaced", "beside", "edited"]
"""`identical`: the folder already held the same bytes. `beside`: other results have its name, so it got a number.
`edited`: it was replaced, and the user's changes were moved to `EDITED`."""


def write_folder(target: FolderTarget, contents: FolderContents) -> WriteOutcome:
    """Write or replace the folder. Raises FolderNameTaken and ComputerError."""
    if not target.is_free:
        return replace_folder(target.folder, contents)
    write_new_folder(target.folder, contents)
    return "beside" if target.skipped_folders else "new"


def write_new_folder(folder: Path, contents: FolderContents) -> None:
    """Write a folder that does not exist yet. Raises FolderNameTaken, or ComputerError with nothing left behind."""
    with translate_os_errors(folder, OTHER_RUNS_FOLDER), _stage_folder(folder, contents, 0o777) as staged:
        _rename_to_free(staged, folder)


def replace_folder(folder: Path, contents: FolderContents) -> WriteOutcome:
    """Replace a folder, but keep its modes, and whatever the user added or changed.

    Raises FolderNameTaken if the old folder has vanished, and ComputerError with the old folder intact.
    """
    if folder.is_symlink():  # the user has moved the whole folder
        folder = folder.resolve()
    old_folder = folder.with_name(f".{folder.name}.{os.getpid()}.old")
    with translate_os_errors(folder, OTHER_RUNS_FOLDER), _stage_folder(folder, contents, 0o700) as staged:
        new_checksums = {name: hash_file(staged / name) for name in _list_files(staged)}
        try:
            folder.rename(old_folder)
        except FileNotFoundError as error:
            raise FolderNameTaken from error
        try:
            _rename_to_free(staged, folder)
        except BaseException:
            old_folder.rename(folder)
            raise
        outcome = _UserFileMover(old_folder, folder, new_checksums).move_all()
        shutil.rmtree(old_folder, ignore_errors=True)
        return outcome


def remove_unedited_folders(runs: Path, checksums_by_folder: Mapping[Path, Mapping[str, str]]) -> None:
    """Remove the folders whose files have these checksums, and `latest` if it then points nowhere."""
    for folder, checksums in checksums_by_folder.items():
        with suppress(OSError):
            if _has_exactly(folder, checksums):
                shutil.rmtree(folder)
    link = runs / LATEST
    if link.is_symlink() and not link.exists():
        link.unlink()


def _has_exactly(folder: Path, checksums: Mapping[str, str]) -> bool:
    """Return whether the folder holds exactly these files, and no link or other folder."""
    files = {folder / name: checksum for name, checksum in checksums.items()}
    subfolders = {folder / parent for name in checksums for parent in Path(name).parents}
    paths = {folder, *folder.rglob("*")}
    if paths != {*files, *subfolders} or any(path.is_symlink() for path in paths):
        return False
    return all(hash_file(path) == checksum for path, checksum in files.items())


def update_latest_link(runs: Path, name: str) -> None:
    """Point `latest` at this run: with a symbolic link, or with a line in `latest.txt` where links are not allowed."""
    with translate_os_errors(runs, OTHER_RUNS_FOLDER):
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
            pointer = Output(runs / LATEST_TEXT, OTHER_RUNS_FOLDER, recognise(r"\A[a-z0-9-]+\n\Z"), follows_link=False)
            with suppress(UsageError):  # the user's own file of that name stays
                write_files({pointer: f"{name}\n".encode()}, force=False)


def resolve_latest(argument: str) -> str:
    """Resolve a path such as `runs/latest` through `latest.txt` if the link is missing. Else return it unchanged."""
    path = Path(argument)
    with suppress(OSError, ValueError):
        if path.name == LATEST and not path.exists():
            run_name = path.with_name(LATEST_TEXT).read_text(encoding="utf-8").strip()
            return str(path.with_name(run_name))
    return argument


@contextmanager
def _stage_folder(folder: Path, contents: FolderContents, mode: int) -> Iterator[Path]:
    """Write the contents into a hidden sibling of the folder. It is removed on exit, unless it has been renamed."""
    staged = folder.with_name(f".{folder.name}.{os.getpid()}.partial")
    shutil.rmtree(staged, ignore_errors=True)
    try:
        staged.mkdir(mode, parents=True)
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


class _UserFileMover:
    """Moves the user's files and modes from a replaced folder into the new one. It follows no link."""

    def __init__(self, old_folder: Path, folder: Path, new_checksums: Mapping[str, str]) -> None:
        self._old_folder = old_folder
        self._folder = folder
        checksums = read_checksums(old_folder) or {}
        self._original_names = {PROVENANCE, *checksums}
        self._old_checksums = _drop_provenance(checksums)
        self._new_checksums = _drop_provenance(new_checksums)
        self._unchanged_names: set[str] = set()
        self._edited_names: list[str] = []
        self._folder_permissions: list[tuple[Permissions, Path]] = []

    def move_all(self) -> WriteOutcome:
        """Move everything, and return how the two folders relate."""
        self._merge_folder(self._old_folder)
        if self._edited_names:
            self._keep_edits()
        # The top folder comes last, and is private until then.
        for permissions, folder in self._folder_permissions:
            apply_permissions(permissions, folder)

        if self._edited_names:
            return "edited"
        is_identical = self._unchanged_names == {*self._old_checksums, *self._new_checksums}
        return "identical" if is_identical else "replaced"

    def _merge_folder(self, old_subfolder: Path) -> None:
        """Merge the entries of a subfolder. One that ends up empty is dropped."""
        permissions = _unlock_folder(old_subfolder)
        subfolder = self._folder / old_subfolder.relative_to(self._old_folder)
        subfolder.mkdir(exist_ok=True)
        for old_path in sorted(old_subfolder.iterdir()):
            self._merge_entry(old_path)
        if subfolder == self._folder or any(subfolder.iterdir()):
            self._folder_permissions.append((permissions, subfolder))
        else:
            subfolder.rmdir()

    def _merge_entry(self, old_path: Path) -> None:
        """Carry one entry over: merge a folder, set an edited file aside, move an added one, and drop the rest."""
        name = old_path.relative_to(self._old_folder).as_posix()
        path = self._folder / name
        mode = old_path.lstat().st_mode
        is_file = stat.S_ISREG(mode)
        if is_file and path.is_file():
            apply_permissions(read_permissions(old_path), path)

        if stat.S_ISDIR(mode) and (path.is_dir() or self._had_files_in(name)):
            self._merge_folder(old_path)
        elif is_file and old_path.name == PROVENANCE and name in self._original_names:
            return
        elif name in self._old_checksums or os.path.lexists(path):
            checksum = hash_file(old_path) if is_file else ""
            if checksum == self._new_checksums.get(name):
                self._unchanged_names.add(name)
            elif checksum != self._old_checksums.get(name):
                self._edited_names.append(name)
        elif stat.S_ISDIR(mode):
            self._folder_permissions.append((_unlock_folder(old_path), path))
            old_path.rename(path)
        elif not (is_file and self._is_outdated_page(old_path)):
            old_path.rename(path)

    def _had_files_in(self, subfolder_name: str) -> bool:
        return any(name.startswith(f"{subfolder_name}/") for name in self._old_checksums)

    def _is_outdated_page(self, old_path: Path) -> bool:
        """Return whether `ipchain report` made this page from results that have now changed."""
        has_page_name = _REGENERATED_PAGE.fullmatch(old_path.name) is not None
        return has_page_name and self._old_checksums != self._new_checksums and is_report_page(old_path)

    def _keep_edits(self) -> None:
        """Move the edited files to `EDITED`, where no reader takes them for the run's own."""
        edits_folder = self._folder / EDITED
        if edits_folder.is_symlink() or edits_folder.is_file():
            edits_folder.rename(self._old_folder / EDITED)
            self._edited_names.append(EDITED)
        edits_folder.mkdir(0o700, exist_ok=True)  # an edit may come from a private subfolder

        for name in self._edited_names:
            old_path = self._old_folder / name
            first_path = edits_folder / name.replace("/", "-")
            paths = (first_path.with_stem(f"{first_path.stem}-{n}") if n > 1 else first_path for n in count(1))
            path = next(path for path in paths if not os.path.lexists(path))
            if old_path.is_symlink() and not old_path.readlink().is_absolute():
                path.symlink_to(Path("..", name).parent / old_path.readlink())
            else:
                old_path.rename(path)


is_report_page: Final = recognise(r'<meta name="generator" content="ipchain ')
"""Recognises the HTML reports of all versions."""


def _unlock_folder(folder: Path) -> Permissions:
    """Let the owner move a read-only folder and its contents. Return its former permissions."""
    permissions = read_permissions(folder)
    with suppress(OSError):
        folder.chmod(permissions.status.st_mode | stat.S_IRWXU)
    return permissions


def _drop_provenance(checksums: Mapping[str, str]) -> dict[str, str]:
    return {name: checksum for name, checksum in checksums.items() if PurePath(name).name != PROVENANCE}


def _list_files(folder: Path) -> list[str]:
    return sorted(path.relative_to(folder).as_posix() for path in folder.rglob("*") if not path.is_dir())
