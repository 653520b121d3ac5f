"""The life cycle of a right in one register, as a transition table: a state and an event give the next state.

All kinds of right share the states. Each kind has its own tables (`trademark`, `patent`, `design`), one per opposition
mode. A table validates itself when it is built: no row is ambiguous, every state is reachable, and only a correction or
a restoration follows an end.

The category letter of a row is that of WIPO ST.27 (legal status of patents), with the titles that INPADOC lists.
ST.61 and ST.87 (marks, designs) were not available, so their rows carry the ST.27 letter of the corresponding event.

Not here: appeals (category V).
"""

from collections.abc import Mapping
from dataclasses import dataclass, field
from enum import Enum
from types import MappingProxyType
from typing import Final

from msgspec import Struct

from ipchain.errors import invariant
from ipchain.foundation.structs import replaceable


class State(Enum):
    """The status of a right in one register, as users see it. NONE: the register does not have the right."""

    NONE = ""
    FILED = "filed"
    EXAMINATION = "examination"
    PUBLISHED = "published"
    OPPOSED = "opposed"
    PRE_GRANT_CHALLENGE = "pre-grant-challenge"
    REGISTERED = "registered"
    IN_FORCE = "in-force"
    CHALLENGED = "challenged"
    POST_GRANT_CHALLENGE = "post-grant-challenge"
    IN_GRACE = "in-grace"
    REFUSED = "refused"
    REJECTED = "rejected"
    WITHDRAWN = "withdrawn"
    DISCONTINUED = "discontinued"
    CANCELLED = "cancelled"
    INVALIDATED = "invalidated"
    SURRENDERED = "surrendered"
    EXPIRED = "expired"
    CEASED = "ceased"

    __hash__ = object.__hash__  # `Enum` hashes in Python code, and every entry looks these up


class Phase(Enum):
    """The groups of states that matter for dealings."""

    ABSENT = "absent"
    PENDING = "pending"
    PROTECTED = "protected"
    ENDED = "ended"


PHASE: Final[Mapping[State, Phase]] = MappingProxyType(
    {
        State.NONE: Phase.ABSENT,
        State.FILED: Phase.PENDING,
        State.EXAMINATION: Phase.PENDING,
        State.PUBLISHED: Phase.PENDING,
        State.OPPOSED: Phase.PENDING,
        State.PRE_GRANT_CHALLENGE: Phase.PENDING,
        State.REGISTERED: Phase.PROTECTED,
        State.IN_FORCE: Phase.PROTECTED,
        State.CHALLENGED: Phase.PROTECTED,
        State.POST_GRANT_CHALLENGE: Phase.PROTECTED,
        State.IN_GRACE: Phase.PROTECTED,
        State.REFUSED: Phase.ENDED,
        State.REJECTED: Phase.ENDED,
        State.WITHDRAWN: Phase.ENDED,
        State.DISCONTINUED: Phase.ENDED,
        State.CANCELLED: Phase.ENDED,
        State.INVALIDATED: Phase.ENDED,
        State.SURRENDERED: Phase.ENDED,
        State.EXPIRED: Phase.ENDED,
        State.CEASED: Phase.ENDED,
    }
)


ENDS_WITHOUT_CAUSE: Final = frozenset({State.DISCONTINUED, State.CEASED})
"""A patent's ends, which name no cause. Since the edition 2027-08, a right of any kind can be imported in them."""

OPPOSED_STATES: Final = frozenset(
    {State.OPPOSED, State.PRE_GRANT_CHALLENGE, State.CHALLENGED, State.POST_GRANT_CHALLENGE}
)
"""The states in which an opposition is pending."""


class Event(Enum):
    """What can happen to a right in one register. The last five come from the calendar alone."""

    FILE = "file"
    DECLINE = "decline"
    EXAMINE = "examine"
    PUBLISH = "publish"
    GRANT = "grant"
    OPPOSE = "oppose"
    DECIDE_FOR = "decide-for"
    DECIDE_AGAINST = "decide-against"
    RENEW = "renew"
    SURRENDER = "surrender"
    EXTEND = "extend"
    ASSIGN = "assign"
    LICENSE = "license"
    CORRECT = "correct"
    FREEZE = "freeze"
    UNFREEZE = "unfreeze"
    CHALLENGE = "challenge"
    DISMISS = "dismiss"
    CANCEL = "cancel"
    LIMIT = "limit"
    USE = "use"
    ENCUMBER = "encumber"
    RESTORE = "restore"
    OPPOSITION_PERIOD_PASSED = "window-passed"
    RENEWAL_MISSED = "renewal-missed"
    GRACE_PASSED = "grace-passed"
    TERM_PASSED = "term-passed"
    DUTY_MISSED = "duty-missed"

    __hash__ = object.__hash__  # as for `State`


DATE_DRIVEN_EVENTS: Final = (
    Event.OPPOSITION_PERIOD_PASSED,
    Event.RENEWAL_MISSED,
    Event.TERM_PASSED,
    Event.GRACE_PASSED,
)
"""The events that a date causes without any entry, in a part whose duties count as fulfilled."""


class Role(Enum):
    """The actor of an event."""

    APPLICANT = "applicant"
    OWNER = "owner"
    OPPONENT = "opponent"
    OFFICE = "office"
    CALENDAR = "calendar"


CATEGORIES: Final[Mapping[str, str]] = MappingProxyType(
    {
        "A": "application filing",
        "B": "application discontinuation",
        "C": "application revival",
        "D": "search and examination",
        "E": "pre-grant review request",
        "F": "right grant",
        "H": "right cessation",
        "K": "right revival",
        "L": "right review request",
        "M": "right maintenance",
        "Q": "document publication",
        "R": "party data change",
        "S": "licensing and similar transactions",
        "T": "administrative procedure adjustment",
        "U": "payment",
        "W": "other",
        "Y": "correction of event information",
    }
)
"""The ST.27 category letters that our rows use."""


@replaceable
class TransitionRow(Struct, frozen=True):
    """In `state`, `event` leads to `next_state`.

    `source` names a rule that the row is modelled on, not every office's law.
    """

    state: State
    event: Event
    next_state: State
    actor: Role
    category: str
    source: str


@dataclass(frozen=True, slots=True)
class LifeCycle:
    """A transition table. `opening_events` happen at once when an office accepts a right.

    An existing right may be imported in any of `importable_states`.
    """

    name: str
    opening_events: tuple[Event, ...] = field(hash=False)  # every filing hashes its table; the name is enough
    rows: tuple[TransitionRow, ...] = field(hash=False)
    importable_states: frozenset[State] = frozenset()
    initial_state: State = field(init=False, hash=False)
    """The state of a right after the `opening_events` events."""
    _next: Mapping[tuple[State, Event], TransitionRow] = field(init=False, repr=False, compare=False)

    def __post_init__(self) -> None:
        table: dict[tuple[State, Event], TransitionRow] = {}
        for row in self.rows:
            key = (row.state, row.event)
            invariant(key not in table, "lifecycle.no-ambiguous-row", table=self.name, row=row)
            invariant(row.category in CATEGORIES, "lifecycle.category-known", table=self.name, row=row)
            invariant(
                PHASE[row.state] is not Phase.ENDED
                or row.event is Event.RESTORE
                or (row.event is Event.CORRECT and row.next_state is row.state),
                "lifecycle.only-corrections-after-the-end",
                table=self.name,
                row=row,
            )
            table[key] = row
        object.__setattr__(self, "_next", table)
        object.__setattr__(self, "initial_state", self._find_state_after_opening())
        reached = self._find_reachable_states()
        for row in self.rows:
            invariant(row.state in reached, "lifecycle.every-state-reachable", table=self.name, row=row)

    def find_row(self, state: State, event: Event) -> TransitionRow | None:
        """Find the row for this event in this state. Return None if the law has no such transition."""
        return self._next.get((state, event))

    def list_states(self) -> tuple[State, ...]:
        """List every state of this table in order of first mention, NONE first."""
        return tuple(dict.fromkeys(state for row in self.rows for state in (row.state, row.next_state)))

    def _find_state_after_opening(self) -> State:
        state = State.NONE
        for event in self.opening_events:
            row = self.find_row(state, event)
            invariant(row is not None, "lifecycle.opening-in-the-table", table=self.name, state=state, event=event)
            assert row is not None
            state = row.next_state
        return state

    def _find_reachable_states(self) -> frozenset[State]:
        reached = {State.NONE, *self.importable_states}
        has_grown = True
        while has_grown:
            has_grown = False
            for row in self.rows:
                if row.state in reached and row.next_state not in reached:
                    reached.add(row.next_state)
                    has_grown = True
        return frozenset(reached)


def build_neutral_rows(event: Event, by: Role, category: str, source: str, *states: State) -> tuple[TransitionRow, ...]:
    """Build the rows for an event that is recorded but leaves the state unchanged."""
    return tuple(TransitionRow(state, event, state, by, category, source) for state in states)


def build_dealing_rows(*live_states: State) -> tuple[TransitionRow, ...]:
    """Build the rows for the entries that every live right accepts without a change of state."""
    return (
        *build_neutral_rows(Event.EXTEND, Role.OWNER, "W", "Madrid Protocol Art. 3ter", *live_states),
        *build_neutral_rows(Event.ASSIGN, Role.OWNER, "R", "EUTMR Art. 20; EPC Art. 71, 72", *live_states),
        *build_neutral_rows(Event.LICENSE, Role.OWNER, "S", "EUTMR Art. 25; EPC Art. 73", *live_states),
        *build_neutral_rows(Event.FREEZE, Role.OFFICE, "T", "an order of a court or of the office", *live_states),
        *build_neutral_rows(Event.UNFREEZE, Role.OFFICE, "T", "an order of a court or of the office", *live_states),
        *build_neutral_rows(Event.CHALLENGE, Role.OPPONENT, "L", "EUTMR Art. 63", *live_states),
        *build_neutral_rows(Event.LIMIT, Role.OFFICE, "M", "EUTMR Art. 47(5), 57(1), 58(2)", *live_states),
        *build_neutral_rows(Event.ENCUMBER, Role.OWNER, "S", "EUTMR Art. 22 to 24", *live_states),
    )


def build_cancellation_rows(to: State, source: str, *protected_states: State) -> tuple[TransitionRow, ...]:
    """Build the rows for a revocation or a declaration of invalidity."""
    return tuple(TransitionRow(state, Event.CANCEL, to, Role.OFFICE, "H", source) for state in protected_states)


def build_lapse_rows(to: State, *live_states: State) -> tuple[TransitionRow, ...]:
    """Build the rows for a fee or a declaration whose deadline is missed."""
    category = "B" if PHASE[live_states[0]] is Phase.PENDING else "H"
    source = "Paris Convention Art. 5bis(1); national law"
    return tuple(TransitionRow(state, Event.DUTY_MISSED, to, Role.CALENDAR, category, source) for state in live_states)


def build_restoration_rows(to: State, *ended_states: State) -> tuple[TransitionRow, ...]:
    """Build the rows for the restoration of a part that has lapsed."""
    category = "C" if PHASE[to] is Phase.PENDING else "K"
    return tuple(
        TransitionRow(state, Event.RESTORE, to, Role.OFFICE, category, "national law") for state in ended_states
    )


def build_correction_rows(*states: State) -> tuple[TransitionRow, ...]:
    """Build the rows for corrections, which remain possible after a right has ended."""
    return build_neutral_rows(Event.CORRECT, Role.OFFICE, "Y", "EUTMR Art. 102; EPC Rule 140", *states)
