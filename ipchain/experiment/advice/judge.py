"""Whether a candidate meets the needs, by theory and by the runs that are there.

A question that needs a run which is missing notes it and raises `Unplayed`. The caller plays all noted runs at once,
and asks again. What is asked depends only on the needs and the runs, so any number of workers gives the same answer.

Not here: which candidate is chosen (`choice`).
"""

from collections.abc import Callable, Iterable, Iterator, Mapping
from fractions import Fraction
from typing import Final, TypeVar

from msgspec import Struct
from msgspec.structs import replace

from ipchain.experiment.advice.advice import Reason
from ipchain.experiment.comparisons.finished_runs import FinishedRun
from ipchain.metrics.yearly import Yearly, year_of
from ipchain.names import SECOND, YEAR, Micros, OfficeId
from ipchain.scenario.needs.model import Candidate, Needs, Remedy, Trial
from ipchain.scenario.needs.table import NEEDS, Budget, Noticed, Tried
from ipchain.scenario.needs.timers import timers
from ipchain.scenario.needs.trials import (
    IN_TIME,
    LONGEST_WAIT_US,
    PROMISED,
    SAFETY,
    STEADY,
    entries_in_filing,
    filing_us,
    patiences,
)
from ipchain.scenario.sections.metric_words import PER_YEAR

Given = TypeVar("Given")
Made = TypeVar("Made")
Remedies = frozenset[Remedy]


class Unplayed(Exception):
    """The answer needs a run that is not there yet."""


def each(ask: Callable[[Given], Made], given: Iterable[Given]) -> list[Made]:
    """All answers. Raises `Unplayed` only after the last question, so that the runs of all are played together."""
    answers, is_whole = [], True
    for one in given:
        try:
            answers.append(ask(one))
        except Unplayed:
            is_whole = False
    if not is_whole:
        raise Unplayed
    return answers


class Outcome(Struct, frozen=True):
    """What one need showed: the worst `value`, with its trial and seed. `bound` is None if anything will do."""

    reason: Reason = ""
    value: int | None = None
    bound: int | None = None
    trial: Trial | None = None
    seed: int = 0
    is_beyond: bool = False
    """More offices lie in the trial than its model tolerates."""


class Judge:
    """Judges by the runs of one needs file, which are known by cell and seed. `wanted` collects the missing ones.

    Methods take the needs that are asked about, which may differ from the file's. `seeds` has the trials with several.
    """

    def __init__(self, file: Needs, runs: Mapping[tuple[str, int], FinishedRun]) -> None:
        self.file: Final = file
        self.wanted: Final[dict[tuple[Trial, int], None]] = {}
        self.seeds: Final[dict[Trial, int]] = {}
        self._runs = runs
        self._years: dict[Trial, dict[OfficeId, dict[str, Yearly]]] = {}
        self._seen: dict[tuple[Trial, int], Outcome] = {}

    def fits(self, needs: Needs, candidate: Candidate) -> bool:
        """True if one setting of its timers meets all needs. Asks for no run after the first that decides."""
        if not all(need.is_promised(needs, candidate) for need in _asked(needs) if isinstance(need, Tried)):
            return False
        # What asks for more than the file needs the remedies that the file needs.
        is_harder = all(
            NEEDS[name].is_within(value, needs.wanted.get(name)) for name, value in self.file.wanted.items()
        )
        remedies: Remedies | None = self.remedies(self.file, candidate) if is_harder else frozenset()
        while remedies is not None:
            missed = next(self._missed(needs, candidate, remedies), None)
            if missed is None:
                return True
            remedies = _more(candidate, remedies, missed)
        return False

    def remedies(self, needs: Needs, candidate: Candidate) -> Remedies:
        """The second chance: every remedy for a need that theory allows and a run misses."""
        remedies: Remedies = frozenset()
        while more := next(
            filter(None, (_more(candidate, remedies, need) for need in self._missed(needs, candidate, remedies))), None
        ):
            remedies = more
        return remedies

    def outcome(self, needs: Needs, candidate: Candidate, remedies: Remedies, need: Tried | Budget) -> Outcome:
        """The first trial that misses the need, else the slowest."""
        if isinstance(need, Budget):
            total = self.year(needs, candidate, remedies)[needs.smallest][need.name].total
            bound = needs.count(need.name) or None
            return Outcome("misses" if bound and total > bound else "", total, bound)
        worst = Outcome()
        for outcome in self.outcomes(needs, candidate, remedies, need):
            if outcome.reason:
                return outcome
            worst = max(outcome, worst, key=lambda one: (one.is_beyond, one.value or 0))
        return worst if need.is_promised(needs, candidate) else replace(worst, reason="no-promise")

    def outcomes(self, needs: Needs, candidate: Candidate, remedies: Remedies, need: Tried) -> Iterator[Outcome]:
        """Of each trial of the need, the worst run. A trial that only shows what theory knows is not prolonged."""
        if isinstance(need, Noticed):
            runs = {trial: self._run((trial, self.file.seed)) for trial in need.trials(needs, candidate)}
            missed = (trial for trial, run in runs.items() if any(one.word != "holds" for one in run.findings))
            yield from (Outcome("unnoticed", trial=trial, seed=self.file.seed) for trial in missed)
            return
        allowed_us, is_promised = needs.count(need.allowed), need.is_promised(needs, candidate)
        longest_us = min(allowed_us or LONGEST_WAIT_US, LONGEST_WAIT_US)
        for plain in need.trials(needs, candidate):
            trial = replace(plain, remedies=remedies)
            patience_us, *longer = patiences(self.file, trial)
            worst = self._worst(trial, patience_us)
            while patience_us < min(worst.value or 0, longest_us) and is_promised:
                patience_us = longer.pop(0)
                worst = self._worst(trial, patience_us)
            late: Reason = "misses" if is_promised else "stands-still"
            is_late = (worst.value or 0) > (longest_us if is_promised else patience_us)
            yield replace(worst, reason=worst.reason or (late if is_late else ""), bound=allowed_us or None)

    def year(self, needs: Needs, candidate: Candidate, remedies: Remedies) -> dict[OfficeId, dict[str, Yearly]]:
        """What each office pays in a year."""
        busy = metered(needs, candidate, remedies)
        if busy not in self._years:
            idle_run, busy_run = each(self._run, [(idle(busy), self.file.seed), (busy, self.file.seed)])
            self._years[busy] = {
                office: {
                    metric.removesuffix("_per_year"): year_of(
                        idle_run.figure(f"{metric}.{office}") or 0,
                        busy_run.figure(f"{metric}.{office}") or 0,
                        self.scale(busy, office),
                    )
                    for metric in PER_YEAR.values()
                }
                for office in self.file.seated("", has_joiners=busy.has_joiners)
            }
        return self._years[busy]

    def scale(self, busy: Trial, office: OfficeId) -> Fraction:
        """The filings of a year on this office's ledger, over those of a year at the pace of the busy run."""
        part = self.file.part_of(busy.part, office)
        filings = sum(self.file.filings[one] for one in self.file.seated(part, has_joiners=busy.has_joiners))
        per_second = self._run((busy, self.file.seed)).figure(f"throughput.{office}")
        return filings * entries_in_filing(self.file) / (per_second * (YEAR // SECOND)) if per_second else Fraction(0)

    def _missed(self, needs: Needs, candidate: Candidate, remedies: Remedies) -> Iterator[Tried | Budget]:
        """The needs that theory allows and a run misses. A varied one is likeliest to; budgets need no further run."""
        stated = {name for name, value in needs.wanted.items() if value == self.file.wanted.get(name)}
        for need in sorted(_asked(needs), key=lambda need: (need.name in stated, isinstance(need, Tried))):
            is_allowed = isinstance(need, Budget) or need.is_promised(needs, candidate)
            if is_allowed and self.outcome(needs, candidate, remedies, need).reason:
                yield need

    def _worst(self, trial: Trial, patience_us: Micros) -> Outcome:
        seeds = range(self.file.seed, self.file.seed + self.seeds.get(trial, 1))
        seen = each(self._shown, [(replace(trial, patience_us=patience_us), seed) for seed in seeds])
        return max(seen, key=lambda one: (one.reason == "splits", bool(one.reason), one.value or 0))

    def _run(self, played: tuple[Trial, int]) -> FinishedRun:
        run = self._runs.get((played[0].name, played[1]))
        if run is None:
            self.wanted[played] = None
            raise Unplayed
        return run

    def _shown(self, played: tuple[Trial, int]) -> Outcome:
        """The longest wait of a run, and what broke, whatever wait is allowed."""
        if played not in self._seen:
            run, trial = self._run(played), played[0]
            wait = run.figure("time_to_final.max")
            failed = {one.id for one in run.findings if one.word == "does-not-hold"}
            broke = {one for one in failed if not one.startswith((IN_TIME, PROMISED))}
            # The first filing, which is due at the start, has then waited for the whole trial.
            is_open = wait is None or wait > trial.patience_us + filing_us(self.file, trial)
            reason: Reason = "stands-still" if is_open or broke - {STEADY} else "unsteady" if broke else ""
            reason = "splits" if broke & set(SAFETY) else reason
            self._seen[played] = Outcome(reason, int(wait or 0), None, *played, PROMISED in failed)
        return self._seen[played]


def metered(needs: Needs, candidate: Candidate, remedies: Remedies) -> Trial:
    """The busy trial of a candidate. Any validator can come to lead, so the office with the budgets does."""
    may_lead = needs.smallest in needs.ordering(needs.part_of(candidate.whole, needs.smallest))
    leader = needs.smallest if may_lead and candidate.model != "hub" else ""
    has_joiners = "joining" in needs.wanted
    return Trial(candidate.model, candidate.whole, "busy", remedies - {"short"}, has_joiners=has_joiners, leader=leader)


def idle(busy: Trial) -> Trial:
    """The same without filings."""
    return replace(busy, kind="idle", remedies=busy.remedies - {"quick"})


def _asked(needs: Needs) -> list[Tried | Budget]:
    return [need for name, need in NEEDS.items() if name in needs.wanted and isinstance(need, Tried | Budget)]


def _more(candidate: Candidate, remedies: Remedies, missed: Tried | Budget) -> Remedies | None:
    """The remedies with the fewest more for this need that change a timer; None if there are none."""
    before = timers(candidate.model, remedies)
    longer = (remedies.union(missed.remedies[: count + 1]) for count in range(len(missed.remedies)))
    return next((more for more in longer if timers(candidate.model, more) != before), None)
