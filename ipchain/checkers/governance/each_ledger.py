"""Judges a guarantee on each ledger of a run with refoundings, as if that ledger had been the only one.

A guarantee on entries sees a refounded ledger with the blocks that it kept; offices that are not on it look stopped.
A guarantee on a protocol sees each instance of consensus by itself, with its own members and heights from 1.
"""

from collections.abc import Callable, Iterator, Sequence
from typing import Final, Literal

from msgspec.structs import replace

from ipchain.checkers.governance.held_blocks import HeldBlocks
from ipchain.checkers.verdict import CheckCount, Guarantee, TimedEvent
from ipchain.consensus.renumbered import renumbered
from ipchain.names import Height, Micros, OfficeId
from ipchain.scenario.model import Scenario
from ipchain.scenario.parts import after_refounding
from ipchain.trace import (
    BlockCommitted,
    DecisionEnacted,
    EntryExecuted,
    Event,
    LedgerShown,
    OfficeStarted,
    OfficeStopped,
    Refounded,
)

Subject = Literal["entries", "protocol", "progress", "losses"]
"""`progress` is owed only on a ledger that nobody has left. `losses` also counts what a refounding left out."""


class _Entries:
    """The events of one ledger. `path` are the refoundings that led to it, the oldest first."""

    def __init__(self, path: Sequence[Refounded]) -> None:
        self._ahead = list(path)
        self._ledger = ""
        self._left: set[OfficeId] = set()
        self._heads: dict[OfficeId, LedgerShown] = {}

    def shown(self, event: Event) -> Iterator[Event]:
        office = getattr(event, "office", None)
        if isinstance(event, Refounded):
            yield from self._moved(event)
        elif office in self._left:
            if type(event) is LedgerShown and office in self._heads:
                yield self._heads[office]
        elif isinstance(event, BlockCommitted | OfficeStarted):
            if self._ahead and event.height > self._ahead[0].last_block:
                yield from self._leave(event.office)
                return
            head, root = (event.head, "") if isinstance(event, OfficeStarted) else (event.block, event.state_root)
            self._heads[event.office] = LedgerShown(event.office, False, event.height, head, root)
            yield event
        else:
            yield event

    def _moved(self, event: Refounded) -> Iterator[Event]:
        if self._ahead and self._ahead[0].step == event.step:
            self._ledger = self._ahead.pop(0).step
            for office in self._heads:
                yield from self._leave(office)
        if event.step == self._ledger:
            self._left.discard(event.office)
            yield event
        else:
            yield from self._leave(event.office)

    def _leave(self, office: OfficeId) -> Iterator[Event]:
        if office not in self._left:
            self._left.add(office)
            yield OfficeStopped(office, 0)


def events_of_ledger(records: Sequence[TimedEvent], step: str) -> list[TimedEvent]:
    """The records of the ledger that this step refounded, those of the blocks that it kept included."""
    began = {event.step: event for _, event in records if isinstance(event, Refounded)}
    path = [began[step]]
    while path[0].continues:
        path.insert(0, began[path[0].continues])
    view = _Entries(path)
    return [(now, shown) for now, event in records for shown in view.shown(event)]


class _Protocol:
    """The events of the consensus that began with a refounding, by its own heights."""

    def __init__(self, began: Refounded) -> None:
        self._step = began.step
        self._base: Height = began.last_block + 1
        self._offices: set[OfficeId] = set()

    def shown(self, event: Event) -> Iterator[Event]:
        office = getattr(event, "office", None)
        if isinstance(event, Refounded):
            (self._offices.add if event.step == self._step else self._offices.discard)(event.office)
        elif office is not None and office not in self._offices:
            return
        elif isinstance(event, OfficeStarted | LedgerShown):
            yield replace(event, height=max(0, event.height - self._base))
        elif isinstance(event, BlockCommitted | EntryExecuted | DecisionEnacted):
            if event.height > self._base + isinstance(event, DecisionEnacted):
                yield replace(event, height=event.height - self._base)
        else:
            yield renumbered(event, -self._base)


class OnEachLedger:
    """One guarantee for each ledger, with one tally. `make` builds it for the scenario of a ledger."""

    def __init__(self, scenario: Scenario, make: Callable[[Scenario], Guarantee], subject: Subject) -> None:
        first = make(scenario)
        self.name: Final = first.name
        kinds: tuple[type[Event], ...] = (*first.watches, *HeldBlocks.watches)
        self.watches: Final = tuple(dict.fromkeys(kinds))
        self.tally = CheckCount()
        self._scenario = scenario
        self._make = make
        self._subject = subject
        self._records: list[TimedEvent] = []
        self._paths: dict[str, tuple[Refounded, ...]] = {"": ()}
        self._ledgers: dict[str, tuple[_Entries | _Protocol, Guarantee]] = {"": (_Entries(()), first)}

    def observe(self, now: Micros, event: Event) -> None:
        """Show the event to the ledgers that it belongs to. A new ledger first sees the run so far."""
        if type(event) is Refounded and event.step not in self._paths:
            self._begin(event)
        self._records.append((now, event))
        for view, guarantee in self._ledgers.values():
            checks, breach = guarantee.tally.checks, guarantee.tally.breach
            _show(view, guarantee, now, event)
            self._add(guarantee.tally, checks, is_new=breach is None)

    def close(self, end: Micros) -> None:
        """Run the final checks of each ledger. The newest that has something to say describes the result."""
        tally = self.tally
        for _, guarantee in self._ledgers.values():
            own = guarantee.tally
            checks, breach = own.checks, own.breach
            guarantee.close(end)
            self._add(own, checks, is_new=breach is None)
            if own.missed:
                tally.is_excused = own.is_excused and (tally.is_excused or not tally.missed)
            tally.untested, tally.missed = own.untested or tally.untested, own.missed or tally.missed
        if self._subject == "losses" and (gone := HeldBlocks(self._records).gone()):
            tally.break_(end, "nothing-lost.refounded", (), (), count=len(gone), reference=gone[0].reference)

    def _begin(self, event: Refounded) -> None:
        path = self._paths[event.step] = (*self._paths[event.continues], event)
        view: _Entries | _Protocol
        if self._subject == "protocol":
            view, guarantee = _Protocol(event), self._make(after_refounding(self._scenario, event.by, event.members))
        else:
            view, guarantee = _Entries(path), self._make(self._scenario)
        for now, earlier in self._records:
            _show(view, guarantee, now, earlier)
        self._ledgers[event.step] = (view, guarantee)
        if self._subject == "progress":
            self._ledgers.pop(event.continues, None)

    def _add(self, own: CheckCount, checks_before: int, *, is_new: bool) -> None:
        self.tally.checks += own.checks - checks_before
        if is_new:
            self.tally.breach = self.tally.breach or own.breach


def _show(view: _Entries | _Protocol, guarantee: Guarantee, now: Micros, event: Event) -> None:
    for shown in view.shown(event):
        if type(shown) in guarantee.watches:
            guarantee.observe(now, shown)
