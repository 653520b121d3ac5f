"""The guarantee `register-rules`: registers enter what the law allows, refuse the rest, and report what was entered.

It compares the registers with an independent implementation of the law:

- `refusals` predicts which entries must be refused, and why;
- `coverage` checks which divisions, offices and classes a dealing reaches;
- `effects` predicts what an accepted entry changes;
- `shown` predicts what the offices must report at the end of the run;
- `legal_effects` bounds the legal effect that they report.

If it is unknown where a right is still live, an entry has a variant for each possibility. The entry is a violation
only if it is one in every variant.
"""

from collections.abc import Sequence
from datetime import date
from itertools import chain
from typing import Final

from ipchain.analysis.checkers.second_reading import coverage, divisions, legal_effects, payments, shown
from ipchain.analysis.checkers.second_reading.contract_history import list_records_with_same_batches
from ipchain.analysis.checkers.second_reading.deposits import DepositRules, Violations
from ipchain.analysis.checkers.second_reading.owner_scope import misses_division
from ipchain.analysis.checkers.second_reading.record import UNSEEN, EntryContext, RightState
from ipchain.analysis.checkers.second_reading.refusals import (
    JUDGED_REASONS,
    PRIORITY_CLAIM_REASONS,
    has_rule,
    list_refusal_reasons,
)
from ipchain.analysis.checkers.second_reading.tracker import (
    UNKNOWN_ACT,
    RightsTracker,
    TrackedGuarantee,
    explain_missing_variants,
)
from ipchain.analysis.checkers.verdict import Handlers, observation_sentence
from ipchain.foundation.names import SECOND, Height, Micros, OfficeId
from ipchain.foundation.trace import (
    BlockCommitted,
    CalendarJumped,
    CertificateChecked,
    CertificateIssued,
    ContentsTried,
    DecisionEnacted,
    DepositShown,
    DutyShown,
    EffectShown,
    EntryExecuted,
    Event,
    ItemsShown,
    LastDayShown,
    LedgerShown,
    NamesShown,
    OfficeStarted,
    OwnersShown,
    RankShown,
    RegisterShown,
    Requested,
    StepDecided,
)
from ipchain.rights.actions import DEPOSIT_VERBS, Action, Discharge, EndLicence, HandOver, Import, Register, Unfreeze
from ipchain.scenario.checking.step_dates import find_latest_start_date
from ipchain.scenario.model import Scenario
from ipchain.scenario.parts import build_neighbours
from ipchain.scenario.sections.steps import Verify

_DAY_US: Final = 86_400 * SECOND


class RegisterRules(TrackedGuarantee):
    """Checks the rights that the scenario's steps name, and the rights split off them.

    `judged_entry_count` counts the entries that were checked for refusal.
    """

    name: Final = "register-rules"

    def __init__(self, scenario: Scenario) -> None:
        steps = scenario.steps
        profiles = {office.code: office.legal for office in scenario.offices}
        linked_profiles = build_neighbours(scenario).linked_profiles
        named_rights = (step.right for step in steps if step.right)
        super().__init__(
            RightsTracker(profiles, find_latest_start_date(scenario), linked_profiles, scenario.courts, named_rights)
        )

        self.judged_entry_count = 0
        self._book = self.tracker.book
        has_deposits = any(step.is_deposit for step in scenario.whole.steps)
        self._deposits = DepositRules(self._book, steps) if has_deposits else None
        self._calendar_day = scenario.calendar.toordinal()
        self._office_heights: dict[OfficeId, Height] = {}
        self._block_hashes: dict[Height, str] = {}
        self._has_forked = False
        self._last_entry_heights: dict[str, Height] = {}
        """The height of each right's newest entry."""
        self._issuing_steps = {step.id: step.act.certificate_of for step in steps if isinstance(step.act, Verify)}
        """For each `verify` step, the step whose certificate it verifies."""
        self._certificates_by_step: dict[str, CertificateIssued] = {}
        self._progress_at_request: dict[str, tuple[int, dict[str, tuple[str, str]]]] = {}
        """For each `verify` step at an up-to-date office, the right's entry count and batches at that time."""
        self._last_register: RegisterShown | None = None
        self._last_names: tuple[tuple[OfficeId, str, str], ...] = ()
        self._recordals: dict[str, legal_effects.Recordals] = {}
        """For the rights whose effects were shown since the last entry."""

        self.handlers: Handlers = {
            EntryExecuted: self.tracker.observe,
            BlockCommitted: self._note_block,
            DecisionEnacted: self.tracker.observe,
            OfficeStarted: self._note_height,
            LedgerShown: self._note_height,
            CalendarJumped: self._note_calendar_jump,
            Requested: self._note_request,
            CertificateIssued: self._note_certificate,
            CertificateChecked: self._check_certificate,
            RegisterShown: self._note_register,
            OwnersShown: self._check_owners,
            NamesShown: self._note_names,
            ItemsShown: self._check_items,
            RankShown: self._check_rank,
            DutyShown: self._check_duty,
            LastDayShown: self._check_last_day,
            EffectShown: self._check_effect,
        }
        if self._deposits is not None:
            deposit_handlers: Handlers = dict.fromkeys((ContentsTried, DepositShown, StepDecided), self._check_deposit)
            self.handlers = {**self.handlers, **deposit_handlers}
        self.watches = tuple(self.handlers)

    def observe(self, now: Micros, event: Event) -> None:
        """Pass an event to the handler for its type."""
        if handler := self.handlers.get(type(event)):
            handler(now, event)

    def close(self, end: Micros) -> None:
        """Report the rights that could not be tracked to the end of the run."""
        if self._has_forked:
            ledger_gap = "split-ledger"
        elif self.tracker.law_change_height is not None:
            ledger_gap = "law-changed"
        else:
            ledger_gap = ""

        for record in self._book.records.values():
            gap = record.contents_untracked_reason or ledger_gap
            if record.owners and gap and gap != UNSEEN:
                self.report_untested(record.name, gap)

    # ---- entries ---------------------------------------------------------------------------------

    def check_before_entry(self, now: Micros, case: EntryContext) -> None:
        """Check that the entry was accepted or refused as the law requires."""
        self._recordals.clear()
        event = case.event
        record = case.record
        act = case.act
        if act is None or not case.has_passed_formalities:
            return
        if self._has_forked or self.tracker.has_law_changed(event.height):
            return

        if self._deposits is not None:
            self._report_deposit_violations(now, event, self._deposits.check_entry(act, event))
        if isinstance(act, Import):
            for holding in act.holdings:
                if holding.right in self.tracker.named_rights:
                    self._last_entry_heights[holding.right] = event.height
        if isinstance(act, Discharge | EndLicence | Unfreeze):
            self._last_entry_heights |= {member.name: event.height for member in divisions.list_family(act, case)}
        if isinstance(act, HandOver):
            members = list_records_with_same_batches(record, self._book)
            self._last_entry_heights |= {member.name: event.height for member in members if member is not record}
        if not self.tracker.can_track(record.name):
            return

        self._last_entry_heights[record.name] = event.height
        if not self._book.has_one_title:  # an entry may add a part to any division
            self._last_entry_heights[case.original_record.name] = event.height
        if not has_rule(act):
            if event.verb not in DEPOSIT_VERBS:
                self.report_untested(record.name, UNKNOWN_ACT)
            return

        may_be_unfiled = isinstance(act, Register) or self._book.has_links
        if case.is_accepted and record.contents_untracked_reason and not may_be_unfiled:
            self._report_violation(now, event, "register-rules.taken", event.register, reason="unknown-right")

        if case.variants:
            self.tally.evaluation_count += 1
            self.judged_entry_count += 1
            self._check_entry(now, act, case.variants)
        elif not case.is_accepted:
            gap = explain_missing_variants(act, case)
            if gap:
                self.report_untested(record.name, gap)

        if case.is_accepted and self.tally.first_violation:  # after a violation, the record can no longer be relied on
            case.variants = []
            record.stop_tracking("alarm", periods=False)

    def check_after_entry(self, now: Micros, case: EntryContext) -> None:
        """Report an entry whose event shows a different effect from the predicted one."""
        violation = case.effect_violation
        if case.variants and case.is_last_slice and not self.tally.first_violation:
            violation = violation or coverage.compare_holdings(case)
        if violation and not self._has_forked:
            self._report_violation(now, case.event, violation, case.office)

    def _check_entry(self, now: Micros, act: Action, variants: list[EntryContext]) -> None:
        """Check the divisions on which an entry was judged, and its outcome. The first slice stands for the scope."""
        case = variants[0]
        violation, reasons = "", list[tuple[str, bool | None]]()
        if not coverage.has_scope(case):
            violation = "register-rules.other-division" if divisions.is_misdirected(act, case) else ""
            if misses_division(case):
                violation = "register-rules.scope-missed"
        elif not case.first_slice:
            violation, reasons = coverage.check_entry(case)
        self._check_outcome(now, act, variants, reasons)
        if violation:
            self._report_violation(now, case.event, violation, case.office, reason=case.event.reason)

    def _check_outcome(
        self, now: Micros, act: Action, variants: list[EntryContext], shared_reasons: Sequence[tuple[str, bool | None]]
    ) -> None:
        """Report an accepted entry that every variant must refuse, or a refusal that no variant allows."""
        event = variants[0].event
        register = variants[0].office
        # A filing whose claim of priority has failed is still entered, and its event gives the reason.
        excused_reasons = PRIORITY_CLAIM_REASONS if event.reason else ()

        is_stated_reason_possible = False
        mandatory_reasons = []  # the first of each variant that has one
        for variant in variants:
            first_mandatory_reason = ""
            for reason, applies in chain(list_refusal_reasons(act, variant), shared_reasons):
                if reason == event.reason and applies is not False:
                    is_stated_reason_possible = True
                if applies and not first_mandatory_reason and reason not in excused_reasons:
                    first_mandatory_reason = reason
            if first_mandatory_reason:
                mandatory_reasons.append(first_mandatory_reason)

        if variants[0].is_accepted and len(mandatory_reasons) == len(variants):
            self._report_violation(now, event, "register-rules.taken", register, reason=mandatory_reasons[0])
        if event.reason in JUDGED_REASONS and not is_stated_reason_possible:
            self._report_violation(now, event, "register-rules.refused", register, reason=event.reason)

    def _report_violation(self, now: Micros, event: EntryExecuted, key: str, register: OfficeId, **facts: str) -> None:
        facts |= {
            "day": shown.format_iso_day(self._book.today),
            "register": register,
            "right": event.right,
            "verb": event.verb,
        }
        self.tally.record_violation(now, key, (event.office,), ((now, event),), **facts)

    def _report_deposit_violations(self, now: Micros, event: Event, violations: Violations) -> None:
        self.tally.evaluation_count += 1
        for key, facts in violations:
            self.tally.record_violation(now, f"register-rules.{key}", (), ((now, event),), **facts)

    # ---- how far each office has got -------------------------------------------------------------

    def _note_block(self, now: Micros, event: BlockCommitted) -> None:
        self._office_heights[event.office] = event.height
        first_hash = self._block_hashes.setdefault(event.height, event.block)
        self._has_forked |= first_hash != event.block
        self.tracker.observe(now, event)

    def _note_height(self, _now: Micros, event: OfficeStarted | LedgerShown) -> None:
        self._office_heights[event.office] = event.height

    def _note_calendar_jump(self, _now: Micros, event: CalendarJumped) -> None:
        self._calendar_day = date.fromisoformat(event.to).toordinal()

    def _find_comparable_record(self, office: OfficeId, right: str) -> RightState | None:
        """Return the right's record if it is tracked, this office has all its entries, and nothing is violated yet."""
        height = self._office_heights.get(office, Height(0))
        name = right if self._book.has_one_title else right.partition("/")[0]
        is_up_to_date = height >= self._last_entry_heights.get(name, 0)
        if not is_up_to_date or not self._can_judge(height) or self.tally.first_violation:
            return None
        return self._book.find_with_contents(right)

    def _can_judge(self, height: Height) -> bool:
        """Return whether a ledger of this height can be judged.

        It cannot after a fork or a change of law, or if the run ended with that block executed but not yet stored and
        reported.
        """
        is_reported = not height or height in self._block_hashes
        return is_reported and not (self._has_forked or self.tracker.has_law_changed(height))

    def _is_final_day_known(self, now: Micros) -> bool:
        """Return whether the run ends on the calendar's day: not if it lasted a day or more, or a clock was ahead."""
        return now < _DAY_US and self._book.ledger_day <= self._calendar_day

    # ---- what offices report ---------------------------------------------------------------------

    def _note_certificate(self, _now: Micros, event: CertificateIssued) -> None:
        self._certificates_by_step[event.step] = event

    def _note_request(self, _now: Micros, event: Requested) -> None:
        """For a request to verify a certificate, note how many entries the right has now."""
        issuing_step = self._issuing_steps.get(event.request, "")
        certificate = self._certificates_by_step.get(issuing_step)
        if not certificate:
            return
        if record := self._find_comparable_record(event.office, certificate.right):
            self._progress_at_request[event.request] = (len(record.entries), dict(record.goods_batches))

    def _check_certificate(self, now: Micros, event: CertificateChecked) -> None:
        """Check whether an office rightly calls a genuine certificate current or outdated."""
        record = self._find_comparable_record(event.office, event.right)
        if record is None or not event.valid:
            return
        if self._progress_at_request.get(event.step) != (len(record.entries), record.goods_batches):
            return  # the office may have answered before it had the newest entry

        certificate = self._certificates_by_step[self._issuing_steps[event.step]]
        latest_day = max(self._book.ledger_day, self._calendar_day) + now // _DAY_US + 1
        allowed_reasons = shown.list_allowed_certificate_reasons(
            record, certificate.entry, certificate.office, self._book, latest_day
        )
        if allowed_reasons is not None:
            expected_reason = event.reason if event.reason in allowed_reasons else min(allowed_reasons)
            self._check_equal(now, event, "certificate", event.reason, expected_reason)

    def _check_deposit(self, now: Micros, event: ContentsTried | DepositShown | StepDecided) -> None:
        max_height = max(self._office_heights.values(), default=0)
        if self._deposits is None or not self._can_judge(max_height):
            return

        if isinstance(event, StepDecided):
            violations = self._deposits.check_step(event)
        elif isinstance(event, DepositShown):
            violations = self._deposits.check_report(event, self._office_heights[event.office], self._calendar_day)
        else:
            height = self._office_heights[event.office]
            day = self._calendar_day if height < max_height else max(self._book.ledger_day, self._calendar_day)
            violations = self._deposits.check_read_attempt(event, height, day)
        self._report_deposit_violations(now, event, violations)

    def _note_register(self, _now: Micros, event: RegisterShown) -> None:
        """Keep the event for `_check_items`, which compares it together with the right's items."""
        self._last_register = event
        self._last_names = ()

    def _check_owners(self, now: Micros, event: OwnersShown) -> None:
        if record := self._find_comparable_record(event.office, event.right):
            for subject, reported, expected in shown.compare_owners(event, record, self._book):
                self._check_equal(now, event, subject, reported, expected)

    def _note_names(self, _now: Micros, event: NamesShown) -> None:
        self._last_names = event.names

    def _check_items(self, now: Micros, event: ItemsShown) -> None:
        register = self._last_register
        if not register:
            return
        record = self._find_comparable_record(event.office, event.right)
        if not record:
            return

        final_day = self._calendar_day if self._is_final_day_known(now) else None
        for subject, reported, expected in shown.compare_right(register, event, record, self._book, final_day):
            self._check_equal(now, event, subject, reported, expected)
        for subject, reported, expected in shown.compare_names(register, self._last_names, record):
            self._check_equal(now, event, subject, reported, expected)
        if final_day is not None:
            for subject, reported, expected in shown.compare_liveness(register, record, self._book, final_day):
                self._check_equal(now, event, subject, reported, expected)

    def _check_rank(self, now: Micros, event: RankShown) -> None:
        record = self._find_comparable_record(event.office, event.right)
        if record and event.office in record.parts and event.office not in record.pending_designations:
            self._check_equal(now, event, "rank", event.day, shown.format_iso_day(record.find_rank_day(event.office)))

    def _check_duty(self, now: Micros, event: DutyShown) -> None:
        record = self._find_comparable_record(event.office, event.right)
        if record and self._is_final_day_known(now):
            for reported, expected in payments.compare_duty(event, record, self._book, self._calendar_day):
                self._check_equal(now, event, "owed", reported, expected)

    def _check_last_day(self, now: Micros, event: LastDayShown) -> None:
        record = self._find_comparable_record(event.office, event.right)
        if not record or not self._is_final_day_known(now):
            return
        expected_day = shown.find_last_day(record, event.office, self._calendar_day)
        if expected_day is not None:
            self._check_equal(now, event, "last-day", event.day, expected_day)

    def _check_effect(self, now: Micros, event: EffectShown) -> None:
        if self._book.has_links:
            return
        record = self._find_comparable_record(event.office, event.right)
        if record and self._is_final_day_known(now):
            if record.name not in self._recordals:
                self._recordals[record.name] = legal_effects.index_recordals(record)
            for subject, reported, expected in legal_effects.compare_effect(
                event, record, self._recordals[record.name], self._book, self._calendar_day
            ):
                self._check_equal(now, event, subject, reported, expected)

    def _check_equal(
        self,
        now: Micros,
        event: ItemsShown | OwnersShown | RankShown | DutyShown | LastDayShown | EffectShown | CertificateChecked,
        subject: str,
        reported: object,
        expected: object,
    ) -> None:
        """Count a check, and report a violation if the office's value differs from the expected one."""
        self.tally.evaluation_count += 1
        if reported == expected:
            return

        facts = {
            "office": event.office,
            "right": event.right,
            "said": _format_value(reported),
            "due": _format_value(expected),
        }
        self.tally.record_violation(
            now,
            "register-rules.shown",
            (event.office,),
            ((now, event),),
            subject=observation_sentence(f"register-rules.{subject}"),
            **facts,
        )


def _format_value(value: object) -> str:
    """Format a value for a violation message: a sequence in parentheses, and an empty string as a dash."""
    if isinstance(value, tuple | list):
        return f"({', '.join(map(_format_value, value))})"
    return str(value) or "-"
