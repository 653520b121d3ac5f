"""Judge whether a candidate meets the needs, from theory and from the runs available so far.

A method that lacks a run records it in `CandidateJudge.missing_runs` and raises `RunsMissing`. The caller performs all
recorded runs at once, and calls again. Which runs are requested depends only on the needs and the earlier runs, so the
result does not depend on the number of workers.
Not here: which candidate is chosen (`choice`).
"""

from collections.abc import Callable, Iterable, Iterator, Mapping
from fractions import Fraction
from typing import Final, TypeVar

from msgspec import Struct
from msgspec.structs import replace

from ipchain.experiment.advice.advice import Reason
from ipchain.experiment.comparisons.finished_runs import FinishedRun
from ipchain.metrics.yearly import YearlyUsage, extrapolate_year
from ipchain.names import SECOND, YEAR, Micros, OfficeId
from ipchain.scenario.needs.model import CandidateDesign, Needs, Remedy, Trial
from ipchain.scenario.needs.table import NEEDS, BudgetNeed, SimulatedNeed, WitnessNeed
from ipchain.scenario.needs.timers import build_timer_keys
from ipchain.scenario.needs.trials import (
    IN_TIME_CHECK_ID,
    LONGEST_WAIT_US,
    PROMISED_CHECK_ID,
    SAFETY_GUARANTEES,
    STEADY_LEADER_GUARANTEE,
    compute_filing_period_us,
    count_entries_per_filing,
    list_wait_limits,
)
from ipchain.scenario.sections.metric_words import YEARLY_METRIC_NAMES

Input = TypeVar("Input")
Output = TypeVar("Output")
Remedies = frozenset[Remedy]


class RunsMissing(Exception):
    """The result depends on a run that has not been performed yet."""


def evaluate_all(evaluate: Callable[[Input], Output], inputs: Iterable[Input]) -> list[Output]:
    """Evaluate every input. Raise `RunsMissing` only at the end, so that all missing runs are requested together."""
    results = []
    is_complete = True
    for argument in inputs:
        try:
            results.append(evaluate(argument))
        except RunsMissing:
            is_complete = False
    if not is_complete:
        raise RunsMissing
    return results


class NeedOutcome(Struct, frozen=True):
    """The result for one need: the worst `value`, with its trial and seed. `bound` is None if there is no limit."""

    reason: Reason = ""
    value: int | None = None
    bound: int | None = None
    trial: Trial | None = None
    seed: int = 0
    exceeds_fault_tolerance: bool = False
    """True if the trial has more Byzantine offices than its model tolerates."""


class CandidateJudge:
    """Judges candidates by the runs for one needs file. `runs` are keyed by cell and seed.

    The `needs` passed to a method may differ from the file's `stated_needs`. `missing_runs` collects the runs that are
    still required, and `seed_counts` has the number of seeds of each trial that gets more than one.
    """

    def __init__(self, stated_needs: Needs, runs: Mapping[tuple[str, int], FinishedRun]) -> None:
        self.stated_needs: Final = stated_needs
        self.missing_runs: Final[dict[tuple[Trial, int], None]] = {}
        self.seed_counts: Final[dict[Trial, int]] = {}
        self._runs = runs
        self._yearly_costs: dict[Trial, dict[OfficeId, dict[str, YearlyUsage]]] = {}
        self._run_outcomes: dict[tuple[Trial, int], NeedOutcome] = {}

    def meets_needs(self, needs: Needs, candidate: CandidateDesign) -> bool:
        """Return whether some tuning of the candidate meets all needs. No run is requested once that is decided."""
        tried_needs = (need for need in _list_stated_needs(needs) if isinstance(need, SimulatedNeed))
        if not all(need.is_guaranteed(needs, candidate) for need in tried_needs):
            return False

        # Needs that are at least as demanding as the file's require at least the same remedies.
        is_harder = all(
            NEEDS[name].is_within(value, needs.requirements.get(name))
            for name, value in self.stated_needs.requirements.items()
        )
        remedies: Remedies | None = self.find_remedies(self.stated_needs, candidate) if is_harder else frozenset()
        while remedies is not None:
            missed_need = next(self._find_missed_needs(needs, candidate, remedies), None)
            if missed_need is None:
                return True
            remedies = _extend_remedies(candidate, remedies, missed_need)
        return False

    def find_remedies(self, needs: Needs, candidate: CandidateDesign) -> Remedies:
        """Collect the remedies, or timer tunings, for every need that theory allows but a run misses."""
        remedies: Remedies = frozenset()
        while True:
            missed_needs = self._find_missed_needs(needs, candidate, remedies)
            extensions = (_extend_remedies(candidate, remedies, need) for need in missed_needs)
            extended_remedies = next(filter(None, extensions), None)
            if extended_remedies is None:
                return remedies
            remedies = extended_remedies

    def judge_need(
        self, needs: Needs, candidate: CandidateDesign, remedies: Remedies, need: SimulatedNeed | BudgetNeed
    ) -> NeedOutcome:
        """Judge one need. Return the outcome of the first trial that misses it, or else that of the slowest."""
        if isinstance(need, BudgetNeed):
            total = self.forecast_yearly_costs(needs, candidate, remedies)[needs.smallest_member][need.name].total
            bound = needs.get_int(need.name) or None
            return NeedOutcome("misses" if bound and total > bound else "", total, bound)

        worst = NeedOutcome()
        for outcome in self.iter_trial_outcomes(needs, candidate, remedies, need):
            if outcome.reason:
                return outcome
            worst = max(
                outcome,
                worst,
                key=lambda trial_outcome: (trial_outcome.exceeds_fault_tolerance, trial_outcome.value or 0),
            )
        return worst if need.is_guaranteed(needs, candidate) else replace(worst, reason="no-promise")

    def iter_trial_outcomes(
        self, needs: Needs, candidate: CandidateDesign, remedies: Remedies, need: SimulatedNeed
    ) -> Iterator[NeedOutcome]:
        """Yield the outcome of the worst run of each trial of a need.

        A trial is repeated with a longer timeout only if theory guarantees the need for this candidate.
        """
        if isinstance(need, WitnessNeed):
            runs = {
                trial: self._require_run((trial, self.stated_needs.seed))
                for trial in need.generate_trials(needs, candidate)
            }
            for trial, run in runs.items():
                if any(finding.word != "holds" for finding in run.findings):
                    yield NeedOutcome("unnoticed", trial=trial, seed=self.stated_needs.seed)
            return

        allowed_us = needs.get_int(need.wait_limit_need)
        is_promised = need.is_guaranteed(needs, candidate)
        max_wait_us = min(allowed_us or LONGEST_WAIT_US, LONGEST_WAIT_US)
        for untuned_trial in need.generate_trials(needs, candidate):
            trial = replace(untuned_trial, remedies=remedies)
            timeout_us, *longer_timeouts_us = list_wait_limits(self.stated_needs, trial)
            worst = self._find_worst_outcome(trial, timeout_us)
            while is_promised and timeout_us < min(worst.value or 0, max_wait_us):
                timeout_us = longer_timeouts_us.pop(0)
                worst = self._find_worst_outcome(trial, timeout_us)

            reason = worst.reason
            wait_limit_us = max_wait_us if is_promised else timeout_us
            if not reason and (worst.value or 0) > wait_limit_us:
                reason = "misses" if is_promised else "stands-still"
            yield replace(worst, reason=reason, bound=allowed_us or None)

    def forecast_yearly_costs(
        self, needs: Needs, candidate: CandidateDesign, remedies: Remedies
    ) -> dict[OfficeId, dict[str, YearlyUsage]]:
        """Forecast each office's yearly costs, by metric, from an idle run and a busy run."""
        busy_trial = build_busy_trial(needs, candidate, remedies)
        if busy_trial in self._yearly_costs:
            return self._yearly_costs[busy_trial]

        seed = self.stated_needs.seed
        idle_run, busy_run = evaluate_all(self._require_run, [(build_idle_trial(busy_trial), seed), (busy_trial, seed)])
        costs: dict[OfficeId, dict[str, YearlyUsage]] = {}
        for office in self.stated_needs.list_offices("", has_joiners=busy_trial.has_joiners):
            costs[office] = {
                metric.removesuffix("_per_year"): extrapolate_year(
                    idle_run.figure(f"{metric}.{office}") or 0,
                    busy_run.figure(f"{metric}.{office}") or 0,
                    self.compute_load_scale(busy_trial, office),
                )
                for metric in YEARLY_METRIC_NAMES.values()
            }
        self._yearly_costs[busy_trial] = costs
        return costs

    def compute_load_scale(self, busy_trial: Trial, office: OfficeId) -> Fraction:
        """Compute the ratio of the real yearly filings on this office's ledger to those at the busy run's rate."""
        part = self.stated_needs.find_scope(busy_trial.scope, office)
        members = self.stated_needs.list_offices(part, has_joiners=busy_trial.has_joiners)
        filings = sum(self.stated_needs.filings_per_year[member] for member in members)

        entries_per_second = self._require_run((busy_trial, self.stated_needs.seed)).figure(f"throughput.{office}")
        if not entries_per_second:
            return Fraction(0)
        return filings * count_entries_per_filing(self.stated_needs) / (entries_per_second * (YEAR // SECOND))

    def _find_missed_needs(
        self, needs: Needs, candidate: CandidateDesign, remedies: Remedies
    ) -> Iterator[SimulatedNeed | BudgetNeed]:
        """Yield the needs that theory allows but a run misses.

        Needs that differ from the file's come first, because they are the most likely to be missed. Budgets come before
        trials, because they need no further run.
        """
        unchanged = {
            name for name, value in needs.requirements.items() if value == self.stated_needs.requirements.get(name)
        }
        for need in sorted(
            _list_stated_needs(needs), key=lambda need: (need.name in unchanged, isinstance(need, SimulatedNeed))
        ):
            is_allowed = isinstance(need, BudgetNeed) or need.is_guaranteed(needs, candidate)
            if is_allowed and self.judge_need(needs, candidate, remedies, need).reason:
                yield need

    def _find_worst_outcome(self, trial: Trial, timeout_us: Micros) -> NeedOutcome:
        """Find the worst outcome among the seeds of a trial: a fork, else any other failure, else the longest wait."""
        seeds = range(self.stated_needs.seed, self.stated_needs.seed + self.seed_counts.get(trial, 1))
        outcomes = evaluate_all(self._judge_run, [(replace(trial, patience_us=timeout_us), seed) for seed in seeds])
        return max(outcomes, key=lambda outcome: (outcome.reason == "splits", bool(outcome.reason), outcome.value or 0))

    def _require_run(self, trial_and_seed: tuple[Trial, int]) -> FinishedRun:
        """Return a finished run, or record it as missing and raise `RunsMissing`."""
        trial, seed = trial_and_seed
        run = self._runs.get((trial.name, seed))
        if run is None:
            self.missing_runs[trial_and_seed] = None
            raise RunsMissing
        return run

    def _judge_run(self, trial_and_seed: tuple[Trial, int]) -> NeedOutcome:
        """Find a run's longest time to finality and what failed in it, regardless of the wait that the needs allow."""
        if trial_and_seed in self._run_outcomes:
            return self._run_outcomes[trial_and_seed]

        trial, seed = trial_and_seed
        run = self._require_run(trial_and_seed)
        wait_us = run.figure("time_to_final.max")
        failed_checks = {finding.id for finding in run.findings if finding.word == "does-not-hold"}
        violations = {check for check in failed_checks if not check.startswith((IN_TIME_CHECK_ID, PROMISED_CHECK_ID))}
        # The first filing, which is due at the start, has then waited for the whole trial.
        is_stalled = wait_us is None or wait_us > trial.patience_us + compute_filing_period_us(self.stated_needs, trial)

        reason: Reason = ""
        if violations & set(SAFETY_GUARANTEES):
            reason = "splits"
        elif is_stalled or violations - {STEADY_LEADER_GUARANTEE}:
            reason = "stands-still"
        elif violations:
            reason = "unsteady"

        outcome = NeedOutcome(
            reason,
            int(wait_us or 0),
            trial=trial,
            seed=seed,
            exceeds_fault_tolerance=PROMISED_CHECK_ID in failed_checks,
        )
        self._run_outcomes[trial_and_seed] = outcome
        return outcome


def build_busy_trial(needs: Needs, candidate: CandidateDesign, remedies: Remedies) -> Trial:
    """Build the trial that measures a candidate's costs under load.

    Any validator can become the leader, so the office to which the budgets apply leads if it can.
    """
    may_lead = needs.smallest_member in needs.list_validators(
        needs.find_scope(candidate.full_scope, needs.smallest_member)
    )
    leader = needs.smallest_member if may_lead and candidate.model != "hub" else ""
    has_joiners = "joining" in needs.requirements
    return Trial(
        candidate.model, candidate.full_scope, "busy", remedies - {"short"}, has_joiners=has_joiners, leader=leader
    )


def build_idle_trial(busy_trial: Trial) -> Trial:
    """Build the counterpart of a busy trial that has no filings."""
    return replace(busy_trial, kind="idle", remedies=busy_trial.remedies - {"quick"})


def _list_stated_needs(needs: Needs) -> list[SimulatedNeed | BudgetNeed]:
    return [
        need
        for name, need in NEEDS.items()
        if name in needs.requirements and isinstance(need, SimulatedNeed | BudgetNeed)
    ]


def _extend_remedies(
    candidate: CandidateDesign, remedies: Remedies, missed_need: SimulatedNeed | BudgetNeed
) -> Remedies | None:
    """Add the missed need's remedies one by one, until a timer changes. Return None if none changes a timer."""
    current_timers = build_timer_keys(candidate.model, remedies)
    for count in range(1, len(missed_need.remedies) + 1):
        extended_remedies = remedies.union(missed_need.remedies[:count])
        if build_timer_keys(candidate.model, extended_remedies) != current_timers:
            return extended_remedies
    return None
