"""`ipchain run` of a file with `compare`: every cell with every seed, one table, one folder, one exit code.

Finished runs are kept in `.finished` beside the runs as they finish, so that the same command goes on after an
interruption, and a command with more seeds plays only what is new.

Not here: playing (`ipchain.experiment.comparisons.comparison`) and filing (`ipchain.report.comparison.folder`).
"""

import hashlib
import os
import shlex
import sys
from collections.abc import Callable, Iterator, Sequence
from contextlib import AbstractContextManager, nullcontext
from dataclasses import dataclass
from pathlib import Path
from typing import Final

from ipchain.cli.exit_codes import Exit
from ipchain.cli.play import ComparisonDone, KeepTrace, RunSettings
from ipchain.cli.printer import Printer, transport_label
from ipchain.experiment.advice.advice import Advice
from ipchain.experiment.comparisons.comparison import Comparison, Standing, compare
from ipchain.experiment.comparisons.finished_runs import RunCache
from ipchain.experiment.comparisons.workers import WorkerPool, each
from ipchain.experiment.plan import PlannedComparison
from ipchain.names import Micros
from ipchain.report.advice.sheet import advice_lines
from ipchain.report.advice.wording import headline
from ipchain.report.comparison import progress
from ipchain.report.comparison.alerts import find_cell_alerts
from ipchain.report.comparison.folder import FiledComparison, file_comparison, junit_of
from ipchain.report.comparison.github import format_annotations
from ipchain.report.comparison.kept_runs import gone, keep, wanted
from ipchain.report.comparison.markdown import comparison_sheet
from ipchain.report.comparison.questions import short_reply
from ipchain.report.comparison.summary import ComparisonSummary
from ipchain.report.comparison.terminal import answer_lines, broken_line, comparison_lines, conclusion, header
from ipchain.report.document.blocks import Paragraph
from ipchain.report.folder import PAGE
from ipchain.report.folder_names import LONGEST, slug
from ipchain.report.github import is_github
from ipchain.report.provenance import Stopwatch
from ipchain.scenario.describing.writer import kept_source
from ipchain.sentences.catalogue import Language, or_english
from ipchain.sentences.visible_text import as_json
from ipchain.version import VERSION, code_sha256

CACHE: Final = ".finished"
"""The cache of finished runs, below the runs folder."""

MOST_KEPT_FAILURES: Final = 3
"""How many failing runs per cell get a full folder by default."""


@dataclass(frozen=True, slots=True)
class Work:
    """Workers, time budget and cache use for the comparisons of a command."""

    jobs: int | None
    scheduler: str
    budget_us: Micros | None
    fail_fast: bool
    fresh: bool


def run_comparison(planned: PlannedComparison, settings: RunSettings, work: Work, printer: Printer) -> ComparisonDone:
    """Play, save and print one comparison."""
    quiet, say = printer.output.quiet, printer.terminal.draw
    heading = (header(planned, VERSION, transport_label(settings)),)
    printer.announce(settings, planned.scenario.duration_us * planned.runs)
    again = planned.command or reproduce(planned, settings)
    with progress_display(printer, "comparing") as on_progress:
        comparison, filed, took_us = _play_and_save(planned, settings, work, again, on_progress)
    summary, code = filed.summary, code_of(filed.summary)
    junit = junit_of(summary, filed.advice, planned.named, again)
    sheet = comparison_sheet(summary, again)
    if filed.advice is not None:
        code = print_advice(filed.advice, filed.folder, settings.language, printer)
        return ComparisonDone(filed.folder, code, as_json(summary), junit, sheet)
    if not quiet:
        say((*answer_lines(summary), *heading))
    printer.print_lines(f"  damaged: {damaged}" for damaged in comparison.damaged)
    if not quiet:
        say(comparison_lines(summary, made=comparison.made, took_us=took_us, verbose=printer.output.verbose))
        if filed.outcome == "identical":
            printer.print_lines([f"  Identical to the comparison that was in {filed.folder}."])
        elif summary.beside:
            printer.print_lines([f"  Beside {summary.beside}, which has other inputs."])
    if not quiet or code is not Exit.HELD:
        say(conclusion(summary, filed.folder, again, code.value))
    if is_github(os.environ):
        printer.print_lines(format_annotations(summary, planned.named))
    alerts = tuple(
        f"{summary.made_from.scenario}, {cell}: {alert.message}"
        for cell, cell_alerts in find_cell_alerts(summary).items()
        for alert in cell_alerts
    )
    if quiet:
        printer.print_lines(f"  {alert}" for alert in alerts)
    return ComparisonDone(filed.folder, code, as_json(summary), junit, sheet, broken_line(summary), alerts)


def progress_display(printer: Printer, name: str) -> AbstractContextManager[progress.OnProgress]:
    """A bar on a terminal, else lines on standard error; nothing if the output is quiet."""
    if printer.output.quiet:
        return nullcontext(progress.silence)
    return (
        progress.bar(printer.terminal.stream, name) if printer.is_terminal else progress.plain_lines(sys.stderr, name)
    )


def print_advice(advice: Advice, folder: Path, language: Language | None, printer: Printer) -> Exit:
    """Print saved advice, and return its exit code. Trials that fail are its findings, and do not count."""
    language = language or or_english(advice.language)
    if not printer.output.quiet or not advice.fits:
        printer.terminal.draw([Paragraph(headline(advice).text(language), "strong" if advice.fits else "bad")])
    if not printer.output.quiet:
        printer.terminal.draw(advice_lines(advice, language))
        printer.print_lines([f"  {folder / PAGE}"])
    return Exit.HELD if advice.fits else Exit.NOT_HELD


def _play_and_save(
    planned: PlannedComparison, settings: RunSettings, work: Work, again: str, on_progress: Callable[[Standing], None]
) -> tuple[Comparison, FiledComparison, Micros]:
    """Play the missing runs, judge all, and write the folder. Ctrl-C and SIGTERM keep the results so far.

    Raises ComputerError and InvariantViolation.
    """
    stopwatch = Stopwatch()
    cache = RunCache(cache_path(planned.scenario.name, kept_source(planned.scenario), settings.runs))
    comparison = compare(
        planned.scenario,
        cells=[cell.choice for cell in planned.cells],
        seeds=planned.seeds,
        where=WorkerPool(work.jobs, work.scheduler or None),
        signatures=settings.signatures,
        transport=settings.transport,
        speed=settings.speed,
        strict=settings.strict,
        cache=cache,
        fresh=work.fresh,
        budget_us=work.budget_us,
        fail_fast=work.fail_fast,
        allow_large=planned.selection.allow_large,
        progress=on_progress,
        reader=short_reply,
    )
    stage = settings.runs / f".{slug(planned.scenario.name, LONGEST)}.kept"
    try:
        _keep_runs(comparison, settings, work, stage)
        invocation = stopwatch.invocation(*settings.command)
        kept = stage if stage.is_dir() else None
        filed = file_comparison(comparison, settings.runs, invocation, again, kept, settings.language, planned.advice)
    finally:
        gone(stage)
    return comparison, filed, invocation.took_us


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
    if planned.scenario.has_code:
        words.append("--allow-code")
    return shlex.join(words)


def cache_path(name: str, source: bytes, runs: Path) -> Path:
    """The cache file: one per scenario text and code version, which keeps it small."""
    made_by = hashlib.sha256(source + code_sha256().encode()).hexdigest()[:12]
    return runs / CACHE / f"{slug(name, LONGEST - 13)}-{made_by}.jsonl"


def _keep_runs(comparison: Comparison, settings: RunSettings, work: Work, stage: Path) -> None:
    """Save the selected runs in full by playing them again. Live runs cannot be repeated, and are skipped."""
    gone(stage)
    named = tuple(_named(comparison, settings.keep_trace or ("none" if comparison.comparing.needs else "failures")))
    if not named or comparison.ended == "interrupted" or comparison.transport != "simulated":
        return
    jobs = WorkerPool(work.jobs)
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
