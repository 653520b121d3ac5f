"""Turn the short ways to write `parties` into the one form that the loader reads: ids with details.

[Alice, Acme Ltd]             ->  {Alice: {}, Acme-Ltd: {name: Acme Ltd}}
[{name: Alice, home: US}]     ->  {Alice: {name: Alice, home: US}}
{Acme Ltd: {home: GB}}        ->  {Acme-Ltd: {home: GB, name: Acme Ltd}}
"""

from collections.abc import Collection
from dataclasses import replace
from itertools import count

from ipchain.problems import truncate
from ipchain.scenario.reading.parsed import ProblemReport
from ipchain.scenario.reading.reader import NOTE_PREFIX
from ipchain.scenario.yaml import values
from ipchain.scenario.yaml.tree import Entry, ListNode, MapNode, Node, ScalarNode


def with_expanded_parties(top: MapNode, report: ProblemReport) -> MapNode:
    """Expand the parties of a whole file, so that a path or an extending file can name one."""
    entries = (
        Entry(entry.key, expand_parties(entry.value, report)) if entry.key.text == "parties" else entry
        for entry in top.entries
    )
    return MapNode(top.spot, tuple(entries))


def expand_parties(node: Node, report: ProblemReport) -> Node:
    """Return the parties as a group by id. A single value is left for the reader to report."""
    if isinstance(node, ScalarNode):
        return node
    written = node.entries if isinstance(node, MapNode) else _list_entries(node, report)
    taken = {entry.key.text for entry in written}
    entries = []
    for entry in written:
        party = _with_valid_id(entry, taken)
        taken.add(party.key.text)
        entries.append(party)
    return MapNode(node.spot, tuple(entries))


def _list_entries(parties: ListNode, report: ProblemReport) -> tuple[Entry, ...]:
    entries: dict[str, Entry] = {}
    for item in parties.items:
        entry = _parse_item(item)
        if entry is None:
            report.add("E206", item.spot, "this party has no name", "write it like '{name: Alice, home: US}'")
        elif entry.key.text in entries:
            message = f"the party '{truncate(entry.key.text)}' stands twice"
            report.add("E408", entry.key.spot, message, "take one of the two away")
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


def _with_valid_id(party: Entry, taken: Collection[str]) -> Entry:
    """Derive an id from a name that cannot be one, and keep the name."""
    name = party.key
    if not name.text or name.text.startswith(NOTE_PREFIX) or isinstance(values.name(name.text), str):
        return party
    details = party.value
    if isinstance(details, ScalarNode) and not details.text:
        details = MapNode(details.spot, ())
    if not isinstance(details, MapNode):
        return party
    if details.get("name") is None:
        details = MapNode(details.spot, (*details.entries, Entry(ScalarNode(name.spot, "name"), name)))
    elif getattr(details.get("name"), "text", "") != name.text:
        return party  # the key is meant as an id, so the reader reports it

    party_id = values.hyphenate(name.text)
    is_usable = name.text.isascii() and isinstance(values.name(party_id), str) and not party_id.startswith(NOTE_PREFIX)
    if not is_usable or party_id in taken:
        party_id = next(f"party-{number}" for number in count(1) if f"party-{number}" not in taken)
    return Entry(replace(name, text=party_id), details)
