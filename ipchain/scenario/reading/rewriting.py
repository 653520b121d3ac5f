"""Format a rearranged part of a scenario for a corrected line: as its author wrote it, and with names for the rest."""

import re
from collections.abc import Iterator
from functools import cached_property

from ipchain.foundation.vocabulary import to_name
from ipchain.problems import Position
from ipchain.scenario.reading.binding import Key, KeyGroup, Shape
from ipchain.scenario.reading.edits import find_span
from ipchain.scenario.reading.translation import translate_tree
from ipchain.scenario.yaml.tree import Entry, ListNode, MapNode, Node, ScalarNode
from ipchain.scenario.yaml.writing import format_inline_yaml


class Rewriter:
    """Formats nodes in flow style. `top` is the tree before any guess, whose scalars stand for what the file says."""

    def __init__(self, top: MapNode) -> None:
        self._top = top

    def format(self, node: Node, shape: Shape) -> str:
        """Format a node of this shape on one line."""
        return self._format(node, _name_words(node, shape))

    def format_entries(self, node: MapNode, shape: Shape) -> list[str]:
        """Format each entry of a mapping of this shape, as `key: value`."""
        return self._format_entries(node, _name_words(node, shape))

    def _format(self, node: Node, named_node: Node) -> str:
        if isinstance(node, MapNode):
            return f"{{{', '.join(self._format_entries(node, named_node))}}}"
        if isinstance(node, ListNode):
            assert isinstance(named_node, ListNode), named_node
            return f"[{', '.join(map(self._format, node.items, named_node.items))}]"

        assert isinstance(named_node, ScalarNode), named_node
        span = find_span(node)
        if span is None or self._texts_by_position.get(node.spot) != [node.text]:
            return format_inline_yaml(named_node.text)
        needs_quotes_in_braces = not node.quoted and re.search(r"[,:?\[\]{}]", span.marked)
        return format_inline_yaml(span.marked) if needs_quotes_in_braces else span.marked

    def _format_entries(self, node: MapNode, named_node: Node) -> list[str]:
        assert isinstance(named_node, MapNode), named_node
        return [
            f"{self._format(entry.key, named_entry.key)}: {self._format(entry.value, named_entry.value)}"
            for entry, named_entry in zip(node.entries, named_node.entries, strict=True)
        ]

    @cached_property
    def _texts_by_position(self) -> dict[Position, list[str]]:
        """The texts that were read at each position. There are several where a scalar was split or expanded."""
        texts: dict[Position, list[str]] = {}
        for scalar in _iter_scalars(self._top):
            texts.setdefault(scalar.spot, []).append(scalar.text)
        return texts


def _name_words(node: Node, shape: Shape) -> Node:
    """Replace the ids in a node of this shape with their names."""
    holder = MapNode(node.spot, (Entry(ScalarNode(node.spot, "value"), node),))
    return translate_tree(holder, KeyGroup("holder", (Key("value", shape, ""),)), lookup=to_name).entries[0].value


def _iter_scalars(node: Node) -> Iterator[ScalarNode]:
    if isinstance(node, ScalarNode):
        yield node
    elif isinstance(node, ListNode):
        for item in node.items:
            yield from _iter_scalars(item)
    else:
        for entry in node.entries:
            yield entry.key
            yield from _iter_scalars(entry.value)
