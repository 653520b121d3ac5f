"""Detects a fork between the ledgers of honest offices: when it began, and each branch's offices and entries."""

from collections.abc import Iterable, Mapping, Sequence

from msgspec import Struct

from ipchain.foundation.names import Height, Micros, OfficeId
from ipchain.foundation.trace import BlockCommitted, Event, LedgerShown, OfficeStarted
from ipchain.foundation.trace.skips import SkippedPositions


class ForkBranch(Struct, frozen=True):
    """One branch of a fork at the end of the run, with all entries that it executed.

    `offices` are those whose copy is a prefix of this branch and of no other. `representative` is an office that has
    all of it.
    """

    offices: tuple[OfficeId, ...]
    representative: OfficeId
    entries: frozenset[str]


class ForkSide(Struct, frozen=True):
    """One of the blocks at the height of a fork, its batch, and the honest offices that ever committed it."""

    block: str
    batch: str
    offices: tuple[OfficeId, ...]


class LedgerFork(Struct, frozen=True):
    """A fork: at `at_us`, the two `offices` had different blocks at `height`.

    `branches` are those at the end of the run, the one with the most offices first. `sides` are in the order of
    their first commits; an office that replaced its block is on two of them.
    """

    at_us: Micros
    height: Height
    offices: tuple[OfficeId, OfficeId]
    branches: tuple[ForkBranch, ...]
    sides: tuple[ForkSide, ...] = ()


HEAD_EVENTS = (BlockCommitted, OfficeStarted, LedgerShown)
"""The events that reveal the head of an office's ledger."""


def find_ledger_fork(records: Iterable[tuple[Micros, Event]], honest: Sequence[OfficeId]) -> LedgerFork | None:
    """Find the first fork in a run; None if all honest offices held the same ledger.

    This reads only the trace, so it does not depend on which checks the scenario enables.
    """
    commits: list[BlockCommitted] = []
    first_commits: dict[Height, BlockCommitted] = {}
    blocks: dict[str, BlockCommitted] = {}
    heads: dict[OfficeId, str] = {}
    fork: tuple[Micros, Height, tuple[OfficeId, OfficeId]] | None = None
    skips = SkippedPositions()
    for at_us, event in records:
        skips.observe(at_us, event)
        if not isinstance(event, HEAD_EVENTS) or event.office not in honest:
            continue

        if isinstance(event, BlockCommitted):
            commits.append(event)
            first_commits.setdefault(event.height, event)
            blocks.setdefault(event.block, event)
            head = event.block
        else:
            head = event.head

        if head in blocks:
            heads[event.office] = head
        elif not event.height and isinstance(event, OfficeStarted):  # it started with an empty ledger
            heads.pop(event.office, None)

        first_commit = first_commits.get(event.height)
        if fork is None and first_commit is not None and first_commit.block != head:
            fork = (at_us, event.height, (first_commit.office, event.office))

    if fork is None:
        return None
    ordered_heads = {office: heads[office] for office in honest if office in heads}
    return LedgerFork(*fork, find_branches(ordered_heads, blocks, skips), find_sides(commits, fork[1], honest))


def find_sides(commits: Iterable[BlockCommitted], height: Height, honest: Sequence[OfficeId]) -> tuple[ForkSide, ...]:
    """Group the honest offices by the block that they committed at this height."""
    offices_by_block: dict[tuple[str, str], set[OfficeId]] = {}
    for commit in commits:
        if commit.height == height and commit.office in honest:
            offices_by_block.setdefault((commit.block, commit.batch), set()).add(commit.office)
    return tuple(
        ForkSide(block, batch, tuple(office for office in honest if office in offices))
        for (block, batch), offices in offices_by_block.items()
    )


def find_branches(
    heads: Mapping[OfficeId, str], blocks: Mapping[str, BlockCommitted], skips: SkippedPositions
) -> tuple[ForkBranch, ...]:
    """Build one side for each tip, that is, for each head that no other head extends."""
    chains = {head: _collect_chain(head, blocks) for head in heads.values()}
    tips = [head for head in chains if not _is_extended(head, chains)]
    tips_by_office = {office: [tip for tip in tips if head in chains[tip]] for office, head in heads.items()}

    sides = []
    for tip in tips:
        offices = tuple(office for office, office_tips in tips_by_office.items() if office_tips == [tip])
        holder = next(office for office, head in heads.items() if head == tip)
        entries = frozenset(entry for block in chains[tip] for entry in skips.list_executed_entries(blocks[block]))
        sides.append(ForkBranch(offices, holder, entries))
    return tuple(sorted(sides, key=lambda side: (-len(side.offices), -len(side.entries))))


def _is_extended(head: str, chains: Mapping[str, frozenset[str]]) -> bool:
    return any(head != other_head and head in chain for other_head, chain in chains.items())


def _collect_chain(head: str, blocks: Mapping[str, BlockCommitted]) -> frozenset[str]:
    """Collect the hashes of a block and of all its known ancestors."""
    chain = set()
    while head in blocks and head not in chain:
        chain.add(head)
        head = blocks[head].previous
    return frozenset(chain)
