"""The commands of child processes. None takes code from the working folder, which may be a colleague's.

Plain `python -m` and `python -c` import from there first, so that a file `queue.py` would run without `--allow-code`.
The exception is a working folder from which ipchain itself was imported: it is the program.
"""

import os
import shutil
import sys
from pathlib import Path


def build_module_command(module: str, *arguments: str) -> tuple[str, ...]:
    """Build the command that runs one of ipchain's modules as a program."""
    safe_path = () if _is_run_from_source_folder() else ("-P",)
    return (sys.executable, *safe_path, "-m", module, *arguments)


def build_worker_command(program: str) -> tuple[str, ...]:
    """Build the command that runs this line of Python with the import path and text mode of this process.

    If that path has the working folder, as in a notebook, it comes last. The modules of a user's own functions are
    then still found, but replace no installed module.
    """
    import_path = [str(entry) for entry in sys.path]
    if not _is_run_from_source_folder():
        import_path.sort(key=_is_working_folder)
    # Not through PYTHONPATH, whose `sitecustomize.py` would run.
    bootstrap = f"import sys; sys.path[:] = sys.argv[1:]; {program}"
    return (sys.executable, "-X", f"utf8={sys.flags.utf8_mode}", "-P", "-c", bootstrap, *import_path)


def build_restart_command() -> tuple[str, ...]:
    """Build the command that started this process."""
    return (sys.executable, *sys.orig_argv[1:])


def find_executable(name: str, *more_folders: str) -> str | None:
    """Find a program on the PATH, or else in these folders. Relative folders, such as an empty entry, are skipped."""
    for folder in (*os.get_exec_path(), *more_folders):
        program = shutil.which(name, path=folder)
        if program is not None and Path(program).is_absolute():
            return program
    return None


def _is_run_from_source_folder() -> bool:
    return _is_working_folder(str(Path(__file__).parents[2]))


def _is_working_folder(folder: str) -> bool:
    try:
        return Path(folder).samefile(".")
    except OSError:
        return False
