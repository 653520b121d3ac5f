"""A linearizability checker: finds an order in which each operation takes effect between its call and its return.

Definition: Herlihy and Wing, "Linearizability: A Correctness Condition for Concurrent Objects", 1990.
The search is that of Wing and Gong (1993) with Lowe's memoization ("Testing for Linearizability", 2017): place one
operation after another, and never revisit a set of placed operations with the same state. A read is placed as soon as
it fits, without backtracking: if an order has it later, one also has it here.

An operation that never returned may have happened at any later time, or never. After `most_states` states the search
stops with `Undecided`.

The caller's `step` defines the operations; `one_order` applies the search to rights.
"""

from collections.abc import Callable, Hashable, Sequence
from dataclasses import dataclass
from itertools import islice
from typing import Final, Generic, TypeVar

from msgspec import Struct

from ipchain.names import Micros

MOST_STATES: Final = 200_000
"""The limit on memoized states: about 50 MB for a history of a thousand operations."""

Did = TypeVar("Did")
State = TypeVar("State", bound=Hashable)

Step = Callable[[State, Did], State | None]
"""The state after this operation; None when it cannot have happened, with this answer, in the state before."""


@dataclass(frozen=True, slots=True)
class Operation(Generic[Did]):
    """A call and its result. If `answered` is None, the operation may or may not have happened.

    `changes` is False for a read. Reads cost the search almost nothing.
    """

    asked: Micros
    answered: Micros | None
    did: Did
    changes: bool = True


class InOrder(Struct, frozen=True):
    """The history is linearizable. `order` lists the indices of its operations in a valid order."""

    order: tuple[int, ...]


class OutOfOrder(Struct, frozen=True):
    """No order fits. `placed` is the longest valid prefix, `stuck` the operation that could not follow it."""

    placed: tuple[int, ...]
    stuck: int


class Undecided(Struct, frozen=True):
    """The search reached its limit after `states` states."""

    states: int


Finding = InOrder | OutOfOrder | Undecided


def linearize(
    history: Sequence[Operation[Did]], step: Step[State, Did], start: State, most_states: int = MOST_STATES
) -> Finding:
    """Find an order for the history of one object that was in the state `start`, or show that there is none.

    Moments that are equal count as overlapping. Time grows with how many operations overlap, not with the length of
    the history.
    """
    search = _Search(history)
    seen: set[tuple[int, State]] = set()
    placed: list[int] = []
    longest: tuple[int, ...] = ()
    stuck = search.waits_for(0)
    at, state = _Reached(), start
    choices = search.choices(at)
    to_come_back: list[tuple[_Reached, State, list[int]]] = []
    while not search.is_over(at):
        if choices:
            place = choices.pop()
            after = step(state, history[place].did)
            if after is None:
                continue
            with_it = at.done | 1 << place
            if (with_it, after) in seen:
                continue
            if len(seen) >= most_states:
                return Undecided(len(seen))
            seen.add((with_it, after))
            if not history[place].changes:
                choices = []
            to_come_back.append((at, state, choices))
            placed.append(place)
            at, state = search.reached(at, with_it), after
            if len(placed) > len(longest) and not search.is_over(at):
                longest, stuck = tuple(placed), search.waits_for(at.answered)
            choices = search.choices(at)
        elif to_come_back:
            at, state, choices = to_come_back.pop()
            placed.pop()
        else:
            return OutOfOrder(longest, stuck)
    return InOrder(tuple(placed))


class _Reached(Struct, frozen=True):
    """A prefix of an order: `done` has a bit for each operation in it.

    It includes the first `asked` operations by call time and the first `answered` by return time.
    """

    done: int = 0
    asked: int = 0
    answered: int = 0


class _Search(Generic[Did]):
    """The operations of one history, sorted by call time and by return time."""

    def __init__(self, history: Sequence[Operation[Did]]) -> None:
        self._history = history
        self._asked = sorted(range(len(history)), key=lambda place: (history[place].asked, place))
        self._answers = sorted((one.answered, place) for place, one in enumerate(history) if one.answered is not None)
        self._turn = [(one.changes, one.answered is None, one.answered or 0) for one in history]
        """The order of attempts: reads first, unanswered operations last, since most of those never happened."""

    def is_over(self, at: _Reached) -> bool:
        """True when every answered operation is placed."""
        return at.answered == len(self._answers)

    def waits_for(self, answered: int) -> int:
        """The unplaced operation that returns first; -1 if none returned."""
        return self._answers[answered][1] if self._answers else -1

    def reached(self, before: _Reached, done: int) -> _Reached:
        """Extend the prefix by one operation."""
        asked, answered = before.asked, before.answered
        while asked < len(self._asked) and done >> self._asked[asked] & 1:
            asked += 1
        while answered < len(self._answers) and done >> self._answers[answered][1] & 1:
            answered += 1
        return _Reached(done, asked, answered)

    def choices(self, at: _Reached) -> list[int]:
        """The candidates: operations called before the first unplaced one returned. Try them from the end."""
        if self.is_over(at):
            return []
        history = self._history
        latest = self._answers[at.answered][0]
        open_ = []
        for place in islice(self._asked, at.asked, None):
            if history[place].asked > latest:
                break
            if not at.done >> place & 1:
                open_.append(place)
        open_.sort(key=self._turn.__getitem__, reverse=True)
        return open_
