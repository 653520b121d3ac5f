"""Deadline survival: claims that meet the statutory limit with the delay of consensus, by those that would without.

Four sorts of claim have a limit that the profile or a treaty states:
- `priority`: a filing that claims an earlier one, 6 or 12 months from it with the last day (Paris Convention Art. 4);
- `opposition`: an opposition, within the office's window;
- `renewal`: a renewal, before the end of the paid term, or of the grace where the office has one;
- `refusal`: an office's refusal of an extension, its Madrid refusal months from the request with the last day.

Without delay a claim is made on the legal date on which it was due; with it, on the date on which its own office made
it final, or from which it counts under `dated_by: receipt`. A claim refused for another reason than time is none; one
that is open when the run ends is left out while it can still be in time. Limits come from the registers right before
the claim.
"""

from collections.abc import Iterable, Mapping, Sequence
from datetime import date, timedelta
from enum import Enum
from fractions import Fraction
from typing import Final

from msgspec import Struct

from ipchain.metrics.legal_calendar import LegalCalendar
from ipchain.metrics.replayed_registers import Replay
from ipchain.metrics.requests import TAKES_EFFECT
from ipchain.names import Micros, OfficeId, PartyId, RightId
from ipchain.rights.actions import Action, Answer, Oppose, Register, Renew
from ipchain.rights.calendar import add_term, is_ordinal
from ipchain.rights.clauses import LEDGER_DAY
from ipchain.rights.entry_reader import counts_from
from ipchain.rights.law import OfficeLaw, laws_of
from ipchain.rights.legal_profile import USUAL_LIMIT, Kind, LegalProfile, Term
from ipchain.rights.periods import to_claim_priority
from ipchain.rights.register import Registers
from ipchain.rights.routes import last_day_to_refuse
from ipchain.scenario.sections import steps as acts
from ipchain.scenario.sections.steps import Step
from ipchain.trace import EntryExecuted, Event, Requested

_ONE_DAY: Final = timedelta(days=1)


class Sort(Enum):
    """The sorts of claim."""

    PRIORITY = "priority"
    OPPOSITION = "opposition"
    RENEWAL = "renewal"
    REFUSAL = "refusal"


_TOO_LATE: Final[Mapping[Sort, frozenset[str]]] = {
    Sort.PRIORITY: frozenset({"priority-too-late"}),
    Sort.OPPOSITION: frozenset({"window-closed"}),
    Sort.RENEWAL: frozenset({"life-cycle"}),
    Sort.REFUSAL: frozenset(),
}
"""Refusals that are about time. A renewal after the end finds a right that is over."""


class Claim(Struct, frozen=True):
    """One claim: due on a date, final on a date (None: not when the run ended), in time up to `last` included."""

    sort: Sort
    office: OfficeId
    right: str
    due_on: date
    final_on: date | None
    last: date

    @property
    def in_time_without_delay(self) -> bool:
        """True when it met the limit on the day it was due."""
        return self.due_on <= self.last

    @property
    def in_time(self) -> bool:
        """True when it met the limit on the day it became final."""
        return self.final_on is not None and self.final_on <= self.last


class Survival(Struct, frozen=True):
    """Of `without` claims that would be in time without delay, so many are in time with it; 0 <= met <= without."""

    met: int
    without: int

    @property
    def share(self) -> Fraction | None:
        """`met` divided by `without`; None if there was no such claim."""
        return Fraction(self.met, self.without) if self.without else None


def survival(claims: Sequence[Claim]) -> Survival:
    """How many of the claims that were in time when due were still in time when final."""
    possible = [claim for claim in claims if claim.in_time_without_delay]
    return Survival(sum(claim.in_time for claim in possible), len(possible))


def claims_of(
    run: Replay,
    records: Iterable[tuple[Micros, Event]],
    steps: Iterable[Step],
    calendar: LegalCalendar,
    profiles: Mapping[OfficeId, LegalProfile],
) -> tuple[Claim, ...]:
    """Every claim with a limit in a run; first those on the ledger in its order, then those still open at the end.

    Replays the run to its end.
    """
    due: dict[tuple[OfficeId, str], Micros] = {}
    decided: dict[str, Micros] = {}
    end: Micros = 0
    for end, event in records:
        if type(event) is Requested:
            due.setdefault((event.office, event.request), event.due)
        elif type(event) is EntryExecuted and event.office == event.signer:
            decided.setdefault(event.entry, end)
    claims: list[Claim] = []
    laws = laws_of(profiles)
    on_ledger: set[tuple[OfficeId, str]] = set()
    for entry in run:
        on_ledger.add((entry.signer, entry.reference))
        reading = run.reading
        if entry.outcome == "repeated" or not is_ordinal(reading.legal_date):
            continue
        found = _limit(reading.action, entry.signer, run.registers, laws) if reading.action is not None else None
        if found is None:
            continue
        sort, last = found
        asked = due.get((entry.signer, entry.reference))
        # An entry that no client requested has only its office's date, bounded by its block.
        own = min(reading.legal_date, run.registers.latest_day)
        due_on = calendar.on(asked) if asked is not None else date.fromordinal(own)
        final = decided.get(entry.entry)
        final_on = None if final is None else calendar.on(final)
        law = laws.get(entry.signer)
        by_receipt = law is not None and law.dated_by.model == "receipt" and sort is not Sort.REFUSAL
        if final_on is not None and law is not None and (by_receipt or law.has(LEDGER_DAY)):
            counted = counts_from(reading, law, max(run.registers.today, date.fromordinal(own)))
            final_on = final_on if isinstance(counted, str) else counted
        takes_effect = entry.outcome in TAKES_EFFECT and not entry.reason
        is_late = entry.reason in _TOO_LATE[sort] or entry.reason == "receipt-too-old"
        if not takes_effect and (not is_late or (final_on or calendar.on(end)) <= last):
            continue
        if final_on is not None or calendar.on(end) > last:
            claims.append(Claim(sort, entry.signer, entry.right, due_on, final_on, last))
    for step in steps:
        act = step.act
        if not isinstance(act, acts.Register | acts.Simple) or (act.at_office, step.id) in on_ledger:
            continue
        asked = due.get((act.at_office, step.id))
        law = laws.get(act.at_office)
        found = _open_limit(step, run.registers, law) if law else None
        if asked is None or law is None or found is None:
            continue
        limit = (law.dated_by.at_most or USUAL_LIMIT) if law.dated_by.model == "receipt" else Term()
        if calendar.on(end) > max(found[1], add_term(calendar.on(asked), limit)):
            claims.append(Claim(found[0], act.at_office, act.right, calendar.on(asked), None, found[1]))
    return tuple(claims)


def keep_for_claims(run: Replay, steps: Iterable[Step]) -> None:
    """Leave out the entries that `claims_of` does not need; without claims, all."""
    asking = (step for step in steps if step.verb in {"oppose", "renew"} or getattr(step.act, "priority_of", None))
    run.keep_only(
        {name for step in asking for name in (step.right, getattr(step.act, "priority_of", "")) if name}, _is_claim
    )


def _is_claim(action: Action) -> bool:
    match action:
        case Oppose() | Renew() | Answer(accept=False):
            return True
        case _:
            return type(action) is Register and bool(action.priority_of)


def _limit(
    action: Action, office: OfficeId, registers: Registers, laws: Mapping[OfficeId, OfficeLaw]
) -> tuple[Sort, date] | None:
    """What sort of claim the act is, and its last day, by the registers right before it; None: no claim, no limit."""
    if office not in laws:
        return None
    match action:
        case Register():
            return _priority(registers, action.priority_of, action.kind, laws[office])
        case Oppose() | Renew():
            return _at_part(action, office, registers)
        case Answer() if not action.accept:
            right = registers.right(RightId(action.right))
            asked = right.designation(office) if right is not None else None
            months = laws[office].value("madrid.refusal_months")
            if asked is not None and asked.route:
                last = last_day_to_refuse(asked, laws[office])
            else:
                last = add_term(asked.asked_on, Term(months=months)) if asked and months else None
            return None if last is None else (Sort.REFUSAL, last)
        case _:
            return None


def _priority(registers: Registers, earlier: RightId | None, kind: str, law: OfficeLaw) -> tuple[Sort, date] | None:
    held = registers.right(RightId(earlier)) if earlier else None
    known = next((one for one in Kind if one.value == kind), None)
    period = to_claim_priority(held.kind, held.filed_on, known, law) if held and known else None
    return (Sort.PRIORITY, period.last_day) if period and period.last_day else None


def _at_part(action: Oppose | Renew, office: OfficeId, registers: Registers) -> tuple[Sort, date] | None:
    right = registers.right(RightId(action.right))
    part = right.part(office, date.min) if right is not None else None
    if part is None:
        return None
    if isinstance(action, Oppose):
        return None if part.opposable_until is None else (Sort.OPPOSITION, part.opposable_until - _ONE_DAY)
    ends = part.grace_until or part.expires_on
    return None if ends is None else (Sort.RENEWAL, ends - _ONE_DAY)


def _open_limit(step: Step, registers: Registers, law: OfficeLaw) -> tuple[Sort, date] | None:
    """The limit of a step that never reached the ledger, by the registers at the end."""
    act = step.act
    if isinstance(act, acts.Register):
        return _priority(registers, act.priority_of, act.kind.value, law)
    if isinstance(act, acts.Simple) and step.verb == "oppose":
        return _at_part(Oppose(act.right, PartyId(""), ""), act.at_office, registers)
    if isinstance(act, acts.Simple) and step.verb == "renew":
        return _at_part(Renew(act.right), act.at_office, registers)
    return None
