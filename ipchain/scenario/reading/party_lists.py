"""Expand the short forms of `parties` into the one form that the loader reads: a mapping of ids to details.

[Alice, Acme Ltd]             ->  {Alice: {}, Acme-Ltd: {name: Acme Ltd}}
[{name: Alice, home: US}]     ->  {Alice: {name: Alice, home: US}}
{Acme Ltd: {home: GB}}        ->  {Acme-Ltd: {home: GB, name: Acme Ltd}}
"""

from collections.abc import Collection, Mapping
from dataclasses import replace
from itertools import count

from ipchain.problems import truncate
from ipchain.scenario.reading.parsed import ProblemReport
from ipchain.scenario.reading.reader import NOTE_PREFIX
from ipchain.scenario.yaml import values
from ipchain.scenario.yaml.tree import Entry, ListNode, MapNode, Node, ScalarNode, get_text


def expand_parties(node: Node, report: ProblemReport, declared: Node | None = None) -> Node:
    """Return the parties as a mapping by id. A scalar is left for the reader to report.

    `declared` are the expanded parties that these will be merged with. A party of the same name gets the same id.
    """
    if isinstance(node, ScalarNode):
        return node
    written_entries = node.entries if isinstance(node, MapNode) else _list_entries(node, report)
    declared_entries = declared.entries if isinstance(declared, MapNode) else ()
    ids_by_name = {get_text(entry.value, "name"): entry.key.text for entry in declared_entries}
    used_ids = {entry.key.text for entry in written_entries}
    used_ids.update(entry.key.text for entry in declared_entries if get_text(entry.value, "name"))
    entries = []
    for entry in written_entries:
        party = _ensure_valid_id(entry, used_ids, ids_by_name)
        used_ids.add(party.key.text)
        entries.append(party)
    return MapNode(node.spot, tuple(entries))


def _list_entries(parties: ListNode, report: ProblemReport) -> tuple[Entry, ...]:
    """Convert the items of a list to entries of a mapping. Report and skip unnamed and duplicate parties."""
    entries: dict[str, Entry] = {}
    for item in parties.items:
        entry = _parse_item(item)
        if entry is None:
            report.add("E206", item.spot, "this party has no name", "write it like '{name: Alice, home: US}'")
        elif entry.key.text in entries:
            message = f"the party '{truncate(entry.key.text)}' appears twice"
            report.add("E408", entry.key.spot, message, "remove one of the two")
        else:
            entries[entry.key.text] = entry
    return tuple(entries.values())


def _parse_item(item: Node) -> Entry | None:
    """Parse `Alice`, `{name: Alice}`, `{id: alice}` or `Alice: {...}`. None for anything else."""
    if isinstance(item, ScalarNode):
        return Entry(item, MapNode(item.spot, ())) if item.text else None
    if isinstance(item, ListNode):
        return None
    party_id = item.get("id") or item.get("name")
    if isinstance(party_id, ScalarNode):
        details = tuple(entry for entry in item.entries if entry.key.text != "id")
        return Entry(ScalarNode(item.spot, party_id.text), MapNode(item.spot, details))
    return item.entries[0] if len(item.entries) == 1 else None


def _ensure_valid_id(party: Entry, used_ids: Collection[str], ids_by_name: Mapping[str, str]) -> Entry:
    """Derive an id for a party whose key is not a valid one, and keep that key as the party's name."""
    key = party.key
    if not key.text or key.text.startswith(NOTE_PREFIX) or _is_valid_id(key.text):
        return party
    details = party.value
    if isinstance(details, ScalarNode) and not details.text:
        details = MapNode(details.spot, ())
    if not isinstance(details, MapNode):
        return party

    name = details.get("name")
    if name is None:
        details = MapNode(details.spot, (*details.entries, Entry(ScalarNode(key.spot, "name"), key)))
    elif not isinstance(name, ScalarNode) or name.text != key.text:
        return party  # the key is meant as an id, so the reader reports it

    if key.text in ids_by_name:
        return Entry(replace(key, text=ids_by_name[key.text]), details)
    party_id = values.hyphenate(key.text)
    is_usable = key.text.isascii() and _is_valid_id(party_id) and not party_id.startswith(NOTE_PREFIX)
    if not is_usable or party_id in used_ids:
        party_id = next(f"party-{number}" for number in count(1) if f"party-{number}" not in used_ids)
    return Entry(replace(key, text=party_id), details)


def _is_valid_id(text: str) -> bool:
    return isinstance(values.parse_name(text), str)
