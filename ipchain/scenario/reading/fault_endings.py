"""Report the end of a fault that is written as an entry of its own, and move it into the fault that it ends.

    - {at: 5 s, crash: GB}        ->  - {at: 5 s, until: 20 s, crash: GB}
    - {at: 20 s, restart: GB}

If no fault fits, or several do, the error has no edit.
"""

from collections.abc import Iterator
from dataclasses import replace
from typing import Final, NamedTuple

from ipchain.problems import MAX_PROBLEMS_SHOWN, truncate
from ipchain.scenario.data.offices import find_offices_by_name
from ipchain.scenario.reading.edits import delete_item, insert_after
from ipchain.scenario.reading.entry_layout import KEYS_NAMING_A_TYPE, guess_layout, looks_like_time
from ipchain.scenario.reading.parsed import ProblemReport
from ipchain.scenario.reading.remedies import FAULTS_ENDED_BY, KEY_REMEDIES
from ipchain.scenario.sections.faults import FAULT
from ipchain.scenario.sections.steps import STEP
from ipchain.scenario.yaml import values
from ipchain.scenario.yaml.tree import Entry, ListNode, MapNode, Node, ScalarNode, get_text

_SECTIONS: Final = ("faults", "steps")
_WORDS_FOR_ANY_TARGET: Final = frozenset({"", "yes", "true", "all", "partition", "network"})


class _Ending(NamedTuple):
    """An item that ends a fault. `word` is its key, such as `restart`, and `targets` the offices or ids it names."""

    item: MapNode
    word: ScalarNode
    targets: frozenset[str]


def move_fault_endings(top: MapNode, report: ProblemReport) -> MapNode:
    """Report each separate end of a fault, and return the tree without it, and with `until` on its fault."""
    items = [item for section in _SECTIONS for item in _list_items(top.get(section)) if isinstance(item, MapNode)]
    endings = [ending for ending in map(_read_ending, items) if ending is not None][:MAX_PROBLEMS_SHOWN]
    if not endings:
        return top

    replacements: dict[int, MapNode | None] = {}
    for ending in endings:
        replacements[id(ending.item)] = None
        message = f"'{ending.word.text}' is not a fault, but the end of one"
        faults = [item for item in items if id(item) not in replacements and _is_ended_by(item, ending)]
        end_time = ending.item.get("at")
        start = faults[0].get_entry("at") if len(faults) == 1 else None
        if start is None or not isinstance(end_time, ScalarNode):
            report.add("E202", ending.word.spot, message, KEY_REMEDIES["fault", ending.word.text])
            continue

        fault = faults[0]
        insertion = insert_after(start, f"until: {end_time.text}")
        deletion = delete_item(ending.item)
        edits = (*insertion, *deletion) if insertion and deletion else ()
        note = f"write 'until: {truncate(end_time.text)}' in the fault in line {fault.spot.line}"
        report.add("E202", ending.word.spot, message, note, edits=edits)
        until = Entry(replace(ending.word, text="until"), end_time)
        replacements[id(fault)] = MapNode(fault.spot, (*fault.entries, until))
    return MapNode(top.spot, tuple(_replace_items(entry, replacements) for entry in top.entries))


def _read_ending(item: MapNode) -> _Ending | None:
    """Read `restart: GB` or `{action: restart, node: GB}`. None for any other item."""
    for entry in item.entries:
        if entry.key.text in FAULTS_ENDED_BY and not looks_like_time(entry):
            word = entry.key
            targets = [entry.value]
        elif entry.key.text in KEYS_NAMING_A_TYPE and get_text(item, entry.key.text) in FAULTS_ENDED_BY:
            word = ScalarNode(entry.value.spot, get_text(item, entry.key.text))
            targets = [other.value for other in item.entries if other is not entry and _is_unknown(other)]
        else:
            continue
        if any(item.get_entry(key.name) for key in (*FAULT.keywords, *STEP.keywords)):
            return None
        names = frozenset(name for target in targets for name in _iter_names(target))
        return _Ending(item, word, names - _WORDS_FOR_ANY_TARGET)
    return None


def _is_unknown(entry: Entry) -> bool:
    return FAULT.find_key(entry.key.text) is None


def _is_ended_by(item: MapNode, ending: _Ending) -> bool:
    """Return whether the item is a fault without an end, of a fitting type and target, that begins before the end."""
    layout = guess_layout(item, FAULT)
    fault = layout.entry if layout else item
    details = next(filter(None, map(fault.get, FAULTS_ENDED_BY[ending.word.text])), None)
    if details is None or fault.get_entry("for") or fault.get_entry("until"):
        return False

    start_us = values.parse_duration(get_text(fault, "at"))
    end_us = values.parse_duration(get_text(ending.item, "at"))
    if isinstance(start_us, int) and isinstance(end_us, int) and start_us >= end_us:
        return False
    return not ending.targets or ending.targets in ({get_text(fault, "id")}, set(_iter_names(details)))


def _iter_names(node: Node) -> Iterator[str]:
    """Yield the scalar values at any depth, with an office's code in place of its name."""
    if isinstance(node, ScalarNode):
        codes = find_offices_by_name(node.text)
        yield codes[0] if len(codes) == 1 else node.text
        return
    children = node.items if isinstance(node, ListNode) else [entry.value for entry in node.entries]
    for child in children:
        yield from _iter_names(child)


def _list_items(node: Node | None) -> tuple[Node, ...]:
    return node.items if isinstance(node, ListNode) else ()


def _replace_items(section: Entry, replacements: dict[int, MapNode | None]) -> Entry:
    """Replace the items of a list by their identity. None deletes an item."""
    if not isinstance(section.value, ListNode):
        return section
    items = (replacements.get(id(item), item) for item in section.value.items)
    return Entry(section.key, ListNode(section.value.spot, tuple(item for item in items if item is not None)))
