"""Play planned runs in this process and save their folders."""

import os
from collections.abc import Callable, Iterable, Iterator
from contextlib import AbstractContextManager
from dataclasses import replace
from fractions import Fraction
from pathlib import Path
from typing import Literal

from msgspec import Struct

from ipchain.answers.causes import causes_of
from ipchain.cli.deadline import Deadline
from ipchain.cli.exit_codes import Exit
from ipchain.experiment.facts.run_facts import RunFacts
from ipchain.experiment.plan import Plan, PlannedComparison, PlannedRun
from ipchain.experiment.runner import Observer, Progress, Signatures, run
from ipchain.experiment.transports import Speed, Transport, budget_us
from ipchain.names import Micros
from ipchain.report.document.blocks import Block
from ipchain.report.progress import RunDisplay
from ipchain.report.provenance import Stopwatch, reproduce_run
from ipchain.report.run_files import file_run
from ipchain.report.summary import Summary
from ipchain.report.terminal import ShownRun
from ipchain.scenario.completing.questions import questions_of
from ipchain.scenario.loader import load
from ipchain.scenario.model import Scenario
from ipchain.sentences.catalogue import Language

KeepTrace = Literal["all", "failures", "none"]


class RunSettings(Struct, frozen=True):
    """Settings for all runs of a command, as picklable values."""

    runs: Path
    signatures: Signatures
    keep_trace: KeepTrace | None
    strict: bool
    command: tuple[str, ...]
    language: Language | None = None
    transport: Transport = "simulated"
    speed: Speed = Fraction(1)
    searches_causes: bool = False


class Done(Struct, frozen=True):
    """A finished, saved run."""

    planned: PlannedRun
    shown: ShownRun
    code: Exit


class ComparisonDone(Struct, frozen=True):
    """A finished, saved comparison, with its summary in each format. `last` says so if the register broke.

    `alerts` are the messages of `report.alerts`, each with its scenario and cell.
    """

    folder: Path
    code: Exit
    json: bytes
    junit: bytes
    markdown: str
    last: tuple[Block, ...] = ()
    alerts: tuple[str, ...] = ()


class Batch(Struct, frozen=True):
    """Runs and comparisons with the same settings. `compare` checks a repetition's folder against the stored one."""

    runs: Plan
    comparisons: tuple[PlannedComparison, ...]
    settings: RunSettings
    compare: Callable[[Path], Iterable[str]] | None = None


ShouldStop = Callable[[Done], bool]
"""True when no more runs shall begin after this one."""

ProgressDisplay = Callable[[PlannedRun], AbstractContextManager[RunDisplay]]


def one_by_one(
    plan: Plan, settings: RunSettings, deadline: Deadline, should_stop: ShouldStop, progress_display: ProgressDisplay
) -> Iterator[Done]:
    """Play the runs here, each with its progress shown, until there are enough or the deadline is over."""
    for planned, scenario in plan:
        if deadline.is_over:
            return
        with progress_display(planned) as display:
            done = play(
                planned,
                settings,
                scenario=scenario,
                progress=display.on_progress,
                writes=display.on_progress,
                observer=display.observer,
                wall_time_us=deadline.left_us(),
            )
        yield done
        if should_stop(done):
            return


def play(
    planned: PlannedRun,
    settings: RunSettings,
    *,
    scenario: Scenario | None = None,
    progress: Callable[[Progress], None] | None = None,
    writes: Callable[[Progress], None] | None = None,
    observer: Observer | None = None,
    wall_time_us: Micros | None = None,
) -> Done:
    """Load (unless it is loaded), play, judge and file one run.

    `wall_time_us` is what is left for it; the scenario's own budget holds as well. `writes` is told when the run is
    over and its report is being written; what is shown as the time it took covers both.
    """
    if scenario is None:
        scenario = load(planned.scenario, overrides=planned.overrides, allow_large=planned.allow_large)
    scenario = replace(scenario, seed=planned.seed)
    stopwatch = Stopwatch()
    result = run(
        scenario,
        signatures=settings.signatures,
        strict=settings.strict,
        progress=progress,
        wall_time_us=_smaller(wall_time_us, budget_us(scenario, settings.transport, settings.speed)),
        transport=settings.transport,
        speed=settings.speed,
        observer=observer,
    )
    invocation = stopwatch.invocation(*settings.command)
    if writes is not None:
        writes(Progress(result.ended_at_us, scenario.duration_us, 0, 0, is_over=True))
    try:
        causes, is_interrupted = causes_of(RunFacts(result), searches=settings.searches_causes), False
    except KeyboardInterrupt:  # the run itself is whole, and is kept
        causes, is_interrupted = ((),) * len(questions_of(scenario)), True
    keep_trace = settings.keep_trace or ("failures" if is_ci() else "all")
    filed = file_run(
        result,
        settings.runs,
        invocation,
        keep_trace=keep_trace == "all" or (keep_trace == "failures" and not result.ok),
        language=settings.language,
        causes=causes,
    )
    again = reproduce_run(filed.summary, planned.scenario)
    again += " --allow-large" if planned.allow_large else ""
    again += " --why" if settings.searches_causes else ""
    in_all_us = stopwatch.invocation().took_us
    shown = ShownRun(filed.summary, filed.folder, filed.outcome, again, in_all_us, filed.language, filed.diagram)
    return Done(planned, shown, Exit.INTERRUPTED if is_interrupted else code_of(filed.summary))


def code_of(summary: Summary) -> Exit:
    """The exit code of one run."""
    if summary.ended == "interrupted":
        return Exit.INTERRUPTED
    if summary.verdict == "does-not-hold":
        return Exit.NOT_HELD
    if summary.verdict in ("not-tested", "nothing-to-judge") or summary.ended != "completed":
        return Exit.NOT_TESTED
    return Exit.HELD


def _smaller(first: Micros | None, second: Micros | None) -> Micros | None:
    return min((bound for bound in (first, second) if bound is not None), default=None)


def is_ci() -> bool:
    """True on a build server."""
    return os.environ.get("CI", "").lower() not in ("", "0", "false")
