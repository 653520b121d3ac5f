"""Finds the date on which a right's status is settled: it is registered or refused, and can no longer be opposed.

Where opposition comes before registration, or does not exist, that is the day of registration. Where it comes after
registration, it is the end of the opposition period or the decision on an opposition.

Not here: a later expiry or surrender, which is a new status.
"""

from datetime import date

from msgspec import Struct

from ipchain.foundation.names import OfficeId, RightId
from ipchain.foundation.structs import replaceable
from ipchain.rights.life_cycles.lifecycle import OPPOSED_STATES, PHASE, Phase, State
from ipchain.rights.office_law.calendar import find_last_day
from ipchain.rights.office_law.legal_profile import Confidence, Kind, OppositionMode
from ipchain.rights.records.parts import RegisterPart

_CHALLENGED = frozenset({State.CHALLENGED, State.POST_GRANT_CHALLENGE})


@replaceable
class LifeCycleView(Struct, frozen=True):
    """The life cycle of one right in one office's register: its states (`stays`), and when its status was settled.

    `opposition_mode` and `opposition_period` are the office's law; the latter is empty if there is no such period, or
    no stated end. `source` and `confidence` say what that law rests on. `protected_on` and `settled_on` are None until
    that has happened. `opposition_phase` is the phase in which the right was opposed (`pending` or `protected`), or
    empty if it never was.
    Since the edition 2027-01 there are also `priority_date`, the `route` by which the right rests on the earlier right
    `basis`, and the reason code of a failed claim.
    """

    office: OfficeId
    right: RightId
    kind: Kind
    opposition_mode: OppositionMode
    opposition_period: str
    source: str
    confidence: Confidence
    filed_on: date
    opposable_until: date | None
    stays: tuple[tuple[State, date], ...]
    protected_on: date | None
    settled_on: date | None
    opposition_phase: str
    priority_date: date | None = None
    route: str = ""
    basis: str = ""
    claim_failure_reason: str = ""


def find_first_protected_day(part: RegisterPart) -> date | None:
    """Return the first day on which the part was protected, or None if it never was."""
    return next((stay.since for stay in part.status_history if PHASE[stay.state] is Phase.PROTECTED), None)


def find_last_protected_day(part: RegisterPart, ended_on: date) -> date | None:
    """Return the day before the part's end, or None if it was not protected on that day."""
    if part.has_ended_as_application:
        return None
    # An imported part may have no history before its end.
    return find_last_day(find_first_protected_day(part) or part.filed_on, ended_on)


def find_settlement_date(part: RegisterPart, mode: OppositionMode, on: date) -> date | None:
    """Return the day on which the part's status was settled, or None if it is still open on the date `on`.

    A refused or cancelled part is settled by the decision; a surrendered or expired one was settled before, if at all.
    """
    if part.phase is Phase.PENDING or part.state in _CHALLENGED:
        return None
    granted_on = find_first_protected_day(part)
    if granted_on is None:
        return part.status_history[-1].since
    if mode is not OppositionMode.POST:
        return granted_on

    decision_dates = []
    for stay, next_stay in zip(part.status_history, part.status_history[1:], strict=False):
        if stay.state in _CHALLENGED and next_stay.state not in _CHALLENGED:
            if PHASE[next_stay.state] is Phase.ENDED:
                return next_stay.since
            decision_dates.append(next_stay.since)
    if part.opposable_until is None:
        return decision_dates[-1] if decision_dates else None

    settles_on = max(granted_on, *decision_dates, part.opposable_until)
    if part.phase is Phase.ENDED and part.status_history[-1].since < settles_on:
        return part.status_history[-1].since  # given up while it could still be opposed
    return settles_on if settles_on <= on else None


def find_opposition_phase(part: RegisterPart) -> str:
    """Return the phase in which the part was opposed (`pending` or `protected`), or an empty string if it never was."""
    return next((PHASE[stay.state].value for stay in part.status_history if stay.state in OPPOSED_STATES), "")
