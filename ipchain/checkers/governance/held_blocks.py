"""Who holds which blocks in a run with refoundings: whether there is a second ledger, and what was lost.

A refounding may leave out blocks that only stopped offices have. That is a loss, and no second ledger: those offices
are *left behind*, and their blocks are compared with the others' again only if they start.
"""

from collections.abc import Iterable, Iterator
from typing import Final, NamedTuple

from ipchain.checkers.entries import TAKES_EFFECT
from ipchain.checkers.verdict import CheckCount, TimedEvent
from ipchain.names import Height, Micros, OfficeId
from ipchain.trace import BlockCommitted, EntryExecuted, Event, LedgerShown, OfficeStarted, OfficeStopped, Refounded


class Fork(NamedTuple):
    """From `at` on, two offices held these different blocks."""

    at: Micros
    offices: tuple[OfficeId, OfficeId]
    blocks: tuple[BlockCommitted, BlockCommitted]


class HeldBlocks:
    """Feed it with its `watches`. The attributes are read-only."""

    watches: Final[tuple[type[Event], ...]] = (
        BlockCommitted, EntryExecuted, LedgerShown, OfficeStarted, OfficeStopped, Refounded,
    )  # fmt: skip

    def __init__(self, records: Iterable[TimedEvent] = ()) -> None:
        self.blocks: dict[str, BlockCommitted] = {}
        """Every block by its hash, each after the one before it."""
        self.heads: dict[OfficeId, str] = {}
        """The last block of each office that is not left behind."""
        self.fork: Fork | None = None
        """The first one."""
        self.refoundings: dict[str, tuple[Micros, Refounded]] = {}
        self._effects: dict[str, dict[int, EntryExecuted]] = {}
        self._dropped: dict[str, list[str]] = {}
        """By refounding: the blocks of its old ledger that were final then, and that it did not keep."""
        self._stopped: set[OfficeId] = set()
        self._held: dict[Height, tuple[OfficeId, BlockCommitted]] = {}
        for now, event in records:
            self.observe(now, event)

    def observe(self, now: Micros, event: Event) -> None:
        """Handle one event."""
        if type(event) is BlockCommitted:
            self.blocks.setdefault(event.block, event)
            self._hold(now, event.office, event.block)
        elif type(event) is EntryExecuted and event.outcome in TAKES_EFFECT:
            self._effects.setdefault(self.heads[event.office], {}).setdefault(event.index, event)
        elif type(event) is OfficeStarted:
            self._stopped.discard(event.office)
            self._hold(now, event.office, event.head)
        elif type(event) is LedgerShown and event.up and event.office in self._stopped:
            self._hold(now, event.office, event.head)  # it has started again, and still waits for its peers
        elif type(event) is OfficeStopped:
            self._stopped.add(event.office)
        elif type(event) is Refounded:
            self._refounded(now, event)

    def lost(self, step: str) -> list[EntryExecuted]:
        """The entries that had taken effect before this refounding, and have not on the ledger that it began."""
        return self._without(self._dropped[step], self._following(self.refoundings[step][1].block))

    def gone(self) -> list[EntryExecuted]:
        """The lost entries that only offices hold that were left behind."""
        held = (block.block for head in set(self.heads.values()) for block in self._chain(head))
        return self._without((block for dropped in self._dropped.values() for block in dropped), held)

    def _without(self, dropped: Iterable[str], kept: Iterable[str]) -> list[EntryExecuted]:
        def requests(blocks: Iterable[str]) -> dict[tuple[OfficeId, str], EntryExecuted]:
            return {
                (one.signer, one.reference): one for block in blocks for one in self._effects.get(block, {}).values()
            }

        again = requests(kept)
        return [entry for request, entry in requests(dropped).items() if request not in again]

    def _refounded(self, now: Micros, event: Refounded) -> None:
        self.heads.pop(event.office, None)
        if event.step in self.refoundings:
            return
        self.refoundings[event.step] = (now, event)
        self._dropped[event.step] = self._following(event.head)
        self._held.clear()
        self.heads = {office: head for office, head in self.heads.items() if office not in self._stopped}
        for office, head in self.heads.items():
            self._hold(now, office, head)

    def _hold(self, now: Micros, office: OfficeId, head: str) -> None:
        self.heads[office] = head
        found = None
        for block in self._chain(head) if self.fork is None else ():
            holder, first = self._held.get(block.height, (office, None))
            if first is block:
                break
            if first is None:
                self._held[block.height] = (office, block)
            else:
                found = Fork(now, (holder, office), (first, block))
        self.fork = self.fork or found

    def _chain(self, head: str) -> Iterator[BlockCommitted]:
        while block := self.blocks.get(head):
            yield block
            head = block.previous

    def _following(self, head: str) -> list[str]:
        found = {head: None}
        for block in self.blocks.values():
            if block.previous in found:
                found[block.block] = None
        return list(found)[1:]


class SameLedgerAfterRefounding:
    """`same-ledger` for a run with refoundings."""

    name: Final = "same-ledger"
    watches: Final = HeldBlocks.watches

    def __init__(self) -> None:
        self.tally = CheckCount()
        self._held = HeldBlocks()

    def observe(self, now: Micros, event: Event) -> None:
        """Compare the blocks of an office with those of the others."""
        was_whole = self._held.fork is None
        self._held.observe(now, event)
        self.tally.checks += type(event) is BlockCommitted
        if was_whole and (fork := self._held.fork):
            (first, office), (held, other) = fork.offices, fork.blocks
            self.tally.break_(
                now,
                "same-ledger.fork",
                fork.offices,
                ((now, event),),
                height=held.height,
                first=first,
                first_block=held.block[:12],
                office=office,
                block=other.block[:12],
                at=now,
            )

    def close(self, end: Micros) -> None:
        """No final check is needed."""
