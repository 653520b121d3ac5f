"""Finds out whether honest offices came to hold different ledgers: when, who, and which entries they lack."""

from collections.abc import Mapping, Sequence

from msgspec import Struct

from ipchain.checkers.governance.held_blocks import HeldBlocks
from ipchain.names import Height, Micros, OfficeId
from ipchain.trace import BlockCommitted, LedgerShown, OfficeStarted, Trace


class Side(Struct, frozen=True):
    """One of the ledgers at the end: the offices that hold it or a beginning of it alone, and its entries.

    `holder` is an office that has all of it.
    """

    offices: tuple[OfficeId, ...]
    holder: OfficeId
    entries: frozenset[str]


class Split(Struct, frozen=True):
    """At `at_us` two `offices` had different blocks at `height`. `sides` are those of the end, the largest first."""

    at_us: Micros
    height: Height
    offices: tuple[OfficeId, OfficeId]
    sides: tuple[Side, ...]


_SHOW_HEADS = (BlockCommitted, OfficeStarted, LedgerShown)


def split_of(trace: Trace, honest: Sequence[OfficeId]) -> Split | None:
    """The split of a run; None if all honest offices held one ledger. This needs no check of the scenario."""
    first_at: dict[Height, BlockCommitted] = {}
    blocks: dict[str, BlockCommitted] = {}
    heads: dict[OfficeId, str] = {}
    fork: tuple[Micros, Height, tuple[OfficeId, OfficeId]] | None = None
    for at, event in trace.only(*_SHOW_HEADS):
        if not isinstance(event, _SHOW_HEADS) or event.office not in honest:
            continue
        if isinstance(event, BlockCommitted):
            first_at.setdefault(event.height, event)
            blocks.setdefault(event.block, event)
        head = event.block if isinstance(event, BlockCommitted) else event.head
        if head in blocks:
            heads[event.office] = head
        elif not event.height and isinstance(event, OfficeStarted):
            heads.pop(event.office, None)
        first = first_at.get(event.height)
        if fork is None and first is not None and first.block != head:
            fork = (at, event.height, (first.office, event.office))
    if fork is None:
        return None
    in_order = {office: heads[office] for office in honest if office in heads}
    return Split(*fork, _sides(in_order, blocks))


def split_after_refounding(held: HeldBlocks, honest: Sequence[OfficeId]) -> Split | None:
    """The same for a run with refoundings. Offices that were left behind hold no second ledger."""
    if held.fork is None:
        return None
    heads = {office: head for office in honest if (head := held.heads.get(office, "")) in held.blocks}
    return Split(held.fork.at, held.fork.blocks[0].height, held.fork.offices, _sides(heads, held.blocks))


def _sides(heads: Mapping[OfficeId, str], blocks: Mapping[str, BlockCommitted]) -> tuple[Side, ...]:
    chains = {head: _chain(head, blocks) for head in heads.values()}
    tips = [head for head in chains if not any(head != other and head in chain for other, chain in chains.items())]
    follows = {office: [tip for tip in tips if head in chains[tip]] for office, head in heads.items()}
    sides = (
        Side(
            tuple(office for office, found in follows.items() if found == [tip]),
            next(office for office, head in heads.items() if head == tip),
            frozenset(entry for block in chains[tip] for entry in blocks[block].entries),
        )
        for tip in tips
    )
    return tuple(sorted(sides, key=lambda side: (-len(side.offices), -len(side.entries))))


def _chain(head: str, blocks: Mapping[str, BlockCommitted]) -> frozenset[str]:
    chain = set()
    while head in blocks and head not in chain:
        chain.add(head)
        head = blocks[head].previous
    return frozenset(chain)
