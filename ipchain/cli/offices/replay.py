"""`ipchain replay`: replays an office's recording and compares its effects."""

from pathlib import Path
from typing import Annotated

from cyclopts import Parameter

from ipchain.cli.exit_codes import Exit
from ipchain.cli.options import flag
from ipchain.errors import NothingToRun, UsageError
from ipchain.foundation.folder_search import list_files
from ipchain.node.recording import SUFFIX
from ipchain.node.replay import ReplayDifference, replay
from ipchain.sentences.visible_text import escape_controls
from ipchain.version import code_sha256


def replay_lives(
    place: Annotated[Path, Parameter(help="A recording, or the folder that was given to 'ipchain node --record'.")],
    /,
    *,
    model: Annotated[str, flag("--model", help="Replay the inputs on your variant of its protocol: my.py:Class.")] = "",
) -> Exit:
    """Replay the recorded inputs of an office, and compare every effect."""
    if not place.exists():
        raise UsageError(f"there is no {place}; give 'ipchain node' the option --record FOLDER")
    paths = list_files(place, SUFFIX) if place.is_dir() else [place]
    if not paths:
        raise NothingToRun(f"no recording of an office in {place}; give 'ipchain node' the option --record FOLDER")
    exit_code = Exit.SUCCESS
    for path in paths:
        result = replay(path, model)
        if result.difference is None:
            summary = f"{path.name}: {result.input_count:,} inputs, {result.effect_count:,} effects, all as recorded"
            print(escape_controls(summary))
            if result.trailing_bytes or not result.input_count:
                exit_code = exit_code or Exit.NOT_TESTED
                print(escape_controls(f"  NOT TESTED  {_explain_untested(result.trailing_bytes)}"))
        else:
            exit_code = Exit.FAILURE
            for line in _describe_difference(result.difference, path.name):
                print(escape_controls(line))
            if not result.header.code_sha256 and not model:
                raise UsageError(
                    f"{path} was made by an earlier version, whose protocol code acts otherwise at this input; "
                    "replay it with that version (the first release is commit e59e4f6)"
                )
            if result.header.code_sha256 != code_sha256():
                print("  The code of ipchain has changed since this recording was made.")
    return exit_code


def _explain_untested(trailing_bytes: int) -> str:
    if trailing_bytes:
        return (
            f"the last {trailing_bytes:,} bytes are no whole input: "
            "the office ended while it wrote them, or they are damaged"
        )
    return "this recording has no inputs"


def _describe_difference(difference: ReplayDifference, file_name: str) -> tuple[str, ...]:
    """Describe the first effect in which the replay differs from the recording."""
    position = difference.effect_position  # counted from 1
    effects = difference.replayed_effects
    new_effect = effects[position - 1] if position <= len(effects) else "nothing"
    location = f"input {difference.input_number:,}, {difference.at:,} us"
    counts = f"{difference.recorded_effect_count} recorded and {len(effects)} now"
    return (
        f"{file_name}: differs at {location}: effect {position} of {counts}",
        f"  input: {difference.input}",
        f"  now:   {new_effect}",
    )
