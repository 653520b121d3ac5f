"""Let every group that names offices or a link accept the keys with which the other groups do.

    loss: {offices: [EM, JP]}       ->  loss: {office: [EM, JP]}
    latency: {between: [EM, JP]}    ->  latency: {link: [EM, JP]}
    byzantine: {office: [QM, QN]}   ->  byzantine: {offices: [QM, QN]}
    isolate: JP                     ->  partition: {isolate: JP}
    eventually: converged           ->  eventually: {converged: all}

The rules follow from the declared shapes, so they hold for a new group too. `abbreviations` and `translation` apply
them, and the JSON Schema and the workbench describe them.
"""

from dataclasses import replace
from typing import Final

from ipchain.foundation.vocabulary import list_spellings, to_id
from ipchain.scenario.reading.binding import (
    OFFICES,
    Key,
    KeyGroup,
    ListOf,
    Scalar,
    Shape,
    ShapeByYamlForm,
    TaggedGroup,
    has_subkey,
)
from ipchain.scenario.yaml.tree import Entry, ListNode, MapNode, get_text

ISOLATE: Final = "isolate"
"""The subkey that may stand in place of its fault."""

_PAIRS: Final = (("office", "offices"), ("at_office", "at_offices"), ("link", "between"))
_TWINS: Final = {**dict(_PAIRS), **{second: first for first, second in _PAIRS}}


def find_written_key(group: KeyGroup | TaggedGroup, name: str) -> Key | None:
    """Find the key that a name stands for: its own, or else its twin."""
    return group.find_key(to_id(group.name, name)) or find_twin_key(group, name)


def find_twin_key(group: KeyGroup | TaggedGroup, name: str) -> Key | None:
    """Find the group's key for the other name of a pair, such as `office` for `offices`, if it takes offices."""
    if name not in _TWINS:
        return None
    twin = group.find_key(to_id(group.name, _TWINS[name]))
    if twin is None or not _takes_offices(twin.shape):
        return None
    # Beside `at_office`, the key `office` has another meaning, and `offices` could stand for either.
    is_ambiguous = twin.name == "office" and (group.find_key("at_office") or group.find_key("at_offices"))
    return None if is_ambiguous else twin


def list_twin_names(group: KeyGroup | TaggedGroup, key: Key) -> list[str]:
    """List the names that stand for a key only because they are its twins."""
    undeclared_names = (name for name in _TWINS if group.find_key(to_id(group.name, name)) is None)
    return [name for name in undeclared_names if find_twin_key(group, name) is key]


def find_parent_key(shape: Shape | None, name: str) -> Key | None:
    """Find the fault in place of which a subkey is written: `partition` for `isolate`."""
    if name != ISOLATE or not isinstance(shape, TaggedGroup):
        return None
    return next((key for key in shape.keywords if has_subkey(key, name)), None)


def list_lone_names(shape: Shape) -> list[str]:
    """List the keys that may be written in place of their group, and then apply to all offices."""
    if not isinstance(shape, KeyGroup) or any(key.is_required for key in shape.fields):
        return []
    keys = (key for key in shape.fields if key.shape == OFFICES and key.name not in _TWINS)
    return [name for key in keys for name in list_spellings(shape.name, key.name)]


def move_to_declared_key(entry: Entry, node: MapNode, shape: Shape) -> Entry:
    """Return an entry of the node under the key that the group declares for its value."""
    name = entry.key.text
    parent = find_parent_key(shape, name)
    if parent is not None and node.get(parent.name) is None:
        return Entry(replace(entry.key, text=parent.name), MapNode(entry.value.spot, (entry,)))
    if not isinstance(shape, KeyGroup):
        return entry

    # A group that declares both twins takes a list or a number under one, and a role under the other.
    twin = find_twin_key(shape, name)
    if twin is None or shape.find_key(name) is None or node.get(twin.name) is not None:
        return entry
    text = get_text(node, name)
    if isinstance(twin.shape, Scalar):
        fits_twin = to_id("role", text.lower()) in {"leader", "follower"}
    else:
        fits_twin = isinstance(entry.value, ListNode) or text.isdecimal()
    return Entry(replace(entry.key, text=twin.name), entry.value) if fits_twin else entry


def _takes_offices(shape: Shape | None) -> bool:
    if isinstance(shape, ShapeByYamlForm):
        return shape.mapping_shape is None and _takes_offices(shape.list_shape)
    if isinstance(shape, ListOf):
        return _takes_offices(shape.item_shape)
    return shape in (Scalar("office"), Scalar("selection"))
