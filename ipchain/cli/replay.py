"""`ipchain replay`: replays an office's recording and compares its effects."""

from pathlib import Path
from typing import Annotated

from cyclopts import Parameter

from ipchain.cli.exit_codes import Exit
from ipchain.cli.options import flag
from ipchain.errors import NothingToRun, UsageError
from ipchain.node.recording import SUFFIX
from ipchain.node.replay import Difference, replay
from ipchain.sentences.visible_text import escape_controls
from ipchain.version import code_sha256


def replay_lives(
    place: Annotated[Path, Parameter(help="A recording, or the folder that was given to 'ipchain node --record'.")],
    /,
    *,
    model: Annotated[str, flag("--model", help="Give the inputs to your variant of its protocol: my.py:Class.")] = "",
) -> Exit:
    """Replay the recorded inputs of an office, and compare every effect."""
    if not place.exists():
        raise UsageError(f"there is no {place}; give 'ipchain node' the option --record FOLDER")
    paths = sorted(place.glob(f"*{SUFFIX}")) if place.is_dir() else [place]
    if not paths:
        raise NothingToRun(f"no recording of an office in {place}; give 'ipchain node' the option --record FOLDER")
    code = Exit.HELD
    for path in paths:
        played = replay(path, model)
        if played.difference is None:
            print(
                escape_controls(f"{path.name}: {played.inputs:,} inputs, {played.effects:,} effects, all as recorded")
            )
            if played.left or not played.inputs:
                code = code or Exit.NOT_TESTED
                print(escape_controls(f"  NOT TESTED  {_untested(played.left)}"))
        else:
            code = Exit.NOT_HELD
            for line in _told(played.difference, path.name):
                print(escape_controls(line))
            if not played.opening.code_sha256 and not model:
                raise UsageError(
                    f"{path} was made by an earlier version, whose protocol code acts otherwise at this input; "
                    "replay it with that version (the first release is commit e59e4f6)"
                )
            if played.opening.code_sha256 != code_sha256():
                print("  The code of ipchain has changed since this recording was made.")
    return code


def _untested(left: int) -> str:
    if left:
        return f"the last {left:,} bytes are no whole input: the office ended while it wrote them, or they are damaged"
    return "this recording has no inputs"


def _told(found: Difference, name: str) -> tuple[str, ...]:
    now = found.effects[found.place - 1] if found.place <= len(found.effects) else "nothing"
    where = f"input {found.number:,}, {found.at:,} us"
    return (
        f"{name}: differs at {where}: effect {found.place} of {found.recorded} recorded and {len(found.effects)} now",
        f"  input: {found.input}",
        f"  now:   {now}",
    )
