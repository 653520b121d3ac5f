"""The settings that a file writes, and its tree without some of them.

A setting is a key that says how the consortium works, and has a default. Who takes part and what happens are none.
"""

from collections.abc import Iterator, Sequence
from typing import Final, NamedTuple

from ipchain.rights.clauses import NEWEST_EDITION
from ipchain.scenario.reading.binding import Group, Key
from ipchain.scenario.sections.consensus import CONSENSUS
from ipchain.scenario.sections.governance import GOVERNANCE
from ipchain.scenario.sections.ledgers import LINK
from ipchain.scenario.sections.network import NETWORK
from ipchain.scenario.sections.top_level import HEADER, OFFICE, TOP
from ipchain.scenario.yaml.tree import Entry, ListNode, MapNode, Node, ScalarNode
from ipchain.scenario.yaml.writing import Data, one_line

Path = tuple[str | int, ...]
"""Keys and places in lists, from the top of a file."""

_GROUPS: Final = {"consensus": CONSENSUS, "governance": GOVERNANCE, "network": NETWORK}
"""Each of their keys is a setting. A single value stands for the first."""
_NO_SETTINGS: Final = frozenset(
    {"ipchain", "duration", "extends", "plugins", "offices", "parties", "ledgers", "links", "holdings", "steps", "load"}
    | {"motions", "faults", "expect", "ask", "answers", "built_in", "variants", "compare", "measure", "budget"}
    | {"switched_off", "skip_quiet", *(key.key for key in HEADER if key.key != "law")}
)
_OF_AN_OFFICE: Final = ("weight", "review", "closed")
_OF_NO_LINK: Final = ("id", "between")
_OF_NOTARIES: Final = ("notaries", "signatures")


class Setting(NamedTuple):
    """One written setting. `of` is its ledger, link or office; `needs` is the setting without which it is none."""

    name: str
    path: Path
    key: Key
    node: Node
    default: str
    of: str = ""
    needs: str = ""

    @property
    def is_default(self) -> bool:
        """True if the file only repeats the default."""
        data = data_of(self.node)
        return data in (self.default, {"model": self.default}) or one_line(data) == self.default


def data_of(node: Node) -> Data:
    """A node without its positions."""
    if isinstance(node, MapNode):
        return {one.key.text: data_of(one.value) for one in node.entries}
    return [data_of(one) for one in node.items] if isinstance(node, ListNode) else node.text


def written_settings(tree: MapNode) -> Iterator[Setting]:
    """Those at the top in the order of the file, then those of offices, ledgers and links."""
    for name, node in _entries(tree):
        if name in _GROUPS:
            yield from _of_group((name,), node, _GROUPS[name])
        elif name not in _NO_SETTINGS and (key := TOP.field(name)):
            yield Setting(name, (name,), key, node, NEWEST_EDITION if name == "law" else key.default)
    for code, office in _entries(tree.get("offices")):
        for name, node in _entries(office):
            if name in _OF_AN_OFFICE and (key := OFFICE.field(name)):
                yield Setting(f"offices.{code}.{name}", ("offices", code, name), key, node, key.default, code)
    for ledger, details in _entries(tree.get("ledgers")):
        for name, node in (entry for entry in _entries(details) if entry[0] in _GROUPS):
            yield from (one._replace(of=ledger) for one in _of_group(("ledgers", ledger, name), node, _GROUPS[name]))
    links = tree.get("links")
    for place, link in enumerate(links.items if isinstance(links, ListNode) else ()):
        named = dict(_entries(link)).get("id")
        of = named.text if isinstance(named, ScalarNode) else f"link-{place + 1}"
        for name, node in _entries(link):
            if name not in _OF_NO_LINK and (key := LINK.field(name)):
                needs = f"links.{of}.proof" if name in _OF_NOTARIES else ""
                yield Setting(f"links.{of}.{name}", ("links", place, name), key, node, key.default, of, needs)


def _entries(node: Node | None) -> list[tuple[str, Node]]:
    return [(one.key.text, one.value) for one in node.entries] if isinstance(node, MapNode) else []


def _of_group(path: tuple[str, ...], node: Node, group: Group) -> Iterator[Setting]:
    first, prefix = group.fields[0], ".".join(path)
    if isinstance(node, ScalarNode):
        yield Setting(f"{prefix}.{first.key}", path, first, node, first.default)
    for name, value in _entries(node):
        if key := group.field(name):
            needs = f"{prefix}.{first.key}" if key.models and first.default not in key.models else ""
            yield Setting(f"{prefix}.{name}", (*path, name), key, value, key.default, needs=needs)


def without_settings(tree: MapNode, names: Sequence[str]) -> MapNode:
    """The tree without these settings, and without those that need them."""
    for one in [one for one in written_settings(tree) if one.name in names or one.needs in names]:
        tree = _without_key(tree, one.path)
    return tree


def _without_key(node: MapNode, path: Path) -> MapNode:
    def rest(value: Node) -> Node:
        if isinstance(value, MapNode):
            return _without_key(value, path[1:])
        assert isinstance(value, ListNode), value
        items = (
            _without_key(one, path[2:]) if place == path[1] and isinstance(one, MapNode) else one
            for place, one in enumerate(value.items)
        )
        return ListNode(value.spot, tuple(items))

    kept = (one for one in node.entries if path[1:] or one.key.text != path[0])
    return MapNode(
        node.spot, tuple(Entry(one.key, rest(one.value)) if one.key.text == path[0] else one for one in kept)
    )
