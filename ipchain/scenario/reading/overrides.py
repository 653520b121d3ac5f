"""Change a file's tree before it is read: `extends` and `--set path=value`.

A path is keys joined by dots; list entries go by id or index: `faults.cable-cut.for=3 min`. The value is one line of
YAML with its own `Source`, so that errors show the option as typed. Setting `consensus.model` or `governance.model`
drops the settings of other models. With several ledgers, a path that begins with one of these two keys changes every
ledger.
"""

from collections.abc import Mapping
from dataclasses import replace
from typing import Final

from ipchain.problems import IGNORED, OPTION, Position, Source, truncate
from ipchain.scenario.reading.binding import Group
from ipchain.scenario.reading.corrections import find_entry, same_word
from ipchain.scenario.reading.parsed import ProblemReport
from ipchain.scenario.reading.party_lists import with_expanded_parties
from ipchain.scenario.reading.reader import NOTE_PREFIX
from ipchain.scenario.sections.consensus import CONSENSUS, MODEL_WORDS
from ipchain.scenario.sections.governance import GOVERNANCE
from ipchain.scenario.yaml.tree import Entry, ListNode, MapNode, Node, ScalarNode, tree_and_problems

ONLY_OF_THE_FILE = frozenset({"extends"})


def extended(base: MapNode, own: MapNode, report: ProblemReport | None = None) -> MapNode:
    """Merge a file over its base: groups by key, and lists by id if all entries have one. Other values are replaced."""
    kept = tuple(entry for entry in own.entries if entry.key.text not in ONLY_OF_THE_FILE)
    own = with_expanded_parties(MapNode(own.spot, kept), report or ProblemReport())
    base = with_expanded_parties(base, report or ProblemReport())
    if own.entry("ask"):
        return _joined(_without(base, "ask"), own)  # merged, two questions would be one with two kinds
    if _names_a_check(own.get("answers")):
        return _replace_question(_joined(base, own), report or ProblemReport())
    return _joined(base, own)


def _names_a_check(answers: Node | None) -> bool:
    return answers.get("check") is not None if isinstance(answers, MapNode) else answers is not None


def _without(tree: MapNode, key: str) -> MapNode:
    return MapNode(tree.spot, tuple(entry for entry in tree.entries if entry.key.text != key))


def _replace_question(tree: MapNode, report: ProblemReport) -> MapNode:
    """Remove `ask`, which would take precedence over the check that `answers` now names.

    The central database of the first question moves to `answers.central`. What else is lost is reported.
    """
    ask = tree.entry("ask")
    answers = tree.entry("answers")
    if ask is None or answers is None:
        return tree
    tree = _without(tree, "ask")
    questions = _as_items(ask.value)
    if questions[1:] or ask.value.spot.source.name == OPTION:
        report.add(IGNORED, ask.key.spot, "nothing under 'ask' is asked: 'answers' now gives the question")

    group = answers.value
    if not isinstance(group, MapNode):
        group = MapNode(group.spot, (Entry(ScalarNode(group.spot, "check"), group),))
    for change in _changes_of(questions[0]) if questions else ():
        key, _, office = (part.strip() for part in change.text.partition("="))
        if key != "central":
            message = f"the change '{truncate(change.text)}' is not run: 'answers' replaces its question"
            report.add(IGNORED, change.spot, message, "", "To keep it, write the new question under 'ask'.")
        elif (central := group.get("central")) is None:
            moved = Entry(ScalarNode(change.spot, "central"), replace(change, text=office))
            group = MapNode(group.spot, (*group.entries, moved))
        elif isinstance(central, ScalarNode) and central.text != office:
            message = f"the change '{truncate(change.text)}' is not run: 'answers' names another central database"
            report.add(IGNORED, change.spot, message)
    return MapNode(tree.spot, tuple(Entry(entry.key, group) if entry is answers else entry for entry in tree.entries))


def _as_items(node: Node) -> tuple[Node, ...]:
    return node.items if isinstance(node, ListNode) else (node,)


def _changes_of(question: Node) -> list[ScalarNode]:
    changes = _at(question, ["but_for"])
    return [] if changes is None else [change for change in _as_items(changes) if isinstance(change, ScalarNode)]


def _joined(base: MapNode, own: MapNode) -> MapNode:
    written = {entry.key.text: entry for entry in own.entries}
    entries = []
    for entry in base.entries:
        over = find_entry(own, entry.key.text)
        if over is not None:
            is_for_another = over.key.text != entry.key.text and base.entry(over.key.text) is not None
            over = None if is_for_another else written.pop(over.key.text, None)
        entries.append(entry if over is None else Entry(over.key, _over(entry.value, over.value)))
    return MapNode(own.spot, (*entries, *written.values()))


def _over(base: Node, own: Node) -> Node:
    if isinstance(base, MapNode) and isinstance(own, MapNode):
        return _joined(base, own)
    if isinstance(base, ListNode) and isinstance(own, ListNode) and own.items and all(_id(item) for item in own.items):
        by_id = {_id(item): item for item in own.items}
        items = [by_id.pop(_id(item), item) if _id(item) else item for item in base.items]
        return ListNode(own.spot, (*items, *by_id.values()))
    return own


def _id(node: Node) -> str | None:
    name = node.get("id") if isinstance(node, MapNode) else None
    return name.text if isinstance(name, ScalarNode) else None


_OF_MODELS: Final[Mapping[str, Group]] = {"consensus": CONSENSUS, "governance": GOVERNANCE}


def overridden(tree: Node, overrides: tuple[str, ...], report: ProblemReport) -> Node:
    """The tree with the overrides applied in order; wrong ones are reported and left out."""
    for text in overrides:
        tree = _one(tree, text, report)
    return tree


def _one(tree: Node, text: str, report: ProblemReport) -> Node:
    source = Source(OPTION, (text,))
    path, equals, written = text.partition("=")
    keys = path.strip().split(".")
    if not equals or not all(keys):
        said = f"'{truncate(text)}' is not an override"
        report.add("E209", Position(source, 1, 1, max(1, len(text))), said, "write it like 'consensus.model=pbft'")
        return tree
    if keys == ["extends"]:
        said = "the file is put together before it is changed, so this would change nothing"
        report.add("E209", Position(source, 1, 1, len(path)), said, "write 'extends' in a file of its own")
        return tree
    value = _value(written, source, len(path) + 1, report)
    if value is None:
        return tree
    if keys[0] == "parties" and keys[1:] and isinstance(tree, MapNode):
        tree = with_expanded_parties(tree, report)
    place = ScalarNode(Position(source, 1, 1, len(path)), path)
    for meant in _paths(tree, keys):
        tree = _set(tree, meant, value, place, report)
        ledger = meant[:2] if meant[0] == "ledgers" else []
        key, *below = meant[len(ledger) :] or [""]
        if key in _OF_MODELS and below == ["model"] and (owner := _at(tree, ledger)) is not None:
            tree = _set(tree, ledger, _without_foreign_settings(owner, key, value, report), place, report)
    if isinstance(tree, MapNode) and (keys == ["answers", "check"] or (keys == ["answers"] and _names_a_check(value))):
        return _replace_question(tree, report)
    return tree


def _paths(tree: Node, keys: list[str]) -> list[list[str]]:
    """The paths that an override sets: that of each ledger with its own key, and its own if it is used."""
    ledgers = _at(tree, ["ledgers"])
    if keys[0] not in _OF_MODELS or not isinstance(ledgers, MapNode):
        return [keys]
    names = [name for name in ledgers.keys() if not name.startswith(NOTE_PREFIX)]  # noqa: SIM118 - no dict
    own = [["ledgers", name, *keys] for name in names if _at(ledgers, [name, keys[0]]) is not None]
    return own if own and len(own) == len(names) else [*own, keys]


def _at(node: Node | None, keys: list[str]) -> Node | None:
    for key in keys:
        node = node.get(key) if isinstance(node, MapNode) else None
    return node


def _value(written: str, source: Source, shift: int, report: ProblemReport) -> Node | None:
    """The node of a value; its places are moved to where the value stands in the option."""
    if not written.strip() or "\n" in written:
        report.add("E206", Position(source, 1, 1, shift), "the override has no value", "write it like 'seed=7'")
        return None
    node, problems = tree_and_problems(written, OPTION)
    for problem in problems:
        report.problems.append(replace(problem, spot=_moved(problem.spot, source, shift)))
    return _shifted(node, source, shift) if node is not None and not problems else None


def _shifted(node: Node, source: Source, shift: int) -> Node:
    spot = _moved(node.spot, source, shift)
    match node:
        case ScalarNode():
            return replace(node, spot=spot)
        case ListNode():
            return ListNode(spot, tuple(_shifted(item, source, shift) for item in node.items))
        case MapNode():
            entries = []
            for entry in node.entries:
                key = replace(entry.key, spot=_moved(entry.key.spot, source, shift))
                entries.append(Entry(key, _shifted(entry.value, source, shift)))
            return MapNode(spot, tuple(entries))


def _moved(spot: Position, source: Source, shift: int) -> Position:
    return Position(source, 1, spot.column + shift, spot.length)


def _set(node: Node, keys: list[str], value: Node, path: ScalarNode, report: ProblemReport) -> Node:
    """The node with the value at the path below it. `path` carries the place for messages and new keys."""
    if not keys:
        return value
    first, rest = keys[0], keys[1:]
    key = ScalarNode(path.spot, first)
    match node:
        case MapNode():
            entry = find_entry(node, first)
            if entry is None:
                below = _set(MapNode(path.spot, ()), rest, value, path, report)
                return MapNode(node.spot, (*node.entries, Entry(key, below)))
            changed = Entry(key if not rest else entry.key, _set(entry.value, rest, value, path, report))
            return MapNode(node.spot, tuple(changed if one is entry else one for one in node.entries))
        case ListNode():
            for number, item in enumerate(node.items):
                if _is_meant(item, number, first):
                    items = list(node.items)
                    items[number] = _set(item, rest, value, path, report)
                    return ListNode(node.spot, tuple(items))
            said = f"the list has no entry '{truncate(first)}'"
            report.add("E404", path.spot, said, "name an entry by its id, or by its number from 0")
            return node
        case ScalarNode():
            # `consensus: raft` is short for a group with a model.
            model = Entry(ScalarNode(node.spot, "model"), node)
            return _set(MapNode(node.spot, (model,)), keys, value, path, report)


def _is_meant(item: Node, number: int, wanted: str) -> bool:
    if wanted == str(number):
        return True
    name = item.get("id") if isinstance(item, MapNode) else None
    return isinstance(name, ScalarNode) and name.text == wanted


def _without_foreign_settings(tree: Node, key: str, model: Node, report: ProblemReport) -> Node:
    """Remove the settings under a key that the new model does not have, and report those of earlier overrides."""
    chosen = tree.entry(key) if isinstance(tree, MapNode) else None
    if not isinstance(tree, MapNode) or chosen is None or not isinstance(chosen.value, MapNode):
        return tree
    if not isinstance(model, ScalarNode) or (key == "consensus" and not same_word(model.text, MODEL_WORDS.words)):
        return tree
    foreign = {
        field.key for field in _OF_MODELS[key].fields if field.models and not same_word(model.text, field.models)
    }
    for entry in chosen.value.entries:
        if entry.key.text in foreign and entry.value.spot.source.name == OPTION:
            message = f"'{key}.{entry.key.text}' has no effect: {truncate(model.text)} has no such setting"
            report.add(IGNORED, entry.value.spot, message)
    kept = tuple(entry for entry in chosen.value.entries if entry.key.text not in foreign)
    group = Entry(chosen.key, MapNode(chosen.value.spot, kept))
    return MapNode(tree.spot, tuple(group if one is chosen else one for one in tree.entries))
