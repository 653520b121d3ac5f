"""Checks every period of the law on its exact day: opposition, term, grace, renewal, fee, priority and licence.

An entry is wrong if it takes effect outside its period, or is refused for a period that was kept.

Not here: the periods themselves (`dates`, `periods`), and which states may follow each other (`lifecycle`).
"""

from collections.abc import Iterator, Mapping
from datetime import date
from typing import Final, NamedTuple

from ipchain.checkers.second_reading import licences
from ipchain.checkers.second_reading.designations import route_of
from ipchain.checkers.second_reading.duties import as_renewal
from ipchain.checkers.second_reading.legal_days import NEVER, after_period, priority_over
from ipchain.checkers.second_reading.office_facts import get_fact_value
from ipchain.checkers.second_reading.record import ENDED, LIVE, OPPOSED, OVER, PENDING, STAGES, UNSEEN, EntryContext
from ipchain.checkers.second_reading.refusals import has_rule
from ipchain.checkers.second_reading.tracker import UNKNOWN_ACT, Reader, Tracker
from ipchain.names import Micros, OfficeId
from ipchain.rights import actions as acts
from ipchain.rights import clauses
from ipchain.rights.legal_profile import LegalProfile, OppositionMode, Term
from ipchain.trace import BlockCommitted, DecisionEnacted


class Rule(NamedTuple):
    """A period that applies to an entry: the refusal for missing it, and whether it was kept.

    `may_refuse` allows the refusal although it was kept, for a cause that is not judged here.
    """

    reason: str
    is_kept: bool
    may_refuse: bool = False
    is_claim: bool = False


class DueDates(Reader):
    """`start` is the legal date that bounds the dates of entries (`scenario.times.latest_start`), if any.

    `abroad` has the law of the offices that a link leads to. Their parts are judged on their own ledger.
    """

    name: Final = "due-dates"
    needs_periods = True

    def __init__(
        self,
        profiles: Mapping[OfficeId, LegalProfile],
        start: date | None = None,
        abroad: Mapping[OfficeId, LegalProfile] | None = None,
        courts: Mapping[OfficeId, OfficeId] | None = None,
    ) -> None:
        super().__init__(Tracker(profiles, start, abroad, courts), BlockCommitted, DecisionEnacted)

    def before(self, now: Micros, case: EntryContext) -> None:
        """Judge the state that an entry finds, and whether it is in time."""
        event, record, act = case.event, case.record, case.act
        if act is None or not case.is_read or not (record.owners or isinstance(act, acts.Register)):
            return
        if self.tracker.has_other_law(event.height):
            self.miss(record.name, "law-changed")
            return
        if not (has_rule(act) or event.verb in acts.DEPOSIT_VERBS):
            self.miss(record.name, UNKNOWN_ACT)
        elif record.owners and (record.periods_gap or (case.state in LIVE and case.dates is None)):
            self.miss(record.name, "periods-unknown" if record.periods_gap in {"", UNSEEN} else record.periods_gap)
        if record.periods_gap and not isinstance(act, acts.Register):
            return
        self.tally.checks += 1
        self._check_stage(now, case, case.state)
        for rule in _rules(as_renewal(act), case):
            # Since 2027-01 a filing stands although its claim fails, and its receipt says why.
            if case.is_taken and not rule.is_kept and not (event.reason and rule.is_claim):
                self._violation(now, case, "due-dates.taken", reason=rule.reason)
            elif event.reason == rule.reason and rule.is_kept and not rule.may_refuse:
                self._violation(now, case, "due-dates.refused", reason=rule.reason)

    def after(self, now: Micros, case: EntryContext) -> None:
        """Judge the state that an accepted entry leaves."""
        if case.is_read and case.is_taken:
            self._check_stage(now, case, case.event.status_after)

    def _check_stage(self, now: Micros, case: EntryContext, state: str) -> None:
        if not _fits_periods(state, case):
            self._violation(now, case, "due-dates.state", state=state)

    def _violation(self, now: Micros, case: EntryContext, key: str, **facts: str) -> None:
        event = case.event
        facts |= {"day": date.fromordinal(case.day).isoformat(), "register": case.office, "right": event.right}
        self.tally.break_(now, key, (event.office,), ((now, event),), verb=event.verb, **facts)


def _fits_periods(state: str, case: EntryContext) -> bool:
    if (dates := case.dates) is None:
        return True
    if state and dates.lapses <= case.day:
        return state in OVER
    if dates.held and state not in {dates.held, "", *OVER}:
        return False
    if not dates.stage:
        # Nothing but a missed duty ends a part that waits for a decision.
        owes = any(office == case.office for office, _ in case.record.fees)
        return not (owes and state in OVER and case.part.state not in OVER and dates.follows is None)
    if not state and dates.follows and case.day < case.book.ledger_day:
        return True  # an entry may count from before a tacit acceptance
    return dates.stage_on(case.day) == ("fallen" if dates.follows and state in ENDED else STAGES.get(state))


def _rules(act: acts.Action, case: EntryContext) -> Iterator[Rule]:
    """The periods that apply to an entry."""
    if case.is_receipt_recent is not None:
        yield Rule("receipt-too-old", case.is_receipt_recent)
    if not case.law.is_known and isinstance(act, acts.Register | acts.Oppose | acts.Challenge | acts.Renew | acts.Pay):
        yield from (Rule(reason, is_kept=True) for reason in ("priority-too-late", "window-closed"))
        return
    if isinstance(act, acts.Assign | acts.License | acts.Pledge):
        yield Rule("contract-later", act.signed_on <= case.day)
    match act:
        case acts.Register():
            yield from _filing(act, case)
        case acts.Extend():
            yield from _extension(act, case)
        case acts.Answer():
            yield from _answer(act, case)
        case acts.Renew():
            yield from _renewal(case)
        case acts.Oppose() | acts.Challenge(ground="opposition"):
            yield from _opposition(case)
        case acts.Pay():
            yield from _payment(act, case)
        case acts.License() if case.dates is not None and case.event.reason != "term-impossible":
            yield from _licence(act, case)
        case _:
            pass


def _filing(act: acts.Register, case: EntryContext) -> Iterator[Rule]:
    """Paris Convention Art. 4C; Madrid Protocol Art. 9quinquies."""
    closing = case.book.laws[case.office].closing
    if first := case.book.dated(act.priority_of):
        is_kept = case.day < priority_over(first.filed, act.kind, closing)
        yield Rule("priority-too-late", is_kept, is_claim=case.law.has(clauses.ROUTES))
    if (earlier := case.book.dated(act.transforms)) and (fallen := earlier.international):
        is_open = case.day < after_period(fallen.fell(case.day), Term(months=3), closing)
        yield Rule("route-closed", is_open, may_refuse=fallen.basis.may_lack_classes)


def _extension(act: acts.Extend, case: EntryContext) -> Iterator[Rule]:
    """A national phase must be open somewhere, and an international registration must live."""
    if case.law.has(clauses.NATIONAL_PHASE) and route_of(act, case) == "pct":
        offices = (office for office in act.to if office in case.book.laws)
        yield Rule("route-closed", any(case.day < _national_phase_over(case, office) for office in offices))
    if (international := case.record.international) and case.state in {*ENDED, "expired"}:
        over = min(international.fell(case.day), international.term.grace_ends)
        yield Rule("life-cycle", case.day < over, may_refuse=True)


def _answer(act: acts.Answer, case: EntryContext) -> Iterator[Rule]:
    """Madrid Protocol Art. 5(2); PCT Art. 22."""
    asked = case.record.asked.get(case.office)
    if asked is not None and not case.record.is_protected_by_silence(case.office):
        yield Rule("refusal-too-late", is_kept=True)
        if asked.route == "pct" and act.accept:
            yield Rule("route-closed", asked.day < _national_phase_over(case, case.office))


def _national_phase_over(case: EntryContext, office: OfficeId) -> int:
    law = case.book.laws[office]
    period = (law.value("pct.national_phase") or Term(months=30)) if law.profile.is_known else None
    return after_period(case.record.priority_day, period, law.closing)


def _renewal(case: EntryContext) -> Iterator[Rule]:
    dates, international = case.dates, case.record.international
    if international is not None and international.keeper == case.office:
        is_own_due = dates is not None and not dates.shares_term and dates.is_due(case.day)
        yield Rule("too-early", is_own_due or international.term.is_due(case.day), may_refuse=not is_own_due)
    elif dates is not None:
        yield Rule("renewed-centrally", not dates.shares_term)
        yield Rule("too-early", dates.is_due(case.day))
        yield Rule("longest-term-reached", dates.expires < dates.longest)


def _opposition(case: EntryContext) -> Iterator[Rule]:
    if (dates := case.dates) is not None and dates.held not in {"filed", "examination"}:
        stands = dates.stage_on(case.day) == "protected" or (case.law.has(clauses.CHALLENGES) and case.state in OPPOSED)
        is_open = stands if dates.law.mode is OppositionMode.POST else case.state in PENDING
        yield Rule("window-closed", is_open and case.day < dates.window_ends)


def _payment(act: acts.Pay, case: EntryContext) -> Iterator[Rule]:
    if case.dates is not None and (fee := case.book.fee(case.record, case.office, act.duty)).is_known:
        due = fee.payable(case.part.life, case.day)
        yield Rule("nothing-owed", due is not None)
        yield Rule("too-early", due is None or due.opens <= case.day)


def _licence(act: acts.License, case: EntryContext) -> Iterator[Rule]:
    record, by_owner = case.record, act.licensor in case.record.parties
    granted = licences.granted(record.licences, act, case.office, case.day, by_owner=by_owner)
    if not by_owner:
        yield Rule("not-owner", any(held.act.licensee == act.licensor for held in case.licences))
        yield Rule("beyond-parent-licence", granted is not None)
    if granted is None:
        return
    parts = [record.dates(office) for office in act.territory]
    ends = min((part.longest for part in parts if part is not None), default=NEVER)
    yield Rule("term-beyond-right", granted.until <= ends or granted.until == NEVER, may_refuse=None in parts)
    if get_fact_value(case.law.fact("licence.exclusivity_blocks", record.kind)):
        # An entry that was received earlier may meet a licence that begins after its own day.
        rivals = [
            held
            for held in record.licences
            if held.office == case.office and (held.act.exclusive or act.exclusive)
            if max(held.begins, granted.begins) < min(held.until, granted.until)
        ]
        collides = granted.parent is None and any(_collide(held.act, act) for held in rivals)
        yield Rule("exclusive-conflict", not collides, may_refuse=bool(rivals))


def _collide(one: acts.License, other: acts.License) -> bool:
    """True if licences of different parties share territory and goods."""
    return (
        (one.licensor, one.licensee) != (other.licensor, other.licensee)
        and not set(one.territory).isdisjoint(other.territory)
        and licences.overlap(one.part_of, other.part_of)
    )
