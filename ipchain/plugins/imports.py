"""Decide which of the user's files an import in a plugin means, and collect these files without running them.

A file named `core.py` that has the settings of a built-in protocol is a copy of that protocol. In its folder, an import
of one of the protocol's modules means the file of that name there, so a copy runs without a change to its imports.
"""

import ast
import hashlib
import re
from collections.abc import Callable, Iterator
from functools import lru_cache
from typing import Final

from ipchain.plugins import Files
from ipchain.plugins.mistakes import PluginError
from ipchain.version import PACKAGE

_SHARED: Final = ("messages", "records", "settings")
"""A copy takes these modules from its protocol: wire, disk and scenario know their classes."""

_EARLIER: Final = {
    "ipchain.consensus.authority.messages": ("db5603b7df937e60",),
    "ipchain.consensus.hotstuff.messages": ("fec8af261dd36cbd",),
    "ipchain.consensus.hotstuff.records": ("e6638173f5cb2ade",),
    "ipchain.consensus.tendermint.records": ("1c229ff63bb1e0d8",),
}
"""How the SHA-256 of each earlier text of these modules begins. Users' copies hold those texts, so add to them."""


class Imports:
    """The imports of the plugin whose first file this is."""

    def __init__(self, first: str, raw: bytes) -> None:
        self._folder = first.split("/")[:-1]
        named = (word.decode().lower() for word in re.findall(rb"\b([A-Za-z]+)Settings\b", raw))
        copied = (name for name in named if (PACKAGE / "consensus" / name / "core.py").is_file())
        self._protocol = next(copied, "") if first.rpartition("/")[2] == "core.py" else ""

    def paths(self, file: str, module: str, level: int) -> list[str]:
        """Where this module may lie, without `.py`: beside the file, or in the scenario's folder."""
        parts, folder = module.split(".") if module else [], file.split("/")[:-1]
        if level:
            places = [[*folder[: len(folder) + 1 - level], *parts]] if level <= len(folder) + 1 else []
        elif parts[:3] == ["ipchain", "consensus", self._protocol]:
            places = [[*self._folder, *parts[3:]]]
        elif parts[0] == "ipchain":
            places = []
        else:
            places = [[*folder, *parts], *([parts] if parts[:1] == folder[:1] else [])]
        return [path for path in map("/".join, places) if f"{path}.py" != file]

    def shared(self, path: str) -> str | None:
        """The built-in module that stands for this path of a copy."""
        *folder, name = path.split("/")
        is_shared = self._protocol and folder == self._folder and name in _SHARED
        return f"ipchain.consensus.{self._protocol}.{name}" if is_shared else None

    def original(self, file: str) -> bytes | None:
        """The built-in file that this file of a copy stands for."""
        *folder, name = file.split("/")
        path = PACKAGE / "consensus" / self._protocol / name
        return path.read_bytes() if self._protocol and folder == self._folder and path.is_file() else None


def files_of(first: str, raw: bytes, read: Callable[[str], bytes | None]) -> Files:
    """The file and all that it imports, directly or not. What a copy lacks comes from its protocol.

    Raises PluginError for a copy that changes a shared module.
    """
    imports, files, waiting = Imports(first, raw), {first: raw}, [first]
    asked = {first}
    while waiting:
        file = waiting.pop()
        for name in _candidates(imports, file, files[file]):
            if name in asked:
                continue
            asked.add(name)
            original = imports.original(name)
            found = read(name)
            if (found := original if found is None else found) is None:
                continue
            shared = imports.shared(name.removesuffix(".py"))
            if shared and _statements(found) != _statements(original or b"") and not _is_earlier(shared, found):
                keeps = "a copy keeps the messages, records and settings of its protocol"
                advice = "list further ones in its class, or delete the file to use ipchain's"
                raise PluginError(f"{name} differs from ipchain's: {keeps}; {advice}")
            files[name] = found
            waiting.append(name)
    return tuple(files.items())


def below(path: str, name: str) -> str:
    """The path of a module in a package."""
    return f"{path}/{name}" if path else name


def _is_earlier(module: str, raw: bytes) -> bool:
    """True if this is the module as an earlier ipchain had it, so that the user changed nothing."""
    return hashlib.sha256(raw.replace(b"\r\n", b"\n")).hexdigest().startswith(_EARLIER.get(module, ()))


def _candidates(imports: Imports, file: str, raw: bytes) -> Iterator[str]:
    for module, names, level in _imported(raw):
        for path in imports.paths(file, module, level):
            yield from (f"{path}.py", below(path, "__init__.py"), *(below(path, f"{name}.py") for name in names))


@lru_cache(maxsize=512)
def _imported(raw: bytes) -> tuple[tuple[str, tuple[str, ...], int], ...]:
    """Module, names and level of every import. `import a.b` imports `a` too."""
    found: set[tuple[str, tuple[str, ...], int]] = set()
    for node in ast.walk(_parsed(raw)):
        if isinstance(node, ast.ImportFrom):
            found.add((node.module or "", tuple(alias.name for alias in node.names), node.level))
        elif isinstance(node, ast.Import):
            dotted = (alias.name.split(".") for alias in node.names)
            found.update((".".join(parts[: end + 1]), (), 0) for parts in dotted for end in range(len(parts)))
    return tuple(sorted(found))


@lru_cache(maxsize=16)
def _statements(raw: bytes) -> list[str]:
    """What a file defines, without its imports, comments and layout."""
    return [ast.dump(one) for one in _parsed(raw).body if not isinstance(one, ast.Import | ast.ImportFrom | ast.Expr)]


def _parsed(raw: bytes) -> ast.Module:
    try:
        return ast.parse(raw)
    except (SyntaxError, ValueError, RecursionError):
        return ast.Module([], [])  # reported when the file runs
