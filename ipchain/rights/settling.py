"""The date on which a right's status is settled: it is registered or refused, and can no longer be opposed.

With opposition before registration, or none, that is the day of registration. With opposition after registration, it is
the end of the window or the decision on an opposition.

Not here: a later expiry or surrender, which is a new status.
"""

from datetime import date

from msgspec import Struct

from ipchain.names import OfficeId, RightId
from ipchain.rights.legal_profile import Confidence, Kind, OppositionMode
from ipchain.rights.lifecycle import OPPOSED, PHASE, Phase, State
from ipchain.rights.parts import RegisterPart
from ipchain.structs import replaceable

_CHALLENGED = frozenset({State.CHALLENGED, State.POST_GRANT_CHALLENGE})


@replaceable
class LifeView(Struct, frozen=True):
    """One right in one office's register: its states with their days, and when its status was settled.

    `mode` and `window` are the office's law on opposition (window empty: none, or without a stated end), `source` and
    `confidence` what that rests on. `protected_on` and `settled_on` are None while that has not come.
    `opposed_while`: the phase in which an opposition stood (`pending` or `protected`), empty where there was none.
    Since the edition 2027-01: `ranks_from`, and the `route` by which it rests on `basis`, or `lost` for a failed claim.
    """

    office: OfficeId
    right: RightId
    kind: Kind
    mode: OppositionMode
    window: str
    source: str
    confidence: Confidence
    filed_on: date
    opposable_until: date | None
    stays: tuple[tuple[State, date], ...]
    protected_on: date | None
    settled_on: date | None
    opposed_while: str
    ranks_from: date | None = None
    route: str = ""
    basis: str = ""
    lost: str = ""


def protected_on(part: RegisterPart) -> date | None:
    """The first day on which the part was protected; None while it never was."""
    return next((stay.since for stay in part.stays if PHASE[stay.state] is Phase.PROTECTED), None)


def settled_on(part: RegisterPart, mode: OppositionMode, on: date) -> date | None:
    """The day on which the part's status was settled, as of `on`; None while it is open.

    A refused or cancelled part is settled by the decision; a surrendered or expired one was settled before, if at all.
    """
    if part.phase is Phase.PENDING or part.state in _CHALLENGED:
        return None
    granted = protected_on(part)
    if granted is None:
        return part.stays[-1].since
    if mode is not OppositionMode.POST:
        return granted
    over = [granted]
    for before, after in zip(part.stays, part.stays[1:], strict=False):
        if before.state in _CHALLENGED and after.state not in _CHALLENGED:
            if PHASE[after.state] is Phase.ENDED:
                return after.since
            over.append(after.since)
    if part.opposable_until is None:
        return over[-1] if len(over) > 1 else None
    settled = max(*over, part.opposable_until)
    end = part.stays[-1].since if part.phase is Phase.ENDED else None
    if end is not None and end < settled:
        return end  # given up while it could still be opposed
    return settled if settled <= on else None


def opposed_while(part: RegisterPart) -> str:
    """The phase in which an opposition stood: `pending` or `protected`; empty where there never was one."""
    return next((PHASE[stay.state].value for stay in part.stays if stay.state in OPPOSED), "")
