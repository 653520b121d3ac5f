"""Spell out the short forms in which a resolved scenario has a step or fault, so that `but_for` can change one key.

partition: [[EM], [JP, US]]             ->  partition: {groups: [[EM], [JP, US]]}
version: link bridge signatures 2       ->  link: bridge, signatures: 2
"""

from ipchain.governance.motions import Upgrade
from ipchain.governance.settings import SettingsChange, parse_settings_change
from ipchain.scenario.sections.link_motions import parse_link_change, parse_link_draft
from ipchain.scenario.yaml.tree import Entry, ListNode, MapNode, Node, ScalarNode, read_tree
from ipchain.scenario.yaml.writing import YamlData, format_inline_yaml


def expand_short_forms(event: MapNode) -> MapNode:
    """Return the step or fault with a key of its own for each value."""
    return MapNode(event.spot, tuple(Entry(entry.key, _expand_value(entry)) for entry in event.entries))


def _expand_value(entry: Entry) -> Node:
    value = entry.value
    if entry.key.text == "partition" and isinstance(value, ListNode):
        return MapNode(value.spot, (Entry(ScalarNode(value.spot, "groups"), value),))
    if entry.key.text != "propose" or not isinstance(value, MapNode):
        return value

    version = value.get("version")
    if not isinstance(version, ScalarNode):
        return value
    upgrade = read_tree(format_inline_yaml(_decode_upgrade(version.text)), "version")
    assert isinstance(upgrade, MapNode), upgrade
    other_entries = (other for other in value.entries if other.value is not version)
    return MapNode(value.spot, (*other_entries, *upgrade.entries))


def _decode_upgrade(version: str) -> dict[str, YamlData]:
    """Return the keys of the `upgrade` motion that the loader encodes as this version."""
    draft_key, name = parse_link_draft(Upgrade(version))
    if draft_key:
        return {draft_key: name}

    keys: dict[str, YamlData] = {}
    if link_change := parse_link_change(Upgrade(version)):
        keys["link"] = link_change.link
        if link_change.notaries:
            keys["notaries"] = [*link_change.notaries]
        if link_change.signatures:
            keys["signatures"] = str(link_change.signatures)
        return keys

    settings = parse_settings_change(version)
    if settings is None:
        return {"version": version}
    if settings.schema:
        keys["version"] = SettingsChange(settings.schema).version
    else:
        keys["endorse"] = {act: str(count) for act, count in settings.endorsement_policy}
    if settings.from_block:
        keys["from_block"] = str(settings.from_block)
    return keys
