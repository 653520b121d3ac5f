"""The life cycle of copyright works and trade secrets, which arise without a filing.

Sources: Berne Convention Art. 5(2); GeschGehG s. 2. An entry only makes a note of such a right. Its term does not run
until an event starts it: the author's death, or the publication of the secret. The office's file says which event
that is, how long the term is, and whether the right can be assigned.

Not here: proof of the date on which they existed (`deposits`).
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
)
from ipchain.rights.office_law.legal_profile import OppositionMode

_CYCLE: Final = LifeCycle(
    "work or secret",
    opening_events=(Event.FILE, Event.GRANT),
    rows=(
        TransitionRow(State.NONE, Event.FILE, State.FILED, Role.APPLICANT, "A", "a voluntary entry"),
        TransitionRow(State.NONE, Event.DECLINE, State.REFUSED, Role.OFFICE, "B", "an office that keeps no such right"),
        TransitionRow(
            State.FILED, Event.GRANT, State.IN_FORCE, Role.OFFICE, "F", "Berne Convention Art. 5(2): no formality"
        ),
        TransitionRow(State.IN_FORCE, Event.RENEW, State.IN_FORCE, Role.OWNER, "U", "where an office's file allows it"),
        TransitionRow(State.IN_FORCE, Event.SURRENDER, State.CEASED, Role.OWNER, "H", "national law"),
        TransitionRow(
            State.IN_FORCE, Event.TERM_PASSED, State.CEASED, Role.CALENDAR, "H", "UrhG s. 64; GeschGehG s. 2"
        ),
        *build_cancellation_rows(State.CEASED, "a decision that there is no work or secret", State.IN_FORCE),
        *build_dealing_rows(State.IN_FORCE),
        *build_correction_rows(State.IN_FORCE, State.REFUSED, State.CEASED),
    ),
)

UNREGISTERED_CYCLES: Final[Mapping[OppositionMode, LifeCycle]] = MappingProxyType(dict.fromkeys(OppositionMode, _CYCLE))
