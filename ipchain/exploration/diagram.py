"""A story (a sequence of steps) as a space-time diagram in text: one line per step, one column per office.

    AB      AC      AA
    |       |       *       timer rings; says RequestVote(term=1)
    *<--------------o       hears RequestVote(term=1); says RequestVoteReply(granted=True)

`*` marks the office that takes the step, an arrow starts at the sender, and an office that is down has no line.
"""

from collections.abc import Iterable, Iterator, Sequence
from typing import Final

from msgspec import Struct

from ipchain.consensus.core import Message
from ipchain.exploration.global_state import LOST, MENDED, SPLIT, NextSteps, Step
from ipchain.exploration.transitions import CRASH, FILE, READ, RING, START, Transitions
from ipchain.names import OfficeId

_WIDTH: Final = 8
_SHORT: Final = 24
"""Longer fields of a message are left out: digests, signatures, times."""


def diagram(next_steps: NextSteps, offices: Sequence[OfficeId], story: Iterable[Step]) -> Iterator[str]:
    """The lines of the diagram."""
    yield "".join(office.ljust(_WIDTH) for office in offices).rstrip()
    world = next_steps.first
    for step in story:
        after, transition = next_steps.after(world, step)
        messages = () if transition is None else transition.messages
        is_up = [next_steps.transitions.office_states[one].is_up for one in after.office_states]
        told = _happens(next_steps.transitions, offices, step) + _says(next_steps.transitions, messages)
        yield f"{_columns(next_steps.transitions, is_up, step)}{told}"
        world = after


def _columns(transitions: Transitions, is_up: Sequence[bool], step: Step) -> str:
    marks = [list(("|" if up else " ").ljust(_WIDTH)) for up in is_up]
    row = [mark for column in marks for mark in column]
    if step.office >= 0:
        place = step.office * _WIDTH
        if step.letter >= 0:
            sender = transitions.messages[step.letter].sender * _WIDTH
            low, high = sorted((place, sender))
            row[low + 1 : high] = "-" * (high - low - 1)
            row[sender] = "o"
            row[place + (1 if sender > place else -1)] = "<" if sender > place else ">"
        row[place] = {CRASH: "X", LOST: "x"}.get(step.given, "*")
    return "".join(row)


def _happens(transitions: Transitions, offices: Sequence[OfficeId], step: Step) -> str:
    match step.given:
        case _ if step.given == START:
            return "starts"
        case _ if step.given == CRASH:
            return "crashes"
        case _ if step.given == RING:
            return "timer rings"
        case _ if step.given == LOST:
            return f"{in_brief(transitions.messages[step.letter].message)} is lost"
        case _ if step.given == SPLIT:
            group = [office for place, office in enumerate(offices) if step.letter >> place & 1]
            return f"{' '.join(group)} and the others are cut off from each other"
        case _ if step.given == MENDED:
            return "the lines are whole again"
        case _ if step.given <= READ:
            return f"is asked for the latest; the longest ledger has {READ - step.given} blocks"
        case _ if step.given >= 0:
            return f"hears {in_brief(transitions.messages[step.letter].message)}"
        case _:
            return f"entry {FILE - step.given + 1} is filed"


def _says(transitions: Transitions, messages: Iterable[int]) -> str:
    said = list(dict.fromkeys(in_brief(transitions.messages[letter].message) for letter in messages))
    return f"; says {', '.join(said)}" if said else ""


def in_brief(message: Message) -> str:
    """The type of a message with its short fields: terms, views, heights, flags."""
    short = []
    for name in message.__struct_fields__:
        value = getattr(message, name)
        if isinstance(value, Struct | bytes | tuple) or value is None or len(str(value)) > _SHORT:
            continue
        short.append(f"{name}={value}")
    return f"{type(message).__name__}({', '.join(short)})"
