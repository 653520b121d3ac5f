"""The life cycle of a trade mark in one register: three transition tables, one per opposition mode.

A row gives a state, an event, the next state, who causes the event, its legal-status category, and a source.
The tables are modelled on WIPO's ST.66 status codes (the two-digit numbers). Each step cites as an example the EU Trade
Mark Regulation 2017/1001 (EUTMR) or, for opposition after registration, the German Trade Mark Act (MarkenG).

Formalities are passed at once. A challenge keeps a mark on the register until it is decided, even past its term.
Geographical indications and plant varieties use the same tables, as an unverified stand-in.

Not here: appeals, conversion.
"""

from collections.abc import Mapping
from types import MappingProxyType
from typing import Final

from ipchain.rights.life_cycles.lifecycle import (
    Event,
    LifeCycle,
    Role,
    State,
    TransitionRow,
    build_cancellation_rows,
    build_correction_rows,
    build_dealing_rows,
    build_lapse_rows,
    build_neutral_rows,
    build_restoration_rows,
)
from ipchain.rights.office_law.legal_profile import OppositionMode


def _build_live_rows(*states: State) -> tuple[TransitionRow, ...]:
    """Build the rows that every live state has: dealings and records of use."""
    return (*build_dealing_rows(*states), *build_neutral_rows(Event.USE, Role.OWNER, "W", "EUTMR Art. 18", *states))


_FILED = (
    TransitionRow(State.NONE, Event.FILE, State.FILED, Role.APPLICANT, "A", "ST.66 01; EUTMR Art. 30, 32"),
    TransitionRow(State.NONE, Event.DECLINE, State.REFUSED, Role.OFFICE, "B", "ST.66 08; Madrid Protocol Art. 5"),
)

_REGISTERED_AT_ONCE = (
    TransitionRow(State.FILED, Event.GRANT, State.REGISTERED, Role.OFFICE, "F", "ST.66 07; MarkenG s. 41"),
)

_OPPOSITION_BEFORE_REGISTRATION = (
    TransitionRow(State.FILED, Event.PUBLISH, State.PUBLISHED, Role.OFFICE, "Q", "ST.66 05; EUTMR Art. 44"),
    TransitionRow(
        State.PUBLISHED,
        Event.OPPOSITION_PERIOD_PASSED,
        State.REGISTERED,
        Role.CALENDAR,
        "F",
        "ST.66 07; EUTMR Art. 51(1)",
    ),
    TransitionRow(State.PUBLISHED, Event.OPPOSE, State.OPPOSED, Role.OPPONENT, "E", "ST.66 06; EUTMR Art. 46"),
    TransitionRow(
        State.PUBLISHED, Event.DECIDE_FOR, State.REGISTERED, Role.OFFICE, "F", "where the window has no stated end"
    ),
    TransitionRow(State.PUBLISHED, Event.DECIDE_AGAINST, State.REFUSED, Role.OFFICE, "B", "ST.66 08; EUTMR Art. 45(3)"),
    TransitionRow(State.PUBLISHED, Event.SURRENDER, State.WITHDRAWN, Role.OWNER, "B", "ST.66 09; EUTMR Art. 49"),
    TransitionRow(
        State.OPPOSED, Event.DECIDE_FOR, State.REGISTERED, Role.OFFICE, "F", "ST.66 07; EUTMR Art. 47(5), 51(1)"
    ),
    TransitionRow(State.OPPOSED, Event.DECIDE_AGAINST, State.REFUSED, Role.OFFICE, "B", "ST.66 08; EUTMR Art. 47(5)"),
    TransitionRow(State.OPPOSED, Event.SURRENDER, State.WITHDRAWN, Role.OWNER, "B", "ST.66 09; EUTMR Art. 49"),
    TransitionRow(State.OPPOSED, Event.DISMISS, State.PUBLISHED, Role.OFFICE, "E", "while others may still oppose"),
    *_build_live_rows(State.PUBLISHED, State.OPPOSED),
    *build_lapse_rows(State.WITHDRAWN, State.PUBLISHED, State.OPPOSED),
    *build_restoration_rows(State.PUBLISHED, State.WITHDRAWN),
    *build_correction_rows(State.PUBLISHED, State.OPPOSED, State.WITHDRAWN),
)

_OPPOSITION_AFTER_REGISTRATION = (
    TransitionRow(State.REGISTERED, Event.OPPOSE, State.CHALLENGED, Role.OPPONENT, "L", "ST.66 06; MarkenG s. 42"),
    TransitionRow(State.CHALLENGED, Event.DECIDE_FOR, State.REGISTERED, Role.OFFICE, "M", "MarkenG s. 43(2)"),
    TransitionRow(
        State.CHALLENGED, Event.DECIDE_AGAINST, State.CANCELLED, Role.OFFICE, "H", "ST.66 12; MarkenG s. 43(2)"
    ),
    TransitionRow(State.CHALLENGED, Event.RENEW, State.CHALLENGED, Role.OWNER, "U", "MarkenG s. 47"),
    TransitionRow(State.CHALLENGED, Event.SURRENDER, State.SURRENDERED, Role.OWNER, "H", "ST.66 14; MarkenG s. 48"),
    *build_cancellation_rows(State.CANCELLED, "EUTMR Art. 58, 59", State.CHALLENGED),
    *_build_live_rows(State.CHALLENGED),
    *build_lapse_rows(State.CANCELLED, State.CHALLENGED),
    *build_correction_rows(State.CHALLENGED),
)

_PROTECTED = (
    TransitionRow(State.REGISTERED, Event.RENEW, State.REGISTERED, Role.OWNER, "U", "EUTMR Art. 53"),
    TransitionRow(State.REGISTERED, Event.SURRENDER, State.SURRENDERED, Role.OWNER, "H", "ST.66 14; EUTMR Art. 57"),
    TransitionRow(State.REGISTERED, Event.RENEWAL_MISSED, State.IN_GRACE, Role.CALENDAR, "U", "EUTMR Art. 53(3)"),
    TransitionRow(State.REGISTERED, Event.TERM_PASSED, State.EXPIRED, Role.CALENDAR, "H", "EUTMR Art. 52, 53(8)"),
    TransitionRow(State.IN_GRACE, Event.RENEW, State.REGISTERED, Role.OWNER, "U", "EUTMR Art. 53(3)"),
    TransitionRow(State.IN_GRACE, Event.SURRENDER, State.SURRENDERED, Role.OWNER, "H", "ST.66 14; EUTMR Art. 57"),
    TransitionRow(State.IN_GRACE, Event.GRACE_PASSED, State.EXPIRED, Role.CALENDAR, "H", "EUTMR Art. 53(8)"),
    *build_cancellation_rows(State.CANCELLED, "EUTMR Art. 58, 59", State.REGISTERED, State.IN_GRACE),
    *_build_live_rows(State.REGISTERED, State.IN_GRACE),
    *build_lapse_rows(State.CANCELLED, State.REGISTERED, State.IN_GRACE),
    *build_restoration_rows(State.REGISTERED, State.EXPIRED, State.CANCELLED),
    *build_correction_rows(
        State.REGISTERED, State.IN_GRACE, State.REFUSED, State.SURRENDERED, State.EXPIRED, State.CANCELLED
    ),
)

TRADE_MARK_CYCLES: Final[Mapping[OppositionMode, LifeCycle]] = MappingProxyType(
    {
        OppositionMode.PRE: LifeCycle(
            "trade mark, opposition before registration",
            opening_events=(Event.FILE, Event.PUBLISH),
            rows=(*_FILED, *_OPPOSITION_BEFORE_REGISTRATION, *_PROTECTED),
        ),
        OppositionMode.POST: LifeCycle(
            "trade mark, opposition after registration",
            opening_events=(Event.FILE, Event.GRANT),
            rows=(*_FILED, *_REGISTERED_AT_ONCE, *_OPPOSITION_AFTER_REGISTRATION, *_PROTECTED),
        ),
        OppositionMode.NONE: LifeCycle(
            "trade mark, no opposition",
            opening_events=(Event.FILE, Event.GRANT),
            rows=(*_FILED, *_REGISTERED_AT_ONCE, *_PROTECTED),
        ),
    }
)
