"""The file `ipchain.lock`: the trace hash of each run.

A different hash means that the scenario or ipchain changed, even if all checks still hold. Under pytest-xdist only the
controller writes the file.
"""

from pathlib import Path
from typing import Final

import pytest

from ipchain.errors import ComputerError
from ipchain.report.folder import writable
from ipchain.version import VERSION

NAME: Final = "ipchain.lock"


def read(root: Path) -> dict[str, str]:
    """The hashes by test id; empty without a file. Lines without a hash are comments.

    Raises pytest.UsageError for an invalid file.
    """
    path = root / NAME
    try:
        lines = path.read_text(encoding="utf-8").splitlines() if path.exists() else []
    except (OSError, UnicodeDecodeError) as error:
        raise pytest.UsageError(f"{path} cannot be read: {error}") from None
    if any(line.startswith(("<<<<<<<", ">>>>>>>")) for line in lines):
        raise pytest.UsageError(f"{path} has the marks of a merge that was not finished; delete them")
    pairs = (line.split("  ", 1) for line in lines if not line.startswith("#") and "  " in line)
    return {test: digest for digest, test in pairs}


def check_writable(root: Path) -> None:
    """Raises pytest.UsageError where the file cannot be written, before anything is played."""
    read(root)
    try:
        writable(root / NAME, "another folder")
    except ComputerError as error:
        raise pytest.UsageError(str(error)) from None


def difference(root: Path, test: str, digest: str) -> str:
    """A message if this run differs from the lock file, else an empty string."""
    known = read(root).get(test)
    if known == digest:
        return ""
    what = f"{NAME} has no line for this run" if known is None else f"another run than the one in {NAME}: {known}"
    return f"{what}\n  played: {digest}\nIf that is meant: pytest --ipchain-update-lock"


class Writer:
    """Collects the hashes of what was played and writes them at the end; lines of other runs stay."""

    def __init__(self, root: Path) -> None:
        self._root = root
        self._played: dict[str, str] = {}

    def pytest_runtest_logreport(self, report: pytest.TestReport) -> None:
        """Note the trace of a run that was played."""
        properties = dict(report.user_properties)
        if report.when == "call" and "trace_sha256" in properties and "scenario" not in properties:
            self._played[report.nodeid] = str(properties["trace_sha256"])

    def pytest_sessionfinish(self) -> None:
        """Write the file, in the order of tests."""
        if self._played:
            lines = [f"{digest}  {test}" for test, digest in sorted((read(self._root) | self._played).items())]
            head = f"# Traces of ipchain {VERSION}. Written by pytest --ipchain-update-lock."
            (self._root / NAME).write_text("\n".join([head, *lines]) + "\n", encoding="utf-8")
