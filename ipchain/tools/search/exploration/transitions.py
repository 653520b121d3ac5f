"""The model checker's cache of office states and of the transitions between them.

Offices reach the same states in millions of orders. A global state is therefore a tuple of small numbers, and a step is
a table look-up. On a miss the real office runs: its inputs are replayed from the start, because a core cannot be copied
but is deterministic. The module `search` decides the order of steps.
"""

from collections.abc import Hashable
from dataclasses import dataclass
from typing import Final

from ipchain.consensus.core import Message
from ipchain.errors import InvariantViolation
from ipchain.foundation.encoding import encode
from ipchain.foundation.names import Digest, Micros, OfficeId
from ipchain.foundation.plugins.mistakes import PluginError
from ipchain.foundation.trace import Event
from ipchain.ledger.transaction import SignedTransaction
from ipchain.tools.search.exploration.bare_office import ConsensusOnlyOffice, ExploredConsortium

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
    """One state of an office. `parent_state` and `parent_input` are the state and the input that first led to it."""

    office: int
    parent_state: int
    parent_input: int
    is_up: bool
    timer_in_us: Micros | None
    """None when no timer runs."""
    ledger: tuple[Digest, ...]
    led_rounds: frozenset[int]
    cached_office: ConsensusOnlyOffice | None
    """The office object in this state, until it gets another input."""


@dataclass(frozen=True, slots=True)
class Transition:
    """The result of one input. `violation` is a violation within the office, or empty."""

    office_state: int
    messages: tuple[int, ...]
    needs_safety_check: bool
    violation: str = ""


class TransitionCache:
    """The cache of office states, messages and transitions. Each is numbered in the order of discovery."""

    def __init__(self, consortium: ExploredConsortium, entries: tuple[SignedTransaction, ...]) -> None:
        self._consortium = consortium
        self._entries = entries
        self.office_states: list[OfficeState] = []
        self.messages: list[MessageInFlight] = []
        self._state_numbers: dict[Hashable, int] = {}
        self._message_numbers: dict[Hashable, int] = {}
        self._cache: dict[tuple[int, int], Transition] = {}

    def intern_initial_state(self, office: int) -> int:
        """Return the number of the state of an office that has never started."""
        return self._intern_state(
            office, ConsensusOnlyOffice(self._consortium, self._consortium.offices[office]), -1, START
        )

    def get_transition(self, office_state: int, input_code: int) -> Transition:
        """Return the transition for this input in this state."""
        transition = self._cache.get((office_state, input_code))
        if transition is None:
            transition = self._cache[office_state, input_code] = self._compute_transition(office_state, input_code)
        return transition

    def replay(self, office_state: int, input_code: int) -> tuple[ConsensusOnlyOffice, str]:
        """Replay the office up to this state, apply the input, and return the office and its violation."""
        office = self._restore_office(office_state)
        office.outbox.clear()
        office.events.clear()
        try:
            self._apply_input(office, input_code)
        except (InvariantViolation, PluginError) as violation:
            return office, str(violation)
        return office, ""

    def _compute_transition(self, office_state: int, input_code: int) -> Transition:
        old_state = self.office_states[office_state]
        office, violation = self.replay(office_state, input_code)
        if violation:
            return Transition(office_state, (), needs_safety_check=True, violation=violation)
        new_number = self._intern_state(old_state.office, office, office_state, input_code)
        new_state = self.office_states[new_number]
        messages = tuple(
            self._intern_message(old_state.office, receiver, message) for receiver, message in office.outbox
        )
        return Transition(
            new_number,
            messages,
            needs_safety_check=new_state.ledger != old_state.ledger or new_state.led_rounds != old_state.led_rounds,
        )

    def _intern_state(self, office_index: int, office: ConsensusOnlyOffice, came_from: int, input_code: int) -> int:
        """Return the number of the office's current state, adding the state if it is new."""
        key = (office_index, office.compute_digest())
        known_number = self._state_numbers.get(key)
        if known_number is not None:
            return known_number

        self._state_numbers[key] = number = len(self.office_states)
        next_timeout = min(office.timers.values(), default=None)
        self.office_states.append(
            OfficeState(
                office=office_index,
                parent_state=came_from,
                parent_input=input_code,
                is_up=office.is_up,
                timer_in_us=None if next_timeout is None else max(0, next_timeout - office.now),
                ledger=tuple(batch.digest for batch, _ in office.ledger.decisions),
                led_rounds=frozenset(office.led_rounds),
                cached_office=office,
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

    def _restore_office(self, number: int) -> ConsensusOnlyOffice:
        """Return an office in this state: the stored object if it is still there, or else a replay of its inputs."""
        office_state = self.office_states[number]
        if office_state.cached_office is not None:
            office = office_state.cached_office
            office_state.cached_office = None
            return office

        inputs = []
        while office_state.parent_state >= 0:
            inputs.append(office_state.parent_input)
            office_state = self.office_states[office_state.parent_state]
        office = ConsensusOnlyOffice(self._consortium, self._consortium.offices[office_state.office])
        for input_code in reversed(inputs):
            self._apply_input(office, input_code)
        return office

    def _apply_input(self, office: ConsensusOnlyOffice, input_code: int) -> None:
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
            office.begin_read(READ - input_code)
        else:
            office.submit(self._entries[FILE - input_code])

    def replay_events(self, office_state: int, input_code: int) -> tuple[Event, ...]:
        """Return the events that this input causes in this state."""
        return tuple(self.replay(office_state, input_code)[0].events)
