"""A cache of office states and of the transitions between them.

Offices reach the same states in millions of orders. A global state is therefore a tuple of small numbers, and a step is
a table look-up. On a miss the real office runs: its inputs are replayed from the start, because a core cannot be copied
but is deterministic.

Not here: the order of steps (`search`).
"""

from collections.abc import Hashable
from dataclasses import dataclass
from typing import Final

from ipchain.consensus.core import Message
from ipchain.encoding import encode
from ipchain.errors import InvariantViolation
from ipchain.ledger.transaction import SignedTransaction
from ipchain.names import Digest, Micros, OfficeId
from ipchain.plugins.mistakes import PluginError
from ipchain.search.exploration.bare_office import BareOffice, Consortium
from ipchain.trace import Event

START: Final = -1
CRASH: Final = -2
RING: Final = -3
FILE: Final = -4
"""Inputs. A number >= 0 delivers that message. The first filing is FILE, the next FILE - 1."""

READ: Final = -3000
"""A read that begins while h blocks are final somewhere is the input READ - h."""


@dataclass(frozen=True, slots=True)
class MessageInFlight:
    """A message on its way."""

    sender: int
    receiver: int
    message: Message


@dataclass(slots=True)
class OfficeState:
    """One state of an office. `came_from` and `by` are the state and the input that first led to it."""

    office: int
    came_from: int
    by: int
    is_up: bool
    timer_in_us: Micros | None
    """None when no timer runs."""
    ledger: tuple[Digest, ...]
    led: frozenset[int]
    alive: BareOffice | None
    """The office object in this state, until it gets another input."""


@dataclass(frozen=True, slots=True)
class Transition:
    """The result of one input. `news`: the safety rules must run. `broken`: a violation within the office."""

    office_state: int
    messages: tuple[int, ...]
    news: bool
    broken: str = ""


class Transitions:
    """The cache. States, messages and transitions are numbered in the order of discovery."""

    def __init__(self, consortium: Consortium, entries: tuple[SignedTransaction, ...]) -> None:
        self._consortium = consortium
        self._entries = entries
        self.office_states: list[OfficeState] = []
        self.messages: list[MessageInFlight] = []
        self._number_of: dict[Hashable, int] = {}
        self._letter_of: dict[Hashable, int] = {}
        self._cache: dict[tuple[int, int], Transition] = {}

    def initial_state(self, office: int) -> int:
        """The state of an office that has never started."""
        return self._number(office, BareOffice(self._consortium, self._consortium.offices[office]), -1, START)

    def transition(self, office_state: int, given: int) -> Transition:
        """The transition for this input in this state."""
        known = self._cache.get((office_state, given))
        if known is None:
            known = self._cache[office_state, given] = self._live(office_state, given)
        return known

    def replay(self, office_state: int, given: int) -> tuple[BareOffice, str]:
        """Replay the office up to this state, apply the input, and return the office and its violation."""
        office = self._bring_back(office_state)
        office.said.clear()
        office.seen.clear()
        try:
            self._give(office, given)
        except (InvariantViolation, PluginError) as broken:
            return office, str(broken)
        return office, ""

    def _live(self, office_state: int, given: int) -> Transition:
        before = self.office_states[office_state]
        office, broken = self.replay(office_state, given)
        if broken:
            return Transition(office_state, (), news=True, broken=broken)
        after = self._number(before.office, office, office_state, given)
        stands = self.office_states[after]
        messages = tuple(self._post(before.office, to, message) for to, message in office.said)
        return Transition(after, messages, news=stands.ledger != before.ledger or stands.led != before.led)

    def _number(self, place: int, office: BareOffice, came_from: int, by: int) -> int:
        name = (place, office.digest())
        known = self._number_of.get(name)
        if known is not None:
            return known
        self._number_of[name] = number = len(self.office_states)
        rings = min(office.timers.values(), default=None)
        self.office_states.append(
            OfficeState(
                office=place,
                came_from=came_from,
                by=by,
                is_up=office.is_up,
                timer_in_us=None if rings is None else max(0, rings - office.now),
                ledger=tuple(batch.digest for batch, _ in office.ledger.made),
                led=frozenset(office.led),
                alive=office,
            )
        )
        return number

    def _post(self, sender: int, to: OfficeId, message: Message) -> int:
        receiver = self._consortium.offices.index(to)
        name = (sender, receiver, type(message), encode(message))
        known = self._letter_of.get(name)
        if known is None:
            known = self._letter_of[name] = len(self.messages)
            self.messages.append(MessageInFlight(sender, receiver, message))
        return known

    def _bring_back(self, number: int) -> BareOffice:
        office_state = self.office_states[number]
        if office_state.alive is not None:
            office, office_state.alive = office_state.alive, None
            return office
        inputs = []
        while office_state.came_from >= 0:
            inputs.append(office_state.by)
            office_state = self.office_states[office_state.came_from]
        office = BareOffice(self._consortium, self._consortium.offices[office_state.office])
        for given in reversed(inputs):
            self._give(office, given)
        return office

    def _give(self, office: BareOffice, given: int) -> None:
        if given >= 0:
            letter = self.messages[given]
            office.receive(self._consortium.offices[letter.sender], letter.message)
        elif given == START:
            office.start()
        elif given == CRASH:
            office.crash()
        elif given == RING:
            office.fire_timer()
        elif given <= READ:
            office.read(READ - given)
        else:
            office.file(self._entries[FILE - given])

    def events(self, office_state: int, given: int) -> tuple[Event, ...]:
        """The events that this input causes in this state."""
        return tuple(self.replay(office_state, given)[0].seen)
