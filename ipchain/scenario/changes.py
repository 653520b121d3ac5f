"""One change to a story, as `but_for` writes it.

    cut    first-sale    cut+crash       without these faults or steps
    sale.received_on                     without this key of a step or fault
    licence.at_office=EM                 with this value of it
    dated_by=receipt                     with a setting, as `--set` takes it
    central=JP                           with a central database at this office

A change is made to the loaded scenario. The file without a step would tell another story: without its `pay` step, a fee
is not played at all. A new value is read by the loader, and only what it alters is taken over.

Not here: playing the changed story (`ipchain.answers.replays`).
"""

from collections.abc import Callable, Collection, Iterator, Mapping
from dataclasses import fields, replace
from types import MappingProxyType
from typing import Any, Final, Literal, TypeVar

from msgspec import Struct, structs

from ipchain.errors import UsageError
from ipchain.names import Micros
from ipchain.problems import InvalidValue, ScenarioError, truncate
from ipchain.rights.parts import ADVERTISE, GRANT
from ipchain.scenario.model import Scenario
from ipchain.scenario.reading.binding import ALIASES, Choice, Group
from ipchain.scenario.reading.overrides import overridden
from ipchain.scenario.reading.parsed import ProblemReport
from ipchain.scenario.sections.faults import FAULT, Fault, KeyFault
from ipchain.scenario.sections.questions import Question
from ipchain.scenario.sections.steps import STEP, Extend, Register, Step, with_joint_sales
from ipchain.scenario.sections.top_level import TOP
from ipchain.scenario.yaml.tree import Entry, ListNode, MapNode, Node
from ipchain.suggestions import did_you_mean, format_short_list

Edit = Callable[[Node, ProblemReport], Node]
Reread = Callable[[Scenario, Edit | None], Scenario]
"""`loader.reread`. It is passed in, because the loader checks the changes that a file lists."""
Event = TypeVar("Event", Step, Fault)

_NO_MOMENTS: Final[Mapping[str, Micros]] = MappingProxyType({})
_NAMES_A_STEP: Final = ("certificate_of", "contents_of", "entry_of", "decision_of", "proposal", "challenge", "knew_of")
_NAMES_A_RIGHT: Final = ("right", "priority_of", "transforms")
_AWAITED: Final = frozenset({"pay", ADVERTISE, GRANT})
"""A filing waits for these steps, and goes on waiting if one of them changes."""
_NOT_OF_THE_STORY: Final = frozenset(
    {"ask", "answers", "expect", "built_in", "compare", "variants", "budget", "title", "description", "authors", "tags"}
    | {"language", "id", "say", "why", "switched_off", "skip_quiet"}
)
_REPLACES: Final = {"at": ("after", "reaches"), "after": ("at",), "for": ("until",), "until": ("for",)}


class Unplayable(UsageError):
    """A change that cannot be played. `problem` has the code, the message and the remedy."""

    def __init__(self, code: str, message: str, remedy: str = "") -> None:
        super().__init__("; ".join(filter(None, (message, remedy))))
        self.problem = InvalidValue(code, message, remedy)


class Change(Struct, frozen=True):
    """A change that can be played. `names` are the steps and faults that it names; `value` is empty for a key left out.

    `gone` has all that does not happen any more, and `altered` the new fields of the scenario.
    """

    text: str
    kind: Literal["without", "key", "setting", "central"]
    names: tuple[str, ...] = ()
    key: str = ""
    value: str = ""
    gone: frozenset[str] = frozenset()
    altered: Mapping[str, Any] = {}

    @property
    def is_empty(self) -> bool:
        """True if the story is so already, as after the same `--set`."""
        return not self.gone and not self.altered

    @property
    def moves_steps(self) -> bool:
        """True if it is meant to give a step another moment or day."""
        return "calendar" in self.altered or ("steps" in self.altered and self.key in {"at", "after", "reaches"})


def changed(scenario: Scenario, change: Change, moments: Mapping[str, Micros] = _NO_MOMENTS) -> Scenario:
    """The scenario with the change, and without its questions and expectations.

    `moments` says when steps and faults began in the unchanged run. What waited for a step that is gone keeps its
    moment. If it had none, or the same as that step, it takes the place of that step.
    """
    story = replace(scenario, **change.altered, ask=(), expect=())
    gone = {step.id: step for step in story.steps if step.id in change.gone}

    def start(one: Step | Fault, moment: str) -> dict[str, Any]:
        first = gone[one.after or ""]
        while first.after in gone:
            first = gone[first.after or ""]
        if one.id in moments and moments[one.id] != moments.get(first.id):
            return {"after": None, "reaches": "final", moment: moments[one.id]}
        return {"after": first.after, "reaches": first.reaches, moment: None if first.after else first.at_us or 0}

    def left(events: tuple[Event, ...], moment: str) -> tuple[Event, ...]:
        kept = (one for one in events if one.id not in change.gone)
        return tuple(structs.replace(one, **start(one, moment)) if one.after in gone else one for one in kept)

    steps = left(story.steps, "at_us")
    unstated = set(map(_stated, gone.values())) - set(map(_stated, steps))
    steps = tuple(_not_waiting(step, unstated) for step in steps)
    if any(getattr(step.act, "together", ()) for step in gone.values()):
        steps = with_joint_sales(steps)
    chaos = tuple(one for one in story.chaos if one.id not in change.gone)
    load = tuple(one for one in story.load if one.id not in change.gone)
    return replace(story, steps=steps, faults=left(story.faults, "from_us"), chaos=chaos, load=load)


def _stated(step: Step) -> tuple[str, str, str]:
    return step.right.partition("/")[0], step.office, step.verb


def _not_waiting(step: Step, unstated: Collection[tuple[str, str, str]]) -> Step:
    """An office publishes and grants at once where no step states that it does so later."""
    if not isinstance(step.act, Register | Extend) or not step.act.awaits:
        return step
    awaits = tuple(one for one in step.act.awaits if (_stated(step)[0], *one) not in unstated)
    return structs.replace(step, act=structs.replace(step.act, awaits=awaits))


def is_awaited(step: Step, scenario: Scenario) -> bool:
    """True for a publication or grant that the office would enter at once without this step."""
    return any(_not_waiting(one, {_stated(step)}) != one for one in scenario.steps)


def change_of(text: str, scenario: Scenario, question: Question, reread: Reread) -> Change:
    """The change that a text under `but_for` of this question means. Raises Unplayable.

    The scenario must have its `overrides` and `beside`, so that it can be read again.
    """
    path, equals, value = (part.strip() for part in text.partition("="))
    keys = path.split(".")
    if not all(keys) or (equals and not value):
        remedy = "name a fault or a step, or write a setting such as 'dated_by=receipt'"
        raise Unplayable("E209", f"'{truncate(text)}' is no change", remedy)
    if not equals and len(keys) == 1:
        return _without(text, scenario, question, reread)
    if path == "central":
        return _central(text, value, scenario, reread)
    events = _events(scenario)
    if keys[0] in {"steps", "faults"} and len(keys) > 2 and keys[1] in events:
        keys = keys[1:]
    if keys[0] in events and len(keys) > 1:
        return _of_key(text, events[keys[0]], keys[1:], value, scenario, reread)
    keys[0] = ALIASES.get(keys[0], keys[0])
    if not equals or TOP.field(keys[0]) is None:
        settings = [key.key for key in TOP.fields] if equals else []
        raise _unknown(
            keys[0], "step, fault or setting" if equals else "step or fault", [*events, *settings, "central"]
        )
    if keys[0] in _NOT_OF_THE_STORY:
        raise Unplayable("E209", f"'{keys[0]}' changes nothing that happens", "take this change away")
    if keys[0] == "steps":
        raise Unplayable("E209", "a change names one step by its id", "write it like 'sale.at_office=EM'")
    altered = _altered(text, scenario, lambda tree, report: overridden(tree, (text,), report), reread)
    return Change(text, "setting", key=path, value=value, altered=altered)


def _events(scenario: Scenario) -> dict[str, Step | Fault]:
    return {**{step.id: step for step in scenario.steps}, **{fault.id: fault for fault in scenario.faults}}


def steps_named_by(step: Step) -> tuple[str, ...]:
    """The steps whose certificate, text, entry or motion this one is about."""
    named = (getattr(step.act, key, "") for key in _NAMES_A_STEP)
    return (*filter(None, named), *getattr(step.act, "enrolments", ()))


def _unknown(name: str, what: str, known: Collection[str], where: str = "") -> Unplayable:
    remedy = did_you_mean(name, known) or (
        f"write one of {format_short_list(known)}" if known else "take this change away"
    )
    return Unplayable("E404", f"there is no {what} '{truncate(name)}'{where}", remedy)


# ---- without a step or a fault ------------------------------------------------------------------


def _without(text: str, scenario: Scenario, question: Question, reread: Reread) -> Change:
    names = tuple(dict.fromkeys(name.strip() for name in text.split("+")))
    steps = {step.id: step for step in scenario.steps}
    known = {name: {name} for name in _events(scenario)}
    if not known.keys() >= set(names):
        for chaos in scenario.chaos or reread(scenario, None).chaos:
            drawn = {f"{chaos.id}-{number}": {f"{chaos.id}-{number}"} for number in range(1, chaos.count + 1)}
            known |= {chaos.id: {chaos.id, *drawn}, **drawn}
    for name in names:
        if name not in known:
            raise _unknown(name, "step or fault", known)
        if name in steps and steps[name].verb == "jump":
            remedy = "name the step or fault that came too late"
            raise Unplayable("E209", f"'{name}' is a jump: without it, every later step has another day", remedy)
    gone = {one for name in names for one in known[name]}
    for step in scenario.steps:
        for name in (name for name in _needs(step, scenario) if name in gone and step.id not in gone):
            remedy = f"name another step, or leave both out: '{truncate(text)}+{step.id}'"
            raise Unplayable("E209", f"the step '{step.id}' cannot be played without '{name}'", remedy)
    gone |= _forged(scenario, gone)
    if subject := subject_among(gone, question, scenario):
        said = f"the question is about '{subject}', which does not happen without '{truncate(text)}'"
        raise Unplayable("E209", said, "name a step or fault that came before it")
    return Change(text, "without", names, gone=frozenset(gone))


def with_dependants(scenario: Scenario, names: Collection[str]) -> frozenset[str]:
    """These steps, faults and settings, and the steps that cannot be played without them."""
    parts = (one.id for one in scenario.faults if whole_fault(one, scenario) in names)
    refoundings = (one.id for one in scenario.steps if one.verb == "refound" and "governance.emergency" in names)
    return frozenset(_with_needing(scenario, {*names, *parts, *refoundings, *_forged(scenario, names)}))


def whole_fault(fault: Fault, scenario: Scenario) -> str:
    """Its id in the file: the loader divides a cut through several ledgers into parts."""
    name = fault.id.rpartition("-part-")[0]
    return name if any((one.id, one.line) == (name, fault.line) for one in scenario.faults) else fault.id


def _with_needing(scenario: Scenario, found: set[str]) -> set[str]:
    while found and (more := {one.id for one in scenario.steps if found & set(_needs(one, scenario))} - found):
        found |= more
    return found


def _needs(step: Step, scenario: Scenario) -> Iterator[str]:
    """The steps that this one names, and those that file the rights which it names."""
    yield from steps_named_by(step)
    yield from _filings(scenario, {getattr(step.act, key, "") or "" for key in _NAMES_A_RIGHT})


def _filings(scenario: Scenario, rights: Collection[str]) -> Iterator[str]:
    parents = {right.partition("/")[0] for right in rights}
    return (step.id for step in scenario.steps if step.verb == "register" and step.right in parents)


def _forged(scenario: Scenario, gone: Collection[str]) -> set[str]:
    """The steps of a thief who has no key any more, and those that cannot be played without them."""
    left = [one.what for one in scenario.faults if one.id not in gone and isinstance(one.what, KeyFault)]
    stolen = {key.office for key in left if key.event == "stolen" and key.role.value == "event"}
    return _with_needing(scenario, {step.id for step in scenario.steps if step.by_thief and step.office not in stolen})


def subject_among(gone: Collection[str], question: Question, scenario: Scenario) -> str | None:
    """The first of these steps and faults that the question is about."""
    return next((one for one in _subjects(question, scenario) if one in gone), None)


def _subjects(question: Question, scenario: Scenario) -> Iterator[str]:
    yield from (question.step, question.of, question.proposal)
    yield from _filings(scenario, {question.right})
    yield from (step.id for step in scenario.steps if step.deal and step.deal == question.deal)
    if question.like is not None:
        yield from (question.like.during or "", question.like.after or "")


# ---- with another value -------------------------------------------------------------------------


def _central(text: str, office: str, scenario: Scenario, reread: Reread) -> Change:
    if scenario.whole.ledgers:
        said = "a central database can replace one ledger, and this scenario has several"
        raise Unplayable("E209", said, "take this change away")
    codes = [one.code for one in scenario.offices]
    if office not in codes:
        remedy = did_you_mean(office, codes) or f"offices here: {format_short_list(codes)}"
        raise Unplayable("E401", f"{truncate(office)} takes no part in this scenario", remedy)
    hub = ("consensus.model=hub", f"consensus.first_leader={office}")
    altered = _altered(text, scenario, lambda tree, report: overridden(tree, hub, report), reread)
    return Change(text, "central", value=office, altered=altered)


def _of_key(text: str, event: Step | Fault, keys: list[str], value: str, scenario: Scenario, reread: Reread) -> Change:
    section, shape, word = ("steps", STEP, event.verb) if isinstance(event, Step) else ("faults", FAULT, event.kind)
    if word == "jump":
        remedy = "change the step or fault that came too late"
        raise Unplayable("E209", f"'{event.id}' is a jump: with another, every later step has another day", remedy)
    if keys[0] in _NOT_OF_THE_STORY:
        raise Unplayable("E209", f"'{keys[0]}' changes nothing that happens", "take this change away")

    def edit(tree: Node, report: ProblemReport) -> Node:
        written = tree.get(section) if isinstance(tree, MapNode) else None
        items = list(written.items if isinstance(written, ListNode) else ())
        place = _place(event, items, scenario)
        items[place] = _with_key(items[place], shape, event.id, keys, value, report)
        assert isinstance(tree, MapNode), tree
        new = ListNode(tree.spot, tuple(items))
        return MapNode(tree.spot, tuple(Entry(one.key, new) if one.value is written else one for one in tree.entries))

    altered = _altered(text, scenario, edit, reread)
    if word in _AWAITED and "steps" in altered:
        pairs = zip(scenario.steps, altered["steps"], strict=True)
        altered["steps"] = tuple(new if old is event else old for old, new in pairs)
    return Change(
        text, "key", (event.id,), ".".join(key for key in keys if key != word) or word, value, altered=altered
    )


def _place(event: Step | Fault, items: list[Node], scenario: Scenario) -> int:
    """Where the file has this step or fault. A generated id stands nowhere, but the order is that of the file."""
    is_step, written = isinstance(event, Step), scenario.written or scenario
    places = [place for place, one in enumerate(items) if isinstance(one, MapNode) and one.get("chaos") is None]
    events: tuple[Step | Fault, ...] = written.steps if is_step else written.faults
    for place, one in zip(places, events, strict=False):
        if one.id == event.id:
            return place
    raise Unplayable("E209", f"'{event.id}' is not written in the file", f"leave it out as a whole: '{event.id}'")


def _with_key(item: Node, shape: Choice, name: str, keys: list[str], value: str, report: ProblemReport) -> Node:
    """The entry with this value of a key, or without the key. The keys under its verb need no prefix."""
    assert isinstance(item, MapNode), item
    word = next(one for one in shape.words if item.get(one.key) is not None)
    details = item.get(word.key)
    outer = [word.key, *(one.key for one in shape.common)]
    if keys[0] not in outer or (keys[0] not in item.keys() and _has(details, keys[:1])):  # noqa: SIM118 - no dict
        if isinstance(word.shape, Group) and word.shape.field(keys[0]) is None:
            raise _unknown(keys[0], "key", [*(one.key for one in word.shape.fields), *outer], f" in '{name}'")
        keys = [word.key, *keys]
    if value:
        for other in _REPLACES.get(keys[0], ()):
            item = _lacking(item, [other])
        return overridden(item, (f"{'.'.join(keys)}={value}",), report)
    if not _has(item, keys):
        remedy = f"give it a value: '{name}.{truncate(keys[-1])}=...'"
        raise Unplayable("E209", f"'{name}' has no '{truncate(keys[-1])}' to leave out", remedy)
    return _lacking(item, keys)


def _has(node: Node | None, keys: list[str]) -> bool:
    for key in keys:
        node = node.get(key) if isinstance(node, MapNode) else None
    return node is not None


def _lacking(node: MapNode, keys: list[str]) -> MapNode:
    entries = []
    for one in node.entries:
        if one.key.text != keys[0]:
            entries.append(one)
        elif keys[1:] and isinstance(one.value, MapNode):
            entries.append(Entry(one.key, _lacking(one.value, keys[1:])))
    return MapNode(node.spot, tuple(entries))


def _altered(text: str, scenario: Scenario, edit: Edit, reread: Reread) -> dict[str, Any]:
    try:
        new = reread(scenario, edit)
    except ScenarioError as error:
        first = next(one for one in error.problems if one.severity == "error")
        remedy = first.note or next(iter(first.advice), "")
        raise Unplayable(first.code, f"'{truncate(text)}' cannot be played: {first.message}", remedy) from None
    return differences(reread(scenario, None), new, scenario)


def differences(old: Scenario, new: Scenario, scenario: Scenario) -> dict[str, Any]:
    """The fields in which two readings differ, for the scenario of a run. Its seed and its drawn faults stay."""
    names = (one.name for one in fields(new) if one.compare)
    found = {name: getattr(new, name) for name in names if getattr(new, name) != getattr(old, name)}
    if "steps" in found:
        others = {one.id: one for one in new.steps if one not in old.steps}
        found["steps"] = tuple(others.get(one.id, one) for one in scenario.steps)
    if "chaos" in found:
        found["faults"] = new.faults
    elif "faults" in found:
        written = {one.id for one in old.faults}
        found["faults"] = (*new.faults, *(one for one in scenario.faults if one.id not in written))
    return found
