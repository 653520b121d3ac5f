"""`ipchain scenarios copy`: copy a shipped scenario for editing, with the schema that editors read."""

import json
import os
import re
import shlex
from collections.abc import Mapping
from difflib import get_close_matches
from pathlib import Path
from typing import Annotated, Final

from cyclopts import App, Parameter

from ipchain.cli.exit_codes import Exit
from ipchain.cli.options import Force
from ipchain.errors import ComputerError, UsageError
from ipchain.scenario.describing.json_schema import SCHEMA_ID, scenario_schema
from ipchain.scenario.files import NEEDS_SUFFIX, shipped_cases, shipped_needs, shipped_scenarios
from ipchain.scenario.loader import load
from ipchain.scenario.needs import reading
from ipchain.sentences.visible_text import escape_controls

SCHEMA_FILE: Final = "ipchain.schema.json"

_NEEDS_SCHEMA_FILE: Final = "ipchain.needs.schema.json"
_SCHEMA_IDS: Final = {SCHEMA_FILE: SCHEMA_ID, _NEEDS_SCHEMA_FILE: reading.SCHEMA_ID}
_HOW_TO_COPY: Final = re.compile(rb"\A# To change this scenario: .*\n")


def example(name: str) -> tuple[str, bytes]:
    """The file name and the bytes of a shipped scenario or case, with or without its group. Raises UsageError."""
    every = (*shipped_scenarios(with_large=True), *shipped_cases(), *shipped_needs())
    found = {where: file for where, file in every if name in (where, where.rpartition("/")[2])}
    if not found:
        names = [where.rpartition("/")[2] for where, _ in shipped_scenarios(with_large=True)]
        near = get_close_matches(name, names, n=1)
        hint = f"did you mean '{near[0]}'?" if near else f"there are: {', '.join(names)}"
        raise UsageError(f"there is no shipped scenario '{name}'; {hint}")
    file = next(iter(found.values()))
    return file.name, file.read_bytes()


def with_schema(target: Path, scenario: bytes, *, is_needs: bool = False) -> dict[Path, bytes]:
    """The scenario or needs file, whose first line names the schema, and the schema beside it."""
    name, made = (_NEEDS_SCHEMA_FILE, reading.needs_schema()) if is_needs else (SCHEMA_FILE, scenario_schema())
    names_schema = f"# yaml-language-server: $schema=./{name}\n".encode()
    schema = json.dumps(made, ensure_ascii=False, indent=1) + "\n"
    return {target: names_schema + _HOW_TO_COPY.sub(b"", scenario), target.with_name(name): schema.encode()}


def _is_our_schema(path: Path) -> bool:
    """True for a schema that an earlier copy left: all scenarios of a folder share it, and each copy renews it."""
    try:
        return (
            path.name in _SCHEMA_IDS
            and path.is_file()
            and f'"$id": "{_SCHEMA_IDS[path.name]}"'.encode() in path.read_bytes()
        )
    except OSError:
        return False


def check_absent(target: Path) -> None:
    """Raises UsageError if the file exists."""
    if os.path.lexists(target):
        raise UsageError(f"{target} is already there; choose another folder, or --force to replace it")


def write_files(files: Mapping[Path, bytes], *, force: bool) -> None:
    """Write the files; existing ones are replaced only with `force`. Raises UsageError or ComputerError."""
    if not force:
        for target in files:
            if not _is_our_schema(target):
                check_absent(target)
    for target, content in files.items():
        try:
            target.parent.mkdir(parents=True, exist_ok=True)
            # A link is not followed: the file that is written is the file that was named.
            if target.is_symlink():
                target.unlink()
            target.write_bytes(content)
        except OSError as error:
            raise ComputerError(f"cannot write {target}: {error.strerror}") from error


scenarios = App(
    name="scenarios",
    help="Copy a shipped scenario to change it.",
    help_epilogue="Exit codes: 0 done, 2 wrong usage, 4 disk or memory problem.",
)


@scenarios.command
def copy(
    name: Annotated[str, Parameter(help="A name of 'ipchain list examples'.")],
    where: Annotated[Path, Parameter(help="A folder to put it in, or the file to write (.yaml).")] = Path(),
    /,
    *,
    force: Force = False,
) -> Exit:
    """Copy a shipped scenario into a folder or to a file, with the schema for editors beside it."""
    file, content = example(name)
    target = where if where.suffix in {".yaml", ".yml"} and not where.is_dir() else where / file
    beside = {target.parent / named: raw for named, raw in load(name).beside} if b"\nholdings:" in content else {}
    is_needs = file.endswith(NEEDS_SUFFIX)
    write_files(with_schema(target, content, is_needs=is_needs) | beside, force=force)
    verb = "advise" if is_needs else "run"
    print(escape_controls(f"{target} is yours to change. Run it: ipchain {verb} {shlex.quote(str(target))}"))
    return Exit.HELD
