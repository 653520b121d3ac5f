"""Write out a value that is valid as it stands, but short for a group, so that it can be merged with one.

    consensus: pbft      ->  consensus: {protocol: pbft}
    crash: [EM, GB]      ->  crash: {office: [EM, GB]}
    governance: majority ->  governance: {model: one-office-one-vote, quota: majority}
    offices: [EM, GB]    ->  offices: {EM: {}, GB: {}}

Not here: the abbreviations that the reader does not accept, which are always expanded (`abbreviations`).
"""

from ipchain.scenario.reading.binding import Key, KeyGroup, ListOf, MappingOf, Shape, ShapeByYamlForm, TaggedGroup
from ipchain.scenario.reading.corrections import find_equivalent_keyword
from ipchain.scenario.reading.named_rules import NAMED_RULES
from ipchain.scenario.reading.parsed import ProblemReport
from ipchain.scenario.reading.party_lists import expand_parties
from ipchain.scenario.reading.translation import ValueTranslator
from ipchain.scenario.sections.governance import DEFAULT_GOVERNANCE_MODEL, GOVERNANCE_SHORTHANDS
from ipchain.scenario.sections.top_level import PARTIES
from ipchain.scenario.yaml.tree import Entry, ListNode, MapNode, Node, ScalarNode


def get_group_shape(shape: Shape | None) -> Shape | None:
    """Return the shape that applies if the value is a mapping. In place of a list, that is the shape of one item."""
    if isinstance(shape, ListOf):
        shape = shape.item_shape
    return shape.mapping_shape if isinstance(shape, ShapeByYamlForm) else shape


def get_item_shape(shape: Shape | None) -> Shape | None:
    """Return the shape of the items if the value is a list."""
    list_shape = shape.list_shape if isinstance(shape, ShapeByYamlForm) else shape
    return list_shape.item_shape if isinstance(list_shape, ListOf) else None


def lists_groups(shape: Shape | None) -> bool:
    """Return whether this is a list of groups, such as the faults. A list of words, such as `veto`, is one value."""
    return isinstance(get_item_shape(shape), KeyGroup | TaggedGroup)


def is_roster(shape: Shape | None) -> bool:
    """Return whether this is a list of names that may also be written with details: the offices or the parties."""
    if not isinstance(shape, ShapeByYamlForm):
        return False
    return shape.list_shape is not None and isinstance(shape.mapping_shape, MappingOf)


def to_long_form(node: Node, shape: Shape | None, top: Node | None = None) -> Node:
    """Return the group that the value is short for, or else the value. New keys get the position of the value.

    `top` is the tree of the scenario, whose plugins take precedence over the names of voting rules.
    """
    if isinstance(node, MapNode) or not isinstance(shape, ShapeByYamlForm):
        return node
    if shape is PARTIES:
        return expand_parties(node, ProblemReport())
    if is_roster(shape):
        return _expand_names(node)

    if shape.scalar_shape is GOVERNANCE_SHORTHANDS and _names_voting_rule(node, top):
        model = Entry(ScalarNode(node.spot, "model"), ScalarNode(node.spot, DEFAULT_GOVERNANCE_MODEL))
        return MapNode(node.spot, (model, Entry(ScalarNode(node.spot, "quota"), node)))

    key = _find_implied_key(node, shape)
    if key is None:
        return node
    return MapNode(node.spot, (Entry(ScalarNode(node.spot, key.name), node),))


def _names_voting_rule(node: Node, top: Node | None) -> bool:
    if not isinstance(node, ScalarNode) or not find_equivalent_keyword(node.text, NAMED_RULES):
        return False
    return not ValueTranslator(top).names_plugin(GOVERNANCE_SHORTHANDS.noun, node.text)


def _expand_names(node: Node) -> Node:
    if not isinstance(node, ListNode):
        return node
    names = [item for item in node.items if isinstance(item, ScalarNode)]
    if len({name.text for name in names}) < len(node.items):
        return node  # the reader reports the repeated or invalid item
    return MapNode(node.spot, tuple(Entry(name, MapNode(name.spot, ())) for name in names))


def _find_implied_key(node: ScalarNode | ListNode, shape: ShapeByYamlForm) -> Key | None:
    group = shape.mapping_shape
    if not isinstance(group, KeyGroup):
        return None
    if isinstance(node, ScalarNode):
        return group.fields[0] if node.text and shape.scalar_shape else None
    if shape.list_shape is None:  # values to compare, as in `consensus: [raft, pbft]`
        lists_words = all(isinstance(item, ScalarNode) for item in node.items)
        return group.fields[0] if lists_words else None

    item_shape = get_item_shape(shape)
    return next((key for key in group.fields if get_item_shape(key.shape) == item_shape), None)
