"""The exit codes of all commands, and their precedence when a command has several results."""

from collections.abc import Iterable
from enum import IntEnum
from typing import Final


class Exit(IntEnum):
    """The exit codes. Scripts may rely on them: they never change meaning."""

    HELD = 0
    """Every `must` expectation and every built-in guarantee holds; or the command did what it was asked."""

    NOT_HELD = 1
    """At least one `must` expectation or built-in guarantee does not hold."""

    USAGE = 2
    """Wrong usage or a wrong scenario; nothing was run."""

    NOT_TESTED = 3
    """Nothing failed, but at least one `must` was not tested."""

    COMPUTER = 4
    """A problem of this computer: disk, memory, permissions or a missing extra."""

    NOTHING = 5
    """No scenario matched the selection."""

    OUR_FAULT = 70
    """A bug in ipchain, including different traces from the same seed."""

    INTERRUPTED = 130
    """Stopped by the user; partial results are kept and marked."""


_MOST_SEVERE_FIRST: Final = (
    Exit.OUR_FAULT,
    Exit.COMPUTER,
    Exit.INTERRUPTED,
    Exit.USAGE,
    Exit.NOT_HELD,
    Exit.NOT_TESTED,
    Exit.NOTHING,
    Exit.HELD,
)

_KEPT_BY_EXIT_ZERO: Final = (Exit.USAGE, Exit.COMPUTER, Exit.OUR_FAULT)


def pick_most_severe(codes: Iterable[Exit]) -> Exit:
    """Return the most severe of the exit codes, or HELD if there are none."""
    return min(codes, key=_MOST_SEVERE_FIRST.index, default=Exit.HELD)


def apply_exit_zero(code: Exit) -> Exit:
    """Return the exit code under `--exit-zero`: 0, unless it is 2, 4 or 70."""
    return code if code in _KEPT_BY_EXIT_ZERO else Exit.HELD
