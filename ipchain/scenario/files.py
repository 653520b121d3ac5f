"""Find scenario files, the files they refer to, and the data shipped with the package.

A name is looked up as a path, a shipped scenario, the path with the suffix added, and a case of the casebook, in this
order. A scenario can refer (`extends`, `delays`, `holdings`) only to regular files in its own folder or below, so an
untrusted one cannot read other files.

A wheel holds `cases/`, `nodes/` and `scenarios/` inside the package; a checkout keeps them beside it.
`importlib.resources` reads both, and zipped wheels too.
"""

import errno
import os
import re
import stat
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from importlib.resources import files
from importlib.resources.abc import Traversable
from pathlib import Path
from typing import Final, Literal
from unicodedata import category

from msgspec import Struct
from msgspec.structs import replace

from ipchain.errors import ComputerError, UsageError
from ipchain.problems import truncate
from ipchain.register_files.records import MOST_BYTES, data_files, is_data_file
from ipchain.scenario.yaml.guard import LARGE_SCENARIO
from ipchain.structs import replaceable
from ipchain.suggestions import format_short_list, nearest

SUFFIX = ".ipchain.yaml"
"""The suffix of scenario files. The part before it is the scenario's name."""
NEEDS_SUFFIX: Final = ".needs.yaml"
EXCLUSIONS: Final = "exclusions"
"""Where the folder of advice has the scenarios that fail."""
LARGE: Final = "large/"
"""The group of the shipped scenarios that take minutes. They are played only when asked for by name."""


def shipped(kind: Literal["cases", "nodes", "scenarios"]) -> Traversable:
    """The folder as installed; in a checkout, the folder you are editing."""
    packed = files("ipchain") / "shipped" / kind
    if packed.is_dir():
        return packed
    return Path(__file__).parents[2] / kind


def shipped_scenarios(*, with_large: bool = False) -> tuple[tuple[str, Traversable], ...]:
    """The shipped scenarios as (`group/name`, file), sorted by name. Names are unique across groups."""
    every = sorted(_scenarios_below(shipped("scenarios"), ""), key=lambda found: found[0])
    return tuple(found for found in every if with_large or not found[0].startswith(LARGE))


def indexed(names: Iterable[str]) -> dict[str, str]:
    """These `group/name`s in the order of the index, each with its topic: the heading of its table, else its group."""
    topics: dict[str, str] = {}
    heading = ""
    for line in (shipped("scenarios") / "README.md").read_text(encoding="utf-8").splitlines():
        if line.startswith("## "):
            heading = "-".join(line.lower().split()[1:])
        for name in re.findall(r"\]\(([\w/-]+)\.\w+\.yaml\)", line):
            topics.setdefault(name, heading if " | " in line else name.partition("/")[0])
    wanted = {name: name.partition("/")[0] for name in names}
    return {name: topics.get(name) or wanted[name] for name in (*topics, *wanted) if name in wanted}


def shipped_cases() -> tuple[tuple[str, Traversable], ...]:
    """The worked cases of law as (`group/name`, file), sorted by name. No scenario or other case has the same name."""
    return tuple(sorted(_scenarios_below(shipped("cases"), ""), key=lambda found: found[0]))


def shipped_needs() -> tuple[tuple[str, Traversable], ...]:
    """The shipped needs files as (`group/name`, file), sorted by name. No scenario has the same name."""
    return tuple(sorted(_scenarios_below(shipped("scenarios"), "", NEEDS_SUFFIX), key=lambda found: found[0]))


def _scenarios_below(folder: Traversable, prefix: str, suffix: str = SUFFIX) -> Iterator[tuple[str, Traversable]]:
    if not folder.is_dir():
        return
    for entry in folder.iterdir():
        if entry.is_dir():
            yield from _scenarios_below(entry, f"{prefix}{entry.name}/", suffix)
        elif entry.name.endswith(suffix):
            yield prefix + entry.name.removesuffix(suffix), entry


_NO_FILE: Final = re.compile(
    r"|.*[ .]|.*\\.*|[a-z]:.*|(con|prn|aux|nul|com[\d¹²³]|lpt[\d¹²³]) *([.:].*)?", re.IGNORECASE
)
"""What some computer reads as a folder, a path, a drive or a device."""
_ELSEWHERE: Final = re.compile(r"(.*/)?\.|[~$%].*/")
"""A hidden name, or a folder that a shell would replace."""
_MOST_PARTS: Final = 8


class NotReadable(Exception):
    """A file that a scenario refers to cannot be read. The message says why."""


Neighbour = Callable[[str], bytes]
"""Reads a file beside a scenario by the name the scenario gives; raises NotReadable."""


ALLOW_CODE: Final = "IPCHAIN_ALLOW_CODE"
"""The environment variable of `--allow-code`. Worker processes inherit it."""


@replaceable
class CodeAccess(Struct, frozen=True):
    """Which Python files of a scenario may run: all, or those that Python `handed` over. None if it `is_stored`.

    Nothing in a scenario or a run folder can set it.
    """

    allows_all: bool = False
    handed: tuple[tuple[str, bytes], ...] = ()
    is_stored: bool = False
    reads_disk: bool = True
    """False for a text with attached files: no other file is looked for, also after a change."""

    def allows(self, file: str) -> bool:
        """True if this file may run."""
        is_flagged = os.environ.get(ALLOW_CODE, "").lower() in {"1", "true", "yes"}
        return not self.is_stored and (self.allows_all or is_flagged or file in dict(self.handed))


NO_CODE: Final = CodeAccess()


class ScenarioSource(Struct, frozen=True):
    """A scenario file: its short name, display path and bytes, and a reader for the files it refers to.

    `folder` gives the names of the data files in a folder beside it; none if the name is not that of a folder.
    """

    name: str
    path: str
    raw: bytes
    neighbour: Neighbour
    folder: Callable[[str], tuple[str, ...]] = lambda _: ()
    code: CodeAccess = NO_CODE
    reads_holdings: bool = True
    stored_registers: bytes = b""


def data_files_in(folder: Path) -> tuple[str, ...]:
    """The data files in a folder and below, as sorted relative paths. Links to folders are not followed."""
    found = (Path(place, name) for place, _, names in os.walk(folder) for name in names)
    return data_files(path.relative_to(folder).as_posix() for path in found)


def find(name_or_path: str | Path) -> ScenarioSource:
    """The scenario file of that path or name. Raises UsageError where there is none, naming the nearest."""
    wanted = os.fspath(name_or_path)
    if "\0" in wanted or not wanted.strip():
        raise UsageError("a scenario has a name or a path")
    if any("\ud800" <= letter <= "\udfff" for letter in wanted):
        raise UsageError("the name of this file is not UTF-8; rename it")
    path = Path(wanted)
    if _is_file(path):
        return ScenarioSource(
            short_name(path.name), wanted, _read(path), _beside(path.parent), _folders_beside(path.parent)
        )
    shipped = shipped_scenarios(with_large=True)
    same = [(name, file) for name, file in shipped if wanted in {name, name.rpartition("/")[2]}]
    if len(same) > 1:
        raise UsageError(f"'{truncate(wanted)}' means several scenarios: {format_short_list(name for name, _ in same)}")
    if same:
        full, file = same[0]
        return ScenarioSource(full.rpartition("/")[2], full, file.read_bytes(), _shipped_beside(full))
    for suffix in (SUFFIX, NEEDS_SUFFIX):
        if path.name and _is_file(written := path.with_name(path.name + suffix)):
            return find(written)
    cases = (*shipped_cases(), *shipped_needs())
    for full, file in cases:
        if wanted in {full, full.rpartition("/")[2]}:
            return ScenarioSource(full.rpartition("/")[2], full, file.read_bytes(), _shipped_beside(full))
    if _is_folder(path):
        raise UsageError(f"'{truncate(wanted)}' is a folder; name one scenario in it")
    names = [name.rpartition("/")[2] for name, _ in shipped]
    close = nearest(short_name(path.name), [*names, *(name.rpartition("/")[2] for name, _ in cases)])
    hint = f"did you mean '{close}'?" if close else f"shipped scenarios: {format_short_list(names)}"
    what = "file" if path.suffix in {".yaml", ".yml"} or len(path.parts) > 2 else "scenario"
    raise UsageError(f"there is no {what} '{truncate(wanted)}'; {hint}")


def is_needs(found: ScenarioSource) -> bool:
    """True for a needs file, by its suffix or by its key `filings`."""
    text = found.raw.replace(b"\0", b"")
    keys = set(re.findall(rb"(?m)^(?:\xef\xbb\xbf|\xff\xfe)?(filings|offices) *:", text))
    return found.path.endswith(NEEDS_SUFFIX) or keys == {b"filings"}


IN_CODE: Final = "scenario.yaml"
"""The path of a scenario that a program wrote. Its run folder keeps it under this name."""


def in_code(raw: bytes) -> ScenarioSource:
    """A scenario without a file. It refers to files in the working folder."""
    return ScenarioSource(short_name(IN_CODE), IN_CODE, raw, _beside(Path()), _folders_beside(Path()))


def short_name(file_name: str) -> str:
    """`cable-cut` for `cable-cut.ipchain.yaml`."""
    for suffix in (SUFFIX, NEEDS_SUFFIX, ".yaml", ".yml", ".json"):
        if file_name.endswith(suffix) and file_name != suffix:
            return file_name.removesuffix(suffix)
    return file_name


def recording(neighbour: Neighbour, read: dict[str, bytes]) -> Neighbour:
    """Wrap a reader so that it records every file in `read`."""

    def note(name: str) -> bytes:
        read[name] = neighbour(name)
        return read[name]

    return note


@replaceable
class ScenarioText(Struct, frozen=True):
    """All inputs of a scenario as plain values, so that another process can load it without the folder."""

    name: str
    path: str
    source: bytes
    beside: tuple[tuple[str, bytes], ...] = ()
    overrides: tuple[str, ...] = ()
    allow_large: bool = False
    code: CodeAccess = NO_CODE
    reads_holdings: bool = True
    """False for a reader that takes the rights from the ledger."""
    stored_registers: bytes = b""
    """The parsed records that a run has stored (`data.parsed_registers`). They stand in for its register files."""


def from_text(text: ScenarioText) -> ScenarioSource:
    """A scenario file that reads the files it refers to from `text.beside`."""
    files = dict(text.beside)

    def read(wanted: str) -> bytes:
        if wanted not in files:
            missing = "was not carried along" if text.code.reads_disk else "is not attached"
            raise NotReadable(f"'{truncate(wanted)}' {missing}")
        return files[wanted]

    def folder(wanted: str) -> tuple[str, ...]:
        return data_files(name for name in files if name.startswith(f"{wanted}/"))

    found = ScenarioSource(
        text.name, text.path, text.source, read, folder, NO_CODE, text.reads_holdings, text.stored_registers
    )
    return with_code(found, text.code)


def in_memory(name: str, source: bytes, attached: Mapping[str, bytes]) -> ScenarioSource:
    """The scenario file of this name, in a folder that holds only the attached files. Raises UsageError."""
    short = short_name(name)
    if "/" in name or not is_file_name(name):
        raise UsageError(f"'{truncate(name)}' is no name of a file; write one such as 'cable-cut'")
    for file in attached:
        try:
            checked_parts(file)
        except NotReadable as refused:
            raise UsageError(str(refused)) from None
    path = name + SUFFIX if short == name else name
    return from_text(ScenarioText(short, path, source, tuple(attached.items()), code=CodeAccess(reads_disk=False)))


def with_code(found: ScenarioSource, code: CodeAccess, overrides: Sequence[str] = ()) -> ScenarioSource:
    """The file with this permission and the handed files. An override names a Python file from the working folder."""
    handed = dict(code.handed)
    typed = {name for text in overrides for name in re.findall(r"([\w/.+-]+\.py):", text)}
    folders = {Path(name).parent for name in typed if code.reads_disk and _is_file(Path(name))}

    def read(name: str) -> bytes:
        if name in handed:
            return handed[name]
        is_typed = name.endswith(".py") and not folders.isdisjoint(Path(name).parents) and _is_file(Path(name))
        return _beside(Path())(name) if is_typed else found.neighbour(name)

    return replace(found, neighbour=read, code=code)


def no_neighbour(name: str) -> bytes:
    """The reader for a text without a folder: it refuses every name."""
    raise NotReadable(f"'{truncate(name)}' cannot be found from a text without a folder")


def is_file_name(name: str) -> bool:
    """True for a name, in any script, that stays inside its folder on every computer and has no control character."""
    is_visible = all(sign.isprintable() or category(sign) == "Zs" or sign in "\u200c\u200d" for sign in name)
    return is_visible and len(name.encode()) <= 255 and not _NO_FILE.fullmatch(name)


def checked_parts(name: str) -> tuple[str, ...]:
    """Split a relative path that stays inside its folder. Raises NotReadable for any other path."""
    parts = tuple(name.split("/"))
    if len(parts) > _MOST_PARTS or _ELSEWHERE.match(name) or not all(parts):
        raise NotReadable(f"'{truncate(name)}' is not the plain name of a file in this folder or below")
    if not all(map(is_file_name, parts)):
        raise NotReadable(f"'{truncate(name)}' is a name that some computers do not read as a file")
    return parts


def _beside(folder: Path) -> Neighbour:
    def read(name: str) -> bytes:
        root = folder.resolve()
        path = root.joinpath(*checked_parts(name)).resolve()
        if not path.is_relative_to(root):
            raise NotReadable(f"'{truncate(name)}' leads out of this scenario's folder")
        if not _is_file(path):
            raise NotReadable(f"there is no file '{truncate(name)}' in this scenario's folder")
        most_bytes = MOST_BYTES if is_data_file(name) else LARGE_SCENARIO.size_bytes
        if path.stat().st_size > most_bytes:
            raise NotReadable(f"'{truncate(name)}' is larger than {most_bytes >> 20} MiB")
        return _read(path, most_bytes)

    return read


def _folders_beside(folder: Path) -> Callable[[str], tuple[str, ...]]:
    def names(name: str) -> tuple[str, ...]:
        path = folder.joinpath(*checked_parts(name)).resolve()
        is_inside = path.is_relative_to(folder.resolve()) and _is_folder(path)
        return tuple(f"{name}/{inner}" for inner in data_files_in(path)) if is_inside else ()

    return names


def _shipped_beside(full: str) -> Neighbour:
    def read(name: str) -> bytes:
        parts = (*full.split("/")[:-1], *checked_parts(name))
        path = "/".join(parts)
        file = shipped("scenarios").joinpath(path if is_data_file(path) else path.removesuffix(SUFFIX) + SUFFIX)
        if not file.is_file():
            raise NotReadable(f"there is no shipped file '{truncate(name)}' beside this one")
        return file.read_bytes()

    return read


def names_a_folder(path: Path) -> bool:
    """Return whether a user's path is a folder. Raises OSError if access is denied or the name is too long.

    `Path.is_dir` hides these causes since Python 3.14, and the user would be told that the path does not exist.
    """
    try:
        return stat.S_ISDIR(path.stat().st_mode)
    except OSError as error:
        if error.errno in {errno.EACCES, errno.ENAMETOOLONG}:
            raise
        return False
    except ValueError:
        return False


def _is_file(path: Path) -> bool:
    try:
        return path.is_file()
    except (OSError, ValueError):
        return False


def _is_folder(path: Path) -> bool:
    try:
        return path.is_dir()
    except (OSError, ValueError):
        return False


def _read(path: Path, most_bytes: int = LARGE_SCENARIO.size_bytes) -> bytes:
    """At most one byte more than the guard allows: it refuses the rest without reading it."""
    try:
        with path.open("rb") as file:
            return file.read(min(most_bytes, path.stat().st_size or most_bytes) + 1)
    except OSError as error:
        raise ComputerError(f"{path}: {error.strerror or 'cannot be read'}") from error
