"""`ipchain run` of a file with `compare`: every cell with every seed, one table, one folder, one exit code.

Finished runs are kept in `.finished` beside the runs as they finish, so that the same command goes on after an
interruption, and a command with more seeds plays only what is new.

Not here: playing (`ipchain.experiment.comparison`) and filing (`ipchain.report.comparison.folder`).
"""

import hashlib
import shlex
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from datetime import UTC, datetime
from pathlib import Path
from time import monotonic_ns
from typing import Final

from ipchain.cli.exit_codes import Exit
from ipchain.cli.play import KeepTrace, RunSettings
from ipchain.errors import UsageError
from ipchain.experiment.comparison import Comparison, Standing, compare
from ipchain.experiment.finished_runs import RunCache
from ipchain.experiment.plan import PlannedComparison
from ipchain.experiment.workers import WorkerPool, each
from ipchain.names import Micros
from ipchain.report.comparison.folder import FiledComparison, file_comparison
from ipchain.report.comparison.kept_runs import gone, keep, wanted
from ipchain.report.comparison.summary import ComparisonSummary
from ipchain.report.folder_names import LONGEST, slug
from ipchain.report.provenance import Making
from ipchain.scenario.writer import kept_source
from ipchain.version import code_sha256

CACHE: Final = ".finished"
"""The cache of finished runs, below the runs folder."""

MOST_KEPT_FAILURES: Final = 3
"""How many failing runs per cell get a full folder by default."""


@dataclass(frozen=True, slots=True)
class Work:
    """Workers, time budget and cache use for the comparisons of a command."""

    where: WorkerPool
    budget_us: Micros | None
    fail_fast: bool
    fresh: bool


@dataclass(frozen=True, slots=True)
class ComparisonDone:
    """A finished, saved comparison. `damaged` describes cached runs that had to be repeated."""

    planned: PlannedComparison
    filed: FiledComparison
    made: int
    took_us: Micros
    reproduce: str
    damaged: tuple[str, ...]
    code: Exit


def compare_and_file(
    planned: PlannedComparison, settings: RunSettings, work: Work, look: Callable[[Standing], None]
) -> ComparisonDone:
    """Play the missing runs, judge all, and write the folder. Ctrl-C and SIGTERM keep the results so far.

    Raises ComputerError and InvariantViolation.
    """
    began_at, began_ns = datetime.now(UTC), monotonic_ns()
    cache = RunCache(_cache_path(planned, settings.runs))
    comparison = compare(
        planned.scenario,
        cells=[cell.choice for cell in planned.cells],
        seeds=planned.seeds,
        where=work.where,
        signatures=settings.signatures,
        transport=settings.transport,
        speed=settings.speed,
        strict=settings.strict,
        cache=cache,
        fresh=work.fresh,
        budget_us=work.budget_us,
        fail_fast=work.fail_fast,
        allow_large=planned.selection.allow_large,
        progress=look,
    )
    again = reproduce(planned, settings)
    stage = settings.runs / f".{slug(planned.scenario.name, LONGEST)}.kept"
    try:
        _keep_runs(comparison, settings, work, stage)
        took_us = (monotonic_ns() - began_ns) // 1000
        making = Making(settings.command, began_at, took_us)
        kept = stage if stage.is_dir() else None
        filed = file_comparison(comparison, settings.runs, making, again, kept, settings.language)
    finally:
        gone(stage)
    told = tuple(str(damaged) for damaged in comparison.damaged)
    return ComparisonDone(planned, filed, comparison.made, took_us, again, told, code_of(filed.summary))


def code_of(summary: ComparisonSummary) -> Exit:
    """The exit code of one comparison."""
    if summary.ended == "interrupted":
        return Exit.INTERRUPTED
    if summary.verdict == "does-not-hold":
        return Exit.NOT_HELD
    if summary.verdict == "not-tested" or summary.left_over:
        return Exit.NOT_TESTED
    return Exit.HELD


def reproduce(planned: PlannedComparison, settings: RunSettings) -> str:
    """The one command that makes this comparison again."""
    selection = planned.selection
    words = ["ipchain", "run", planned.named]
    for choice in selection.where:
        words += ["--where", choice]
    if selection.seeds:
        words += ["--seeds", ",".join(_ranges(selection.seeds))]
    for override in selection.overrides:
        words += ["--set", override]
    if settings.signatures != "ideal":
        words += ["--signatures", settings.signatures]
    if settings.transport != "simulated":
        words += ["--transport", settings.transport]
    if settings.speed != 1:
        words += ["--speed", str(settings.speed)]
    if settings.strict:
        words.append("--strict")
    if selection.allow_large:
        words.append("--allow-large")
    return shlex.join(words)


def worker_pool(jobs: int | None, scheduler: str) -> WorkerPool:
    """The worker pool for these flags. Raises UsageError if both are given."""
    if scheduler and jobs is not None:
        raise UsageError("--jobs and --scheduler exclude each other: a cluster knows how many workers it has")
    return WorkerPool(jobs, scheduler or None)


def _cache_path(planned: PlannedComparison, runs: Path) -> Path:
    """The cache file: one per scenario text and code version, which keeps it small."""
    made_by = hashlib.sha256(kept_source(planned.scenario) + code_sha256().encode()).hexdigest()[:12]
    return runs / CACHE / f"{slug(planned.scenario.name, LONGEST - 13)}-{made_by}.jsonl"


def _keep_runs(comparison: Comparison, settings: RunSettings, work: Work, stage: Path) -> None:
    """Save the selected runs in full by playing them again. Live runs cannot be repeated, and are skipped."""
    gone(stage)
    named = tuple(_named(comparison, settings.keep_trace))
    if not named or comparison.ended == "interrupted" or comparison.transport != "simulated":
        return
    jobs = WorkerPool(work.where.jobs)
    tasks = wanted(comparison, named, stage, settings.command, settings.language)
    try:
        tuple(each(keep, tasks, jobs))
    except KeyboardInterrupt:
        gone(stage)


def _named(comparison: Comparison, which: KeepTrace) -> Iterator[tuple[str, int]]:
    for cell in comparison.cells:
        whole = [run for run in comparison.runs_of(cell) if run.is_whole]
        if which == "all":
            yield from ((cell, run.seed) for run in whole)
        elif which == "failures":
            broke = [run for run in whole if comparison.word_of(run) == "does-not-hold"]
            yield from ((cell, run.seed) for run in broke[:MOST_KEPT_FAILURES])


def _ranges(seeds: Sequence[int]) -> Iterator[str]:
    """`1-30`, `7`: seeds that follow each other as a range."""
    first = last = seeds[0]
    for seed in (*seeds[1:], None):
        if seed is not None and seed == last + 1:
            last = seed
            continue
        yield str(first) if first == last else f"{first}-{last}"
        if seed is not None:
            first = last = seed
