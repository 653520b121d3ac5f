"""A global state: the state of every office and the messages in flight, with the steps that can follow.

Each state has one default step, the first possible of these: deliver the oldest message, restart an office, submit the
next entry, fire the earliest timer, heal the partition. Any other step is a deviation, called a *surprise*.

Not here: the effect of an input on an office (`transitions`), and the order of the search (`search`).
"""

from collections.abc import Iterator
from dataclasses import dataclass
from typing import Final, NamedTuple

from ipchain.search.exploration.transitions import CRASH, FILE, READ, RING, START, Transition, Transitions

LOST: Final = -1000
"""A message is lost."""

SPLIT: Final = -2000
"""A partition begins; messages in flight wait. The step's message number has a bit for each office on one side."""

MENDED: Final = -2001
"""The partition heals."""


@dataclass(frozen=True, slots=True)
class Allowed:
    """The limits of one story. Heartbeats never end, so a story ends after `rings` timeouts."""

    crashes: int = 1
    losses: int = 1
    splits: int = 1
    entries: int = 2
    rings: int = 12
    reads: int = 0


class GlobalState(NamedTuple):
    """`messages` are the messages in flight, oldest first. `split` has a bit per office on one side of a partition.

    `filed` counts the submissions of an entry to an office. The other fields are the remaining allowances.
    """

    office_states: tuple[int, ...]
    messages: tuple[int, ...]
    split: int
    filed: int
    crashes: int
    losses: int
    splits: int
    rings: int
    reads: int


class Step(NamedTuple):
    """One input at one office, or a network event (office -1, except for a lost message)."""

    office: int
    given: int
    letter: int = -1


class NextSteps:
    """The next-state relation of one consortium."""

    def __init__(self, transitions: Transitions, offices: int, allowed: Allowed) -> None:
        self.transitions = transitions
        self._offices = offices
        self._filings = allowed.entries * offices
        self._first = GlobalState(
            office_states=tuple(transitions.initial_state(office) for office in range(offices)),
            messages=(),
            split=0,
            filed=0,
            crashes=allowed.crashes,
            losses=allowed.losses,
            splits=allowed.splits,
            rings=allowed.rings,
            reads=allowed.reads,
        )

    @property
    def first(self) -> GlobalState:
        """The initial state: all offices are down."""
        return self._first

    def usual(self, world: GlobalState) -> Step | None:
        """The default step; None in a final state."""
        for letter in world.messages:
            if self._passes(world, letter):
                return self._arrival(letter)
        office_states = [self.transitions.office_states[one] for one in world.office_states]
        for office, office_state in enumerate(office_states):
            if not office_state.is_up:
                return Step(office, START)
        if world.filed < self._filings:
            return self._filing(world)
        waiting = [(one.timer_in_us, office) for office, one in enumerate(office_states) if one.timer_in_us is not None]
        if world.split and self._first.reads:
            waiting = self._of_larger_side(world, waiting)
        if waiting and world.rings:
            return Step(min(waiting)[1], RING)
        return Step(-1, MENDED) if world.split else None

    def possible(self, world: GlobalState) -> Iterator[Step]:
        """All possible steps, the default one included."""
        for letter in world.messages:
            if self._passes(world, letter):
                yield self._arrival(letter)
                if world.losses:
                    yield Step(self.transitions.messages[letter].receiver, LOST, letter)
        if world.filed < self._filings:
            yield self._filing(world)
        for office, number in enumerate(world.office_states):
            office_state = self.transitions.office_states[number]
            if not office_state.is_up:
                yield Step(office, START)
                continue
            if world.rings and office_state.timer_in_us is not None:
                yield Step(office, RING)
            if world.crashes:
                yield Step(office, CRASH)
            if world.reads:
                yield Step(office, READ - self._final(world))
        if world.split:
            yield Step(-1, MENDED)
        elif world.splits:
            for group in range(1, 1 << self._offices - 1):
                yield Step(-1, SPLIT, group)

    def after(self, world: GlobalState, step: Step) -> tuple[GlobalState, Transition | None]:
        """The next state, and the transition of the office that took the step; None for a network event."""
        office, given, letter = step
        if given == SPLIT:
            return world._replace(split=letter, splits=world.splits - 1), None
        if given == MENDED:
            return world._replace(split=0), None
        office_states, messages, split, filed, crashes, losses, splits, rings, reads = world
        if letter >= 0:
            messages = tuple(one for one in messages if one != letter)
        if given == LOST:
            return GlobalState(office_states, messages, split, filed, crashes, losses - 1, splits, rings, reads), None
        transition = self.transitions.transition(office_states[office], given)
        if transition.office_state != office_states[office]:
            office_states = (*office_states[:office], transition.office_state, *office_states[office + 1 :])
        if transition.messages:
            messages = tuple(sorted({*messages, *transition.messages}))
        if given == CRASH:
            crashes -= 1
        elif given == RING:
            rings -= 1
        elif given <= READ:
            reads -= 1
        elif given <= FILE:
            filed += 1
        return GlobalState(office_states, messages, split, filed, crashes, losses, splits, rings, reads), transition

    def _of_larger_side(self, world: GlobalState, timers: list[tuple[int, int]]) -> list[tuple[int, int]]:
        """With reads, the timers of the larger side fire in turn, so that it replaces a leader that does not notice."""
        side = 2 * world.split.bit_count() > self._offices
        larger = [timer for timer in timers if bool(world.split >> timer[1] & 1) == side]
        return [larger[world.rings % len(larger)]] if larger else timers

    def _final(self, world: GlobalState) -> int:
        """The length of the longest ledger."""
        return max(len(self.transitions.office_states[one].ledger) for one in world.office_states)

    def _passes(self, world: GlobalState, letter: int) -> bool:
        if not world.split:
            return True
        letter_ = self.transitions.messages[letter]
        return not (world.split >> letter_.sender ^ world.split >> letter_.receiver) & 1

    def _arrival(self, letter: int) -> Step:
        return Step(self.transitions.messages[letter].receiver, letter, letter)

    def _filing(self, world: GlobalState) -> Step:
        """Every entry reaches one office after the other."""
        entry, office = divmod(world.filed, self._offices)
        return Step(office, FILE - entry)
