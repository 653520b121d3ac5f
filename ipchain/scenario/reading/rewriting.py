"""Format a rearranged part of a scenario for a corrected line: as its author wrote it, as far as possible."""

import re
from collections.abc import Iterator
from functools import cached_property

from ipchain.problems import Position
from ipchain.scenario.reading.edits import find_span
from ipchain.scenario.yaml.tree import ListNode, MapNode, Node, ScalarNode
from ipchain.scenario.yaml.writing import format_inline_yaml


class Rewriter:
    """Formats nodes in flow style. `top` is the tree before any guess, whose scalars stand for what the file says."""

    def __init__(self, top: MapNode) -> None:
        self._top = top

    def format(self, node: Node) -> str:
        """Format a node on one line."""
        if isinstance(node, MapNode):
            return f"{{{', '.join(self.format_entries(node))}}}"
        if isinstance(node, ListNode):
            return f"[{', '.join(map(self.format, node.items))}]"

        span = find_span(node)
        if span is None or self._texts_by_position.get(node.spot) != [node.text]:
            return format_inline_yaml(node.text)
        needs_quotes_in_braces = not node.quoted and re.search(r"[,:?\[\]{}]", span.marked)
        return format_inline_yaml(span.marked) if needs_quotes_in_braces else span.marked

    def format_entries(self, node: MapNode) -> list[str]:
        """Format each entry of a mapping, as `key: value`."""
        return [f"{self.format(entry.key)}: {self.format(entry.value)}" for entry in node.entries]

    @cached_property
    def _texts_by_position(self) -> dict[Position, list[str]]:
        """The texts that were read at each position. There are several where a scalar was split or expanded."""
        texts: dict[Position, list[str]] = {}
        for scalar in _iter_scalars(self._top):
            texts.setdefault(scalar.spot, []).append(scalar.text)
        return texts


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
