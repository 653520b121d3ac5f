"""`ipchain run --watch`: run again whenever a file that the last run read, or looked for, changes.

All runs share one process, so that modules, law and templates are loaded once. Files are polled, which also works on
network drives and with editors that save by replacing the file.
"""

import os
import sys
import time
from collections.abc import Iterable, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from pathlib import Path
from typing import Final, NoReturn

from ipchain.cli.app import report_error
from ipchain.cli.exit_codes import Exit
from ipchain.cli.messages import print_message
from ipchain.cli.options import OutputOptions
from ipchain.cli.running.ci_reports import CiReports
from ipchain.cli.running.run import open_report, run_scenarios
from ipchain.cli.running.run_options import FileFlags, RunFlags, SelectionFlags
from ipchain.cli.running.run_outcomes import FinishedRun
from ipchain.errors import UsageError
from ipchain.foundation.child_processes import build_restart_command
from ipchain.foundation.folder_search import find_files, has_suffix, is_archive, is_skipped_folder, is_stored_run
from ipchain.foundation.plugins.modules import unload_plugin_modules
from ipchain.foundation.scenario_search import SCENARIO_SUFFIXES, YAML_SUFFIXES
from ipchain.foundation.suggestions import format_short_list
from ipchain.foundation.user_files import PROVENANCE, hash_file, observe_inputs, protect_inputs, read_checksums
from ipchain.register_files.records import is_data_file
from ipchain.report.folder import remove_unedited_folders
from ipchain.report.run_lookup import resolve_run_name
from ipchain.scenario.driver.gc_pause import gc_deferred
from ipchain.scenario.files import find_shipped_folder

_POLL_INTERVAL_S: Final = 0.15

_Stamp = tuple[int | str, ...] | None
"""A value that changes when a file is saved, or when a folder gains or loses an input. None if the path is missing."""


def watch_scenarios(
    scenarios: Sequence[str], *, choice: SelectionFlags, flags: RunFlags, output: OutputOptions, files: FileFlags
) -> Exit:
    """Run the scenarios now and after every change, until the user interrupts."""
    for name in scenarios:
        path = Path(resolve_run_name(name, files.runs_folder))
        if is_stored_run(path) or is_archive(path):
            raise UsageError(f"{name} is repeated as it was; with --watch, name its scenario file")

    law_folder = Path(str(find_shipped_folder("nodes")))
    law_stamps = {path: _read_stamp(path) for path in (law_folder, *find_files(law_folder, (".yaml", ".csv")))}
    own_folders = _OwnFolders(files.runs_folder)
    open_folder: Path | None = None
    stamps: dict[Path, _Stamp] = {}

    def add_input(path: Path) -> None:
        # The stamp from before the first read shows a save during the run.
        if path not in stamps:
            stamps[path] = _read_stamp(path, files.junit)

    @gc_deferred()  # a full collection would add a fifth to a small run
    def run_once() -> Exit:
        nonlocal open_folder
        reports = CiReports(files.junit, files.summary_md)
        try:
            with protect_inputs(), observe_inputs(add_input):
                code = run_scenarios(
                    scenarios,
                    choice=choice,
                    flags=replace(flags, exit_zero=False),  # it would hide an interruption
                    output=output,
                    files=replace(files, open_page=False),
                    reports=reports,
                    before_runs=own_folders.remove_unedited,
                )
        except BrokenPipeError:
            raise
        except Exception as error:
            if not stamps:  # the command is wrong, and no edit can correct it
                raise
            code = report_error(error, tuple(sys.argv[1:]))
        sys.stdout.flush()
        if code is Exit.INTERRUPTED:
            return code

        own_folders.add_new(reports)
        if files.open_page:
            open_folder = open_report([*reports.runs, *reports.comparisons], open_folder)
        existing_paths = [path for path, stamp in stamps.items() if stamp is not None]
        print_message(f"\nWatching {_format_paths(existing_paths or map(Path, scenarios))}. Press Ctrl-C to stop.")
        unload_plugin_modules()
        return code

    while run_once() is not Exit.INTERRUPTED:
        changed_paths = _wait_for_changes(law_stamps | stamps, files.junit)
        print_message(f"\nChanged: {_format_paths(changed_paths)}\n")

        if not law_stamps.keys().isdisjoint(changed_paths):
            own_folders.remove_unedited()
            _restart()
        stamps.clear()
    return Exit.INTERRUPTED


def _format_paths(paths: Iterable[Path]) -> str:
    """List the paths as they were first written, each file once."""
    names: dict[str, str] = {}
    for path in paths:
        names.setdefault(os.path.realpath(path), str(path))
    return format_short_list(names.values())


def _read_stamp(path: Path, junit_file: Path | None = None) -> _Stamp:
    with suppress(OSError, ValueError):
        if not path.is_dir():
            status = path.stat()
            return status.st_mtime_ns, status.st_ctime_ns, status.st_size, status.st_ino
        # A folder's own time also changes with results, and with an editor's temporary files.
        paths = find_files(path, is_skipped=lambda folder: is_skipped_folder(folder) or is_stored_run(folder))
        own_output = junit_file.resolve() if junit_file else None
        names = (file.relative_to(path).as_posix() for file in paths)
        input_names = (
            name for name in names if is_data_file(name) or has_suffix(name, (*YAML_SUFFIXES, *SCENARIO_SUFFIXES))
        )
        return tuple(name for name in input_names if (path / name).resolve() != own_output)
    return None


def _wait_for_changes(stamps: Mapping[Path, _Stamp], junit_file: Path | None) -> list[Path]:
    """Wait until files have changed and then stayed the same for one interval, since a save takes several steps."""
    previous_stamps = stamps
    while True:
        time.sleep(_POLL_INTERVAL_S)
        current_stamps = {path: _read_stamp(path, junit_file) for path in stamps}
        if current_stamps == previous_stamps != stamps:
            return [path for path in stamps if current_stamps[path] != stamps[path]]
        previous_stamps = current_stamps


def _restart() -> NoReturn:
    """Start this command anew, because a process loads the law only once."""
    command = build_restart_command()
    if os.name == "nt":  # there, `exec` would return to the shell while the new process runs
        import subprocess  # noqa: PLC0415 - only Windows needs it

        sys.exit(subprocess.call(command))  # noqa: S603 - ourselves
    os.execv(command[0], command)  # noqa: S606 - ourselves


class _OwnFolders:
    """The folders that this watch has created. Removing them lets the next run take the same name."""

    def __init__(self, runs: Path) -> None:
        self._runs = runs
        self._checksums: dict[Path, dict[str, str]] = {}

    def add_new(self, reports: CiReports) -> None:
        """Remember the files of each folder that did not exist before these runs."""
        runs = [run for run in reports.runs if isinstance(run, FinishedRun)]
        writes = [(run.folder, run.printable.outcome) for run in runs if run.folder]
        writes += [(comparison.folder, comparison.outcome) for comparison in reports.comparisons]
        for folder, outcome in writes:
            if outcome in {"new", "beside"}:
                with suppress(OSError):
                    provenance = {PROVENANCE: hash_file(folder / PROVENANCE)}
                    self._checksums[folder] = (read_checksums(folder) or {}) | provenance

    def remove_unedited(self) -> None:
        """Remove the folders that are as they were written. The others are the user's from now on."""
        remove_unedited_folders(self._runs, self._checksums)
        self._checksums.clear()
