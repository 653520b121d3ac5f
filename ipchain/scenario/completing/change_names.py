"""What an answer calls a change to its story: `without the cut line`, `with dating by receipt`."""

import re
from collections import Counter
from collections.abc import Callable, Iterator, Sequence
from functools import partial
from typing import Final, TypeVar

from ipchain.names import OfficeId
from ipchain.scenario.changes import Change, is_awaited
from ipchain.scenario.completing.captions import purpose_of
from ipchain.scenario.completing.run_names import RunNames
from ipchain.scenario.model import Scenario
from ipchain.scenario.reading.figures import term_text
from ipchain.scenario.sections.faults import Broker, Fault, KeyFault, Partition, RelayFault, TargetRole
from ipchain.scenario.sections.steps import Jump, Propose, Recognise, Step, Vote
from ipchain.sentences.clauses import format_date, join_with_and
from ipchain.sentences.sentence import Section, Sentence

Event = TypeVar("Event", Step, Fault)

_say: Final = Section("but-for")
_EQUAL_VOTES: Final = re.compile(r"\{model: *one-office-one-vote, *quota: *([^,{}]+)\}")


def change_name(change: Change, story: Scenario, names: RunNames) -> Sentence:
    """`story` is the unchanged one, with its random faults drawn."""
    if change.kind == "central":
        return _say("central", office=names.office(change.value))
    if change.kind == "setting":
        return _of_setting(change)
    what = join_with_and(row_name(name, story, names) for name in change.names)
    step = next((one for one in story.steps if one.id == change.names[0]), None)
    if change.kind == "key":
        if (change.key, change.value) == ("received_on", ""):
            return _say("without-receipt", what=what)
        if change.key == "at_office" and step is not None and step.right:
            return _say("at-office", what=what, office=names.office(change.value))
        return _say("with-key" if change.value else "without-key", what=what, key=change.key, value=change.value)
    if change.names[1:]:
        return _say("without-all", what=what, count=len(change.names))
    late = [one.office for one in story.steps if one.verb == "upgrade"]  # an office is late only by such a step
    if step is not None and step.verb == "upgrade" and late.count(step.office) == 1:
        return _say("in-time", office=names.office(step.office))
    if step is not None and is_awaited(step, story):
        return _say(f"at-once-{step.verb}", office=names.office(step.office), right=names.right(step.right))
    return _say("without", what=what)


def row_name(name: str, story: Scenario, names: RunNames) -> Sentence:
    """A step, a fault or a load as a noun that tells it from the others."""
    return row_names(story, names)(name)


def row_names(story: Scenario, names: RunNames) -> Callable[[str], Sentence]:
    """`row_name` for many rows of one story."""
    nouns = dict(_distinct(story.faults, partial(_of_fault, names=names), names))
    nouns.update(_distinct(story.steps, partial(_of_step, story=story, names=names), names))

    def noun(name: str) -> Sentence:
        if name in nouns:
            return nouns[name]
        if any(one.id == name for one in story.load):
            return _say("named", what=_say("load"), name=name) if story.load[1:] else _say("load")
        return _say("random-faults", name=name)

    return noun


def _of_setting(change: Change) -> Sentence:
    key = f"{change.key.removesuffix('.model').replace('.', '-')}-{change.value}"
    if change.key == "governance" and (equal := _EQUAL_VOTES.fullmatch(change.value)):
        return _say("equal-votes-with-quota", quota=equal[1].strip())
    if change.key == "governance.quota":
        return _say("quota", quota=change.value)
    return _say(f"set-{key}") if f"set-{key}" in _say else _say("setting", key=change.key, value=change.value)


def _distinct(
    every: Sequence[Event], noun: Callable[[Event], Sentence], names: RunNames
) -> Iterator[tuple[str, Sentence]]:
    """Each id with its noun; with its office, or else its id, if another has the same words."""
    nouns = [(noun(event), OfficeId(getattr(event, "office", ""))) for event in every]
    alike, alike_at = Counter(what for what, _ in nouns), Counter(nouns)
    for event, (what, office) in zip(every, nouns, strict=True):
        if alike[what] == 1:
            yield event.id, what
        elif office and alike_at[what, office] == 1:
            yield event.id, _say("at", what=what, office=names.office(office))
        else:
            yield event.id, _say("named", what=what, name=event.id)


def _of_step(step: Step, story: Scenario, names: RunNames) -> Sentence:
    act = step.act
    if isinstance(act, Recognise) and act.entry_of:
        return _say("recognition", office=names.office(act.at_office), act=names.act(step))
    if isinstance(act, Vote):
        motion = next(one.act for one in story.steps if one.id == act.proposal)
        assert isinstance(motion, Propose), motion
        return _say("vote", purpose=names.written(partial(purpose_of, motion.content)))
    if isinstance(act, Propose):
        return _say("motion", purpose=names.written(partial(purpose_of, act.content)))
    if isinstance(act, Jump):
        return _say("wait-until", day=format_date(act.to)) if act.to else _say("wait", term=term_text(act.by))
    if step.verb == "pay":
        return _say("payment", act=names.act(step))
    if f"step-{step.verb}" in _say:
        return _say(f"step-{step.verb}", office=names.office(step.office), right=names.right(step.right))
    return _say("forged", act=names.act(step)) if step.by_thief else names.act(step)


def _of_fault(fault: Fault, names: RunNames) -> Sentence:
    what, kind = fault.what, str(fault.kind)
    match what:
        case KeyFault():
            return _say(f"fault-key-{what.event}", office=names.office(what.office))
        case RelayFault():
            return _say(f"fault-relay-{what.how}")
        case Broker():
            return _say(f"fault-broker-{what.state}")
        case Partition() if what.unheard is not None:
            kind = "lose"
        case _:
            pass
    if f"fault-{kind}-of" in _say and isinstance(fault.target, tuple):
        return _say(f"fault-{kind}-of", offices=names.offices(fault.target))
    if f"fault-{kind}-of" in _say and fault.target == TargetRole("leader"):
        return _say(f"fault-{kind}-of", offices=_say("leader"))
    return _say(f"fault-{kind}")
