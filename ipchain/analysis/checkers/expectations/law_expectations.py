"""Checkers for the legal expectations `confidential`, `deal`, `legal_effect`, `owed`, `priority_date` and `settles`.

At the end of the run, each office reports on its own register under its own law, in events such as `EffectShown` and
`RankShown`. A checker collects these reports and compares them with its expectation. A stopped office reports nothing,
so a check that needs its report is not tested, unless another office's report already violates it.

An act's *coverage* is the share of the offices concerned at which it binds third parties. It is not tested while any
office is stopped, because the act may concern that office. Its *gap* at an office is the number of days from the
contract until it binds third parties there.

The rules are in `ipchain.rights.legal_effects.legal_effect`, `ipchain.rights.records.settling` and
`ipchain.identity.confidential`.
"""

from collections.abc import Iterable, Iterator
from datetime import date
from typing import Final

from ipchain.analysis.checkers.guarantees import build_window
from ipchain.analysis.checkers.timeline import RunEnding, Timeline
from ipchain.analysis.checkers.verdict import (
    CheckResult,
    Finding,
    TimedEvent,
    Verdict,
    build_untested_result,
    build_verdict,
    observation_sentence,
)
from ipchain.analysis.metrics.deals import DealStatus, DealTracker
from ipchain.analysis.metrics.legal_effect import LegalEffects, ReportedEffect
from ipchain.foundation.names import Micros, OfficeId
from ipchain.foundation.trace import (
    ContentsTried,
    DepositShown,
    DutyShown,
    EffectShown,
    EntryExecuted,
    Event,
    LedgerShown,
    LifeShown,
    RankShown,
    RunEnded,
    StepDecided,
)
from ipchain.rights.office_law.legal_profile import Kind
from ipchain.rights.records.items import ROYALTY
from ipchain.scenario.model import Scenario
from ipchain.scenario.reading.figures import format_exact_share
from ipchain.scenario.sections.expectations import Expectation
from ipchain.scenario.sections.law_expectations import DealEnds, LegalEffect, Owed, PriorityDate, ReadBy, Settles
from ipchain.scenario.sections.steps import License, Register, Step
from ipchain.sentences.amounts import format_currency_amount
from ipchain.sentences.sentence import Sentence


class ConfidentialityChecker:
    """Checks that exactly the expected offices can read a confidential text. Every office tries to at the end."""

    __slots__ = ("_attempts", "_check", "_ending", "_expectation", "_is_deposit", "_possible_readers", "id")
    watches: Final[tuple[type[Event], ...]] = (ContentsTried, DepositShown, *RunEnding.watches)

    def __init__(self, expectation: Expectation) -> None:
        assert isinstance(expectation.check, ReadBy)
        self.id = expectation.id
        self._expectation = expectation
        self._check = expectation.check
        self._ending = RunEnding()
        self._is_deposit = False
        self._possible_readers = set(self._check.readers)
        """The expected readers and the holders of a deposit. If any of them is stopped, the check is not tested."""
        self._attempts: dict[OfficeId, tuple[str, TimedEvent]] = {}

    def observe(self, now: Micros, event: Event) -> None:
        """Record each attempt to read."""
        if type(event) is ContentsTried:
            # An office on two ledgers tries on each, and counts as a reader if either attempt succeeds.
            if event.act == self._check.step and (event.came_of_it == "read" or event.office not in self._attempts):
                self._attempts[event.office] = (event.came_of_it, (now, event))
        elif type(event) is DepositShown:
            if event.act == self._check.step:
                self._is_deposit = True
                self._possible_readers.update(event.holders)
        else:
            self._ending.observe(now, event)

    def evaluate(self, end: Micros) -> Verdict:
        """Compare the actual readers with the expected ones."""
        return build_verdict(self._expectation, self._evaluate(end))

    def _evaluate(self, end: Micros) -> CheckResult:
        if incomplete_result := self._ending.check_completed(end):
            return incomplete_result

        check_count = len(self._attempts)
        if mismatches := dict(self._find_mismatches()):
            evidence = tuple(self._attempts[office][1] for office in mismatches if office in self._attempts)[:3]
            sentence = observation_sentence("observed:confidential.otherwise", what=tuple(mismatches.values()))
            return CheckResult(Finding.DOES_NOT_HOLD, sentence, check_count, end, tuple(mismatches), evidence)
        if stopped := tuple(sorted(self._possible_readers.intersection(self._ending.stopped_offices))):
            return build_untested_result(observation_sentence("observed:at_end.stopped", offices=stopped))

        if non_readers := tuple(office for office in self._attempts if office not in self._check.readers):
            sentence = observation_sentence("observed:confidential", readers=self._check.readers, others=non_readers)
            return CheckResult(Finding.HOLDS, sentence, check_count)
        if self._is_deposit:
            return CheckResult(Finding.HOLDS, observation_sentence("observed:confidential.all"), check_count)
        return build_untested_result(observation_sentence("confidential.nobody-else", step=self._check.step))

    def _find_mismatches(self) -> Iterator[tuple[OfficeId, Sentence]]:
        """Yield the offices that can read the text but should not, and those that should but cannot."""
        for office, (outcome, _) in self._attempts.items():
            if outcome == "read" and office not in self._check.readers:
                yield office, observation_sentence("confidential.reads", office=office)

        for office in self._check.readers:
            if office in self._attempts:
                outcome, _ = self._attempts[office]
                if outcome != "read":
                    yield office, observation_sentence(f"confidential.{outcome}", office=office)
            elif office not in self._ending.stopped_offices:
                yield office, observation_sentence("confidential.has-nothing", office=office)


class DealChecker:
    """Checks how a deal of several steps ends: all steps final, all refused, or some of each (`half-done`)."""

    __slots__ = ("_check", "_deals", "_expectation", "_timeline", "id")
    watches: Final[tuple[type[Event], ...]] = (*DealTracker.watches, RunEnded)

    def __init__(self, expectation: Expectation) -> None:
        assert isinstance(expectation.check, DealEnds)
        self.id = expectation.id
        self._expectation = expectation
        self._check = expectation.check
        self._deals = DealTracker()
        self._timeline = Timeline()

    def observe(self, now: Micros, event: Event) -> None:
        """Record the outcome of each step."""
        if type(event) is RunEnded:
            self._timeline.observe(now, event)
        else:
            self._deals.observe(now, event)

    def evaluate(self, end: Micros) -> Verdict:
        """Compare the deal's ending with the expected one."""
        return build_verdict(self._expectation, self._evaluate(end))

    def _evaluate(self, end: Micros) -> CheckResult:
        deal = self._deals.get_status(self._check.deal)
        if deal is None:
            return build_untested_result(observation_sentence("never-happened", name=self._check.deal))
        if deal.ending == "open":
            if not self._timeline.is_run_completed:
                return build_untested_result(
                    observation_sentence("run.cut-short", why=self._timeline.end_reason or "interrupted", end=end)
                )
            undecided_steps = tuple(step for step, outcome, _ in deal.steps if not outcome)
            return CheckResult(
                Finding.DOES_NOT_HOLD,
                observation_sentence("observed:deal.open", steps=undecided_steps),
                len(deal.steps),
                end,
            )

        holds = deal.ending == self._check.ending
        return CheckResult(
            Finding.HOLDS if holds else Finding.DOES_NOT_HOLD,
            self._describe(deal),
            len(deal.steps),
            None if holds else deal.decided_at,
            evidence=tuple(self._deals.decisions[step] for step, outcome, _ in deal.steps if outcome)[:3],
        )

    @staticmethod
    def _describe(deal: DealStatus) -> str:
        final_steps = tuple(step for step, outcome, _ in deal.steps if outcome in {"committed", "repeated"})
        refused_steps = tuple(
            observation_sentence("deal.because", step=step, reason=reason)
            for step, outcome, reason in deal.steps
            if outcome == "refused"
        )
        groups = (("committed", final_steps), ("refused", refused_steps))
        details = tuple(observation_sentence(f"deal.{key}", steps=steps) for key, steps in groups if steps)
        return observation_sentence("observed:deal", ending=deal.ending, what=details)


class LegalEffectChecker:
    """Checks the legal effect of one act, as each office reports it (`EffectShown`)."""

    __slots__ = ("_check", "_effects", "_ending", "_expectation", "_report_events", "id")
    watches: Final[tuple[type[Event], ...]] = tuple(dict.fromkeys((*LegalEffects.watches, *RunEnding.watches)))

    def __init__(self, expectation: Expectation, scenario: Scenario) -> None:
        assert isinstance(expectation.check, LegalEffect)
        self.id = expectation.id
        self._expectation = expectation
        self._check = expectation.check
        self._effects = LegalEffects(scenario.steps)
        self._ending = RunEnding()
        self._report_events: dict[OfficeId, TimedEvent] = {}

    def observe(self, now: Micros, event: Event) -> None:
        """Record the reported effects and the stopped offices."""
        if type(event) in RunEnding.watches:
            self._ending.observe(now, event)
            return

        if type(event) is EffectShown and event.act == self._check.step:
            self._report_events[event.office] = (now, event)
        self._effects.observe(now, event)

    def evaluate(self, end: Micros) -> Verdict:
        """Compare the reported effects with the expected ones."""
        return build_verdict(self._expectation, self._evaluate(end))

    def _evaluate(self, end: Micros) -> CheckResult:
        if incomplete_result := self._ending.check_completed(end):
            return incomplete_result
        effects = {effect.report.office: effect for effect in self._effects.list_reports(self._check.step)}
        if not effects:
            return build_untested_result(observation_sentence("legal_effect.nobody-spoke", step=self._check.step))

        mismatches = dict(self._find_mismatches(effects))
        failures = list(mismatches.values())
        wrong_coverage = self._describe_wrong_coverage()
        if wrong_coverage is not None:
            failures.append(wrong_coverage)
        if failures:
            evidence = tuple(self._report_events[office] for office in mismatches if office in self._report_events)[:3]
            sentence = observation_sentence("observed:legal_effect.otherwise", what=tuple(failures))
            return CheckResult(Finding.DOES_NOT_HOLD, sentence, len(effects), end, tuple(mismatches), evidence)

        stopped = tuple(self._ending.stopped_offices)
        if stopped and (self._check.coverage is not None or set(stopped) & set(self._list_named_offices())):
            return build_untested_result(observation_sentence("observed:at_end.stopped", offices=stopped))
        return CheckResult(Finding.HOLDS, self._describe_effects(effects), len(effects))

    def _describe_effects(self, effects: dict[OfficeId, ReportedEffect]) -> Sentence:
        coverage = self._effects.compute_coverage(self._check.step)
        assert coverage is not None, self._check
        groups = (
            ("has", coverage.effective_offices),
            ("has-not", coverage.ineffective_offices),
            ("unknown", coverage.unknown_offices),
        )
        details = [observation_sentence(f"legal_effect.{key}", offices=offices) for key, offices in groups if offices]
        for office, _ in self._check.gap_days:
            details.append(observation_sentence("legal_effect.gap", office=office, days=effects[office].gap_days))
        return observation_sentence("observed:legal_effect", of=coverage.office_count, what=tuple(details))

    def _list_named_offices(self) -> tuple[OfficeId, ...]:
        check = self._check
        return (*check.has, *check.has_not, *check.unknown, *(office for office, _ in check.gap_days))

    def _find_mismatches(self, effects: dict[OfficeId, ReportedEffect]) -> Iterator[tuple[OfficeId, Sentence]]:
        """Yield each running office that the check names and whose effect or gap differs, with a description."""
        check = self._check
        expected_effects = {
            **dict.fromkeys(check.has, "yes"),
            **dict.fromkeys(check.has_not, "no"),
            **dict.fromkeys(check.unknown, "unknown"),
        }
        # A regional office speaks for the licensed states that have no right of their own.
        effects_by_state = {state: effect for effect in effects.values() for state in effect.report.states}
        for office, expected_effect in expected_effects.items():
            effect = effects.get(office) or effects_by_state.get(office)
            if effect is None:
                if office not in self._ending.stopped_offices:
                    yield office, observation_sentence("legal_effect.not-addressed", office=office)
            elif effect.report.has_effect != expected_effect:
                yield office, _describe_reported_effect(office, effect)

        for office, expected_days in check.gap_days:
            effect = effects.get(office)
            if effect is None:
                if office not in self._ending.stopped_offices:
                    yield office, observation_sentence("legal_effect.not-addressed", office=office)
            elif effect.gap_days is None:
                yield office, _describe_reported_effect(office, effect)
            elif effect.gap_days != expected_days:
                yield office, observation_sentence("legal_effect.gap", office=office, days=effect.gap_days)

    def _describe_wrong_coverage(self) -> Sentence | None:
        """Describe the actual coverage if it differs from the expected one and no office is stopped; otherwise None."""
        expected_share = self._check.coverage
        coverage = self._effects.compute_coverage(self._check.step)
        if (
            expected_share is None
            or coverage is None
            or self._ending.stopped_offices
            or coverage.share == expected_share
        ):
            return None
        return observation_sentence(
            "legal_effect.coverage",
            share=format_exact_share(coverage.share),
            has=len(coverage.effective_offices),
            of=coverage.office_count,
        )


def _describe_reported_effect(office: OfficeId, effect: ReportedEffect) -> Sentence:
    report = effect.report
    return observation_sentence("legal_effect.answer", office=office, answer=report.has_effect, why=report.reason)


class RankChecker:
    """Checks a right's priority date in one register, by default that of the office of filing (`RankShown`)."""

    __slots__ = ("_check", "_ending", "_expectation", "_office", "_reports", "id")
    watches: Final[tuple[type[Event], ...]] = (RankShown, EntryExecuted, *RunEnding.watches)

    def __init__(self, expectation: Expectation) -> None:
        assert isinstance(expectation.check, PriorityDate)
        self.id = expectation.id
        self._expectation = expectation
        self._check = expectation.check
        self._ending = RunEnding()
        self._office = self._check.at_office
        self._reports: dict[OfficeId, tuple[Micros, RankShown]] = {}

    def observe(self, now: Micros, event: Event) -> None:
        """Record where the right was filed, and its rank at each office."""
        if type(event) is EntryExecuted:
            if event.right == self._check.right and event.verb == "register" and event.outcome == "committed":
                self._office = self._office or event.signer
        elif type(event) is RankShown:
            if event.right == self._check.right:
                self._reports[event.office] = (now, event)
            elif event.right.startswith(f"{self._check.right}/"):  # it counts where the whole part was sold
                self._reports.setdefault(event.office, (now, event))
        else:
            self._ending.observe(now, event)

    def evaluate(self, end: Micros) -> Verdict:
        """Compare the day with the expected one."""
        return build_verdict(self._expectation, self._evaluate(end))

    def _evaluate(self, end: Micros) -> CheckResult:
        if incomplete_result := self._ending.check_completed(end):
            return incomplete_result
        office = self._office or next(iter(self._reports), None)  # an imported right has no filing
        if office in self._ending.stopped_offices:
            return build_untested_result(observation_sentence("observed:at_end.stopped", offices=(office,)))
        if office is None or office not in self._reports:
            return CheckResult(Finding.DOES_NOT_HOLD, observation_sentence("observed:priority_date.nowhere"), 1, end)

        record = self._reports[office]
        _, rank = record
        if rank.missing_fact:
            return build_untested_result(observation_sentence("observed:priority_date.unknown", path=rank.missing_fact))
        if rank.curing_assignment:
            return build_untested_result(
                observation_sentence("observed:priority_date.cured", step=rank.curing_assignment)
            )
        loss_reason = observation_sentence("because", reason=rank.lost) if rank.lost else ""
        key = "observed:priority_date.lost" if loss_reason else "observed:priority_date"
        sentence = observation_sentence(key, office=office, day=rank.day, why=loss_reason)
        if rank.day == self._check.day.isoformat():
            return CheckResult(Finding.HOLDS, sentence, 1, evidence=(record,))
        return CheckResult(Finding.DOES_NOT_HOLD, sentence, 1, end, (office,), (record,))


class AmountOwedChecker:
    """Checks what one party owes another party or an office, summed over the registers (`DutyShown`).

    A sum of zero needs an account that could have shown the debt: the debtor's royalty, or a fee of the creditor.
    No sum holds while a licence that could add to it is undecided. A right includes what was split off it.
    """

    __slots__ = (
        "_accounts", "_check", "_ending", "_expectation", "_offices", "_open_licences", "_relevant_offices", "_reports",
        "id",
    )  # fmt: skip
    watches: Final[tuple[type[Event], ...]] = (DutyShown, StepDecided, *RunEnding.watches)

    def __init__(self, expectation: Expectation, steps: Iterable[Step]) -> None:
        assert isinstance(expectation.check, Owed)
        self.id = expectation.id
        self._expectation = expectation
        self._check = check = expectation.check
        self._ending = RunEnding()
        licences = {
            step.id: step.act
            for step in steps
            if isinstance(step.act, License) and step.act.royalty and step.act.licensee == check.by
        }
        self._relevant_offices = {check.to, *(licence.at_office for licence in licences.values())}
        self._open_licences = {step_id for step_id, licence in licences.items() if self._covers(licence.right, ROYALTY)}
        """The steps with a royalty that are neither decided nor in any account."""
        self._offices: set[str] = set()
        self._accounts: list[DutyShown] = []
        """The accounts of the checked rights and duties, whoever their parties are."""
        self._reports: list[tuple[Micros, DutyShown]] = []

    def observe(self, now: Micros, event: Event) -> None:
        """Record each duty between the debtor and the creditor, and which licences are decided."""
        if type(event) is StepDecided:
            self._open_licences.discard(event.step)
        elif type(event) is DutyShown:
            self._record_account(now, event)
        else:
            self._ending.observe(now, event)
        if type(event) is LedgerShown:
            self._offices.add(event.office)

    def _record_account(self, now: Micros, account: DutyShown) -> None:
        self._open_licences.discard(account.reference)
        if not self._covers(account.right, account.duty):
            return
        self._accounts.append(account)
        if self._check.by in account.debtors and self._check.to in dict(account.owed):
            self._reports.append((now, account))

    def _covers(self, right: str, duty: str) -> bool:
        is_division = right.startswith(f"{self._check.right}/")
        return (is_division or self._check.right in {None, right}) and self._check.duty in {"", duty}

    def _explain_missing_observation(self) -> Sentence | None:
        """Say why the accounts do not show what is owed. Return None if they do."""
        if not build_window(self._expectation).is_always:
            return observation_sentence("owed.no-window")

        check = self._check
        is_fee = check.to in self._offices
        if self._open_licences and not is_fee:
            return observation_sentence("owed.undecided", steps=tuple(sorted(self._open_licences)))

        if is_fee:
            has_account = any(account.duty != ROYALTY and account.office == check.to for account in self._accounts)
        else:
            has_account = any(account.duty == ROYALTY and check.by in account.debtors for account in self._accounts)
        if self._reports or has_account:
            return None
        return observation_sentence("owed.no-account")

    def evaluate(self, end: Micros) -> Verdict:
        """Compare the sum with the expected amount."""
        return build_verdict(self._expectation, self._evaluate(end))

    def _evaluate(self, end: Micros) -> CheckResult:
        if incomplete_result := self._ending.check_completed(end):
            return incomplete_result
        if stopped := tuple(office for office in self._ending.stopped_offices if office in self._relevant_offices):
            return build_untested_result(observation_sentence("observed:at_end.stopped", offices=stopped))

        expected = self._check.exactly
        sums = {expected.currency: 0}
        for _, duty in self._reports:
            amount = dict(duty.owed)[self._check.to]
            if amount is None:
                return build_untested_result(observation_sentence("owed.unknown", office=duty.office))
            sums[duty.currency] = sums.get(duty.currency, 0) + amount

        totals = {currency: amount for currency, amount in sums.items() if amount or currency == expected.currency}
        amounts = tuple(format_currency_amount(amount, currency) for currency, amount in totals.items())
        sentence = observation_sentence("observed:owed", amounts=amounts)
        check_count = max(len(self._reports), 1)
        evidence = tuple(self._reports[:3])
        if totals != {expected.currency: expected.amount}:
            return CheckResult(Finding.DOES_NOT_HOLD, sentence, check_count, end, evidence=evidence)
        if reason := self._explain_missing_observation():
            return build_untested_result(reason)
        return CheckResult(Finding.HOLDS, sentence, check_count, evidence=evidence)


class StatusSettlementChecker:
    """Checks how many days after filing a right's status is settled at each office (`LifeShown`).

    `ipchain.rights.records.settling` defines when a status is settled. At the offices in `open_at`, it must not be yet.
    A divided right is settled at an office when its last division there is.
    """

    __slots__ = ("_check", "_ending", "_expectation", "_life_cycles", "id")
    watches: Final[tuple[type[Event], ...]] = (LifeShown, *RunEnding.watches)

    def __init__(self, expectation: Expectation) -> None:
        assert isinstance(expectation.check, Settles)
        self.id = expectation.id
        self._expectation = expectation
        self._check = expectation.check
        self._ending = RunEnding()
        self._life_cycles: dict[OfficeId, tuple[Micros, LifeShown]] = {}

    def observe(self, now: Micros, event: Event) -> None:
        """Record the right's life cycle at each office."""
        if type(event) is not LifeShown:
            self._ending.observe(now, event)
        elif f"{event.right}/".startswith(f"{self._check.right}/"):
            _, latest = self._life_cycles.setdefault(event.office, (now, event))
            if latest.settled_on and (not event.settled_on or event.settled_on > latest.settled_on):
                self._life_cycles[event.office] = (now, event)

    def evaluate(self, end: Micros) -> Verdict:
        """Compare the days until settlement with the expected ones."""
        return build_verdict(self._expectation, self._evaluate(end))

    def _evaluate(self, end: Micros) -> CheckResult:
        if incomplete_result := self._ending.check_completed(end):
            return incomplete_result

        offices = (*(office for office, _ in self._check.days), *self._check.open_at)
        mismatches = dict(self._find_mismatches())
        if mismatches:
            evidence = tuple(self._life_cycles[office] for office in mismatches if office in self._life_cycles)[:3]
            sentence = observation_sentence("observed:settles.otherwise", what=tuple(mismatches.values()))
            return CheckResult(Finding.DOES_NOT_HOLD, sentence, len(offices), end, tuple(mismatches), evidence)

        stopped = tuple(office for office in offices if office in self._ending.stopped_offices)
        if stopped:
            return build_untested_result(observation_sentence("observed:at_end.stopped", offices=stopped))
        return CheckResult(Finding.HOLDS, observation_sentence("observed:settles", checks=len(offices)), len(offices))

    def _find_mismatches(self) -> Iterator[tuple[OfficeId, Sentence]]:
        expected_days_by_office: dict[OfficeId, int | None] = {
            **dict(self._check.days),
            **dict.fromkeys(self._check.open_at),
        }
        for office, expected_days in expected_days_by_office.items():
            if office in self._ending.stopped_offices:
                continue
            record = self._life_cycles.get(office)
            if record is None:
                yield office, observation_sentence("settles.no-part", office=office)
                continue
            _, life_cycle = record
            actual_days = _count_days_to_settle(life_cycle)
            if actual_days is None and expected_days is not None:
                yield office, observation_sentence("settles.open", office=office)
            elif actual_days is not None and actual_days != expected_days:
                yield office, observation_sentence("settles.after", office=office, days=actual_days)


def find_offices_with_unknown_law(check: PriorityDate | Settles, scenario: Scenario) -> tuple[OfficeId, ...]:
    """Find the offices whose law the check depends on, but which have no legal profile."""
    filings = [step.act for step in scenario.whole.steps if isinstance(step.act, Register)]
    kinds = {Kind(filing.kind) for filing in filings if filing.right == check.right}
    if isinstance(check, Settles):
        offices = {*dict(check.days), *check.open_at}
    elif check.at_office:
        offices = {check.at_office}
    else:
        offices = {filing.at_office for filing in filings if filing.right == check.right}
    profiles = (office.legal for office in scenario.whole.offices if office.code in offices)
    return tuple(law.office for law in profiles if not law.is_known and not any(map(law.knows, kinds)))


class UnknownLawChecker:
    """Reports an expectation as not tested, because it depends on offices whose law is unknown."""

    watches: Final[tuple[type[Event], ...]] = ()

    def __init__(self, expectation: Expectation, offices: tuple[OfficeId, ...]) -> None:
        self.id = expectation.id
        self._expectation = expectation
        self._offices = offices

    def observe(self, now: Micros, event: Event) -> None:
        """Ignore the event."""

    def evaluate(self, end: Micros) -> Verdict:
        """Report the expectation as not tested."""
        return build_verdict(
            self._expectation, build_untested_result(observation_sentence("law-unknown", offices=self._offices))
        )


def _count_days_to_settle(life_cycle: LifeShown) -> int | None:
    """Count the days from the filing at this office until its status was settled. Return None while it is open."""
    if not life_cycle.settled_on:
        return None
    return (date.fromisoformat(life_cycle.settled_on) - date.fromisoformat(life_cycle.filed_on)).days
