"""Checks whether each priority claim was in time when it was submitted, and when the ledger executed it.

The period runs from the first filing, six or twelve months, its last day included (Paris Convention Art. 4C). A
ledger that dates by order judges an entry on the day of its execution, so a claim that was submitted on the last day
can be late. The margin is the days left on the day from which the claim counts, below 0 when it was late.

Other time limits, and claims that never reached the ledger, are in `deadlines`.
"""

from collections.abc import Iterable, Mapping
from datetime import date
from typing import Final

from msgspec import Struct

from ipchain.analysis.metrics.legal_calendar import EntryDates
from ipchain.foundation.names import Micros, OfficeId, RightId
from ipchain.foundation.trace import EntryExecuted, Event
from ipchain.ledger.transaction import SignedTransaction
from ipchain.rights.actions import Import, Register
from ipchain.rights.office_law.law import build_office_laws
from ipchain.rights.office_law.legal_profile import Kind, LegalProfile
from ipchain.rights.records.entry_reader import parse_entry
from ipchain.rights.records.periods import find_priority_period

_TOO_LATE: Final = "priority-too-late"
_KINDS: Final = {kind.value: kind for kind in Kind}


class PriorityClaim(Struct, frozen=True):
    """A priority claim that was accepted, or rejected as too late.

    `submitted_on` is the day it was submitted at its office. It claims the priority of `earlier_right`.
    """

    reference: str
    office: OfficeId
    right: RightId
    earlier_right: RightId
    first_filed_on: date
    last_day: date
    submitted_on: date
    judged_on: date
    is_accepted: bool

    @property
    def was_in_time(self) -> bool:
        """True when it was submitted within the period."""
        return self.submitted_on <= self.last_day

    @property
    def margin_days(self) -> int:
        """Days left on the day it was judged; below 0 when it was late."""
        return (self.last_day - self.judged_on).days


def list_priority_claims(
    records: Iterable[tuple[Micros, Event]], start: date | None, profiles: Mapping[OfficeId, LegalProfile]
) -> tuple[PriorityClaim, ...]:
    """List the priority claims of a run, in the order in which they were decided.

    `start` is `OfficeConfig.start`.
    """
    laws = build_office_laws(profiles)
    dates = EntryDates(start, laws)
    filings: dict[RightId, tuple[Kind, date]] = {}
    claims: list[PriorityClaim] = []
    for _, event in records:
        dates.observe(event)
        if type(event) is not EntryExecuted or event.outcome == "repeated":
            continue
        parsed = parse_entry(SignedTransaction(event.body, event.signature))
        submitted_on = dates.get_effective_date(event.height, parsed.legal_date)
        day = dates.date_entry(event, parsed)
        if submitted_on is None or day is None:
            continue
        action = parsed.action
        if isinstance(action, Import) and event.outcome == "committed" and event.office == event.signer:
            filings |= {
                holding.right: (_KINDS[holding.kind], date.fromordinal(holding.filed_on))
                for holding in action.holdings
                if holding.filed_on
            }
        if not isinstance(action, Register):
            continue

        if event.outcome == "committed":
            filings.setdefault(action.right, (_KINDS[action.kind], day))
        first_filing = filings.get(action.priority_of)
        if event.office != event.signer or first_filing is None or action.kind not in _KINDS:
            continue

        first_kind, first_filed_on = first_filing
        law = laws[event.signer]
        period = find_priority_period(first_kind, first_filed_on, _KINDS[action.kind], law)
        if not period or not period.last_day:
            continue
        is_accepted = event.outcome == "committed" and not event.reason
        if not is_accepted and event.reason != _TOO_LATE:
            continue
        if not law.knows(_KINDS[action.kind]):
            continue

        claim = PriorityClaim(
            reference=event.reference,
            office=event.office,
            right=action.right,
            earlier_right=action.priority_of,
            first_filed_on=first_filed_on,
            last_day=period.last_day,
            submitted_on=submitted_on,
            judged_on=day,
            is_accepted=is_accepted,
        )
        claims.append(claim)
    return tuple(claims)


def count_surviving_claims(claims: Iterable[PriorityClaim]) -> tuple[int, int]:
    """Of the claims that were submitted in time, count the accepted ones and all of them."""
    in_time = [claim for claim in claims if claim.was_in_time]
    return sum(claim.is_accepted for claim in in_time), len(in_time)
