"""Save a story (a sequence of steps that the model checker found) to a file, and replay it on later code.

A message is identified by sender, receiver and digest. If the code does not send it any more, the replay stops
and names the step.
"""

from collections.abc import Callable
from hashlib import sha256
from pathlib import Path
from typing import Final

import msgspec
from msgspec.structs import replace

from ipchain.errors import UsageError
from ipchain.foundation.encoding import encode
from ipchain.foundation.plugins.plugin import Plugin
from ipchain.foundation.text_files import decode_text
from ipchain.foundation.user_files import Output, recognise, write_files
from ipchain.tools.search.exploration.explore import Exploration, build_exploration
from ipchain.tools.search.exploration.global_state import LOST, SPLIT, ExplorationLimits, ExplorationStep
from ipchain.tools.search.exploration.search import StepNotEnabled
from ipchain.tools.search.exploration.transitions import MessageInFlight


class SavedStep(msgspec.Struct, frozen=True, omit_defaults=True):
    """One step. `given` is the input, `letter` the message that arrives or is lost, `group` the offices cut off."""

    office: int
    given: int
    letter: str = ""
    group: int = 0


class SavedStory(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """A story with its model, number of offices and limits. `breaks` is the violation that it leads to."""

    model: str
    offices: int
    allowed: ExplorationLimits
    breaks: str
    steps: tuple[SavedStep, ...]


ARRIVES: Final = 0
"""Saved in place of a message's number, which differs from search to search."""


def describe_story_file(path: Path) -> Output:
    """Describe the file in which a story is saved."""
    return Output(path, "another file with --save FILE", recognise(r'\A\{\s*"model":[^{}]*"allowed":'))


def save_story(
    path: Path,
    explored: Exploration,
    allowed: ExplorationLimits,
    breaks: str,
    story: tuple[ExplorationStep, ...],
    *,
    force: bool = False,
) -> None:
    """Write a story that was found in this exploration. Raises UsageError and ComputerError."""
    steps = tuple(_to_saved_step(explored, step) for step in story)
    saved = SavedStory(explored.model, len(explored.offices), allowed, breaks, steps)
    content = msgspec.json.format(msgspec.json.encode(saved), indent=1) + b"\n"
    write_files({describe_story_file(path): content}, force=force)


def replay_story(
    path: Path, plugin_of: Callable[[str], Plugin | None] = lambda _model: None
) -> tuple[Exploration, tuple[ExplorationStep, ...], str]:
    """Replay a saved story, and return it with its violation, which is empty if there is none.

    Raises UsageError for a file that is not a saved story, and StepNotEnabled if a step is no longer possible.
    """
    try:
        saved = msgspec.json.decode(decode_text(path.read_bytes()), type=SavedStory)
        explored = build_exploration(saved.model, saved.offices, saved.allowed, plugin_of(saved.model))
    except (msgspec.DecodeError, KeyError, UnicodeDecodeError) as error:
        raise UsageError(f"{path} is not a schedule that 'ipchain explore --save' wrote: {error}") from error
    if not saved.steps:
        raise UsageError(f"{path} has no steps, so there is nothing to replay")

    next_steps = explored.next_steps
    state = next_steps.initial_state
    story = []
    for index, saved_step in enumerate(saved.steps):
        matches = (
            step
            for step in next_steps.iter_enabled_steps(state)
            if _is_same_step(_to_saved_step(explored, step), saved_step)
        )
        step = next(matches, None)
        if step is None:
            raise StepNotEnabled(index)
        story.append(step)
        state, transition = next_steps.apply_step(state, step)
        if transition is not None and transition.violation:
            break
    return explored, tuple(story), explored.search.replay(story)


def _to_saved_step(explored: Exploration, step: ExplorationStep) -> SavedStep:
    if step.input_code == SPLIT:
        return SavedStep(step.office, SPLIT, group=step.message_id)
    if step.message_id < 0:
        return SavedStep(step.office, step.input_code)
    message_name = _identify_message(explored.next_steps.transitions.messages[step.message_id])
    return SavedStep(step.office, LOST if step.input_code == LOST else ARRIVES, message_name)


def _is_same_step(step: SavedStep, other: SavedStep) -> bool:
    """Compare two steps without the names of their messages, which may change. The digest covers a message's tag."""
    route_and_digest, other_route_and_digest = (saved.letter.split()[::2] for saved in (step, other))
    return route_and_digest == other_route_and_digest and replace(step, letter="") == replace(other, letter="")


def _identify_message(in_flight: MessageInFlight) -> str:
    digest = sha256(encode(in_flight.message)).hexdigest()[:16]
    return f"{in_flight.sender}>{in_flight.receiver} {type(in_flight.message).__name__} {digest}"
