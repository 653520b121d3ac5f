"""The settings and the outcomes of the runs of `ipchain run`."""

import os
from collections.abc import Callable, Iterable
from fractions import Fraction
from pathlib import Path
from typing import TYPE_CHECKING, Literal

from msgspec import Struct

from ipchain.cli.exit_codes import Exit
from ipchain.report.document.blocks import Block
from ipchain.report.folder import WriteOutcome
from ipchain.report.terminal.batch import BatchRow
from ipchain.report.verdict_names import name_run_verdict
from ipchain.scenario.model import Scenario
from ipchain.sentences.catalogue import Language
from ipchain.simulator.plan import Plan, PlannedComparison, PlannedRun
from ipchain.simulator.runner import Result, Signatures
from ipchain.simulator.transports import Speed, Transport

if TYPE_CHECKING:
    from ipchain.report.comparison.conclusion import StoredConclusion
    from ipchain.report.comparison.summary import ComparisonSummary
    from ipchain.report.terminal.printable import PrintableRun

KeepTrace = Literal["all", "failures", "none"]


class RunSettings(Struct, frozen=True):
    """Settings for all runs of a command, as picklable values.

    `needs_summary` is False if neither a folder nor any output needs more of a passing run than its verdict.
    """

    runs_folder: Path
    signatures: Signatures
    keep_trace: KeepTrace | None
    strict: bool
    command: tuple[str, ...]
    language: Language | None = None
    transport: Transport = "simulated"
    speed: Speed = Fraction(1)
    searches_causes: bool = False
    save: Literal["all", "failures"] = "all"
    needs_summary: bool = True


class FinishedRun(Struct, frozen=True):
    """A finished run: its plan, its data for the terminal (`printable`), and its exit code."""

    planned_run: PlannedRun
    printable: PrintableRun
    exit_code: Exit

    @property
    def folder(self) -> Path | None:
        """The run's folder, or None if it was not saved."""
        return self.printable.folder


class CleanPass(Struct, frozen=True):
    """A run that passed without findings, and got neither a summary nor a folder. `row` is all that is printed."""

    row: BatchRow
    exit_code: Exit = Exit.SUCCESS
    folder: None = None


RunOutcome = FinishedRun | CleanPass


class FinishedComparison(Struct, frozen=True):
    """A finished, saved comparison, with its summary in each format.

    `closing_lines` report a broken register, if there is one.
    """

    folder: Path
    outcome: WriteOutcome
    exit_code: Exit
    summary: ComparisonSummary
    junit: bytes
    markdown: str
    closing_lines: tuple[Block, ...] = ()


class RunBatch(Struct, frozen=True):
    """Runs and comparisons with the same settings.

    `compare_with_stored` checks a repetition's folder against the stored one.
    `stored_conclusion` is that of a repeated comparison, such as its advice.
    """

    runs: Plan
    comparisons: tuple[PlannedComparison, ...]
    settings: RunSettings
    compare_with_stored: Callable[[Path], Iterable[str]] | None = None
    stored_conclusion: StoredConclusion | None = None


ShouldStop = Callable[[RunOutcome], bool]
"""Returns True if no more runs should start after this one."""


def locate_scenario_file(name_or_path: str, scenario: Scenario) -> str:
    """Return the file to which the lines of checks refer. That of a stored run or comparison is in its folder."""
    folder = Path(name_or_path)
    stored_file = folder / Path(scenario.path).name
    return str(stored_file) if folder.is_dir() and stored_file.is_file() else scenario.path


def find_run_exit_code(result: Result) -> Exit:
    """Return the exit code for the result of one run."""
    verdict = name_run_verdict(result)
    if result.is_interrupted:
        return Exit.INTERRUPTED
    if verdict == "does-not-hold":
        return Exit.FAILURE
    if verdict != "holds" or not result.is_complete:
        return Exit.NOT_TESTED
    return Exit.SUCCESS


def is_ci() -> bool:
    """Return whether this process runs on a build server."""
    return os.environ.get("CI", "").lower() not in ("", "0", "false")
