"""Play the trials that advice asks for, round by round, as comparisons.

Each round plays what the runs so far leave open: first trials, second chances, further seeds, changed needs. Together
the rounds are one ordinary comparison, from which the advice follows again without a run.
"""

from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import dataclass
from functools import partial

from msgspec.structs import replace

from ipchain.errors import ComputerError
from ipchain.experiment.advice.advice import Advice
from ipchain.experiment.advice.choice import Adviser
from ipchain.experiment.advice.judge import Judge, Unplayed
from ipchain.experiment.comparisons.comparison import Comparison, Standing, again, compare
from ipchain.experiment.comparisons.finished_runs import FinishedRun, RunCache
from ipchain.experiment.comparisons.workers import WorkerPool
from ipchain.scenario.describing.writer import without_secrets
from ipchain.scenario.loader import load_text
from ipchain.scenario.needs.model import Candidate, Needs, Trial
from ipchain.scenario.needs.reading import parse_needs
from ipchain.scenario.needs.trials import comparison_text


@dataclass(frozen=True, slots=True)
class Advised:
    """Advice with its runs. `trials` have their further seeds. `made` runs did not come from the cache."""

    advice: Advice
    needs: Needs
    trials: Mapping[Trial, tuple[int, ...]]
    runs: tuple[FinishedRun, ...]
    made: int

    def comparison(self) -> Comparison:
        """All its runs as one comparison."""
        scenario = without_secrets(load_text(comparison_text(self.needs, self.trials)), allow_large=True)
        cells, seeds = [trial.name for trial in self.trials], (self.needs.seed,)
        return again(scenario, self.runs, cells=cells, seeds=seeds, signatures="ideal", strict=False, ended="completed")


def advise(
    needs: Needs,
    *,
    where: WorkerPool | None = None,
    cache: RunCache | None = None,
    fresh: bool = False,
    progress: Callable[[Standing], None] | None = None,
) -> Advised:
    """Find the advice. Blocks. The arguments are those of `compare`; the total of `progress` grows with each round.

    Raises KeyboardInterrupt, ComputerError, InvariantViolation, and whatever `progress` raises.
    """
    runs: dict[tuple[str, int], FinishedRun] = {}
    trials: dict[Trial, tuple[int, ...]] = {}
    judge, made, where = Judge(needs, runs), 0, where or WorkerPool()
    adviser = Adviser(judge)
    while True:
        try:
            return Advised(adviser.advice(len(runs)), needs, trials, tuple(runs.values()), made)
        except Unplayed:
            wanted = list(judge.wanted)
            judge.wanted.clear()
        total = len(runs) + len(wanted)
        # Forked workers inherit the code that the first run has loaded. For one run, none is worth starting.
        for seeds, these in _by_seeds(wanted if runs else wanted[:1]):
            is_one = len(seeds) * len(these) == 1 and where.scheduler is None
            played = compare(
                load_text(comparison_text(needs, dict.fromkeys(these, ()))),
                seeds=seeds,
                where=WorkerPool(1) if is_one else where,
                cache=cache,
                fresh=fresh,
                allow_large=True,
                progress=progress
                and partial(_tell, progress, these, Standing(len(runs), total, len(runs) - made, None)),
            )
            if played.ended == "interrupted":
                raise KeyboardInterrupt
            if late := next((run for run in played.runs if not run.is_whole), None):
                raise ComputerError(f"the trial {late.cell} takes too long on this computer; ask about fewer offices")
            runs |= {(run.cell, run.seed): run for run in played.runs}
            made += played.made
            for trial in these:
                trials[trial] = (*trials.get(trial, ()), *(seed for seed in seeds if seed != needs.seed))


def advice_in(comparison: Comparison) -> Advice | None:
    """The advice that a comparison gives; None if it names no needs file, or lacks a run that this code asks for."""
    scenario = comparison.scenario
    raw = dict(scenario.beside).get(comparison.comparing.needs)
    needs = None if raw is None else parse_needs(raw, scenario.name)[0]
    if needs is None or scenario.overrides or comparison.transport != "simulated":
        return None
    runs = {(run.cell, run.seed): run for run in comparison.runs if run.is_whole}
    try:
        return Adviser(Judge(replace(needs, seed=comparison.seeds[0]), runs)).advice(len(runs))
    except Unplayed:
        return None


def _by_seeds(wanted: Iterable[tuple[Trial, int]]) -> Iterator[tuple[tuple[int, ...], list[Trial]]]:
    """The trials that need the same seeds."""
    seeds: dict[Trial, tuple[int, ...]] = {}
    for trial, seed in wanted:
        seeds[trial] = (*seeds.get(trial, ()), seed)
    for these in dict.fromkeys(seeds.values()):
        yield these, [trial for trial in seeds if seeds[trial] == these]


def _tell(progress: Callable[[Standing], None], trials: Iterable[Trial], before: Standing, now: Standing) -> None:
    last = (Candidate(one.model, bool(one.part)).name for one in trials if now.last and one.name == now.last.cell)
    over, from_shelf = before.over + now.over, before.from_shelf + now.from_shelf
    progress(Standing(over, before.total, from_shelf, now.last, is_open=True, about=next(last, "")))
