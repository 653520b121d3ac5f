"""Report keys that are wrong, misplaced or missing, and go on with what was probably meant.

    register: {id: P1, type: patent}          ->  register: {right: P1, kind: patent}
    - {action: crash, node: US, at: 5 s}      ->  - {at: 5 s, crash: US}

Each guess is an error with its corrected line, so nothing runs on a guess. The later passes read the guessed tree:
they neither repeat the mistake as a missing key, nor skip the mistakes below it.

Not here: spellings that are accepted (`corrections`), and mistakes without a guess (`reader`).
"""

import re
from collections.abc import Collection, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import replace
from typing import Final

from ipchain.problems import MOST_PROBLEMS, Edit, InvalidValue, Position, truncate
from ipchain.scenario.data.offices import is_office_code, offices_called
from ipchain.scenario.reading.binding import (
    ByForm,
    Choice,
    Group,
    Key,
    ListOf,
    MappingOf,
    OneOf,
    Scalar,
    Shape,
    Variants,
)
from ipchain.scenario.reading.corrections import VARIANTS, corrected, same_word
from ipchain.scenario.reading.edits import (
    insert_before,
    insert_key,
    is_editable,
    replace_block,
    replace_braces,
    replace_item,
    replace_scalar,
)
from ipchain.scenario.reading.entry_layout import group_of, guess_key, is_time, rearrange
from ipchain.scenario.reading.parsed import ProblemReport
from ipchain.scenario.reading.reader import NOTE_PREFIX, describe_wrong_form, find_cut_text
from ipchain.scenario.reading.scalars import SCALARS
from ipchain.scenario.sections.faults import FAULT
from ipchain.scenario.sections.steps import STEP
from ipchain.scenario.sections.top_level import PARTIES, PARTY, TOP
from ipchain.scenario.settings import data_of
from ipchain.scenario.yaml import values
from ipchain.scenario.yaml.tree import Entry, ListNode, MapNode, Node, ScalarNode
from ipchain.scenario.yaml.writing import Data, one_line
from ipchain.suggestions import find_synonym

_MOST_GUESSES: Final = 5 * MOST_PROBLEMS
"""A guess compares with every key, which is too slow for thousands of errors."""

_NAMES: Final = (Scalar("party"), Scalar("right"), Scalar("new-right"))
_QUANTITIES: Final = frozenset({"share", "duration", "rate", "size", "speed", "date", "slowing"})
"""Kinds of values that their unit or notation tells apart."""


def with_guesses(top: MapNode, report: ProblemReport) -> Node:
    """Return the tree of a scenario with the guesses made. A tree without such mistakes is returned as it is."""
    guesses = ProblemReport()
    guesser = _Guesser(guesses)
    tree: Node = guesser.guess_sections(top)
    if guesses.problems:
        tree = corrected(tree, report)
    assert isinstance(tree, MapNode), tree
    tree = guesser.guess_below_sections(tree)
    if not guesses.problems:
        return top
    report.problems.extend(guesses.problems)
    return corrected(tree, report)


class _Guesser:
    """Walks a tree along the shapes of the format, in the order of the file."""

    def __init__(self, report: ProblemReport) -> None:
        self._report = report
        self._filing_offices: dict[str, str] = {}
        self._owners: dict[str, str] = {}
        self._parties: set[str] = set()
        self._invalid_ids: set[str] = set()
        self._faults_among_steps: list[tuple[MapNode, str]] = []

    def guess_sections(self, top: MapNode) -> MapNode:
        """Guess the keys at the top. They come first, because they say which offices and parties there are."""
        return self._guess_keys(top, TOP, "", top.spot)

    def guess_below_sections(self, top: MapNode) -> MapNode:
        """Guess everything else."""
        if isinstance(parties := top.get("parties"), MapNode):
            self._parties = {*parties.keys(), *(_text_of(party.value, "name") for party in parties.entries)} - {""}
        guessed = self._guess_values(top, TOP)
        for fault, word in self._faults_among_steps:
            self._report_fault_among_steps(guessed, fault, word)
        return guessed

    def _guess_value(self, node: Node, shape: Shape | None, what: str, spot: Position) -> Node:
        if len(self._report.problems) > _MOST_GUESSES:
            return node
        if isinstance(node, ScalarNode):
            return self._guess_scalar(node, shape, what, spot)
        if isinstance(shape, ByForm):
            shape = shape.items if isinstance(node, ListNode) else shape.group
        match node, shape:
            case ListNode(), ListOf(of=of):
                name = of.name if isinstance(of, Choice | Group) else what
                items = (item for item in node.items if not (of is STEP and self._set_aside_if_fault(item)))
                return ListNode(node.spot, tuple(self._guess_value(item, of, name, item.spot) for item in items))
            case MapNode(), ListOf(of=Choice() | Group() as of) if _looks_like_one_item(node, of):
                return self._guess_list(node, of, what)
            case MapNode(), MappingOf(value=of):
                return MapNode(node.spot, tuple(self._guess_below(entry, of) for entry in node.entries))
            case MapNode(), Variants():
                return self._guess_values(node, VARIANTS)
            case MapNode(), Group() as group:
                guessed = self._guess_keys(node, group, what, spot)
                self._remember_right(guessed, group)
                return self._guess_values(guessed, group)
            case MapNode(), Choice() as choice:
                return self._guess_choice(node, choice)
        return node

    def _guess_below(self, entry: Entry, shape: Shape) -> Entry:
        if entry.key.text.startswith(NOTE_PREFIX):
            return entry
        return Entry(entry.key, self._guess_value(entry.value, shape, entry.key.text, entry.key.spot))

    def _guess_values(self, node: MapNode, shape: Group | Choice) -> MapNode:
        entries = []
        for entry in node.entries:
            key = shape.field(entry.key.text)
            entries.append(self._guess_below(entry, key.shape) if key else entry)
        return MapNode(node.spot, tuple(entries))

    # ---- forms and names -------------------------------------------------------------------------

    def _guess_scalar(self, node: ScalarNode, shape: Shape | None, what: str, spot: Position) -> Node:
        if not node.text:
            return node
        if shape is PARTIES:
            return self._guess_form(node, what, PARTIES, [name.strip() for name in re.split(r",| and ", node.text)])
        if shape is PARTY:
            return self._guess_form(node, what, PARTY, {"home" if _names_an_office(node.text) else "name": node.text})
        if isinstance(shape, Group) and (key := self._find_key_for(node, shape)):
            return self._guess_value(self._guess_form(node, what, shape, {key: node.text}), shape, what, spot)
        single = shape.single if isinstance(shape, ByForm) else shape
        return self._guess_name(node, single) if isinstance(single, Scalar) else node

    def _find_key_for(self, value: ScalarNode, group: Group) -> str:
        """Find the only key of a group that a single value fits, preferring the required keys; else empty."""
        fitting = [key for key in group.fields if not key.unavailable and self._fits(value, key.shape)]
        fitting = [key for key in fitting if key.required] or fitting
        return fitting[0].key if len(fitting) == 1 else ""

    def _fits(self, value: ScalarNode, shape: Shape) -> bool:
        single = shape.single if isinstance(shape, ByForm) else shape
        if single == Scalar("selection"):
            return _names_an_office(value.text) or value.text in {"leader", "minority", "all"}
        if isinstance(single, Scalar) and single.kind in _QUANTITIES:
            return not isinstance(SCALARS[single.kind].read(value.text), InvalidValue)
        return isinstance(single, Scalar | OneOf) and self._is_typical(value, single)

    def _guess_form(self, node: ScalarNode, what: str, shape: Shape, meant: Data) -> Node:
        text = one_line(meant)
        edits = [Edit(node.spot, text)] if is_editable(node) else []
        self._report.add(
            "E206", node.spot, describe_wrong_form(node, what, shape), f"write '{truncate(text)}'", edits=edits
        )
        return _build_node(meant, node.spot)

    def _guess_name(self, node: ScalarNode, shape: Scalar) -> ScalarNode:
        """Correct an id such as `my_mark` where it is given, and wherever it is used after that."""
        is_given = shape.kind in {"name", "new-right"}
        is_used = shape.kind in {"right", "step", "fault"} and node.text in self._invalid_ids
        invalid = values.name(node.text) if is_given or is_used else None
        if not isinstance(invalid, InvalidValue) or not node.text.isascii():
            return node
        meant = values.hyphenate(node.text)
        if isinstance(values.name(meant), InvalidValue):
            return node
        self._invalid_ids.add(node.text)
        edits = replace_scalar(node, meant)
        self._report.add(invalid.code, node.spot, invalid.message, invalid.note, *invalid.advice, edits=edits)
        return replace(node, text=meant)

    def _guess_list(self, node: MapNode, of: Shape, what: str) -> ListNode:
        """Report a single list item that lacks its hyphen."""
        with self._silently():
            item = self._guess_value(node, of, what, node.spot)
        text = one_line(data_of(item))
        edits = replace_block(node, f"- {text}") or replace_braces(node, f"[{text}]")
        self._report.add(
            "E206",
            node.spot,
            describe_wrong_form(node, what, ListOf(of)),
            "write a list, with '- ' before each entry",
            edits=edits,
        )
        return ListNode(node.spot, (item,))

    @contextmanager
    def _silently(self) -> Iterator[None]:
        """Drop the errors inside an entry that is rewritten as a whole: its new text corrects them all."""
        count = len(self._report.problems)
        yield
        del self._report.problems[count:]

    # ---- groups ----------------------------------------------------------------------------------

    def _guess_keys(self, node: MapNode, shape: Group, what: str, spot: Position) -> MapNode:
        where = f"at the top of a {shape.name}" if shape is TOP else f"in '{what}'"
        for entry in _find_unknown(node, shape)[:_MOST_GUESSES]:
            message = f"unknown key '{truncate(entry.key.text)}' {where}"
            is_section = shape is not TOP or find_synonym(entry.key.text, _free_keys(node, shape.fields))
            if not is_section and (path := _find_setting(entry.key.text)):
                self._report.add("E201", entry.key.spot, message, f"write it under '{path[0]}', as '{path[1]}'")
                node = _rename(node, entry, NOTE_PREFIX + entry.key.text)
            elif meant := self._guess_key(entry, node, shape):
                edits = replace_scalar(entry.key, meant)
                self._report.add("E201", entry.key.spot, message, f"did you mean '{meant}'?", edits=edits)
                node = _rename(node, entry, meant)
        return self._add_missing_keys(node, shape, what, spot)

    def _guess_key(self, entry: Entry, node: MapNode, shape: Group) -> str:
        """Guess by the key's meaning or spelling, or else by its value, if that fits only one of the missing keys."""
        text = entry.key.text
        free = _free_keys(node, shape.fields)
        missing = [key for key in shape.fields if key.required and key.key in free]
        others = [other.key.text for other in _find_unknown(node, shape)[:_MOST_GUESSES] if other is not entry]
        # `name` is the right, unless another key stands for that; then it is the words of the mark.
        meant = find_synonym(text, [key.key for key in missing])
        if meant and all(find_synonym(other, free) != meant for other in others):
            return meant
        if meant := guess_key(text, free, _written_keys(node, shape)):
            return meant

        fitting = [key.key for key in missing if self._is_typical(entry.value, key.shape)]
        if len(fitting) == 1:
            return fitting[0]
        is_name = isinstance(entry.value, ScalarNode) and entry.value.text[:1].isalpha()
        if is_name and not others and len(missing) == 1 and missing[0].shape in _NAMES:
            return missing[0].key
        return ""

    def _is_typical(self, value: Node, shape: Shape | None) -> bool:
        """True if the value can hardly be meant for a key of another shape: a word of its list, or a known name."""
        if isinstance(shape, ByForm):
            return self._is_typical(value, shape.single) or self._is_typical(value, shape.items)
        if isinstance(shape, ListOf):
            items = value.items if isinstance(value, ListNode) else (value,)
            return bool(items) and all(self._is_typical(item, shape.of) for item in items)
        match value, shape:
            case ScalarNode(), Group(fields=(only,)):
                return self._is_typical(value, only.shape)
            case ScalarNode(text=text), OneOf(words=words):
                return bool(same_word(text, words))
            case ScalarNode(text=text), Scalar(kind="office"):
                return _names_an_office(text)
            case ScalarNode(text=text), Scalar(kind="party"):
                return text in self._parties
            case ScalarNode(text=text), Scalar(kind="right"):
                return text in self._owners
        return False

    def _add_missing_keys(self, node: MapNode, shape: Group, what: str, spot: Position) -> MapNode:
        """Report and add the required keys for which the file suggests a value. The reader reports the others."""
        added = []
        for key in shape.fields:
            if not key.required or node.entry(key.key) is not None:
                continue
            value = self._propose_value(key, node, shape)
            if not value:
                continue
            subject = f"a {shape.name}" if shape is TOP else f"'{what}'"
            message = f"{subject} needs the key '{key.key}': {key.meaning}"
            note = f"write '{key.key}: {truncate(one_line(value))}'"
            self._report.add("E203", spot, message, note, edits=insert_key(node, key.key, one_line(value)))
            added.append(Entry(ScalarNode(spot, key.key), _build_node(value, spot)))
        return MapNode(node.spot, (*node.entries, *added))

    def _propose_value(self, key: Key, node: MapNode, shape: Group) -> Data:
        if shape is TOP:
            return {"ipchain": "1", "title": "My scenario"}.get(key.key, "")
        right = _text_of(node, "right")
        office = self._filing_offices.get(right, "")
        if key.key == "territory":
            return [office] if office else ""
        return {"at_office": office, "from": self._owners.get(right, "")}.get(key.key, "")

    def _remember_right(self, node: MapNode, shape: Group) -> None:
        if shape.name not in {"register", "assign"} or not (right := _text_of(node, "right")):
            return
        self._owners[right] = _text_of(node, "owner") or _text_of(node, "to")
        if shape.name == "register" and _names_an_office(office := _text_of(node, "at_office")):
            self._filing_offices[right] = office

    # ---- steps, faults and expectations ----------------------------------------------------------

    def _guess_choice(self, node: MapNode, shape: Choice) -> MapNode:
        if layout := rearrange(node, shape):
            with self._silently():
                entry = self._guess_values(layout.entry, shape)
            text = one_line(data_of(entry))
            edits = replace_item(node, text)
            note = "" if edits else f"write '{truncate(text, 200)}'"
            self._report.add("E202", layout.cause.spot, layout.message, note, edits=edits)
            return entry

        article = "an" if shape.name[0] in "aeiou" else "a"
        for unknown in _find_unknown(node, shape)[:_MOST_GUESSES]:
            keys = shape.common if _find_word(node, shape) else (*shape.words, *shape.common)
            if not is_time(unknown):
                keys = tuple(key for key in keys if key.key != "until")  # `restart: US` gives no time
            meant = guess_key(unknown.key.text, _free_keys(node, keys), _written_keys(node, shape))
            if meant and self._can_take(shape.field(meant), unknown.value):
                message = f"unknown word '{truncate(unknown.key.text)}' in {article} {shape.name}"
                edits = replace_scalar(unknown.key, meant)
                self._report.add("E202", unknown.key.spot, message, f"did you mean '{meant}'?", edits=edits)
                node = _rename(node, unknown, meant)
        return self._guess_values(node, shape)

    def _can_take(self, key: Key | None, value: Node) -> bool:
        """False for a single value that fits none of the key's own keys: the corrected line would be rejected."""
        if key is not None and isinstance(key.shape, Group) and isinstance(value, ScalarNode) and value.text:
            return bool(self._find_key_for(value, key.shape))
        return True

    def _set_aside_if_fault(self, item: Node) -> bool:
        """Remember a list item under `steps` that is a fault. True if it is one."""
        if not isinstance(item, MapNode) or _find_word(item, STEP) or rearrange(item, STEP):
            return False
        step_words = [word.key for word in STEP.words]
        could_be_step = any(guess_key(entry.key.text, step_words) for entry in _find_unknown(item, STEP))
        if could_be_step and not _find_word(item, FAULT) and not rearrange(item, FAULT):
            return False
        with self._silently():
            fault = self._guess_choice(item, FAULT)
        if word := _find_word(fault, FAULT):
            self._faults_among_steps.append((fault, word))
        return bool(word)

    def _report_fault_among_steps(self, top: MapNode, fault: MapNode, word: str) -> None:
        """Report the fault, with the edits that move it. All such errors share the edit that adds the lines."""
        lines = [one_line(data_of(moved)) for moved, _ in self._faults_among_steps]
        faults, steps = top.get("faults"), top.entry("steps")
        insertion: tuple[Edit, ...] = ()
        if faults is None and steps is not None:
            insertion = insert_before(steps.key.spot, "\n  - ".join(("faults:", *lines)))
        elif isinstance(faults, ListNode) and faults.items and faults.items[0].spot.before.strip() == "-":
            first = faults.items[0].spot
            insertion = insert_before(replace(first, column=1), "\n".join(first.before + line for line in lines))
        deletion = replace_item(fault, "")
        edits = (*deletion, *insertion) if deletion and insertion else ()
        spot = next(entry.key.spot for entry in fault.entries if entry.key.text == word)
        self._report.add("E202", spot, f"'{word}' is a fault, not a step", "move it under 'faults'", edits=edits)


def _find_unknown(node: MapNode, shape: Group | Choice) -> list[Entry]:
    """Find the unknown keys, except those that the reader explains better: cut texts and typographic damage."""
    return [
        entry
        for before, entry in zip((None, *node.entries), node.entries, strict=False)
        if shape.field(entry.key.text) is None and not entry.key.text.startswith(NOTE_PREFIX)
        if not find_cut_text(before, entry, shape) and not values.damaged(entry.key.text)
    ]


def _looks_like_one_item(node: MapNode, shape: Group | Choice) -> bool:
    """False for items by name, such as `{first: {...}, second: {...}}`."""
    if isinstance(shape, Choice) and rearrange(node, shape) is not None:
        return True
    return any(shape.field(entry.key.text) for entry in node.entries)


def _find_word(node: MapNode, shape: Choice) -> str:
    written = set(node.keys())
    return next((word.key for word in shape.words if word.key in written), "")


def _find_setting(word: str) -> tuple[str, str] | None:
    """Find the section and the key of a setting that is written at the top, such as `latency`."""
    for section in TOP.fields:
        group = group_of(section) if section.key in {"network", "consensus", "governance"} else None
        keys = [key.key for key in group.fields] if group else []
        if meant := same_word(word, keys) or find_synonym(word, keys):
            return section.key, meant
    return None


def _free_keys(node: MapNode, keys: Sequence[Key]) -> Collection[str]:
    written = set(node.keys())
    return [key.key for key in keys if key.key not in written and not key.unavailable]


def _written_keys(node: MapNode, shape: Group | Choice) -> list[str]:
    return [entry.key.text for entry in node.entries if shape.field(entry.key.text)]


def _names_an_office(text: str) -> bool:
    return is_office_code(text) or len(offices_called(text)) == 1


def _rename(node: MapNode, renamed: Entry, key: str) -> MapNode:
    entries = (
        Entry(replace(entry.key, text=key), entry.value) if entry is renamed else entry for entry in node.entries
    )
    return MapNode(node.spot, tuple(entries))


def _text_of(node: Node, key: str) -> str:
    value = node.get(key) if isinstance(node, MapNode) else None
    return value.text if isinstance(value, ScalarNode) else ""


def _build_node(value: Data, spot: Position) -> Node:
    if isinstance(value, str):
        return ScalarNode(spot, value)
    if isinstance(value, dict):
        return MapNode(
            spot, tuple(Entry(ScalarNode(spot, key), _build_node(part, spot)) for key, part in value.items())
        )
    return ListNode(spot, tuple(_build_node(item, spot) for item in value))
