"""`ipchain scenarios copy`: copy a shipped scenario for editing."""

import os
from collections.abc import Mapping
from difflib import get_close_matches
from pathlib import Path
from typing import Annotated

from cyclopts import App, Parameter

from ipchain.cli.exit_codes import Exit
from ipchain.cli.options import Force
from ipchain.errors import ComputerError, UsageError
from ipchain.report.visible_text import visible_text
from ipchain.scenario.files import SUFFIX, shipped_scenarios


def example(name: str) -> tuple[str, bytes]:
    """The file name and the bytes of a shipped scenario, named with or without its group. Raises UsageError."""
    found = {where: file for where, file in shipped_scenarios() if name in (where, where.rpartition("/")[2])}
    if not found:
        names = [where.rpartition("/")[2] for where, _ in shipped_scenarios()]
        near = get_close_matches(name, names, n=1)
        hint = f"did you mean '{near[0]}'?" if near else f"there are: {', '.join(names)}"
        raise UsageError(f"there is no shipped scenario '{name}'; {hint}")
    where, file = next(iter(found.items()))
    return where.rpartition("/")[2] + SUFFIX, file.read_bytes()


def check_absent(target: Path) -> None:
    """Raises UsageError if the file exists."""
    if os.path.lexists(target):
        raise UsageError(f"{target} is already there; choose another folder, or --force to replace it")


def write_files(files: Mapping[Path, bytes], *, force: bool) -> None:
    """Write the files; existing ones are replaced only with `force`. Raises UsageError or ComputerError."""
    if not force:
        for target in files:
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
    """Copy a shipped scenario into a folder or to a file, byte for byte."""
    file, content = example(name)
    target = where if where.suffix in {".yaml", ".yml"} and not where.is_dir() else where / file
    write_files({target: content}, force=force)
    print(visible_text(f"{target} is yours to change. Run it: ipchain run {target}"))
    return Exit.HELD
