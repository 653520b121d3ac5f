"""Run every cell of a comparison with the same seeds.

Runs are ordered by seed: seed 1 in every cell, then seed 2. A comparison that stops early therefore still has paired
samples.

Finished runs go into a cache at once and are not repeated. A different trace from the same code and inputs is a bug in
ipchain.

Not here: verdicts (`tally`), estimates and differences (`estimates`), files (`report`).
"""

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass
from fractions import Fraction
from time import monotonic_ns
from types import MappingProxyType
from typing import Literal

from ipchain.errors import InvariantViolation, UsageError, invariant
from ipchain.experiment.comparisons.comparison_run import Reader, Task, data_of, questions_in
from ipchain.experiment.comparisons.finished_runs import DamagedRecord, Finding, FinishedRun, RunCache, Word
from ipchain.experiment.comparisons.tally import (
    Asked,
    Check,
    VerdictWord,
    asked_of,
    checks_of,
    needed_in,
    word_of_cell,
    word_of_run,
    worst,
)
from ipchain.experiment.comparisons.workers import StartGate, WorkerPool, answers
from ipchain.experiment.runner import Signatures
from ipchain.experiment.transports import Speed, Transport
from ipchain.names import Micros
from ipchain.scenario.describing.writer import every_expectation, without_secrets
from ipchain.scenario.loader import cells_of, text_of
from ipchain.scenario.model import Scenario
from ipchain.scenario.parts import refuse_signature_sizes
from ipchain.scenario.sections.comparison import CellCoordinates, ComparisonPlan
from ipchain.version import code_sha256

Ended = Literal["completed", "interrupted", "budget", "failed"]
"""`budget`: the time budget ran out; `failed`: stopped at the first failure, as requested."""


@dataclass(frozen=True, slots=True)
class Standing:
    """Progress of a comparison: finished runs, all runs, and runs taken from the cache (`from_shelf`).

    If it `is_open`, more runs than `total` may follow. Advice names the candidate that the last run was
    `about`.
    """

    over: int
    total: int
    from_shelf: int
    last: FinishedRun | None
    is_open: bool = False
    about: str = ""


@dataclass(frozen=True, slots=True)
class Comparison:
    """The results of all cells and seeds.

    `cells` maps names to scenarios, and `baseline` is one of these names. `runs` holds the finished runs, by cell and
    seed. `made` counts those that did not come from the cache. Only `made` and `damaged` depend on cache and workers.
    """

    scenario: Scenario
    comparing: ComparisonPlan
    cells: Mapping[str, Scenario]
    seeds: tuple[int, ...]
    baseline: str
    signatures: Signatures
    transport: Transport
    strict: bool
    runs: tuple[FinishedRun, ...]
    checks: tuple[Check, ...]
    ended: Ended
    made: int = 0
    damaged: tuple[DamagedRecord, ...] = ()

    @property
    def verdict(self) -> VerdictWord:
        """The verdict over all cells: the worst of them."""
        return worst(self.verdict_of(name) for name in self.cells)

    @property
    def ok(self) -> bool:
        """True only when everything that must hold was tested and holds."""
        return self.verdict == "holds"

    @property
    def left_over(self) -> int:
        """How many runs were never made."""
        return sum(len(self.seeds_of(cell)) for cell in self.cells) - len(self.runs)

    def seeds_of(self, cell: str) -> tuple[int, ...]:
        """The seeds of every cell, then the further ones of this cell."""
        return self.comparing.seeds_of(cell, self.seeds)

    def verdict_of(self, cell: str) -> VerdictWord:
        """The verdict over everything that must hold in a cell; a cell that was never played is not tested."""
        word = word_of_cell(self.checks, cell)
        return "not-tested" if word == "nothing-to-judge" and not self.runs_of(cell) else word

    def runs_of(self, cell: str) -> tuple[FinishedRun, ...]:
        """The runs of a cell, in the order of their seeds."""
        return tuple(run for run in self.runs if run.cell == cell)

    def word_of(self, run: FinishedRun) -> Word:
        """The verdict of one run over everything that must hold in every run."""
        return word_of_run(run, asked_of(self.cells[run.cell], strict=self.strict), strict=self.strict)

    def broken_in(self, run: FinishedRun) -> tuple[Finding, ...]:
        """The checks that must hold in every run and fail in this one."""
        needed = needed_in(run, asked_of(self.cells[run.cell], strict=self.strict), strict=self.strict)
        return tuple(one for one in needed if one.word == "does-not-hold")

    def __repr__(self) -> str:
        made = f"{len(self.cells)} cells, {len(self.seeds)} seeds, {len(self.runs)} runs"
        return f"Comparison({self.scenario.name}, {made}: {self.verdict}, {self.ended})"


def compare(
    scenario: Scenario,
    *,
    cells: Sequence[CellCoordinates] | None = None,
    seeds: Sequence[int] | None = None,
    where: WorkerPool | None = None,
    signatures: Signatures = "ideal",
    transport: Transport = "simulated",
    speed: Speed = Fraction(1),
    strict: bool = False,
    cache: RunCache | None = None,
    fresh: bool = False,
    budget_us: Micros | None = None,
    fail_fast: bool = False,
    allow_large: bool = False,
    progress: Callable[[Standing], None] | None = None,
    reader: Reader | None = None,
) -> Comparison:
    """Run every cell with every seed and judge the results. Blocks.

    `cells` and `seeds` replace the file's. Finished runs are stored in `cache`, and reused unless `fresh`. No run
    starts after `budget_us` of real time; None means the file's budget. Ctrl-C returns the results so far. Live runs
    delay each other, so they are sequential unless `where` says otherwise. `reader` puts the file's questions to each
    run.

    Raises UsageError for a scenario without `compare`, ScenarioError, ComputerError and InvariantViolation.
    """
    comparing = scenario.compare
    if comparing is None:
        raise UsageError(f"'{scenario.name}' compares nothing: it has no 'compare'")
    scenario = without_secrets(scenario, allow_large=allow_large)
    chosen = _chosen(scenario, comparing, cells, allow_large=allow_large)
    for cell in chosen.values() if (signatures, transport) != ("ideal", "simulated") else ():
        refuse_signature_sizes(cell)
    played = tuple(comparing.seeds if seeds is None else dict.fromkeys(seeds))
    kept = RunCache(None) if cache is None else cache
    asked = {name: asked_of(cell, strict=strict) for name, cell in chosen.items()}
    work = _Work(asked, strict=strict, fail_fast=fail_fast, cache=kept, fresh=fresh, progress=progress)
    text = text_of(scenario, allow_large=allow_large)
    data = {name: data_of(cell) for name, cell in chosen.items()}
    pairs = [(name, seed) for seed in played for name in chosen]
    pairs += [(name, seed) for name in chosen for seed in comparing.seeds_of(name, played)[len(played) :]]
    tasks = [
        Task(
            text,
            chosen[name].cell,
            seed,
            signatures,
            comparing.figures,
            comparing.warm_up_us is None,
            code_sha256(),
            data[name],
            transport,
            speed,
            reader if questions_in(chosen[name]) else None,
        )
        for name, seed in pairs
    ]
    budget_us = comparing.wall_time_us if budget_us is None else budget_us
    ended = work.do(
        tasks,
        where or WorkerPool(None if transport == "simulated" else 1),
        StartGate(None if budget_us is None else monotonic_ns() + 1000 * budget_us),
    )
    return _put_together(
        scenario,
        chosen,
        played,
        work.runs,
        signatures,
        transport,
        ended,
        strict=strict,
        made=work.made,
        damaged=kept.damaged,
    )


def again(
    scenario: Scenario,
    runs: Sequence[FinishedRun],
    *,
    cells: Sequence[str],
    seeds: Sequence[int],
    signatures: Signatures,
    strict: bool,
    ended: Ended,
    transport: Transport = "simulated",
) -> Comparison:
    """Rebuild and judge a comparison from stored runs. `cells` are names."""
    comparing = scenario.compare
    invariant(comparing is not None, "comparison.compares", scenario=scenario.name)
    assert comparing is not None
    choices = [cell.choice for cell in comparing.cells if cell.name in cells]
    chosen = _chosen(scenario, comparing, choices, allow_large=True)
    planned = {name: set(comparing.seeds_of(name, seeds)) for name in chosen}
    of_these = [run for run in runs if run.seed in planned.get(run.cell, ())]
    return _put_together(scenario, chosen, tuple(seeds), of_these, signatures, transport, ended, strict=strict)


def _put_together(
    scenario: Scenario,
    chosen: Mapping[str, Scenario],
    seeds: tuple[int, ...],
    runs: Iterable[FinishedRun],
    signatures: Signatures,
    transport: Transport,
    ended: Ended,
    *,
    strict: bool,
    made: int = 0,
    damaged: tuple[DamagedRecord, ...] = (),
) -> Comparison:
    comparing = scenario.compare
    assert comparing is not None
    planned = {name: comparing.seeds_of(name, seeds) for name in chosen}
    places = {pair: place for place, pair in enumerate((name, seed) for name in chosen for seed in planned[name])}
    in_order = tuple(sorted(runs, key=lambda run: places[run.cell, run.seed]))
    order = [one.id for one in every_expectation(chosen.values())]
    asked = {name: asked_of(cell, strict=strict) for name, cell in chosen.items()}
    return Comparison(
        scenario=scenario,
        comparing=comparing,
        cells=MappingProxyType(dict(chosen)),
        seeds=seeds,
        baseline=comparing.baseline.name if comparing.baseline.name in chosen else next(iter(chosen)),
        signatures=signatures,
        transport=transport,
        strict=strict,
        runs=in_order,
        checks=checks_of(asked, seeds, in_order, order, strict=strict, own_seeds=planned),
        ended=ended,
        made=made,
        damaged=damaged,
    )


def _chosen(
    scenario: Scenario, comparing: ComparisonPlan, cells: Sequence[CellCoordinates] | None, *, allow_large: bool
) -> dict[str, Scenario]:
    every = cells_of(scenario, allow_large=allow_large)
    wanted = [cell.choice for cell in comparing.cells] if cells is None else list(cells)
    invariant(set(wanted) <= {cell.cell for cell in every}, "comparison.cells-are-its-own", cells=wanted)
    names = {cell.choice: cell.name for cell in comparing.cells}
    return {names[cell.cell]: cell for cell in every if cell.cell in wanted}


class _Work:
    """Collects finished runs."""

    def __init__(
        self,
        asked: Mapping[str, Sequence[Asked]],
        *,
        strict: bool,
        fail_fast: bool,
        cache: RunCache,
        fresh: bool,
        progress: Callable[[Standing], None] | None,
    ) -> None:
        self.runs: list[FinishedRun] = []
        self.made = 0
        self._asked = asked
        self._strict = strict
        self._fail_fast = fail_fast
        self._cache = cache
        self._fresh = fresh
        self._progress = progress
        self._total = 0

    def do(self, tasks: Iterable[Task], where: WorkerPool, gate: StartGate) -> Ended:
        """Take cached runs and play the rest. Each new run is cached at once."""
        tasks = list(tasks)
        self._total = len(tasks)
        to_do: list[Task] = []
        for task in tasks:
            run = None if self._fresh else self._cache.get(task.key)
            if run is None:
                to_do.append(task)
            else:
                self._take(run)
        if self._fail_fast and any(map(self._fails, self.runs)):
            gate.close()
        found = answers(to_do, where, gate)
        try:
            for task, run in found:
                if run.ended == "interrupted":
                    return "interrupted"
                self._keep(task, run)
                if self._fail_fast and self._fails(run):
                    gate.close()
        except KeyboardInterrupt:
            return "interrupted"
        finally:
            found.close()
        if len(self.runs) == self._total:
            return "completed"
        return "budget" if gate.is_late else "failed"

    def _keep(self, task: Task, run: FinishedRun) -> None:
        before = self._cache.get(task.key)
        if before is not None and before.is_whole and run.is_whole and before.trace_sha256 != run.trace_sha256:
            raise InvariantViolation("run.same-seed-same-trace", cell=run.cell, seed=run.seed)
        # A run that exceeded its time budget is not cached: it may finish next time.
        if run.is_whole and before is None:
            self._cache.put(task.key, run)
        self.made += 1
        self._take(run)

    def _take(self, run: FinishedRun) -> None:
        self.runs.append(run)
        if self._progress is not None:
            self._progress(Standing(len(self.runs), self._total, len(self.runs) - self.made, run))

    def _fails(self, run: FinishedRun) -> bool:
        return word_of_run(run, self._asked[run.cell], strict=self._strict) == "does-not-hold"
