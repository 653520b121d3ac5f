"""Measures where a recorded act has effect against third parties (coverage), and how long after the contract (gap).

The coverage of an act is the share of the offices addressed at which it has effect. An office where that is unknown
counts as addressed, but not as effective. The gap at one office is the number of days of the legal calendar from the
contract to the day of effect. The run time from when the request was due until that office executed it is given too.
Each office reports the effects at the end of a run; a stopped office reports nothing and is not counted.

The effect of an act at an office is decided in `ipchain.rights.legal_effects.legal_effect`. Deals of several acts are
in `deals`.
"""

from collections.abc import Iterable, Mapping
from datetime import date
from fractions import Fraction
from typing import Final

from msgspec import Struct
from msgspec.structs import replace

from ipchain.foundation.names import Micros, OfficeId
from ipchain.foundation.trace import EffectShown, EntryExecuted, Event, Requested
from ipchain.rights.acts import get_act_kind
from ipchain.scenario.sections.steps import Step


class ReportedEffect(Struct, frozen=True):
    """One office's report on the effect of one act, with the gap if it has effect.

    `gap_days` >= 0 is in days of the legal calendar; None without effect. `executed_after_us` is the run time from when
    the request was due until this office executed the entry; None if it never did.
    """

    report: EffectShown
    gap_days: int | None
    executed_after_us: Micros | None


class EffectCoverage(Struct, frozen=True):
    """The offices at which an act has effect against third parties, has none, or whose profile does not say."""

    act: str
    effective_offices: tuple[OfficeId, ...]
    ineffective_offices: tuple[OfficeId, ...]
    unknown_offices: tuple[OfficeId, ...]

    @property
    def office_count(self) -> int:
        """How many offices answered; at least 1."""
        return len(self.effective_offices) + len(self.ineffective_offices) + len(self.unknown_offices)

    @property
    def share(self) -> Fraction:
        """Offices with effect over offices addressed: 0 <= share <= 1."""
        return Fraction(len(self.effective_offices), self.office_count)


def include_repetitions(
    reports: Mapping[str, Mapping[OfficeId, EffectShown]], steps: Iterable[Step]
) -> dict[str, dict[OfficeId, EffectShown]]:
    """Give each licence, at each office, the effect of the step that repeats it there, unless its own is better.

    `reports` are by act and office. The repetitions keep their own.
    """
    merged = {act: dict(office_reports) for act, office_reports in reports.items()}
    for step in steps:
        if not step.repeats or step.office not in reports.get(step.id, {}):
            continue
        licence_reports = merged.setdefault(step.repeats, {})
        repetition = replace(reports[step.id][step.office], act=step.repeats)
        original = licence_reports.get(step.office, repetition)
        licence_reports[step.office] = min(repetition, original, key=_rank_effect)
    return merged


def _rank_effect(report: EffectShown) -> tuple[int, str]:
    return ("yes", "unknown", "no").index(report.has_effect), report.since


class LegalEffects:
    """Collects the offices' reports on legal effect. Every result describes the end of the run."""

    __slots__ = ("_due_at", "_executed_at", "_reports", "_steps")
    watches: Final[tuple[type[Event], ...]] = (EffectShown, EntryExecuted, Requested)

    def __init__(self, steps: Iterable[Step] = ()) -> None:
        """With the scenario's `steps`, the effect of a licence includes its repetitions."""
        self._steps = tuple(step for step in steps if step.repeats)
        self._due_at: dict[str, Micros] = {}
        self._executed_at: dict[tuple[OfficeId, str], Micros] = {}
        self._reports: dict[str, dict[OfficeId, EffectShown]] = {}

    def observe(self, now: Micros, event: Event) -> None:
        """Process one event."""
        if type(event) is EntryExecuted:
            if get_act_kind(event.verb).has_legal_effect:
                self._executed_at.setdefault((event.office, event.reference), now)
        elif type(event) is Requested:
            if get_act_kind(event.verb).has_legal_effect:
                self._due_at.setdefault(event.request, event.due)
        elif type(event) is EffectShown:
            self._reports.setdefault(event.act, {}).setdefault(event.office, event)

    def list_acts(self) -> tuple[str, ...]:
        """List the acts that any office reported, in order of due time."""
        return tuple(sorted(self._reports, key=lambda act: (self._due_at.get(act, 0), act)))

    def list_reports(self, act: str) -> tuple[ReportedEffect, ...]:
        """List the offices' reports on the act, in the order of their codes."""
        return tuple(self._add_gap(report) for report in self._list_reports(act))

    def compute_coverage(self, act: str) -> EffectCoverage | None:
        """Return the coverage of an act; None if no office reported it."""
        answers = {report.office: report.has_effect for report in self._list_reports(act)}
        if not answers:
            return None
        return EffectCoverage(
            act,
            effective_offices=tuple(office for office, answer in answers.items() if answer == "yes"),
            ineffective_offices=tuple(office for office, answer in answers.items() if answer == "no"),
            unknown_offices=tuple(office for office, answer in answers.items() if answer == "unknown"),
        )

    def _list_reports(self, act: str) -> list[EffectShown]:
        repetitions = [step for step in self._steps if step.repeats == act]
        reports = include_repetitions(self._reports, repetitions) if repetitions else self._reports
        return sorted(reports.get(act, {}).values(), key=lambda report: report.office)

    def _add_gap(self, report: EffectShown) -> ReportedEffect:
        gap_days = None
        if report.since:
            # An effect that reaches back, as that of a validation does to the grant, leaves no gap.
            gap_days = max(0, (date.fromisoformat(report.since) - date.fromisoformat(report.contract_on)).days)

        due_at = self._due_at.get(report.act)
        executed_at = self._executed_at.get((report.office, report.act))
        held_after_us = None if due_at is None or executed_at is None else executed_at - due_at
        return ReportedEffect(report, gap_days, held_after_us)


def collect_legal_effects(records: Iterable[tuple[Micros, Event]]) -> LegalEffects:
    """Collect the legal effects from the trace of a finished run."""
    fold = LegalEffects()
    for now, event in records:
        if type(event) in LegalEffects.watches:
            fold.observe(now, event)
    return fold
