"""Finds the changes of owner or licence in each block of a ledger, on every branch.

A right's first appearance on the ledger, by filing or import, is no change. Nor is a further recordal of a sale.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping
from typing import Final, NamedTuple

from ipchain.analysis.metrics.committed_blocks import CommittedBlocks
from ipchain.analysis.metrics.requests import EFFECTIVE_OUTCOMES
from ipchain.foundation.names import Height, Micros, OfficeId
from ipchain.foundation.trace import BlockCommitted, EntriesRepeated, EntryExecuted, Event, ItemsCopied, PacketTaken
from ipchain.ledger.transaction import SignedTransaction
from ipchain.rights.actions import OWNER_FIELD, Assign, Correct
from ipchain.rights.records.contract_terms import digest_terms
from ipchain.rights.records.entry_reader import parse_entry

_CHANGING_VERBS: Final = frozenset({"assign", "license", "end-licence"})

_Sales = dict[tuple[str, bytes], OfficeId]
"""The office that first entered an assignment, by the right as it was filed and the digest of the terms."""


class Change(NamedTuple):
    """A change of a right's owners or licences. Its `source`, an entry or a packet, is the same on every branch."""

    right: str
    source: str


def find_changes(
    records: Iterable[tuple[Micros, Event]], blocks: CommittedBlocks, *, has_one_title: bool = True
) -> Mapping[str, set[Change]]:
    """Find the changes by block. Blocks without any are left out."""
    entries_by_block, changes_by_block = _read_blocks(records)
    for leaf in blocks.list_leaves():
        owners_by_title: dict[tuple[str, str], object] = {}
        sales: _Sales = {}
        for block in blocks.list_chain(leaf):
            for change in _iter_changes(entries_by_block[block], owners_by_title, sales, has_one_title=has_one_title):
                changes_by_block[block].add(change)
    return dict(changes_by_block)


def _read_blocks(
    records: Iterable[tuple[Micros, Event]],
) -> tuple[defaultdict[str, list[EntryExecuted]], defaultdict[str, set[Change]]]:
    """Collect, by block, the first report of each entry, and the licences that arrived from other ledgers."""
    entries_by_block: defaultdict[str, list[EntryExecuted]] = defaultdict(list)
    licences_by_block: defaultdict[str, set[Change]] = defaultdict(set)
    first_entries_by_height: dict[Height, list[EntryExecuted]] = {}
    heads: defaultdict[OfficeId, str] = defaultdict(str)  # a caller's own trace may have no blocks
    for _, event in records:
        if type(event) is EntryExecuted:
            entries = entries_by_block[heads[event.office]]
            if not entries or event.index > entries[-1].index:  # skipped entries leave gaps
                entries.append(event)
        elif type(event) is BlockCommitted:
            heads[event.office] = event.block
            first_entries_by_height.setdefault(event.height, entries_by_block[event.block])
        elif type(event) is EntriesRepeated:
            entries = entries_by_block[heads[event.office]]
            if event.index == len(entries):  # after a fork, two blocks can have the same entries
                entries += first_entries_by_height[event.height][event.index : event.index + event.count]
        elif (type(event) is PacketTaken or type(event) is ItemsCopied) and _brings_licence(event):
            licences_by_block[heads[event.office]].add(Change(event.right, f"{event.link}/{event.number}"))
    return entries_by_block, licences_by_block


def _brings_licence(event: PacketTaken | ItemsCopied) -> bool:
    if isinstance(event, PacketTaken):
        return event.kind == "licence" and not event.reason
    return any(item_type == "licences" for (item_type, _, _), _ in event.newer)


def _iter_changes(
    entries: Iterable[EntryExecuted],
    owners_by_title: dict[tuple[str, str], object],
    sales: _Sales,
    *,
    has_one_title: bool,
) -> Iterator[Change]:
    """Yield the changes that these entries make, and update the owners.

    Comparing the owners finds the decisions on a title, and the assignments that arrive from other ledgers.
    """
    for entry in entries:
        if not entry.owners or entry.outcome not in EFFECTIVE_OUTCOMES:
            continue
        title = (entry.right, "" if has_one_title else entry.register)
        previous_owners = owners_by_title.get(title, entry.owners)
        owners_by_title |= map_owners_by_title(entry, has_one_title=has_one_title)
        if entry.verb == "record" and not has_one_title:
            continue
        if entry.verb == "assign":
            first_office = _note_sale(entry, sales)
            if first_office != entry.signer and (entry.owners == previous_owners or not has_one_title):
                continue
        if entry.verb in _CHANGING_VERBS or entry.owners != previous_owners or _corrects_owner(entry):
            yield Change(entry.right, entry.entry)


def map_owners_by_title(entry: EntryExecuted, *, has_one_title: bool) -> dict[tuple[str, str], object]:
    """Map each division that an entry wrote, with the register if that has its own title, to its owners afterwards."""
    owners_by_title: dict[tuple[str, str], object] = {}
    for right, office, _, owners in entry.holdings:
        owners_by_title[right, "" if has_one_title else office] = owners
    owners_by_title[entry.right, "" if has_one_title else entry.register] = entry.owners
    return owners_by_title


def _note_sale(entry: EntryExecuted, sales: _Sales) -> OfficeId:
    """Note an assignment, and return the office that first entered one with its terms."""
    action = parse_entry(SignedTransaction(entry.body, entry.signature)).action
    if not isinstance(action, Assign):
        return entry.signer
    return sales.setdefault((entry.right.partition("/")[0], digest_terms(action)), entry.signer)


def _corrects_owner(entry: EntryExecuted) -> bool:
    """Read the entry itself, because the trace does not show the earlier owners of an imported or divided right."""
    if entry.verb != "correct":
        return False
    action = parse_entry(SignedTransaction(entry.body, entry.signature)).action
    return isinstance(action, Correct) and action.field == OWNER_FIELD
