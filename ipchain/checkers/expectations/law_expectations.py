"""Checkers for the legal expectations `confidential`, `deal`, `legal_effect`, `owed`, `ranks_from` and `settles`.

Each office reports on its own register, under its own law, at the end of the run. A stopped office reports nothing, so
a check that needs it is not tested, unless another office already fails it. Coverage is not tested while any office is
stopped, because the act may have addressed that office.

The rules are in `ipchain.rights.legal_effect`, `ipchain.rights.settling` and `ipchain.identity.confidential`.
"""

from collections.abc import Iterable, Iterator
from datetime import date
from typing import Final

from msgspec.structs import replace

from ipchain.checkers.timeline import Ending, Timeline
from ipchain.checkers.verdict import (
    CheckResult,
    Finding,
    TimedEvent,
    Verdict,
    observation_sentence,
    untested,
    verdict_on,
)
from ipchain.metrics.deals import Deals, DealSeen
from ipchain.metrics.flaws import Flaws
from ipchain.metrics.legal_effect import LegalEffects, ShownEffect
from ipchain.names import Micros, OfficeId
from ipchain.rights.legal_effect import flawed, graver
from ipchain.scenario.model import Scenario
from ipchain.scenario.reading.figures import share_text
from ipchain.scenario.sections.expectations import Expectation
from ipchain.scenario.sections.law_expectations import DealEnds, LegalEffect, Owed, RanksFrom, ReadBy, Settles
from ipchain.scenario.sections.steps import License, Register, Step
from ipchain.sentences.amounts import in_currency
from ipchain.sentences.sentence import Sentence
from ipchain.trace import (
    ContentsTried,
    DepositShown,
    DutyShown,
    EffectShown,
    EntryExecuted,
    Event,
    LifeShown,
    RankShown,
    RunEnded,
)


class ConfidentialChecker:
    """Every office tries to read a confidential text at the end; only the named ones may succeed."""

    __slots__ = ("_check", "_ending", "_expectation", "_had", "_is_deposit", "_tried", "id")
    watches: Final[tuple[type[Event], ...]] = (ContentsTried, DepositShown, *Ending.watches)

    def __init__(self, expectation: Expectation) -> None:
        assert isinstance(expectation.check, ReadBy)
        self.id = expectation.id
        self._expectation = expectation
        self._check = expectation.check
        self._ending = Ending()
        self._is_deposit = False
        self._had = set(self._check.readers)
        """The offices that are expected to read it, or were given a deposit. If one is stopped, nothing is known."""
        self._tried: dict[OfficeId, tuple[str, TimedEvent]] = {}

    def observe(self, now: Micros, event: Event) -> None:
        """Record each attempt to read."""
        if type(event) is ContentsTried:
            # An office on two ledgers tries twice.
            if event.act == self._check.step and (event.came_of_it == "read" or event.office not in self._tried):
                self._tried[event.office] = (event.came_of_it, (now, event))
        elif type(event) is DepositShown:
            if event.act == self._check.step:
                self._is_deposit = True
                self._had.update(event.holders)
        else:
            self._ending.observe(now, event)

    def verdict(self, end: Micros) -> Verdict:
        """Compare the actual readers with the expected ones."""
        return verdict_on(self._expectation, self._result(end))

    def _result(self, end: Micros) -> CheckResult:
        if unsaid := self._ending.cut_short(end):
            return unsaid
        wrong = dict(self._wrong())
        if wrong:
            evidence = tuple(self._tried[office][1] for office in wrong if office in self._tried)[:3]
            sentence = observation_sentence("observed:confidential.otherwise", what=tuple(wrong.values()))
            return CheckResult(Finding.DOES_NOT_HOLD, sentence, len(self._tried), end, tuple(wrong), evidence)
        if stopped := tuple(sorted(self._had.intersection(self._ending.stopped))):
            return untested(observation_sentence("observed:at_end.stopped", offices=stopped))
        others = tuple(office for office in self._tried if office not in self._check.readers)
        if not others and self._is_deposit:
            return CheckResult(Finding.HOLDS, observation_sentence("observed:confidential.all"), len(self._tried))
        if not others:
            return untested(observation_sentence("confidential.nobody-else", step=self._check.step))
        return CheckResult(
            Finding.HOLDS,
            observation_sentence("observed:confidential", readers=self._check.readers, others=others),
            len(self._tried),
        )

    def _wrong(self) -> Iterator[tuple[OfficeId, Sentence]]:
        for office, (came_of_it, _) in self._tried.items():
            if came_of_it == "read" and office not in self._check.readers:
                yield office, observation_sentence("confidential.reads", office=office)
        for office in self._check.readers:
            tried = self._tried.get(office)
            if tried is None and office not in self._ending.stopped:
                yield office, observation_sentence("confidential.has-nothing", office=office)
            elif tried is not None and tried[0] != "read":
                yield office, observation_sentence(f"confidential.{tried[0]}", office=office)


class DealChecker:
    """Checks that a deal of several steps is completed, fails as a whole, or ends half-done."""

    __slots__ = ("_check", "_deals", "_expectation", "_timeline", "id")
    watches: Final[tuple[type[Event], ...]] = (*Deals.watches, RunEnded)

    def __init__(self, expectation: Expectation) -> None:
        assert isinstance(expectation.check, DealEnds)
        self.id = expectation.id
        self._expectation = expectation
        self._check = expectation.check
        self._deals = Deals()
        self._timeline = Timeline()

    def observe(self, now: Micros, event: Event) -> None:
        """Record the outcome of each step."""
        if type(event) is RunEnded:
            self._timeline.observe(now, event)
        else:
            self._deals.observe(now, event)

    def verdict(self, end: Micros) -> Verdict:
        """Compare the deal's ending with the expected one."""
        return verdict_on(self._expectation, self._result(end))

    def _result(self, end: Micros) -> CheckResult:
        seen = self._deals.seen(self._check.deal)
        if seen is None:
            return untested(observation_sentence("never-happened", name=self._check.deal))
        if seen.ending == "open":
            if not self._timeline.completed:
                return untested(
                    observation_sentence("run.cut-short", why=self._timeline.ended_why or "interrupted", end=end)
                )
            waiting = tuple(step for step, outcome, _ in seen.steps if not outcome)
            return CheckResult(
                Finding.DOES_NOT_HOLD, observation_sentence("observed:deal.open", steps=waiting), len(seen.steps), end
            )
        holds = seen.ending == self._check.ending
        return CheckResult(
            Finding.HOLDS if holds else Finding.DOES_NOT_HOLD,
            self._describe(seen),
            len(seen.steps),
            None if holds else seen.decided_at,
            evidence=tuple(self._deals.decisions[step] for step, outcome, _ in seen.steps if outcome)[:3],
        )

    @staticmethod
    def _describe(seen: DealSeen) -> str:
        done = tuple(step for step, outcome, _ in seen.steps if outcome == "final")
        refused = tuple(
            observation_sentence("deal.because", step=step, reason=reason)
            for step, outcome, reason in seen.steps
            if outcome == "refused"
        )
        parts = (("final", done), ("refused", refused))
        what = tuple(observation_sentence(f"deal.{key}", steps=steps) for key, steps in parts if steps)
        return observation_sentence("observed:deal", ending=seen.ending, what=what)


class LegalEffectChecker:
    """Checks the legal effect of one act, as each office reports it (`EffectShown`)."""

    __slots__ = ("_check", "_effects", "_ending", "_expectation", "_flaws", "_records", "id")
    watches: Final[tuple[type[Event], ...]] = tuple(
        dict.fromkeys((*LegalEffects.watches, *Flaws.watches, *Ending.watches))
    )

    def __init__(self, expectation: Expectation, steps: Iterable[Step] = (), law: str = "") -> None:
        """An entry of one of `steps` that is forged or revoked counts as `effect_of` says, whatever offices report."""
        self._flaws = Flaws(steps, law)
        assert isinstance(expectation.check, LegalEffect)
        self.id = expectation.id
        self._expectation = expectation
        self._check = expectation.check
        self._effects = LegalEffects()
        self._ending = Ending()
        self._records: dict[OfficeId, TimedEvent] = {}

    def observe(self, now: Micros, event: Event) -> None:
        """Record the reported effects and the stopped offices."""
        if type(event) in Ending.watches:
            self._ending.observe(now, event)
        else:
            if type(event) is EffectShown and event.act == self._check.step:
                self._records[event.office] = (now, event)
                if flaw := graver(self._flaws.by_step().get(event.act, ""), event.reason):
                    event = replace(event, has_effect=flawed(flaw).has_effect, since="", reason=flaw)
            self._flaws.observe(now, event)
            self._effects.observe(now, event)

    def verdict(self, end: Micros) -> Verdict:
        """Compare the reported effects with the expected ones."""
        return verdict_on(self._expectation, self._result(end))

    def _result(self, end: Micros) -> CheckResult:
        if unsaid := self._ending.cut_short(end):
            return unsaid
        said = {one.shown.office: one for one in self._effects.of(self._check.step)}
        if not said:
            return untested(observation_sentence("legal_effect.nobody-spoke", step=self._check.step))
        stopped = tuple(self._ending.stopped)
        wrong = dict(self._wrong(said))
        coverage = self._coverage()
        if wrong or coverage is not None:
            told = (*wrong.values(), *((coverage,) if coverage is not None else ()))
            evidence = tuple(self._records[office] for office in wrong if office in self._records)[:3]
            sentence = observation_sentence("observed:legal_effect.otherwise", what=told)
            return CheckResult(Finding.DOES_NOT_HOLD, sentence, len(said), end, tuple(wrong), evidence)
        if stopped and (self._check.coverage is not None or set(stopped) & set(self._named())):
            return untested(observation_sentence("observed:at_end.stopped", offices=stopped))
        found = self._effects.coverage(self._check.step)
        assert found is not None, self._check
        parts = (("has", found.has), ("has-not", found.has_not), ("unknown", found.unknown))
        gaps = tuple(
            observation_sentence("legal_effect.gap", office=office, days=said[office].gap_days)
            for office, _ in self._check.gap_days
        )
        what = (
            *(observation_sentence(f"legal_effect.{key}", offices=offices) for key, offices in parts if offices),
            *gaps,
        )
        return CheckResult(
            Finding.HOLDS, observation_sentence("observed:legal_effect", of=found.addressed, what=what), len(said)
        )

    def _named(self) -> tuple[OfficeId, ...]:
        check = self._check
        return (*check.has, *check.has_not, *check.unknown, *(office for office, _ in check.gap_days))

    def _wrong(self, said: dict[OfficeId, ShownEffect]) -> Iterator[tuple[OfficeId, Sentence]]:
        """The named offices that are running and report another effect."""
        check = self._check
        wanted = {
            **dict.fromkeys(check.has, "yes"),
            **dict.fromkeys(check.has_not, "no"),
            **dict.fromkeys(check.unknown, "unknown"),
        }
        for office, word in wanted.items():
            one = said.get(office)
            if one is None and office not in self._ending.stopped:
                yield office, observation_sentence("legal_effect.not-addressed", office=office)
            elif one is not None and one.shown.has_effect != word:
                yield (
                    office,
                    observation_sentence(
                        "legal_effect.answer", office=office, answer=one.shown.has_effect, why=one.shown.reason
                    ),
                )
        for office, days in check.gap_days:
            one = said.get(office)
            if one is not None and one.gap_days is None:
                yield (
                    office,
                    observation_sentence(
                        "legal_effect.answer", office=office, answer=one.shown.has_effect, why=one.shown.reason
                    ),
                )
            elif one is not None and one.gap_days != days:
                yield office, observation_sentence("legal_effect.gap", office=office, days=one.gap_days)
            elif one is None and office not in self._ending.stopped:
                yield office, observation_sentence("legal_effect.not-addressed", office=office)

    def _coverage(self) -> Sentence | None:
        """The actual coverage, if it differs from the expected one and no office is stopped."""
        wanted, found = self._check.coverage, self._effects.coverage(self._check.step)
        if wanted is None or found is None or self._ending.stopped or found.share == wanted:
            return None
        return observation_sentence(
            "legal_effect.coverage", share=share_text(found.share), has=len(found.has), of=found.addressed
        )


class RankChecker:
    """Checks the day from which a right ranks in one register (`RankShown`)."""

    __slots__ = ("_check", "_ending", "_expectation", "_office", "_shown", "id")
    watches: Final[tuple[type[Event], ...]] = (RankShown, EntryExecuted, *Ending.watches)

    def __init__(self, expectation: Expectation) -> None:
        assert isinstance(expectation.check, RanksFrom)
        self.id = expectation.id
        self._expectation = expectation
        self._check = expectation.check
        self._ending = Ending()
        self._office = self._check.at_office
        self._shown: dict[OfficeId, tuple[Micros, RankShown]] = {}

    def observe(self, now: Micros, event: Event) -> None:
        """Record where the right was filed, and its rank at each office."""
        if type(event) is EntryExecuted:
            if event.right == self._check.right and event.verb == "register" and event.outcome == "final":
                self._office = self._office or event.signer
        elif type(event) is RankShown:
            if event.right == self._check.right:
                self._shown[event.office] = (now, event)
        else:
            self._ending.observe(now, event)

    def verdict(self, end: Micros) -> Verdict:
        """Compare the day with the expected one."""
        return verdict_on(self._expectation, self._result(end))

    def _result(self, end: Micros) -> CheckResult:
        if unsaid := self._ending.cut_short(end):
            return unsaid
        office = self._office or next(iter(self._shown), None)  # an imported right has no filing
        if office in self._ending.stopped:
            return untested(observation_sentence("observed:at_end.stopped", offices=(office,)))
        if office is None or office not in self._shown:
            return CheckResult(Finding.DOES_NOT_HOLD, observation_sentence("observed:ranks_from.nowhere"), 1, end)
        record = self._shown[office]
        shown = record[1]
        lost = observation_sentence("because", reason=shown.lost) if shown.lost else ""
        sentence = observation_sentence(
            "observed:ranks_from.lost" if lost else "observed:ranks_from", office=office, day=shown.day, why=lost
        )
        if shown.day == self._check.day.isoformat():
            return CheckResult(Finding.HOLDS, sentence, 1, evidence=(record,))
        return CheckResult(Finding.DOES_NOT_HOLD, sentence, 1, end, (office,), (record,))


class OwedChecker:
    """Adds up what one party owes another, or an office, as each register shows it (`DutyShown`)."""

    __slots__ = ("_check", "_ending", "_expectation", "_registers", "_shown", "id")
    watches: Final[tuple[type[Event], ...]] = (DutyShown, *Ending.watches)

    def __init__(self, expectation: Expectation, steps: Iterable[Step]) -> None:
        assert isinstance(expectation.check, Owed)
        self.id = expectation.id
        self._expectation = expectation
        self._check = check = expectation.check
        self._ending = Ending()
        licences = (step.act for step in steps if isinstance(step.act, License) and step.act.royalty)
        self._registers = {check.to, *(one.at_office for one in licences if one.licensee == check.by)}
        self._shown: list[tuple[Micros, DutyShown]] = []

    def observe(self, now: Micros, event: Event) -> None:
        """Record the accounts between the two."""
        check = self._check
        if type(event) is not DutyShown:
            self._ending.observe(now, event)
            return
        is_between = check.by in event.debtors and check.to in dict(event.owed)
        if is_between and check.right in {None, event.right} and check.duty in {"", event.duty}:
            self._shown.append((now, event))

    def verdict(self, end: Micros) -> Verdict:
        """Compare the sum with the expected amount."""
        return verdict_on(self._expectation, self._result(end))

    def _result(self, end: Micros) -> CheckResult:
        if unsaid := self._ending.cut_short(end):
            return unsaid
        if stopped := tuple(office for office in self._ending.stopped if office in self._registers):
            return untested(observation_sentence("observed:at_end.stopped", offices=stopped))
        wanted, sums = self._check.exactly, {self._check.exactly.currency: 0}
        for _, shown in self._shown:
            amount = dict(shown.owed)[self._check.to]
            if amount is None:
                return untested(observation_sentence("owed.unknown", office=shown.office))
            sums[shown.currency] = sums.get(shown.currency, 0) + amount
        found = {currency: amount for currency, amount in sums.items() if amount or currency == wanted.currency}
        sentence = observation_sentence(
            "observed:owed", amounts=tuple(in_currency(amount, currency) for currency, amount in found.items())
        )
        evidence = tuple(self._shown[:3])
        if found == {wanted.currency: wanted.amount}:
            return CheckResult(Finding.HOLDS, sentence, max(len(self._shown), 1), evidence=evidence)
        return CheckResult(Finding.DOES_NOT_HOLD, sentence, max(len(self._shown), 1), end, evidence=evidence)


class SettlesChecker:
    """Checks after how many days a right's status is settled at each office, or that it is open (`LifeShown`)."""

    __slots__ = ("_check", "_ending", "_expectation", "_lives", "id")
    watches: Final[tuple[type[Event], ...]] = (LifeShown, *Ending.watches)

    def __init__(self, expectation: Expectation) -> None:
        assert isinstance(expectation.check, Settles)
        self.id = expectation.id
        self._expectation = expectation
        self._check = expectation.check
        self._ending = Ending()
        self._lives: dict[OfficeId, TimedEvent] = {}

    def observe(self, now: Micros, event: Event) -> None:
        """Record the right's history at each office."""
        if type(event) is LifeShown:
            if event.right == self._check.right:
                self._lives[event.office] = (now, event)
        else:
            self._ending.observe(now, event)

    def verdict(self, end: Micros) -> Verdict:
        """Compare the days until settlement with the expected ones."""
        return verdict_on(self._expectation, self._result(end))

    def _result(self, end: Micros) -> CheckResult:
        if unsaid := self._ending.cut_short(end):
            return unsaid
        asked = (*(office for office, _ in self._check.days), *self._check.open_at)
        wrong = dict(self._wrong())
        if wrong:
            evidence = tuple(self._lives[office] for office in wrong if office in self._lives)[:3]
            sentence = observation_sentence("observed:settles.otherwise", what=tuple(wrong.values()))
            return CheckResult(Finding.DOES_NOT_HOLD, sentence, len(asked), end, tuple(wrong), evidence)
        stopped = tuple(office for office in asked if office in self._ending.stopped)
        if stopped:
            return untested(observation_sentence("observed:at_end.stopped", offices=stopped))
        return CheckResult(Finding.HOLDS, observation_sentence("observed:settles", checks=len(asked)), len(asked))

    def _wrong(self) -> Iterator[tuple[OfficeId, Sentence]]:
        wanted: dict[OfficeId, int | None] = {**dict(self._check.days), **dict.fromkeys(self._check.open_at)}
        for office, days in wanted.items():
            if office in self._ending.stopped:
                continue
            record = self._lives.get(office)
            if record is None:
                yield office, observation_sentence("settles.no-part", office=office)
                continue
            life = record[1]
            assert isinstance(life, LifeShown)
            took = _days(life)
            if took is None and days is not None:
                yield office, observation_sentence("settles.open", office=office)
            elif took is not None and took != days:
                yield office, observation_sentence("settles.after", office=office, days=took)


def of_unknown_law(check: RanksFrom | Settles, scenario: Scenario) -> tuple[OfficeId, ...]:
    """The offices without a file whose law this check asks about."""
    if isinstance(check, Settles):
        asked = {*dict(check.days), *check.open_at}
    else:
        filings = (step.act for step in scenario.whole.steps if isinstance(step.act, Register))
        asked = {check.at_office} if check.at_office else {one.at_office for one in filings if one.right == check.right}
    return tuple(office.code for office in scenario.whole.offices if office.code in asked and not office.legal.is_known)


class UnknownLawChecker:
    """Stands for a check that no run can decide."""

    watches: Final[tuple[type[Event], ...]] = ()

    def __init__(self, expectation: Expectation, offices: tuple[OfficeId, ...]) -> None:
        self.id, self._expectation, self._offices = expectation.id, expectation, offices

    def observe(self, now: Micros, event: Event) -> None:
        """No event matters."""

    def verdict(self, end: Micros) -> Verdict:
        """Not tested."""
        return verdict_on(self._expectation, untested(observation_sentence("law-unknown", offices=self._offices)))


def _days(life: LifeShown) -> int | None:
    """Days from the filing at this office until the status was settled there; None while it is open."""
    if not life.settled_on:
        return None
    return (date.fromisoformat(life.settled_on) - date.fromisoformat(life.filed_on)).days
