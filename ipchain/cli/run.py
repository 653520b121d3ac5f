"""`ipchain run`: run scenarios, save the results, and exit with the verdict."""

import os
import sys
from collections.abc import Iterable, Iterator, Sequence
from contextlib import AbstractContextManager, nullcontext
from dataclasses import dataclass, replace
from fractions import Fraction
from pathlib import Path
from typing import Annotated, Final, Literal

import msgspec
from cyclopts import Parameter

from ipchain.cli.comparisons import ComparisonDone, Work, compare_and_file, worker_pool
from ipchain.cli.exit_codes import Exit, strongest, under_exit_zero
from ipchain.cli.jobs import Deadline, in_processes, one_by_one, terminated_like_interrupted, time_budget_us
from ipchain.cli.options import PLAIN, AllowLarge, Output, RunsFolder, flag
from ipchain.cli.play import Done, RunSettings
from ipchain.consensus.catalogue import MODELS
from ipchain.errors import UsageError
from ipchain.experiment.plan import Plan, PlannedComparison, PlannedRun, Selection, plan, seeds_of
from ipchain.experiment.runner import Signatures
from ipchain.experiment.transports import BY_PROCESSES, Speed, Transport
from ipchain.report import progress
from ipchain.report.comparison import progress as comparison_progress
from ipchain.report.comparison.junit import comparison_junit, together_in_junit
from ipchain.report.comparison.markdown import comparison_sheet
from ipchain.report.comparison.summary import as_json as comparison_json
from ipchain.report.comparison.terminal import comparison_lines
from ipchain.report.comparison.terminal import conclusion as comparison_conclusion
from ipchain.report.comparison.terminal import header as comparison_header
from ipchain.report.folder import point_latest, ready, writable, write_whole
from ipchain.report.github import annotations, append_job_summary, is_github
from ipchain.report.junit import Suite, junit
from ipchain.report.markdown import sheets
from ipchain.report.moments import clock
from ipchain.report.summary import as_json, together
from ipchain.report.terminal import Voice, conclusion, failures, header, one_of_several, one_run
from ipchain.report.visible_text import visible_text
from ipchain.scenario.comparison import comparison_told
from ipchain.scenario.explain import timeline
from ipchain.scenario.model import Scenario
from ipchain.sentences.catalogue import language_of
from ipchain.version import VERSION


def print_plan(
    planned: Sequence[tuple[PlannedRun, Scenario]],
    comparisons: Sequence[PlannedComparison],
    runs: Path,
    *,
    as_json: bool,
) -> Exit:
    """Print every run that would be played, and the story of each scenario once."""
    if as_json:
        rows = [*(_row(run, scenario) for run, scenario in planned), *map(_comparison_row, comparisons)]
        print(msgspec.json.format(msgspec.json.encode(rows), indent=2).decode())
        return Exit.HELD
    told: set[str] = set()
    for run, scenario in planned:
        if run.scenario not in told:
            told.add(run.scenario)
            print(visible_text(f"{scenario.title} ({run.scenario})"))
            print(f"  {MODELS[scenario.consensus.model].promise(len(scenario.consensus.members))}")
            print(f"  {len(scenario.expect)} expectations, {clock(scenario.duration_us)} simulated")
            for line in timeline(scenario):
                print(visible_text(f"  {line}"))
        print(f"  seed {run.seed}")
    for comparison in comparisons:
        _tell_comparison(comparison)
    count = len(planned) + sum(len(one.cells) * len(one.seeds) for one in comparisons)
    runs_word = "1 run" if count == 1 else f"{count} runs"
    print(visible_text(f"{runs_word} would be kept below {runs}. Nothing was run."))
    return Exit.HELD


def _tell_comparison(comparison: PlannedComparison) -> None:
    scenario = comparison.scenario
    print(visible_text(f"{scenario.title} ({comparison.named})"))
    for line in comparison_told(comparison.comparing):
        print(visible_text(f"  {line}"))
    print(f"  now: {len(comparison.cells)} cells, {len(comparison.seeds)} seeds")
    for line in timeline(scenario):
        print(visible_text(f"  {line}"))


def _comparison_row(comparison: PlannedComparison) -> dict[str, object]:
    return {
        "scenario": comparison.named,
        "name": comparison.scenario.name,
        "cells": [cell.name for cell in comparison.cells],
        "seeds": list(comparison.seeds),
        "overrides": list(comparison.selection.overrides),
        "baseline": comparison.comparing.baseline.name,
        "metrics": [figure.name for figure in comparison.comparing.figures],
    }


def _row(run: PlannedRun, scenario: Scenario) -> dict[str, object]:
    return {
        "scenario": run.scenario,
        "name": scenario.name,
        "seed": run.seed,
        "overrides": list(run.overrides),
        "model": scenario.consensus.model,
        "offices": [office.code for office in scenario.offices],
        "duration_us": scenario.duration_us,
        "steps": [step.id for step in scenario.steps],
        "faults": [fault.id for fault in scenario.faults],
        "expect": [expectation.id for expectation in scenario.expect],
    }


SLOWEST: Final = Fraction(1, 100)
FASTEST: Final = Fraction(1000)


def transport_and_speed(transport: Transport, speed: str) -> tuple[Transport, Speed]:
    """The transport, and how fast a live run is played. Raises UsageError."""
    if transport == "simulated":
        if speed:
            raise UsageError(f"--speed {speed} is for live runs; a simulated one is as fast as this computer")
        return transport, Fraction(1)
    if transport in BY_PROCESSES and speed == "max":
        raise UsageError(f"--speed max is for one process; with --transport {transport} write a number, as 10 or 0.5")
    return transport, _speed(speed) if speed else Fraction(1)


def _speed(text: str) -> Speed:
    if text == "max":
        return "max"
    try:
        speed = Fraction(text.strip().removesuffix("x"))
    except (ValueError, ZeroDivisionError):
        raise UsageError(f"--speed {text}: write a number, as 10 or 0.5, or max") from None
    if not SLOWEST <= speed <= FASTEST:
        raise UsageError(f"--speed {text}: from {float(SLOWEST)} to {FASTEST}")
    return speed


@Parameter(name="*")
@dataclass(frozen=True, slots=True, kw_only=True)
class Choice:
    """Flags that select runs."""

    seed: Annotated[int | None, flag("--seed", help="One seed instead of the file's.", whole=True)] = None
    seeds: Annotated[str, flag("--seeds", help="Several seeds: 1-30, or 1-10,42.")] = ""
    overrides: Annotated[
        tuple[str, ...], flag("--set", help="Override a key: --set consensus.model=pbft. Repeatable; recorded.")
    ] = ()
    only: Annotated[tuple[str, ...], flag("--only", help="Only the scenarios of these names.")] = ()
    tags: Annotated[tuple[str, ...], flag("--tag", help="Only scenarios with one of these tags.")] = ()
    where: Annotated[
        tuple[str, ...], flag("--where", help="Only these cells of a comparison: --where consensus=raft. Repeatable.")
    ] = ()
    allow_large: AllowLarge = False


@Parameter(name="*")
@dataclass(frozen=True, slots=True, kw_only=True)
class RunFlags:
    """Flags for running and judging."""

    transport: Annotated[
        Transport,
        flag(
            "--transport",
            help="simulated, or live: in one process (memory), or in one per office (mqtt; mqtts with certificates).",
        ),
    ] = "simulated"
    speed: Annotated[str, flag("--speed", help="How much faster than real a live run is played: 10, 0.5, max.")] = ""
    signatures: Annotated[
        Signatures, flag("--signatures", help="Unforgeable by construction (ideal), or real ones (ed25519).")
    ] = "ideal"
    jobs: Annotated[
        int | None, flag("--jobs", help="Runs at the same time; several use all processors by default.", whole=True)
    ] = None
    scheduler: Annotated[
        str, flag("--scheduler", help="Play comparisons on the Dask cluster of this address: tcp://host:8786.")
    ] = ""
    fresh: Annotated[bool, flag("--fresh", help="Ignore the cached runs of a comparison.")] = False
    time_budget: Annotated[str, flag("--time-budget", help="Start no more runs after this real time: 5min.")] = ""
    fail_fast: Annotated[bool, flag("--fail-fast", help="Stop at the first run that does not hold.")] = False
    strict: Annotated[bool, flag("--strict", help="'should' counts as 'must', advice as error.")] = False
    exit_zero: Annotated[bool, flag("--exit-zero", help="Exit 0 unless 2, 4 or 70.")] = False
    dry_run: Annotated[bool, flag("--dry-run", help="Print the plan and run nothing.")] = False


@Parameter(name="*")
@dataclass(frozen=True, slots=True, kw_only=True)
class FileFlags:
    """Flags for the files to write."""

    runs: RunsFolder = Path("runs")
    trace: Annotated[
        Literal["all", "failures", "none"] | None,
        flag("--trace", help="Which runs keep every event; failures under CI and of comparisons, else all."),
    ] = None
    junit: Annotated[Path | None, flag("--junit", help="Also write a JUnit file here.")] = None
    lang: Annotated[str, flag("--lang", help="The language of the page: en or zh; else the scenario's.")] = ""
    summary_md: Annotated[Path | None, flag("--summary-md", help="Also write a Markdown summary here.")] = None


_CHOICE: Final = Choice()
_RUN_FLAGS: Final = RunFlags()
_FILE_FLAGS: Final = FileFlags()


def run(
    *scenarios: Annotated[str, Parameter(help="Files (*.ipchain.yaml), folders, or names of shipped scenarios.")],
    choice: Choice = _CHOICE,
    flags: RunFlags = _RUN_FLAGS,
    files: FileFlags = _FILE_FLAGS,
    output: Output = PLAIN,
) -> Exit:
    """Run scenarios, judge them and save the results."""
    transport, speed = transport_and_speed(flags.transport, flags.speed)
    if flags.jobs is not None and flags.jobs < 1:
        raise UsageError(f"--jobs {flags.jobs} is too few; write --jobs 1 or more")
    budget_us = time_budget_us(flags.time_budget) if flags.time_budget else None
    language = language_of(files.lang) if files.lang else None
    work = Work(worker_pool(flags.jobs, flags.scheduler), budget_us, flags.fail_fast, flags.fresh)
    planned, comparisons = plan(scenarios, _selection(choice), strict=flags.strict)
    if comparisons and transport != "simulated" and flags.scheduler:
        raise UsageError("a cluster plays simulated comparisons; live runs need a computer to themselves")
    if flags.dry_run:
        return print_plan(planned, comparisons, files.runs, as_json=output.json)
    ready(files.runs)
    for path in filter(None, (files.junit, files.summary_md)):
        writable(path, _ANOTHER)
    settings = RunSettings(
        runs=files.runs,
        signatures=flags.signatures,
        keep_trace=files.trace or ("failures" if _is_ci() else "all"),
        strict=flags.strict,
        command=("ipchain", *sys.argv[1:]),
        language=language,
        transport=transport,
        speed=speed,
    )
    printer = _Printer(output, alone=len(planned) == 1 and not comparisons)
    printer.open(planned, settings)
    deadline = Deadline.after(budget_us)
    finished: list[Done] = []
    compared: list[ComparisonDone] = []
    try:
        with terminated_like_interrupted():
            for done in _played(planned, settings, flags, deadline, printer):
                finished.append(done)
                printer.print_run(done)
            usual = replace(settings, keep_trace=files.trace or "failures")
            compared.extend(printer.compared(comparisons, usual, work, deadline, finished))
    finally:
        # Write the reports of finished runs even after an error.
        _write_reports(finished, compared, files)
    code = _code(finished, compared, len(planned), len(comparisons), flags)
    if planned:
        printer.conclude(finished, len(planned), code)
    if output.json:
        sys.stdout.write(_documents(finished, compared, len(planned)))
    return code


def _documents(finished: Sequence[Done], compared: Sequence[ComparisonDone], planned: int) -> str:
    """One document for one run or comparison, one for several runs; else each after the other."""
    summaries = [done.shown.summary for done in finished]
    told = [as_json(summaries[0] if planned == 1 else together(summaries))] if summaries else []
    return b"".join((*told, *(comparison_json(done.filed.summary) for done in compared))).decode()


def _selection(choice: Choice) -> Selection:
    if choice.seeds and choice.seed is not None:
        raise UsageError("--seed and --seeds exclude each other; write --seeds 1-30 for several")
    if choice.seed is not None and choice.seed < 0:
        raise UsageError(f"a seed is a whole number from 0; {choice.seed} is not")
    seeds = seeds_of(choice.seeds) if choice.seeds else (() if choice.seed is None else (choice.seed,))
    return Selection(seeds, choice.overrides, choice.only, choice.tags, choice.allow_large, choice.where)


def _played(
    planned: Plan, settings: RunSettings, flags: RunFlags, deadline: Deadline, printer: "_Printer"
) -> Iterator[Done]:
    def should_stop(done: Done) -> bool:
        return done.code is Exit.INTERRUPTED or (flags.fail_fast and done.code is not Exit.HELD)

    # Live runs at the same time would make one another late.
    usual = 1 if settings.transport != "simulated" else os.cpu_count() or 1
    jobs = min(len(planned), flags.jobs or usual)
    if jobs <= 1:
        return one_by_one(planned, settings, deadline, should_stop, printer.progress_display)
    return in_processes(planned, settings, deadline, should_stop, jobs)


def _code(
    finished: Sequence[Done], compared: Sequence[ComparisonDone], planned: int, comparisons: int, flags: RunFlags
) -> Exit:
    codes = [*(done.code for done in finished), *(done.code for done in compared)]
    if len(finished) < planned or len(compared) < comparisons:
        # Runs that never started count as not tested.
        codes.append(Exit.NOT_TESTED)
    code = strongest(codes)
    return under_exit_zero(code) if flags.exit_zero else code


_ANOTHER: Final = "another file"


def _write_reports(finished: Sequence[Done], compared: Sequence[ComparisonDone], files: FileFlags) -> None:
    """Update `latest`, and write the JUnit file and the Markdown summaries."""
    if not finished and not compared:
        return
    newest = compared[-1].filed.folder if compared else finished[-1].shown.folder
    point_latest(files.runs, newest.name)
    if files.junit is not None:
        suites = [Suite(done.shown.summary, done.planned.scenario, done.shown.took_us) for done in finished]
        told = [comparison_junit(done.filed.summary, done.planned.named, done.reproduce) for done in compared]
        write_whole(files.junit, together_in_junit([*([junit(suites)] if suites else []), *told]), _ANOTHER)
    pages = [(done.shown.summary, Path(done.planned.scenario).name) for done in finished]
    markdown = "\n".join(
        [
            *([sheets(pages)] if pages else []),
            *(comparison_sheet(done.filed.summary, done.reproduce) for done in compared),
        ]
    )
    if files.summary_md is not None:
        write_whole(files.summary_md, markdown, _ANOTHER)
    if is_github(os.environ):
        append_job_summary(os.environ, markdown)


def _is_ci() -> bool:
    return os.environ.get("CI", "").lower() not in ("", "0", "false")


def _how(settings: RunSettings) -> str:
    """How runs are played, in two or three words."""
    how = "simulated" if settings.transport == "simulated" else f"live over {settings.transport}"
    return how if settings.speed == 1 else f"{how}, speed {settings.speed}"


class _Printer:
    """Prints progress, verdicts and the conclusion."""

    def __init__(self, output: Output, *, alone: bool) -> None:
        self._output = output
        self._alone = alone
        stream = sys.stderr if output.json else sys.stdout
        self._terminal = stream.isatty() and os.environ.get("TERM") != "dumb" and not _is_ci()
        colour = self._terminal and not output.no_color and not os.environ.get("NO_COLOR")
        self._voice = Voice(stream, colour=colour)

    def open(self, planned: Plan, settings: RunSettings) -> None:
        """The first line, before anything runs; among several runs each has a line of its own instead."""
        if self._alone and not self._output.quiet:
            run, scenario = planned[0]
            self._voice.say((header(replace(scenario, seed=run.seed), VERSION, _how(settings)),))

    def progress_display(self, planned: PlannedRun) -> AbstractContextManager[progress.Look]:
        """The progress display of this run."""
        if self._output.quiet:
            return nullcontext(progress.silence)
        name = "running" if self._alone else f"{visible_text(Path(planned.scenario).name)} seed {planned.seed}"
        shown = progress.bar if self._terminal else progress.plain_lines
        return shown(self._voice.stream, name)

    def print_run(self, done: Done) -> None:
        """The verdicts of a run that is over."""
        shown, verbose = done.shown, self._output.verbose
        if self._output.quiet:
            self._voice.say(failures(shown))
        elif self._alone:
            self._voice.say(one_run(shown, verbose=verbose))
        else:
            self._voice.say(one_of_several(shown, verbose=verbose))
        if is_github(os.environ):
            self.print_lines(annotations(shown.summary, done.planned.scenario))

    def compared(
        self,
        comparisons: Sequence[PlannedComparison],
        settings: RunSettings,
        work: Work,
        deadline: Deadline,
        finished: Sequence[Done],
    ) -> Iterator[ComparisonDone]:
        """Run and print the comparisons in order, until an interruption or the deadline."""
        if any(done.code is Exit.INTERRUPTED or (work.fail_fast and done.code is not Exit.HELD) for done in finished):
            return
        for planned in comparisons:
            if deadline.is_over:
                return
            if not self._output.quiet:
                names = [cell.name for cell in planned.cells]
                overrides = planned.selection.overrides
                name, how = planned.scenario.name, _how(settings)
                told = comparison_header(name, VERSION, names, planned.seeds, overrides, how)
                self._voice.say((told,))
            with self._comparison_shower() as look:
                done = compare_and_file(planned, settings, replace(work, budget_us=deadline.left_us()), look)
            self._tell_comparison(done)
            yield done
            if done.code is Exit.INTERRUPTED or (work.fail_fast and done.code is not Exit.HELD):
                return

    def _comparison_shower(self) -> AbstractContextManager[comparison_progress.Look]:
        if self._output.quiet:
            return nullcontext(comparison_progress.silence)
        shown = comparison_progress.bar if self._terminal else comparison_progress.plain_lines
        return shown(self._voice.stream, "comparing")

    def _tell_comparison(self, done: ComparisonDone) -> None:
        for damaged in done.damaged:
            self.print_lines([f"  damaged: {visible_text(damaged)}"])
        summary, quiet = done.filed.summary, self._output.quiet
        if not quiet:
            self._voice.say(
                comparison_lines(summary, made=done.made, took_us=done.took_us, verbose=self._output.verbose)
            )
            if done.filed.outcome == "identical":
                self.print_lines([f"  Identical to the comparison that was in {visible_text(str(done.filed.folder))}."])
            elif summary.beside:
                self.print_lines([f"  Beside {visible_text(summary.beside)}, which was made from something else."])
        if not quiet or done.code is not Exit.HELD:
            self._voice.say(comparison_conclusion(summary, done.filed.folder, done.reproduce, done.code.value))

    def conclude(self, finished: Sequence[Done], planned: int, code: Exit) -> None:
        """The last lines."""
        if len(finished) < planned:
            self.print_lines([f"not started: {planned - len(finished)} of {planned} runs"])
        quiet = self._output.quiet and code is Exit.HELD
        if finished and not quiet:
            verdict = together([done.shown.summary for done in finished]).verdict
            self._voice.say(conclusion([done.shown for done in finished], verdict, code.value))

    def print_lines(self, lines: Iterable[str]) -> None:
        self._voice.say(((line, ""),) for line in lines)
