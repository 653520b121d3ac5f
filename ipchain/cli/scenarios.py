"""`ipchain scenarios copy`: copy a shipped scenario for editing, with the schema that editors read."""

import json
import os
import re
import shlex
from collections.abc import Mapping
from pathlib import Path
from typing import Annotated, Final

from cyclopts import App, Parameter

from ipchain.cli.exit_codes import Exit
from ipchain.cli.options import Force
from ipchain.errors import ComputerError, UsageError
from ipchain.scenario.describing.json_schema import SCHEMA_ID, build_scenario_schema
from ipchain.scenario.files import NEEDS_SUFFIX, list_shipped_cases, list_shipped_needs, list_shipped_scenarios
from ipchain.scenario.loader import load
from ipchain.scenario.needs import reading
from ipchain.sentences.visible_text import escape_controls
from ipchain.suggestions import did_you_mean

SCHEMA_FILE: Final = "ipchain.schema.json"

_NEEDS_SCHEMA_FILE: Final = "ipchain.needs.schema.json"
_SCHEMA_IDS: Final = {SCHEMA_FILE: SCHEMA_ID, _NEEDS_SCHEMA_FILE: reading.SCHEMA_ID}
_HOW_TO_COPY: Final = re.compile(rb"\A# To change this scenario: .*\n")


def read_example(name: str) -> tuple[str, bytes]:
    """Return the file name and content of a shipped scenario, case or needs file.

    The name may be given with or without its group. Raises UsageError if it is unknown.
    """
    examples = (*list_shipped_scenarios(with_large=True), *list_shipped_cases(), *list_shipped_needs())
    matches = {full_name: file for full_name, file in examples if name in (full_name, full_name.rpartition("/")[2])}
    if not matches:
        names = [full_name.rpartition("/")[2] for full_name, _ in list_shipped_scenarios(with_large=True)]
        known_names = (full_name.rpartition("/")[2] for full_name, _ in examples)
        hint = did_you_mean(name.rpartition("/")[2], known_names) or f"there are: {', '.join(names)}"
        raise UsageError(f"there is no shipped scenario '{name}'; {hint}")
    file = next(iter(matches.values()))
    return file.name, file.read_bytes()


def build_files_with_schema(target: Path, scenario: bytes, *, is_needs: bool = False) -> dict[Path, bytes]:
    """Return the files to write: the scenario or needs file, whose first line names its schema, and that schema."""
    if is_needs:
        schema_name, schema = _NEEDS_SCHEMA_FILE, reading.build_needs_schema()
    else:
        schema_name, schema = SCHEMA_FILE, build_scenario_schema()

    schema_comment = f"# yaml-language-server: $schema=./{schema_name}\n".encode()
    schema_text = json.dumps(schema, ensure_ascii=False, indent=1) + "\n"
    return {
        target: schema_comment + _HOW_TO_COPY.sub(b"", scenario),
        target.with_name(schema_name): schema_text.encode(),
    }


def _is_our_schema(path: Path) -> bool:
    """Return whether an earlier copy wrote this schema. A folder's scenarios share it, so it may be overwritten."""
    try:
        return (
            path.name in _SCHEMA_IDS
            and path.is_file()
            and f'"$id": "{_SCHEMA_IDS[path.name]}"'.encode() in path.read_bytes()
        )
    except OSError:
        return False


def check_absent(target: Path) -> None:
    """Raise UsageError if the file exists."""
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
    file_name, content = read_example(name)
    is_file = where.suffix in {".yaml", ".yml"} and not where.is_dir()
    target = where if is_file else where / file_name

    input_files: dict[Path, bytes] = {}
    if b"\nholdings:" in content:
        input_files = {target.parent / input_name: input_bytes for input_name, input_bytes in load(name).beside}
    is_needs = file_name.endswith(NEEDS_SUFFIX)
    write_files(build_files_with_schema(target, content, is_needs=is_needs) | input_files, force=force)
    verb = "advise" if is_needs else "run"
    print(escape_controls(f"{target} is yours to change. Run it: ipchain {verb} {shlex.quote(str(target))}"))
    return Exit.SUCCESS
