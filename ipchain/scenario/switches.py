"""The key `switched_off`: steps, faults, loads and settings that stand in the file and are not played.

    switched_off: [japan-cut-off, dated_by]

A setting goes back to its default before the file is read. The others are read and checked, and then left out as a
change under `but_for` leaves them out. The expectations were written for the whole story, so they rest.
"""

from collections.abc import Collection, Iterator, Sequence
from dataclasses import replace
from typing import Final

from msgspec import structs

from ipchain.problems import truncate
from ipchain.scenario.changes import Change, changed, subject_among, whole_fault, with_dependants
from ipchain.scenario.checking.questions import checked_guarantees
from ipchain.scenario.completing.questions import questions_of
from ipchain.scenario.model import Scenario
from ipchain.scenario.reading.parsed import Leaf, ParsedList, ParsedMapping, ProblemReport
from ipchain.scenario.reading.repair import repaired_tree
from ipchain.scenario.sections.expectations import Always, Expectation
from ipchain.scenario.sections.faults import Fault
from ipchain.scenario.sections.law_expectations import ReadBy
from ipchain.scenario.sections.questions import Question
from ipchain.scenario.sections.steps import Load, Step, with_ids
from ipchain.scenario.sections.top_level import SWITCHED_OFF
from ipchain.scenario.settings import Path, without_settings, written_settings
from ipchain.scenario.yaml.tree import Entry, ListNode, MapNode, Node, ScalarNode
from ipchain.suggestions import did_you_mean, format_short_list

_LISTS: Final = ("steps", "faults", "load")
_SERVES_A_QUESTION: Final = frozenset({"always", "violates", "confidential"})


def switched_tree(tree: MapNode) -> MapNode:
    """The tree without the settings that are off, and without the expectations that these may have made invalid."""
    names = [one.text for one in _items(tree.get(SWITCHED_OFF.key)) if isinstance(one, ScalarNode)]
    if not names:
        return tree
    ids = (one.get("id") for key in _LISTS for one in _items(tree.get(key)) if isinstance(one, MapNode))
    rows = {one.text for one in ids if isinstance(one, ScalarNode)}
    tree = without_settings(tree, [name for name in names if name not in rows])
    # An expectation may give the question, or name the existing right that it is about.
    if tree.get("ask") is None or tree.get("holdings") is not None:
        return tree
    checks = (one for one in _items(tree.get("expect")) if isinstance(one, MapNode))
    kept = ListNode(tree.spot, tuple(one for one in checks if not _SERVES_A_QUESTION.isdisjoint(one.keys())))
    entries = []
    for entry in tree.entries:
        if entry.key.text == "expect":
            entries.append(Entry(entry.key, kept))
        elif entry.key.text != "answers":
            entries.append(entry)
        elif isinstance(entry.value, MapNode) and (central := entry.value.entry("central")):
            entries.append(Entry(entry.key, MapNode(entry.value.spot, (central,))))
    return MapNode(tree.spot, tuple(entries))


def _items(node: Node | None) -> Sequence[Node]:
    return node.items if isinstance(node, ListNode) else ()


def row_ids(story: Scenario) -> list[str]:
    """The steps, faults and loads that can be switched off."""
    return [one.id for rows in (story.steps, story.faults, story.chaos, story.load) for one in rows]


def written_faults(story: Scenario) -> list[Fault]:
    """One for each fault of the file."""
    return [one for one in story.faults if whole_fault(one, story) == one.id]


def row_paths(story: Scenario) -> dict[str, Path]:
    """Where the file itself has each step, fault, load and setting."""
    tree, written = repaired_tree(story.source, story.path, allow_large=True).tree, story.written or story
    assert isinstance(tree, MapNode), tree
    found = {one.name: one.path for one in written_settings(tree)}
    unnamed: dict[str, Iterator[Step | Fault | Load]] = {
        "steps": iter(written.steps),
        "faults": iter(written_faults(written)),
        "load": iter(written.load),
    }
    drawn = iter(written.chaos)
    for key in _LISTS:
        for place, item in enumerate(_items(tree.get(key))):
            if isinstance(item, MapNode):
                row, name = next(drawn if item.get("chaos") else unnamed[key], None), item.get("id")
                found[name.text if isinstance(name, ScalarNode) else row.id if row else ""] = (key, place)
    return found


def steps_played(top: ParsedMapping, written: Scenario) -> ParsedMapping:
    """The file with only the steps that are played, for a check that the others need not pass."""
    gone = with_dependants(written, top.values(SWITCHED_OFF.key, str))
    blocks = tuple(block for name, block in with_ids(top.blocks("steps"), "step") if name not in gone)
    return structs.replace(top, fields={**top.fields, "steps": ParsedList(top.spot, blocks)})


def switched(written: Scenario, top: ParsedMapping) -> Scenario:
    """The story without the steps, faults and loads that are off, and without the steps that need them."""
    names = tuple(dict.fromkeys(top.values(SWITCHED_OFF.key, str)))
    if not names:
        return written
    story = changed(written, Change("", "without", names, gone=with_dependants(written, names)))
    return replace(story, switched_off=names, written=written)


def with_questions(story: Scenario, questions: tuple[Question, ...]) -> Scenario:
    """The story with the questions under `ask`.

    With a switch off, it has those questions of the written story that still arise, and only the checks they need.
    """
    if story.written is None:
        return replace(story, ask=questions)
    written = replace(story.written, ask=questions)
    gone = set(row_ids(written)) - set(row_ids(story))
    left = tuple(
        structs.replace(one, but_for=tuple(text for text in one.but_for if gone.isdisjoint(_named_by(text))))
        for one in questions_of(written)
        if not _lost_subject(one, written, gone)
    )
    return replace(story, written=written, ask=left, expect=tuple(dict.fromkeys(_checks(left, story, written))))


def _named_by(change: str) -> list[str]:
    return [name.strip() for name in change.partition("=")[0].replace("+", ".").split(".")]


def subject_taken_by(name: str, written: Scenario) -> str | None:
    """The step that the first question is about, if it goes off with this switch."""
    return _lost_subject(questions_of(written)[0], written, with_dependants(written, [name]))


def _lost_subject(question: Question, written: Scenario, gone: Collection[str]) -> str | None:
    """A question on a right outlasts its filing: the answer is that there is no such right."""
    if question.deal and any(one.deal == question.deal and one.id not in gone for one in written.steps):
        return None
    return subject_among(gone, structs.replace(question, right=""), written)


def _checks(questions: Sequence[Question], story: Scenario, written: Scenario) -> Iterator[Expectation]:
    for question in questions:
        if question.guarantee and question.guarantee not in checked_guarantees(story):
            yield Expectation(question.guarantee, "always", Always(question.guarantee), "should", "", "", "", 0)
        for one in written.expect if question.kind == "confidential" else ():
            if isinstance(one.check, ReadBy) and one.check.step == question.of:
                yield structs.replace(one, severity="should", answers="", central="")


def check_switches(
    top: ParsedMapping, stories: Sequence[Scenario], settings: Collection[str], report: ProblemReport
) -> None:
    """Report a name that nothing has (E404), and a switch that takes away the step of the first question (E209).

    `stories` are the scenario with its questions, and the cells of a comparison.
    """
    every = [one.written or one for one in stories]
    known, written = [*dict.fromkeys(name for one in every for name in row_ids(one)), *settings], every[0]
    for leaf in (one for one in top.items(SWITCHED_OFF.key) if isinstance(one, Leaf)):
        name = truncate(leaf.text)
        if leaf.text not in known:
            said, here = f"there is no step, fault or setting '{name}'", f"Known here: {format_short_list(known)}."
            report.add("E404", leaf.spot, said, did_you_mean(leaf.text, known) or "take it away", here)
        elif subject := subject_taken_by(leaf.text, written):
            said = f"the question is about '{subject}', which does not happen without '{name}'"
            report.add("E209", leaf.spot, said, "switch it on again, or ask something else")
