"""Checks that the answers to clients about a right are linearizable across offices (R-I13).

For every right with a read of the latest copy, its writes and reads form a history for `linearizability`. The history
has no valid order if an office answers from a stale copy, or denies a right that another office confirmed earlier.

Not here: the length of the copy (`ledgers`), and ownership (`title`).
"""

from collections.abc import Callable, Iterable
from typing import Final

from msgspec import Struct

from ipchain.checkers.entries import TAKES_EFFECT, imported_by
from ipchain.checkers.ledger.linearizability import InOrder, Operation, OutOfOrder, linearize
from ipchain.checkers.verdict import CheckCount, TimedEvent, observation_sentence
from ipchain.names import Micros
from ipchain.rights.actions import IMPORT
from ipchain.trace import EntryExecuted, Event, Requested, RightRead

NO_RIGHT: Final = ""
"""The newest entry of a right that is not on the ledger."""

_SHOWS: Final[dict[str, Callable[[str], bool]]] = {
    "unknown-right": lambda newest: newest == NO_RIGHT,
    "right-exists": lambda newest: newest != NO_RIGHT,
}
"""Refusals that tell the client whether the right was on the ledger."""


class _Write(Struct):
    """One entry on the ledger. `answered` None: its own office has not executed it."""

    shown: TimedEvent
    asked: Micros
    answered: Micros | None = None
    imports: frozenset[str] = frozenset()


class _Reply(Struct, frozen=True):
    """A reply to a client: a request took effect, was refused for this reason, or this entry is the newest."""

    record: TimedEvent
    takes_effect: str = ""
    refused: str = ""
    read: str | None = None


class OneOrder:
    """Keeps histories only for `rights`, those that the scenario queries."""

    __slots__ = ("_asked", "_reads", "_rights", "_writes", "tally")
    name: Final = "one-order"
    watches: Final[tuple[type[Event], ...]] = (Requested, EntryExecuted, RightRead)

    def __init__(self, rights: Iterable[str]) -> None:
        self.tally = CheckCount()
        # A part that was split off is named after its right: `mark/2`.
        self._rights = frozenset(right.partition("/")[0] for right in rights)
        self._asked: dict[str, Micros] = {}
        self._writes: dict[str, _Write] = {}
        self._reads: dict[str, list[Operation[_Reply]]] = {}

    def observe(self, now: Micros, event: Event) -> None:
        """Record a request, an executed entry or an answer."""
        if type(event) is RightRead:
            asked = self._asked[event.step]
            told = _Reply((now, event), read=event.newest_entry)
            self._reads.setdefault(event.right, []).append(Operation(asked, now, told, changes=False))
            return
        assert type(event) is EntryExecuted or type(event) is Requested
        if event.right.partition("/")[0] not in self._rights and not (self._rights and event.verb == IMPORT):
            return
        if type(event) is Requested:
            self._asked.setdefault(event.request, now)
        elif type(event) is EntryExecuted and event.outcome != "repeated":
            self._executed(now, event)

    def close(self, end: Micros) -> None:
        """Look for an order, right by right."""
        self.tally.checks = 0
        self.tally.untested = observation_sentence("one-order.nobody-asked")
        for right, reads in self._reads.items():
            named = {read.did.read for read in reads}
            writes = [
                _operation(write)
                for entry, write in self._writes.items()
                if entry in named or _right_of(write.shown) == right or right in write.imports
            ]
            history = [*writes, *reads]
            found = linearize(history, _after, NO_RIGHT)
            if isinstance(found, OutOfOrder):
                self._breaks(right, history, found)
            elif not isinstance(found, InOrder):
                self.tally.checks = 0
                self.tally.untested = observation_sentence("one-order.too-much", right=right, states=found.states)
                return
            self.tally.checks += len(reads)

    def _executed(self, now: Micros, event: EntryExecuted) -> None:
        write = self._writes.get(event.entry)
        if write is None:
            # Offices answer extensions without a request, so the call time is unknown.
            write = self._writes[event.entry] = _Write((now, event), self._asked.get(event.reference, 0))
            write.imports = self._rights.intersection(holding.right for holding in imported_by(event))
        if event.office == event.signer and write.answered is None:
            write.answered = now

    def _breaks(self, right: str, history: list[Operation[_Reply]], found: OutOfOrder) -> None:
        stuck = history[found.stuck]
        _, event = stuck.did.record
        assert isinstance(event, RightRead | EntryExecuted)
        at = stuck.answered or 0
        self.tally.break_(
            at,
            "one-order.none",
            (event.office,),
            (stuck.did.record,),
            office=event.office,
            right=right,
            others=len(history) - 1,
            at=at,
        )


def _right_of(shown: TimedEvent) -> str:
    _, event = shown
    assert isinstance(event, EntryExecuted)
    return event.right


def _operation(write: _Write) -> Operation[_Reply]:
    told = _reply(write.shown)
    return Operation(write.asked, write.answered, told, changes=not told.refused)


def _reply(shown: TimedEvent) -> _Reply:
    _, event = shown
    assert isinstance(event, EntryExecuted)
    if event.outcome in TAKES_EFFECT:
        return _Reply(shown, takes_effect=event.entry)
    return _Reply(shown, refused=event.reason)


def _after(newest: str, told: _Reply) -> str | None:
    """The right's newest entry after this reply; None if the reply is impossible in this state."""
    if told.read is not None:
        return newest if told.read == newest else None
    if told.refused:
        return newest if _SHOWS.get(told.refused, _in_any_state)(newest) else None
    return told.takes_effect


def _in_any_state(_newest: str) -> bool:
    return True
