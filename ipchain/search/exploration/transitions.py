"""The model checker's cache of office states and of the transitions between them.

Offices reach the same states in millions of orders. A global state is therefore a tuple of small numbers, and a step is
a table look-up. On a miss the real office runs: its inputs are replayed from the start, because a core cannot be copied
but is deterministic. The module `search` decides the order of steps.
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
from ipchain.search.exploration.bare_office import BareOffice, ExploredConsortium
from ipchain.trace import Event

START: Final = -1
CRASH: Final = -2
TIMEOUT: Final = -3
FILE: Final = -4
"""Input codes. A number >= 0 delivers that message. Submitting the first entry is FILE, the next FILE - 1."""

READ: Final = -3000
"""A read that begins while h blocks are final somewhere is the input READ - h."""


@dataclass(frozen=True, slots=True)
class MessageInFlight:
    """A message in flight. Sender and receiver are indices into the consortium's offices."""

    sender: int
    receiver: int
    message: Message


@dataclass(slots=True)
class OfficeState:
    """One state of an office. `came_from` and `by` are the state and the input that first led to it.

    `led` holds the rounds that the office has led.
    """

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
    """The result of one input. With `news` the safety rules must run. `broken` is a violation within the office."""

    office_state: int
    messages: tuple[int, ...]
    news: bool
    broken: str = ""


class Transitions:
    """The cache. States, messages and transitions are numbered in the order of discovery."""

    def __init__(self, consortium: ExploredConsortium, entries: tuple[SignedTransaction, ...]) -> None:
        self._consortium = consortium
        self._entries = entries
        self.office_states: list[OfficeState] = []
        self.messages: list[MessageInFlight] = []
        self._state_numbers: dict[Hashable, int] = {}
        self._message_numbers: dict[Hashable, int] = {}
        self._cache: dict[tuple[int, int], Transition] = {}

    def initial_state(self, office: int) -> int:
        """Return the number of the state of an office that has never started."""
        return self._intern_state(office, BareOffice(self._consortium, self._consortium.offices[office]), -1, START)

    def transition(self, office_state: int, input_code: int) -> Transition:
        """Return the transition for this input in this state."""
        transition = self._cache.get((office_state, input_code))
        if transition is None:
            transition = self._cache[office_state, input_code] = self._compute_transition(office_state, input_code)
        return transition

    def replay(self, office_state: int, input_code: int) -> tuple[BareOffice, str]:
        """Replay the office up to this state, apply the input, and return the office and its violation."""
        office = self._restore_office(office_state)
        office.said.clear()
        office.seen.clear()
        try:
            self._apply_input(office, input_code)
        except (InvariantViolation, PluginError) as violation:
            return office, str(violation)
        return office, ""

    def _compute_transition(self, office_state: int, input_code: int) -> Transition:
        old_state = self.office_states[office_state]
        office, violation = self.replay(office_state, input_code)
        if violation:
            return Transition(office_state, (), news=True, broken=violation)
        new_number = self._intern_state(old_state.office, office, office_state, input_code)
        new_state = self.office_states[new_number]
        messages = tuple(self._intern_message(old_state.office, receiver, message) for receiver, message in office.said)
        return Transition(
            new_number, messages, news=new_state.ledger != old_state.ledger or new_state.led != old_state.led
        )

    def _intern_state(self, office_index: int, office: BareOffice, came_from: int, input_code: int) -> int:
        """Return the number of the office's current state, adding the state if it is new."""
        key = (office_index, office.digest())
        known_number = self._state_numbers.get(key)
        if known_number is not None:
            return known_number

        self._state_numbers[key] = number = len(self.office_states)
        next_timeout = min(office.timers.values(), default=None)
        self.office_states.append(
            OfficeState(
                office=office_index,
                came_from=came_from,
                by=input_code,
                is_up=office.is_up,
                timer_in_us=None if next_timeout is None else max(0, next_timeout - office.now),
                ledger=tuple(batch.digest for batch, _ in office.ledger.made),
                led=frozenset(office.led),
                alive=office,
            )
        )
        return number

    def _intern_message(self, sender: int, receiver_id: OfficeId, message: Message) -> int:
        """Return the number of the message, adding it if it is new."""
        receiver = self._consortium.offices.index(receiver_id)
        key = (sender, receiver, type(message), encode(message))
        number = self._message_numbers.get(key)
        if number is None:
            number = self._message_numbers[key] = len(self.messages)
            self.messages.append(MessageInFlight(sender, receiver, message))
        return number

    def _restore_office(self, number: int) -> BareOffice:
        """Return an office in this state: the stored object if it is still there, or else a replay of its inputs."""
        office_state = self.office_states[number]
        if office_state.alive is not None:
            office = office_state.alive
            office_state.alive = None
            return office

        inputs = []
        while office_state.came_from >= 0:
            inputs.append(office_state.by)
            office_state = self.office_states[office_state.came_from]
        office = BareOffice(self._consortium, self._consortium.offices[office_state.office])
        for input_code in reversed(inputs):
            self._apply_input(office, input_code)
        return office

    def _apply_input(self, office: BareOffice, input_code: int) -> None:
        if input_code >= 0:
            in_flight = self.messages[input_code]
            office.receive(self._consortium.offices[in_flight.sender], in_flight.message)
        elif input_code == START:
            office.start()
        elif input_code == CRASH:
            office.crash()
        elif input_code == TIMEOUT:
            office.fire_timer()
        elif input_code <= READ:
            office.read(READ - input_code)
        else:
            office.file(self._entries[FILE - input_code])

    def events(self, office_state: int, input_code: int) -> tuple[Event, ...]:
        """Return the events that this input causes in this state."""
        return tuple(self.replay(office_state, input_code)[0].seen)
