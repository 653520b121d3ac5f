"""Checks agreement, durability and exactly-once execution.

`SameLedger`: there are never two blocks at one height, or two states after one block (R-I7, P-I5).
`NothingLost`: a ledger grows only by the block that follows its last. Entries are executed in order and take effect
once. A restart restores all committed blocks, and they are still there at the end.

Not here: how soon an office must catch up (`liveness`).
"""

from collections import defaultdict
from typing import Final

from ipchain.checkers.entries import POSITION_SHIFT, TAKES_EFFECT
from ipchain.checkers.first_shown import FirstShown
from ipchain.checkers.timeline import Quarantine
from ipchain.checkers.verdict import CheckCount, Handlers, TimedEvent
from ipchain.names import Height, Micros, OfficeId
from ipchain.trace import (
    LOST_UNHEARD,
    BlockCommitted,
    CopyAsked,
    CopyConfirmed,
    EntryExecuted,
    Event,
    LedgerShown,
    OfficeStarted,
    StoreOpened,
)
from ipchain.trace.copies import Copies
from ipchain.trace.events import NEW_STORE


class SameLedger:
    """Never two different blocks at one height, whichever office shows them."""

    __slots__ = ("_first", "tally")
    name: Final = "same-ledger"
    watches: Final[tuple[type[Event], ...]] = (BlockCommitted, OfficeStarted, LedgerShown)

    def __init__(self) -> None:
        self.tally = CheckCount()
        self._first: FirstShown[BlockCommitted] = FirstShown()

    def observe(self, now: Micros, event: Event) -> None:
        """A block at one office, or the head an office shows when it starts and at the end."""
        if type(event) is BlockCommitted:
            first = self._first[event.height]
            self.tally.checks += 1
            if first is None:
                self._first.add(event.height, now, event)
            elif first[1].block != event.block or first[1].state_root != event.state_root:
                self._differ(now, first, event.block, event)
        elif isinstance(event, OfficeStarted | LedgerShown):
            first = self._first[event.height]
            if first is not None:
                self.tally.checks += 1
                if first[1].block != event.head:
                    self._differ(now, first, event.head, event)

    def close(self, end: Micros) -> None:
        """No final check is needed."""

    def _differ(
        self,
        now: Micros,
        shown: tuple[Micros, BlockCommitted],
        block: str,
        event: BlockCommitted | OfficeStarted | LedgerShown,
    ) -> None:
        at, first = shown
        self.tally.break_(
            now,
            "same-ledger.fork" if first.block != block else "same-ledger.state",
            (first.office, event.office),
            ((at, first), (now, event)),
            height=event.height,
            first=first.office,
            first_block=first.block[:12],
            office=event.office,
            block=block[:12],
            at=now,
        )


class _Ledger:
    """What one office has shown of its ledger."""

    __slots__ = ("executed", "head", "height", "waiting")

    def __init__(self) -> None:
        self.height: Height = 0
        self.head: str | None = None
        self.executed = -1
        """The position of the last entry that it executed."""
        self.waiting: list[str] | None = None
        """Entries of its newest block that it has not executed yet, the next one last."""


class NothingLost:
    """Committed blocks survive crashes until the end of the run, and each entry takes effect once.

    An office whose disk lost data may restart with fewer blocks if it enters quarantine; the others then hold them. It
    may refetch lost blocks that no peer had heard of (`LOST_UNHEARD`).
    A read of the latest copy includes everything that was final when it was requested (R-I13).
    """

    __slots__ = (
        "_asked",
        "_effective",
        "_fell_back",
        "_final",
        "_ledgers",
        "_owed",
        "_quarantine",
        "_shown",
        "handlers",
        "tally",
        "watches",
    )
    name: Final = "nothing-lost"

    def __init__(self) -> None:
        self.tally = CheckCount()
        self._asked: dict[tuple[OfficeId, str], Height] = {}
        """By query: the greatest height that was final anywhere when it was made."""
        self._ledgers: defaultdict[OfficeId, _Ledger] = defaultdict(_Ledger)
        self._effective: dict[str, int] = {}
        self._final: Height = 0
        """The greatest height that was made final anywhere."""
        self._shown: list[tuple[Micros, LedgerShown]] = []
        self._quarantine = Quarantine()
        self._owed: dict[OfficeId, tuple[Height, str]] = {}
        """What each office in quarantine had before: height and head."""
        self._fell_back: set[OfficeId] = set()
        """Offices that are starting from a new store, or from a disk that lost blocks no peer had heard of."""
        self.handlers: Handlers = {
            BlockCommitted: self._on_block,
            EntryExecuted: self._on_entry,
            Copies: self._on_copies,
            OfficeStarted: self._on_restart,
            LedgerShown: self._on_final_ledger,
            CopyAsked: self._on_query,
            CopyConfirmed: self._on_read,
            StoreOpened: self._on_store,
        }
        self.watches: tuple[type[Event], ...] = tuple(self.handlers)

    def observe(self, now: Micros, event: Event) -> None:
        """The ledger of one office grew, came back or was shown."""
        self.handlers[type(event)](now, event)

    def close(self, end: Micros) -> None:
        """Check that some office holds every final block. An office that never got a block has not lost it."""
        held = max((shown.height for _, shown in self._shown), default=self._final)
        if held < self._final:
            now, shown = self._shown[-1]
            self.tally.break_(
                now,
                "nothing-lost.gone",
                tuple(shown.office for _, shown in self._shown),
                ((now, shown),),
                held=held,
                final=self._final,
            )

    def _on_store(self, _now: Micros, event: StoreOpened) -> None:
        self._quarantine.observe(event)
        if event.row in {LOST_UNHEARD, NEW_STORE}:
            self._fell_back.add(event.office)

    def _on_query(self, _now: Micros, event: CopyAsked) -> None:
        self._asked[event.office, event.reference] = self._final

    def _on_read(self, now: Micros, event: CopyConfirmed) -> None:
        self.tally.checks += 1
        office, final = event.office, self._asked.get((event.office, event.reference), 0)
        held = self._ledgers[office].height
        if held < final:
            self.tally.break_(
                now, "nothing-lost.old-copy", (office,), ((now, event),), office=office, held=held, final=final, at=now
            )

    def _on_block(self, now: Micros, event: BlockCommitted) -> None:
        office, height = event.office, event.height
        self.tally.checks += 1
        ledger, key = self._ledgers[office], ""
        if height != ledger.height + 1:
            key = "nothing-lost.not-next"
        elif event.previous != ledger.head and ledger.head is not None:
            key = "nothing-lost.not-following"
        elif ledger.waiting:
            key = "nothing-lost.not-executed"
        if key:
            held = ledger.height
            self.tally.break_(now, key, (office,), ((now, event),), office=office, height=height, held=held, at=now)
        ledger.height, ledger.head, ledger.waiting = height, event.block, [*event.entries[::-1]]
        self._final = max(self._final, height)

    def _on_entry(self, now: Micros, event: EntryExecuted) -> None:
        self.tally.checks += 1
        position = event.height << POSITION_SHIFT | event.index
        ledger = self._ledgers[event.office]
        if position <= ledger.executed:
            self._entry_violation(now, event, "nothing-lost.executed-again")
        waiting = ledger.waiting
        if waiting is not None and (event.height != ledger.height or not waiting or waiting.pop() != event.entry):
            self._entry_violation(now, event, "nothing-lost.not-in-block")
        ledger.executed = position
        if event.outcome in TAKES_EFFECT and self._effective.setdefault(event.entry, position) != position:
            self._entry_violation(now, event, "nothing-lost.effect-twice")

    def _on_copies(self, now: Micros, event: Copies) -> None:
        """The checks of `_on_entry` for several entries at once; for each by itself if one of them fails."""
        ledger, first, count = self._ledgers[event.office], event.originals[0], len(event.originals)
        position, waiting = first.height << POSITION_SHIFT | first.index, ledger.waiting or []
        names = [one.entry for one in reversed(event.originals)]
        if position > ledger.executed and first.height == ledger.height and waiting[-count:] == names:
            del waiting[-count:]
            ledger.executed = position + count - 1
            self.tally.checks += count
        else:
            for _, copy in event.one_by_one(now):
                self.observe(now, copy)

    def _on_restart(self, now: Micros, event: OfficeStarted) -> None:
        office = event.office
        ledger = self._ledgers[office]
        held, head = ledger.height, ledger.head or ""
        self.tally.checks += held > 0
        self._quarantine.observe(event)
        if office in self._quarantine or office in self._owed:
            # It receives the lost blocks again without storing them, so it is checked against its earlier height.
            ledger.executed = -1
            held, head = self._owed.setdefault(office, (held, head))
        if office in self._fell_back:
            self._fell_back.discard(office)
            ledger.executed = -1
            if event.height < held:
                held, head = event.height, event.head
        if office not in self._quarantine:
            self._owed.pop(office, None)
            if event.height < held or (event.height == held > 0 and event.head != head):
                key = "nothing-lost.shorter" if event.height < held else "nothing-lost.other-head"
                self.tally.break_(
                    now, key, (office,), ((now, event),), office=office, height=event.height, held=held, at=now
                )
        ledger.height, ledger.head, ledger.waiting = event.height, event.head, []

    def _on_final_ledger(self, now: Micros, event: LedgerShown) -> None:
        self._shown.append((now, event))
        office = event.office
        held = self._ledgers[office].height
        self.tally.checks += held > 0
        if office in self._quarantine:
            return
        if event.height < held or (event.height == held > 0 and event.head != self._ledgers[office].head):
            key = "nothing-lost.shown-shorter" if event.height < held else "nothing-lost.shown-other"
            self.tally.break_(
                now, key, (office,), ((now, event),), office=office, height=event.height, held=held, at=now
            )

    def _entry_violation(self, now: Micros, event: EntryExecuted, key: str) -> None:
        evidence: TimedEvent = (now, event)
        self.tally.break_(
            now,
            key,
            (event.office,),
            (evidence,),
            office=event.office,
            entry=event.entry[:12],
            reference=event.reference,
            height=event.height,
            at=now,
        )
