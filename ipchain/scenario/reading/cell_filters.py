"""Let a filter on the cells of a comparison name a setting and its value, as `sweep` does.

    where: {network.delay: 10 ms}    ->  where: {network: [10ms]}

The filters are the `where` of an expectation, and `exclude`, `include` and `baseline` under `compare`. Later passes see
only the names of variants.
"""

from collections.abc import Mapping, Sequence
from typing import Final

from ipchain.foundation.suggestions import format_short_list
from ipchain.problems import truncate
from ipchain.scenario.reading.abbreviations import expand_path, find_child_shape
from ipchain.scenario.reading.binding import KeyGroup, Shape, TaggedGroup
from ipchain.scenario.reading.long_forms import get_item_shape, to_long_form
from ipchain.scenario.reading.merging import remove_key, replace_entry
from ipchain.scenario.reading.office_keys import find_twin_key
from ipchain.scenario.reading.parsed import ProblemReport
from ipchain.scenario.reading.reader import NOTE_PREFIX
from ipchain.scenario.reading.translation import ValueTranslator, translate_keys, translate_path
from ipchain.scenario.sections.top_level import TOP_LEVEL_KEYS
from ipchain.scenario.settings import strip_positions
from ipchain.scenario.yaml.tree import Entry, ListNode, MapNode, Node, ScalarNode, get_text
from ipchain.scenario.yaml.writing import format_inline_yaml

_FILTER_PATHS: Final = (("expect", "where"), ("compare", "exclude"), ("compare", "include"), ("compare", "baseline"))
_SINGLE_CELL_KEYS: Final = frozenset({"include", "baseline"})

_Setting = tuple[Node, Shape | None]


class SweptVariantName(ScalarNode):
    """The name of a variant that a sweep has built, and that therefore keeps the rest of its section."""

    __slots__ = ()


def resolve_cell_filters(top: Node, report: ProblemReport) -> Node:
    """Replace the settings in all filters by the variants that have them. The tree's sweeps are expanded."""
    if not isinstance(top, MapNode):
        return top
    variants = top.get("variants")
    resolver = _Resolver(variants if isinstance(variants, MapNode) else MapNode(top.spot, ()), report)
    for path in _FILTER_PATHS:
        top = resolver.resolve_below(top, path, is_single=path[-1] in _SINGLE_CELL_KEYS) or top
    return top


class _Resolver:
    """Resolves filters against the variants of one comparison."""

    def __init__(self, variants: MapNode, report: ProblemReport) -> None:
        self._variants = variants
        self._report = report

    def resolve_below(self, node: Node, path: Sequence[str], *, is_single: bool) -> Node | None:
        """Resolve the filters at a path through all list items. Drop faulty ones, so that no second error follows."""
        if isinstance(node, ListNode) and node.items:
            resolved_items = (self.resolve_below(item, path, is_single=is_single) for item in node.items)
            items = tuple(item for item in resolved_items if item is not None)
            return ListNode(node.spot, items) if items else None
        if not isinstance(node, MapNode):
            return node
        if not path:
            problem_count = len(self._report.problems)
            cell_filter = self._resolve_filter(node, is_single=is_single)
            return cell_filter if len(self._report.problems) == problem_count else None

        entry = node.get_entry(path[0])
        if entry is None:
            return node
        value = self.resolve_below(entry.value, path[1:], is_single=is_single)
        return remove_key(node, path[0]) if value is None else replace_entry(node, entry, Entry(entry.key, value))

    def _resolve_filter(self, cell_filter: MapNode, *, is_single: bool) -> MapNode:
        """Give each axis one entry, with the variants that meet all conditions on it."""
        conditions_by_axis: dict[str, list[Entry]] = {}
        for entry in cell_filter.entries:
            conditions_by_axis.setdefault(_split_path(entry)[0], []).append(entry)

        entries = []
        for axis, conditions in conditions_by_axis.items():
            selections = [self._select_variants(condition) for condition in conditions]
            if not all(selections) or (selections == [_list_texts(conditions[0].value)] and cell_filter.get(axis)):
                entries += conditions  # the reader checks the names of variants
                continue

            names = [name for name in selections[0] if all(name in selection for selection in selections)]
            position = conditions[0].key.spot
            if not names:
                self._report.add("E410", position, f"no variant of '{axis}' has all these values")
            elif is_single and len(names) > 1:
                message = f"this must be one cell, but it matches {format_short_list(names)}"
                self._report.add("E410", position, message, "name the other settings that vary too")
            else:
                items = tuple(ScalarNode(conditions[0].value.spot, name) for name in names)
                value = items[0] if is_single else ListNode(conditions[0].value.spot, items)
                entries.append(Entry(ScalarNode(position, axis), value))
        return MapNode(cell_filter.spot, tuple(entries))

    def _select_variants(self, condition: Entry) -> list[str]:
        """List the variants that a condition names. Empty if it is invalid, which is reported only for a path."""
        keys = _split_path(condition)
        variants = self._variants.get(keys[0])
        if not isinstance(variants, MapNode):
            variants = MapNode(condition.key.spot, ())
        written_names = _list_texts(condition.value)
        if len(keys) == 1 and written_names and set(written_names) <= set(variants.keys()):
            return written_names

        settings = {
            variant.key: _find_setting(variant.value, keys)
            for variant in variants.entries
            if not variant.key.text.startswith(NOTE_PREFIX)
        }
        values = {name.text: setting for name, setting in settings.items() if setting is not None}
        names = _match_values(condition.value, values)
        if len(keys) == 1:
            return names

        path = truncate(condition.key.text)
        # Such a variant takes a default, which may be the wanted value.
        unset_names = [
            name.text for name in settings if name.text not in values and not isinstance(name, SweptVariantName)
        ]
        if not values:
            self._report.add("E410", condition.key.spot, f"'{path}' does not vary", "write a path as under 'sweep'")
        elif unset_names:
            message = f"'{path}' is not set in {format_short_list(unset_names)}"
            self._report.add("E410", condition.key.spot, message, f"set it there, or name variants of '{keys[0]}'")
        elif not names:
            texts = dict.fromkeys(format_inline_yaml(strip_positions(value)) for value, _ in values.values())
            note = f"it takes {format_short_list(texts)}"
            self._report.add("E410", condition.value.spot, f"no cell has this value of '{path}'", note)
        else:
            return names
        return []


def _split_path(entry: Entry) -> list[str]:
    if entry.key.text.startswith(NOTE_PREFIX):
        return [entry.key.text]
    return translate_path(entry.key.text.split("."))[0]


def _list_texts(node: Node) -> list[str]:
    items = node.items if isinstance(node, ListNode) else (node,)
    return [item.text if isinstance(item, ScalarNode) else "" for item in items]


def _find_setting(variant: Node, keys: Sequence[str]) -> _Setting | None:
    """Find the value that a variant has at a path, whose first key is the axis."""
    tree = MapNode(variant.spot, (Entry(ScalarNode(variant.spot, keys[0]), variant),))
    node: Node = tree
    shape: Shape | None = TOP_LEVEL_KEYS
    for key in translate_path(expand_path(tree, keys))[0]:
        if isinstance(node, ListNode) and isinstance(get_item_shape(shape), KeyGroup | TaggedGroup):
            items = (item for index, item in enumerate(node.items) if key in {str(index), get_text(item, "id")})
            child = next(items, None)
            shape = get_item_shape(shape)
        else:
            group = to_long_form(node, shape)
            if not isinstance(group, MapNode):
                return None
            twin = find_twin_key(shape, key) if isinstance(shape, KeyGroup) else None
            child = group.get(key) or (group.get(twin.name) if twin else None)
            shape = find_child_shape(shape, key)
        if child is None:
            return None
        node = child
    return node, shape


def _match_values(wanted: Node, settings: Mapping[str, _Setting]) -> list[str]:
    """List the variants with the wanted value. A list that is no value gives alternatives. Empty if one is missing."""
    names = [name for name, (value, shape) in settings.items() if _normalise(value, shape) == _normalise(wanted, shape)]
    if names or not isinstance(wanted, ListNode):
        return names
    for item in wanted.items:
        matches = _match_values(item, settings)
        if not matches:
            return []
        names += matches
    return list(dict.fromkeys(names))


def _normalise(value: Node, shape: Shape | None) -> object:
    """Reduce a value to what does not depend on its spelling."""
    if isinstance(value, ScalarNode):
        return ValueTranslator(None).translate(value.text, shape).replace(" ", "")
    if isinstance(value, ListNode):
        return [_normalise(item, get_item_shape(shape)) for item in value.items]
    entries = translate_keys(value, shape).entries
    return {entry.key.text: _normalise(entry.value, find_child_shape(shape, entry.key.text)) for entry in entries}
