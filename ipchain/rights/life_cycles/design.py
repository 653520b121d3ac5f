"""The life cycle of a design in one register: one state machine for each opposition mode.

It is modelled on the state machine that our research proposed for WIPO ST.87; the standard itself was not available.
Each transition cites the EU Designs Regulation 6/2002 (CDR) as an example, which registers without opposition. Offices
that first publish for opposition follow the steps of their trade mark law.

Not modelled here: deferred publication, and the up to 100 designs of one Hague deposit.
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
    build_restoration_rows,
)
from ipchain.rights.office_law.legal_profile import OppositionMode

_FILED = (
    TransitionRow(State.NONE, Event.FILE, State.FILED, Role.APPLICANT, "A", "CDR Art. 35, 36"),
    TransitionRow(State.NONE, Event.DECLINE, State.REJECTED, Role.OFFICE, "B", "Hague Agreement (1999) Art. 12"),
)

_REGISTERED_AT_ONCE = (TransitionRow(State.FILED, Event.GRANT, State.REGISTERED, Role.OFFICE, "F", "CDR Art. 48"),)

_OPPOSITION_BEFORE = (
    TransitionRow(State.FILED, Event.PUBLISH, State.PUBLISHED, Role.OFFICE, "Q", "national law"),
    TransitionRow(
        State.PUBLISHED, Event.OPPOSITION_PERIOD_PASSED, State.REGISTERED, Role.CALENDAR, "F", "national law"
    ),
    TransitionRow(State.PUBLISHED, Event.OPPOSE, State.OPPOSED, Role.OPPONENT, "E", "national law"),
    TransitionRow(
        State.PUBLISHED, Event.DECIDE_FOR, State.REGISTERED, Role.OFFICE, "F", "where the window has no stated end"
    ),
    TransitionRow(State.PUBLISHED, Event.DECIDE_AGAINST, State.REJECTED, Role.OFFICE, "B", "national law"),
    TransitionRow(State.PUBLISHED, Event.SURRENDER, State.WITHDRAWN, Role.OWNER, "B", "national law"),
    TransitionRow(State.OPPOSED, Event.DECIDE_FOR, State.REGISTERED, Role.OFFICE, "F", "national law"),
    TransitionRow(State.OPPOSED, Event.DECIDE_AGAINST, State.REJECTED, Role.OFFICE, "B", "national law"),
    TransitionRow(State.OPPOSED, Event.SURRENDER, State.WITHDRAWN, Role.OWNER, "B", "national law"),
    TransitionRow(State.OPPOSED, Event.DISMISS, State.PUBLISHED, Role.OFFICE, "E", "while others may still oppose"),
    *build_dealing_rows(State.PUBLISHED, State.OPPOSED),
    *build_lapse_rows(State.WITHDRAWN, State.PUBLISHED, State.OPPOSED),
    *build_restoration_rows(State.PUBLISHED, State.WITHDRAWN),
    *build_correction_rows(State.PUBLISHED, State.OPPOSED, State.WITHDRAWN),
)

_OPPOSITION_AFTER = (
    TransitionRow(
        State.REGISTERED, Event.OPPOSE, State.CHALLENGED, Role.OPPONENT, "L", "CDR Art. 52 (invalidity), windowed"
    ),
    TransitionRow(State.CHALLENGED, Event.DECIDE_FOR, State.REGISTERED, Role.OFFICE, "M", "CDR Art. 53"),
    TransitionRow(State.CHALLENGED, Event.DECIDE_AGAINST, State.INVALIDATED, Role.OFFICE, "H", "CDR Art. 53, 26"),
    TransitionRow(State.CHALLENGED, Event.RENEW, State.CHALLENGED, Role.OWNER, "U", "CDR Art. 13"),
    TransitionRow(State.CHALLENGED, Event.SURRENDER, State.SURRENDERED, Role.OWNER, "H", "CDR Art. 51"),
    *build_cancellation_rows(State.INVALIDATED, "CDR Art. 24", State.CHALLENGED),
    *build_dealing_rows(State.CHALLENGED),
    *build_lapse_rows(State.EXPIRED, State.CHALLENGED),
    *build_correction_rows(State.CHALLENGED),
)

_PROTECTED = (
    TransitionRow(State.REGISTERED, Event.RENEW, State.REGISTERED, Role.OWNER, "U", "CDR Art. 13"),
    TransitionRow(State.REGISTERED, Event.SURRENDER, State.SURRENDERED, Role.OWNER, "H", "CDR Art. 51"),
    TransitionRow(State.REGISTERED, Event.RENEWAL_MISSED, State.IN_GRACE, Role.CALENDAR, "U", "CDR Art. 13(3)"),
    TransitionRow(State.REGISTERED, Event.TERM_PASSED, State.EXPIRED, Role.CALENDAR, "H", "CDR Art. 12"),
    TransitionRow(State.IN_GRACE, Event.RENEW, State.REGISTERED, Role.OWNER, "U", "CDR Art. 13(3)"),
    TransitionRow(State.IN_GRACE, Event.SURRENDER, State.SURRENDERED, Role.OWNER, "H", "CDR Art. 51"),
    TransitionRow(State.IN_GRACE, Event.GRACE_PASSED, State.EXPIRED, Role.CALENDAR, "H", "CDR Art. 12, 13"),
    *build_cancellation_rows(State.INVALIDATED, "CDR Art. 24", State.REGISTERED, State.IN_GRACE),
    *build_dealing_rows(State.REGISTERED, State.IN_GRACE),
    *build_lapse_rows(State.EXPIRED, State.REGISTERED, State.IN_GRACE),
    *build_restoration_rows(State.REGISTERED, State.EXPIRED),
    *build_correction_rows(
        State.REGISTERED, State.IN_GRACE, State.REJECTED, State.SURRENDERED, State.EXPIRED, State.INVALIDATED
    ),
)

DESIGN: Final[Mapping[OppositionMode, LifeCycle]] = MappingProxyType(
    {
        OppositionMode.PRE: LifeCycle(
            "design, opposition before registration",
            opening_events=(Event.FILE, Event.PUBLISH),
            rows=(*_FILED, *_OPPOSITION_BEFORE, *_PROTECTED),
        ),
        OppositionMode.POST: LifeCycle(
            "design, opposition after registration",
            opening_events=(Event.FILE, Event.GRANT),
            rows=(*_FILED, *_REGISTERED_AT_ONCE, *_OPPOSITION_AFTER, *_PROTECTED),
        ),
        OppositionMode.NONE: LifeCycle(
            "design, no opposition",
            opening_events=(Event.FILE, Event.GRANT),
            rows=(*_FILED, *_REGISTERED_AT_ONCE, *_PROTECTED),
        ),
    }
)
