"""A story (a sequence of steps) as a message diagram. Its offices report to a recording, as those of a run do."""

from collections.abc import Iterable, Iterator, Sequence
from itertools import groupby

from ipchain.consensus.core import Message
from ipchain.diagram.fields import Writer
from ipchain.diagram.model import Diagram, diagram_sentence
from ipchain.diagram.recording import Recording, body_of
from ipchain.diagram.rows import diagram_of
from ipchain.diagram.selection import whole_story
from ipchain.names import OfficeId
from ipchain.search.exploration.global_state import LOST, MENDED, SPLIT, NextSteps, Step
from ipchain.search.exploration.transitions import CRASH, FILE, READ, RING, START
from ipchain.trace import LeaderChosen, OfficeStarted, OfficeStopped, VoteCast


def story_diagram(
    next_steps: NextSteps, offices: Sequence[OfficeId], story: Iterable[Step], broken: str = ""
) -> Diagram:
    """The diagram of all its steps. `broken` is the violation in its last step, if there is one."""
    transitions, recording, world = next_steps.transitions, Recording(), next_steps.first
    sent: dict[int, Message] = {}
    started: set[OfficeId] = set()
    for now, step in enumerate(story):
        after, transition = next_steps.after(world, step)
        if step.letter >= 0 and step.given != SPLIT:
            sender, me = offices[transitions.messages[step.letter].sender], offices[step.office]
            if step.given == LOST or not transitions.office_states[world.office_states[step.office]].is_up:
                recording.loses(sender, me, sent[step.letter])
            else:
                recording.reads(now, sender, me, sent[step.letter])
        else:
            _record_input(recording, offices, now, step)
        if transition is not None:
            me, before = offices[step.office], world.office_states[step.office]
            had = len(transitions.office_states[before].ledger)
            if step.given == START and me in started:
                recording.observe(now, OfficeStarted(me, had, "", again=True))
            started.add(me)
            for event in transitions.events(before, step.given):
                if type(event) is LeaderChosen or (type(event) is VoteCast and transition.broken):
                    recording.observe(now, event)
                elif type(event) is VoteCast:
                    recording.changes(me)
            ledger = transitions.office_states[transition.office_state].ledger
            for height, batch in enumerate(ledger[had:], had + 1):
                recording.observe(
                    now, diagram_sentence("commits", office=me, height=height, batch=Writer(()).digest(batch)), me
                )
            if broken and transition.broken:
                recording.observe(now, diagram_sentence("halts", office=me, why=transition.broken), me)
            # A message that is under way already is not sent twice.
            new = [letter for letter in transition.messages if letter not in world.messages or letter == step.letter]
            for message, alike in groupby(new, key=lambda letter: transitions.messages[letter].message):
                letters = dict.fromkeys(alike, message)
                sent |= letters
                receivers = [offices[transitions.messages[letter].receiver] for letter in letters]
                recording.sends(now, me, message, receivers, [now] * len(letters))
        world = after
    if not recording.entries:
        recording.observe(0, diagram_sentence("all-start"))
    return diagram_of(
        recording,
        whole_story(recording.entries, is_broken=bool(broken)),
        offices,
        "",
        diagram_sentence("title-story"),
        has_clock=False,
    )


def diagram(next_steps: NextSteps, offices: Sequence[OfficeId], story: Iterable[Step]) -> Iterator[str]:
    """The lanes and rows of the diagram, as lines."""
    return (line for line, _ in story_diagram(next_steps, offices, story).table())


def in_brief(message: Message) -> str:
    """The type of a message with its fields, as a diagram writes it."""
    return Writer(()).message(body_of(message))


def _record_input(recording: Recording, offices: Sequence[OfficeId], now: int, step: Step) -> None:
    """A step without a message."""
    if step.given == SPLIT:
        group = tuple(office for place, office in enumerate(offices) if step.letter >> place & 1)
        recording.observe(now, diagram_sentence("cut-off", offices=group))
        return
    if step.given == MENDED:
        recording.observe(now, diagram_sentence("mended"))
        return
    me = offices[step.office]
    recording.begins(now, me)
    if step.given == CRASH:
        recording.observe(now, OfficeStopped(me, 0))
    elif step.given == RING:
        recording.observe(now, diagram_sentence("timer", office=me), me)
    elif step.given <= READ:
        recording.observe(now, diagram_sentence("asked", office=me, blocks=READ - step.given), me)
    elif step.given <= FILE:
        recording.observe(now, diagram_sentence("filed", office=me, number=FILE - step.given + 1), me)
