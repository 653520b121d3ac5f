"""The life cycle of a patent in one register: three transition tables, one per opposition mode.

Modelled on the stages of WIPO ST.27 and, as an example of each step, on the European Patent Convention (EPC);
for pre-grant opposition, on the Indian Patents Act s. 25(1). Examination starts at once on filing, and the office's
decision grants or refuses the patent. Utility models use the same tables. That is unverified, since many offices
register them without examination.

Each row gives a state, an event, the next state, the actor, the ST.27 category letter and the source.

Not here: search, publication after 18 months, limitation, supplementary protection (category G).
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

_APPLICATION = (
    TransitionRow(State.NONE, Event.FILE, State.FILED, Role.APPLICANT, "A", "EPC Art. 75"),
    TransitionRow(State.NONE, Event.DECLINE, State.DISCONTINUED, Role.OFFICE, "B", "EPC Art. 90(5)"),
    TransitionRow(State.FILED, Event.EXAMINE, State.EXAMINATION, Role.OFFICE, "D", "EPC Art. 94"),
    TransitionRow(State.EXAMINATION, Event.DECIDE_FOR, State.IN_FORCE, Role.OFFICE, "F", "EPC Art. 97(1)"),
    TransitionRow(State.EXAMINATION, Event.DECIDE_AGAINST, State.DISCONTINUED, Role.OFFICE, "B", "EPC Art. 97(2)"),
    TransitionRow(State.EXAMINATION, Event.SURRENDER, State.DISCONTINUED, Role.OWNER, "B", "EPC Rule 15"),
    *build_lapse_rows(State.DISCONTINUED, State.EXAMINATION),
    *build_restoration_rows(State.EXAMINATION, State.DISCONTINUED),
    *build_dealing_rows(State.EXAMINATION),
    *build_correction_rows(State.EXAMINATION, State.DISCONTINUED),
)

_PRE_GRANT_OPPOSITION = (
    TransitionRow(
        State.EXAMINATION, Event.OPPOSE, State.PRE_GRANT_CHALLENGE, Role.OPPONENT, "E", "Patents Act (IN) s. 25(1)"
    ),
    TransitionRow(
        State.PRE_GRANT_CHALLENGE, Event.DECIDE_FOR, State.IN_FORCE, Role.OFFICE, "F", "Patents Act (IN) s. 43"
    ),
    TransitionRow(
        State.PRE_GRANT_CHALLENGE, Event.DECIDE_AGAINST, State.DISCONTINUED, Role.OFFICE, "B", "Patents Act (IN) s. 25"
    ),
    TransitionRow(
        State.PRE_GRANT_CHALLENGE, Event.SURRENDER, State.DISCONTINUED, Role.OWNER, "B", "Patents Act (IN) s. 11B(4)"
    ),
    *build_lapse_rows(State.DISCONTINUED, State.PRE_GRANT_CHALLENGE),
    *build_dealing_rows(State.PRE_GRANT_CHALLENGE),
    *build_correction_rows(State.PRE_GRANT_CHALLENGE),
)

_POST_GRANT_OPPOSITION = (
    TransitionRow(State.IN_FORCE, Event.OPPOSE, State.POST_GRANT_CHALLENGE, Role.OPPONENT, "L", "EPC Art. 99"),
    TransitionRow(
        State.POST_GRANT_CHALLENGE, Event.DECIDE_FOR, State.IN_FORCE, Role.OFFICE, "M", "EPC Art. 101(2), second half"
    ),
    TransitionRow(
        State.POST_GRANT_CHALLENGE, Event.DECIDE_AGAINST, State.CEASED, Role.OFFICE, "H", "EPC Art. 101(2), 68"
    ),
    TransitionRow(State.POST_GRANT_CHALLENGE, Event.RENEW, State.POST_GRANT_CHALLENGE, Role.OWNER, "U", "EPC Art. 141"),
    TransitionRow(
        State.POST_GRANT_CHALLENGE, Event.SURRENDER, State.CEASED, Role.OWNER, "H", "EPC Art. 105a (revocation)"
    ),
    *build_cancellation_rows(State.CEASED, "EPC Art. 138", State.POST_GRANT_CHALLENGE),
    *build_lapse_rows(State.CEASED, State.POST_GRANT_CHALLENGE),
    *build_dealing_rows(State.POST_GRANT_CHALLENGE),
    *build_correction_rows(State.POST_GRANT_CHALLENGE),
)

_PROTECTED = (
    TransitionRow(State.IN_FORCE, Event.RENEW, State.IN_FORCE, Role.OWNER, "U", "EPC Art. 141; national law"),
    TransitionRow(State.IN_FORCE, Event.SURRENDER, State.CEASED, Role.OWNER, "H", "EPC Art. 105a (revocation)"),
    TransitionRow(
        State.IN_FORCE, Event.RENEWAL_MISSED, State.IN_GRACE, Role.CALENDAR, "U", "Paris Convention Art. 5bis(1)"
    ),
    TransitionRow(State.IN_FORCE, Event.TERM_PASSED, State.CEASED, Role.CALENDAR, "H", "EPC Art. 63(1)"),
    TransitionRow(State.IN_GRACE, Event.RENEW, State.IN_FORCE, Role.OWNER, "U", "Paris Convention Art. 5bis(1)"),
    TransitionRow(State.IN_GRACE, Event.SURRENDER, State.CEASED, Role.OWNER, "H", "national law"),
    TransitionRow(
        State.IN_GRACE, Event.GRACE_PASSED, State.CEASED, Role.CALENDAR, "H", "national law; renewal not paid"
    ),
    *build_cancellation_rows(State.CEASED, "EPC Art. 138", State.IN_FORCE, State.IN_GRACE),
    *build_lapse_rows(State.CEASED, State.IN_FORCE, State.IN_GRACE),
    *build_restoration_rows(State.IN_FORCE, State.CEASED),
    *build_dealing_rows(State.IN_FORCE, State.IN_GRACE),
    *build_correction_rows(State.IN_FORCE, State.IN_GRACE, State.CEASED),
)

_OPENING = (Event.FILE, Event.EXAMINE)

PATENT: Final[Mapping[OppositionMode, LifeCycle]] = MappingProxyType(
    {
        OppositionMode.PRE: LifeCycle(
            "patent, opposition before grant", _OPENING, (*_APPLICATION, *_PRE_GRANT_OPPOSITION, *_PROTECTED)
        ),
        OppositionMode.POST: LifeCycle(
            "patent, opposition after grant", _OPENING, (*_APPLICATION, *_POST_GRANT_OPPOSITION, *_PROTECTED)
        ),
        OppositionMode.NONE: LifeCycle("patent, no opposition", _OPENING, (*_APPLICATION, *_PROTECTED)),
    }
)
