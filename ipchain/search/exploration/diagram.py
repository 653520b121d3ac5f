"""Draw a story (a sequence of steps that the model checker found) as a message sequence diagram.

The steps are replayed into a `Recording`, like the one that the offices of a run report to.
"""

from collections.abc import Iterable, Iterator, Sequence
from itertools import groupby

from ipchain.consensus.core import Message
from ipchain.diagram.fields import MessageFormatter
from ipchain.diagram.model import Diagram, diagram_sentence
from ipchain.diagram.recording import Recording, unwrap_message
from ipchain.diagram.rows import build_diagram
from ipchain.diagram.selection import select_all_steps
from ipchain.names import OfficeId
from ipchain.search.exploration.global_state import HEALED, LOST, SPLIT, NextSteps, Step
from ipchain.search.exploration.transitions import CRASH, FILE, READ, START, TIMEOUT
from ipchain.trace import LeaderChosen, OfficeStarted, OfficeStopped, VoteCast


def build_story_diagram(
    next_steps: NextSteps, offices: Sequence[OfficeId], story: Iterable[Step], broken: str = ""
) -> Diagram:
    """Build the diagram of all steps of a story. `broken` is the violation in its last step, if there is one."""
    transitions = next_steps.transitions
    recording = Recording()
    sent_messages: dict[int, Message] = {}
    started_offices: set[OfficeId] = set()

    state = next_steps.first
    for now, step in enumerate(story):
        next_state, transition = next_steps.after(state, step)
        if step.letter >= 0 and step.given != SPLIT:
            sender = offices[transitions.messages[step.letter].sender]
            receiver = offices[step.office]
            if step.given == LOST or not transitions.office_states[state.office_states[step.office]].is_up:
                recording.record_loss(sender, receiver, sent_messages[step.letter])
            else:
                recording.reads(now, sender, receiver, sent_messages[step.letter])
        else:
            _record_input(recording, offices, now, step)

        if transition is not None:
            office = offices[step.office]
            old_state_number = state.office_states[step.office]
            old_height = len(transitions.office_states[old_state_number].ledger)
            if step.given == START and office in started_offices:
                recording.observe(now, OfficeStarted(office, old_height, "", again=True))
            started_offices.add(office)

            for event in transitions.events(old_state_number, step.given):
                if type(event) is LeaderChosen or (type(event) is VoteCast and transition.broken):
                    recording.observe(now, event)
                elif type(event) is VoteCast:
                    recording.changes(office)

            ledger = transitions.office_states[transition.office_state].ledger
            for height, batch in enumerate(ledger[old_height:], old_height + 1):
                sentence = diagram_sentence(
                    "commits", office=office, height=height, batch=MessageFormatter(()).digest(batch)
                )
                recording.observe(now, sentence, office)
            if broken and transition.broken:
                recording.observe(now, diagram_sentence("halts", office=office, why=transition.broken), office)

            # A message that is already in flight is not sent twice.
            new_ids = [
                number for number in transition.messages if number not in state.messages or number == step.letter
            ]
            for message, message_ids in groupby(new_ids, key=lambda number: transitions.messages[number].message):
                copies = dict.fromkeys(message_ids, message)
                sent_messages |= copies
                receivers = [offices[transitions.messages[number].receiver] for number in copies]
                recording.sends(now, office, message, receivers, [now] * len(copies))
        state = next_state

    if not recording.entries:
        recording.observe(0, diagram_sentence("all-start"))
    return build_diagram(
        recording,
        select_all_steps(recording.entries, is_broken=bool(broken)),
        offices,
        "",
        diagram_sentence("title-story"),
        has_clock=False,
    )


def format_story_diagram(next_steps: NextSteps, offices: Sequence[OfficeId], story: Iterable[Step]) -> Iterator[str]:
    """Format the lanes and rows of a story's diagram as lines of text."""
    return (line for line, _ in build_story_diagram(next_steps, offices, story).table())


def format_message(message: Message) -> str:
    """Format the type of a message with its fields, as a diagram shows it."""
    return MessageFormatter(()).message(unwrap_message(message))


def _record_input(recording: Recording, offices: Sequence[OfficeId], now: int, step: Step) -> None:
    """Record a step that neither delivers nor loses a message."""
    if step.given == SPLIT:
        group = tuple(office for index, office in enumerate(offices) if step.letter >> index & 1)
        recording.observe(now, diagram_sentence("cut-off", offices=group))
        return
    if step.given == HEALED:
        recording.observe(now, diagram_sentence("mended"))
        return
    office = offices[step.office]
    recording.begins(now, office)
    if step.given == CRASH:
        recording.observe(now, OfficeStopped(office, 0))
    elif step.given == TIMEOUT:
        recording.observe(now, diagram_sentence("timer", office=office), office)
    elif step.given <= READ:
        recording.observe(now, diagram_sentence("asked", office=office, blocks=READ - step.given), office)
    elif step.given <= FILE:
        recording.observe(now, diagram_sentence("filed", office=office, number=FILE - step.given + 1), office)
