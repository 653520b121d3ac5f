"""The entry point of the `ipchain` command and of `python -m ipchain`."""

import atexit
import gc
import os
import sys


def main() -> int:
    """Run the command and return its exit code; 130 if it is interrupted, even while it is imported."""
    try:
        _decode_arguments_as_utf8()
        gc.set_threshold(20_000)  # with the default of 700, a short command scans the whole program several times
        atexit.register(gc.freeze)  # spares the interpreter a last collection over all modules
        from ipchain.cli.app import main as command  # noqa: PLC0415 - inside `try`, for an early interrupt

        return command()
    except KeyboardInterrupt:
        sys.stderr.write("interrupted\n")
        return 130


def _decode_arguments_as_utf8() -> None:
    """Restart in UTF-8 mode under an ASCII locale, which cannot decode non-ASCII arguments and file names.

    The output stays ASCII.
    """
    if sys.getfilesystemencoding() == "ascii" and sys.orig_argv[1:3] != ["-X", "utf8"]:
        environment = {"PYTHONIOENCODING": "ascii", **os.environ, "PYTHONUTF8": "1"}
        os.execve(sys.executable, [sys.executable, "-X", "utf8", *sys.orig_argv[1:]], environment)  # noqa: S606 - ourselves


def _drop_working_folder_from_path() -> None:
    """Undo what `python -m` adds to the import path, unless ipchain is there. The command imports no user's file."""
    source_folder = os.path.dirname(os.path.dirname(__file__))  # noqa: PTH120 - pathlib could come from that folder
    try:
        working_folder = os.getcwd()  # noqa: PTH109 - likewise
    except OSError:
        return
    if not sys.flags.safe_path and sys.path[0] == working_folder != source_folder:
        del sys.path[0]


if __name__ == "__main__":
    _drop_working_folder_from_path()
    sys.exit(main())
