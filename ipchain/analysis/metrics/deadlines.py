"""Measures deadline survival: of the claims that are in time without delay, how many still are after consensus.

Four kinds of claim have a time limit that the office's profile or a treaty states:
- `priority`: a filing that claims an earlier one, 6 or 12 months from it, last day included (Paris Convention Art. 4);
- `opposition`: an opposition, within the office's opposition period;
- `renewal`: a renewal, before the end of the paid term, or of the grace period where the office has one;
- `refusal`: an office's refusal of an extension, within its Madrid refusal period from the request, last day included.

Without delay, a claim is made on the legal date on which it was due. With delay, it is made on the date from which the
ledger counts it under `dated_by`. A claim that is refused for a reason other than time is not counted. One that is open
when the run ends is left out while it can still be in time. Time limits are read from the registers right before the
claim.
"""

from collections.abc import Iterable, Mapping, Sequence
from datetime import date, timedelta
from enum import Enum
from fractions import Fraction
from typing import Final, NamedTuple

from msgspec import Struct

from ipchain.analysis.metrics.legal_calendar import LegalCalendar
from ipchain.analysis.metrics.replayed_registers import RegisterReplay
from ipchain.analysis.metrics.requests import EFFECTIVE_OUTCOMES
from ipchain.foundation.names import Micros, OfficeId, PartyId, RightId
from ipchain.foundation.trace import EntryExecuted, Event, Requested
from ipchain.rights.actions import VERB_OF, Action, Answer, Oppose, Register, Renew
from ipchain.rights.acts import get_act_kind
from ipchain.rights.office_law.calendar import add_term, is_ordinal
from ipchain.rights.office_law.law import OfficeLaw, build_office_laws
from ipchain.rights.office_law.legal_profile import DEFAULT_RECEIPT_LIMIT, Kind, LegalProfile, Term
from ipchain.rights.prosecution.routes import find_last_day_to_refuse
from ipchain.rights.records.entry_reader import find_effective_date
from ipchain.rights.records.periods import find_priority_period
from ipchain.rights.register import Registers
from ipchain.scenario.sections import steps as acts
from ipchain.scenario.sections.steps import Step

_ONE_DAY: Final = timedelta(days=1)


class ClaimKind(Enum):
    """The kinds of claim that have a time limit."""

    PRIORITY = "priority"
    OPPOSITION = "opposition"
    RENEWAL = "renewal"
    REFUSAL = "refusal"


_LATENESS_REASONS: Final[Mapping[ClaimKind, frozenset[str]]] = {
    ClaimKind.PRIORITY: frozenset({"priority-too-late"}),
    ClaimKind.OPPOSITION: frozenset({"window-closed"}),
    ClaimKind.RENEWAL: frozenset({"life-cycle"}),
    ClaimKind.REFUSAL: frozenset(),
}
"""The refusals that mean that a time limit was missed. A late renewal finds a right that has already ended."""


class DeadlineClaim(Struct, frozen=True):
    """One claim. It is in time until `last_day`, inclusive. `final_on` is None if it was open at the end."""

    kind: ClaimKind
    office: OfficeId
    right: str
    due_on: date
    final_on: date | None
    last_day: date

    @property
    def is_in_time_without_delay(self) -> bool:
        """True when it met the limit on the day it was due."""
        return self.due_on <= self.last_day

    @property
    def is_in_time(self) -> bool:
        """True when it met the limit on the day from which the ledger counts it."""
        return self.final_on is not None and self.final_on <= self.last_day


class DeadlineSurvival(Struct, frozen=True):
    """How many claims would be in time without delay, and how many of those are in time with it."""

    in_time_count: int
    in_time_without_delay_count: int

    @property
    def share(self) -> Fraction | None:
        """The share of those claims that are still in time; None if there was no such claim."""
        return (
            Fraction(self.in_time_count, self.in_time_without_delay_count) if self.in_time_without_delay_count else None
        )


def count_survival(claims: Sequence[DeadlineClaim]) -> DeadlineSurvival:
    """Count the claims that were in time when due, and those of them that were still in time when final."""
    timely_claims = [claim for claim in claims if claim.is_in_time_without_delay]
    return DeadlineSurvival(sum(claim.is_in_time for claim in timely_claims), len(timely_claims))


class _Deadline(NamedTuple):
    kind: ClaimKind
    last_day: date


class _RequestDates(NamedTuple):
    """When requests were due, and the calendar that turns these moments into legal dates."""

    due_at: Mapping[tuple[OfficeId, str], Micros]
    """By office and reference."""
    calendar: LegalCalendar
    end_of_run: date


def find_claims(
    run: RegisterReplay,
    records: Iterable[tuple[Micros, Event]],
    steps: Iterable[Step],
    calendar: LegalCalendar,
    profiles: Mapping[OfficeId, LegalProfile],
) -> tuple[DeadlineClaim, ...]:
    """Find every claim with a time limit: those on the ledger in its order, then those still open at the end.

    This replays the run to its end.
    """
    dates = _read_request_dates(records, calendar)
    laws = build_office_laws(profiles)
    claims: list[DeadlineClaim] = []

    on_ledger: set[tuple[OfficeId, str]] = set()
    for entry in run:
        on_ledger.add((entry.signer, entry.reference))
        if claim := _find_ledger_claim(entry, run, laws, dates):
            claims.append(claim)

    open_claims = (_find_open_claim(step, on_ledger, run, laws, dates) for step in steps)
    claims.extend(claim for claim in open_claims if claim is not None)
    return tuple(claims)


def _read_request_dates(records: Iterable[tuple[Micros, Event]], calendar: LegalCalendar) -> _RequestDates:
    due_at: dict[tuple[OfficeId, str], Micros] = {}
    end_us: Micros = 0
    for now, event in records:
        end_us = now
        if type(event) is Requested:
            due_at.setdefault((event.office, event.request), event.due)
    return _RequestDates(due_at, calendar, end_of_run=calendar.date_at(end_us))


def _find_ledger_claim(
    entry: EntryExecuted, run: RegisterReplay, laws: Mapping[OfficeId, OfficeLaw], dates: _RequestDates
) -> DeadlineClaim | None:
    """Return the claim that the replay's current entry makes; None if it makes none that counts."""
    reading = run.parsed_entry.with_right(RightId(entry.right))
    if entry.outcome == "repeated" or not is_ordinal(reading.legal_date) or reading.action is None:
        return None
    deadline = _find_deadline(reading.action, entry.signer, run.registers, laws)
    if deadline is None:
        return None
    sort, last_day = deadline

    # An entry that no client requested has only its office's date, bounded by its block.
    entry_date = date.fromordinal(min(reading.legal_date, run.registers.max_legal_date))
    due_at = dates.due_at.get((entry.signer, entry.reference))
    due_on = entry_date if due_at is None else dates.calendar.date_at(due_at)

    ledger_day = max(run.registers.today, entry_date)
    date_or_refusal = find_effective_date(reading, laws[entry.signer], ledger_day)
    final_on = ledger_day if isinstance(date_or_refusal, str) else date_or_refusal

    is_past_deadline = final_on > last_day
    takes_effect = entry.outcome in EFFECTIVE_OUTCOMES and not entry.reason
    is_refused_as_late = entry.reason in _LATENESS_REASONS[sort] or entry.reason == "receipt-too-old"
    if not takes_effect and not (is_refused_as_late and is_past_deadline):
        return None
    return DeadlineClaim(sort, entry.signer, entry.right, due_on, final_on, last_day)


def _find_open_claim(
    step: Step,
    on_ledger: set[tuple[OfficeId, str]],
    run: RegisterReplay,
    laws: Mapping[OfficeId, OfficeLaw],
    dates: _RequestDates,
) -> DeadlineClaim | None:
    """Return the claim of a step that never reached the ledger, if it can no longer be in time."""
    act = step.act
    if not isinstance(act, acts.Register | acts.Simple) or (act.at_office, step.id) in on_ledger:
        return None
    law = laws.get(act.at_office)
    if law is None:
        return None
    deadline = _find_step_deadline(step, run.registers, law)
    due_at = dates.due_at.get((act.at_office, step.id))
    if deadline is None or due_at is None:
        return None

    # An office that dates by receipt can still enter the claim with its original date for some time.
    due_on = dates.calendar.date_at(due_at)
    backdating_limit = (law.dated_by.at_most or DEFAULT_RECEIPT_LIMIT) if law.dated_by.model == "receipt" else Term()
    if dates.end_of_run <= max(deadline.last_day, add_term(due_on, backdating_limit)):
        return None
    return DeadlineClaim(deadline.kind, act.at_office, act.right, due_on, None, deadline.last_day)


def keep_entries_for_claims(run: RegisterReplay, steps: Iterable[Step]) -> None:
    """Drop from the replay the entries that `find_claims` does not need, which are all if there is no claim."""
    right_ids: set[str] = set()
    for step in steps:
        priority_of = getattr(step.act, "priority_of", "")
        if step.verb == "oppose" or _is_renewal(step.verb) or priority_of:
            right_ids.update(right_id for right_id in (step.right, priority_of) if right_id)
    run.keep_only(right_ids, _is_claim)


def _is_renewal(verb: str) -> bool:
    return get_act_kind(verb).maintenance == "renewal"


def _is_claim(action: Action) -> bool:
    match action:
        case Oppose() | Answer(accept=False):
            return True
        case _ if _is_renewal(VERB_OF[type(action)]):
            return True
        case _:
            return type(action) is Register and bool(action.priority_of)


def _find_deadline(
    action: Action, office: OfficeId, registers: Registers, laws: Mapping[OfficeId, OfficeLaw]
) -> _Deadline | None:
    """Find the action's deadline in the registers right before it; None if it is no claim or has no time limit."""
    if office not in laws:
        return None
    match action:
        case Register():
            return _find_priority_deadline(registers, action.priority_of, action.kind, laws[office])
        case Oppose():
            return _find_part_deadline(action, office, registers)
        case _ if _is_renewal(VERB_OF[type(action)]):
            return _find_part_deadline(Renew(action.right), office, registers)
        case Answer() if not action.accept:
            return _find_refusal_deadline(action, office, registers, laws[office])
        case _:
            return None


def _find_refusal_deadline(answer: Answer, office: OfficeId, registers: Registers, law: OfficeLaw) -> _Deadline | None:
    right = registers.right(RightId(answer.right))
    designation = right.find_designation(office) if right is not None else None
    months = law.value("madrid.refusal_months")
    if designation is None:
        return None
    if designation.route:
        last_day = find_last_day_to_refuse(designation, law)
    else:
        last_day = add_term(designation.asked_on, Term(months=months)) if months else None
    return None if last_day is None else _Deadline(ClaimKind.REFUSAL, last_day)


def _find_priority_deadline(
    registers: Registers, earlier_id: RightId | None, kind_name: str, law: OfficeLaw
) -> _Deadline | None:
    earlier_right = registers.right(RightId(earlier_id)) if earlier_id else None
    later_kind = next((kind for kind in Kind if kind.value == kind_name), None)
    if not earlier_right or not later_kind:
        return None
    period = find_priority_period(earlier_right.kind, earlier_right.filed_on, later_kind, law)
    return _Deadline(ClaimKind.PRIORITY, period.last_day) if period and period.last_day else None


def _find_part_deadline(action: Oppose | Renew, office: OfficeId, registers: Registers) -> _Deadline | None:
    """Find the last day to oppose or renew the right's part in this office's register."""
    right = registers.right(RightId(action.right))
    part = right.find_part(office, date.min) if right is not None else None
    if part is None:
        return None
    if isinstance(action, Oppose):
        return (
            None if part.opposable_until is None else _Deadline(ClaimKind.OPPOSITION, part.opposable_until - _ONE_DAY)
        )
    ends_on = part.grace_until or part.expires_on
    return None if ends_on is None else _Deadline(ClaimKind.RENEWAL, ends_on - _ONE_DAY)


def _find_step_deadline(step: Step, registers: Registers, law: OfficeLaw) -> _Deadline | None:
    """Find the deadline of a step that never reached the ledger, in the registers at the end of the run."""
    act = step.act
    if isinstance(act, acts.Register):
        return _find_priority_deadline(registers, act.priority_of, act.kind.value, law)
    if isinstance(act, acts.Simple) and step.verb == "oppose":
        return _find_part_deadline(Oppose(act.right, PartyId(""), ""), act.at_office, registers)
    if isinstance(act, acts.Simple) and _is_renewal(step.verb):
        return _find_part_deadline(Renew(act.right), act.at_office, registers)
    return None
