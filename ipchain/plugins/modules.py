"""Run the Python files of a plugin from their bytes. No other module of ipchain executes text.

The bytes that run are those that are stored with the run. Nothing is added to `sys.path`, no `__pycache__` is read or
written, and two versions of one file can be loaded side by side.

Not here: whether a file may run (`plugin.Plugin.code`).
"""

import ast
import builtins
import hashlib
import linecache
import sys
from collections.abc import Mapping, Sequence
from importlib.util import decode_source
from types import ModuleType

from ipchain.plugins.mistakes import FOLDER

Files = tuple[tuple[str, bytes], ...]
"""A Python file, then the files beside it that it imports; each with its name in the scenario's folder."""


def digest_of(files: Files) -> str:
    """SHA-256 over names and contents, in hexadecimal."""
    lines = (f"{name}\0{hashlib.sha256(raw).hexdigest()}\n" for name, raw in files)
    return hashlib.sha256("".join(lines).encode()).hexdigest()


def sibling(file: str, module: str) -> str:
    """The name of the file that `import module` means in this one, if it lies beside it."""
    return f"{file[: file.rfind('/') + 1]}{module}.py"


def imports_of(raw: bytes) -> list[str]:
    """The modules that a file imports by a plain name, found without running it."""
    try:
        nodes = list(ast.walk(ast.parse(raw)))
    except (SyntaxError, ValueError, RecursionError):
        return []  # reported when the file runs
    names = [alias.name for node in nodes if isinstance(node, ast.Import) for alias in node.names]
    names += [node.module for node in nodes if isinstance(node, ast.ImportFrom) and node.module]
    return sorted({name for name in names if "." not in name})


def module_of(files: Files) -> ModuleType:
    """The first file as a module. Each file runs once in a process. Raises whatever it raises."""
    return _module(files[0][0], dict(files), digest_of(files)[:12])


def _module(file: str, files: Mapping[str, bytes], digest: str) -> ModuleType:
    name = f"ipchain_plugin_{digest}_{file.removesuffix('.py').replace('.', '_')}"
    if name in sys.modules:
        return sys.modules[name]

    def importing(
        wanted: str,
        outer: Mapping[str, object] | None = None,
        inner: Mapping[str, object] | None = None,
        fromlist: Sequence[str] = (),
        level: int = 0,
    ) -> ModuleType:
        if (beside := sibling(file, wanted)) in files and beside != file:
            return _module(beside, files, digest)
        return builtins.__import__(wanted, outer, inner, fromlist, level)

    path, text = f"{FOLDER}{digest}>/{file}", decode_source(files[file])
    linecache.cache[path] = (len(text), None, text.splitlines(keepends=True), path)
    module = sys.modules[name] = ModuleType(name)
    vars(module)["__builtins__"] = {**vars(builtins), "__import__": importing}
    try:
        # Checks are written with `assert`, so `python -O` must not remove it.
        exec(compile(text, path, "exec", dont_inherit=True, optimize=0), vars(module))  # noqa: S102 - its purpose
    except BaseException:
        del sys.modules[name]
        raise
    return module
