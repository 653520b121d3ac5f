"""The guarantee `register-rules`: the registers enter what the law allows, refuse the rest, and show what was entered.

An entry with several variants is wrong only if it is wrong in each.

Not here: when a reason applies (`refusals`), what an entry changes (`effects`), and what offices must show (`shown`).
"""

from datetime import date
from typing import Final

from ipchain.checkers.second_reading import payments, shown
from ipchain.checkers.second_reading.deposits import DepositRules, Wrong
from ipchain.checkers.second_reading.record import UNSEEN, EntryContext, RightState
from ipchain.checkers.second_reading.refusals import CLAIMS, JUDGED, has_rule, reasons_against
from ipchain.checkers.second_reading.tracker import UNKNOWN_ACT, Reader, Tracker, gap_of
from ipchain.checkers.verdict import Handlers, observation_sentence
from ipchain.names import SECOND, Height, Micros, OfficeId
from ipchain.rights import clauses
from ipchain.rights.actions import DEPOSIT_VERBS, Action, Import, Register
from ipchain.scenario.checking.times import latest_start
from ipchain.scenario.model import Scenario
from ipchain.scenario.parts import neighbours_of
from ipchain.scenario.sections.steps import Verify
from ipchain.trace import (
    BlockCommitted,
    CalendarJumped,
    CertificateChecked,
    CertificateIssued,
    ContentsTried,
    DecisionEnacted,
    DepositShown,
    DutyShown,
    EntryExecuted,
    Event,
    ItemsShown,
    LastDayShown,
    LedgerShown,
    OfficeStarted,
    RankShown,
    RegisterShown,
    Requested,
    StepDecided,
)

_DAY_US: Final = 86_400 * SECOND


class RegisterRules(Reader):
    """Judges the rights that the scenario's steps name, and what is split off them. `judged` counts their entries."""

    name: Final = "register-rules"

    def __init__(self, scenario: Scenario) -> None:
        profiles, steps = {office.code: office.legal for office in scenario.offices}, scenario.steps
        abroad, named = neighbours_of(scenario).linked_profiles, (step.right for step in steps if step.right)
        super().__init__(Tracker(profiles, latest_start(scenario), abroad, scenario.courts, named))
        self.judged = 0
        self._book = self.tracker.book
        has_deposits = any(step.is_deposit for step in scenario.whole.steps)
        self._deposits = DepositRules(self._book, steps) if has_deposits else None
        self._certificates = {step.id: step.act.certificate_of for step in steps if isinstance(step.act, Verify)}
        self._calendar = scenario.calendar.toordinal()
        self._heights: dict[OfficeId, Height] = {}
        self._blocks: dict[Height, str] = {}
        self._is_split = False
        self._newest: dict[str, Height] = {}
        """The height of each right's newest entry."""
        self._issued: dict[str, CertificateIssued] = {}
        self._asked: dict[str, int] = {}
        """For each `verify` at an office that had all entries on the right: how many were accepted."""
        self._register: RegisterShown | None = None
        self.handlers: Handlers = {
            EntryExecuted: self.tracker.observe,
            BlockCommitted: self._committed,
            DecisionEnacted: self.tracker.observe,
            OfficeStarted: self._stands_at,
            LedgerShown: self._stands_at,
            CalendarJumped: self._jumped,
            Requested: self._requested,
            CertificateIssued: lambda _, event: self._issued.update({event.step: event}),
            CertificateChecked: self._checked,
            RegisterShown: self._register_shown,
            ItemsShown: self._items_shown,
            RankShown: self._rank_shown,
            DutyShown: self._duty_shown,
            LastDayShown: self._last_day_shown,
        }
        if self._deposits is not None:
            self.handlers = {
                **self.handlers,
                **dict.fromkeys((ContentsTried, DepositShown, StepDecided), self._of_deposit),
            }
        if not all(profile.has(clauses.CHALLENGES) for profile in profiles.values()):
            self.handlers, self.tally.untested = {}, observation_sentence("register-rules.older-law")
        self.watches = tuple(self.handlers)

    def observe(self, now: Micros, event: Event) -> None:
        """Handle one event."""
        if handler := self.handlers.get(type(event)):
            handler(now, event)

    def close(self, end: Micros) -> None:
        """Name the rights that it could not follow to the end."""
        gap = "split-ledger" if self._is_split else "" if self.tracker.law_changes is None else "law-changed"
        for record in self._book.records.values():
            if record.owners and record.contents_gap != UNSEEN and (record.contents_gap or gap):
                self.miss(record.name, record.contents_gap or gap)

    # ---- entries ---------------------------------------------------------------------------------

    def before(self, now: Micros, case: EntryContext) -> None:
        """Judge whether an entry had to be refused."""
        event, record, act = case.event, case.record, case.act
        if act is None or not case.is_read or self._is_split or self.tracker.has_other_law(event.height):
            return
        if self._deposits is not None:
            self._report(now, event, self._deposits.executed(act, event))
        if isinstance(act, Import):
            self._newest |= {one.right: event.height for one in act.holdings if one.right in self.tracker.named}
        if not self.tracker.can_follow(record.name):
            return
        self._newest[record.name] = event.height
        if not has_rule(act):
            if event.verb not in DEPOSIT_VERBS:
                self.miss(record.name, UNKNOWN_ACT)
            return
        if case.is_taken and record.contents_gap and not (isinstance(act, Register) or self._book.has_links):
            self._violation(now, event, "register-rules.taken", event.register, reason="unknown-right")
        if case.variants:
            self.tally.checks += 1
            self.judged += 1
            self._judge_reasons(now, act, case.variants)
        elif not case.is_taken and (gap := gap_of(act, case)):
            self.miss(record.name, gap)
        if case.is_taken and self.tally.breach:
            case.variants = []
            record.leave("alarm", periods=False)

    def after(self, now: Micros, case: EntryContext) -> None:
        """Judge the effect that an entry shows."""
        if case.wrong_effect and not self._is_split:
            self._violation(now, case.event, case.wrong_effect, case.office)

    def _judge_reasons(self, now: Micros, act: Action, cases: list[EntryContext]) -> None:
        event = cases[0].event
        found = [[one for one in reasons_against(act, case) if one[1] is not False] for case in cases]
        if cases[0].is_taken:
            # A filing whose claim has failed stands, and says why.
            excused = CLAIMS if event.reason else ()
            against = [[reason for reason, is_due in one if is_due and reason not in excused] for one in found]
            if all(against):
                self._violation(now, event, "register-rules.taken", cases[0].office, reason=against[0][0])
        if event.reason in JUDGED and all(reason != event.reason for one in found for reason, _ in one):
            self._violation(now, event, "register-rules.refused", cases[0].office, reason=event.reason)

    def _violation(self, now: Micros, event: EntryExecuted, key: str, register: OfficeId, **facts: str) -> None:
        facts |= {"day": shown.iso(self._book.today), "register": register, "right": event.right, "verb": event.verb}
        self.tally.break_(now, key, (event.office,), ((now, event),), **facts)

    def _report(self, now: Micros, event: Event, found: Wrong) -> None:
        self.tally.checks += 1
        for key, facts in found:
            self.tally.break_(now, f"register-rules.{key}", (), ((now, event),), **facts)

    # ---- what offices show -----------------------------------------------------------------------

    def _committed(self, now: Micros, event: BlockCommitted) -> None:
        self._heights[event.office] = event.height
        self._is_split |= self._blocks.setdefault(event.height, event.block) != event.block
        self.tracker.observe(now, event)

    def _stands_at(self, _now: Micros, event: OfficeStarted | LedgerShown) -> None:
        self._heights[event.office] = event.height

    def _jumped(self, _now: Micros, event: CalendarJumped) -> None:
        self._calendar = date.fromisoformat(event.to).toordinal()

    def _known_at(self, office: OfficeId, right: str) -> RightState | None:
        """The right, if it is followed and this office has all its entries."""
        height = self._heights.get(office, Height(0))
        is_known = height >= self._newest.get(right, 0) and self._can_judge(height)
        return self._book.known(right) if is_known and not self.tally.breach else None

    def _can_judge(self, height: Height) -> bool:
        """False also for a block that the end of the run finds executed, but not yet stored and reported."""
        is_reported = not height or height in self._blocks
        return is_reported and not (self._is_split or self.tracker.has_other_law(height))

    def _requested(self, _now: Micros, event: Requested) -> None:
        issued = self._issued.get(self._certificates.get(event.request, ""))
        if issued and (record := self._known_at(event.office, issued.right)):
            self._asked[event.request] = len(record.entries)

    def _checked(self, now: Micros, event: CertificateChecked) -> None:
        record = self._known_at(event.office, event.right)
        if record is None or not event.valid or self._asked.get(event.step) != len(record.entries):
            return
        issued = self._issued[self._certificates[event.step]]
        last_day = max(self._book.ledger_day, self._calendar) + now // _DAY_US + 1
        due = shown.why_outdated(record, issued.entry, issued.office, self._book, last_day)
        if due is not None:
            self._compare(now, event, "certificate", event.reason, event.reason if event.reason in due else min(due))

    def _of_deposit(self, now: Micros, event: ContentsTried | DepositShown | StepDecided) -> None:
        height = max(self._heights.values(), default=0)
        if self._deposits is None or not self._can_judge(height):
            return
        if isinstance(event, StepDecided):
            self._report(now, event, self._deposits.decided(event))
        elif isinstance(event, DepositShown):
            self._report(now, event, self._deposits.shown(event, self._heights[event.office], self._calendar))
        else:
            day = self._calendar if self._heights[event.office] < height else max(self._book.ledger_day, self._calendar)
            self._report(now, event, self._deposits.tried(event, self._heights[event.office], day))

    def _register_shown(self, _now: Micros, event: RegisterShown) -> None:
        self._register = event

    def _items_shown(self, now: Micros, event: ItemsShown) -> None:
        if self._register and (record := self._known_at(event.office, event.right)):
            for subject, said, due in shown.compared(self._register, event, record, self._book):
                self._compare(now, event, subject, said, due)
            if self._is_on_calendar(now):
                for subject, said, due in shown.lives(self._register, record, self._book, self._calendar):
                    self._compare(now, event, subject, said, due)

    def _rank_shown(self, now: Micros, event: RankShown) -> None:
        record = self._known_at(event.office, event.right)
        if record and event.office in record.parts and event.office not in record.asked:
            self._compare(now, event, "rank", event.day, shown.iso(record.rank(event.office)))

    def _duty_shown(self, now: Micros, event: DutyShown) -> None:
        record = self._known_at(event.office, event.right)
        if record and self._is_on_calendar(now):
            for said, due in payments.compared(event, record, self._book, self._calendar):
                self._compare(now, event, "owed", said, due)

    def _last_day_shown(self, now: Micros, event: LastDayShown) -> None:
        record = self._known_at(event.office, event.right)
        due = shown.last_day(record, event.office, self._calendar) if record and self._is_on_calendar(now) else None
        if due is not None:
            self._compare(now, event, "last-day", event.day, due)

    def _is_on_calendar(self, now: Micros) -> bool:
        """The last day of the run is known unless the run itself took days, or a clock was ahead."""
        return now < _DAY_US and self._book.ledger_day <= self._calendar

    def _compare(
        self,
        now: Micros,
        event: ItemsShown | RankShown | DutyShown | LastDayShown | CertificateChecked,
        subject: str,
        said: object,
        due: object,
    ) -> None:
        self.tally.checks += 1
        if said != due:
            facts = {"office": event.office, "right": event.right, "said": _text(said), "due": _text(due)}
            self.tally.break_(
                now,
                "register-rules.shown",
                (event.office,),
                ((now, event),),
                subject=observation_sentence(f"register-rules.{subject}"),
                **facts,
            )


def _text(value: object) -> str:
    return f"({', '.join(map(_text, value))})" if isinstance(value, tuple | list) else str(value) or "-"
