"""Report a mistake in a plugin as the user's, with their file and line."""

import inspect
import linecache
import sys
import sysconfig
import warnings
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from traceback import walk_tb
from types import CodeType
from typing import Any, Final

from ipchain.errors import UsageError
from ipchain.version import PACKAGE

_NOT_THE_USERS: Final = (f"{PACKAGE}/", f"{PACKAGE}\\", "ipchain/", "<frozen", "<string>")
"""Beginnings of file names in a traceback. In the workbench, our modules have relative ones."""
_LIBRARIES: Final = ("stdlib", "purelib", "platlib")
_LONGEST: Final = 400

FOLDER: Final = "<plugin "
"""The beginning of the name under which a plugin's file is compiled: `<plugin 1a2b3c4d>/my_protocol.py`."""


class PluginError(UsageError):
    """A mistake in a plugin. `place` is the user's file and line, if there is one. Exit code 2."""

    def __init__(self, message: str, place: str = "") -> None:
        super().__init__(message)
        self.place = place


class BrokenProgram(PluginError):
    """A plugin's program hangs, or writes what is no answer. That ends a search too: each seed could wait as long."""


class CodeNotAllowed(UsageError):
    """A run needs a plugin from a file that the user has not allowed to run. Exit code 2."""


def raised(name: str, error: BaseException) -> PluginError:
    """The report of an exception that left the plugin of this name."""
    what = f"{type(error).__name__}: {error}".removesuffix(": ")
    if isinstance(error, SyntaxError) and error.filename:
        return _mistake(name, f"SyntaxError: {error.msg}", error.filename, error.lineno or 1)
    return _mistake(name, what, *line_of(error))


def make_plugin_error(name: str, what: str, function: object) -> PluginError:
    """The report of a wrong result, at the line where the generator stands or the function begins."""
    if (frame := getattr(function, "gi_frame", None)) is not None:
        return _mistake(name, what, frame.f_code.co_filename, frame.f_lineno)
    code = getattr(getattr(function, "func", function), "__code__", None)
    if isinstance(code, CodeType):
        return _mistake(name, what, code.co_filename, code.co_firstlineno)
    return _mistake(name, what, "", 0)


def not_repeatable(seed: int) -> PluginError:
    """The report of two different traces from one scenario with plugins."""
    causes = "random numbers that are not the given stream's, a clock, the order of a set, or state kept between runs"
    return PluginError(f"seed {seed} gave two different traces with the same plugins; look in them for {causes}")


@contextmanager
def watching_random(*, is_wanted: bool) -> Iterator[None]:
    """Warn if Python's shared random generator is used meanwhile. It is no error: another thread may use it."""
    shared = sys.modules.get("random") if is_wanted else None
    before = shared and shared.getstate()
    yield
    if shared and shared.getstate() != before:
        said = "the module 'random' was used during this run, so its seed may not repeat it; draw from the given stream"
        warnings.warn_explicit(said, RuntimeWarning, "ipchain", 0)


def call_plugin(name: str, function: Callable[..., Any], *arguments: object) -> Any:
    """Call a function of the plugin of this name. Raises PluginError for whatever it raises."""
    try:
        return function(*arguments)
    except (MemoryError, PluginError):
        raise
    except (Exception, SystemExit) as error:
        raise raised(name, error) from error


def check_call(name: str, function: Callable[..., Any], *parameters: str) -> None:
    """Raises PluginError unless the function can be called with these positional arguments."""
    try:
        inspect.signature(function).bind(*parameters)
    except TypeError as error:
        inner = getattr(function, "func", function)
        what = f"{getattr(inner, '__name__', name)} is called with ({', '.join(parameters)}): {error}"
        raise make_plugin_error(
            name, what, inspect.getattr_static(inner, "__init__") if inspect.isclass(inner) else inner
        ) from None
    except ValueError:
        return  # written in C, without a signature


def line_of(error: BaseException) -> tuple[str, int]:
    """The user's innermost line in the traceback; of a plugin among the installed libraries, its outermost."""
    lines = [(frame.f_code.co_filename, line) for frame, line in walk_tb(error.__traceback__)]
    foreign = [one for one in lines if not one[0].startswith(_NOT_THE_USERS)]
    libraries = tuple(sysconfig.get_path(name) for name in _LIBRARIES)
    own = [one for one in foreign if not one[0].startswith(libraries)]
    return own[-1] if own else foreign[0] if foreign else ("", 0)


def place_of(file: str, line: int) -> str:
    """`my_protocol.py:42`; empty without a file."""
    return f"{file.partition('>/')[2] if file.startswith(FOLDER) else file}:{line}" if file else ""


def _mistake(name: str, what: str, file: str, line: int) -> PluginError:
    place, text = place_of(file, line), linecache.getline(file, line).strip()
    said = f"a mistake in the plugin '{name}'{f' at {place}' if place else ''}: {what[:_LONGEST]}"
    return PluginError(f"{said}; the line is: {text[:_LONGEST]}" if text else said, place)
