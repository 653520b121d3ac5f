"""Only `user_files` writes, renames or deletes a user's files, so that its rules hold for every command."""

import ast
import re

import pytest

from tests.support.repository.files import MODULES, name_of

WRITERS = (
    "ipchain.foundation.user_files",
    "ipchain.foundation.plugins.child_transcript",  # appends to files that it has just created
    "ipchain.report.folder",  # whole result folders
    "ipchain.node",  # stores, keys and a network's own folder
    "ipchain.cli.offices.backups",
    "ipchain.tools.gateway.tokens",  # a lock file in the office's own folder
    "ipchain.simulator.live.processes",  # a temporary folder
    "ipchain.tools.archive.reading",  # a temporary folder
    "ipchain.report.comparison.kept_runs",  # a hidden staging folder
    "ipchain.simulator.comparisons.finished_runs",  # the cache
    "ipchain.report.github",  # appends to the runner's job summary
    "ipchain.tools.search.fuzz.hash_seeds",  # a pipe
)
WRITING_METHODS = {"write_text", "write_bytes", "touch", "unlink", "rmdir", "rename", "symlink_to", "hardlink_to"}
WRITING_FUNCTIONS = {
    "os": {"replace", "remove", "truncate", "link", "symlink"},
    "shutil": {"copy", "copy2", "copyfile", "copytree", "move", "rmtree"},
}
CANDIDATE = re.compile(rf"\.({'|'.join(WRITING_METHODS)})\(|\.replace\([^,=]*\)|\bopen\(|\bos\.|shutil\.")
"""Parsing only the modules that match saves most of the time."""


def is_write(call):
    name = getattr(call.func, "attr", None) or getattr(call.func, "id", "")
    owner = getattr(getattr(call.func, "value", None), "id", "")
    is_method = isinstance(call.func, ast.Attribute)
    if (is_method and name in WRITING_METHODS) or name in WRITING_FUNCTIONS.get(owner, ()):
        return True
    if name == "replace":  # that of a path has one argument, that of a text two
        return is_method and len(call.args) == 1 and not call.keywords
    if name != "open" or owner == "archive":
        return False
    arguments = [*call.args, *(keyword.value for keyword in call.keywords)]
    modes = [argument.value for argument in arguments if isinstance(argument, ast.Constant)]
    is_write_mode = any(str(mode).strip("bt") in {"w", "a", "x", "r+", "w+", "a+", "rb+"} for mode in modes)
    return is_write_mode or any(flag in ast.unparse(call) for flag in ("O_CREAT", "O_TRUNC"))


def find_writes(source):
    if not CANDIDATE.search(source):
        return []
    return [ast.unparse(node) for node in ast.walk(ast.parse(source)) if isinstance(node, ast.Call) and is_write(node)]


@pytest.mark.slow
def test_no_other_module_writes_files():
    writes = {
        name_of(path): find_writes(path.read_text(encoding="utf-8"))
        for path in MODULES
        if not f"{name_of(path)}.".startswith(tuple(f"{writer}." for writer in WRITERS))
    }
    assert {module: calls for module, calls in writes.items() if calls} == {}


@pytest.mark.parametrize(
    "source",
    [
        "path.write_text(text)",
        "path.open('xb')",
        "open(path, mode='w')",
        "os.open(path, os.O_WRONLY | os.O_CREAT)",
        "temporary.replace(path)",
        "shutil.copy(first, second)",
    ],
)
def test_a_planted_write_is_found(source):
    assert find_writes(source)
