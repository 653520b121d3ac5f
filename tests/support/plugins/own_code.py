"""The example folder as a user has it, and small scenarios with code."""

import io
import os
import shutil
import sys
from contextlib import chdir, redirect_stderr, redirect_stdout
from unittest import mock

from ipchain.cli.app import main
from tests.support.paths import ROOT
from tests.support.requirements import default_environment

EXAMPLE = ROOT / "examples" / "own-protocol"

SMALL = """\
ipchain: 1
title: Small
offices: [EM, JP, US]
duration: 5 s
load:
  - {register: {kind: trade-mark}, rate: 1 / s, until: 3 s}
"""


def example_in(folder):
    shutil.copytree(EXAMPLE, folder, dirs_exist_ok=True, ignore=shutil.ignore_patterns("runs", "found", "regressions"))
    return folder


def small_in(folder, more="", code=None):
    """A small scenario with these lines; `code` becomes own.py."""
    if code is not None:
        (folder / "own.py").write_text(code, encoding="utf-8")
    (folder / "small.ipchain.yaml").write_text(SMALL + more + "\n", encoding="utf-8")
    return folder / "small.ipchain.yaml"


def command(line, folder):
    """The exit code and the output of `ipchain LINE`, in this process."""
    words, said = line.split() if isinstance(line, str) else line, io.StringIO()
    with (
        chdir(folder),
        mock.patch.dict(os.environ, default_environment() | {"CI": "", "COLUMNS": "400"}, clear=True),
        mock.patch.object(sys, "argv", ["ipchain", *words]),
        redirect_stdout(said),
        redirect_stderr(said),
    ):
        return main(), said.getvalue()
