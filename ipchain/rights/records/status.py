"""The status of a right in one register, with the days that users are told. Every output takes it from `find_status`.

The ledger stores the end of a period as the first day on which it is over. Users get the last day on which it runs.

Not here: the owners (`title`, `ranking`) and the effect of an act (`legal_effect`).
"""

from datetime import date

from msgspec import Struct

from ipchain.rights.life_cycles.lifecycle import Phase, State
from ipchain.rights.office_law.calendar import to_last_day
from ipchain.rights.records.parts import RegisterPart
from ipchain.rights.records.right import Right


class PartStatus(Struct, frozen=True):
    """The status of one part. A day is None if there is none, or if it is unknown.

    `since`: the day from which the register shows `state`. It may be a stand-in; `find_known_start` gives none.
    `classes`: the Nice classes that the part still has; none once it has ended.
    `last_day_of_term`, `last_day_of_grace`: of the paid term and the grace period. None if the part ended otherwise.
    `last_day`: the last day of legal effect: that of the paid term while the part is live.
    `ended_on`: the first day on which an ended part certainly has no effect. That may be before `since`, because a
    decision can be retroactive. If `last_day` is unknown, the part may have ended even earlier. None if its import does
    not date the end.
    """

    state: State
    since: date
    classes: tuple[int, ...]
    last_day_to_oppose: date | None
    last_day_of_term: date | None
    last_day_of_grace: date | None
    last_day: date | None
    ended_on: date | None


def find_status(right: Right, part: RegisterPart) -> PartStatus:
    """Find the status of a part, which `right.find_part` or `right.list_parts_on` returned for the day in question."""
    has_term = (part.is_live or _has_run_out(part)) and not part.missing_dates.term
    has_dated_end = not part.is_live and find_known_start(part) is not None
    ended_on = right.find_ending(part).day if has_dated_end else None
    last_day_of_term = to_last_day(part.expires_on) if has_term else None
    return PartStatus(
        state=part.state,
        since=part.status_history[-1].since,
        classes=right.list_shown_classes(part) if part.is_live else (),
        last_day_to_oppose=None
        if part.missing_dates.stays and part.phase is Phase.PROTECTED
        else to_last_day(part.opposable_until),
        last_day_of_term=last_day_of_term,
        last_day_of_grace=to_last_day(part.grace_until) if has_term else None,
        last_day=last_day_of_term if part.is_live else to_last_day(ended_on),
        ended_on=right.narrow_to_part(part).find_end_date(part) if has_dated_end else None,
    )


def find_known_start(part: RegisterPart) -> date | None:
    """Find the day on which the part entered its state. Return None if its import does not tell."""
    return None if part.missing_dates.term and _has_run_out(part) else part.get_known_day(part.status_history[-1])


def outlives_term(part: RegisterPart, day: date) -> bool:
    """Return whether a part is registered beyond its term. A register does not end a right while it is challenged."""
    last_day = to_last_day(part.expires_on)
    is_protected = part.phase is Phase.PROTECTED and part.state is not State.IN_GRACE
    return is_protected and last_day is not None and last_day < day


def _has_run_out(part: RegisterPart) -> bool:
    """Return whether an ended part lasted for its whole paid term. A revoked patent has `ceased` too, but earlier."""
    last_day_of_term = to_last_day(part.expires_on)
    if last_day_of_term is None or part.state not in {State.EXPIRED, State.CEASED}:
        return False
    return last_day_of_term <= part.status_history[-1].since
